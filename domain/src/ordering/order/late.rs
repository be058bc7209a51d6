//! Decides whether an order is so late that its customer need not pay, and who was late.

use super::case::OrderCase;
use super::{Fault, Order, OrderState, OrderTiming, StepKind, travel_ms};
use crate::Rule;
use crate::city::Policy;
use crate::courier::{Courier, Vehicle};
use crate::delivery::{Delivery, DeliveryState, FailReason};
use crate::level::Level;
use crate::limits::{APPROACH_MS, DELAY_MS};
use crate::time::{MINUTE_MS, Timestamp};
use crate::view::{Unreadable, View};

/// Time for which a kitchen keeps ready food before it can cancel at another party's cost.
const KEPT_MS: i64 = 10 * MINUTE_MS;

/// The party that bears the cost if the customer cancels now. `None` if the order is not late
/// enough, or can no longer be cancelled. `shown` is the arrival that the customer is shown; the
/// kitchen's own time and the usual ride count if they are later.
///
/// # Errors
/// If the state cannot be read.
pub fn late_party(
    city: &impl View,
    order: &Order,
    delivery: Option<&Delivery>,
    now: Timestamp,
    shown: Option<Timestamp>,
) -> Result<Option<Fault>, Unreadable> {
    // A customer need not wait for a second courier or a second meal.
    let starts_again = |it: &Delivery| it.meeting.is_some() || it.food_with().is_none();
    if order.was_rescued() && order.ended_at.is_none() && delivery.is_some_and(starts_again) {
        return Ok(Some(Fault::Platform));
    }
    let Some(stated) = stated_arrival(order, delivery, now) else { return Ok(None) };
    let delay_ms = stated.max(shown.unwrap_or(stated)).ms_since(order.promised.to);
    let Some(policy) = policy_if_late(city, order, now, delay_ms)? else { return Ok(None) };
    // A promise that was made without couriers is so long that the search may end before it.
    let ready_at = order.ready_at.filter(|_| order.when == OrderTiming::Asap);
    let stale_at = ready_at.map_or(order.promised.to, |at| at.plus_ms(policy.late_cancel_ms));
    let lacks_courier = delivery.is_some_and(|it| it.status.holder().is_none())
        && now.ms_since(stale_at.min(order.promised.to)) > policy.no_courier_cancel_ms;
    let is_free = lacks_courier || delay_ms >= policy.late_cancel_ms;
    is_free.then(|| cause(city, order, delivery, now, delay_ms)).transpose()
}

impl Order {
    /// Returns whether the food has been ready for some time, and no courier is there to fetch it.
    pub fn is_unfetched(&self, delivery: Option<&Delivery>, now: Timestamp) -> bool {
        self.status.state() == OrderState::Ready
            && self.ready_at.is_some_and(|at| now.ms_since(at) >= KEPT_MS)
            && delivery.is_some_and(|it| it.status.state() != DeliveryState::AtStore)
    }

    /// Time after which [`late_party`] names somebody or the search for a courier ends, if the
    /// delivery stays as it is. `None` if that time will not come.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn overdue_at(
        &self,
        city: &impl View,
        delivery: &Delivery,
        now: Timestamp,
    ) -> Result<Option<Timestamp>, Unreadable> {
        if stated_arrival(self, Some(delivery), now).is_none() || !has_policy(city, self)? {
            return Ok(None);
        }
        let policy = Policy::at(city, now)?;
        let at = self.promised.to.plus_ms(match delivery.status.holder() {
            Some(_) => policy.late_cancel_ms,
            None => policy.late_cancel_ms.min(policy.no_courier_cancel_ms),
        });
        Ok(Some(at.min(delivery.no_courier_at.unwrap_or(at))))
    }
}

fn has_policy(city: &impl View, order: &Order) -> Result<bool, Unreadable> {
    Ok(order.promised.to > Timestamp::default() && Level::of(city)?.has(Rule::LateOrdersCancelFree))
}

