//! Serves the imitation of Stripe in the test's process, with faults and settings that tests choose.

use crate::clock::TestClock;
use crate::http::{Api, send};
use crate::money::gateways::payment_of;
use axum::extract::State;
use axum::http::{HeaderMap, Method, Uri};
pub(crate) use node::sandbox::stripe::StripeFault;
use node::sandbox::stripe::{
    ACCOUNTS, CARDS, CUSTOMERS, INTENTS, Platform, REFUNDS, StripeImitation, StripeRequest,
    StripeResponse, TRANSFERS,
};
use node::signature::sign;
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

/// A fake of Stripe for one test.
pub(crate) struct FakeStripe {
    pub(crate) url: String,
    desk: Arc<Mutex<FakeState>>,
    task: tokio::task::JoinHandle<()>,
}

#[derive(Default)]
struct FakeState {
    books: StripeImitation,
    clock: TestClock,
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
        lock(&desk).books.platform.smallest = 50;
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
        self.desk().books.new_card(match bank {
            Bank::Pays => "pays",
            Bank::Asks => "asks",
            Bank::Declines(word) => word,
        })
    }

    /// Id of the customer who owns a card. `None` if it has no owner.
    pub(crate) fn owner(&self, card: &str) -> Option<String> {
        self.desk().books.get(CARDS, card).unwrap()["customer"].as_str().map(str::to_owned)
    }

    pub(crate) fn customers(&self) -> usize {
        self.desk().books.all(CUSTOMERS).len()
    }

    /// Deletes all customers, as if somebody did this in Stripe's dashboard.
    pub(crate) fn delete_customers(&self) {
        self.edit(CUSTOMERS, Vec::clear);
        self.platform(|it| it.searchable = 0);
    }

    /// Makes Stripe's search find all customers that exist now.
    pub(crate) fn index(&self) {
        let all = self.customers();
        self.platform(|it| it.searchable = all);
    }

    /// Sets the errors for the next requests whose path ends with `end`.
    pub(crate) fn trouble(&self, end: &'static str, troubles: &[StripeFault]) {
        self.desk().troubles.entry(end).or_default().extend(troubles);
    }

    /// Sets whether the fake rejects all payments itself, without asking a bank.
    pub(crate) fn set_refuses(&self, refuses: bool) {
        self.desk().books.platform.refuses_cards = refuses;
    }

    /// Returns the payment intent of an order's first payment. There must be only one.
    pub(crate) fn intent(&self, order_id: &str) -> Value {
        let name = payment_of(order_id);
        let desk = self.desk();
        let ours = |intent: &&Value| intent["metadata"]["payment_id"] == name.as_str();
        let found: Vec<_> = desk.books.all(INTENTS).iter().filter(ours).collect();
        assert_eq!(found.len(), 1, "intents of {order_id}");
        found[0].clone()
    }

    /// All payment intents, oldest first.
    pub(crate) fn intents(&self) -> Vec<Value> {
        self.desk().books.all(INTENTS).to_vec()
    }

    /// Changes the list of payment intents, as other users of the account do. It is oldest first.
    pub(crate) fn edit_intents(&self, edit: impl FnOnce(&mut Vec<Value>)) {
        self.edit(INTENTS, edit);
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
        let activate = |it: &mut Value| it["capabilities"]["transfers"] = json!("active");
        self.edit(ACCOUNTS, |all| all.iter_mut().for_each(activate));
    }

    /// Refuses transfers with this error code. `None` makes them again.
    pub(crate) fn refuse_transfers(&self, code: Option<&'static str>) {
        self.desk().books.platform.transfer_refusal = code;
    }

    /// Forgets all idempotency keys, as Stripe may after a day.
    pub(crate) fn forget_keys(&self) {
        self.desk().books.kept.clear();
    }

    /// Amounts of all transfers.
    pub(crate) fn transfers(&self) -> Vec<i64> {
        self.amounts(TRANSFERS)
    }

    /// Amounts of the refunds that have not failed.
    pub(crate) fn refunds(&self) -> Vec<i64> {
        self.amounts(REFUNDS)
    }

    /// Sends a webhook about an object to a node.
    pub(crate) async fn call(&self, node: &Api, kind: &str, object: &Value) {
        let event = json!({"id": format!("evt_{kind}"), "type": kind, "data": {"object": object},
            "api_version": "2026-12-16.endive"});
        let (event, now_s) = (event.to_string(), self.desk().books.now_ms / 1_000);
        let signed = sign(SECRET.as_bytes(), now_s, event.as_bytes());
        let request = node.request(Method::POST, "/v1/gateway/stripe");
        let told = send(request.header("stripe-signature", signed).body(event)).await;
        assert_eq!(told.status, 200, "{}", told.text());
    }

    /// Confirms the payment of an order, as the customer would on the bank's page.
    pub(crate) fn confirm(&self, order_id: &str) {
        let intent = self.intent(order_id);
        self.desk().books.set_aside(intent);
    }

    /// Creates or updates the dispute about an order. `moved` are the amounts that were transferred
    /// so far: negative ones were taken from the city, and positive ones returned to it.
    pub(crate) fn dispute(&self, order_id: &str, status: &str, moved: &[i64]) {
        self.dispute_intent(&self.intent(order_id), status, moved);
    }

    /// Like [`Self::dispute`], for a payment intent.
    pub(crate) fn dispute_intent(&self, intent: &Value, status: &str, moved: &[i64]) {
        let mut desk = self.desk();
        let now = desk.books.get(INTENTS, intent["id"].as_str().unwrap()).unwrap();
        desk.books.dispute(now, status, moved);
    }

    pub(crate) fn platform<T>(&self, work: impl FnOnce(&mut Platform) -> T) -> T {
        work(&mut self.desk().books.platform)
    }

    pub(crate) fn accounts(&self) -> Vec<Value> {
        self.desk().books.all(ACCOUNTS).to_vec()
    }

    /// Stops or allows the payouts of all connected accounts. They can still get transfers.
    pub(crate) fn allow_payouts(&self, allows: bool) {
        self.edit(ACCOUNTS, |all| {
            all.iter_mut().for_each(|it| it["payouts_enabled"] = json!(allows))
        });
    }

    /// All different requests so far, as lines of JSON.
    pub(crate) fn shapes(&self) -> String {
        self.desk().shapes.iter().flat_map(|it| [it, "\n"]).collect()
    }

    /// Confirms the newest payment, as its customer would at the bank.
    pub(crate) fn confirm_last(&self) -> Value {
        let intent = self.intents().pop().unwrap();
        self.desk().books.set_aside(intent)
    }

    /// Reads or changes a list of objects, oldest first.
    pub(crate) fn edit<T>(&self, list: &str, edit: impl FnOnce(&mut Vec<Value>) -> T) -> T {
        edit(self.desk().books.lists.entry(list.to_owned()).or_default())
    }

    fn amounts(&self, list: &str) -> Vec<i64> {
        let desk = self.desk();
        let made = desk.books.all(list).iter().filter(|it| it["status"] != "failed");
        made.map(|it| it["amount"].as_i64().unwrap()).collect()
    }

    fn desk(&self) -> MutexGuard<'_, FakeState> {
        lock(&self.desk)
    }
}

