//! The newest position of each courier, and exact searches for the nearest couriers.
//!
//! A tree cannot be updated 100,000 times a second. So positions are stored in slots, which are
//! cheap to write. The tree is a *snapshot* of the slots, and [`Couriers::rebuild`] builds a new
//! one about once a second. Searches are exact all the same:
//!
//! - A courier who moved more than [`SNAPSHOT_DRIFT_M`] since the snapshot, or is not in it, is in
//!   the snapshot's list of *strays*. Every search checks all strays.
//! - All other couriers are within that distance of their place in the tree. A search goes that
//!   much farther in the tree and reads the slots, so it misses nobody.
//!
//! A search sees every new position whose [`Couriers::moved`] returned before the search began. The
//! lock of a slot puts a new position and a rebuild in an order, so the second one sees the first.
//! Assuming a maximum speed of couriers instead would fail after every GPS jump and every
//! reconnect.

mod slots;
mod snapshot;

pub use slots::{MAX_COURIERS, NearbyCourier, OFFLINE_MS, Ping, PingOutcome, Stamp};
pub use snapshot::SNAPSHOT_DRIFT_M;

use crate::{Area, GeoError, area::plane_distance};
use arc_swap::ArcSwap;
use domain::{ids::CourierId, position::Position, time::Timestamp};
use parking_lot::Mutex;
use slots::Slots;
use snapshot::Snapshot;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Maximum number of couriers that one search for the nearest returns.
pub const MAX_NEAREST: usize = 1_000;

/// Upper limit in metres for the rounding errors when two positions are compared in single
/// precision.
const ROUNDING_M: f32 = 0.1;

/// Result of rebuilding the R-tree of courier positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RebuildReport {
    /// Number of couriers in the new tree.
    pub couriers: usize,
    /// Number of couriers who had moved too far from their position in the old R-tree.
    pub strays_before: usize,
}

/// The newest positions of all couriers.
#[derive(Debug)]
pub struct Couriers {
    area: Area,
    slots: Slots,
    /// Snapshot that searches read.
    current: ArcSwap<Snapshot>,
    /// R-tree snapshots that must be told when a courier moves: the current one and, during a
    /// rebuild, the next one.
    told: ArcSwap<Vec<Arc<Snapshot>>>,
    /// Allows one rebuild at a time.
    building: Mutex<()>,
}

impl Couriers {
    /// Creates the index of a city, without couriers.
    pub fn new(area: Area) -> Self {
        let empty = Arc::new(Snapshot::build(Vec::new()));
        Self {
            area,
            slots: Slots::new(),
            current: ArcSwap::new(Arc::clone(&empty)),
            told: ArcSwap::from_pointee(vec![empty]),
            building: Mutex::new(()),
        }
    }

    /// Stores a position if it is newer than the known one of this courier. Repeated and late
    /// positions change nothing, so a position may arrive over several connections.
    ///
    /// # Errors [`GeoError::OutsideCity`], and [`GeoError::Full`] for the first position of a
    /// courier if the limit is reached.
    pub fn moved(&self, ping: &Ping) -> Result<PingOutcome, GeoError> {
        if !self.area.contains(ping.position) {
            return Err(GeoError::OutsideCity);
        }
        let (cid, slot) = self.slots.slot_for(ping.courier)?;
        let mut slot = slot.lock();
        if !slot.is_older_than(ping) {
            return Ok(PingOutcome::Stale);
        }
        slot.take(ping);
        // The slot stays locked until the snapshots are updated. The module's documentation
        // explains why.
        let metres = self.area.metres(ping.position);
        for snapshot in self.told.load().iter() {
            snapshot.note(cid, metres);
        }
        Ok(PingOutcome::Newest)
    }

    /// Deletes the position of a courier, for example at the end of a shift. A late position from
    /// before is still recognised as old.
    pub fn forget(&self, courier: CourierId) {
        if let Some((_, slot)) = self.slots.find(courier) {
            // The tree may still refer to the slot. Searches skip it, because it has no position.
            slot.lock().clear();
        }
    }

    /// Returns the newest position of a courier, with `distance_m` set to zero. `None` if no
    /// position is known.
    pub fn get(&self, courier: CourierId, now: Timestamp) -> Option<NearbyCourier> {
        let (_, slot) = self.slots.find(courier)?;
        let slot = slot.lock();
        slot.seen(now, 0.0)
    }

