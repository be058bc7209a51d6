//! Tests that routes answer the same after a move, and that the open tables keep secrets.

use super::crowd::Crowd;
use super::{COLD, Shop, all_rows, files_in, folders, move_all, round_points, text};
use crate::few_couriers::town::delivery_of;
use crate::http::Api;
use crate::people::{DOOR, PASSWORD, TestPerson};
use api::codes::Code;
use archive::cold::read_table;
use domain::ids::PaymentId;
use futures_util::future::join_all;
use serde_json::{Value, json};

/// A request of a person. A path with `limit=` is a list, of which all pages are read.
type Question<'a> = (&'a TestPerson, String);

async fn answer(by: &Api, path: &str) -> Value {
    let mut found = if path.contains("limit=") {
        json!(all_rows(by, path).await)
    } else {
        let answer = if path.ends_with("/reorder") {
            by.post(path, json!({})).await
        } else {
            by.get(path).await
        };
        assert!(answer.status < 300, "{path}: {}", answer.text());
        serde_json::from_slice(&answer.body).unwrap_or_else(|_| json!(answer.body))
    };
    if path.ends_with("/export") {
        (found["made_at"], found["index"]) = (Value::Null, Value::Null);
    }
    if path.ends_with("/reorder") {
        found["quote"] = found["quote"]["receipt"].take();
    }
    round_points(&mut found);
    found
}

/// Asks all questions, at these nodes in turn.
async fn answers(shop: &Shop, questions: &[Question<'_>], nodes: &[usize]) -> Vec<Value> {
    let mut all = Vec::new();
    for some in questions.chunks(12) {
        let asked = some.iter().zip(nodes.iter().cycle());
        let asked =
            asked.map(async |((by, path), node)| answer(&shop.city.by(*node, by), path).await);
        all.extend(join_all(asked).await);
    }
    all
}

fn about_order<'a>(shop: &'a Shop, id: &str) -> Vec<Question<'a>> {
    let payment = PaymentId::of(id.parse().unwrap(), 1);
    let paths = [
        format!("/v1/order/{id}"),
        format!("/v1/order/{id}/status"),
        format!("/v1/order/{id}/papers"),
        format!("/v1/admin/payments/{payment}/evidence"),
    ];
    paths.map(|path| (&shop.founder, path)).into()
}

/// Questions about one of Ana's orders, by all who may see it.
fn in_detail<'a>(shop: &'a Shop, id: &str) -> Vec<Question<'a>> {
    let Shop { founder, kitchen, courier, ana, .. } = shop;
    let own = [
        "",
        "/status",
        "/claims",
        "/proof/photo",
        "/proof/photo?width=320",
        "/receipt.pdf",
        "/reorder",
    ];
    let mut all = Vec::from(own.map(|end| (ana, format!("/v1/order/{id}{end}"))));
    all.extend([&kitchen.staff, &courier.person].map(|by| (by, format!("/v1/order/{id}"))));
    all.push((founder, format!("/v1/restaurant/{}/earnings/{id}", kitchen.id)));
    all.push((founder, format!("/v1/admin/ledger?order_id={id}")));
    all.push((founder, format!("/v1/admin/delivery/{}/why", delivery_of(id))));
    all.extend(about_order(shop, id));
    all
}

/// Lists, of which some begin or end at a time in the middle. The audit chain ends at `end`.
fn lists<'a>(shop: &'a Shop, [middle, end]: [&str; 2], id: &str) -> Vec<Question<'a>> {
    let Shop { founder, kitchen, courier, ana, .. } = shop;
    let of_founder = [
        "/v1/admin/orders?limit=70".to_owned(),
        format!("/v1/admin/orders?limit=70&state=completed&from={middle}"),
        "/v1/admin/ledger?limit=150".to_owned(),
        format!("/v1/admin/ledger?limit=150&from={middle}"),
        format!("/v1/admin/ledger?limit=150&holder=platform&from={middle}"),
        format!("/v1/admin/ledger?limit=3&holder={}", ana.account_id),
        "/v1/admin/ledger?format=csv".to_owned(),
        "/v1/admin/papers?limit=100".to_owned(),
        format!("/v1/restaurant/{}/earnings", kitchen.id),
        format!("/v1/admin/audit/find?limit=200&from={middle}&to={end}&command=place_order"),
        format!("/v1/admin/audit/find?limit=5&newest_first=true&to={end}&subject={id}"),
        "/v1/admin/audit?from=3".to_owned(),
    ];
    let mut all = Vec::from(of_founder.map(|path| (founder, path)));
    all.extend(["/v1/orders?limit=2", "/v1/me/export"].map(|path| (ana, path.to_owned())));
    all.push((&kitchen.staff, format!("/restaurant/{}/orders?limit=2", kitchen.id)));
    all.push((&courier.person, "/v1/delivery/me/earnings".to_owned()));
    all
}

