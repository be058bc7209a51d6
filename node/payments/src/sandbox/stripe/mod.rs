//! An imitation of Stripe's API, without network and disk. It behaves as Stripe's documentation
//! says, including the warnings: it repeats stored errors, its search can find new objects late,
//! and a card without a customer can be used only once.

mod payments;
mod platform;
mod refunds;

pub use platform::Platform;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Names of the lists of objects, as in Stripe's paths.
pub const INTENTS: &str = "payment_intents";
pub const REFUNDS: &str = "refunds";
pub const DISPUTES: &str = "disputes";
pub const CUSTOMERS: &str = "customers";
pub const CARDS: &str = "payment_methods";
pub const ACCOUNTS: &str = "accounts";
pub const TRANSFERS: &str = "transfers";

/// The objects of one Stripe account.
#[derive(Debug, Default)]
pub struct StripeImitation {
    /// Present time, which the caller sets.
    pub now_ms: i64,
    /// Objects by the name of their list, oldest first.
    pub lists: BTreeMap<String, Vec<Value>>,
    /// First request with each idempotency key, and its answer.
    pub kept: BTreeMap<String, (StripeRequest, StripeResponse)>,
    pub platform: Platform,
    /// Number in the newest id.
    pub(super) made: u64,
    /// Changes since the caller has last taken them.
    pub changes: StripeChanges,
}

/// Changes that restore the state after a restart.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct StripeChanges {
    /// Changed objects, each with the name of its list.
    pub objects: Vec<(String, Value)>,
    pub kept: Option<(String, StripeRequest, StripeResponse)>,
    pub made: u64,
}

/// A request to Stripe's API.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StripeRequest {
    pub method: String,
    pub path: String,
    /// Parameters from the URL or the form.
    pub fields: BTreeMap<String, String>,
}

/// An answer of Stripe's API.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StripeResponse {
    pub status: u16,
    pub body: Value,
    /// Name of a header whose value is `true`.
    #[serde(skip)]
    pub flag: Option<&'static str>,
}

/// Error for a request that changes something. Apart from `Busy`, its key then repeats the error.
#[derive(Clone, Copy, Debug)]
pub enum StripeFault {
    /// Too many requests. The change is not made.
    Busy,
    /// The change is not made.
    Failed,
    /// The change is made.
    Done,
    /// A payment is created, but does not reach the bank.
    BrokenOff,
}

type StripeResult = Result<Value, StripeResponse>;

impl StripeRequest {
    /// Reads a request. `form` is the body of a POST, and else the query.
    pub fn new(method: &str, path: &str, form: &str) -> Self {
        let url = reqwest::Url::parse(&format!("http://form/?{form}"));
        let fields = url.map(|it| it.query_pairs().into_owned().collect()).unwrap_or_default();
        Self { method: method.to_owned(), path: path.to_owned(), fields }
    }

    fn field(&self, name: &str) -> &str {
        self.fields.get(name).map_or("", String::as_str)
    }

    fn number(&self, name: &str) -> Result<i64, StripeResponse> {
        let wrong =
            |_| StripeResponse::refused("parameter_invalid_integer", name, "Invalid integer");
        self.field(name).parse().map_err(wrong)
    }

    fn metadata(&self) -> BTreeMap<&str, &str> {
        let pairs = self.fields.iter().filter_map(|(name, value)| {
            Some((name.strip_prefix("metadata[")?.strip_suffix(']')?, value.as_str()))
        });
        pairs.collect()
    }
}

impl StripeResponse {
    fn error(status: u16, error: &Value) -> Self {
        Self { status, body: json!({"error": error}), flag: None }
    }

    /// Stripe's answer to an invalid request. Empty texts are left out.
    pub fn refused(code: &str, param: &str, message: &str) -> Self {
        let mut refusal = json!({"type": "invalid_request_error", "message": message});
        for (name, value) in [("code", code), ("param", param)] {
            if !value.is_empty() {
                refusal[name] = json!(value);
            }
        }
        Self::error(400, &refusal)
    }

    /// Stripe's answer to an error of its own.
    pub fn failed() -> Self {
        Self::error(500, &json!({"type": "api_error", "message": "An unknown error occurred"}))
    }
}

