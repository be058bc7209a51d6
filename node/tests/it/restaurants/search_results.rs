//! Tests searches for restaurants and people: closed restaurants, delivery fees for the customer's
//! address, and pages without gaps or repeats.

use crate::city::{TestCity, until};
use crate::http::send;
use crate::people::{DOOR, PASSWORD, TestKitchen, TestPerson, order, point, profile};
use api::codes::Code;
use domain::ids::{CityNumber, RestaurantId};
use domain::time::{MINUTE_MS, Timestamp};
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::{SystemTime, UNIX_EPOCH};

fn door() -> String {
    format!("lat={}&lng={}", DOOR.0, DOOR.1)
}

/// Pauses a restaurant for half an hour. Returns the end of the pause, and the index of the log
/// entry with this change.
async fn pauses(city: &TestCity, kitchen: &TestKitchen) -> (Timestamp, u64) {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis();
    let until = Timestamp(i64::try_from(now).unwrap() + 30 * MINUTE_MS);
    let path = format!("/v1/restaurant/{}/availability", kitchen.id);
    let word = json!({"mode": "paused", "until": until.to_string()});
    let answer = city.by(1, &kitchen.staff).put(&path, word).await;
    answer.ok(200);
    (until, answer.index())
}

fn ids(rows: &Value) -> Vec<String> {
    let rows = rows.as_array().unwrap().iter();
    rows.map(|row| row["restaurant_id"].as_str().unwrap().to_owned()).collect()
}

/// A customer who searches for a closed restaurant must find it.
#[tokio::test(flavor = "multi_thread")]
async fn closed_restaurants_are_listed_after_open_ones() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let closed = city.kitchen(&founder, "Casa Marisol").await;
    let open = city.kitchen(&founder, "Noodle Bar").await;
    let (opens, index) = pauses(&city, &closed).await;
    let (opens, place) = (json!(opens.to_string()), format!("{}&after={index}", door()));
    for node in 1..=3 {
        let get = async |path: String| city.at(node).get(&path).await.ok(200);
        // Search by name.
        let found = until("the restaurants are searchable", async || {
            let found = get(format!("/v1/search?q=casa%20marisol&{place}")).await;
            (found["stale"] == false && found["restaurants"] != json!([])).then_some(found)
        });
        let found = found.await["restaurants"][0].clone();
        assert_eq!((&found["restaurant_id"], &found["open"]), (&json!(closed.id), &json!(false)));
        assert_eq!(found["next_open"], opens, "node {node}");
        // Search for a dish that both restaurants have.
        let found = until("both menus are searchable", async || {
            let found = get(format!("/v1/search?q=tonkotsu&{place}")).await;
            (found["dishes"].as_array()?.len() == 2).then_some(found)
        });
        let found = found.await["dishes"].clone();
        let seen = |row: usize| {
            let restaurant = &found[row]["restaurant"];
            (restaurant["restaurant_id"].clone(), found[row]["available_now"].clone())
        };
        assert_eq!(seen(0), (json!(open.id), json!(true)), "node {node}: {found}");
        assert_eq!(seen(1), (json!(closed.id), json!(false)), "node {node}: {found}");
        let listed = get(format!("/restaurants?{place}")).await;
        assert_eq!(ids(&listed["data"]), [&*open.id, &*closed.id]);
        assert_eq!(listed["data"][1]["next_open"], opens);
        until("the name is suggested", async || {
            let begun = get(format!("/v1/autocomplete?q=casa&{place}")).await;
            (begun["suggestions"] != json!([])).then_some(())
        })
        .await;

        // Closed restaurants are left out only with `open_now`.
        let now = format!("{place}&open_now=true");
        let found = get(format!("/v1/search?q=casa%20marisol&{now}")).await;
        assert_eq!(found["restaurants"], json!([]), "node {node}");
        assert_eq!(ids(&get(format!("/restaurants?{now}")).await["data"]), [&*open.id]);
        let begun = get(format!("/v1/autocomplete?q=casa&{now}")).await;
        assert_eq!(begun["suggestions"], json!([]), "node {node}");
    }
    city.end().await;
}

/// Replaces one section of the city's terms, such as the delivery fees. Returns the index of the
/// log entry with this change.
async fn put_terms(city: &TestCity, founder: &TestPerson, name: &str, body: Value) -> u64 {
    let (operator, path) = (city.by(1, founder), format!("/v1/admin/{name}"));
    let tag = operator.get(&path).await.header("etag").unwrap().to_owned();
    let request = operator.request(Method::PUT, &path).header("if-match", tag);
    let answer = send(request.json(&body)).await;
    answer.ok(200);
    answer.index()
}

