//! Sends webhooks to the city's nodes. Each one is sent to one node after another until a node
//! accepts it. The random faults can repeat, delay or drop a webhook. A webhook that no node
//! accepts is lost, and the city must find the change by comparing its payments.
//!
//! URLs with different queries, such as `?city=porto`, belong to different cities. Each city gets
//! every webhook.

use super::faults::{FaultInjector, WebhookFault};
use crate::signature;
use node_process::clock;
use parking_lot::Mutex;
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Maximum number of webhooks that are sent at the same time.
const AT_ONCE: usize = 64;
/// Maximum number of webhooks that wait to be sent. Further ones are lost.
const WAITING: usize = 20_000;
/// Maximum number of attempts to send a webhook.
const TRIES: u32 = 10;
/// Delay after the first attempt. It doubles each time.
const AGAIN: Duration = Duration::from_millis(100);
/// Timeout of one attempt to send a webhook.
const WITHIN: Duration = Duration::from_secs(5);

#[derive(Clone)]
pub(super) struct WebhookSender {
    inner: Arc<Inner>,
}

struct Inner {
    http: reqwest::Client,
    secret: Vec<u8>,
    urls: Mutex<Vec<String>>,
    fates: Arc<FaultInjector>,
    room: Arc<Semaphore>,
    at_once: Semaphore,
}

impl WebhookSender {
    pub(super) fn new(
        secret: Vec<u8>,
        urls: Vec<String>,
        fates: Arc<FaultInjector>,
    ) -> anyhow::Result<Self> {
        crate::tls::install_provider();
        let http = reqwest::Client::builder().timeout(WITHIN).no_proxy().build()?;
        let room = Arc::new(Semaphore::new(WAITING));
        let at_once = Semaphore::new(AT_ONCE);
        let urls = Mutex::new(urls);
        Ok(Self { inner: Arc::new(Inner { http, secret, urls, fates, room, at_once }) })
    }

    /// Replaces the URLs to which webhooks are sent.
    pub(super) fn set_urls(&self, urls: Vec<String>) {
        *self.inner.urls.lock() = urls;
    }

    /// Sends an event as a webhook, in the background.
    pub(super) fn send(&self, event: &Value) {
        let Ok(body) = serde_json::to_vec(event) else { return };
        let WebhookFault { copies, wait } = self.inner.fates.of_webhook();
        let queries: BTreeSet<_> = self.inner.urls.lock().iter().map(|it| query(it)).collect();
        for city in (0..copies).flat_map(|_| queries.clone()) {
            let Ok(place) = Arc::clone(&self.inner.room).try_acquire_owned() else { return };
            let (inner, body) = (Arc::clone(&self.inner), body.clone());
            tokio::spawn(async move {
                tokio::time::sleep(wait).await;
                inner.deliver(&city, &body).await;
                drop(place);
            });
        }
    }
}

fn query(url: &str) -> String {
    url.split_once('?').map_or("", |(_, query)| query).to_owned()
}

impl Inner {
    async fn deliver(&self, city: &str, body: &[u8]) {
        let mut wait = AGAIN;
        for turn in 0..TRIES {
            if self.attempt(city, turn as usize, body).await {
                return;
            }
            tokio::time::sleep(wait).await;
            wait *= 2;
        }
        tracing::debug!("nobody took a webhook");
    }

    async fn attempt(&self, city: &str, turn: usize, body: &[u8]) -> bool {
        let url = {
            let mut urls = self.urls.lock().clone();
            urls.retain(|url| query(url) == city);
            match urls.get(turn % urls.len().max(1)) {
                Some(url) => url.clone(),
                None => return true,
            }
        };
        let Ok(_turn) = self.at_once.acquire().await else { return true };
        let signed = signature::sign(&self.secret, clock::now().0 / 1_000, body);
        let post = self.http.post(url).header("content-type", "application/json");
        let sent = post.header("stripe-signature", signed).body(body.to_vec()).send().await;
        sent.is_ok_and(|answer| answer.status().is_success())
    }
}
