//! Parses the webhooks that Stripe sends.

use super::super::InboundError;
use super::super::remote::{RemoteDispute, RemoteState};
use super::convert::{StripeConverter, lacks_funds, text};
use domain::payment::GatewayFact;
use serde_json::Value;

/// An event from Stripe and the payment that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StripeEvent {
    pub event_id: String,
    /// The payment intent. `None` if the event is about a refund or a dispute.
    pub whole_intent: Option<Value>,
    /// Stripe's id of the payment intent.
    pub intent: Option<String>,
    pub fact: GatewayFact,
    /// True if the event is about a refund for which the balance is too low.
    pub lacks_funds: bool,
}

/// Parses an event. `None` if its type is of no interest to the city.
///
/// # Errors
/// If the body is not a valid event.
pub(super) fn read(
    body: &[u8],
    reading: StripeConverter,
) -> Result<Option<StripeEvent>, InboundError> {
    let event: Value = serde_json::from_slice(body).map_err(|_| InboundError::Unreadable)?;
    let id = text(&event, "/id").ok_or(InboundError::Unreadable)?;
    let kind = text(&event, "/type").ok_or(InboundError::Unreadable)?;
    // A thin event contains no object. The comparison with Stripe finds its change.
    let Some(object) = event.pointer("/data/object") else { return Ok(None) };
    let Some(fact) = fact(kind, object, reading) else { return Ok(None) };
    let is_intent = kind.starts_with("payment_intent.");
    let intent = text(object, if is_intent { "/id" } else { "/payment_intent" });
    Ok(Some(StripeEvent {
        event_id: id.to_owned(),
        whole_intent: is_intent.then(|| object.clone()),
        intent: intent.map(str::to_owned),
        fact,
        lacks_funds: lacks_funds(object),
    }))
}

fn fact(kind: &str, object: &Value, reading: StripeConverter) -> Option<GatewayFact> {
    let gateway_ref = || text(object, "/id").map(str::to_owned);
    Some(match kind {
        "payment_intent.amount_capturable_updated" => {
            let amount = reading.capturable(object)?;
            GatewayFact::Authorized { gateway_ref: gateway_ref()?, amount }
        }
        "payment_intent.requires_action" => GatewayFact::ActionRequired {
            gateway_ref: gateway_ref()?,
            url: reading.action_url(object)?,
        },
        "payment_intent.payment_failed" => {
            let RemoteState::Declined { reason } = reading.state(object)? else { return None };
            GatewayFact::Declined { reason }
        }
        "payment_intent.succeeded" => GatewayFact::Captured { amount: reading.captured(object)? },
        "payment_intent.canceled" => GatewayFact::Voided,
        "refund.created" | "refund.updated" | "refund.failed" | "charge.refund.updated" => {
            let refund = reading.refund(object)?;
            let refund_id = refund.refund_id?;
            match refund.done? {
                true => GatewayFact::Refunded { refund_id },
                false => GatewayFact::RefundFailed { refund_id },
            }
        }
        // The opening and closing of a dispute do not show whether money was transferred. These
        // events do.
        "charge.dispute.funds_withdrawn" => {
            let RemoteDispute { dispute_id, amount, .. } = reading.dispute(object)?;
            GatewayFact::DisputeOpened { dispute_id, amount }
        }
        "charge.dispute.funds_reinstated" if text(object, "/status") != Some("lost") => {
            let dispute_id = reading.dispute(object)?.dispute_id;
            GatewayFact::DisputeClosed { dispute_id, won: true }
        }
        "charge.dispute.closed" if text(object, "/status") == Some("lost") => {
            let dispute_id = reading.dispute(object)?.dispute_id;
            GatewayFact::DisputeClosed { dispute_id, won: false }
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use cluster_config::Gateway;
    use domain::money::Money;
    use serde_json::json;

    fn told(kind: &str, object: Value) -> Option<GatewayFact> {
        let event = json!({"id": "evt_1", "type": kind, "data": {"object": object}});
        let charging = Gateway::Stripe.charging("EUR").unwrap();
        let reading = StripeConverter { charging, names_only: true };
        read(event.to_string().as_bytes(), reading).unwrap().map(|told| told.fact)
    }

    #[test]
    fn webhook_event_is_parsed_or_ignored_by_its_type() {
        let intent = json!({"object": "payment_intent", "id": "pi_1", "amount": 900,
            "status": "succeeded"});
        let captured = GatewayFact::Captured { amount: Money(900) };
        assert_eq!(told("payment_intent.succeeded", intent.clone()), Some(captured));
        assert_eq!(told("payment_intent.created", intent), None);
        let asked = json!({"object": "payment_intent", "id": "pi_1", "amount": 900,
            "status": "requires_action", "client_secret": "pi_1_secret_x"});
        let url = "stripe:pi_1".to_owned();
        let action = GatewayFact::ActionRequired { gateway_ref: "pi_1".to_owned(), url };
        assert_eq!(told("payment_intent.requires_action", asked), Some(action));
        let charging = Gateway::Stripe.charging("EUR").unwrap();
        let broken = read(b"[]", StripeConverter { charging, names_only: true });
        assert_eq!(broken, Err(InboundError::Unreadable));
    }

    #[test]
    fn dispute_webhooks_are_ignored_unless_the_dispute_moved_money() {
        let dispute = |status: &str| {
            json!({"object": "dispute", "id": "dp_1", "amount": 5, "status": status,
                "payment_intent": "pi_1"})
        };
        let dispute_id = "dp_1".to_owned();
        let opened =
            GatewayFact::DisputeOpened { dispute_id: dispute_id.clone(), amount: Money(5) };
        let closed = |won| GatewayFact::DisputeClosed { dispute_id: dispute_id.clone(), won };
        let told =
            |kind: &str, status: &str| told(&format!("charge.dispute.{kind}"), dispute(status));
        assert_eq!(told("created", "warning_needs_response"), None, "an inquiry");
        assert_eq!(told("created", "needs_response"), None, "its money is told of by itself");
        assert_eq!(told("funds_withdrawn", "needs_response"), Some(opened));
        assert_eq!(told("closed", "warning_closed"), None);
        assert_eq!(told("closed", "prevented"), None);
        assert_eq!(told("closed", "won"), None, "until the money is back");
        assert_eq!(told("funds_reinstated", "won"), Some(closed(true)));
        assert_eq!(told("closed", "lost"), Some(closed(false)));
        assert_eq!(told("funds_reinstated", "lost"), None, "a part that was refunded before");
    }
}
