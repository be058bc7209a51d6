//! Pays out the earnings of restaurants and couriers.

use super::{Holder, LedgerDraft, LedgerKind, PostingKind, balance_of};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, person, require_operator, require_other_judge};
use crate::books::founded;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, CourierId, PayoutId, RestaurantId};
use crate::limits::TEXT_LETTERS;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::payout::PayoutDetails;
use crate::payout::company::{restaurant_of, run_by};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Pays out all earnings of a restaurant or courier, less the cash that they have collected. If the
/// cash is more, they pay the difference to the platform. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MakePayout {
    /// Id of the payout, derived from the operator and the request's idempotency key, so that a
    /// retry does not pay twice.
    pub payout_id: PayoutId,
    pub payee: Payee,
    /// The amount that the caller last read. The command is rejected with `VersionChanged` if the
    /// current one differs. Negative if the payee pays the platform.
    pub amount: Money,
    /// Reason for the bank statement and the audit chain.
    pub reason: String,
    pub request: Digest,
}

/// Recipient of a payout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Payee {
    /// A restaurant's company, by its payee id.
    Restaurant(RestaurantId),
    Courier(CourierId),
}

/// A payout that was made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payout {
    pub id: PayoutId,
    pub payee: Payee,
    /// Negative if the payee paid the platform.
    pub amount: Money,
    /// Collected cash that was deducted from the earnings.
    pub cash: Money,
    pub reason: String,
    pub made_by: AccountId,
    pub made_at: Timestamp,
    pub made_index: u64,
    pub request: Digest,
    /// Period, way and state. `None` below feature level 3, until the city has counted its past.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub details: Option<Box<PayoutDetails>>,
}

impl Payee {
    /// Finds the payee whose earnings a holder has. `None` for all other holders.
    pub fn of(holder: Holder) -> Option<Self> {
        if let Holder::Restaurant(id) = holder {
            return Some(Self::Restaurant(id));
        }
        if let Holder::Courier(id) = holder { Some(Self::Courier(id)) } else { None }
    }

    /// Bytes of the restaurant's or courier's id.
    pub fn id_bytes(self) -> [u8; 16] {
        match self {
            Self::Restaurant(id) => id.0,
            Self::Courier(id) => id.0,
        }
    }

    /// Ledger account that holds the payee's earnings.
    pub fn holder(self) -> Holder {
        match self {
            Self::Restaurant(id) => Holder::Restaurant(id),
            Self::Courier(id) => Holder::Courier(id),
        }
    }

    pub(crate) fn concerned(self, city: &impl View) -> Result<AffectedParty, Unreadable> {
        Ok(match self {
            Self::Restaurant(id) => {
                AffectedParty::Restaurant(restaurant_of(city, id)?.map_or(id, |it| it.id))
            }
            Self::Courier(id) => AffectedParty::Courier(id),
        })
    }

    /// Ledger account for the cash that a courier has collected from customers. `None` for
    /// restaurants.
    pub fn cash(self) -> Option<Holder> {
        match self {
            Self::Restaurant(_) => None,
            Self::Courier(id) => Some(Holder::CourierCash(id)),
        }
    }
}

impl Payout {
    /// Tells the payee of the money. A restaurant does not hear of its former companies' money.
    pub(crate) fn announce(
        &self,
        city: &impl View,
        changes: &mut Changes,
    ) -> Result<(), Unreadable> {
        let (payout_id, amount) = (self.id, self.amount);
        changes.event(match self.payee {
            Payee::Restaurant(id) => {
                let Some(restaurant_id) = run_by(city, id)? else { return Ok(()) };
                Event::RestaurantPaidOut { payout_id, restaurant_id, amount }
            }
            Payee::Courier(courier_id) => Event::CourierPaidOut { payout_id, courier_id, amount },
        });
        Ok(())
    }
}

/// Returns the payee's earnings, the cash that they have collected, and the log index of the last
/// change of either.
pub(crate) fn standing(city: &impl View, payee: Payee) -> Result<(Money, Money, u64), Unreadable> {
    let earned = balance_of(city, payee.holder())?;
    let cash = payee.cash().map(|cash| balance_of(city, cash)).transpose()?;
    let revision = cash.as_ref().map_or(0, |cash| cash.revision).max(earned.revision);
    let cash = cash.map_or(Money::ZERO, |cash| cash.amount);
    Ok((Money(earned.amount.0.saturating_neg()), cash, revision))
}

pub(crate) fn make_payout(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: MakePayout,
) -> Result<Outcome, Stop> {
    let MakePayout { payout_id, payee, amount, reason, request } = command;
    let made_by = person(actor).ok_or(Rejection::Forbidden)?;
    require_operator(city, actor, OperatorRole::Operator)?;
    require_other_judge(city, stamp, actor, &[payee.concerned(city)?])?;
    if let Some(payout) = city.payout(payout_id)? {
        return repeated(payout.payee == payee && payout.request == request, payout.made_index);
    }
    match payee {
        Payee::Restaurant(id) => {
            restaurant_of(city, id)?.ok_or(Rejection::RestaurantUnknown)?;
        }
        Payee::Courier(id) => {
            city.courier(id)?.ok_or(Rejection::CourierUnknown)?;
        }
    }
    field::letters("/reason", &reason, 0..=TEXT_LETTERS)?;
    let (earned, cash, version) = standing(city, payee)?;
    if amount.0 != earned.0.saturating_sub(cash.0) {
        return Err(Rejection::VersionChanged { version }.into());
    }
    if amount == Money::ZERO && cash == Money::ZERO {
        return Err(field::invalid("/amount", "something to pay").into());
    }
    let mut draft = LedgerDraft::new(LedgerKind::PaidOut);
    if let Some(holder) = payee.cash() {
        draft.owe(payee.holder(), holder, PostingKind::Cash, cash);
    }
    let ours = if amount > Money::ZERO { Holder::Bank } else { Holder::Till };
    draft.owe(payee.holder(), ours, PostingKind::Payout, amount);
    let mut changes = Changes::new(stamp);
    changes.book(city, draft)?;
    let (made_at, made_index) = (stamp.at, stamp.index);
    let mut payout = Payout {
        id: payout_id,
        payee,
        amount,
        cash,
        reason,
        made_by,
        made_at,
        made_index,
        request,
        details: None,
    };
    if stamp.level.has(Rule::Books) {
        let mut details = PayoutDetails::of_single(&payout, &founded(city)?.time_zone);
        let balance = changes.balance_mut(city, payee.holder())?;
        details.earnings = std::mem::take(&mut balance.unpaid);
        // The operator has named the whole balance, and so has decided.
        balance.uncollected.clear();
        payout.details = Some(Box::new(details));
        changes.issue_statement(city, &payout)?;
        changes.note_payout(city)?;
    }
    payout.announce(city, &mut changes)?;
    changes.write(Write::Payout(Arc::new(payout)));
    Ok(changes.yes())
}
