//! A fake of Stripe for tests, in the same process. It behaves as Stripe's documentation says,
//! including the warnings: it repeats stored errors, its search finds new objects late, and a card
//! without a customer can be used only once.

mod objects;
mod platform;

use crate::http::{Api, send};
use crate::money::gateways::payment_of;
use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri};
use node::signature::sign;
use objects::{StripeObjects, StripeRequest, StripeResponse, error, refused};
use reqwest::Url;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Instant;

const KEY: &str = "sk_test_fake";
const SECRET: &str = "whsec_fake";

/// Answer of a card's bank to a payment.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Bank {
    Pays,
    Declines(&'static str),
    /// The bank pays only after the customer has confirmed the payment.
    Asks,
}

/// Error that the fake returns for a request that changes something.
#[derive(Clone, Copy, Debug)]
pub(crate) enum StripeFault {
    /// Too many requests. The change is not made, and the error is not stored.
    Busy,
    /// The change is not made. Repeated requests with the same idempotency key get the same error.
    Failed,
    /// The change is made, but an error is returned. Repeated requests with the same idempotency
    /// key get the same error.
    Done,
    /// A payment is created, but does not reach the bank. Repeated requests with the same
    /// idempotency key get the stored error.
    BrokenOff,
}

/// A fake of Stripe for one test.
pub(crate) struct FakeStripe {
    pub(crate) url: String,
    desk: Arc<Mutex<FakeState>>,
    task: tokio::task::JoinHandle<()>,
}

#[derive(Default)]
struct FakeState {
    books: StripeObjects,
    /// First request with each idempotency key, and its answer.
    kept: BTreeMap<String, (StripeRequest, StripeResponse)>,
    /// Errors that the fake returns for the next requests, by the suffix of their URL path.
    troubles: BTreeMap<&'static str, VecDeque<StripeFault>>,
    /// Time, method and URL of every request that was answered.
    requests: Vec<(Instant, String)>,
    /// Requests whose method and URL contain this text get status 503.
    outage: Option<String>,
    /// Version, method, path and parameters of each different request, as JSON.
    shapes: BTreeSet<String>,
    /// The only valid secret key. `None` for [`KEY`].
    key: Option<&'static str>,
}

impl Drop for FakeStripe {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl FakeStripe {
    pub(crate) async fn start() -> Self {
        let desk = Arc::<Mutex<FakeState>>::default();
        let router = axum::Router::new().fallback(answer).with_state(Arc::clone(&desk));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let task = tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        Self { url, desk, task }
    }

    /// TOML sections for the configuration of nodes that use this fake instead of Stripe.
    pub(crate) fn tables(&self) -> String {
        format!(
            "[payments]\ngateway = \"stripe\"\nurl = \"{}\"\nkey_file = \"stripe-key\"\n\
             webhook_secret_file = \"stripe-secret\"\nreconcile_s = 1\n",
            self.url
        )
    }

    /// Files with the secret keys for Stripe, which the configuration of the nodes refers to.
    pub(crate) fn files(&self) -> Vec<(&'static str, String)> {
        vec![("stripe-key", KEY.to_owned()), ("stripe-secret", SECRET.to_owned())]
    }

    /// Replaces the secret key. The old one is refused at once.
    pub(crate) fn roll_key(&self, key: &'static str) {
        self.desk().key = Some(key);
    }

    /// Creates a card, as an app does with Stripe's library.
    pub(crate) fn card(&self, bank: Bank) -> String {
        self.desk().books.new_card(bank)
    }

    /// Id of the customer who owns a card. `None` if it has no owner.
    pub(crate) fn owner(&self, card: &str) -> Option<String> {
        self.desk().books.card(card).unwrap().owner.clone()
    }

    pub(crate) fn customers(&self) -> usize {
        self.desk().books.customers.len()
    }

    /// Deletes all customers, as if somebody did this in Stripe's dashboard.
    pub(crate) fn delete_customers(&self) {
        let mut desk = self.desk();
        desk.books.customers.clear();
        desk.books.searchable = 0;
    }

    /// Makes Stripe's search find all customers that exist now.
    pub(crate) fn index(&self) {
        let mut desk = self.desk();
        desk.books.searchable = desk.books.customers.len();
    }

