//! Reads the times of past deliveries from their orders.

use super::{PastError, PastPeriod};
use domain::calendar::LocalDate;
use domain::city::{DayStart, Rules, rules_at};
use domain::cold::ColdKind;
use domain::delivery::{Delivery, DeliveryState};
use domain::ids::{CourierId, OrderId, RestaurantId};
use domain::money::Money;
use domain::order::{CancelReason, Order, OrderState, OrderStatus, OrderTiming, StepKind};
use domain::position::Position;
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS, Timestamp};
use tokio_util::sync::CancellationToken;

/// Most orders that are read.
const ORDERS: usize = 100_000;
/// Time by which an order may be scheduled ahead.
const SCHEDULED_MS: i64 = 8 * DAY_MS;
/// Time at a counter from which a courier has waited for food that nobody marked as ready.
const WAITED_MS: i64 = 4 * MINUTE_MS;

/// Order that a courier has picked up, or for which none was found.
#[derive(Clone, Copy, Debug)]
pub(super) struct PastOrder {
    pub(super) id: OrderId,
    /// Day on which its food was ready.
    pub(super) date: LocalDate,
    pub(super) restaurant_id: RestaurantId,
    pub(super) pickup: Position,
    pub(super) drop: Position,
    pub(super) size: u32,
    /// Time from which the customer has waited. `None` for a scheduled order.
    pub(super) waits_from: Option<Timestamp>,
    /// Time from which the planner knew of it.
    pub(super) known_at: Timestamp,
    /// Time that the kitchen first named.
    pub(super) stated_ready: Timestamp,
    pub(super) ready: Timestamp,
    pub(super) promised: Timestamp,
    /// Time at which the search for a courier would have ended.
    pub(super) given_up: Timestamp,
    /// Pay for the ride at today's rates.
    pub(super) pay: Money,
    /// `None` if no courier was found.
    pub(super) trip: Option<PastTrip>,
}

/// Steps of the last courier of an order.
#[derive(Clone, Copy, Debug)]
pub(super) struct PastTrip {
    pub(super) courier_id: CourierId,
    pub(super) by_employee: bool,
    pub(super) assigned: Timestamp,
    pub(super) at_store: Option<Timestamp>,
    pub(super) picked_up: Timestamp,
    pub(super) at_door: Option<Timestamp>,
    /// Time of the hand-over, or of its failure.
    pub(super) ended: Timestamp,
}

/// Reads the orders whose food was ready in the period, the earliest first.
pub(super) fn read(
    period: &PastPeriod<'_>,
    stop: &CancellationToken,
) -> Result<Vec<PastOrder>, PastError> {
    let (view, (first, last)) = (period.view, period.days);
    let placed = period.start_of(first)?.plus_ms(-SCHEDULED_MS)..period.end_of(last)?;
    let (ids, mut orders) = (view.order_ids(placed, ORDERS + 1)?, Vec::new());
    let Some(city) = view.city()? else { return Ok(orders) };
    let (rules, day) = (rules_at(view, &city, period.now)?, DayStart::at(view, period.now)?);
    let moved = view.cold_progress()?.passed.get(&ColdKind::Orders).copied();
    if let Some(moved) = moved.filter(|at| period.start_of(first).is_ok_and(|start| start < *at)) {
        let date = day.date_of(moved.plus_ms(-1), &city.time_zone);
        return Err(PastError::Cold(date.plus_days(1).unwrap_or(date)));
    }
    for (_, id) in &ids {
        if ids.len() > ORDERS || stop.is_cancelled() {
            return Err(PastError::TooLarge);
        }
        let Some(order) = view.order(*id)? else { continue };
        let Some(delivery_id) = order.delivery_id else { continue };
        let Some(delivery) = view.delivery(delivery_id)? else { continue };
        let past = of(&order, &delivery, &rules, |at| day.date_of(at, &city.time_zone));
        orders.extend(past.filter(|it| (first..=last).contains(&it.date)));
    }
    orders.sort_by_key(|order| order.ready);
    Ok(orders)
}

fn of(
    order: &Order,
    delivery: &Delivery,
    rules: &Rules,
    date_of: impl Fn(Timestamp) -> LocalDate,
) -> Option<PastOrder> {
    let trip = trip_of(order, delivery);
    let found_none =
        matches!(order.status, OrderStatus::Cancelled { reason: CancelReason::NoCourier, .. });
    if trip.is_none() && !found_none {
        return None;
    }
    let moment = |state| {
        let step = order.timeline.iter().rfind(|it| it.what == StepKind::Order(state))?;
        Some(step.occurred_at.unwrap_or(step.at))
    };
    let mut stated_ready = order.first_ready_at.unwrap_or(delivery.ready_at);
    let waited =
        trip.filter(|it| it.at_store.is_some_and(|at| it.picked_up.ms_since(at) > WAITED_MS));
    let mut ready =
        moment(OrderState::Ready).or(waited.map(|it| it.picked_up)).unwrap_or(delivery.ready_at);
    if order.window().is_some() {
        // The goods may have been ready long before they could leave.
        (stated_ready, ready) = (delivery.ready_at, ready.max(delivery.ready_at));
    }
    let ready = trip.map_or(ready, |it| ready.min(it.picked_up));
    let accepted = moment(OrderState::Accepted).unwrap_or(order.placed_at);
    Some(PastOrder {
        id: order.id,
        date: date_of(ready),
        restaurant_id: order.restaurant_id,
        pickup: delivery.pickup,
        drop: delivery.drop,
        size: delivery.size,
        waits_from: (order.when == OrderTiming::Asap).then_some(order.placed_at),
        known_at: accepted.clamp(ready.plus_ms(-HOUR_MS), ready),
        stated_ready,
        ready,
        promised: order.promised.to,
        given_up: ready.plus_ms(rules.no_courier_ms).max(order.promised.to),
        pay: Money(order.next_courier_pay(rules).0 - order.courier_tip().0),
        trip,
    })
}

fn trip_of(order: &Order, delivery: &Delivery) -> Option<PastTrip> {
    let picked_up = order.moment_of(DeliveryState::PickedUp)?;
    let ended =
        order.moment_of(DeliveryState::Delivered).or(order.moment_of(DeliveryState::Failed));
    let ended = ended.filter(|at| *at >= picked_up)?;
    let assigned = order.moment_of(DeliveryState::Assigned).unwrap_or(picked_up).min(picked_up);
    let within = |state, from, to| order.moment_of(state).filter(|at| (from..=to).contains(at));
    Some(PastTrip {
        courier_id: delivery.status.holder()?,
        by_employee: order.is_by_employee(),
        assigned,
        at_store: within(DeliveryState::AtStore, assigned, picked_up),
        picked_up,
        at_door: within(DeliveryState::AtDoor, picked_up, ended),
        ended,
    })
}

/// Groups the orders that were picked up by their courier.
pub(super) fn by_courier(
    orders: &[PastOrder],
) -> std::collections::BTreeMap<CourierId, Vec<(&PastOrder, PastTrip)>> {
    let mut all = std::collections::BTreeMap::<_, Vec<_>>::new();
    for (order, trip) in orders.iter().filter_map(|order| Some((order, order.trip?))) {
        all.entry(trip.courier_id).or_default().push((order, trip));
    }
    all
}
