//! Tests applications of restaurants and couriers, invitations, and imported restaurants that get
//! an owner.

use crate::accounts::codes::code;
use crate::city::{CitySetup, TestCity, until};
use crate::http::{Api, HttpResponse, send};
use crate::people::{PASSWORD, TestPerson, menu, profile};
use domain::ids::{CityNumber, RestaurantId};
use reqwest::Method;
use serde_json::{Value, json};

const ACCEPT: &str = "/v1/me/invitations/accept";

/// Waits until the city has sent this number of messages, and returns the text of the last.
async fn message(operator: &Api, count: usize) -> String {
    until("the message is sent", async || {
        let outbox = operator.get("/v1/admin/notices/outbox").await.ok(200);
        let all = outbox["messages"].as_array().unwrap();
        (all.len() == count).then(|| all[0]["text"].as_str().unwrap().to_owned())
    })
    .await
}

async fn waiting(operator: &Api, count: &str) -> Value {
    operator.get("/v1/admin/overview").await.ok(200)["counts"][count].clone()
}

async fn by_code(city: &TestCity, founder: &TestPerson, login: &str, purpose: &str) -> Api {
    let code = code(city, founder, 1, login, purpose).await;
    let body = json!({"login": login, "purpose": purpose, "code": code, "name": "Zoe"});
    let tokens = city.at(1).post("/v1/otp/verify", body).await.ok(200);
    city.at(1).with(tokens["access_token"].as_str().unwrap())
}

async fn put_menu(owner: &Api, path: &str, version: u64, menu: Value) -> HttpResponse {
    let request = owner.request(Method::PUT, &format!("{path}/menu"));
    send(request.header("If-Match", format!("\"{version}\"")).json(&menu)).await
}

