//! Says whether restaurants take delivery orders at a moment.

use super::kitchens::Kitchens;
use domain::ids::RestaurantId;
use domain::order::Fulfilment;
use domain::time::Timestamp;

impl Kitchens {
    /// Returns whether this restaurant is open for deliveries.
    pub(crate) fn delivers(&self, id: RestaurantId, at: Timestamp) -> bool {
        let table = self.table.load();
        let context = (&*self.time_zone, table.terms.as_deref());
        self.kitchen(id).is_some_and(|it| it.state(Fulfilment::Delivery, at, context).open)
    }

    /// Returns whether any restaurant is open for deliveries.
    pub fn any_delivers(&self, at: Timestamp) -> bool {
        let table = self.table.load();
        let context = (&*self.time_zone, table.terms.as_deref());
        table.all().any(|(_, kitchen)| {
            kitchen.restaurant.own_ride_ms().is_none()
                && kitchen.state(Fulfilment::Delivery, at, context).open
        })
    }
}
