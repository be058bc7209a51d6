//! Debts of customers whose cash orders ended without payment.

use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::admin as shape;
use api::codes::Code;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::account::{BoundAccounts, ClearDebt};
use domain::ids::AccountId;
use domain::money::Money;
use node_process::facts::CityFacts;
use std::sync::Arc;

/// Get a customer's debt from unpaid cash orders
///
/// It includes the debts that a contact of the account has made by telephone or in another account.
#[utoipa::path(get, path = "/accounts/{id}/tab", tag = "admin",
    params(("id" = String, Path, description = "Account id, acc_..")),
    responses((status = 200, body = shape::CustomerDebt, description = "The open amounts")))]
pub(super) async fn show(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let account_id: AccountId = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    view.account(account_id)?.ok_or_else(|| ApiError::new(Code::AccountUnknown))?;
    let debt = BoundAccounts::of(&view, account_id).and_then(|all| all.debt(&view));
    let tab = view.tab(account_id)?;
    let answer = shape::CustomerDebt {
        account_id,
        debt: facts.money(debt.map_err(|error| ApiError::internal("reading debts", &error))?),
        charged_orders: tab.map_or(0, |tab| tab.charged_orders),
    };
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Clear a customer's debt from cash orders after it was paid or waived
///
/// Afterwards the customer can pay in cash again.
#[utoipa::path(post, path = "/accounts/{id}/clear-debt", tag = "admin",
    params(("id" = String, Path, description = "Account id, acc_..")),
    request_body = shape::ClearDebtRequest,
    responses((status = 200, body = Confirmation, description = "Cleared")))]
pub(super) async fn clear(
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::ClearDebtRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let shape::ClearDebtRequest { debt, reason, how } = body;
    let wish = ClearDebt { account_id, debt: Money(debt), reason, how };
    let done = log.propose(operator.caller.actor(), Command::ClearDebt(wish)).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}