fn lock(desk: &Mutex<FakeState>) -> MutexGuard<'_, FakeState> {
    let mut desk = desk.lock().unwrap();
    desk.books.now_ms = desk.clock.now_ms();
    desk
}

async fn answer(
    State(desk): State<Arc<Mutex<FakeState>>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: String,
) -> StripeResponse {
    let said = |name: &str| headers.get(name).map(|value| value.to_str().unwrap());
    let text = if method == Method::POST { body.as_str() } else { uri.query().unwrap_or_default() };
    let (line, mut desk) = (format!("{method} {uri}"), lock(&desk));
    let key = format!("Bearer {}", desk.key.unwrap_or(KEY));
    let asked = StripeRequest::new(method.as_str(), uri.path(), text);
    let refused = |status, text| StripeResponse { status, ..StripeResponse::refused("", "", text) };
    if let Some(id) = uri.path().strip_prefix("/bank/confirm/") {
        // A customer confirms a payment in a browser.
        let intent = desk.books.get(INTENTS, id).unwrap();
        StripeResponse { status: 200, body: desk.books.set_aside(intent), flag: None }
    } else if desk.outage.as_ref().is_some_and(|part| line.contains(part)) {
        StripeResponse { status: 503, ..StripeResponse::failed() }
    } else if body == "key=pk_test_unknown" {
        refused(401, "Invalid API Key provided: pk_test_*")
    } else if body.starts_with("key=pk_") {
        StripeResponse::refused("parameter_missing", "", "You must supply a card")
    } else if key.contains("rk_test_reads") && method == Method::POST {
        refused(403, "This key lacks rak_charge_write")
    } else if said("authorization") != Some(key.as_str()) {
        refused(401, "Invalid API Key provided")
    } else if said("stripe-version").is_none() {
        refused(400, "This account is of 2012: name the version that you were written for")
    } else {
        let FakeState { books, troubles, requests, shapes, .. } = &mut *desk;
        requests.push((Instant::now(), line));
        shapes.insert(
            json!([said("stripe-version"), asked.method, asked.path, asked.fields]).to_string(),
        );
        let mut ahead = troubles.iter_mut().filter(|(end, _)| uri.path().ends_with(**end));
        books.answer(asked, said("idempotency-key"), || ahead.find_map(|it| it.1.pop_front()))
    }
}