async fn accepted_role(person: &Api) -> Value {
    person.post(ACCEPT, json!({})).await.ok(200)["restaurants"][0]["role"].clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn rejected_restaurant_reads_the_reason_and_applies_again() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let owner = city.by(1, &city.confirmed(&city.somebody().await, PASSWORD).await);
    let mut form = profile("Tasca");
    form["phone"] = json!("12");
    let refused = owner.post("/v1/restaurant", form.clone()).await.ok(422);
    assert_eq!(refused["errors"][0]["pointer"], "/phone");
    form["phone"] = json!("+351 222 000 000");
    form["vat_id"] = json!("PT501234560");
    let made = owner.post("/v1/restaurant", form).await.ok(201);
    let id = made["restaurant_id"].as_str().unwrap();
    let (own, admin) = (format!("/v1/restaurant/{id}"), format!("/v1/admin/restaurant/{id}"));

    operator.post(&format!("{admin}/reject"), json!({"reason": " "})).await.ok(422);
    operator.post(&format!("{admin}/reject"), json!({"reason": "No menu"})).await.ok(200);
    assert!(message(&operator, 2).await.contains("Tasca"));
    let listed = operator.get("/v1/admin/applications").await.ok(200);
    assert_eq!(listed["data"][0]["owners"][0]["name"], "Ana");
    assert_eq!(listed["data"][0]["owners"][0]["verified"], true);
    assert_eq!(waiting(&operator, "restaurants_unapproved").await, 0);
    assert_eq!(owner.get(&format!("{own}/setup")).await.ok(200)["rejection"], "No menu");

    // A program that does not know the new fields keeps them.
    let saved = owner.put(&own, profile("Tasca Nova")).await.index();
    let public = owner.get(&format!("/v1/restaurants/{id}?after={saved}")).await.ok(200);
    assert_eq!([&public["phone"], &public["vat_id"]], ["+351222000000", "PT501234560"]);
    assert!(!public.to_string().contains("No menu"));

    owner.post(&format!("{own}/reapply"), json!({})).await.ok(200);
    assert!(operator.get("/v1/admin/applications").await.ok(200)["data"][0]["rejection"].is_null());
    assert_eq!(waiting(&operator, "restaurants_unapproved").await, 1);
    operator.post(&format!("{admin}/approve"), json!({})).await.ok(200);
    assert!(message(&operator, 3).await.contains("Tasca Nova"));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn invitation_gives_its_role_only_to_the_confirmed_contact() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let made = operator.post("/v1/restaurant", profile("Tasca")).await.ok(201);
    let path = format!("/v1/restaurant/{}", made["restaurant_id"].as_str().unwrap());
    let invite = async |by: &Api, contact: &str, role: &str| {
        let body = json!({"contact": contact, "role": role});
        let request = by.request(Method::POST, &format!("{path}/invitations")).json(&body);
        let answer = send(request.header("origin", "https://other.example")).await.ok(200);
        assert_eq!(answer["link"], format!("{}/kitchen/", city.url(1)));
        answer["joined"].clone()
    };
    let unconfirmed = city.somebody().await;
    assert_eq!(invite(&operator, &unconfirmed.login, "owner").await, false);
    assert!(message(&operator, 1).await.ends_with("/kitchen/"));
    assert!(accepted_role(&city.by(1, &unconfirmed)).await.is_null());
    let owner = by_code(&city, &founder, &unconfirmed.login, "log_in").await;
    assert_eq!(accepted_role(&owner).await, "owner");
    assert_eq!(city.by(1, &unconfirmed).get("/v1/me").await.status, 401);

    invite(&owner, " Cook@Example.org", "kitchen").await;
    let cook = by_code(&city, &founder, "cook@example.org", "sign_up").await;
    assert_eq!(accepted_role(&cook).await, "kitchen");

    // An owner does not learn that this account exists, and takes the invitation back.
    let other = by_code(&city, &founder, "other@example.org", "sign_up").await;
    assert_eq!(invite(&owner, "other@example.org", "owner").await, false);
    let setup = owner.get(&format!("{path}/setup")).await.ok(200);
    let open = &setup["invitations"][0];
    assert_eq!(open["hint"], "ot…@example.org");
    owner.delete(&format!("{path}/invitations/{}", open["number"]), json!({})).await.ok(200);
    assert!(accepted_role(&other).await.is_null());

    // Invitations end with the role of their sender.
    invite(&owner, "other@example.org", "owner").await;
    let removal = json!({"account_id": owner.get("/v1/me").await.ok(200)["account_id"]});
    operator.post(&format!("{path}/staff"), removal).await.ok(200);
    assert!(accepted_role(&other).await.is_null());
    assert_eq!(invite(&operator, "other@example.org", "owner").await, true);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_mark_ends_when_the_menu_is_replaced_or_confirmed() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let person = city.somebody().await;
    let owner = city.by(1, &person);
    for way in ["replace", "confirm", "profile"] {
        let id = RestaurantId::derive(CityNumber(1), &[way.as_bytes()]);
        let path = format!("/v1/restaurant/{id}");
        let shown = async |index: u64| {
            owner.get(&format!("/v1/restaurants/{id}?after={index}")).await.ok(200)
        };
        let mut import = json!({"items": [{"op": "put_restaurant_with_menu", "restaurant_id": id,
            "profile": profile(way), "menu": menu(), "keep_own": true}]});
        import["items"][0]["profile"]["sample"] = json!(true);
        operator.post("/v1/admin/bulk", import.clone()).await.ok(207);
        let grant = json!({"account_id": person.account_id, "role": "owner"});
        operator.post(&format!("{path}/staff"), grant).await.ok(200);

        let mut renamed = profile("Tasca");
        renamed["sample"] = json!(true);
        owner.put(&path, renamed).await.ok(200);
        let mut repriced = menu();
        repriced["dishes"][0]["price"] = json!(999);
        let before = shown(put_menu(&owner, &path, 1, repriced).await.index()).await;
        assert_eq!(before["sample"], true, "{way}");
        let done = if way == "replace" {
            let own = json!({"dishes": [{"ref": "soup", "title": {"en": "Soup"}, "price": 400}],
                "categories": [{"ref": "all", "title": {"en": "All"}, "dishes": ["soup"]}]});
            put_menu(&owner, &path, 2, own).await
        } else if way == "profile" {
            owner.put(&path, profile("Tasca")).await
        } else {
            let checked = json!({"version": before["menu_version"]});
            owner.post(&format!("{path}/confirm-menu"), checked).await
        };
        done.ok(200);
        assert_eq!(
            operator.post("/v1/admin/bulk", import).await.ok(207)["results"][0]["kept"],
            true
        );
        let after = shown(done.index()).await;
        assert_eq!((&after["sample"], &after["name"]), (&json!(false), &json!("Tasca")), "{way}");
        assert_eq!(after["dish_count"], u8::from(way == "replace"), "no invented dish: {way}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn rejected_or_erased_courier_leaves_the_queue() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let person = city.somebody().await;
    let courier = city.by(1, &person);
    let made = courier.post("/v1/delivery/signup", json!({"vehicle": "foot"})).await.ok(201);
    let listed = async || operator.get("/v1/admin/couriers").await.ok(200)["data"][0].clone();
    assert_eq!(listed().await["name"], "Ana");
    assert_eq!(listed().await["verified"], false);
    let courier = city.by(1, &city.confirmed(&person, PASSWORD).await);

    let reject = format!("/v1/admin/courier/{}/reject", made["courier_id"].as_str().unwrap());
    operator.post(&reject, json!({"reason": "Too slow"})).await.ok(200);
    message(&operator, 2).await;
    assert_eq!(waiting(&operator, "couriers_unapproved").await, 0);
    assert_eq!(courier.get("/v1/delivery/me").await.ok(200)["rejection"], "Too slow");
    assert_eq!(courier.get("/v1/me/export").await.ok(200)["courier_rejection"], "Too slow");

    courier.post("/v1/delivery/me/reapply", json!({"vehicle": "bicycle"})).await.ok(200);
    assert_eq!(listed().await["vehicle"], "bicycle");
    assert_eq!(waiting(&operator, "couriers_unapproved").await, 1);
    let erase = format!("/v1/admin/people/{}/erase", person.account_id);
    operator.post(&erase, json!({"reason": "asked by letter"})).await.ok(200);
    assert_eq!(waiting(&operator, "couriers_unapproved").await, 0);
    assert!(listed().await["name"].is_null());
    city.end().await;
}
