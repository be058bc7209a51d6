//! Tests the decisions of the simulated payment gateway.

use super::*;

fn wish(reference: &str, token: &str) -> Authorize {
    Authorize {
        mark: None,
        redirect: None,
        reference: reference.to_owned(),
        token: token.to_owned(),
        amount: 1_000,
        currency: "EUR".to_owned(),
    }
}

#[test]
fn repeated_idempotency_key_returns_the_first_answer_even_after_a_restart() {
    let mut bank = Bank::default();
    let mut lines = Vec::new();
    let mut keep = |decision: Decision| {
        lines.extend(decision.line);
        (decision.status, decision.body)
    };
    let first = keep(bank.authorize(1, "u", "k1", &wish("pay_1", "tok_visa")));
    assert_eq!(first.0, 201);
    assert_eq!(keep(bank.authorize(9, "u", "k1", &wish("pay_1", "tok_visa"))), first);
    assert_eq!(keep(bank.authorize(9, "u", "k1", &wish("pay_2", "tok_visa"))).0, 409);
    let id = bank.referred("pay_1").data[0].id.clone();
    assert_eq!(keep(bank.capture(2, "k2", &id, Capture { amount: 1_001 })).0, 400);
    // An invalid request is not stored under its key.
    assert_eq!(keep(bank.capture(2, "k2", &id, Capture { amount: 900 })).0, 200);
    assert_eq!(keep(bank.void(3, "k3", &id)).0, 409);
    let back = |amount| MakeRefund { reference: format!("ref_{amount}"), amount };
    assert_eq!(keep(bank.refund(4, "k4", &id, &back(500))).0, 200);
    assert_eq!(keep(bank.refund(4, "k4", &id, &back(500))).0, 200);
    assert_eq!(keep(bank.refund(4, "k5", &id, &back(401))).0, 400);
    assert_eq!(keep(bank.dispute(5, &id)).0, 200);
    assert_eq!(keep(bank.close_dispute(6, &id, DecisionBody { yes: true })).0, 200);
    let charge = bank.charge(&id).unwrap().clone();
    assert_eq!((charge.captured, charge.refunds.len()), (900, 1));
    assert_eq!(charge.dispute.as_ref().unwrap().amount, 400);

    let again = Bank::replay(lines);
    assert_eq!(again.lines(), bank.lines());
    assert_eq!(again.charge(&id), Some(&charge));
    assert_eq!(again.changed_after(0, 0).data, [charge]);
    assert_eq!(again.answers, bank.answers);
}

#[test]
fn token_of_a_test_card_decides_the_result_of_its_payment() {
    let mut bank = Bank::default();
    let state = |bank: &Bank, reference: &str| bank.referred(reference).data[0].state;
    for (token, expected) in [
        ("tok_visa", ChargeState::Authorized),
        ("tok_declined_lost", ChargeState::Declined),
        ("tok_3ds", ChargeState::ActionRequired),
        ("tok_late", ChargeState::Pending),
    ] {
        bank.authorize(0, "u", token, &wish(token, token));
        assert_eq!(state(&bank, token), expected, "{token}");
    }
    let asked = bank.referred("tok_3ds").data[0].clone();
    assert_eq!(asked.url, Some(format!("u/confirm/{}", asked.id)));
    bank.confirm(1, &asked.id, DecisionBody { yes: true });
    assert_eq!(state(&bank, "tok_3ds"), ChargeState::Authorized);
    assert_eq!(bank.confirm(1, &asked.id, DecisionBody { yes: false }).status, 409);
    assert!(bank.approve_late(LATE_MS - 1).is_none());
    assert!(bank.approve_late(LATE_MS).is_some());
    assert!(bank.approve_late(LATE_MS).is_none());
    assert_eq!(state(&bank, "tok_late"), ChargeState::Authorized);
    bank.authorize(0, "u", "k", &wish("hard", UNCAPTURABLE_TOKENS));
    let id = bank.referred("hard").data[0].id.clone();
    assert_eq!(bank.capture(2, "c", &id, Capture { amount: 1 }).status, 402);
    assert_eq!(bank.void(3, "v", &id).status, 200);
}

#[test]
fn message_with_a_repeated_key_is_stored_once() {
    let mut bank = Bank::default();
    let message = |text: &str| Message {
        key: "k".to_owned(),
        channel: "sms".to_owned(),
        to: "+34600000000".to_owned(),
        title: None,
        text: text.to_owned(),
    };
    assert!(bank.message(message("hello")).line.is_some());
    let again = bank.message(message("hello"));
    assert_eq!((again.status, again.line.is_some()), (200, false));
    assert_eq!(bank.message(message("bye")).status, 409);
    assert_eq!(bank.messages_from(0).data.len(), 1);
}
