//! Everything that the nodes of one city share, as a value that can travel to another machine.

use super::files::{new_keys, node_text};
use super::{
    Authority, BOUNDARY, CA, CA_KEY, CITY_KEY, DESK_FOLDERS, DIRECTORY_CA, Folder, FolderError,
    Founding, HTTPS, HTTPS_KEY, NodeAddresses, OTHER_KEYS, PASSWORD, invalid, read,
};
use crate::{CityConfig, Cluster, Config, KeySource, Member, SAMPLE_CITY, Secrets, Storage, Tls};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Component, Path, PathBuf};

/// Days for which a new city keeps private pictures. Disputes are looked for during 180.
const KEEP_PRIVATE_DAYS: u32 = 200;

/// Settings, boundary, keys and authority of a city. Whoever has this can read all its data.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CityFolder {
    /// A node's configuration, without what belongs to one machine.
    settings: String,
    /// Content of the files that it names, by their path in the folder.
    files: BTreeMap<String, String>,
}

impl std::fmt::Debug for CityFolder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CityFolder").field("files", &self.files.keys()).finish_non_exhaustive()
    }
}

/// Settings shared by all nodes of a new city; each node gets its own addresses and certificates.
pub fn new_config(city: CityConfig, founder_login: String) -> Config {
    let least = format!("{SAMPLE_CITY}\n[node]\nid = 1\n[tls]\nplain_on_loopback = true");
    let mut config = Config::parse(&least, Path::new("")).expect("the defaults are valid");
    let [vault_keys, token_keys, backup_keys, cold_keys] =
        OTHER_KEYS.map(|file| vec![KeySource::File(file.into())]);
    config.city = city;
    config.secrets = Secrets {
        city_key: KeySource::File(CITY_KEY.into()),
        vault_keys,
        token_keys,
        backup_keys,
        cold_keys,
        link_key: KeySource::City,
        founder_password_file: PASSWORD.into(),
        founder_login,
    };
    config.pictures.keep_private_days = Some(KEEP_PRIVATE_DAYS);
    config
}

/// Makes a new city take only cash and send no messages, until the desk has services.
pub fn end_imitations(config: &mut Config) {
    config.setup.imitations = false;
    config.payments.gateway = config.setup.default_gateway();
    config.notices.adapter = config.setup.default_adapter();
}

impl CityFolder {
    /// Creates the keys and the authority of a new city. Its first operator comes by a link, and
    /// enters the services in the desk.
    ///
    /// # Errors
    /// If the system provides no random numbers.
    pub fn new(founding: Founding) -> Result<Self, FolderError> {
        let (_, pair) = Authority::new(&founding.city.slug)?;
        let mut config = new_config(founding.city, Secrets::UNCLAIMED_LOGIN.to_owned());
        end_imitations(&mut config);
        config.setup.folders = Some(DESK_FOLDERS.into());
        config.setup.download_keys = true;
        (config.http.monitors, config.http.shared_desk) = (Some(Vec::new()), true);
        let mut files = new_keys()?;
        files.extend([(BOUNDARY, founding.boundary), (CA, pair.certificate), (CA_KEY, pair.key)]);
        let files = files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect();
        Ok(Self { settings: node_text(&config), files })
    }

