//! Reads the final state: every acknowledged order at every node, both linearizable and from the
//! node's own replica, and each node's list of orders.

use crate::check::acknowledged::{NodeOrders, order_id};
use crate::cluster::{Cluster, until};
use crate::evidence::NodeProgress;
use crate::history::{HistoryLine, LineKind};
use crate::http::{HttpClient, HttpOutcome, Request};
use anyhow::{Context, Result, bail, ensure};
use api::admin::StateHash;
use api::client::ApiCall;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, interval};

/// Number of concurrent reads at each node. Linearizable reads that wait together share one
/// exchange with the leader.
const READERS: usize = 24;
/// Time within which a read must get a definite answer.
const ANSWERED_WITHIN: Duration = Duration::from_secs(30);
/// Interval between two attempts of a read.
const AGAIN: Duration = Duration::from_millis(50);
/// Time within which all replicas must be equal after the faults.
const EQUAL_WITHIN: Duration = Duration::from_secs(30);

/// Reads all acknowledged orders in the history and all orders that any node lists, at every node
/// of the cluster.
///
/// # Errors
/// If a node gives no definite answer.
pub async fn read_all(
    cluster: &Cluster,
    operator: &str,
    history: &[HistoryLine],
) -> Result<Vec<NodeOrders>> {
    let oks = || history.iter().filter(|line| line.kind == LineKind::Ok);
    let after = oks().filter_map(|line| line.log_index).max().unwrap_or(0);
    let mut ids: BTreeSet<String> = oks().filter_map(|line| order_id(&line.value)).collect();
    let doors = cluster.doors().read().expect("nobody panics with the doors in hand").clone();
    let asker = HttpClient::new()?;
    let mut lookers = Vec::new();
    for (node, url) in doors {
        let looker = FinalReader { asker: asker.clone(), url, operator: operator.to_owned() };
        let listed = looker.list(after).await;
        ids.extend(listed.with_context(|| format!("the list of node {node}"))?);
        lookers.push((node, looker));
    }
    let ids: Arc<Vec<String>> = Arc::new(ids.into_iter().collect());
    let mut nodes = JoinSet::new();
    for (node, looker) in lookers {
        let ids = Arc::clone(&ids);
        nodes.spawn(async move {
            let reading = looker.reading(node, &ids, after).await;
            reading.with_context(|| format!("reading at node {node}"))
        });
    }
    let mut readings = Vec::new();
    while let Some(reading) = nodes.join_next().await {
        readings.push(reading.context("a reader panicked")??);
    }
    readings.sort_by_key(|reading| reading.node);
    Ok(readings)
}

/// Waits until all nodes have applied the same entries in two consecutive polls. Returns their
/// progress.
///
/// # Errors
/// If the nodes do not reach the same index in time. The error contains their progress.
pub async fn quiet_sights(cluster: &Cluster) -> Result<Vec<(u64, NodeProgress)>> {
    let mut before: Vec<(u64, NodeProgress)> = Vec::new();
    let together = until(EQUAL_WITHIN, "equal positions", async || {
        let mut sights = Vec::new();
        for node in cluster.ids() {
            let seen = cluster.sight(node).await?;
            let (applied, audit_head) = (seen.applied, seen.audit_head);
            sights.push((node, NodeProgress { applied, audit_head, ..NodeProgress::default() }));
        }
        let equal = sights.windows(2).all(|pair| pair[0].1.applied == pair[1].1.applied);
        let still = before == sights;
        before = sights;
        (equal && still).then(|| before.clone())
    });
    let together = together.await;
    together.with_context(|| format!("they stand at {before:?}"))
}

/// Compares the state hashes of all nodes at the same log index.
///
/// # Errors
/// If two hashes at one index differ, or if the nodes do not reach the same index in time.
pub async fn equal_hashes(cluster: &Cluster) -> Result<()> {
    let compared = until(EQUAL_WITHIN, "state hashes of one index", async || {
        let mut hashes: Vec<StateHash> = Vec::new();
        for node in cluster.ids() {
            let client = cluster.operator_at(node).ok()?.with_deadline(ANSWERED_WITHIN);
            let asked = client.send::<(), StateHash>(ApiCall::get("/v1/admin/cluster/hash"));
            hashes.push(asked.await.ok()?.value);
        }
        let one_index = hashes.windows(2).all(|pair| pair[0].applied == pair[1].applied);
        one_index.then_some(hashes)
    });
    let hashes = compared.await?;
    let equal = hashes.windows(2).all(|pair| pair[0].hash == pair[1].hash);
    ensure!(equal, "the nodes keep different things: {hashes:?}");
    Ok(())
}

#[derive(Clone)]
struct FinalReader {
    asker: HttpClient,
    url: String,
    operator: String,
}

impl FinalReader {
    async fn reading(&self, node: u64, ids: &Arc<Vec<String>>, after: u64) -> Result<NodeOrders> {
        let current = self.orders(ids, "read=linearizable".to_owned()).await?;
        let own = self.orders(ids, format!("after={after}")).await?;
        let listed = self.list(after).await?;
        Ok(NodeOrders { node, current, own, listed })
    }

    async fn orders(
        &self,
        ids: &Arc<Vec<String>>,
        freshness: String,
    ) -> Result<BTreeMap<String, Value>> {
        let next = Arc::new(AtomicUsize::new(0));
        let mut readers = JoinSet::new();
        for _ in 0..READERS {
            let (looker, ids, next) = (self.clone(), Arc::clone(ids), Arc::clone(&next));
            let freshness = freshness.clone();
            readers.spawn(async move {
                let mut found = Vec::new();
                while let Some(id) = ids.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let path = format!("/v1/order/{id}?{freshness}");
                    if let Some(order) = looker.ask(&path).await? {
                        found.push((id.clone(), order));
                    }
                }
                anyhow::Ok(found)
            });
        }
        let mut orders = BTreeMap::new();
        while let Some(found) = readers.join_next().await {
            orders.extend(found.context("a reader panicked")??);
        }
        Ok(orders)
    }

    async fn list(&self, after: u64) -> Result<BTreeSet<String>> {
        let mut listed = BTreeSet::new();
        let mut cursor = String::new();
        loop {
            let path = format!("/v1/admin/orders?limit=100&after={after}{cursor}");
            let page = self.ask(&path).await?.context("there is no list")?;
            let rows = page["data"].as_array().context("a page has rows")?;
            listed.extend(rows.iter().filter_map(order_id));
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return Ok(listed),
            }
        }
    }

    /// Reads a path from the node, with retries, and returns the body. `None` if the node does not
    /// know the order.
    async fn ask(&self, path: &str) -> Result<Option<Value>> {
        let request = Request::get(path, &self.operator);
        let give_up = Instant::now() + ANSWERED_WITHIN;
        let mut again = interval(AGAIN);
        loop {
            again.tick().await;
            match self.asker.send(&self.url, &request).await {
                HttpOutcome::Done { body, .. } => return Ok(Some(body)),
                HttpOutcome::Refused { why, again: false } if why.starts_with("order_unknown") => {
                    return Ok(None);
                }
                HttpOutcome::Refused { why, again: false } => bail!("{path}: {why}"),
                HttpOutcome::Refused { why, again: true } | HttpOutcome::Unknown(why) => {
                    ensure!(Instant::now() < give_up, "{path}: {why}");
                }
            }
        }
    }
}
