//! The table `map`: the map that apps show and search, and the roads on which couriers travel.

use crate::reader::TableReader;
use crate::sections::CityConfig;
use serde::Serialize;
use std::path::PathBuf;

/// Map of the city.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Map {
    /// Map file, written by `fdctl map make`. If `None`, only the sample city has a map.
    pub file: Option<PathBuf>,
    /// Roads for travel times and routes, written by `fdctl map roads`, or an OpenStreetMap
    /// extract. If `None`, only the sample city has roads.
    pub roads: Option<PathBuf>,
    /// True if the node uses no roads, not even those of the sample city.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub straight_lines: bool,
}

impl Map {
    /// Whether no setting of the map differs from its default.
    pub(crate) fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let (file, roads) = (s.optional("file"), s.optional("roads"));
        Some(Self { file, roads, straight_lines: s.required("straight_lines")? })
    }
}

impl CityConfig {
    /// Whether this is the sample city Marisol, by its slug and centre. Its streets are built into
    /// the programs.
    pub fn is_sample(&self) -> bool {
        let sample = Self::sample();
        (&self.slug, self.centre) == (&sample.slug, sample.centre)
    }
}
