//! Repeats a read that lacked a person's key, once the key has come from another node.
//!
//! A new node has the orders before it has the keys. Its answer would otherwise look complete
//! without the address, the note and the allergies.

use crate::http::request::error::ApiError;
use axum::body::Body;
use axum::extract::Request;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use node_people::vault::{People, SealError};
use std::time::Duration;

/// Longest wait for the keys. Afterwards the client is told to try again.
const WITHIN: Duration = Duration::from_secs(2);

/// Runs a handler. `people` is `None` for a request that must not run twice.
pub(super) async fn run(people: Option<People>, request: Request, next: Next) -> Response {
    let Some(people) = people else { return next.run(request).await };
    let (head, body) = request.into_parts();
    let first = next.clone().run(Request::from_parts(head.clone(), body));
    let (response, late) = people.watching(first).await;
    if late.is_empty() {
        return response;
    }
    match tokio::time::timeout(WITHIN, people.fetched(&late)).await {
        Ok(()) => next.run(Request::from_parts(head, Body::empty())).await,
        Err(_) => ApiError::from(SealError::KeyMissing).into_response(),
    }
}
