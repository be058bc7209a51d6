//! Checks PINs and hand-over codes.
//!
//! A wrong one must be counted, but a rejection writes nothing. So the command is accepted: it
//! counts the attempt and changes nothing else. The caller reads the order afterwards; if it has
//! not advanced, the PIN was wrong. Repeating the same wrong PIN is not counted again. After the
//! last attempt even the correct one is rejected, and an operator helps.

use super::Pins;
use super::case::OrderCase;
use super::{Fulfilment, PlaceOrder};
use crate::city::Rules;
use crate::event::Event;
use crate::limits::PIN_TRIES;
use crate::money::Money;
use crate::rejection::Rejection;
use crate::sealed::Digest;
use serde::{Deserialize, Serialize};

/// Kind of PIN or code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PinKind {
    /// PIN that the customer tells the restaurant to pick up the order.
    Pickup,
    /// PIN that the customer tells the courier at the door.
    Door,
    /// Code that the kitchen tells the courier when it hands over the food or gets it back.
    HandOver,
}

/// Result of checking a PIN or code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PinCheck {
    /// The PIN is correct, or none is needed.
    Right,
    /// The PIN is wrong, and the attempt was counted.
    Wrong,
    /// The same wrong PIN was sent before. It is not counted again.
    Again,
}

impl Pins {
    /// Remaining attempts.
    pub fn tries_left(&self, kind: PinKind) -> u32 {
        PIN_TRIES.saturating_sub(match kind {
            PinKind::Pickup => self.pickup_tries,
            PinKind::Door => self.door_tries,
            PinKind::HandOver => self.handover_tries,
        })
    }

    fn digest(&self, kind: PinKind) -> Option<Digest> {
        let pin = match kind {
            PinKind::Pickup => &self.pickup,
            PinKind::Door => &self.door,
            PinKind::HandOver => &self.handover,
        };
        pin.as_ref().map(|pin| pin.digest)
    }

    fn tries_mut(&mut self, kind: PinKind) -> &mut u32 {
        match kind {
            PinKind::Pickup => &mut self.pickup_tries,
            PinKind::Door => &mut self.door_tries,
            PinKind::HandOver => &mut self.handover_tries,
        }
    }
}

impl OrderCase {
    /// Checks a PIN or code.
    ///
    /// # Errors
    /// If there are no attempts left, or the order has none of this kind.
    pub(crate) fn say(&mut self, kind: PinKind, said: Digest) -> Result<PinCheck, Rejection> {
        let pins = &self.order().pins;
        let spent = pins.tries_left(kind) == 0;
        let Some(digest) = pins.digest(kind).filter(|_| !spent) else {
            return Err(Rejection::PinWrong { tries_left: 0 });
        };
        if digest == said {
            // The kitchen's code is used for pick-up and again for a return.
            if kind == PinKind::HandOver && pins.handover_tries > 0 {
                let pins = &mut self.order_mut().pins;
                (pins.handover_tries, pins.wrong) = (0, None);
            }
            return Ok(PinCheck::Right);
        }
        if pins.wrong == Some((kind, said)) {
            return Ok(PinCheck::Again);
        }
        let order_id = self.order().id;
        let pins = &mut self.order_mut().pins;
        *pins.tries_mut(kind) += 1;
        pins.wrong = Some((kind, said));
        let tries_left = pins.tries_left(kind);
        self.event(Event::PinWrong { order_id, tries_left });
        Ok(PinCheck::Wrong)
    }
}

/// Selects the PINs and codes that this order needs.
pub(super) fn needed_pins(
    wish: &PlaceOrder,
    fulfilment: Fulfilment,
    total: Money,
    rules: &Rules,
) -> Pins {
    let Pins { pickup, door, handover, .. } = &wish.pins;
    let at_door = wish.pin_at_door || rules.pin_from.is_some_and(|from| total >= from);
    match fulfilment {
        Fulfilment::Pickup => Pins { pickup: pickup.clone(), ..Pins::default() },
        Fulfilment::Delivery => Pins {
            door: door.as_ref().filter(|_| at_door).cloned(),
            handover: handover.clone(),
            ..Pins::default()
        },
    }
}
