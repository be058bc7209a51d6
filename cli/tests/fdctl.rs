//! Tests the built program with a simulated city: output on stdout and stderr, requests, and exit
//! codes for scripts.

#![allow(clippy::unwrap_used)] // a failed unwrap fails the test

mod played_city;

use played_city::{FakeResponse, PlayedCity, Request};
use serde_json::{Value, json};
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};

const ORDER: &str = "ord_02081040g2081040g2081040g2";
const TOKEN: &str = "the-token";

/// Runs `fdctl` without the environment variables of the caller.
fn fdctl(url: &str, args: &[&str], env: &[(&str, &str)]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fdctl"));
    for name in ["FD_URL", "FD_TOKEN", "FD_LOGIN", "FD_PASSWORD"] {
        command.env_remove(name);
    }
    // Without a home directory, a login is valid for one command.
    command.env_remove("HOME").env_remove("XDG_STATE_HOME");
    command.env("FD_URL", url).envs(env.iter().copied()).args(args).output().unwrap()
}

fn run(city: &PlayedCity, args: &[&str]) -> Output {
    fdctl(&city.url(), args, &[("FD_TOKEN", TOKEN)])
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

#[track_caller]
fn assert_exit(output: &Output, code: i32) {
    let (out, err) = (text(&output.stdout), text(&output.stderr));
    assert_eq!(output.status.code(), Some(code), "stdout:\n{out}\nstderr:\n{err}");
}

fn problem(status: u16, code: &str) -> FakeResponse {
    let retryable = status == 503;
    let title = format!("title of {code}");
    let body = json!({
        "type": format!("/docs/errors/{code}"), "title": title, "status": status,
        "code": code, "retryable": retryable, "retry_after_ms": retryable.then_some(1),
    });
    FakeResponse::new(status, &body)
}

fn cluster(http_addr: &str) -> Value {
    json!({
        "city": "marisol", "city_number": 7, "node_id": 1, "role": "leader", "term": 3,
        "leader_id": 1, "last_log": 42, "committed": 42, "applied": 42, "snapshot": null,
        "purged": null, "derived": 42, "couriers": 5, "audit_head": null,
        "members": [
            { "id": 1, "raft_addr": "a:1", "http_addr": http_addr, "voter": true, "lag": null },
            { "id": 2, "raft_addr": "b:1", "http_addr": http_addr, "voter": true, "lag": 3 },
        ],
    })
}

fn health(ready: bool) -> Value {
    let missing: &[&str] = if ready { &[] } else { &["no leader"] };
    json!({ "ready": ready, "node_id": 1, "leader_id": 1, "applied": 42, "search": "ready",
        "missing": missing })
}

/// Plays node 2, which is ready.
fn second_node() -> PlayedCity {
    let mut said = health(true);
    said["node_id"] = json!(2);
    PlayedCity::start(move |_, _| FakeResponse::new(200, &said))
}

fn cluster_at(first: &str, second: &str) -> FakeResponse {
    let mut status = cluster(first);
    status["members"][1]["http_addr"] = json!(second);
    FakeResponse::new(200, &status)
}

#[test]
fn status_of_a_healthy_city_exits_with_0() {
    let second = second_node();
    let city = PlayedCity::start(move |city, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => cluster_at(&city.address(), &second.address()),
        "GET /health" => FakeResponse::new(200, &health(true)),
        _ => problem(404, "route_unknown"),
    });
    let output = run(&city, &["city", "status"]);
    assert_exit(&output, 0);
    let shown = text(&output.stdout);
    for word in ["marisol (city 7): node 1 leads, term 3, applied 42", "NODE", "leader", "ready"] {
        assert!(shown.contains(word), "no {word} in\n{shown}");
    }
    let bearer = format!("Bearer {TOKEN}");
    let asked = city.requests();
    let asked = asked.iter().find(|request| request.path.contains("cluster")).unwrap();
    assert_eq!(asked.header("authorization"), Some(bearer.as_str()));

    let output = run(&city, &["--json", "city", "status"]);
    assert_exit(&output, 0);
    let status: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(
        (&status["leader_id"], &status["health"][1]["health"]["ready"]),
        (&json!(1), &json!(true))
    );
}

#[test]
fn city_status_asks_the_leader_for_the_replication_lag_of_the_nodes() {
    let leader = PlayedCity::start(|city, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => FakeResponse::new(200, &cluster(&city.address())),
        _ => FakeResponse::new(200, &health(true)),
    });
    let leads = leader.address();
    let follower = PlayedCity::start(move |_, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => {
            let mut seen = cluster(&leads);
            seen["node_id"] = json!(2);
            seen["members"][1]["lag"] = Value::Null;
            FakeResponse::new(200, &seen)
        }
        _ => FakeResponse::new(200, &health(true)),
    });
    let both = format!("{},{}", follower.url(), leader.url());
    let output = fdctl(&both, &["node", "list", "--json"], &[("FD_TOKEN", TOKEN)]);
    assert_exit(&output, 0);
    let members: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(members[1]["lag"], 3);
}

#[test]
fn status_of_an_unhealthy_city_exits_with_1() {
    let city = PlayedCity::start(|city, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => FakeResponse::new(200, &cluster(&city.address())),
        "GET /health" => FakeResponse::new(200, &health(false)),
        _ => problem(404, "route_unknown"),
    });
    let output = run(&city, &["city", "status"]);
    assert_exit(&output, 1);
    assert!(text(&output.stdout).contains("no leader"), "{}", text(&output.stdout));
}

