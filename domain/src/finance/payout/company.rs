//! The companies that have run a restaurant, one after the other.
//!
//! Balance, accounts, sums, papers and series are stored under a company's *payee id*. The first
//! company has the restaurant's id, and each later one an id of its own. An order keeps the payee
//! id of its placing, so nothing moves when a restaurant is sold.

use super::PayeeTerms;
use super::account::have_all_left;
use super::company_name::CompanyName;
use crate::Rule;
use crate::account::{OperatorRole, StaffRole};
use crate::authority::{AffectedParty, is_operator, is_own_matter, require_staff};
use crate::cold::hot_order;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::ledger::{Holder, balance_of};
use crate::limits::{FORMER_COMPANIES, FORMER_COMPANIES_BY_STAFF, NAME_LETTERS};
use crate::order::Order;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::{Profile, Restaurant};
use crate::shop::Agreement;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// History of a restaurant's companies. The profile names the present one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Companies {
    /// Payee id of the present company. `None` if there never was another one.
    pub payee_id: Option<RestaurantId>,
    /// Earlier companies, oldest first.
    pub former: Vec<FormerCompany>,
    /// Details before a profile replaced or emptied them, and the number of the company's ledger
    /// entries then. They reveal a sale that is entered in two steps.
    pub replaced: Option<(CompanyName, u64)>,
}

/// A company that no longer runs its restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerCompany {
    pub payee_id: RestaurantId,
    pub name: CompanyName,
    pub address: String,
    pub until: Timestamp,
}

/// Changes the legal name and VAT id of a restaurant. Allowed for those who may change its profile.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetRestaurantCompany {
    pub restaurant_id: RestaurantId,
    pub name: CompanyName,
    /// True if another company takes over, false if the present one corrects its details.
    pub is_sold: bool,
}

impl Companies {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

impl Restaurant {
    /// Payee id of the company that runs the restaurant now.
    pub fn payee_id(&self) -> RestaurantId {
        self.companies.payee_id.unwrap_or(self.id)
    }

    /// Finds a former company. `None` for the present one.
    pub fn former_company(&self, payee_id: RestaurantId) -> Option<&FormerCompany> {
        self.companies.former.iter().find(|it| it.payee_id == payee_id)
    }

    /// Returns the details and the address of a former company, or else of the present one.
    pub fn company(&self, payee_id: RestaurantId) -> (CompanyName, &str) {
        match self.former_company(payee_id) {
            Some(former) => (former.name.clone(), &former.address),
            None => (CompanyName::of(&self.profile), &self.profile.address),
        }
    }

