//! Learns from the positions of couriers how long roads really take.
//!
//! Two positions of a courier, some metres apart, give the time of the roads between them. Each
//! arc keeps a moving average for each vehicle and time of day. Nothing is stored on disk.

use crate::geometry::{bearing, distance_m};
use crate::map::slot;
use crate::snap::Motion;
use crate::times::{OnRoads, TravelTimes};
use crate::weights::{Percents, usual_s};
use domain::courier::Vehicle;
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::{MINUTE_MS, Timestamp};
use std::collections::{BTreeMap, HashMap};

/// Least distance between two positions that are compared, in metres. Less is mostly noise.
const MOVED_M: f64 = 40.0;
/// Longest time between two positions that are compared. A slower courier has stopped.
const MOVED_WITHIN_MS: i64 = MINUTE_MS;
/// Greatest distance between a position and its road, in metres.
const ON_ROAD_M: f64 = 25.0;
/// Longest route between two positions of a courier, as a multiple of the straight line. A longer
/// one is ignored, since the courier may not have taken it.
const LONGEST_WAY: f64 = 1.6;
/// Greatest distance between two positions that are compared, in metres.
const FARTHEST_M: f64 = 2_000.0;
/// Lower and upper limit for the measured travel time of a piece of road, as multiples of its usual
/// time.
const FACTORS: (f64, f64) = (0.33, 3.3);
/// Weight of a new measurement in the average.
const NEWEST: f64 = 0.3;
/// Number of different couriers who must have measured a piece of road before its measured travel
/// time is used.
const WITNESSES: usize = 3;
/// Length of the parts of the day that have their own averages.
const BAND_MS: i64 = 120 * MINUTE_MS;
const DAY_MS: i64 = 24 * 60 * MINUTE_MS;
/// Age from which a road's measured deviation from its usual travel time counts only half, so that
/// couriers try a jammed road again.
const RECENT_MS: i64 = 15 * MINUTE_MS;
/// Age at which the measured average travel time of a road is forgotten.
const KEPT_MS: i64 = 8 * DAY_MS;
/// Maximum number of measured average travel times that are kept. Each takes about 100 bytes.
const MOST_AVERAGES: usize = 400_000;

/// Position of a courier at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// Courier who reported the position.
    pub courier: CourierId,
    /// Vehicle of the courier.
    pub vehicle: Vehicle,
    /// Coordinates that the courier reported.
    pub position: Position,
    /// Time of the position.
    pub at: Timestamp,
}

/// Speeds that were measured on the roads of one map.
#[derive(Debug, Default)]
pub struct LiveSpeeds {
    /// For each courier, the earlier position with which new ones are compared to measure the
    /// speed, and whether the courier was moving there.
    anchors: BTreeMap<CourierId, (Sighting, bool)>,
    /// Measured average travel times, by part of the day, kind of vehicle and directed road piece
    /// (arc).
    averages: HashMap<(u8, u8, u32), Average>,
}

#[derive(Debug)]
struct Average {
    /// Measured travel time of the piece of road, as a multiple of its usual time.
    factor: f64,
    /// The last different couriers who measured this piece of road, up to [`WITNESSES`].
    couriers: Vec<CourierId>,
    at: Timestamp,
}

fn band(at: Timestamp) -> u8 {
    (at.0.rem_euclid(DAY_MS) / BAND_MS) as u8
}

impl LiveSpeeds {
    /// Takes the newest position of a courier. People on foot are not slowed by traffic, and are
    /// ignored.
    pub fn observe(&mut self, times: &TravelTimes, seen: Sighting) {
        let Some(roads) = times.0.as_ref().filter(|_| seen.vehicle != Vehicle::Foot) else {
            return;
        };
        let (anchor, was_moving) = *self.anchors.entry(seen.courier).or_insert((seen, false));
        let passed_ms = seen.at.ms_since(anchor.at);
        if passed_ms > MOVED_WITHIN_MS || seen.vehicle != anchor.vehicle {
            self.anchors.insert(seen.courier, (seen, false));
        } else if passed_ms > 0 && distance_m(anchor.position, seen.position) >= MOVED_M {
            self.anchors.insert(seen.courier, (seen, true));
            // The first metres after a stop include the rest of the wait.
            if was_moving && let Some((arcs, factor)) = measure(roads, anchor, seen) {
                arcs.into_iter().for_each(|arc| self.record(seen, arc, factor));
            }
        }
    }