/// Returns Ana's orders: one with a refund, a claim, a rating and a tip, and one paid in cash.
async fn anas_orders(shop: &Shop) -> [String; 2] {
    let (own, mut body) = (shop.by(&shop.ana), shop.order_body());
    let id = shop.deliver(&shop.ana, "card", &body).await;
    shop.refund(&id, "a").await.ok(201);
    let claim =
        json!({"kind": "missing", "lines": [{"line": 0, "quantity": 1}], "text": "planted"});
    let claim = own.post_keyed(&format!("/v1/order/{id}/claims"), "c", &claim).await.ok(201);
    let answer =
        format!("/v1/restaurant/{}/claims/{}/answer", shop.kitchen.id, text(&claim["claim_id"]));
    shop.by(&shop.kitchen.staff).post(&answer, json!({"accept": true})).await.ok(200);
    let rating = json!({"restaurant": {"stars": 4}, "text": "planted rating"});
    own.post(&format!("/v1/rate/order/{id}"), rating).await.ok(201);
    let tip = json!({"amount": 150, "to": "courier", "payment": body["payment"]});
    own.post_keyed(&format!("/v1/order/{id}/tip"), "t", &tip).await.ok(201);
    body["payment"] = json!({"method": "cash"});
    [id, shop.deliver(&shop.ana, "cash", &body).await]
}

fn now() -> String {
    node_process::clock::now().to_string()
}

