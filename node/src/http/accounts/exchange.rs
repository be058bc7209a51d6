//! Gives people of other cities tokens of this one, and links their accounts.

use super::login::{LoginContext, hashed};
use crate::http::AppState;
use crate::http::cities::visits::{issue_tokens, log_in};
use crate::http::request::auth::bearer;
use crate::http::request::auth::visitor::{Admission, Arrival};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::WriteResult;
use api::accounts::Tokens;
use api::codes::Code;
use api::visits::{self as shape, ACCESS_TOKEN_TYPE, EXCHANGE_GRANT, JWT_TYPE};
use axum::Form;
use axum::extract::{FromRequest, Request, State};
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use domain::account::Account;
use domain::account::visit::{LinkProof, Placement};
use node_process::clock;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Exchange the access token of another city for tokens of this one
///
/// Follows RFC 8693, and also takes its parameters as JSON. Name the city with `Fd-City`. The new
/// tokens can be refreshed while the person's home city is down, and end with the login there.
/// Repeating the request leaves the earlier tokens valid. `link_needed` means that an account of
/// this city has the same contact: see `POST /v1/me/link`.
#[utoipa::path(post, path = "/token/exchange", tag = "accounts", security(()),
    request_body(content((shape::ExchangeRequest = "application/json"),
        (shape::ExchangeRequest = "application/x-www-form-urlencoded"))),
    responses((status = 200, body = shape::ExchangeAnswer, description = "Logged in")))]
pub(super) async fn exchange_token(
    State(parts): State<AppState>,
    desk: LoginContext,
    request: Request,
) -> ApiResult<Response> {
    let body = read_exchange(request).await?;
    let (types, number) = ([ACCESS_TOKEN_TYPE, JWT_TYPE], parts.number.to_string());
    one_of("/grant_type", body.grant_type.as_deref(), &[EXCHANGE_GRANT])?;
    one_of("/subject_token_type", body.subject_token_type.as_deref(), &types)?;
    one_of("/requested_token_type", body.requested_token_type.as_deref(), &types)?;
    if body.audience.is_some_and(|city| city != number && city != parts.facts.slug) {
        let how = format!("this is {}: name the city with Fd-City too", parts.facts.slug);
        return Err(ApiError::field(Code::FieldInvalid, "/audience", how));
    }
    if parts.cities.is_none() {
        return Err(ApiError::because(Code::TokenInvalid, "this city runs alone: log in to it"));
    }
    Ok(answer(log_in(&parts, &desk, body.subject_token.trim()).await?))
}

/// Reads JSON or a form. OAuth requires that unknown and empty parameters of a form are ignored.
async fn read_exchange(request: Request) -> ApiResult<shape::ExchangeRequest> {
    let kind = request.headers().get(header::CONTENT_TYPE);
    if !kind.is_some_and(|kind| kind.as_bytes().starts_with(b"application/x-www-form-urlencoded")) {
        return Ok(Json::from_request(request, &()).await?.0);
    }
    let form = Form::<BTreeMap<String, String>>::from_request(request, &()).await;
    let Form(mut form) =
        form.map_err(|_| ApiError::because(Code::BodyMalformed, "the form cannot be read"))?;
    let mut take = |name: &str| form.remove(name).filter(|value| !value.is_empty());
    if take("actor_token").is_some() {
        let why = "nobody can act for another person: leave it out";
        return Err(ApiError::field(Code::FieldUnknown, "/actor_token", why));
    }
    let missing = || ApiError::field(Code::FieldInvalid, "/subject_token", "is missing");
    Ok(shape::ExchangeRequest {
        subject_token: take("subject_token").ok_or_else(missing)?,
        grant_type: take("grant_type"),
        subject_token_type: take("subject_token_type"),
        requested_token_type: take("requested_token_type"),
        audience: take("audience"),
    })
}

fn one_of(pointer: &str, sent: Option<&str>, allowed: &[&str]) -> ApiResult<()> {
    if sent.is_none_or(|sent| allowed.contains(&sent)) {
        return Ok(());
    }
    Err(ApiError::field(Code::FieldInvalid, pointer, format!("must be {}", allowed.join(" or "))))
}

/// Link my account in this city to my login from another city
///
/// Needed once, after `link_needed`. Send the other city's access token as the bearer, and the
/// password of the account here or a code from `POST /v1/otp` with purpose `log_in`. Wrong ones
/// count as in a login. The account keeps its id, orders and roles. If a code confirms its contact
/// for the first time, its password and saved items are removed, because somebody else may have
/// signed up with it.
#[utoipa::path(post, path = "/me/link", tag = "accounts",
    request_body(content = shape::LinkRequest,
        example = json!({"password": "correct horse battery"})),
    responses((status = 200, body = shape::ExchangeAnswer, description = "Linked and logged in")))]
pub(super) async fn link_account(
    State(parts): State<AppState>,
    desk: LoginContext,
    headers: HeaderMap,
    body: ApiResult<Json<shape::LinkRequest>>,
) -> ApiResult<Response> {
    let token = bearer(&headers)?;
    let admission =
        Admission::new(&parts, &desk.log, desk.device_name()).with_factor(desk.factor.clone());
    let is_local = parts.tokens.check(clock::now(), token).is_ok();
    if is_local {
        admission.person(token).await?;
    } else {
        admission.verify(token).await?;
    }
    let Json(body) = body?;
    if body.password.is_some() == body.code.is_some() {
        return Err(ApiError::field(Code::FieldInvalid, "/password", "send password or code"));
    }
    if is_local {
        let how = "send the token of your home city, and name the other city with Fd-City";
        return Err(ApiError::field(Code::ParamInvalid, "Authorization", how));
    }
    let claims = match admission.arrive(token).await? {
        Arrival::Known(claims) => claims,
        Arrival::New(mut candidate) => {
            if let Placement::ProofNeeded(holder) = admission.placement(&candidate.command)? {
                candidate.command.from = desk.network_at(holder.login)?;
                candidate.command.proof = Some(proof(&desk, &holder, body).await?);
            }
            admission.admit(*candidate).await?
        }
    };
    Ok(answer(issue_tokens(&desk, admission.standing(claims)?).await?))
}

/// Checks a password, or hashes a code for the state machine to check.
async fn proof(
    desk: &LoginContext,
    holder: &Account,
    body: shape::LinkRequest,
) -> ApiResult<LinkProof> {
    let Some(password) = body.password else {
        desk.limits.login(desk.origin, &holder.login)?;
        let digits = body.code.unwrap_or_default().replace([' ', '-'], "");
        return Ok(LinkProof::Code(desk.vault.code_digest(holder.login, &digits)));
    };
    if holder.password.is_empty() {
        let how = "the account here has no password: request a code with POST /v1/otp";
        return Err(ApiError::because(Code::CredentialsWrong, how));
    }
    desk.confirm(holder, password).await?;
    Ok(LinkProof::Password(hashed(holder.password.as_bytes())))
}

fn answer((account, tokens, done): (Arc<Account>, Tokens, WriteResult)) -> Response {
    let answer = shape::ExchangeAnswer {
        account_id: account.id,
        tokens,
        issued_token_type: ACCESS_TOKEN_TYPE.to_owned(),
        token_type: "Bearer".to_owned(),
        home_city: account.home_city(),
    };
    ([(header::CACHE_CONTROL, "no-store")], done, axum::Json(answer)).into_response()
}
