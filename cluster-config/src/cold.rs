//! Places and ages of cold storage, and the age at which pictures are deleted.

use crate::backup::{Backup, BackupLocation};
use crate::reader::{Document, TableReader};
use crate::sections::Node;
use serde::Serialize;
use std::path::Path;

const DAYS: &str = "must be 1 to 3650 days";

/// Cold storage of old records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cold {
    /// Without a place, nothing moves.
    #[serde(flatten)]
    pub place: BackupLocation,
    /// Age in days at which orders, papers, the ledger and the audit chain move.
    pub after_days: u32,
    /// Age in days at which private pictures move.
    pub pictures_after_days: u32,
    /// Age in years at which moved records are forgotten.
    pub keep_years: u32,
    /// True for a copy of a city, which must not write to the places of the original.
    pub read_only: bool,
    /// Second place, which gets the same files.
    #[serde(skip_serializing_if = "BackupLocation::is_nowhere")]
    pub copy: BackupLocation,
}

/// Deletion of old pictures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Pictures {
    /// Age in days at which private and unused pictures are deleted. `None` keeps them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_private_days: Option<u32>,
}

fn is_days(days: &u32) -> bool {
    (1..=3_650).contains(days)
}

/// Returns true if one of two places is the other, or lies in it.
fn overlap(one: &BackupLocation, other: &BackupLocation) -> bool {
    let paths = one.to.as_deref().map(Path::new).zip(other.to.as_deref().map(Path::new));
    one.endpoint == other.endpoint
        && paths.is_some_and(|(a, b)| a.starts_with(b) || b.starts_with(a))
}

impl Cold {
    pub(crate) fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let place = BackupLocation::read(s);
        let after_days = s.checked("after_days", is_days, DAYS);
        let pictures_after_days = s.checked("pictures_after_days", is_days, DAYS);
        let keep_years =
            s.checked("keep_years", |years| (1..=100).contains(years), "must be 1 to 100 years");
        let read_only = s.required("read_only");
        let copy = s.section("copy", |s| Some(BackupLocation::read(s)))?;
        if copy.to.is_some() && place.to.is_none() {
            s.wrong("to", "required if copy is set");
        } else if overlap(&place, &copy) {
            s.wrong("copy", "must be another place than `to`, since it is the backup of that one");
        }
        if after_days.zip(keep_years).is_some_and(|(days, years)| days >= years * 365) {
            s.wrong("after_days", "must be less than keep_years");
        }
        Some(Self {
            place,
            after_days: after_days?,
            pictures_after_days: pictures_after_days?,
            keep_years: keep_years?,
            read_only: read_only?,
            copy,
        })
    }

    /// The configured places, each with the name of its setting.
    pub fn places(&self) -> impl Iterator<Item = (&'static str, &BackupLocation)> {
        let both = [("cold.to", &self.place), ("cold.copy", &self.copy)];
        both.into_iter().filter(|(_, place)| place.to.is_some())
    }

    /// Rejects places that would be lost or cleaned up together with something else.
    pub(crate) fn check_apart(&self, document: &Document, node: &Node, backup: &Backup) {
        for (key, place) in self.places() {
            if place.to.as_ref().is_some_and(|to| Path::new(to).starts_with(&node.data_dir)) {
                document.wrong(key, "must not be in node.data_dir, since it would be lost with it");
            } else if overlap(place, &backup.place) || overlap(place, &backup.vault) {
                document.wrong(key, "must be a folder of its own, beside those of the backup");
            }
        }
    }

    /// Makes the paths of files absolute, starting from `base_dir`.
    pub(crate) fn root(&mut self, base_dir: &Path) {
        self.place.root(base_dir);
        self.copy.root(base_dir);
    }
}

impl Pictures {
    pub(crate) fn is_default(&self) -> bool {
        self.keep_private_days.is_none()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let keep_private_days = s.optional("keep_private_days");
        if keep_private_days.is_some_and(|days| !is_days(&days)) {
            s.wrong("keep_private_days", DAYS);
            return None;
        }
        Some(Self { keep_private_days })
    }
}