impl axum::response::IntoResponse for StripeResponse {
    fn into_response(self) -> axum::response::Response {
        let status = axum::http::StatusCode::from_u16(self.status).unwrap_or_default();
        (status, self.flag.map(|name| [(name, "true")]), axum::Json(self.body)).into_response()
    }
}

fn number(object: &Value, name: &str) -> i64 {
    object[name].as_i64().unwrap_or(0)
}

impl StripeImitation {
    /// Answers a request. If its idempotency key was used before, repeats the stored answer.
    /// `fault` is asked only for a change that is new.
    pub fn answer(
        &mut self,
        asked: StripeRequest,
        key: Option<&str>,
        fault: impl FnOnce() -> Option<StripeFault>,
    ) -> StripeResponse {
        let Some(key) = key.filter(|_| asked.method == "POST") else {
            return self.carry_out(&asked);
        };
        if let Some((first, kept)) = self.kept.get(key) {
            return if *first == asked {
                StripeResponse { flag: Some("idempotent-replayed"), ..kept.clone() }
            } else {
                StripeResponse::error(400, &json!({"type": "idempotency_error"}))
            };
        }
        let reply = match fault() {
            None => self.carry_out(&asked),
            Some(StripeFault::Busy) => {
                let busy = StripeResponse::error(429, &json!({"type": "invalid_request_error"}));
                return StripeResponse { flag: Some("stripe-should-retry"), ..busy };
            }
            Some(StripeFault::Failed) => StripeResponse::failed(),
            Some(fault @ (StripeFault::Done | StripeFault::BrokenOff)) => {
                let made = self.carry_out(&asked);
                if matches!(fault, StripeFault::BrokenOff) {
                    self.break_off(made.body);
                }
                StripeResponse::failed()
            }
        };
        // Invalid requests are not stored, but a transfer is refused only after it has begun.
        if ![400, 404].contains(&reply.status)
            || ["/v1/transfers", "/v1/accounts"].contains(&&*asked.path)
        {
            self.changes.kept = Some((key.to_owned(), asked.clone(), reply.clone()));
            self.kept.insert(key.to_owned(), (asked, reply.clone()));
        }
        reply
    }

    fn carry_out(&mut self, asked: &StripeRequest) -> StripeResponse {
        let path = Vec::from_iter(asked.path.strip_prefix("/v1/").unwrap_or_default().split('/'));
        let done = match (asked.method.as_str(), &path[..]) {
            ("GET", [list @ (INTENTS | REFUNDS | DISPUTES | TRANSFERS)]) => {
                Ok(self.page(list, asked))
            }
            ("GET", [list @ (INTENTS | CARDS | ACCOUNTS), id]) => self.get(list, id),
            ("POST", [INTENTS]) => self.pay(asked),
            ("POST", [INTENTS, id, "capture"]) => self.capture(id, asked),
            ("POST", [INTENTS, id, "cancel"]) => self.cancel(id),
            ("POST", [REFUNDS]) => self.refund(asked),
            (method, path) => self.of_platform(method, path, asked),
        };
        match done {
            Ok(object) => {
                StripeResponse { status: 200, body: self.shown(object, asked), flag: None }
            }
            Err(reply) => reply,
        }
    }

    /// Objects of a list, oldest first.
    pub fn all(&self, list: &str) -> &[Value] {
        self.lists.get(list).map_or(&[], Vec::as_slice)
    }

    /// Finds an object.
    ///
    /// # Errors
    /// Stripe's answer if there is none.
    pub fn get(&self, list: &str, id: &str) -> Result<Value, StripeResponse> {
        let missing = || StripeResponse::refused("resource_missing", "id", "No such object");
        let found = self.all(list).iter().rfind(|it| it["id"] == id).cloned();
        found.ok_or_else(|| StripeResponse { status: 404, ..missing() })
    }

    /// Adds an object with a new id that begins with `kind`.
    fn add(&mut self, list: &str, kind: &str, mut object: Value) -> Value {
        self.made += 1;
        (object["id"], object["created"]) =
            (json!(format!("{kind}_{}", self.made)), json!(self.now_ms / 1_000));
        self.changes.objects.push((list.to_owned(), object.clone()));
        self.lists.entry(list.to_owned()).or_default().push(object.clone());
        object
    }

