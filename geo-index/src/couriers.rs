//! The newest position of each courier, and exact searches for the nearest couriers.
//!
//! A tree cannot be updated 100,000 times a second. So positions are stored in slots, which are
//! cheap to write. The tree is a *snapshot* of the slots, and [`Couriers::rebuild`] builds a new
//! one every few seconds. Searches are exact all the same:
//!
//! - A courier who moved more than [`SNAPSHOT_DRIFT_M`] since the snapshot, or is not in it, is in
//!   the snapshot's set of *strays*. Every search checks all strays.
//! - All other couriers are within that distance of their place in the tree. A search goes that
//!   much farther in the tree and reads the slots, so it misses nobody.
//!
//! A search sees every new position whose [`Couriers::moved`] returned before the search began. The
//! lock of a slot puts a new position and a rebuild in an order, so the second one sees the first.
//! Assuming a maximum speed of couriers instead would fail after every GPS jump and every
//! reconnect.

mod slot_set;
mod slots;
mod snapshot;

pub use slots::{
    CourierSlot, MAX_COURIERS, NearbyCourier, OFFLINE_MS, Ping, PingOrigin, PingOutcome, Stamp,
};
pub use snapshot::SNAPSHOT_DRIFT_M;

use crate::{Area, GeoError, area::plane_distance};
use arc_swap::ArcSwap;
use domain::{ids::CourierId, position::Position, time::Timestamp};
use parking_lot::Mutex;
use slot_set::SlotSet;
use slots::Slots;
use snapshot::Snapshot;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// Maximum number of couriers that one search for the nearest returns.
pub const MAX_NEAREST: usize = 1_000;

/// Age of the tree at which it should be built again. Until then, only couriers who are faster than
/// 20 metres a second move too far from their place in it, if they report once a second.
const REBUILD_EVERY: Duration = Duration::from_secs(2);

/// Number of strays at which the tree should be built again early. Each one slows every search by
/// up to a tenth of a microsecond.
const MANY_STRAYS: usize = 200;

