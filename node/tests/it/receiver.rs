//! A test server that receives webhooks.

use crate::city::until;
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use serde_json::Value;
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// A webhook request that the server has received.
#[derive(Clone, Debug)]
pub(crate) struct ReceivedWebhook {
    pub(crate) path: String,
    /// Value of the header `webhook-id`.
    pub(crate) id: String,
    /// Value of the header `webhook-timestamp`, in seconds.
    pub(crate) timestamp_s: i64,
    /// Value of the header `webhook-signature`.
    pub(crate) signature: String,
    pub(crate) body: String,
}

impl ReceivedWebhook {
    pub(crate) fn event(&self) -> Value {
        serde_json::from_str(&self.body).unwrap()
    }
}

/// Answer of the server to the following requests.
#[derive(Clone, Debug)]
pub(crate) enum ReceiverReply {
    Status(u16),
    /// A status with a `Retry-After` header.
    After(u16, String),
    /// A redirect to another address.
    To(String),
    /// No answer, although the connection stays open.
    Never,
    /// Status 200 after a delay.
    Slowly(Duration),
    /// Answers with status 200, but only after the test has set this flag to true.
    When(tokio::sync::watch::Receiver<bool>),
}

#[derive(Clone)]
struct ReceiverState {
    got: Arc<Mutex<Vec<ReceivedWebhook>>>,
    reply: Arc<Mutex<ReceiverReply>>,
}

/// A server that receives webhooks and stores them for the test.
pub(crate) struct Receiver {
    desk: ReceiverState,
    url: String,
    task: tokio::task::JoinHandle<()>,
}

impl Receiver {
    pub(crate) async fn start() -> Self {
        let reply = Arc::new(Mutex::new(ReceiverReply::Status(204)));
        let desk = ReceiverState { got: Arc::default(), reply };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let router = Router::new().fallback(take).with_state(desk.clone());
        let task = tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        Self { desk, url, task }
    }

    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.url)
    }

    /// Sets the answer of the following requests.
    pub(crate) fn answers(&self, reply: ReceiverReply) {
        *self.desk.reply.lock().unwrap() = reply;
    }

    /// All requests that were received so far.
    pub(crate) fn got(&self) -> Vec<ReceivedWebhook> {
        self.desk.got.lock().unwrap().clone()
    }

    /// Waits until this number of requests was received, and returns them.
    pub(crate) async fn has(&self, count: usize) -> Vec<ReceivedWebhook> {
        until("the receiver is told", async || {
            let got = self.got();
            (got.len() >= count).then_some(got)
        })
        .await
    }
}

impl Drop for Receiver {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn take(
    State(desk): State<ReceiverState>,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    let header = |name: &str| {
        headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default().to_owned()
    };
    desk.got.lock().unwrap().push(ReceivedWebhook {
        path: uri.path().to_owned(),
        id: header("webhook-id"),
        timestamp_s: header("webhook-timestamp").parse().unwrap_or_default(),
        signature: header("webhook-signature"),
        body: String::from_utf8_lossy(&body).into_owned(),
    });
    let reply = desk.reply.lock().unwrap().clone();
    let status = |status| StatusCode::from_u16(status).unwrap();
    match reply {
        ReceiverReply::Status(code) => status(code).into_response(),
        ReceiverReply::After(code, when) => {
            (status(code), [(header::RETRY_AFTER, when)]).into_response()
        }
        ReceiverReply::To(place) => {
            (StatusCode::FOUND, [(header::LOCATION, place)]).into_response()
        }
        ReceiverReply::Never => std::future::pending().await,
        ReceiverReply::When(mut allowed) => {
            let _ = allowed.wait_for(|allowed| *allowed).await;
            StatusCode::OK.into_response()
        }
        ReceiverReply::Slowly(pause) => {
            // Delays only the answer of this receiver. The test does not wait for it.
            let _ = tokio::time::timeout(pause, std::future::pending::<()>()).await;
            StatusCode::OK.into_response()
        }
    }
}