    /// Returns the present company's details, with those that were only emptied.
    fn known_name(&self) -> CompanyName {
        let name = CompanyName::of(&self.profile);
        self.companies.replaced.iter().fold(name, |name, (earlier, _)| name.or(earlier))
    }
}

impl Order {
    /// Payee id of the company that ran the restaurant when the order was placed.
    pub fn payee_id(&self) -> RestaurantId {
        self.later_payee_id.unwrap_or(self.restaurant_id)
    }
}

/// Returns whether an order has ended, and belongs to a company that has sold its restaurant. The
/// restaurant's staff then neither see nor decide anything about it.
///
/// # Errors
/// If the state cannot be read.
pub fn is_of_former_company(city: &impl View, order: &Order) -> Result<bool, Unreadable> {
    Ok(order.ended_at.is_some() && run_by(city, order.payee_id())?.is_none())
}

/// Rejects a sale that would leave a debt behind, unless an operator from outside enters it. New
/// earnings are not set off against the debt of a former company.
fn require_no_debt(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant: &Restaurant,
) -> Result<(), Stop> {
    let is_outside = is_operator(city, actor, OperatorRole::Operator)?
        && !is_own_matter(city, stamp, actor, &[AffectedParty::Restaurant(restaurant.id)])?;
    if is_outside || !stamp.level.has(Rule::MoneyGate) {
        return Ok(());
    }
    let balance = balance_of(city, Holder::Restaurant(restaurant.payee_id()))?;
    let withheld: i64 = balance.still_uncollected(city)?.iter().map(|it| it.amount.0).sum();
    let hires = Agreement::of(city, restaurant.id)?.running_hires(city)?;
    let rule = "the same company while it owes us money: pay that first, or ask our support to \
                enter the sale";
    let owes = balance.amount.0 + withheld + hires > 0;
    if owes { Err(field::invalid("/vat_id", rule).into()) } else { Ok(()) }
}

/// Loads the restaurant that a company runs or has run.
pub(crate) fn restaurant_of(
    city: &impl View,
    payee_id: RestaurantId,
) -> Result<Option<Arc<Restaurant>>, Unreadable> {
    let terms = city.payee(Holder::Restaurant(payee_id))?;
    city.restaurant(terms.and_then(|it| it.restaurant_id).unwrap_or(payee_id))
}

/// Returns the id of the restaurant that a company runs now. `None` for a former company.
pub(crate) fn run_by(
    city: &impl View,
    payee_id: RestaurantId,
) -> Result<Option<RestaurantId>, Unreadable> {
    Ok(match restaurant_of(city, payee_id)? {
        Some(restaurant) => (restaurant.payee_id() == payee_id).then_some(restaurant.id),
        None => Some(payee_id),
    })
}

pub(crate) fn set_company(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetRestaurantCompany { restaurant_id, name, is_sold }: SetRestaurantCompany,
) -> Result<Outcome, Stop> {
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let before = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    if CompanyName::of(&before.profile) == name {
        let is_repeat = |it: &FormerCompany| stamp.at.ms_since(it.until) < DAY_MS;
        if is_sold && !before.companies.former.last().is_some_and(is_repeat) {
            let rule = "another company's: if the buyer's details were entered as a correction, \
                        correct them back to the seller's, and then enter the sale";
            return Err(field::invalid("/vat_id", rule).into());
        }
        return Ok(Outcome::unchanged(before.revision));
    }
    field::letters("/legal_name", &name.legal_name, 1..=NAME_LETTERS)?;
    field::letters("/vat_id", &name.vat_id, 0..=NAME_LETTERS)?;
    let (mut restaurant, mut changes) = (Restaurant::clone(&before), Changes::new(stamp));
    if is_sold {
        if before.known_name().is_same(&name) {
            return Err(field::invalid("/vat_id", "the VAT ID of the new company").into());
        }
        // Staff could otherwise take a former company's balance by typing its VAT id.
        let may_return = is_operator(city, actor, OperatorRole::Operator)?
            && !is_own_matter(city, stamp, actor, &[AffectedParty::Restaurant(restaurant_id)])?;
        let former = &mut restaurant.companies.former;
        let returns = former.iter().position(|it| may_return && it.name.is_same(&name));
        let returns = returns.map(|place| former.remove(place).payee_id);
        if returns.is_none() {
            refuse_former(&restaurant, &name)?;
        }
        hand_over(city, &mut changes, actor, &mut restaurant, returns)?;
    } else {
        // A new name with the old VAT id may be the first half of a sale.
        let (known, holder) = (before.known_name(), Holder::Restaurant(before.payee_id()));
        let is_renamed = known.is_same(&name) && known.is_lost_in(&name);
        restaurant.companies.replaced =
            is_renamed.then_some((known, balance_of(city, holder)?.entries));
    }
    restaurant.profile.legal_name = Some(name.legal_name);
    restaurant.profile.vat_id = Some(name.vat_id).filter(|it| !it.is_empty());
    restaurant.revision = stamp.index;
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    changes.event(Event::RestaurantPut { restaurant_id });
    Ok(changes.yes())
}

/// Hands a restaurant over if its next profile names another company.
pub(crate) fn follow_profile(
    city: &impl View,
    changes: &mut Changes,
    actor: &Actor,
    restaurant: &mut Restaurant,
    next: &Profile,
) -> Result<(), Stop> {
    let (known, next) = (restaurant.known_name(), CompanyName::of(next));
    let is_changed = next != CompanyName::of(&restaurant.profile);
    if !is_changed || !changes.stamp().level.has(Rule::SellingCompanies) {
        return Ok(());
    }
    let holder = Holder::Restaurant(restaurant.payee_id());
    let entries = balance_of(city, holder)?.entries;
    let has_books = entries > 0
        || city.payee(holder)?.is_some()
        || !city.newest_orders(OrderOwner::Restaurant(restaurant.id), 1)?.is_empty();
    // Without earlier details, only the leaving of those who set the account reveals a sale.
    let setters = PayeeTerms::of(city, holder)?.set_through.unwrap_or_default();
    let is_unnamed = known.legal_name.is_empty() && known.vat_id.is_empty();
    let is_left = is_unnamed && entries > 0 && have_all_left(city, restaurant.id, &setters)?;
    if is_left || (has_books && known.is_other_company(&next)) {
        refuse_former(restaurant, &next)?;
        return hand_over(city, changes, actor, restaurant, None);
    }
    restaurant.companies.replaced = known.is_lost_in(&next).then_some((known, entries));
    Ok(())
}

/// Rejects the details of a former company, such as those of an old list that is imported again.
fn refuse_former(restaurant: &Restaurant, next: &CompanyName) -> Result<(), Rejection> {
    if !restaurant.companies.former.iter().any(|it| it.name.is_same(next)) {
        return Ok(());
    }
    let rule = "that of the present company: this one has sold the restaurant, and only an \
                operator can enter a sale back to it";
    Err(field::invalid("/vat_id", rule))
}

/// Returns whether an owner who stays has entered the account after the restaurant's last order.
fn is_set_by_buyer(
    city: &impl View,
    id: RestaurantId,
    terms: &PayeeTerms,
) -> Result<bool, Unreadable> {
    let Some(last) = city.newest_orders(OrderOwner::Restaurant(id), 1)?.first().copied() else {
        return Ok(false);
    };
    let setters = terms.set_through.as_deref().unwrap_or_default();
    Ok(terms.changed_at > hot_order(city, last)?.map(|it| it.placed_at)
        && !setters.is_empty()
        && !have_all_left(city, id, setters)?)
}

/// Makes the present company a former one. `returns` is the payee id of one that comes back.
fn hand_over(
    city: &impl View,
    changes: &mut Changes,
    actor: &Actor,
    restaurant: &mut Restaurant,
    returns: Option<RestaurantId>,
) -> Result<(), Stop> {
    let Stamp { at, index: revision, .. } = changes.stamp();
    require_no_debt(city, &changes.stamp(), actor, restaurant)?;
    let by_operator = is_operator(city, actor, OperatorRole::Operator)?;
    let (most, rule) = if by_operator {
        (FORMER_COMPANIES, "the same company: register a new restaurant for another one")
    } else {
        (FORMER_COMPANIES_BY_STAFF, "the same company: ask our support to enter another one")
    };
    if restaurant.companies.former.len() >= most {
        return Err(field::invalid("/vat_id", rule).into());
    }
    let (id, payee_id, known) = (restaurant.id, restaurant.payee_id(), restaurant.known_name());
    let entries = balance_of(city, Holder::Restaurant(payee_id))?.entries;
    let companies = &mut restaurant.companies;
    // A name under which nothing was booked may be the buyer's already.
    let name = companies.replaced.take().filter(|it| it.1 == entries).map_or(known, |it| it.0);
    let address = restaurant.profile.address.clone();
    companies.former.push(FormerCompany { payee_id, name, address, until: at });
    let mut old = PayeeTerms::of(city, Holder::Restaurant(payee_id))?;
    // An account that is still on hold, or not finished, may be the buyer's too.
    old.connect.take_if(|it| !it.is_ready);
    if old.held_until.is_some_and(|until| at < until) || is_set_by_buyer(city, id, &old)? {
        (old.bank, old.connect) = (None, None);
    }
    changes.write(Write::PayeeTerms(Arc::new(PayeeTerms { revision, ..old })));
    let new_id = RestaurantId::derive(id.city(), &[b"company", &id.0, &revision.to_be_bytes()]);
    companies.payee_id = returns.or(Some(new_id));
    if returns.is_none() {
        // An invented sale must not spare a thief the wait for a new account.
        let changed_at = (!by_operator).then_some(at);
        let none = PayeeTerms::of(city, Holder::Restaurant(new_id))?;
        let new = PayeeTerms { restaurant_id: Some(id), changed_at, revision, ..none };
        changes.write(Write::PayeeTerms(Arc::new(new)));
    }
    Ok(())
}
