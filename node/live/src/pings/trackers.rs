//! Takes positions from tracker apps, which report while the screen is off.
//! [`api::couriers::trackers`] reads their requests.
//!
//! A tracker repeats a refused point for ever, and all newer ones wait behind it. So nothing here
//! is an error: a point that cannot be used is dropped.

use super::{DeviceState, Pings};
use api::couriers::trackers::TrackerPoint;
use domain::ids::CourierId;
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use geo_index::{OFFLINE_MS, Ping, PingOutcome, Stamp};
use node_process::ping_counts::PingCounts;

/// Time after a position of the courier's own app in which the tracker is ignored. Two sources can
/// look like faked positions.
const OWN_APP_MS: i64 = 10 * SECOND_MS;
/// Time by which a phone's clock may be ahead.
const CLOCK_AHEAD_MS: i64 = 5 * MINUTE_MS;
/// Worst accuracy of a usable point, in metres. Worse guesses indoors look like faking.
const VAGUE_M: f64 = 100.0;

impl Pings {
    /// Notes that a courier's tracker has sent a request, with or without a position.
    pub fn hear_tracker(&self, courier: CourierId, now: Timestamp) {
        self.trackers.lock().insert(courier, now);
    }

    /// Returns the time of a tracker's last request to this node, or of its last position at any.
    pub fn tracker_heard_at(&self, courier: CourierId) -> Option<Timestamp> {
        let here = self.trackers.lock().get(&courier).copied();
        here.max(self.tracking.tracker_at(courier))
    }

    /// Takes a point of a courier who works. `busy_since` is the start of their oldest delivery:
    /// apart from its trail, old points are of no use, and may be from before the shift.
    pub fn take_tracked(
        &self,
        courier: CourierId,
        point: &TrackerPoint,
        busy_since: Option<Timestamp>,
        now: Timestamp,
    ) {
        let recent = now.plus_ms(-OFFLINE_MS);
        let useful = busy_since.map_or(recent, |it| it.min(recent))..=now.plus_ms(CLOCK_AHEAD_MS);
        let at = point.at.unwrap_or(now);
        let is_usable = useful.contains(&at) && point.accuracy_m.is_none_or(|it| it <= VAGUE_M);
        let outcome = is_usable.then(|| self.store_tracked(courier, point, at.min(now), now));
        let mut counts = PingCounts::default();
        counts.add(outcome.flatten());
        self.count(counts);
    }

    fn store_tracked(
        &self,
        courier: CourierId,
        point: &TrackerPoint,
        at: Timestamp,
        now: Timestamp,
    ) -> Option<PingOutcome> {
        if let Some(newest) = self.couriers.get(courier, now) {
            let is_own = self.tracking.tracker_at(courier).is_none_or(|it| it < newest.at);
            if at <= newest.at || (is_own && at.ms_since(newest.at) < OWN_APP_MS) {
                return Some(PingOutcome::Stale);
            }
        }
        // Trackers send -1 for what they do not know.
        let known = |value: Option<f64>| value.filter(|it| it.is_finite() && *it >= 0.0);
        let ping = Ping {
            courier,
            stamp: Stamp::of_time(0, at),
            at,
            position: point.position,
            speed_mps: known(point.speed_mps).map(|it| it as f32).filter(|it| it.is_finite()),
            heading_deg: known(point.heading_deg).map(|it| (it.round() % 360.0) as u16),
        };
        let (slot, accuracy_m) =
            (self.slot(courier).ok()?, known(point.accuracy_m).map(|it| it as u8));
        let device =
            DeviceState { mock_location: point.is_mocked, accuracy_m, tracker_at: Some(at) };
        self.take_device(slot, device);
        self.take(slot, &ping).ok()
    }
}