#[tokio::test(flavor = "multi_thread")]
async fn delivery_fee_in_lists_equals_the_one_in_the_price_quote() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let corner = |lat: f64, lng: f64| point((DOOR.0 + lat, DOOR.1 + lng));
    let area = json!([corner(-0.01, -0.01), corner(0.01, -0.01), corner(0.01, 0.02)]);
    let by_distance = json!({"delivery": {"base": 300, "included_m": 300, "per_100m": 50}});
    let zone = json!({"name": "hill", "area": area, "fee": {"base": 700, "free_from": 9000}});
    let mut fees = BTreeSet::new();
    for terms in [
        None,
        Some(("fees", by_distance)),
        Some(("zones", json!({"zones": [zone]}))),
        Some(("zones", json!({"zones": []}))),
    ] {
        let mut place = door();
        if let Some((name, terms)) = terms {
            let index = put_terms(&city, &founder, name, terms).await;
            place = format!("{place}&after={index}");
        }
        let mut basket = order(&kitchen, 1);
        for only_with_the_order in ["payment", "tip"] {
            basket.as_object_mut().unwrap().remove(only_with_the_order);
        }
        let quote = city.by(2, &ana).post("/v1/quotes", basket).await.ok(201);
        let fee = quote["receipt"]["delivery_fee"].clone();
        let amount = fee["amount"].as_i64().unwrap();
        fees.insert(amount);
        for node in 1..=3 {
            let get = async |path: String| city.at(node).get(&path).await.ok(200);
            until("the list has the fee of the quote", async || {
                let listed = get(format!("/restaurants?{place}&max_fee={amount}")).await;
                (listed["data"][0]["delivery_fee"] == fee).then_some(())
            })
            .await;
            let dear = get(format!("/restaurants?{place}&max_fee={}", amount - 1)).await;
            assert_eq!(dear["data"], json!([]), "node {node}: {fee}");
            let shown = get(format!("/v1/restaurants/{}?{place}", kitchen.id)).await;
            assert_eq!((&shown["delivery_fee"], &shown["delivers_there"]), (&fee, &json!(true)));
            let found = until("the restaurant is searchable", async || {
                let found = get(format!("/v1/search?q=marisol&{place}")).await;
                (found["restaurants"] != json!([])).then_some(found)
            });
            assert_eq!(found.await["restaurants"][0]["delivery_fee"], fee, "node {node}");
            let pickup = get(format!("/restaurants?{place}&fulfilment=pickup")).await;
            assert_eq!(pickup["data"][0]["delivery_fee"]["amount"], 0, "nobody brings it");
        }
    }
    assert!(fees.len() == 3 && fees.contains(&250) && fees.contains(&700), "{fees:?}");
    city.end().await;
}

