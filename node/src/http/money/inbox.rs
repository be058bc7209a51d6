//! Receives webhook calls of payment gateways. Only their signature authenticates them.

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::problem::Problem;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use domain::payment::RecordGatewayEvent;
use domain::{Actor, Command, Rejection};
use node_payments::gateways::{Gateway, InboundError, InboundEvent};
use node_process::clock;
use node_process::metrics::Metrics;
use storage::Reader;

/// Receive an event from the payment gateway
///
/// Only gateways can use it: they must sign the body. The event is stored before the answer is
/// sent, and a repeated event changes nothing. Events that do not concern this city are accepted
/// and ignored, so that the gateway does not repeat them.
#[utoipa::path(post, path = "/gateway/{name}", tag = "gateway", security(()),
    params(("name" = String, Path,
        description = "The gateway, as `payments.gateway` in the configuration")),
    request_body(content = String, content_type = "application/octet-stream",
        description = "The event, exactly as it was signed"),
    responses((status = 200, description = "Received"),
        (status = "default", body = Problem,
            description = "Refused; the gateway should send it again later")))]
pub(super) async fn take(
    State(gateway): State<Gateway>,
    State(metrics): State<Metrics>,
    State(reader): State<Reader>,
    log: Log,
    Path(name): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> ApiResult<StatusCode> {
    // Another gateway cannot have a valid signature for this city.
    if name != gateway.name() {
        metrics.gateway_event("refused");
        return Err(ApiError::because(
            Code::SignatureWrong,
            "this city uses another gateway: see payments.gateway in the configuration",
        ));
    }
    let inbound = match gateway.inbound(&headers, &body, clock::now()).await {
        Ok(Some(inbound)) => inbound,
        Ok(None) => {
            metrics.gateway_event("ignored");
            return Ok(StatusCode::OK);
        }
        Err(wrong) => {
            metrics.gateway_event("refused");
            return Err(refused(&wrong));
        }
    };
    let payment = match inbound.payment_id {
        Some(id) => reader.view().payment(id)?,
        None => None,
    };
    let is_about_a_twin = payment.is_some_and(|payment| inbound.is_about_a_twin(&payment));
    let InboundEvent { event_id, payment_id, fact, .. } = inbound;
    let Some(payment_id) = payment_id.filter(|_| !is_about_a_twin) else {
        metrics.gateway_event("unknown");
        return Ok(StatusCode::OK);
    };
    let gateway = gateway.name().to_owned();
    let wish = RecordGatewayEvent { gateway, event_id, payment_id, fact };
    let decided = log.decide(Actor::System, Command::RecordGatewayEvent(wish)).await?;
    metrics.gateway_event(match decided {
        Ok(done) if done.changed => "taken",
        Ok(_) => "repeated",
        Err(Rejection::PaymentUnknown) => "unknown",
        // The gateway sends it again until the city is open, or cold storage answers.
        Err(why @ (Rejection::CityClosed | Rejection::Cold { .. })) => return Err(why.into()),
        Err(why) => {
            // Every retry of this event will fail too. The reconciliation with the gateway will
            // find what it reported.
            tracing::warn!(
                %why,
                "an event with the gateway's name was refused: check payments.webhook_secret_file"
            );
            "refused"
        }
    });
    Ok(StatusCode::OK)
}

fn refused(wrong: &InboundError) -> ApiError {
    match wrong {
        InboundError::Signature(why) => ApiError::because(Code::SignatureWrong, why.to_string()),
        InboundError::Unreadable => ApiError::because(Code::BodyMalformed, wrong.to_string()),
        InboundError::NoAnswer(why) => {
            ApiError::because(Code::Behind, why.to_string()).retry_after_ms(5_000)
        }
    }
}
