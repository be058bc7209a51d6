//! Proves the backup: restores a copy beside the running node, with a recovery file or with the
//! node's own keys.

use super::choosing::only_one;
use super::recovery_file::RecoveryFile;
use super::{drill, replay, restore};
use crate::troubles::Troubles;
use anyhow::{bail, ensure};
use archive::{Archive, Position};
use cluster_config::Config;
use cluster_config::entered::{EnteredCold, EnteredServices};
use domain::time::Timestamp;
use node_process::backup_state::BackupState;
use node_process::clock;
use raft::CityHandle;
use serde::{Deserialize, Serialize};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};
use tokio::runtime::Handle;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// Time limit of a proof, in seconds.
pub(crate) const PROOF_WITHIN_S: u32 = 3_600;
/// Time for which a proof waits for the backup, beyond the interval of its uploads.
const CURRENT_WITHIN: Duration = Duration::from_secs(120);
/// Interval of the looks at the backup meanwhile.
const LOOK: Duration = Duration::from_millis(500);
/// Free space that a proof needs, in sizes of the state: its download, its copy, and a reserve.
const SPACE_FACTOR: u64 = 3;
/// Longest stored reason of a failure, in characters.
const REASON_LETTERS: usize = 600;

/// Content of the setup's part `KeysProof`.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct RecoveryRecord {
    pub(crate) proof: Option<ProofAttempt>,
    /// Index and time of the last entry that a restore from a recovery file has brought back.
    pub(crate) restored: Option<(u64, Timestamp)>,
}

/// The last proof that was started.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct ProofAttempt {
    /// Fingerprint of the file.
    pub(crate) of: String,
    pub(crate) node: u64,
    pub(crate) at: Timestamp,
    /// `None` until it has ended.
    pub(crate) result: Option<Result<(), String>>,
}

/// Parts of the running node that a proof uses.
pub(crate) struct ProofContext {
    pub(crate) city: CityHandle,
    pub(crate) backup: BackupState,
    pub(crate) troubles: Troubles,
    /// Configuration of the node, with the entered services.
    pub(crate) config: Arc<Config>,
    pub(crate) cold: Option<EnteredCold>,
}

/// Folder of the one proof that a node runs at a time. It is deleted when this is dropped, and
/// after a crash by the next start, since its name ends in `.part`.
pub(crate) struct ProofFolder(PathBuf);

impl ProofFolder {
    pub(crate) fn path(config: &Config) -> PathBuf {
        config.node.data_dir.join("proof.part")
    }

    /// Creates the folder. Fails with `AlreadyExists` while another proof has it.
    pub(crate) fn take(config: &Config) -> io::Result<Self> {
        let path = Self::path(config);
        fs::DirBuilder::new().mode(0o700).create(&path).map(|()| Self(path))
    }
}

impl Drop for ProofFolder {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.0) {
            tracing::error!(%error, "delete {}, which stops further proofs", self.0.display());
        }
    }
}

/// Runs a drill up to the entry `index` at least, with the keys and places of a recovery file or
/// else with the node's. The caller has compared the file's places with the city's.
///
/// # Errors
/// The reason why a restore would fail or lose something.
pub(crate) async fn run(
    parts: ProofContext,
    file: Option<(RecoveryFile, Config)>,
    index: u64,
    scratch: &ProofFolder,
) -> Result<(), String> {
    let (troubles, config) = (parts.troubles.clone(), Arc::clone(&parts.config));
    let (backup, is_weekly) = (parts.backup.clone(), file.is_none());
    let ended = Box::pin(on_own_thread(parts, file, index, scratch)).await;
    let ended =
        ended.map_err(|why| String::from_iter(format!("{why:#}").chars().take(REASON_LETTERS)));
    // A failure with a file is shown at its step, and a failing backup is a trouble already.
    if ended.is_ok() || (is_weekly && backup.known().problems.is_empty()) {
        let at = clock::now();
        troubles.backup(&config, at, |memory| memory.note_proof(at, ended.clone()));
    }
    ended
}

