//! Lets operators require second factors, and brings back people who are locked out.

use super::warning::warn;
use crate::http::accounts::login::LoginContext;
use crate::http::request::auth::{FullAccess, Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use api::accounts::security as shape;
use api::codes::Code;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::account::Account;
use domain::account::security::{
    FactorRequirement, OwnContact, RecoverAccount, ResetFactors, ReturnAccount, SecurityCommand,
};
use domain::time::Timestamp;
use domain::{Actor, Rejection};
use node_outbound::notices::LoginChange;
use std::sync::Arc;

/// Show who must have a second factor
#[utoipa::path(get, path = "/second-factor", tag = "admin",
    responses((status = 200, body = shape::FactorRequirement, description = "The setting")))]
pub(crate) async fn show_requirement(_: Operator, reads: Reads) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    let chosen = read.view.roster()?.and_then(|it| it.second_factor);
    let FactorRequirement { operators, owners } = chosen.unwrap_or_default();
    Ok((FdIndex(read.index), axum::Json(shape::FactorRequirement { operators, owners })))
}

/// Choose who must have a second factor
///
/// You need one yourself, and a login of the last 15 minutes. API keys keep working.
#[utoipa::path(put, path = "/second-factor", tag = "admin", request_body = shape::FactorRequirement,
    responses((status = 200, body = shape::FactorRequirement, description = "The setting")))]
pub(crate) async fn put_requirement(
    operator: Operator<FullAccess>,
    log: Log,
    Json(body): Json<shape::FactorRequirement>,
) -> ApiResult<impl IntoResponse> {
    let wanted = FactorRequirement { operators: body.operators, owners: body.owners };
    let done =
        log.propose(operator.caller.actor(), SecurityCommand::Require(wanted).into()).await?;
    Ok((done, axum::Json(body)))
}

/// Remove the second factors of a person who has lost them
///
/// Ends their logins and warns them. Make sure first that it is really they who ask.
#[utoipa::path(post, path = "/accounts/{id}/reset-second-factor", tag = "admin",
    params(("id" = String, Path, description = "Account id, acc_..")),
    request_body = shape::FactorResetRequest,
    responses((status = 204, description = "The person has no second factor")))]
pub(crate) async fn reset_factors(
    operator: Operator<FullAccess>,
    desk: LoginContext,
    Path(id): Path<String>,
    Json(body): Json<shape::FactorResetRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = desk.reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let account = desk.reads.newest().await?.view.account(account_id)?;
    let account = account.ok_or(Rejection::AccountUnknown)?;
    let home = account.home.as_ref().filter(|home| !home.linked && !home.ended);
    let listed = home.and_then(|home| desk.parts.cities.as_ref()?.get(home.city()));
    if account.has_second_factor() && listed.is_some() {
        let how = "the person's home city has their second factor: ask an operator there";
        return Err(ApiError::because(Code::Forbidden, how));
    }
    let wish = SecurityCommand::ResetFactors(ResetFactors { account_id, reason: body.reason });
    let done = desk.log.propose(operator.caller.actor(), wish.into()).await?;
    if done.changed {
        warn(&desk, &account, LoginChange::SecondFactor)?;
    }
    Ok((StatusCode::NO_CONTENT, done, ()))
}

/// Return an account that was set aside to its person
///
/// An account is set aside when the first code for its contact is used without its password. Make
/// sure that the caller is its person, and enter their contact. They then log in with a code.
///
/// The contact must be free, or belong to the account that took this one's place. That one is set
/// aside in turn, unless it has an open order, a debt, a ban, a role or a second factor. An account
/// with a role needs the role `operator`. You need a login of the last 15 minutes.
#[utoipa::path(post, path = "/accounts/{id}/return", tag = "admin",
    params(("id" = String, Path, description = "Account id, acc_..")),
    request_body = shape::ReturnAccountRequest,
    responses((status = 204, description = "The account has the contact")))]
pub(crate) async fn return_account(
    operator: Operator<Writes>,
    desk: LoginContext,
    Path(id): Path<String>,
    Json(body): Json<shape::ReturnAccountRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = params::id(&id, Code::AccountUnknown)?;
    let account = desk.reads.newest().await?.view.account(account_id)?;
    account.filter(|it| it.is_anybody()).ok_or(Rejection::AccountUnknown)?;
    let typed = desk.contacts.read(&body.contact);
    let typed =
        typed.map_err(|why| ApiError::field(Code::FieldInvalid, "/contact", why.to_string()))?;
    let login = desk.login_of(&typed).await?;
    let contact = OwnContact { login, contact: desk.vault.seal(account_id, &typed.text)? };
    let command =
        SecurityCommand::Return(ReturnAccount { account_id, contact, reason: body.reason });
    let done = desk.log.propose(operator.caller.actor(), command.into()).await?;
    Ok((StatusCode::NO_CONTENT, done, ()))
}

/// Stores a genuine password of `fdnode recover` at its first use, and returns the account.
///
/// # Errors
/// `credentials_wrong` if it has expired; `account_unknown`.
pub(crate) async fn recover(
    desk: &LoginContext,
    account: Option<Arc<Account>>,
    password: &str,
    made_at: Timestamp,
) -> ApiResult<Option<Arc<Account>>> {
    let how = "no account has this contact: run `fdnode recover` with the one that it has now";
    let account = account.ok_or_else(|| ApiError::because(Code::AccountUnknown, how))?;
    if account.recovered_at >= Some(made_at) {
        return Ok(Some(account));
    }
    let password = desk.parts.passwords.hash(password.to_owned()).await?;
    let from = desk.network_at(account.login)?;
    let wish = RecoverAccount { account_id: account.id, password, made_at, from };
    let decided = desk.log.decide(Actor::System, SecurityCommand::Recover(wish).into()).await?;
    let how = "this password has expired: run `fdnode recover` again";
    let done = decided.map_err(|_| ApiError::because(Code::CredentialsWrong, how))?;
    if done.changed {
        warn(desk, &account, LoginChange::Recovered)?;
    }
    Ok(desk.reads.after_write(done.index).await?.view.account(account.id)?)
}
