//! Operators ban people, restaurants, devices and cards, and lift bans.

use crate::http::cities::revocations::CityLinks;
use crate::http::cities::revocations::bans::{self, BanChange};
use crate::http::decisions;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::bans as shape;
use api::choices;
use api::codes::Code;
use api::wire::{Confirmation, Page, Time};
use axum::extract::State;
use axum::response::IntoResponse;
use domain::Command;
use domain::ids::AccountId;
use domain::limits::TEXT_LETTERS;
use domain::moderation::{
    Appeal, Ban, BanKind, BanSubject, ImposeBan, LiftBan, ModerationCommand, NoteAppeal,
};
use node_people::vault::Vault;
use serde::Deserialize;
use storage::{BanCursor, CityView};

/// Placeholder account id for encrypting ban texts that concern no person, but a restaurant, device
/// or card.
const NOBODY: AccountId = AccountId([0; 16]);

/// Ban an account, a restaurant, a courier, a device or a card
///
/// Takes effect on every node at once. A banned account is logged out, and a banned restaurant is
/// hidden. A banned courier can still log in and order, and deliveries that they have not picked up
/// yet go to others. The ban of an account in its home city holds in all cities.
#[utoipa::path(post, path = "/bans", tag = "admin",
    request_body(content = shape::BanRequest, example = json!({
        "account_id": "acc_0004hnq5w1k60vy4q8d3j2m7zc", "reason": "asked by the restaurant",
        "expires_at": "2026-03-01T18:30:00.000Z", "cancel_open": false})),
    responses((status = 200, body = Confirmation, description = "Banned")))]
pub(super) async fn ban(
    operator: Operator<Writes>,
    mut log: Log,
    mut links: CityLinks,
    reads: Reads,
    Json(body): Json<shape::BanRequest>,
) -> ApiResult<impl IntoResponse> {
    let subject = local_subject(&reads, body.subject()).await?;
    let shape::BanRequest { reason, expires_at, cancel_open, explanation, .. } = body;
    log.explain(explanation.clone());
    links.log.explain(explanation.clone());
    let until = expires_at.map(|time| time.0);
    let wish =
        BanChange::Impose { wish: ImposeBan { subject, reason, until, cancel_open }, explanation };
    change_ban(&operator, &log, body.everywhere.then_some(&links), subject, wish).await
}

/// Lift a ban before it ends
#[utoipa::path(delete, path = "/bans", tag = "admin",
    request_body(content = shape::UnbanRequest, example = json!({
        "account_id": "acc_0004hnq5w1k60vy4q8d3j2m7zc", "reason": "asked by the restaurant"})),
    responses((status = 200, body = Confirmation, description = "Lifted")))]
pub(super) async fn unban(
    operator: Operator<Writes>,
    log: Log,
    links: CityLinks,
    reads: Reads,
    Json(body): Json<shape::UnbanRequest>,
) -> ApiResult<impl IntoResponse> {
    let subject = local_subject(&reads, body.subject()).await?;
    let wish = LiftBan { subject, reason: body.reason };
    change_ban(&operator, &log, body.everywhere.then_some(&links), subject, BanChange::Lift(wish))
        .await
}

/// Record an appeal against a ban
#[utoipa::path(patch, path = "/bans", tag = "admin", request_body = shape::AppealRequest,
    responses((status = 200, body = Confirmation, description = "Recorded")))]
