//! Restores a state from the backup: loads a full backup and replays the log entries after it.

use super::choosing::only_one;
use anyhow::{Context, bail, ensure};
use archive::{Archive, BaseBackup, Histories, History, segments_from};
use cluster_config::Config;
use data_encoding::HEXLOWER;
use futures_util::StreamExt;
use node_process::memory::budget;
use raft::{Replay, ReplayLimit};
use std::fs;
use std::path::Path;

/// Number of log segments that are read at once.
const AT_ONCE: usize = 8;
/// Start of the error message for a backup whose log is damaged.
const CHOOSE: &str = "the log in the backup is incomplete: `fdctl backup verify` shows the entries \
    up to which the city can be restored, choose one with --index";
const EARLIER: &str = "If `fdctl backup verify` shows an earlier entry, choose it with --index";
/// Folder that holds the downloaded files of a full backup until they are opened.
const FETCHED: &str = "restore-files";

/// Returns the storage settings for a restore. It runs without a node, and reads keys all over a
/// large state.
///
/// # Errors
/// If `secrets.city_key` cannot be read.
pub(super) fn alone(config: &Config) -> anyhow::Result<storage::Settings> {
    let key = crate::settings::storage_key(&config.secrets.city_key)?;
    Ok(storage::Settings { key, block_cache_bytes: 384 << 20, cached_records: 100_000 })
}

/// Returns the storage settings for reading a snapshot once, beside a running node.
pub(super) fn beside_node(key: storage::Key) -> storage::Settings {
    storage::Settings { key, block_cache_bytes: 32 << 20, cached_records: 10_000 }
}

/// Opens a copy of a snapshot in the new folder `dir`.
///
/// # Errors
/// If the disk cannot be written, or the files are not a snapshot.
pub(super) async fn begin(
    dir: &Path,
    files: &Path,
    settings: &storage::Settings,
) -> anyhow::Result<Replay> {
    storage::private_folder(dir).with_context(|| dir.display().to_string())?;
    let settings = storage::Settings {
        key: settings.key.clone(),
        block_cache_bytes: budget().scaled(settings.block_cache_bytes),
        cached_records: budget().scaled(settings.cached_records),
    };
    let opened = storage::open_with_buffers(dir, &settings, budget().scaled(storage::BUFFER_BYTES));
    let (writer, _reader) = opened.with_context(|| dir.display().to_string())?;
    Ok(Replay::begin(writer, files).await?)
}

/// Downloads a full backup and opens it in the new folder `dir`.
///
/// # Errors
/// If the disk cannot be written, or the base is incomplete or damaged.
pub(super) async fn of_base(
    archive: &Archive,
    base: &BaseBackup,
    dir: &Path,
    settings: &storage::Settings,
) -> anyhow::Result<Replay> {
    storage::private_folder(dir).with_context(|| dir.display().to_string())?;
    let files = dir.join(FETCHED);
    fs::create_dir(&files).with_context(|| files.display().to_string())?;
    if let Err(error) = archive.fetch_base(base, &files).await {
        // Another base may be tried next.
        fs::remove_dir_all(&files).with_context(|| files.display().to_string())?;
        return Err(error.into());
    }
    let replay = begin(dir, &files, settings).await?;
    fs::remove_dir_all(&files).with_context(|| files.display().to_string())?;
    ensure!(
        replay.applied() == base.index,
        "the backup is damaged: the state of entry {} is that of entry {}",
        base.index,
        replay.applied()
    );
    Ok(replay)
}

