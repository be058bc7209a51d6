//! Thins the positions of a delivery to a short trail, and encodes the trail for the log.

use super::fix::{Fix, Metres, distance_m};
use super::window::rounded;
use domain::limits::TRAIL_BYTES;
use domain::position::Position;
use domain::time::{SECOND_MS, Timestamp};

/// Maximum number of points of a trail.
const POINTS: usize = 200;
/// A position becomes a point after this time or after [`STEP_M`], whichever comes first.
const STEP_MS: i64 = 10 * SECOND_MS;
const STEP_M: f32 = 50.0;
/// Unit of the coordinates of a point, in 1e-7 degrees: about a metre.
const UNIT_E7: i32 = 100;
/// Maximum size of an encoded trail. The rest is left for the encryption.
const ENCODED_BYTES: usize = TRAIL_BYTES - 64;
/// First byte of an encoded trail.
const FORMAT: u8 = 1;
/// Most memory that the points of one trail take.
pub(super) const MEMORY_BYTES: usize = POINTS * size_of::<TrailPoint>();

/// Position of a courier at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrailPoint {
    /// Stored trails have whole seconds.
    pub at: Timestamp,
    pub position: Position,
}

/// Trail of a delivery in memory.
#[derive(Clone, Debug, Default)]
pub(super) struct LiveTrail {
    kept: Vec<TrailPoint>,
    /// Place of the last point that was added to `kept`.
    kept_place: Metres,
    /// Newest position, if it is not in `kept`.
    newest: Option<TrailPoint>,
    /// Number of times that the trail was full. Each time doubles the steps between points.
    halvings: u32,
}

impl LiveTrail {
    /// Takes the next position.
    pub(super) fn add(&mut self, fix: &Fix) {
        let point = TrailPoint { at: fix.at, position: rounded(fix.position, UNIT_E7) };
        if let Some(last) = self.kept.last() {
            let elapsed_ms = fix.at.ms_since(last.at);
            if elapsed_ms < 0 {
                return;
            }
            let factor = 1i64 << self.halvings.min(16);
            let moved_m = distance_m(self.kept_place, fix.metres);
            if elapsed_ms < STEP_MS * factor && moved_m < STEP_M * factor as f32 {
                self.newest = Some(point);
                return;
            }
        }
        if self.kept.len() == self.kept.capacity() {
            self.kept.reserve_exact(POINTS / 8);
        }
        self.kept.push(point);
        (self.kept_place, self.newest) = (fix.metres, None);
        if self.kept.len() >= POINTS {
            halve(&mut self.kept);
            self.halvings += 1;
        }
    }

    /// Deletes the points that were measured after the end of the order.
    pub(super) fn end_at(&mut self, ended_at: Timestamp) {
        self.kept.retain(|point| point.at <= ended_at);
        self.newest = self.newest.filter(|point| point.at <= ended_at);
    }

    /// All points, oldest first.
    pub(super) fn points(&self) -> Vec<TrailPoint> {
        self.kept.iter().chain(&self.newest).copied().collect()
    }
}

/// Deletes every second point, but neither the first nor the last.
fn halve(points: &mut Vec<TrailPoint>) {
    let (count, mut number) = (points.len(), 0usize);
    points.retain(|_| {
        number += 1;
        !number.is_multiple_of(2) || number == count
    });
}

/// Encodes points as the differences of time, latitude and longitude to the point before. Leaves
/// out points if the result would be too large for the log.
pub(super) fn encode(mut points: Vec<TrailPoint>) -> Vec<u8> {
    loop {
        let (mut bytes, mut before) = (vec![FORMAT], [0; 3]);
        for TrailPoint { at, position } in &points {
            let [lat, lng] = [position.lat_e7, position.lng_e7].map(|e7| i64::from(e7 / UNIT_E7));
            let numbers = [at.0.div_euclid(SECOND_MS), lat, lng];
            for (number, earlier) in numbers.into_iter().zip(before) {
                write_number(&mut bytes, number - earlier);
            }
            before = numbers;
        }
        if bytes.len() <= ENCODED_BYTES {
            return bytes;
        }
        halve(&mut points);
    }
}

