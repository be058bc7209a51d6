//! Implements `fdnode backup`, which reads a backup without a running node. `fdctl backup` runs it.

use super::choosing::{choose, describe};
use super::key_census::open_vault;
use super::recovery_state::FileState;
use super::replay::{alone, in_scratch};
use super::saved_places::saved_places;
use super::verify::Verification;
use super::{TO, VAULT, drill, places};
use anyhow::{Context, bail};
use api::version::VERSION;
use api::wire::Time;
use archive::{Archive, CopyReport, Destination, Keys, PruneReport, Writer};
use clap::{Args, Subcommand};
use cluster_config::Config;
use domain::time::Timestamp;
use node_process::backup_state::versions_warning;
use node_process::{clock, secrets};
use serde::Serialize;
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;
use std::sync::Arc;

/// Checks, tests and copies a backup. No node needs to run, but the configuration of one is needed:
/// it names the place of the backup and the keys that decrypt it.
#[derive(Debug, Args)]
pub struct BackupCommand {
    /// Configuration file of a node
    #[arg(long, env = "FD_CONFIG", global = true)]
    config: Option<PathBuf>,
    /// Place of the backup, instead of `backup.to`: a folder, a .tar file or s3://bucket/folder
    #[arg(long, global = true, value_name = "PLACE")]
    from: Option<String>,
    /// Print JSON
    #[arg(long, global = true)]
    json: bool,
    #[command(subcommand)]
    what: BackupAction,
}

#[derive(Debug, Subcommand)]
enum BackupAction {
    /// List the copies of the state, and the end of the log
    List,
    /// Check that the backup is complete, and show the moments that can be restored
    Verify {
        /// Also read every file, and check in a temporary folder that each person has their key
        #[arg(long)]
        full: bool,
        /// Folder for --full, which must not exist. It needs as much space as the data of a node
        #[arg(long, value_name = "DIR", requires = "full")]
        scratch: Option<PathBuf>,
    },
    /// Test a restore in a temporary folder, and compare the result with the newest copy of the
    /// state
    Drill {
        /// Folder for the test, which must not exist. It needs as much space as the data of a node
        #[arg(long, value_name = "DIR")]
        scratch: Option<PathBuf>,
    },
    /// Copy the newest copy of the state, and the log after it, to another place
    Copy {
        /// A folder, a .tar file or s3://bucket/folder
        to: String,
    },
    /// Choose the real one among several histories, so that restores pass over the others
    Keep {
        /// Name of the history, as `list` shows it
        history: String,
    },
    /// Delete what is older than `backup.keep_days`, and copies of people's keys after 14 days. Run
    /// only one at a time
    Prune,
}

/// A copy of the state in the backup.
#[derive(Serialize)]
struct ListedBase {
    incarnation: u64,
    history: Writer,
    index: u64,
    at: Time,
    bytes: u64,
    node: u64,
}

impl BackupCommand {
    /// Runs the command and prints its result.
    ///
    /// # Errors
    /// If the backup cannot be read, or is incomplete.
    pub async fn run(self) -> anyhow::Result<()> {
        let file = self.config.as_deref().context("--config is missing")?;
        let of_file = Config::load(file).with_context(|| file.display().to_string())?;
        let config = super::with_saved_places(of_file.clone())?;
        let (city_key, _) = secrets::of_city(&config)?;
        let keys = Arc::new(places::keys(&config, &city_key)?);
        let from = places::named(&config, self.from.as_deref())?;
        let archive = Archive::open(&from, Arc::clone(&keys), VERSION)?;
        let owner = archive.owner().await;
        owner.with_context(|| format!("{} has no backup that can be read", from.to))?;
        let check_file = async || {
            if Some(&from.to) != config.backup.place.to.as_ref() {
                return Ok(());
            }
            check_recovery_file(&archive, &of_file).await
        };
        match self.what {
            BackupAction::List => list(&archive, self.json).await,
            BackupAction::Verify { full, scratch } => {
                let scratch = full.then(|| scratch.unwrap_or_else(|| free_folder(&config)));
                let checked = Box::pin(Verification::of(&archive, &config, scratch.as_deref()));
                let found = match &scratch {
                    Some(scratch) => in_scratch(scratch, checked).await?,
                    None => checked.await?,
                };
                print(self.json, &found, &found.in_words())?;
                found.verdict()?;
                check_file().await
            }
            BackupAction::Drill { scratch } => {
                let scratch = scratch.unwrap_or(config.node.data_dir.with_extension("drill"));
                let settings = alone(&config)?;
                let drilled = Box::pin(drill::run(&archive, &config, &scratch, &settings));
                let drilled = in_scratch(&scratch, drilled).await?;
                check_file().await?;
                print(self.json, &drilled, &drilled.to_string())
            }
            BackupAction::Copy { to } => {
                let to = places::named(&config, Some(&to))?;
                copy(&archive, &to, keys, self.json).await
            }
            BackupAction::Keep { history } => keep(&archive, &history, self.json).await,
            BackupAction::Prune => prune(&archive, &config, self.json).await,
        }
    }
}

