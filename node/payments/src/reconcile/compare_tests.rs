//! Tests the comparison of payments with the gateway's records, for every pair of states.

use super::*;
use crate::gateways::RemoteRefund;
use domain::ids::{AccountId, CityNumber, OrderId, PaymentId, RefundId};
use domain::order::Fault;
use domain::payment::{Dispute, DisputeClosed, Method, Purpose};
use domain::sealed::Digest;
use expect_test::expect;
use std::fmt::Write;

const NOW: Timestamp = Timestamp(2_000_000_000);
const CITY: CityNumber = CityNumber(1);

fn payment_id() -> PaymentId {
    PaymentId::derive(CITY, &[b"one"])
}

fn ours(status: PaymentStatus) -> LocalPayment {
    let payment = Payment {
        unowed: Default::default(),
        unreturned: Default::default(),
        id: payment_id(),
        order_id: OrderId::derive(CITY, &[b"one"]),
        customer_id: AccountId::derive(CITY, &[b"one"]),
        purpose: Purpose::Order,
        method: Method::Card { token: "tok_visa".to_owned() },
        amount: Money(1_000),
        to_capture: Money(1_000),
        refunded: Money::ZERO,
        refunding: Money::ZERO,
        status,
        gateway_ref: Some("ch_1".to_owned()),
        work: None,
        action_url: None,
        decline: None,
        waiting: Vec::new(),
        stuck_at: None,
        dispute: None,
        request: None,
        created_at: Timestamp(0),
        created_index: 1,
        revision: 1,
    };
    LocalPayment { payment: Arc::new(payment), refunds: Vec::new() }
}

fn theirs(state: RemoteState) -> RemotePayment {
    let captured = if state == RemoteState::Captured { Money(1_000) } else { Money::ZERO };
    RemotePayment {
        at_once: Default::default(),
        gateway_ref: "ch_1".to_owned(),
        payment_id: Some(payment_id()),
        amount: Money(1_000),
        state,
        captured,
        refunded: Money::ZERO,
        refunds: Vec::new(),
        dispute: None,
        created_at: NOW.plus_ms(-ORPHAN_MS),
    }
}

fn states() -> [RemoteState; 6] {
    [
        RemoteState::Pending,
        RemoteState::ActionRequired { url: "https://bank.example".to_owned() },
        RemoteState::Declined { reason: "card_declined".to_owned() },
        RemoteState::Authorized,
        RemoteState::Captured,
        RemoteState::Voided,
    ]
}

fn words(findings: &[ReconcileAction]) -> String {
    let words = findings.iter().map(|finding| match finding {
        ReconcileAction::LetGo => "let go".to_owned(),
        ReconcileAction::Fact(fact) => {
            let fact = format!("{fact:?}");
            fact.split([' ', '{']).next().unwrap().to_owned()
        }
        ReconcileAction::Difference { kind, ours, theirs } => {
            format!("{kind:?}: {ours} / {theirs}")
        }
    });
    words.collect::<Vec<_>>().join(", ")
}

fn every_pair() -> String {
    let mut table = String::from("\n");
    for state in states() {
        let theirs = theirs(state);
        writeln!(table, "{}", theirs.state.label()).unwrap();
        let unknown = compare(None, &theirs, NOW);
        writeln!(table, "  unknown, old      {}", words(&unknown)).unwrap();
        let young = compare(None, &theirs, NOW.plus_ms(-1));
        assert!(!young.contains(&ReconcileAction::LetGo), "it may be on its way into the log");
        for status in PaymentStatus::ALL {
            let findings = compare(Some(&ours(status)), &theirs, NOW);
            if !findings.is_empty() {
                let status = format!("{status:?}");
                writeln!(table, "  {status:16}  {}", words(&findings)).unwrap();
            }
        }
    }
    table.lines().map(|line| format!("{}\n", line.trim_end())).collect()
}

