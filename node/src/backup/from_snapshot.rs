//! Restores a city from a snapshot of one of its nodes, when neither a backup nor a usable data
//! folder is left.

use super::key_census::KeyCensus;
use super::replay;
use super::restore::{commands, fill, keys_in, members, put_keys};
use crate::settings;
use anyhow::{Context, ensure};
use cluster_config::Config;
use domain::time::Timestamp;
use raft::RestoredCity;
use std::fs;
use std::path::Path;

/// Folder for the files of the snapshot until they are opened.
const COPIED: &str = "restore-files";
/// Path of the file with people's encryption keys, relative to a node's data folder.
pub(super) const KEYS: &str = "vault/keys";

/// Fills the data folder `dir` from the newest intact snapshot in `from`. Returns the last entry
/// that it contains, and the city's time at that entry.
///
/// # Errors
/// If `dir` is not empty, or `from` has no intact snapshot of the configured city.
pub(crate) async fn from_snapshot(
    config: &Config,
    from: &Path,
    dir: &Path,
) -> anyhow::Result<(u64, Timestamp)> {
    fill(dir, Box::pin(restore(config, from, dir))).await
}

async fn restore(config: &Config, from: &Path, dir: &Path) -> anyhow::Result<(u64, Timestamp)> {
    let (members, files) = (members(config)?, dir.join(COPIED));
    let (source, target) = (from.to_owned(), files.clone());
    let copied = tokio::task::spawn_blocking(move || raft::copy_newest_snapshot(&source, &target));
    copied.await?.with_context(|| from.display().to_string())?;
    let replay = replay::begin(dir, &files, &replay::alone(config)?).await?;
    fs::remove_dir_all(&files).with_context(|| files.display().to_string())?;
    let (index, at) = (replay.applied(), Timestamp(replay.at_ms()?));
    let city = replay.reader().view().city()?.context("the snapshot contains no city")?;
    ensure!(
        city.number.0 == config.city.number,
        "the snapshot is one of {}, but the configuration is that of {}",
        city.name,
        config.city.name
    );
    let key_file = settings::vault_file_in(config, dir);
    let people = keys_in(&[&from.join(KEYS), &key_file])?;
    let erased = KeyCensus::of(&replay, &people)?.destroyed;
    let founds = RestoredCity {
        city_id: config.city.slug.clone(),
        node_id: config.node.id,
        incarnation: raft::incarnation_after(0),
        newest_index: index,
        members,
        commands: commands(&replay, index, &erased)?,
    };
    replay.found(founds).await?;
    put_keys(&key_file, &people)?;
    Ok((index, at))
}