/// The city's policy. `None` if the order keeps its promise, or the city has no such rule yet.
fn policy_if_late(
    city: &impl View,
    order: &Order,
    now: Timestamp,
    delay_ms: i64,
) -> Result<Option<Policy>, Unreadable> {
    (delay_ms > 0 && has_policy(city, order)?).then(|| Policy::at(city, now)).transpose()
}

/// Arrival by the kitchen's time and the usual ride. `None` before the kitchen has accepted, and
/// once the courier has reached the door.
fn stated_arrival(order: &Order, delivery: Option<&Delivery>, now: Timestamp) -> Option<Timestamp> {
    let way_ms =
        delivery.map_or(order.kind.own.map_or(0, |it| it.ride_ms), |_| travel_ms(order.distance_m));
    match order.status.state() {
        // Food that waits for its customer does not get later.
        OrderState::Ready if delivery.is_none() && order.kind.own.is_none() => order.ready_at,
        OrderState::Accepted | OrderState::Preparing | OrderState::Ready => {
            Some(order.ready_at?.max(now).plus_ms(way_ms))
        }
        OrderState::HandedOff if delivery?.status.state() == DeliveryState::PickedUp => {
            // A second attempt at the door has no `left_at`, and is no delay of the courier.
            Some(delivery?.left_at?.at.plus_ms(way_ms).max(now))
        }
        OrderState::HandedOff
        | OrderState::Pending
        | OrderState::Placed
        | OrderState::Completed
        | OrderState::Rejected
        | OrderState::Expired
        | OrderState::Cancelled
        | OrderState::NoShow => None,
    }
}

/// The restaurant or else the courier, if they have caused at least half of `delay_ms` until `now`.
/// Otherwise the platform, which has promised too much or found a courier too late.
fn cause(
    city: &impl View,
    order: &Order,
    delivery: Option<&Delivery>,
    now: Timestamp,
    delay_ms: i64,
) -> Result<Fault, Unreadable> {
    // A restaurant that sells the delivery answers for its time, since it may pass an order late.
    let Some(delivery) = delivery.filter(|_| order.kind.own.is_none()) else {
        return Ok(Fault::Restaurant);
    };
    let kitchen_ms = kitchen_delay_ms(order, delivery, now);
    // A lack of couriers does not excuse a kitchen whose own delay makes cancelling free.
    if kitchen_ms * 2 >= delay_ms || kitchen_ms > Policy::at(city, now)?.late_cancel_ms {
        return Ok(Fault::Restaurant);
    }
    let courier = delivery.status.holder().map(|id| city.courier(id)).transpose()?.flatten();
    let courier_ms = courier.and_then(|it| courier_delay_ms(order, delivery, &it, now));
    Ok(if courier_ms.unwrap_or(0) * 2 >= delay_ms { Fault::Courier } else { Fault::Platform })
}

fn is_cooking(order: &Order) -> bool {
    matches!(order.status.state(), OrderState::Accepted | OrderState::Preparing)
}

/// Time at which the courier reached the kitchen, or has to. `None` without a courier.
fn at_kitchen(order: &Order, delivery: &Delivery) -> Option<Timestamp> {
    let assigned_at = delivery.status.holder().and(order.moment_of(DeliveryState::Assigned))?;
    let known = delivery.at_store_at.or(delivery.no_progress_at);
    Some(known.unwrap_or(assigned_at.plus_ms(APPROACH_MS)))
}

/// Part of the delay that the kitchen has announced, or for which a courier has waited. Many
/// kitchens report food only when a courier comes, so a late report alone does not count.
pub(crate) fn kitchen_delay_ms(order: &Order, delivery: &Delivery, now: Timestamp) -> i64 {
    let Some(reported) = order.ready_at.filter(|_| !order.was_rescued()) else { return 0 };
    let named = order.first_ready_at.filter(|_| order.delays == 0).unwrap_or(reported);
    let named = named.min(reported);
    let needed = order.promised.to.plus_ms(-travel_ms(order.distance_m));
    let ready = if is_cooking(order) { now } else { reported };
    let due = named.max(needed).max(postponed_until(order).unwrap_or(named));
    let waited_ms = at_kitchen(order, delivery).map_or(0, |came| ready.ms_since(came.max(due)));
    named.ms_since(needed).max(0) + waited_ms.max(0)
}

