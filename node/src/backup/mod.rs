//! Backup of the city. The leader uploads the log (log.rs). One follower uploads the whole state
//! from time to time (base.rs). Every node uploads people's encryption keys
//! (keys.rs). Requests never wait for any of it. following.rs starts these tasks, and restore.rs
//! restores a city. A copy of the city writes a history of its own, which comparing.rs and
//! rivals.rs find.

mod base;
mod choosing;
mod cold_prune;
mod commands;
mod comparing;
mod drill;
mod erasures;
mod following;
mod from_node;
mod from_snapshot;
mod key_census;
mod keys;
mod later;
mod later_money;
mod log;
mod own_history;
pub(crate) mod passphrase;
pub(crate) mod proof;
mod pruning;
pub(crate) mod recovery_file;
pub(crate) mod recovery_state;
mod rekeying;
mod replay;
mod restore;
mod rivals;
mod saved_places;
mod verify;

pub(crate) use choosing::SeveralHistories;
pub use cold_prune::ColdPrune;
pub use commands::BackupCommand;
pub(crate) use following::BackupTask;
pub(crate) use from_node::from_node;
pub(crate) use from_snapshot::from_snapshot;
use node_process::backup_state::BackupPart;
pub(crate) use restore::{FromBackup, REHEARSAL, RestoreReport, check_complete, is_rehearsal};
pub(crate) use saved_places::with_saved_places;

use crate::places;
use crate::setup::Setup;
use anyhow::Context;
use api::version::VERSION;
use archive::{Archive, Destination, Keys, Owner};
use cluster_config::Config;
use node_people::vault::Vault;
use node_process::backup_state::{BackupState, versions_warning};
use node_process::metrics::Metrics;
use node_process::threads::LongReads;
use raft::CityHandle;
use recovery_state::FileState;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::Reader;
use tokio::time::{Interval, MissedTickBehavior, interval};

/// Names of the two places in the configuration.
const TO: &str = "backup.to";
const VAULT: &str = "backup.vault";
/// Time in which a place must answer a few small requests.
const LOOK_WITHIN: Duration = Duration::from_secs(10);
/// Longest interval at which a node checks that the backup still has what was written.
const CHECK_EVERY: Duration = Duration::from_secs(60);
/// Number of upload intervals between two such checks, if that is sooner.
const UPLOADS_PER_CHECK: u32 = 6;
/// Number of upload intervals after which an unfinished upload is a problem.
const ROUNDS_BEHIND: u32 = 3;

/// Settings, keys and locations that the backup tasks share.
#[derive(Clone)]
struct Backup {
    of: BackupContext,
    config: Arc<Config>,
    /// True if the places come from the desk.
    is_entered: bool,
    owner: Owner,
    keys: Arc<Keys>,
    to: Destination,
    keys_to: Destination,
    every: Duration,
    base_every: Duration,
    base_every_entries: u64,
    old_versions_expire: bool,
    key_uploads: keys::KeyUploads,
    history: own_history::OwnHistory,
    /// Held while objects are deleted, or written again, which would bring deleted ones back.
    tidying: Arc<tokio::sync::Mutex<()>>,
    /// Data folder of this node, in which a snapshot's files are linked while a full backup is
    /// made.
    data_dir: PathBuf,
    storage_key: storage::Key,
}

/// Parts of the node that the backup tasks use.
#[derive(Clone)]
pub(crate) struct BackupContext {
    pub(crate) city: CityHandle,
    pub(crate) reader: Reader,
    pub(crate) setup: Setup,
    pub(crate) vault: Vault,
    pub(crate) metrics: Metrics,
    pub(crate) state: BackupState,
    pub(crate) long_reads: LongReads,
    /// Last log entry that derived data includes. 0 while the node starts.
    pub(crate) reached: tokio::sync::watch::Receiver<u64>,
}

impl Backup {
    /// Reads the backup settings from the configuration. `None` if it names no backup location.
    ///
    /// # Errors
    /// If a file with keys or credentials cannot be read.
    fn new(
        config: Arc<Config>,
        city_key: &[u8; 32],
        of: BackupContext,
    ) -> anyhow::Result<Option<Self>> {
        let Some(to) = places::destination(&config.backup.place)? else { return Ok(None) };
        let keys_to = places::destination(config.backup.keys_place())?.context(VAULT)?;
        Ok(Some(Self {
            of,
            owner: places::owner(&config),
            keys: Arc::new(places::keys(&config, city_key)?),
            to,
            keys_to,
            every: Duration::from_secs(config.backup.every_s.into()),
            base_every: Duration::from_secs(u64::from(config.backup.base_every_h) * 3_600),
            base_every_entries: config.backup.base_every_entries,
            old_versions_expire: config.backup.old_versions_expire,
            key_uploads: keys::KeyUploads::default(),
            history: own_history::OwnHistory::default(),
            tidying: Arc::default(),
            data_dir: config.node.data_dir.clone(),
            storage_key: storage::Key::of_city(city_key),
            is_entered: false,
            config,
        }))
    }

    fn open(&self, at: &Destination) -> Result<Archive, archive::Error> {
        Archive::open(at, Arc::clone(&self.keys), VERSION)
    }

