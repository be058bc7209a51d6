//! HTTP routes of the simulated payment gateway. A layer in front of them causes the random faults.

use super::bank::{Decision, refused};
use super::faults::{Faults, RequestFault};
use super::wire::*;
use super::{SandboxState, bank::Bank};
use axum::body::Body;
use axum::extract::{DefaultBodyLimit, Path, Query, Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::{get, post, put};
use axum::{Json, Router};
use node_process::clock;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Maximum size of a request body in bytes.
const BODY_BYTES: usize = 64 << 10;
/// Maximum length of an idempotency key in bytes.
const KEY_BYTES: usize = 255;
/// Delay before the connection breaks, for the fault that loses an answer.
const LOST_AFTER: Duration = Duration::from_millis(200);
/// Interval for checking whether delayed approvals are due.
const LOOK_EVERY: Duration = Duration::from_millis(100);

/// Body of `PUT /settings`. Missing values stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Settings {
    faults: Option<Faults>,
    webhook_urls: Option<Vec<String>>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct ListQuery {
    reference: Option<String>,
    destination: Option<String>,
    after: u64,
    since_ms: i64,
}

pub(super) fn router(parts: SandboxState) -> Router {
    let api = Router::new()
        .route("/v1/charges", post(authorize).get(list))
        .route("/v1/charges/{id}", get(show))
        .route("/v1/charges/{id}/capture", post(capture))
        .route("/v1/charges/{id}/void", post(void))
        .route("/v1/charges/{id}/refunds", post(refund))
        .route("/v1/transfers", post(transfer).get(transfers))
        .route("/messages", post(message))
        .layer(from_fn_with_state(parts.clone(), misbehave))
        .layer(from_fn_with_state(parts.clone(), known_caller));
    // Routes for people and tests, without faults.
    let beside = Router::new()
        .route("/confirm/{id}", get(confirm_page).post(confirm))
        .route("/v1/charges/{id}/dispute", post(dispute))
        .route("/v1/charges/{id}/dispute/close", post(close_dispute))
        .route("/confirm/{id}/charge", get(show))
        .route("/journal", get(list))
        .route("/transfers", get(transfers))
        .route("/messages", get(messages))
        .route("/settings", put(settings))
        .route("/misdeeds", get(misdeeds))
        .route("/health", get(|| async { "ok" }));
    api.merge(beside).layer(DefaultBodyLimit::max(BODY_BYTES)).with_state(parts)
}

/// Approves charges whose delayed approval is due, until `stop`.
pub(super) async fn late_approvals(parts: SandboxState, stop: CancellationToken) {
    let mut looks = tokio::time::interval(LOOK_EVERY);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = looks.tick() => {}
        }
        loop {
            let approved = decided(&parts, |bank| bank.approve_late(now())).await;
            if approved.is_none() {
                break;
            }
        }
    }
}

async fn known_caller(State(parts): State<SandboxState>, request: Request, next: Next) -> Response {
    let given = request.headers().get(header::AUTHORIZATION).and_then(|v| v.to_str().ok());
    let good = match &parts.key {
        None => true,
        Some(key) => given.and_then(|text| text.strip_prefix("Bearer ")) == Some(&**key),
    };
    if good { next.run(request).await } else { answer(refused(401, "who are you?")) }
}

async fn misbehave(State(parts): State<SandboxState>, request: Request, next: Next) -> Response {
    match parts.fates.of_request() {
        RequestFault::Good => next.run(request).await,
        RequestFault::Down => cut_off(),
        RequestFault::Refused => answer(refused(503, "not now")),
        RequestFault::Failed => {
            next.run(request).await;
            answer(refused(500, "something broke"))
        }
        RequestFault::Lost => {
            next.run(request).await;
            tokio::time::sleep(LOST_AFTER).await;
            cut_off()
        }
        RequestFault::Late(wait) => {
            let answered = next.run(request).await;
            tokio::time::sleep(wait).await;
            answered
        }
    }
}

/// Creates a response whose connection breaks before any data is sent.
fn cut_off() -> Response {
    let broken = futures_util::stream::iter([Err::<Vec<u8>, _>(std::io::Error::other("cut off"))]);
    Response::new(Body::from_stream(broken))
}

/// Makes a change, writes it to the journal and sends its webhook. Returns the answer only after
/// the change is on disk.
async fn decided(
    parts: &SandboxState,
    decide: impl FnOnce(&mut Bank) -> Option<Decision>,
) -> Option<Response> {
    let (decision, event, n) = {
        let mut bank = parts.bank.lock();
        let mut decision = decide(&mut bank)?;
        let line = decision.line.take();
        let event = line.as_ref().and_then(|line| line.event.clone());
        // Journal lines must have the order of the decisions, so they are added under the same
        // lock.
        line.into_iter().for_each(|line| parts.journal.append(line));
        (decision, event, bank.lines())
    };
    if parts.journal.synced(n).await.is_err() {
        return Some(cut_off());
    }
    if let Some(event) = event {
        parts.postman.send(&event);
    }
    Some(answer(decision))
}

async fn change(parts: &SandboxState, decide: impl FnOnce(&mut Bank) -> Decision) -> Response {
    decided(parts, |bank| Some(decide(bank))).await.unwrap_or_else(cut_off)
}

