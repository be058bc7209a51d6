//! Changes of door, number and time, and added dishes.

use super::in_minutes;
use crate::city::{CitySetup, until};
use crate::fake_stripe::{Bank, FakeStripe};
use crate::few_couriers::town::{Town, away, minutes_until};
use crate::http::send;
use crate::orders::prices::put;
use crate::people::{KITCHEN, point};
use api::codes::Code;
use serde_json::{Value, json};

fn door(east_m: f64) -> Value {
    json!({"address": {"point": point(away(east_m, 0.0)), "lines": format!("Calle {east_m}")}})
}

#[test]
fn short_move_is_free_and_a_long_one_shows_its_price_or_needs_the_desk() {
    Town::play(async |town| {
        let zones = [(0.0, 250), (1_100.0, 400)].map(|(from, fee)| {
            let area = [(0.0, -500.0), (1_100.0, -500.0), (1_100.0, 500.0), (0.0, 500.0)]
                .map(|it| point(away(from + it.0, it.1)));
            json!({"name": format!("From {from}"), "area": area, "fee": {"base": fee}})
        });
        put(&town.desk(), "zones", json!({"zones": zones})).await.ok(200);
        let courier = town.courier("bicycle", KITCHEN).await;
        let (id, placed) = town.places(town.cash_order()).await;
        let (path, ana) = (format!("/v1/order/{id}"), town.eater());
        for other in [&town.kitchen.staff, &courier.person, &town.staff("auditor").await] {
            assert!([403, 404].contains(&town.by(other).patch(&path, door(1_010.0)).await.status));
        }
        let first = || {
            send(
                ana.request(reqwest::Method::PATCH, &path)
                    .header("Idempotency-Key", "a")
                    .json(&door(1_290.0)),
            )
        };
        assert_eq!(first().await.ok(200)["receipt"], placed["receipt"]);
        // Short moves do not add up to a free long one.
        let mut far = door(1_500.0);
        let total = placed["receipt"]["total"]["amount"].as_i64().unwrap() + 150;
        assert_eq!(
            ana.patch(&path, far.clone()).await.ok(409)["receipt"]["total"]["amount"],
            total
        );
        far["expected_total"] = json!(total);
        let moved = ana.patch(&path, far).await.ok(200);
        assert!(
            minutes_until(&moved["promised"]["to"])
                > minutes_until(&placed["promised"]["to"]) + 1.0
        );
        assert_eq!(first().await.ok(200)["address"]["lines"], "Calle 1500", "a late repeat");
        assert_eq!(ana.patch(&path, door(3_000.0)).await.code(), Code::NotDeliverable);

        town.assign(&courier, &id).await;
        town.reports(&courier, &id, "picked_up").await;
        assert_eq!(ana.patch(&path, json!({"note": "no nuts"})).await.status, 409);
        assert_eq!(ana.patch(&path, door(2_000.0)).await.code(), Code::SupportNeeded);
        ana.patch(&path, door(1_550.0)).await.ok(200);
        town.reports(&courier, &id, "at_door").await;
        assert_eq!(ana.patch(&path, door(1_560.0)).await.code(), Code::SupportNeeded);
        town.desk().patch(&path, door(2_000.0)).await.ok(200);
        let work = town.work(&courier).await["deliveries"][0].take();
        assert_eq!([&work["state"], &work["stops"][0]["label"]], ["picked_up", "Calle 2000"]);
        assert_eq!(
            town.by(&courier.person).get(&path).await.ok(200)["receipt"]["total"]["amount"],
            total
        );
        town.reports(&courier, &id, "delivered").await;
        assert_eq!(town.desk().patch(&path, door(2_010.0)).await.status, 409);
    });
}

#[test]
fn order_moves_between_slots_and_is_found_by_its_present_number() {
    Town::play(async |town| {
        let courier = town.courier("bicycle", KITCHEN).await;
        let (id, placed) = town.places(town.cash_order()).await;
        let (path, ana) = (format!("/v1/order/{id}"), town.eater());
        let later = json!({"when": {"slot": in_minutes(120)}, "phone": "611 22 23 33"});
        assert_eq!(ana.patch(&path, later).await.ok(200)["promised"]["from"], in_minutes(120));
        town.kitchen_says(&town.kitchen, &id, json!({"status": "accepted"})).await.ok(200);
        town.step(20 * 60).await;
        assert_eq!(town.work(&courier).await["offers"], json!([]));
        ana.patch(&path, json!({"when": "asap", "phone": "644555666"})).await.ok(200);
        town.offered(&courier, &id, 600).await;
        let number = placed["number"].as_str().unwrap().to_lowercase();
        let (support, auditor) = (town.staff("support").await, town.staff("auditor").await);
        for (query, found) in
            [("611222333", None), ("%2B34 644 555 666", Some(&id)), (&number, Some(&id))]
        {
            let path = format!("/v1/admin/orders/search?q={query}");
            assert_eq!(
                town.by(&support).get(&path).await.ok(200)["data"][0]["order_id"],
                json!(found)
            );
            town.by(&auditor).get(&path).await.ok(403);
        }
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn card_is_charged_once_for_the_dishes_that_the_kitchen_has_added() {
    let stripe = FakeStripe::start().await;
    let town = Town::open(
        CitySetup { tables: stripe.tables(), files: stripe.files(), ..Default::default() },
        1,
    )
    .await;
    let courier = town.courier("bicycle", KITCHEN).await;
    let card = |bank| json!({"method": "card", "token": stripe.card(bank)});
    let mut body = town.cash_order();
    body["payment"] = card(Bank::Pays);
    let (id, placed) = town.places(body).await;
    let total = placed["receipt"]["total"]["amount"].as_i64().unwrap() + 590;
    let add = async |total: i64, bank| {
        let body = json!({"basket": [{"dish_id": town.kitchen.gyoza}], "expected_total": total,
            "payment": card(bank)});
        town.eater().post(&format!("/v1/order/{id}/addition"), body).await
    };
    let answer = async |asked: &Value| {
        let path = format!("/v1/restaurant/{}/order/{id}/addition", town.kitchen.id);
        town.by(&town.kitchen.staff)
            .post(&path, json!({"accept": true, "revision": asked["addition"]["revision"]}))
            .await
    };
    assert_eq!(add(total - 1, Bank::Pays).await.code(), Code::PriceChanged);
    for bank in [Bank::Declines("generic_decline"), Bank::Asks] {
        assert_eq!(add(total, bank).await.code(), Code::PaymentTooLow);
        let order = town.own_order(&id).await;
        assert_eq!([&order["state"], &order["payment_state"]], ["placed", "authorized"]);
    }
    let asked = add(total, Bank::Pays).await.ok(200);
    assert_eq!(asked["receipt"], placed["receipt"]);
    for _ in 0..2 {
        answer(&asked).await.ok(200);
    }
    let unanswered = add(total + 590, Bank::Pays).await.ok(200);
    town.assign(&courier, &id).await;
    assert_eq!(answer(&unanswered).await.code(), Code::ProposalClosed);
    town.reports(&courier, &id, "picked_up delivered").await;
    until("nothing is reserved any more", async || {
        let is_open =
            |it: &Value| it["status"] == "requires_capture" || it["status"] == "requires_action";
        (!stripe.intents().iter().any(is_open)).then_some(())
    })
    .await;
    let taken = stripe
        .intents()
        .into_iter()
        .filter_map(|it| it["latest_charge"]["amount_captured"].as_i64());
    assert_eq!(taken.sum::<i64>(), total);
    town.city.end().await;
}
