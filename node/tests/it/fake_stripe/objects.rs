//! The objects of the fake of Stripe, such as customers and payments, and how requests change them.

use super::Bank;
use crate::clock::TestClock;
use axum::http::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Minimum amount of a card payment, in cents.
const SMALLEST: i64 = 50;

#[derive(Default)]
pub(super) struct StripeObjects {
    pub(super) clock: TestClock,
    made: u32,
    cards: Vec<Card>,
    pub(super) customers: Vec<Value>,
    /// Number of customers, beginning with the oldest, that the search finds.
    pub(super) searchable: usize,
    pub(super) intents: Vec<Value>,
    pub(super) refunds: Vec<Value>,
    disputes: Vec<Value>,
    pub(super) refuses: bool,
    /// Connected accounts.
    pub(super) accounts: Vec<Value>,
    pub(super) transfers: Vec<Value>,
    /// Error code for all transfers. `None` if they are made.
    pub(super) transfer_refusal: Option<&'static str>,
    pub(super) platform: super::platform::Platform,
}

pub(super) struct Card {
    id: String,
    bank: Bank,
    pub(super) owner: Option<String>,
    used: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StripeRequest {
    pub(super) method: Method,
    pub(super) path: String,
    /// Parameters of the request, from its URL or its form.
    pub(super) fields: BTreeMap<String, String>,
}

#[derive(Clone, Debug)]
pub(super) struct StripeResponse {
    pub(super) status: u16,
    pub(super) body: Value,
    /// Names of the answer's headers whose value is `true`.
    pub(super) headers: Vec<&'static str>,
}

pub(super) type StripeResult = Result<Value, StripeResponse>;

impl StripeRequest {
    pub(super) fn field(&self, name: &str) -> &str {
        self.fields.get(name).map_or("", String::as_str)
    }

    fn number(&self, name: &str) -> Result<i64, StripeResponse> {
        let wrong = |_| refused("parameter_invalid_integer", name, "Invalid integer");
        self.field(name).parse().map_err(wrong)
    }

    pub(super) fn metadata(&self) -> BTreeMap<&str, &str> {
        let pairs = self.fields.iter().filter_map(|(name, value)| {
            let name = name.strip_prefix("metadata[")?.strip_suffix(']')?;
            Some((name, value.as_str()))
        });
        pairs.collect()
    }
}

impl StripeObjects {
    pub(super) fn now_s(&self) -> i64 {
        self.clock.now_ms() / 1_000
    }

    pub(super) fn new_card(&mut self, bank: Bank) -> String {
        let id = self.name("pm");
        self.cards.push(Card { id: id.clone(), bank, owner: None, used: false });
        id
    }

    pub(super) fn card(&self, id: &str) -> Option<&Card> {
        self.cards.iter().find(|card| card.id == id)
    }

    /// Creates a dispute about a payment intent, or an inquiry of the bank that may lead to one.
    pub(super) fn dispute(&mut self, intent: &Value, status: &str, moved: &[i64]) {
        let taken = moved.iter().any(|amount| *amount < 0);
        let moved: Vec<_> = moved.iter().map(|amount| json!({"amount": amount})).collect();
        let known = self.disputes.iter().position(|it| it["payment_intent"] == intent["id"]);
        let number = known.unwrap_or(self.disputes.len());
        if known.is_none() {
            let id = self.name("du");
            self.disputes.push(json!({"id": id, "object": "dispute", "created": self.now_s(),
                "amount": intent["amount_received"], "payment_intent": intent["id"]}));
        }
        self.disputes[number]["status"] = json!(status);
        self.disputes[number]["balance_transactions"] = json!(moved);
        for it in self.intents.iter_mut().filter(|it| it["id"] == intent["id"]) {
            it["latest_charge"]["disputed"] = json!(taken);
        }
    }

    pub(super) fn answer(&mut self, asked: &StripeRequest) -> StripeResponse {
        match self.done(asked) {
            Ok(object) => {
                StripeResponse { status: 200, body: self.shown(object, asked), headers: Vec::new() }
            }
            Err(reply) => reply,
        }
    }

