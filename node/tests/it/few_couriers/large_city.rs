//! Tests the shortcuts that couriers and desks take in a city with many orders.

use super::town::{Town, away, order_to};
use crate::live::Stream;
use crate::people::KITCHEN;
use futures_util::future::join_all;
use serde_json::{Value, json};

fn ids(rows: &Value, name: &str) -> Vec<String> {
    rows.as_array().unwrap().iter().map(|it| it[name].as_str().unwrap().to_owned()).collect()
}

#[test]
fn near_delivery_is_listed_before_200_more_urgent_ones_and_desks_share_their_overview() {
    Town::play(async |town| {
        let near = town.kitchen_at("Near", away(2_500.0, 0.0), 10).await;
        let courier = town.courier("bicycle", away(2_500.0, 0.0)).await;
        for _ in 0..10 {
            join_all((0..20).map(|_| town.accepted(&town.kitchen, away(0.0, 600.0), 5))).await;
        }
        let id = town.accepted(&near, away(2_500.0, 600.0), 14).await;
        let list = async || {
            let found = town.by(&courier.person).get("/v1/delivery/me/waiting").await.ok(200);
            ids(&found["data"], "order_id")
        };
        let first = list().await;
        assert_eq!((first.len(), &first[0]), (10, &id));
        let take = format!("/v1/delivery/me/order/{id}/take");
        town.by(&courier.person).post(&take, json!({})).await.ok(200);
        assert!(!list().await.contains(&id), "the shared list still has it");

        let open = async |query: String| {
            let answer = town.desk().get(&format!("/v1/admin/overview?{query}")).await;
            (answer.ok(200)["counts"]["open_orders"].take(), answer.index())
        };
        let (count, index) = open(String::new()).await;
        assert_eq!(count, 201);
        town.places(order_to(&town.kitchen, away(0.0, 600.0), 1)).await;
        // It is shared for three seconds, which a busy machine may have used up.
        let (count, shared_index) = open(format!("after={index}")).await;
        assert_eq!(count, if shared_index == index { 201 } else { 202 });
        assert_eq!(open(format!("after={}", town.city.applied())).await.0, 202);
        town.places(order_to(&town.kitchen, away(0.0, 600.0), 1)).await;
        assert_eq!(open(String::new()).await.0, 203, "a read without `after` is the newest");
    });
}

#[test]
fn map_has_only_working_couriers_and_the_counts_survive_a_restart() {
    Town::play(async |town| {
        let works = town.courier("bicycle", KITCHEN).await;
        let has_left = town.courier("bicycle", KITCHEN).await;
        town.shift(&has_left, json!({"online": false})).await.ok(200);
        let applicant = town.by(&town.city.somebody().await);
        applicant.post("/v1/delivery/signup", json!({"vehicle": "bicycle"})).await.ok(201);
        for _ in 0..2 {
            let map = town.desk().get("/v1/admin/couriers?working=true").await.ok(200);
            assert_eq!(ids(&map["data"], "courier_id"), [works.courier_id.as_str()]);
            let counts = town.desk().get("/v1/admin/overview").await.ok(200)["counts"].take();
            assert_eq!([&counts["couriers_online"], &counts["couriers_unapproved"]], [1, 1]);
            town.city.stop_node(1).await;
            town.city.start_all().await;
        }
    });
}

#[test]
fn stream_with_only_changes_brings_a_waiting_delivery_and_repeats_nothing() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let (own, path) = (town.by(&courier.person), "/v1/delivery/me/stream?with_state=true");
        let old = Stream::open(&own, path).await.next().await;
        assert!(old.data.get("waiting").is_none(), "{}", old.data);
        let mut stream = Stream::open(&own, &format!("{path}&only_changes=true")).await;
        assert_eq!(stream.next().await.data["waiting"], json!([]));
        let id = town.accepted(&town.kitchen, away(0.0, 600.0), 14).await;
        let state = stream.next().await.data;
        assert_eq!(ids(&state["waiting"], "order_id"), [id]);
        assert_eq!(state["waiting"], own.get("/v1/delivery/me/waiting").await.ok(200)["data"]);
        // The list is looked up at every second keep-alive. Any state in between fails the wait.
        for _ in 0..2 {
            town.city.somebody().await;
            stream.until_passed(town.city.applied()).await;
        }
    });
}
