//! Uploads the whole state every few hours, after many log entries, or when an operator requests
//! it. The files are those of a snapshot, which the node makes anyway.

use super::places::{Exposure, is_spread};
use super::recovery_state::{FileState, own_fingerprint};
use super::{Backup, BackupPart, TO, keys, ticks};
use anyhow::{Context, bail, ensure};
use archive::{Archive, BaseBackup, History};
use domain::Level;
use node_process::clock;
use node_process::time_check::TimeCheck;
use raft::Replay;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::time::Instant;

/// Delay between the turns of two nodes to make a due full backup. A node makes it only if the
/// nodes before it have not.
const PATIENCE: Duration = Duration::from_secs(5 * 60);
/// Timeout for a snapshot.
const SNAPSHOT_WITHIN: Duration = Duration::from_secs(120);
/// Temporary folders for a full backup, inside the data folder. After a crash, the next start
/// deletes them because their names end in `.part`.
const FILES: &str = "backup-files.part";
const OPENED: &str = "backup-state.part";

/// Uploads a full backup whenever one is due or requested. Never returns.
pub(super) async fn run(backup: &Backup) {
    let (mut ticks, mut claimed) = (ticks(backup.every), None::<Archive>);
    // A request that has failed is repeated, so that its problem stays until it has succeeded.
    let mut is_wanted = false;
    // Time at which this node first saw that a full backup is missing or too many entries old.
    let mut lacks_since = None;
    let (mut looked, mut has_failed, mut writer) = (None::<Instant>, false, None);
    loop {
        tokio::select! {
            () = backup.of.state.base_requested() => {}
            _ = ticks.tick() => {}
        }
        if backup.is_entered {
            // Nodes join, and disks are mounted, without a change of the settings.
            let exposed = Exposure::of_backup(&backup.config, is_spread(&backup.of.city));
            backup.of.state.warn("folder", exposed);
        }
        let asked = backup.of.state.known().asked();
        let is_early = looked.is_some_and(|looked| looked.elapsed() < backup.check_every());
        let is_incomplete = backup.of.state.known().is_incomplete();
        if is_early && (has_failed || !(is_incomplete || lacks_base(backup))) && asked.is_none() {
            continue;
        }
        looked = Some(Instant::now());
        is_wanted |= asked.is_some();
        let made = async {
            let archive = match claimed.take() {
                Some(archive) => archive,
                None => backup.look(BackupPart::Base, backup.claim(&backup.to)).await?,
            };
            let archive = &*claimed.insert(archive);
            backup.look(BackupPart::Base, backup.check_place(archive, TO)).await?;
            backup.look(BackupPart::Base, raise_format(backup, archive)).await?;
            backup.look(BackupPart::Base, note_proof(backup, archive)).await?;
            let history = Box::pin(backup.history.reaching(backup, archive, 0)).await?;
            let is_same = writer.replace(history.writer()) == Some(history.writer());
            let newest = newest(backup, archive, &history, is_same);
            let newest = backup.transfer(BackupPart::Base, newest).await?;
            if let Some(base) = newest.as_ref().filter(|_| !is_wanted) {
                backup.transfer(BackupPart::Base, backup.mark_open(archive, &mut false)).await?;
                check_log(backup, archive, &history, base).await?;
            }
            if asked.is_some() {
                // Whoever waits must not take an older failure for that of this request.
                backup.of.state.works(BackupPart::Base);
            }
            lacks_since = lacks_base(backup).then(|| lacks_since.unwrap_or_else(|| clock::now().0));
            let known = backup.of.state.known();
            if is_wanted || known.is_incomplete() || is_due(backup, newest.as_ref(), lacks_since) {
                Box::pin(make(backup, archive)).await?;
                backup.of.state.note(|now| now.mended = known.losses);
            }
            anyhow::Ok(())
        };
        let made = made.await;
        // The first full backup is tried again at once, since nothing can be restored without it.
        has_failed = made.is_err() && backup.of.state.known().base.is_some();
        is_wanted &= made.is_err();
        match made {
            Ok(()) => backup.works(BackupPart::Base),
            Err(error) => backup.failed(BackupPart::Base, error.as_ref()),
        }
        if let Some(asked) = asked {
            if !is_wanted {
                keys::upload_all(backup).await;
            }
            backup.of.state.answer(asked);
        }
    }
}

