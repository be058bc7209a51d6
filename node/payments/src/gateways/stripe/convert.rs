//! Converts Stripe's objects to the types of this crate. Missing values become `None` and are never
//! guessed.

use super::super::remote::{DisputeStage, RemoteDispute, RemotePayment, RemoteRefund, RemoteState};
use super::super::{NoAnswer, declined};
use cluster_config::ChargeRules;
use domain::ids::PaymentId;
use domain::money::Money;
use domain::payment::GatewayAnswer;
use domain::payment::decline::CANCELED;
use domain::time::Timestamp;
use serde_json::Value;

/// Prefix of the address for confirming a payment in apps that use Stripe's own library.
const APP: &str = "stripe:";
/// Stands for the address if the customer confirms in the app of their bank.
const BANK_APP: &str = "bank-app:";

/// Settings for converting Stripe's objects.
#[derive(Clone, Copy, Debug)]
pub(super) struct StripeConverter {
    /// Stripe's rules for amounts in the currency.
    pub(super) charging: ChargeRules,
    /// Whether only the id of the payment intent is stored instead of the address for confirming a
    /// payment, because the address is secret. Nodes of the first release need the full address.
    pub(super) names_only: bool,
}

pub(super) fn text<'v>(value: &'v Value, pointer: &str) -> Option<&'v str> {
    value.pointer(pointer)?.as_str()
}

/// The city's payment id in the metadata of a Stripe object.
pub(super) fn payment_id(object: &Value) -> Option<PaymentId> {
    text(object, "/metadata/payment_id")?.parse().ok()
}

/// Returns the payment intent with the most advanced status. A payment can have several payment
/// intents if an answer from Stripe was lost.
pub(super) fn furthest(intents: Vec<Value>) -> Option<Value> {
    let rank = |intent: &Value| match text(intent, "/status") {
        Some("succeeded") => 4,
        Some("requires_capture") => 3,
        Some("requires_action" | "processing" | "requires_confirmation") => 2,
        Some("requires_payment_method") => 1,
        _ => 0,
    };
    intents.into_iter().max_by_key(rank)
}

/// Address at which the customer confirms a payment: a page of their bank, or a text with the
/// client secret for an app with Stripe's own library. Only the customer may see it.
pub(super) fn secret_url(intent: &Value) -> Option<String> {
    let kind = text(intent, "/next_action/type").unwrap_or("redirect_to_url");
    if kind == "blik_authorize" || kind.ends_with("await_authorization") {
        return Some(BANK_APP.to_owned());
    }
    let action = &intent["next_action"][kind];
    let page = text(action, "/url").or(text(action, "/hosted_instructions_url")).map(str::to_owned);
    page.or_else(|| Some(format!("{APP}{}", text(intent, "/client_secret")?)))
}

/// Id of the payment intent, if only this id was stored instead of the secret address for
/// confirming a payment. `None` for full addresses.
pub(super) fn named_intent(url: &str) -> Option<&str> {
    url.strip_prefix(APP).filter(|name| !name.contains("_secret_"))
}

/// Returns whether a refund waits, or has failed, because the account's balance is too low.
pub(super) fn lacks_funds(refund: &Value) -> bool {
    let reason = if refund["status"] == "pending" { "pending_reason" } else { "failure_reason" };
    refund[reason] == "insufficient_funds"
}

/// Stripe's code for the reason of a declined payment.
fn decline(intent: &Value) -> String {
    let error = ["decline_code", "code"];
    let word = error.iter().find_map(|name| text(intent, &format!("/last_payment_error/{name}")));
    word.unwrap_or("declined").to_owned()
}

impl StripeConverter {
    /// Reads an amount of money and converts it to the city's unit. If Stripe had to round the
    /// amount, returns the exact one that was requested, which is in the metadata field `asked`.
    fn money(self, object: &Value, pointer: &str, asked: &str) -> Option<Money> {
        let amount = object.pointer(pointer)?.as_i64()?;
        let asked = text(object, &format!("/metadata/{asked}")).and_then(|it| it.parse().ok());
        let same = |asked: &Money| self.charging.there(*asked) == amount;
        Some(asked.map(Money).filter(same).unwrap_or_else(|| self.charging.here(amount)))
    }

    /// Amount that was requested for a payment intent.
    pub(super) fn amount(self, intent: &Value) -> Option<Money> {
        self.money(intent, "/amount", "amount")
    }

    /// Amount that was authorized for a payment intent, or the requested one if Stripe does not
    /// report it.
    pub(super) fn capturable(self, intent: &Value) -> Option<Money> {
        self.money(intent, "/amount_capturable", "amount").or_else(|| self.amount(intent))
    }

