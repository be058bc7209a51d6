//! Follows couriers by their positions: shows them to those who wait for an order, keeps trails,
//! detects arrivals and scores signs of faked positions. See docs/concepts/tracking.md.
//!
//! Every node passes each new position to [`Tracking::moved`], which locks only that courier's
//! entry and reads no database. One task (`keeper.rs`) copies the deliveries of couriers into these
//! entries, and proposes the commands that follow from the positions.

mod fan_out;
mod fix;
mod geofence;
mod keeper;
mod leg;
mod spoofing;
mod trail;
mod window;

pub use fan_out::{CourierTracker, next_position};
pub use keeper::TrackingKeeper;
pub use trail::TrailPoint;
pub use trail::decode as decode_trail;
pub use window::Onlooker;

use api::orders::CourierOnMap;
use domain::Event;
use domain::delivery::Delivery;
use domain::ids::{CourierId, OrderId};
use domain::position::Position;
use domain::time::{SECOND_MS, Timestamp};
use domain::tracking::RecordArrival;
use fan_out::Mailboxes;
use fix::Fix;
use geo_index::message::DeviceState;
use geo_index::{Area, Couriers, MAX_COURIERS, Ping, PingOrigin};
use leg::Leg;
use node_process::clock;
use parking_lot::{Mutex, RwLock};
use spoofing::{Device, Suspicion};
use std::collections::HashMap;
use std::sync::{Arc, OnceLock};
use tokio::sync::Notify;

/// Age from which a position is too old for a map, an arrival time or a detected arrival.
const STALE_POSITION_MS: i64 = 15 * SECOND_MS;
/// Time after which a command without an effect is proposed again.
const PROPOSE_AGAIN_MS: i64 = 5 * SECOND_MS;
/// Number of couriers whose entries are allocated together.
const CHUNK: usize = 1 << 10;

/// Everything that this node concludes from the positions of couriers. Cheap to clone.
#[derive(Clone)]
pub struct Tracking {
    shared: Arc<TrackingState>,
}

type Chunk = Box<[Mutex<TrackedCourier>]>;

struct TrackingState {
    settings: cluster_config::Tracking,
    /// Factor by which simulated couriers are faster than real ones.
    speed_factor: f32,
    area: Area,
    couriers: Arc<Couriers>,
    /// One entry for each slot of `couriers`, by the slot's number.
    entries: Box<[OnceLock<Chunk>]>,
    /// Slot numbers of the couriers who have sent a position.
    numbers: RwLock<HashMap<CourierId, u32>>,
    mailboxes: Mailboxes,
    chores: Mutex<Vec<Chore>>,
    has_chores: Notify,
}

/// Tracking state of one courier.
#[derive(Debug, Default)]
struct TrackedCourier {
    duty: Duty,
    device: Device,
    /// Time of the last position from a tracker app.
    tracker_at: Option<Timestamp>,
    suspicion: Suspicion,
    /// True if the courier's record said `quarantined` when it was last read.
    is_quarantined: bool,
    legs: Vec<Leg>,
    /// Start of the shift, if this node has seen it.
    shift_began: Option<Timestamp>,
}

impl TrackedCourier {
    /// A courier with a delivery may have worked through the end of the last shift. A start in the
    /// future comes from a clock that was wrong, and does not count.
    fn is_before_shift(&self, at: Timestamp) -> bool {
        self.legs.is_empty()
            && self.shift_began.is_some_and(|began| at < began && began <= clock::now())
    }
}

/// Shift state of a courier, as far as this node knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Duty {
    /// The courier has sent no position since this node started.
    #[default]
    Unseen,
    /// The courier's record is still to be read.
    Unknown,
    Working,
    /// The courier does not work, and has no position.
    Off,
    /// The courier does not work, and has a position that will be deleted.
    OffWithPosition,
}

/// Work for the task in `keeper.rs`.
#[derive(Clone, Copy, Debug)]
enum Chore {
    /// Read the courier's record and deliveries again.
    Courier(CourierId),
    /// Do the same for the courier who had this order.
    Order(OrderId),
    /// Do the same for all couriers.
    Everybody,
    /// Delete the position of a courier who does not work.
    OffShift(CourierId),
    /// Keep no position from before this time of the city.
    ShiftBegan(CourierId, Timestamp),
    Arrival(RecordArrival),
}

impl std::fmt::Debug for Tracking {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Tracking").field("settings", &self.shared.settings).finish_non_exhaustive()
    }
}

