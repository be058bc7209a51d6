//! Restores a city from its backup. The result is the data folder of one node, from which the other
//! nodes are filled.

use super::choosing::choose;
use super::key_census::{KeyCensus, open_vault, read_vault, usable};
use super::later::{LaterChanges, RestoredMoment};
use super::{TO, places, replay};
use crate::settings;
use anyhow::{Context, bail, ensure};
use api::version::VERSION;
use archive::{Archive, Histories, History};
use cluster_config::Config;
use domain::city::RestoreCommand;
use domain::ids::AccountId;
use domain::level::RaiseLevel;
use domain::time::Timestamp;
use domain::{Command, Level};
use node_people::vault::{CityKeys, MergedKeys, People, Vault};
use node_process::secrets;
use raft::{Replay, ReplayLimit, RestoredCity};
use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use storage::CityView;

/// File that exists in the data folder until a restore is complete.
const UNFINISHED: &str = "restore-unfinished";
/// File that exists in the data folder of a rehearsal.
const REHEARSED: &str = "rehearsal";
/// Answer of a rehearsal to a request that would open it, or write to the backup.
pub(crate) const REHEARSAL: &str = "this city was restored as a rehearsal, so it stays closed and \
    never writes to the backup. For a real restore, leave out --rehearse and use an empty folder";
/// Folder with people's encryption keys. A restore keeps it, because its keys are newer than those
/// in the backup.
const VAULT: &str = "vault";
/// Remedy if keys of people are missing.
const WITHOUT_KEYS: &str = "names and addresses would be lost, so nothing was restored. Check \
    backup.vault, or put the `vault` folder of an old node into the data folder. To restore all \
    the same, add --without-keys";

/// Function that returns further first commands for a restored state.
type Adaptation<'a> = &'a dyn Fn(&Replay) -> anyhow::Result<Vec<Command>>;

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
    /// Restores even if `backup.vault` lacks keys of people, or cannot be read.
    pub(crate) without_keys: bool,
    /// Name of the history. `None` for the only current one.
    pub(crate) history: Option<String>,
    /// Restores a city that cannot be opened.
    pub(crate) rehearse: bool,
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
    /// Lines about undone changes and missing keys.
    pub(crate) notes: Vec<String>,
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

/// Returns true if the city in a data folder was restored as a rehearsal.
pub(crate) fn is_rehearsal(dir: &Path) -> bool {
    dir.join(REHEARSED).exists()
}

impl FromBackup {
    /// Fills the data folder.
    ///
    /// # Errors
    /// If the folder is in use, or the backup does not contain that moment, is damaged, belongs to
    /// another city or was encrypted with other keys. The folder is empty then.
    pub(crate) async fn run(&self, config: &Config) -> anyhow::Result<RestoreReport> {
        self.run_with(config, &|_| Ok(Vec::new())).await
    }

