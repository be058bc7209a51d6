//! One login for new and known people: contact, code, then the name if the contact is new.

use super::anywhere::{self, LoginAttempt, LoginOutcome, LoginReply};
use super::codes::{self, Newcomer};
use super::login::{LoginContext, hashed};
use super::refresh_tokens::RefreshToken;
use crate::http::cities::visits::release_contact;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::titles::name;
use crate::http::request::writing::WriteResult;
use api::accounts::Tokens;
use api::code_login as shape;
use api::codes::Code;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::account::{Account, CodeAction, CodePurpose};
use domain::ids::AccountId;
use domain::notice::Channel;
use domain::sealed::Digest;
use domain::{Actor, Rule};
use node_outbound::notices::Providers;

/// List the channels by which the city sends one-time codes
#[utoipa::path(get, path = "/login/channels", tag = "accounts", security(()),
    responses((status = 200, body = shape::LoginChannels, description = "The channels")))]
pub(super) async fn login_channels(State(providers): State<Providers>) -> impl IntoResponse {
    let offered = providers.offered();
    let (sms, email) = (offered.contains(&Channel::Sms), offered.contains(&Channel::Email));
    let test_mode = providers.only_stores();
    axum::Json(shape::LoginChannels { sms, email, test_mode })
}

/// Send a login code to a new or known contact
///
/// Sends six digits, valid for five minutes and five attempts at `POST /v1/login/otp/verify`. The
/// answer does not reveal whether an account exists. A contact whose channel the city lacks is
/// refused with `field_invalid`.
#[utoipa::path(post, path = "/login/otp", tag = "accounts", request_body = shape::LoginCodeRequest,
    security(()),
    responses((status = 202, body = shape::LoginCodeAnswer,
        description = "The code is being sent")))]
pub(super) async fn send_login_code(
    desk: LoginContext,
    Json(body): Json<shape::LoginCodeRequest>,
) -> ApiResult<LoginOutcome> {
    anywhere::answer(&desk, LoginAttempt::AskLoginCode(body)).await
}

pub(super) async fn send_here(
    desk: &LoginContext,
    body: shape::LoginCodeRequest,
) -> ApiResult<LoginOutcome> {
    let (to, login) = codes::contact(desk, &body.login).await?;
    if let Some(why) = codes::why_unreachable(desk, &to) {
        let how = format!("{why}; use another contact or a password");
        return Err(ApiError::field(Code::FieldInvalid, "/login", how));
    }
    desk.limits.login(desk.origin, &login)?;
    let account = desk.reads.here().account_by_login(login)?;
    let digits = codes::draw(desk)?;
    let code = desk.vault.code_digest(login, &digits);
    // Each purpose has its own hourly limit. Both are used for everybody, or the limits would
    // reveal who has an account. The purpose that is not needed gets a hash that no code has.
    let decoy = Digest(desk.vault.random()?);
    let is_new = account.is_none();
    let (to_log_in, to_sign_up) = if is_new { (decoy, code) } else { (code, decoy) };
    let first = codes::store(desk, login, CodePurpose::LogIn, to_log_in, true).await?;
    let done = match codes::store(desk, login, CodePurpose::SignUp, to_sign_up, is_new).await {
        // Only new contacts reach the limit for strangers here, so a refusal would reveal them.
        Err(fail) if fail.is(Code::RateLimited) => first,
        second => second?,
    };
    if codes::is_stored(desk, done, login, code).await? {
        codes::send(desk, to.clone(), account.as_deref(), Some(&digits))?;
    }
    Ok(LoginReply::LoginCodeSent(shape::LoginCodeAnswer { login: to }).after(done))
}

/// Log in with a login code, and create the account if it is new
///
/// If the answer has `needs_name` or `needs_password`, nothing has changed and the code stays
/// valid: repeat the request with that field. A wrong code gets `code_wrong` for every contact.
/// Send a random `Idempotency-Key`: a repeat with it gets the same login for ten minutes.
#[utoipa::path(post, path = "/login/otp/verify", tag = "accounts", security(()),
    request_body = shape::CodeLoginRequest,
    responses((status = 200, body = shape::CodeLoginAnswer, description = "The code is correct")))]
pub(super) async fn verify_login_code(
    desk: LoginContext,
    Json(body): Json<shape::CodeLoginRequest>,
) -> ApiResult<LoginOutcome> {
    anywhere::answer(&desk, LoginAttempt::UseLoginCode(body)).await
}

