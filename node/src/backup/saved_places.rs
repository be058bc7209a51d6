//! Keeps an encrypted copy of the places that were entered in the desk, outside of the database.
//! Commands find the backup through it while the node runs, and after its data is lost.

use crate::settings;
use anyhow::Context;
use archive::Keys;
use archive::cold::{open_block, seal_block};
use cluster_config::Config;
use cluster_config::entered::EnteredServices;
use node_process::secrets;
use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

const NAME: &str = "places";

/// Returns the paths of the copy: beside the data folder, or, if the node may not write there,
/// beside the keys of people, which a restore keeps.
fn paths(config: &Config) -> [PathBuf; 2] {
    let dir = &config.node.data_dir;
    let name = dir.file_name().unwrap_or_default().to_string_lossy();
    [
        dir.with_file_name(format!("{name}.{NAME}")),
        settings::vault_file(config).with_file_name(NAME),
    ]
}

/// Returns the path of the copy. `None` if there is none.
pub(super) fn file(config: &Config) -> Option<PathBuf> {
    // The second one exists only while the first cannot be replaced.
    paths(config).into_iter().rev().find(|path| path.exists())
}

fn keys(city_key: &[u8; 32]) -> Keys {
    Keys::new(&[Keys::of_city(city_key)])
}

/// Adds the backup and cold storage that were entered in the desk to the configuration from a
/// node's file, as that node last knew them. A place in the file wins.
///
/// # Errors
/// If the copy cannot be read with the city's key.
pub(crate) fn with_saved_places(config: Config) -> anyhow::Result<Config> {
    if file(&config).is_none() {
        return Ok(config);
    }
    Ok(config.with_entered(&saved_places(&config)?)?)
}

/// Returns the places that were entered in the desk, as a node last knew them.
///
/// # Errors
/// As [`with_saved_places`].
pub(super) fn saved_places(config: &Config) -> anyhow::Result<EnteredServices> {
    let Some(file) = file(config) else { return Ok(EnteredServices::default()) };
    let keys = keys(&secrets::of_city(config)?.0);
    let read = || {
        let plain = open_block(&keys, (NAME, NAME), &fs::read(&file)?).ok();
        let plain = plain
            .context("secrets.city_key is not the key of this city, or the file is damaged")?;
        let (backup, cold) = serde_json::from_slice(&plain)?;
        let entered = EnteredServices { backup, cold, ..Default::default() };
        config.with_entered(&entered)?;
        anyhow::Ok(entered)
    };
    read().with_context(|| {
        format!(
            "the places in {} cannot be used. Start the node, which writes this file again, or \
             delete it and name the places in the configuration",
            file.display()
        )
    })
}

/// Replaces the copy, or deletes it if no place is entered.
pub(super) fn save(
    config: &Config,
    city_key: &[u8; 32],
    EnteredServices { backup, cold, .. }: &EnteredServices,
) -> anyhow::Result<()> {
    let [beside, inside] = paths(config);
    let remove = |path: &Path| if path.exists() { fs::remove_file(path) } else { Ok(()) };
    if backup.is_none() && cold.is_none() {
        return Ok(remove(&beside).and(remove(&inside))?);
    }
    let sealed = seal_block(&keys(city_key), NAME, &serde_json::to_vec(&(backup, cold))?, false)?;
    let written = match replace(&beside, &sealed) {
        Ok(()) => remove(&inside),
        Err(_) => replace(&inside, &sealed),
    };
    written.with_context(|| inside.display().to_string())
}

fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let new = path.with_extension("places-new");
    let mut options = OpenOptions::new();
    let mut file = options.write(true).create(true).truncate(true).mode(0o600).open(&new)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    fs::rename(new, path)
}