async fn read<T: Serialize>(
    parts: &SandboxState,
    look: impl FnOnce(&Bank) -> Option<T>,
) -> Response {
    let (seen, n) = {
        let bank = parts.bank.lock();
        (look(&bank), bank.lines())
    };
    if parts.journal.synced(n).await.is_err() {
        return cut_off();
    }
    match seen {
        Some(seen) => Json(seen).into_response(),
        None => answer(refused(404, "there is no such thing")),
    }
}

fn answer(decision: Decision) -> Response {
    let status = StatusCode::from_u16(decision.status).unwrap_or(StatusCode::OK);
    let kind = [(header::CONTENT_TYPE, "application/json")];
    (status, kind, decision.body).into_response()
}

fn now() -> i64 {
    clock::now().0
}

/// Reads the idempotency key from the headers. Every request that moves money must have one.
fn key(headers: &HeaderMap) -> Result<String, Box<Response>> {
    let key = headers.get("idempotency-key").and_then(|key| key.to_str().ok());
    match key.filter(|key| (1..=KEY_BYTES).contains(&key.len())) {
        Some(key) => Ok(key.to_owned()),
        None => Err(Box::new(answer(refused(400, "an Idempotency-Key is needed")))),
    }
}

async fn authorize(
    State(parts): State<SandboxState>,
    headers: HeaderMap,
    Json(mut wish): Json<Authorize>,
) -> Response {
    wish.mark = headers.get(MARK_HEADER).and_then(|it| it.to_str().ok()).map(str::to_owned);
    let key = match key(&headers) {
        Ok(key) => key,
        Err(no) => return *no,
    };
    let url = format!("http://{}", parts.address);
    change(&parts, |bank| bank.authorize(now(), &url, &key, &wish)).await
}

async fn capture(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    headers: HeaderMap,
    Json(wish): Json<Capture>,
) -> Response {
    match key(&headers) {
        Ok(key) => change(&parts, |bank| bank.capture(now(), &key, &id, wish)).await,
        Err(no) => *no,
    }
}

async fn void(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Response {
    match key(&headers) {
        Ok(key) => change(&parts, |bank| bank.void(now(), &key, &id)).await,
        Err(no) => *no,
    }
}

async fn refund(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    headers: HeaderMap,
    Json(wish): Json<MakeRefund>,
) -> Response {
    match key(&headers) {
        Ok(key) => change(&parts, |bank| bank.refund(now(), &key, &id, &wish)).await,
        Err(no) => *no,
    }
}

async fn show(State(parts): State<SandboxState>, Path(id): Path<String>) -> Response {
    read(&parts, |bank| bank.charge(&id).cloned()).await
}

async fn list(State(parts): State<SandboxState>, Query(asked): Query<ListQuery>) -> Response {
    read(&parts, |bank| {
        Some(match &asked.reference {
            Some(reference) => bank.referred(reference),
            None => bank.changed_after(asked.after, asked.since_ms),
        })
    })
    .await
}

async fn confirm(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    Json(wish): Json<DecisionBody>,
) -> Response {
    change(&parts, |bank| bank.confirm(now(), &id, wish)).await
}

/// Shows the page on which the card's owner confirms a payment, like that of a real bank.
async fn confirm_page() -> Html<&'static str> {
    Html(include_str!("bank.html"))
}

async fn dispute(State(parts): State<SandboxState>, Path(id): Path<String>) -> Response {
    change(&parts, |bank| bank.dispute(now(), &id)).await
}

async fn close_dispute(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    Json(wish): Json<DecisionBody>,
) -> Response {
    change(&parts, |bank| bank.close_dispute(now(), &id, wish)).await
}

async fn transfer(
    State(parts): State<SandboxState>,
    headers: HeaderMap,
    Json(wish): Json<Transfer>,
) -> Response {
    match key(&headers) {
        Ok(key) => change(&parts, |bank| bank.transfer(&key, wish)).await,
        Err(no) => *no,
    }
}

async fn transfers(State(parts): State<SandboxState>, Query(asked): Query<ListQuery>) -> Response {
    let is_asked = |it: &&Transfer| {
        asked.reference.as_ref().is_none_or(|reference| it.reference == *reference)
            && asked.destination.as_ref().is_none_or(|account| it.destination == *account)
    };
    read(&parts, |bank| Some(Vec::from_iter(bank.transfers.iter().filter(is_asked).cloned()))).await
}

async fn message(State(parts): State<SandboxState>, Json(message): Json<Message>) -> Response {
    change(&parts, |bank| bank.message(message)).await
}

async fn messages(State(parts): State<SandboxState>, Query(asked): Query<ListQuery>) -> Response {
    let from = usize::try_from(asked.after).unwrap_or(usize::MAX);
    read(&parts, |bank| Some(bank.messages_from(from))).await
}

/// Returns the number of faults of each kind since the start.
async fn misdeeds(State(parts): State<SandboxState>) -> Response {
    Json(parts.fates.done()).into_response()
}

async fn settings(State(parts): State<SandboxState>, Json(wish): Json<Settings>) -> Response {
    if let Some(faults) = wish.faults {
        parts.fates.set(faults);
    }
    if let Some(urls) = wish.webhook_urls {
        parts.postman.set_urls(urls);
    }
    StatusCode::NO_CONTENT.into_response()
}
