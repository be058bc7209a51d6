//! Frames of the WebSocket subprotocol `fd.ping.v1`, in which apps and fleets report the positions
//! of couriers. `docs/api/positions.md` describes their bytes.
//!
//! All numbers are little-endian. Decoding borrows the frame and allocates nothing.

use domain::ids::CourierId;
use domain::position::Position;
use serde::{Deserialize, Serialize};

/// Name of the subprotocol, for the header `Sec-WebSocket-Protocol`.
pub const PROTOCOL: &str = "fd.ping.v1";
/// Number of frames that a courier's socket accepts each second, on average.
pub const FRAMES_A_SECOND: u32 = 5;
/// Number of frames that a courier's socket accepts at once.
pub const FRAME_BURST: u32 = 10;
/// Most points in a [`Track`].
pub const TRACK_POINTS: usize = 32;
/// Most positions in a [`Batch`].
pub const BATCH_POSITIONS: usize = 512;
/// Most couriers in a [`FleetHello`].
pub const HELLO_COURIERS: usize = 500;
/// Most couriers that a fleet can name on one connection.
pub const FLEET_COURIERS: usize = 131_072;

const TRACK: u8 = 1;
const BATCH: u8 = 2;
const STATUS: u8 = 3;
const ACK: u8 = 4;

/// Bytes of a track up to the end of its first point.
const TRACK_HEAD: usize = 18;
/// Bytes of each further point of a track.
const STEP: usize = 5;
/// Unit of the time between two points of a track, in milliseconds.
const STEP_MS: u32 = 20;
/// Bytes of a batch before its first position.
const BATCH_HEAD: usize = 4;
/// Bytes of a position in a batch.
const RECORD: usize = 16;
/// Value of a byte whose quantity the device does not know.
const UNKNOWN: u8 = u8::MAX;

/// Reason why bytes are no valid frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FrameError {
    /// The first byte is missing, or names no expected type of frame.
    #[error("the type of the frame is unknown")]
    Type,
    /// The frame is too short or too long for its type, or holds too many positions.
    #[error("the length of the frame does not match its type or its number of positions")]
    Length,
}

/// A decoded frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Frame<'a> {
    /// Positions from a courier's app.
    Track(Track<'a>),
    /// Positions from a fleet.
    Batch(Batch<'a>),
    /// State of a courier's device.
    Status(Status),
    /// Answer of the node.
    Ack(Ack),
}

impl<'a> Frame<'a> {
    /// Decodes the payload of a binary WebSocket message.
    ///
    /// # Errors
    /// If the type is unknown, or the length does not fit it.
    pub fn decode(bytes: &'a [u8]) -> Result<Self, FrameError> {
        match bytes.first() {
            Some(&TRACK) => Track::decode(bytes).map(Self::Track),
            Some(&BATCH) => Batch::decode(bytes).map(Self::Batch),
            Some(&STATUS) => Status::decode(bytes).map(Self::Status),
            Some(&ACK) => Ack::decode(bytes).map(Self::Ack),
            _ => Err(FrameError::Type),
        }
    }
}

/// Speed and heading of a courier, in one byte each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Motion {
    /// Speed in units of 0.5 metres per second. 255 means unknown.
    pub speed: u8,
    /// Heading in units of 2 degrees, clockwise from north. 180 and more mean unknown.
    pub heading: u8,
}

impl Motion {
    /// Motion of a device that knows neither its speed nor its heading.
    pub const UNKNOWN: Self = Self { speed: UNKNOWN, heading: UNKNOWN };

    /// Rounds a speed and a heading to bytes. Invalid values become unknown.
    pub fn new(speed_mps: Option<f32>, heading_deg: Option<u16>) -> Self {
        let speed = speed_mps.filter(|speed| *speed >= 0.0);
        let heading = heading_deg.filter(|heading| *heading < 360);
        Self {
            speed: speed.map_or(UNKNOWN, |speed| ((speed * 2.0).round() as u8).min(UNKNOWN - 1)),
            heading: heading.map_or(UNKNOWN, |heading| (heading / 2) as u8),
        }
    }

    /// Speed in metres per second. `None` if it is unknown.
    pub fn speed_mps(self) -> Option<f32> {
        (self.speed != UNKNOWN).then(|| f32::from(self.speed) / 2.0)
    }

    /// Heading in degrees clockwise from north. `None` if it is unknown.
    pub fn heading_deg(self) -> Option<u16> {
        (self.heading < 180).then(|| u16::from(self.heading) * 2)
    }
}

/// A position in a [`Track`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TrackPoint {
    /// Time of the measurement in milliseconds, on any steady clock of the sender. It may wrap
    /// around.
    pub time_ms: u32,
    /// Position of the courier.
    pub position: Position,
}

/// Frame with the latest positions of one courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Track<'a> {
    /// Number that the sender gave the frame. An [`Ack`] repeats it.
    pub seq: u16,
    /// Speed and heading, for all points.
    pub motion: Motion,
    first: TrackPoint,
    /// Difference of each further point from the one before.
    steps: &'a [[u8; STEP]],
}

