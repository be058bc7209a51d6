//! Answers the calls about logins that other cities make to a person's home.

use super::attempt::{LoginAttempt, LoginOutcome};
use crate::http::AppState;
use crate::http::accounts::login::{LoginClient, LoginContext, hashed};
use crate::http::accounts::password;
use crate::http::accounts::refresh_tokens::RefreshToken;
use crate::http::cities::FromCity;
use crate::http::request::error::{ApiError, ApiResult};
use api::accounts::{PasswordRequest, Tokens};
use api::codes::Code;
use axum::routing::post;
use axum::{Json, Router};
use domain::ids::AccountId;
use domain::{Actor, Rejection};
use serde::{Deserialize, Serialize};

/// The call `find-home`: asks whether a city is the home of a contact.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct HomeQuestion {
    /// Spellings to try, in this order. A national number is read as one of the called city.
    pub spellings: [Option<String>; 2],
}

/// Answer to `find-home`.
#[derive(Serialize, Deserialize)]
pub(super) struct HomeAnswer {
    /// Whether one of the spellings is a valid contact in the called city.
    pub is_valid: bool,
    /// `None` if the city is not the home.
    pub resident: Option<ResidentContact>,
}

/// A contact that has its home in the called city.
#[derive(Serialize, Deserialize)]
pub(super) struct ResidentContact {
    /// The spelling by which it was found.
    pub spelling: String,
    /// The person's first contact in normalised form, by which visited cities know them.
    pub contact: String,
}

/// The call `login`: lets the home carry out a request.
#[derive(Serialize, Deserialize)]
pub(super) struct LoginQuestion {
    pub attempt: LoginAttempt,
    pub client: LoginClient,
}

/// The call `change-password`. Its answer has the tokens of a new session at home.
#[derive(Serialize, Deserialize)]
pub(super) struct PasswordQuestion {
    pub account_id: AccountId,
    pub passwords: PasswordRequest,
    pub client: LoginClient,
}

/// Routes with their whole paths.
pub(crate) fn routes() -> Router<AppState> {
    Router::new()
        .route("/v1/between-cities/find-home", post(find_home))
        .route("/v1/between-cities/login", post(log_in))
        .route("/v1/between-cities/change-password", post(change_password))
}

async fn find_home(
    desk: LoginContext,
    FromCity { body, .. }: FromCity<HomeQuestion>,
) -> ApiResult<Json<HomeAnswer>> {
    // The person may have signed up at another node a moment ago.
    desk.reads.newest().await?;
    let mut is_valid = false;
    for spelling in body.spellings.into_iter().flatten() {
        let Ok(contact) = desk.contacts.login(&spelling) else { continue };
        is_valid = true;
        if let Some(account) = desk.holder(&spelling)?.filter(|it| it.is_resident()) {
            let first = account
                .second_contact
                .as_ref()
                .and_then(|_| desk.vault.open(account.id, &account.contact));
            let resident =
                Some(ResidentContact { spelling, contact: first.unwrap_or(contact.text) });
            return Ok(Json(HomeAnswer { is_valid, resident }));
        }
    }
    Ok(Json(HomeAnswer { is_valid, resident: None }))
}

async fn log_in(
    desk: LoginContext,
    FromCity { body, .. }: FromCity<LoginQuestion>,
) -> ApiResult<Json<LoginOutcome>> {
    let (desk, attempt) = (desk.for_client(body.client), body.attempt);
    if desk.holder(attempt.login())?.is_none() {
        desk.reads.newest().await?;
    }
    // No other city can create an account here, or use one of a visitor.
    if !desk.holder(attempt.login())?.is_some_and(|account| account.is_resident()) {
        return Err(ApiError::new(Code::AccountUnknown));
    }
    attempt.run_here(&desk).await.map(Json)
}

async fn change_password(
    desk: LoginContext,
    FromCity { city, body }: FromCity<PasswordQuestion>,
) -> ApiResult<Json<Tokens>> {
    let PasswordQuestion { account_id, passwords, client } = body;
    let desk = desk.for_client(client);
    password("/new", &passwords.new)?;
    let account = desk.reads.newest().await?.view.account(account_id)?;
    let account = account.filter(|it| it.is_anybody() && it.visited.contains(&city));
    let account = account.ok_or(Rejection::SessionEnded)?;
    desk.confirm(&account, passwords.old).await?;
    // The visitor may have no session here, after a login by a code of the visited city.
    let (tokens, _) = desk.open(&account).await?;
    let token = RefreshToken::parse(&tokens.refresh_token).ok_or(Rejection::SessionEnded)?;
    let session_id = token.session_id;
    let actor = Actor::Account { account_id, session_id: Some(session_id), epoch: account.epoch };
    let before = hashed(account.password.as_bytes());
    Ok(Json(desk.change_password(&account, (actor, session_id), before, passwords.new).await?.0))
}
