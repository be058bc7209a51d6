//! Storage for the newest position of each courier. Each courier has one slot, which is never
//! moved, removed or reused.

use crate::GeoError;
use domain::{ids::CourierId, position::Position, time::Timestamp};
use parking_lot::{Mutex, RwLock};
use std::collections::HashMap;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Maximum number of couriers while a process runs.
pub const MAX_COURIERS: usize = CHUNKS * CHUNK;

/// Time without a new position after which a courier counts as offline, in milliseconds. Positions
/// that are farther apart are compared by time and not by their stamps, because the numbers in
/// stamps repeat.
pub const OFFLINE_MS: i64 = 10 * domain::time::MINUTE_MS;

const CHUNK: usize = 1 << 10;
const CHUNKS: usize = 1 << 8;

type Chunk = Box<[Mutex<PositionSlot>]>;

/// Sequence number that orders the positions of one courier. The app counts its connections, and
/// the positions that it sends over each. Positions from a later connection are newer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    /// Number of the app's connection, counted by the app. It starts again at 0 after the highest
    /// number.
    pub conn: u16,
    /// Number of the position within the connection. It starts again at 0 after the highest number.
    pub seq: u16,
}

impl Stamp {
    /// Creates a stamp for a position that was sent without one, for example by a plain HTTP
    /// request. It counts the time of the position in steps of 20 ms. Stamps less than
    /// [`OFFLINE_MS`] apart are compared correctly, although the count starts again at 0.
    pub fn of_time(conn: u16, taken_at: Timestamp) -> Self {
        // Cut to 16 bits on purpose, so that it wraps around.
        Self { conn, seq: taken_at.0.div_euclid(20) as u16 }
    }

    /// Returns whether this sequence number is later than `other`. The counters wrap around, so a
    /// number is later if it is ahead by less than half of their range.
    fn is_after(self, other: Self) -> bool {
        let ahead = |a: u16, b: u16| a != b && a.wrapping_sub(b) < 1 << 15;
        ahead(self.conn, other.conn) || (self.conn == other.conn && ahead(self.seq, other.seq))
    }
}

/// A new position that the app of a courier has sent.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ping {
    /// The courier.
    pub courier: CourierId,
    /// Sequence number that tells which of two positions of a courier is newer.
    pub stamp: Stamp,
    /// Time at which the city received the position. Its age is counted from then.
    pub at: Timestamp,
    /// Position of the courier.
    pub position: Position,
    /// Speed in metres per second. `None` if the device does not know it.
    pub speed_mps: Option<f32>,
    /// Heading in degrees clockwise from north. `None` if the device does not know it.
    pub heading_deg: Option<u16>,
}

/// Way by which a position reached this process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PingOrigin {
    /// An app or a fleet sent it here, so the other nodes do not know it yet.
    App,
    /// Another node passed it on.
    #[default]
    Peer,
}

/// Address of a courier's position in the index. Whoever keeps it stores further positions without
/// a search for the courier's id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CourierSlot {
    pub(super) number: u32,
    pub(super) courier: CourierId,
}

impl CourierSlot {
    /// Number of the slot, below [`MAX_COURIERS`]. It belongs to this courier as long as the
    /// process runs. Other processes have other numbers.
    pub fn number(&self) -> u32 {
        self.number
    }

    /// Courier whose position the slot holds.
    pub fn courier(&self) -> CourierId {
        self.courier
    }
}

/// Result of storing a new position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PingOutcome {
    /// It is now the newest position of its courier.
    Newest,
    /// The stored position is as new or newer, so nothing changed.
    Stale,
}

/// A courier in the result of a search.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NearbyCourier {
    /// The courier.
    pub courier: CourierId,
    /// Position of the courier.
    pub position: Position,
    /// Time at which the city received the position.
    pub at: Timestamp,
    /// Age of the position in milliseconds. Never negative.
    pub age_ms: i64,
    /// Speed in metres per second. `None` if the device does not know it.
    pub speed_mps: Option<f32>,
    /// Heading in degrees clockwise from north. `None` if the device does not know it.
    pub heading_deg: Option<u16>,
    /// Distance in metres from the place of the search.
    pub distance_m: f64,
}

/// The newest position of one courier, as the app sent it.
#[derive(Debug, Default)]
pub(super) struct PositionSlot {
    ping: Option<Ping>,
    /// Whether the position was deleted, for example at the end of a shift. The stamp is kept, to
    /// recognise late positions from before.
    cleared: bool,
    origin: PingOrigin,
}

impl PositionSlot {
    pub(super) fn is_older_than(&self, ping: &Ping) -> bool {
        let Some(known) = &self.ping else { return true };
        let later_ms = ping.at.ms_since(known.at);
        if later_ms.saturating_abs() > OFFLINE_MS {
            return later_ms > 0;
        }
        if ping.stamp == known.stamp {
            // Positions that waited in the network arrive together, and may get the same stamp.
            return !self.cleared && later_ms >= 0 && ping.position != known.position;
        }
        ping.stamp.is_after(known.stamp)
    }

