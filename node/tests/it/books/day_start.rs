//! Tests a city whose day begins at 05:00.

use super::{Business, cents, rows};
use crate::city::{CitySetup, until};
use crate::orders::prices::put;
use api::codes::Code;
use domain::calendar::{LocalDate, next_local_minute};
use node_process::clock::now;
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn last_night_of_a_month_counts_for_its_evening_in_report_payout_and_invoice() {
    const ZONE: &str = "Europe/Madrid";
    let setup = CitySetup::default();
    let last = LocalDate::of_entry(now(), ZONE).plus_days(1).unwrap().month_end();
    let wait_for = |hour: u16| setup.clock.forward_to(next_local_minute(now(), hour * 60, ZONE).0);
    setup.clock.forward_to(last.begins(ZONE).unwrap().0);
    wait_for(23);
    let (city, business, casa) = Business::start(&setup).await;
    let begin_at =
        async |hour: u8| put(&business.desk, "day-start", json!({"begins_hour": hour})).await;
    assert_eq!(begin_at(13).await.code(), Code::FieldInvalid);
    begin_at(5).await.ok(200);
    assert_eq!(business.get("/v1/city").await["day_begins_hour"], 5);
    let sell = async || business.sell(&casa, &[("meal", 1)], json!({"fulfilment": "pickup"})).await;
    let preview = format!("/v1/admin/payout-preview?through={last}&by_hand=true");
    let owed = async || cents(&business.get(&preview).await["lines"][0]["amount"]);
    sell().await;
    let of_one = owed().await;
    wait_for(1);
    sell().await;
    assert_eq!(business.get("/v1/admin/report").await["to"], json!(last));
    assert_eq!(owed().await, 2 * of_one);

    wait_for(5);
    sell().await;
    let invoice = until("the month is invoiced", async || {
        let papers = business.get("/v1/admin/papers?kind=commission_invoice").await;
        rows(&papers["data"]).first().cloned()
    })
    .await;
    assert_eq!(cents(&invoice["total"]), 2 * 242, "{invoice}");
    // A later start must not add to the month that has its invoice.
    begin_at(8).await.ok(200);
    sell().await;
    let first = last.plus_days(1).unwrap();
    let report = business.get(&format!("/v1/admin/report?from={last}&to={first}")).await;
    let orders = rows(&report["days"]).iter().map(|day| &day["figures"]["orders"]);
    assert_eq!(Vec::from_iter(orders), [2, 2], "{report}");
    city.end().await;
}