    /// Collects the shared parts of a node's file (not of its effective configuration), and reads
    /// the files that it names. Leaves out the files of map and roads. Keys from `env:` and `run:`
    /// keep that source, so another machine must provide them too.
    ///
    /// # Errors
    /// If a file cannot be read. The authority's key may be missing.
    pub fn of(config: &Config) -> Result<Self, FolderError> {
        let (mut config, mut files) = (config.clone(), BTreeMap::new());
        if let Some(ca) = &config.tls.ca {
            files.insert(CA.to_owned(), read(ca)?);
            let key = read(&ca.with_file_name("ca-key.pem")).ok();
            files.extend(key.map(|key| (CA_KEY.to_owned(), key)));
        }
        for (name, path) in named_files(&mut config) {
            files.insert(name.clone(), read(path)?);
            *path = name.into();
        }
        config.node = new_config(config.city.clone(), String::new()).node;
        config.node.region = config.raft.leader_regions.last().cloned();
        (config.cluster, config.storage) = (Cluster::default(), Storage::default());
        config.tls = Tls { ca: None, certificate: None, key: None, plain_on_loopback: true };
        config.secrets.founder_password_file = PASSWORD.into();
        config.raft.dial.clear();
        config.http.acme.iter_mut().for_each(|acme| acme.listen = None);
        (config.map.file, config.map.roads) = (None, None);
        config.setup.folders = config.setup.folders.as_ref().map(|_| DESK_FOLDERS.into());
        Ok(Self { settings: node_text(&config), files })
    }

    /// Returns the shared settings. Paths are relative to the folder, and `node`, `cluster` and
    /// `tls` are placeholders.
    ///
    /// # Errors
    /// If the settings are invalid, or come from a later release.
    pub fn config(&self) -> Result<Config, FolderError> {
        Ok(Config::parse(&self.settings, Path::new(""))?)
    }

    /// Returns the content of a file, such as [`CITY_KEY`]. `None` if there is no such file.
    pub fn file(&self, name: &str) -> Option<&str> {
        self.files.get(name).map(String::as_str)
    }

    /// Makes a new authority if the key of the old one is missing. That suits a restored city,
    /// which has no other nodes yet.
    ///
    /// # Errors
    /// If the settings are invalid.
    pub fn with_authority(mut self) -> Result<Self, FolderError> {
        if self.file(CA_KEY).is_none() {
            let (_, pair) = Authority::new(&self.config()?.city.slug)?;
            self.files.extend([(CA.to_owned(), pair.certificate), (CA_KEY.to_owned(), pair.key)]);
        }
        Ok(self)
    }

    /// Writes the files of one node, all or none, and returns the path of its configuration. What
    /// a killed process leaves is removed by [`Folder::remove_unfinished`].
    ///
    /// # Errors
    /// If one of the files exists or cannot be written, or the authority's key is missing.
    pub fn write(
        &self,
        dir: &Path,
        id: u64,
        addresses: &NodeAddresses,
        members: Vec<Member>,
        bootstrap: bool,
    ) -> Result<PathBuf, FolderError> {
        let mut config = self.config()?;
        addresses.assign(&mut config.node, id);
        config.cluster = Cluster { bootstrap, members };
        self.write_config(dir, config)
    }

    /// Writes the files like [`Self::write`], with a completed copy of [`Self::config`].
    ///
    /// # Errors
    /// As [`Self::write`].
    pub fn write_config(&self, dir: &Path, config: Config) -> Result<PathBuf, FolderError> {
        let no_key = || invalid(format!("the key of the city's authority, {CA_KEY}, is missing"));
        let key = self.file(CA_KEY).ok_or_else(no_key)?;
        let authority = Authority::of_key(&config.city.slug, key)?;
        let mut folder = Folder::existing(dir);
        for (name, text) in &self.files {
            require!(is_inside(name), "{name:?} is not a file in the folder of a city");
            match name.as_str() {
                BOUNDARY | CA => folder.public(name, text),
                _ => folder.secret(name, text),
            }
        }
        if !config.secrets.founds_by_link() {
            // The file must exist, but only a founding uses its content.
            folder.password()?;
        }
        let file = dir.join(format!("node{}.toml", config.node.id));
        folder.node_file(config, Some(&authority), node_text)?;
        folder.write_marked()?;
        Ok(file)
    }
}

/// Returns true if a name is on one line, and leads to a place below the folder.
pub(super) fn is_inside(name: &str) -> bool {
    !name.contains('\n')
        && Path::new(name).components().all(|it| matches!(it, Component::Normal(_)))
}