    pub(super) fn take(&mut self, ping: &Ping, origin: PingOrigin) {
        *self = Self { ping: Some(*ping), cleared: false, origin };
    }

    pub(super) fn newest(&self) -> Option<(Ping, PingOrigin)> {
        self.ping.filter(|_| !self.cleared).map(|ping| (ping, self.origin))
    }

    pub(super) fn forget_after(&mut self, latest: Timestamp) {
        self.ping.take_if(|ping| ping.at > latest);
    }

    pub(super) fn clear(&mut self) {
        self.cleared = true;
        if let Some(ping) = &mut self.ping {
            // The position must not stay in memory. Only the stamp and its time are kept.
            ping.position = Position { lat_e7: 0, lng_e7: 0 };
        }
    }

    pub(super) fn position(&self) -> Option<Position> {
        self.ping.filter(|_| !self.cleared).map(|ping| ping.position)
    }

    pub(super) fn seen(&self, now: Timestamp, distance_m: f64) -> Option<NearbyCourier> {
        let ping = self.ping.filter(|_| !self.cleared)?;
        Some(NearbyCourier {
            courier: ping.courier,
            position: ping.position,
            at: ping.at,
            age_ms: now.ms_since(ping.at).max(0),
            speed_mps: ping.speed_mps,
            heading_deg: ping.heading_deg,
            distance_m,
        })
    }
}

/// Table with one slot for each courier's position, and a map from courier id to slot number.
/// Reading a slot takes only the lock of that slot, because slots are in chunks that are allocated
/// once and never move.
#[derive(Debug)]
pub(super) struct Slots {
    numbers: RwLock<HashMap<CourierId, u32>>,
    chunks: Box<[OnceLock<Chunk>]>,
    len: AtomicUsize,
}

impl Slots {
    pub(super) fn new() -> Self {
        Self {
            numbers: RwLock::default(),
            chunks: (0..CHUNKS).map(|_| OnceLock::new()).collect(),
            len: AtomicUsize::new(0),
        }
    }

    /// Slot of a courier. `None` if the courier was never seen.
    pub(super) fn find(&self, courier: CourierId) -> Option<(u32, &Mutex<PositionSlot>)> {
        let cid = self.numbers.read().get(&courier).copied()?;
        Some((cid, self.get(cid)?))
    }

    /// Number of a courier's slot. Creates the slot if there is none.
    pub(super) fn number_for(&self, courier: CourierId) -> Result<u32, GeoError> {
        if let Some((cid, _)) = self.find(courier) {
            return Ok(cid);
        }
        let mut numbers = self.numbers.write();
        let next = numbers.len();
        if next >= MAX_COURIERS && !numbers.contains_key(&courier) {
            return Err(GeoError::Full { limit: MAX_COURIERS });
        }
        let cid = *numbers.entry(courier).or_insert(next as u32);
        self.chunks[cid as usize / CHUNK]
            .get_or_init(|| (0..CHUNK).map(|_| Mutex::default()).collect());
        self.len.store(numbers.len(), Ordering::Release);
        Ok(cid)
    }

    pub(super) fn get(&self, cid: u32) -> Option<&Mutex<PositionSlot>> {
        self.chunks.get(cid as usize / CHUNK)?.get()?.get(cid as usize % CHUNK)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Mutex<PositionSlot>> {
        (0..self.len()).map_while(|cid| self.get(cid as u32))
    }

    pub(super) fn len(&self) -> usize {
        self.len.load(Ordering::Acquire)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stamp_after_wrap_around_is_newer() {
        let stamp = |conn, seq| Stamp { conn, seq };
        for (older, newer) in [
            (stamp(1, 1), stamp(1, 2)),
            (stamp(1, 65_535), stamp(1, 0)),
            (stamp(1, 65_535), stamp(2, 0)),
            (stamp(65_535, 9), stamp(0, 3)),
            (stamp(1, 0), stamp(1, 32_767)),
        ] {
            assert!(newer.is_after(older), "{newer:?} comes after {older:?}");
            assert!(!older.is_after(newer), "{older:?} comes before {newer:?}");
            assert!(!newer.is_after(newer));
        }
    }

    #[test]
    fn stamps_made_from_times_up_to_ten_minutes_apart_compare_in_time_order() {
        // Around a time at which 16 bits wrap around.
        let wrap = Timestamp(20 * 65_536 * 1_000);
        for start in [wrap, wrap.plus_ms(-OFFLINE_MS), wrap.plus_ms(-60_000), Timestamp(-1)] {
            for later_ms in [20, 1_000, OFFLINE_MS] {
                let (a, b) = (Stamp::of_time(7, start), Stamp::of_time(7, start.plus_ms(later_ms)));
                assert!(b.is_after(a) && !a.is_after(b), "{start:?} + {later_ms} ms");
            }
        }
    }
}
