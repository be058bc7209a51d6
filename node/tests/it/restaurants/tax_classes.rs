//! Tests that a restaurant's staff can read the city's tax classes.

use crate::city::TestCity;
use crate::http::send;
use api::wire::Time;
use reqwest::Method;
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn staff_read_the_tax_classes_that_apply_now() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let (operator, staff) = (city.by(1, &founder), city.by(1, &kitchen.staff));
    let path = format!("/v1/restaurant/{}/taxes", kitchen.id);
    let founding = staff.get(&path).await.ok(200);
    let names: Vec<_> = founding["classes"].as_object().unwrap().keys().collect();
    assert_eq!(names, ["standard"]);

    let three = json!({"standard": 200_000, "food": 55_000, "bread": 0});
    let two = json!({"standard": 210_000, "food": 100_000});
    let tomorrow = Time::from(node_process::clock::now().plus_ms(86_400_000));
    for (classes, from, expected) in
        [(&three, None, &three), (&two, None, &two), (&three, Some(tomorrow), &two)]
    {
        let before = operator.get("/v1/admin/taxes").await;
        let body = json!({"included": true, "classes": classes, "effective_from": from});
        let put = operator.request(Method::PUT, "/v1/admin/taxes").json(&body);
        send(put.header("If-Match", before.header("etag").unwrap())).await.ok(200);
        assert_eq!(&staff.get(&path).await.ok(200)["classes"], expected, "{body}");
    }
    city.end().await;
}
