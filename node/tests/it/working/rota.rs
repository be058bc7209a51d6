//! Tests rotas and checks through the API.

use super::{every_day, today};
use crate::few_couriers::town::Town;
use crate::people::KITCHEN;
use api::codes::Code;
use serde_json::{Value, json};

#[test]
fn rotas_are_saved_together_and_fill_the_coming_week() {
    Town::play(async |town| {
        let [ana, ben] = [town.courier("car", KITCHEN).await, town.courier("car", KITCHEN).await];
        for courier in [&ana, &ben] {
            town.shift(courier, json!({"online": false})).await.ok(200);
        }
        town.employ(&ana, 1_500).await;
        let own = async |courier: &crate::people::TestCourier, shift: &str| {
            let week = json!({"week": every_day(shift)});
            town.by(&courier.person).put("/v1/delivery/me/rota", week).await
        };
        assert_eq!(own(&ana, "12:00-14:00").await.code(), Code::Forbidden);
        assert_eq!(own(&ben, "08:00-23:00").await.json()["errors"][0]["pointer"], "/week/monday/0");
        own(&ben, "12:00-14:00").await.ok(200);
        let of_ana = format!("/v1/delivery/{}/rota", ana.courier_id);
        assert_eq!(town.by(&ben.person).get(&of_ana).await.code(), Code::Forbidden);

        let off = today().plus_days(2).unwrap();
        let save = async |version: &Value| {
            let days_off = json!([{"from": off, "to": off}]);
            let couriers = json!([
                {"courier_id": ana.courier_id,
                    "rota": {"week": every_day("12:00-13:00"), "days_off": days_off}},
                {"courier_id": ben.courier_id,
                    "rota": {"week": every_day("12:00-15:00"), "version": version}},
            ]);
            town.desk().patch("/v1/admin/rota", json!({"couriers": couriers})).await
        };
        assert_eq!(save(&json!(0)).await.code(), Code::VersionChanged);
        let rows = town.desk().get("/v1/admin/rota").await.ok(200)["couriers"].take();
        assert_eq!((&rows[0]["week"], &rows[0]["is_employed"]), (&json!({}), &json!(true)));
        save(&rows[1]["version"]).await.ok(200);
        let trial = json!({"rota": [{"courier_id": ana.courier_id, "week": {}}], "suggest_for_percent": 90});
        let replay = town.desk().post("/v1/admin/replays", trial).await.ok(200);
        assert!(replay["suggested"].is_null() && replay["matches_reality"] == false, "{replay}");
        for (days, expected) in [(0, [2, 1, 2, 2, 2, 2, 2]), (9, [2; 7])] {
            town.step(days * 86_400).await;
            let coming = town.desk().get("/v1/admin/coming-hours?hours=168").await.ok(200);
            let is_noon = |hour: &&Value| {
                let from = hour["from"].as_str().unwrap().parse().unwrap();
                domain::calendar::local_minute(from, super::ZONE) == 720
            };
            let noons = coming["hours"].as_array().unwrap().iter().filter(is_noon);
            assert_eq!(
                json!(Vec::from_iter(noons.map(|it| &it["couriers_there"]))),
                json!(expected)
            );
        }
    });
}

#[test]
fn document_is_a_task_from_30_days_before_its_expiry_and_restricts_nobody() {
    Town::play(async |town| {
        let courier = town.courier("car", KITCHEN).await;
        let put = async |id: &str, days: &[i64]| {
            let check =
                |days: &i64| json!({"kind": "insurance", "valid_until": today().plus_days(*days)});
            let checks = json!({"checks": Vec::from_iter(days.iter().map(check))});
            town.desk().put(&format!("/v1/admin/checks/{id}"), checks).await
        };
        assert_eq!(put(&courier.courier_id, &[1, 2]).await.code(), Code::FieldInvalid);
        put(&courier.courier_id, &[-1]).await.ok(200);
        put(&town.kitchen.id, &[31]).await.ok(200);
        let tasks = town.tasks_of_kind("check_expires").await;
        assert!(tasks.len() == 1 && tasks[0]["courier_name"] == "Ana", "{tasks:?}");
        assert!(town.work(&courier).await["no_offers"].is_null());
        put(&courier.courier_id, &[]).await.ok(200);
        town.step(86_400).await;
        let tasks = town.tasks_of_kind("check_expires").await;
        assert!(tasks.len() == 1 && tasks[0]["restaurant_name"] == "Casa Marisol", "{tasks:?}");
        assert_eq!(tasks[0]["detail"], "insurance");
        for number in 0..31 {
            put(&town.city.kitchen(&town.founder, &format!("Old {number}")).await.id, &[-9])
                .await
                .ok(200);
        }
        assert_eq!(town.tasks_of_kind("check_expires").await.len(), 32, "old ones hide none");
    });
}
