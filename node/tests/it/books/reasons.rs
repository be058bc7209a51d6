//! Tests that reasons about a person are stored encrypted, and end with that person's erasure.

use super::{Business, rows, text};
use crate::accounts::vault::holding;
use crate::city::CitySetup;
use api::codes::Code;
use domain::audit::{AuditEntry, GENESIS};
use serde_json::json;

const BANS: &str = "/v1/admin/bans";
const CHAIN: &str = "/v1/admin/audit?limit=200";
const REASON: &str = "has a quokka allergy";

#[tokio::test(flavor = "multi_thread")]
async fn reasons_are_never_plain_on_disk_and_are_shown_until_the_erasure() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let (desk, ana) = (&business.desk, &business.customer.account_id);
    let id = business.sell(&casa, &[("meal", 2)], json!({"fulfilment": "pickup"})).await;
    let claim = json!({"kind": "missing", "lines": [{"line": 0, "quantity": 1}]});
    let own = business.by(&business.customer);
    let claim = own.post(&format!("/v1/order/{id}/claims"), claim).await.ok(201);
    let settle = format!("/v1/admin/claims/{}/settle", text(&claim["claim_id"]));
    let refund = json!({"amount": 100, "fault": "platform", "reason": REASON});
    assert_eq!(desk.post_keyed(&settle, "claim", &refund).await.ok(200)["decision"], REASON);
    for _ in 0..2 {
        desk.post_keyed(&format!("/v1/admin/order/{id}/refund"), "once", &refund).await.ok(201);
    }
    let debt = json!({"debt": 0, "how": "paid", "reason": REASON});
    desk.post(&format!("/v1/admin/accounts/{ana}/clear-debt"), debt).await.ok(200);
    for ban in [
        json!({"account_id": ana, "reason": REASON}),
        json!({"courier_id": business.courier.courier_id, "reason": REASON}),
    ] {
        desk.delete(BANS, ban.clone()).await.ok(200);
        let first = desk.post(BANS, ban.clone()).await.ok(200);
        assert_eq!(desk.post(BANS, ban).await.ok(200), first, "a repeat");
    }
    let letter = async |who: &str, what: &str| {
        let path = format!("/v1/admin/people/{who}/{what}");
        desk.post(&path, json!({"reason": "a letter"})).await.ok(200)
    };
    assert_eq!(letter(ana, "export").await["ban"]["reason"], REASON);
    assert!(holding(city.dir(), REASON.as_bytes()).is_empty());

    let is_shown_as = async |expected: &str| {
        for path in [BANS, "/v1/admin/refunds/owed", "/v1/admin/audit/find?command=lift_ban"] {
            let page = business.get(path).await;
            assert!(!rows(&page["data"]).is_empty(), "{path}");
            assert!(rows(&page["data"]).iter().all(|it| it["reason"] == expected), "{page}");
        }
        let (chain, mut last) = (business.get(CHAIN).await, GENESIS);
        assert_eq!(chain.to_string().contains(REASON), expected == REASON);
        for shown in serde_json::from_value::<Vec<api::audit::AuditEntry>>(chain).unwrap() {
            let entry = AuditEntry::try_from(&shown).unwrap();
            entry.follows(last).unwrap();
            last = entry.hash;
        }
    };
    is_shown_as(REASON).await;
    letter(ana, "erase").await;
    letter(&business.courier.person.account_id, "erase").await;
    is_shown_as("").await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn encrypted_reason_has_1_to_2000_letters() {
    let (city, business, _) = Business::start(&CitySetup::default()).await;
    let ban = async |reason: String| {
        let body = json!({"account_id": business.customer.account_id, "reason": reason});
        business.desk.post(BANS, body).await
    };
    for wrong in [String::new(), "a".repeat(2_001), format!("sealed:{}", "a".repeat(2_000))] {
        assert_eq!(ban(wrong).await.code(), Code::FieldInvalid);
    }
    ban("🥘".repeat(2_000)).await.ok(200);
    assert_eq!(business.get(BANS).await["data"][0]["reason"], "🥘".repeat(2_000));
    city.end().await;
}
