//! A test that controls each step: starts a cluster with customers, injects faults and checks the
//! result. Only one such test runs on a machine at a time, since each needs all of its processors.

mod backup;
mod gateway;
mod upgrade;

pub use backup::Loss;
pub use gateway::{GatewayRun, Nodes, misbehaviour};

use crate::check::{acknowledged, replicas};
use crate::cluster::{Cluster, ClusterSetup, READY_WITHIN, until};
use crate::final_state;
use crate::history::{self, Config, Header, HistoryLine, Recorder, Summary};
use crate::random::Random;
use crate::run_lock::TestFolder;
use crate::shop::{Shop, ShopSize};
use crate::workload::{RunningWorkload, Scene};
use anyhow::{Context, Result, bail, ensure};
use serde_json::json;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

/// Time within which `DrillLoad::orders_between` orders must be acknowledged. It limits how long a
/// cluster with a majority may acknowledge nothing.
const GOES_ON_WITHIN: Duration = Duration::from_secs(30);
/// Upper limit of the random number of orders that a test waits for before a fault. That many take
/// about two seconds.
const ORDERS_OF_A_MOMENT: usize = 200;
/// Maximum number of printed violations.
const SHOWN: usize = 10;

/// Number and pace of the orders in a run. Each order is read from every node at the end, which
/// takes as long as placing it.
#[derive(Clone, Copy, Debug)]
pub struct DrillLoad {
    /// Minimum time between two orders of a client.
    pace: Duration,
    /// Number of orders that must be acknowledged before a fault and again after it.
    orders_between: u64,
}

impl DrillLoad {
    /// Load of the commands of `cargo xtask chaos`.
    pub const FULL: Self = Self { pace: Duration::from_millis(50), orders_between: 150 };
    /// Load of tests: as many orders a second as [`Self::FULL`], but fewer between two faults.
    pub const BRIEF: Self = Self { orders_between: 60, ..Self::FULL };
    /// Load of a test with many restarts, which are slow on a busy machine.
    pub const LIGHT: Self = Self { pace: Duration::from_millis(150), orders_between: 40 };
}

/// A cluster under load.
#[derive(Debug)]
pub struct DrillRun {
    /// Processes of the cluster.
    pub cluster: Cluster,
    /// Random number generator of the run.
    pub random: Random,
    load: RunningWorkload,
    orders_between: u64,
    recorder: Arc<Recorder>,
    operator: String,
    shop: Arc<Shop>,
    // Must be the last field, so that the next run begins after the processes above have ended.
    place: TestFolder,
}

impl DrillRun {
    /// Starts a cluster in the folder `name` below `root`, creates restaurants and accounts, and
    /// starts the customers. Deletes the files of an earlier run.
    ///
    /// # Errors
    /// If the cluster does not start.
    pub async fn begin(
        name: &'static str,
        root: &Path,
        setup: ClusterSetup,
        DrillLoad { pace, orders_between }: DrillLoad,
    ) -> Result<Self> {
        let place = TestFolder::take(name, root).await?;
        let mut random = Random::new(place.seed);
        let mut cluster = Cluster::start(&place.dir, setup).await?;
        let shop = Arc::new(Shop::open(&mut cluster, ShopSize::default()).await?);
        shop.without_alerts(cluster.urls()).await?;
        let header = Header {
            seed: place.seed,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            run: name.to_owned(),
            config: Config {
                workload: "orders".to_owned(),
                more: json!({
                    "nodes": cluster.ids(),
                    "certificates": setup.certificates,
                    "keep_log_entries": setup.keep_log_entries,
                    "snapshot_every_entries": setup.snapshot_every_entries,
                })
                .as_object()
                .cloned()
                .unwrap_or_default(),
                ..Config::default()
            },
        };
        let recorder = Arc::new(Recorder::begin(&place.dir.join("history.jsonl"), &header)?);
        let operator = shop.operator.clone();
        let scene =
            Scene::set(Arc::clone(&shop), cluster.doors(), Arc::clone(&recorder), place.seed)?;
        let load = RunningWorkload::rush(&Arc::new(scene), &mut random, pace);
        let mut run =
            Self { cluster, random, load, orders_between, recorder, operator, shop, place };
        run.go_on().await?;
        Ok(run)
    }

    /// Waits until a number of further orders are acknowledged.
    ///
    /// # Errors
    /// If the orders are not acknowledged in time.
    pub async fn go_on(&mut self) -> Result<()> {
        self.load.more(self.orders_between, GOES_ON_WITHIN).await
    }

