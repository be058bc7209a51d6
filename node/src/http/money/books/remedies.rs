//! Adjustments of pay, and remedies for differences with the gateway.

use super::BooksContext;
use super::cash::book;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::money::remedies::{AdjustmentRequest, OpenDifference, OpenDifferences, RemedyRequest};
use api::payouts::Booked;
use api::reconcile::PaymentDifference;
use api::wire::{Confirmation, Time};
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use domain::books::BooksCommand;
use domain::ledger::{AdjustPay, Holder, Payee, RecordShopPayment};
use domain::money::Money;
use domain::payment::{Difference, Remedy, SettleDifference, difference_key};

/// Book a bonus or a deduction for a courier or restaurant
///
/// It is paid with the next payout, whose statement shows the reason. It carries no tax.
#[utoipa::path(post, path = "/adjustments", tag = "admin",
    params(("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = AdjustmentRequest,
    responses((status = 201, body = Booked, description = "The booking, with the new balance")))]
pub(super) async fn adjust_pay(
    operator: Operator<FullAccess>,
    context: BooksContext,
    KeyedJson { body, key, request }: KeyedJson<AdjustmentRequest>,
) -> ApiResult<Response> {
    let wrong = || ApiError::field(Code::FieldInvalid, "/payee", "must be res_.. or cou_..");
    let mut payee = body.payee.parse().ok().and_then(Payee::of).ok_or_else(wrong)?;
    if let Payee::Restaurant(id) = &mut payee {
        *id = context.reads.newest().await?.view.present_payee(*id)?;
    }
    let (amount, reason) = (Money(body.amount), body.reason.replace(char::is_control, " "));
    let wish = |booking_id| {
        BooksCommand::AdjustPay(AdjustPay { booking_id, payee, amount, reason, request })
    };
    book(&context, operator.caller, key, payee.holder(), wish).await
}

/// List the differences with the payment gateway that nobody has settled
#[utoipa::path(get, path = "/differences", tag = "admin",
    responses((status = 200, body = OpenDifferences, description = "The differences")))]
pub(super) async fn open_differences(
    _: Operator,
    context: BooksContext,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let mut data = Vec::new();
    for found in view.open_differences()? {
        let Difference { gateway_ref, payment_id, kind, ours, theirs, .. } =
            Difference::clone(&found);
        let payment = payment_id.map(|id| view.payment(id)).transpose()?.flatten();
        let unbooked = found
            .refunded_there()
            .zip(payment.as_ref())
            .map(|(all, it)| Money(all.0 - it.refunded.0));
        data.push(OpenDifference {
            difference: PaymentDifference { gateway_ref, payment_id, kind, ours, theirs },
            order_id: payment.map(|it| it.order_id),
            unbooked_refund: unbooked.map(|it| context.facts.money(it)),
            found_at: Time(found.found_at),
            revision: found.revision,
        });
    }
    Ok((FdIndex(index), axum::Json(OpenDifferences { data })))
}

/// Settle a difference with the payment gateway
///
/// No money moves at the gateway. The difference comes back if one of the two records changes.
#[utoipa::path(post, path = "/differences", tag = "admin",
    request_body = RemedyRequest,
    responses((status = 200, body = Confirmation, description = "Settled")))]
pub(super) async fn settle_difference(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Json(body): Json<RemedyRequest>,
) -> ApiResult<impl IntoResponse> {
    let remedy = match (body.fault, body.amount) {
        (Some(fault), None) => Remedy::Refund(fault),
        (None, amount) => Remedy::Book(Money(amount.unwrap_or(0))),
        (Some(_), Some(_)) => {
            return Err(ApiError::field(
                Code::FieldInvalid,
                "/amount",
                "cannot be sent with fault",
            ));
        }
    };
    let key = difference_key(&body.gateway_ref, body.kind);
    let wish = SettleDifference { key, revision: body.revision, remedy, reason: body.reason };
    let (done, _) =
        context.write(operator.caller.actor(), BooksCommand::SettleDifference(wish)).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Record a shop's payment
///
/// Books money that a shop has transferred against its debt. For operators who do not work there.
#[utoipa::path(post, path = "/restaurant/{id}/payments", tag = "admin",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = api::shops::ShopPayment,
    responses((status = 201, body = Booked, description = "The balance")))]
pub(super) async fn record_shop_payment(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
    KeyedJson { body, key, request }: KeyedJson<api::shops::ShopPayment>,
) -> ApiResult<Response> {
    let payee_id = context
        .reads
        .newest()
        .await?
        .view
        .present_payee(params::id(&id, Code::RestaurantUnknown)?)?;
    let wish = |booking_id| {
        BooksCommand::RecordShopPayment(RecordShopPayment {
            booking_id,
            payee_id,
            amount: Money(body.amount),
            request,
        })
    };
    book(&context, operator.caller, key, Holder::Restaurant(payee_id), wish).await
}
