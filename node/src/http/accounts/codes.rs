//! One-time codes, which prove that a contact belongs to somebody. The node that draws a code sends
//! it and does not store it. The log holds only a keyed hash.

use super::anywhere::{self, LoginAttempt, LoginOutcome, LoginReply};
use super::login::LoginContext;
use super::{NewAccount, password};
use crate::http::cities::visits::release_contact;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::messages::send_now;
use crate::http::request::titles::name;
use crate::http::request::writing::WriteResult;
use api::accounts as shape;
use api::codes::Code;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::account::{
    self, Account, AttemptCommand, CodeAction, CodePurpose, SendCode, UnverifiedLimit,
};
use domain::ids::NoticeId;
use domain::limits::CODE_MS;
use domain::notice::Channel;
use domain::sealed::{Digest, Sealed};
use domain::time::Timestamp;
use domain::{Actor, Command, Level};
use node_outbound::notices::{OutgoingMessage, Wording, code_text};
use node_people::contacts::NoContact;
use node_process::clock;
use storage::CityView;

/// Number of different codes with six digits.
const CODES: u64 = 1_000_000;

/// Send a one-time code by SMS or e-mail, to log in, sign up or reset a password
///
/// Sends six digits to the phone number or e-mail address. A code is valid for five minutes, five
/// attempts and one purpose. The answer does not reveal whether an account exists.
#[utoipa::path(post, path = "/otp", tag = "accounts", request_body = shape::CodeRequest,
    security(()),
    responses((status = 202, description = "Sent, if the contact can be used for this purpose")))]
pub(super) async fn ask(
    desk: LoginContext,
    Json(body): Json<shape::CodeRequest>,
) -> ApiResult<LoginOutcome> {
    anywhere::answer(&desk, LoginAttempt::AskCode(body)).await
}

pub(super) async fn ask_here(
    desk: &LoginContext,
    body: shape::CodeRequest,
) -> ApiResult<LoginOutcome> {
    let (to, login) = contact(desk, &body.login).await?;
    desk.limits.login(desk.origin, &login)?;
    let digits = draw(desk)?;
    let code = desk.vault.code_digest(login, &digits);
    let done = store(desk, login, body.purpose, code, true).await?;
    if is_stored(desk, done, login, code).await? {
        let account = desk.reads.here().account_by_login(login)?;
        if let Some(digits) = told(body.purpose, account.as_deref(), &digits) {
            send(desk, to, account.as_deref(), digits)?;
        }
    }
    Ok(LoginReply::CodeSent.after(done))
}

/// Draws the digits of a code.
pub(super) fn draw(desk: &LoginContext) -> ApiResult<String> {
    // Takes 64 random bits, so that the remainder is almost uniform: no code is likelier than
    // another by more than one in 2^44.
    Ok(format!("{:06}", u64::from_be_bytes(desk.vault.random()?) % CODES))
}

/// Stores the hash of a code. With `is_counted`, the limit for unverified contacts applies.
pub(super) async fn store(
    desk: &LoginContext,
    login: Digest,
    purpose: CodePurpose,
    code: Digest,
    is_counted: bool,
) -> ApiResult<WriteResult> {
    let from = desk.network_at(login)?;
    // Cities below level 2 do not tell networks apart, and have no limit for unverified contacts.
    let most = from.and(desk.limits.codes_to_strangers(desk.origin)).filter(|_| is_counted);
    let to_strangers = most.map(|most| UnverifiedLimit { most, network: desk.network() });
    let level = Level::of(&desk.reads.here()).unwrap_or(Level::ONE);
    let request = desk.keyed("code request", &[&[purpose as u8]]).filter(|_| level >= Level::FIVE);
    let wish = SendCode { login, purpose, code, from, to_strangers, request };
    let command = Command::Attempt(Box::new(AttemptCommand::SendCode(wish)));
    desk.log.propose(Actor::Anyone, command).await
}