#[test]
fn answer_of_node_1_at_the_address_of_node_2_does_not_count_for_node_2() {
    let city = PlayedCity::start(|city, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => FakeResponse::new(200, &cluster(&city.address())),
        _ => FakeResponse::new(200, &health(true)),
    });
    let output = run(&city, &["city", "status"]);
    assert_exit(&output, 1);
    assert!(text(&output.stdout).contains("does not answer"), "{}", text(&output.stdout));
}

#[test]
fn city_status_exits_with_1_if_a_node_has_a_warning_but_not_for_test_only_settings() {
    for (member, words, code) in [
        ("warnings", "the certificate of this node expired at 2030-01-01T00:00:00.000Z", 1),
        ("warnings", "the certificate of this node expires within a day", 1),
        ("warnings", "the clocks of the nodes differ by 2 hours", 1),
        ("test_only", "test cards are taken as paid", 0),
    ] {
        let second = second_node();
        let city = PlayedCity::start(move |city, request| match request.route().as_str() {
            "GET /v1/admin/cluster" => cluster_at(&city.address(), &second.address()),
            _ => {
                let mut said = health(true);
                said[member] = json!([words]);
                FakeResponse::new(200, &said)
            }
        });
        let output = run(&city, &["city", "status"]);
        assert_exit(&output, code);
        assert!(text(&output.stdout).contains(words), "{}", text(&output.stdout));
    }
}

/// Health report of a node in a city of two nodes, while the other node is down.
fn alone(address: &str) -> Value {
    let mut said = health(false);
    said["missing"] = json!(["the leader hears from no majority"]);
    said["warnings"] = json!(["the certificate of this node ends in 7 days"]);
    said["members"] = json!([{ "id": 1, "http_addr": address },
        { "id": 2, "http_addr": "127.0.0.1:1" }]);
    said
}

#[track_caller]
fn shows_both_nodes(output: &Output, alive: &str) {
    assert_exit(output, 1);
    let shown = text(&output.stdout);
    for words in ["1     -     ", alive, "not ready", "does not answer", "node 1: the leader hears"]
    {
        assert!(shown.contains(words), "no {words} in\n{shown}");
    }
    assert!(shown.contains("node 1: the certificate of this node ends"), "{shown}");
}

#[test]
fn city_status_needs_no_login_if_a_majority_of_the_nodes_is_down() {
    let node = PlayedCity::start(|city, request| match request.route().as_str() {
        "GET /health" => FakeResponse::new(200, &alone(&city.address())),
        _ => problem(503, "no_leader"),
    });
    // Logging in is impossible, because without a majority the login cannot be recorded.
    for env in [&[][..], &[("FD_LOGIN", "operator"), ("FD_PASSWORD", "secret word")]] {
        shows_both_nodes(&fdctl(&node.url(), &["city", "status"], env), &node.address());
    }
    assert!(node.requests().iter().all(|request| request.route() == "GET /health"));
    let output = fdctl(&node.url(), &["city", "status", "--json"], &[]);
    assert_exit(&output, 1);
    let status: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(status["health"][0]["health"]["applied"], 42);
    assert_eq!((&status["health"][1]["id"], &status["leader_id"]), (&json!(2), &Value::Null));

    // The URL of a directory leads to the nodes.
    let (address, url) = (node.address(), node.url());
    let directory = PlayedCity::directory(move |_, request| match request.route().as_str() {
        "GET /health" => FakeResponse::new(200, &json!({ "status": "ok" })),
        "GET /v1/cities" => {
            let nodes = json!([{ "url": url, "health": "not_ready" }]);
            FakeResponse::new(200, &json!({ "data": [{ "slug": "marisol", "nodes": nodes }] }))
        }
        _ => problem(503, "no_leader"),
    });
    shows_both_nodes(&fdctl(&directory.url(), &["city", "status"], &[]), &address);

    let nobody = fdctl("http://127.0.0.1:1", &["city", "status"], &[]);
    assert_exit(&nobody, 3);
    assert!(text(&nobody.stderr).contains("no answer from http://127.0.0.1:1"));
}

#[test]
fn city_status_shows_all_nodes_if_the_named_one_is_cut_off_and_cannot_log_in() {
    let well = second_node();
    let address = well.address();
    let cut_off = PlayedCity::start(move |city, request| match request.route().as_str() {
        "GET /health" => {
            let mut said = alone(&city.address());
            said["members"][1]["http_addr"] = json!(address);
            FakeResponse::new(200, &said)
        }
        _ => problem(500, "internal"),
    });
    let login = [("FD_LOGIN", "operator"), ("FD_PASSWORD", "secret word")];
    let output = fdctl(&cut_off.url(), &["city", "status"], &login);
    assert_exit(&output, 1);
    let shown = text(&output.stdout);
    for words in ["name a ready node", &well.address(), "node 1: the certificate of this node"] {
        assert!(shown.contains(words), "no {words} in\n{shown}");
    }
    assert!(well.requests().iter().all(|request| request.route() == "GET /health"));
}

