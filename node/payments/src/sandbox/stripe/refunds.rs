//! Money that goes back to customers: refunds and disputes.

use super::payments::has_token;
use super::{
    DISPUTES, INTENTS, REFUNDS, StripeImitation, StripeRequest, StripeResponse, StripeResult,
    number,
};
use crate::sandbox::cards::UNREFUNDABLE_TOKENS;
use serde_json::{Value, json};

impl StripeImitation {
    pub(super) fn refund(&mut self, asked: &StripeRequest) -> StripeResult {
        let (mut intent, amount) =
            (self.get(INTENTS, asked.field("payment_intent"))?, asked.number("amount")?);
        let charge = &intent["latest_charge"];
        let refunded = number(charge, "amount_refunded").saturating_add(amount);
        let is_won = |it: &Value| it["payment_intent"] == intent["id"] && it["status"] == "won";
        if charge["disputed"] == true && !self.all(DISPUTES).iter().any(is_won) {
            return Err(StripeResponse::refused("charge_disputed", "", "It has been charged back"));
        }
        if amount <= 0 || refunded > number(charge, "amount_captured") {
            return Err(StripeResponse::refused(
                "",
                "amount",
                "Amount is greater than unrefunded amount",
            ));
        }
        let lacks_funds = self.platform.refunds_need_balance && self.platform.available < amount;
        let mut refund = json!({"object": "refund", "amount": amount, "status": "succeeded",
            "payment_intent": intent["id"], "metadata": asked.metadata()});
        if lacks_funds && intent["payment_method_types"][0] == "card" {
            (refund["status"], refund["pending_reason"]) =
                (json!("pending"), json!("insufficient_funds"));
        } else if lacks_funds || has_token(&intent, UNREFUNDABLE_TOKENS) {
            let why = if lacks_funds { "insufficient_funds" } else { "expired_or_canceled_card" };
            (refund["status"], refund["failure_reason"]) = (json!("failed"), json!(why));
            return Ok(self.add(REFUNDS, "re", refund));
        }
        intent["latest_charge"]["amount_refunded"] = json!(refunded);
        self.put(INTENTS, intent);
        Ok(self.add(REFUNDS, "re", refund))
    }

    /// Creates or changes the dispute about a payment, or an inquiry that may lead to one. `moved`
    /// are the amounts so far: negative ones were taken from the city, and positive ones returned.
    pub fn dispute(&mut self, mut intent: Value, status: &str, moved: &[i64]) -> Value {
        let known =
            self.all(DISPUTES).iter().find(|it| it["payment_intent"] == intent["id"]).cloned();
        let mut dispute = known.unwrap_or_else(|| {
            let amount = number(&intent, "amount_received")
                - number(&intent["latest_charge"], "amount_refunded");
            self.add(
                DISPUTES,
                "du",
                json!({"object": "dispute", "amount": amount, "payment_intent": intent["id"]}),
            )
        });
        dispute["status"] = json!(status);
        dispute["balance_transactions"] = moved.iter().map(|it| json!({"amount": it})).collect();
        intent["latest_charge"]["disputed"] = json!(moved.iter().any(|it| *it < 0));
        self.put(INTENTS, intent);
        self.put(DISPUTES, dispute)
    }

    /// Opens a dispute about a captured payment, or decides it: `Some(true)` for the city.
    pub(in super::super) fn step_dispute(&mut self, id: &str, won: Option<bool>) -> StripeResult {
        let intent = self.get(INTENTS, id)?;
        let known = self.all(DISPUTES).iter().find(|it| it["payment_intent"] == id);
        let is_open = known.is_some_and(|it| it["status"] == "needs_response");
        let amount = number(&intent, "amount_received");
        Ok(match won {
            None if known.is_none() && amount > 0 => {
                self.dispute(intent, "needs_response", &[-amount])
            }
            Some(true) if is_open => self.dispute(intent, "won", &[-amount, amount]),
            Some(false) if is_open => self.dispute(intent, "lost", &[-amount]),
            _ => {
                let why = "A captured payment can be disputed once, and then be decided once";
                return Err(StripeResponse { status: 409, ..StripeResponse::refused("", "", why) });
            }
        })
    }
}
