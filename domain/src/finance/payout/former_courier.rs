//! Keeps what an erased courier's pay and the law need, encrypted with the city's key: the bank
//! account until they are paid and reported, and the name and tax details for ten years.

use super::PayeeTerms;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::CourierId;
use crate::ledger::{Holder, balance_of};
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Time without a change of an erased courier's settled balance after which their bank account
/// goes. The report on sellers names it, and is due by the end of the next January.
const FORMER_COURIER_BANK_MS: i64 = 397 * DAY_MS;
/// Time after an erasure for which a courier's name and tax details stay. Tax offices can ask for
/// the report on sellers, and for the payroll, for up to ten years.
const FORMER_COURIER_MS: i64 = 3_653 * DAY_MS;

/// Remains of an erased courier.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerCourier {
    /// Name, encrypted with the city's key. `None` if a restore or another city has erased them.
    pub name: Option<Sealed>,
    /// End of the period for which the law needs name and tax details.
    pub kept_until: Timestamp,
    /// Time of the deadline `FormerCourierDue`.
    pub checked_at: Timestamp,
}

pub(crate) fn keep_for_pay_and_law(
    city: &impl View,
    changes: &mut Changes,
    courier_id: CourierId,
    name: Option<Sealed>,
) -> Result<(), Unreadable> {
    let now = changes.stamp().at;
    let former = FormerCourier {
        name,
        kept_until: now.plus_ms(FORMER_COURIER_MS),
        checked_at: now.plus_ms(FORMER_COURIER_BANK_MS),
    };
    save(changes, courier_id, PayeeTerms::of(city, Holder::Courier(courier_id))?, former);
    Ok(())
}

/// Deletes what is no longer needed, and sets the next check.
pub(crate) fn check_former_courier(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    courier_id: CourierId,
) -> Result<Outcome, Stop> {
    let owner = Holder::Courier(courier_id);
    let mut terms = PayeeTerms::of(city, owner)?;
    let former = terms.former.take().filter(|it| it.checked_at == deadline.due_at);
    let mut former = former.ok_or(Rejection::NotDue)?;
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    let balance = balance_of(city, owner)?;
    let is_unpaid = balance.amount < Money::ZERO;
    // The year of a recent payout is not reported yet.
    if is_unpaid || balance.revision > terms.revision {
        former.checked_at = stamp.at.plus_ms(FORMER_COURIER_BANK_MS);
    } else if stamp.at < former.kept_until {
        terms.bank = None;
        former.checked_at = former.kept_until;
    } else {
        changes.write(Write::DropPayeeTerms(owner));
        return Ok(changes.yes());
    }
    save(&mut changes, courier_id, terms, former);
    Ok(changes.yes())
}

fn save(changes: &mut Changes, courier_id: CourierId, terms: PayeeTerms, former: FormerCourier) {
    let due = Due::FormerCourierDue(courier_id);
    changes.write(Write::Deadline(Deadline { due_at: former.checked_at, due }));
    let revision = changes.stamp().index;
    changes.write(Write::PayeeTerms(Arc::new(PayeeTerms {
        former: Some(former),
        revision,
        ..terms
    })));
}