/// Returns whether the write has kept the code. A repeat has not, nor one above the limit for
/// unverified contacts.
pub(super) async fn is_stored(
    desk: &LoginContext,
    done: WriteResult,
    login: Digest,
    code: Digest,
) -> ApiResult<bool> {
    let view = desk.reads.after_write(done.index).await?.view;
    let is_stored = account::is_to_be_sent(&view, (login, desk.network_at(login)?), code)
        .map_err(|error| ApiError::internal("reading a code", &error))?;
    if !is_stored && done.changed {
        tracing::warn!(
            "a one-time code was not sent: the limit in limits.codes_to_strangers is reached"
        );
    }
    Ok(is_stored)
}

/// Chooses the language of the account, or else of the request, or else of the city.
pub(super) fn language_of(desk: &LoginContext, account: Option<&Account>) -> ApiResult<Wording> {
    let own = account.and_then(|account| account.locale.as_deref());
    let tags = own.into_iter().chain(desk.languages.split([',', ';', ' ']));
    Ok(Wording::choose(&desk.reads.here(), &desk.parts.facts, tags)?)
}

/// Returns the channel that reaches a normalized contact.
pub(crate) fn channel_of(contact: &str) -> Channel {
    if contact.contains('@') { Channel::Email } else { Channel::Sms }
}

/// Explains why no code can reach a normalised contact. `None` if one can.
pub(super) fn why_unreachable(desk: &LoginContext, to: &str) -> Option<String> {
    let (providers, channel) = (desk.parts.providers(), channel_of(to));
    if !providers.offered().contains(&channel) {
        return Some(format!("this city sends no {}", channel.name()));
    }
    let is_refused = providers.of_contact(channel, to).is_err();
    is_refused.then(|| "this city sends no SMS to this country".to_owned())
}

/// Chooses the message for a person who requested a one-time code. `Some(Some(digits))` contains
/// the code, `Some(None)` says that the account already exists, and `None` sends nothing.
fn told<'a>(
    purpose: CodePurpose,
    account: Option<&Account>,
    digits: &'a str,
) -> Option<Option<&'a str>> {
    match (purpose, account) {
        (CodePurpose::SignUp, None) | (CodePurpose::LogIn | CodePurpose::Reset, Some(_)) => {
            Some(Some(digits))
        }
        (CodePurpose::SignUp, Some(_)) => Some(None),
        (CodePurpose::LogIn | CodePurpose::Reset, None) => None,
    }
}

/// Sends the message in the background, so that the request takes equally long whether an account
/// exists or not. If sending fails, the person asks for another code.
pub(super) fn send(
    desk: &LoginContext,
    to: String,
    account: Option<&Account>,
    digits: Option<&str>,
) -> ApiResult<()> {
    if desk.is_muted {
        return Ok(());
    }
    let (parts, log, language) =
        (desk.parts.clone(), desk.log.clone(), &language_of(desk, account)?);
    let key = NoticeId::derive(desk.parts.number, &[&desk.vault.random::<16>()?]);
    let to = (channel_of(&to), to);
    let letter = OutgoingMessage::new(key, to, code_text(language, digits), language, CODE_MS);
    let letter = letter.signed(desk.reads.here().company()?.as_deref());
    tokio::spawn(async move {
        if let Err(error) = Box::pin(send_now(&parts, &log, &letter, None)).await {
            tracing::warn!(%error, ?letter, "a one-time code could not be sent");
        }
    });
    Ok(())
}

/// Log in or sign up with a one-time code
///
/// A code for `sign_up` creates an account without a password.
///
/// The first code of an unconfirmed contact opens a new, empty account, since somebody else may
/// have signed up with it. Only support can return the earlier one. To confirm the contact of an
/// account, use `POST /v1/login/otp/verify`, which asks for its password.
///
/// With an access token of that account, or for an operator, the account stays. It then loses its
/// password, other logins, bank accounts, saved data, API keys, webhooks and appointed staff.
#[utoipa::path(post, path = "/otp/verify", tag = "accounts", request_body = shape::VerifyRequest,
    security(()),
    responses((status = 200, body = shape::LoginAnswer, description = "Logged in")))]