impl Tracking {
    /// Creates the tracking of the couriers in a position store. `simulated_speed` is 1 in a real
    /// city.
    pub fn new(
        settings: cluster_config::Tracking,
        simulated_speed: u32,
        area: Area,
        couriers: &Arc<Couriers>,
    ) -> Self {
        let state = TrackingState {
            settings,
            speed_factor: simulated_speed as f32,
            area,
            couriers: Arc::clone(couriers),
            entries: (0..MAX_COURIERS.div_ceil(CHUNK)).map(|_| OnceLock::new()).collect(),
            numbers: RwLock::default(),
            mailboxes: Mailboxes::default(),
            chores: Mutex::default(),
            has_chores: Notify::new(),
        };
        Self { shared: Arc::new(state) }
    }

    /// Takes a position that has become the newest one in the slot with this number. The caller
    /// must hold no lock of the position store.
    pub(crate) fn moved(&self, number: u32, ping: &Ping, source: PingOrigin) {
        let Some(entry) = self.entry(number) else { return };
        let fix = self.fix(ping.at, ping.position, ping.speed_mps);
        let courier = &mut *entry.lock();
        match courier.duty {
            Duty::Unseen => {
                courier.duty = Duty::Unknown;
                self.shared.numbers.write().insert(ping.courier, number);
                self.add_chore(Chore::Courier(ping.courier));
            }
            Duty::Off => {
                courier.duty = Duty::OffWithPosition;
                self.add_chore(Chore::OffShift(ping.courier));
            }
            Duty::Unknown | Duty::Working | Duty::OffWithPosition => {}
        }
        if courier.is_before_shift(ping.at) {
            return self.add_chore(Chore::Courier(ping.courier));
        }
        let was_suspected = courier.suspicion.is_suspected();
        courier.suspicion.observe(&fix, courier.device, self.shared.speed_factor);
        if courier.suspicion.is_suspected() != was_suspected {
            self.add_chore(Chore::Courier(ping.courier));
        }
        if !courier.legs.is_empty() {
            leg::show(&mut courier.legs, &fix);
            courier.legs.iter_mut().for_each(|leg| leg.record(&fix, source == PingOrigin::App));
            self.detect_arrivals(ping.courier, courier, &fix, source);
        }
    }

    /// Takes what the device of the courier in this slot reports about its next positions.
    pub fn device(&self, number: u32, state: DeviceState) {
        if let Some(entry) = self.entry(number) {
            let courier = &mut *entry.lock();
            courier.device =
                Device { is_mocked: state.mock_location, accuracy_m: state.accuracy_m };
            courier.tracker_at = state.tracker_at;
        }
    }

    /// Returns the time of the last position from a courier's tracker app, if it is their source.
    pub(crate) fn tracker_at(&self, id: CourierId) -> Option<Timestamp> {
        self.entry_of(id)?.lock().tracker_at
    }

    /// Takes an event of the city, which may change a courier's shift or deliveries.
    pub fn note(&self, event: &Event) {
        // These events do not name the courier who has lost the delivery.
        if let Event::DeliveryCancelled { order_id, .. }
        | Event::DeliveryAssigned { order_id, .. } = event
        {
            self.add_chore(Chore::Order(*order_id));
        }
        if let Some(courier_id) = event.courier_id() {
            self.add_chore(Chore::Courier(courier_id));
        }
    }

    /// Settings that this node tracks by.
    pub fn settings(&self) -> &cluster_config::Tracking {
        &self.shared.settings
    }

    /// Takes the start of a shift. Older positions are deleted.
    pub fn shift_began(&self, id: CourierId, at: Timestamp) {
        self.add_chore(Chore::ShiftBegan(id, at));
    }

    /// Reads all couriers again, because events were skipped.
    pub fn missed_events(&self) {
        self.add_chore(Chore::Everybody);
    }

    /// The courier of a delivery as an onlooker may see them. `None` before an offer is accepted,
    /// and after the hand-over or a failure.
    pub fn on_map(
        &self,
        delivery: &Delivery,
        onlooker: Onlooker,
        now: Timestamp,
    ) -> Option<CourierOnMap> {
        self.sighting(delivery, onlooker, now).map(|(seen, _)| seen)
    }

    /// Points of the trail that this node has in memory for a courier's order, oldest first.
    pub fn live_trail(&self, courier_id: CourierId, order_id: OrderId) -> Vec<TrailPoint> {
        let points = self.of_leg(courier_id, order_id, |leg| Some(leg.trail.as_ref()?.points()));
        points.flatten().unwrap_or_default()
    }