    /// Returns the `count` nearest couriers that `counts` accepts, at most [`MAX_NEAREST`]. They
    /// are sorted by distance, then by id. `counts` checks for example whether a courier is free,
    /// online and has a recent position.
    pub fn nearest(
        &self,
        place: Position,
        count: usize,
        now: Timestamp,
        mut counts: impl FnMut(&NearbyCourier) -> bool,
    ) -> Vec<NearbyCourier> {
        let count = count.min(MAX_NEAREST);
        if count == 0 {
            return Vec::new();
        }
        let origin = self.area.metres(place);
        let snapshot = self.current.load_full();
        let strays = snapshot.strays();
        let mut best: BTreeSet<ByDistance> = BTreeSet::new();
        let mut offer = |best: &mut BTreeSet<ByDistance>, cid: u32| {
            let Some(seen) = self.live(cid, origin, now) else { return };
            let farther = best.len() >= count
                && best
                    .last()
                    .is_some_and(|last| ByDistance::key(&seen) > ByDistance::key(&last.0));
            if !farther && counts(&seen) {
                best.insert(ByDistance(seen));
                if best.len() > count {
                    best.pop_last();
                }
            }
        };
        for cid in &strays {
            offer(&mut best, *cid);
        }
        for (cid, believed_m) in snapshot.nearest(origin) {
            let enough = best.len() >= count
                && best.last().is_some_and(|last| {
                    f64::from(believed_m - SNAPSHOT_DRIFT_M - ROUNDING_M) > last.0.distance_m
                });
            if enough {
                break;
            }
            if !strays.contains(&cid) {
                offer(&mut best, cid);
            }
        }
        best.into_iter().map(|entry| entry.0).collect()
    }

    /// Returns all couriers within `radius_m` metres that `counts` accepts. They are sorted by
    /// distance, then by id.
    pub fn within(
        &self,
        place: Position,
        radius_m: f64,
        now: Timestamp,
        mut counts: impl FnMut(&NearbyCourier) -> bool,
    ) -> Vec<NearbyCourier> {
        // No courier is within a negative radius or NaN.
        if radius_m.is_nan() || radius_m < 0.0 {
            return Vec::new();
        }
        let origin = self.area.metres(place);
        let snapshot = self.current.load_full();
        let strays = snapshot.strays();
        let reach = radius_m as f32 + SNAPSHOT_DRIFT_M + ROUNDING_M;
        let near = snapshot.within(origin, reach).filter(|cid| !strays.contains(cid));
        let mut found: Vec<ByDistance> = strays
            .iter()
            .copied()
            .chain(near)
            .filter_map(|cid| self.live(cid, origin, now))
            .filter(|seen| seen.distance_m <= radius_m && counts(seen))
            .map(ByDistance)
            .collect();
        found.sort();
        found.into_iter().map(|entry| entry.0).collect()
    }

    /// Builds a new tree from the newest positions and replaces the old one. New positions and
    /// searches continue meanwhile. One background task calls this about once a second.
    pub fn rebuild(&self) -> RebuildReport {
        let _one_at_a_time = self.building.lock();
        let old = self.current.load_full();
        let metres = self.slots.iter().map(|slot| {
            let position = slot.lock().position();
            position.map(|position| self.area.metres(position))
        });
        let next = Arc::new(Snapshot::build(metres.collect()));

        // From here on, pings are recorded in both snapshots.
        self.told.store(Arc::new(vec![Arc::clone(&old), Arc::clone(&next)]));
        // Pings that came before the line above were recorded in the old snapshot only. They are
        // recorded in the new one here.
        for (cid, slot) in (0..).zip(self.slots.iter()) {
            let slot = slot.lock();
            if let Some(position) = slot.position() {
                next.note(cid, self.area.metres(position));
            }
        }
        let rebuilt = RebuildReport { couriers: next.len(), strays_before: old.strays_len() };
        self.current.store(Arc::clone(&next));
        self.told.store(Arc::new(vec![next]));
        rebuilt
    }

    /// Number of couriers seen since the process started. Never decreases.
    pub fn len(&self) -> usize {
        self.slots.len()
    }

    /// Whether no courier was seen since the process started.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn live(&self, cid: u32, origin: [f32; 2], now: Timestamp) -> Option<NearbyCourier> {
        let slot = self.slots.get(cid)?.lock();
        let position = slot.position()?;
        slot.seen(now, f64::from(plane_distance(origin, self.area.metres(position))))
    }
}

/// Sorts couriers by distance, then by id.
#[derive(Debug)]
struct ByDistance(NearbyCourier);

impl ByDistance {
    /// Returns the sort key: the bits of the distance, then the courier id. Distances are never
    /// negative or NaN, so their bits sort like their values.
    fn key(seen: &NearbyCourier) -> (u64, CourierId) {
        (seen.distance_m.to_bits(), seen.courier)
    }
}

impl PartialEq for ByDistance {
    fn eq(&self, other: &Self) -> bool {
        Self::key(&self.0) == Self::key(&other.0)
    }
}

impl Eq for ByDistance {}

impl PartialOrd for ByDistance {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for ByDistance {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        Self::key(&self.0).cmp(&Self::key(&other.0))
    }
}

#[cfg(test)]
mod tests;
