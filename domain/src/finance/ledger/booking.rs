//! Money that operators book by hand: cash from couriers, adjustments, and tax for the state.

use super::{Holder, LedgerDraft, LedgerKind, PostingKind, balance_of};
use crate::account::OperatorRole;
use crate::authority::{AffectedParty, require_operator, require_other_judge};
use crate::decision::{DecisionRecord, PayCause};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{BookingId, CourierId, RestaurantId};
use crate::ledger::Payee;
use crate::limits::{ADJUSTMENT_LETTERS, AMOUNT, BOOKED_AMOUNT, OPEN_ADJUSTMENTS, TEXT_LETTERS};
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::payout::company::restaurant_of;
use crate::payout::uncollected::require_other_collector;
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Moves cash that a courier has collected to the till. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandInCash {
    /// Derived from the operator and the request's idempotency key.
    pub booking_id: BookingId,
    pub courier_id: CourierId,
    /// Negative to give cash back, or to correct a hand-in.
    pub amount: Money,
    pub request: Digest,
}

/// Books a payment of tax from the bank account. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayTax {
    /// Derived from the operator and the request's idempotency key.
    pub booking_id: BookingId,
    /// Negative if the state has returned tax.
    pub amount: Money,
    pub reason: String,
    pub request: Digest,
}

/// Books a bonus or a deduction at the platform's cost or gain. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdjustPay {
    /// Derived from the operator and the request's idempotency key.
    pub booking_id: BookingId,
    pub payee: Payee,
    /// Negative for a deduction.
    pub amount: Money,
    /// Text on the payee's statement.
    pub reason: String,
    pub request: Digest,
}

/// A bonus or deduction that waits for its statement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Adjustment {
    /// Log index of its booking.
    pub index: u64,
    pub amount: Money,
    pub reason: String,
}

/// A booking that was made. It is stored so that a repeat is recognised.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Booking {
    pub id: BookingId,
    /// Holder whose balance the booking has lowered.
    pub holder: Holder,
    pub made_index: u64,
    pub request: Digest,
}

pub(crate) fn hand_in_cash(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    HandInCash { booking_id, courier_id, amount, request }: HandInCash,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    require_other_judge(city, stamp, actor, &[AffectedParty::Courier(courier_id)])?;
    let holder = Holder::CourierCash(courier_id);
    if let Some(made) = city.booking(booking_id)? {
        return repeated(made.holder == holder && made.request == request, made.made_index);
    }
    city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    require_other_collector(city, actor, &[holder])?;
    let held = balance_of(city, holder)?.amount;
    require_amount(city, amount, held, "the courier holds")?;
    let mut draft = LedgerDraft::new(LedgerKind::CashHandedIn);
    draft.owe(Holder::Till, holder, PostingKind::Cash, amount);
    let booking = Booking { id: booking_id, holder, made_index: stamp.index, request };
    let mut changes = booked(city, stamp, draft, booking)?;
    changes.note_payout(city)?;
    changes.event(Event::CashHandedIn { courier_id, amount });
    Ok(changes.yes())
}

pub(crate) fn pay_tax(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    PayTax { booking_id, amount, reason, request }: PayTax,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let holder = Holder::Tax;
    if let Some(made) = city.booking(booking_id)? {
        return repeated(made.holder == holder && made.request == request, made.made_index);
    }
    field::letters("/reason", &reason, 0..=TEXT_LETTERS)?;
    require_amount(city, amount, Money(-balance_of(city, holder)?.amount.0), "you owe")?;
    let mut draft = LedgerDraft::new(LedgerKind::TaxPaid);
    draft.owe(holder, Holder::Bank, PostingKind::Payout, amount);
    let booking = Booking { id: booking_id, holder, made_index: stamp.index, request };
    let mut changes = booked(city, stamp, draft, booking)?;
    changes.event(Event::TaxPaid { booking_id, amount });
    Ok(changes.yes())
}

