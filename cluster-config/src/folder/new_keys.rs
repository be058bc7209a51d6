//! Replaces the keys and the authority in the folder of a node.
//!
//! New keys first wait in a folder of their own. One change of the node's file then puts all of
//! them to use, so a crash never leaves a mixture.

use super::city::is_inside;
use super::files::{new_key, random};
use super::{Authority, Folder, FolderError, change_node_file, invalid, read, replace_file};
use crate::{Config, KeySource};
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::path::{Path, PathBuf};

const SECRETS: &str = "secrets";
const KEYS: [&str; 5] = ["vault-key", "token-key", "backup-key", "cold-key", "link-key"];
const CA: &str = "ca.pem";
const CERTIFICATE: &str = "node.pem";
const CERTIFICATE_KEY: &str = "node-key.pem";
/// Copy of the authority that the keys replace. It is written last, and keys wait only while the
/// node has this authority. So a restore to an earlier time never brings replaced keys back.
const REPLACES: &str = "replaced-ca.pem";

/// Successors of the authority and of all keys but the city key, as they travel to each node.
#[derive(Serialize, Deserialize)]
#[expect(missing_debug_implementations, reason = "it contains secrets")]
pub struct NewKeys {
    /// Random name of the keys, which is no secret.
    pub id: u64,
    /// Contents of the files in [`KEYS`].
    keys: Vec<String>,
    authority: String,
    authority_key: String,
}

/// New keys that a node has stored, and does not use yet.
#[derive(Debug)]
pub struct WaitingKeys {
    pub id: u64,
    /// Certificate of their authority, in PEM format.
    pub authority: String,
}

impl NewKeys {
    /// Creates the keys for the city with this short name.
    ///
    /// # Errors
    /// If the system provides no random numbers.
    pub fn new(slug: &str) -> Result<Self, FolderError> {
        let (id, (_, pair)) = (u64::from_be_bytes(random()?), Authority::new(slug)?);
        let keys = KEYS.iter().map(|_| new_key()).collect::<Result<_, _>>()?;
        Ok(Self { id, keys, authority: pair.certificate, authority_key: pair.key })
    }

    /// Stores the keys and a certificate beside a node's file, where they wait. `running` is the
    /// configuration with which the node has started.
    ///
    /// # Errors
    /// If the node takes keys from outside its folder, or a file cannot be written.
    pub fn write(&self, file: &Path, running: &Config) -> Result<(), FolderError> {
        require_own_keys(file)?;
        let no_authority = "it has no tls.ca: change the keys by hand, as in docs/operate/keys.md";
        let replaced = read(running.tls.ca.as_deref().ok_or_else(|| invalid(no_authority))?)?;
        let authority = Authority::of_key(&running.city.slug, &self.authority_key)?;
        let own = authority.node(running.node.id)?;
        let dir = file.with_file_name(folder_of(self.id));
        let mut folder = Folder::existing(&dir);
        KEYS.iter().zip(&self.keys).for_each(|(name, key)| folder.secret(name, key));
        folder.public(CA, &self.authority);
        folder.secret("ca-key.pem", &self.authority_key);
        folder.public(CERTIFICATE, &own.certificate);
        folder.secret(CERTIFICATE_KEY, &own.key);
        let finish = || {
            for synced in [dir.clone(), file.with_file_name(SECRETS), file.with_file_name(".")] {
                let done = File::open(&synced).and_then(|it| it.sync_all());
                done.map_err(|error| FolderError::Unwritten(synced, error))?;
            }
            replace_file(&dir.join(REPLACES), &replaced)
        };
        folder.write(finish).map(drop)
    }
}

