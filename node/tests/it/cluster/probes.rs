//! Tests what operators and monitoring programs read: health checks, metrics, the API document,
//! headers, the event feed and the audit chain.

use crate::city::{TestCity, until};
use crate::clock::TestClock;
use crate::http::send;
use crate::people::order;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{Seek, Write};
use std::process::Command;
use std::time::Duration;

/// Routes that must exist with exactly these paths, because other programs depend on them.
const CORE_ROUTES: [(&str, &str); 13] = [
    ("post", "/signup"),
    ("post", "/login"),
    ("get", "/restaurants"),
    ("post", "/order"),
    ("get", "/order/{order_id}/status"),
    ("post", "/rate/{restaurant_id}"),
    ("post", "/restaurant/login"),
    ("post", "/restaurant/{id}/menu"),
    ("get", "/restaurant/{id}/orders"),
    ("patch", "/restaurant/{id}/order/{order_id}/status"),
    ("post", "/delivery/login"),
    ("get", "/delivery/assignments"),
    ("patch", "/delivery/{id}/order/{order_id}/status"),
];

#[tokio::test(flavor = "multi_thread")]
async fn node_with_a_wrong_clock_says_so_at_ready_and_in_its_metrics() {
    let (mut city, clock) = (TestCity::start_three().await, TestClock::separate());
    city.stop_node(3).await;
    clock.forward(Duration::from_secs(2 * 3_600));
    city.try_start_node_with(3, &clock).await.unwrap();
    until("node 3 names its clock", async || {
        let answer = city.at(3).try_get("/ready").await?;
        (answer.status == 503 && answer.text().contains("ahead of the clocks")).then_some(())
    })
    .await;
    let metrics = city.at(3).get("/metrics").await.text();
    let value = |name: &str| -> f64 {
        metrics.lines().find_map(|line| line.strip_prefix(name)?.parse().ok()).unwrap()
    };
    assert!(value("fd_ready ") < 0.5, "{metrics}");
    assert!((value("fd_clock_offset_seconds ") - 7_200.0).abs() < 60.0, "{metrics}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn health_and_metrics_are_reported_and_all_documented_routes_exist() {
    let city = TestCity::start_three().await;
    for node in 1..=3 {
        let health = city.at(node).get("/health").await.ok(200);
        assert_eq!((&health["ready"], &health["search"]), (&json!(true), &json!("ready")));
        assert_eq!(health["node_id"], node);
        assert_eq!(health["members"].as_array().unwrap().len(), 3, "known without a login");
        assert_eq!(health["warnings"], Value::Null);
        assert_eq!(city.at(node).get("/ready").await.ok(200)["missing"], Value::Null);
        let for_tests =
            ["test cards are taken as paid", "messages are not sent, only shown to operators"];
        assert_eq!(health["test_only"], json!(for_tests));
    }
    city.at(2).get("/no/such/route").await;
    let open = city.at(2).request(Method::GET, "/metrics");
    let metrics = send(open.header("accept", "application/openmetrics-text")).await;
    assert!(metrics.header("content-type").unwrap().starts_with("application/openmetrics-text"));
    let metrics = metrics.text();
    assert!(metrics.ends_with("# EOF\n"));
    let counted = |line: &str| {
        line.contains("http_requests_total") && line.contains("/ready") && line.contains("200")
    };
    assert!(metrics.lines().any(counted), "{metrics}");
    assert!(!metrics.contains("/no/such"), "what callers invent is no label");
    every_metric_is_explained(&city).await;

    let page = city.at(3).get("/docs").await;
    assert_eq!((page.status, page.text().contains("/openapi.json")), (200, true));
    let errors = city.at(3).get("/docs/errors/id_reused").await;
    assert_eq!((errors.status, errors.text().contains("422")), (200, true));
    the_document(&city).await;
    city.end().await;
}

/// Checks the text of the metrics with `promtool`, a program of Prometheus.
#[tokio::test(flavor = "multi_thread")]
async fn promtool_accepts_the_metrics() {
    let Some(promtool) = test_needs::program("promtool") else { return };
    let city = TestCity::start_three().await;
    let leader = city.leader().await;
    // Metrics of requests have no values before the first one.
    city.at(leader).get("/health").await.ok(200);
    let metrics = city.at(leader).get("/metrics").await.text();
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(metrics.as_bytes()).unwrap();
    file.rewind().unwrap();
    let ran = Command::new(promtool).args(["check", "metrics"]).stdin(file).output().unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    city.end().await;
}

/// Checks that every value of the metrics belongs to a metric with a description.
async fn every_metric_is_explained(city: &TestCity) {
    let metrics = city.at(city.leader().await).get("/metrics").await;
    assert_eq!(metrics.header("content-type"), Some("text/plain; version=0.0.4; charset=utf-8"));
    let metrics = metrics.text();
    let named = |head: &str| {
        let names = metrics.lines().filter_map(|line| line.strip_prefix(head)?.split(' ').next());
        names.collect::<BTreeSet<_>>()
    };
    let (helps, types) = (named("# HELP "), named("# TYPE "));
    assert_eq!(helps, types);
    let mut values = BTreeSet::new();
    for line in metrics.lines().filter(|line| !line.starts_with('#')) {
        let name = line.split(['{', ' ']).next().unwrap();
        let endings = ["_bucket", "_sum", "_count"];
        let of = endings.iter().find_map(|ending| name.strip_suffix(ending));
        let of = of.filter(|of| types.contains(of)).unwrap_or(name);
        assert!(helps.contains(of), "{name} has no help");
        values.insert(name);
    }
    for name in [
        "fd_ready",
        "fd_build_info",
        "fd_disk_free_bytes",
        "fd_clock_offset_seconds",
        "process_start_time_seconds",
    ] {
        assert!(values.contains(name), "{name} is missing:\n{metrics}");
    }
}

/// Nodes compare their data by a hash. Any node can start the comparison, and all nodes then
/// compute the hash after the same log entry.
#[tokio::test(flavor = "multi_thread")]
async fn nodes_compare_their_state_after_the_same_log_entry_during_orders() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let ordering = async {
        for node in [1, 2, 3].into_iter().cycle() {
            // The result does not matter, because the entry is in the log in any case.
            drop(city.by(node, &ana).post("/order", order(&kitchen, 1)).await);
        }
    };
    let comparing = async {
        for asked in 1..=3 {
            let by = city.by(asked, &founder);
            // A node that is too busy to answer is left out.
            let made = until("all nodes take part", async || {
                let made = by.post("/v1/admin/cluster/hash", json!({})).await.ok(200);
                (made["nodes"] == json!([1, 2, 3])).then_some(made)
            })
            .await;
            let mut hashes = BTreeSet::new();
            for node in 1..=3 {
                let path = format!("/v1/admin/cluster/hash?node={node}&at={}", made["index"]);
                let hash = until("the hash is made", async || {
                    let answer = by.get(&path).await;
                    (answer.status != 503).then(|| answer.ok(200))
                });
                let hash = hash.await;
                assert_eq!((&hash["applied"], &hash["node_id"]), (&made["index"], &json!(node)));
                hashes.insert(hash["hash"].to_string());
            }
            assert_eq!(hashes.len(), 1, "{hashes:?}");
        }
    };
    tokio::select! {
        () = comparing => {}
        () = ordering => {}
    }
    let never = city.by(1, &founder).try_get("/v1/admin/cluster/hash?at=1").await.unwrap();
    assert_eq!(never.code(), api::codes::Code::Behind);
    city.end().await;
}