pub(super) async fn verify_here(
    desk: &LoginContext,
    body: shape::CodeLoginRequest,
) -> ApiResult<LoginOutcome> {
    let (to, login) = codes::contact(desk, &body.login).await?;
    if let Some(called) = &body.name {
        name("/name", called)?;
    }
    if let Some(password) = &body.password {
        super::password("/password", password)?;
    }
    let digits: String = body.code.chars().filter(|c| !c.is_whitespace() && *c != '-').collect();
    let mut answer = shape::CodeLoginAnswer::default();
    if let Some((id, tokens, done)) =
        desk.repeated_code(login, &digits, body.password.as_deref())?
    {
        answer.session = Some(desk.login_answer(id, tokens)?);
        return Ok(LoginReply::ByLoginCode(answer).after(done));
    }
    let account = desk.reads.here().account_by_login(login)?;
    check_code(desk, login, account.is_none(), &digits).await?;
    let (account_id, tokens, done) = match account {
        None => {
            let Some(called) = body.name else {
                answer.needs_name = true;
                return Ok(LoginReply::ByLoginCode(answer).unwritten());
            };
            let wanted = Newcomer { to, login, called, locale: body.locale };
            let (wish, device) = codes::newcomer(desk, wanted, &digits).await?;
            desk.use_code(login, &digits, wish, device).await?
        }
        Some(account) if account.is_unproven_visitor() => {
            // The visitor may be a stranger, so the owner of the contact begins like a new person.
            let Some(called) = body.name else {
                answer.needs_name = true;
                return Ok(LoginReply::ByLoginCode(answer).unwritten());
            };
            release_contact(desk, &to, login, CodePurpose::LogIn, &digits, &called).await?;
            let device = desk.holder(&to)?.map(|owner| desk.device(owner.id)).unwrap_or_default();
            desk.use_code(login, &digits, CodeAction::LogIn, device).await?
        }
        Some(account) if account.verified_at.is_none() && !account.password.is_empty() => {
            let Some(password) = body.password else {
                answer.needs_password = true;
                answer.can_keep = desk.reads.here().has_rule(Rule::TakeoverClearsAccount)?;
                return Ok(LoginReply::ByLoginCode(answer).unwritten());
            };
            let owner =
                ContactOwner { contact: &to, name: body.name.as_deref().unwrap_or_default() };
            confirm_with_password(desk, &account, owner, &digits, password, body.keep).await?
        }
        Some(account) => {
            desk.use_code(login, &digits, CodeAction::LogIn, desk.device(account.id)).await?
        }
    };
    desk.recover_contact(account_id, &body.login).await;
    answer.session = Some(desk.login_answer(account_id, tokens)?);
    Ok(LoginReply::ByLoginCode(answer).after(done))
}

/// Checks a code without using it up. A wrong one is counted as an attempt.
async fn check_code(
    desk: &LoginContext,
    login: Digest,
    is_new: bool,
    digits: &str,
) -> ApiResult<()> {
    let purpose = if is_new { CodePurpose::SignUp } else { CodePurpose::LogIn };
    if codes::is_awaited(desk, login, purpose, digits).await? {
        return Ok(());
    }
    Err(desk.count_wrong_code(login, purpose).await)
}

/// The person who has received a code.
struct ContactOwner<'a> {
    contact: &'a str,
    name: &'a str,
}

/// Uses the first code of an account, which stays as it is if the password is its own. Otherwise
/// the person gets a new one with that password, unless they have asked to `keep` the account.
async fn confirm_with_password(
    desk: &LoginContext,
    account: &Account,
    owner: ContactOwner<'_>,
    digits: &str,
    password: String,
    keep: bool,
) -> ApiResult<(AccountId, Tokens, WriteResult)> {
    let device = desk.device(account.id);
    if keep {
        desk.confirm(account, password.clone()).await?;
    }
    let (passwords, stored) = (&desk.parts.passwords, Some(account.password.clone()));
    let can_confirm = desk.reads.here().has_rule(Rule::TakeoverClearsAccount)?;
    if can_confirm && (keep || passwords.check(password.clone(), stored).await?) {
        let action = CodeAction::Confirm(hashed(account.password.as_bytes()));
        return desk.use_code(account.login, digits, action, device).await;
    }
    release_contact(desk, owner.contact, account.login, CodePurpose::LogIn, digits, owner.name)
        .await?;
    let account = desk.reads.here().account_by_login(account.login)?;
    let account = account.ok_or_else(|| ApiError::new(Code::CodeWrong))?;
    let device = desk.device(account.id);
    let (account_id, tokens, _) =
        desk.use_code(account.login, digits, CodeAction::LogIn, device).await?;
    let ended = || ApiError::new(Code::SessionUnknown);
    let session_id = RefreshToken::parse(&tokens.refresh_token).ok_or_else(ended)?.session_id;
    let epoch = desk.reads.here().session(session_id)?.ok_or_else(ended)?.epoch;
    let actor = Actor::Account { account_id, session_id: Some(session_id), epoch };
    let (tokens, done) =
        desk.change_password(&account, (actor, session_id), hashed(b""), password).await?;
    Ok((account_id, tokens, done))
}