pub(super) async fn appeal(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::AppealRequest>,
) -> ApiResult<impl IntoResponse> {
    let shape::AppealRequest { subject, note } = body;
    let rule = "must be the id of what is banned";
    let subject: BanSubject =
        subject.parse().map_err(|_| ApiError::field(Code::FieldInvalid, "/subject", rule))?;
    if !(1..=TEXT_LETTERS).contains(&note.chars().count()) {
        return Err(ApiError::field(Code::FieldInvalid, "/note", "must be 1 to 2000 letters"));
    }
    let view = reads.current().await?.view;
    let ban = view.ban(subject)?.ok_or_else(|| ApiError::new(Code::BanUnknown))?;
    let owner = owner(&view, subject)?;
    // Reuses the encrypted text if the same appeal is sent again. A new encryption would look like
    // a new appeal.
    let said = ban.appeal.filter(|it| said(&vault, owner, it).as_ref() == Some(&note));
    let words = match (said, owner) {
        (Some(appeal), _) => appeal.words,
        (None, Some(owner)) => vault.seal(owner, &note)?,
        (None, None) => vault.seal_for_city(NOBODY, &note)?,
    };
    let wish = NoteAppeal { subject, words };
    let command = Command::Moderation(Box::new(ModerationCommand::Appeal(wish)));
    if let Some(decision) = decisions::of_ban(&view, subject)?
        .filter(|it| it.is_reviewable() && !note.trim().is_empty())
    {
        log.propose(
            operator.caller.actor(),
            decisions::review_of(&vault, &view, &decision, &note)?,
        )
        .await?;
    }
    let done = log.propose(operator.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Account whose key encrypts an appeal. `None` if the ban concerns no person, or a person who was
/// erased and has no key any more: then the city's key is used.
fn owner(view: &CityView, subject: BanSubject) -> ApiResult<Option<AccountId>> {
    let person = match subject {
        BanSubject::Account(account_id) => Some(account_id),
        BanSubject::Courier(id) => view.courier(id)?.map(|courier| courier.account_id),
        BanSubject::Restaurant(_) | BanSubject::Device(_) | BanSubject::Card(_) => None,
    };
    let account = match person {
        Some(account_id) => view.account(account_id)?,
        None => None,
    };
    Ok(account.filter(|account| account.is_anybody()).map(|account| account.id))
}

/// Decrypts the text of an appeal. `None` if the person was erased.
fn said(vault: &Vault, owner: Option<AccountId>, appeal: &Appeal) -> Option<String> {
    vault.open(owner.unwrap_or(NOBODY), &appeal.words)
}

/// Changes a ban in this city, or with `everywhere` in the person's home.
async fn change_ban(
    operator: &Operator<Writes>,
    log: &Log,
    everywhere: Option<&CityLinks>,
    subject: BanSubject,
    change: BanChange,
) -> ApiResult<impl IntoResponse + use<>> {
    let done = match everywhere {
        Some(links) => Box::pin(bans::everywhere(links, operator, subject, change)).await?,
        None => log.propose(operator.caller.actor(), change.command(subject)).await?,
    };
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Returns the subject of a request. The id of a visitor's home account means their account here.
async fn local_subject(reads: &Reads, subject: Option<BanSubject>) -> ApiResult<BanSubject> {
    let subject = subject.ok_or_else(not_one)?;
    let BanSubject::Account(id) = subject else { return Ok(subject) };
    Ok(BanSubject::Account(reads.local_account(id).await?))
}

fn not_one() -> ApiError {
    let rule = "send exactly one of account_id, restaurant_id, courier_id, device and card";
    ApiError::field(Code::FieldInvalid, "", rule)
}

/// Query parameter `?kind=`.
#[derive(Debug, Deserialize)]
pub(super) struct BanKindQuery {
    kind: Option<BanKind>,
}

/// List active bans of accounts, restaurants, couriers, devices and cards
///
/// Sorted by kind, and then newest first.
#[utoipa::path(get, path = "/bans", tag = "admin",
    params(("kind" = Option<choices::BanKind>, Query,
        description = "Only bans of this kind; all if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Ban>, description = "One page")))]
pub(super) async fn list(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<BanKindQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (paging.id_cursor::<AfterBan>()?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.bans(asked.kind, cursor.map(|after| after.0), limit)?;
    let next_cursor = page.next.map(|it| format!("{}-{}", it.at.0, it.subject));
    let has_more = next_cursor.is_some();
    let shown = |(subject, ban): &(BanSubject, Ban)| shown(&vault, &view, *subject, ban);
    let data = page.bans.iter().map(shown).collect::<ApiResult<_>>()?;
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Cursor of the list: time and subject of the last ban on the previous page.
struct AfterBan(BanCursor);

impl std::str::FromStr for AfterBan {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (at, subject) = text.split_once('-').ok_or(())?;
        let at = domain::time::Timestamp(at.parse().map_err(drop)?);
        Ok(Self(BanCursor { at, subject: subject.parse().map_err(drop)? }))
    }
}

fn shown(vault: &Vault, view: &CityView, subject: BanSubject, ban: &Ban) -> ApiResult<shape::Ban> {
    let owner = owner(view, subject)?;
    let account = owner.filter(|id| subject == BanSubject::Account(*id));
    let account = account.map(|id| view.account(id)).transpose()?.flatten();
    let visitor =
        account.filter(|it| it.home_ban().is_some_and(|it| it.local.is_none() && !it.lost));
    Ok(shape::Ban {
        kind: subject.kind(),
        subject: subject.to_string(),
        reason: vault.open_reason(&ban.reason),
        banned_at: Time(ban.at),
        expires_at: ban.until.map(Time),
        by: ban.by,
        cancel_open: ban.cancel_open,
        appeal: ban.appeal.as_ref().and_then(|appeal| said(vault, owner, appeal)),
        home_city: visitor.and_then(|it| it.home_city()).map(|city| city.0),
    })
}
