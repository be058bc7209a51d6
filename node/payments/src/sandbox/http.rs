//! HTTP routes of the sandbox. A layer in front of Stripe's routes causes the random faults.

use super::bank::{Bank, Message};
use super::faults::{Faults, RequestFault};
use super::stripe::{INTENTS, StripeFault, StripeRequest, StripeResponse, TRANSFERS, event_of};
use super::{SandboxState, charges};
use axum::body::Body;
use axum::extract::{DefaultBodyLimit, Path, Query, Request, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::{any, get, post, put};
use axum::{Extension, Json, Router};
use node_process::clock;
use serde::Deserialize;
use serde_json::{Value, json};
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Maximum size of a request body in bytes.
const BODY_BYTES: usize = 64 << 10;
/// Delay before the connection breaks, for the fault that loses an answer.
const LOST_AFTER: Duration = Duration::from_millis(200);
/// Interval for checking whether delayed approvals are due.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Maximum number of entries in one page of a list.
const PAGE: usize = 200;

/// Body of `PUT /settings`. Missing values stay unchanged.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Settings {
    faults: Option<Faults>,
    webhook_urls: Option<Vec<String>>,
}

/// Number of entries that a list skips.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(default)]
struct ListQuery {
    after: usize,
}

/// Says whether the card's owner confirms a payment, or whether the city wins a dispute.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DecisionBody {
    yes: bool,
}

pub(super) fn router(parts: SandboxState) -> Router {
    let api = Router::new()
        .route("/v1/{*rest}", any(stripe))
        .route("/messages", post(message))
        .layer(from_fn_with_state(parts.clone(), misbehave))
        .layer(from_fn_with_state(parts.clone(), known_caller));
    // Routes for people and tests, without faults.
    let beside = Router::new()
        .route("/confirm/{id}", get(async || Html(include_str!("bank.html"))).post(confirm))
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

/// Approves payments whose delayed approval is due, until `stop`.
pub(super) async fn late_approvals(parts: SandboxState, stop: CancellationToken) {
    let mut looks = tokio::time::interval(LOOK_EVERY);
    while stop.run_until_cancelled(looks.tick()).await.is_some() {
        with_bank(&parts, |bank| bank.stripe.approve_late()).await;
    }
}

async fn known_caller(State(parts): State<SandboxState>, request: Request, next: Next) -> Response {
    let given = request.headers().get(header::AUTHORIZATION).and_then(|v| v.to_str().ok());
    let given = given.and_then(|text| text.strip_prefix("Bearer "));
    if parts.key.as_deref().is_none_or(|key| given == Some(key)) {
        return next.run(request).await;
    }
    StripeResponse { status: 401, ..StripeResponse::refused("", "", "Invalid API Key provided") }
        .into_response()
}

async fn misbehave(
    State(parts): State<SandboxState>,
    mut request: Request,
    next: Next,
) -> Response {
    match parts.fates.of_request() {
        RequestFault::Good => next.run(request).await,
        RequestFault::Down => cut_off(),
        RequestFault::Refused => {
            StripeResponse { status: 503, ..StripeResponse::failed() }.into_response()
        }
        RequestFault::Failed => {
            request.extensions_mut().insert(StripeFault::Done);
            next.run(request).await;
            StripeResponse::failed().into_response()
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

/// Reads or changes the state. Answer and webhooks leave only once all that they show is on disk.
async fn with_bank<T: IntoResponse>(
    parts: &SandboxState,
    work: impl FnOnce(&mut Bank) -> T,
) -> Response {
    let (answer, events, n) = {
        let mut bank = parts.bank.lock();
        bank.stripe.now_ms = clock::now().0;
        let (answer, line) = (work(&mut bank).into_response(), bank.next_line());
        let changed = line.iter().flat_map(|it| &it.stripe).flat_map(|it| &it.objects);
        let events = Vec::from_iter(changed.enumerate().filter_map(|(place, (list, object))| {
            let (id, kind) = (format!("evt_{}_{place}", bank.lines), event_of(list, object)?);
            Some(json!({"id": id, "object": "event", "type": kind, "data": {"object": object}}))
        }));
        // Lines must have the order of their changes, so they are added under the same lock.
        line.into_iter().for_each(|line| parts.journal.append(line));
        (answer, events, bank.lines)
    };
    if parts.journal.synced(n).await.is_err() {
        return cut_off();
    }
    events.iter().for_each(|event| parts.postman.send(event));
    answer
}

async fn stripe(
    State(parts): State<SandboxState>,
    fault: Option<Extension<StripeFault>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: String,
) -> Response {
    let form = if method == Method::POST { &body } else { uri.query().unwrap_or_default() };
    let asked = StripeRequest::new(method.as_str(), uri.path(), form);
    let key = headers.get("idempotency-key").and_then(|key| key.to_str().ok());
    with_bank(&parts, |bank| bank.stripe.answer(asked, key, || fault.map(|it| it.0))).await
}

async fn show(State(parts): State<SandboxState>, Path(id): Path<String>) -> Response {
    with_bank(&parts, |bank| {
        bank.stripe.get(INTENTS, &id).map(|it| Json(bank.stripe.charge(&it, 0)))
    })
    .await
}

fn page<T>(all: &[T], after: usize, shown: impl Fn(&T, usize) -> Value) -> Json<Value> {
    let data = all.iter().zip(1..).skip(after).take(PAGE).map(|(it, place)| shown(it, place));
    Json(
        json!({"data": Value::from_iter(data), "has_more": all.len() > after.saturating_add(PAGE)}),
    )
}

async fn list(State(parts): State<SandboxState>, Query(asked): Query<ListQuery>) -> Response {
    with_bank(&parts, |Bank { stripe, .. }| {
        page(stripe.all(INTENTS), asked.after, |it, place| stripe.charge(it, place))
    })
    .await
}

async fn confirm(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    Json(wish): Json<DecisionBody>,
) -> Response {
    with_bank(&parts, |bank| bank.stripe.confirm(&id, wish.yes).map(Json)).await
}

async fn dispute(State(parts): State<SandboxState>, Path(id): Path<String>) -> Response {
    with_bank(&parts, |bank| bank.stripe.step_dispute(&id, None).map(Json)).await
}

async fn close_dispute(
    State(parts): State<SandboxState>,
    Path(id): Path<String>,
    Json(wish): Json<DecisionBody>,
) -> Response {
    with_bank(&parts, |bank| bank.stripe.step_dispute(&id, Some(wish.yes)).map(Json)).await
}

async fn transfers(State(parts): State<SandboxState>) -> Response {
    with_bank(&parts, |bank| {
        Json(Value::from_iter(bank.stripe.all(TRANSFERS).iter().map(charges::transfer)))
    })
    .await
}

async fn message(State(parts): State<SandboxState>, Json(message): Json<Message>) -> Response {
    with_bank(&parts, |bank| bank.message(message)).await
}

async fn messages(State(parts): State<SandboxState>, Query(asked): Query<ListQuery>) -> Response {
    with_bank(&parts, |bank| page(&bank.messages, asked.after, |it, _| json!(it))).await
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
