//! Couriers and orders that a city expects.

use domain::courier::Courier;
use domain::ids::RestaurantId;
use domain::position::Position;
use std::sync::Arc;

/// Expectations for the next hour.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outlook {
    /// Couriers who have announced a shift that starts soon. They tell how scarce couriers will be.
    /// No delivery waits for them: they may not come, and nobody knows where they start.
    pub coming: Vec<Arc<Courier>>,
    /// Restaurants that usually get orders at this time of the week.
    pub usual: Vec<UsualOrders>,
}

/// Deliveries that a restaurant usually has in the next hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UsualOrders {
    /// Id of the restaurant.
    pub restaurant: RestaurantId,
    /// Position of the restaurant.
    pub position: Position,
    /// Number of deliveries, in thousandths.
    pub orders_permille: u32,
}
