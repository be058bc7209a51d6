//! Tests for mistakes that users of other food-delivery systems have reported, as far as no other
//! file tests them.

use crate::city::{CitySetup, TestCity};
use crate::people::PASSWORD;
use api::codes::Code;
use serde_json::json;
use std::time::Duration;

/// A courier's app was not used for two days, or it lost the answer when it refreshed its token.
/// The courier must still be logged in.
#[tokio::test(flavor = "multi_thread")]
async fn courier_stays_logged_in_after_two_idle_days_or_a_lost_answer_to_a_token_refresh() {
    let setup = CitySetup::default();
    let city = TestCity::start_as(&setup.on_three_nodes()).await;
    let founder = city.founder().await;
    let courier = city.courier(&founder).await;
    let login = json!({"login": courier.person.login, "password": PASSWORD});
    let first = city.at(1).post("/login", login).await.ok(200);

    setup.clock.forward(Duration::from_secs(2 * 24 * 3_600));
    let refresh = json!({"refresh_token": first["refresh_token"]});
    let lost = city.at(2).post("/v1/token/refresh", refresh.clone()).await.ok(200);
    // The answer was lost. The app repeats the request at another node and gets the same token.
    let found = city.at(3).post("/v1/token/refresh", refresh).await.ok(200);
    assert_eq!(found["refresh_token"], lost["refresh_token"]);
    let awake = city.at(1).with(found["access_token"].as_str().unwrap());
    let me = awake.get("/v1/me").await.ok(200);
    assert_eq!(me["account_id"], courier.person.account_id.as_str());
    awake.put("/v1/delivery/me/online", json!({"online": true})).await.ok(200);
    city.end().await;
}

/// The same phone number is registered at three nodes at once. This must create only one account.
#[tokio::test(flavor = "multi_thread")]
async fn phone_number_registered_at_three_nodes_has_one_account() {
    let city = TestCity::start_three().await;
    for round in 0..5 {
        let phone = format!("+3469900000{round}");
        let sign_up = async |node: usize| {
            let password = format!("the password of node {node}");
            let body = json!({"name": "Ana", "phone": phone, "password": password});
            city.at(node).post("/signup", body).await
        };
        let answers = tokio::join!(sign_up(1), sign_up(2), sign_up(3));
        let answers = [answers.0, answers.1, answers.2];
        let taken: Vec<usize> =
            (0..3).filter(|place| answers[*place].status == 201).map(|place| place + 1).collect();
        assert_eq!(taken.len(), 1, "round {round}: {taken:?}");
        for (place, answer) in answers.into_iter().enumerate() {
            let node = place + 1;
            if !taken.contains(&node) {
                assert_eq!(answer.code(), Code::ContactTaken, "round {round}, node {node}");
            }
            // Only the password of the first registration is valid, at any node.
            let password = format!("the password of node {node}");
            let login = json!({"login": phone, "password": password});
            let status = city.at(1 + node % 3).post("/login", login).await.status;
            assert_eq!(status, if taken.contains(&node) { 200 } else { 401 });
        }
    }
    city.end().await;
}
