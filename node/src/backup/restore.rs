//! Restores a city from its backup. The result is the data folder of one node, from which the other
//! nodes are filled.

use super::{places, replay};
use crate::settings;
use anyhow::{Context, bail, ensure};
use api::version::VERSION;
use archive::{Archive, BaseBackup};
use cluster_config::Config;
use domain::city::RestoreCommand;
use domain::ids::AccountId;
use domain::level::RaiseLevel;
use domain::time::Timestamp;
use domain::{Command, Level};
use node_people::vault::MergedKeys;
use node_process::secrets;
use raft::{Replay, ReplayLimit, RestoredCity};
use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// File that exists in the data folder until a restore is complete.
const UNFINISHED: &str = "restore-unfinished";
/// Folder with people's encryption keys. A restore keeps it, because its keys are newer than those
/// in the backup.
const VAULT: &str = "vault";

/// Options of a restore.
#[derive(Clone, Debug, Default)]
pub(crate) struct FromBackup {
    /// Location of the backup. `None` for the configured one.
    pub(crate) from: Option<String>,
    /// Data folder to fill. `None` for `node.data_dir`.
    pub(crate) to: Option<PathBuf>,
    /// Restores the city as it was at this time.
    pub(crate) at: Option<Timestamp>,
    /// Restores the city as it was after this log entry.
    pub(crate) index: Option<u64>,
}

/// Result of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RestoreReport {
    /// The data folder.
    pub(crate) dir: PathBuf,
    /// The last log entry that was restored.
    pub(crate) index: u64,
    /// Time of the city at the last restored log entry.
    pub(crate) at: Timestamp,
    /// Hash of the state at the last restored log entry, before the restore closed the city. `None`
    /// when restoring to the end of the backup, where it would only cause a delay.
    pub(crate) hash: Option<String>,
    /// Number that identifies this restore of the city (its incarnation).
    pub(crate) incarnation: u64,
    /// Number of people who were erased after the restored log entry, and whom the restore has
    /// erased again.
    pub(crate) erased: usize,
    /// People who were erased after the restored moment but were not erased again, because no other
    /// operator would be left to open the restored city.
    pub(crate) not_erased: Vec<AccountId>,
    /// Whether the backup had copies of people's encryption keys.
    pub(crate) keys: bool,
}

/// Checks that a data folder does not contain an interrupted restore, which would look like a city.
///
/// # Errors
/// If it does.
pub(crate) fn check_complete(dir: &Path) -> anyhow::Result<()> {
    ensure!(
        !dir.join(UNFINISHED).exists(),
        "a restore into {} was interrupted: run `fdctl backup restore` again",
        dir.display()
    );
    Ok(())
}

impl FromBackup {
    /// Fills the data folder.
    ///
    /// # Errors
    /// If the folder is in use, or the backup does not contain that moment, is damaged, belongs to
    /// another city or was encrypted with other keys. The folder is empty then.
    pub(crate) async fn run(&self, config: &Config) -> anyhow::Result<RestoreReport> {
        let dir = self.to.clone().unwrap_or_else(|| config.node.data_dir.clone());
        fill(&dir, Box::pin(self.run_in(config, &dir))).await
    }

    /// Returns the point at which the restore stops replaying the log: a time, a log index or the
    /// end.
    fn until(&self) -> anyhow::Result<ReplayLimit> {
        Ok(match (self.at, self.index) {
            (Some(_), Some(_)) => bail!("use either --at or --index"),
            (Some(at), None) => ReplayLimit::Time(at.0),
            (None, Some(index)) => ReplayLimit::Index(index),
            (None, None) => ReplayLimit::End,
        })
    }

