//! Facts about an order from which times are estimated and learnt.

use domain::calendar::local_minute;
use domain::delivery::DeliveryState;
use domain::ids::{DishId, RestaurantId};
use domain::order::{KitchenLoad, Order, OrderState, StepKind};
use domain::restaurant::Restaurant;
use domain::time::Timestamp;

/// Local hours at which the parts of the day begin: morning, lunch, afternoon, dinner and night.
const BAND_HOURS: [u16; BANDS] = [5, 11, 15, 18, 22];
/// Number of parts of the day.
pub(super) const BANDS: usize = 5;
/// Side length of a district (a square of the map grid) in 1e-7 degrees: about 2 km from north to
/// south.
const DISTRICT_E7: i32 = 200_000;

/// Part of the day in which a moment lies, as an index below [`BANDS`].
pub(super) fn band(at: Timestamp, time_zone: &str) -> usize {
    let hour = local_minute(at, time_zone) / 60;
    BAND_HOURS.iter().rposition(|first| *first <= hour).unwrap_or(BANDS - 1)
}

/// Inputs for estimating an order's times that are known when the order is placed.
#[derive(Clone, Debug)]
pub(super) struct OrderFacts {
    pub restaurant_id: RestaurantId,
    /// Square of the map in which the restaurant lies. Its restaurants share their couriers.
    pub district: [i32; 2],
    /// Preparation time in the restaurant's profile.
    pub stated_ms: i64,
    /// Part of the day in which the order is placed, from 0 (morning) to 4 (night).
    pub band: usize,
    pub load: KitchenLoad,
    /// Ordered dishes with their quantities. Empty to estimate an average order of the restaurant.
    pub basket: Vec<(DishId, u32)>,
}

impl OrderFacts {
    /// Creates the inputs for estimating an average order in a kitchen without other orders.
    pub(super) fn usual(restaurant: &Restaurant, band: usize) -> Self {
        let position = restaurant.profile.position;
        Self {
            restaurant_id: restaurant.id,
            district: [position.lat_e7, position.lng_e7].map(|it| it.div_euclid(DISTRICT_E7)),
            stated_ms: restaurant.profile.preparation_ms,
            band,
            load: KitchenLoad::default(),
            basket: Vec::new(),
        }
    }
}

/// Times of the steps of an order, in milliseconds after it was placed. `None` for a step that has
/// not happened.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct StepTimes {
    pub accepted: Option<f64>,
    /// Time at which the food was due to be ready, as planned when the kitchen accepted the order.
    pub planned: Option<f64>,
    /// True if the kitchen entered its own ready time when it accepted the order, instead of using
    /// its default preparation time.
    pub is_named: bool,
    /// New ready time that the kitchen gave when it reported a delay.
    pub delayed_to: Option<f64>,
    /// When the kitchen reported that the food is ready.
    pub ready: Option<f64>,
    pub at_store: Option<f64>,
    pub picked_up: Option<f64>,
    pub at_door: Option<f64>,
    pub delivered: Option<f64>,
}

impl StepTimes {
    /// Reads the timeline of an order. `usual_ms` is the preparation time that applies if the
    /// kitchen names none.
    pub(super) fn of(order: &Order, usual_ms: i64) -> Self {
        let since = |at: Timestamp| at.ms_since(order.placed_at) as f64;
        let last = |what: StepKind| {
            let step = order.timeline.iter().rfind(|step| step.what == what)?;
            Some(since(step.occurred_at.unwrap_or(step.at)))
        };
        let of_courier = |state| last(StepKind::Delivery(state));
        let accepted = last(StepKind::Order(OrderState::Accepted));
        let planned = order.first_ready_at.map(since);
        let ready = last(StepKind::Order(OrderState::Ready));
        let place =
            |state| order.timeline.iter().rposition(|it| it.what == StepKind::Delivery(state));
        // The arrival of a courier who then lost the delivery does not count.
        let has_stayed = place(DeliveryState::AtStore) > place(DeliveryState::Unassigned);
        Self {
            accepted,
            planned,
            is_named: planned != accepted.map(|accepted| accepted + usual_ms as f64),
            delayed_to: order.ready_at.filter(|_| order.delays > 0 && ready.is_none()).map(since),
            ready,
            at_store: of_courier(DeliveryState::AtStore).filter(|_| has_stayed),
            picked_up: of_courier(DeliveryState::PickedUp),
            at_door: of_courier(DeliveryState::AtDoor),
            delivered: of_courier(DeliveryState::Delivered),
        }
    }

    /// Time by which the food was certainly ready: the kitchen's report, or else the courier's
    /// pickup.
    pub(super) fn food(&self) -> Option<f64> {
        self.ready.or(self.picked_up)
    }
}

/// Returns whether an order went back after its pickup: to another courier, to the kitchen, or for
/// a second attempt at the door. Its times say nothing about other orders.
pub(super) fn was_repeated(order: &Order) -> bool {
    let pickup = StepKind::Delivery(DeliveryState::PickedUp);
    order.was_rescued() || order.timeline.iter().filter(|step| step.what == pickup).count() > 1
}
