//! Takes back "ready", "at the door" and "delivered".

use crate::city::until;
use crate::few_couriers::town::{Town, away, order_to};
use crate::people::KITCHEN;
use api::codes::Code;
use serde_json::json;

#[test]
fn ready_and_at_the_door_are_taken_back_and_nobody_opens_only_at_the_door() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let id = town.assigned(&courier, town.cash_order()).await;
        let (cook, phone) = (town.by(&town.kitchen.staff), town.by(&courier.person));
        let undo = format!("/v1/restaurant/{}/order/{id}/undo", town.kitchen.id);
        assert_eq!(cook.post_keyed(&undo, "a", &json!({})).await.ok(200)["state"], "preparing");
        assert_eq!(town.says(&courier, &id, "picked_up").await.status, 409);
        town.cooked(&town.kitchen, &id).await;
        assert_eq!(cook.post_keyed(&undo, "a", &json!({})).await.ok(200)["state"], "ready");
        town.reports(&courier, &id, "picked_up at_door left_door").await;
        cook.post(&undo, json!({})).await.ok(409);
        assert_eq!(town.own_order(&id).await["delivery_state"], "picked_up");

        town.reports(&courier, &id, "at_door").await;
        let path = format!("/v1/delivery/me/order/{id}");
        for event_id in ["a", "b"] {
            phone.post(&format!("{path}/contact"), json!({"event_id": event_id})).await.ok(200);
            town.step(300).await;
        }
        let (path, absent) =
            (path + "/status", json!({"status": "failed", "reason": "customer_absent"}));
        assert_eq!(phone.patch(&path, absent.clone()).await.code(), Code::NotAtDoor);
        town.rides_to(&courier, away(1_000.0, 0.0), 25.0).await;
        phone.patch(&path, absent).await.ok(200);
    });
}

#[test]
fn nobody_owes_or_keeps_money_that_a_wrong_delivered_has_booked() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let (support, card) =
            (town.by(&town.staff("support").await), order_to(&town.kitchen, away(1_000.0, 0.0), 1));
        for (body, truth, state) in [
            (card, "not_delivered", "cancelled"),
            (town.cash_order(), "not_delivered", "cancelled"),
            (town.cash_order(), "cash_not_collected", "completed"),
        ] {
            let is_card = body["payment"]["method"] == "card";
            let id = town.assigned(&courier, body).await;
            town.reports(&courier, &id, "picked_up delivered").await;
            let paid = until("it is paid", async || {
                Some(town.own_order(&id).await).filter(|it| it["payment_state"] != "capturing")
            })
            .await;
            let total = &paid["receipt"]["total"]["amount"];
            let path = format!("/v1/admin/order/{id}/correct");
            let body = json!({"truth": truth, "fault": "platform", "reason": "a slip"});
            for _ in 0..2 {
                assert_eq!(support.post_keyed(&path, "a", &body).await.ok(200)["state"], state);
            }
            support.post(&path, body).await.ok(409);
            let earnings = town.by(&courier.person).get("/v1/delivery/me/earnings").await.ok(200);
            assert_eq!(earnings["cash"]["amount"], 0);
            let tab = support
                .get(&format!("/v1/admin/accounts/{}/tab", town.customer.account_id))
                .await
                .ok(200);
            assert_eq!(
                tab["debt"]["amount"],
                if state == "completed" { total.clone() } else { json!(0) }
            );
            let order = town.own_order(&id).await;
            assert_eq!(
                order["refunds"][0]["amount"]["amount"],
                json!(is_card.then_some(total)),
                "{order}"
            );
        }
    });
}
