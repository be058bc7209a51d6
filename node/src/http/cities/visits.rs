//! Tells other cities who has shown them a token, and logs in the people of other cities.

use super::FromCity;
use crate::http::AppState;
use crate::http::accounts::login::{LoginContext, hashed};
use crate::http::request::auth::Person;
use crate::http::request::auth::visitor::{
    Admission, Introduction, PersonFacts, Referral, VisitAnswer, VisitQuestion, sealed_account,
};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::accounts::Tokens;
use api::codes::Code;
use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use domain::account::visit::{
    ExchangeToken, HomeLogin, RecordVisit, ReleaseContact, SeenAtHome, VisitCommand,
};
use domain::account::{Account, CodePurpose, Session, is_awaited};
use domain::ids::{CityNumber, SessionId};
use domain::sealed::{Digest, Sealed};
use domain::{Actor, Rejection};
use node_process::clock;
use std::sync::Arc;

/// Routes with their whole paths, `/v1/between-cities/NAME`.
pub(super) fn routes() -> Router<AppState> {
    Router::new().route("/v1/between-cities/visit", post(visit))
}

/// Checks a login. The home records the visit before it answers, so that every later ban or
/// erasure is sent to the caller.
async fn visit(
    State(parts): State<AppState>,
    log: Log,
    reads: Reads,
    FromCity { city, body }: FromCity<VisitQuestion>,
) -> ApiResult<Json<VisitAnswer>> {
    let admission = Admission::new(&parts, &log, String::new());
    let Person { caller, mut account } = admission.person(&body.token).await?;
    let session = reads.here().session(caller.session_id())?.ok_or(Rejection::SessionEnded)?;
    if let Some(referral) = referral(&account, &session, city) {
        return Ok(Json(VisitAnswer::Visitor(referral)));
    }
    if !account.visited.contains(&city) {
        let record = VisitCommand::Record(RecordVisit { account_id: account.id, city });
        let done = log.propose(Actor::System, record.into()).await?;
        reads.after_write(done.index).await?;
        account = admission.standing(caller.claims())?.account;
    }
    let person = PersonFacts {
        name: parts.vault.open(account.id, &account.name).unwrap_or_default(),
        contact: readable(&parts, &account, &account.contact)?,
        locale: account.locale.clone(),
    };
    Ok(Json(VisitAnswer::Home(Box::new(Introduction {
        account_id: account.id,
        login: HomeLogin { session_id: session.id, epoch: caller.claims().epoch },
        person,
        verified: account.verified_at.is_some(),
        seen: SeenAtHome::of(&account),
        login_at: session.logged_in_at(),
        taken_over: account.taken_over,
        limited: session.limited,
    }))))
}

/// Names the home of a visitor. `None` if this city answers as the home. It does so for the own
/// logins of a linked account too, if the asking city knows it as such or the link is unverified.
fn referral(account: &Account, session: &Session, asking: CityNumber) -> Option<Referral> {
    let home = account.home.as_ref()?;
    let verified = account.verified_at.is_some();
    let is_own = home.linked && session.home.is_none() && asking != home.city();
    if is_own && (account.visited.contains(&asking) || !(verified && home.verified)) {
        return None;
    }
    Some(Referral {
        home_id: home.account_id,
        login: session.home,
        verified,
        epoch: home.seen.epoch,
        second_factor: session.home_factor,
        contacts_index: home.seen.contacts_index,
        login_at: session.logged_in_at(),
        limited: session.limited,
    })
}

fn readable(parts: &AppState, account: &Account, sealed: &Sealed) -> ApiResult<String> {
    parts.vault.open(account.id, sealed).ok_or_else(|| {
        let why = "this node does not have the person's key yet: try again in a moment";
        ApiError::because(Code::Behind, why).retry_after_ms(200)
    })
}

/// Returns tokens of this city for the access token of any city.
///
/// # Errors
/// Those of an invalid or ended login; `home_unreachable`, `link_needed`, `feature_waits`.
pub(crate) async fn log_in(
    parts: &AppState,
    desk: &LoginContext,
    access_token: &str,
) -> ApiResult<(Arc<Account>, Tokens, WriteResult)> {
    let admission =
        Admission::new(parts, &desk.log, desk.device_name()).with_factor(desk.factor.clone());
    issue_tokens(desk, admission.person(access_token).await?).await
}

/// Returns tokens for a person's local session, or for a further one if that has tokens already.
///
/// # Errors
/// `banned`, or `token_expired` if the login has ended.
pub(crate) async fn issue_tokens(
    desk: &LoginContext,
    Person { caller, account }: Person,
) -> ApiResult<(Arc<Account>, Tokens, WriteResult)> {
    let secret: [u8; 32] = desk.vault.random()?;
    let (account_id, refresh) = (account.id, hashed(&secret));
    let session_id = SessionId::derive(account_id.city(), &[&secret]);
    let wish = ExchangeToken { account_id, session_id, refresh, device: desk.device(account_id) };
    let done = desk.log.propose(caller.actor(), VisitCommand::Exchange(wish).into()).await?;
    let view = desk.reads.after_write(done.index).await?.view;
    let session = view.session(session_id)?.or(view.session(caller.session_id())?);
    let session = session.filter(|it| it.refresh == refresh).ok_or(Rejection::SessionEnded)?;
    drop(view);
    desk.kind.limit(&desk.log, &desk.reads, session.id).await?;
    Ok((account, desk.tokens_of(account_id, session.id, session.epoch, &secret), done))
}

/// Gives the owner of an unconfirmed contact an empty account, so that they never see the orders,
/// addresses and name of a stranger. Does nothing for other contacts, or if the request comes from
/// a session of the account.
///
/// # Errors
/// `code_wrong`, after the attempt was counted. `banned`, or the city cannot write.
pub(crate) async fn release_contact(
    desk: &LoginContext,
    contact: &str,
    login: Digest,
    purpose: CodePurpose,
    digits: &str,
    name: &str,
) -> ApiResult<()> {
    let parts = &desk.parts;
    let view = desk.reads.current().await?.view;
    let level = view.level()?.map_or(domain::Level::ONE, |raised| raised.level);
    let holder = view.account_by_login(login)?.filter(|it| it.may_be_of_stranger(level));
    let Some(holder) = holder else { return Ok(()) };
    if holder.is_resident() && desk.comes_from(&view, &holder)? {
        return Ok(());
    }
    let (from, code) = (desk.network_at(login)?, desk.vault.code_digest(login, digits));
    let is_right = is_awaited(&view, (login, from), purpose, code, clock::now());
    if !is_right.map_err(|error| ApiError::internal("reading a code", &error))? {
        return Err(desk.count_wrong_code(login, purpose).await);
    }
    let person = PersonFacts { contact: contact.to_owned(), name: name.to_owned(), locale: None };
    let account_id = domain::account::successor_of(holder.id);
    let (owner, _) = sealed_account(parts, (account_id, login), person, "").await?;
    let release = VisitCommand::Release(Box::new(ReleaseContact { owner, purpose, code, from }));
    let done = desk.log.propose(Actor::System, release.into()).await?;
    desk.reads.after_write(done.index).await.map(drop)
}
