//! A shop's monthly invoice: its deliveries, its payment and its reminder.

use super::{day, id_of, parcel, rows, town_with_relay};
use crate::city::until;
use crate::people::KITCHEN;
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn invoice_lists_the_references_names_the_account_and_reminds_once_of_the_rest() {
    const IBAN: &str = "DE89370400440532013000";
    let (town, relay) = town_with_relay().await;
    let account = json!({"holder": "Marisol S.L.", "iban": IBAN});
    town.desk().put("/v1/admin/payout-accounts/company", account).await.ok(200);
    town.agree(5_000).await;
    let courier = town.courier("bicycle", KITCHEN).await;
    let bring = async |more| {
        town.shift(&courier, json!({"online": true})).await.ok(200);
        town.delivers_request(
            &courier,
            id_of(&town.shop_posts("deliveries", parcel(more)).await.ok(201)),
        )
        .await;
    };
    bring(json!({"reference": "=SUM(A1)", "external_id": "6"})).await;
    bring(json!({"external_id": "7"})).await;
    town.wait_for(day(0).month_end().plus_days(1).unwrap(), 9).await;
    let invoice = until("the month is invoiced", async || {
        rows(&town.cook().get(&town.at_shop("papers")).await.ok(200)["data"]).first().cloned()
    })
    .await;
    let payment = json!({"amount": invoice["total"], "due_on": day(14), "iban": IBAN});
    assert_eq!((&invoice["payment"], &invoice["total"]["amount"]), (&payment, &json!(1_000)));
    let path = format!("/v1/papers/{}", invoice["paper_id"].as_str().unwrap());
    let pdf = town.cook().get(&format!("{path}/pdf")).await.body;

    // A delivery of the new month is neither on the invoice nor overdue.
    bring(json!({})).await;
    town.set_silent(&courier, true);
    let listed = town.cook().get(&format!("{path}/deliveries")).await.ok(200);
    let listed =
        rows(&listed["data"]).iter().map(|it| json!([it["reference"], it["fee"]["amount"]]));
    assert_eq!(json!(Vec::from_iter(listed)), json!([["=SUM(A1)", 500], ["7", 500]]));
    assert!(
        town.cook().get(&format!("{path}/deliveries?format=csv")).await.text().contains("'=SUM")
    );
    assert!(town.cook().get(&format!("{path}/pdf")).await.body == pdf);
    let payments = format!("/v1/admin/restaurant/{}/payments", town.kitchen.id);
    let desk = town.by(&town.city.founder().await);
    desk.post_keyed(&payments, "part", &json!({"amount": 600})).await.ok(201);
    let reminders = || {
        Vec::from_iter(
            relay.taken().into_iter().map(|it| it.text).filter(|it| it.contains("overdue")),
        )
    };
    town.wait_for(day(14), 23).await;
    assert_eq!(reminders().len(), 0);
    town.wait_for(day(1), 10).await;
    town.pass(60).await;
    until("the shop is reminded", async || reminders().pop()).await;
    town.wait_for(day(1), 10).await;
    assert!(matches!(&reminders()[..], [text] if text.contains("4.00")), "{:?}", reminders());
    town.city.end().await;
}
