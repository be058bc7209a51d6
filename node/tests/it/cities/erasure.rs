//! Tests export and erasure over cities.

use super::network::Network;
use super::revocations::{until_refused, visit};
use super::visits::links::{PASSWORDS, twins};
use super::visits::{me, operator, sign_up, text, token};
use crate::city::until;
use crate::http::{Api, HttpResponse};
use crate::people::PASSWORD;
use api::codes::Code;
use serde_json::{Value, json};

const EMAIL: &str = "zoe@example.org";

/// Waits until a city's vault has this many slots whose key is overwritten with zeros.
pub(super) async fn until_destroyed_keys(network: &Network, city: usize, count: usize) {
    let file = network.city(city).config(1).node.data_dir.join("vault/keys");
    let is_destroyed = |slot: &&[u8; 128]| slot.starts_with(b"fdk1") && slot[44..92] == [0; 48];
    until("the vault lacks the key", async || {
        (std::fs::read(&file).ok()?.as_chunks::<128>().0.iter().filter(is_destroyed).count()
            == count)
            .then_some(())
    })
    .await;
}

async fn erase(person: &Api, password: &str) -> HttpResponse {
    person.delete("/v1/me", json!({"password": password})).await
}

async fn erase_for(desk: &Api, id: &str) -> Value {
    desk.post(&format!("/v1/admin/people/{id}/erase"), json!({"reason": "letter"})).await.ok(200)
}

async fn until_none_is_pending(desk: &Api, id: &str) {
    let is_done = async || erase_for(desk, id).await["pending"].is_null().then_some(());
    until("no city is pending", is_done).await;
}

async fn place(network: &Network, city: usize, person: &Api) -> String {
    text(&person.post("/order", network.kitchen(city).await.1).await.ok(201), "order_id")
}

async fn cancel(network: &Network, city: usize, order_id: &str) {
    let (path, body) =
        (format!("/v1/admin/order/{order_id}/cancel"), json!({"reason": "operator"}));
    operator(network, city).await.post(&path, body).await.ok(200);
}

#[tokio::test(flavor = "multi_thread")]
async fn export_and_erasure_in_a_visited_city_cover_all_cities() {
    let network = Network::start(3).await;
    let zoe = token(&sign_up(&network.at(1), EMAIL, PASSWORD).await);
    let (home, third) = (network.at(1).with(&zoe), network.at(3).with(&zoe));
    let (second, id) = visit(&network, 2, &zoe).await;
    let orders = [place(&network, 1, &home).await, place(&network, 3, &third).await];
    for asked in [&home, &second, &third] {
        let all = asked.get("/v1/me/export").await.ok(200);
        assert_eq!((all["cities"].as_array().unwrap().len(), all.get("missing")), (2, None));
        assert!(orders.iter().all(|id| all.to_string().contains(id)), "{all}");
    }
    assert_eq!(erase(&second, "wrong").await.code(), Code::CredentialsWrong);
    cancel(&network, 1, &orders[0]).await;
    for asked in [&home, &second] {
        let refused = erase(asked, PASSWORD).await;
        assert_eq!((refused.code(), &refused.json()["city"]), (Code::OrdersOpen, &json!(3)));
    }
    cancel(&network, 3, &orders[1]).await;
    erase(&second, PASSWORD).await.ok(200);
    for city in 1..=3 {
        until_destroyed_keys(&network, city, 1).await;
        assert_eq!(me(&network, city, &zoe).await.code(), Code::TokenExpired);
    }
    let again = token(&sign_up(&network.at(3), EMAIL, PASSWORD).await);
    let (fresh, new_id) = visit(&network, 2, &again).await;
    assert_ne!(new_id, id);
    assert!(!fresh.get("/v1/me/export").await.ok(200).to_string().contains(&orders[1]));
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn silent_city_is_pending_until_it_is_back_and_the_order_has_ended() {
    let mut network = Network::start(2).await;
    let zoe = sign_up(&network.at(1), EMAIL, PASSWORD).await;
    let (home, id) = (network.at(1).with(&token(&zoe)), text(&zoe, "account_id"));
    let (there, _) = visit(&network, 2, &token(&zoe)).await;
    let order = place(&network, 2, &there).await;
    network.kill_city(2).await;
    let silent = json!([{"number": 2, "slug": "ribera"}]);
    assert_eq!(home.get("/v1/me/export").await.ok(200)["missing"], silent);
    assert_eq!(erase(&home, PASSWORD).await.ok(200)["pending"], silent);

    network.start_city(2).await;
    until_refused(&there, Code::TokenExpired).await;
    let desk = operator(&network, 1).await;
    assert_eq!(erase_for(&desk, &id).await["pending"], silent);
    until_destroyed_keys(&network, 2, 0).await;
    let again = token(&sign_up(&network.at(1), EMAIL, PASSWORD).await);
    let (fresh, _) = visit(&network, 2, &again).await;

    cancel(&network, 2, &order).await;
    until_none_is_pending(&desk, &id).await;
    until_destroyed_keys(&network, 2, 1).await;
    assert_eq!(fresh.get("/v1/me").await.ok(200)["contact"], EMAIL);
    network.kill_city(1).await;
    assert_eq!(erase(&fresh, PASSWORD).await.code(), Code::HomeUnreachable);
    assert_eq!(fresh.get("/v1/me/export").await.ok(200)["missing"][0]["number"], 1);
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn linked_account_is_erased_with_its_home_and_an_unlinked_one_is_not() {
    let (network, [zoe, eve]) = twins([EMAIL, "eve@example.org"]).await;
    let proof = json!({"password": PASSWORDS[1]});
    network.at(2).with(&token(&zoe[0])).post("/v1/me/link", proof).await.ok(200);
    for person in [&zoe, &eve] {
        erase(&network.at(2).with(&token(&person[1])), PASSWORDS[1]).await.ok(200);
    }
    assert_eq!(me(&network, 1, &token(&zoe[0])).await.code(), Code::TokenExpired);
    me(&network, 1, &token(&eve[0])).await.ok(200);
    until_destroyed_keys(&network, 2, 2).await;
    network.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_outside_the_directory_blocks_no_erasure_and_follows_when_it_returns() {
    let mut network = Network::start(2).await;
    let (ana, guest) = (network.city(1).somebody().await, network.city(2).somebody().await);
    visit(&network, 2, &ana.token).await;
    let (_, guest_id) = visit(&network, 1, &guest.token).await;
    let desk = operator(&network, 1).await;
    network.start_directory(&[1]).await;
    until("the erasure names an unlisted city", async || {
        (erase_for(&desk, &ana.account_id).await["pending"] == json!([{"number": 2}])).then_some(())
    })
    .await;
    assert_eq!(erase_for(&desk, &guest_id).await["pending"], json!([{"number": 2}]));
    until_destroyed_keys(&network, 1, 2).await;
    network.start_directory(&[1, 2]).await;
    until_none_is_pending(&desk, &ana.account_id).await;
    until_destroyed_keys(&network, 2, 1).await;
    network.end().await;
}