/// Time by which a kitchen must be ready that has not started for lack of a courier. `None` if it
/// had started, or if a courier was found before the time that it named.
pub(crate) fn postponed_until(order: &Order) -> Option<Timestamp> {
    let first = |what| order.timeline.iter().find(|step| step.what == what).map(|step| step.at);
    let named = order.first_ready_at.filter(|_| order.delays == 0)?;
    let found = first(StepKind::Delivery(DeliveryState::Assigned)).filter(|at| *at > named)?;
    let cooking_ms = named.ms_since(first(StepKind::Order(OrderState::Accepted))?);
    let has_waited = first(StepKind::Order(OrderState::Preparing)).is_none_or(|at| at >= found);
    has_waited.then(|| found.plus_ms(cooking_ms.min(DELAY_MS)))
}

/// Time that the courier has lost since they could leave the kitchen. `None` if they could not.
fn courier_delay_ms(
    order: &Order,
    delivery: &Delivery,
    courier: &Courier,
    now: Timestamp,
) -> Option<i64> {
    let left = order.moment_of(DeliveryState::PickedUp);
    let came = delivery.at_store_at.or(left).or(at_kitchen(order, delivery))?;
    let could_leave = came.max(order.ready_at.filter(|_| !is_cooking(order))?);
    let arrival = left.unwrap_or(now).plus_ms(ride_ms(order, courier.vehicle)).max(now);
    Some(arrival.ms_since(due_at_door(order, delivery, courier, could_leave)?))
}

/// Time at which a courier who leaves the kitchen at `start` can be at the door, with their vehicle
/// and after their other stops. `None` while they have other deliveries, which may come first.
pub(crate) fn due_at_door(
    order: &Order,
    delivery: &Delivery,
    courier: &Courier,
    start: Timestamp,
) -> Option<Timestamp> {
    if courier.carrying.iter().any(|id| *id != delivery.id) {
        return None;
    }
    let start = start.max(delivery.assigned_at.unwrap_or(start));
    // The other door may lie in the opposite direction, so the way there counts twice.
    let detour_ms = courier.other_stop_at.map_or(0, |at| at.ms_since(start).max(0) * 2);
    Some(start.plus_ms(detour_ms + ride_ms(order, courier.vehicle)))
}

/// Usual time from the kitchen to the door with this vehicle.
fn ride_ms(order: &Order, vehicle: Vehicle) -> i64 {
    let percent = match vehicle {
        Vehicle::Foot => 400,
        Vehicle::Bicycle => 125,
        Vehicle::Scooter | Vehicle::Car => 100,
    };
    let stops_ms = travel_ms(0);
    stops_ms + (order.ride_ms() - stops_ms) * percent / 100
}

impl OrderCase {
    /// The late party, if the customer has refused food that they could have cancelled for free.
    pub(crate) fn late_at_door(&self, city: &impl View) -> Result<Option<Fault>, Unreadable> {
        let order = self.order();
        let delivery = self.delivery().filter(|it| it.fail_reason == Some(FailReason::Refused));
        let at_door = [DeliveryState::AtDoor, DeliveryState::Failed].map(StepKind::Delivery);
        // Steps before a hand-over or a new meal belong to another attempt.
        let steps = order.timeline.iter().skip(order.corrections.steps_before_return).rev();
        let attempt =
            steps.take_while(|it| !matches!(it.what, StepKind::HandOver | StepKind::Remake));
        let first = delivery.and(attempt.filter(|step| at_door.contains(&step.what)).last());
        let Some(came) = first.map(|step| step.occurred_at.unwrap_or(step.at)) else {
            return Ok(None);
        };
        let delay_ms = came.ms_since(order.promised.to);
        let policy = policy_if_late(city, order, self.at(), delay_ms)?;
        let is_free = policy.is_some_and(|it| delay_ms >= it.late_cancel_ms);
        is_free.then(|| cause(city, order, delivery, came, delay_ms)).transpose()
    }
}
