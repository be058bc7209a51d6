//! Payment intents, and the answers of banks to them.

use super::{
    CARDS, CUSTOMERS, INTENTS, StripeImitation, StripeRequest, StripeResponse, StripeResult, number,
};
use crate::sandbox::cards::{CONFIRMED_TOKENS, DECLINED_TOKENS, LATE_TOKENS, UNCAPTURABLE_TOKENS};
use serde_json::{Value, json};

/// Most payments. All are kept in memory.
const MOST: usize = 50_000;
/// Seconds until the bank answers for a late test card.
const LATE_S: i64 = 3;

fn refused<T>(code: &str, param: &str, message: &str) -> Result<T, StripeResponse> {
    Err(StripeResponse::refused(code, param, message))
}

fn card_error(word: &str) -> Value {
    json!({"type": "card_error", "code": "card_declined", "decline_code": word,
        "message": "Your card was declined."})
}

/// Returns whether a payment has a test card whose token begins so.
pub(super) fn has_token(intent: &Value, start: &str) -> bool {
    intent["payment_method"].as_str().is_some_and(|it| it.starts_with(start))
}

impl StripeImitation {
    /// Creates a card, as an app does with Stripe's library. Its bank answers with `pays`, `asks`,
    /// or the code of a decline.
    pub fn new_card(&mut self, bank: &str) -> String {
        let card = self.add(
            CARDS,
            "pm",
            json!({"object": "payment_method", "customer": null, "bank": bank}),
        );
        card["id"].as_str().unwrap_or_default().to_owned()
    }

    pub(super) fn pay(&mut self, asked: &StripeRequest) -> StripeResult {
        let (amount, customer) = (asked.number("amount")?, asked.field("customer"));
        let (token, kind) =
            (asked.field("payment_method"), asked.field("allowed_payment_method_types[0]"));
        if self.all(INTENTS).len() >= MOST {
            return Err(StripeResponse { status: 507, ..StripeResponse::failed() });
        }
        let bank = if kind.is_empty() {
            self.bank_of(token, customer, amount)?
        } else if kind == self.platform.inactive {
            return refused("", "", "Activate this type in the dashboard");
        } else {
            "asks".to_owned()
        };
        let mut intent = self.add(
            INTENTS,
            "pi",
            json!({"object": "payment_intent", "amount": amount,
            "amount_capturable": 0, "amount_received": 0, "currency": asked.field("currency"),
            "customer": customer, "payment_method": token, "latest_charge": null,
            "payment_method_types": [if kind.is_empty() { "card" } else { kind }],
            "setup_future_usage": asked.field("setup_future_usage"), "status": "processing",
            "capture_method": asked.field("capture_method"), "metadata": asked.metadata()}),
        );
        let id = intent["id"].as_str().unwrap_or_default().to_owned();
        intent["client_secret"] = json!(format!("{id}_secret_{}", self.made));
        match bank.as_str() {
            "pays" => return Ok(self.set_aside(intent)),
            "waits" => {}
            "asks" => {
                let page = self.platform.bank_page.as_deref();
                let url = format!("{}/{id}", page.unwrap_or("https://bank.example"));
                intent["status"] = json!("requires_action");
                intent["next_action"] = match (kind, page) {
                    ("", None) => Value::Null,
                    ("blik", None) => json!({"type": "blik_authorize"}),
                    ("mb_way", None) => json!({"type": "mb_way_await_authorization"}),
                    _ => json!({"type": "redirect_to_url", "redirect_to_url":
                        {"url": url, "return_url": asked.field("return_url")}}),
                };
            }
            word => {
                self.decline(intent, word);
                return Err(StripeResponse::error(402, &card_error(word)));
            }
        }
        Ok(self.put(INTENTS, intent))
    }

    /// Checks a payment by card, and returns its bank's answer.
    fn bank_of(&self, token: &str, customer: &str, amount: i64) -> Result<String, StripeResponse> {
        if self.platform.refuses_cards {
            return refused("parameter_unknown", "capture_method", "Received unknown parameter");
        }
        if amount < self.platform.smallest.max(1) {
            return refused("amount_too_small", "amount", "Amount must be at least the minimum");
        }
        if self.get(CUSTOMERS, customer).is_err() {
            return refused("resource_missing", "customer", "No such customer");
        }
        // Everybody can use a test card again and again.
        if !token.starts_with("pm_") || token.starts_with("pm_card_") {
            let banks = [
                (DECLINED_TOKENS, "card_declined"),
                (CONFIRMED_TOKENS, "asks"),
                (LATE_TOKENS, "waits"),
            ];
            return Ok(banks
                .iter()
                .find(|it| token.starts_with(it.0))
                .map_or("pays", |it| it.1)
                .to_owned());
        }
        let unusable = |message| refused("resource_missing", "payment_method", message);
        let Ok(card) = self.get(CARDS, token) else { return unusable("No such PaymentMethod") };
        match card["customer"].as_str() {
            Some(owner) if owner != customer => {
                unusable("The customer does not have this payment method")
            }
            None if card["used"] == true => {
                refused("", "", "This PaymentMethod may not be used again.")
            }
            Some(_) | None => Ok(card["bank"].as_str().unwrap_or_default().to_owned()),
        }
    }