#[test]
fn city_status_shows_the_nodes_of_a_city_that_is_not_founded_yet() {
    let why = "the city is not founded yet: node 2 does not answer";
    let node = PlayedCity::start(move |_, request| match request.route().as_str() {
        "GET /health" => {
            let mut said = health(false);
            said["missing"] = json!([why]);
            FakeResponse::new(200, &said)
        }
        _ => problem(503, "no_leader"),
    });
    let output = fdctl(&node.url(), &["city", "status"], &[]);
    assert_exit(&output, 1);
    let shown = text(&output.stdout);
    assert!(shown.contains(&node.address()) && shown.contains(why), "{shown}");
}

#[test]
fn node_hashes_are_compared_at_the_agreed_log_entry() {
    let start = |parted: bool| {
        PlayedCity::start(move |city, request| match request.route().as_str() {
            "POST /v1/admin/cluster/hash" => {
                FakeResponse::new(200, &json!({ "index": 812, "nodes": [1, 2] }))
            }
            "GET /v1/admin/cluster/hash" => {
                let asked = |what: &str| request.path.contains(what);
                let id = if asked("node=1") { 1 } else { 2 };
                // Orders arrive in the meantime, so the nodes are at different entries.
                let applied = if asked("at=812") { 812 } else { 900 + id };
                let hash = if parted { id } else { 7 };
                FakeResponse::new(
                    200,
                    &json!({ "node_id": id, "applied": applied,
                    "hash": hash.to_string() }),
                )
            }
            _ => FakeResponse::new(200, &cluster(&city.address())),
        })
    };
    assert_exit(&run(&start(false), &["node", "hash"]), 0);
    let output = run(&start(true), &["node", "hash"]);
    assert_exit(&output, 1);
    assert!(text(&output.stderr).contains("at log index 812"), "{}", text(&output.stderr));
}

#[test]
fn node_hash_command_reports_a_node_that_returns_no_hash() {
    let city = PlayedCity::start(|city, request| match request.route().as_str() {
        "POST /v1/admin/cluster/hash" => {
            FakeResponse::new(200, &json!({ "index": 812, "nodes": [1] }))
        }
        "GET /v1/admin/cluster/hash" => {
            FakeResponse::new(200, &json!({ "node_id": 1, "applied": 812, "hash": "7" }))
        }
        _ => FakeResponse::new(200, &cluster(&city.address())),
    });
    let output = run(&city, &["node", "hash"]);
    assert_exit(&output, 3);
    assert!(text(&output.stderr).contains("node 2 does not answer"), "{}", text(&output.stderr));
}

#[test]
fn rejected_request_exits_with_1_and_prints_the_error_code_of_the_api() {
    let city = PlayedCity::start(|_, _| problem(409, "order_moved_on"));
    let output = run(&city, &["order", "cancel", ORDER, "--reason", "too_slow"]);
    assert_exit(&output, 1);
    assert_eq!(text(&output.stdout), "", "stdout is for data");
    assert!(text(&output.stderr).contains("order_moved_on"), "{}", text(&output.stderr));

    let requests = city.requests();
    assert_eq!(requests[0].route(), format!("POST /v1/admin/order/{ORDER}/cancel"));
    assert_eq!(requests[0].json(), json!({ "reason": "too_slow" }));
    assert_eq!(requests.len(), 1, "a no is final");
}

#[test]
fn repeated_refund_command_has_the_same_idempotency_key() {
    let city = PlayedCity::start(|_, request| {
        if request.method == "GET" {
            return FakeResponse::new(200, &newest_order("EUR"));
        }
        let refund = json!({
            "refund_id": domain::ids::RefundId([5; 16]), "state": "pending", "fault": "platform",
            "amount": { "amount": 500, "currency": "EUR" },
            "made_at": "2026-03-01T20:00:00.000Z",
        });
        FakeResponse::new(201, &refund)
    });
    let refund = ["order", "refund", ORDER, "--fault", "platform", "--reason", "cold", "--json"];
    let say = |more: &[&str]| {
        let output = run(&city, &[&refund[..], more].concat());
        assert_exit(&output, 0);
        let said: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(said["amount"]["amount"], 500, "scripts read minor units");
    };
    say(&["--amount", "5.00"]);
    say(&["--amount", "5.00"]);
    say(&["--line", "0:1", "--line", "2:3"]);
    say(&["--amount", "5.00", "--key", "the second one"]);

    let mut requests = city.requests();
    requests.retain(|request| request.method == "POST");
    let keys: Vec<_> = requests.iter().map(|it| it.header("idempotency-key").unwrap()).collect();
    assert_eq!(keys[0], keys[1], "the same words are the same request");
    assert_ne!(keys[0], keys[2]);
    assert_eq!(keys[3], "the second one");
    assert_eq!(requests[0].route(), format!("POST /v1/admin/order/{ORDER}/refund"));
    assert_eq!(requests[0].json()["amount"], 500);
    let body = requests[2].json();
    assert_eq!(body["lines"][1], json!({ "line": 2, "quantity": 3 }));
    assert_eq!(body["amount"], Value::Null);
}

/// List with an order, from which the currency of the city is read.
fn newest_order(currency: &str) -> Value {
    let order = json!({ "receipt": { "total": { "amount": 4109, "currency": currency } } });
    json!({ "data": [order], "has_more": true, "next_cursor": "second" })
}