async fn on_own_thread(
    parts: ProofContext,
    file: Option<(RecoveryFile, Config)>,
    index: u64,
    ProofFolder(scratch): &ProofFolder,
) -> anyhow::Result<()> {
    // A drill computes for long, so it has a thread of its own, which ends when the node stops.
    let (scratch, stop) = (scratch.clone(), CancellationToken::new());
    let _stops = stop.clone().drop_guard();
    let within = Duration::from_secs(PROOF_WITHIN_S.into());
    let work = move || {
        Handle::current().block_on(async {
            tokio::select! {
                biased;
                () = stop.cancelled() => bail!("this node is stopping"),
                () = tokio::time::sleep(within) => bail!("the test restore took over an hour"),
                ended = Box::pin(restore_copy(&parts, file, index, &scratch)) => ended,
            }
        })
    };
    tokio::task::spawn_blocking(work).await?.map_err(|error: anyhow::Error| {
        match error.downcast_ref().is_some_and(archive::Error::is_loss) {
            true => anyhow::anyhow!("{error:#}. Choose another folder for the backup"),
            false => error,
        }
    })
}

/// Writes the folder of a recovery file as a restore does, and returns its configuration.
fn config_of(
    parts: &ProofContext,
    (file, settings): (RecoveryFile, Config),
    scratch: &Path,
) -> anyhow::Result<Config> {
    let written = file.folder.with_authority()?.write_config(&scratch.join("folder"), settings)?;
    let mut config = Config::load(&written)?;
    config.setup.folders.clone_from(&parts.config.setup.folders);
    // A restored city finds its cold storage in its own state.
    let (backup, cold) = (file.backup, parts.cold.clone());
    Ok(config.with_entered(&EnteredServices { backup, cold, ..Default::default() })?)
}

async fn restore_copy(
    parts: &ProofContext,
    file: Option<(RecoveryFile, Config)>,
    index: u64,
    scratch: &Path,
) -> anyhow::Result<()> {
    let fingerprint = file.as_ref().map(|(file, settings)| file.fingerprint(settings));
    let config = match file {
        Some(file) => config_of(parts, file, scratch)?,
        None => (*parts.config).clone(),
    };
    let (archive, base) = current(parts, &config, index).await?;
    let needed = archive.base(base).await?.size() * SPACE_FACTOR;
    let disk = parts.city.status().disk;
    ensure!(
        disk.is_none_or(|it| it.free_bytes > needed + it.needed_bytes),
        "the disk is too full for a test restore, which needs {} MiB beside the node's reserve: \
         free some space",
        needed.div_ceil(1 << 20)
    );
    let settings = replay::beside_node(crate::settings::storage_key(&config.secrets.city_key)?);
    drill::run(&archive, &config, &scratch.join("state"), &settings).await?;
    if let Some(fingerprint) = fingerprint {
        archive.note_proof(&fingerprint).await?;
    }
    Ok(())
}

/// Waits until the backup has the entry `index`. Returns it with its newest copy of the state.
async fn current(
    parts: &ProofContext,
    config: &Config,
    index: u64,
) -> anyhow::Result<(Archive, Position)> {
    let within = CURRENT_WITHIN + Duration::from_secs(parts.config.backup.every_s.into());
    let (of, mut since) = (parts.city.incarnation(), Instant::now());
    loop {
        parts.backup.want_log();
        tokio::time::sleep(LOOK).await;
        let known = parts.backup.known();
        let problem = known.problems.values().next();
        let has_keys = known.keys_ms.is_some();
        if known.is_making() && problem.is_none() {
            since = Instant::now();
        } else if has_keys && known.base.is_some() || problem.is_some() {
            let (archive, found) = restore::open(config, None).await?;
            let history = only_one(&archive, found.current()).await?;
            if let Some(own) = history.filter(|it| it.incarnation() == of) {
                let (bases, log) =
                    (archive.bases(&own).await?, archive.newest_segment(&own).await?);
                let end = log.map_or(0, |it| it.segment.end());
                if let Some(&base) = bases.last()
                    && end > index.max(base.index)
                    && !known.is_making()
                {
                    return Ok((archive, base));
                }
            }
        }
        if since.elapsed() > within {
            let why = problem.map_or("see `fdctl backup status`", String::as_str);
            bail!("the newest changes do not reach the backup: {why}");
        }
    }
}