    /// Stores an object in place of the one with its id, or removes it if it is `deleted`.
    pub fn put(&mut self, list: &str, object: Value) -> Value {
        let all = self.lists.entry(list.to_owned()).or_default();
        match all.iter().rposition(|it| it["id"] == object["id"]) {
            Some(place) if object["deleted"] == true => drop(all.remove(place)),
            Some(place) => all[place] = object.clone(),
            None => all.push(object.clone()),
        }
        self.changes.objects.push((list.to_owned(), object.clone()));
        object
    }

    /// Takes the changes since the last call. `None` if there are none.
    pub fn take_changes(&mut self) -> Option<StripeChanges> {
        let changes = StripeChanges { made: self.made, ..std::mem::take(&mut self.changes) };
        (!changes.objects.is_empty() || changes.kept.is_some()).then_some(changes)
    }

    pub(super) fn restore(&mut self, StripeChanges { objects, kept, made }: StripeChanges) {
        objects.into_iter().for_each(|(list, object)| drop(self.put(&list, object)));
        self.kept.extend(kept.map(|(key, asked, reply)| (key, (asked, reply))));
        (self.made, self.changes) = (made, StripeChanges::default());
    }

    /// Lists objects, newest first.
    fn page(&self, list: &str, asked: &StripeRequest) -> Value {
        let period = asked.number("created[gte]").unwrap_or(0)
            ..=asked.number("created[lte]").unwrap_or(i64::MAX);
        let is_wanted = |one: &&Value| {
            let filters = ["payment_intent", "customer", "destination", "transfer_group"];
            filters.iter().all(|name| asked.fields.get(*name).is_none_or(|it| one[name] == **it))
                && period.contains(&number(one, "created"))
        };
        let all = self.all(list);
        let end = asked
            .fields
            .get("starting_after")
            .and_then(|id| all.iter().rposition(|it| it["id"] == **id));
        let mut found = all[..end.unwrap_or(all.len())].iter().rev().filter(is_wanted);
        let limit = asked.number("limit").ok().and_then(|it| it.try_into().ok()).unwrap_or(10);
        let data =
            Vec::from_iter(found.by_ref().take(limit).map(|it| self.shown(it.clone(), asked)));
        json!({"object": "list", "has_more": found.next().is_some(), "data": data})
    }

    /// Replaces nested objects with their ids, unless the request asks for them in full (`expand`).
    fn shown(&self, mut object: Value, asked: &StripeRequest) -> Value {
        let full = asked.field("expand[]").trim_start_matches("data.");
        if object["latest_charge"].is_object() && full != "latest_charge" {
            object["latest_charge"] = object["latest_charge"]["id"].take();
        }
        if let Some(Ok(found)) = object[full].as_str().map(|id| self.get(&format!("{full}s"), id)) {
            object[full] = found;
        }
        object
    }
}

/// Names the webhook for an object that has just changed. `None` if fd needs none.
pub(super) fn event_of(list: &str, object: &Value) -> Option<&'static str> {
    Some(match (list, object["status"].as_str()?) {
        (INTENTS, "requires_capture") => "payment_intent.amount_capturable_updated",
        (INTENTS, "requires_action") => "payment_intent.requires_action",
        (INTENTS, "requires_payment_method") => "payment_intent.payment_failed",
        (INTENTS, "canceled") => "payment_intent.canceled",
        (INTENTS, "succeeded") => {
            let charge = &object["latest_charge"];
            let is_new = number(charge, "amount_refunded") == 0 && charge["disputed"] != true;
            return is_new.then_some("payment_intent.succeeded");
        }
        (REFUNDS, "failed") => "refund.failed",
        (REFUNDS, _) => "refund.created",
        (DISPUTES, "needs_response") => "charge.dispute.funds_withdrawn",
        (DISPUTES, "won") => "charge.dispute.funds_reinstated",
        (DISPUTES, "lost") => "charge.dispute.closed",
        _ => return None,
    })
}
