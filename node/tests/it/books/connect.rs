//! Tests transfers to connected accounts, with a fake of Stripe.

use super::{Business, IBANS, Restaurant, messages, text};
use crate::city::{CitySetup, TestCity, until};
use crate::cluster::backup::{fdnode, make_base, place, shipped};
use crate::fake_stripe::{FakeStripe, StripeFault};
use api::codes::Code;
use serde_json::json;
use std::time::Duration;

/// A city that owes a restaurant with a connected account 17.16.
async fn owing(stripe: &FakeStripe, mut setup: CitySetup) -> (TestCity, Business, Restaurant) {
    setup.tables += &stripe.tables();
    setup.files = stripe.files();
    let (city, business, casa) = Business::start(&setup).await;
    business.connect(&casa, || stripe.activate_accounts()).await;
    business.sell(&casa, &[("meal", 2)], json!({})).await;
    (city, business, casa)
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_answer_killed_leader_and_a_retry_after_25_hours_give_one_transfer() {
    let (stripe, setup) = (FakeStripe::start().await, CitySetup::default());
    let (mut city, business, _) = owing(&stripe, setup.on_three_nodes()).await;
    city.make_leader(2, &city.founder().await).await;
    stripe.trouble("transfers", &[StripeFault::Done]);
    let run = business.run("keep_cash=true").await;
    until("the transfer is made", async || (stripe.transfers() == [1_716]).then_some(())).await;
    stripe.set_outage(Some("/v1/transfers"));
    city.kill_node(2).await;
    let payout = business.payout_is(&run, "in_transit").await;
    let give_up = format!("/v1/admin/payouts/{}/fail", text(&payout["payout_id"]));
    let refused = business.desk.post(&give_up, json!({"reason": "too slow"})).await;
    assert_eq!(refused.code(), Code::PayoutMovedOn);
    setup.clock.forward(Duration::from_secs(25 * 3_600));
    stripe.forget_keys();
    stripe.set_outage(None);
    assert!(business.payout_is(&run, "paid").await["statement_id"].is_string());
    assert_eq!((stripe.transfers(), business.balance("gateway").await), (vec![1_716], -1_716));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_transfer_waits_or_fails_and_only_a_new_attempt_has_a_new_key() {
    let (stripe, setup) = (FakeStripe::start().await, CitySetup::default());
    let (city, business, casa) = owing(&stripe, setup.clone()).await;
    stripe.refuse_transfers(Some("account_closed"));
    let run = business.run("keep_cash=true").await;
    assert_eq!(business.payout_is(&run, "failed").await["problem"], "account_closed");
    assert_eq!(business.balance(&casa.kitchen.id).await, -1_716);

    stripe.refuse_transfers(Some("balance_insufficient"));
    let run = business.run("keep_cash=true").await;
    assert_eq!(business.payout_is(&run, "refused").await["problem"], "balance_insufficient");
    until("operators are told of both", async || {
        (messages(&city, "was not made").await == 2).then_some(())
    })
    .await;
    // Marking the run as paid leaves transfers alone.
    business.desk.post(&format!("{run}/paid"), json!({})).await.ok(200);
    stripe.refuse_transfers(None);
    setup.clock.forward(Duration::from_secs(10 * 60));
    let payout = business.payout_is(&run, "paid").await;
    assert_eq!((stripe.transfers(), &payout["other"]["amount"]), (vec![1_716], &json!(0)));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_leaves_before_the_backup_has_the_run() {
    let (stripe, (place, setup)) = (FakeStripe::start().await, place());
    let (city, business, _) = owing(&stripe, setup.on_three_nodes()).await;
    for (owner, iban) in [("company", IBANS[0]), (&business.courier.courier_id, IBANS[1])] {
        business.set_bank(owner, "Holder", iban).await.ok(200);
    }
    let founder = city.founder().await;
    shipped(&city, &founder, make_base(&city, city.leader().await, &founder).await).await;
    std::fs::rename(place.path().join("backup"), place.path().join("away")).unwrap();
    let run = business.run("keep_cash=true").await;
    // The request waits for some seconds, in which the leader looks at the run several times.
    assert_eq!(business.file(&run, "early", false).await.code(), Code::RunNotReleased);
    assert_eq!(
        (stripe.requests("/v1/transfers"), &business.get(&run).await["open"]),
        (vec![], &json!(2))
    );
    business.desk.post(&format!("{run}/cancel"), json!({"reason": "later"})).await.ok(200);
    assert_eq!(business.balance("in_transit").await, 0);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_that_is_restored_to_before_a_run_does_not_transfer_again() {
    let (stripe, (_place, setup)) = (FakeStripe::start().await, place());
    let (mut city, mut business, casa) = owing(&stripe, setup.on_three_nodes()).await;
    let founder = city.founder().await;
    make_base(&city, 1, &founder).await;
    let before = business.desk.get("/v1/admin/payouts").await.index();
    let run = business.run("keep_cash=true").await;
    business.payout_is(&run, "paid").await;
    shipped(&city, &founder, business.desk.get(&run).await.index()).await;
    city.stop_all().await;
    city.lose_everything();

    let report = fdnode(city.config(1), &["restore", "--index", &before.to_string()]).unwrap();
    assert!(report.contains(&format!("17.16 EUR to {}", casa.kitchen.id)), "{report}");
    city.start_all().await;
    business.desk = city.by(1, &city.founder().await);
    business.desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    assert_eq!(business.get("/v1/admin/payout-preview").await["follows_restore"], true);
    // The guard holds for later runs, too.
    let run = business.run("keep_cash=true").await;
    business.payout_is(&run, "refused").await;
    business.desk.post(&format!("{run}/cancel"), json!({"reason": "odd"})).await.ok(200);
    let run = business.run("keep_cash=true").await;
    let payout = business.payout_is(&run, "refused").await;
    assert_eq!(payout["problem"], "unknown_transfer");
    let paid = format!("/v1/admin/payouts/{}/paid", text(&payout["payout_id"]));
    business.desk.post(&paid, json!({})).await.ok(200);
    assert_eq!((stripe.transfers(), business.balance("in_transit").await), (vec![1_716], 0));
    business.sell(&casa, &[("meal", 1)], json!({})).await;
    business.payout_is(&business.run("keep_cash=true").await, "paid").await;
    assert_eq!(stripe.transfers(), [1_716, 858]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn two_lost_runs_that_are_booked_again_are_not_paid_again_in_the_open_city() {
    let (stripe, (_place, setup)) = (FakeStripe::start().await, place());
    let (mut city, mut business, casa) = owing(&stripe, setup.on_three_nodes()).await;
    for (owner, iban) in [("company", IBANS[0]), (&business.courier.courier_id, IBANS[1])] {
        business.set_bank(owner, "Holder", iban).await.ok(200);
    }
    let first = business.confirmation("keep_cash=true").await;
    business.sell(&casa, &[("meal", 1)], json!({})).await;
    let make_runs = async |business: &Business, key: &str| {
        let path = async |key: &str, body: serde_json::Value| {
            let run = business.desk.post_keyed(super::RUNS, key, &body).await.ok(201);
            format!("{}/{}", super::RUNS, text(&run["run_id"]))
        };
        let older = path(key, first.clone()).await;
        [older, path(&format!("{key}-2"), business.confirmation("keep_cash=true").await).await]
    };
    let founder = city.founder().await;
    make_base(&city, 1, &founder).await;
    let before = business.desk.get("/v1/admin/payouts").await.index();
    for run in make_runs(&business, "lost").await {
        business.payout_is(&run, "paid").await;
    }
    city.stop_all().await;
    city.lose_everything();

    fdnode(city.config(1), &["restore", "--index", &before.to_string()]).unwrap();
    city.start_all().await;
    business.desk = city.by(1, &city.founder().await);
    let runs = make_runs(&business, "again").await;
    let payout = business.payout_is(&runs[0], "in_transit").await;
    let paid = format!("/v1/admin/payouts/{}/paid", text(&payout["payout_id"]));
    business.desk.post(&paid, json!({})).await.ok(200);
    business.desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    assert_eq!(business.payout_is(&runs[1], "refused").await["problem"], "unknown_transfer");
    assert_eq!(stripe.transfers().len(), 2);
    for run in &runs {
        assert_eq!(business.get(run).await["follows_restore"], true);
        assert_eq!(business.file(run, "file", false).await.code(), Code::FileDownloaded);
        assert_eq!(business.file(run, "checked", true).await.status, 200);
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_transfer_that_was_paid_by_bank_is_not_sent_after_a_restore() {
    let (stripe, (_place, setup)) = (FakeStripe::start().await, place());
    let (mut city, mut business, _) = owing(&stripe, setup.on_three_nodes()).await;
    let founder = city.founder().await;
    make_base(&city, 1, &founder).await;
    stripe.refuse_transfers(Some("balance_insufficient"));
    let body = business.confirmation("keep_cash=true").await;
    let made = business.desk.post_keyed(super::RUNS, "run", &body).await;
    let run = format!("{}/{}", super::RUNS, text(&made.json()["run_id"]));
    let payout = business.payout_is(&run, "refused").await;
    let paid = format!("/v1/admin/payouts/{}/paid", text(&payout["payout_id"]));
    let last = business.desk.post(&paid, json!({})).await.index();
    assert_eq!((business.balance("bank").await, business.balance("gateway").await), (-1_716, 0));
    shipped(&city, &founder, last).await;
    city.stop_all().await;
    city.lose_everything();

    stripe.refuse_transfers(None);
    stripe.forget_keys();
    fdnode(city.config(1), &["restore", "--index", &made.index().to_string()]).unwrap();
    city.start_all().await;
    business.desk = city.by(1, &city.founder().await);
    business.desk.post("/v1/admin/cluster/open", json!({})).await.ok(200);
    assert_eq!(business.payout_is(&run, "refused").await["problem"], "restored");
    assert_eq!(business.desk.post(&paid, json!({})).await.ok(200)["way"], "by_hand");
    assert_eq!(stripe.transfers(), [0; 0]);
    city.end().await;
}
