//! Tests the answers of a city that is too busy for new orders.

use crate::city::TestCity;
use crate::people::order;
use reqwest::Method;
use serde_json::Value;
use std::time::Duration;

#[tokio::test(flavor = "multi_thread")]
async fn new_order_is_refused_at_every_node_but_a_repeated_one_is_answered() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Ya").await, city.somebody().await);
    let body = order(&kitchen, 2);
    let placed = city.by(1, &ana).post_keyed("/v1/order", "first", &body).await.ok(201);

    let busy_for = |seconds| {
        (1..=3).for_each(|node| city.log(node).refuse_orders_for(Duration::from_secs(seconds)));
    };
    busy_for(3_600);
    for node in 1..=3 {
        let by = city.by(node, &ana);
        let repeated = by.post_keyed("/v1/order", "first", &body).await.json();
        assert_eq!(repeated["order_id"], placed["order_id"], "{repeated}");
        let new = by.request(Method::POST, "/v1/order").header("Idempotency-Key", "second");
        let refused = new.json(&body).send().await.unwrap();
        assert_eq!(
            (refused.status().as_u16(), &refused.headers()["retry-after"]),
            (503, &5.into())
        );
        assert_eq!(refused.json::<Value>().await.unwrap()["code"], "shedding");
    }
    busy_for(0);
    city.by(2, &ana).post_keyed("/v1/order", "second", &body).await.ok(201);
    city.end().await;
}
