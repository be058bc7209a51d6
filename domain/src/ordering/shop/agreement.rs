//! Terms between the city and one shop: tariff, credit and commissions, and the shop's use of them.

use super::OrderSource;
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::cold::hot_order;
use crate::decision::{DecisionSubject, Matter};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::ledger::{Holder, balance_of};
use crate::limits::OPEN_HIRES;
use crate::money::Money;
use crate::order::Order;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::uncollected::allowance;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Price of a courier on request. It includes tax if the city's prices do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tariff {
    pub base: Money,
    /// Metres that the base covers.
    pub included_m: u32,
    pub per_km: Money,
}

/// Terms that an operator has agreed with a shop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgreedTerms {
    /// `None` for the courier's pay and a quarter more.
    pub tariff: Option<Tariff>,
    /// Most that debt and running deliveries may add up to. `None` for the city's allowance of
    /// uncollected pay.
    pub credit_limit: Option<Money>,
    /// Commission if the restaurant delivers. `None` for its usual one.
    pub own_delivery_millionths: Option<i64>,
    /// Commission on orders from its own page. `None` for its usual one.
    pub own_page_millionths: Option<i64>,
}

/// The terms of a shop, and the orders that count against its limits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Agreement {
    pub restaurant_id: RestaurantId,
    pub terms: AgreedTerms,
    /// Orders with a hired courier. The next hire removes those that have ended.
    pub hires: Vec<OrderId>,
    /// Time and phone tag of the kitchen's recent telephone orders with text messages.
    pub calls: Vec<(Timestamp, u16)>,
    /// Log index at which the terms changed.
    pub revision: u64,
}

/// Replaces the terms of a shop. Allowed for operators who do not work there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetAgreement {
    pub restaurant_id: RestaurantId,
    pub terms: AgreedTerms,
}

impl Agreement {
    /// Loads the record, or makes an empty one.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View, restaurant_id: RestaurantId) -> Result<Self, Unreadable> {
        let none = Self {
            restaurant_id,
            terms: AgreedTerms::default(),
            hires: Vec::new(),
            calls: Vec::new(),
            revision: 0,
        };
        Ok(city.agreement(restaurant_id)?.map_or(none, Arc::unwrap_or_clone))
    }

    /// Returns the lowest commission that is agreed for such an order.
    pub(crate) fn commission(&self, source: OrderSource, is_own: bool) -> Option<i64> {
        let by_page = self.terms.own_page_millionths.filter(|_| source == OrderSource::OwnPage);
        by_page.into_iter().chain(self.terms.own_delivery_millionths.filter(|_| is_own)).min()
    }

    /// Forgets the hires that have ended, and sums the cost of the others.
    pub(crate) fn running_hires(&mut self, city: &impl View) -> Result<i64, Unreadable> {
        let running = self.running(city)?;
        self.hires = running.iter().map(|order| order.id).collect();
        Ok(running.iter().map(|order| order.hire_cost().0).sum())
    }

    /// Lists the orders with a hired courier that have not ended.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn running(&self, city: &impl View) -> Result<Vec<Arc<Order>>, Unreadable> {
        let orders = self.hires.iter().filter_map(|id| hot_order(city, *id).transpose());
        orders.filter(|it| !it.as_ref().is_ok_and(|it| it.ended_at.is_some())).collect()
    }

    /// Finds the running courier request with an external id.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn running_request(
        &self,
        city: &impl View,
        external_id: &str,
    ) -> Result<Option<Arc<Order>>, Unreadable> {
        let is_it = |it: &super::Parcel| it.external_id.as_deref() == Some(external_id);
        Ok(self.running(city)?.into_iter().find(|order| order.parcel().is_some_and(is_it)))
    }

    /// Computes the credit that is left.
    fn credit(&mut self, city: &impl View, now: Timestamp) -> Result<Money, Unreadable> {
        let limit = self.terms.credit_limit.map_or_else(|| allowance(city, now), Ok)?.0;
        let mut left = limit - self.running_hires(city)?;
        let Some(restaurant) = city.restaurant(self.restaurant_id)? else { return Ok(Money::ZERO) };
        // Staff can enter a sale themselves, so the debts of former companies count too.
        let former = restaurant.companies.former.iter().map(|it| it.payee_id);
        for payee in former.chain([restaurant.payee_id()]) {
            let balance = balance_of(city, Holder::Restaurant(payee))?;
            let doubtful: Money = balance.still_uncollected(city)?.iter().map(|it| it.amount).sum();
            // Earnings add no credit, since they may be paid out before a delivery ends.
            left -= (balance.amount.0 + doubtful.0).max(0);
        }
        Ok(Money(left))
    }
}

/// Computes how much a shop can still spend on couriers.
///
/// # Errors
/// If the state cannot be read.
pub fn credit_left(
    city: &impl View,
    id: RestaurantId,
    now: Timestamp,
) -> Result<Money, Unreadable> {
    Ok(Agreement::of(city, id)?.credit(city, now)?.max(Money::ZERO))
}

impl OrderCase {
    /// Counts the order's hire against the shop's credit, or rejects it.
    pub(super) fn take_credit(&mut self, city: &impl View) -> Result<(), Stop> {
        let order = self.order();
        let mut agreement = Agreement::of(city, order.restaurant_id)?;
        agreement.hires.retain(|id| *id != order.id);
        if agreement.credit(city, self.at())? < order.hire_cost().max(Money(1)) {
            return Err(Rejection::CreditLimit.into());
        }
        agreement.hires.push(order.id);
        field::length("/deliveries", agreement.hires.len(), 1..=OPEN_HIRES)?;
        self.write(Write::Agreement(Arc::new(agreement)));
        Ok(())
    }
}

pub(super) fn set_agreement(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SetAgreement { restaurant_id, terms }: SetAgreement,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Restaurant(restaurant_id)])?;
    if let Some(Tariff { base, per_km, .. }) = terms.tariff {
        field::amount("/tariff/base", base)?;
        field::amount("/tariff/per_km", per_km)?;
    }
    field::amount("/credit_limit", terms.credit_limit.unwrap_or_default())?;
    for (pointer, rate) in [
        ("/own_delivery_millionths", terms.own_delivery_millionths),
        ("/own_page_millionths", terms.own_page_millionths),
    ] {
        field::number(pointer, rate.unwrap_or(0), 0..=1_000_000)?;
    }
    let before = Agreement::of(city, restaurant_id)?;
    if before.terms == terms {
        return Ok(Outcome::unchanged(before.revision));
    }
    let mut changes = Changes::new(stamp);
    let rates = |it: &AgreedTerms| (it.own_delivery_millionths, it.own_page_millionths);
    if rates(&before.terms) != rates(&terms) {
        changes.decide(
            DecisionSubject::Restaurant(restaurant_id),
            Matter::Commission { millionths: None, from: stamp.at },
        );
    }
    changes.write(Write::Agreement(Arc::new(Agreement { terms, revision: stamp.index, ..before })));
    changes.event(Event::CommissionChanged { restaurant_id });
    Ok(changes.yes())
}