/// Opens the last full backup before a moment in the new folder `dir`, and returns it with its
/// history. That is `newest`, or the one from before its restore if it had not begun yet. If the
/// full backup is damaged, an older one of the same history is used.
///
/// # Errors
/// If there is no intact one, or the disk cannot be written.
pub(super) async fn before(
    archive: &Archive,
    (found, newest): (&Histories, &History),
    until: ReplayLimit,
    dir: &Path,
    settings: &storage::Settings,
) -> anyhow::Result<(History, Replay)> {
    let mut next = Some(newest.clone());
    while let Some(history) = next {
        let mut damage = None;
        for at in archive.bases(&history).await?.into_iter().rev() {
            if matches!(until, ReplayLimit::Index(wanted) if at.index > wanted) {
                continue;
            }
            let fetched = match archive.base(at).await {
                Ok(base) if matches!(until, ReplayLimit::Time(ms) if base.at_ms > ms) => continue,
                Ok(base) => of_base(archive, &base, dir, settings).await,
                Err(error) => Err(error.into()),
            };
            match fetched {
                Err(error) if error.downcast_ref().is_some_and(archive::Error::is_loss) => {
                    eprintln!("The state at entry {} is passed over: {error}", at.index);
                    damage.get_or_insert(error);
                }
                fetched => return Ok((history, fetched?)),
            }
        }
        // The incarnation before would lack all that has happened since.
        if let Some(error) = damage {
            return Err(error);
        }
        let (older, name) = (found.before(history.incarnation()), history.writer());
        if until == ReplayLimit::End
            || !older.is_empty() && had_begun(archive, &history, until).await?
        {
            bail!("the backup has no copy of the state in {name}/base to begin with. {EARLIER}");
        }
        next = only_one(archive, older).await?;
    }
    bail!("the backup does not go back so far: `fdctl backup verify` shows what can be restored")
}

/// Returns whether the log of a history begins at or before a moment.
async fn had_begun(
    archive: &Archive,
    history: &History,
    until: ReplayLimit,
) -> anyhow::Result<bool> {
    let log = archive.segments(history, None).await?;
    let wanted_ms = match until {
        ReplayLimit::End => return Ok(true),
        ReplayLimit::Index(wanted) => return Ok(log.first().is_some_and(|it| it.index <= wanted)),
        ReplayLimit::Time(ms) => ms,
    };
    for at in log {
        if let Some((first_ms, _)) = archive.segment(at).await?.segment.times_ms {
            return Ok(first_ms <= wanted_ms);
        }
    }
    Ok(false)
}

/// Replays the log of a history after the restored state, up to `until` or the end.
///
/// # Errors
/// If a segment is missing or damaged, or an entry cannot be applied.
pub(super) async fn go_on(
    archive: &Archive,
    history: &History,
    replay: &Replay,
    until: ReplayLimit,
) -> anyhow::Result<()> {
    let all = archive.segments(history, None).await?;
    let segments = futures_util::stream::iter(segments_from(&all, replay.applied() + 1).to_vec());
    let mut segments = segments.map(|at| archive.segment(at)).buffered(budget().scaled(AT_ONCE));
    let mut before: Option<String> = None;
    // Stops before it reads a segment that is not needed, since that may be damaged.
    let is_reached = || matches!(until, ReplayLimit::Index(last) if replay.applied() >= last);
    while !is_reached()
        && let Some(written) = segments.next().await
    {
        let written = match written {
            Ok(written) => written,
            Err(error) if error.is_loss() => return Err(anyhow::Error::new(error).context(CHOOSE)),
            Err(error) => return Err(error.into()),
        };
        let first = written.segment.first;
        ensure!(
            before.is_none() || written.segment.previous == before,
            "{CHOOSE}: entries before {first} are missing or belong to another city"
        );
        before = Some(written.hash);
        if !replay.apply(written.segment.entries, until).await? {
            return Ok(());
        }
    }
    if !is_reached()
        && let Some(lost) = archive.vanished(history, replay.applied() + 1).await?.first()
    {
        bail!("{CHOOSE}: {} is missing", lost.object);
    }
    Ok(())
}

/// Runs `work`, which uses the new folder `scratch`, and deletes the folder afterwards.
///
/// # Errors
/// If the folder exists, or `work` fails.
pub(super) async fn in_scratch<T>(
    scratch: &Path,
    work: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    ensure!(!scratch.exists(), "{} exists already: delete it first", scratch.display());
    let done = work.await;
    // If this fails, the next run reports it.
    let _ = fs::remove_dir_all(scratch);
    done
}

/// Returns the SHA-256 of the whole state. Takes some seconds per gigabyte.
///
/// # Errors
/// If the disk cannot be read.
pub(super) fn hash(replay: &Replay) -> anyhow::Result<String> {
    let hash = replay.reader().view().fingerprint()?;
    Ok(HEXLOWER.encode(&hash.0))
}
