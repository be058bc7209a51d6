//! The fee that a shop pays for a courier of the city: its price, and its postings.

use super::{Agreement, Parcel, Tariff};
use crate::Rule;
use crate::books::founded;
use crate::city::{ZoneFound, terms_of};
use crate::entry::Stamp;
use crate::field;
use crate::ids::{AccountId, CourierId};
use crate::ledger::{Holder, LedgerDraft, PostingKind, balance_of};
use crate::limits::{DELIVERY_RADIUS_M, SCHEDULED_MS};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::order::tip_limit::check_tip_for;
use crate::order::{Bill, Fault, Fulfilment, Order};
use crate::outcome::Stop;
use crate::payment::Method;
use crate::payout::uncollected::trusted_cash;
use crate::position::Position;
use crate::pricing::rounding::{share, tax};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Fee without a tariff, before tax, in percent of the courier's pay.
const USUAL_PERCENT: i64 = 125;

/// A fee and its tax.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HireFee {
    pub net: Money,
    pub tax: Money,
    /// Rate of the tax.
    pub millionths: i64,
}

/// A courier whom the shop pays for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourierHire {
    pub fee: HireFee,
    /// `None` if the restaurant has passed on an order from its menu.
    pub parcel: Option<Parcel>,
}

impl HireFee {
    fn of(price: Money, millionths: i64, on_top: bool) -> Self {
        let tax = tax(price, millionths, on_top);
        Self { net: if on_top { price } else { Money(price.0 - tax.0) }, tax, millionths }
    }

    /// Amount that the shop owes.
    pub fn gross(self) -> Money {
        Money(self.net.0 + self.tax.0)
    }

    /// Splits another gross amount at the same rate.
    pub(super) fn with_gross(self, gross: Money) -> Self {
        if gross == self.gross() { self } else { Self::of(gross, self.millionths, false) }
    }
}

/// Checks that the city carries to a door at `ready_at`, and prices the way of `metres`.
///
/// # Errors
/// If the state cannot be read.
pub fn hire_fee(
    city: &impl View,
    stamp: &Stamp,
    shop: &Restaurant,
    (door, metres): (Position, u32),
    ready_at: Timestamp,
) -> Result<Result<HireFee, Rejection>, Unreadable> {
    if !shop.approved {
        return Ok(Err(Rejection::NotApproved));
    }
    if shop.is_banned_at(stamp.at) {
        return Ok(Err(Rejection::Banned));
    }
    if ready_at.ms_since(stamp.at) > *SCHEDULED_MS.end() {
        return Ok(Err(field::invalid("/ready_at", "at most 6 days ahead")));
    }
    let terms = terms_of(city, &*founded(city)?)?;
    if metres > DELIVERY_RADIUS_M || matches!(terms.zone_of(door, stamp.at), ZoneFound::Outside) {
        return Ok(Err(Rejection::NotDeliverable));
    }
    let (rules, rate) = (terms.rules.at(stamp.at), terms.service_tax(stamp).millionths);
    let price =
        |base: Money, per_km, metres: u32| Money(base.0 + share(per_km, metres.into(), 1_000).0);
    let fee = match Agreement::of(city, shop.id)?.terms.tariff {
        Some(Tariff { base, included_m, per_km }) => {
            let on_top = !terms.taxes.at(stamp.at).included;
            HireFee::of(price(base, per_km, metres.saturating_sub(included_m)), rate, on_top)
        }
        None => {
            let pay = price(rules.courier_base, rules.courier_per_km, metres);
            if pay.is_zero() && stamp.level.has(Rule::RegularClients) {
                return Ok(Err(Rejection::TariffMissing));
            }
            HireFee::of(share(pay, USUAL_PERCENT, 100), rate, true)
        }
    };
    let disruptions = terms.disruptions_for(Fulfilment::Delivery, Some(door), stamp.at);
    Ok(disruptions.require_open(shop.id, ready_at.max(stamp.at)).map(|()| fee))
}

impl Order {
    /// Tip that the shop gives the courier.
    pub fn shop_tip(&self) -> Money {
        self.parcel().map_or(Money::ZERO, |it| it.tip)
    }

    /// Fee and tip that the shop owes if the order is delivered.
    pub(super) fn hire_cost(&self) -> Money {
        Money(self.kind.hire.as_ref().map_or(0, |it| it.fee.gross().0) + self.shop_tip().0)
    }

    /// Fee that the shop owes for this end: nothing if the city has failed, and the call-out fee
    /// if the courier has not left with the goods. `None` if it has hired no courier.
    pub fn hire_charge(&self, bill: &Bill) -> Option<HireFee> {
        let fee = self.kind.hire.as_ref()?.fee;
        Some(match bill.fault {
            Some(Fault::Courier | Fault::Platform) => fee.with_gross(Money::ZERO),
            None | Some(Fault::Customer | Fault::Restaurant) if bill.courier_paid => fee,
            None | Some(Fault::Customer | Fault::Restaurant) => fee.with_gross(bill.callout),
        })
    }

