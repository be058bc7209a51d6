//! Implements `fdnode restore`, which restores a city from its backup, from a snapshot, or from the
//! data folder of one node.

use crate::backup::{FromBackup, RestoreReport, from_node, from_snapshot};
use anyhow::Context;
use clap::Args;
use cluster_config::{Config, KeySource};
use domain::time::Timestamp;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Instructions that are printed after a restore that leaves the city closed until an operator
/// opens it.
const NEXT_STEPS: &str = "Now empty the data folders of all other nodes (keep `vault`), set \
    cluster.bootstrap = false there, and start all nodes. Check the city, then run `fdctl city \
    open`.\n";
/// Instructions that are printed after a rehearsal.
pub(crate) const REHEARSED: &str = "This is a rehearsal: the city stays closed, and writes nothing \
    to the backup. Log in to check it. Then stop it and delete its folder, which has real data.\n";

/// Restores the city from its backup, from a snapshot, or from the data folder of one stopped node.
///
/// From a backup (docs/operate/backup.md has all steps):
///
///   fdnode restore --config FILE [--at TIME | --index ENTRY]
///
/// fills `node.data_dir` of this file, which must be empty except for `vault`, from the backup that
/// the file names. The city is closed then: only operators can change anything, and it sends no
/// messages and charges nobody, until `fdctl city open`.
///
/// From the newest snapshot, if there is no backup and no data folder can be opened:
///
///   fdnode restore --config FILE --from-snapshot DIR
///
/// fills `node.data_dir` in the same way. All changes after the snapshot are lost.
///
/// From a standby, if the region of the voters is lost (docs/operate/standby.md has all steps):
///
///   fdnode restore --from-node DIR
///
/// makes the stopped standby the only node of the city, which is closed until `fdctl city open`.
///
/// From a node, if a city has lost a majority of its nodes, or to continue from a copy: changes
/// that this folder does not have are lost, so choose the folder of the node that was most up to
/// date. The city is closed until `fdctl city open`.
///
/// The folder becomes a new incarnation of the city. From then on its nodes refuse nodes with data
/// of the old one. So proceed in this order:
///
///   1. Stop all nodes of the city. Keep copies of their data folders.
///   2. fdnode restore --from-node DIR
///   3. On every other node: empty `node.data_dir`, but keep `vault` in it, and set
///      `cluster.bootstrap = false`.
///   4. Start all nodes. The emptied ones get a copy of this node's data.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct Restore {
    /// Data folder of the stopped node (`node.data_dir`). It is changed in place.
    #[arg(long, value_name = "DIR", conflicts_with_all = ["from", "to", "at", "index"])]
    from_node: Option<PathBuf>,
    /// Key that decrypts the folder, as in `secrets.city_key`: a file, env:NAME or run:PROGRAM.
    /// Without it, the one of --config, or of the city's folder that contains the data folder.
    #[arg(long, value_name = "FILE", requires = "from_node")]
    city_key: Option<KeySource>,
    /// Has no effect: every restored city is closed.
    #[arg(long = "closed", id = "closed", requires = "from_node", hide = true)]
    _closed: bool,
    /// A data folder, whose newest intact snapshot is used, or the folder of one snapshot. It is
    /// not changed.
    #[arg(long, value_name = "DIR", conflicts_with_all = ["from_node", "from", "at", "index"])]
    from_snapshot: Option<PathBuf>,
    /// Configuration file of the node that the city continues from. With --from-node it is needed
    /// only if the nodes have new addresses: its `cluster.members` replaces the members stored in
    /// the folder, except that a standby or only voter of `fdnode serve` goes on alone. A copy
    /// that runs beside the original city needs this, and its own payment gateway, webhooks and
    /// messages.
    #[arg(long, value_name = "FILE", required_unless_present = "from_node")]
    config: Option<PathBuf>,
    /// Place of the backup: a folder, a .tar file or s3://bucket/folder. Without it, `backup.to` of
    /// the configuration.
    #[arg(long, value_name = "PLACE")]
    from: Option<String>,
    /// Data folder to fill, instead of `node.data_dir`.
    #[arg(long, value_name = "DIR")]
    to: Option<PathBuf>,
    /// Restore the city as it was at this time, such as 2026-03-02T11:30:00Z.
    #[arg(long, value_name = "TIME", conflicts_with = "index")]
    at: Option<Timestamp>,
    /// Restore the city as it was after this log entry.
    #[arg(long, value_name = "ENTRY")]
    index: Option<u64>,
    /// Restore even if `backup.vault` lacks keys of people, whose names and addresses are lost.
    #[arg(long, conflicts_with_all = ["from_node", "from_snapshot"])]
    without_keys: bool,
    /// History to restore, if several copies of the city have written to the backup.
    #[arg(long, value_name = "NAME", conflicts_with_all = ["from_node", "from_snapshot"])]
    history: Option<String>,
    /// Only rehearse: the restored city cannot be opened, and never writes to the backup.
    #[arg(long, conflicts_with_all = ["from_node", "from_snapshot"])]
    rehearse: bool,
}

