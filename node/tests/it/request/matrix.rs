//! Tests which roles may use which route of the API. Routes are read from the API document, so the
//! test fails if a route is missing in the table or allows another role.
//!
//! Each role requests data of somebody else: the eater's order, the first restaurant, the first
//! courier. In the table, `-` means that a login is needed, `x` not allowed, `?` unknown to this
//! person, and `+` allowed, even if the request is invalid. The first request has an empty body. If
//! it is allowed, it is repeated with the example from the API document, because some requests are
//! rejected only after their body was checked. Operators do not repeat it, because they may do
//! everything and would destroy the city.

use crate::city::{TestCity, until};
use crate::http::{Api, respond, send};
use crate::people::{self, PASSWORD, TestPerson};
use domain::ids::{
    CityNumber, ClaimId, ClosingId, DeviceId, DishId, OfferId, QuoteId, RatingId, SessionId,
    WebhookId,
};
use expect_test::expect_file;
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Write;

/// Roles of the test's people, in the order of the table's columns.
const ROLES: [&str; 12] = [
    "nobody", "stranger", "banned", "eater", "cook", "manager", "rival", "courier", "till",
    "auditor", "support", "operator",
];
/// Roles that may change everything. They send only empty bodies, because valid ones would destroy
/// the test's city.
const SPARED: [&str; 2] = ["support", "operator"];

struct MatrixActors {
    people: Vec<Option<TestPerson>>,
    order: String,
    kitchen: String,
    courier: String,
    account: String,
}

async fn cast(city: &TestCity) -> MatrixActors {
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Ramen Bar").await;
    let rivals = city.kitchen(&founder, "Rival Bar").await;
    let (stranger, eater, cook) =
        (city.somebody().await, city.somebody().await, city.somebody().await);
    let grant = json!({"account_id": cook.account_id, "role": "kitchen"});
    let staff = format!("/v1/restaurant/{}/staff", kitchen.id);
    city.by(1, &founder).post(&staff, grant).await.ok(200);
    let banned = city.somebody().await;
    let ban = json!({"account_id": banned.account_id, "reason": "a test"});
    city.by(1, &founder).post("/v1/admin/bans", ban).await.ok(200);
    let (auditor, support) = (city.somebody().await, city.somebody().await);
    for (who, role) in [(&auditor, "auditor"), (&support, "support")] {
        let path = format!("/v1/admin/roles/{}", who.account_id);
        let role = json!({"role": role, "reason": "a test"});
        city.by(1, &founder).put(&path, role).await.ok(200);
    }
    let till = json!({"label": "till", "restaurant_id": kitchen.id,
        "scopes": ["orders", "menu", "stock", "webhooks", "events"]});
    let till = city.by(1, &founder).post("/v1/keys", till).await.ok(201);
    let no_login = |token: &str| TestPerson {
        account_id: String::new(),
        token: token.to_owned(),
        login: String::new(),
    };
    let till = no_login(till["bearer"].as_str().unwrap());
    let banned = no_login(&banned.token);
    let courier = city.courier(&founder).await;
    let placed = city.by(2, &eater).post("/order", people::order(&kitchen, 1)).await.ok(201);
    let people = [
        stranger,
        banned,
        eater.clone(),
        cook,
        kitchen.staff,
        rivals.staff,
        courier.person,
        till,
        auditor,
        support,
        founder,
    ];
    MatrixActors {
        people: std::iter::once(None).chain(people.into_iter().map(Some)).collect(),
        order: placed["order_id"].as_str().unwrap().to_owned(),
        kitchen: kitchen.id,
        courier: courier.courier_id,
        account: eater.account_id,
    }
}