/// Guards against an old meaning: in the first release, `--amount 12` meant 12 cents.
#[test]
fn amount_without_decimals_is_rejected_before_any_payment() {
    let currency = Arc::new(Mutex::new("EUR"));
    let of_city = Arc::clone(&currency);
    let city = PlayedCity::start(move |_, request| match request.method.as_str() {
        "GET" => FakeResponse::new(200, &newest_order(*of_city.lock().unwrap())),
        _ => problem(409, "over_captured"),
    });
    let restaurant = domain::ids::RestaurantId([3; 16]).to_string();
    let claim = domain::ids::ClaimId([4; 16]).to_string();
    let why = ["--fault", "platform", "--reason", "x"];
    let commands = [
        [&["order", "refund", ORDER][..], &why].concat(),
        [&["claim", "settle", &claim][..], &why].concat(),
        vec!["ledger", "pay", &restaurant],
    ];
    let moved = || city.requests().iter().filter(|request| request.method == "POST").count();
    for command in &commands {
        let unclear = run(&city, &[&command[..], &["--amount", "12"]].concat());
        assert_exit(&unclear, 2);
        let said = text(&unclear.stderr);
        assert!(said.contains("0.12 EUR") && said.contains("12.00"), "{said}");
        assert_eq!(moved(), 0, "{command:?}");
    }
    for (place, command) in commands.iter().enumerate() {
        assert_exit(&run(&city, &[&command[..], &["--amount", "12.00"]].concat()), 1);
        assert_eq!(moved(), place + 1);
        assert_eq!(city.requests().last().unwrap().json()["amount"], 1200);
    }
    // Without decimals, the amount has only one meaning.
    *currency.lock().unwrap() = "JPY";
    assert_exit(&run(&city, &[&commands[0][..], &["--amount", "12"]].concat()), 1);
    assert_eq!(city.requests().last().unwrap().json()["amount"], 12);
}

#[test]
fn dry_run_of_a_cancellation_shows_its_cost() {
    let city = PlayedCity::start(|_, _| {
        let eur = |amount: i64| json!({ "amount": amount, "currency": "EUR" });
        let bill = json!({ "customer_pays": eur(1200), "restaurant_paid": true,
            "courier_paid": false, "callout": eur(0), "fault": "customer" });
        FakeResponse::new(200, &bill)
    });
    let output =
        run(&city, &["order", "cancel", ORDER, "--fault", "customer", "--dry-run", "--json"]);
    assert_exit(&output, 0);
    let bill: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(bill["customer_pays"]["amount"], 1200);
    let requests = city.requests();
    assert!(requests[0].path.ends_with("/cancel?dry_run=true"), "{}", requests[0].path);
    assert_eq!(requests[0].json(), json!({ "reason": "operator", "fault": "customer" }));
}

#[test]
fn claim_is_found_on_any_page_of_the_list() {
    let city = PlayedCity::start(|_, request| {
        let row = |n: u8| {
            json!({
                "claim_id": domain::ids::ClaimId([n; 16]),
                "order_id": domain::ids::OrderId([n; 16]),
                "restaurant_id": domain::ids::RestaurantId([n; 16]),
                "kind": "late", "lines": [], "photos": [], "state": "contested",
                "asked": { "amount": 250, "currency": "EUR" },
                "made_at": "2026-03-01T20:00:00.000Z", "revision": 1,
            })
        };
        if request.path.contains("cursor=second") {
            return FakeResponse::new(200, &json!({ "data": [row(2)], "has_more": false }));
        }
        let page = json!({ "data": [row(1)], "has_more": true, "next_cursor": "second" });
        FakeResponse::new(200, &page)
    });
    let id = |n: u8| domain::ids::ClaimId([n; 16]).to_string();
    let output = run(&city, &["claim", "show", &id(2), "--json"]);
    assert_exit(&output, 0);
    let claim: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(claim["claim_id"], id(2));
    let output = run(&city, &["claim", "show", &id(3)]);
    assert_exit(&output, 1);
    assert!(text(&output.stderr).contains("claim_unknown"), "{}", text(&output.stderr));
}

#[test]
fn rejected_stock_change_exits_with_1() {
    let city = PlayedCity::start(|_, request| {
        let good = |line: &Value| match line["ref"] == "ghost" {
            true => json!({ "status": 404, "code": "dish_unknown", "detail": "no such dish" }),
            false => json!({ "status": 200 }),
        };
        let body = request.json();
        let results: Vec<Value> = body["lines"].as_array().unwrap().iter().map(good).collect();
        FakeResponse::new(207, &json!({ "results": results }))
    });
    let restaurant = domain::ids::RestaurantId([3; 16]).to_string();
    let set = ["restaurant", "stock", &restaurant, "--set", "ramen=12", "--until", "next_reset"];
    assert_exit(&run(&city, &set), 0);
    let output = run(&city, &[&set[..], &["--set", "ghost=hidden"]].concat());
    assert_exit(&output, 1);
    assert!(text(&output.stdout).contains("dish_unknown"), "{}", text(&output.stdout));
    let requests = city.requests();
    assert_eq!(
        requests[0].json()["lines"][0],
        json!({ "ref": "ramen", "state": "quantity", "quantity": 12, "until": "next_reset" })
    );
    let key = |place: usize| requests[place].header("idempotency-key").unwrap();
    assert_ne!(key(0), key(1), "tomorrow the same words are about other portions");
}

#[test]
fn unreachable_city_exits_with_3() {
    let output =
        fdctl("http://127.0.0.1:1", &["node", "list", "--timeout", "1"], &[("FD_TOKEN", TOKEN)]);
    assert_exit(&output, 3);
    assert_eq!(text(&output.stdout), "");
}

