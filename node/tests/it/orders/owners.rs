//! Tests restaurants' own coupons, reported reviews, and cancellations that kitchens confirm.

use crate::city::{CitySetup, TestCity};
use crate::http::Api;
use crate::orders::walks::kitchen_says;
use crate::people::{TestKitchen, order};
use api::codes::Code;
use serde_json::{Value, json};

/// A city of one node with two restaurants, and clients for its people.
struct Street {
    city: TestCity,
    kitchen: TestKitchen,
    rival: TestKitchen,
    desk: Api,
    owner: Api,
    ana: Api,
}

impl Street {
    async fn start() -> Self {
        let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
        city.ready().await;
        let founder = city.founder().await;
        let kitchen = city.kitchen(&founder, "Casa Marisol").await;
        let rival = city.kitchen(&founder, "Rival Bar").await;
        let (desk, owner) = (city.by(1, &founder), city.by(1, &kitchen.staff));
        let ana = city.by(1, &city.somebody().await);
        Self { city, kitchen, rival, desk, owner, ana }
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/restaurant/{}/{rest}", self.kitchen.id)
    }

    /// Places a cash order, which the kitchen accepts. Returns its id.
    async fn accepted(&self, coupon: Option<&str>) -> String {
        let mut body = order(&self.kitchen, 1);
        body["payment"] = json!({"method": "cash"});
        body["coupon_code"] = json!(coupon);
        let id = text(&self.ana.post("/v1/order", body).await.ok(201)["order_id"]);
        self.says(&id, json!({"status": "accepted"})).await;
        id
    }

    async fn says(&self, id: &str, word: Value) -> Value {
        kitchen_says(&self.city, 1, &self.kitchen, id, word).await.ok(200)
    }

    async fn delivered(&self, coupon: Option<&str>) -> String {
        let id = self.accepted(coupon).await;
        self.says(&id, json!({"status": "ready"})).await;
        let courier = self.city.courier(&self.city.founder().await).await;
        let order = self.desk.get(&format!("/v1/order/{id}")).await.ok(200);
        let offer = format!("/v1/admin/delivery/{}/offer", text(&order["delivery_id"]));
        self.desk.post(&offer, json!({"courier_id": courier.courier_id})).await.ok(200);
        let path = format!("/v1/delivery/me/order/{id}/status");
        for status in ["accepted", "picked_up", "at_door", "delivered"] {
            self.city.by(1, &courier.person).patch(&path, json!({"status": status})).await.ok(200);
        }
        id
    }

