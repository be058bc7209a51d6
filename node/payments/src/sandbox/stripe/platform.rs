//! The settings of the account, its customers, and its connected accounts.

use super::{
    ACCOUNTS, CARDS, CUSTOMERS, INTENTS, StripeImitation, StripeRequest, StripeResponse,
    StripeResult, TRANSFERS,
};
use crate::sandbox::cards::TEST_ACCOUNT;
use serde_json::{Value, json};

/// State of the account that no request sets.
#[derive(Debug, Default)]
pub struct Platform {
    /// Start of the address of the bank's pages. `None` if apps confirm with Stripe's library.
    pub bank_page: Option<String>,
    /// Smallest amount of a payment by card.
    pub smallest: i64,
    /// Number of customers, from the oldest on, that the search finds.
    pub searchable: usize,
    pub country: &'static str,
    /// True if all cards are refused without asking a bank.
    pub refuses_cards: bool,
    /// Type of a local method that is not activated.
    pub inactive: &'static str,
    pub available: i64,
    /// True if a refund above the `available` balance waits or fails.
    pub refunds_need_balance: bool,
    pub lacks_accounts_v1: bool,
    pub needs_card_payments: bool,
    /// Error code for all transfers.
    pub transfer_refusal: Option<&'static str>,
    pub webhooks: Vec<Value>,
    /// Number of webhooks that do not accept events.
    pub failing_webhooks: u32,
    pub domains: Vec<Value>,
}

fn list(data: &[Value]) -> Value {
    json!({"object": "list", "has_more": false, "data": data})
}

fn refused(message: &str) -> StripeResponse {
    StripeResponse::refused("", "", message)
}

impl StripeImitation {
    pub(super) fn of_platform(
        &mut self,
        method: &str,
        path: &[&str],
        asked: &StripeRequest,
    ) -> StripeResult {
        let own = &self.platform;
        Ok(match (method, path) {
            ("POST", [CUSTOMERS]) => self.add(
                CUSTOMERS,
                "cus",
                json!({"object": "customer", "metadata": asked.metadata()}),
            ),
            ("GET", [CUSTOMERS, "search"]) => {
                // The only query is `metadata['account_id']:'acc_..'`.
                let account = asked.field("query").trim_end_matches('\'').rsplit('\'').next();
                let known = self.all(CUSTOMERS).iter().take(own.searchable);
                list(&Vec::from_iter(
                    known.filter(|it| it["metadata"]["account_id"].as_str() == account).cloned(),
                ))
            }
            ("DELETE", [CUSTOMERS, id]) => {
                self.get(CUSTOMERS, id)?;
                let cards = Vec::from_iter(
                    self.all(CARDS).iter().filter(|it| it["customer"] == *id).cloned(),
                );
                cards.into_iter().try_for_each(|card| self.detach(card).map(drop))?;
                self.put(CUSTOMERS, json!({"id": id, "object": "customer", "deleted": true}))
            }
            ("POST", [CARDS, id, "detach"]) => self.detach(self.get(CARDS, id)?)?,
            ("GET", ["account"]) => json!({"object": "account", "country": own.country}),
            ("GET", [ACCOUNTS]) => list(self.all(ACCOUNTS)),
            ("POST", [ACCOUNTS]) => self.new_account(asked)?,
            ("POST", [ACCOUNTS, id, "login_links"]) => {
                json!({"url": format!("https://connect.example/express/{id}")})
            }
            ("POST", ["account_links"]) => {
                self.get(ACCOUNTS, asked.field("account"))?;
                let has_ways_back = ["return_url", "refresh_url"]
                    .iter()
                    .all(|it| asked.field(it).starts_with("http"));
                if asked.field("type") != "account_onboarding" || !has_ways_back {
                    return Err(refused("Invalid type or URL"));
                }
                self.made += 1;
                json!({"url": format!("https://connect.example/link_{}", self.made)})
            }
            ("POST", [TRANSFERS]) => self.transfer(asked)?,
            ("GET", ["balance"]) => json!({"pending": [{"currency": "eur", "amount": 900}],
                "available": [{"currency": "usd", "amount": 99_999},
                    {"currency": "eur", "amount": own.available}]}),
            ("GET", ["webhook_endpoints"]) => list(&own.webhooks),
            ("GET", ["events"]) => {
                list(&[json!({"id": "evt_1", "pending_webhooks": own.failing_webhooks,
                "data": {"object": self.all(INTENTS).last()}})])
            }
            ("GET", ["payment_method_domains"]) => list(&own.domains),
            ("POST", ["payment_method_domains", rest @ ..]) => {
                let (name, active) = (asked.field("domain_name"), json!({"status": "active"}));
                let domain = json!({"id": "pmd_1", "domain_name": name,
                    "apple_pay": active, "google_pay": active});
                self.platform.domains.extend(rest.is_empty().then(|| domain.clone()));
                domain
            }
            _ => return Err(StripeResponse { status: 404, ..refused("Unrecognized request URL") }),
        })
    }

    fn detach(&mut self, mut card: Value) -> StripeResult {
        if card["customer"].take().is_null() {
            return Err(refused("The payment method is not attached to a customer"));
        }
        Ok(self.put(CARDS, card))
    }

    fn new_account(&mut self, asked: &StripeRequest) -> StripeResult {
        let asks_for =
            |name: &str| asked.field(&format!("capabilities[{name}][requested]")) == "true";
        if self.platform.lacks_accounts_v1 {
            return Err(refused("Accounts v1 is not for new platforms"));
        }
        if !asks_for("transfers")
            || (self.platform.needs_card_payments && !asks_for("card_payments"))
        {
            return Err(refused("Request `transfers` together with `card_payments`"));
        }
        let account = json!({"object": "account", "country": asked.field("country"),
            "payouts_enabled": true, "capabilities": {"transfers": "inactive"},
            "metadata": asked.metadata()});
        Ok(self.add(ACCOUNTS, "acct", account))
    }

    fn transfer(&mut self, asked: &StripeRequest) -> StripeResult {
        let destination = asked.field("destination");
        let is_ready = (self.platform.bank_page.is_some() && destination.starts_with(TEST_ACCOUNT))
            || self.get(ACCOUNTS, destination)?["capabilities"]["transfers"] == "active";
        let unready = (!is_ready).then_some("insufficient_capabilities_for_transfer");
        if let Some(code) = self.platform.transfer_refusal.or(unready) {
            return Err(StripeResponse::refused(code, "", "The transfer cannot be made"));
        }
        Ok(self.add(
            TRANSFERS,
            "tr",
            json!({"object": "transfer", "amount": asked.number("amount")?,
            "currency": asked.field("currency"), "destination": destination,
            "transfer_group": asked.field("transfer_group"), "metadata": asked.metadata()}),
        ))
    }
}
