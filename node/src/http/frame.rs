//! Outermost middleware of every request: it sets a request id and a time limit, records metrics
//! and writes error responses as problem details.

use super::drain_body;
use super::error::ApiError;
use crate::metrics::Metrics;
use api::codes::Code;
use axum::body::Body;
use axum::extract::{FromRequestParts, MatchedPath, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use domain::mutant::{Mutant, is_planted};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Header with the log index that an answer reflects, or that a write got.
pub(super) const FD_INDEX: HeaderName = HeaderName::from_static("fd-index");
/// Header which says that the response repeats the stored result of an earlier, identical request.
pub(super) const REPLAYED: HeaderName = HeaderName::from_static("idempotency-replayed");
/// Header with the idempotency key that the node created because the client sent none.
pub(super) const KEY: HeaderName = HeaderName::from_static("idempotency-key");
const REQUEST_ID: HeaderName = HeaderName::from_static("request-id");
/// Longest request id that a client may send, in bytes.
const REQUEST_ID_BYTES: usize = 64;
/// Time limit of a handler. Streams begin their answer long before.
const DEADLINE: Duration = Duration::from_secs(10);
/// Time limit of a request that waits for new events.
const POLL_DEADLINE: Duration = Duration::from_secs(35);
/// Route whose requests may wait for new events, which has the longer time limit.
const POLL_ROUTE: &str = "/v1/events";

/// Id of the request, in logs, the audit chain and events.
#[derive(Clone, Debug)]
pub(crate) struct RequestId(pub Arc<str>);

impl<S: Send + Sync> FromRequestParts<S> for RequestId {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(parts.extensions.get().cloned().unwrap_or_else(|| Self("unnamed".into())))
    }
}

/// Handles every request. Each answer of the node passes through here.
pub(super) async fn frame(
    State(metrics): State<Metrics>,
    mut request: Request,
    next: Next,
) -> Response {
    let started = Instant::now();
    let id = request_id(request.headers());
    request.extensions_mut().insert(RequestId(Arc::clone(&id)));
    let route = request.extensions().get::<MatchedPath>().cloned();
    let (method, path) = (request.method().clone(), request.uri().path().to_owned());

    let (request, rest) = drain_body::lend(request);
    let polls = route.as_ref().is_some_and(|route| route.as_str() == POLL_ROUTE);
    let deadline = if polls { POLL_DEADLINE } else { DEADLINE };
    let mut response = match tokio::time::timeout(deadline, next.run(request)).await {
        Ok(response) => response,
        // The request may have reached the log, so its result is unknown.
        Err(_) => ApiError::because(Code::VerdictUnknown, "the node took too long to answer")
            .into_response(),
    };
    if let Some(fail) = refusal(&mut response) {
        response = document(fail, &path, &id, response);
    }
    if let Some(rest) = rest.filter(|_| response.status().as_u16() >= 400)
        && !rest.throw_away().await
    {
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    if let Ok(value) = HeaderValue::from_str(&id) {
        response.headers_mut().insert(REQUEST_ID, value);
    }
    let route = route.as_ref().map_or("(none)", |route| route.as_str());
    let status = response.status();
    metrics.answered(method.as_str(), route, status.as_u16(), started.elapsed());
    // A probe that is answered with an error is not a failed request. The cause is logged
    // separately.
    if status.is_server_error() && route != "/ready" {
        tracing::warn!(%method, route, %status, request_id = %id, "answered");
    } else {
        tracing::debug!(%method, route, %status, request_id = %id, "answered");
    }
    response
}

/// Returns the error of a handler, or converts one that the router produced.
fn refusal(response: &mut Response) -> Option<ApiError> {
    if let Some(fail) = response.extensions_mut().remove::<ApiError>() {
        return Some(fail);
    }
    let shaped = response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| {
        kind.as_bytes().starts_with(b"application/") || kind.as_bytes().starts_with(b"text/html")
    });
    if shaped {
        return None;
    }
    match response.status() {
        StatusCode::NOT_FOUND => Some(ApiError::new(Code::RouteUnknown)),
        StatusCode::METHOD_NOT_ALLOWED => Some(ApiError::new(Code::MethodNotAllowed)),
        StatusCode::PAYLOAD_TOO_LARGE => Some(ApiError::new(Code::TooLarge)),
        StatusCode::UNSUPPORTED_MEDIA_TYPE => Some(ApiError::new(Code::MediaTypeUnsupported)),
        StatusCode::INTERNAL_SERVER_ERROR => Some(ApiError::new(Code::Internal)),
        status if status.is_client_error() => Some(ApiError::new(Code::ParamInvalid)),
        _ => None,
    }
}

fn document(fail: ApiError, path: &str, id: &str, refused: Response) -> Response {
    let status = fail.status();
    let problem = fail.problem(path, id);
    let retry = problem.retry_after_ms.map(|ms| ms.div_ceil(1_000).max(1));
    let body = serde_json::to_vec(&problem).unwrap_or_default();
    let mut response = Response::new(Body::from(body));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    // Keeps other headers of the original answer, such as `Allow`.
    headers.extend(refused.headers().iter().map(|(k, v)| (k.clone(), v.clone())));
    headers.remove(header::CONTENT_LENGTH);
    let kind = HeaderValue::from_static("application/problem+json");
    headers.insert(header::CONTENT_TYPE, kind);
    if let Some(seconds) = retry {
        headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    }
    if status == StatusCode::UNAUTHORIZED {
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    response
}

fn request_id(headers: &HeaderMap) -> Arc<str> {
    let given = headers.get(&REQUEST_ID).and_then(|id| id.to_str().ok()).filter(|id| {
        !id.is_empty() && id.len() <= REQUEST_ID_BYTES && id.bytes().all(|b| b.is_ascii_graphic())
    });
    match given {
        Some(id) => id.into(),
        None => fresh().into(),
    }
}

/// Creates a request id from the process id, the clock and a counter, so that repetition is very
/// unlikely.
fn fresh() -> String {
    use std::sync::atomic::{AtomicU64, Ordering};
    static NEXT: AtomicU64 = AtomicU64::new(0);
    let number = NEXT.fetch_add(1, Ordering::Relaxed);
    format!("req-{:x}-{:x}-{number:x}", std::process::id(), crate::clock::now().0)
}

/// Idempotency key of a request that creates something: the client's, or one created by the node
/// and returned.
#[derive(Clone, Debug)]
pub(crate) struct Key {
    /// Text of the idempotency key.
    pub text: String,
}

impl Key {
    /// Takes the client's idempotency key, or creates a random one.
    ///
    /// # Errors
    /// The operating system provides no random bytes.
    pub(crate) fn or_drawn(
        given: Option<String>,
        vault: &crate::vault::Vault,
    ) -> Result<Self, ApiError> {
        if let Some(text) = given
            && !is_planted(Mutant::KeyIgnored)
        {
            return Ok(Self { text });
        }
        let bytes: [u8; 16] = vault.random()?;
        Ok(Self { text: super::admin::hex(&bytes) })
    }

    /// Requires the client to send an idempotency key. Used for requests that move money.
    ///
    /// # Errors
    /// `key_missing` if the client sent none.
    pub(crate) fn required(given: Option<String>) -> Result<Self, ApiError> {
        given.map(|text| Self { text }).ok_or_else(|| ApiError::new(Code::KeyMissing))
    }
}
