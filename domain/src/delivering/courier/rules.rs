//! Lets a courier choose which deliveries they accept without being asked.

use crate::authority::require_courier;
use crate::entry::{Actor, Stamp};
use crate::ids::CourierId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Sets a courier's rules for new deliveries. Allowed only for that courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCourierRules {
    pub courier_id: CourierId,
    /// Allows adding or exchanging deliveries of the courier's next restaurant without an offer.
    pub auto_accept: bool,
}

pub(crate) fn set_courier_rules(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetCourierRules,
) -> Result<Outcome, Stop> {
    let SetCourierRules { courier_id, auto_accept } = command;
    require_courier(city, actor, courier_id)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if courier.auto_accept == auto_accept {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let mut courier = Arc::unwrap_or_clone(courier);
    courier.auto_accept = auto_accept;
    courier.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes.yes())
}