    /// Sets the errors for the next requests whose path ends with `end`.
    pub(crate) fn trouble(&self, end: &'static str, troubles: &[StripeFault]) {
        self.desk().troubles.entry(end).or_default().extend(troubles);
    }

    /// Sets whether the fake rejects all payments itself, without asking a bank.
    pub(crate) fn set_refuses(&self, refuses: bool) {
        self.desk().books.refuses = refuses;
    }

    /// Returns the payment intent of an order's first payment. There must be only one.
    pub(crate) fn intent(&self, order_id: &str) -> Value {
        let name = payment_of(order_id);
        let desk = self.desk();
        let ours = |intent: &&Value| intent["metadata"]["payment_id"] == name.as_str();
        let found: Vec<_> = desk.books.intents.iter().filter(ours).collect();
        assert_eq!(found.len(), 1, "intents of {order_id}");
        found[0].clone()
    }

    /// All payment intents, oldest first.
    pub(crate) fn intents(&self) -> Vec<Value> {
        self.desk().books.intents.clone()
    }

    /// Changes the list of payment intents, as other users of the account do. It is oldest first.
    pub(crate) fn edit_intents(&self, edit: impl FnOnce(&mut Vec<Value>)) {
        edit(&mut self.desk().books.intents);
    }

    /// Times of the answered requests whose method and URL contain this text.
    pub(crate) fn requests(&self, part: &str) -> Vec<Instant> {
        self.desk().requests.iter().filter(|(_, line)| line.contains(part)).map(|it| it.0).collect()
    }

    /// Lets requests fail whose method and URL contain this text. `None` ends the outage.
    pub(crate) fn set_outage(&self, part: Option<&str>) {
        self.desk().outage = part.map(str::to_owned);
    }

    /// Lets all connected accounts receive transfers, as if their owners had entered their details.
    pub(crate) fn activate_accounts(&self) {
        for account in &mut self.desk().books.accounts {
            account["capabilities"]["transfers"] = json!("active");
        }
    }

    /// Refuses transfers with this error code. `None` makes them again.
    pub(crate) fn refuse_transfers(&self, code: Option<&'static str>) {
        self.desk().books.transfer_refusal = code;
    }

    /// Forgets all idempotency keys, as Stripe may after a day.
    pub(crate) fn forget_keys(&self) {
        self.desk().kept.clear();
    }

    /// Amounts of all transfers.
    pub(crate) fn transfers(&self) -> Vec<i64> {
        self.desk().books.transfers.iter().map(|it| it["amount"].as_i64().unwrap()).collect()
    }

    /// Amounts of all refunds.
    pub(crate) fn refunds(&self) -> Vec<i64> {
        let desk = self.desk();
        desk.books.refunds.iter().map(|refund| refund["amount"].as_i64().unwrap()).collect()
    }

    /// Sends a webhook about an object to a node.
    pub(crate) async fn call(&self, node: &Api, kind: &str, object: &Value) {
        let event = json!({"id": format!("evt_{kind}"), "type": kind, "data": {"object": object},
            "api_version": "2026-12-16.endive"});
        let (event, now_s) = (event.to_string(), self.desk().books.clock.now_ms() / 1_000);
        let signed = sign(SECRET.as_bytes(), now_s, event.as_bytes());
        let request = node.request(Method::POST, "/v1/gateway/stripe");
        let told = send(request.header("stripe-signature", signed).body(event)).await;
        assert_eq!(told.status, 200, "{}", told.text());
    }

    /// Confirms the payment of an order, as the customer would on the bank's page.
    pub(crate) fn confirm(&self, order_id: &str) {
        let intent = self.intent(order_id);
        self.desk().books.set_aside(&intent["id"]);
    }

    /// Creates or updates the dispute about an order. `moved` are the amounts that were transferred
    /// so far: negative ones were taken from the city, and positive ones returned to it.
    pub(crate) fn dispute(&self, order_id: &str, status: &str, moved: &[i64]) {
        self.dispute_intent(&self.intent(order_id), status, moved);
    }

    /// Like [`Self::dispute`], for a payment intent.
    pub(crate) fn dispute_intent(&self, intent: &Value, status: &str, moved: &[i64]) {
        self.desk().books.dispute(intent, status, moved);
    }

