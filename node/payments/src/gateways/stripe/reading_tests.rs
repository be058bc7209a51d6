//! Tests of converting Stripe's objects.

use super::*;
use cluster_config::Gateway;
use serde_json::json;

fn reading(currency: &str, names_only: bool) -> StripeConverter {
    StripeConverter { charging: Gateway::Stripe.charging(currency).unwrap(), names_only }
}

fn intent(status: &str) -> Value {
    json!({"id": "pi_1", "status": status, "amount": 1_250, "created": 5,
        "client_secret": "pi_1_secret_x", "amount_received": 900,
        "last_payment_error": {"code": "card_declined", "message": "for people"}})
}

#[test]
fn status_of_a_payment_intent_decides_the_authorization_result() {
    let euro = reading("EUR", true);
    let answer = |status: &str| euro.authorization(&intent(status));
    let done = GatewayAnswer::Done { gateway_ref: "pi_1".to_owned(), amount: Some(Money(1_250)) };
    assert_eq!(answer("requires_capture"), Ok(done));
    assert_eq!(answer("requires_payment_method"), Ok(declined("card_declined")));
    assert_eq!(answer("canceled"), Ok(declined("canceled")));
    assert_eq!(answer("processing"), Err(NoAnswer::Undecided));
    assert_eq!(answer("something new"), Err(NoAnswer::Unreadable));
    assert_eq!(euro.captured(&intent("succeeded")), Some(Money(900)));
    assert_eq!(euro.captured(&intent("requires_capture")), None);
}

#[test]
fn stored_url_for_confirming_a_payment_contains_no_secret() {
    let mut asked = intent("requires_action");
    let kept = |asked: &Value, names_only| reading("EUR", names_only).action_url(asked).unwrap();
    assert_eq!(kept(&asked, true), "stripe:pi_1");
    assert_eq!(kept(&asked, false), "stripe:pi_1_secret_x", "for nodes of the first level");
    // The address of a bank's page contains a secret too.
    let page = "https://hooks.stripe.com/3d?client_secret=src_1";
    asked["next_action"] = json!({"type": "redirect_to_url", "redirect_to_url": {"url": page}});
    assert_eq!(kept(&asked, true), "stripe:pi_1");
    assert_eq!(secret_url(&asked).as_deref(), Some(page));
    assert_eq!(named_intent("stripe:pi_1"), Some("pi_1"));
    for whole in ["stripe:pi_1_secret_x", page, "https://bank.example"] {
        assert_eq!(named_intent(whole), None, "{whole}");
    }
}

#[test]
fn stripe_amounts_are_converted_to_the_unit_of_the_city() {
    let seen = |currency: &str, amount: i64, metadata: Value| {
        let intent = json!({"amount": amount, "metadata": metadata});
        reading(currency, true).amount(&intent).unwrap().0
    };
    assert_eq!(seen("ISK", 249_000, json!({})), 2_490);
    assert_eq!(seen("JPY", 500, json!({})), 500);
    assert_eq!(seen("KWD", 5_120, json!({})), 5_120);
    assert_eq!(seen("KWD", 5_120, json!({"amount": "5124"})), 5_124, "what was asked for");
    assert_eq!(seen("KWD", 5_120, json!({"amount": "9999"})), 5_120, "not what it stands for");
}

#[test]
fn stage_of_a_dispute_depends_on_whether_the_bank_took_or_returned_the_money() {
    let stage = |status: &str, moved: &[i64]| {
        let moved: Vec<_> = moved.iter().map(|amount| json!({"amount": amount})).collect();
        let dispute = json!({"id": "dp_1", "amount": 700, "status": status,
            "balance_transactions": moved});
        reading("EUR", true).dispute(&dispute).unwrap().stage
    };
    assert_eq!(stage("warning_needs_response", &[]), DisputeStage::Inquiry);
    assert_eq!(stage("warning_under_review", &[]), DisputeStage::Inquiry);
    for nothing in ["warning_closed", "prevented", "needs_response", "won", "something new"] {
        assert_eq!(stage(nothing, &[]), DisputeStage::Nothing, "{nothing}");
    }
    for taken in ["needs_response", "under_review", "something new"] {
        assert_eq!(stage(taken, &[-700]), DisputeStage::Taken, "{taken}");
    }
    assert_eq!(stage("won", &[-700]), DisputeStage::Taken, "until the money is back");
    assert_eq!(stage("won", &[-700, 700]), DisputeStage::GivenBack);
    assert_eq!(stage("lost", &[-700]), DisputeStage::Lost);
    assert_eq!(stage("lost", &[-700, 200]), DisputeStage::Lost, "a part that was refunded before");
}

#[test]
fn most_advanced_of_several_payment_intents_is_chosen() {
    let both = vec![intent("canceled"), intent("requires_capture"), intent("requires_action")];
    assert_eq!(furthest(both).unwrap()["status"], "requires_capture");
    assert_eq!(furthest(Vec::new()), None);
}