    fn record(&mut self, seen: Sighting, arc: u32, factor: f64) {
        let key = (band(seen.at), slot(seen.vehicle) as u8, arc);
        if self.averages.len() >= MOST_AVERAGES && !self.averages.contains_key(&key) {
            return;
        }
        let first = Average { factor, couriers: Vec::new(), at: seen.at };
        let average = self.averages.entry(key).or_insert(first);
        // A courier gives many measurements on a long arc, and must not outvote the others.
        let is_again = average.couriers.last() == Some(&seen.courier);
        average.factor += (factor - average.factor) * if is_again { NEWEST / 4.0 } else { NEWEST };
        average.at = seen.at;
        average.couriers.retain(|courier| *courier != seen.courier);
        if average.couriers.len() == WITNESSES {
            average.couriers.remove(0);
        }
        average.couriers.push(seen.courier);
    }

    /// Computes the travel times with the speeds for this time of day, and forgets old
    /// measurements. `None` if they are the same as `times`.
    pub fn apply(&mut self, times: &TravelTimes, now: Timestamp) -> Option<TravelTimes> {
        self.anchors.retain(|_, (seen, _)| now.ms_since(seen.at) <= 2 * MOVED_WITHIN_MS);
        self.averages.retain(|_, average| now.ms_since(average.at) < KEPT_MS);
        let mut percents: [Percents; 4] = Default::default();
        let is_recent = |average: &Average| now.ms_since(average.at) <= RECENT_MS;
        let confirmed = self.averages.iter().filter(|(_, it)| it.couriers.len() == WITNESSES);
        // A jam does not end with its part of the day. Of two averages the newer one counts.
        let mut valid: Vec<_> =
            confirmed.filter(|(key, it)| key.0 == band(now) || is_recent(it)).collect();
        valid.sort_unstable_by_key(|(_, average)| average.at);
        for ((_, vehicle, arc), average) in valid {
            let trust = if is_recent(average) { 1.0 } else { 0.5 };
            // Steps of ten percent keep the times from changing with every measurement.
            let percent = ((1.0 + (average.factor - 1.0) * trust) * 10.0).round() as u16 * 10;
            let percents = &mut percents[usize::from(*vehicle)];
            match percent {
                100 => percents.remove(arc),
                _ => percents.insert(*arc, percent),
            };
        }
        times.0.as_ref()?.with_speeds(percents)
    }
}

/// Returns the directed road pieces (arcs) between two positions of a courier, and the time taken
/// as a multiple of their usual time. `None` if it is not clear which roads the courier took.
fn measure(roads: &OnRoads, from: Sighting, to: Sighting) -> Option<(Vec<u32>, f64)> {
    let (network, vehicle) = (&roads.network, to.vehicle);
    let straight_m = Some(distance_m(from.position, to.position)).filter(|m| *m <= FARTHEST_M)?;
    let heading = Motion::Heading(bearing(from.position, to.position));
    let snap = |at| network.snap(at, vehicle, heading).filter(|snap| snap.gap_m <= ON_ROAD_M);
    let pieces = roads.pieces(&snap(from.position)?, &snap(to.position)?, vehicle)?;
    let (mut way_m, mut usual) = (0.0, 0.0);
    for piece in &pieces {
        way_m += f64::from(network.map.link(piece.arc).length_m) * (piece.to - piece.from);
        usual += usual_s(network, piece.arc, vehicle) * (piece.to - piece.from);
    }
    let factor = to.at.ms_since(from.at) as f64 / 1_000.0 / usual;
    // Far above any real speed, the position has jumped.
    let is_plausible = way_m >= straight_m / 2.0 && factor >= FACTORS.0 / 2.0;
    let arcs = pieces.iter().map(|piece| piece.arc).collect();
    (is_plausible && way_m <= straight_m * LONGEST_WAY)
        .then(|| (arcs, factor.clamp(FACTORS.0, FACTORS.1)))
}
