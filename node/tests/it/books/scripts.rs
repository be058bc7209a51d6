//! Tests papers with names whose letters the font lacks.

use super::Business;
use crate::city::{CitySetup, TestCity};
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn new_papers_use_another_language_or_latin_letters_and_old_ones_stay() {
    let Some(pdftotext) = test_needs::program("pdftotext") else { return };
    let read = |pdf: &[u8]| super::counterparts::output(&pdftotext, &["-raw"], pdf, &["-"]);
    let mut city = TestCity::prepare(&CitySetup::default());
    city.set_newest_level(1, Some(3));
    city.start_all().await;
    let founder = city.founder().await;
    let business = Business::open(&city, &founder, city.somebody().await).await;
    let mut at = business.restaurant(&city, &founder, "Casa 北京").await;
    let menu = json!({"categories": [{"ref": "all", "title": {"en": "All"}, "dishes": ["a", "b"]}],
        "dishes": [{"ref": "a", "title": {"th": "แกง"}, "price": 900},
            {"ref": "b", "title": {"hi": "दाल", "pt": "Lentilhas"}, "price": 900,
                "option_groups": ["side"]}],
        "option_groups": [{"ref": "side", "title": {"en": "Side"}, "max": 1,
            "options": [{"ref": "rice", "title": {"ja": "ご飯", "pt": "Arroz"}, "price": 100}]}]});
    let item = json!({"op": "put_menu", "restaurant_id": at.kitchen.id, "menu": menu});
    business.desk.post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
    at.menu = business.get(&format!("/v1/restaurants/{}/menu", at.kitchen.id)).await;
    let (dishes, rice) = (&at.menu["dishes"], &at.menu["option_groups"][0]["options"][0]);
    let basket = json!({"basket": [{"dish_id": dishes[0]["dish_id"]},
        {"dish_id": dishes[1]["dish_id"], "options": [{"option_id": rice["option_id"]}]}]});
    let pdf = async |id: &str| business.desk.get(&format!("/v1/order/{id}/receipt.pdf")).await.body;
    let early = business.sell(&at, &[], basket.clone()).await;
    let before = pdf(&early).await;
    assert!(read(&before).contains("แกง") && !read(&before).contains("Lentilhas"));

    city.stop_all().await;
    city.set_newest_level(1, None);
    city.start_all().await;
    crate::city::until("level 4", async || {
        business.desk.post("/v1/admin/cluster/level/raise", json!({"to": 4})).await;
        (business.get("/v1/admin/cluster/level").await["level"].as_u64() >= Some(4)).then_some(())
    })
    .await;
    let words = read(&pdf(&business.sell(&at, &[], basket).await).await);
    for part in ["kaeng", "Lentilhas (Arroz)", "Casa Bei Jing"] {
        assert!(words.contains(part), "{part} is not in {words}");
    }
    assert_eq!(pdf(&early).await, before);
    city.end().await;
}