    fn decline(&mut self, mut intent: Value, word: &str) -> Value {
        (intent["status"], intent["last_payment_error"]) =
            (json!("requires_payment_method"), card_error(word));
        self.put(INTENTS, intent)
    }

    /// Authorizes a payment, as its bank would. If the request has asked for that, the card then
    /// belongs to the customer.
    pub fn set_aside(&mut self, mut intent: Value) -> Value {
        let amount = number(&intent, "amount");
        if let Ok(mut card) = self.get(CARDS, intent["payment_method"].as_str().unwrap_or_default())
        {
            card["used"] = json!(true);
            if intent["setup_future_usage"] != "" {
                card["customer"] = intent["customer"].clone();
            }
            self.put(CARDS, card);
        }
        self.made += 1;
        (intent["status"], intent["amount_capturable"]) =
            (json!("requires_capture"), json!(amount));
        intent["latest_charge"] = json!({"id": format!("ch_{}", self.made), "object": "charge",
            "disputed": false, "amount": amount, "amount_captured": 0, "amount_refunded": 0});
        if intent["capture_method"] == "automatic" {
            self.take(intent, amount)
        } else {
            self.put(INTENTS, intent)
        }
    }

    /// Answers on the bank's page. An open page can still pay at once after its attempt has ended.
    pub(in super::super) fn confirm(&mut self, id: &str, yes: bool) -> StripeResult {
        let intent = self.get(INTENTS, id)?;
        let pays =
            yes && intent["capture_method"] == "automatic" && intent["status"] != "succeeded";
        if intent["status"] != "requires_action" && !pays {
            return Err(StripeResponse {
                status: 409,
                ..StripeResponse::refused("", "", "It was decided")
            });
        }
        Ok(if yes { self.set_aside(intent) } else { self.decline(intent, "not_confirmed") })
    }

    /// Authorizes the late test cards whose time has come.
    pub(in super::super) fn approve_late(&mut self) {
        let is_due = |it: &&Value| {
            it["status"] == "processing" && number(it, "created") + LATE_S <= self.now_ms / 1_000
        };
        let due = Vec::from_iter(self.all(INTENTS).iter().filter(is_due).cloned());
        due.into_iter().for_each(|intent| drop(self.set_aside(intent)));
    }

    /// Changes a new payment as if Stripe had failed before it asked the bank.
    pub(super) fn break_off(&mut self, mut intent: Value) {
        (intent["status"], intent["amount_capturable"]) =
            (json!("requires_confirmation"), json!(0));
        intent["latest_charge"] = Value::Null;
        self.put(INTENTS, intent);
    }

    pub(super) fn capture(&mut self, id: &str, asked: &StripeRequest) -> StripeResult {
        let mut intent = self.get(INTENTS, id)?;
        let held = number(&intent, "amount_capturable");
        let amount = asked.number("amount_to_capture").unwrap_or(held);
        if intent["status"] != "requires_capture" {
            return refused("payment_intent_unexpected_state", "", "It could not be captured");
        }
        if has_token(&intent, UNCAPTURABLE_TOKENS) {
            return Err(StripeResponse::error(402, &card_error("card_expired")));
        }
        if amount > held {
            return refused("amount_too_large", "amount_to_capture", "Amount is too large");
        }
        if amount < held && intent["payment_method_types"][0] == "mobilepay" {
            return refused("", "amount_to_capture", "This method captures only the full amount");
        }
        for (name, value) in asked.metadata() {
            intent["metadata"][name] = json!(value);
        }
        Ok(self.take(intent, amount))
    }

    fn take(&mut self, mut intent: Value, amount: i64) -> Value {
        (intent["status"], intent["amount_capturable"]) = (json!("succeeded"), json!(0));
        intent["amount_received"] = json!(amount);
        intent["latest_charge"]["amount_captured"] = json!(amount);
        self.put(INTENTS, intent)
    }

    pub(super) fn cancel(&mut self, id: &str) -> StripeResult {
        let mut intent = self.get(INTENTS, id)?;
        if intent["status"] == "succeeded" || intent["status"] == "canceled" {
            return refused("payment_intent_unexpected_state", "", "You cannot cancel this");
        }
        (intent["status"], intent["amount_capturable"]) = (json!("canceled"), json!(0));
        Ok(self.put(INTENTS, intent))
    }
}
