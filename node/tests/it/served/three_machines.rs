//! A city of plain `fdnode serve` grows to three machines while orders come, and loses the first.

use super::invitations::{invite, members, token_in};
use super::network::{TestNetwork, USUAL_PORTS};
use super::process::ServedNode;
use crate::city::until;
use crate::fake_stripe::{Bank, FakeStripe};
use crate::http::Api;
use crate::people::{DOOR, PASSWORD, TestPerson, menu, point, profile};
use crate::site::extract::{CENTRE, TestExtract};
use cluster_config::Config;
use domain::ids::{CityNumber, RestaurantId};
use reqwest::Method;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::time::Duration;

/// New customers who sign up and order, at whichever node answers.
struct OrderingCustomers<'a> {
    nodes: Vec<Api>,
    stripe: &'a FakeStripe,
    /// Restaurant and basket of every order.
    order: Value,
    /// Customer's token, id and address of each acknowledged order.
    placed: RefCell<Vec<[String; 3]>>,
}

impl OrderingCustomers<'_> {
    async fn keep_ordering(&self) {
        let mut ticks = tokio::time::interval(Duration::from_millis(150));
        ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        for (number, node) in self.nodes.iter().cycle().enumerate() {
            ticks.tick().await;
            let placed = self.order_at(node, number).await;
            self.placed.borrow_mut().extend(placed);
        }
    }

    async fn order_at(&self, node: &Api, number: usize) -> Option<[String; 3]> {
        let post = async |api: &Api, path: &str, body: Value, field: &str| {
            let request = api.request(Method::POST, path).json(&body);
            let request = request.header("Idempotency-Key", format!("customer-number-{number}"));
            let answer = request.send().await.ok().filter(|it| it.status() != 503)?;
            let answer: Value = answer.json().await.ok()?;
            Some(answer[field].as_str().unwrap_or_else(|| panic!("{answer}")).to_owned())
        };
        node.try_get("/ready").await.filter(|it| it.status == 200)?;
        let phone = format!("+34600{number:06}");
        let person = json!({"name": "Ana", "phone": phone, "password": PASSWORD});
        let token = post(node, "/signup", person, "access_token").await?;
        let (mut order, lines) = (self.order.clone(), format!("Calle Mayor {number}"));
        order["address"] = json!({"point": point(DOOR), "lines": lines});
        order["payment"] = json!({"method": "card", "token": self.stripe.card(Bank::Pays)});
        let id = post(&node.with(&token), "/order", order, "order_id").await?;
        Some([token, id, lines])
    }

    async fn more_orders(&self) {
        let wanted = self.placed.borrow().len() + 3;
        until("orders come", async || (self.placed.borrow().len() >= wanted).then_some(())).await;
    }

    /// Checks that a node has each acknowledged order, paid and with a readable address.
    async fn find_all_at(&self, node: &ServedNode) {
        let (placed, api) = (self.placed.borrow().clone(), node.api());
        for [token, id, lines] in placed {
            until(&format!("{id} is paid and goes to {lines}"), async || {
                let answer = api.with(&token).try_get(&format!("/v1/order/{id}")).await;
                // If the leader is slow, a replica that is behind answers by itself.
                let order = answer.filter(|it| it.status == 200)?.ok(200);
                // No kitchen answers, so a slow run sees the first orders given back.
                let is_paid = ["authorized", "voided"].contains(&order["payment_state"].as_str()?);
                (is_paid && order["address"]["lines"] == lines).then_some(())
            })
            .await;
        }
    }
}

/// Enters Stripe and a restaurant, and returns the start of an order there.
async fn open_city(desk: &Api, stripe: &FakeStripe) -> Value {
    let secrets = stripe.files();
    let payments = json!({"public_key": "pk_test_1", "secret_key": secrets[0].1,
        "webhook_secret": secrets[1].1, "url": stripe.url});
    desk.put("/v1/admin/services/payments", payments).await.ok(200);
    let id = RestaurantId::derive(CityNumber(1), &[b"Ramen"]).to_string();
    let items = json!({"items": [
        {"op": "put_restaurant", "restaurant_id": id, "profile": profile("Ramen")},
        {"op": "put_menu", "restaurant_id": id, "menu": menu()},
    ]});
    desk.post("/v1/admin/bulk", items).await.ok(207);
    let menu = desk.get(&format!("/v1/restaurants/{id}/menu")).await.ok(200);
    json!({"restaurant_id": id,
        "basket": [{"dish_id": menu["dishes"][0]["dish_id"], "quantity": 2}]})
}