    /// Posts the fee, the shop's tip, and the cash that was collected for the shop.
    pub(crate) fn post_hire(
        &self,
        draft: &mut LedgerDraft,
        bill: &Bill,
        courier: Option<CourierId>,
    ) {
        let Some(HireFee { net, tax, .. }) = self.hire_charge(bill) else { return };
        let shop = Holder::Restaurant(self.payee_id());
        draft.owe(shop, Holder::Platform, PostingKind::CourierFee, net);
        draft.owe(shop, Holder::Tax, PostingKind::CourierFeeTax, tax);
        if let Some(id) = courier.filter(|_| self.is_courier_request() && bill.fault.is_none()) {
            draft.owe(shop, Holder::Courier(id), PostingKind::Tip, self.shop_tip());
            draft.owe(
                Holder::Customer(self.customer_id),
                shop,
                PostingKind::CollectedCash,
                bill.customer_pays,
            );
        }
    }
}

impl OrderCase {
    /// Prices a courier for the order's present door and time.
    pub(super) fn price_hire(&self, city: &impl View, stamp: &Stamp) -> Result<HireFee, Stop> {
        let order = self.order();
        let shop = city.restaurant(order.restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
        let way = (order.door().ok_or(Rejection::NotDeliverable)?, order.paid_m());
        Ok(hire_fee(city, stamp, &shop, way, order.ready_at.unwrap_or(stamp.at))??)
    }

    /// Keeps the sender of a request from carrying it, and limits a new tip by the fee.
    pub(super) fn guard_hire(
        &mut self,
        city: &impl View,
        stamp: &Stamp,
        senders: &[AccountId],
        tip_before: Money,
    ) -> Result<(), Stop> {
        if !stamp.level.has(Rule::MoneyGate) {
            return Ok(());
        }
        let order = self.order();
        if let Some(hire) = order.kind.hire.as_ref().filter(|_| order.shop_tip() > tip_before) {
            check_tip_for(city, stamp, hire.fee.gross(), Money::ZERO, order.shop_tip())?;
        }
        for sender in senders {
            let Some(id) = city.account(*sender)?.and_then(|it| it.courier) else { continue };
            if self.holder() == Some(id) {
                return Err(Rejection::OwnMatter.into());
            }
            if self.courier().is_some_and(|it| it.id == id) {
                self.withdraw_offer();
            }
            self.change_delivery(|delivery| delivery.requested_by.extend([id]));
        }
        Ok(())
    }

    /// Rejects more cash if the courier who has accepted would then hold more than they are trusted
    /// with. An open offer has named the old amount, and is withdrawn.
    pub(super) fn guard_more_cash(&mut self, city: &impl View, cash: Money) -> Result<(), Stop> {
        self.withdraw_offer();
        let Some(courier) = self.courier().filter(|it| self.holder() == Some(it.id)) else {
            return Ok(());
        };
        let held = balance_of(city, Holder::CourierCash(courier.id))?.amount;
        let mut room = trusted_cash(city, self.at())?.0 - held.0;
        for id in courier.carrying.iter().filter(|id| Some(**id) != self.order().delivery_id) {
            let other =
                city.delivery(*id)?.map(|it| city.order(it.order_id)).transpose()?.flatten();
            let payment = other.map(|it| city.payment(it.payment_id)).transpose()?.flatten();
            room -= payment.filter(|it| it.method == Method::Cash).map_or(0, |it| it.amount.0);
        }
        if cash.0 <= room {
            return Ok(());
        }
        let (most, currency) =
            (Money(room).max(self.order().receipt.total), founded(city)?.currency);
        let rule = format!(
            "at most {} {}, since a courier has accepted: or cancel the delivery, and request \
             another one",
            most.in_units(currency.as_str()),
            currency.as_str()
        );
        Err(field::invalid("/cash_to_collect", rule).into())
    }

    /// Prices a hired courier for another door. The fee does not fall once a courier has accepted,
    /// since their pay does not.
    pub(crate) fn reprice_hire(&mut self, city: &impl View, stamp: &Stamp) -> Result<(), Stop> {
        let Some(before) = self.order().kind.hire.as_ref().map(|it| it.fee) else { return Ok(()) };
        let fee = self.price_hire(city, stamp)?;
        if self.holder().is_none() || fee.gross() > before.gross() {
            self.order_mut().kind.hire.iter_mut().for_each(|hire| hire.fee = fee);
        }
        Ok(())
    }
}
