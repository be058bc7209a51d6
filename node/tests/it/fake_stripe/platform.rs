//! The settings of the fake's account, and the requests that depend on them.

use super::FakeStripe;
use super::objects::{StripeObjects, StripeRequest, StripeResult, refused};
use serde_json::{Value, json};

/// Settings that an operator makes in Stripe's dashboard, and the balance.
#[derive(Default)]
pub(crate) struct Platform {
    pub(crate) lacks_accounts_v1: bool,
    pub(crate) needs_card_payments: bool,
    /// Type of a local method that is not activated.
    pub(crate) inactive: &'static str,
    pub(crate) available: i64,
    pub(crate) webhooks: Vec<Value>,
    /// Number of webhooks that do not accept events.
    pub(crate) failing_webhooks: u32,
    pub(crate) domains: Vec<Value>,
}

impl FakeStripe {
    pub(crate) fn platform<T>(&self, work: impl FnOnce(&mut Platform) -> T) -> T {
        work(&mut self.desk().books.platform)
    }

    pub(crate) fn accounts(&self) -> Vec<Value> {
        self.desk().books.accounts.clone()
    }

    /// Stops or allows the payouts of all connected accounts. They can still get transfers.
    pub(crate) fn allow_payouts(&self, allows: bool) {
        self.desk().books.accounts.iter_mut().for_each(|it| it["payouts_enabled"] = json!(allows));
    }

    /// All different requests so far, as lines of JSON.
    pub(crate) fn shapes(&self) -> String {
        self.desk().shapes.iter().flat_map(|it| [it, "\n"]).collect()
    }

    /// Confirms the newest payment, as its customer would at the bank.
    pub(crate) fn confirm_last(&self) -> Value {
        let id = self.intents().pop().unwrap()["id"].take();
        self.desk().books.set_aside(&id);
        self.intents().pop().unwrap()
    }
}

impl StripeObjects {
    pub(super) fn of_platform(
        &mut self,
        asked: &StripeRequest,
        path: &[&str],
    ) -> Option<StripeResult> {
        let list = |data: &[Value]| json!({"object": "list", "has_more": false, "data": data});
        let (own, kind) = (&mut self.platform, asked.field("allowed_payment_method_types[0]"));
        let no = |message| Some(Err(refused("", "", message)));
        Some(Ok(match (asked.method.as_str(), path) {
            ("POST", ["accounts"]) if own.lacks_accounts_v1 => {
                return no("Accounts v1 is not for new platforms");
            }
            ("POST", ["accounts"])
                if own.needs_card_payments
                    && asked.field("capabilities[card_payments][requested]").is_empty() =>
            {
                return no("Request `transfers` together with `card_payments`");
            }
            ("GET", ["accounts"]) => list(&self.accounts),
            ("POST", ["accounts", id, "login_links"]) => {
                json!({"url": format!("https://connect.example/express/{id}")})
            }
            ("GET", ["balance"]) => json!({"pending": [{"currency": "eur", "amount": 900}],
                "available": [{"currency": "usd", "amount": 99_999},
                    {"currency": "eur", "amount": own.available}]}),
            ("GET", ["webhook_endpoints"]) => list(&own.webhooks),
            ("GET", ["events"]) => list(&[json!({"id": "evt_1",
                "pending_webhooks": own.failing_webhooks,
                "data": {"object": self.intents.last()}})]),
            ("GET", ["payment_method_domains"]) => list(&own.domains),
            ("POST", ["payment_method_domains", rest @ ..]) => {
                let (name, active) = (asked.field("domain_name"), json!({"status": "active"}));
                let domain = json!({"id": "pmd_1", "domain_name": name, "apple_pay": active,
                    "google_pay": active});
                own.domains.extend(rest.is_empty().then(|| domain.clone()));
                domain
            }
            ("POST", ["payment_intents"]) if kind.is_empty() => return None,
            ("POST", ["payment_intents"]) if kind == own.inactive => {
                return no("Activate this type in the dashboard");
            }
            ("POST", ["payment_intents"]) => self.local_intent(asked, kind),
            _ => return None,
        }))
    }

    fn local_intent(&mut self, asked: &StripeRequest, kind: &str) -> Value {
        let id = self.name("pi");
        let action = match kind {
            "blik" => json!({"type": "blik_authorize"}),
            "mb_way" => json!({"type": "mb_way_await_authorization"}),
            _ => json!({"type": "redirect_to_url", "redirect_to_url": {
                "url": format!("https://bank.example/{id}"),
                "return_url": asked.field("return_url")}}),
        };
        let intent = json!({"id": id, "created": self.now_s(), "status": "requires_action",
            "amount": asked.field("amount").parse::<i64>().unwrap(), "next_action": action,
            "customer": asked.field("customer"), "capture_method": asked.field("capture_method"),
            "payment_method_types": [kind], "metadata": asked.metadata()});
        self.intents.push(intent.clone());
        intent
    }
}
