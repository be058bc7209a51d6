//! Signs up couriers.

use super::{Courier, Vehicle};
use crate::account::OperatorRole;
use crate::authority::{is_operator, person};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{AccountId, CourierId};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Makes an account a courier, who waits for approval. If an operator signs them up, they are
/// approved at once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignUpCourier {
    pub courier_id: CourierId,
    pub account_id: AccountId,
    pub vehicle: Vehicle,
}

pub(crate) fn sign_up_courier(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SignUpCourier,
) -> Result<Outcome, Stop> {
    let SignUpCourier { courier_id, account_id, vehicle } = command;
    let approved = is_operator(city, actor, OperatorRole::Operator)?;
    if person(actor) != Some(account_id) && !approved {
        return Err(Rejection::Forbidden.into());
    }
    let account =
        city.account(account_id)?.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    if let Some(courier) = city.courier(courier_id)? {
        // Only the account is compared, because the vehicle may have changed since.
        return repeated(courier.account_id == account_id, courier.revision);
    }
    if account.courier.is_some() {
        return Err(Rejection::IdReused.into());
    }
    let mut account = Arc::unwrap_or_clone(account);
    account.courier = Some(courier_id);
    account.revision = stamp.index;
    let courier = Courier {
        approved,
        revision: stamp.index,
        ..Courier::new(courier_id, account_id, vehicle)
    };
    let mut changes = Changes::new(stamp);
    changes.write(Write::Account(Arc::new(account)));
    changes.write(Write::Courier(Arc::new(courier)));
    changes.event(Event::CourierSignedUp { courier_id });
    if approved {
        changes.event(Event::CourierApproved { courier_id });
    }
    Ok(changes.yes())
}
