//! Reads the places and keys of backups from the configuration.

use anyhow::Context;
use archive::{Destination, Keys, Owner};
use cluster_config::{BackupLocation, Config};
use node_process::secrets;

/// Returns a configured backup location, with its credentials. `None` if none is configured.
///
/// # Errors
/// If the credentials cannot be read.
pub(super) fn destination(place: &BackupLocation) -> anyhow::Result<Option<Destination>> {
    let BackupLocation { to, endpoint, region, credentials_file, credentials: entered } = place;
    let Some(to) = to.clone() else { return Ok(None) };
    let credentials = credentials_file.as_deref().map(secrets::file).transpose()?;
    let credentials = credentials.or_else(|| Some(entered.as_ref()?.expose().to_owned()));
    let (endpoint, region) = (endpoint.clone(), region.clone());
    Ok(Some(Destination { to, endpoint, region, credentials }))
}

/// Returns the backup location `from` given on the command line, or else the configured one. A
/// bucket is accessed with the configured credentials.
///
/// # Errors
/// If there is no place, or the credentials cannot be read.
pub(super) fn named(config: &Config, from: Option<&str>) -> anyhow::Result<Destination> {
    let configured = destination(&config.backup.place)?;
    match (from, configured) {
        (None, configured) => {
            configured.context("backup.to is not set: name the place of the backup with --from")
        }
        (Some(from), Some(configured)) if from.starts_with("s3://") => {
            Ok(Destination { to: from.to_owned(), ..configured })
        }
        (Some(from), _) => Ok(Destination { to: from.to_owned(), ..Destination::default() }),
    }
}

/// Reads the keys that encrypt this city's backups.
///
/// # Errors
/// If one is missing or invalid.
pub(super) fn keys(config: &Config, city_key: &[u8; 32]) -> anyhow::Result<Keys> {
    let of_city = Keys::of_city(city_key);
    let keys = config.secrets.backup_keys.iter().map(|source| secrets::key(source, &of_city));
    let keys = keys.collect::<anyhow::Result<Vec<_>>>().context("secrets.backup_keys")?;
    Ok(Keys::new(&keys))
}

/// Returns the city that the backup belongs to.
pub(super) fn owner(config: &Config) -> Owner {
    Owner { city: config.city.slug.clone(), number: config.city.number }
}
