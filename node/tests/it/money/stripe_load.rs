//! Tests a busy Stripe account: its rate limits, and long lists of payments.

use super::stripe_account::{age, hold, open, setup};
use crate::city::until;
use crate::fake_stripe::{Bank, FakeStripe, StripeFault};
use crate::money::gateways::{PaymentCity, payment_of};
use futures_util::future::join_all;
use serde_json::json;
use std::time::{Duration, Instant};

/// Adds payments of another business, `pi_other_0` and so on, as old as the newest payment.
fn add_others(stripe: &FakeStripe, count: usize) {
    stripe.edit_intents(|all| {
        let created = all.last().unwrap()["created"].clone();
        all.extend((0..count).map(|number| {
            json!({"id": format!("pi_other_{number}"), "created": created, "amount": 100,
                "status": "succeeded", "customer": "cus_other"})
        }));
    });
}

async fn restart(paying: &mut PaymentCity) {
    paying.city.stop_node(1).await;
    paying.city.start_node(1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unanswered_payment_is_found_behind_thousands_of_newer_ones() {
    let stripe = FakeStripe::start().await;
    let mut setup = setup(&stripe, "");
    // The regular comparison would find the payments too.
    setup.tables = setup.tables.replace("reconcile_s = 1", "reconcile_s = 3600");
    let mut paying = open("EUR", &setup).await;
    let is_over = || stripe.requests("GET /v1/payment_intents?").len() == 2;
    until("the first comparisons are over", async || is_over().then_some(())).await;
    stripe.set_outage(Some("GET /v1/payment_intents?"));
    let mut ids = Vec::new();
    for (key, bank) in [("held", Bank::Pays), ("asks", Bank::Asks), ("cancelled", Bank::Pays)] {
        stripe.trouble("/payment_intents", &[StripeFault::Done]);
        ids.push(paying.place(1, key, &stripe.card(bank)).await);
        until("Stripe has it", async || (stripe.intents().len() == ids.len()).then_some(())).await;
    }
    let (path, why) = (format!("/v1/order/{}/cancel", ids[2]), "customer_changed_mind");
    paying.city.by(1, &paying.ana).post(&path, json!({"reason": why})).await.ok(200);
    let declined = paying.place(1, "declined", &stripe.card(Bank::Declines("lost_card"))).await;
    paying.order_is(&declined, "payment_state", "failed").await;
    add_others(&stripe, 2_100);
    stripe.set_outage(None);
    for (id, state) in ids.iter().zip(["authorized", "action_required", "voided"]) {
        paying.order_is(id, "payment_state", state).await;
    }
    assert_eq!(stripe.intent(&ids[2])["status"], "canceled");
    assert_eq!((stripe.intents().len(), stripe.requests("starting_after").len()), (2_104, 0));

    // Now neither the node nor Stripe's search knows the customer.
    restart(&mut paying).await;
    let case = paying.admin(&format!("payments/{}", payment_of(&declined))).await;
    assert_eq!(case["theirs"][0]["state"], "declined", "{case}");
    paying.city.end().await;
}

async fn age_s(paying: &PaymentCity, part: &str) -> u64 {
    let name = format!("fd_reconcile_age_seconds{{part=\"{part}\"}} ");
    let metrics = paying.city.at(1).get("/metrics").await.text();
    metrics.lines().find_map(|line| line.strip_prefix(&name)).unwrap().parse().unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_comparison_of_the_week_delays_no_other_and_continues_at_its_page() {
    let stripe = FakeStripe::start().await;
    let setup = setup(&stripe, "");
    let mut paying = open("EUR", &setup).await;
    let mut ids = Vec::new();
    for key in ["disputed", "refunded", "unfinished"] {
        stripe.set_outage((key == "unfinished").then_some("/capture"));
        let id = hold(&stripe, &paying, key).await;
        paying.hand_over(&id).await;
        let state = if key == "unfinished" { "capturing" } else { "captured" };
        paying.order_is(&id, "payment_state", state).await;
        ids.push(id);
    }
    paying.city.stop_node(1).await;
    add_others(&stripe, 450);
    age(&stripe, 3 * 86_400);
    stripe.edit_intents(|all| {
        all[1]["latest_charge"]["amount_refunded"] = json!(50);
        all.remove(2);
    });
    // The fourth page of the week.
    stripe.set_outage(Some("starting_after=pi_other_150"));
    paying.city.start_node(1).await;
    let third_page = || stripe.requests("starting_after=pi_other_250").len();
    until("three pages are read", async || (third_page() > 0).then_some(())).await;

    stripe.dispute(&ids[0], "needs_response", &[-500]);
    paying.payment_is(&payment_of(&ids[0]), "disputed").await;
    let recent = hold(&stripe, &paying, "recent").await;
    stripe.edit_intents(|all| all.last_mut().unwrap()["status"] = json!("canceled"));
    let path = format!("payments/{}", payment_of(&recent));
    until("the released hold is noticed", async || {
        (paying.admin(&path).await["ours"]["state"] != "authorized").then_some(())
    })
    .await;
    setup.clock.forward(Duration::from_secs(16 * 60));
    until("only the week is overdue", async || {
        let ages =
            join_all(["recent", "unfinished", "disputes", "week"].map(|it| age_s(&paying, it)));
        ages.await.iter().map(|age| *age > 900).eq([false, false, false, true]).then_some(())
    })
    .await;
    let has_found = async |kind: &str| {
        let path = "/v1/events?types=payment.difference_found";
        let found = paying.city.by(1, &paying.founder).get(path).await.ok(200);
        found["events"].as_array().unwrap().iter().any(|event| event["data"]["kind"] == kind)
    };
    until("the unfinished one is compared", async || has_found("only_ours").await.then_some(()))
        .await;
    assert!(!has_found("refunded").await);

    stripe.set_outage(None);
    until("the week is complete", async || (age_s(&paying, "week").await < 900).then_some(()))
        .await;
    assert!(has_found("refunded").await);
    assert_eq!((third_page(), stripe.requests("starting_after").len()), (1, 4));
    paying.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn customers_pay_and_confirm_while_other_requests_wait_for_stripes_limits() {
    const WAITING: usize = 40;
    for limit in ["endpoint_requests_per_s = 10\n", "requests_per_s = 12\n"] {
        let stripe = FakeStripe::start().await;
        let mut setup = setup(&stripe, limit);
        setup.tables = setup.tables.replace("reconcile_s = 1", "reconcile_s = 3600");
        let paying = open("EUR", &setup).await;
        let first = hold(&stripe, &paying, "first").await;
        let read =
            format!("GET /v1/payment_intents/{}?", stripe.intent(&first)["id"].as_str().unwrap());
        let (path, began) = (format!("payments/{}", payment_of(&first)), Instant::now());
        let customer = async {
            until("requests wait", async || (stripe.requests(&read).len() > 1).then_some(())).await;
            let id = paying.place(1, "asks", &stripe.card(Bank::Asks)).await;
            let order = paying.order_is(&id, "payment_state", "action_required").await;
            assert!(order["payments"][0]["action_url"].is_string(), "{limit}{order}");
            assert!(stripe.requests(&read).len() < WAITING, "{limit}");
        };
        tokio::join!(join_all((0..WAITING).map(|_| paying.admin(&path))), customer);
        assert!(stripe.requests(&read)[WAITING - 1] - began > Duration::from_secs(3), "{limit}");
        paying.city.end().await;
    }
}

/// A limit that all endpoints share would leave a second between any two requests.
#[tokio::test(flavor = "multi_thread")]
async fn each_endpoint_of_stripe_has_a_limit_of_its_own() {
    let stripe = FakeStripe::start().await;
    let began = Instant::now();
    let paying = open("EUR", &setup(&stripe, "endpoint_requests_per_s = 1\n")).await;
    for key in ["first", "second", "third"] {
        paying.hand_over(&hold(&stripe, &paying, key).await).await;
    }
    let (all, lists) = (stripe.requests("").len(), stripe.requests("payment_intents?").len());
    let most = began.elapsed().as_secs() as usize + 2;
    assert!(lists <= most && most < all, "{lists} lists, {all} in all, {most} for each");
    paying.city.end().await;
}