impl Restore {
    /// Restores the city and prints the next steps.
    ///
    /// # Errors
    /// If the folder is in use or contains no city.
    pub async fn run(self) -> anyhow::Result<()> {
        if let Some(from) = &self.from_snapshot {
            return self.run_from_snapshot(from).await;
        }
        let Some(dir) = &self.from_node else { return self.run_from_backup().await };
        let config = self.config.is_some().then(|| self.config()).transpose()?;
        let report = from_node(dir, config.as_ref(), self.city_key).await?;
        write!(io::stdout().lock(), "{report}").context("writing to stdout")
    }

    fn config(&self) -> anyhow::Result<Config> {
        let file = self.config.as_deref().context("--config is missing")?;
        Config::load(file).with_context(|| file.display().to_string())
    }

    async fn run_from_snapshot(&self, from: &Path) -> anyhow::Result<()> {
        let config = self.config()?;
        let dir = self.to.as_ref().unwrap_or(&config.node.data_dir);
        let (index, at) = from_snapshot(&config, from, dir).await?;
        write!(
            io::stdout().lock(),
            "{} has the city as it was at {at}, after entry {index}. It is closed.\nPeople who \
             were erased since then must be erased again, unless `vault` shows that their key was \
             destroyed.\n{NEXT_STEPS}",
            dir.display()
        )
        .context("writing to stdout")
    }

    async fn run_from_backup(&self) -> anyhow::Result<()> {
        let config = crate::backup::with_saved_places(self.config()?)?;
        let Self { from, to, at, index, .. } = self;
        let wish = FromBackup {
            from: from.clone(),
            to: to.clone(),
            at: *at,
            index: *index,
            without_keys: self.without_keys,
            history: self.history.clone(),
            rehearse: self.rehearse,
        };
        let restored = Box::pin(wish.run(&config)).await?;
        let next = if self.rehearse { REHEARSED } else { NEXT_STEPS };
        write!(io::stdout().lock(), "{}{next}", in_words(&restored)).context("writing to stdout")
    }
}

/// Describes the result.
pub(crate) fn in_words(restored: &RestoreReport) -> String {
    let RestoreReport { dir, index, at, hash, incarnation, erased, not_erased, notes } = restored;
    let mut text = format!(
        "{} has the city as it was at {at}, after entry {index}. It is closed, and begins \
         incarnation {incarnation}.\n",
        dir.display()
    );
    if let Some(hash) = hash {
        text += &format!("The hash of its state at that entry was {hash}.\n");
    }
    if *erased > 0 {
        text += &format!("People who were erased since then, and are erased again: {erased}.\n");
    }
    for id in not_erased {
        text += &format!(
            "{id} was erased since then, but was the only operator at that time: give somebody \
             else that role, then erase this account again.\n"
        );
    }
    text.extend(notes.iter().map(|note| format!("{note}\n")));
    text
}
