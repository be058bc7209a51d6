//! Tests commands about orders that have moved, and a city whose cold storage is away.

use super::bucket::{Bucket, Fault};
use super::{COLD, Shop, folders, move_all, run_ends, start_run, text};
use crate::city::until;
use crate::fake_stripe::{Bank, FakeStripe};
use crate::people::PASSWORD;
use api::codes::Code;
use serde_json::json;
use std::time::{Duration, Instant};

#[tokio::test(flavor = "multi_thread")]
async fn repeated_order_refund_and_late_dispute_of_moved_orders_count_once() {
    let ((_places, mut setup), stripe) = (folders(), FakeStripe::start().await);
    (setup.tables, setup.files) = (setup.tables + &stripe.tables(), stripe.files());
    let (shop, mut sold) = (Shop::open(setup, 3).await, Vec::new());
    for key in ["repeated", "refunded", "disputed"] {
        let mut body = shop.order_body();
        body["payment"]["token"] = json!(stripe.card(Bank::Pays));
        sold.push((shop.deliver(&shop.ana, key, &body).await, body));
    }
    let [(repeated, body), (refunded, _), (disputed, _)] = &sold[..] else { unreachable!() };
    let first = shop.by(&shop.ana).post_keyed("/order", "repeated", body).await;
    assert_eq!(move_all(&shop.desk()).await["stored"]["orders"], 3);

    let again = shop.city.by(2, &shop.ana).post_keyed("/order", "repeated", body).await;
    assert_eq!((again.status, again.index()), (first.status, first.index()));
    assert_eq!(
        [&again.json()["order_id"], &again.json()["receipt"]],
        [&json!(repeated), &first.json()["receipt"]]
    );
    assert_eq!(stripe.intents().len(), 3);
    let total = first.json()["receipt"]["total"]["amount"].as_i64().unwrap();
    stripe.dispute(disputed, "lost", &[-total]);
    until("the dispute is lost", async || {
        shop.booked(disputed).await.contains("lost").then_some(())
    })
    .await;
    let refund = shop.refund(refunded, "once").await.ok(201);
    assert_eq!(move_all(&shop.desk()).await["waiting"], 0);
    assert_eq!(shop.refund(refunded, "once").await.ok(201)["refund_id"], refund["refund_id"]);
    assert_eq!(shop.booked(repeated).await, "order_ended captured");
    assert_eq!(shop.booked(refunded).await, "order_ended captured refunded");
    assert_eq!(shop.booked(disputed).await, "order_ended captured dispute_opened dispute_lost");
    let papers = shop.desk().get(&format!("/v1/order/{refunded}/papers")).await.text();
    assert_eq!(papers.matches("credit_note").count(), 1, "{papers}");
    shop.hashes_agree().await;
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refund_during_the_upload_of_its_order_is_kept() {
    let (bucket, setup) = Bucket::start().await;
    let shop = Shop::open(setup, 1).await;
    let id = shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    bucket.set(Fault::Holds("PUT /history/tables/order_lines/day=2"));
    start_run(&shop.desk()).await;
    bucket.holds().await;
    shop.refund(&id, "a").await.ok(201);
    bucket.set(Fault::None);
    assert_eq!(run_ends(&shop.desk()).await["stored"]["orders"], 2, "it was written twice");
    let order = shop.desk().get(&format!("/v1/order/{id}")).await.ok(200);
    assert_eq!(order["refunds"][0]["state"], "done", "{order}");
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn orders_erasures_and_bans_go_on_while_cold_storage_is_silent() {
    let (bucket, setup) = Bucket::start().await;
    let shop = Shop::open(setup, 1).await;
    let (ben, eva, body) =
        (shop.city.somebody().await, shop.city.somebody().await, shop.order_body());
    let (desk, own) = (shop.desk(), shop.by(&shop.ana));
    let old = shop.deliver(&shop.ana, "old", &body).await;
    shop.deliver(&ben, "old", &body).await;
    let rated = format!("/v1/rate/order/{}", shop.deliver(&eva, "old", &body).await);
    shop.by(&eva).post(&rated, json!({"restaurant": {"stars": 1}})).await.ok(201);
    move_all(&desk).await;

    bucket.set(Fault::Holds(""));
    let began = Instant::now();
    let paths = [format!("/v1/order/{old}"), "/v1/orders".to_owned(), "/v1/me/export".to_owned()];
    let reads = futures_util::future::join_all(paths.iter().map(|path| own.get(path)));
    let (reads, repeated) = tokio::join!(reads, own.post_keyed("/order", "old", &body));
    // A read waits for three seconds, and the request's own limit is ten.
    assert!(began.elapsed() < Duration::from_secs(6));
    for answer in reads.iter().chain([&repeated]) {
        assert_eq!((answer.code(), answer.header("retry-after")), (Code::HistoryAway, Some("3")));
    }
    let stranger = shop.by(&ben).get(&format!("/v1/order/{old}")).await;
    assert_eq!(stranger.code(), Code::OrderUnknown);
    let new = shop.deliver(&shop.ana, "new", &body).await;
    let page = own.get("/v1/orders").await.ok(200);
    assert_eq!(
        (page["data"].as_array().unwrap().len(), text(&page["data"][0]["order_id"])),
        (1, &*new)
    );
    shop.by(&ben).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    let ban = json!({"account_id": eva.account_id, "reason": "fraud"});
    assert!(desk.post("/v1/admin/bans", ban).await.status < 300);
    until("the rating of the banned person is withdrawn", async || {
        let events = desk.get("/v1/events?types=rating.withdrawn").await.ok(200).to_string();
        events.contains("rating.withdrawn").then_some(())
    })
    .await;
    let told = format!("/v1/events?restaurant_id={}&types=rating.withdrawn", shop.kitchen.id);
    assert!(desk.get(&told).await.ok(200).to_string().contains(&rated["/v1/rate/order/".len()..]));
    assert_eq!(own.get("/ready").await.status, 200);

    bucket.set(Fault::None);
    let rest = format!("/v1/orders?cursor={}", text(&page["next_cursor"]));
    let rest = until("it answers again", async || {
        Some(own.get(&rest).await).filter(|it| it.status == 200)
    });
    assert_eq!(rest.await.json()["data"][0]["order_id"], old);
    assert_eq!(desk.get(COLD).await.ok(200)["waiting"], 0, "nothing came back");
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn fdctl_names_history_away_in_every_command_that_needs_a_silent_place() {
    let (bucket, setup) = Bucket::start().await;
    let shop = Shop::open(setup, 1).await;
    let old = shop.deliver(&shop.ana, "old", &shop.order_body()).await;
    move_all(&shop.desk()).await;
    shop.deliver(&shop.ana, "new", &shop.order_body()).await;
    bucket.set(Fault::Holds(""));
    let lines = [
        "paper list --csv".to_owned(),
        "paper list".to_owned(),
        "ledger show".to_owned(),
        "audit verify".to_owned(),
        "cold verify".to_owned(),
        format!("order show {old}"),
        format!("paper receipt {old} --out receipt.pdf"),
        format!("account export {} --reason asked", shop.ana.account_id),
    ];
    let all = lines.iter().map(|line| crate::fdctl::fdctl(&shop.city, &shop.founder, line));
    let all = futures_util::future::join_all(all).await;
    let names =
        |told: &Result<_, String>| told.as_ref().is_err_and(|it| it.contains("history_away"));
    let wrong = Vec::from_iter(lines.iter().zip(&all).filter(|(_, told)| !names(told)));
    assert!(wrong.is_empty(), "{wrong:#?}");
    for path in ["admin/ledger".to_owned(), format!("restaurant/{}/earnings", shop.kitchen.id)] {
        let table = shop.desk().get(&format!("/v1/{path}?format=csv")).await;
        assert_eq!(table.code(), Code::HistoryAway, "{path}");
    }
    bucket.set(Fault::None);
    shop.city.end().await;
}