    fn desk(&self) -> MutexGuard<'_, FakeState> {
        self.desk.lock().unwrap()
    }
}

async fn answer(
    State(desk): State<Arc<Mutex<FakeState>>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, HeaderMap, Json<Value>) {
    let said = |name: &str| headers.get(name).map(|value| value.to_str().unwrap());
    let text = if method == Method::POST { body.as_str() } else { uri.query().unwrap_or_default() };
    let form = Url::parse(&format!("http://form/?{text}")).unwrap();
    let fields = form.query_pairs().into_owned().collect();
    let (line, mut desk) = (format!("{method} {uri}"), desk.lock().unwrap());
    let key = format!("Bearer {}", desk.key.unwrap_or(KEY));
    let asked = StripeRequest { method, path: uri.path().to_owned(), fields };
    let StripeResponse { status, body, headers: told } =
        if let Some(id) = uri.path().strip_prefix("/bank/confirm/") {
            // A customer confirms a payment in a browser.
            desk.books.set_aside(&json!(id));
            StripeResponse { status: 200, body: json!({}), headers: Vec::new() }
        } else if desk.outage.as_ref().is_some_and(|part| line.contains(part)) {
            StripeResponse { status: 503, ..failed() }
        } else if body == "key=pk_test_unknown" {
            StripeResponse { status: 401, ..refused("", "", "Invalid API Key provided: pk_test_*") }
        } else if body.starts_with("key=pk_") {
            refused("parameter_missing", "", "You must supply a card")
        } else if key.contains("rk_test_reads") && asked.method == Method::POST {
            StripeResponse { status: 403, ..refused("", "", "This key lacks rak_charge_write") }
        } else if said("authorization") != Some(key.as_str()) {
            StripeResponse { status: 401, ..refused("", "", "Invalid API Key provided") }
        } else if said("stripe-version").is_none() {
            refused("", "", "This account is of 2012: name the version that you were written for")
        } else {
            desk.requests.push((Instant::now(), line));
            desk.shapes.insert(
                json!([said("stripe-version"), asked.method.as_str(), asked.path, asked.fields])
                    .to_string(),
            );
            desk.answer(asked, said("idempotency-key"))
        };
    let yes = HeaderValue::from_static("true");
    let told = told.into_iter().map(|name| (HeaderName::from_static(name), yes.clone()));
    (StatusCode::from_u16(status).unwrap(), told.collect(), Json(body))
}

impl FakeState {
    /// Answers a request. If its idempotency key was used before, repeats the stored answer.
    fn answer(&mut self, asked: StripeRequest, key: Option<&str>) -> StripeResponse {
        let Some(key) = key.filter(|_| asked.method == Method::POST) else {
            return self.books.answer(&asked);
        };
        if let Some((first, kept)) = self.kept.get(key) {
            return match *first == asked {
                true => StripeResponse { headers: vec!["idempotent-replayed"], ..kept.clone() },
                false => error(400, json!({"type": "idempotency_error"})),
            };
        }
        let mut ahead = self.troubles.iter_mut().filter(|(end, _)| asked.path.ends_with(**end));
        let reply = match ahead.find_map(|(_, troubles)| troubles.pop_front()) {
            None => self.books.answer(&asked),
            Some(StripeFault::Busy) => {
                let busy = error(429, json!({"type": "invalid_request_error"}));
                return StripeResponse { headers: vec!["stripe-should-retry"], ..busy };
            }
            Some(StripeFault::Failed) => failed(),
            Some(StripeFault::Done) => {
                assert_eq!(self.books.answer(&asked).status, 200);
                failed()
            }
            Some(StripeFault::BrokenOff) => {
                assert_eq!(self.books.answer(&asked).status, 200);
                self.books.break_off();
                failed()
            }
        };
        // Invalid requests are not stored, but a transfer is refused only after it has begun.
        if ![400, 404].contains(&reply.status)
            || ["/v1/transfers", "/v1/accounts"].contains(&&*asked.path)
        {
            self.kept.insert(key.to_owned(), (asked, reply.clone()));
        }
        reply
    }
}

fn failed() -> StripeResponse {
    error(500, json!({"type": "api_error", "message": "An unknown error occurred"}))
}
