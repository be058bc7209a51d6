//! Tests that the event `state` equals the requests that it replaces.

use crate::city::TestCity;
use crate::couriers::{ready, says, takes};
use crate::http::Api;
use crate::live::Stream;
use crate::people::{KITCHEN, order};
use serde_json::{Value, json};
use std::collections::BTreeMap;

const CURRENT: &str = "orders?state=placed,accepted,preparing,ready,handed_off";

/// Removes what changes with the time, or from node to node. The others must have the same fields.
fn steady(mut value: Value) -> Value {
    match &mut value {
        Value::Object(fields) => {
            let estimates =
                ["eta", "arrival", "position", "age_ms", "courier_expected_at", "lacks_courier"];
            fields.retain(|name, _| !estimates.contains(&name.as_str()));
            fields.values_mut().for_each(|it| *it = steady(it.take()));
        }
        Value::Array(rows) => rows.iter_mut().for_each(|it| *it = steady(it.take())),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
    value
}

/// Opens a stream, whose first event must be a state. Returns that too.
async fn open(api: &Api, path: &str, last_id: &str) -> (Stream, Value) {
    let mut stream =
        Stream::open_after(api, &format!("{path}/stream?with_state=true"), last_id).await;
    let first = stream.next().await;
    assert_eq!((first.event.as_str(), first.id.as_str()), ("state", ""));
    (stream, first.data)
}

/// Reads up to an event, and returns the states before it. The last one must include the event.
async fn states_until(stream: &mut Stream, event: &str) -> Vec<Value> {
    let frames = stream.until_event(event).await;
    let index = frames.last().unwrap().place().0;
    let states = frames.into_iter().filter(|it| it.event == "state");
    let states: Vec<Value> = states.map(|it| it.data).collect();
    assert!(states.last().unwrap()["index"].as_u64().unwrap() >= index, "{event}");
    states
}

/// Both lists of a tablet, as rows by the name of the list and the id of the order.
#[derive(Debug, Default, PartialEq)]
struct Tablet(BTreeMap<(&'static str, String), Value>);

impl Tablet {
    fn take(&mut self, state: &Value) {
        let changed = state["changed"].as_array();
        self.0.retain(|(_, id), _| changed.is_some_and(|it| !it.contains(&json!(id))));
        for list in ["orders", "cancellations"] {
            for row in state[list].as_array().unwrap() {
                let id = row["order_id"].as_str().unwrap().to_owned();
                self.0.insert((list, id), steady(row.clone()));
            }
        }
    }

    async fn asked(api: &Api, path: &str) -> Self {
        let rows = async |list| api.get(&format!("{path}/{list}")).await.ok(200)["data"].take();
        let (orders, cancellations) = (rows(CURRENT).await, rows("cancellations").await);
        let mut tablet = Self::default();
        tablet.take(&json!({"orders": orders, "cancellations": cancellations}));
        tablet
    }
}

async fn assert_is_asked(api: &Api, path: &str, state: &Value) {
    assert_eq!(steady(state["order"].clone()), steady(api.get(path).await.ok(200)));
    let status = api.get(&format!("{path}/status")).await.ok(200);
    assert_eq!(steady(state["status"].clone()), steady(status));
}

#[tokio::test(flavor = "multi_thread")]
async fn order_and_work_equal_their_requests_for_each_reader_and_at_each_node() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Bar").await, city.somebody().await);
    let courier = city.courier(&founder).await;
    let (mut work, idle) = open(&city.by(2, &courier.person), "/v1/delivery/me", "").await;
    assert_eq!(idle["assignments"]["offers"], json!([]));
    let mut wish = order(&kitchen, 1);
    (wish["note"], wish["phone"]) = (json!("no onions"), json!("+34600999999"));
    let id = ready(&city, &kitchen, &ana, wish).await;
    let _rides = city.rides(1, &courier, KITCHEN);
    let offered = states_until(&mut work, "delivery.offered").await.pop().unwrap();
    assert_eq!(offered["assignments"]["offers"][0]["order_id"], id);
    assert!(!offered.to_string().contains("Calle Mayor"), "{offered}");
    let fence = takes(&city, &courier, &id).await;

    let (path, mut streams) = (format!("/v1/order/{id}"), Vec::new());
    let readers = [&ana, &kitchen.staff, &courier.person, &founder];
    for reader in readers {
        streams.push(open(&city.by(1, reader), &path, "").await.0);
    }
    let step = |status| json!({"status": status, "fence": fence});
    says(&city, 3, &courier, &id, step("picked_up")).await.ok(200);
    for (reader, stream) in readers.into_iter().zip(&mut streams) {
        let states = states_until(stream, "delivery.picked_up").await;
        assert_is_asked(&city.by(2, reader), &path, states.last().unwrap()).await;
        let (_, again) = open(&city.by(3, reader), &path, &stream.last_id).await;
        assert_is_asked(&city.by(2, reader), &path, &again).await;
    }
    let carried = states_until(&mut work, "delivery.picked_up").await.pop().unwrap();
    let asked = city.by(1, &courier.person).get("/v1/delivery/assignments").await.ok(200);
    assert_eq!(carried["assignments"], asked);

    let stranger = city.by(1, &city.somebody().await);
    stranger.get(&format!("{path}/stream?with_state=true")).await.ok(404);
    let mut plain = Stream::open(&city.by(1, &ana), &format!("{path}/stream")).await;
    assert!(plain.until_event("delivery.picked_up").await.iter().all(|it| it.event != "state"));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tickets_add_up_to_the_lists_also_after_a_reconnect_and_end_without_a_majority() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Ramen Bar").await, city.somebody().await);
    let (path, cook) = (format!("/v1/restaurant/{}", kitchen.id), city.by(1, &kitchen.staff));
    let pickup = |token: &str| {
        let (basket, payment) =
            (order(&kitchen, 1)["basket"].take(), json!({"method": "card", "token": token}));
        json!({"restaurant_id": kitchen.id, "basket": basket, "fulfilment": "pickup",
            "payment": payment})
    };
    let earlier = ready(&city, &kitchen, &ana, pickup("tok_visa")).await;
    let (mut stream, first) = open(&cook, &path, "").await;
    let mut tablet = Tablet::default();
    tablet.take(&first);
    assert_eq!((tablet.0.len(), &first["has_more"]), (1, &json!(false)));

    let customer = city.by(2, &ana);
    customer.post("/v1/order", pickup("tok_declined")).await.ok(201);
    let id = customer.post("/v1/order", pickup("tok_visa")).await.ok(201)["order_id"].take();
    let states = states_until(&mut stream, "order.placed").await;
    states.iter().for_each(|state| tablet.take(state));
    assert_eq!(tablet.0.len(), 2);
    assert_eq!(tablet, Tablet::asked(&cook, &path).await);

    let (id, last_id) = (id.as_str().unwrap(), stream.last_id.clone());
    let cancel = json!({"reason": "customer_changed_mind"});
    customer.post(&format!("/v1/order/{id}/cancel"), cancel).await.ok(200);
    states_until(&mut stream, "order.cancelled").await.iter().for_each(|it| tablet.take(it));
    let lists = Vec::from_iter(tablet.0.keys().map(|(list, id)| (*list, id.as_str())));
    assert_eq!(lists, [("cancellations", id), ("orders", earlier.as_str())]);

    cook.post(&format!("{path}/order/{id}/seen"), json!({})).await.ok(200);
    states_until(&mut stream, "order.seen").await.iter().for_each(|it| tablet.take(it));
    assert_eq!((tablet.0.len(), &tablet), (1, &Tablet::asked(&cook, &path).await));
    let mut other = Tablet::default();
    other.take(&open(&city.by(3, &kitchen.staff), &path, &last_id).await.1);
    assert_eq!(other, tablet);

    city.kill_node(2).await;
    city.kill_node(3).await;
    assert_eq!(stream.until_event("end").await.last().unwrap().data["code"], "behind");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_who_may_only_read_gets_no_more_tickets() {
    let city = TestCity::start().await;
    let (founder, eve) = (city.founder().await, city.somebody().await);
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let (desk, path) = (city.by(1, &founder), format!("/v1/restaurant/{}", kitchen.id));
    let role = format!("/v1/admin/roles/{}", eve.account_id);
    desk.put(&role, json!({"role": "support", "reason": "a test"})).await.ok(200);
    let (mut stream, _) = open(&city.by(1, &eve), &path, "").await;
    desk.put(&role, json!({"role": "auditor", "reason": "a test"})).await.ok(200);
    city.by(1, &eve).get(&format!("{path}/{CURRENT}")).await.ok(403);
    city.by(1, &city.somebody().await).post("/v1/order", order(&kitchen, 1)).await.ok(201);
    let frames = stream.until_event("end").await;
    assert_eq!(frames.last().unwrap().data["code"], "forbidden");
    assert!(frames.iter().all(|it| !it.data.to_string().contains("receipt")), "{frames:?}");
    city.end().await;
}