#[test]
fn request_with_an_unknown_outcome_is_retried_and_then_exits_with_3() {
    let city = PlayedCity::start(|_, _| problem(503, "verdict_unknown"));
    let output = run(&city, &["node", "remove", "3", "--timeout", "5"]);
    assert_exit(&output, 3);
    assert!(city.requests().len() > 1, "it is asked again before giving up");
}

#[test]
fn version_flag_prints_the_version_of_the_api() {
    for args in [&["--version"][..], &["city", "status", "--version"]] {
        let said = text(&fdctl("", args, &[]).stdout);
        assert!(said.ends_with(&format!(" {}\n", api::version::VERSION)), "{said}");
    }
}

#[test]
fn invalid_command_line_or_missing_login_exits_with_2() {
    for args in [&["order", "show", "ord_short"][..], &["restaurant", "import", "x.csv"], &["fly"]]
    {
        assert_exit(&fdctl("http://127.0.0.1:1", args, &[]), 2);
    }
    let nobody = fdctl("http://127.0.0.1:1", &["node", "list"], &[]);
    assert_exit(&nobody, 2);
    for way in ["fdctl login", "FD_LOGIN", "FD_PASSWORD", "FD_TOKEN"] {
        assert!(text(&nobody.stderr).contains(way), "{}", text(&nobody.stderr));
        assert!(text(&fdctl("", &["--help"], &[]).stdout).contains(way), "{way}");
    }
}

#[test]
fn login_from_the_environment_authorizes_requests() {
    let city = PlayedCity::start(|city, request| match request.route().as_str() {
        "POST /v1/login" | "POST /login" => FakeResponse::new(
            200,
            &json!({
                "account_id": "acc_02081040g2081040g2081040g2", "access_token": "fresh",
                "refresh_token": "r", "expires_in": 600,
            }),
        ),
        "GET /v1/admin/cluster" => FakeResponse::new(200, &cluster(&city.address())),
        _ => problem(404, "route_unknown"),
    });
    let who = [("FD_LOGIN", "operator"), ("FD_PASSWORD", "secret word")];
    let output = fdctl(&city.url(), &["node", "list", "--json"], &who);
    assert_exit(&output, 0);
    let members: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(members[1]["lag"], 3);
    let requests = city.requests();
    assert_eq!(requests[0].json(), json!({ "login": "operator", "password": "secret word" }));
    assert_eq!(requests[1].header("authorization"), Some("Bearer fresh"));
    assert_eq!(requests.last().unwrap().route(), "POST /v1/logout", "there is no home to keep it");
}

#[test]
fn list_contains_the_rows_of_all_pages() {
    let city = PlayedCity::start(|_, request| {
        let row = |n: u8| {
            json!({
                "courier_id": domain::ids::CourierId([n; 16]),
                "account_id": domain::ids::AccountId([n; 16]),
                "vehicle": "bicycle", "approved": true, "online": n == 1, "carrying": [],
            })
        };
        if request.path.contains("cursor=second") {
            return FakeResponse::new(200, &json!({ "data": [row(2)], "has_more": false }));
        }
        let page = json!({ "data": [row(1)], "has_more": true, "next_cursor": "second" });
        FakeResponse::new(200, &page)
    });
    let output = run(&city, &["courier", "list", "--after", "17"]);
    assert_exit(&output, 0);
    let shown = text(&output.stdout);
    assert_eq!(shown.lines().count(), 3, "{shown}");
    for request in city.requests() {
        assert!(request.path.contains("after=17"), "{}", request.path);
    }
}

#[test]
fn orders_are_listed_by_customer_restaurant_and_date() {
    let none = json!({ "data": [], "has_more": false });
    let city = PlayedCity::start(move |_, _| FakeResponse::new(200, &none));
    let account = domain::ids::AccountId([1; 16]).to_string();
    let restaurant = domain::ids::RestaurantId([2; 16]).to_string();
    let filters = ["--account", &account, "--restaurant", &restaurant, "--date", "2026-03-01"];
    assert_exit(&run(&city, &[&["order", "list"], &filters[..]].concat()), 0);
    let asked = format!("account_id={account}&restaurant_id={restaurant}&date=2026-03-01");
    assert!(city.requests().iter().any(|request| request.path.contains(&asked)));
}

/// Starts a city with this number of restaurants.
fn city_of(restaurants: usize) -> PlayedCity {
    PlayedCity::start(move |_, request| {
        let asked = |name: &str| -> usize {
            let found = request.path.split(['?', '&']).find_map(|part| part.strip_prefix(name));
            found.map_or(0, |value| value.parse().unwrap())
        };
        let (from, most) = (asked("cursor="), asked("limit=").min(100));
        let eur = json!({ "amount": 250, "currency": "EUR" });
        let row = |n: usize| {
            let mut id = [0; 16];
            id[8..].copy_from_slice(&n.to_be_bytes());
            json!({
                "restaurant_id": domain::ids::RestaurantId(id), "name": format!("Bar {n}"),
                "position": { "lat": 43.5, "lng": -5.9 }, "address": "", "cuisines": [],
                "open": true, "delivery_fee": eur, "minimum": eur, "preparation_minutes": 20,
                "rating_count": 0, "sample": false,
            })
        };
        let to = restaurants.min(from + most);
        let rows: Vec<Value> = (from..to).map(row).collect();
        let next = (to < restaurants).then(|| to.to_string());
        FakeResponse::new(
            200,
            &json!({ "data": rows, "has_more": next.is_some(), "next_cursor": next }),
        )
    })
}