    async fn run_in(&self, config: &Config, dir: &Path) -> anyhow::Result<RestoreReport> {
        let (city_key, _) = secrets::of_city(config)?;
        let keys = Arc::new(places::keys(config, &city_key)?);
        let from = places::named(config, self.from.as_deref())?;
        let archive = Archive::open(&from, Arc::clone(&keys), VERSION)?;
        let (found, wanted) = (archive.owner().await?, places::owner(config));
        ensure!(
            found == wanted,
            "{} contains the backup of {found}, but the configuration is that of {wanted}",
            from.to
        );
        let members = members(config)?;
        let opened = archive.opened().await?;
        // Read before the state, which may take hours, so that a problem is found at once.
        let mut people = MergedKeys::default();
        let copies = match places::destination(&config.backup.vault)? {
            Some(at) => {
                let vault = Archive::open(&at, keys, VERSION)?;
                let read = vault.newest_keys(&opened, |copy| people.add(copy)).await;
                read.context("reading the keys of people in backup.vault")?
            }
            None => 0,
        };
        let until = self.until()?;
        let (of, base) = base_for(&archive, &opened, until).await?;
        tell(&format!("Downloading the state at entry {} ({} bytes) ...", base.index, base.size()));
        let replay = replay::of_base(&archive, &base, dir).await?;
        tell("Applying the log ...");
        replay::go_on(&archive, of, &replay, until).await?;
        let (index, at) = (replay.applied(), Timestamp(replay.at_ms()?));
        if let ReplayLimit::Index(wanted) = until {
            ensure!(index == wanted, "the backup ends at entry {index}, before entry {wanted}");
        }
        let hash = (until != ReplayLimit::End).then(|| replay::hash(&replay)).transpose()?;
        let erased = match until {
            ReplayLimit::End => Vec::new(),
            ReplayLimit::Index(_) | ReplayLimit::Time(_) => {
                tell("Looking for people who were erased since then ...");
                erased_since(&archive, &opened, &replay, dir).await?
            }
        };
        let newest = archive.incarnations().await?.pop().unwrap_or(of);
        let incarnation = raft::incarnation_after(newest);
        let founds = RestoredCity {
            city_id: config.city.slug.clone(),
            node_id: config.node.id,
            incarnation,
            newest_index: newest_index(&archive).await?,
            members,
            commands: commands(&replay, index, &erased)?,
        };
        let reader = replay.reader();
        replay.found(founds).await?;
        let view = reader.view();
        let city = view.city()?.context("the city was not founded yet at that moment")?;
        ensure!(city.is_closed(), "the restored city is not closed: report this to the developers");
        let mut not_erased = Vec::new();
        for id in &erased {
            if view.account(*id)?.is_some_and(|account| account.is_anybody()) {
                not_erased.push(*id);
            }
        }
        put_keys(&settings::vault_file_in(config, dir), people)?;
        let (dir, erased, keys) = (dir.to_owned(), erased.len() - not_erased.len(), copies > 0);
        Ok(RestoreReport { dir, index, at, hash, incarnation, erased, not_erased, keys })
    }
}

/// Runs a restore into an empty folder, which is marked as incomplete meanwhile and is empty again
/// after an error.
pub(super) async fn fill<T>(
    dir: &Path,
    restore: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    begin_in(dir)?;
    let restored = restore.await;
    match &restored {
        Ok(_) => end_in(dir).with_context(|| dir.display().to_string())?,
        Err(_) => empty(dir),
    }
    restored
}

/// Prints a progress message to stderr, since a restore may take long.
fn tell(words: &str) {
    eprintln!("{words}");
}

/// Checks that the folder contains no data of a node, and marks it as incomplete.
fn begin_in(dir: &Path) -> anyhow::Result<()> {
    let shown = || dir.display().to_string();
    if check_complete(dir).is_err() {
        empty(dir);
    }
    let entries = match fs::read_dir(dir) {
        Ok(entries) => entries.collect::<io::Result<Vec<_>>>().with_context(shown)?,
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        Err(error) => return Err(error).with_context(shown),
    };
    ensure!(
        entries.iter().all(|entry| entry.file_name() == VAULT),
        "{} is not empty. Stop the node, move the folder away, and copy only `{VAULT}` back into \
         it",
        dir.display()
    );
    storage::private_folder(dir).with_context(shown)?;
    let marked = File::create(dir.join(UNFINISHED)).and_then(|file| file.sync_all());
    marked.and_then(|()| File::open(dir)?.sync_all()).with_context(shown)
}

/// Removes the file that marks a restore into this folder as unfinished.
fn end_in(dir: &Path) -> io::Result<()> {
    fs::remove_file(dir.join(UNFINISHED))?;
    File::open(dir)?.sync_all()
}

/// Empties the data folder, except for people's encryption keys and the file that marks an
/// unfinished restore. If that fails, the marker stays, and the next restore reports it.
fn empty(dir: &Path) {
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        if entry.file_name() == VAULT || entry.file_name() == UNFINISHED {
            continue;
        }
        let path = entry.path();
        let removed = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
        if removed.is_err() {
            return;
        }
    }
    let _ = fs::remove_file(dir.join(UNFINISHED));
}

