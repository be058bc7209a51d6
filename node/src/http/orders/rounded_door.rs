//! Finds the exact door of an order whose point cold storage has rounded, so that no courier is
//! sent to the rounded one.

use super::render::{self, DoorDetails};
use crate::http::accounts::addresses::{all_shown, destination};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use api::codes::Code;
use api::orders::Address;
use api::wire::Point;
use domain::ids::AccountId;
use domain::order::{Destination, Order};
use node_people::vault::Vault;
use storage::{CityView, PAGE};

/// Returns the destination for repeating an order. `None` for pickup.
pub(super) fn of_reorder(
    view: &CityView,
    vault: &Vault,
    order: &Order,
) -> ApiResult<Option<Destination>> {
    if !view.has_rounded_door(order)? {
        return Ok(order.destination.clone());
    }
    let rounded = render::address(vault, order).ok_or_else(unknown_door)?;
    let exact = Address { point: exact_point(view, vault, order)?, ..rounded };
    destination(view, vault, order.customer_id, &exact).map(Some)
}

/// Returns the destination for an address in a request, which a program may have copied from an
/// order with a rounded door.
pub(super) fn of_request(
    view: &CityView,
    vault: &Vault,
    customer: AccountId,
    address: &Address,
) -> ApiResult<Destination> {
    let given = destination(view, vault, customer, address)?;
    if !given.looks_rounded() || !view.cold_progress()?.has_stubs {
        return Ok(given);
    }
    for order in view.orders_of_customer(customer, None, PAGE)?.orders {
        if order.destination.as_ref().is_some_and(|it| it.position == given.position)
            && view.has_rounded_door(&order)?
            && DoorDetails::of(vault, &order).is_some_and(|it| is_same(&it.lines, &address.lines))
        {
            let exact = Address { point: exact_point(view, vault, &order)?, ..address.clone() };
            return destination(view, vault, customer, &exact);
        }
    }
    Ok(given)
}

/// Reads the point from the order's encrypted address. Orders from before feature level 4 have none
/// there, and take that of a saved address with the same text in the same square.
fn exact_point(view: &CityView, vault: &Vault, order: &Order) -> ApiResult<Point> {
    let door = DoorDetails::of(vault, order).zip(order.destination.as_ref());
    let (door, rounded) = door.ok_or_else(unknown_door)?;
    if let Some(point) = door.point {
        return Ok(point);
    }
    let belongings = view.belongings(order.customer_id)?.ok_or_else(unknown_door)?;
    for saved in all_shown(vault, &belongings)? {
        let at = params::point("/address/point", saved.point)?;
        let is_exact = at != rounded.position;
        if is_exact && rounded.is_rounded_from(at) && is_same(&saved.lines, &door.lines) {
            return Ok(saved.point);
        }
    }
    Err(unknown_door())
}

fn is_same(lines: &str, other: &str) -> bool {
    lines.to_lowercase().split_whitespace().eq(other.to_lowercase().split_whitespace())
}

fn unknown_door() -> ApiError {
    let rule = "the earlier order has only a rounded point: save its address with the exact one \
        (POST /v1/me/addresses) and try again, or send the exact one to POST /v1/quotes";
    ApiError::field(Code::FieldInvalid, "/address", rule)
}
