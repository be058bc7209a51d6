//! Tests the client for Stripe with `localstripe`, an independent fake of Stripe in a process of
//! its own. It does not support disputes, so the test sends their webhooks itself. It also does not
//! support the field `setup_future_usage`, which is removed from requests.

use crate::city::{CitySetup, own_ports, until};
use crate::http::{Api, HttpResponse, http, send};
use crate::money::gateways::{PaymentCity, payment_of};
use axum::extract::State;
use axum::http::header::{AUTHORIZATION, CONTENT_TYPE};
use axum::http::{HeaderMap, StatusCode, Uri};
use node::signature::sign;
use reqwest::Method;
use serde_json::{Value, json};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::time::{SystemTime, UNIX_EPOCH};
use tokio::task::JoinHandle;

const KEY: &str = "sk_test_paper";
const SECRET: &str = "whsec_paper";

struct LocalStripe {
    child: Child,
    url: String,
    /// Address that the nodes use instead of Stripe's. Requests to it are forwarded to
    /// `localstripe`.
    front: String,
    passing: JoinHandle<()>,
    _ports: TcpListener,
}

impl LocalStripe {
    /// Starts `localstripe`. Skips the test and returns `None` if it is not installed.
    async fn start() -> Option<Self> {
        let python = test_needs::python_program("localstripe", "python")?;
        let (kept, ports) = own_ports();
        let free = ports[0];
        let mut command = Command::new(python);
        command.args(["-m", "localstripe", "--from-scratch", "--port", &free.to_string()]);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let url = format!("http://127.0.0.1:{free}");
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let front = format!("http://{}", listener.local_addr().unwrap());
        let router = axum::Router::new().fallback(pass).with_state(Api::new(http(), url.clone()));
        let passing = tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        let stripe = Self { child: command.spawn().unwrap(), url, front, passing, _ports: kept };
        until("localstripe serves", async || {
            stripe.api().try_get("/v1/balance").await.filter(|answer| answer.status == 200)
        })
        .await;
        Some(stripe)
    }

    fn api(&self) -> Api {
        Api::new(http(), self.url.clone()).with(KEY)
    }

    async fn form(&self, path: &str, form: &str) -> Value {
        let request = self.api().request(Method::POST, path).body(form.to_owned());
        let kind = "application/x-www-form-urlencoded";
        send(request.header("content-type", kind)).await.ok(200)
    }

    async fn intent_of(&self, order_id: &str) -> Value {
        let intents = self.api().get("/v1/payment_intents?limit=100").await.ok(200);
        let intents = intents["data"].as_array().unwrap().clone();
        let ours =
            |intent: &Value| intent["metadata"]["payment_id"] == payment_of(order_id).as_str();
        let found: Vec<_> = intents.into_iter().filter(ours).collect();
        assert_eq!(found.len(), 1, "one intent for {order_id}");
        found[0].clone()
    }
}

