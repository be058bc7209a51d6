//! Accounts that payouts go to and come from, and the commission of single restaurants.

use super::company::run_by;
use crate::Rule;
use crate::account::session::is_fresh;
use crate::account::team::{Team, waits_until};
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{
    AffectedParty, is_courier, is_operator, person, require_operator, require_other_judge,
    require_staff, require_system,
};
use crate::city::terms_of;
use crate::correction::is_default;
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, RestaurantId};
use crate::ledger::{Holder, Payee};
use crate::limits::{PAYOUT_HOLD_MS, TEAM_MEMBERS, TERMS_AHEAD_MS, TOKEN_LETTERS};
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
    /// Last change of the destination. `None` if there was none since feature level 4.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changed_at: Option<Timestamp>,
    /// Owners who have set a restaurant's accounts, and the unconfirmed ones who appointed them.
    /// `None` if that is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub set_through: Option<Vec<AccountId>>,
    /// Restaurant of a company whose payee id is not that restaurant's id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restaurant_id: Option<RestaurantId>,
    /// Details for the yearly report on sellers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax: Option<super::SealedTaxDetails>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub employment: super::Employment,
    /// Own commission that applies from a later time on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_commission: Option<(Timestamp, Option<i64>)>,
    /// `None` unless the owner is a courier who was erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former: Option<super::FormerCourier>,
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
    /// True while the gateway refuses transfers or payouts to an account that was ready.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_restricted: bool,
}

/// Sets a restaurant's own commission. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCommission {
    pub restaurant_id: RestaurantId,
    /// `None` for the commission of the city.
    pub millionths: Option<i64>,
    /// `None` for at once. Either replaces a planned change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<Timestamp>,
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

/// Records that the gateway restricts a connected account, or no longer does. Proposed by nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteRestriction {
    pub restaurant_id: RestaurantId,
    pub id: String,
    pub is_restricted: bool,
}

impl PayeeTerms {
    /// Own commission at a moment. `None` for that of the city.
    pub fn commission_at(&self, at: Timestamp) -> Option<i64> {
        self.next_commission
            .filter(|(from, _)| *from <= at)
            .map_or(self.commission_millionths, |(_, rate)| rate)
    }

    pub(super) fn of(city: &impl View, owner: Holder) -> Result<Self, Unreadable> {
        let none = Self {
            owner,
            commission_millionths: None,
            bank: None,
            connect: None,
            held_until: None,
            revision: 0,
            changed_at: None,
            set_through: None,
            restaurant_id: None,
            tax: None,
            employment: Default::default(),
            next_commission: None,
            former: None,
        };
        Ok(city.payee(owner)?.map_or(none, Arc::unwrap_or_clone))
    }

    /// Id of the connected account that gets the payouts. `None` if they go elsewhere.
    pub fn connected(&self) -> Option<&str> {
        self.connect.as_ref().filter(|it| it.is_ready && it.is_chosen).map(|it| it.id.as_str())
    }

    /// True if payouts go to a connected account that the gateway restricts.
    pub fn is_restricted(&self) -> bool {
        self.connect.as_ref().is_some_and(|it| it.is_chosen && it.is_restricted)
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
    SetCommission { restaurant_id, millionths, from }: SetCommission,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Restaurant(restaurant_id)])?;
    field::number("/commission_millionths", millionths.unwrap_or(0), 0..=1_000_000)?;
    let mut terms = PayeeTerms::of(city, Holder::Restaurant(restaurant_id))?;
    if from.is_some_and(|from| from.ms_since(stamp.at) > TERMS_AHEAD_MS) {
        return Err(field::invalid("/effective_from", "within a year").into());
    }
    let (now, from) = (terms.commission_at(stamp.at), from.filter(|from| *from > stamp.at));
    let next = from.filter(|_| now != millionths).map(|from| (from, millionths));
    let wanted = (if next.is_some() { now } else { millionths }, next);
    if (now, terms.next_commission.filter(|it| it.0 > stamp.at)) == wanted {
        return Ok(Outcome::unchanged(terms.revision));
    }
    ((terms.commission_millionths, terms.next_commission), terms.revision) = (wanted, stamp.index);
    let mut changes = Changes::new(stamp);
    let (from, founded) = (from.unwrap_or(stamp.at), city.city()?.ok_or(Rejection::CityUnknown)?);
    let millionths =
        millionths.or(Some(terms_of(city, &founded)?.rules.at(from).commission_millionths));
    changes.decide(
        DecisionSubject::Restaurant(restaurant_id),
        Matter::Commission { millionths, from },
    );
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

/// Returns the restaurant or courier whose people manage an account. `None` for the platform and
/// for a restaurant's former company, whose accounts only operators manage.
pub(super) fn active_party(city: &impl View, owner: Holder) -> Result<Option<Payee>, Unreadable> {
    let Holder::Restaurant(id) = owner else { return Ok(Payee::of(owner)) };
    Ok(run_by(city, id)?.map(Payee::Restaurant))
}

fn require_owner(
    city: &impl View,
    now: Timestamp,
    actor: &Actor,
    owner: Holder,
) -> Result<(), Stop> {
    let party = active_party(city, owner)?;
    match party {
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
        None if matches!(owner, Holder::Bank | Holder::Restaurant(_)) => {
            require_operator(city, actor, OperatorRole::Operator)?
        }
        None => return Err(Rejection::Forbidden.into()),
    }
    let waits = match party {
        Some(Payee::Restaurant(id)) => waits_until(city, now, actor, Some(id))?,
        Some(Payee::Courier(id)) if is_courier(city, actor, id)? => None,
        Some(Payee::Courier(_)) | None => waits_until(city, now, actor, None)?,
    };
    if let Some(until) = waits {
        return Err(Rejection::RoleTooNew { until }.into());
    }
    if is_fresh(city, now, actor)? { Ok(()) } else { Err(Rejection::LoginNotFresh.into()) }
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
    store(city, stamp, actor, &before, terms)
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
    let is_restricted = before.connect.as_ref().is_some_and(|it| it.id == id && it.is_restricted);
    let connect = Some(ConnectAccount { id, is_ready, is_restricted, is_chosen: true });
    store(city, stamp, actor, &before, PayeeTerms { connect, ..before.clone() })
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
    store(city, stamp, actor, &before, terms)
}