impl WaitingKeys {
    /// Lists the keys that wait beside a node's file.
    pub fn list(file: &Path, running: &Config) -> Vec<Self> {
        let present = running.tls.ca.as_deref().and_then(|ca| read(ca).ok());
        let waiting = |entry: fs::DirEntry| {
            let (name, dir) = (entry.file_name(), entry.path());
            let id = u64::from_str_radix(name.to_str()?.strip_prefix("keys-")?, 16).ok()?;
            let authority = read(&dir.join(CA)).ok()?;
            let replaced = read(&dir.join(REPLACES)).ok()?;
            (Some(replaced) == present).then_some(Self { id, authority })
        };
        let entries = fs::read_dir(file.with_file_name(SECRETS));
        entries.into_iter().flatten().flatten().filter_map(waiting).collect()
    }

    /// Names the keys in the node's file, for its next start. Older keys stay only to decrypt.
    ///
    /// # Errors
    /// If the file is invalid or cannot be replaced.
    pub fn put_to_use(&self, file: &Path) -> Result<(), FolderError> {
        let dir = folder_of(self.id);
        let [vault, token, backup, cold, link] = KEYS.map(|name| KeySource::File(dir.join(name)));
        change_node_file(file, |Config { secrets, tls, .. }| {
            secrets.vault_keys.insert(0, vault);
            secrets.backup_keys.insert(0, backup);
            secrets.cold_keys.insert(0, cold);
            (secrets.token_keys, secrets.link_key) = (vec![token], link);
            [tls.ca, tls.certificate, tls.key] =
                [CA, CERTIFICATE, CERTIFICATE_KEY].map(|name| Some(dir.join(name)));
        })
    }
}

/// Returns the folder of the keys with this id, as the node's file names it.
fn folder_of(id: u64) -> PathBuf {
    Path::new(SECRETS).join(format!("keys-{id:016x}"))
}

/// Fails if a node's file names a key that somebody else may manage.
fn require_own_keys(file: &Path) -> Result<(), FolderError> {
    let Config { secrets, tls, .. } = Config::parse(&read(file)?, Path::new(""))?;
    let keys = secrets.keys().filter(|(_, key)| **key != KeySource::City);
    let keys = keys.map(|(name, key)| (name, key.file()));
    for (name, path) in keys.chain(tls.ca.as_deref().map(|ca| ("tls.ca", Some(ca)))) {
        require!(
            path.and_then(Path::to_str).is_some_and(is_inside),
            "{name} is no file in its folder: change the keys where you manage them, as in \
             docs/operate/keys.md"
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::folder::{BOUNDARY, CityFolder, Founding, NodeAddresses};
    use crate::{CityConfig, SAMPLE_BOUNDARY};

    #[test]
    fn keys_wait_until_any_are_used_and_keys_from_outside_the_folder_are_not_replaced() {
        let city = CityConfig { boundary: Some(BOUNDARY.into()), ..CityConfig::sample() };
        let founding = Founding { city, boundary: SAMPLE_BOUNDARY.to_owned(), derived: None };
        let (dir, city) = (tempfile::tempdir().unwrap(), CityFolder::new(founding).unwrap());
        let file = city.write(dir.path(), 1, &NodeAddresses::local(8_081), vec![], false).unwrap();
        let old = Config::load(&file).unwrap();
        let write = || NewKeys::new(&old.city.slug).unwrap().write(&file, &old);
        write().and_then(|()| write()).unwrap();
        let waiting = WaitingKeys::list(&file, &old);
        assert_eq!((waiting.len(), &Config::load(&file).unwrap()), (2, &old));

        waiting[0].put_to_use(&file).unwrap();
        let new = Config::load(&file).unwrap();
        assert_eq!(new.missing_files(), []);
        assert!(WaitingKeys::list(&file, &new).is_empty());
        assert_eq!(new.secrets.backup_keys[1..], old.secrets.backup_keys[..]);
        assert!(!new.secrets.token_keys.contains(&old.secrets.token_keys[0]));

        for source in ["env:KEY", "run:kms", "/etc/fd/key", "../key"] {
            change_node_file(&file, |it| it.secrets.link_key = source.parse().unwrap()).unwrap();
            assert!(write().unwrap_err().to_string().starts_with("secrets.link_key is no file"));
        }
    }
}
