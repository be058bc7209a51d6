//! Locations of secrets. The configuration contains no secrets, so it can be shown to others.

use crate::checks;
use crate::key_source::KeySource;
use crate::reader::TableReader;
use serde::Serialize;
use std::path::PathBuf;

/// Locations of secrets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Secrets {
    /// Master key of the city, 32 bytes in base64.
    pub city_key: KeySource,
    /// Keys that encrypt the data key of each person. The first one is used for new data keys. All
    /// of them can decrypt.
    pub vault_keys: Vec<KeySource>,
    /// Keys for access tokens. The first one signs. All of them can verify.
    pub token_keys: Vec<KeySource>,
    /// Keys for backups. The first one encrypts. All of them can decrypt.
    #[serde(skip_serializing_if = "is_city_alone")]
    pub backup_keys: Vec<KeySource>,
    /// Keys for cold storage. The first one encrypts. All of them can decrypt.
    #[serde(skip_serializing_if = "is_city_alone")]
    pub cold_keys: Vec<KeySource>,
    /// Key that signs secret links and the passwords of `fdnode recover`.
    #[serde(skip_serializing_if = "is_city")]
    pub link_key: KeySource,
    /// Login of the first operator.
    pub founder_login: String,
    /// File with the first operator's password, on one line.
    pub founder_password_file: PathBuf,
}

impl Secrets {
    /// Value of `founder_login` in a city whose first operator chooses a login through a link. No
    /// mail can reach this address.
    pub const UNCLAIMED_LOGIN: &str = "founder@link.invalid";

    /// Returns true if the city is founded without a password, so that its file is not read.
    pub fn founds_by_link(&self) -> bool {
        self.founder_login == Self::UNCLAIMED_LOGIN
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let itself =
            "the city key cannot be \"city\": use the path of a file, env:NAME or run:PROGRAM";
        let not_itself = |source: &KeySource| *source != KeySource::City;
        let city_key = s.checked("city_key", not_itself, itself);
        let some = |keys: &Vec<KeySource>| !keys.is_empty();
        let vault_keys = s.checked("vault_keys", some, "at least one key is required");
        let token_keys = s.checked("token_keys", some, "at least one key is required");
        let backup_keys = s.checked("backup_keys", some, "at least one key is required");
        let cold_keys = s.checked("cold_keys", some, "at least one key is required");
        let link_key = s.required("link_key");
        let founder_login = s.text("founder_login", checks::is_name, "must be 1 to 200 letters");
        let founder_password_file = s.required("founder_password_file");
        Some(Self {
            city_key: city_key?,
            vault_keys: vault_keys?,
            token_keys: token_keys?,
            backup_keys: backup_keys?,
            cold_keys: cold_keys?,
            link_key: link_key?,
            founder_login: founder_login?,
            founder_password_file: founder_password_file?,
        })
    }

    /// All keys, each with its name in the configuration.
    pub(crate) fn keys(&self) -> impl Iterator<Item = (&'static str, &KeySource)> {
        let vault = self.vault_keys.iter().map(|key| ("secrets.vault_keys", key));
        let token = self.token_keys.iter().map(|key| ("secrets.token_keys", key));
        let backup = self.backup_keys.iter().map(|key| ("secrets.backup_keys", key));
        let cold = self.cold_keys.iter().map(|key| ("secrets.cold_keys", key));
        let single = [("secrets.city_key", &self.city_key), ("secrets.link_key", &self.link_key)];
        single.into_iter().chain(vault).chain(token).chain(backup).chain(cold)
    }

    /// Makes the paths of files absolute, starting from `base_dir`.
    pub(crate) fn root(&mut self, base_dir: &std::path::Path) {
        let lists = self.vault_keys.iter_mut().chain(&mut self.token_keys);
        lists
            .chain(&mut self.backup_keys)
            .chain(&mut self.cold_keys)
            .for_each(|key| key.root(base_dir));
        self.city_key.root(base_dir);
        self.link_key.root(base_dir);
        self.founder_password_file = base_dir.join(&self.founder_password_file);
    }
}

/// Whether the list of key sources is the default: only `city`. The list is then not serialised,
/// since older releases do not know the setting.
fn is_city_alone(keys: &[KeySource]) -> bool {
    keys == [KeySource::City]
}

fn is_city(key: &KeySource) -> bool {
    *key == KeySource::City
}
