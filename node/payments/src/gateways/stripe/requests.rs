//! Sends requests to Stripe's API, with a fixed version, a rate limit and an idempotency key for
//! each change.
//!
//! Stripe stores the first answer to an idempotency key for a day and repeats it, even if it is an
//! error. After a stored error, the next attempt must therefore use another key: the first key with
//! a number at its end. The caller must first find out whether the earlier attempt succeeded. The
//! numbers are only in memory. After a restart a node begins with the first key, receives the
//! stored errors again and continues from there.
//!
//! After all other errors, the next attempt uses the same key. The first request may still be
//! running, and with another key Stripe would carry it out twice.

use super::super::rate_limit::RateLimiter;
use super::super::{CALL_WITHIN, GatewayResponse, NoAnswer, fetch, http_client};
use parking_lot::Mutex;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use quick_cache::sync::Cache;
use reqwest::{Method, RequestBuilder};
use serde_json::Value;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// Version of Stripe's API that this client is written for, independent of the Stripe account's
/// setting. The oldest version with events for prevented disputes.
const VERSION: &str = "2025-08-27.basil";
/// Version for local methods, of which the older one lacks some, and for reading payment intents.
/// Cards keep the older one, because an older node may repeat their request.
const METHODS_VERSION: &str = "2026-12-16.endive";
/// Parameter that only that version has.
pub(super) const METHOD_TYPE: &str = "allowed_payment_method_types[0]";
/// Most open requests at the standard rate. Stripe publishes no figure; users report about 50.
const OPEN_REQUESTS: u32 = 40;
/// Time after the last change from which the account counts as quiet.
const QUIET_AFTER: Duration = Duration::from_secs(30 * 60);
/// Maximum length of Stripe's explanation.
const REASON_LETTERS: usize = 1_000;
/// Stripe's standard limit for all requests of a live account, per second.
const ACCOUNT_PER_S: u32 = 100;
/// Stripe's standard limit for the requests to one endpoint, per second.
const ENDPOINT_PER_S: u32 = 25;
/// Searches per second. Stripe allows 20, and other nodes search now and then.
const SEARCH_PER_S: u32 = 18;
/// Stripe's error type for an idempotency key that was already used with a different request.
pub(super) const OTHER_REQUEST: &str = "idempotency_error";
/// Maximum number of requests for which the number of the next attempt is stored.
const USED_UP: usize = 10_000;

/// Client for Stripe's API with the secret key of an account.
pub(super) struct Api {
    pub(super) http: reqwest::Client,
    pub(super) url: String,
    pub(super) key: String,
    /// Limit of all requests together.
    pace: RateLimiter,
    endpoint_per_s: u32,
    open: Semaphore,
    /// Time of the last request that changes something, or else of the start.
    changed_at: Mutex<Instant>,
    /// Limits of the endpoints, by the names from [`endpoint`].
    endpoints: Mutex<BTreeMap<String, Arc<RateLimiter>>>,
    /// Number of the next attempt for each request, by its idempotency key. Missing if no attempt
    /// has failed.
    tries: Cache<Box<str>, u32>,
}

/// Stripe's answer to a request that changes something.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum StripeReply {
    /// Stripe has made the change. Contains the changed object.
    Yes(Value),
    /// A bank has declined the payment. Contains the reason.
    Declined(String),
    /// Stripe rejected the request without asking a bank.
    Refused(Refusal),
}

/// Stripe's reason for rejecting a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Refusal {
    pub(super) status: u16,
    /// Stripe's error code.
    pub(super) code: String,
    /// Name of the invalid parameter. Empty if there is none.
    param: String,
    /// Message for developers. It may quote the request, so it must not be logged.
    message: String,
}

impl StripeReply {
    pub(super) fn object(self) -> Result<Value, NoAnswer> {
        match self {
            Self::Yes(made) => Ok(made),
            Self::Declined(code) => Err(NoAnswer::refused(402, &code)),
            Self::Refused(refusal) => Err(refusal.into()),
        }
    }
}

