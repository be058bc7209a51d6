//! Hands pickup orders to their customers.

use super::case::OrderCase;
use super::ending::OrderEnding;
use super::kitchen::order_of_kitchen;
use super::pin::{PinCheck, PinKind};
use super::{Fulfilment, OrderStatus, Situation};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, is_operator, is_own_matter};
use crate::delivery::ProofNeeded;
use crate::entry::{Actor, Stamp};
use crate::ids::{OrderId, RestaurantId};
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Hands a pickup order to the customer who gives its PIN. Allowed for staff of the restaurant.
/// After five wrong PINs an operator can do it without one.
///
/// The command is accepted if the PIN is wrong: it only counts the attempt. See `order/pin.rs`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandOverOrder {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    /// Keyed hash of the PIN. Operators may leave it out.
    pub pin: Option<Digest>,
}

pub(crate) fn hand_over_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: HandOverOrder,
) -> Result<Outcome, Stop> {
    let HandOverOrder { order_id, restaurant_id, pin } = command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    let status = case.order().status;
    let moved_on = Rejection::OrderMovedOn { state: status.state() };
    // Couriers take delivery orders from the kitchen.
    if case.order().fulfilment != Fulfilment::Pickup {
        return Err(moved_on.into());
    }
    match status {
        OrderStatus::Ready => {}
        OrderStatus::Completed => return Ok(Outcome::unchanged(case.order().revision)),
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
        | OrderStatus::Accepted
        | OrderStatus::Preparing
        | OrderStatus::HandedOff
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. }
        | OrderStatus::NoShow => return Err(moved_on.into()),
    }
    let own = [AffectedParty::Restaurant(restaurant_id)];
    let trusted = is_operator(city, actor, OperatorRole::Support)?
        && !is_own_matter(city, stamp, actor, &own)?;
    match case.check_pickup_pin(pin, trusted)? {
        PinCheck::Right => {}
        PinCheck::Wrong => return Ok(case.yes()),
        PinCheck::Again => return Ok(Outcome::unchanged(case.order().revision)),
    }
    case.end(city, OrderEnding::Completed, Situation::Completed)?;
    Ok(case.yes())
}

impl OrderCase {
    fn check_pickup_pin(
        &mut self,
        pin: Option<Digest>,
        trusted: bool,
    ) -> Result<PinCheck, Rejection> {
        match pin {
            None if trusted => Ok(PinCheck::Right),
            // Orders of old versions have no PIN.
            None if self.order().pins.pickup.is_none() => Ok(PinCheck::Right),
            None => Err(Rejection::ProofMissing { needed: vec![ProofNeeded::Pin] }),
            Some(pin) => self.say(PinKind::Pickup, pin),
        }
    }
}
