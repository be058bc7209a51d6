//! Tests the date and time of the city in statements.

use super::{paid, placed};
use crate::city::{CitySetup, TestCity};
use domain::calendar::{LocalDate, next_local_minute};
use domain::time::Timestamp;
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn statements_have_the_date_of_the_city_after_midnight() {
    let setup = CitySetup::default();
    let night = next_local_minute(Timestamp(setup.clock.now_ms()), 30, "Europe/Madrid");
    setup.clock.forward_to(night.0);
    let city = TestCity::start_as(&setup).await;
    let founder = city.founder().await;
    let (kitchen, ana) = (city.kitchen(&founder, "Casa Marisol").await, city.somebody().await);
    let id = placed(&city, &kitchen, &ana, "t", "authorized").await;
    let pin = city.by(1, &ana).get(&format!("/v1/order/{id}")).await.ok(200)["pickup_pin"].clone();
    let counter = format!("/restaurant/{}/order/{id}/status", kitchen.id);
    let staff = city.by(2, &kitchen.staff);
    for status in ["accepted", "ready"] {
        staff.patch(&counter, json!({"status": status})).await.ok(200);
    }
    staff.patch(&counter, json!({"status": "handed_over", "pin": pin})).await.ok(200);
    paid(&city, &ana, &id, "captured").await;

    let in_utc = LocalDate::of(night, "UTC").unwrap();
    let (utc, local) = (format!("{in_utc}T2"), format!(",{},00:3", in_utc.plus_days(1).unwrap()));
    for path in [
        format!("/v1/restaurant/{}/earnings?format=csv", kitchen.id),
        format!("/v1/admin/ledger?format=csv&order_id={id}"),
        "/v1/admin/ledger?format=csv".to_owned(),
    ] {
        let table = city.by(2, &founder).get(&path).await.text();
        let (head, rows) = table.trim().split_once("\r\n").expect(&table);
        assert!(head.ends_with(",amount,currency,local_date,local_time"), "{head}");
        assert!(rows.lines().all(|row| row.contains(&utc) && row.contains(&local)), "{table}");
    }
    city.end().await;
}