impl Refusal {
    fn read(status: u16, body: Option<&Value>) -> Self {
        let said = |name: &str| {
            let said = body.and_then(|body| body["error"][name].as_str());
            said.unwrap_or_default().to_owned()
        };
        let code = [said("code"), said("type")].into_iter().find(|word| !word.is_empty());
        let code = code.unwrap_or_else(|| "unknown".to_owned());
        Self { status, code, param: said("param"), message: said("message") }
    }

    pub(super) fn is_about_the_payer(&self) -> bool {
        self.param.contains("billing_details") || self.param.ends_with("[code]")
    }

    /// Stripe's message for operators. One about a payer's details may quote them, and is left out.
    pub(super) fn explanation(&self) -> String {
        if self.is_about_the_payer() {
            format!("check {}", self.param)
        } else {
            quoted(&self.message)
        }
    }

    /// Whether Stripe rejected the request because of this parameter.
    pub(super) fn is_about(&self, param: &str) -> bool {
        self.param == param
    }

    /// Whether Stripe rejected the request because the card is unknown or cannot be used. If a card
    /// may not be used again, Stripe names no parameter, so the message is checked.
    pub(super) fn is_about_the_card(&self) -> bool {
        let is_used_up = self.param.is_empty() && self.message.contains("may not be used again");
        self.is_about("payment_method") || is_used_up
    }
}

impl From<Refusal> for NoAnswer {
    fn from(refusal: Refusal) -> Self {
        match refusal.code == OTHER_REQUEST {
            // The next attempt has a new key.
            true => Self::Undecided,
            false => Self::Refused {
                status: refusal.status,
                text: refusal.explanation(),
                code: refusal.code,
            },
        }
    }
}

impl Api {
    /// Creates a client. Limits that are `None` are Stripe's standard ones.
    pub(super) fn new(
        url: &str,
        key: String,
        per_s: Option<u32>,
        endpoint_per_s: Option<u32>,
    ) -> anyhow::Result<Self> {
        Ok(Self {
            http: http_client(CALL_WITHIN)?,
            url: url.trim_end_matches('/').to_owned(),
            key,
            pace: RateLimiter::new(per_s.unwrap_or(ACCOUNT_PER_S)),
            endpoint_per_s: endpoint_per_s.unwrap_or(ENDPOINT_PER_S),
            endpoints: Mutex::default(),
            open: Semaphore::new(
                (per_s.unwrap_or(0).max(ACCOUNT_PER_S) * OPEN_REQUESTS / ACCOUNT_PER_S) as usize,
            ),
            changed_at: Mutex::new(Instant::now()),
            tries: Cache::new(USED_UP),
        })
    }

    /// Reads an object. `None` if it does not exist.
    pub(super) async fn get(&self, path: &str) -> Result<Option<Value>, NoAnswer> {
        let GatewayResponse { status, body, .. } = self.send(Method::GET, path, &[], fetch).await?;
        match status {
            200 => Ok(Some(body.ok_or(NoAnswer::Unreadable)?)),
            404 => Ok(None),
            _ => Err(no_answer(status, body.as_ref())),
        }
    }

    /// Deletes an object. Succeeds if it does not exist.
    pub(super) async fn delete(&self, path: &str) -> Result<(), NoAnswer> {
        let GatewayResponse { status, body, .. } =
            self.send(Method::DELETE, path, &[], fetch).await?;
        match status {
            200 | 404 => Ok(()),
            _ => Err(no_answer(status, body.as_ref())),
        }
    }

    /// Sends a request that creates or changes something. Stripe makes the change once for each
    /// idempotency key `work`, however often it is repeated.
    ///
    /// # Errors
    /// If it is unknown whether the change was made. Read the present state before the next
    /// attempt.
    pub(super) async fn change(
        &self,
        path: &str,
        work: &str,
        form: &[(&str, &str)],
    ) -> Result<StripeReply, NoAnswer> {
        let number = self.tries.get(work).unwrap_or(1);
        let key = if number == 1 { work.to_owned() } else { format!("{work}-{number}") };
        let said = self.post(path, &key, form).await?;
        if is_used_up(&said) {
            self.go_on_from(work, number);
        }
        reply(said)
    }

