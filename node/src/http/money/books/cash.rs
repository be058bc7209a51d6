//! Cash from couriers, refunds of cash orders, and payments of tax.

use super::{BooksContext, page, position};
use crate::http::middleware::frame::Key;
use crate::http::money::refunds;
use crate::http::request::auth::{Caller, FullAccess, Operator, Writes};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::payouts::{Booked, CashRequest, OwedRefund, RefundPaidRequest, TaxPaymentRequest};
use api::wire::{Page, Time};
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::books::BooksCommand;
use domain::ids::BookingId;
use domain::ledger::{HandInCash, Holder, PayTax};
use domain::money::Money;
use domain::refund::{HandOverRefund, Refund};

/// Record that a courier has handed in cash
///
/// Any part of the cash that they hold goes to the till. Their pay does not change.
#[utoipa::path(post, path = "/courier/{id}/cash", tag = "admin",
    params(
        ("id" = String, Path, description = "Courier id, cou_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = CashRequest,
    responses((status = 201, body = Booked,
            description = "The booking, with the cash that is left")))]
pub(super) async fn hand_in_cash(
    operator: Operator<Writes>,
    context: BooksContext,
    Path(id): Path<String>,
    KeyedJson { body, key, request }: KeyedJson<CashRequest>,
) -> ApiResult<Response> {
    let (courier_id, amount) = (params::id(&id, Code::CourierUnknown)?, Money(body.amount));
    let wish = |booking_id| {
        BooksCommand::HandInCash(HandInCash { booking_id, courier_id, amount, request })
    };
    book(&context, operator.caller, key, Holder::CourierCash(courier_id), wish).await
}

/// Record that the company has paid tax from its bank account
#[utoipa::path(post, path = "/tax-payments", tag = "admin",
    params(
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = TaxPaymentRequest,
    responses((status = 201, body = Booked,
            description = "The booking, with the tax that is left")))]
pub(super) async fn pay_tax(
    operator: Operator<FullAccess>,
    context: BooksContext,
    KeyedJson { body, key, request }: KeyedJson<TaxPaymentRequest>,
) -> ApiResult<Response> {
    let (amount, reason) = (Money(body.amount), body.reason);
    let wish = |booking_id| BooksCommand::PayTax(PayTax { booking_id, amount, reason, request });
    book(&context, operator.caller, key, Holder::Tax, wish).await
}

pub(super) async fn book(
    context: &BooksContext,
    caller: Caller,
    key: Option<String>,
    holder: Holder,
    wish: impl FnOnce(BookingId) -> BooksCommand,
) -> ApiResult<Response> {
    let key = Key::required(key)?;
    let parts: [&[u8]; 2] = [&caller.account_id().0, key.text.as_bytes()];
    let booking_id = BookingId::derive(context.facts.city_number, &parts);
    let (done, view) = context.write(caller.actor(), wish(booking_id)).await?;
    let balance = view.balance(holder)?.map_or(0, |balance| balance.amount.0);
    let is_cash = matches!(holder, Holder::CourierCash(_));
    let left = context.facts.money(Money(if is_cash { balance } else { -balance }));
    let booked = axum::Json(Booked { booking_id, left });
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, booked).into_response())
}

/// List the refunds of cash orders that customers have not received yet, newest first
#[utoipa::path(get, path = "/refunds/owed", tag = "admin",
    params(
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 100")),
    responses((status = 200, body = Page<OwedRefund>,
            description = "The refunds")))]
pub(super) async fn owed_refunds(
    _: Operator,
    context: BooksContext,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let found = view.owed_refunds(position(&paging)?, paging.limit()?)?;
    let row = |refund: &Refund| {
        let order = view.order(refund.order_id)?.ok_or_else(|| ApiError::new(Code::Internal))?;
        Ok(OwedRefund {
            refund_id: refund.id,
            order_id: order.id,
            restaurant_id: order.restaurant_id,
            customer_id: order.customer_id,
            amount: context.facts.money(refund.amount),
            reason: context.vault.open_reason(&refund.reason),
            made_at: Time(refund.made_at),
        })
    };
    Ok((FdIndex(index), axum::Json(page(&found, row)?)))
}

/// Record that a customer has received the refund of a cash order
#[utoipa::path(post, path = "/refunds/{id}/paid", tag = "admin",
    params(
        ("id" = String, Path, description = "Refund id, ref_..")),
    request_body = RefundPaidRequest,
    responses((status = 200, body = api::refunds::Refund,
            description = "The refund")))]
pub(super) async fn refund_paid(
    operator: Operator<Writes>,
    context: BooksContext,
    Path(id): Path<String>,
    Json(body): Json<RefundPaidRequest>,
) -> ApiResult<impl IntoResponse> {
    let refund_id = params::id(&id, Code::RefundUnknown)?;
    let wish = BooksCommand::HandOverRefund(HandOverRefund { refund_id, by_bank: body.by_bank });
    let (done, view) = context.write(operator.caller.actor(), wish).await?;
    let refund = view.refund(refund_id)?.ok_or_else(|| ApiError::new(Code::RefundUnknown))?;
    Ok((done, axum::Json(refunds::render_refund(&context.facts, &refund))))
}
