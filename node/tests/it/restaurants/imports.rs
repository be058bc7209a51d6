//! Tests imports of restaurants with their closed days.

use crate::city::TestCity;
use crate::people::{menu, profile};
use domain::ids::{CityNumber, RestaurantId};
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn import_replaces_imported_closed_days_and_keeps_those_added_by_hand() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let id = RestaurantId::derive(CityNumber(1), &[b"Casa Prueba"]).to_string();
    let mut item = json!({"op": "put_restaurant_with_menu", "restaurant_id": id,
        "profile": profile("Casa Prueba"), "menu": menu()});
    let (christmas, august) = (json!({"from": "2126-12-25"}), json!({"from": "2126-08-01"}));
    let own = json!({"from": "2126-05-01", "reason": "a wedding"});
    let closings = format!("/v1/restaurant/{id}/closings");
    let imports: [(Value, &[&str]); 4] = [
        (json!([christmas, august]), &["2126-08-01", "2126-12-25"]),
        (Value::Null, &["2126-05-01", "2126-08-01", "2126-12-25"]),
        (json!([christmas]), &["2126-05-01", "2126-12-25"]),
        (json!([]), &["2126-05-01"]),
    ];
    for (sent, days) in imports {
        if sent.is_null() {
            // A closing that a manager has added is kept.
            operator.post(&closings, own.clone()).await.ok(201);
        }
        item["closings"] = sent;
        let done = operator.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
        let result = &done["results"][0];
        assert_eq!(result["status"], 200, "{result}");
        let seen = operator.get(&format!("/v1/restaurants/{id}?after={}", result["index"])).await;
        let seen = seen.ok(200);
        let kept = seen["closings"].as_array().unwrap().iter();
        let kept: Vec<_> = kept.map(|closing| closing["from"].as_str().unwrap()).collect();
        assert_eq!(kept, days);
    }
    let reversed = json!([{"from": "2126-12-25", "to": "2126-12-24"}]);
    item["closings"] = reversed;
    let done = operator.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
    let pointer = &done["results"][0]["problem"]["errors"][0]["pointer"];
    assert_eq!(pointer, "/items/0/closings/0/to");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn import_of_a_sample_menu_does_not_replace_what_people_have_entered() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let cook = city.somebody().await;
    for (name, is_kept) in [("unused", false), ("staff", true), ("dish", true), ("real", true)] {
        let id = RestaurantId::derive(CityNumber(1), &[name.as_bytes()]).to_string();
        let mut item = json!({"op": "put_restaurant_with_menu", "restaurant_id": id,
            "profile": profile(name), "menu": menu(), "keep_own": true});
        item["profile"]["sample"] = json!(name != "real");
        let done = operator.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
        assert!(done["results"][0]["index"].is_u64(), "{done}");
        if name == "staff" {
            let grant = json!({"account_id": cook.account_id, "role": "manager"});
            operator.post(&format!("/v1/restaurant/{id}/staff"), grant).await.ok(200);
        } else if name == "dish" {
            let dish = json!({"ref": "soup", "title": {"en": "Soup"}, "price": 400});
            let added = operator.post(&format!("/v1/restaurant/{id}/menu"), dish).await;
            assert!(added.json()["dish_ids"].is_array(), "{}", added.text());
        }

        item["profile"]["sample"] = json!(true);
        item["menu"]["dishes"][0]["price"] = json!(1);
        let done = operator.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
        let result = &done["results"][0];
        assert_eq!((&result["status"], result["kept"] == true), (&json!(200), is_kept), "{name}");
        let shown = operator.get(&format!("/v1/restaurants/{id}/menu")).await.ok(200);
        let dishes = shown["dishes"].as_array().unwrap();
        let ramen = dishes.iter().find(|dish| dish["ref"] == "ramen").unwrap();
        assert_eq!(ramen["price"]["amount"], if is_kept { 1250 } else { 1 }, "{name}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pages_for_operators_contain_every_imported_restaurant() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let operator = city.by(1, &founder);
    let mut ids: Vec<_> = (0..7).map(|n| RestaurantId::derive(CityNumber(1), &[&[n]])).collect();
    ids.sort_unstable();
    let item = |id| json!({"op": "put_restaurant", "restaurant_id": id, "profile": profile("Ana")});
    let items: Vec<_> = ids.iter().map(item).collect();
    operator.post("/v1/admin/bulk", json!({"items": items})).await.ok(207);
    for limit in [1, 3, 7, 100] {
        let (mut listed, mut cursor) = (Vec::new(), Some(String::new()));
        while let Some(from) = cursor {
            let page = operator.get(&format!("/v1/admin/restaurants?limit={limit}{from}")).await;
            let page = page.ok(200);
            let rows = page["data"].as_array().unwrap().iter();
            listed.extend(rows.map(|row| row["restaurant_id"].clone()));
            cursor = page["next_cursor"].as_str().map(|next| format!("&cursor={next}"));
        }
        assert_eq!(json!(listed), json!(ids), "pages of {limit}");
    }
    city.end().await;
}
