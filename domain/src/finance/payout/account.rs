//! Accounts that payouts go to and come from, and the commission of single restaurants.

use crate::account::{OperatorRole, StaffRole};
use crate::authority::{
    AffectedParty, is_courier, require_operator, require_other_judge, require_staff, require_system,
};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::ledger::{Holder, Payee};
use crate::limits::{FRESH_LOGIN_MS, PAYOUT_HOLD_MS, TOKEN_LETTERS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Accounts and commission of a restaurant or courier. The company's bank account has the owner
/// [`Holder::Bank`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayeeTerms {
    pub owner: Holder,
    /// A restaurant's own commission. `None` for that of the city.
    pub commission_millionths: Option<i64>,
    pub bank: Option<BankAccount>,
    pub connect: Option<ConnectAccount>,
    /// End of the wait after the last change of the destination. `None` if it never changed.
    pub held_until: Option<Timestamp>,
    /// Log index of the last change.
    pub revision: u64,
}

/// A bank account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BankAccount {
    /// Holder, IBAN and BIC, encrypted for the city.
    pub sealed: Sealed,
    /// Keyed hash of all three, by which a repeat is recognised.
    pub digest: Digest,
    /// Keyed hash of the IBAN alone.
    pub number: Digest,
}

/// A restaurant's connected account at the payment gateway.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConnectAccount {
    /// The gateway's id of the account.
    pub id: String,
    /// True once the gateway allows transfers to it.
    pub is_ready: bool,
    /// False if a bank account was entered later, which then gets the payouts.
    pub is_chosen: bool,
}

/// Sets a restaurant's own commission. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCommission {
    pub restaurant_id: RestaurantId,
    /// `None` for the commission of the city.
    pub millionths: Option<i64>,
}

/// Sets a bank account. Allowed for its courier, the owners of its restaurant, and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetBankAccount {
    pub owner: Holder,
    pub bank: BankAccount,
}

/// Chooses a connected account for a restaurant's payouts. Allowed for its owners and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetConnectAccount {
    pub restaurant_id: RestaurantId,
    pub id: String,
}

/// Records that the gateway allows transfers to a connected account. Proposed by nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfirmConnectAccount {
    pub restaurant_id: RestaurantId,
    pub id: String,
}

impl PayeeTerms {
    fn of(city: &impl View, owner: Holder) -> Result<Self, Unreadable> {
        let none = Self {
            owner,
            commission_millionths: None,
            bank: None,
            connect: None,
            held_until: None,
            revision: 0,
        };
        Ok(city.payee(owner)?.map_or(none, Arc::unwrap_or_clone))
    }

    /// Id of the connected account that gets the payouts. `None` if they go elsewhere.
    pub fn connected(&self) -> Option<&str> {
        self.connect.as_ref().filter(|it| it.is_ready && it.is_chosen).map(|it| it.id.as_str())
    }

    /// Identifies where payouts go. Both parts are `None` if there is no such place.
    fn destination(&self) -> (Option<&str>, Option<Digest>) {
        let bank = self.bank.as_ref().filter(|_| self.connected().is_none());
        (self.connected(), bank.map(|bank| bank.number))
    }
}

pub(crate) fn set_commission(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetCommission { restaurant_id, millionths }: SetCommission,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Restaurant(restaurant_id)])?;
    field::number("/commission_millionths", millionths.unwrap_or(0), 0..=1_000_000)?;
    let mut terms = PayeeTerms::of(city, Holder::Restaurant(restaurant_id))?;
    if terms.commission_millionths == millionths {
        return Ok(Outcome::unchanged(terms.revision));
    }
    (terms.commission_millionths, terms.revision) = (millionths, stamp.index);
    let mut changes = Changes::new(stamp);
    changes.write(Write::PayeeTerms(Arc::new(terms)));
    changes.event(Event::CommissionChanged { restaurant_id });
    Ok(changes.yes())
}

/// Checks that an actor may change where an owner's payouts go: by their role, and with a login of
/// the last minutes. Returns the rejection, or `None` if they may.
///
/// # Errors
/// If the state cannot be read.
pub fn may_change_account(
    city: &impl View,
    now: Timestamp,
    actor: &Actor,
    owner: Holder,
) -> Result<Option<Rejection>, Unreadable> {
    require_owner(city, now, actor, owner).map_or_else(Stop::rejection, |()| Ok(None))
}

