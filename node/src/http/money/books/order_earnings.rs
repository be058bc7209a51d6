//! Follows one order from its menu prices to the restaurant's payouts.

use super::{BooksContext, papers, payouts};
use crate::http::money::earnings::{self, require_manager};
use crate::http::orders::render;
use crate::http::request::auth::Staff;
use crate::http::request::csv_table::CsvChunk;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::payouts::{OrderEarnings, OrderEntry, OrderStep, StepName};
use axum::extract::Path;
use axum::response::IntoResponse;
use domain::city::Seller;
use domain::ledger::{Earnings, LedgerEntry, LedgerKind, Payee, Payout, PostingKind, add_earning};
use domain::money::Money;
use domain::order::Order;
use std::sync::Arc;
use storage::{CityView, PAGE};

/// Follow an order from its menu prices to the restaurant's payouts
///
/// For the restaurant's managers and owners.
#[utoipa::path(get, path = "/restaurant/{id}/earnings/{order_id}", tag = "restaurants",
    params(
        ("id" = String, Path, description = "Restaurant id, res_.."),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    responses((status = 200, body = OrderEarnings,
            description = "Each step")))]
pub(super) async fn order_earnings(
    staff: Staff,
    context: BooksContext,
    Path(ids): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    require_manager(&view, &staff)?;
    let order = view.order(params::id(&ids.1, Code::OrderUnknown)?)?;
    let payee_id = view.present_payee(staff.restaurant_id)?;
    let order = order.filter(|it| it.payee_id() == payee_id && it.came_to_the_kitchen());
    let order = order.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let (facts, payee) = (&context.facts, Payee::Restaurant(payee_id));
    let (mut entries, mut earned, mut sold) = (Vec::new(), Earnings::new(), Earnings::new());
    for entry in view.ledger_of_order(order.id)? {
        let row = earnings::row(facts, &entry, payee.holder());
        for part in &row.parts {
            // The steps before the ledger's own ones explain these two amounts.
            let is_sale = matches!(entry.what, LedgerKind::OrderEnded | LedgerKind::EndReversed)
                && matches!(part.kind, PostingKind::Dishes | PostingKind::Tax);
            add_earning(
                if is_sale { &mut sold } else { &mut earned },
                part.kind,
                part.amount.amount,
            );
        }
        if !row.parts.is_empty() {
            let payout = including(&view, payee, &entry)?;
            let payout =
                payout.map(|it| payouts::shown_to_payee(&context, &view, &it)).transpose()?;
            entries.push(OrderEntry { entry: row, payout });
        }
    }
    let mut sold: Money = sold.into_values().sum();
    // The tax on a restaurant's own delivery fee is no part of the menu's prices.
    if order.seller() == Seller::Restaurant && earned.contains_key(&PostingKind::DeliveryFee) {
        add_earning(&mut earned, PostingKind::DeliveryFee, order.receipt.delivery_tax.0);
        sold.0 -= order.receipt.delivery_tax.0;
    }
    // The tax that the platform pays with its coupon belongs to that step.
    let coupon_tax = order.tax_in_coupon();
    if !coupon_tax.is_zero() {
        add_earning(&mut earned, PostingKind::Coupon, coupon_tax.0);
        sold.0 -= coupon_tax.0;
    }
    let menu_price = if order.is_courier_request() { Money::ZERO } else { order.receipt.dishes };
    let first = steps_to_sale(&order, menu_price, sold)
        .map(|(name, amount)| (CsvChunk::word(&name), amount));
    let then = earned.iter().map(|(kind, amount)| (CsvChunk::word(kind), amount.0));
    let steps = first.into_iter().chain(then).filter(|(_, amount)| *amount != 0);
    let step = |(step, amount)| OrderStep { step, amount: facts.money(Money(amount)) };
    let own = papers::of_order(&view, &order)?.into_iter().filter(|it| it.payee == Some(payee));
    let own = own.map(|paper| super::paper_forms::row(facts, &context.vault, &view, &paper));
    let answer = OrderEarnings {
        order_id: order.id,
        seller: order.seller(),
        receipt: render::receipt(facts, &order.receipt),
        menu_price: facts.money(menu_price),
        steps: steps.map(step).collect(),
        earned: facts.money(earned.values().copied().chain([sold]).sum()),
        entries,
        papers: own.collect::<Result<_, _>>()?,
    };
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Explains the difference between the menu price and `sold`, the restaurant's share of the
/// customer's payment.
fn steps_to_sale(order: &Order, menu_price: Money, sold: Money) -> [(StepName, i64); 4] {
    let receipt = &order.receipt;
    let is_charged = order.bill.is_some_and(|bill| bill.is_owed_for());
    let if_charged = |amount: i64| if is_charged { amount } else { 0 };
    let tax = if_charged(receipt.lines.iter().map(|line| line.tax.0).sum());
    let discount = if_charged(receipt.lines.iter().map(|line| -line.discount.0).sum());
    let added = if receipt.tax_on_top { tax } else { 0 };
    let kept = if order.seller() == Seller::Platform { -tax } else { 0 };
    [
        (StepName::Discount, discount),
        (StepName::TaxAdded, added),
        (StepName::TaxOfPlatform, kept),
        (StepName::NotCharged, sold.0 - (menu_price.0 + discount + added + kept)),
    ]
}

/// Finds the oldest payout that includes a ledger entry and has not failed.
fn including(view: &CityView, payee: Payee, entry: &LedgerEntry) -> ApiResult<Option<Arc<Payout>>> {
    let (mut found, mut before) = (None, None);
    loop {
        let page = view.newest_payouts(Some(payee), before, PAGE / 4)?;
        for payout in page.records {
            match &payout.details {
                _ if payout.made_at < entry.at => return Ok(found),
                Some(it) if it.upto >= entry.index && !it.has_failed() => found = Some(payout),
                Some(_) | None => {}
            }
        }
        before = page.next;
        if before.is_none() {
            return Ok(found);
        }
    }
}
