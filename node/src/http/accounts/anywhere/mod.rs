//! Lets people log in through any city (docs/concepts/one-login.md).
//!
//! A request for another city's person is carried out by their home, as if it had arrived there.
//! If it named this city, the home's tokens are then exchanged for local ones.

mod attempt;
mod home;
mod routing;
mod search;

pub(crate) use attempt::{LoginAttempt, LoginOutcome, LoginReply, LoginRole};
pub(crate) use home::routes;

use super::login::LoginContext;
use crate::http::cities::visits;
use crate::http::request::auth::visitor::home_unreachable;
use crate::http::request::closed::require_open;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::WriteResult;
use api::accounts::{PasswordRequest, Tokens};
use api::codes::Code;
use domain::account::Account;
use domain::ids::AccountId;
use futures_util::future::BoxFuture;
use home::PasswordQuestion;
use node_outbound::cities::CallError;
use routing::RoutedLogin;
use std::time::Duration;

/// Longest wait for a home that checks a password or code.
const HOME_WITHIN: Duration = Duration::from_secs(4);

/// Carries out a request in the city that it belongs to.
pub(super) fn answer(
    desk: &LoginContext,
    attempt: LoginAttempt,
) -> BoxFuture<'_, ApiResult<LoginOutcome>> {
    Box::pin(async move {
        let Some(cities) = &desk.parts.cities else { return attempt.run_here(desk).await };
        if desk.is_forwarded {
            cities.expect_first_list().await;
        }
        // A city that is being founded lacks its founder, and must not look for them elsewhere.
        // A closed city may be a copy, which must not make a home send a code or a warning.
        let sends_nothing = matches!(attempt, LoginAttempt::Password(..));
        let may_ask = desk.reads.here().city()?.is_some_and(|it| sends_nothing || !it.is_closed());
        if !may_ask || cities.is_alone() {
            return attempt.run_here(desk).await;
        }
        RoutedLogin::answer(desk, cities, attempt).await
    })
}

/// Returns the account at home that has a visitor's password. `None` if it belongs in this city.
pub(super) fn password_home(desk: &LoginContext, account: &Account) -> Option<AccountId> {
    let home = account.home.as_ref().filter(|_| account.password.is_empty())?;
    desk.parts.cities.as_ref()?.get(home.city()).map(|_| home.account_id)
}

/// Changes a visitor's password at home, which ends all their logins, and returns new local tokens.
///
/// # Errors
/// `credentials_wrong` and `rate_limited` as at home; `home_unreachable`.
pub(super) async fn change_password(
    desk: &LoginContext,
    account_id: AccountId,
    passwords: PasswordRequest,
) -> ApiResult<(Tokens, WriteResult)> {
    let cities = desk.parts.cities.as_ref().ok_or_else(home_unreachable)?;
    require_open(&desk.reads.here())?;
    let question = PasswordQuestion { account_id, passwords, client: desk.client() };
    let changed = cities.call(account_id.city(), "change-password", &question, HOME_WITHIN).await;
    let at_home: Tokens = changed.map_err(refusal)?;
    let visit = Box::pin(visits::log_in(&desk.parts, desk, &at_home.access_token)).await;
    let how = "the password is changed: log in with the new one";
    let (_, tokens, done) = visit.map_err(|_| ApiError::because(Code::TokenExpired, how))?;
    Ok((tokens, done))
}

/// Converts the failure of a call to the answer for the person.
fn refusal(error: CallError) -> ApiError {
    match error {
        CallError::Refused(problem) => (*problem).into(),
        CallError::Unlisted | CallError::Alone | CallError::Silent => home_unreachable(),
    }
}