/// Returns the highest log index that the city has ever had, including before earlier restores.
async fn newest_index(archive: &Archive) -> anyhow::Result<u64> {
    let mut newest = 0;
    for of in archive.incarnations().await? {
        let base = archive.bases(of).await?.pop().unwrap_or(0);
        // The name is enough: the last segment may be damaged.
        let log = archive.segments(of, None).await?.pop().unwrap_or(0);
        newest = newest.max(base).max(log);
    }
    Ok(newest)
}

/// Returns the last full backup before the moment to restore, and the incarnation (number of the
/// city's last restore) that it belongs to.
async fn base_for(
    archive: &Archive,
    opened: &[u64],
    until: ReplayLimit,
) -> anyhow::Result<(u64, BaseBackup)> {
    for of in opened.iter().rev() {
        for index in archive.bases(*of).await?.into_iter().rev() {
            if matches!(until, ReplayLimit::Index(wanted) if index > wanted) {
                continue;
            }
            let base = archive.base(*of, index).await?;
            if !matches!(until, ReplayLimit::Time(wanted) if base.at_ms > wanted) {
                return Ok((*of, base));
            }
        }
    }
    bail!("the backup does not go back so far: `fdctl backup verify` shows what can be restored")
}

/// Returns people who have an account in the state `then`, and are erased in the newest state.
async fn erased_since(
    archive: &Archive,
    opened: &[u64],
    then: &Replay,
    dir: &Path,
) -> anyhow::Result<Vec<AccountId>> {
    let scratch = dir.join("restore-newest.part");
    let (of, base) = base_for(archive, opened, ReplayLimit::End).await?;
    let newest = replay::of_base(archive, &base, &scratch).await?;
    if let Err(error) = replay::go_on(archive, of, &newest, ReplayLimit::End).await {
        tell(&format!(
            "People who were erased after entry {} are not found, and must be erased again by \
             hand: {error:#}",
            newest.applied()
        ));
    }
    let mut erased = BTreeSet::new();
    for account in newest.reader().view().accounts() {
        let account = account?;
        if !account.is_anybody() {
            erased.insert(account.id);
        }
    }
    drop(newest);
    fs::remove_dir_all(&scratch).with_context(|| scratch.display().to_string())?;
    let view = then.reader().view();
    let mut again = Vec::new();
    for id in erased {
        if view.account(id)?.is_some_and(|account| account.is_anybody()) {
            again.push(id);
        }
    }
    Ok(again)
}

/// Returns a restored city's first commands: raise the feature level, record the restore, repeat
/// erasures.
pub(super) fn commands(
    replay: &Replay,
    kept: u64,
    erased: &[AccountId],
) -> anyhow::Result<Vec<Command>> {
    let level = replay.level()?;
    let raises = (level.0..Level::TWO.0).map(|before| RaiseLevel { to: Level(before).next() });
    let begins = Command::Restore(RestoreCommand::Begin { kept });
    let erases = erased.iter().map(|id| RestoreCommand::EraseAgain { account_id: *id });
    Ok(raises
        .map(Command::RaiseLevel)
        .chain([begins])
        .chain(erases.map(Command::Restore))
        .collect())
}

/// Returns the nodes of the restored city, as configured.
pub(super) fn members(config: &Config) -> anyhow::Result<Vec<raft::Member>> {
    let members = settings::members(config);
    ensure!(
        members.iter().any(|member| member.id == config.node.id),
        "cluster.members must list all nodes of the city, including this one"
    );
    Ok(members)
}

/// Writes the keys of people, together with those in the existing file. A key that is deleted in
/// the file or in a copy stays deleted.
pub(super) fn put_keys(path: &Path, mut people: MergedKeys) -> anyhow::Result<()> {
    let shown = || format!("writing {}", path.display());
    match fs::read(path) {
        Ok(own) => people.add(&own),
        Err(error) if error.kind() == ErrorKind::NotFound => {}
        Err(error) => return Err(error).with_context(|| format!("reading {}", path.display())),
    }
    if people.slots().next().is_none() {
        return Ok(());
    }
    let written = || -> io::Result<()> {
        if let Some(folder) = path.parent() {
            storage::private_folder(folder)?;
        }
        let new = path.with_extension("new");
        let mut options = OpenOptions::new();
        let file = options.write(true).create(true).truncate(true).mode(0o600).open(&new)?;
        let mut file = BufWriter::new(file);
        people.slots().try_for_each(|slot| file.write_all(slot))?;
        file.into_inner().map_err(io::IntoInnerError::into_error)?.sync_all()?;
        fs::rename(new, path)
    };
    written().with_context(shown)
}
