//! Tests in a real browser that an order reaches apps whose pages are closed.

use super::push_service::PushPeer;
use crate::city::{CitySetup, TestCity};
use crate::http::Api;
use crate::people::{DOOR, KITCHEN, PASSWORD};
use crate::phones::trackers::{TrackerForm, new_key, now_s, report};
use crate::phones::{Cast, PLAIN_PUSH};
use crate::site::browser::{MARKUP, run_stories, web_folder};
use serde_json::{Value, json};
use std::time::Duration;
use tokio::process::Command;

/// Waits until a page of the API is as wanted. The time limit is that of the story.
async fn shows(api: &Api, path: &str, is_wanted: impl AsyncFn(Value) -> bool) {
    let mut ticks = tokio::time::interval(Duration::from_millis(500));
    while !is_wanted(api.get(path).await.ok(200)).await {
        ticks.tick().await;
    }
}

/// Runs `web/tests/pockets`. Its name puts it among the tests that need a browser.
#[tokio::test(flavor = "multi_thread")]
async fn people_use_the_apps() {
    let Some(web) = web_folder().await else { return };
    let Some(service) = PushPeer::start().await else { return };
    let setup = CitySetup { tables: PLAIN_PUSH.to_owned(), ..CitySetup::default() };
    let mut city = TestCity::start_as(&setup.on_three_nodes()).await;
    let restaurant = format!("Casa Marisol {MARKUP}");
    let cast = Cast::of(&city, &restaurant).await;
    let courier = city.courier(&cast.founder).await;
    city.make_leader(3, &cast.founder).await;
    let (node, ana, own) = (city.at(1), city.by(1, &cast.ana), city.by(1, &courier.person));
    let key = new_key(&own).await;
    let mut story = Command::new("npm");
    story.args(["run", "pockets"]).current_dir(web).envs([
        ("FD_NODE", city.url(1)),
        ("FD_PUSH_SERVICE", &service.url),
        ("FD_RESTAURANT", &restaurant),
        ("FD_KITCHEN", &cast.kitchen.staff.login),
        ("FD_COURIER", &courier.person.login),
        ("FD_CUSTOMER", &cast.ana.login),
        ("FD_PASSWORD", PASSWORD),
    ]);
    let order = async {
        let tracker = (TrackerForm::Form, &*key);
        shows(&ana, "/v1/me/devices", async |page| page["devices"][0].is_object()).await;
        city.kill_node(3).await;
        report(&node, tracker, KITCHEN, now_s(), 0.0).await.ok(200);
        let id = cast.places(&city).await;
        let status = format!("/order/{id}/status");
        shows(&ana, &status, async |order| order["courier"].is_object()).await;
        for step in ["at_store", "picked_up"] {
            let path = format!("/delivery/me/order/{id}/status");
            own.patch(&path, json!({"status": step})).await.ok(200);
        }
        shows(&ana, &status, async |order| {
            report(&node, tracker, DOOR, now_s(), 0.0).await.ok(200);
            order["delivery_state"] == "at_door"
        })
        .await;
    };
    tokio::join!(run_stories(story), order);
    city.end().await;
}