    /// Waits for a random, small number of acknowledged orders, so that the next fault hits the
    /// nodes at a random moment.
    ///
    /// # Errors
    /// If the orders are not acknowledged in time.
    pub async fn some_moment(&mut self) -> Result<()> {
        let orders = self.random.below(ORDERS_OF_A_MOMENT) + 1;
        self.load.more(orders as u64, GOES_ON_WITHIN).await
    }

    /// Kills these nodes at once with SIGKILL.
    ///
    /// # Errors
    /// If one of the nodes is not running.
    pub async fn kill(&mut self, nodes: &[u64]) -> Result<()> {
        self.recorder.nemesis("kill", json!({"nodes": nodes}));
        self.cluster.kill_together(nodes).await
    }

    /// Restarts a node without waiting until it is ready.
    ///
    /// # Errors
    /// If the node is running.
    pub fn wake(&mut self, node: u64) -> Result<()> {
        self.recorder.nemesis("restart", json!({"nodes": [node]}));
        self.cluster.restart(node)
    }

    /// Restarts these nodes and waits until they are ready.
    ///
    /// # Errors
    /// If one of the nodes is not ready in time.
    pub async fn restart(&mut self, nodes: &[u64]) -> Result<()> {
        self.recorder.nemesis("restart", json!({"nodes": nodes}));
        for node in nodes {
            self.cluster.restart(*node)?;
        }
        for node in nodes {
            self.cluster.wait_ready(*node).await?;
        }
        Ok(())
    }

    /// Adds to the history a fault that the test itself injected into a node.
    pub fn note(&self, what: &str, node: u64) {
        self.recorder.nemesis(what, json!({"node": node}));
    }

    /// Creates a snapshot on each of these nodes, and waits until its Raft log is truncated beyond
    /// this index.
    ///
    /// # Errors
    /// If a log is not truncated.
    pub async fn purge_beyond(&mut self, nodes: &[u64], index: u64) -> Result<()> {
        for node in nodes {
            self.cluster.snapshot(*node).await?;
            let what = format!("node {node} to purge its log up to {index}");
            let purged = until(READY_WITHIN, &what, async || {
                let purged = self.cluster.sight(*node).await?.purged;
                purged.filter(|purged| *purged > index)
            });
            let purged = purged.await?;
            self.recorder.nemesis("purged", json!({"node": node, "up_to": purged}));
        }
        Ok(())
    }

    /// Stops the customers and compares the nodes with each other, but not with the history. For
    /// runs that lose acknowledged orders on purpose.
    ///
    /// # Errors
    /// If the nodes differ.
    pub async fn end_after_loss(self) -> Result<()> {
        // Bound first and therefore dropped last, after the processes of the cluster.
        let Self { place, cluster, load, recorder, .. } = self;
        load.finish().await.with_context(|| place.to_string())?;
        recorder.end()?;
        final_state::quiet_sights(&cluster).await?;
        final_state::equal_hashes(&cluster).await.with_context(|| place.to_string())?;
        drop(cluster);
        place.remove_state()
    }

    /// Stops the customers and runs all checks.
    ///
    /// # Errors
    /// A violation, with the location of the history.
    pub async fn end(self) -> Result<Summary> {
        // Bound first and therefore dropped last, after the processes of the cluster.
        let Self { place, mut cluster, load, recorder, operator, .. } = self;
        let judged = async {
            load.finish().await?;
            let history = recorder.end()?;
            judge(&mut cluster, &operator, &history).await?;
            anyhow::Ok(history::summary(&history))
        };
        let summary = judged.await;
        recorder.end()?;
        let summary = summary.with_context(|| place.to_string())?;
        let Summary { acknowledged, unknown, rejected, longest_gap } = summary;
        eprintln!(
            "{place}: {acknowledged} acknowledged, {unknown} unknown, {rejected} rejected, \
             longest gap {:.2} s, nothing lost",
            longest_gap.as_secs_f64()
        );
        drop(cluster);
        place.remove_state()?;
        Ok(summary)
    }
}

async fn judge(cluster: &mut Cluster, operator: &str, history: &[HistoryLine]) -> Result<()> {
    cluster.check_healthy()?;
    let sights = final_state::quiet_sights(cluster).await?;
    let readings = final_state::read_all(cluster, operator, history).await?;
    ensure!(readings.len() == cluster.ids().len(), "not every node was read");
    let apart = replicas::check(&sights).into_iter().map(|violation| violation.to_string());
    let wrong = acknowledged::check(history, &readings);
    let wrong: Vec<_> = apart.chain(wrong.iter().map(ToString::to_string)).collect();
    if !wrong.is_empty() {
        let shown = wrong.iter().take(SHOWN).cloned().collect::<Vec<_>>().join("\n");
        bail!("{} violations, the first:\n{shown}", wrong.len());
    }
    final_state::equal_hashes(cluster).await?;
    cluster.check_healthy()
}