/// Reads the pages of a list at different nodes, while restaurants of the list pause.
#[tokio::test(flavor = "multi_thread")]
async fn pages_have_no_gaps_or_repeats_while_restaurants_pause() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let mut kitchens = Vec::new();
    for name in ["Uno", "Dos", "Tres", "Cuatro", "Cinco"] {
        kitchens.push(city.kitchen(&founder, name).await);
    }
    let index = kitchens.iter().map(|kitchen| kitchen.index).max().unwrap();
    let all = format!("/restaurants?{}&after={index}", door());
    let list = format!("{all}&limit=2");
    let whole = until("all are listed", async || {
        let whole = ids(&city.at(1).get(&all).await.ok(200)["data"]);
        (whole.len() == 5).then_some(whole)
    })
    .await;
    let first = city.at(1).get(&list).await.ok(200);
    let mut met = ids(&first["data"]);
    // One restaurant that was already shown, and the next one.
    for id in [&whole[0], &whole[2]] {
        let kitchen = kitchens.iter().find(|kitchen| kitchen.id == *id).unwrap();
        pauses(&city, kitchen).await;
    }
    let mut cursor = first["next_cursor"].clone();
    while let Some(text) = cursor.as_str() {
        let page = city.at(2 + met.len() % 2).get(&format!("{list}&cursor={text}")).await.ok(200);
        assert_eq!(page["has_more"], page["next_cursor"].is_string(), "{page}");
        met.extend(ids(&page["data"]));
        cursor = page["next_cursor"].clone();
    }
    assert_eq!(met, whole);

    // Older programs send a number of rows, in either parameter.
    for counted in ["cursor=4", "offset=4"] {
        let rest = city.at(1).get(&format!("{list}&{counted}")).await.ok(200);
        assert_eq!((ids(&rest["data"]).len(), &rest["has_more"]), (1, &json!(false)), "{rest}");
    }
    // Pages of search results have no gaps or repeats either.
    let (mut found, mut more) = (Vec::new(), String::new());
    let search = format!("/v1/search?q=tonkotsu&{}&limit=2", door());
    until("all menus are searchable", async || {
        let all = city.at(1).get(&search.replace("limit=2", "limit=9")).await.ok(200);
        (all["dishes"].as_array()?.len() == 5).then_some(())
    })
    .await;
    loop {
        let page = city.at(1).get(&format!("{search}{more}")).await.ok(200);
        let dishes = page["dishes"].as_array().unwrap().iter();
        found.extend(dishes.map(|dish| dish["restaurant"]["restaurant_id"].to_string()));
        let Some(cursor) = page["next_cursor"].as_str() else { break };
        more = format!("&cursor={cursor}");
    }
    assert_eq!((found.len(), found.iter().collect::<BTreeSet<_>>().len()), (5, 5), "{found:?}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn misspelled_query_parameter_is_reported_and_unknown_ones_are_ignored() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let place = door();
    for (path, said) in [
        (format!("/restaurants?{place}&cuisne=pizza"), "`cuisine`"),
        (format!("/v1/restaurants?{place}&max_fees=300"), "`max_fee`"),
        ("/v1/orders?limits=5&read=stale".to_owned(), "`limit`"),
        (format!("/restaurants?{place}&sort=ratings"), "`rating`"),
        (format!("/v1/search?{place}&q=ramen&open=true"), "`open_now`"),
        ("/v1/admin/orders?state=acepted".to_owned(), "`accepted`"),
        ("/v1/admin/orders?restaurant=x".to_owned(), "`restaurant_id`"),
        ("/v1/events?types=order.placd".to_owned(), "`order.placed`"),
    ] {
        let refused = city.by(2, &founder).get(&path).await;
        assert_eq!(refused.code(), Code::ParamInvalid, "{path}");
        assert!(refused.text().contains(said), "{path}: {}", refused.text());
    }
    // Existing programs may send parameters that were always ignored.
    let old = city.at(3).get(&format!("/restaurants?{place}&utm_source=mail&sort=price")).await;
    old.ok(200);
    let ignored = old.headers.get_all("fd-ignored").iter().map(|it| it.to_str().unwrap());
    assert_eq!(ignored.collect::<Vec<_>>(), ["sort", "utm_source"]);
    let known = city.at(3).get(&format!("/restaurants?{place}&sort=rating&read=stale")).await;
    assert_eq!((known.status, known.header("fd-ignored")), (200, None));
    city.end().await;
}

/// Adds a restaurant with these dishes. Returns its id and the index of the last log entry.
pub(crate) async fn opens(
    city: &TestCity,
    founder: &TestPerson,
    profile: Value,
    dishes: Vec<Value>,
) -> (String, u64) {
    let name = profile["name"].as_str().unwrap().as_bytes();
    let id = RestaurantId::derive(CityNumber(1), &[name]).to_string();
    let refs: Vec<_> = dishes.iter().map(|dish| dish["ref"].clone()).collect();
    let category = json!({"ref": "all", "title": {"en": "All"}, "dishes": refs});
    let items = json!({"items": [
        {"op": "put_restaurant", "restaurant_id": id, "profile": profile},
        {"op": "put_menu", "restaurant_id": id, "menu": {"categories": [category], "dishes": dishes}},
    ]});
    let answer = city.by(1, founder).post("/v1/admin/bulk", items).await.ok(207);
    (id, answer["results"][1]["index"].as_u64().unwrap_or_else(|| panic!("{answer}")))
}

/// Repeats a search or list request at a node until the answer includes the log entry that the URL
/// names in `?after=`.
pub(crate) async fn current(city: &TestCity, node: usize, path: &str) -> Value {
    until("the node has the change", async || {
        let answer = city.at(node).at_once().get(path).await;
        (answer.header("cache-control") != Some("no-store")).then(|| answer.ok(200))
    })
    .await
}

/// Creates a coupon. Returns its id and the index of the log entry.
pub(crate) async fn add_coupon(
    city: &TestCity,
    founder: &TestPerson,
    terms: Value,
) -> (String, u64) {
    let made = city.by(1, founder).post("/v1/admin/coupons", terms).await;
    (made.ok(201)["coupon_id"].as_str().unwrap().to_owned(), made.index())
}