#[test]
fn each_pair_of_payment_states_leads_to_the_expected_action() {
    expect![[r#"

        pending
          unknown, old      let go
          Captured          Captured: 1000 / 0
          Disputed          Captured: 1000 / 0
          Lost              Captured: 1000 / 0
        action_required
          unknown, old      let go
          Authorizing       ActionRequired
          ActionRequired    ActionRequired
          Captured          Captured: 1000 / 0
          Disputed          Captured: 1000 / 0
          Lost              Captured: 1000 / 0
        declined
          unknown, old
          None              Status: none / declined
          CashDue           Status: cash_due / declined
          CashCollected     Status: cash_collected / declined
          Authorizing       Declined
          ActionRequired    Declined
          Authorized        Status: authorized / declined
          Captured          Status: captured / declined
          Disputed          Status: disputed / declined
          Lost              Status: lost / declined
        authorized
          unknown, old      let go
          None              Status: none / authorized
          CashDue           Status: cash_due / authorized
          CashCollected     Status: cash_collected / authorized
          Authorizing       Authorized
          ActionRequired    Authorized
          Failed            Authorized
          Captured          Status: captured / authorized
          Voided            Authorized
          Disputed          Status: disputed / authorized
          Lost              Status: lost / authorized
        captured
          unknown, old      OnlyTheirs: nothing / captured 1000, refunded 0
          None              Status: none / captured
          CashDue           Status: cash_due / captured
          CashCollected     Status: cash_collected / captured
          Authorizing       Authorized, Captured
          ActionRequired    Authorized, Captured
          Failed            Captured
          Authorized        Status: authorized / captured
          Capturing         Captured
          Voiding           Captured
          Voided            Captured
        voided
          unknown, old
          None              Status: none / voided
          CashDue           Status: cash_due / voided
          CashCollected     Status: cash_collected / voided
          Authorizing       Voided
          ActionRequired    Voided
          Authorized        Voided
          Captured          Status: captured / voided
          Voiding           Voided
          Disputed          Status: disputed / voided
          Lost              Status: lost / voided
    "#]]
    .assert_eq(&every_pair());
}

#[test]
fn captured_refunded_and_disputed_amounts_are_compared() {
    let look =
        |ours: &LocalPayment, theirs: &RemotePayment| words(&compare(Some(ours), theirs, NOW));
    let refund_id = RefundId::derive(CITY, &[b"one"]);
    let mut seen = theirs(RemoteState::Captured);
    let mut known = ours(PaymentStatus::Captured);
    assert_eq!(look(&known, &seen), "");
    seen.captured = Money(900);
    assert_eq!(look(&known, &seen), "Captured: 1000 / 900");
    seen.captured = Money(1_000);

    // An operator made a refund in the gateway's dashboard.
    seen.refunded = Money(300);
    seen.refunds = vec![RemoteRefund {
        refund_id: None,
        amount: Money(300),
        done: Some(true),
        lacks_funds: None,
    }];
    assert_eq!(look(&known, &seen), "Refunded: 0 / 300");
    // The refund is ours, but its answer was lost.
    seen.refunds[0].refund_id = Some(refund_id);
    let refund = |status| {
        Arc::new(Refund {
            is_owed: false,
            id: refund_id,
            order_id: OrderId::derive(CITY, &[b"one"]),
            payment_id: payment_id(),
            amount: Money(300),
            lines: Vec::new(),
            fault: Fault::Platform,
            reason: "cold".to_owned(),
            split: None,
            status,
            work: None,
            made_at: Timestamp(0),
            made_index: 1,
            request: Digest([0; 32]),
            revision: 1,
        })
    };
    known.refunds = vec![refund(RefundStatus::Pending)];
    Arc::make_mut(&mut known.payment).refunding = Money(300);
    assert_eq!(look(&known, &seen), "Refunded");
    seen.refunds[0].done = Some(false);
    assert_eq!(look(&known, &seen), "RefundFailed");
    seen.refunds[0].done = None;
    assert_eq!(look(&known, &seen), "", "on its way on both sides");
    known.refunds = vec![refund(RefundStatus::Done)];
    let payment = Arc::make_mut(&mut known.payment);
    (payment.refunding, payment.refunded) = (Money::ZERO, Money(300));
    assert_eq!(look(&known, &seen), "");

    let dispute =
        |stage| RemoteDispute { dispute_id: "dp_1".to_owned(), amount: Money(700), stage };
    seen.dispute = Some(dispute(DisputeStage::Taken));
    assert_eq!(look(&known, &seen), "DisputeOpened");
    seen.dispute = Some(dispute(DisputeStage::Lost));
    assert_eq!(look(&known, &seen), "DisputeOpened, DisputeClosed");
}

#[test]
fn dispute_is_recorded_only_once_the_bank_has_taken_the_money() {
    let mut known = ours(PaymentStatus::Captured);
    let found = |known: &LocalPayment, stage| {
        let dispute = RemoteDispute { dispute_id: "dp_1".to_owned(), amount: Money(700), stage };
        words(&disputed(&known.payment, &dispute))
    };
    let asks = "Inquiry: captured / the bank asks about 700, and waits for an answer";
    assert_eq!(found(&known, DisputeStage::Inquiry), asks);
    assert_eq!(found(&known, DisputeStage::Nothing), "", "an inquiry that ended, or was prevented");
    assert_eq!(found(&known, DisputeStage::Taken), "DisputeOpened");
    assert_eq!(found(&known, DisputeStage::GivenBack), "DisputeOpened, DisputeClosed");

    let open = Dispute {
        id: "dp_1".to_owned(),
        amount: Money(700),
        opened_at: Timestamp(1),
        closed: None,
    };
    Arc::make_mut(&mut known.payment).dispute = Some(open.clone());
    assert_eq!(found(&known, DisputeStage::Taken), "");
    assert_eq!(found(&known, DisputeStage::Lost), "DisputeClosed");
    let closed = Some(DisputeClosed { won: false, at: Timestamp(2) });
    Arc::make_mut(&mut known.payment).dispute = Some(Dispute { closed, ..open });
    assert_eq!(found(&known, DisputeStage::Lost), "");
}

#[test]
fn earlier_dispute_that_was_won_is_not_recorded_again() {
    let mut known = ours(PaymentStatus::Captured);
    Arc::make_mut(&mut known.payment).dispute = Some(Dispute {
        id: "dp_2".to_owned(),
        amount: Money(700),
        opened_at: Timestamp(5),
        closed: Some(DisputeClosed { won: true, at: Timestamp(6) }),
    });
    let found = |id: &str, stage| {
        let dispute = RemoteDispute { dispute_id: id.to_owned(), amount: Money(700), stage };
        words(&disputed(&known.payment, &dispute))
    };
    assert_eq!(found("dp_1", DisputeStage::GivenBack), "");
    assert_eq!(found("dp_2", DisputeStage::GivenBack), "");
    assert_eq!(found("dp_3", DisputeStage::Taken), "DisputeOpened", "a third one");
}

#[test]
fn duplicate_gateway_charge_is_treated_like_a_charge_unknown_to_the_city() {
    let mut twin = theirs(RemoteState::Authorized);
    twin.gateway_ref = "ch_2".to_owned();
    let known = ours(PaymentStatus::Captured);
    assert_eq!(words(&compare(Some(&known), &twin, NOW)), "let go");
    let mut twin = theirs(RemoteState::Captured);
    twin.gateway_ref = "ch_2".to_owned();
    let found = words(&compare(Some(&known), &twin, NOW));
    assert_eq!(found, "OnlyTheirs: nothing / captured 1000, refunded 0");
    twin.refunded = Money(1_000);
    assert_eq!(words(&compare(Some(&known), &twin, NOW)), "");
}
