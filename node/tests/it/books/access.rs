//! Tests who can change where money goes: old sessions, new roles, and strangers who signed up with
//! somebody's contact.

use super::{Business, IBANS, Restaurant, messages, text};
use crate::accounts::code_login::login_code;
use crate::city::{CitySetup, until};
use crate::http::HttpResponse;
use crate::people::{DOOR, PASSWORD, TestPerson, point, profile};
use api::codes::Code;
use serde_json::{Value, json};
use std::time::Duration;

const NOT_FRESH: Duration = Duration::from_secs(16 * 60);
const DAY: Duration = Duration::from_secs(24 * 3_600);

fn bank(number: usize) -> Value {
    json!({"holder": "Holder", "iban": IBANS[number]})
}

impl Restaurant {
    fn path(&self, part: &str) -> String {
        format!("/v1/restaurant/{}/{part}", self.kitchen.id)
    }
}

impl Business {
    async fn appoint(&self, by: &TestPerson, at: &Restaurant, whom: &TestPerson, role: &str) {
        let role = Some(role).filter(|it| !it.is_empty());
        let body = json!({"account_id": whom.account_id, "role": role});
        self.by(by).post(&at.path("staff"), body).await.ok(200);
    }

    async fn redirect(&self, by: &TestPerson, at: &Restaurant, iban: usize) -> HttpResponse {
        self.by(by).put(&at.path("payout-account"), bank(iban)).await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_whom_an_old_session_appointed_waits_two_days_or_for_a_fresh_login() {
    let setup = CitySetup::default();
    let (city, business, casa) = Business::start(&setup).await;
    let mut owner = casa.kitchen.staff.clone();
    setup.clock.forward(NOT_FRESH);
    let (first, mut second) = (city.somebody().await, city.somebody().await);
    let invited = city.confirmed(&city.somebody().await, PASSWORD).await;
    business.appoint(&owner, &casa, &first, "owner").await;
    business.appoint(&first, &casa, &second, "owner").await;
    business.appoint(&second, &casa, &first, "owner").await;
    let invitation = json!({"contact": invited.login, "role": "owner"});
    assert!(business.by(&owner).post(&casa.path("invitations"), invitation).await.status < 300);
    business.by(&invited).post("/v1/me/invitations/accept", json!({})).await.ok(200);
    for new in [&first, &second, &invited] {
        business.appoint(new, &casa, new, "owner").await;
        assert_eq!(business.redirect(new, &casa, 0).await.code(), Code::RoleTooNew);
    }
    owner.token = city.log_in_again(&owner).await;
    business.appoint(&owner, &casa, &first, "owner").await;
    business.redirect(&first, &casa, 0).await.ok(200);
    setup.clock.forward(2 * DAY);
    second.token = city.log_in_again(&second).await;
    business.redirect(&second, &casa, 1).await.ok(200);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn warning_reaches_a_silenced_and_removed_owner_and_no_contact_that_a_stranger_chose() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let owner = city.confirmed(&casa.kitchen.staff, PASSWORD).await;
    let (stranger, other) =
        (city.somebody().await, city.confirmed(&business.customer, PASSWORD).await);
    let own = business.by(&stranger);
    let advert = own.post("/v1/restaurant", profile("Cheap pills")).await.ok(201);
    let advert = format!("/v1/restaurant/{}", text(&advert["restaurant_id"]));
    let added = json!({"account_id": other.account_id, "role": "owner"});
    own.post(&format!("{advert}/staff"), added).await.ok(200);
    own.put(&format!("{advert}/payout-account"), bank(0)).await.ok(200);

    business
        .by(&owner)
        .put("/v1/me/notifications", json!({"channels": {"work": []}}))
        .await
        .ok(200);
    business.appoint(&owner, &casa, &stranger, "owner").await;
    business.appoint(&stranger, &casa, &owner, "").await;
    business.redirect(&stranger, &casa, 0).await.ok(200);
    let sent = async || Some(messages(&city, "Casa Marisol go to").await).filter(|it| *it > 0);
    assert_eq!(until("the owner is warned", sent).await, 1);
    assert_eq!(messages(&city, "Cheap pills").await, 0);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn staff_who_have_not_agreed_get_no_sms_about_the_restaurant() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let owner = city.confirmed(&casa.kitchen.staff, PASSWORD).await;
    let other = city.confirmed(&business.customer, PASSWORD).await;
    business.appoint(&owner, &casa, &other, "manager").await;
    let path = format!("/v1/admin/quality/{}/action", casa.kitchen.id);
    business.desk.post(&path, json!({"action": "warn", "reason": "late"})).await.ok(200);
    let sent = async || Some(messages(&city, "too many orders go").await).filter(|it| *it > 0);
    assert_eq!(until("the owner is told", sent).await, 1);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_who_has_given_up_the_role_is_still_warned() {
    let (city, business, _) = Business::start(&CitySetup::default()).await;
    let second = city.confirmed(&business.customer, PASSWORD).await;
    let path = format!("/v1/admin/roles/{}", second.account_id);
    business.desk.put(&path, json!({"role": "operator", "reason": "joins"})).await.ok(200);
    business.by(&second).delete(&path, json!({"reason": "leaves"})).await.ok(200);
    business.set_bank("company", "Holder", IBANS[0]).await.ok(200);
    until("both are warned", async || {
        (messages(&city, "payouts was set").await == 2).then_some(())
    })
    .await;
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn first_code_clears_the_bank_account_and_saved_data_of_a_courier_without_the_password() {
    let (city, business, _) = Business::start(&CitySetup::default()).await;
    let (founder, account) = (city.founder().await, "/v1/delivery/me/payout-account");
    for (password, is_kept) in [(PASSWORD, true), ("the real owner's", false)] {
        let courier = city.courier(&founder).await.person;
        let own = business.by(&courier);
        own.put(account, bank(0)).await.ok(200);
        own.patch("/v1/me", json!({"phone": "+34699111222"})).await.ok(200);
        own.post("/v1/me/addresses", json!({"point": point(DOOR), "lines": "Secreta"}))
            .await
            .ok(201);
        let code = login_code(&city, &founder, &courier.login).await;
        let typo =
            json!({"login": courier.login, "code": code, "password": "mistyped it", "keep": true});
        let refused = business.node.post("/v1/login/otp/verify", typo).await;
        assert_eq!(refused.code(), Code::CredentialsWrong);

        let new = business.by(&city.confirmed_on_device(&courier, password).await);
        assert_eq!(own.get("/v1/me").await.status, 401);
        for (path, old) in [(account, "DE…"), ("/v1/me", "699111"), ("/v1/me/addresses", "Secreta")]
        {
            assert_eq!(new.get(path).await.ok(200).to_string().contains(old), is_kept, "{path}");
        }
        // Somebody who has stolen the code must wait like everybody who replaces an account.
        assert!(new.put(account, bank(1)).await.ok(200)["held_until"].is_string());
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_ends_appointed_owners_keys_and_webhooks_and_leaves_those_of_others() {
    let tables = "[webhooks]\nplain_on_loopback = true".to_owned();
    let (city, business, casa) =
        Business::start(&CitySetup { tables, ..CitySetup::default() }).await;
    let (stranger, founder) = (&casa.kitchen.staff, city.founder().await);
    let [between, last, partner] =
        [city.somebody().await, city.somebody().await, city.somebody().await];
    business.appoint(&founder, &casa, &partner, "owner").await;
    business.appoint(stranger, &casa, &between, "owner").await;
    business.appoint(&between, &casa, &last, "owner").await;
    business.appoint(&last, &casa, &between, "").await;
    business.redirect(&last, &casa, 0).await.ok(200);
    business.desk.post(&casa.path("payout-account/connect"), json!({})).await.ok(200);
    let (own, id) = (business.by(stranger), &casa.kitchen.id);
    let key = json!({"label": "till", "restaurant_id": id, "scopes": ["orders"]});
    let till = business.node.with(text(&own.post("/v1/keys", key).await.ok(201)["bearer"]));
    let receiver = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", receiver.local_addr().unwrap());
    let webhook = json!({"url": url, "restaurant_id": id, "types": ["order.placed"]});
    let webhook = own.post("/v1/webhooks", webhook).await.ok(201);

    let partner = city.confirmed_on_device(&partner, "a forgotten password").await;
    assert_eq!(business.get(&casa.path("payout-account")).await["way"], "connect");
    let change = json!({"old": PASSWORD, "new": "a better password"});
    let own = own.with(text(&own.put("/v1/me/password", change).await.ok(200)["access_token"]));
    let listed = own.get("/v1/me/integrations").await.ok(200);
    assert_eq!([&listed["keys"][0]["label"], &listed["webhooks"][0]["url"]], ["till", &url]);
    till.get(&casa.path("orders")).await.ok(200);

    city.confirmed(stranger, "the real owner's").await;
    assert_eq!(till.get(&casa.path("orders")).await.status, 401);
    let webhook = business.get(&format!("/v1/webhooks/{}", text(&webhook["webhook_id"]))).await;
    assert_eq!(webhook["state"], "off");
    assert_eq!(business.get(&casa.path("payout-account")).await["way"], Value::Null);
    assert_eq!(business.redirect(&last, &casa, 1).await.code(), Code::Forbidden);
    business.redirect(&partner, &casa, 1).await.ok(200);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn takeover_removes_an_account_that_the_stranger_has_left_with_a_former_company() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let stranger = &casa.kitchen.staff;
    business.redirect(stranger, &casa, 0).await.ok(200);
    let sale = json!({"legal_name": "Berg S.A.", "vat_id": "ESA87654323", "sold": true});
    business.by(stranger).put(&casa.path("company"), sale).await.ok(200);
    let former = format!("/v1/admin/payout-accounts/{}?former=true", casa.kitchen.id);
    assert!(business.get(&former).await["way"].is_string());
    city.confirmed(stranger, "the real owner's").await;
    assert_eq!(business.get(&former).await["way"], Value::Null);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn removed_operator_counts_for_the_rule_of_two_for_a_week() {
    let setup = CitySetup::default();
    let (city, business, _) = Business::start(&setup).await;
    let (second, puppet) = (city.somebody().await, city.somebody().await);
    let path = |of: &TestPerson| format!("/v1/admin/roles/{}", of.account_id);
    let becomes = async |who: &TestPerson, role: &str| {
        let asked = business.desk.put(&path(who), json!({"role": role, "reason": "a test"})).await;
        assert!(asked.status < 300, "{}", asked.text());
        business.by(who).get("/v1/me").await.ok(200)["operator"] == role
    };
    assert!(becomes(&second, "operator").await && becomes(&second, "auditor").await);
    assert!(!becomes(&puppet, "operator").await);
    assert!(becomes(&second, "operator").await, "a mistake is taken back at once");
    business.desk.delete(&path(&second), json!({"reason": "a test"})).await.ok(200);
    assert!(!becomes(&puppet, "operator").await);
    setup.clock.forward(7 * DAY);
    // The founder's login is a week old by now.
    let role = json!({"role": "operator", "reason": "a test"});
    let refused = business.desk.keeping_its_login().put(&path(&puppet), role).await;
    assert_eq!(refused.code(), Code::LoginNotFresh);
    assert!(becomes(&puppet, "operator").await);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn operator_whom_an_owner_adds_keeps_their_rights_and_name_until_they_agree() {
    let (city, business, casa) = Business::start(&CitySetup::default()).await;
    let (owner, founder) = (&casa.kitchen.staff, city.founder().await);
    let id = business.sell(&casa, &[("meal", 2)], json!({})).await;
    for (by, has_agreed) in [(owner, false), (&founder, true)] {
        business.appoint(by, &casa, &founder, "kitchen").await;
        let staff = business.by(owner).get(&casa.path("staff")).await.ok(200);
        assert_eq!(staff["data"][1]["name"].is_string(), has_agreed);
        let (path, body) = (
            format!("/v1/admin/order/{id}/refund"),
            json!({"amount": 100, "fault": "restaurant", "reason": "cold"}),
        );
        let refund = business.desk.post_keyed(&path, &by.account_id, &body).await;
        assert_eq!(refund.status, if has_agreed { 403 } else { 201 });
    }
    // Only they themselves can withdraw their consent, and it stays their matter for a week.
    for (by, has_agreed) in [(owner, true), (&founder, false)] {
        business.appoint(by, &casa, &founder, "").await;
        business.appoint(owner, &casa, &founder, "kitchen").await;
        let staff = business.by(owner).get(&casa.path("staff")).await.ok(200);
        assert_eq!(staff["data"][1]["name"].is_string(), has_agreed);
        let body = json!({"amount": 100, "fault": "restaurant", "reason": "cold"});
        let path = format!("/v1/admin/order/{id}/refund");
        business.desk.post_keyed(&path, "added again", &body).await.ok(403);
    }
    city.end().await;
}