impl MatrixActors {
    /// Fills the placeholders in a route's path with ids of the test's people and restaurants.
    /// Other ids have a valid form but do not exist.
    fn path(&self, template: &str) -> String {
        let city = CityNumber(1);
        let made_up: &[&[u8]] = &[b"made up"];
        let thing = if template.contains("/webhooks/") {
            WebhookId::derive(city, made_up).to_string()
        } else if template.contains("/quotes/") {
            QuoteId::derive(city, made_up).to_string()
        } else if template.contains("/delivery/") || template.contains("/courier/") {
            self.courier.clone()
        } else if template.contains("/claims/") {
            ClaimId::derive(city, made_up).to_string()
        } else if template.contains("/cluster/") {
            "99".to_owned()
        } else {
            self.kitchen.clone()
        };
        let mut path = template
            .replace("{order_id}", &self.order)
            .replace("{courier_id}", &self.courier)
            .replace("{account_id}", &self.account)
            .replace("{claim_id}", &ClaimId::derive(city, made_up).to_string())
            .replace("{offer_id}", &OfferId::derive(city, made_up).to_string())
            .replace("{rating_id}", &RatingId::derive(city, made_up).to_string())
            .replace("{closing_id}", &ClosingId::derive(city, made_up).to_string())
            .replace("{dish_id}", &DishId::derive(city, made_up).to_string())
            .replace("{session_id}", &SessionId::derive(city, made_up).to_string())
            .replace("{device_id}", &DeviceId::derive(city, made_up).to_string())
            .replace("{factor}", "7")
            .replace("{id}", &thing);
        // Other parameters get a name that does not exist.
        while let (Some(from), Some(to)) = (path.find('{'), path.find('}')) {
            path.replace_range(from..=to, "none");
        }
        path
    }
}

struct Route {
    path: String,
    method: Method,
    /// Example of the request's body in the API document. `None` if the route has no body.
    example: Option<Value>,
}

/// All routes of the API document that need a login.
fn routes(document: &Value) -> Vec<Route> {
    let paths = document["paths"].as_object().unwrap();
    let mut routes = Vec::new();
    for (path, methods) in paths {
        if paths.contains_key(&format!("/v1{path}")) {
            continue; // the same route without `/v1`
        }
        for (method, operation) in methods.as_object().unwrap() {
            let example = operation.get("requestBody").map(|body| {
                let example = body.pointer("/content/application~1json/example");
                let text = example.unwrap_or(&json!({})).to_string();
                // Uses wrong passwords, so that nobody deletes their account or ends their sessions
                // during the test.
                serde_json::from_str(&text.replace(PASSWORD, "not my password")).unwrap()
            });
            let method = method.to_uppercase().parse().unwrap();
            routes.push(Route { path: path.clone(), method, example });
        }
    }
    // Routes that sell the restaurant or end a session come last.
    routes.sort_by_key(|route| {
        let sells = route.path.ends_with("{id}/company");
        (route.path.contains("/logout"), sells, route.path.clone(), route.method.to_string())
    });
    routes
}

async fn answer(api: &Api, method: &Method, path: &str, body: Option<&Value>) -> char {
    let mut request = api.request(method.clone(), path);
    if let Some(body) = body {
        // Headers that some routes require before they check anything else.
        let key = format!("{method} {path}");
        request = request.header("Idempotency-Key", key).header("If-Match", "\"1\"").json(body);
    }
    let ready = path.ends_with("/ready");
    // Some of these requests change the leader. Meanwhile nodes answer that the request must be
    // repeated.
    let answer = until("it is answered", async || {
        let answer = respond(request.try_clone().unwrap()).await.unwrap();
        (ready || answer.status() != StatusCode::SERVICE_UNAVAILABLE).then_some(answer)
    });
    let answer = answer.await;
    match answer.status().as_u16() {
        // A wrong password is checked only after the login, so the request was allowed.
        401 if body.is_some_and(|body| body != &json!({})) => {
            let problem: Value = answer.json().await.unwrap();
            if problem["code"] == "credentials_wrong" { '+' } else { '-' }
        }
        401 => '-',
        403 => 'x',
        404 => '?',
        503 if ready => '+',
        other if other >= 500 => panic!("{method} {path}: {other}"),
        // The body is not read, because streams have no end.
        _ => '+',
    }
}