#[test]
fn list_cut_off_by_the_limit_option_reports_that_there_are_more_rows() {
    let city = city_of(1_150);
    let people = run(&city, &["restaurant", "list"]);
    assert_exit(&people, 0);
    let shown = text(&people.stdout);
    assert_eq!(shown.lines().count(), 1 + 1_150);
    assert!(shown.starts_with("RESTAURANT") && shown.contains("Bar 1149"), "{shown:.300}");
    assert_eq!(text(&people.stderr), "");

    let scripts = run(&city, &["restaurant", "list", "--json"]);
    let all: Vec<Value> = serde_json::from_slice(&scripts.stdout).unwrap();
    assert_eq!(all.len(), 1_150);

    let some = run(&city, &["restaurant", "list", "--json", "--limit", "120"]);
    assert_exit(&some, 0);
    let rows: Vec<Value> = serde_json::from_slice(&some.stdout).unwrap();
    assert_eq!(rows.len(), 120);
    assert!(text(&some.stderr).contains("there are more rows"), "{}", text(&some.stderr));

    let nothing = run(&city_of(0), &["restaurant", "list", "--json"]);
    assert_eq!(text(&nothing.stdout), "[]\n");
    let whole = run(&city_of(7), &["restaurant", "list", "--limit", "7"]);
    assert_eq!(text(&whole.stderr), "", "that was all");
}

#[test]
fn removing_a_node_needs_confirmation_if_only_one_would_remain() {
    let city = PlayedCity::start(|city, request| match request.route().as_str() {
        "GET /v1/admin/cluster" => FakeResponse::new(200, &cluster(&city.address())),
        "DELETE /v1/admin/cluster/nodes/2" => FakeResponse::new(200, &Value::Null),
        _ => problem(404, "route_unknown"),
    });
    let asked = || city.requests().iter().any(|request| request.method == "DELETE");
    let refused = run(&city, &["node", "remove", "2"]);
    assert_exit(&refused, 1);
    assert!(text(&refused.stderr).contains("--yes") && !asked(), "{}", text(&refused.stderr));
    let meant = run(&city, &["node", "remove", "2", "--yes"]);
    assert_exit(&meant, 0);
    assert!(text(&meant.stderr).contains("1 left") && asked(), "{}", text(&meant.stderr));
}

#[test]
fn snapshot_is_created_only_on_the_chosen_node() {
    let node = |id: u64| {
        PlayedCity::start(move |city, _| {
            let mut seen = cluster(&city.address());
            (seen["node_id"], seen["snapshot"]) = (json!(id), json!(42));
            FakeResponse::new(200, &seen)
        })
    };
    let (first, second) = (node(1), node(2));
    let urls = format!("{},{}", first.url(), second.url());
    let made = |city: &PlayedCity| {
        let snapshot = |request: &Request| request.route() == "POST /v1/admin/cluster/snapshot";
        city.requests().iter().any(snapshot)
    };
    let token = [("FD_TOKEN", TOKEN)];
    let output = fdctl(&urls, &["node", "snapshot", "2"], &token);
    assert_exit(&output, 0);
    assert!(text(&output.stderr).contains("node 2") && made(&second) && !made(&first));
    assert_exit(&fdctl(&urls, &["node", "snapshot", "3"], &token), 1);
}

#[test]
fn account_find_lists_matches_and_all_aliases_of_ban_remove_lift_a_ban() {
    let account = domain::ids::AccountId([6; 16]);
    let city = PlayedCity::start(move |_, request| match request.method.as_str() {
        "GET" => FakeResponse::new(
            200,
            &json!({ "accounts": [{ "account_id": account, "name": "Ana\u{1b}[2J",
                "created_at": "2026-03-01T20:00:00.000Z" }] }),
        ),
        _ => FakeResponse::new(200, &json!({ "index": 9 })),
    });
    let found = run(&city, &["account", "find", "ana+fd@example.org"]);
    assert_exit(&found, 0);
    let shown = text(&found.stdout);
    assert!(shown.contains(&account.to_string()) && !shown.contains('\u{1b}'), "{shown}");
    assert_eq!(city.requests()[0].path, "/v1/admin/accounts?q=ana%2Bfd%40example.org&limit=100");

    let account = account.to_string();
    for command in [["ban", "remove"], ["ban", "lift"], ["account", "unban"]] {
        assert_exit(&run(&city, &[&command[..], &[account.as_str(), "--reason", "x"]].concat()), 0);
        assert_eq!(city.requests().last().unwrap().route(), "DELETE /v1/admin/bans");
    }
}

#[test]
fn account_find_shows_the_people_of_all_pages() {
    let city = PlayedCity::start(|_, request| {
        let is_first = !request.path.contains("cursor=more");
        let name = if is_first { "Ana García" } else { "Eva García" };
        let row = json!({ "account_id": ORDER.replace("ord_", "acc_"), "name": name,
            "created_at": "2026-03-01T20:00:00.000Z" });
        let page = json!({ "accounts": [row], "next_cursor": is_first.then_some("more") });
        FakeResponse::new(200, &page)
    });
    let found = run(&city, &["account", "find", "garcia"]);
    assert_exit(&found, 0);
    let shown = text(&found.stdout);
    assert!(shown.contains("Ana García") && shown.contains("Eva García"), "{shown}");
}