    /// Converts the state of a payment intent to the result of an authorization.
    pub(super) fn authorization(self, intent: &Value) -> Result<GatewayAnswer, NoAnswer> {
        let gateway_ref = text(intent, "/id").ok_or(NoAnswer::Unreadable)?.to_owned();
        match self.state(intent).ok_or(NoAnswer::Unreadable)? {
            RemoteState::Pending => Err(NoAnswer::Undecided),
            RemoteState::ActionRequired { url } => {
                Ok(GatewayAnswer::ActionRequired { gateway_ref, url })
            }
            RemoteState::Declined { reason } => Ok(declined(&reason)),
            RemoteState::Voided => Ok(declined(CANCELED)),
            RemoteState::Authorized | RemoteState::Captured => {
                Ok(GatewayAnswer::Done { gateway_ref, amount: self.amount(intent) })
            }
        }
    }

    /// State of a payment intent. `None` if its status is unknown to this release.
    pub(super) fn state(self, intent: &Value) -> Option<RemoteState> {
        Some(match text(intent, "/status")? {
            "processing" | "requires_confirmation" => RemoteState::Pending,
            "requires_action" => RemoteState::ActionRequired { url: self.action_url(intent)? },
            "requires_payment_method" => RemoteState::Declined { reason: decline(intent) },
            "requires_capture" => RemoteState::Authorized,
            "succeeded" => RemoteState::Captured,
            "canceled" => RemoteState::Voided,
            _ => return None,
        })
    }

    /// Address for confirming a payment, in the form in which it may be stored.
    pub(super) fn action_url(self, intent: &Value) -> Option<String> {
        if self.names_only {
            return Some(format!("{APP}{}", text(intent, "/id")?));
        }
        secret_url(intent)
    }

    /// Amount that was captured for a payment intent. `None` if nothing was captured.
    pub(super) fn captured(self, intent: &Value) -> Option<Money> {
        if text(intent, "/status") != Some("succeeded") {
            return None;
        }
        let said = ["/amount_received", "/latest_charge/amount_captured", "/amount"];
        said.iter().find_map(|pointer| self.money(intent, pointer, "captured"))
    }

    pub(super) fn remote_payment(self, intent: &Value) -> Option<RemotePayment> {
        let refunded = intent.pointer("/latest_charge/amount_refunded").and_then(Value::as_i64);
        Some(RemotePayment {
            gateway_ref: text(intent, "/id")?.to_owned(),
            payment_id: payment_id(intent),
            amount: self.amount(intent)?,
            state: self.state(intent)?,
            captured: self.captured(intent).unwrap_or(Money::ZERO),
            refunded: refunded.map_or(Money::ZERO, |amount| self.charging.here(amount)),
            refunds: Vec::new(),
            dispute: None,
            at_once: intent["capture_method"] == "automatic",
            created_at: Timestamp(intent["created"].as_i64()? * 1_000),
        })
    }

    pub(super) fn refund(self, refund: &Value) -> Option<RemoteRefund> {
        Some(RemoteRefund {
            refund_id: text(refund, "/metadata/refund_id").and_then(|id| id.parse().ok()),
            amount: self.money(refund, "/amount", "amount")?,
            done: match text(refund, "/status")? {
                "succeeded" => Some(true),
                "failed" | "canceled" => Some(false),
                _ => None,
            },
            lacks_funds: text(refund, "/id").filter(|_| lacks_funds(refund)).map(str::to_owned),
        })
    }

    /// Converts a dispute. Its stage depends on the money that was transferred and not only on
    /// Stripe's status, because several statuses mean that none was, and Stripe may add new ones.
    pub(super) fn dispute(self, dispute: &Value) -> Option<RemoteDispute> {
        let moved = dispute["balance_transactions"].as_array().into_iter().flatten();
        let moved: Vec<i64> = moved.filter_map(|it| it["amount"].as_i64()).collect();
        let (taken, back) = (moved.iter().any(|it| *it < 0), moved.iter().any(|it| *it > 0));
        let stage = match text(dispute, "/status")? {
            "warning_needs_response" | "warning_under_review" if !taken => DisputeStage::Inquiry,
            _ if !taken => DisputeStage::Nothing,
            "lost" => DisputeStage::Lost,
            _ if back => DisputeStage::GivenBack,
            _ => DisputeStage::Taken,
        };
        Some(RemoteDispute {
            dispute_id: text(dispute, "/id")?.to_owned(),
            amount: self.charging.here(dispute["amount"].as_i64()?),
            stage,
        })
    }
}

#[cfg(test)]
#[path = "reading_tests.rs"]
mod tests;