/// Makes release 0.4 refuse the backup once the city can no longer run it. A closed city may be
/// only a copy of one that still does.
async fn raise_format(backup: &Backup, archive: &Archive) -> anyhow::Result<()> {
    let is_open = backup.of.reader.view().city()?.is_some_and(|city| !city.is_closed());
    let level = backup.of.city.levels()?.city;
    if is_open && level >= Level::FIVE {
        archive.raise_format(&backup.owner).await?;
    }
    Ok(())
}

/// Notes a proven recovery file in the backup. The proof does so itself, but the note may have
/// vanished, and release 0.5 wrote none.
async fn note_proof(backup: &Backup, archive: &Archive) -> anyhow::Result<()> {
    let setup = &backup.of.setup;
    if backup.leads() && backup.recovery_file()? == FileState::Proved {
        archive.note_proof(&own_fingerprint(setup.file(), &setup.entered())).await?;
    }
    Ok(())
}

/// Returns the newest full backup. `None` if there is none, or if it has lost something. The
/// known one must still exist if the history `is_same` as at the last look.
async fn newest(
    backup: &Backup,
    archive: &Archive,
    history: &History,
    is_same: bool,
) -> anyhow::Result<Option<BaseBackup>> {
    let known = backup.of.state.known();
    let seen = known.base.map(|(index, _)| index);
    let base = match archive.newest_base(history, seen.filter(|_| is_same)).await {
        Err(error) if error.is_loss() => {
            // Reported once, although it is found until some node has made the next one.
            if seen.is_some() || known.lost_at.is_none() {
                backup.lost(TO, &error);
            }
            None
        }
        found => found?,
    };
    backup.of.state.note(|known| known.base = base.as_ref().map(|it| (it.index, it.made_ms)));
    Ok(base)
}

/// Reports if the log after the newest full backup has lost a segment. Only the leader checks it.
async fn check_log(
    backup: &Backup,
    archive: &Archive,
    history: &History,
    base: &BaseBackup,
) -> anyhow::Result<()> {
    if backup.leads()
        && let Some(lost) = archive.vanished(history, base.index + 1).await?.pop()
    {
        backup.lost(TO, &archive::Error::Missing { what: lost.object });
    }
    Ok(())
}

/// Returns true if this node knows no full backup, or only one that too many entries follow, or
/// one from before the time was set back: a restore to a time cannot pass misdated entries.
fn lacks_base(backup: &Backup) -> bool {
    let (base, applied) = (backup.of.state.known().base, backup.of.city.applied());
    let setback = backup.of.reader.view().time_history().ok().and_then(|mut it| it.setbacks.pop());
    base.is_none_or(|(index, _)| {
        applied.saturating_sub(index) >= backup.base_every_entries
            || setback.is_some_and(|it| index < it.index)
    })
}

/// Whether this node should make a full backup now. The nodes take turns, each waiting a little
/// longer than the one before. First is the node that made the newest full backup, since most of
/// its files are already uploaded. Last is the leader.
fn is_due(backup: &Backup, newest: Option<&BaseBackup>, lacks_since: Option<i64>) -> bool {
    let status = backup.of.city.status();
    let leader = status.leader.as_ref().map(|leader| leader.id);
    // The snapshot would cut the log that the leader is still uploading.
    if newest.is_some() && leader == Some(status.node_id) && backup.of.city.keeps_log() {
        return false;
    }
    let mut nodes: Vec<u64> =
        status.members.iter().filter(|it| it.voter).map(|it| it.member.id).collect();
    nodes.sort_unstable_by_key(|id| {
        (Some(*id) == leader, newest.is_none_or(|base| base.node != *id), *id)
    });
    let Some(turn) = nodes.iter().position(|id| *id == status.node_id) else { return false };
    let now_ms = clock::now().0;
    // A clock that was ahead must not delay the next one.
    let made_ms = newest.map(|base| base.made_ms).filter(|at| *at <= now_ms + ms(PATIENCE));
    let too_old = made_ms.map(|at| at + ms(backup.base_every)).filter(|at| *at <= date_ms(backup));
    // Each new full backup begins the turns again.
    let lacks_since = lacks_since.map(|since| since.max(made_ms.unwrap_or(since)));
    let Some(due_ms) = too_old.into_iter().chain(lacks_since).min() else { return false };
    now_ms >= due_ms + ms(PATIENCE) * i64::try_from(turn).unwrap_or(i64::MAX)
}