#[test]
fn config_check_accepts_the_files_of_config_init_and_rejects_damaged_ones() {
    let dir = tempfile::tempdir().unwrap();
    let root = dir.path().join("city");
    let (root, nobody) = (root.to_str().unwrap(), "http://127.0.0.1:1");
    assert_exit(&fdctl(nobody, &["config", "init", root, "--nodes", "3"], &[]), 0);
    let file = |name: &str| format!("{root}/{name}");
    let files = ["node1.toml", "node2.toml", "node3.toml", "directory.toml"].map(file);
    let mut args = vec!["config", "check"];
    args.extend(files.iter().map(String::as_str));
    assert_exit(&fdctl(nobody, &args, &[]), 0);
    assert_exit(&fdctl(nobody, &["config", "init", root], &[]), 1);

    let broken = std::fs::read_to_string(&files[0]).unwrap().replace("heartbeat_ms", "heart_ms");
    std::fs::write(&files[0], broken).unwrap();
    std::fs::remove_file(file("tls/node2.pem")).unwrap();
    let output = fdctl(nobody, &args, &[]);
    assert_exit(&output, 1);
    let shown = text(&output.stdout);
    assert!(shown.contains("heart_ms") && shown.contains("node2.pem"), "{shown}");
    assert!(shown.contains("node3.toml: good"), "{shown}");
}

#[test]
fn completions_and_configuration_reference_are_printed() {
    let script = fdctl("", &["completions", "bash"], &[]);
    assert_exit(&script, 0);
    assert!(text(&script.stdout).contains("fdctl"));
    let reference = fdctl("", &["config", "reference"], &[]);
    assert_eq!(text(&reference.stdout), cluster_config::REFERENCE);
}

/// The exit code tells scripts that somebody must look at the differences.
#[test]
fn payment_differences_with_the_gateway_exit_with_1() {
    let payment = "pay_02081040g2081040g2081040g2";
    let report = move |differences: Value| {
        json!({"checked": 7, "repaired": [{"payment_id": payment, "gateway_ref": "ch_1",
            "fact": "captured"}], "let_go": ["ch_9"], "differences": differences, "left": 0,
            "complete": true})
    };
    let city = PlayedCity::start(move |_, request| match request.route().as_str() {
        "POST /v1/admin/payments/reconcile" => {
            let odd = json!([{"gateway_ref": "ch_2", "kind": "refunded", "ours": "0",
                "theirs": "50"}]);
            let clean = request.json()["dry_run"] == true;
            FakeResponse::new(200, &report(if clean { json!([]) } else { odd }))
        }
        "GET /v1/admin/payments/unsettled" => {
            FakeResponse::new(200, &json!({"data": [], "has_more": false}))
        }
        route if route.ends_with("/retry") => {
            FakeResponse::new(200, &json!({"asked": ["capture: done"]}))
        }
        _ => problem(404, "route_unknown"),
    });
    let dry = run(&city, &["payments", "reconcile", "--since", "60", "--dry-run"]);
    assert_exit(&dry, 0);
    assert_eq!(city.requests()[0].json(), json!({"since_s": 60, "dry_run": true}));
    let found = run(&city, &["payments", "reconcile"]);
    assert_exit(&found, 1);
    let shown = text(&found.stdout);
    for word in ["checked", payment, "captured", "ch_2", "refunded", "50"] {
        assert!(shown.contains(word), "no {word} in\n{shown}");
    }
    let json = run(&city, &["payments", "reconcile", "--json"]);
    let read: Value = serde_json::from_slice(&json.stdout).unwrap();
    assert_eq!(read["let_go"], json!(["ch_9"]));
    let open = run(&city, &["payments", "unsettled"]);
    assert_exit(&open, 0);
    assert_eq!(text(&open.stdout), "none\n");
    let retried = run(&city, &["payments", "retry", payment]);
    assert_eq!(text(&retried.stdout), "capture: done\n");
}

const ACCOUNT: &str = "acc_0004hnq5w1k60vy4q8d3j2m7zc";

#[test]
fn api_key_is_created_listed_and_revoked() {
    let key = "key_0004hnq5w1k60vy4q8d3j2m7zc";
    let shown = json!({"key_id": key, "label": "till", "scopes": ["orders", "stock"],
        "made_by": ACCOUNT, "made_at": "2026-03-01T18:30:00.000Z"});
    let city = PlayedCity::start(move |_, request| match request.method.as_str() {
        "POST" => FakeResponse::new(201, &json!({"key": shown, "bearer": "fdk_AAEC"})),
        "GET" => FakeResponse::new(200, &json!({"data": [shown]})),
        _ => FakeResponse::new(200, &json!({"index": 9})),
    });
    let made = run(&city, &["key", "make", "till", "--scopes", "stock,orders"]);
    assert_exit(&made, 0);
    assert_eq!(text(&made.stdout), "fdk_AAEC\n");
    assert!(text(&made.stderr).contains(key));
    let listed = run(&city, &["key", "list"]);
    assert!(text(&listed.stdout).contains("orders, stock"), "{}", text(&listed.stdout));
    let of = "res_0004hnq5w1k60vy4q8d3j2m7zc";
    assert_exit(&run(&city, &["key", "revoke", key, "--restaurant", of]), 0);
    let mut asked = city.requests();
    asked.retain(|request| request.path != "/v1/city");
    assert_eq!(asked[0].json(), json!({"label": "till", "scopes": ["orders", "stock"]}));
    assert!(asked[0].header("idempotency-key").is_some(), "a lost answer makes no second key");
    assert_eq!(asked[2].path, format!("/v1/keys/{key}?restaurant_id={of}"));
}