/// Fails unless the operator's recovery file opens the backup as the node's own keys have.
async fn check_recovery_file(archive: &Archive, file: &Config) -> anyhow::Result<()> {
    let state = FileState::in_backup(archive, file, &saved_places(file)?).await?;
    match state.problem() {
        Some(problem) => bail!("only the keys on this server are known to work: {problem}"),
        None => Ok(()),
    }
}

async fn list(archive: &Archive, json: bool) -> anyhow::Result<()> {
    let (mut all, mut text) = (Vec::new(), String::new());
    let found = archive.histories().await?;
    for history in &found.all {
        let (incarnation, name) = (history.incarnation(), history.writer());
        for at in archive.bases(history).await? {
            let (base, index) = (archive.base(at).await?, at.index);
            let (at, bytes, node) = (Timestamp(base.at_ms), base.size(), base.node);
            text += &format!("{at}  state at entry {index}, {bytes} bytes, made by node {node}\n");
            all.push(ListedBase { incarnation, history: name, index, at: Time(at), bytes, node });
        }
        if let Some(newest) = archive.newest_segment(history).await? {
            let last = newest.segment.end() - 1;
            let last_ms = newest.segment.times_ms.map(|(_, last_ms)| last_ms);
            let at = last_ms.map_or_else(|| "-".to_owned(), |ms| Timestamp(ms).to_string());
            let passed = if found.current().contains(&history) { "" } else { " (not current)" };
            text += &format!(
                "{at}  end of the log of incarnation {incarnation}, entry {last}, history \
                 {name}{passed}\n"
            );
        }
    }
    print(json, &all, text.trim_end())
}

async fn keep(archive: &Archive, name: &str, json: bool) -> anyhow::Result<()> {
    let found = archive.histories().await?;
    let history = choose(archive, &found, Some(name)).await?;
    archive.keep(&history, &found).await?;
    let text = format!(
        "Restores now choose {}\nThe other histories are deleted when they are older than \
         backup.keep_days.",
        describe(archive, &history).await
    );
    print(json, &serde_json::json!({"history": history.writer()}), &text)
}

/// Returns the path for a temporary folder: beside the data folder if this user may write there,
/// and otherwise among the system's temporary files.
fn free_folder(config: &Config) -> PathBuf {
    let name = format!("fd-verify-{}-{}", std::process::id(), clock::now().0);
    let beside = config.node.data_dir.with_file_name(&name);
    let is_allowed = fs::create_dir(&beside).and_then(|()| fs::remove_dir(&beside)).is_ok();
    if is_allowed { beside } else { std::env::temp_dir().join(name) }
}

async fn copy(
    archive: &Archive,
    to: &Destination,
    keys: Arc<Keys>,
    json: bool,
) -> anyhow::Result<()> {
    let history = choose(archive, &archive.histories().await?, None).await?;
    let copied = archive.copy_newest(&history, &Archive::make(to, keys, VERSION)?).await?;
    let CopyReport { base, segments, bytes } = copied;
    let text = format!(
        "Copied to {}: the state at entry {base} ({bytes} bytes), and {segments} log segments",
        to.to
    );
    print(json, &copied, &text)
}

async fn prune(archive: &Archive, config: &Config, json: bool) -> anyhow::Result<()> {
    let warn = |place: &Archive, setting| {
        if place.keeps_versions() && !config.backup.old_versions_expire {
            eprintln!("Warning: {}", versions_warning(setting));
        }
    };
    let vault = open_vault(config)?;
    let pruned =
        super::pruning::prune(archive, vault.as_ref(), config, config.backup.keep_days).await?;
    warn(archive, TO);
    // Lists and deletions do not show versions, but a read does.
    if let Some(vault) = vault.filter(|_| config.backup.vault.to.is_some())
        && vault.owner().await.is_ok()
    {
        warn(&vault, VAULT);
    }
    let PruneReport { bases, segments, files, keys } = pruned;
    let text = format!(
        "Deleted: {bases} copies of the state, {segments} log segments, {files} parts of files, \
         {keys} copies of people's keys"
    );
    print(json, &pruned, &text)
}

fn print(json: bool, value: &impl Serialize, text: &str) -> anyhow::Result<()> {
    let mut out = io::stdout().lock();
    if json {
        serde_json::to_writer_pretty(&mut out, value)?;
        writeln!(out)?;
    } else {
        writeln!(out, "{text}")?;
    }
    Ok(())
}