    /// Sends a change like [`Self::change`], but always with exactly this idempotency key.
    pub(super) async fn change_with_key(
        &self,
        path: &str,
        key: &str,
        form: &[(&str, &str)],
    ) -> Result<StripeReply, NoAnswer> {
        reply(self.post(path, key, form).await?)
    }

    async fn post(
        &self,
        path: &str,
        key: &str,
        form: &[(&str, &str)],
    ) -> Result<GatewayResponse, NoAnswer> {
        *self.changed_at.lock() = Instant::now();
        self.send(Method::POST, path, form, |request| {
            let request = request.header("content-type", "application/x-www-form-urlencoded");
            fetch(request.header("idempotency-key", key).body(form_text(form)))
        })
        .await
    }

    /// Sends a change that is never repeated, and returns the object.
    pub(super) async fn once(&self, path: &str, form: &[(&str, &str)]) -> Result<Value, NoAnswer> {
        let key = format!("once-{:x}", RandomState::new().hash_one(path));
        self.change_with_key(path, &key, form).await?.object()
    }

    pub(super) fn is_quiet(&self) -> bool {
        self.changed_at.lock().elapsed() > QUIET_AFTER
    }

    /// Whether an earlier attempt ended with an error. The caller must then find out whether it
    /// succeeded all the same.
    pub(super) fn was_tried(&self, work: &str) -> bool {
        self.tries.get(work).is_some()
    }

    /// Makes the next attempt use a new idempotency key, because the answer that Stripe stored for
    /// the present one is no longer useful.
    pub(super) fn next_try(&self, work: &str) {
        self.go_on_from(work, self.tries.get(work).unwrap_or(1));
    }

    /// Makes the next attempt use a new idempotency key, unless another caller has already done so
    /// after the same error. If the leader and an operator send the same request at once, both must
    /// continue with the same key. With two keys Stripe would carry it out twice.
    fn go_on_from(&self, work: &str, number: u32) {
        if self.tries.get(work).unwrap_or(1) == number {
            self.tries.insert(work.into(), number.saturating_add(1));
        }
    }

    /// Waits until the rate limits allow a request, and lets `finish` send it.
    pub(super) async fn send<F: Future>(
        &self,
        method: Method,
        path: &str,
        form: &[(&str, &str)],
        finish: impl FnOnce(RequestBuilder) -> F,
    ) -> F::Output {
        let name = endpoint(&method, path);
        let most = if name.ends_with("/search") { SEARCH_PER_S } else { u32::MAX };
        let new = || Arc::new(RateLimiter::new(self.endpoint_per_s.min(most)));
        let own = Arc::clone(self.endpoints.lock().entry(name).or_insert_with(new));
        let mut _open = None;
        own.turn(self.pace.turn(async { _open = self.open.acquire().await.ok() })).await;
        let is_new = form.iter().any(|(name, _)| *name == METHOD_TYPE)
            || (method == Method::GET && path.starts_with("/v1/payment_intents"));
        let version = if is_new { METHODS_VERSION } else { VERSION };
        let request = self.http.request(method, format!("{}{path}", self.url));
        finish(request.bearer_auth(&self.key).header("stripe-version", version)).await
    }
}

/// Name of the endpoint of a request. Stripe counts requests together that differ only in the id of
/// the object or in the query.
fn endpoint(method: &Method, path: &str) -> String {
    let mut parts: Vec<_> = path.split('?').next().unwrap_or(path).split('/').collect();
    if let Some(id) = parts.get_mut(3).filter(|part| **part != "search") {
        *id = "ID";
    }
    format!("{method} {}", parts.join("/"))
}

/// Whether an idempotency key can no longer be used, because Stripe would only repeat the stored
/// error.
fn is_used_up(said: &GatewayResponse) -> bool {
    let header = |name: &str| said.headers.get(name).and_then(|word| word.to_str().ok());
    let error = said.body.as_ref().and_then(|body| body["error"]["type"].as_str());
    let is_kept = header("idempotent-replayed") == Some("true");
    match said.status {
        // Success, a decline by a bank, or an invalid API key.
        200..=299 | 401..=403 => false,
        // Another request with the same key is still running.
        409 => is_kept,
        429 | 500.. => is_kept || header("stripe-should-retry") == Some("false"),
        _ => is_kept || error == Some(OTHER_REQUEST),
    }
}

