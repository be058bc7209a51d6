//! Restaurants that deliver, and the addresses of their pages.

use super::{id_of, parcel, route_of, with};
use crate::city::until;
use crate::few_couriers::town::{Town, away, minutes_until};
use crate::http::HttpResponse;
use crate::orders::prices::put;
use crate::orders::walks::state_is;
use crate::people::{DOOR, KITCHEN, order, point, profile};
use api::codes::Code;
use axum::http::Method;
use serde_json::{Value, json};

impl Town {
    async fn own_ticket(&self, body: Value) -> Value {
        let (id, _) = self.places(body).await;
        self.kitchen_says(&self.kitchen, &id, json!({"status": "accepted"})).await.ok(200)
    }

    async fn brings(&self, id: &str, status: &str) -> HttpResponse {
        self.shop_posts(
            &format!("order/{id}/own-delivery"),
            json!({"status": status, "reason": "refused"}),
        )
        .await
    }

    async fn listed(&self) -> Value {
        self.pass(10).await;
        self.eater().get(&format!("/restaurants?lat={}&lng={}", DOOR.0, DOOR.1)).await.ok(200)["data"][0].take()
    }
}

#[test]
fn restaurant_delivers_at_its_own_fee_and_time_in_a_city_without_couriers() {
    Town::play(async |town| {
        put(&town.desk(), "fees", json!({"delivery": {"base": 900}})).await.ok(200);
        assert!(town.listed().await["courier_shortage"].is_object());
        town.set_shop(json!({"delivered_by": "restaurant", "ride_minutes": 30})).await;
        let row = town.listed().await;
        assert_eq!(
            [
                &row["delivers_itself"],
                &row["delivery_fee"]["amount"],
                &row["minutes"],
                &row["courier_shortage"]
            ],
            [&json!(true), &json!(250), &json!(35), &Value::Null]
        );
        let steps = town.desk().get("/v1/opening").await.ok(200)["steps"].take();
        assert_eq!(
            steps.as_array().unwrap().iter().find(|it| it["step"] == "courier").unwrap()["done"],
            true
        );

        let ticket = town.own_ticket(with(town.cash_order(), &json!({"pin_at_door": true}))).await;
        let (id, link, anybody) =
            (id_of(&ticket), route_of(&ticket["kind"]["carry_url"]), town.city.at(1));
        assert_eq!(ticket["receipt"]["delivery_fee"]["amount"], 250);
        assert_eq!(minutes_until(&ticket["promised"]["from"]).round(), 35.0);
        town.shop_posts(&format!("order/{id}/courier"), json!({})).await.ok(422);
        let address = json!({"point": point(away(0.0, 2_000.0)), "lines": "Norte 9"});
        let order = town
            .eater()
            .patch(&format!("/v1/order/{id}"), json!({"address": address}))
            .await
            .ok(200);
        assert_eq!(order["kind"], json!({"source": "app", "delivered_by": "restaurant"}));
        let seen = anybody.get(&link).await.ok(200);
        assert_eq!(
            [&seen["address"]["lines"], &seen["cash"]],
            [&address["lines"], &ticket["receipt"]["total"]]
        );
        anybody.get(&link.replace("carrying", "tracking")).await.ok(404);
        let deliver = async |pin: Value| {
            anybody.post(&link, json!({"status": "delivered", "pin": pin})).await
        };
        assert_eq!(deliver(Value::Null).await.code(), Code::ProofMissing);
        assert_eq!(deliver(json!("x")).await.code(), Code::PinWrong);
        deliver(order["door_pin"].clone()).await.ok(200);
        assert_eq!(anybody.get(&link).await.code(), Code::LinkEnded);
        assert_eq!(town.brings(id, "delivered").await.ok(200)["address"], Value::Null);

        let debt =
            async || town.desk().get(&town.at_shop("shop")).await.ok(200)["debt"]["amount"].take();
        assert_ne!(debt().await, 0);
        town.desk()
            .post(
                &format!("/v1/admin/order/{id}/correct"),
                json!({"truth": "not_delivered", "reason": "slip"}),
            )
            .await
            .ok(200);
        assert_eq!(debt().await, 0);
    });
}

