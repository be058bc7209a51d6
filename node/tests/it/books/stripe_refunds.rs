//! Tests refunds for which Stripe lacks funds or which fail later, and methods with special rules.

use super::local_methods::{local, open};
use super::{Business, text};
use crate::city::until;
use crate::fake_stripe::{Bank, FakeStripe};
use node::sandbox::stripe::REFUNDS;
use serde_json::{Value, json};

impl Business {
    async fn task_with(&self, words: &str) -> Value {
        let has_words = |it: &Value| text(&it["difference"]["theirs"]).contains(words);
        until(words, async || self.differences().await.into_iter().find(has_words)).await
    }

    async fn grant_refund(&self, id: &str, key: &str) {
        let body = json!({"amount": 500, "fault": "platform", "reason": "cold"});
        self.desk.post_keyed(&format!("/v1/admin/order/{id}/refund"), key, &body).await.ok(201);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn refund_that_fails_without_funds_is_explained_and_made_once_they_are_there() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    stripe.platform(|it| it.refunds_need_balance = true);
    let reject = json!({"status": "rejected", "reason": "busy"});
    let id = business.answered(&stripe, &casa, "ideal", reject).await;
    business.task_with("balance at Stripe is too low").await;
    let failed = stripe.edit(REFUNDS, |all| all[0].clone());
    stripe.call(&business.node, "refund.failed", &failed).await;
    business.order_has(&id, "/refunds/0/state", "pending").await;

    stripe.platform(|it| it.available = 10_000);
    business.order_has(&id, "/refund_state", "refunded").await;
    stripe.call(&business.node, "refund.updated", &failed).await;
    let report =
        business.desk.post("/v1/admin/payments/reconcile", json!({"since_s": 3_600})).await.ok(200);
    assert_eq!([&report["repaired"], &report["differences"]], [&json!([]); 2], "{report}");
    assert_eq!((stripe.refunds(), stripe.edit(REFUNDS, |all| all.len())), (vec![2_499], 2));
    assert_eq!(business.balance("gateway").await, 0);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refund_to_a_card_is_open_while_it_lacks_funds_and_a_task_if_it_fails_later() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let card = json!({"payment": {"method": "card", "token": stripe.card(Bank::Pays)}});
    let id = business.sell(&casa, &[("meal", 2)], card).await;
    let paid = business.balance("gateway").await;
    stripe.platform(|it| it.refunds_need_balance = true);
    business.grant_refund(&id, "a").await;
    business.task_with("balance at Stripe is too low").await;
    business.order_has(&id, "/refunds/0/state", "pending").await;
    stripe.edit(REFUNDS, |all| all[0]["status"] = json!("succeeded"));
    business.settled().await;
    assert_eq!((stripe.refunds(), business.balance("gateway").await), (vec![500], paid - 500));

    // The bank returns it, and no webhook comes.
    stripe.edit(REFUNDS, |all| all[0]["status"] = json!("failed"));
    stripe
        .edit_intents(|all| all.last_mut().unwrap()["latest_charge"]["amount_refunded"] = json!(0));
    business.task_with("5.00 EUR has failed").await;
    assert_eq!(business.balance("gateway").await, paid);
    stripe.platform(|it| it.available = 500);
    business.grant_refund(&id, "b").await;
    business.settled().await;
    assert_eq!(stripe.refunds(), [500]);
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn method_that_captures_only_everything_refunds_the_rest_and_unfit_ones_are_refused() {
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let switch_on = async |kind: &str, body: Value| {
        business.desk.put(&format!("/v1/admin/payment-methods/{kind}"), body).await
    };
    for (kind, why) in [("swish", "legal notice"), ("pix", "tax id")] {
        let refused =
            switch_on(kind, json!({"is_on": true, "name": kind, "flow": "at_once"})).await;
        assert!(refused.text().contains(why), "{}", refused.text());
    }
    switch_on("mobilepay", json!({"is_on": true})).await.ok(200);
    let id = business.answered(&stripe, &casa, "mobilepay", json!({"status": "accepted"})).await;
    let path = format!("/v1/restaurant/{}/order/{id}/substitution", casa.kitchen.id);
    let asked = business.desk.post(&path, json!({"line": 1, "instead": "remove"})).await.ok(200);
    let yes = json!({"answer": "accept", "revision": asked["substitution"]["revision"]});
    let answer = format!("/v1/order/{id}/substitution");
    business.by(&business.customer).post(&answer, yes).await.ok(200);
    business.complete(&casa, id.clone()).await;
    assert_eq!(
        (&stripe.intent(&id)["amount_received"], stripe.refunds()),
        (&json!(2_499), vec![1_000])
    );
    let balances =
        [business.balance(&business.customer.account_id).await, business.balance("gateway").await];
    assert_eq!((balances, business.differences().await), ([0, 1_499], vec![]));
    business.correct(&id, "not_delivered", "platform").await;
    business.order_has(&id, "/state", "cancelled").await;
    assert_eq!((stripe.refunds(), business.balance("gateway").await), (vec![1_000, 1_499], 0));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn swish_takes_no_order_although_an_earlier_release_has_switched_it_on() {
    use domain::city::{SetTerms, TermsSection};
    use domain::payment::{MethodFlow, OfferedMethod};
    let stripe = FakeStripe::start().await;
    let (city, business, casa) = open(&stripe).await;
    let (kind, name, needs) = ("swish".to_owned(), "Swish".to_owned(), Default::default());
    let swish = OfferedMethod { kind, name, flow: MethodFlow::AtOnce, needs, is_on: true };
    let section = TermsSection::Methods(vec![swish]);
    let wish = SetTerms { if_version: None, effective_from: None, section };
    let account_id = city.founder().await.account_id.parse().unwrap();
    let proposal = domain::Proposal {
        actor: domain::Actor::Account { account_id, session_id: None, epoch: 0 },
        request_id: "earlier".to_owned(),
        command: domain::Command::SetTerms(Box::new(wish)),
    };
    let done = city.log(1).propose(&proposal, crate::city::PATIENCE).await.unwrap();
    assert!(matches!(done.verdict, domain::Verdict::Yes { .. }), "{:?}", done.verdict);
    let refused = business.order(&casa, &[("meal", 1)], local("swish")).await.ok(422);
    assert_eq!(refused["errors"][0]["pointer"], "/payment/type");
    city.end().await;
}