fn reply(GatewayResponse { status, body, .. }: GatewayResponse) -> Result<StripeReply, NoAnswer> {
    match status {
        200..=299 => Ok(StripeReply::Yes(body.ok_or(NoAnswer::Unreadable)?)),
        // Stripe uses this status only for card errors.
        402 => Ok(StripeReply::Declined(decline(body.as_ref()))),
        400 | 404 => Ok(StripeReply::Refused(Refusal::read(status, body.as_ref()))),
        _ => Err(no_answer(status, body.as_ref())),
    }
}

fn no_answer(status: u16, body: Option<&Value>) -> NoAnswer {
    match status {
        401 | 403 => NoAnswer::KeyRefused(status, Refusal::read(status, body).explanation()),
        400..=408 => Refusal::read(status, body).into(),
        _ => NoAnswer::Status(status),
    }
}

/// Reason code of the bank that declined. Stripe's message is not used, because it may quote the
/// request.
fn decline(body: Option<&Value>) -> String {
    let error = body.map_or(&Value::Null, |body| &body["error"]);
    let word = ["decline_code", "code"].into_iter().find_map(|name| error[name].as_str());
    word.unwrap_or("declined").to_owned()
}

/// Returns a message of Stripe without the parts of secrets that it may contain.
pub(super) fn quoted(message: &str) -> String {
    let is_secret = |word: &str| ["sk_", "rk_", "_secret_"].iter().any(|it| word.contains(it));
    let words = message.split_whitespace().map(|it| if is_secret(it) { "…" } else { it });
    Vec::from_iter(words).join(" ").chars().take(REASON_LETTERS).collect()
}

/// Encodes names and values as `application/x-www-form-urlencoded`.
fn form_text(pairs: &[(&str, &str)]) -> String {
    let pairs = pairs.iter().map(|(name, value)| format!("{}={}", escaped(name), escaped(value)));
    pairs.collect::<Vec<_>>().join("&")
}

