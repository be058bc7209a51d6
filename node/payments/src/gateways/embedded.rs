//! A payment gateway inside the node. It needs no key and moves no money.
//!
//! Its answer depends only on the payment. So a repeated request gets the same answer, even from
//! another node after a change of leader.

use super::{GatewayJob, NoAnswer, declined};
use crate::sandbox::cards::{DECLINED_TOKENS, UNCAPTURABLE_TOKENS, UNREFUNDABLE_TOKENS};
use domain::payment::{GatewayAnswer, Work};
use std::time::Duration;

/// Simulated payment gateway inside the node.
#[derive(Clone, Copy, Debug)]
pub struct EmbeddedGateway {
    latency: Duration,
}

impl EmbeddedGateway {
    /// Creates a gateway that answers each request after this delay.
    pub fn new(latency: Duration) -> Self {
        Self { latency }
    }

    pub(super) async fn ask(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let GatewayJob { payment, work, .. } = *job;
        if !self.latency.is_zero() {
            tokio::time::sleep(self.latency).await;
        }
        // It has no page of a bank, so local methods pay without one.
        let Some(token) = payment.method.token().or(payment.method.local().map(|_| "")) else {
            return Err(NoAnswer::Undecided);
        };
        let refused = |tokens: &str, reason| token.starts_with(tokens).then_some(reason);
        let refused = match work {
            Work::Authorize { .. } => refused(DECLINED_TOKENS, "card_declined"),
            Work::Capture { .. } => refused(UNCAPTURABLE_TOKENS, "card_expired"),
            Work::Refund { .. } => refused(UNREFUNDABLE_TOKENS, "card_closed"),
            Work::Confirm { .. } | Work::Void { .. } => None,
        };
        if let Some(reason) = refused {
            return Ok(declined(reason));
        }
        let (gateway_ref, amount) = match work {
            Work::Authorize { .. } | Work::Confirm { .. } => {
                (format!("emb_{}", payment.id), Some(payment.amount))
            }
            Work::Capture { .. } => (format!("emb_{}", payment.id), Some(payment.to_capture)),
            Work::Void { .. } => (format!("emb_{}", payment.id), None),
            Work::Refund { refund_id, .. } => (format!("emb_{refund_id}"), None),
        };
        Ok(GatewayAnswer::Done { gateway_ref, amount })
    }
}