fn require_owner(
    city: &impl View,
    now: Timestamp,
    actor: &Actor,
    owner: Holder,
) -> Result<(), Stop> {
    match Payee::of(owner) {
        Some(Payee::Restaurant(id)) => {
            require_staff(city, actor, id, StaffRole::Owner)?;
            city.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
        }
        Some(Payee::Courier(id)) => {
            if !is_courier(city, actor, id)? {
                require_operator(city, actor, OperatorRole::Operator)?;
            }
            city.courier(id)?.ok_or(Rejection::CourierUnknown)?;
        }
        None if owner == Holder::Bank => require_operator(city, actor, OperatorRole::Operator)?,
        None => return Err(Rejection::Forbidden.into()),
    }
    let Actor::Account { session_id: Some(id), .. } = actor else {
        return Err(Rejection::LoginNotFresh.into());
    };
    // Exchanging a token opens a session without a password or code.
    let session = city.session(*id)?.filter(|it| it.parent.is_none());
    let is_fresh = session.is_some_and(|it| now.ms_since(it.opened_at) <= FRESH_LOGIN_MS);
    if is_fresh { Ok(()) } else { Err(Rejection::LoginNotFresh.into()) }
}

pub(crate) fn set_bank(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetBankAccount { owner, bank }: SetBankAccount,
) -> Result<Outcome, Stop> {
    require_owner(city, stamp.at, actor, owner)?;
    field::sealed("/iban", &bank.sealed)?;
    let before = PayeeTerms::of(city, owner)?;
    let mut terms = before.clone();
    if before.bank.as_ref().is_none_or(|it| it.digest != bank.digest) {
        terms.bank = Some(bank);
    }
    terms.connect.iter_mut().for_each(|connect| connect.is_chosen = false);
    Ok(store(stamp, &before, terms))
}

pub(crate) fn set_connect(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetConnectAccount { restaurant_id, id }: SetConnectAccount,
) -> Result<Outcome, Stop> {
    let owner = Holder::Restaurant(restaurant_id);
    require_owner(city, stamp.at, actor, owner)?;
    field::letters("/id", &id, 1..=TOKEN_LETTERS)?;
    let before = PayeeTerms::of(city, owner)?;
    let is_ready = before.connect.as_ref().is_some_and(|it| it.id == id && it.is_ready);
    let connect = Some(ConnectAccount { id, is_ready, is_chosen: true });
    Ok(store(stamp, &before, PayeeTerms { connect, ..before.clone() }))
}

pub(crate) fn confirm(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    ConfirmConnectAccount { restaurant_id, id }: ConfirmConnectAccount,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let before = PayeeTerms::of(city, Holder::Restaurant(restaurant_id))?;
    let mut terms = before.clone();
    terms.connect.as_mut().filter(|it| it.id == id).ok_or(Rejection::NotDue)?.is_ready = true;
    Ok(store(stamp, &before, terms))
}

/// Stores changed accounts. The owner is told of a new destination, and payouts wait if it replaces
/// another one.
fn store(stamp: &Stamp, before: &PayeeTerms, mut terms: PayeeTerms) -> Outcome {
    if terms == *before {
        return Outcome::unchanged(before.revision);
    }
    let mut changes = Changes::new(stamp);
    if terms.destination() != before.destination() {
        let payee = Payee::of(terms.owner);
        if payee.is_some() && before.destination() != (None, None) {
            terms.held_until = Some(stamp.at.plus_ms(PAYOUT_HOLD_MS));
        }
        changes.event(match payee {
            Some(Payee::Restaurant(restaurant_id)) => Event::RestaurantAccountSet { restaurant_id },
            Some(Payee::Courier(courier_id)) => Event::CourierAccountSet { courier_id },
            None => Event::CompanyAccountSet { version: stamp.index },
        });
    }
    terms.revision = stamp.index;
    changes.write(Write::PayeeTerms(Arc::new(terms)));
    changes.yes()
}