pub(super) async fn verify(
    desk: LoginContext,
    Json(body): Json<shape::VerifyRequest>,
) -> ApiResult<LoginOutcome> {
    anywhere::answer(&desk, LoginAttempt::UseCode(body)).await
}

pub(super) async fn verify_here(
    desk: &LoginContext,
    body: shape::VerifyRequest,
) -> ApiResult<LoginOutcome> {
    let (to, login) = contact(desk, &body.login).await?;
    if let Some((account_id, tokens, done)) = desk.repeated_code(login, &body.code, None)? {
        return Ok(LoginReply::Customer(desk.login_answer(account_id, tokens)?).after(done));
    }
    let (wish, device) = match body.purpose {
        CodePurpose::LogIn => {
            let called = body.name.as_deref().unwrap_or_default();
            body.name.iter().try_for_each(|called| name("/name", called))?;
            release_contact(desk, &to, login, CodePurpose::LogIn, &body.code, called).await?;
            let account = desk.reads.current().await?.view.account_by_login(login)?;
            let device = account.map(|account| desk.device(account.id));
            (CodeAction::LogIn, device.unwrap_or_default())
        }
        CodePurpose::SignUp => {
            let called = body.name.unwrap_or_default();
            newcomer(desk, Newcomer { to, login, called, locale: body.locale }, &body.code).await?
        }
        CodePurpose::Reset => {
            let how = "must be log_in or sign_up; set a new password with POST /v1/password/reset";
            return Err(ApiError::field(Code::FieldInvalid, "/purpose", how));
        }
    };
    let (account_id, tokens, done) = desk.use_code(login, &body.code, wish, device).await?;
    desk.recover_contact(account_id, &body.login).await;
    Ok(LoginReply::Customer(desk.login_answer(account_id, tokens)?).after(done))
}

/// Sign up as a guest, with a one-time code instead of a password
///
/// Request a code with `POST /v1/otp` and purpose `sign_up` first. Does the same as `POST
/// /v1/otp/verify` with that purpose. Guests have no password: they log in with a code for
/// `log_in`, and can set a password with a code for `reset`.
#[utoipa::path(post, path = "/guest", tag = "accounts", request_body = shape::GuestRequest,
    security(()),
    responses((status = 201, body = shape::SignupAnswer, description = "Signed up and logged in")))]
pub(super) async fn guest(
    desk: LoginContext,
    Json(body): Json<shape::GuestRequest>,
) -> ApiResult<impl IntoResponse> {
    let phone = desk.contacts.phone(&body.phone);
    let phone =
        phone.map_err(|why| ApiError::field(Code::FieldInvalid, "/phone", why.to_string()))?;
    let login = desk.login_of(&phone).await?;
    let wanted = Newcomer { to: phone.text, login, called: body.name, locale: body.locale };
    let (account_id, tokens, done) =
        if let Some(found) = desk.repeated_code(login, &body.code, None)? {
            found
        } else {
            let (wish, device) = newcomer(&desk, wanted, &body.code).await?;
            desk.use_code(login, &body.code, wish, device).await?
        };
    Ok((StatusCode::CREATED, done, axum::Json(shape::SignupAnswer { account_id, tokens })))
}

/// A person who signs up without a password.
pub(super) struct Newcomer {
    pub to: String,
    pub login: Digest,
    pub called: String,
    pub locale: Option<String>,
}

/// Builds the signup command and the encrypted device of a new person.
pub(super) async fn newcomer(
    desk: &LoginContext,
    newcomer: Newcomer,
    digits: &str,
) -> ApiResult<(CodeAction, Sealed)> {
    let Newcomer { to, login, called, locale } = newcomer;
    name("/name", &called)?;
    if !is_awaited(desk, login, CodePurpose::SignUp, digits).await? {
        // A wrong code is rejected here, before a majority of the nodes stores a new encryption
        // key.
        let wish = CodeAction::SignUp(Box::new(desk.guess(login)));
        desk.use_code(login, digits, wish, Sealed::default()).await?;
        return Err(ApiError::new(Code::CodeWrong));
    }
    let request = desk.vault.digest(to.as_bytes());
    let password = String::new();
    let joining = NewAccount { contact: to, login, name: called, password, locale, request };
    let (wish, device) = desk.joining(joining).await?;
    Ok((CodeAction::SignUp(Box::new(wish)), device))
}