#[tokio::test(flavor = "multi_thread")]
async fn three_nodes_give_the_same_answers_after_500_orders_have_moved() {
    let (_places, setup) = folders();
    let shop = Shop::open(setup, 3).await;
    let (crowd, own) = (Crowd::gather(&shop, [2, 25, 10], 100).await, anas_orders(&shop).await);
    let mut ids = crowd.orders(&shop, 250).await;
    let middle = now();
    ids.extend(crowd.orders(&shop, 247).await);
    let cancelled = shop.by(&shop.ana).post("/order", shop.order_body()).await.ok(201);
    let cancel = format!("/v1/order/{}/cancel", text(&cancelled["order_id"]));
    shop.by(&shop.ana).post(&cancel, json!({"reason": "too_slow"})).await.ok(200);
    let seen =
        format!("/v1/restaurant/{}/order/{}/seen", shop.kitchen.id, text(&cancelled["order_id"]));
    shop.by(&shop.kitchen.staff).post(&seen, json!({})).await;
    shop.settled().await;
    let mut detailed = lists(&shop, [&middle, &now()], &own[0]);
    detailed.extend(own.iter().flat_map(|id| in_detail(&shop, id)));
    let plain: Vec<_> = ids.iter().flat_map(|id| about_order(&shop, &id.to_string())).collect();
    let before = [answers(&shop, &detailed, &[1]).await, answers(&shop, &plain, &[1]).await];

    let told = shop.fdctl(&["cold", "run", "--older-than", "0s", "--json"]).await.unwrap();
    let status: Value = serde_json::from_str(&told).unwrap();
    assert_eq!(
        (&status["stored"]["orders"], &status["waiting"]),
        (&json!(500), &json!(0)),
        "{status}"
    );
    let compare = |questions: &[Question<'_>], before: &[Value], after: Vec<Value>| {
        for ((before, after), (_, path)) in before.iter().zip(after).zip(questions) {
            assert_eq!(*before, after, "{path}");
        }
    };
    for node in 1..=3 {
        compare(&detailed, &before[0], answers(&shop, &detailed, &[node]).await);
    }
    compare(&plain, &before[1], answers(&shop, &plain, &[1, 2, 3]).await);
    let moved = shop.by(&shop.ana).get(&format!("/v1/order/{}", own[0])).await.ok(200);
    assert_eq!(moved["address"]["lines"], "Planted Street 7");
    assert_ne!(moved["address"]["point"]["lat"], DOOR.0, "the order has moved");
    let stranger = shop.by(&crowd.customers[0]).get(&format!("/v1/order/{}", own[0])).await;
    assert_eq!(stranger.code(), Code::OrderUnknown);
    shop.hashes_agree().await;
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tables_have_no_personal_data_and_an_erasure_hides_it_from_all_routes() {
    let (places, setup) = folders();
    let shop = Shop::open(setup, 1).await;
    let [id, _] = anas_orders(&shop).await;
    let payment = PaymentId::of(id.parse().unwrap(), 1);
    let evidence = shop.desk().get(&format!("/v1/admin/payments/{payment}/evidence")).await.ok(200);
    move_all(&shop.desk()).await;
    let costs = shop.desk().get("/v1/admin/restaurant-costs").await.text();
    assert!(costs.contains("in cold storage: begin on"), "{costs}");
    let tables = files_in(&places.path().join("to/tables"));
    let rows =
        tables.iter().map(|path| read_table("", std::fs::read(path).unwrap().into()).unwrap());
    let all = format!("{:?}", Vec::from_iter(rows)).to_lowercase();
    assert!(all.contains(&id) && all.contains("casa marisol") && all.contains("refund_order"));
    let (door, reference) =
        ((DOOR.0 * 1e7).round().to_string(), text(&evidence["payment"]["gateway_ref"]));
    for secret in ["planted", "\"ana", &shop.ana.login[1..], "tok_visa", "ses_", &door, reference] {
        assert!(!all.contains(&secret.to_lowercase()), "{secret}");
    }
    let has_text = |path| std::fs::read(path).unwrap().windows(8).any(|it| it == b"tok_visa");
    assert!(!files_in(places.path()).into_iter().any(has_text));

    shop.by(&shop.ana).delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);
    for is_recalled in [false, true] {
        if is_recalled {
            shop.refund(&id, "b").await.ok(201);
        }
        let reviews = format!("/v1/restaurants/{}/reviews", shop.kitchen.id);
        for path in [&format!("/v1/order/{id}"), "/v1/admin/orders", "/v1/admin/claims", &reviews] {
            let shown =
                shop.desk().get(path).await.ok(200).to_string().replace("planted reason", "");
            assert!(!shown.to_lowercase().contains("planted"), "{shown}");
        }
        let photo = shop.desk().get(&format!("/v1/order/{id}/proof/photo")).await;
        assert_eq!(photo.code(), Code::ImageUnknown);
    }
    assert_eq!(shop.desk().get(COLD).await.ok(200)["waiting"], 2, "the order and its receipt");
    shop.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn audit_chain_is_verified_across_the_move_and_a_bad_file_is_named_and_mended() {
    let (places, mut setup) = folders();
    setup.tables += &format!("copy = {{ to = {:?} }}\n", places.path().join("copy"));
    let shop = Shop::open(setup, 1).await;
    shop.deliver(&shop.ana, "a", &shop.order_body()).await;
    let hash = shop.fdctl(&["audit", "verify"]).await.unwrap();
    move_all(&shop.desk()).await;
    let verify = ["audit", "verify", "--through", hash.trim()];
    shop.fdctl(&verify).await.unwrap();
    let batches = all_rows(&shop.desk(), &format!("{COLD}/batches?read=linearizable")).await;
    let name = text(&batches.iter().find(|it| it["kind"] == "audit").unwrap()["files"][0]);
    let [first, second] = ["to", "copy"].map(|place| places.path().join(place).join(name));
    let whole = std::fs::read(&first).unwrap();
    let changed = [&whole[..200], &[!whole[200]], &whole[201..]].concat();

    std::fs::write(&first, &changed).unwrap();
    shop.fdctl(&verify).await.unwrap();
    let mended = shop.fdctl(&["cold", "verify", "--full"]).await.unwrap();
    assert!(mended.contains(&format!("cold.to: {name} was changed")), "{mended}");
    assert_eq!(std::fs::read(&first).unwrap(), whole);
    for (is_gone, words) in [(false, "was changed"), (true, "is missing")] {
        for path in [&first, &second] {
            if is_gone { std::fs::remove_file(path) } else { std::fs::write(path, &changed) }
                .unwrap();
        }
        for command in [&verify[..], &["cold", "verify", "--full"]] {
            let refused = shop.fdctl(command).await.unwrap_err();
            assert!(refused.contains(&format!("{name} {words}")), "{refused}");
        }
    }

    // A place that is lost altogether is filled from the other.
    std::fs::write(&second, whole).unwrap();
    std::fs::remove_dir_all(places.path().join("to")).unwrap();
    std::fs::create_dir(places.path().join("to")).unwrap();
    let refused = shop.fdctl(&["cold", "run"]).await.unwrap_err();
    assert!(refused.contains("cold.to: it has no files of this city"), "{refused}");
    let refused = shop.fdctl(&["cold", "verify", "--full"]).await.unwrap_err();
    assert!(refused.contains("--fill-empty") && files_in(&places.path().join("to")).is_empty());
    shop.fdctl(&["cold", "verify", "--full", "--fill-empty"]).await.unwrap();
    shop.fdctl(&["cold", "run"]).await.unwrap();
    shop.fdctl(&["cold", "verify"]).await.unwrap();
    assert!(!files_in(&places.path().join("to/catalog")).is_empty());
    shop.city.end().await;
}
