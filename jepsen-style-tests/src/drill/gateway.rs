//! A cluster with an external gateway for payments and messages, for tests that control each step.

use crate::cluster::{Cluster, ClusterSetup, READY_WITHIN, until};
use crate::gateway::{Gateway, free_port};
use crate::http::{HttpClient, HttpOutcome, Request};
use crate::random::Random;
use crate::run_lock::TestFolder;
use crate::shop::{Shop, ShopSize};
use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// Time within which the cluster must accept a request.
const HEARD_WITHIN: Duration = Duration::from_secs(60);
/// Interval between two attempts.
const AGAIN: Duration = Duration::from_millis(100);

/// A cluster with an external gateway.
#[derive(Debug)]
pub struct GatewayRun {
    /// Nodes of the cluster.
    pub cluster: Cluster,
    /// External gateway.
    pub gateway: Gateway,
    /// Restaurants and accounts.
    pub shop: Arc<Shop>,
    /// Client of all nodes.
    pub nodes: Nodes,
    /// Random number generator of the run.
    pub random: Random,
    // Must be the last field, so that the next run begins after the processes above have ended.
    pub(crate) place: TestFolder,
}

/// Sends requests to the nodes and retries them.
#[derive(Clone, Debug)]
pub struct Nodes {
    /// HTTP client.
    pub asker: HttpClient,
    /// HTTP addresses of the nodes.
    pub urls: Vec<String>,
}

/// Errors that the gateway injects during a run. Rates are in thousandths.
pub fn misbehaviour() -> Value {
    json!({
        "lost": 60, "failed": 40, "refused": 40, "late": 100, "late_ms": 400,
        "twice": 200, "webhook_lost": 100, "webhook_late": 300,
    })
}

impl GatewayRun {
    /// Starts nodes and gateway in the folder `name` below `root`, and creates restaurants and
    /// accounts. If `messages` is true, the gateway also sends the notifications.
    ///
    /// # Errors
    /// If a process does not start.
    pub async fn begin(name: &'static str, root: &Path, messages: bool) -> Result<Self> {
        Self::begin_as(name, root, ClusterSetup { messages, ..ClusterSetup::default() }).await
    }

    /// Starts a run like [`Self::begin`], with these settings.
    ///
    /// # Errors
    /// If a process does not start.
    pub async fn begin_as(name: &'static str, root: &Path, setup: ClusterSetup) -> Result<Self> {
        let place = TestFolder::take(name, root).await?;
        let mut random = Random::new(place.seed);
        let port = free_port()?;
        let setup = ClusterSetup { gateway_port: Some(port), ..setup };
        let mut cluster = Cluster::start(&place.dir, setup).await?;
        let seed = random.below(usize::MAX) as u64;
        let gateway = Gateway::start(&place.dir, port, seed, &cluster).await?;
        let shop = Arc::new(Shop::open(&mut cluster, ShopSize::default()).await?);
        let nodes = Nodes { asker: HttpClient::new()?, urls: cluster.urls() };
        Ok(Self { cluster, gateway, shop, nodes, random, place })
    }

    /// Waits until a field of the order has this value.
    ///
    /// # Errors
    /// If the field does not get the value in time.
    pub async fn order_is(&self, id: &str, member: &str, value: &str) -> Result<Value> {
        let order = Request::get(format!("/v1/order/{id}"), &self.shop.operator);
        until(READY_WITHIN, &format!("{id} has {member} {value}"), async || {
            let order = self.nodes.ask(&order).await.ok()?;
            (order[member] == value).then_some(order)
        })
        .await
    }
}

impl Nodes {
    /// Sends a request to one node after another until one accepts it.
    ///
    /// # Errors
    /// If a node rejects the request for good, or none accepts it in time.
    pub async fn ask(&self, request: &Request) -> Result<Value> {
        let give_up = Instant::now() + HEARD_WITHIN;
        for url in self.urls.iter().cycle() {
            match self.asker.send(url, request).await {
                HttpOutcome::Done { body, .. } => return Ok(body),
                HttpOutcome::Refused { why, again: false } => bail!("{}: {why}", request.path()),
                HttpOutcome::Refused { why, again: true } | HttpOutcome::Unknown(why) => {
                    ensure!(Instant::now() < give_up, "{}: {why}", request.path());
                    sleep(AGAIN).await;
                }
            }
        }
        bail!("there is no node to ask")
    }
}