    /// Amount of one kind in the restaurant's earnings from an order.
    async fn earned(&self, id: &str, kind: &str) -> i64 {
        let earnings = rows(&self.owner, &self.path("earnings")).await;
        let of_order = earnings.iter().filter(|row| row["order_id"] == id);
        let parts = of_order.flat_map(|row| row["parts"].as_array().unwrap());
        let of_kind = parts.filter(|part| part["kind"] == kind);
        of_kind.map(|part| part["amount"]["amount"].as_i64().unwrap()).sum()
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

async fn rows(api: &Api, path: &str) -> Vec<Value> {
    api.get(path).await.ok(200)["data"].as_array().unwrap().clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_pays_for_its_own_coupons_of_every_kind() {
    let street = Street::start().await;
    let coupons = street.path("coupons");
    let dishes = street.earned(&street.delivered(None).await, "dishes").await;
    // Prices include 10 % tax, which the restaurant would not have earned.
    for (code, gives, discount, off_dishes, off_delivery) in [
        ("FIXED", json!({"fixed": {"amount": 300}}), 300, 272, 0),
        ("HALF", json!({"percent": {"millionths": 500_000, "up_to": 400}}), 400, 363, 0),
        ("FREE", json!("free_delivery"), 250, 0, 250),
    ] {
        street.owner.post(&coupons, json!({"code": code, "gives": gives})).await.ok(201);
        let id = street.delivered(Some(code)).await;
        assert_eq!(street.earned(&id, "dishes").await, dishes - off_dishes, "{code}");
        assert_eq!(street.earned(&id, "coupon").await, -off_delivery, "{code}");
        let newest = &rows(&street.owner, &coupons).await[0];
        assert_eq!(newest["used"], 1);
        assert_eq!(newest["spent"]["amount"], discount);
    }
    let mut elsewhere = order(&street.rival, 1);
    elsewhere["coupon_code"] = json!("FIXED");
    assert_eq!(street.ana.post("/v1/order", elsewhere).await.code(), Code::CouponRefused);
    street.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_changes_only_its_own_coupons_until_an_operator_ends_them() {
    let street = Street::start().await;
    let (owner, desk, coupons) = (&street.owner, &street.desk, street.path("coupons"));
    let terms = |code: &str| json!({"code": code, "gives": "free_delivery"});
    let rival = street.city.by(1, &street.rival.staff);
    let of_rival = format!("/v1/restaurant/{}/coupons", street.rival.id);
    for (maker, path, code) in
        [(desk, "/v1/admin/coupons", "CITY"), (&rival, of_rival.as_str(), "RIVAL")]
    {
        let id = text(&maker.post(path, terms(code)).await.ok(201)["coupon_id"]);
        let taken = owner.post(&coupons, terms(&code.to_lowercase())).await;
        assert!(taken.text().contains("is taken"), "{}", taken.text());
        let ended = owner.patch(&format!("{coupons}/{id}"), json!({"disabled": true})).await;
        assert_eq!(ended.code(), Code::CouponUnknown);
    }
    let id = text(&owner.post(&coupons, terms("OWN")).await.ok(201)["coupon_id"]);
    owner.post(&coupons, terms("OWN")).await.ok(201);
    assert_eq!(rows(owner, &coupons).await.len(), 1);
    let (own, at_desk) = (format!("{coupons}/{id}"), format!("/v1/admin/coupons/{id}"));
    for change in
        [json!({"payer": "platform"}), json!({"restaurants": []}), json!({"code": "CITY"})]
    {
        assert_eq!(owner.patch(&own, change).await.code(), Code::FieldInvalid);
    }
    assert_eq!(desk.patch(&at_desk, json!({"disabled": true})).await.ok(200)["locked"], true);
    assert_eq!(owner.patch(&own, json!({"disabled": false})).await.code(), Code::Forbidden);
    desk.patch(&at_desk, json!({"disabled": false})).await.ok(200);
    assert_eq!(owner.patch(&own, json!({"total": 5})).await.ok(200)["total"], 5);
    street.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn reported_review_stays_hidden_after_an_edit_until_an_operator_shows_it() {
    let street = Street::start().await;
    let (owner, desk, ana) = (&street.owner, &street.desk, &street.ana);
    let rate = format!("/v1/rate/order/{}", street.delivered(None).await);
    let review = |text: &str| json!({"restaurant": {"stars": 1}, "text": text});
    let id = text(&ana.post(&rate, review("The cook is a fool")).await.ok(201)["rating_id"]);
    let public = format!("/v1/restaurants/{}/reviews", street.kitchen.id);
    let own = street.path("reviews");
    owner.post(&format!("{own}/{id}/reply"), json!({"text": "So are you"})).await.ok(200);
    owner.post(&format!("{own}/{id}/report"), json!({"reason": "abuse"})).await.ok(200);
    assert_eq!(rows(ana, &public).await[0]["text"], "The cook is a fool");
    assert_eq!(desk.get("/v1/admin/overview").await.ok(200)["counts"]["reported_reviews"], 1);
    assert_eq!(rows(desk, "/v1/admin/reviews").await[0]["report"]["reason"], "abuse");

    let moderate = format!("/v1/admin/reviews/{id}/moderate");
    let hide = json!({"text_hidden": true, "reply_hidden": true, "reason": "both insult"});
    desk.post(&moderate, hide).await.ok(200);
    ana.post(&rate, review("")).await.ok(200);
    ana.post(&rate, review("Still a fool")).await.ok(200);
    assert!(rows(ana, &public).await.is_empty());
    let outcome = &rows(owner, &own).await[0];
    assert!(outcome["text"].is_null() && outcome["text_hidden"] == true, "{outcome}");
    assert!(rows(desk, "/v1/admin/reviews").await.is_empty());
    assert_eq!(rows(desk, "/v1/admin/reviews?hidden=true").await[0]["text"], "Still a fool");
    let audit = desk.get("/v1/admin/audit/find?command=moderate_review").await.text();
    assert!(audit.contains("both insult"), "{audit}");

    desk.post(&moderate, json!({"text_hidden": false, "reason": "an opinion"})).await.ok(200);
    let shown = &rows(ana, &public).await[0];
    assert!(shown["text"] == "Still a fool" && shown["reply"].is_null(), "{shown}");
    street.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cancellation_by_others_is_listed_until_the_kitchen_confirms_it() {
    let street = Street::start().await;
    let list = street.path("cancellations");
    let own = street.accepted(None).await;
    street.says(&own, json!({"status": "cancelled", "reason": "out_of_stock"})).await;
    assert!(rows(&street.owner, &list).await.is_empty());
    for (by, under, reason) in
        [(&street.desk, "/v1/admin", "operator"), (&street.ana, "/v1", "duplicate")]
    {
        let id = street.accepted(None).await;
        let seen = street.path(&format!("order/{id}/seen"));
        street.owner.post(&seen, json!({})).await.ok(200);
        by.post(&format!("{under}/order/{id}/cancel"), json!({"reason": reason})).await.ok(200);
        assert_eq!(rows(&street.owner, &list).await[0]["order_id"], id);
        street.owner.post(&seen, json!({})).await.ok(200);
        assert!(rows(&street.owner, &list).await.is_empty());
    }
    street.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn offer_is_listed_apart_from_plain_coupons_and_concurrent_orders_keep_its_budget() {
    let street = Street::start().await;
    let (Street { city, kitchen, desk, ana, .. }, (lat, lng)) = (&street, crate::people::DOOR);
    let mut body = order(kitchen, 2);
    body["payment"] = json!({"method": "cash"});
    let wanted =
        json!({"restaurant_id": kitchen.id, "basket": body["basket"], "address": body["address"]});
    let full = ana.post("/v1/quotes", wanted.clone()).await.ok(201)["receipt"].take();
    let unit = full["lines"][0]["unit"]["amount"].as_i64().unwrap();
    let offer = json!({"code": "TWO", "gives": {"percent": {"millionths": 1_000_000}},
        "automatic": true, "every_nth_item": 2, "budget": 3 * unit, "restaurants": [kitchen.id]});
    let mut made = desk.post("/v1/admin/coupons", offer).await.ok(201);
    let path = format!("/v1/admin/coupons/{}", text(&made["coupon_id"]));

    let offers = format!("/v1/restaurants/{}/offers", kitchen.id);
    assert_eq!(ana.get(&offers).await.ok(200)["data"][0]["coupon_id"], made["coupon_id"]);
    assert_eq!(street.owner.get(&offers).await.ok(200)["data"], json!([]), "staff price callers");
    let listed = ana.get(&format!("/v1/restaurants?lat={lat}&lng={lng}&offers=true")).await.ok(200);
    let [row] = &listed["data"].as_array().unwrap()[..] else { panic!("{listed}") };
    assert_eq!((&row["offer"], &row["promotion"]["every_nth_item"]), (&Value::Null, &json!(2)));

    // A released program sends back all that it does not know as counted, and expects the full price.
    let fields = made.as_object_mut().unwrap();
    fields.retain(|name, _| !["coupon_id", "version", "used", "spent"].contains(&name.as_str()));
    desk.patch(&path, made).await.ok(200);
    let quote = ana.post("/v1/quotes", wanted).await.ok(201);
    body["expected_total"] =
        json!(full["total"]["amount"].as_i64().unwrap() + body["tip"].as_i64().unwrap_or(0));
    let mut customers = Vec::new();
    for _ in 0..6 {
        customers.push(city.by(1, &city.somebody().await));
    }
    let placed = customers.iter().map(|it| it.post("/v1/order", body.clone()));
    let placed = futures_util::future::join_all(placed).await.into_iter().map(|it| it.ok(201));
    assert_eq!(placed.filter(|it| it["receipt"]["discount"]["amount"] == unit).count(), 3);
    let late = json!({"quote_id": quote["quote_id"], "payment": {"method": "cash"}});
    assert_eq!(ana.post("/v1/order", late).await.code(), Code::QuoteExpired);
    let counted = desk.get(&path).await.ok(200);
    let sold = full["dishes"]["amount"].as_i64().unwrap() - unit;
    let figures = [&counted["spent"]["amount"], &counted["results"]["sales"]["amount"]];
    assert_eq!(
        (figures, &counted["results"]["new_customers"]),
        ([&json!(3 * unit), &json!(3 * sold)], &json!(3))
    );
    assert_eq!(ana.get(&offers).await.ok(200)["data"], json!([]));
    street.city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn offer_leaves_the_list_when_the_price_of_its_only_dish_rises() {
    let street = Street::start().await;
    let (lat, lng) = crate::people::DOOR;
    let dish = text(&order(&street.kitchen, 1)["basket"][0]["dish_id"]);
    let offer = json!({"code": "FIFTH", "gives": {"percent": {"millionths": 200_000}},
        "automatic": true, "dishes": [dish]});
    street.owner.post(&street.path("coupons"), offer).await.ok(201);
    let count_becomes = async |count: usize| {
        crate::city::until("the list follows", async || {
            let path = format!("/v1/restaurants?lat={lat}&lng={lng}&offers=true");
            (street.ana.get(&path).await.ok(200)["data"].as_array()?.len() == count).then_some(())
        })
        .await;
    };
    count_becomes(1).await;
    let price = json!({"dishes": [{"dish_id": dish, "price": 9_000}]});
    street.owner.post(&street.path("menu"), price).await.ok(200);
    count_becomes(0).await;
    street.city.end().await;
}
