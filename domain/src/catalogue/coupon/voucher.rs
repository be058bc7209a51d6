//! Vouchers: coupons that support gives to one person, at the platform's cost.

use super::{Coupon, CouponDiscount, CouponResults, CouponTerms, OfferTerms, Payer};
use crate::Rule;
use crate::account::{OperatorRole, Tab};
use crate::authority::{AffectedParty, is_operator, person, require_operator, require_other_judge};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, CouponId, OrderId};
use crate::limits::{AMOUNT, CODE_LETTERS, VOUCHER_MS, VOUCHERS};
use crate::money::Money;
use crate::order::reservations::tab_of;
use crate::order::{ChangedBy, Order, StepDetail, StepKind};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::payout::uncollected::allowance;
use crate::rejection::Rejection;
use crate::time::{DAY_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Gives a voucher. Allowed for support staff within a limit, and for operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveVoucher {
    /// Derived from the giver and the request's idempotency key.
    pub code: String,
    pub account_id: AccountId,
    pub amount: Money,
    pub reason: String,
    /// Order of this person whose timeline shows the voucher. From feature level 5 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<OrderId>,
}

/// A recent voucher, in the tabs of its owner and of its giver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voucher {
    pub coupon_id: CouponId,
    pub owner: AccountId,
    pub amount: Money,
    pub at: Timestamp,
}

/// Allowances that one member of support may give away in a day.
const DAILY_ALLOWANCES: i64 = 4;

pub(crate) fn give_voucher(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    GiveVoucher { code, account_id, amount, reason, order_id }: GiveVoucher,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Account(account_id)])?;
    let coupon_id = CouponId::of(city.city()?.ok_or(Rejection::CityUnknown)?.number, &code);
    let (gives, revision) = (CouponDiscount::Fixed { amount }, stamp.index);
    if let Some(known) = city.coupon(coupon_id)? {
        return repeated(
            known.only_for == Some(account_id) && known.terms.gives == gives,
            known.revision,
        );
    }
    city.account(account_id)?.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    field::letters("/code", &code, CODE_LETTERS)?;
    field::number("/amount", amount.0, 1..=AMOUNT)?;
    field::reason(stamp.level, &reason, 1)?;
    let is_limited = !is_operator(city, actor, OperatorRole::Operator)?;
    let giver = person(actor).filter(|_| is_limited).map(|id| (id, DAILY_ALLOWANCES));
    let mut changes = Changes::new(stamp);
    for (id, allowances) in [(account_id, 1)].into_iter().chain(giver) {
        let mut tab = tab_of(city, id)?;
        tab.vouchers.retain(|it| {
            stamp.at.ms_since(it.at) < if it.owner == id { VOUCHER_MS } else { DAY_MS }
        });
        let counted = tab.vouchers.iter().filter(|it| (it.owner == id) == (id == account_id));
        let left =
            allowance(city, stamp.at)?.0 * allowances - counted.map(|it| it.amount.0).sum::<i64>();
        if is_limited && amount.0 > left {
            return Err(Rejection::VoucherLimit { left: left.max(0) }.into());
        }
        field::length("/vouchers", tab.vouchers.len() + 1, 1..=VOUCHERS)?;
        tab.vouchers.push(Voucher { coupon_id, owner: account_id, amount, at: stamp.at });
        changes.write(Write::Tab(Arc::new(Tab { revision, ..tab })));
    }
    if let Some(id) = order_id {
        let order = crate::cold::hot_order(city, id)?.filter(|it| it.customer_id == account_id);
        let mut order = Arc::unwrap_or_clone(order.ok_or(Rejection::OrderUnknown)?);
        let (by, parts, amount) = (ChangedBy::Support, Vec::new(), Some(amount));
        order.add_step(stamp.at, StepKind::VoucherGiven, None);
        order.explain_last_step(StepDetail { by, account_id: person(actor), parts, amount });
        changes.write(Write::Order(Arc::new(Order { revision, ..order })));
    }
    changes.write(Write::Coupon(Arc::new(coupon_of(stamp, coupon_id, code, account_id, amount))));
    changes.event(Event::VoucherGiven { coupon_id, account_id, amount });
    Ok(changes.yes())
}

/// Makes the coupon of a voucher. Below feature level 5 it is valid for one order.
fn coupon_of(stamp: &Stamp, id: CouponId, code: String, owner: AccountId, amount: Money) -> Coupon {
    let keeps_rest = stamp.level.has(Rule::Offers);
    let terms = CouponTerms {
        code,
        gives: CouponDiscount::Fixed { amount },
        from: None,
        until: Some(stamp.at.plus_ms(VOUCHER_MS)),
        restaurants: BTreeSet::new(),
        minimum: Money::ZERO,
        first_order: false,
        per_person: None,
        total: (!keeps_rest).then_some(1),
        budget: keeps_rest.then_some(amount),
        payer: Payer::Platform,
        disabled: false,
        public: false,
        offer: OfferTerms::default(),
    };
    Coupon {
        id,
        terms,
        used: 0,
        spent: Money::ZERO,
        version: 1,
        revision: stamp.index,
        owner: None,
        only_for: Some(owner),
        results: keeps_rest.then(CouponResults::default),
    }
}
