//! Decides what the folder of `fdnode serve` contains, and keeps other processes out of it.

use crate::http::replacing;
use crate::node::Node;
use anyhow::{Context, bail, ensure};
use cluster_config::folder::{Folder, node_files, replace_file};
use cluster_config::{Config, read_text};
use raft::{CityHandle, Member};
use std::fs::{DirBuilder, File, Permissions, TryLockError};
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

/// Subfolder in which a restore builds the city.
pub(super) const BUILDING: &str = "restore-unfinished";

/// A folder with the files of one node. No other `fdnode serve` can use it while this exists.
#[derive(Debug)]
pub struct ServedFolder {
    pub config: Config,
    /// Path of the configuration.
    pub file: PathBuf,
    /// Address for other nodes after changed options or a move. `None` if it stays.
    pub(super) moves_to: Option<String>,
    pub(super) _lock: File,
}

impl ServedFolder {
    /// Writes new keys into the file once the city has decided on them, and lets the node
    /// [start again](Node::must_start_again). Never ends, so that it can run as long as the node.
    pub async fn follow_keys<T>(&self, node: &Node) -> T {
        Box::pin(replacing::follow(&node.parts.0, &self.file)).await;
        std::future::pending().await
    }

    /// Reads the configuration again, which the running node may have changed.
    ///
    /// # Errors
    /// If the file is no longer valid.
    pub fn reload(&mut self) -> anyhow::Result<()> {
        self.config = super::load(&self.file)?;
        self.moves_to = None;
        Ok(())
    }

    /// Stores changed addresses of a single node in the log, from which apps and new nodes learn
    /// them.
    pub(super) async fn announce(&self, city: &CityHandle) -> anyhow::Result<()> {
        let [(stored, _)] = &city.members()[..] else { return Ok(()) };
        let raft_addr = self.moves_to.as_ref().unwrap_or(&stored.raft_addr).clone();
        let (id, http_addr) = (self.config.node.id, self.config.node.http_advertise.clone());
        let own = Member { id, raft_addr, http_addr };
        if stored.id == id && *stored != own {
            city.leadership().wait_for(|now| now.leads).await?;
            city.change_addresses(own).await?;
        }
        Ok(())
    }

    /// Turns `cluster.bootstrap` off. Otherwise a single node that loses its data would found a
    /// second city with the same keys, since no other node objects.
    pub(super) fn end_founding(&self) -> anyhow::Result<()> {
        if self.config.cluster.bootstrap && self.config.cluster.members.len() == 1 {
            let text = read_text(&self.file)?.replace("\nbootstrap = true", "\nbootstrap = false");
            replace_file(&self.file, &text)?;
        }
        Ok(())
    }
}

/// Creates and locks the folder, and removes what a killed process had begun to write.
pub(super) fn lock(dir: &Path) -> anyhow::Result<File> {
    let above = create_above(dir);
    let made = above.and_then(|()| DirBuilder::new().recursive(true).mode(0o700).create(dir));
    let what = || format!("{} must be a folder that this user may write to", dir.display());
    let folder = made.and_then(|()| File::open(dir)).with_context(what)?;
    match folder.try_lock() {
        Ok(()) => Folder::remove_unfinished(dir),
        Err(TryLockError::WouldBlock) => {
            bail!("another `fdnode serve` is already running in {}: stop it first", dir.display())
        }
        Err(TryLockError::Error(error)) => {
            bail!("{} cannot be locked ({error}): use a folder on a local disk", dir.display())
        }
    }
    Ok(folder)
}

/// Creates the missing folders above the city's. A service's user must pass through them, so they
/// are open to everybody although the process keeps new files private.
fn create_above(dir: &Path) -> std::io::Result<()> {
    let is_missing = |path: &&Path| !path.as_os_str().is_empty() && !path.exists();
    let missing = Vec::from_iter(dir.ancestors().skip(1).take_while(is_missing));
    for path in missing.into_iter().rev() {
        if !path.exists() {
            std::fs::create_dir_all(path)?;
            std::fs::set_permissions(path, Permissions::from_mode(0o755))?;
        }
    }
    Ok(())
}

/// Finds the configuration of the node that runs in this folder. `None` if there is none.
pub(super) fn node_file(dir: &Path) -> anyhow::Result<Option<PathBuf>> {
    let mut files = Vec::from_iter(node_files(dir)?.into_values());
    if let [first, _, ..] = &files.clone()[..] {
        files.retain(|file| Config::load(file).is_ok_and(|config| has_data(&config)));
        ensure!(
            files.len() == 1,
            "{} has the files of several nodes: start each of them like `fdnode --config {}`",
            dir.display(),
            first.display()
        );
    }
    Ok(files.pop())
}

/// Fails if the folder has more than a new disk or a new home folder has.
pub(super) fn require_empty(dir: &Path) -> anyhow::Result<()> {
    require_empty_but(dir, &[])
}

/// Fails like [`require_empty`], but allows these files and folders too.
pub(super) fn require_empty_but(dir: &Path, kept: &[PathBuf]) -> anyhow::Result<()> {
    let kept = Vec::from_iter(kept.iter().filter_map(|path| path.canonicalize().ok()));
    for entry in std::fs::read_dir(dir)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        let is_kept = dir.join(&name).canonicalize().is_ok_and(|path| kept.contains(&path));
        ensure!(!name.starts_with(BUILDING), "a restore was interrupted here: repeat its line");
        ensure!(
            is_kept || name == "lost+found" || name.starts_with('.'),
            "{} is not empty (it has {name}), and has no file of a city such as node1.toml: name \
             an empty or a new folder",
            dir.display()
        );
    }
    Ok(())
}

/// Returns true if a node has run with this configuration, or was restored for it.
pub(super) fn has_data(config: &Config) -> bool {
    config.node.data_dir.join("node.id").exists()
}

/// Fails if the node is a member of an existing city, and its data is missing.
pub(super) fn require_data(config: &Config) -> anyhow::Result<()> {
    ensure!(
        has_data(config) || config.cluster.bootstrap || config.cluster.members.is_empty(),
        "the data of {} is missing in {}, so nothing was started.\nIf it is on another disk, mount \
         that. If --join or --restore was interrupted, repeat that line.\nIf it is lost, use an \
         empty folder: with --restore and your downloaded keys, or with --join if the city has \
         other servers. Keep this folder until then, since it has the keys too.",
        config.city.name,
        config.node.data_dir.display()
    );
    Ok(())
}
