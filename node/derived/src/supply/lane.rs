//! Future trips of one courier, with their times and their cost.

use super::{Load, MINUTE, MapPoint};
use dispatch::fleet::{city_weights, for_few_couriers};
use dispatch::planner::Weights;
use domain::city::VehicleLimits;
use domain::courier::Vehicle;
use domain::ids::{CourierId, OrderId};
use domain::time::Timestamp;
use std::sync::{Arc, LazyLock};

/// Most deliveries in a lane. Further ones are estimated as if each came next.
const LEGS: usize = 16;
/// Most deliveries that a new one may overtake.
const OVERTAKEN: usize = 6;
/// Planned ride to a restaurant for a courier whose position is not known yet.
const UNKNOWN_WAY_MS: f64 = 5.0 * MINUTE;
/// Cost of a delivery that is beyond the vehicle's load or the end of the shift.
const IMPOSSIBLE: f64 = 1e12;
/// Cost of a courier's time, relative to a customer's. The planner's varies with the load.
const WORK: f64 = 0.2;

/// Weights of the planner where queues are long.
static WEIGHTS: LazyLock<Weights> = LazyLock::new(|| for_few_couriers(city_weights()));

/// Planned time of a ride without a map. It is cheap enough to compare couriers by it.
pub(crate) fn straight_ms(from: MapPoint, to: MapPoint, vehicle: Vehicle) -> f64 {
    let ms_per_m = match vehicle {
        Vehicle::Foot => 1_008.0,
        Vehicle::Bicycle => 336.0,
        Vehicle::Scooter => 229.0,
        Vehicle::Car => 252.0,
    };
    from.metres_to(to) * ms_per_m
}

/// Certainty that a courier takes deliveries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Presence {
    OnShift,
    /// The courier has announced a shift that starts soon.
    Coming,
    /// The courier is silent, or ends the last trip of a shift.
    Absent,
}

/// A courier with the trips that have not begun.
#[derive(Clone, Debug)]
pub(crate) struct Lane {
    pub courier_id: CourierId,
    pub presence: Presence,
    pub vehicle: Vehicle,
    pub limits: VehicleLimits,
    /// Start of the first trip. `None` if the courier has sent no position.
    pub place: Option<MapPoint>,
    /// Moment at which the courier can leave `place`.
    pub free_at: f64,
    /// End of the shift, after which nothing is picked up. Infinite if none is announced.
    pub until: f64,
    /// Moment at which the lane was made.
    pub now: f64,
    /// True if the courier has accepted the first trip or is being asked, so that it stays first.
    pub is_bound: bool,
    /// Deliveries in the order of their doors, each with whether it begins a trip.
    pub legs: Vec<(Arc<Load>, bool)>,
}

/// Moments of one delivery in a lane.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LegTimes {
    /// The courier is free for its trip.
    pub sets_off: f64,
    pub pickup: f64,
    pub door: f64,
}

/// Place of a new delivery in a lane.
#[derive(Clone, Copy, Debug)]
pub(super) enum Gap {
    /// A trip of its own before this leg.
    Alone(usize),
    /// The first door of the trip that this leg begins.
    First(usize),
    /// A further door of the trip before this leg.
    Further(usize),
}

impl Gap {
    pub(super) fn fill<T>(self, legs: &mut Vec<(T, bool)>, load: T) {
        match self {
            Self::Alone(at) => legs.insert(at, (load, true)),
            Self::First(at) => {
                legs[at].1 = false;
                legs.insert(at, (load, true));
            }
            Self::Further(at) => legs.insert(at, (load, false)),
        }
    }
}

impl Lane {
    pub(super) fn is_full(&self) -> bool {
        self.legs.len() >= LEGS
    }

    /// Returns whether the vehicle can bring a delivery, and the courier will be asked for it.
    pub(super) fn fits(&self, load: &Load) -> bool {
        let within = |place, range_m| load.pickup.metres_to(place) <= f64::from(range_m);
        load.portions <= self.limits.portions
            && load.ready <= self.until
            && within(load.drop, self.limits.to_door_m)
            && self.place.is_none_or(|place| within(place, self.limits.to_restaurant_m))
            && self.asked_from(load).is_finite()
    }

    /// Moment from which a delivery may be offered to the courier. Infinite if never.
    fn asked_from(&self, load: &Load) -> f64 {
        let (id, now) = (self.courier_id, Timestamp(self.now as i64));
        match &load.delivery {
            Some(it) if !it.may_ask(id, now) && it.status.busy_with() != Some(id) => {
                it.asks_again_at(id).map_or(f64::INFINITY, |at| at.0 as f64)
            }
            Some(_) | None => 0.0,
        }
    }