pub(crate) fn note_restriction(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    NoteRestriction { restaurant_id, id, is_restricted }: NoteRestriction,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let mut terms = PayeeTerms::of(city, Holder::Restaurant(restaurant_id))?;
    let connect =
        terms.connect.as_mut().filter(|it| it.id == id && it.is_ready).ok_or(Rejection::NotDue)?;
    if std::mem::replace(&mut connect.is_restricted, is_restricted) == is_restricted {
        return Ok(Outcome::unchanged(terms.revision));
    }
    let mut changes = Changes::new(stamp);
    if let Some(restaurant_id) = run_by(city, restaurant_id)? {
        changes.event(Event::AccountRestricted { restaurant_id, is_restricted });
    }
    changes.write(Write::PayeeTerms(Arc::new(PayeeTerms { revision: stamp.index, ..terms })));
    Ok(changes.yes())
}

/// Stores changed accounts. The owner is told of a new destination, and payouts wait if it replaces
/// another one.
fn store(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    before: &PayeeTerms,
    mut terms: PayeeTerms,
) -> Result<Outcome, Stop> {
    if terms == *before {
        return Ok(Outcome::unchanged(before.revision));
    }
    let is_traced = stamp.level.has(Rule::Appointments);
    let party = active_party(city, terms.owner)?;
    if let (true, Some(Payee::Restaurant(id)), Some(by)) = (is_traced, party, person(actor)) {
        let stays =
            before.connect.is_some() || (before.bank.is_some() && before.bank == terms.bank);
        if !stays {
            terms.set_through = Some(Vec::new());
        }
        if let Some(all) = &mut terms.set_through {
            let mut more = Team::of(city, id)?.behind(city, by)?;
            if !more.contains(&by) && !is_operator(city, actor, OperatorRole::Operator)? {
                more.push(by);
            }
            more.retain(|it| !all.contains(it));
            all.extend(more);
            all.truncate(TEAM_MEMBERS);
        }
    }
    let mut changes = Changes::new(stamp);
    if terms.destination() != before.destination() {
        let payee = Payee::of(terms.owner);
        terms.changed_at = is_traced.then_some(stamp.at);
        // A takeover may have removed the account before.
        let replaces = before.destination() != (None, None) || before.changed_at.is_some();
        if payee.is_some() && replaces {
            terms.held_until = Some(stamp.at.plus_ms(PAYOUT_HOLD_MS));
        }
        if party.is_some() || terms.owner == Holder::Bank {
            changes.event(match party {
                Some(Payee::Restaurant(restaurant_id)) => {
                    Event::RestaurantAccountSet { restaurant_id }
                }
                Some(Payee::Courier(courier_id)) => Event::CourierAccountSet { courier_id },
                None => Event::CompanyAccountSet { version: stamp.index },
            });
        }
    }
    terms.revision = stamp.index;
    changes.write(Write::PayeeTerms(Arc::new(terms)));
    Ok(changes.yes())
}

/// Returns whether there are such people, and none of them owns the restaurant any more.
pub(super) fn have_all_left(
    city: &impl View,
    id: RestaurantId,
    people: &[AccountId],
) -> Result<bool, Unreadable> {
    for person in people {
        if city.account(*person)?.is_some_and(|it| it.staff.get(&id) == Some(&StaffRole::Owner)) {
            return Ok(false);
        }
    }
    Ok(!people.is_empty())
}

/// Removes the accounts of a payee, if this unconfirmed person may have set them, also from another
/// account that has handed the restaurant over.
pub(crate) fn drop_accounts_of(
    city: &impl View,
    changes: &mut Changes,
    payee: Payee,
    person: AccountId,
) -> Result<(), Unreadable> {
    let restaurant = match payee {
        Payee::Restaurant(id) => city.restaurant(id)?,
        Payee::Courier(_) => None,
    };
    for former in restaurant.iter().flat_map(|it| &it.companies.former) {
        let terms = PayeeTerms::of(city, Holder::Restaurant(former.payee_id))?;
        if terms.set_through.as_ref().is_some_and(|all| all.contains(&person)) {
            drop_accounts(changes, terms);
        }
    }
    let present = restaurant.map(|it| Payee::Restaurant(it.payee_id()));
    let terms = PayeeTerms::of(city, present.unwrap_or(payee).holder())?;
    let is_theirs = match (payee, &terms.set_through) {
        (Payee::Courier(_), _) => true,
        (Payee::Restaurant(id), Some(all)) => {
            all.contains(&person) || have_all_left(city, id, all)?
        }
        // The account is older than every appointment.
        (Payee::Restaurant(id), None) => !Team::of(city, id)?.members.contains_key(&person),
    };
    if is_theirs {
        drop_accounts(changes, terms);
    }
    Ok(())
}

fn drop_accounts(changes: &mut Changes, terms: PayeeTerms) {
    if terms.bank.is_some() || terms.connect.is_some() || terms.tax.is_some() {
        let (changed_at, revision) = (Some(changes.stamp().at), changes.stamp().index);
        let terms =
            PayeeTerms { tax: None, bank: None, connect: None, changed_at, revision, ..terms };
        changes.write(Write::PayeeTerms(Arc::new(terms)));
    }
}