/// Checks that every route of the API document exists, and that every operation describes its
/// answers.
async fn the_document(city: &TestCity) {
    let document = city.at(1).get("/openapi.json").await.ok(200);
    assert!(document["openapi"].as_str().unwrap().starts_with("3.1"));
    let paths = document["paths"].as_object().unwrap();
    let mut operations = BTreeSet::new();
    for (path, item) in paths {
        for (method, operation) in item.as_object().unwrap() {
            let answers = operation["responses"].as_object().expect(path);
            let good = answers.keys().any(|status| status.starts_with(['1', '2']));
            assert!(good, "{method} {path} has no good answer");
            assert!(operation["summary"].is_string(), "{method} {path} says nothing");
            operations.insert((method.clone(), path.clone()));
        }
    }
    every_body_has_an_example(&document);
    for (method, path) in CORE_ROUTES {
        for path in [path.to_owned(), format!("/v1{path}")] {
            assert!(operations.contains(&(method.to_owned(), path.clone())), "{method} {path}");
        }
    }
    for (method, path) in operations {
        let method = Method::from_bytes(method.to_uppercase().as_bytes()).unwrap();
        let path = path.replace(['{', '}'], "");
        let answer = send(city.at(1).request(method.clone(), &path)).await;
        assert!(answer.status < 500, "{method} {path}: {}", answer.text());
        if answer.status >= 400 {
            let code = answer.code().as_str();
            assert!(!["route_unknown", "method_not_allowed"].contains(&code), "{method} {path}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn request_ids_menu_versions_event_feed_and_audit_chain_are_consistent() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    for bowls in 1..=5 {
        let node = 1 + bowls as usize % 3;
        city.by(node, &ana).post("/order", order(&kitchen, bowls)).await.ok(201);
    }

    // A request keeps its id. A request without a valid one gets a new id.
    let named = city.at(2).request(Method::GET, "/health").header("request-id", "tour-7");
    assert_eq!(send(named).await.header("request-id"), Some("tour-7"));
    let fresh = [city.at(2).get("/health").await, city.at(2).get("/health").await];
    assert_ne!(fresh[0].header("request-id"), fresh[1].header("request-id"));
    let broken = city.at(2).request(Method::GET, "/health").header("request-id", "a b");
    assert_ne!(send(broken).await.header("request-id"), Some("a b"));

    // An unchanged menu is not sent again.
    let path = format!("/v1/restaurants/{}/menu?after={}", kitchen.id, kitchen.index);
    let menu = city.at(3).get(&path).await;
    assert!(menu.index() >= kitchen.index);
    let tag = menu.header("etag").expect("a version").to_owned();
    let again = city.at(1).request(Method::GET, &path).header("if-none-match", &tag);
    let again = send(again).await;
    assert_eq!((again.status, again.body.len()), (304, 0));
    assert_eq!(again.header("etag"), Some(&*tag));
    let dish = json!({"ref": "soup", "title": {"en": "Soup"}, "price": 500});
    let edit = format!("/restaurant/{}/menu", kitchen.id);
    let index = city.by(2, &kitchen.staff).post(&edit, dish).await;
    assert_eq!(index.status, 201, "{}", index.text());
    let path = format!("/v1/restaurants/{}/menu?after={}", kitchen.id, index.index());
    let newer = send(city.at(1).request(Method::GET, &path).header("if-none-match", &tag)).await;
    assert_eq!(newer.ok(200)["dishes"].as_array().unwrap().len(), 3);

    quiet(&city, &founder.token).await;
    the_feed(&city, &founder.token).await;
    the_audit(&city, &founder.token).await;
    city.end().await;
}

/// Waits until all nodes have applied the same log entries.
async fn quiet(city: &TestCity, token: &str) {
    until("the nodes have the same history", async || {
        let mut seen = Vec::new();
        for node in 1..=3 {
            let status = city.at(node).with(token).get("/v1/admin/cluster").await.ok(200);
            assert!(status["audit_head"].as_str().is_some_and(|head| head.len() == 64));
            seen.push((status["applied"].clone(), status["audit_head"].clone()));
        }
        let events = city.at(1).with(token).get("/v1/events?types=payment.authorized").await;
        let paid = events.ok(200)["events"].as_array().unwrap().len() == 5;
        (paid && seen[0] == seen[1] && seen[1] == seen[2]).then_some(())
    })
    .await;
}

/// Checks that small pages of the event feed, read from different nodes, contain the same events as
/// one large page from one node.
async fn the_feed(city: &TestCity, token: &str) {
    let mut pages = Vec::new();
    for node in 1..=3 {
        let page = city.at(node).with(token).get("/v1/events").await.ok(200);
        pages.push(page["events"].as_array().unwrap().clone());
    }
    assert_eq!(pages[0], pages[1]);
    assert_eq!(pages[1], pages[2]);
    let mut steps = Vec::new();
    let mut after = "0".to_owned();
    for node in [1, 2, 3].into_iter().cycle() {
        let path = format!("/v1/events?limit=7&after={after}");
        let page = city.at(node).with(token).get(&path).await.ok(200);
        after = page["next"].as_str().unwrap().to_owned();
        let events = page["events"].as_array().unwrap();
        steps.extend(events.iter().cloned());
        if events.is_empty() {
            break;
        }
    }
    assert_eq!(steps, pages[0]);
    let kinds: Vec<_> = steps.iter().map(|event| event["type"].as_str().unwrap()).collect();
    assert_eq!(kinds.iter().filter(|kind| **kind == "order.placed").count(), 5);
    assert_eq!(kinds[0], "city.founded");
    let only = city.at(2).with(token).get("/v1/events?types=order.*").await.ok(200);
    let only = only["events"].as_array().unwrap();
    assert!(only.iter().all(|event| event["type"].as_str().unwrap().starts_with("order.")));
    // Events contain ids and amounts, but no names or addresses.
    let feed = json!(steps).to_string();
    for secret in ["Ana", "+3460", "Calle Mayor", "ring twice", "tok_visa"] {
        assert!(!feed.contains(secret), "the feed tells {secret}");
    }
}

/// Checks the audit chain: each entry contains the hash of the one before, and all nodes have the
/// same hashes.
async fn the_audit(city: &TestCity, token: &str) {
    let head = async || {
        city.at(1).with(token).get("/v1/admin/cluster").await.ok(200)["audit_head"].clone()
    };
    // The leader's tasks add entries too.
    let (chains, head) = until("no entry is added while the chains are read", async || {
        let (mut chains, before) = (Vec::new(), head().await);
        for node in 1..=3 {
            let (mut chain, mut from) = (Vec::new(), 0);
            loop {
                let path = format!("/v1/admin/audit?from={from}&limit=10");
                let page = city.at(node).with(token).get(&path).await.ok(200);
                let page = page.as_array().unwrap();
                let Some(last) = page.last() else { break };
                from = last["index"].as_u64().unwrap() + 1;
                chain.extend(page.iter().cloned());
            }
            chains.push(chain);
        }
        (head().await == before).then_some((chains, before))
    })
    .await;
    assert_eq!(chains[0], chains[1]);
    assert_eq!(chains[1], chains[2]);
    for pair in chains[0].windows(2) {
        assert_eq!(pair[0]["hash"], pair[1]["prev"]);
    }
    assert_eq!(chains[0].last().unwrap()["hash"], head);
    let orders = chains[0].iter().filter(|entry| entry["command"] == "place_order");
    assert_eq!(orders.filter(|entry| entry["verdict"] == "yes").count(), 5);
}

/// Checks that every request body in the API document has an example with all fields.
fn every_body_has_an_example(document: &serde_json::Value) {
    let mut without = BTreeSet::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            let answers = operation["responses"].as_object().unwrap().values();
            for body in answers.chain([&operation["requestBody"]]) {
                for (media, content) in body["content"].as_object().into_iter().flatten() {
                    let json = media.ends_with("json");
                    let example = content.get("example").or(content.get("examples"));
                    match example {
                        Some(example) => unsaid(example, &format!("{method} {path}"), &mut without),
                        None if json => drop(without.insert(format!("{method} {path}"))),
                        None => {}
                    }
                }
            }
        }
    }
    assert!(without.is_empty(), "say `#[schema(example = ..)]`: {without:#?}");
}

/// Collects the fields of an example that have no value of their own, but only the placeholder from
/// `examples.rs`.
fn unsaid(example: &serde_json::Value, place: &str, into: &mut BTreeSet<String>) {
    match example {
        serde_json::Value::String(text) if text == "text" => drop(into.insert(place.to_owned())),
        serde_json::Value::Array(items) => items.iter().for_each(|item| unsaid(item, place, into)),
        serde_json::Value::Object(members) => {
            for (name, member) in members {
                unsaid(member, &format!("{place}/{name}"), into);
            }
        }
        serde_json::Value::Null
        | serde_json::Value::Bool(_)
        | serde_json::Value::Number(_)
        | serde_json::Value::String(_) => {}
    }
}