    fn done(&mut self, asked: &StripeRequest) -> StripeResult {
        let path = asked.path.strip_prefix("/v1/").unwrap_or_default();
        let path: Vec<_> = path.split('/').collect();
        if let Some(answer) = self.of_platform(asked, &path) {
            return answer;
        }
        match (asked.method.as_str(), &path[..]) {
            ("POST", ["customers"]) => {
                let customer = json!({"id": self.name("cus"), "object": "customer",
                    "created": self.now_s(), "metadata": asked.metadata()});
                self.customers.push(customer.clone());
                Ok(customer)
            }
            ("GET", ["customers", "search"]) => Ok(self.search(asked.field("query"))),
            ("DELETE", ["customers", id]) => self.delete_customer(id),
            ("GET", ["payment_methods", id]) => {
                let card = self.card(id).ok_or_else(missing)?;
                Ok(json!({"id": id, "object": "payment_method", "customer": card.owner}))
            }
            ("POST", ["payment_methods", id, "detach"]) => self.detach(id),
            ("GET", ["payment_intents"]) => Ok(self.list(&self.intents, asked)),
            ("POST", ["payment_intents"]) => self.pay(asked),
            ("GET", ["payment_intents", id]) => Ok(self.intents[self.intent(id)?].clone()),
            ("POST", ["payment_intents", id, "capture"]) => self.capture(id, asked),
            ("POST", ["payment_intents", id, "cancel"]) => self.cancel(id),
            ("GET", ["refunds"]) => Ok(self.list(&self.refunds, asked)),
            ("POST", ["refunds"]) => self.refund(asked),
            ("GET", ["disputes"]) => Ok(self.list(&self.disputes, asked)),
            ("POST", ["accounts"]) => {
                assert_eq!(asked.field("capabilities[transfers][requested]"), "true");
                let account = json!({"id": self.name("acct"), "object": "account",
                    "country": asked.field("country"), "payouts_enabled": true,
                    "capabilities": {"transfers": "inactive"}, "metadata": asked.metadata()});
                self.accounts.push(account.clone());
                Ok(account)
            }
            ("GET", ["accounts", id]) => self.account(id),
            ("POST", ["account_links"]) => {
                assert_eq!(asked.field("type"), "account_onboarding");
                self.account(asked.field("account"))?;
                let back = [asked.field("return_url"), asked.field("refresh_url")];
                assert!(back.iter().all(|url| url.starts_with("http")), "{back:?}");
                Ok(json!({"url": format!("https://connect.example/{}", self.name("link"))}))
            }
            ("GET", ["transfers"]) => Ok(self.list(&self.transfers, asked)),
            ("POST", ["transfers"]) => self.transfer(asked),
            _ => Err(StripeResponse { status: 404, ..refused("", "", "Unrecognized request URL") }),
        }
    }

    fn account(&self, id: &str) -> StripeResult {
        self.accounts.iter().find(|account| account["id"] == id).cloned().ok_or_else(missing)
    }

    fn transfer(&mut self, asked: &StripeRequest) -> StripeResult {
        let (destination, group) = (asked.field("destination"), asked.field("transfer_group"));
        let is_ready = self.account(destination)?["capabilities"]["transfers"] == "active";
        let unready = (!is_ready).then_some("insufficient_capabilities_for_transfer");
        if let Some(code) = self.transfer_refusal.or(unready) {
            return Err(refused(code, "", "The transfer cannot be made"));
        }
        let transfer = json!({"id": self.name("tr"), "object": "transfer", "created": self.now_s(),
            "amount": asked.number("amount")?, "currency": asked.field("currency"),
            "destination": destination, "transfer_group": group, "metadata": asked.metadata()});
        self.transfers.push(transfer.clone());
        Ok(transfer)
    }

    pub(super) fn name(&mut self, kind: &str) -> String {
        self.made += 1;
        format!("{kind}_{}", self.made)
    }

    fn intent(&self, id: &str) -> Result<usize, StripeResponse> {
        self.intents.iter().position(|intent| intent["id"] == id).ok_or_else(missing)
    }

    /// Lists objects, newest first.
    fn list(&self, objects: &[Value], asked: &StripeRequest) -> Value {
        let has =
            |one: &Value, name: &str| asked.fields.get(name).is_none_or(|it| one[name] == **it);
        let period = asked.number("created[gte]").unwrap_or(0)
            ..=asked.number("created[lte]").unwrap_or(i64::MAX);
        let wanted = |one: &&Value| {
            has(one, "payment_intent")
                && has(one, "customer")
                && has(one, "destination")
                && has(one, "transfer_group")
                && period.contains(&one["created"].as_i64().unwrap())
        };
        let mut data: Vec<_> = objects.iter().rev().filter(wanted).collect();
        if let Some(at) = data.iter().position(|one| one["id"] == asked.field("starting_after")) {
            data.drain(..=at);
        }
        let limit = asked.number("limit").unwrap_or(10) as usize;
        let has_more = data.len() > limit;
        data.truncate(limit);
        let data: Vec<_> = data.into_iter().map(|one| self.shown(one.clone(), asked)).collect();
        json!({"object": "list", "has_more": has_more, "data": data})
    }