impl Drop for LocalStripe {
    fn drop(&mut self) {
        self.passing.abort();
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Forwards a request to `localstripe`, without the fields that it does not support.
async fn pass(
    State(behind): State<Api>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, Vec<u8>) {
    let body = body.replace("&setup_future_usage=on_session", "");
    let mut request = behind.request(method, &uri.to_string()).body(body);
    for name in [AUTHORIZATION, CONTENT_TYPE] {
        if let Some(value) = headers.get(&name) {
            request = request.header(name, value);
        }
    }
    let HttpResponse { status, body, .. } = send(request).await;
    (StatusCode::from_u16(status).unwrap(), body)
}

async fn tell(
    paying: &PaymentCity,
    node: usize,
    id: &str,
    kind: &str,
    object: Value,
) -> HttpResponse {
    let body = json!({"id": id, "type": kind, "data": {"object": object}}).to_string();
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs() as i64;
    let request = paying.city.at(node).request(Method::POST, "/v1/gateway/stripe");
    let signed = sign(SECRET.as_bytes(), now, body.as_bytes());
    send(request.header("stripe-signature", signed).body(body)).await
}

#[tokio::test(flavor = "multi_thread")]
async fn stripe_payment_is_captured_refunded_and_disputed() {
    let Some(stripe) = LocalStripe::start().await else { return };
    let tables = format!(
        "[payments]\ngateway = \"stripe\"\nurl = \"{}\"\nkey_file = \"stripe-key\"\n\
         webhook_secret_file = \"stripe-secret\"\nreconcile_s = 1\n",
        stripe.front
    );
    let files = vec![("stripe-key", KEY.to_owned()), ("stripe-secret", SECRET.to_owned())];
    let paying = PaymentCity::open(&CitySetup { tables, files, ..CitySetup::default() }).await;
    let keys = json!({"url": stripe.url, "secret_key": KEY, "public_key": "pk_test_paper",
        "webhook_secret": SECRET});
    paying.city.by(1, &paying.founder).post("/v1/admin/services/payments/try", keys).await.ok(200);
    let hook = json!({"url": format!("{}/v1/gateway/stripe", paying.city.url(2)),
        "secret": SECRET});
    let hook = stripe.api().post("/_config/webhooks/city", hook).await;
    assert_eq!(hook.status, 200, "{}", hook.text());

    // The payment is authorized, captured and partly refunded.
    let id = paying.place(1, "good", "pm_card_visa").await;
    paying.hand_over(&id).await;
    let order = paying.order_is(&id, "payment_state", "captured").await;
    let total = order["receipt"]["total"]["amount"].as_i64().unwrap();
    let intent = stripe.intent_of(&id).await;
    assert_eq!((&intent["status"], &intent["amount"]), (&json!("succeeded"), &json!(total)));
    assert_eq!(intent["currency"], "eur");
    paying.refund(&id, "cold", 500).await;
    paying.refund(&id, "cold", 500).await;
    paying.order_is(&id, "refund_state", "partially_refunded").await;
    paying.settled().await;
    let refunds = stripe.api().get("/v1/refunds?limit=100").await.ok(200);
    assert_eq!(refunds["data"].as_array().unwrap().len(), 1, "{refunds}");
    assert_eq!(refunds["data"][0]["amount"], 500);
    let case = paying.admin(&format!("payments/{}", payment_of(&id))).await;
    let theirs = &case["theirs"][0];
    assert_eq!(
        (&theirs["state"], &theirs["refunded"]["amount"]),
        (&json!("captured"), &json!(500))
    );

    // Signed webhooks of the fake arrive as well.
    until("Stripe has called", async || {
        let metrics = paying.city.at(2).get("/metrics").await.text();
        metrics.contains("fd_gateway_events_total{result=\"").then_some(())
    })
    .await;
    declined_confirmed_and_let_go(&stripe, &paying).await;
    disputes(&stripe, &paying, &id, total).await;
    let report = paying.reconcile(true).await;
    assert_eq!((&report["complete"], &report["left"]), (&json!(true), &json!(0)), "{report}");
    assert_eq!(report["differences"], json!([]), "{report}");
    paying.city.end().await;
}

async fn declined_confirmed_and_let_go(stripe: &LocalStripe, paying: &PaymentCity) {
    let no = paying.place(2, "declined", "pm_card_chargeCustomerFail").await;
    paying.order_is(&no, "payment_state", "failed").await;
    let case = paying.admin(&format!("payments/{}", payment_of(&no))).await;
    assert_eq!(case["ours"]["decline"], "card_declined", "{case}");

    let card = "type=card&card[number]=4000002500003155&card[exp_month]=12&card[exp_year]=2030\
        &card[cvc]=123";
    let method = stripe.form("/v1/payment_methods", card).await;
    let asked = paying.place(3, "asked", method["id"].as_str().unwrap()).await;
    paying.order_is(&asked, "payment_state", "action_required").await;
    let intent = stripe.intent_of(&asked).await;
    let (pi, secret) = (intent["id"].as_str().unwrap(), intent["client_secret"].as_str().unwrap());
    let path = format!("/v1/payment_intents/{pi}/_authenticate");
    stripe.form(&path, &format!("client_secret={secret}&success=true")).await;
    paying.order_is(&asked, "state", "placed").await;

    let path = format!("/v1/order/{asked}/cancel");
    let body = json!({"reason": "customer_changed_mind"});
    paying.city.by(1, &paying.ana).post(&path, body).await.ok(200);
    paying.order_is(&asked, "payment_state", "voided").await;
    assert_eq!(stripe.intent_of(&asked).await["status"], "canceled");
}

/// Sends the webhooks about a dispute twice, and those about another payment in the wrong order.
async fn disputes(stripe: &LocalStripe, paying: &PaymentCity, id: &str, total: i64) {
    let pi = stripe.intent_of(id).await["id"].clone();
    let dispute = |status: &str, name: &str, pi: &Value| {
        json!({"object": "dispute", "id": name, "amount": total, "status": status,
            "payment_intent": pi})
    };
    let opened = dispute("needs_response", "dp_1", &pi);
    for node in [1, 3] {
        let told =
            tell(paying, node, "evt_a", "charge.dispute.funds_withdrawn", opened.clone()).await;
        assert_eq!(told.status, 200, "{}", told.text());
    }
    paying.payment_is(&payment_of(id), "disputed").await;
    let won = dispute("won", "dp_1", &pi);
    assert_eq!(tell(paying, 2, "evt_b", "charge.dispute.funds_reinstated", won).await.status, 200);
    paying.payment_is(&payment_of(id), "captured").await;

    let other = paying.place(1, "lost", "pm_card_visa").await;
    paying.hand_over(&other).await;
    paying.order_is(&other, "payment_state", "captured").await;
    let pi = stripe.intent_of(&other).await["id"].clone();
    let lost = dispute("lost", "dp_2", &pi);
    let first = tell(paying, 1, "evt_d", "charge.dispute.closed", lost).await;
    assert_eq!(first.status, 200, "{}", first.text());
    paying.payment_is(&payment_of(&other), "captured").await;
    let opened = dispute("needs_response", "dp_2", &pi);
    let told = tell(paying, 2, "evt_c", "charge.dispute.funds_withdrawn", opened).await;
    assert_eq!(told.status, 200, "{}", told.text());
    paying.payment_is(&payment_of(&other), "lost").await;
}
