//! Tests the simulated payment gateway `fdsandbox` in a process of its own. Like a real gateway, it
//! must not lose or repeat a payment after a crash or during faults.

use crate::city::own_ports;
use crate::http::{Api, HttpResponse, http};
use reqwest::Method;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

/// Secret with which the sandbox signs webhooks.
pub(crate) const SECRET: &str = "whsec_paper";

/// A process of the simulated payment gateway. It is killed when this value is dropped.
pub(crate) struct Sandbox {
    dir: PathBuf,
    child: Child,
    pub(crate) url: String,
    _ports: TcpListener,
}

impl Sandbox {
    /// Starts the simulated payment gateway without faults.
    pub(crate) fn start(dir: &Path) -> Self {
        let secret = dir.join("webhook-secret");
        std::fs::write(&secret, SECRET).unwrap();
        // The port must still be free after a crash.
        let (kept, ports) = own_ports();
        let (child, url) = spawn(dir, &format!("127.0.0.1:{}", ports[0]));
        Self { dir: dir.to_owned(), child, url, _ports: kept }
    }

    /// Kills the process and starts it again with the same data.
    pub(crate) fn crash(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        let address = self.url.trim_start_matches("http://");
        (self.child, _) = spawn(&self.dir, address);
    }

    /// HTTP client for the simulated payment gateway.
    pub(crate) fn api(&self) -> Api {
        Api::new(http(), self.url.clone())
    }

    /// Sets which faults the following requests have.
    pub(crate) async fn faults(&self, faults: Value) {
        self.api().put("/settings", json!({"faults": faults})).await.ok(204);
    }

    /// Reads all charges. Turns the faults off for that.
    pub(crate) async fn charges(&self) -> Vec<Value> {
        let (mut charges, mut after) = (Vec::new(), 0);
        loop {
            let page = self.api().get(&format!("/journal?after={after}")).await.ok(200);
            charges.extend(page["data"].as_array().unwrap().iter().cloned());
            if page["has_more"] == false {
                return charges;
            }
            after = charges.last().unwrap()["changed"].as_u64().unwrap();
        }
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn spawn(dir: &Path, listen: &str) -> (Child, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fdsandbox"));
    command.arg("--dir").arg(dir.join("sandbox")).args(["--listen", listen]);
    command.arg("--webhook-secret-file").arg(dir.join("webhook-secret"));
    let mut child = command.stdout(Stdio::piped()).stdin(Stdio::null()).spawn().unwrap();
    let mut url = String::new();
    BufReader::new(child.stdout.take().unwrap()).read_line(&mut url).unwrap();
    assert!(url.starts_with("http://"), "the sandbox did not start: {url}");
    (child, url.trim().to_owned())
}

/// Sends a request and returns its answer. `None` if no complete answer arrived. A text is sent as
/// a form.
pub(super) async fn ask(api: &Api, path: &str, key: &str, body: &Value) -> Option<HttpResponse> {
    let request = api.request(Method::POST, path).header("idempotency-key", key);
    let request = match body.as_str() {
        Some(form) => request.body(form.to_owned()),
        None => request.json(body),
    };
    let response = request.send().await.ok()?;
    let (status, headers) = (response.status().as_u16(), response.headers().clone());
    Some(HttpResponse { status, headers, body: response.bytes().await.ok()?.to_vec() })
}

/// Creates a customer, and returns the form that authorizes 9.00 for them.
pub(super) async fn payment_form(api: &Api, payment_id: &str) -> String {
    let customer = ask(api, "/v1/customers", "c1", &json!("")).await.unwrap().ok(200);
    format!(
        "amount=900&currency=eur&customer={}&payment_method=tok_visa&capture_method=manual&\
         metadata[payment_id]={payment_id}",
        customer["id"].as_str().unwrap()
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn repeated_request_gets_the_same_answer_after_a_crash_of_the_sandbox() {
    let dir = tempfile::tempdir().unwrap();
    let mut sandbox = Sandbox::start(dir.path());
    let api = sandbox.api();
    let wish = json!(payment_form(&api, "pay_1").await);
    let first = ask(&api, "/v1/payment_intents", "k1", &wish).await.unwrap();
    let id = first.ok(200)["id"].as_str().unwrap().to_owned();
    sandbox.crash();
    // The connections of the first client are broken.
    let api = sandbox.api();
    let again = ask(&api, "/v1/payment_intents", "k1", &wish).await.unwrap();
    assert_eq!((again.status, &again.body), (200, &first.body), "to the byte");

    // Answers have faults, but each operation must be executed once.
    let bad = json!({"lost": 300, "failed": 200, "refused": 200, "late": 100, "late_ms": 20});
    sandbox.faults(bad).await;
    let capture = format!("/v1/payment_intents/{id}/capture");
    let (mut silences, mut key) = (0, 0);
    let taken = loop {
        match ask(&api, &capture, &format!("k2-{key}"), &json!("amount_to_capture=700")).await {
            Some(answer) if answer.status < 500 => break sandbox.charges().await.remove(0),
            // A stored error is repeated for its key.
            Some(answer) => key += usize::from(answer.header("idempotent-replayed").is_some()),
            None => silences += 1,
        }
    };
    assert_eq!((&taken["state"], &taken["captured"]), (&json!("captured"), &json!(700)));
    let message = json!({"key": "m1", "channel": "sms", "to": "+34600", "text": "Ready"});
    let mut taken = 0;
    while taken < 5 {
        match ask(&api, "/messages", "", &message).await {
            Some(answer) if answer.status == 200 => taken += 1,
            Some(_) | None => silences += 1,
        }
    }
    eprintln!("{silences} requests without an answer");
    sandbox.faults(json!({})).await;
    let other = json!({"key": "m1", "channel": "sms", "to": "+34600", "text": "Late"});
    assert_eq!(ask(&api, "/messages", "", &other).await.unwrap().status, 409);
    sandbox.crash();
    let api = sandbox.api();
    assert_eq!(api.get("/messages").await.ok(200)["data"], json!([message]));
    let charges = sandbox.charges().await;
    assert_eq!(charges.len(), 1);
    assert_eq!((&charges[0]["captured"], &charges[0]["refunds"]), (&json!(700), &json!([])));
    // An unavailable sandbox does not answer.
    sandbox.faults(json!({"down_ms": 60_000})).await;
    assert!(ask(&api, "/v1/payment_intents", "k3", &wish).await.is_none());
    sandbox.faults(json!({})).await;
    ask(&api, "/v1/payment_intents", "k3", &wish).await.unwrap().ok(200);
}