fn ends_a_login(path: &str) -> bool {
    path.contains("/logout")
}

/// Creates additional sessions: one of each role for each route that ends a session.
async fn logins_to_end(
    city: &TestCity,
    cast: &MatrixActors,
    routes: Vec<Route>,
) -> BTreeMap<&'static str, Vec<String>> {
    let many = routes.iter().filter(|route| ends_a_login(&route.path)).count();
    let mut logins = BTreeMap::new();
    for (role, person) in ROLES.iter().zip(&cast.people) {
        let Some(person) = person.as_ref().filter(|it| !it.login.is_empty()) else { continue };
        let mut tokens = Vec::new();
        for _ in 0..many {
            tokens.push(city.log_in_again(person).await);
        }
        logins.insert(*role, tokens);
    }
    logins
}

#[tokio::test(flavor = "multi_thread")]
async fn each_route_allows_only_the_roles_that_are_listed_for_it() {
    let city = TestCity::start_three().await;
    let cast = cast(&city).await;
    let document = city.at(1).get("/openapi.json").await.ok(200);
    let mut table = format!("{}  route\n", ROLES.join(" "));
    // Created before there are wrong passwords, because their number is limited.
    let mut to_end = logins_to_end(&city, &cast, routes(&document)).await;
    for Route { path: template, method, example } in routes(&document) {
        let path = cast.path(&template);
        let mut line = String::new();
        for (role, person) in ROLES.iter().zip(&cast.people) {
            let api = match (person, to_end.get_mut(role).filter(|_| ends_a_login(&template))) {
                (None, _) => city.at(1),
                (Some(_), Some(tokens)) => city.at(1).with(&tokens.pop().unwrap()),
                (Some(person), None) => city.by(1, person),
            };
            let empty = example.as_ref().map(|_| json!({}));
            let mut said = answer(&api, &method, &path, empty.as_ref()).await;
            if said == '+' && example.is_some() && !SPARED.contains(role) {
                said = answer(&api, &method, &path, example.as_ref()).await;
            }
            write!(line, "{said:<width$} ", width = role.len()).unwrap();
        }
        writeln!(table, "{line} {method} {template}").unwrap();
    }
    expect_file!["./matrix.txt"].assert_eq(&table);
    city.end().await;
}

/// Sends each write with its example until a role succeeds, and repeats that at another node.
#[tokio::test(flavor = "multi_thread")]
async fn each_write_that_succeeds_can_be_repeated_with_its_key() {
    let city = TestCity::start_three().await;
    let cast = cast(&city).await;
    let document = city.at(1).get("/openapi.json").await.ok(200);
    let (mut repeated, mut refused) = (0, Vec::new());
    for Route { path: template, method, example } in routes(&document) {
        // The repeat of a logout has no login.
        if method == Method::GET || ends_a_login(&template) {
            continue;
        }
        let path = cast.path(&template);
        for (role, person) in ROLES.iter().zip(&cast.people).filter(|it| !SPARED.contains(it.0)) {
            let send_to = |node: usize| {
                let api = person.as_ref().map_or_else(|| city.at(node), |it| city.by(node, it));
                let key = format!("{role} {method} {path}");
                let request = api.request(method.clone(), &path).header("Idempotency-Key", key);
                send(example.iter().fold(request, |it, body| it.json(body)))
            };
            if send_to(1).await.status >= 300 {
                continue;
            }
            let again = send_to(2).await;
            // Apps take it as a success if the thing that they delete is gone.
            let is_gone = method == Method::DELETE && again.status == 404;
            if again.status >= 300 && !is_gone {
                refused.push(format!("{method} {template} by {role}: {}", again.text()));
            }
            repeated += 1;
            break;
        }
    }
    assert!(refused.is_empty(), "{}", refused.join("\n"));
    assert!(repeated >= 20, "only {repeated} writes succeeded");
    city.end().await;
}