    /// Returns the reason why empty nodes must not found a city, if there is one. A new city would
    /// hide the loss of the old one, and replace the keys of its people in the backup.
    async fn objection_to_founding(&self) -> Option<String> {
        let why = match tokio::time::timeout(LOOK_WITHIN, self.holds_a_city()).await {
            Ok(Ok(false)) => return None,
            Ok(Ok(true)) => {
                "all nodes are empty, but the backup has a city. Restore it with `fdctl backup \
                 restore`. To found a new city instead, set other places in `backup.to` and \
                 `backup.vault`"
            }
            Ok(Err(error)) => {
                self.failed(BackupPart::Log, &error);
                "the city is not founded, because the backup cannot be read and may have one. The \
                 log of this node names the cause"
            }
            Err(_) => "the city is not founded, because the store of the backup does not answer",
        };
        Some(why.to_owned())
    }

    /// Returns whether the backup location or the location for people's encryption keys already
    /// contains data of a city.
    async fn holds_a_city(&self) -> Result<bool, archive::Error> {
        if !self.open(&self.to)?.opened().await?.is_empty() {
            return Ok(true);
        }
        self.open(&self.keys_to)?.has_keys().await
    }

    /// Opens a backup location and checks that this city may write there. Retries until it
    /// succeeds.
    async fn claimed(&self, part: BackupPart, at: &Destination) -> Archive {
        let mut ticks = ticks(self.every);
        loop {
            ticks.tick().await;
            match self.look(part, self.claim(at)).await {
                Ok(archive) => return archive,
                Err(error) => self.failed(part, &error),
            }
        }
    }

    /// Runs a few small requests, and shows a problem while they are overdue.
    async fn look<T>(&self, part: BackupPart, step: impl Future<Output = T>) -> T {
        self.of.state.watch(part, LOOK_WITHIN, Box::pin(step)).await
    }

    /// Runs an upload or a listing, and shows a problem while it is some rounds behind.
    async fn transfer<T>(&self, part: BackupPart, step: impl Future<Output = T>) -> T {
        let within = (self.every * ROUNDS_BEHIND).clamp(LOOK_WITHIN, CHECK_EVERY);
        self.of.state.watch(part, within, Box::pin(step)).await
    }

    async fn claim(&self, at: &Destination) -> Result<Archive, archive::Error> {
        let archive = self.open(at)?;
        archive.claim(&self.owner).await?;
        Ok(archive)
    }

    /// Records in the backup that the city, since its founding or last restore, has been opened for
    /// orders. Restores ignore a city that has never taken orders.
    async fn mark_open(&self, archive: &Archive, is_marked: &mut bool) -> anyhow::Result<()> {
        // An entered backup begins only at the opening. Until it has a full backup, restores must
        // still choose the city from before.
        if self.is_entered && self.of.state.known().base.is_none() {
            return Ok(());
        }
        if !*is_marked && self.of.reader.view().city()?.is_some_and(|city| !city.is_closed()) {
            archive.mark_open(self.of.city.incarnation()).await?;
            *is_marked = true;
        }
        Ok(())
    }

    fn recovery_file(&self) -> anyhow::Result<FileState> {
        FileState::of(&self.of.setup, &self.of.reader, &self.of.vault)
    }

    fn leads(&self) -> bool {
        self.of.city.leadership().borrow().leads
    }

    fn check_every(&self) -> Duration {
        CHECK_EVERY.min(self.every * UPLOADS_PER_CHECK)
    }

    /// Checks the place that the configuration names in `setting`, and claims it again if it was
    /// emptied. Returns whether it was.
    async fn check_place(&self, archive: &Archive, setting: &'static str) -> anyhow::Result<bool> {
        let lost = archive.renew_claim(&self.owner).await?;
        self.check_versions(archive, setting);
        Ok(lost.inspect(|error| self.lost(setting, error)).is_some())
    }

    /// Warns if a bucket has turned out to keep deleted objects.
    fn check_versions(&self, archive: &Archive, setting: &'static str) {
        let setting = if self.keys_to == self.to { TO } else { setting };
        if archive.keeps_versions() && !self.old_versions_expire {
            self.of.state.note(|known| {
                if known.versioned.insert(setting) {
                    tracing::warn!("{}", versions_warning(setting));
                }
            });
        }
    }

    /// Records that an object has vanished from the place in `setting`, or is damaged.
    fn lost(&self, setting: &str, error: &archive::Error) {
        tracing::error!("{setting} has lost an object: {error}. A new copy is written");
        self.of.metrics.backup_lost();
        self.of.state.note(|known| {
            known.lost_at = Some(Instant::now());
            known.losses += u64::from(setting == TO);
        });
    }

    /// Records that a part of the backup has failed. Writes a log message if the error is new.
    fn failed(&self, part: BackupPart, error: &(dyn std::error::Error + 'static)) {
        self.of.metrics.backup_failed();
        let why = in_words(error);
        if self.of.state.fails(part, &why) {
            tracing::error!("{}: {why}. This is tried again", part.failure());
        }
    }

    /// Records that a part of the backup has succeeded. Writes a log message if it had failed
    /// before.
    fn works(&self, part: BackupPart) {
        if self.of.state.works(part) {
            tracing::info!(?part, "the backup works again");
        }
    }
}

/// Returns an error with its causes.
fn in_words(error: &(dyn std::error::Error + 'static)) -> String {
    let causes = std::iter::successors(error.source(), |error| error.source());
    causes.fold(error.to_string(), |text, cause| {
        let cause = cause.to_string();
        if text.contains(&cause) { text } else { format!("{text}: {cause}") }
    })
}

fn ticks(every: Duration) -> Interval {
    let mut ticks = interval(every);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}