/// Returns the date for a new full backup. It stands still after a jump that nobody has confirmed,
/// so that `backup prune` sees the gap.
fn date_ms(backup: &Backup) -> i64 {
    TimeCheck::of(&backup.of.city).unconfirmed_since().unwrap_or_else(clock::now).0
}

fn ms(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

async fn make(backup: &Backup, archive: &Archive) -> anyhow::Result<()> {
    let city = &backup.of.city;
    // The files of a snapshot need space as long as they are uploaded.
    if let Some(problem) = city.status().disk.and_then(|disk| disk.problem()) {
        bail!("{problem}");
    }
    let folders = Folders::new(&backup.data_dir)?;
    let names = city.link_snapshot(&folders.files, SNAPSHOT_WITHIN).await;
    let names = names.context("making a snapshot")?;
    let mut base = describe(backup, &folders).await.context("reading the snapshot")?;
    let (index, made_ms) = (base.index, base.made_ms);
    let sent = archive.put_files(&mut base, &folders.files, &names).await?;
    // Only the log shows to which history a state belongs.
    let history = backup.history.reaching(backup, archive, index + 1).await?;
    archive.put_base(&history, &base).await?;
    if backup.is_entered {
        archive.mark_open(city.incarnation()).await?;
    } else {
        backup.mark_open(archive, &mut false).await?;
    }
    tracing::info!(index, sent, "the backup has a new copy of the state");
    backup.of.state.note(|known| known.base = Some((index, made_ms)));
    Ok(())
}

/// Builds the metadata of a full backup. Opens a copy of the snapshot to read its log index and to
/// compute its hash.
async fn describe(backup: &Backup, folders: &Folders) -> anyhow::Result<BaseBackup> {
    let settings = super::replay::beside_node(backup.storage_key.clone());
    let replay = super::replay::begin(&folders.opened, &folders.files, &settings).await?;
    let (index, at_ms, level) = (replay.applied(), replay.at_ms()?, replay.level()?.0);
    let state_hash = hash(replay, backup).await?;
    let (node, made_ms) = (backup.of.city.status().node_id, date_ms(backup));
    Ok(BaseBackup { index, at_ms, made_ms, level, node, state_hash, files: Vec::new() })
}

async fn hash(replay: Replay, backup: &Backup) -> anyhow::Result<String> {
    let hashed = backup.of.long_reads.block(move || super::replay::hash(&replay)).await;
    hashed.context("this node is stopping")?
}

/// Two temporary folders for making a full backup. They are deleted when this is dropped.
struct Folders {
    files: PathBuf,
    opened: PathBuf,
}

impl Folders {
    fn new(data_dir: &Path) -> anyhow::Result<Self> {
        let it = Self { files: data_dir.join(FILES), opened: data_dir.join(OPENED) };
        it.remove();
        ensure!(!it.files.exists(), "{} cannot be deleted: delete it yourself", it.files.display());
        Ok(it)
    }

    fn remove(&self) {
        for folder in [&self.files, &self.opened] {
            // If this fails, the next attempt reports it.
            let _ = fs::remove_dir_all(folder);
        }
    }
}

impl Drop for Folders {
    fn drop(&mut self) {
        self.remove();
    }
}