/// Reset a password with a one-time code
///
/// Ends all other logins and logs in. If this is the first code of the account, it opens a new one
/// or clears it, as `POST /v1/otp/verify` does.
#[utoipa::path(post, path = "/password/reset", tag = "accounts", security(()),
    request_body = shape::ResetRequest,
    responses((status = 200, body = shape::LoginAnswer,
        description = "Password changed, logged in")))]
pub(super) async fn reset(
    desk: LoginContext,
    Json(body): Json<shape::ResetRequest>,
) -> ApiResult<LoginOutcome> {
    anywhere::answer(&desk, LoginAttempt::Reset(body)).await
}

pub(super) async fn reset_here(
    desk: &LoginContext,
    body: shape::ResetRequest,
) -> ApiResult<LoginOutcome> {
    let (to, login) = contact(desk, &body.login).await?;
    password("/password", &body.password)?;
    release_contact(desk, &to, login, CodePurpose::Reset, &body.code, "").await?;
    let account = desk.reads.current().await?.view.account_by_login(login)?;
    let device = account.map(|account| desk.device(account.id)).unwrap_or_default();
    let wish = CodeAction::Reset(desk.parts.passwords.hash(body.password).await?);
    let (account_id, tokens, done) = desk.use_code(login, &body.code, wish, device).await?;
    desk.recover_contact(account_id, &body.login).await;
    Ok(LoginReply::Customer(desk.login_answer(account_id, tokens)?).after(done))
}

/// Returns whether this one-time code is valid according to this replica. The state machine
/// makes the final decision.
pub(super) async fn is_awaited(
    desk: &LoginContext,
    login: Digest,
    purpose: CodePurpose,
    digits: &str,
) -> ApiResult<bool> {
    let view = desk.reads.current().await?.view;
    let (login, code) = ((login, desk.network_at(login)?), desk.vault.code_digest(login, digits));
    account::is_awaited(&view, login, purpose, code, clock::now())
        .map_err(|error| ApiError::internal("reading a code", &error))
}

/// Normalizes a contact and returns it with the digest by which accounts are found.
pub(super) async fn contact(desk: &LoginContext, login: &str) -> ApiResult<(String, Digest)> {
    let contact = desk.contacts.read(login);
    let wrong = |why: NoContact| ApiError::field(Code::FieldInvalid, "/login", why.to_string());
    let contact = contact.map_err(wrong)?;
    let login = desk.login_of(&contact).await?;
    Ok((contact.text, login))
}

impl LoginContext {
    /// Returns whether the request has a token of one of the account's sessions. The token may have
    /// expired while the person waited for a code.
    pub(crate) fn comes_from(&self, view: &CityView, account: &Account) -> ApiResult<bool> {
        let claims =
            self.token.as_ref().and_then(|it| self.parts.tokens.check(Timestamp(0), it).ok());
        let Some(claims) = claims else { return Ok(false) };
        let session = view.session(claims.session_id)?;
        Ok(session.is_some_and(|it| it.account_id == account.id && it.epoch == account.epoch))
    }

    /// Counts a wrong code, and returns the refusal. It proposes no digits, since by the leader's
    /// clock they might be valid, and open or clear an account.
    pub(crate) async fn count_wrong_code(&self, login: Digest, purpose: CodePurpose) -> ApiError {
        let action = match purpose {
            CodePurpose::LogIn => CodeAction::LogIn,
            CodePurpose::SignUp => CodeAction::SignUp(Box::new(self.guess(login))),
            CodePurpose::Reset => CodeAction::Reset(String::new()),
        };
        let counted = self.use_code(login, "", action, Sealed::default()).await;
        counted.err().unwrap_or_else(|| ApiError::new(Code::CodeWrong))
    }
}