pub(crate) fn adjust_pay(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    AdjustPay { booking_id, payee, amount, reason, request }: AdjustPay,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    require_other_judge(city, stamp, actor, &[payee.concerned(city)?])?;
    let (holder, index) = (payee.holder(), stamp.index);
    if let Some(made) = city.booking(booking_id)? {
        return repeated(made.holder == holder && made.request == request, made.made_index);
    }
    let (restaurant_id, courier_id) = match payee {
        Payee::Restaurant(id) => {
            (Some(restaurant_of(city, id)?.ok_or(Rejection::RestaurantUnknown)?.id), None)
        }
        Payee::Courier(id) => (None, Some(city.courier(id)?.ok_or(Rejection::CourierUnknown)?.id)),
    };
    field::letters("/reason", reason.trim(), 1..=ADJUSTMENT_LETTERS)?;
    field::number("/amount", amount.0.saturating_abs(), 1..=AMOUNT)?;
    let mut draft = LedgerDraft::new(LedgerKind::Adjusted);
    draft.owe(Holder::Platform, holder, PostingKind::Adjustment, amount);
    let booking = Booking { id: booking_id, holder, made_index: index, request };
    let mut changes = booked(city, stamp, draft, booking)?;
    let open = &mut changes.balance_mut(city, holder)?.adjustments;
    field::length("/adjustments", open.len() + 1, 1..=OPEN_ADJUSTMENTS)?;
    open.push(Adjustment { index, amount, reason: reason.trim().to_owned() });
    let taken = DecisionRecord::of_pay(city, stamp, payee, Money(-amount.0), PayCause::Deduction)?;
    changes.add_decision(DecisionRecord { explanation: reason, ..taken });
    changes.event(Event::PayAdjusted { booking_id, restaurant_id, courier_id, amount });
    Ok(changes.yes())
}

/// Checks that an amount is not 0, and at most what is open. A negative one goes the other way.
fn require_amount(city: &impl View, amount: Money, open: Money, who: &str) -> Result<(), Stop> {
    field::number("/amount", amount.0, -BOOKED_AMOUNT..=BOOKED_AMOUNT)?;
    let open = open.max(Money::ZERO);
    if !amount.is_zero() && amount <= open {
        return Ok(());
    }
    let currency = city.city()?.ok_or(Rejection::CityUnknown)?.currency;
    let open = format!("{} {}", open.in_units(currency.as_str()), currency.as_str());
    Err(field::invalid("/amount", format!("not 0, and at most the {open} that {who}")).into())
}

fn booked(
    city: &impl View,
    stamp: &Stamp,
    draft: LedgerDraft,
    booking: Booking,
) -> Result<Changes, Unreadable> {
    let mut changes = Changes::new(stamp);
    changes.book(city, draft)?;
    changes.write(Write::Booking(Arc::new(booking)));
    Ok(changes)
}

/// Records that a shop has paid a part of its debt. Allowed for operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordShopPayment {
    pub booking_id: BookingId,
    /// Payee id of the shop's company.
    pub payee_id: RestaurantId,
    /// A negative amount takes back a mistake.
    pub amount: Money,
    pub request: Digest,
}

pub(crate) fn record_shop_payment(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    RecordShopPayment { booking_id, payee_id, amount, request }: RecordShopPayment,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    require_other_judge(city, stamp, actor, &[Payee::Restaurant(payee_id).concerned(city)?])?;
    let holder = Holder::Restaurant(payee_id);
    if let Some(made) = city.booking(booking_id)? {
        return repeated(made.holder == holder && made.request == request, made.made_index);
    }
    let restaurant_id = restaurant_of(city, payee_id)?.ok_or(Rejection::RestaurantUnknown)?.id;
    // Collected cash may have lowered the debt meanwhile. The next payout returns the rest.
    field::number("/amount", amount.0.saturating_abs(), 1..=AMOUNT)?;
    let mut draft = LedgerDraft::new(LedgerKind::DebtPaid);
    draft.owe(Holder::Bank, holder, PostingKind::ShopPayment, amount);
    let mut changes = booked(
        city,
        stamp,
        draft,
        Booking { id: booking_id, holder, made_index: stamp.index, request },
    )?;
    changes.event(Event::ShopPaid { booking_id, restaurant_id, amount });
    Ok(changes.yes())
}