    /// Fills the data folder like [`Self::run`], and adds commands to the closed city.
    pub(crate) async fn run_with(
        &self,
        config: &Config,
        adapt: Adaptation<'_>,
    ) -> anyhow::Result<RestoreReport> {
        let dir = self.to.clone().unwrap_or_else(|| config.node.data_dir.clone());
        fill(&dir, Box::pin(self.run_in(config, &dir, adapt))).await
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

    async fn run_in(
        &self,
        config: &Config,
        dir: &Path,
        adapt: Adaptation<'_>,
    ) -> anyhow::Result<RestoreReport> {
        let (archive, found) = open(config, self.from.as_deref()).await?;
        // Its time is the start of the restore: a history that grows later has not been seen.
        let incarnation = raft::incarnation_after(found.all.last().map_or(0, History::incarnation));
        let chosen = choose(&archive, &found, self.history.as_deref()).await?;
        let (mut members, until) = (members(config)?, self.until()?);
        // Other nodes would not know that this is a rehearsal.
        members.retain(|it| !self.rehearse || it.id == config.node.id);
        // Checked before the state, which may take hours, so that a problem is found at once.
        let key_file = settings::vault_file_in(config, dir);
        let mut people = usable(config, keys_in(&[&key_file])?)?;
        self.check_vault(config).await.context(WITHOUT_KEYS)?;
        let storage = &replay::alone(config)?;
        let (history, replay) = state_at(&archive, (&found, &chosen), until, dir, storage).await?;
        let city = replay.reader().view().city()?;
        let city = city.context("the city was not founded yet at that moment")?;
        ensure!(city.number.0 == config.city.number, "this is the backup of {}", city.name);
        let (index, at) = (replay.applied(), Timestamp(replay.at_ms()?));
        let hash = (until != ReplayLimit::End).then(|| replay::hash(&replay)).transpose()?;
        let (scratch, currency) = (&dir.join("restore-newest.part"), city.currency.as_str());
        // A restore needs no cold storage, so settings that cannot be read only shorten its notes.
        let cold =
            secrets::of_city(config).and_then(|(key, _)| crate::cold::Places::of(config, &key));
        let cold = cold.ok().flatten();
        let then = RestoredMoment {
            state: &replay,
            history: &history,
            chosen: &chosen,
            currency,
            cold,
            scratch,
            storage,
        };
        let (mut later, opened) = self.later(config, &archive, &found, &then).await?;
        let mut notes = Vec::new();
        match read_vault(config, &opened, &later.erasures, &mut people).await {
            Ok(problems) => notes.extend(problems),
            Err(error) if self.without_keys => notes.push(format!("{error:#}")),
            Err(error) => return Err(error.context(WITHOUT_KEYS)),
        }
        let mut census = KeyCensus::of(&replay, &people)?;
        let erased = later.erasures.to_repeat();
        census.missing.retain(|id| !erased.contains(id));
        notes.extend(self.accept(&census)?);
        let erased = Vec::from_iter(&erased | &BTreeSet::from_iter(census.destroyed));
        let founds = RestoredCity {
            city_id: config.city.slug.clone(),
            node_id: config.node.id,
            incarnation,
            newest_index: newest_index(&archive, &found).await?,
            members,
            commands: [commands(&replay, index, &erased)?, adapt(&replay)?].concat(),
        };
        let reader = replay.reader();
        replay.found(founds).await?;
        let not_erased = check_first_commands(&reader.view(), &erased)?;
        put_keys(&key_file, &people)?;
        if self.rehearse {
            File::create(dir.join(REHEARSED))?.sync_all()?;
        }
        later.open_reasons(|| restored_vault(config, &key_file, &reader));
        let notes = [later.in_words(), notes].concat();
        let (dir, erased) = (dir.to_owned(), erased.len() - not_erased.len());
        Ok(RestoreReport { dir, index, at, hash, incarnation, erased, not_erased, notes })
    }

    /// Fails if the keys of people are needed, and their place cannot be read.
    async fn check_vault(&self, config: &Config) -> anyhow::Result<()> {
        if !self.without_keys
            && let Some(vault) = open_vault(config)?
        {
            vault.has_keys().await?;
        }
        Ok(())
    }

    /// Finds the changes that the restored state lacks, in every history that has taken orders.
    /// Also returns their incarnations.
    async fn later(
        &self,
        config: &Config,
        archive: &Archive,
        found: &Histories,
        then: &RestoredMoment<'_>,
    ) -> anyhow::Result<(LaterChanges, Vec<u64>)> {
        let (mut later, mut main) = (LaterChanges::default(), None);
        // A copy knows nothing of the time after it was made.
        if self.from.as_ref().zip(config.backup.place.to.as_ref()).is_some_and(|(a, b)| a != b) {
            main = open(config, None).await.inspect_err(|error| later.not_read(TO, error)).ok();
        }
        let whole = (self.until()? == ReplayLimit::End).then_some(then.history);
        if let Some(of) = whole {
            let real = then.real_end(archive, (found, of), then.state).await?;
            let view = then.state.reader().view();
            later.erasures.add(&view, &view, real)?;
        }
        let others = found.all.iter().filter(|it| Some(*it) != whole);
        let mut sources = Vec::from_iter(others.map(|of| (archive, found, of)));
        if let Some((main, found)) = &main {
            sources.extend(found.all.iter().map(|of| (main, found, of)));
        }
        sources.retain(|(_, found, of)| found.opened.contains(&of.incarnation()));
        sources.sort_by_key(|(.., of)| of.incarnation());
        let mut opened = found.opened.clone();
        for (archive, found, of) in sources {
            tell(&format!("Looking for erasures and later changes in history {} ...", of.writer()));
            later.add(archive, (found, of), then).await;
            opened.push(of.incarnation());
        }
        Ok((later, opened))
    }

    /// Fails if keys are missing, unless the operator has chosen that. Returns notes about them.
    fn accept(&self, census: &KeyCensus) -> anyhow::Result<Vec<String>> {
        let mut notes = Vec::new();
        if let Some(problem) = census.problem() {
            ensure!(self.without_keys, "{problem}. Their {WITHOUT_KEYS}");
            notes.push(format!(
                "People without their key: {}. They cannot order. If `fdctl doctor` still counts \
                 them when all nodes run, use `fdctl account replace-lost-keys`.",
                census.missing.len()
            ));
        }
        Ok(notes)
    }
}

/// Checks that a restored city is closed, and returns those of `erased` whom it still has.
fn check_first_commands(view: &CityView, erased: &[AccountId]) -> anyhow::Result<Vec<AccountId>> {
    let is_closed = view.city()?.is_some_and(|city| city.is_closed());
    ensure!(is_closed, "the restored city is not closed: report this to the developers");
    let mut not_erased = Vec::new();
    for id in erased {
        if view.account(*id)?.is_some_and(|account| account.is_anybody()) {
            not_erased.push(*id);
        }
    }
    Ok(not_erased)
}

/// Opens the backup in `from`, or the configured one. Also returns its histories.
pub(super) async fn open(
    config: &Config,
    from: Option<&str>,
) -> anyhow::Result<(Archive, Histories)> {
    let keys = Arc::new(places::keys(config, &secrets::of_city(config)?.0)?);
    let (from, wanted) = (places::named(config, from)?, places::owner(config));
    let archive = Archive::open(&from, keys, VERSION)?;
    let histories = archive.histories().await?;
    match archive.owner().await {
        Ok(found) => ensure!(
            found == wanted,
            "{} contains the backup of {found}, but the configuration is that of {wanted}",
            from.to
        ),
        // The state names its city too.
        Err(error) if error.is_loss() && !histories.opened.is_empty() => {
            tell(&format!("Warning: {error}"))
        }
        Err(error) => return Err(error.into()),
    }
    Ok((archive, histories))
}

/// Restores the state of a moment in `dir`, and returns it with its history.
async fn state_at(
    archive: &Archive,
    (found, chosen): (&Histories, &History),
    until: ReplayLimit,
    dir: &Path,
    storage: &storage::Settings,
) -> anyhow::Result<(History, Replay)> {
    let wanted = match until {
        ReplayLimit::Index(wanted) => wanted,
        // If the newest copy of the state is passed over, the log must reach as far.
        ReplayLimit::End => archive.bases(chosen).await?.pop().map_or(0, |it| it.index),
        ReplayLimit::Time(_) => 0,
    };
    tell("Downloading the state ...");
    let (of, replay) = replay::before(archive, (found, chosen), until, dir, storage).await?;
    tell("Applying the log ...");
    replay::go_on(archive, &of, &replay, until).await?;
    let index = replay.applied();
    ensure!(
        index >= wanted,
        "the backup ends at entry {index}, before entry {wanted}: choose one with --index"
    );
    Ok((of, replay))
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
async fn newest_index(archive: &Archive, found: &Histories) -> anyhow::Result<u64> {
    let mut newest = 0;
    for of in &found.all {
        // The name is enough: the last segment may be damaged.
        let ends = [archive.bases(of).await?.pop(), archive.recent_segments(of).await?.pop()];
        newest = ends.into_iter().flatten().fold(newest, |newest, it| newest.max(it.index));
    }
    Ok(newest)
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

/// Reads the keys of people in those of these files that exist.
pub(super) fn keys_in(files: &[&Path]) -> anyhow::Result<MergedKeys> {
    let mut people = MergedKeys::default();
    for path in files {
        match fs::read(path) {
            Ok(bytes) => people.add(&bytes),
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            Err(error) => return Err(error).with_context(|| format!("reading {}", path.display())),
        }
    }
    Ok(people)
}

/// Replaces the file with the keys of people. `people` must include those that it has.
pub(super) fn put_keys(path: &Path, people: &MergedKeys) -> anyhow::Result<()> {
    let shown = || format!("writing {}", path.display());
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

/// Opens the keys of people that a restore has written.
fn restored_vault(
    config: &Config,
    key_file: &Path,
    reader: &storage::Reader,
) -> anyhow::Result<Vault> {
    let keys = CityKeys::new(&secrets::of_city(config)?.0);
    let wrapping = settings::vault_keys(config, &keys)?;
    Ok(Vault::new(keys, People::open(key_file, &wrapping, reader.clone())?))
}