    /// Like [`Self::on_map`], and also returns the shown position with its time.
    fn sighting(
        &self,
        delivery: &Delivery,
        onlooker: Onlooker,
        now: Timestamp,
    ) -> Option<(CourierOnMap, Option<(Timestamp, Position)>)> {
        // The delivery decides who is shown, since the legs in memory may be behind the database.
        let courier_id = window::shown_courier(&delivery.status)?;
        let (fix, at_other_stop) = match onlooker {
            Onlooker::Insider => (self.newest_fix(courier_id, now), false),
            Onlooker::Customer | Onlooker::Restaurant => {
                let shown = |leg: &Leg| (leg.shown, leg.at_other_stop);
                self.of_leg(courier_id, delivery.order_id, shown).unwrap_or_default()
            }
        };
        let (state, restaurant) =
            (delivery.status.state(), self.shared.area.metres(delivery.kitchen()));
        let shown = fix.and_then(|fix| {
            Some((fix.at, window::shown_position(onlooker, state, &fix, restaurant)?))
        });
        let age_ms = shown.map(|(at, _)| now.ms_since(at).max(0));
        let seen = CourierOnMap {
            courier_id,
            first_name: None,
            vehicle: None,
            position: shown.map(|(_, position)| position.into()),
            age_ms,
            stale: age_ms.is_none_or(|age_ms| age_ms > STALE_POSITION_MS),
            at_other_stop: at_other_stop && onlooker == Onlooker::Customer,
        };
        Some((seen, shown))
    }

    /// Moves the geofences of a courier on. Only the node that the app talks to proposes arrivals.
    fn detect_arrivals(
        &self,
        courier_id: CourierId,
        courier: &mut TrackedCourier,
        fix: &Fix,
        source: PingOrigin,
    ) {
        let is_doubtful = courier.suspicion.is_suspected() || courier.device.is_vague();
        let is_expected =
            self.shared.settings.detect_arrivals && leg::has_one_target(&courier.legs);
        if !is_expected || is_doubtful {
            return;
        }
        let accuracy_m = courier.device.accuracy_m.map(u32::from);
        for leg in &mut courier.legs {
            let Some((place, geofence)) = &mut leg.next_stop else { continue };
            if !geofence.observe(fix) || source == PingOrigin::Peer {
                continue;
            }
            let now = clock::now();
            let age_ms = now.ms_since(fix.at).max(0);
            let is_due = leg.proposed_at.is_none_or(|at| now.ms_since(at) >= PROPOSE_AGAIN_MS);
            if is_due && age_ms <= STALE_POSITION_MS {
                leg.proposed_at = Some(now);
                let (order_id, fence, place) = (leg.order_id, leg.fence, *place);
                let wish = RecordArrival { order_id, courier_id, fence, place, age_ms, accuracy_m };
                self.add_chore(Chore::Arrival(wish));
            }
        }
    }

    fn fix(&self, at: Timestamp, position: Position, speed_mps: Option<f32>) -> Fix {
        Fix { at, position, metres: self.shared.area.metres(position), speed_mps }
    }

    fn newest_fix(&self, id: CourierId, now: Timestamp) -> Option<Fix> {
        let seen = self.shared.couriers.get(id, now)?;
        Some(self.fix(seen.at, seen.position, seen.speed_mps))
    }

    fn entry(&self, number: u32) -> Option<&Mutex<TrackedCourier>> {
        let chunk = self.shared.entries.get(number as usize / CHUNK)?;
        let chunk = chunk.get_or_init(|| (0..CHUNK).map(|_| Mutex::default()).collect());
        chunk.get(number as usize % CHUNK)
    }

    /// Entry of a courier. `None` if the courier has sent no position since this node started.
    fn entry_of(&self, id: CourierId) -> Option<&Mutex<TrackedCourier>> {
        let number = self.shared.numbers.read().get(&id).copied()?;
        self.entry(number)
    }

    fn of_leg<T>(&self, id: CourierId, order: OrderId, read: impl FnOnce(&Leg) -> T) -> Option<T> {
        self.entry_of(id)?.lock().legs.iter().find(|leg| leg.order_id == order).map(read)
    }

    fn add_chore(&self, chore: Chore) {
        self.shared.chores.lock().push(chore);
        self.shared.has_chores.notify_one();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shift_that_began_by_a_fast_clock_deletes_no_position() {
        for (ahead_ms, is_deleted) in [(-1_000, true), (3_600_000, false)] {
            let shift_began = Some(clock::now().plus_ms(ahead_ms));
            let courier = TrackedCourier { shift_began, ..TrackedCourier::default() };
            assert_eq!(courier.is_before_shift(clock::now().plus_ms(-60_000)), is_deleted);
        }
    }
}
