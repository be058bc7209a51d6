//! Records that a courier's positions show the arrival at the restaurant or at the door.
//!
//! The courier's app may not know of the arrival yet. So the times that the courier reports are
//! still checked against their own last report only, and `Delivery::detected_at` lets
//! `AdvanceDelivery` and `TakeOffer` accept what they would have accepted without the arrival.

use crate::authority::require_system;
use crate::delivery::{Delivery, DeliveryState, Progress};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, OrderId};
use crate::order::case::OrderCase;
use crate::outcome::{Outcome, Stop};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Advances a delivery to `at_store` or `at_door` without a report of its courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordArrival {
    pub order_id: OrderId,
    pub courier_id: CourierId,
    /// Fencing number of the delivery when the node saw the position.
    pub fence: u32,
    pub place: ArrivalPlace,
    /// Age of the position when the node proposed the command.
    pub age_ms: i64,
    /// Accuracy that the courier's device reported last. `None` if it reported none.
    pub accuracy_m: Option<u32>,
}

/// Stop of a delivery at which an arrival can be detected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ArrivalPlace {
    Store,
    Door,
}

impl ArrivalPlace {
    /// Stop at which the courier of a delivery is expected next. `None` if there is none, and for
    /// a second attempt at the door, which begins where the first one has failed.
    pub fn expected(delivery: &Delivery) -> Option<Self> {
        let state = delivery.status.state();
        if state == DeliveryState::Assigned {
            return Some(Self::Store);
        }
        (state == DeliveryState::PickedUp && delivery.left_at.is_some()).then_some(Self::Door)
    }

    fn step(self) -> Progress {
        match self {
            Self::Store => Progress::AtStore,
            Self::Door => Progress::AtDoor,
        }
    }
}

pub(super) fn record_arrival(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecordArrival,
) -> Result<Outcome, Stop> {
    let RecordArrival { order_id, courier_id, fence, place, age_ms, accuracy_m } = command;
    require_system(actor)?;
    let mut case = OrderCase::load(city, stamp, order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    if delivery.status.holder() != Some(courier_id) || delivery.fence != fence {
        return Err(Rejection::NotYours.into());
    }
    let (delivery_id, state) = (delivery.id, delivery.status.state());
    if state == place.step().state() {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    if ArrivalPlace::expected(delivery) != Some(place) {
        return Err(Rejection::OutOfOrder { state }.into());
    }
    case.carry(city, place.step(), courier_id)?;
    case.change_delivery(|delivery| delivery.detected_at = Some(stamp.at));
    case.event(Event::ArrivalDetected { delivery_id, order_id, courier_id, age_ms, accuracy_m });
    Ok(case.yes())
}