    /// Finds the cheapest place for a delivery, and the cost that it adds. `None` if the shift ends
    /// too early.
    pub(super) fn cheapest(&self, load: &Load) -> Option<(f64, Gap)> {
        let (legs, mut tried) = (self.borrowed(), Vec::new());
        let before = self.walk(&legs, &straight_ms, |_, _| ());
        let shares = |at: usize| legs[at].0.restaurant_id == load.restaurant_id;
        let first = if self.is_full() { legs.len() } else { legs.len().saturating_sub(OVERTAKEN) };
        let (mut least, mut best) = (IMPOSSIBLE / 2.0, None);
        // From the end, so that nothing is overtaken without a gain.
        for at in (first..=legs.len()).rev() {
            let opens = legs.get(at).is_none_or(|leg| leg.1);
            let gaps = [
                (opens && (at > 0 || !self.is_bound)).then_some(Gap::Alone(at)),
                (opens && at < legs.len() && shares(at)).then_some(Gap::First(at)),
                (at > 0 && shares(at - 1)).then_some(Gap::Further(at)),
            ];
            for gap in gaps.into_iter().flatten() {
                tried.clone_from(&legs);
                gap.fill(&mut tried, load);
                let added = self.walk(&tried, &straight_ms, |_, _| ()) - before;
                if added < least - 1.0 {
                    (least, best) = (added, Some((added, gap)));
                }
            }
        }
        best
    }

    /// Takes an order out of the lane, if it is there.
    pub(super) fn remove(&mut self, order_id: Option<OrderId>) {
        let Some(at) = self.legs.iter().position(|leg| leg.0.order_id == order_id) else { return };
        let (_, opened) = self.legs.remove(at);
        if let Some(next) = self.legs.get_mut(at) {
            next.1 |= opened;
        }
    }

    /// Calculates the moments of an order of this lane. `planned_ms` gives the times of rides.
    pub(crate) fn times_of(
        &self,
        order_id: Option<OrderId>,
        planned_ms: &impl Fn(MapPoint, MapPoint, Vehicle) -> f64,
    ) -> LegTimes {
        let mut found = LegTimes::default();
        self.walk(&self.borrowed(), planned_ms, |load, times| {
            if load.order_id == order_id {
                found = times;
            }
        });
        found
    }

    fn borrowed(&self) -> Vec<(&Load, bool)> {
        self.legs.iter().map(|(load, opens)| (&**load, *opens)).collect()
    }

    /// Visits each delivery with its moments, and returns the cost of all.
    fn walk(
        &self,
        legs: &[(&Load, bool)],
        planned_ms: &impl Fn(MapPoint, MapPoint, Vehicle) -> f64,
        mut visit: impl FnMut(&Load, LegTimes),
    ) -> f64 {
        let (mut place, mut time, mut cost) = (self.place, self.free_at, 0.0);
        for trip in legs.chunk_by(|_, next| !next.1) {
            let Load { pickup: counter, durations, .. } = *trip[0].0;
            let (mut sets_off, mut pickup, mut portions) = (time, self.now, 0_u32);
            for (load, _) in trip {
                sets_off = sets_off.max(self.asked_from(load));
                pickup = pickup.max(load.ready + durations.fetch_ms);
                portions = portions.saturating_add(load.portions);
            }
            let way = place.map_or(UNKNOWN_WAY_MS, |from| planned_ms(from, counter, self.vehicle));
            let way = way * durations.ride_factor + durations.walk_in_ms;
            pickup = pickup.max(sets_off + way);
            let is_overloaded =
                trip.len() > self.limits.orders as usize || portions > self.limits.portions;
            if is_overloaded || pickup > self.until {
                cost += IMPOSSIBLE * trip.len() as f64;
            }
            let (mut from, mut door) = (counter, pickup);
            for (load, _) in trip {
                door += load.onward_ms(planned_ms(from, load.drop, self.vehicle));
                from = load.drop;
                cost += waiting_cost(load, pickup, door);
                visit(load, LegTimes { sets_off, pickup, door });
            }
            cost += WORK * (way + door - pickup);
            (place, time) = (Some(from), door + durations.turn_ms);
        }
        cost
    }
}

/// Cost of one customer's wait, as the planner counts it.
fn waiting_cost(load: &Load, pickup: f64, door: f64) -> f64 {
    let (weights, second) = (&*WEIGHTS, 1_000.0 * load.durations.tempo);
    let (waits, late) = (pickup - load.ready, door - load.promised_by);
    let tight = (late + f64::from(weights.late_lead_s) * second).max(0.0);
    let starves = (waits - f64::from(weights.patience_s) * second).max(0.0);
    let permille =
        tight * weights.late_permille as f64 + waits * weights.stale_food_permille as f64;
    let broken = if late > 0.0 { weights.broken_promise_s as f64 * second } else { 0.0 };
    let impatience = starves * starves / (f64::from(weights.impatience_s) * second);
    door - load.ready + permille / 1_000.0 + broken + impatience
}