#[tokio::test(flavor = "multi_thread")]
async fn search_for_deals_filters_by_offers_only_while_the_city_has_one() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let mut restaurants = Vec::new();
    for name in ["Uno", "Dos"] {
        let dish = json!({"ref": "a", "title": {"en": "Ramen"}, "price": 900});
        restaurants.push(opens(&city, &founder, profile(name), vec![dish]).await.0);
    }
    let deals = async |index: u64| {
        current(&city, 2, &format!("/v1/search?q=ramen%20deals&{}&after={index}", door())).await
    };
    let gives = json!({"fixed": {"amount": 200}});
    let terms =
        json!({"code": "UNO2", "gives": gives, "public": true, "restaurants": [restaurants[0]]});
    let (coupon, index) = add_coupon(&city, &founder, terms).await;
    let found = deals(index).await;
    assert_eq!(found["dishes"].as_array().unwrap().len(), 1, "{found}");
    let offer = json!({"code": "UNO2", "gives": gives, "minimum": 0, "first_order": false});
    assert_eq!(found["dishes"][0]["restaurant"]["offer"], offer);
    assert!(found["understood"].is_string() && found["left_out"] == json!([]), "{found}");

    let path = format!("/v1/admin/coupons/{coupon}");
    let hidden = city.by(1, &founder).patch(&path, json!({"public": false})).await;
    hidden.ok(200);
    let found = deals(hidden.index()).await;
    assert_eq!(found["dishes"].as_array().unwrap().len(), 2, "{found}");
    assert_eq!(found["left_out"], json!(["deals"]));
    assert!(!found.to_string().contains("UNO2"), "{found}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn changed_ranking_weights_reorder_search_results_at_all_nodes_and_after_a_restart() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    let mut index = 0;
    for (name, title, description) in [("Uno", "Zorblat", "Large"), ("Dos", "Plate", "Zorblat")] {
        let dish = json!({
            "ref": "a", "title": {"en": title}, "description": {"en": description}, "price": 900,
        });
        (_, index) = opens(&city, &founder, profile(name), vec![dish]).await;
    }
    let first = async |city: &TestCity, node, index: u64| {
        let path = format!("/v1/search?q=zorblat&{}&after={index}", door());
        current(city, node, &path).await["dishes"][0]["title"].clone()
    };
    assert_eq!(first(&city, 2, index).await, "Zorblat");
    let mut weights = city.by(1, &founder).get("/v1/admin/search/weights").await.ok(200);
    weights["now"]["description_millionths"] = json!(20_000_000);
    let index = put_terms(&city, &founder, "search/weights", weights["now"].clone()).await;
    city.stop_node(3).await;
    city.start_node(3).await;
    city.ready().await;
    for node in 1..=3 {
        assert_eq!(first(&city, node, index).await, "Plate", "node {node}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn search_answer_is_compressed_and_a_matching_etag_gets_status_304() {
    let city = TestCity::start_three().await;
    let founder = city.founder().await;
    let mut index = 0;
    for name in ["Uno", "Dos", "Tres"] {
        index = city.kitchen(&founder, name).await.index;
    }
    for path in ["/v1/search?q=ramen&", "/v1/restaurants?"] {
        let path = format!("{path}{}&after={index}", door());
        for node in [1, 2] {
            current(&city, node, &path).await;
        }
        let get = |node: usize, name, value: &str| {
            send(city.at(node).request(Method::GET, &path).header(name, value))
        };
        let packed = get(1, "accept-encoding", "gzip").await;
        assert_eq!(packed.header("content-encoding"), Some("gzip"), "{path}");
        assert_eq!(packed.header("cache-control"), Some("public, max-age=5"));
        let again = get(2, "if-none-match", packed.header("etag").unwrap()).await;
        assert_eq!(again.status, 304, "another node has the same answer: {path}");
    }
    city.end().await;
}

async fn signs_up(city: &TestCity, name: &str, contact: (&str, &str)) -> TestPerson {
    let mut body = json!({"name": name, "password": PASSWORD});
    body[contact.0] = json!(contact.1);
    let answer = city.at(2).post("/signup", body).await.ok(201);
    let text = |name: &str| answer[name].as_str().unwrap().to_owned();
    let login = contact.1.to_owned();
    TestPerson { account_id: text("account_id"), token: text("access_token"), login }
}

/// Somebody calls an operator and says their phone number, mail address or name.
#[tokio::test(flavor = "multi_thread")]
async fn operators_find_people_and_their_orders() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = signs_up(&city, "Ana García", ("phone", "+34911222333")).await;
    let eva = signs_up(&city, "Eva García Pérez", ("email", "eva@example.org")).await;
    let found = async |node: usize, q: &str| {
        let request = city.by(node, &founder).request(Method::GET, "/v1/admin/accounts");
        let found = send(request.query(&[("q", q)])).await.ok(200);
        let accounts = found["accounts"].as_array().unwrap().iter();
        accounts.map(|it| it["account_id"].as_str().unwrap().to_owned()).collect::<BTreeSet<_>>()
    };
    let (a, e) = (ana.account_id.as_str(), eva.account_id.as_str());
    for node in 1..=3 {
        for (q, expected) in [
            ("+34 911 222 333", vec![a]),
            ("911 222 333", vec![a]),
            ("EVA@example.org", vec![e]),
            ("garcia", vec![a, e]),
            ("perez eva", vec![e]),
            (a, vec![a]),
            ("+34911222334", vec![]),
            ("nobody", vec![]),
        ] {
            let expected: BTreeSet<_> = expected.into_iter().map(str::to_owned).collect();
            // The node may not have the keys of new people yet.
            until(&format!("node {node} finds {expected:?} by {q}"), async || {
                (found(node, q).await == expected).then_some(())
            })
            .await;
        }
    }
    // After a change of the name, the person is found by the new one only.
    city.by(1, &ana).patch("/v1/me", json!({"name": "Ana Prieto"})).await.ok(200);
    until("the new name is known", async || {
        (found(3, "prieto").await.len() == 1 && found(3, "ana garcia").await.is_empty())
            .then_some(())
    })
    .await;

    let by_founder = city.by(1, &founder);
    let looked = format!("/v1/admin/audit/find?command=find_people&subject={a}&limit=200");
    let looked = by_founder.get(&looked).await.ok(200)["data"].clone();
    assert_eq!(looked[0]["actor"], founder.account_id, "who looked, and whom they saw");
    assert!(!looked.to_string().to_lowercase().contains("garc"), "{looked}");
    let refused = by_founder.get("/v1/admin/accounts?q=91122233").await;
    assert_eq!(refused.code(), Code::ParamInvalid);
    let refused = city.by(1, &ana).get("/v1/admin/accounts?q=garcia").await;
    assert_eq!(refused.code(), Code::Forbidden);

    // Orders of these people.
    for person in [&ana, &eva, &ana] {
        city.by(1, person).post("/order", order(&kitchen, 1)).await.ok(201);
    }
    let rows = async |filter: String| {
        let path = format!("/v1/admin/orders?{filter}");
        by_founder.get(&path).await.ok(200)["data"].as_array().unwrap().clone()
    };
    let of_ana = rows(format!("account_id={a}&restaurant_id={}", kitchen.id)).await;
    assert_eq!(of_ana.len(), 2);
    assert!(of_ana.iter().all(|order| order["account_id"] == a), "{of_ana:?}");
    assert_eq!(rows("date=2020-02-29".to_owned()).await, Vec::<Value>::new());
    assert_eq!(rows("from=2020-02-29T00:00:00Z".to_owned()).await.len(), 3);
    let unknown = "/v1/admin/orders?account_id=acc_00400000000000000000000000";
    assert_eq!(by_founder.get(unknown).await.code(), Code::AccountUnknown);
    let kitchens = city.by(1, &kitchen.staff);
    let seen = kitchens.get(&format!("/restaurant/{}/orders", kitchen.id)).await.ok(200);
    assert_eq!(seen["data"][0].get("account_id"), None, "no business of the kitchen's");
    city.end().await;
}

/// A node that reaches no majority of the nodes cannot know whether a password is still valid.
#[tokio::test(flavor = "multi_thread")]
async fn login_without_a_majority_of_nodes_fails_and_says_when_to_retry() {
    let mut city = TestCity::start_three().await;
    let founder = city.founder().await;
    city.stop_node(2).await;
    city.stop_node(3).await;
    let body = json!({"login": founder.login, "password": crate::city::FOUNDER_PASSWORD});
    for path in ["/login", "/login?read=stale"] {
        let answer = city.at(1).post(path, body.clone()).await;
        assert!(matches!(answer.code(), Code::NoLeader | Code::Behind), "{path}");
        assert!(answer.header("retry-after").is_some(), "{path}: {:?}", answer.headers);
    }
    city.end().await;
}
