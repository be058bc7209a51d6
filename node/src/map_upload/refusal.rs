//! Reasons why an upload gives no map, each with what the operator can do.

use api::setup::map::MapProblem;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// Reason why an upload, or one step of it, has failed. The names are stored and part of the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MapRefusal {
    NoExtract,
    Damaged,
    OtherPlace,
    NoRoads,
    Memory,
    TooLarge,
    DiskFull,
    Busy,
    Ended,
    OutOfTurn,
    Interrupted,
    Abandoned,
    Failed,
    NoBoundary,
    CentreOutside,
    TooWide,
    RestaurantsOutside,
}

impl MapRefusal {
    /// Reads a stored name.
    pub(crate) fn named(reason: &str) -> Self {
        serde_json::from_value(json!(reason)).unwrap_or(Self::Failed)
    }

    pub(crate) fn problem(self) -> MapProblem {
        let reason = json!(self).as_str().unwrap_or_default().to_owned();
        MapProblem { reason, detail: self.advice().to_owned() }
    }

    /// Logs an error that the operator cannot correct in the desk.
    pub(super) fn failed(error: impl std::fmt::Debug) -> Self {
        tracing::error!(?error, "the uploaded map cannot be made");
        Self::Failed
    }

    fn advice(self) -> &'static str {
        match self {
            Self::NoExtract => {
                "the file is no OpenStreetMap extract: choose one whose name ends in .osm.pbf"
            }
            Self::Damaged => {
                "the extract is cut off or damaged: download it again, and upload the new file"
            }
            Self::OtherPlace => {
                "the extract has no street near the city's centre: upload that of your region. If \
                 the city was founded at the wrong place, found a new one with --name and --centre"
            }
            Self::NoRoads => {
                "the extract has no roads for couriers there: choose a larger boundary"
            }
            Self::Memory => {
                "the map needs too much memory: choose a smaller boundary or extract, or give \
                 the node more memory (node.memory_mib)"
            }
            Self::TooLarge => "map and roads are larger than 256 MiB: choose a smaller boundary",
            Self::DiskFull => {
                "the disk of the node is too full: free some space, or upload a smaller extract"
            }
            Self::Busy => "another upload is open: wait for its end, or cancel it",
            Self::Ended => "this upload has ended: upload the extract again",
            Self::OutOfTurn => {
                "the upload is at another step: read its state, and continue from there"
            }
            Self::Interrupted => {
                "the node was restarted before the map was ready: upload the extract again"
            }
            Self::Abandoned => {
                "nobody has continued the upload for a day: upload the extract again"
            }
            Self::Failed => {
                "the node could not make the map: see its log, and upload the extract again"
            }
            Self::NoBoundary => {
                "choose one boundary: an area of the extract, a radius of 0.5 to 50 km, or \
                 GeoJSON with polygons of at most 20,000 corners"
            }
            Self::CentreOutside => {
                "the boundary does not contain the city's centre: choose one that does"
            }
            Self::TooWide => {
                "the boundary reaches more than 100 km from the centre: choose a smaller one"
            }
            Self::RestaurantsOutside => {
                "restaurants are outside of the boundary: enlarge it, or confirm that you \
                 leave them outside"
            }
        }
    }
}

impl From<std::io::Error> for MapRefusal {
    fn from(error: std::io::Error) -> Self {
        use std::io::ErrorKind::{OutOfMemory, QuotaExceeded, StorageFull};
        if error.kind() == OutOfMemory {
            return Self::Memory;
        }
        let is_full = [StorageFull, QuotaExceeded].contains(&error.kind());
        if is_full { Self::DiskFull } else { Self::failed(error) }
    }
}
