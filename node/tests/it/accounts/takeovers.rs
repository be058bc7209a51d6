//! Tests that the owner of a contact gets nothing of a person who has signed up with it.

use super::code_login::login_code;
use crate::city::{TestCity, until};
use crate::few_couriers::town::Town;
use crate::http::Api;
use crate::orders::after_order::charged;
use crate::people::{TestPerson, person};
use api::codes::Code;
use domain::shop::Guest;
use serde_json::{Value, json};

/// Logs in with a code alone. `session` is a token that the request has.
async fn by_code(city: &TestCity, login: &str, session: Option<&TestPerson>) -> TestPerson {
    let code = login_code(city, &city.founder().await, login).await;
    let api = session.map_or_else(|| city.at(1), |it| city.by(1, it));
    let body = json!({"login": login, "purpose": "log_in", "code": code});
    person(&api.post("/v1/otp/verify", body).await.ok(200), login)
}

async fn export(city: &TestCity, of: &TestPerson) -> Value {
    city.by(1, of).post("/v1/me/export", json!({})).await.ok(200)
}

/// Returns the ids of the accounts that operators find by a contact.
async fn with_contact(desk: &Api, contact: &str) -> Vec<String> {
    let path = format!("/v1/admin/accounts?q={}", contact.replace('+', "%2B"));
    let found = desk.get(&path).await.ok(200);
    let accounts = found["accounts"].as_array().unwrap().iter();
    accounts.map(|it| it["account_id"].as_str().unwrap().to_owned()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_of_a_mistyped_contact_gets_an_empty_account_and_support_returns_the_first() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    let kitchen = city.kitchen(&founder, "Casa").await;
    let ana = city.somebody().await;
    let order = format!("/v1/order/{}", charged(&city, &kitchen, &ana).await);
    let give_back = format!("/v1/admin/accounts/{}/return", ana.account_id);
    let to = |contact: &str| json!({"contact": contact, "reason": "knew the last order"});
    assert_eq!(desk.post(&give_back, to("+34611222333")).await.code(), Code::FieldInvalid);

    let stranger = by_code(&city, &ana.login, None).await;
    assert_ne!(stranger.account_id, ana.account_id);
    let all = export(&city, &stranger).await;
    assert_eq!(all["orders"], json!([]));
    assert_eq!(all["account"]["name"], "");
    assert_eq!(city.by(1, &stranger).get(&order).await.code(), Code::OrderUnknown);
    let found = desk.get(&format!("/v1/admin/accounts?q={}", ana.account_id)).await.ok(200);
    assert_eq!(found["accounts"][0]["is_set_aside"], true);
    let mut both = [ana.account_id.clone(), stranger.account_id.clone()];
    both.sort();
    assert_eq!(with_contact(&desk, &ana.login).await, both);

    let by_stranger = city.by(1, &stranger).post(&give_back, to(&ana.login)).await;
    assert_eq!(by_stranger.code(), Code::Forbidden);
    assert_eq!(desk.post(&give_back, to(&kitchen.staff.login)).await.code(), Code::ContactTaken);
    assert_eq!(desk.post(&give_back, to("mistyped-again@example.org")).await.status, 204);
    let found = desk.get(&format!("/v1/admin/accounts?q={}", ana.account_id)).await.ok(200);
    assert_eq!(found["accounts"][0]["is_returned"], true);
    assert_eq!(found["accounts"][0]["is_set_aside"], Value::Null);
    assert_eq!(with_contact(&desk, &ana.login).await, [stranger.account_id.as_str()]);
    assert_eq!(desk.post(&give_back, to("+34611222333")).await.status, 204);
    let back = by_code(&city, "+34611222333", None).await;
    assert_eq!(desk.post(&give_back, to("late@example.org")).await.code(), Code::FieldInvalid);
    assert_eq!(back.account_id, ana.account_id);
    assert_eq!(export(&city, &back).await["account"]["name"], "Ana");
    city.by(1, &back).get(&order).await.ok(200);
    assert_eq!(export(&city, &stranger).await["account"]["contact"], ana.login);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn person_who_forgot_the_password_gets_the_account_back_with_the_same_contact() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let ana = city.somebody().await;
    let new = city.confirmed(&ana, "a password that is new").await;
    assert_ne!(new.account_id, ana.account_id);
    let give_back = format!("/v1/admin/accounts/{}/return", ana.account_id);
    let body = json!({"contact": ana.login, "reason": "knew the address"});
    for _repeated in 0..2 {
        assert_eq!(city.by(1, &founder).post(&give_back, body.clone()).await.status, 204);
    }
    assert_eq!(by_code(&city, &ana.login, None).await.account_id, ana.account_id);
    assert_eq!(city.by(1, &new).post("/v1/me/export", json!({})).await.status, 401);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn first_code_keeps_the_account_only_with_a_session_of_that_account() {
    let city = TestCity::start().await;
    let [ana, bea] = [city.somebody().await, city.somebody().await];
    assert_eq!(by_code(&city, &ana.login, Some(&ana)).await.account_id, ana.account_id);
    let other = city.somebody().await;
    assert_ne!(by_code(&city, &bea.login, Some(&other)).await.account_id, bea.account_id);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn partner_who_is_locked_out_is_a_task_until_the_account_is_returned() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    let kitchen = city.kitchen(&founder, "Casa").await;
    let courier = city.courier(&founder).await.person;
    let customer = city.somebody().await;
    let tasks = async || {
        let overview = desk.get("/v1/admin/overview").await.ok(200);
        let needs = overview["needs"].as_array().unwrap().iter();
        needs.filter(|it| it["kind"] == "locked_out").cloned().collect::<Vec<_>>()
    };
    assert!(tasks().await.is_empty());
    city.confirmed(&customer, "a password that is new").await;
    assert!(tasks().await.is_empty(), "customers ask support by themselves");

    for (partner, name) in [(&kitchen.staff, "restaurant_name"), (&courier, "courier_name")] {
        city.confirmed(partner, "a password that is new").await;
        let [task] = tasks().await.try_into().unwrap();
        assert_eq!(task["account_id"], partner.account_id);
        assert!(task[name].is_string(), "{task}");
        let give_back = format!("/v1/admin/accounts/{}/return", partner.account_id);
        let body = json!({"contact": partner.login, "reason": "called back"});
        assert_eq!(desk.post(&give_back, body).await.status, 204);
        assert!(tasks().await.is_empty());
    }

    let banned = city.courier(&founder).await;
    city.confirmed(&banned.person, "a password that is new").await;
    assert_eq!(tasks().await.len(), 1);
    let ban = json!({"courier_id": banned.courier_id, "reason": "threats"});
    desk.post("/v1/admin/bans", ban).await.ok(200);
    assert!(tasks().await.is_empty());
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn contact_finds_each_account_that_has_lost_it_whatever_becomes_of_the_new_one() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    let [ana, bea] = [city.somebody().await, city.somebody().await];
    let new = city.confirmed(&ana, "a password that is new").await;
    let erase = format!("/v1/admin/people/{}/erase", new.account_id);
    desk.post(&erase, json!({"reason": "asked by mail"})).await.ok(200);
    assert_eq!(with_contact(&desk, &ana.login).await, [ana.account_id.as_str()]);

    let new = city.confirmed(&bea, "a password that is new").await;
    let give_back = format!("/v1/admin/accounts/{}/return", bea.account_id);
    for contact in [bea.login.as_str(), "corrected@example.org"] {
        let body = json!({"contact": contact, "reason": "called back"});
        assert_eq!(desk.post(&give_back, body).await.status, 204);
    }
    assert_eq!(with_contact(&desk, &bea.login).await, [new.account_id.as_str()]);
    city.end().await;
}

#[test]
fn caller_is_erased_although_an_owner_has_added_them_to_the_staff() {
    Town::play(async |town| {
        let shop = format!("/v1/restaurant/{}", town.kitchen.id);
        let desk = town.city.by(1, &town.founder);
        let call = crate::shops::call(&town.kitchen.ramen, json!({}));
        let order = desk.post(&format!("{shop}/phone-orders"), call).await.ok(201);
        let order_id = order["order_id"].as_str().unwrap();
        let caller = Guest::id(order_id.parse().unwrap());
        let staff = json!({"account_id": caller, "role": "kitchen"});
        desk.post(&format!("{shop}/staff"), staff).await.ok(200);
        let reason = json!({"reason": "duplicate"});
        desk.post(&format!("/v1/order/{order_id}/cancel"), reason).await.ok(200);
        town.step(31 * 24 * 3_600).await;
        let desk = town.city.by(1, &town.city.founder().await);
        let is_gone = async || {
            let found = desk.get(&format!("/v1/admin/accounts?q={caller}")).await.ok(200);
            (found["accounts"] == json!([])).then_some(())
        };
        until("the caller is erased", is_gone).await;
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn account_of_a_caller_is_not_set_aside_and_cannot_be_given_to_anybody() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let desk = city.by(1, &founder);
    let kitchen = city.kitchen(&founder, "Casa").await;
    let path = format!("/v1/restaurant/{}/phone-orders", kitchen.id);
    let order = desk.post(&path, crate::shops::call(&kitchen.ramen, json!({}))).await.ok(201);
    let caller = Guest::id(order["order_id"].as_str().unwrap().parse().unwrap());
    let found = desk.get(&format!("/v1/admin/accounts?q={caller}")).await.ok(200);
    assert_eq!(found["accounts"][0]["account_id"], caller.to_string());
    assert_eq!(found["accounts"][0]["is_set_aside"], Value::Null);
    let body = json!({"contact": "+34611222333", "reason": "says that it is theirs"});
    let answer = desk.post(&format!("/v1/admin/accounts/{caller}/return"), body).await;
    assert_eq!(answer.code(), Code::FieldInvalid);
    city.end().await;
}

#[test]
fn account_that_nobody_asks_for_is_erased_after_a_year_unless_it_has_a_role() {
    Town::play(async |town| {
        let courier = town.city.courier(&town.founder).await.person;
        let people = [town.city.somebody().await, courier];
        for who in &people {
            by_code(&town.city, &who.login, None).await;
        }
        let exists = async |who: &TestPerson| {
            let desk = town.city.by(1, &town.city.founder().await);
            let found = desk.get(&format!("/v1/admin/accounts?q={}", who.account_id)).await;
            found.ok(200)["accounts"] != json!([])
        };
        town.step(364 * 24 * 3_600).await;
        assert!(exists(&people[0]).await);
        town.step(2 * 24 * 3_600).await;
        until("the customer is erased", async || (!exists(&people[0]).await).then_some(())).await;
        town.run_tasks().await;
        assert!(exists(&people[1]).await);
    });
}