#[test]
fn forgotten_order_is_completed_after_a_reminder_if_it_was_out_and_else_cancelled() {
    Town::play(async |town| {
        town.set_shop(json!({"delivered_by": "both"})).await;
        let mut all = Vec::new();
        for _ in 0..3 {
            all.push(town.own_ticket(order(&town.kitchen, 1)).await);
        }
        let [out, kept, refused] = [0, 1, 2].map(|it| id_of(&all[it]));
        assert_eq!(town.brings(refused, "failed").await.code(), Code::OrderMovedOn);
        town.shop_posts(&format!("order/{out}/courier"), json!({})).await.ok(200);
        town.city.at(1).get(&route_of(&all[0]["kind"]["carry_url"])).await.ok(410);
        let far = json!({"address": {"point": point(away(0.0, 3_000.0)), "lines": "Norte 9"}});
        assert_eq!(
            town.eater().patch(&format!("/v1/order/{out}"), far).await.code(),
            Code::SupportNeeded
        );
        town.pass(20).await;
        for id in [out, refused] {
            assert_eq!(town.brings(id, "out").await.ok(200)["kind"]["courier_fee"], Value::Null);
        }
        assert_eq!(town.brings(refused, "failed").await.code(), Code::TooEarly);
        town.step(51 * 60).await;
        assert_eq!(
            town.brings(refused, "failed").await.ok(200)["bill"]["customer_pays"],
            all[2]["receipt"]["dishes"]
        );
        for id in [out, kept] {
            until("a reminder", async || {
                town.cook().get(&format!("/v1/order/{id}")).await.ok(200)["kind"]["overdue"]
                    .as_bool()
            })
            .await;
        }
        town.step(46 * 60).await;
        state_is(&town.eater(), out, "completed").await;
        town.eater()
            .post_keyed(&format!("/v1/order/{out}/claims"), "a", &json!({"kind": "late"}))
            .await
            .ok(201);
        assert_eq!(town.status(kept).await["state"], "accepted");
        town.step(86_400).await;
        state_is(&town.eater(), kept, "cancelled").await;
    });
}

#[test]
fn old_slugs_redirect_and_hidden_shops_have_no_page() {
    Town::play(async |town| {
        let (anybody, other) = (town.city.at(1), town.kitchen_at("Other", KITCHEN, 5).await);
        town.set_shop(json!({"slug": "casa"})).await;
        let url = town.set_shop(json!({"slug": "casa-marisol"})).await["page_url"].take();
        let url = url.as_str().unwrap();
        for slug in ["casa", "a", "a b c", "../app", "res_1"] {
            town.desk()
                .patch(&format!("/v1/restaurant/{}/shop", other.id), json!({"slug": slug}))
                .await
                .ok(422);
        }
        for name in ["casa", "CASA", "casa-marisol", &town.kitchen.id] {
            let answer = anybody.request(Method::GET, &format!("/r/{name}")).send().await.unwrap();
            assert_eq!(answer.url().path(), "/r/casa-marisol");
            assert!(answer.text().await.unwrap().contains(&format!("canonical\" href=\"{url}\"")));
        }
        let mut sample = profile("Sample");
        sample["sample"] = json!(true);
        town.city.kitchen_with(&town.founder, "Sample", sample).await;
        town.desk()
            .post("/v1/admin/bans", json!({"restaurant_id": other.id, "reason": "mice"}))
            .await
            .ok(200);
        town.pass(10).await;
        let sitemap = anybody.get("/sitemap.xml").await.text();
        assert!(sitemap.matches("<loc>").count() == 1 && sitemap.contains(url), "{sitemap}");
        assert!(
            anybody
                .get("/robots.txt")
                .await
                .text()
                .contains(&url.replace("r/casa-marisol", "sitemap.xml"))
        );

        town.set_shop(json!({"hidden": true})).await;
        assert_ne!(town.listed().await["restaurant_id"], town.kitchen.id);
        let found =
            anybody.get(&format!("/v1/search?q=ramen&lat={}&lng={}", DOOR.0, DOOR.1)).await.ok(200);
        assert!(!found.to_string().contains(&town.kitchen.id));
        assert!(!anybody.get("/sitemap.xml").await.text().contains("<loc>"));
        let gone = anybody.get("/r/casa").await;
        assert!(
            gone.status == 404 && !gone.text().contains("<a ") && !gone.text().contains("res_")
        );
        town.shop_posts("deliveries", parcel(json!({}))).await.ok(201);
    });
}

#[test]
fn own_page_says_without_script_whether_it_is_open_and_what_delivery_costs() {
    Town::play(async |town| {
        let path = format!("/r/{}", town.kitchen.id);
        let page = town.city.at(1).get(&path).await.text();
        for words in ["Open now", "Delivery from €2.50", "Allergens not stated", "Open all day"] {
            assert!(page.contains(words), "{words} in {page}");
        }
        town.cook().put(&town.at_shop("availability"), json!({"mode": "paused"})).await.ok(200);
        let is_closed = async || town.city.at(1).get(&path).await.text().contains("Closed now");
        crate::city::until("the page says so", async || is_closed().await.then_some(())).await;
    });
}