    /// Replaces nested objects with their ids, unless the request asks for them in full (`expand`).
    fn shown(&self, mut object: Value, asked: &StripeRequest) -> Value {
        let full = asked.field("expand[]").trim_start_matches("data.");
        if object["latest_charge"].is_object() && full != "latest_charge" {
            object["latest_charge"] = object["latest_charge"]["id"].clone();
        }
        let (part, all) = match full {
            "payment_intent" => (full, &self.intents),
            "customer" => (full, &self.customers),
            _ => return object,
        };
        if let Some(found) = all.iter().find(|one| one["id"] == object[part]) {
            object[part] = found.clone();
        }
        object
    }

    /// Searches for customers. The only supported query is `metadata['account_id']:'acc_..'`.
    fn search(&self, query: &str) -> Value {
        let account = query.trim_end_matches('\'').rsplit('\'').next().unwrap();
        let known = self.customers.iter().take(self.searchable);
        let found = known.filter(|customer| customer["metadata"]["account_id"] == account);
        json!({"object": "search_result", "has_more": false, "data": found.collect::<Vec<_>>()})
    }

    fn delete_customer(&mut self, id: &str) -> StripeResult {
        let at = self.customers.iter().position(|customer| customer["id"] == id);
        self.customers.remove(at.ok_or_else(missing)?);
        self.searchable = self.searchable.min(self.customers.len());
        for card in self.cards.iter_mut().filter(|card| card.owner.as_deref() == Some(id)) {
            card.owner = None;
        }
        Ok(json!({"id": id, "object": "customer", "deleted": true}))
    }

    fn detach(&mut self, id: &str) -> StripeResult {
        let card = self.cards.iter_mut().find(|card| card.id == id).ok_or_else(missing)?;
        let message = "The payment method you provided is not attached to a customer";
        card.owner.take().ok_or_else(|| refused("", "", message))?;
        Ok(json!({"id": id, "object": "payment_method", "customer": null}))
    }

    fn pay(&mut self, asked: &StripeRequest) -> StripeResult {
        let (amount, customer) = (asked.number("amount")?, asked.field("customer"));
        if self.refuses {
            return Err(refused(
                "parameter_unknown",
                "capture_method",
                "Received unknown parameter",
            ));
        }
        if amount < SMALLEST {
            return Err(refused("amount_too_small", "amount", "Amount must be at least €0.50 eur"));
        }
        if !self.customers.iter().any(|known| known["id"] == customer) {
            return Err(refused("resource_missing", "customer", "No such customer"));
        }
        if let id @ "pm_card_bypassPending" = asked.field("payment_method") {
            self.cards
                .insert(0, Card { id: id.to_owned(), bank: Bank::Pays, owner: None, used: false });
        }
        let unknown = || refused("resource_missing", "payment_method", "No such PaymentMethod");
        let card = self.card(asked.field("payment_method")).ok_or_else(unknown)?;
        match &card.owner {
            Some(owner) if owner != customer => {
                let message = "The customer does not have a payment method with this ID";
                return Err(refused("resource_missing", "payment_method", message));
            }
            None if card.used => {
                let message = "The provided PaymentMethod was previously used with a PaymentIntent \
                    without Customer attachment. It may not be used again.";
                return Err(refused("", "", message));
            }
            Some(_) | None => {}
        }
        let bank = card.bank;
        let id = self.name("pi");
        let secret = format!("{id}_secret_{}", self.made);
        self.intents.push(json!({"id": id, "object": "payment_intent", "created": self.now_s(),
            "amount": amount, "amount_capturable": 0, "amount_received": 0,
            "currency": asked.field("currency"), "customer": customer,
            "payment_method": asked.field("payment_method"), "client_secret": secret,
            "setup_future_usage": asked.field("setup_future_usage"), "latest_charge": null,
            "metadata": asked.metadata(), "status": "processing"}));
        let number = self.intents.len() - 1;
        match bank {
            Bank::Pays => self.set_aside(&json!(id)),
            Bank::Asks => self.intents[number]["status"] = json!("requires_action"),
            Bank::Declines(word) => {
                let declined = json!({"type": "card_error", "code": "card_declined",
                    "decline_code": word, "message": "Your card was declined."});
                self.intents[number]["status"] = json!("requires_payment_method");
                self.intents[number]["last_payment_error"] = declined.clone();
                return Err(error(402, declined));
            }
        }
        Ok(self.intents[number].clone())
    }