#[test]
fn role_grant_reports_that_a_second_operator_must_confirm_it() {
    let city = PlayedCity::start(|_, request| match request.method.as_str() {
        "PUT" => {
            let role = json!({"account_id": ACCOUNT, "role": "operator", "holds": false,
                "by": ACCOUNT, "at": "2026-03-01T18:30:00.000Z", "reason": "second one"});
            FakeResponse::new(202, &role)
        }
        _ => FakeResponse::new(200, &json!({"index": 9})),
    });
    let granted = run(&city, &["role", "grant", ACCOUNT, "operator", "--reason", "second one"]);
    assert_exit(&granted, 0);
    assert!(text(&granted.stderr).contains("another operator"), "{}", text(&granted.stderr));
    assert_exit(&run(&city, &["role", "take", ACCOUNT, "--reason", "has left"]), 0);
    let asked = city.requests();
    assert_eq!(asked[0].json(), json!({"role": "operator", "reason": "second one"}));
    assert_eq!(asked[1].json(), json!({"reason": "has left"}));
}

/// Fake server response to the upload of a menu file with two new dishes, one of them without a
/// price.
fn menu_taken(saved: bool, problems: Value) -> FakeResponse {
    let price = json!({"amount": 1250, "currency": "EUR"});
    let dish = json!({"cell": "B2", "name": "Jamón", "price": price, "change": "added"});
    let open = json!({"cell": "B4", "name": "Pescado", "change": "added"});
    FakeResponse::new(
        200,
        &json!({"saved": saved, "version": 8, "read_as": "text in UTF-8, with semicolons",
            "added": 2, "changed": 0, "unchanged": 0, "unpriced": 1, "kept": 3,
            "dishes": [dish, open],
            "problems": problems, "notes": []}),
    )
}

#[test]
fn menu_import_saves_the_menu_only_if_its_dry_run_finds_no_errors() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("carta.csv");
    let menu = "Plato;Precio\nJamón;12,50\n";
    std::fs::write(&file, menu).unwrap();
    let file = file.to_str().unwrap();
    let id = "res_0004hnq5w1k60vy4q8d3j2m7zc";
    let city = PlayedCity::start(|_, request| {
        menu_taken(request.path.contains("dry_run=false"), json!([]))
    });
    assert_exit(&run(&city, &["menu", "import", file, "--restaurant", id]), 0);
    let asked = city.requests();
    assert_eq!(asked.len(), 2);
    for (request, dry_run) in asked.iter().zip(["dry_run=true", "dry_run=false"]) {
        assert_eq!(request.route(), format!("POST /v1/restaurant/{id}/menu/file"));
        assert!(request.path.contains(dry_run), "{}", request.path);
        assert_eq!(request.body(), menu.as_bytes(), "as it is");
    }

    let city = PlayedCity::start(|_, _| {
        menu_taken(false, json!([{"cell": "B3", "place": "row 3, column B", "text": "no price"}]))
    });
    let refused = run(&city, &["menu", "import", file, "--restaurant", id]);
    assert_exit(&refused, 1);
    let shown = text(&refused.stdout);
    assert!(shown.contains("B3") && shown.contains("no price"), "{shown}");
    assert!(shown.contains("2, 1 of them hidden because they have no price"), "{shown}");
    assert!(text(&refused.stderr).contains("nothing was changed"));
    assert_eq!(city.requests().len(), 1, "only tried");
    assert_exit(&run(&city, &["menu", "import", "nowhere.csv", "--restaurant", id]), 1);
}

#[test]
fn menu_import_uses_the_only_restaurant_of_the_user() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("menu.csv");
    std::fs::write(&file, "Name,Price\nSoup,5\n").unwrap();
    let file = file.to_str().unwrap().to_owned();
    let city_of = |ids: &[&str]| {
        let works =
            |id: &&str| json!({"restaurant_id": id, "name": "Ramen Bar", "role": "manager"});
        let places: Vec<Value> = ids.iter().map(works).collect();
        let me = json!({"account_id": ACCOUNT, "name": "Ana", "contact": null, "locale": null,
            "courier_id": null, "restaurants": places, "operator": null});
        PlayedCity::start(move |_, request| match request.method.as_str() {
            "GET" => FakeResponse::new(200, &me),
            _ => menu_taken(false, json!([])),
        })
    };
    let (one, other) = ("res_0004hnq5w1k60vy4q8d3j2m7zc", "res_02081040g2081040g2081040g2");
    let city = city_of(&[one]);
    assert_exit(&run(&city, &["menu", "import", &file, "--dry-run"]), 0);
    assert_eq!(city.requests()[1].route(), format!("POST /v1/restaurant/{one}/menu/file"));
    let several = run(&city_of(&[one, other]), &["menu", "import", &file, "--dry-run"]);
    assert_exit(&several, 1);
    assert!(text(&several.stderr).contains(other), "{}", text(&several.stderr));
}
