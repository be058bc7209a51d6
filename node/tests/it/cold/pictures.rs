//! Tests the deletion of old pictures, in a city without cold storage.

use super::{Shop, text, upload};
use crate::city::{CitySetup, until};
use crate::people::profile;
use serde_json::json;
use std::time::Duration;

#[tokio::test(flavor = "multi_thread")]
async fn old_pictures_go_unless_a_claim_is_open_or_a_restaurant_shows_them() {
    let setup =
        CitySetup { tables: "[pictures]\nkeep_private_days = 3\n".into(), ..Default::default() };
    let shop = Shop::open(setup.clone(), 1).await;
    let mut paths = Vec::new();
    for key in ["settled", "claimed"] {
        let id = shop.deliver(&shop.ana, key, &shop.order_body()).await;
        if key == "claimed" {
            let (path, claim) = (format!("/v1/order/{id}/claims"), json!({"kind": "never_came"}));
            shop.by(&shop.ana).post_keyed(&path, key, &claim).await.ok(201);
        }
        paths.push(format!("/v1/order/{id}/proof/photo"));
    }
    for (shade, is_shown) in [(1, false), (2, true)] {
        let hash = upload(&shop.desk(), "/v1/images", shade).await.ok(201)["hash"].take();
        paths.push(format!("/img/{}-320.jpg", text(&hash)));
        if is_shown {
            let mut profile = profile("Casa Marisol");
            profile["picture"] = hash;
            let item = json!({"op": "put_restaurant", "restaurant_id": shop.kitchen.id, "profile": profile});
            let answer = shop.desk().post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
            assert_eq!(answer["results"][0]["status"], 200, "{answer}");
        }
    }
    let statuses = async || {
        let desk = shop.desk();
        let answers = futures_util::future::join_all(paths.iter().map(|path| desk.get(path))).await;
        Vec::from_iter(answers.iter().map(|answer| answer.status))
    };
    setup.clock.forward(Duration::from_secs(2 * 86_400));
    shop.city.run_rounds().await;
    assert_eq!(statuses().await, [200; 4]);
    setup.clock.forward(Duration::from_secs(3 * 86_400));
    until("old pictures go", async || (statuses().await == [404, 200, 404, 200]).then_some(()))
        .await;
    shop.city.end().await;
}
