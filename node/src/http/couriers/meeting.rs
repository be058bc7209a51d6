//! The stop at which a courier fetches food from another courier.

use crate::http::request::error::ApiResult;
use api::deliveries::{RouteStop, StopKind};
use domain::delivery::Delivery;
use domain::position::{Position, metres_between};
use node_people::contacts::phone_of;
use node_people::vault::Vault;
use storage::CityView;

/// Straight line from the meeting place to the door.
pub(super) fn way_left_m(delivery: &Delivery) -> u32 {
    u32::try_from(metres_between(delivery.pickup, delivery.drop)).unwrap_or(u32::MAX)
}

/// Meeting place without details, for couriers who have not accepted the delivery.
pub(super) fn offered(place: Position) -> RouteStop {
    RouteStop {
        kind: StopKind::Pickup,
        point: place.into(),
        label: None,
        door_note: None,
        recipient: None,
        phone: None,
        restaurant_id: None,
        from_courier: true,
    }
}

/// Meeting place with the name and number of the courier who waits. `None` without a hand-over.
pub(super) fn accepted(
    view: &CityView,
    vault: &Vault,
    delivery: &Delivery,
) -> ApiResult<Option<RouteStop>> {
    let Some(meeting) = &delivery.meeting else { return Ok(None) };
    let giver = view.courier(meeting.giver)?;
    let account = giver.map(|giver| view.account(giver.account_id)).transpose()?.flatten();
    Ok(Some(RouteStop {
        label: account.as_ref().and_then(|it| vault.open(it.id, &it.name)),
        phone: account.and_then(|it| phone_of(vault, &it)),
        door_note: meeting.note.as_ref().and_then(|note| vault.open(delivery.customer_id, note)),
        ..offered(delivery.pickup)
    }))
}