fn joining(token: &str) -> Vec<&str> {
    [&USUAL_PORTS[..], &["--join", token]].concat()
}

/// Waits until a node knows these voters, and lists them in its file.
async fn has_voters(node: &ServedNode, ids: &[u64]) {
    let api = node.api();
    let own = api.get("/health").await.ok(200)["node_id"].clone();
    until(&format!("node {own} has the voters {ids:?}"), async || {
        let [voters, _] = members(&api).await;
        assert_ne!(voters.len(), 2);
        let listed = Config::load(&node.dir.join(format!("node{own}.toml"))).unwrap().cluster;
        (voters == ids && listed.members.iter().map(|it| &it.id).eq(ids)).then_some(())
    })
    .await;
}

async fn grow_and_fail(
    nodes: &mut [ServedNode; 4],
    operator: &TestPerson,
    customers: &OrderingCustomers<'_>,
) {
    customers.more_orders().await;
    // A mistyped address is corrected by the next invitation.
    let desk = nodes[0].by(operator);
    let suggested = desk.get(super::invitations::INVITATIONS).await.ok(200)["address"].clone();
    assert_eq!(suggested, "10.77.0.1");
    let (wrong, _) = invite(&desk, json!({"address": "10.77.0.4"})).await;
    assert!(nodes[1].refusal(&joining(&wrong)).await.contains("cannot reach the city"));
    let tokens = [
        invite(&desk, json!({"address": suggested})).await.0,
        token_in(&nodes[0].fdctl(operator, &["node", "invite"]).await.unwrap()),
    ];
    desk.put("/v1/admin/services/cold", json!({"place": {"to": "old"}})).await.ok(200);
    assert!(nodes[1].refusal(&joining(&tokens[0])).await.contains("move cold storage"));
    desk.delete("/v1/admin/services/cold", json!({})).await.ok(200);
    nodes[1].spawn(&joining(&tokens[0]));
    nodes[2].spawn(&joining(&tokens[1]));
    for node in &mut nodes[..3] {
        node.printed(" is running at ").await;
        has_voters(node, &[1, 2, 3]).await;
    }
    customers.more_orders().await;

    nodes[0].kill();
    customers.more_orders().await;
    customers.find_all_at(&nodes[1]).await;
    customers.find_all_at(&nodes[2]).await;

    // All nodes start again from their files, one of them by its line.
    nodes.iter_mut().for_each(ServedNode::kill);
    nodes[0].spawn(&USUAL_PORTS);
    nodes[1].spawn(&joining(&tokens[0]));
    customers.more_orders().await;
    nodes[2].start(&USUAL_PORTS).await;
    nodes[0].kill();
    customers.more_orders().await;

    let desk = nodes[2].by(&nodes[2].log_in().await);
    nodes[3].start(&joining(&invite(&desk, json!({})).await.0)).await;
    has_voters(&nodes[3], &[1, 2, 3, 4]).await;
    let remove = async || desk.delete("/v1/admin/cluster/nodes/1", json!({})).await.status;
    until("node 1 is removed", async || (remove().await != 503).then_some(())).await;
    has_voters(&nodes[3], &[2, 3, 4]).await;
    customers.find_all_at(&nodes[3]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_grows_while_orders_come_and_loses_none_with_its_first_node() {
    let Some(mut network) = TestNetwork::start() else { return };
    let stripe = FakeStripe::start().await;
    let port = stripe.url.rsplit(':').next().unwrap();
    let mut nodes = [1, 2, 3, 4].map(|number| network.machine(number, port));
    nodes[0].start(&USUAL_PORTS).await;
    let operator = nodes[0].claim().await;
    let extract = TestExtract::town(CENTRE, "Calle Zurbarán").bytes();
    std::fs::write(nodes[0].home.path().join("town.osm.pbf"), extract).unwrap();
    nodes[0].fdctl(&operator, &["map", "upload", "town.osm.pbf", "--radius-km=2"]).await.unwrap();
    let customers = OrderingCustomers {
        nodes: nodes.iter().map(ServedNode::api).collect(),
        stripe: &stripe,
        order: open_city(&nodes[0].by(&operator), &stripe).await,
        placed: RefCell::default(),
    };
    tokio::select! {
        () = Box::pin(customers.keep_ordering()) => unreachable!("customers never stop"),
        () = Box::pin(grow_and_fail(&mut nodes, &operator, &customers)) => {}
    }
    for api in &customers.nodes[1..] {
        let found = async || api.get("/v1/places?q=Zurbar").await.text().contains("Calle Zurbarán");
        until("the node has the map", async || found().await.then_some(())).await;
    }
}