/// Decodes the result of [`encode`]. `None` if the bytes have another form.
pub fn decode(bytes: &[u8]) -> Option<Vec<TrailPoint>> {
    let mut rest = bytes.strip_prefix(&[FORMAT])?;
    let (mut points, mut numbers) = (Vec::new(), [0i64; 3]);
    while !rest.is_empty() {
        for number in &mut numbers {
            *number = number.checked_add(read_number(&mut rest)?)?;
        }
        let [at_s, lat, lng] = numbers;
        let e7 = |units: i64| i32::try_from(units).ok()?.checked_mul(UNIT_E7);
        let position = Position { lat_e7: e7(lat)?, lng_e7: e7(lng)? };
        points.push(TrailPoint { at: Timestamp(at_s.checked_mul(SECOND_MS)?), position });
    }
    Some(points)
}

/// Writes a number with its sign in the lowest bit, seven bits in each byte, low bits first.
fn write_number(bytes: &mut Vec<u8>, number: i64) {
    let mut bits = ((number << 1) ^ (number >> 63)) as u64;
    while bits >= 0x80 {
        bytes.push(bits as u8 | 0x80);
        bits >>= 7;
    }
    bytes.push(bits as u8);
}

fn read_number(rest: &mut &[u8]) -> Option<i64> {
    let mut bits = 0u64;
    for shift in (0..64).step_by(7) {
        let (byte, after) = rest.split_first()?;
        *rest = after;
        bits |= u64::from(byte & 0x7f) << shift;
        if *byte < 0x80 {
            return Some((bits >> 1) as i64 ^ -((bits & 1) as i64));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Trail of a courier with a steady speed and one position a second.
    fn ride(seconds: i64, speed_mps: f32) -> LiveTrail {
        let mut trail = LiveTrail::default();
        (0..=seconds).for_each(|at_s| trail.add(&Fix::north(at_s, at_s as f32 * speed_mps)));
        trail
    }

    fn seconds(points: &[TrailPoint]) -> Vec<i64> {
        points.iter().map(|point| point.at.0 / SECOND_MS).collect()
    }

    #[test]
    fn trail_has_a_point_for_every_10_seconds_or_50_metres_and_the_newest_position() {
        assert_eq!(seconds(&ride(25, 1.0).points()), [0, 10, 20, 25]);
        assert_eq!(seconds(&ride(9, 13.0).points()), [0, 4, 8, 9]);
    }

    #[test]
    fn trail_of_a_long_ride_keeps_both_ends_within_its_limits() {
        let trail = ride(20_000, 3.0);
        let points = trail.points();
        assert!((POINTS / 2..=POINTS).contains(&points.len()), "{}", points.len());
        assert!(trail.kept.capacity() * size_of::<TrailPoint>() <= MEMORY_BYTES);
        let times = seconds(&points);
        assert_eq!((times[0], times[times.len() - 1]), (0, 20_000));
        let gaps: Vec<i64> = times.windows(2).map(|two| two[1] - two[0]).collect();
        assert!(gaps.iter().all(|gap| *gap <= 2 * 20_000 / 100), "{gaps:?}");
    }

    #[test]
    fn points_after_the_end_of_the_order_are_deleted() {
        let mut trail = ride(25, 1.0);
        trail.end_at(Timestamp(19_999));
        assert_eq!(seconds(&trail.points()), [0, 10]);
    }

    #[test]
    fn encoded_trail_is_decoded_unchanged_and_other_bytes_are_rejected() {
        let points = ride(1_500, 4.0).points();
        let bytes = encode(points.clone());
        assert_eq!(decode(&bytes), Some(points));
        assert_eq!(decode(&bytes[..bytes.len() - 1]), None);
        assert_eq!(decode(&[2, 0, 0, 0]), None);
        assert_eq!(decode(&[[FORMAT].as_slice(), &[0xff; 40]].concat()), None);
    }

    #[test]
    fn golden_bytes_of_trail_points_do_not_change() {
        let point = |at_ms, lat_e7, lng_e7| TrailPoint {
            at: Timestamp(at_ms),
            position: Position { lat_e7, lng_e7 },
        };
        let points = vec![point(64_000, 300, -100), point(74_999, 200, 100)];
        assert_eq!(encode(points), [1, 0x80, 1, 6, 1, 20, 1, 4]);
    }

    #[test]
    fn trail_with_large_jumps_is_thinned_until_it_fits_into_the_log() {
        let mut trail = LiveTrail::default();
        (0..199).for_each(|n| trail.add(&Fix::north(n * 100, (n % 3) as f32 * 20_000.0)));
        let bytes = encode(trail.points());
        let times = seconds(&decode(&bytes).unwrap());
        assert!(bytes.len() <= ENCODED_BYTES);
        assert_eq!((times.len(), times[0], times[99]), (100, 0, 19_800));
    }
}
