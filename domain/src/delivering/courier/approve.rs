//! Approves couriers.

use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::CourierId;
use crate::joining::ApplicationDecision;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Allows a courier to work. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApproveCourier {
    pub courier_id: CourierId,
}

pub(crate) fn approve_courier(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ApproveCourier,
) -> Result<Outcome, Stop> {
    let ApproveCourier { courier_id } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if city.account(courier.account_id)?.is_none_or(|person| !person.is_anybody()) {
        return Err(Rejection::CourierUnknown.into());
    }
    if courier.approved {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let mut courier = Arc::unwrap_or_clone(courier);
    courier.approved = true;
    courier.decision = ApplicationDecision::approval(stamp);
    courier.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(courier)));
    changes.event(Event::CourierApproved { courier_id });
    Ok(changes.yes())
}
