//! Tests the data that the storefront needs: photos, public coupons and typed allergens.

use super::{jpeg, upload};
use crate::city::{CitySetup, TestCity, until};
use crate::people::{DOOR, profile};
use crate::restaurants::search_results::{add_coupon, current, opens};
use serde_json::{Value, json};

fn dish(title: &str, price: i64, image: &Value) -> Value {
    json!({"ref": title, "title": {"en": title}, "price": price, "image": image})
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_without_a_picture_shows_the_photo_of_its_dearest_dish() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let mut photos = Vec::new();
    for width in [320, 321, 322] {
        let taken = upload(&city.by(1, &founder), "", "image/jpeg", jpeg(width, 240)).await;
        photos.push(taken.ok(201)["hash"].clone());
    }
    let mut wine = dish("Wine", 3_000, &photos[2]);
    wine["alcohol"] = json!(true);
    let (bread, cod) = (dish("Bread", 200, &photos[0]), dish("Cod", 1_400, &photos[1]));
    let mut with_cover = profile("Uno");
    with_cover["picture"] = photos[2].clone();
    let list = format!("/v1/restaurants?lat={}&lng={}", DOOR.0, DOOR.1);
    for (profile, dishes, expected) in [
        (profile("Uno"), vec![bread.clone(), cod, wine], &photos[1]),
        (profile("Uno"), vec![bread.clone()], &photos[0]),
        (with_cover, vec![bread, dish("Soup", 300, &Value::Null)], &Value::Null),
    ] {
        let (id, _) = opens(&city, &founder, profile, dishes).await;
        until("the list has the photo", async || {
            let listed = current(&city, 1, &list).await;
            (listed["data"][0]["dish_picture"]["hash"] == *expected).then_some(())
        })
        .await;
        let page = city.at(1).get(&format!("/v1/restaurants/{id}")).await.ok(200);
        assert_eq!(page["dish_picture"]["hash"], *expected);
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_lists_only_the_public_coupons_that_it_accepts_now() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let soup = || vec![dish("Soup", 300, &Value::Null)];
    let (own, _) = opens(&city, &founder, profile("Uno"), soup()).await;
    let (other, _) = opens(&city, &founder, profile("Dos"), soup()).await;
    for mut terms in [
        json!({"code": "CITY", "public": true}),
        json!({"code": "SECRET"}),
        json!({"code": "OFF", "public": true, "disabled": true}),
        json!({"code": "LATER", "public": true, "from": "2099-01-01T00:00:00Z"}),
        json!({"code": "OTHER", "public": true, "restaurants": [other]}),
        json!({"code": "OWN", "public": true, "restaurants": [own], "minimum": 1_500}),
    ] {
        terms["gives"] = json!({"fixed": {"amount": 200}});
        add_coupon(&city, &founder, terms).await;
    }
    let offers = until("the last coupon is shown", async || {
        let page = city.at(1).get(&format!("/v1/restaurants/{own}")).await.ok(200);
        page["offers"].as_array().filter(|all| all[0]["code"] == "OWN").cloned()
    })
    .await;
    let shown: Vec<_> = offers.iter().map(|it| json!([it["code"], it["minimum"]])).collect();
    assert_eq!(shown, [json!(["OWN", 1_500]), json!(["CITY", 0])]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn search_names_the_allergens_that_its_text_excludes() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    opens(&city, &founder, profile("Uno"), vec![dish("Soup", 300, &Value::Null)]).await;
    for (text, expected) in [
        ("soup without nuts", json!(["peanuts", "nuts"])),
        ("gluten free soup", json!(["gluten"])),
        ("soup with nuts", Value::Null),
    ] {
        let path = format!("/v1/search?q={text}&without=fish&lat={}&lng={}", DOOR.0, DOOR.1);
        assert_eq!(current(&city, 1, &path).await["without"], expected, "{text}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn lists_and_searches_separate_real_restaurants_from_samples() {
    let city = TestCity::one_node_in("EUR", &CitySetup::default()).await;
    let founder = city.founder().await;
    let soup = || vec![dish("Soup", 300, &Value::Null)];
    let mut invented = profile("Dos");
    invented["sample"] = json!(true);
    opens(&city, &founder, profile("Uno"), soup()).await;
    let (_, index) = opens(&city, &founder, invented, soup()).await;
    for (sample, name) in [(false, "Uno"), (true, "Dos")] {
        let query = format!("sample={sample}&lat={}&lng={}&after={index}", DOOR.0, DOOR.1);
        let listed = current(&city, 1, &format!("/v1/restaurants?{query}")).await;
        assert!(listed["data"][0]["name"] == name && listed["data"][1].is_null(), "{listed}");
        let found = current(&city, 1, &format!("/v1/search?q=soup&{query}")).await;
        assert_eq!(found["dishes"][0]["restaurant"]["name"], name);
        assert!(found["dishes"][1].is_null(), "{found}");
        let counted = current(&city, 1, &format!("/v1/cuisines?{query}")).await;
        assert_eq!(counted["cuisines"][0]["restaurants"], 1);
    }
    city.end().await;
}
