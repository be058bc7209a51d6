//! The link that `fdnode serve` prints, with which the first operator chooses a login.
//!
//! Its secret is derived from the city's key and is stored nowhere. It counts only while the
//! founder's account is unclaimed, which the state machine checks again.

use super::anywhere::{LoginOutcome, LoginReply};
use super::login::LoginContext;
use crate::http::request::body::{Json, idempotency_key};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::titles::name;
use api::accounts as shape;
use api::codes::Code;
use axum::http::HeaderMap;
use data_encoding::HEXLOWER;
use domain::account::Account;
use domain::account::security::{OwnContact, SecurityCommand, SetFirstOperator};
use domain::ids::AccountId;
use domain::{Actor, Unreadable, View};
use node_people::vault::Vault;
use std::sync::Arc;

fn unclaimed_founder(view: &impl View) -> Result<Option<Arc<Account>>, Unreadable> {
    let Some(city) = view.city()? else { return Ok(None) };
    Ok(view.account(city.founder)?.filter(|founder| founder.is_unclaimed()))
}

/// Returns the founder's id and the link's secret. `None` if the city has its operator.
pub(crate) fn first_link(
    view: &impl View,
    vault: &Vault,
) -> Result<Option<(AccountId, String)>, Unreadable> {
    let Some(founder) = unclaimed_founder(view)? else { return Ok(None) };
    Ok(Some((founder.id, link_secret(view, vault, &founder)?)))
}

fn link_secret(view: &impl View, vault: &Vault, founder: &Account) -> Result<String, Unreadable> {
    // A restore to a time before the link was used must not revive it.
    let restored_at = view.city()?.and_then(|it| it.restored.as_ref()?.at);
    let since = restored_at.unwrap_or(founder.created_at);
    let secret = vault.sign("first operator", &since.0.to_string());
    Ok(HEXLOWER.encode(&secret.0[..16]))
}

fn unreadable(error: Unreadable) -> ApiError {
    ApiError::internal("reading the founder", &error)
}

/// Ask whether the city still waits for its first operator
#[utoipa::path(get, path = "/first-operator", tag = "accounts", security(()),
    responses((status = 200, body = shape::FirstOperatorState, description = "State of the link")))]
pub(super) async fn show_first_operator(
    reads: Reads,
) -> ApiResult<axum::Json<shape::FirstOperatorState>> {
    let founder = unclaimed_founder(&reads.newest().await?.view).map_err(unreadable)?;
    Ok(axum::Json(shape::FirstOperatorState { awaited: founder.is_some() }))
}

/// Become the first operator
///
/// Needs the secret of the link that `fdnode serve` prints, which works once. A refused request
/// does not use it up. If the answer is lost, repeat the request with its Idempotency-Key, or log
/// in with the chosen password.
#[utoipa::path(post, path = "/first-operator", tag = "accounts", security(()),
    params(("Idempotency-Key" = Option<String>, Header,
        description = "Any unique text; a retry with it logs the same operator in")),
    request_body = shape::FirstOperatorRequest,
    responses((status = 200, body = shape::LoginAnswer, description = "Logged in")))]
pub(super) async fn set_first_operator(
    desk: LoginContext,
    headers: HeaderMap,
    Json(body): Json<shape::FirstOperatorRequest>,
) -> ApiResult<LoginOutcome> {
    let may_repeat = idempotency_key(&headers)?.is_some();
    let account = match Box::pin(claim(&desk, body.clone())).await {
        Err(used) if may_repeat && used.is(Code::CodeWrong) => {
            Box::pin(claimed_before(&desk, body)).await?.ok_or(used)?
        }
        other => other?,
    };
    let (tokens, done) = desk.open(&account).await?;
    Ok(LoginReply::Customer(desk.login_answer(account.id, tokens)?).after(done))
}

/// Returns the founder if the request has the used link, and their login and password. The password
/// is checked and counted as in any login.
async fn claimed_before(
    desk: &LoginContext,
    body: shape::FirstOperatorRequest,
) -> ApiResult<Option<Arc<Account>>> {
    let shape::FirstOperatorRequest { secret, login, password, .. } = body;
    let (view, vault) = (desk.reads.newest().await?.view, &desk.vault);
    let founder_id = view.city()?.map(|it| it.founder);
    let Some(founder) = desk.holder(&login)?.filter(|it| Some(it.id) == founder_id) else {
        return Ok(None);
    };
    let link = link_secret(&view, vault, &founder).map_err(unreadable)?;
    if vault.digest(link.as_bytes()) != vault.digest(secret.trim().as_bytes()) {
        return Ok(None);
    }
    match desk.check(shape::LoginRequest { login, password }).await {
        Err(wrong) if wrong.is(Code::CredentialsWrong) => Ok(None),
        other => other.map(Some),
    }
}

/// Gives the founder's account the login of the request.
async fn claim(desk: &LoginContext, body: shape::FirstOperatorRequest) -> ApiResult<Arc<Account>> {
    let vault = &desk.vault;
    let link = first_link(&desk.reads.newest().await?.view, vault).map_err(unreadable)?;
    // Compares keyed hashes, so that the time of the comparison tells nothing.
    let given = vault.digest(body.secret.trim().as_bytes());
    let Some((account_id, _)) = link.filter(|it| vault.digest(it.1.as_bytes()) == given) else {
        let how = "this link is used or incomplete: log in, or copy it again from `fdnode serve`";
        return Err(ApiError::because(Code::CodeWrong, how));
    };
    let typed = desk.contacts.read(&body.login);
    let typed =
        typed.map_err(|why| ApiError::field(Code::FieldInvalid, "/login", why.to_string()))?;
    name("/name", &body.name)?;
    super::password("/password", &body.password)?;
    let login = desk.login_of(&typed).await?;
    let wish = SecurityCommand::SetFirstOperator(SetFirstOperator {
        account_id,
        contact: OwnContact { login, contact: vault.seal_for_city(account_id, &typed.text)? },
        name: vault.seal_for_city(account_id, body.name.trim())?,
        password: desk.parts.passwords.hash(body.password).await?,
    });
    let done = desk.log.propose(Actor::System, wish.into()).await?;
    let account = desk.reads.after_write(done.index).await?.view.account(account_id)?;
    account.ok_or_else(|| ApiError::new(Code::AccountUnknown))
}
