//! Tests that a courier who erases their account is still paid, and named where the law needs it.

use super::{Business, IBANS, cents, rows};
use crate::city::{TestCity, until};
use crate::few_couriers::town::{Town, lasting};
use crate::people::PASSWORD;
use domain::city::RestoreCommand;
use domain::{Actor, Command, Proposal};
use serde_json::json;
use std::time::Duration;

const DAY_S: i64 = 24 * 3_600;

#[test]
fn erased_courier_is_paid_and_keeps_the_name_in_reports_but_not_the_bank_account() {
    Town::play(async |town| {
        let mut business = Business::open(&town.city, &town.founder, town.customer.clone()).await;
        let casa = business.restaurant(&town.city, &town.founder, "Casa").await;
        let id = business.courier.courier_id.clone();
        business.courier.person = lasting(&town.city, business.courier.person);
        let own = business.by(&business.courier.person);
        own.patch("/v1/me", json!({"name": "Carla Reyes"})).await.ok(200);
        business.set_bank("company", "Reparto", IBANS[2]).await.ok(200);
        business.set_bank(&id, "C. Reyes", IBANS[0]).await.ok(200);
        let card = json!({"payment": {"method": "card", "token": "tok_visa"}});
        business.sell(&casa, &[("meal", 2)], card).await;
        own.delete("/v1/me", json!({"password": PASSWORD})).await.ok(200);

        let year = &business.get("/v1/admin/payout-preview").await["through"];
        let report = format!("/v1/admin/seller-report?year={}", &year.as_str().unwrap()[..4]);
        let account = format!("/v1/admin/payout-accounts/{id}");
        let later = async |business: &mut Business, days: i64| {
            town.step(days * DAY_S).await;
            business.desk = business.by(&town.city.founder().await);
        };
        let has_bank =
            async |business: &Business| business.get(&account).await["bank"]["holder"].is_string();
        later(&mut business, 400).await;
        assert!(has_bank(&business).await, "the courier is not paid yet");
        let preview = business.get("/v1/admin/payout-preview").await;
        let line = rows(&preview["lines"]).iter().find(|it| it["payee"] == id).unwrap();
        assert_eq!(line["name"], "Carla Reyes", "{line}");
        assert!(cents(&line["amount"]) > 0, "{line}");
        let run = business.run("").await;
        assert!(business.file(&run, &run, false).await.text().contains(IBANS[0]));
        business.desk.post(&format!("{run}/paid"), json!({})).await.ok(200);

        later(&mut business, 400).await;
        assert!(has_bank(&business).await, "the year of the payout may not be reported yet");
        later(&mut business, 400).await;
        let is_deleted = async || (!has_bank(&business).await).then_some(());
        until("the bank account is deleted", is_deleted).await;
        assert!(business.desk.get(&report).await.text().contains("Carla Reyes"));
    });
}

#[tokio::test(flavor = "multi_thread")]
async fn courier_whose_name_was_not_kept_is_not_named_after_the_holder_of_their_bank_account() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let business = Business::open(&city, &founder, city.somebody().await).await;
    let casa = business.restaurant(&city, &founder, "Casa").await;
    let id = business.courier.courier_id.clone();
    business.set_bank(&id, "Her Sister", IBANS[0]).await.ok(200);
    let card = json!({"payment": {"method": "card", "token": "tok_visa"}});
    business.sell(&casa, &[("meal", 2)], card).await;

    // A restore repeats an erasure in this way, after the key for the name is gone.
    let account_id = business.courier.person.account_id.parse().unwrap();
    let command = Command::Restore(RestoreCommand::EraseAgain { account_id });
    let proposal = Proposal { actor: Actor::System, request_id: "again".to_owned(), command };
    city.log(1).propose(&proposal, Duration::from_secs(30)).await.unwrap();
    let today = &node_process::clock::now().to_string()[..10];
    let preview = business.get(&format!("/v1/admin/payout-preview?through={today}")).await;
    let account = business.get(&format!("/v1/admin/payout-accounts/{id}")).await;
    assert_eq!(account["bank"]["holder"], "Her Sister");
    let line = rows(&preview["lines"]).iter().find(|it| it["payee"] == id).unwrap();
    assert_ne!(line["name"], "Her Sister");
    city.end().await;
}
