//! Runs `web-push-testing`, which checks the signature of each message and decrypts it.

use crate::city::until;
use crate::http::{Api, http};
use serde_json::{Value, json};
use std::process::Stdio;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

/// Starts the package's server on loopback only, and prints its URL.
const SERVE: &str = "
    const file = process.argv[1];
    const model = new (require(file.replace('server.js', 'PushApiModel.js')).PushApiModel)();
    const server = new (require(file))(model, 0);
    server.setRequestHandlers();
    const open = server._app.listen(0, '127.0.0.1', () => {
        const url = `http://127.0.0.1:${open.address().port}`;
        model.notifyUrl = `${url}/notify/`;
        console.log(url);
    });";

pub(super) struct PushPeer {
    pub(super) url: String,
    _process: Child,
}

/// An app that has subscribed and is registered in the city.
pub(super) struct SubscribedApp {
    service: Api,
    hash: Value,
    pub(super) device_id: String,
}

impl PushPeer {
    /// Starts the service. Skips the test and returns `None` if it is not installed.
    pub(super) async fn start() -> Option<Self> {
        let file = "node_modules/web-push-testing/src/server.js";
        let file = test_needs::installed_file("web-push-testing", file)?;
        let mut node = Command::new(test_needs::program("node")?);
        node.args(["--eval", SERVE]).arg(file).stdout(Stdio::piped()).kill_on_drop(true);
        let mut process = node.spawn().unwrap();
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines();
        Some(Self { url: lines.next_line().await.unwrap().unwrap(), _process: process })
    }

    /// Subscribes with the city's key, and registers the subscription with this login.
    pub(super) async fn subscribe(&self, own: &Api, app: &str) -> SubscribedApp {
        let key = own.get("/v1/city").await.ok(200)["push_key"].take();
        self.subscribe_with(own, app, key).await
    }

    pub(super) async fn subscribe_with(&self, own: &Api, app: &str, key: Value) -> SubscribedApp {
        let service = Api::new(http(), self.url.clone()).at_once();
        let options = json!({"userVisibleOnly": "true", "applicationServerKey": key});
        let mut made = service.post("/subscribe", options).await.ok(200)["data"].take();
        let body = json!({"endpoint": made["endpoint"], "keys": made["keys"], "app": app});
        let device = own.post("/v1/me/devices", body).await.ok(201);
        let device_id = device["device_id"].as_str().unwrap().to_owned();
        SubscribedApp { service, hash: made["clientHash"].take(), device_id }
    }
}

impl SubscribedApp {
    /// All decrypted messages, oldest first.
    pub(super) async fn messages(&self) -> Vec<Value> {
        let answer =
            self.service.post("/get-notifications", json!({"clientHash": self.hash})).await;
        let texts = answer.ok(200)["data"]["messages"].as_array().cloned().unwrap_or_default();
        texts.iter().map(|text| serde_json::from_str(text.as_str().unwrap()).unwrap()).collect()
    }

    /// Waits for a message of this kind about an order.
    pub(super) async fn told(&self, kind: &str, order_id: &str) -> Value {
        until(&format!("a push of the kind {kind}"), async || {
            let is_it = |it: &Value| it["kind"] == kind && it["order_id"] == order_id;
            self.messages().await.into_iter().find(is_it)
        })
        .await
    }

    /// Ends the subscription, as a browser does.
    pub(super) async fn expire(&self) {
        let path = format!("/expire-subscription/{}", self.hash.as_str().unwrap());
        assert_eq!(self.service.post(&path, json!({})).await.status, 200);
    }
}
