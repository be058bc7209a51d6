//! Accepts the steps that a courier's phone recorded while it was offline.

use super::steps::{ReportedStep, Steps};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::deliveries as shape;
use api::problem::Problem;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::ids::OrderId;
use domain::limits::BATCH_EVENTS;
use futures_util::future::join_all;
use std::collections::BTreeMap;

/// Report delivery steps that were made while the phone was offline
///
/// The answer has status 207 and one result for each event, in the order sent. Events of one order
/// are applied in the order in which they occurred. Repeating the whole batch is safe.
#[utoipa::path(post, path = "/delivery/{id}/batch", tag = "couriers",
    params(("id" = String, Path,
    description = "Courier id, cou_.., or `me` for your own")),
    request_body(content = shape::BatchRequest, example = json!({"events": [
        {"event_id": "e-17", "order_id": "ord_0001AAAAAAAAAAAAAAAAAAAAAA", "status": "at_door",
            "occurred_at": "2026-03-01T18:40:00.000Z"},
        {"event_id": "e-18", "order_id": "ord_0001AAAAAAAAAAAAAAAAAAAAAA", "status": "delivered",
            "occurred_at": "2026-03-01T18:41:30.000Z", "proof": {"pin": "4711"}}]})),
    responses((status = 207, body = shape::BatchAnswer, description = "One result for each event"),
        (status = "default", body = Problem, description = "The whole batch was refused")))]
pub(super) async fn batch(
    steps: Steps,
    Json(body): Json<shape::BatchRequest>,
) -> ApiResult<impl IntoResponse> {
    let events = body.events;
    if events.is_empty() || events.len() > BATCH_EVENTS {
        let rule = format!("must have 1 to {BATCH_EVENTS} events");
        return Err(ApiError::field(Code::FieldInvalid, "/events", rule));
    }
    let mut by_order: BTreeMap<OrderId, Vec<(usize, shape::BatchEvent)>> = BTreeMap::new();
    for (place, event) in events.into_iter().enumerate() {
        by_order.entry(event.order_id).or_default().push((place, event));
    }
    // Different orders are processed in parallel, the steps of one order in sequence.
    let told = join_all(by_order.into_values().map(|events| in_turn(&steps, events))).await;
    let mut results: Vec<_> = told.into_iter().flatten().collect();
    results.sort_by_key(|(place, _)| *place);
    let results = results.into_iter().map(|(_, result)| result).collect();
    Ok((StatusCode::MULTI_STATUS, axum::Json(shape::BatchAnswer { results })))
}

/// Processes the delivery steps that a courier recorded offline for one order, oldest first.
async fn in_turn(
    steps: &Steps,
    mut events: Vec<(usize, shape::BatchEvent)>,
) -> Vec<(usize, shape::BatchResult)> {
    events.sort_by_key(|(_, event)| event.occurred_at);
    let mut results = Vec::with_capacity(events.len());
    for (place, event) in events {
        let event_id = event.event_id.clone();
        let word = ReportedStep {
            order_id: event.order_id,
            status: event.status,
            fence: event.fence,
            occurred_at: Some(event.occurred_at.0),
            reason: event.reason,
            event_id: Some(event.event_id),
            proof: event.proof,
        };
        results.push((
            place,
            match steps.take_down(word).await {
                Ok(done) => shape::BatchResult {
                    event_id,
                    status: StatusCode::OK.as_u16(),
                    index: Some(done.index),
                    problem: None,
                },
                Err(fail) => shape::BatchResult {
                    event_id,
                    status: fail.status().as_u16(),
                    index: None,
                    problem: Some(
                        fail.under(&format!("/events/{place}"))
                            .problem(&format!("/v1/delivery/me/batch#/events/{place}"), ""),
                    ),
                },
            },
        ));
    }
    results
}
