//! Tests payouts against the rules of Stripe and of banks, and the trial of Stripe.

use super::local_methods::open;
use super::{Business, IBANS, cents, messages, rows, text};
use crate::city::{CitySetup, until};
use crate::fake_stripe::{Bank, FakeStripe};
use crate::fdctl::fdctl;
use api::codes::Code;
use serde_json::{Value, json};
use std::time::Duration;

const DAY: Duration = Duration::from_secs(24 * 3_600);
const TRIAL: &str = "/v1/admin/payments/trial";

fn webhook(events: &[&str]) -> Value {
    let url = "https://food.example/v1/gateway/stripe";
    json!({"url": url, "status": "enabled", "enabled_events": events})
}

#[tokio::test(flavor = "multi_thread")]
async fn new_platform_hears_what_to_switch_on_and_a_restricted_account_is_not_paid() {
    let stripe = FakeStripe::start().await;
    let (city, business, mut casa) = open(&stripe).await;
    casa.kitchen.staff = city.confirmed(&casa.kitchen.staff, crate::people::PASSWORD).await;
    let (owner, own) =
        (business.by(&casa.kitchen.staff), format!("/v1/restaurant/{}", casa.kitchen.id));
    let connect = format!("{own}/payout-account/connect");
    stripe.platform(|it| (it.lacks_accounts_v1, it.needs_card_payments) = (true, true));
    assert_eq!(owner.post(&connect, json!({})).await.code(), Code::GatewaySilent);
    let task = business.differences().await[0].to_string();
    assert!(
        task.contains("not for new platforms") && task.contains("Accounts v1 support"),
        "{task}"
    );
    stripe.platform(|it| it.lacks_accounts_v1 = false);
    business.connect(&casa, || stripe.activate_accounts()).await;
    assert_eq!(stripe.accounts()[0]["country"], "ES");

    business.sell(&casa, &[("meal", 2)], json!({})).await;
    let seen = business.confirmation("keep_cash=true").await;
    stripe.allow_payouts(false);
    let run = business.desk.post_keyed(super::RUNS, "run", &seen).await.ok(201);
    let run = format!("{}/{}", super::RUNS, text(&run["run_id"]));
    assert_eq!(business.payout_is(&run, "refused").await["problem"], "account_restricted");
    until("the owner is told", async || {
        (messages(&city, "stopped the payouts").await > 0).then_some(())
    })
    .await;
    let links = owner.post(&connect, json!({})).await.ok(200);
    assert!(
        links["url"].is_string()
            && links["dashboard_url"].is_string()
            && links["account"]["is_restricted"] == true,
        "{links}"
    );
    assert_eq!(business.desk.post(&connect, json!({})).await.ok(200)["dashboard_url"], Value::Null);
    business.desk.post(&format!("{run}/cancel"), json!({"reason": "later"})).await.ok(200);
    assert_eq!(
        business.get("/v1/admin/payout-preview").await["lines"][0]["obstacle"],
        "restricted"
    );
    assert_eq!(stripe.transfers(), [0; 0]);

    stripe.allow_payouts(true);
    stripe.refuse_transfers(Some(""));
    let payout = business.payout_is(&business.run("keep_cash=true").await, "refused").await;
    assert_eq!(payout["problem"], "invalid_request_error: The transfer cannot be made");
    assert_eq!(
        owner.get(&format!("{own}/payouts")).await.ok(200)["data"][0]["problem"],
        "invalid_request_error"
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn preview_proposes_the_last_day_that_the_balance_covers() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    business.connect(&casa, || stripe.activate_accounts()).await;
    let mut days = Vec::new();
    for _ in 0..3 {
        CitySetup::default().clock.forward(DAY);
        business
            .sell(
                &casa,
                &[("meal", 2)],
                json!({"fulfilment": "pickup", "payment": {"method": "card",
            "token": stripe.card(Bank::Pays)}}),
            )
            .await;
        days.push(business.confirmation("").await["through"].take());
    }
    for (available, day) in [(5_148, None), (5_147, Some(1)), (1_716, Some(0)), (1_715, None)] {
        stripe.platform(|it| it.available = available);
        let funds = business.get("/v1/admin/payout-preview").await["gateway"].take();
        assert_eq!(
            ["available", "pending", "needed"].map(|it| cents(&funds[it])),
            [available, 900, 5_148]
        );
        assert_eq!(funds.get("covered_through"), day.map(|it: usize| &days[it]));
    }
    stripe.set_outage(Some("balance"));
    assert!(business.get("/v1/admin/payout-preview").await["gateway_problem"].is_string());
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn sepa_file_names_sender_statement_and_a_day_that_can_be_moved() {
    let setup = CitySetup::default();
    let (city, business, casa) = Business::start(&setup).await;
    crate::site::company::change(&business.desk, 0, json!({"brand": "Reparto"})).await.ok(200);
    let company = async |id: &str| {
        business
            .desk
            .put(
                "/v1/admin/payout-accounts/company",
                json!({"holder": "A", "iban": IBANS[1], "initiator_id": id}),
            )
            .await
    };
    assert_eq!(company("B123").await.code(), Code::FieldInvalid);
    company("es b-12345674").await.ok(200);
    business.set_bank(&casa.kitchen.id, "Müller", IBANS[0]).await.ok(200);
    business.sell(&casa, &[("meal", 2)], json!({})).await;
    let run = business.run("keep_cash=true").await;
    let file = business.file(&run, "a", false).await.text();
    let (shown, statements) = (business.get(&run).await, "/v1/admin/papers?kind=statement");
    let (day, number) = (
        text(&shown["execution_date"]),
        business.get(statements).await["data"][0]["number"].take(),
    );
    assert!(day > text(&shown["through"]) && file.contains(&format!("<Dt>{day}<")), "{file}");
    assert!(file.contains(&format!("<Ustrd>Reparto {} week 13<", text(&number))), "{file}");
    assert_eq!((file.matches("<Id>B12345674000<").count(), shown.get("proposed_date")), (2, None));
    setup.clock.forward(7 * DAY);
    assert_eq!(business.file(&run, "b", true).await.text(), file);
    let later = business.get(&run).await["proposed_date"].take();
    let again = async |day: &str| {
        business
            .desk
            .post_keyed(&format!("{run}/file"), day, &json!({"again": true, "execution_date": day}))
            .await
    };
    assert_eq!(again("2020-01-02").await.code(), Code::FieldInvalid);
    assert_eq!(
        again(text(&later)).await.text(),
        file.replace(&format!("<Dt>{day}"), &format!("<Dt>{}", text(&later)))
    );
    business.desk.post(&format!("{run}/cancel"), json!({"reason": "lost"})).await.ok(200);
    assert_eq!(
        Vec::from_iter(
            rows(&business.get(statements).await["data"]).iter().map(|it| cents(&it["total"]))
        ),
        [-1_716, 1_716]
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn trial_names_the_step_that_fails_and_books_nothing() {
    let stripe = FakeStripe::start().await;
    let (city, business, _) = open(&stripe).await;
    let trial = async |results: &str, words: &str| {
        let answer = business.desk.post(TRIAL, json!({})).await.ok(200);
        assert_eq!(
            Vec::from_iter(rows(&answer["steps"]).iter().map(|it| text(&it["result"]))).join(" "),
            results
        );
        assert!(answer.to_string().contains(words), "{answer}");
    };
    stripe.set_refuses(true);
    trial("failed skipped skipped failed passed skipped", "Received unknown parameter").await;
    stripe.set_refuses(false);
    stripe.platform(|it| it.webhooks = vec![webhook(&["refund.updated"])]);
    trial("passed passed passed failed passed waits", "add these events").await;
    stripe.activate_accounts();
    stripe.platform(|it| (it.webhooks, it.failing_webhooks) = (vec![webhook(&["*"])], 1));
    trial("passed passed passed failed passed passed", "signing secret").await;
    stripe.platform(|it| it.failing_webhooks = 0);
    assert_eq!(
        fdctl(&city, &city.founder().await, "payments trial")
            .await
            .unwrap()
            .matches("passed")
            .count(),
        6
    );
    assert_eq!(
        (stripe.accounts().len(), business.balance("gateway").await, business.differences().await),
        (1, 0, vec![])
    );
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn trial_refuses_a_live_key() {
    let stripe = FakeStripe::start().await;
    stripe.roll_key("sk_live_fake");
    let mut setup =
        CitySetup { tables: stripe.tables(), files: stripe.files(), ..Default::default() };
    setup.files[0].1 = "sk_live_fake".to_owned();
    let city = crate::city::TestCity::start_as(&setup).await;
    assert!(
        fdctl(&city, &city.founder().await, "payments trial")
            .await
            .unwrap_err()
            .contains("live key")
    );
    assert_eq!(stripe.requests("POST").len(), 0);
    city.end().await;
}

mod counterparts {
    use super::*;
    use crate::fake_stripe::StripeFault;

    /// Makes every request about cards, refunds, disputes and customers.
    async fn use_cards(stripe: &FakeStripe, business: &Business, at: &super::super::Restaurant) {
        let (ana, token) = (business.by(&business.customer), stripe.card(Bank::Pays));
        stripe.trouble("payment_intents", &[StripeFault::Done]);
        let id = business
            .sell(at, &[("meal", 1)], json!({"payment": {"method": "card", "token": token}}))
            .await;
        business.refund(&id, json!({"amount": 100, "fault": "platform"})).await;
        stripe.dispute(&id, "won", &[-100, 100]);
        business
            .get(&format!("/v1/admin/payments/{}", crate::money::gateways::payment_of(&id)))
            .await;
        let card = ana
            .post("/v1/me/payment-methods", json!({"method": "card", "token": token}))
            .await
            .ok(201);
        ana.delete(
            &format!("/v1/me/payment-methods/{}", text(&card["payment_method_id"])),
            json!({}),
        )
        .await
        .ok(204);
        let tip =
            json!({"amount": 100, "to": "kitchen", "payment": {"method": "card", "token": "pm_0"}});
        ana.post_keyed(&format!("/v1/order/{id}/tip"), "t", &tip).await.ok(201);
        business.settled().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn every_request_fits_the_published_types_of_its_version() {
        let (Some(packages), Some(web)) = (
            test_needs::installed_file("stripe-types", "package.json"),
            crate::site::browser::web_folder().await,
        ) else {
            return;
        };
        let stripe = FakeStripe::start().await;
        let (city, business, casa) = open(&stripe).await;
        use_cards(&stripe, &business, &casa).await;
        stripe.platform(|it| it.country = "BR");
        let mut methods =
            rows(&business.get("/v1/admin/payment-methods").await["methods"]).to_vec();
        for (kind, needs) in
            [("blik", "code"), ("p24", "email"), ("twint", "name"), ("pix", "name")]
        {
            methods.push(json!({"type": kind, "name": kind, "flow": "at_once", "needs": [needs]}));
        }
        for mut method in methods {
            let kind = method.as_object_mut().unwrap().remove("type").unwrap();
            method["is_on"] = json!(true);
            business
                .desk
                .put(&format!("/v1/admin/payment-methods/{}", text(&kind)), method.clone())
                .await
                .ok(200);
            if method["flow"] != "card" {
                let other = Business {
                    customer: city.somebody().await,
                    node: city.at(1),
                    desk: city.at(1),
                    courier: business.courier.clone(),
                };
                other.at_bank(&casa, text(&kind)).await;
            }
        }
        stripe.platform(|it| (it.needs_card_payments, it.webhooks) = (true, vec![webhook(&["*"])]));
        business.desk.post(TRIAL, json!({})).await.ok(200);
        business.connect(&casa, || stripe.activate_accounts()).await;
        business.desk.post(TRIAL, json!({})).await.ok(200);
        business
            .by(&casa.kitchen.staff)
            .post(&format!("/v1/restaurant/{}/payout-account/connect", casa.kitchen.id), json!({}))
            .await
            .ok(200);
        business.payout_is(&business.run("keep_cash=true").await, "paid").await;
        business
            .desk
            .post(
                &format!("/v1/admin/people/{}/erase", business.customer.account_id),
                json!({"reason": "asked"}),
            )
            .await
            .ok(200);
        until("the customer is deleted", async || stripe.requests("DELETE").pop()).await;
        let requests = city.dir().join("requests.jsonl");
        std::fs::write(&requests, stripe.shapes()).unwrap();
        let mut check = tokio::process::Command::new("node");
        check.args(["tests/money/stripe-types.ts"]).args([packages, requests]).current_dir(web);
        let ended = check.output().await.unwrap();
        assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
        city.end().await;
    }
}
