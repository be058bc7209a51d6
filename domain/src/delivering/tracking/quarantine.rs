//! Begins and ends the quarantine of a courier whose positions seem faked.

use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{
    AffectedParty, is_system, require_operator, require_other_judge, require_system,
};
use crate::courier::Courier;
use crate::decision::propose_quarantine;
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
///
/// From feature level 4 on a beginning is only proposed, and operators can end one.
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
    let is_by_people = stamp.level.has(Rule::Decisions);
    if is_by_people && !quarantined && !is_system(actor) {
        require_operator(city, actor, OperatorRole::Operator)?;
        require_other_judge(city, stamp, actor, &[AffectedParty::Courier(courier_id)])?;
    } else {
        require_system(actor)?;
    }
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if courier.quarantined == quarantined {
        return Ok(Outcome::unchanged(courier.revision));
    }
    if quarantined && is_by_people {
        return propose_quarantine(city, stamp, &courier, score);
    }
    Ok(put_quarantine(stamp, courier, quarantined, score))
}

pub(crate) fn put_quarantine(
    stamp: &Stamp,
    courier: Arc<Courier>,
    quarantined: bool,
    score: u32,
) -> Outcome {
    let courier_id = courier.id;
    let mut courier = Arc::unwrap_or_clone(courier);
    courier.quarantined = quarantined;
    courier.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(courier)));
    changes.event(match quarantined {
        true => Event::CourierQuarantined { courier_id, score },
        false => Event::QuarantineEnded { courier_id },
    });
    changes.yes()
}