/// Percent-encodes a text for a URL or a form.
pub(super) fn escaped(text: &str) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');
    utf8_percent_encode(text, ESCAPED).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::http::{HeaderName, HeaderValue};
    use serde_json::json;

    #[test]
    fn idempotency_key_is_replaced_only_after_an_error_that_stripe_would_repeat_for_it() {
        let used_up = |status, headers: &[(&'static str, &'static str)], kind: &str| {
            let pairs = headers.iter().map(|&(name, value)| {
                (HeaderName::from_static(name), HeaderValue::from_static(value))
            });
            let body = Some(json!({"error": {"type": kind}}));
            is_used_up(&GatewayResponse { status, headers: pairs.collect(), body })
        };
        let (again, no) = ([("idempotent-replayed", "true")], [("stripe-should-retry", "false")]);
        assert!(!used_up(200, &again, ""));
        assert!(!used_up(402, &again, "card_error"), "a bank's no is an answer");
        for broken in [500, 502, 503, 504] {
            assert!(!used_up(broken, &[], "api_error"), "{broken}: it may still be under way");
            assert!(used_up(broken, &again, "api_error"), "{broken}");
            assert!(used_up(broken, &no, "api_error"), "{broken}");
        }
        assert!(!used_up(429, &[], "invalid_request_error"));
        assert!(!used_up(409, &[], "idempotency_error"), "somebody else is asking");
        assert!(!used_up(409, &no, "idempotency_error"), "somebody else is asking");
        for refused in [400, 404] {
            let kind = "invalid_request_error";
            assert!(!used_up(refused, &no, kind), "{refused}: nothing was begun");
            assert!(used_up(refused, &again, kind), "{refused}");
        }
        assert!(used_up(400, &[], OTHER_REQUEST), "it belongs to another request");
    }

    #[test]
    fn callers_after_the_same_stripe_error_use_the_same_new_idempotency_key() {
        let api = Api::new("http://127.0.0.1:1", String::new(), None, None).unwrap();
        assert!(!api.was_tried("refund"));
        for _ in 0..2 {
            api.go_on_from("refund", 1);
            assert_eq!(api.tries.get("refund"), Some(2));
        }
        api.next_try("refund");
        assert_eq!(api.tries.get("refund"), Some(3));
    }

    #[test]
    fn stripe_errors_are_attributed_to_the_card_or_to_the_request() {
        let read = |error: Value| Refusal::read(400, Some(&json!({"error": error})));
        let unknown = read(json!({"type": "invalid_request_error", "code": "resource_missing",
            "param": "payment_method", "message": "No such PaymentMethod: 'pm_1'"}));
        assert!(unknown.is_about_the_card());
        let used = read(json!({"type": "invalid_request_error",
            "message": "The provided PaymentMethod was previously used with a PaymentIntent \
            without Customer attachment. It may not be used again."}));
        assert!(used.is_about_the_card());
        let account = read(json!({"type": "invalid_request_error",
            "message": "No valid payment method types for this Payment Intent. Please ensure that \
            you have activated payment methods compatible with your chosen currency"}));
        assert!(!account.is_about_the_card(), "no customer can mend that");
        let ours = read(json!({"type": "invalid_request_error", "code": "parameter_unknown",
            "param": "payment_method_type", "message": "Received unknown parameter"}));
        assert!(!ours.is_about_the_card());
        let (code, text) = ("parameter_unknown".into(), "Received unknown parameter".into());
        let expected = NoAnswer::Refused { status: 400, code, text };
        assert_eq!(NoAnswer::from(ours), expected);
        assert_eq!(Refusal::read(404, None).code, "unknown");
    }

    #[test]
    fn endpoints_differ_by_method_and_operation_but_not_by_id() {
        for (method, path, name) in [
            (Method::POST, "/v1/payment_intents", "POST /v1/payment_intents"),
            (Method::GET, "/v1/payment_intents?limit=1", "GET /v1/payment_intents"),
            (Method::GET, "/v1/payment_intents/pi_1?a=b/c", "GET /v1/payment_intents/ID"),
            (Method::POST, "/v1/payment_intents/pi_2/cancel", "POST /v1/payment_intents/ID/cancel"),
            (Method::GET, "/v1/customers/search?query=a", "GET /v1/customers/search"),
        ] {
            assert_eq!(endpoint(&method, path), name);
        }
    }

    #[tokio::test]
    async fn account_is_quiet_until_the_next_change() {
        let api = Api::new("http://127.0.0.1:1", String::new(), None, None).unwrap();
        assert!(!api.is_quiet());
        *api.changed_at.lock() -= QUIET_AFTER;
        api.get("/v1/balance").await.unwrap_err();
        assert!(api.is_quiet());
        api.once("/v1/refunds", &[]).await.unwrap_err();
        assert!(!api.is_quiet());
    }

    #[tokio::test]
    async fn at_most_forty_requests_are_open() {
        let api = Api::new("http://127.0.0.1:1", String::new(), None, Some(100)).unwrap();
        let (sent, mut count) = tokio::sync::watch::channel(0);
        let hang = |_| {
            sent.send_modify(|it| *it += 1);
            std::future::pending::<()>()
        };
        let rush = (0..60).map(|_| api.send(Method::GET, "/v1/balance", &[], hang));
        let mut rush = Box::pin(futures_util::future::join_all(rush));
        tokio::select! {
                    _ = &mut rush => {}
                    _ = count.wait_for(|&it| it >= 40) => {}
        }
        tokio::time::timeout(Duration::from_millis(300), rush).await.unwrap_err();
        assert_eq!(*sent.borrow(), 40);
    }

    #[test]
    fn form_values_are_percent_encoded() {
        assert_eq!(form_text(&[("a[b]", "ä &="), ("c", "d")]), "a%5Bb%5D=%C3%A4%20%26%3D&c=d");
    }
}
