//! Pay for which no money came in: its orders, and an operator's decision about it.

use super::BooksContext;
use super::cash::book;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::payouts::{Booked, Uncollected, UncollectedDecision, UncollectedOrder};
use axum::response::Response;
use domain::books::BooksCommand;
use domain::ledger::{Holder, Payee};
use domain::money::Money;
use domain::payout::DecideUncollected;
use storage::CityView;

/// Allow or refuse pay for which no money came in
///
/// The preview of a run lists such pay under `uncollected`. Without a decision, a run pays only a
/// small allowance of it.
#[utoipa::path(post, path = "/uncollected-pay", tag = "admin",
    params(
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = UncollectedDecision,
    responses((status = 201, body = Booked,
            description = "The decision, with the balance that the payee has now")))]
pub(super) async fn decide_uncollected(
    operator: Operator<FullAccess>,
    mut context: BooksContext,
    KeyedJson { body, key, request }: KeyedJson<UncollectedDecision>,
) -> ApiResult<Response> {
    let UncollectedDecision { payee, order_id, amount, pay, reason, explanation } = body;
    context.log.explain(explanation);
    let wrong = || ApiError::field(Code::FieldInvalid, "/payee", "must be res_.. or cou_..");
    let (payee, amount) =
        (payee.parse().ok().and_then(Payee::of).ok_or_else(wrong)?, Money(amount));
    let wish = |booking_id| {
        let wish = DecideUncollected { booking_id, payee, order_id, amount, pay, reason, request };
        BooksCommand::DecideUncollected(wish)
    };
    book(&context, operator.caller, key, payee.holder(), wish).await
}

/// Lists a holder's uncollected pay. `None` if they have none.
pub(super) fn of(
    context: &BooksContext,
    view: &CityView,
    holder: Holder,
) -> ApiResult<Option<Uncollected>> {
    let Some(balance) = view.balance(holder)? else { return Ok(None) };
    let rows = balance.still_uncollected(view);
    let rows = rows.map_err(|error| ApiError::internal("reading uncollected pay", &error))?;
    let orders = rows.iter().map(|row| UncollectedOrder {
        order_id: row.order_id,
        number: row.order_id.map(|id| id.number()),
        amount: context.facts.money(row.amount),
        cause: row.cause,
    });
    let amount = context.facts.money(rows.iter().map(|row| row.amount).sum());
    Ok((!rows.is_empty()).then(|| Uncollected { amount, orders: orders.collect() }))
}