impl<'a> Track<'a> {
    fn decode(bytes: &'a [u8]) -> Result<Self, FrameError> {
        let (head, rest) = bytes.split_first_chunk::<TRACK_HEAD>().ok_or(FrameError::Length)?;
        let (steps, left_over) = rest.as_chunks::<STEP>();
        let count = usize::from(head[1]);
        if !left_over.is_empty() || count != steps.len() + 1 || count > TRACK_POINTS {
            return Err(FrameError::Length);
        }
        let time_ms = u32::from_le_bytes(field(head, 4));
        Ok(Self {
            seq: u16::from_le_bytes(field(head, 2)),
            motion: Motion { speed: head[16], heading: head[17] },
            first: TrackPoint { time_ms, position: position_at(head, 8) },
            steps,
        })
    }

    /// Lists the points, oldest first. There is at least one.
    pub fn points(&self) -> impl Iterator<Item = TrackPoint> + use<'a> {
        let later = self.steps.iter().scan(self.first, |point, step| {
            let moved = |from: i32, at: usize| {
                from.saturating_add(i32::from(i16::from_le_bytes(field(step, at))))
            };
            let Position { lat_e7, lng_e7 } = point.position;
            point.position = Position { lat_e7: moved(lat_e7, 1), lng_e7: moved(lng_e7, 3) };
            point.time_ms = point.time_ms.wrapping_add(u32::from(step[0]) * STEP_MS);
            Some(*point)
        });
        std::iter::once(self.first).chain(later)
    }

    /// Time of the last point, on the sender's clock.
    pub fn last_time_ms(&self) -> u32 {
        let steps: u32 = self.steps.iter().map(|step| u32::from(step[0])).sum();
        self.first.time_ms.wrapping_add(steps * STEP_MS)
    }
}

/// Appends one track frame to `out`, and returns how many of the points it holds. The others need
/// a new frame: a point must be within 5.1 seconds and 0.0032 degrees of the one before. Times
/// after the first are rounded down by less than 20 ms. Without points nothing is appended.
pub fn encode_track(out: &mut Vec<u8>, seq: u16, motion: Motion, points: &[TrackPoint]) -> usize {
    let Some((&first, later)) = points.split_first() else { return 0 };
    let start = out.len();
    out.extend([TRACK, 1]);
    out.extend(seq.to_le_bytes());
    out.extend(first.time_ms.to_le_bytes());
    put_position(out, first.position);
    out.extend([motion.speed, motion.heading]);
    let mut before = first;
    for point in later.iter().take(TRACK_POINTS - 1) {
        let Some(step) = step_between(before, *point) else { break };
        out.extend(step);
        out[start + 1] += 1;
        // Continues from the time that the receiver computes, so that rounding does not add up.
        let time_ms = before.time_ms.wrapping_add(u32::from(step[0]) * STEP_MS);
        before = TrackPoint { time_ms, position: point.position };
    }
    usize::from(out[start + 1])
}

/// Encodes the difference of two points. `None` if they are too far apart.
fn step_between(from: TrackPoint, to: TrackPoint) -> Option<[u8; STEP]> {
    let difference =
        |from: i32, to: i32| i16::try_from(to.checked_sub(from)?).ok().map(i16::to_le_bytes);
    let time = u8::try_from(to.time_ms.wrapping_sub(from.time_ms) / STEP_MS).ok()?;
    let lat = difference(from.position.lat_e7, to.position.lat_e7)?;
    let lng = difference(from.position.lng_e7, to.position.lng_e7)?;
    Some([time, lat[0], lat[1], lng[0], lng[1]])
}

/// A position in a [`Batch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FleetPosition {
    /// Number of the courier on this connection, see [`FleetNumbers`].
    pub courier: u32,
    /// Time since the position was measured, in milliseconds.
    pub age_ms: u16,
    /// Position of the courier.
    pub position: Position,
    /// Speed and heading of the courier.
    pub motion: Motion,
}

/// Frame with positions of many couriers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Batch<'a> {
    /// Number that the sender gave the frame. An [`Ack`] repeats it.
    pub seq: u16,
    records: &'a [[u8; RECORD]],
}

impl<'a> Batch<'a> {
    fn decode(bytes: &'a [u8]) -> Result<Self, FrameError> {
        let (head, rest) = bytes.split_first_chunk::<BATCH_HEAD>().ok_or(FrameError::Length)?;
        let (records, left_over) = rest.as_chunks::<RECORD>();
        if !left_over.is_empty() || records.len() > BATCH_POSITIONS {
            return Err(FrameError::Length);
        }
        Ok(Self { seq: u16::from_le_bytes(field(head, 2)), records })
    }

    /// Lists the positions in the order of the frame.
    pub fn positions(&self) -> impl Iterator<Item = FleetPosition> + use<'a> {
        self.records.iter().map(|record| FleetPosition {
            courier: u32::from_le_bytes(field(record, 0)),
            age_ms: u16::from_le_bytes(field(record, 4)),
            position: position_at(record, 6),
            motion: Motion { speed: record[14], heading: record[15] },
        })
    }
}

