//! Writes the folder of a city: its authority, its secrets and the files of its nodes.
//! `fdctl config init` and `fdnode serve` both use this.

/// Returns [`FolderError::Invalid`] with a formatted message, unless the condition holds.
macro_rules! require {
    ($condition:expr, $($message:tt)+) => {
        if !$condition {
            return Err(FolderError::Invalid(format!($($message)+)));
        }
    };
}

mod addresses;
mod authority;
mod city;
mod files;
mod new_keys;
mod place;

pub use addresses::{HTTPS_PORT, NodeAddresses, RAFT_PORT, RAFT_PORTS, addresses, domain};
pub use authority::{Authority, PemPair};
pub use city::{CityFolder, end_imitations, new_config};
pub use files::{Folder, change_node_file, header, node_files, node_text, replace_file};
pub use new_keys::{NewKeys, WaitingKeys};
pub use place::{CityOptions, Founding};

use crate::Problems;
use std::path::{Path, PathBuf};

/// Length of the key that encrypts the city's data.
pub const CITY_KEY_BYTES: usize = 32;

pub const BOUNDARY: &str = "boundary.geojson";
pub const CITY_KEY: &str = "secrets/city-key";
/// Keys for the vault, tokens, backups and cold storage. A leaked city key opens none of these.
const OTHER_KEYS: [&str; 4] =
    ["secrets/vault-key", "secrets/token-key", "secrets/backup-key", "secrets/cold-key"];
pub const PASSWORD: &str = "secrets/founder-password";
pub const CA: &str = "tls/ca.pem";
pub const CA_KEY: &str = "tls/ca-key.pem";
pub const DIRECTORY_CA: &str = "tls/directory-ca.pem";
const HTTPS: &str = "tls/https.pem";
const HTTPS_KEY: &str = "tls/https-key.pem";
/// Folder below which the desk may choose places for the backup and for cold storage.
const DESK_FOLDERS: &str = "storage";

/// Reason why the folder of a city cannot be read or written.
#[derive(Debug, thiserror::Error)]
pub enum FolderError {
    /// An option or the content of a file is wrong. The text says what to change.
    #[error("{0}")]
    Invalid(String),
    /// The resulting configuration has mistakes.
    #[error(transparent)]
    Config(#[from] Problems),
    /// A file cannot be read or changed.
    #[error("{}", .0.display())]
    File(PathBuf, #[source] std::io::Error),
    /// A new file cannot be written. The others were removed again.
    #[error("{}: nothing was written", .0.display())]
    Unwritten(PathBuf, #[source] std::io::Error),
}

fn invalid(why: impl ToString) -> FolderError {
    FolderError::Invalid(why.to_string())
}

fn read(path: &Path) -> Result<String, FolderError> {
    crate::read_text(path).map_err(|error| FolderError::File(path.to_owned(), error))
}
