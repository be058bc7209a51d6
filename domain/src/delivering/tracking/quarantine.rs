//! Begins and ends the quarantine of a courier whose positions seem faked.

use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::CourierId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Begins or ends a quarantine. A courier in quarantine gets no new offers, and keeps the shift,
/// an open offer and accepted deliveries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQuarantine {
    pub courier_id: CourierId,
    pub quarantined: bool,
    /// Spoofing score of the courier at the leader.
    pub score: u32,
}

pub(super) fn set_quarantine(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetQuarantine,
) -> Result<Outcome, Stop> {
    let SetQuarantine { courier_id, quarantined, score } = command;
    require_system(actor)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if courier.quarantined == quarantined {
        return Ok(Outcome::unchanged(courier.revision));
    }
    let mut courier = Arc::unwrap_or_clone(courier);
    courier.quarantined = quarantined;
    courier.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(courier)));
    changes.event(match quarantined {
        true => Event::CourierQuarantined { courier_id, score },
        false => Event::QuarantineEnded { courier_id },
    });
    Ok(changes.yes())
}
