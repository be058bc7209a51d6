//! Makes a node use the values that its city has stored, and compares its other settings with
//! those of the other nodes.
//!
//! All parts of a node are built from one configuration, whose `[city]` is replaced here. An empty
//! node receives the stored values only later. If they differ, it stops and is built again.

use cluster_config::{Config, SharedSettings};
use futures_util::future::join_all;
use node_people::vault::{PeerTopic, Vault};
use parking_lot::Mutex;
use raft::CityHandle;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use storage::Reader;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

/// Timeout for the settings of another node.
const WITHIN: Duration = Duration::from_secs(2);
/// Shortest and longest pause between two comparisons. It grows while nothing differs, since
/// settings change only at a start, and the node that starts compares at once.
const AGAIN: RangeInclusive<Duration> = Duration::from_secs(1)..=Duration::from_secs(120);

/// Results of comparing this node's configuration with the city and with the other nodes.
#[derive(Debug)]
pub(crate) struct SettingsCheck {
    /// Table `[city]` from which the node's parts are built.
    used: cluster_config::CityConfig,
    /// Warnings about the values of the file that stored ones have replaced.
    ignored: Vec<String>,
    pub(crate) shared: SharedSettings,
    /// Warnings about the nodes that have other settings.
    differing: Mutex<Vec<String>>,
    /// Signal that the city is founded, and that this node uses its values.
    pub(crate) confirmed: CancellationToken,
    /// Signal that the city has other values or keys than this node uses.
    pub(crate) outdated: CancellationToken,
    /// File of a node of `fdnode serve`, which it changes itself. Unset for any other node.
    pub(crate) served_file: OnceLock<PathBuf>,
    /// Signal that new keys wait in that file's folder.
    pub(crate) has_new_keys: Notify,
}

impl SettingsCheck {
    /// Writes the stored values into `config`, if this node has them already.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub(crate) fn adopt(config: &mut Config, reader: &Reader) -> anyhow::Result<Arc<Self>> {
        let (mut ignored, confirmed) = (Vec::new(), CancellationToken::new());
        if let Some(city) = reader.view().city()? {
            let stored = config.city.as_stored(&city);
            ignored = config.city.ignored_for(&stored);
            ignored.iter().for_each(|what| tracing::error!("{what}"));
            config.city = stored;
            confirmed.cancel();
        }
        Ok(Arc::new(Self {
            used: config.city.clone(),
            ignored,
            shared: SharedSettings::of(config),
            differing: Mutex::default(),
            confirmed,
            outdated: CancellationToken::new(),
            served_file: OnceLock::new(),
            has_new_keys: Notify::new(),
        }))
    }

    /// Warnings for `/health`. Anybody can read them, so they have no values but those of `[city]`.
    pub(crate) fn warnings(&self) -> Vec<String> {
        [self.ignored.clone(), self.differing.lock().clone()].concat()
    }

    /// Waits for the stored values, and then compares settings with the other nodes. Returns only
    /// if this node must not go on.
    pub(crate) async fn run(&self, city: &CityHandle, reader: &Reader, vault: &Vault) {
        let mut applied = city.applied_watch();
        let stored = loop {
            match reader.view().city() {
                Ok(Some(stored)) => break self.used.as_stored(&stored),
                Ok(None) => {}
                Err(error) => return city.stop_for(format!("the city cannot be read: {error}")),
            }
            if applied.changed().await.is_err() {
                return;
            }
        };
        if !self.used.ignored_for(&stored).is_empty() {
            return self.outdated.cancel();
        }
        self.confirmed.cancel();
        let mut pause = *AGAIN.start();
        loop {
            if self.compare(city, vault).await {
                pause = *AGAIN.start();
            }
            tokio::time::sleep(pause).await;
            pause = (pause * 2).min(*AGAIN.end());
        }
    }

    /// Asks all other members for their settings. Returns true if some differ.
    async fn compare(&self, city: &CityHandle, vault: &Vault) -> bool {
        let (status, mut asked) = (city.status(), Vec::new());
        for other in status.members.iter().filter(|it| it.member.id != status.node_id) {
            asked.push(self.difference(city, vault, other.member.id));
        }
        let found: Vec<String> = join_all(asked).await.into_iter().flatten().collect();
        let before = std::mem::replace(&mut *self.differing.lock(), found.clone());
        found.iter().filter(|it| !before.contains(it)).for_each(|what| tracing::warn!("{what}"));
        !found.is_empty()
    }

    /// Describes how node `id` differs. `None` if it does not, or gives no answer.
    async fn difference(&self, city: &CityHandle, vault: &Vault, id: u64) -> Option<String> {
        let answer = vault.ask_about(city, id, PeerTopic::Settings, WITHIN).await?;
        let keys = self.shared.differences(&serde_json::from_slice(&answer).ok()?).join(", ");
        let remedy = "set the same on all nodes, and restart those that you change";
        (!keys.is_empty()).then(|| format!("{keys}: differs from node {id}; {remedy}"))
    }
}