    /// Authorizes a payment intent, as the bank would. If the request asked for that, the card then
    /// belongs to the customer.
    pub(super) fn set_aside(&mut self, id: &Value) {
        let charge = self.name("ch");
        let intent = self.intents.iter_mut().find(|intent| intent["id"] == *id).unwrap();
        intent["status"] = json!("requires_capture");
        intent["amount_capturable"] = intent["amount"].clone();
        intent["latest_charge"] = json!({"id": charge, "object": "charge", "disputed": false,
            "amount": intent["amount"], "amount_captured": 0, "amount_refunded": 0});
        let card = self.cards.iter_mut().find(|card| intent["payment_method"] == card.id.as_str());
        let Some(card) = card else {
            if intent["capture_method"] == "automatic" {
                intent["status"] = json!("succeeded");
                intent["amount_received"] = intent["amount"].clone();
                intent["latest_charge"]["amount_captured"] = intent["amount"].clone();
            }
            return;
        };
        card.used = true;
        if intent["setup_future_usage"] != "" {
            card.owner = intent["customer"].as_str().map(str::to_owned);
        }
    }

    /// Changes the last payment intent as if Stripe had failed before it asked the bank.
    pub(super) fn break_off(&mut self) {
        let intent = self.intents.last_mut().unwrap();
        intent["status"] = json!("requires_confirmation");
        intent["amount_capturable"] = json!(0);
        intent["latest_charge"] = json!(null);
    }

    fn capture(&mut self, id: &str, asked: &StripeRequest) -> StripeResult {
        let (number, amount) = (self.intent(id)?, asked.number("amount_to_capture")?);
        let intent = &mut self.intents[number];
        if intent["status"] != "requires_capture" {
            return Err(refused("payment_intent_unexpected_state", "", "It could not be captured"));
        }
        if amount > intent["amount_capturable"].as_i64().unwrap() {
            return Err(refused("amount_too_large", "amount_to_capture", "Amount is too large"));
        }
        intent["status"] = json!("succeeded");
        intent["amount_capturable"] = json!(0);
        intent["amount_received"] = json!(amount);
        intent["latest_charge"]["amount_captured"] = json!(amount);
        for (name, value) in asked.metadata() {
            intent["metadata"][name] = json!(value);
        }
        Ok(intent.clone())
    }

    fn cancel(&mut self, id: &str) -> StripeResult {
        let number = self.intent(id)?;
        let intent = &mut self.intents[number];
        if intent["status"] == "succeeded" || intent["status"] == "canceled" {
            return Err(refused("payment_intent_unexpected_state", "", "You cannot cancel this"));
        }
        intent["status"] = json!("canceled");
        intent["amount_capturable"] = json!(0);
        Ok(intent.clone())
    }

    fn refund(&mut self, asked: &StripeRequest) -> StripeResult {
        let (number, amount) =
            (self.intent(asked.field("payment_intent"))?, asked.number("amount")?);
        let charge = &mut self.intents[number]["latest_charge"];
        let before = charge["amount_refunded"].as_i64().unwrap_or(0);
        if charge["disputed"] == true {
            return Err(refused("charge_disputed", "", "The charge has been charged back"));
        }
        if before + amount > charge["amount_captured"].as_i64().unwrap_or(0) {
            return Err(refused("", "amount", "Refund amount is greater than unrefunded amount"));
        }
        charge["amount_refunded"] = json!(before + amount);
        let refund = json!({"id": self.name("re"), "object": "refund", "amount": amount,
            "created": self.now_s(), "payment_intent": asked.field("payment_intent"),
            "metadata": asked.metadata(), "status": "succeeded"});
        self.refunds.push(refund.clone());
        Ok(refund)
    }
}

pub(super) fn error(status: u16, error: Value) -> StripeResponse {
    StripeResponse { status, body: json!({"error": error}), headers: Vec::new() }
}

pub(super) fn refused(code: &str, param: &str, message: &str) -> StripeResponse {
    let mut refusal = json!({"type": "invalid_request_error", "message": message});
    for (name, value) in [("code", code), ("param", param)] {
        if !value.is_empty() {
            refusal[name] = json!(value);
        }
    }
    error(400, refusal)
}

fn missing() -> StripeResponse {
    StripeResponse { status: 404, ..refused("resource_missing", "id", "No such thing") }
}