/// An early rebuild waits this many times as long as the last one took. So rebuilds use at most a
/// fifth of a core, even if all couriers jump around.
const REBUILD_PAUSE: u32 = 4;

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
    /// Slots whose position came from an app, and was not passed on to other nodes yet.
    unsent: SlotSet,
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
            unsent: SlotSet::new(),
            current: ArcSwap::new(Arc::clone(&empty)),
            told: ArcSwap::from_pointee(vec![empty]),
            building: Mutex::new(()),
        }
    }

    /// Returns the slot of a courier, and creates it if the courier is new.
    ///
    /// # Errors
    /// [`GeoError::Full`] for a new courier if the limit is reached.
    pub fn slot(&self, courier: CourierId) -> Result<CourierSlot, GeoError> {
        Ok(CourierSlot { number: self.slots.number_for(courier)?, courier })
    }

    /// Finds the courier's slot, and stores a position from an app as [`Self::store`] does.
    ///
    /// # Errors
    /// Those of [`Self::slot`] and [`Self::store`].
    pub fn moved(&self, ping: &Ping) -> Result<PingOutcome, GeoError> {
        self.store(self.slot(ping.courier)?, ping, PingOrigin::App)
    }

    /// Stores a position if it is newer than the known one of this courier. Repeated and late
    /// positions change nothing, so a position may arrive over several connections. Takes only the
    /// lock of the slot, and allocates nothing.
    ///
    /// # Errors
    /// [`GeoError::OutsideCity`].
    ///
    /// # Panics
    /// If the slot is of another courier. May panic if it is of another index.
    pub fn store(
        &self,
        slot: CourierSlot,
        ping: &Ping,
        origin: PingOrigin,
    ) -> Result<PingOutcome, GeoError> {
        assert_eq!(slot.courier, ping.courier, "the slot belongs to another courier");
        if !self.area.contains(ping.position) {
            return Err(GeoError::OutsideCity);
        }
        let (cid, metres) = (slot.number, self.area.metres(ping.position));
        let mut slot = self.slots.get(cid).expect("slots are never removed").lock();
        if !slot.is_older_than(ping) {
            return Ok(PingOutcome::Stale);
        }
        slot.take(ping, origin);
        // The slot stays locked until the snapshots are updated. The module's documentation
        // explains why.
        for snapshot in self.told.load().iter() {
            snapshot.note(cid, metres);
        }
        if origin == PingOrigin::App {
            self.unsent.insert(cid);
        }
        Ok(PingOutcome::Newest)
    }

    /// Lists the newest position of each courier for whom an app has reported since the last call.
    /// The caller must read the whole list, or some couriers are skipped until they move again.
    pub fn take_unsent(&self) -> impl Iterator<Item = Ping> {
        self.unsent.drain(self.len()).filter_map(|cid| Some(self.newest(cid)?.0))
    }

    /// Lists the positions in the slots with these numbers. Slots are numbered from 0 to
    /// [`Self::len`], in the order in which their couriers were first seen.
    pub fn positions(&self, slots: Range<usize>) -> impl Iterator<Item = (Ping, PingOrigin)> {
        (slots.start..slots.end.min(self.len())).filter_map(|cid| self.newest(cid as u32))
    }

    /// Deletes the position of a courier, for example at the end of a shift. A late position from
    /// before is still recognised as old.
    pub fn forget(&self, courier: CourierId) {
        if let Some((_, slot)) = self.slots.find(courier) {
            // The tree may still refer to the slot. Searches skip it, because it has no position.
            slot.lock().clear();
        }
    }

    /// Deletes positions that are dated after `latest`, by a clock that was ahead. All new
    /// positions would seem older than they.
    pub fn forget_after(&self, latest: Timestamp) {
        for slot in (0..self.len()).filter_map(|cid| self.slots.get(cid as u32)) {
            slot.lock().forget_after(latest);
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
        counts: impl FnMut(&NearbyCourier) -> bool,
    ) -> Vec<NearbyCourier> {
        self.nearest_within(place, count, f64::INFINITY, now, counts)
    }

    /// Like [`Self::nearest`], but looks no farther than `radius_m` metres. Without such a limit, a
    /// search that finds too few couriers reads all of them.
    pub fn nearest_within(
        &self,
        place: Position,
        count: usize,
        radius_m: f64,
        now: Timestamp,
        mut counts: impl FnMut(&NearbyCourier) -> bool,
    ) -> Vec<NearbyCourier> {
        let count = count.min(MAX_NEAREST);
        if count == 0 || radius_m.is_nan() {
            return Vec::new();
        }
        let origin = self.area.metres(place);
        let snapshot = self.current.load();
        let mut best = Shortlist { found: Vec::with_capacity(count), count, reach_m: radius_m };
        for (cid, believed_m) in snapshot.nearest(origin) {
            if f64::from(believed_m - SNAPSHOT_DRIFT_M - ROUNDING_M) > best.reach_m {
                break;
            }
            best.offer(self.live(cid, origin, now), &mut counts);
        }
        // Strays come last, so that most of them are too far away to be given to the filter.
        for cid in snapshot.strays(self.len()) {
            let reach_m = best.reach_m;
            let seen = self.live(cid, origin, now).filter(|seen| seen.distance_m <= reach_m);
            best.offer(seen.filter(|seen| !best.has(seen.courier)), &mut counts);
        }
        best.found
    }

    /// Returns whether [`Self::rebuild`] should be called, if the last call ended `since` ago and
    /// lasted `took`. Searches stay exact without it, but become slower.
    pub fn is_rebuild_due(&self, since: Duration, took: Duration) -> bool {
        since >= REBUILD_EVERY || (self.strays() >= MANY_STRAYS && since >= took * REBUILD_PAUSE)
    }

    /// Number of couriers who are not near their place in the tree. Every search reads all of them.
    pub fn strays(&self) -> usize {
        self.current.load().strays_len()
    }

    /// Builds a new tree from the newest positions and replaces the old one. New positions and
    /// searches continue meanwhile.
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

    fn newest(&self, cid: u32) -> Option<(Ping, PingOrigin)> {
        self.slots.get(cid)?.lock().newest()
    }

    fn live(&self, cid: u32, origin: [f32; 2], now: Timestamp) -> Option<NearbyCourier> {
        let slot = self.slots.get(cid)?.lock();
        let position = slot.position()?;
        slot.seen(now, f64::from(plane_distance(origin, self.area.metres(position))))
    }
}

/// The nearest couriers that a search has found so far, sorted by [`rank`].
struct Shortlist {
    found: Vec<NearbyCourier>,
    /// Number of couriers to find. At least 1.
    count: usize,
    /// Distance in metres beyond which no courier can enter the list.
    reach_m: f64,
}

impl Shortlist {
    fn has(&self, courier: CourierId) -> bool {
        self.found.iter().any(|seen| seen.courier == courier)
    }

    /// Adds a courier who is near enough and whom `counts` accepts.
    fn offer(&mut self, seen: Option<NearbyCourier>, counts: impl FnOnce(&NearbyCourier) -> bool) {
        let Some(seen) = seen.filter(|seen| seen.distance_m <= self.reach_m) else { return };
        let place = self.found.partition_point(|nearer| rank(nearer) < rank(&seen));
        if place == self.count || !counts(&seen) {
            return;
        }
        self.found.truncate(self.count - 1);
        self.found.insert(place, seen);
        if let Some(last) = self.found.get(self.count - 1) {
            self.reach_m = last.distance_m;
        }
    }
}

/// Returns the key that sorts couriers by distance, then by id. Distances are never negative or
/// NaN, so their bits sort like their values.
fn rank(seen: &NearbyCourier) -> (u64, CourierId) {
    (seen.distance_m.to_bits(), seen.courier)
}

#[cfg(test)]
mod tests;
