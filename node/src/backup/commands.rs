//! Implements `fdnode backup`, which reads a backup without a running node. `fdctl backup` runs it.

use super::{drill, places};
use anyhow::{Context, bail};
use api::version::VERSION;
use api::wire::Time;
use archive::{Archive, CopyReport, Depth, Destination, Keys, PruneReport, RestorableRange};
use clap::{Args, Subcommand};
use cluster_config::Config;
use domain::time::Timestamp;
use node_process::secrets;
use serde::Serialize;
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
        /// Read every file of the backup, not only its log entries
        #[arg(long)]
        full: bool,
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
    /// Delete what is older than `backup.keep_days`, and copies of people's keys after 14 days. Run
    /// only one at a time
    Prune,
}

/// A copy of the state in the backup.
#[derive(Serialize)]
struct ListedBase {
    incarnation: u64,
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
        let config = Config::load(file).with_context(|| file.display().to_string())?;
        let (city_key, _) = secrets::of_city(&config)?;
        let keys = Arc::new(places::keys(&config, &city_key)?);
        let from = places::named(&config, self.from.as_deref())?;
        let archive = Archive::open(&from, Arc::clone(&keys), VERSION)?;
        let owner = archive.owner().await;
        owner.with_context(|| format!("{} has no backup that can be read", from.to))?;
        match self.what {
            BackupAction::List => list(&archive, self.json).await,
            BackupAction::Verify { full } => verify(&archive, full, self.json).await,
            BackupAction::Drill { scratch } => {
                let beside = config.node.data_dir.with_extension("drill");
                let drilled = drill::run(&archive, &scratch.unwrap_or(beside)).await?;
                print(self.json, &drilled, &drilled.to_string())
            }
            BackupAction::Copy { to } => {
                let to = places::named(&config, Some(&to))?;
                copy(&archive, &to, keys, self.json).await
            }
            BackupAction::Prune => prune(&archive, &config, keys, self.json).await,
        }
    }
}

async fn list(archive: &Archive, json: bool) -> anyhow::Result<()> {
    let (mut all, mut text) = (Vec::new(), String::new());
    for of in archive.incarnations().await? {
        for index in archive.bases(of).await? {
            let base = archive.base(of, index).await?;
            let (at, bytes, node) = (Timestamp(base.at_ms), base.size(), base.node);
            text += &format!("{at}  state at entry {index}, {bytes} bytes, made by node {node}\n");
            all.push(ListedBase { incarnation: of, index, at: Time(at), bytes, node });
        }
        if let Some(newest) = archive.newest_segment(of).await? {
            let last = newest.segment.end() - 1;
            let last_ms = newest.segment.times_ms.map(|(_, last_ms)| last_ms);
            let at = last_ms.map_or_else(|| "-".to_owned(), |ms| Timestamp(ms).to_string());
            text += &format!("{at}  end of the log of incarnation {of}, entry {last}\n");
        }
    }
    print(json, &all, text.trim_end())
}

async fn verify(archive: &Archive, full: bool, json: bool) -> anyhow::Result<()> {
    let depth = if full { Depth::Bytes } else { Depth::Files };
    let found = archive.verify(depth).await?;
    let span = |span: &RestorableRange| {
        let (from, to) = (Timestamp(span.first_ms), Timestamp(span.last_ms));
        let RestorableRange { first_index, last_index, .. } = span;
        format!("Can be restored: {from} to {to}, entries {first_index} to {last_index}")
    };
    let mut text: Vec<String> = found.spans.iter().map(span).collect();
    text.push(format!("Copies of the state: {}, log segments: {}", found.bases, found.segments));
    text.extend(found.problems.iter().map(|problem| format!("Problem: {problem}")));
    print(json, &found, &text.join("\n"))?;
    match (found.problems.len(), found.spans.is_empty()) {
        (0, false) => Ok(()),
        (0, true) => bail!("the backup has no copy of the state yet, so nothing can be restored"),
        (count, _) => bail!(
            "the backup is incomplete: problems found: {count}. Delete damaged objects under \
             files/, then run `fdctl backup create`, so that the city can be restored from now on"
        ),
    }
}

async fn copy(
    archive: &Archive,
    to: &Destination,
    keys: Arc<Keys>,
    json: bool,
) -> anyhow::Result<()> {
    let copied = archive.copy_newest(&Archive::make(to, keys, VERSION)?).await?;
    let CopyReport { base, segments, bytes } = copied;
    let text = format!(
        "Copied to {}: the state at entry {base} ({bytes} bytes), and {segments} log segments",
        to.to
    );
    print(json, &copied, &text)
}

async fn prune(
    archive: &Archive,
    config: &Config,
    keys: Arc<Keys>,
    json: bool,
) -> anyhow::Result<()> {
    let mut pruned = archive.prune(config.backup.keep_days).await?;
    if let Some(at) = places::destination(&config.backup.vault)? {
        pruned.keys = Archive::open(&at, keys, VERSION)?.prune_keys().await?.keys;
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