/// Lists the shared files that a configuration names, each with its usual name in a folder.
fn named_files(config: &mut Config) -> Vec<(String, &mut PathBuf)> {
    let Config { city, cities, secrets, payments, notices, http, backup, cold, sinks, .. } = config;
    let single = [
        (BOUNDARY, city.boundary.as_mut()),
        (DIRECTORY_CA, cities.ca.as_mut()),
        (HTTPS, http.certificate.as_mut()),
        (HTTPS_KEY, http.key.as_mut()),
        ("tls/acme-ca.pem", http.acme.as_mut().and_then(|acme| acme.ca.as_mut())),
        ("secrets/gateway-key", payments.key_file.as_mut()),
        ("secrets/gateway-webhook-secret", payments.webhook_secret_file.as_mut()),
        ("secrets/mail-password", notices.mail_password_file.as_mut()),
        ("secrets/notices-token", notices.token_file.as_mut()),
        ("secrets/twilio-token", notices.twilio.as_mut().map(|it| &mut it.token_file)),
        ("secrets/backup-credentials", backup.place.credentials_file.as_mut()),
        ("secrets/backup-vault-credentials", backup.vault.credentials_file.as_mut()),
        ("secrets/cold-credentials", cold.place.credentials_file.as_mut()),
        ("secrets/cold-copy-credentials", cold.copy.credentials_file.as_mut()),
        ("secrets/nats.creds", sinks.nats.credentials_file.as_mut()),
    ];
    let single = single.into_iter().filter_map(|(name, path)| Some((name.to_owned(), path?)));
    let mut all: Vec<_> = single.collect();
    let Secrets { city_key, vault_keys, token_keys, backup_keys, cold_keys, link_key, .. } =
        secrets;
    let lists = [vault_keys, token_keys, backup_keys, cold_keys].map(Vec::as_mut_slice);
    let city_key = (CITY_KEY, std::slice::from_mut(city_key));
    let link_key = ("secrets/link-key", std::slice::from_mut(link_key));
    for (name, keys) in OTHER_KEYS.into_iter().zip(lists).chain([city_key, link_key]) {
        for (place, key) in (1..).zip(keys) {
            let KeySource::File(path) = key else { continue };
            all.push((if place == 1 { name.to_owned() } else { format!("{name}-{place}") }, path));
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample() -> CityFolder {
        let city = CityConfig { boundary: Some(BOUNDARY.into()), ..CityConfig::sample() };
        let boundary = crate::SAMPLE_BOUNDARY.to_owned();
        CityFolder::new(Founding { city, boundary, derived: None }).unwrap()
    }

    fn write(city: &CityFolder, dir: &Path) -> Result<PathBuf, FolderError> {
        city.write(dir, 7, &NodeAddresses::local(8_087), Vec::new(), false)
    }

    #[test]
    fn written_folder_gives_the_same_value_and_older_keys_travel_too() {
        let (dir, city) = (tempfile::tempdir().unwrap(), sample());
        let mut config = Config::load(&write(&city, dir.path()).unwrap()).unwrap();
        assert_eq!(config.missing_files(), []);
        assert_eq!(CityFolder::of(&config).unwrap(), city);

        std::fs::write(dir.path().join("old"), "an older key").unwrap();
        config.secrets.vault_keys.push(KeySource::File(dir.path().join("old")));
        let copy = write(&CityFolder::of(&config).unwrap(), &dir.path().join("copy")).unwrap();
        let keys = Config::load(&copy).unwrap().secrets.vault_keys;
        assert_eq!(keys[1].file(), Some(&*dir.path().join("copy/secrets/vault-key-2")));
        assert_eq!(read(keys[1].file().unwrap()).unwrap(), "an older key");
    }

    #[test]
    fn file_outside_the_folder_is_refused_before_anything_is_written() {
        let (dir, mut city) = (tempfile::tempdir().unwrap(), sample());
        city.files.insert("../outside".to_owned(), String::new());
        assert!(write(&city, &dir.path().join("city")).is_err());
        assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 0);
    }
}