/// Appends one batch frame to `out`, and returns how many of the positions it holds: at most
/// [`BATCH_POSITIONS`].
pub fn encode_batch(out: &mut Vec<u8>, seq: u16, positions: &[FleetPosition]) -> usize {
    let positions = &positions[..positions.len().min(BATCH_POSITIONS)];
    out.reserve(BATCH_HEAD + positions.len() * RECORD);
    out.extend([BATCH, 0]);
    out.extend(seq.to_le_bytes());
    for FleetPosition { courier, age_ms, position, motion } in positions {
        out.extend(courier.to_le_bytes());
        out.extend(age_ms.to_le_bytes());
        put_position(out, *position);
        out.extend([motion.speed, motion.heading]);
    }
    positions.len()
}

/// Frame with the state of a courier's device. The node answers it with an [`Ack`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// True if the operating system says that an app simulates the positions.
    pub mock_location: bool,
    /// Charge of the battery, from 0 to 100. `None` if it is unknown.
    pub battery_percent: Option<u8>,
    /// Accuracy of the positions in metres, where 254 stands for that or more. `None` if it is
    /// unknown.
    pub accuracy_m: Option<u8>,
}

impl Status {
    /// Returns the bytes of the frame.
    pub fn encode(self) -> [u8; 4] {
        let battery = self.battery_percent.map_or(UNKNOWN, |percent| percent.min(100));
        let accuracy = self.accuracy_m.map_or(UNKNOWN, |metres| metres.min(UNKNOWN - 1));
        [STATUS, u8::from(self.mock_location), battery, accuracy]
    }

    fn decode(bytes: &[u8]) -> Result<Self, FrameError> {
        let &[_, flags, battery, accuracy] = bytes else { return Err(FrameError::Length) };
        Ok(Self {
            mock_location: flags & 1 != 0,
            battery_percent: (battery <= 100).then_some(battery),
            accuracy_m: (accuracy != UNKNOWN).then_some(accuracy),
        })
    }
}

/// Frame in which a node says what became of all positions on this connection. The counts wrap
/// around.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ack {
    /// Number of the last track or batch that the node has read.
    pub seq: u16,
    /// Number of positions that became the newest of their courier.
    pub taken: u32,
    /// Number of positions that were no newer than the known one.
    pub stale: u32,
    /// Number of positions that were outside the city, above the rate limit, or of a courier for
    /// whom the sender may not report.
    pub refused: u32,
}

impl Ack {
    /// Returns the bytes of the frame.
    pub fn encode(self) -> [u8; 16] {
        let mut bytes = [0; 16];
        bytes[0] = ACK;
        bytes[2..4].copy_from_slice(&self.seq.to_le_bytes());
        bytes[4..8].copy_from_slice(&self.taken.to_le_bytes());
        bytes[8..12].copy_from_slice(&self.stale.to_le_bytes());
        bytes[12..].copy_from_slice(&self.refused.to_le_bytes());
        bytes
    }

    /// Decodes a binary message from a node.
    ///
    /// # Errors
    /// If the message is no ack.
    pub fn decode(bytes: &[u8]) -> Result<Self, FrameError> {
        if bytes.first() != Some(&ACK) {
            return Err(FrameError::Type);
        }
        let bytes: &[u8; 16] = bytes.try_into().map_err(|_| FrameError::Length)?;
        let count = |at| u32::from_le_bytes(field(bytes, at));
        let seq = u16::from_le_bytes(field(bytes, 2));
        Ok(Self { seq, taken: count(4), stale: count(8), refused: count(12) })
    }
}

/// Text frame in which a fleet names couriers, so that its batches can refer to them by number.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FleetHello {
    /// Ids of at most [`HELLO_COURIERS`] couriers.
    pub couriers: Vec<CourierId>,
}

/// Text frame that answers a [`FleetHello`]. The couriers have consecutive numbers, in the order of
/// the hello.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetNumbers {
    /// Number of the first courier of the hello.
    pub first: u32,
    /// Number of couriers in the hello.
    pub count: u32,
    /// Couriers for whom the fleet may not report. They have a number too.
    pub refused: Vec<CourierId>,
}

/// Copies the `N` bytes that begin at `at`.
fn field<const N: usize, const ALL: usize>(bytes: &[u8; ALL], at: usize) -> [u8; N] {
    std::array::from_fn(|place| bytes[at + place])
}

fn position_at<const ALL: usize>(bytes: &[u8; ALL], at: usize) -> Position {
    let coordinate = |at| i32::from_le_bytes(field(bytes, at));
    Position { lat_e7: coordinate(at), lng_e7: coordinate(at + 4) }
}

fn put_position(out: &mut Vec<u8>, position: Position) {
    out.extend(position.lat_e7.to_le_bytes());
    out.extend(position.lng_e7.to_le_bytes());
}

#[cfg(test)]
mod tests;
