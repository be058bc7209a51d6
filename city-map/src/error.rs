//! Errors in a map file or in the data for a map.

/// Reason why a map cannot be made or read. Each variant needs a different correction.
#[derive(Debug, thiserror::Error)]
pub enum MapError {
    /// The file does not exist or cannot be read.
    #[error("the file cannot be read")]
    Unreadable(#[source] std::io::Error),
    /// The file is not an OpenStreetMap extract, or is incomplete.
    #[error("the file is not a complete OpenStreetMap extract (.osm.pbf): download it again")]
    NoExtract(#[source] Box<dyn std::error::Error + Send + Sync>),
    /// The drawing is not GeoJSON or contains something unknown.
    #[error("the file is not a valid drawing of a city: {0}")]
    NoDrawing(String),
    /// The input has no data in the area that was selected for the map.
    #[error("the area contains no data: check its order, which is west, south, east, north")]
    Nothing,
    /// The file is not a map.
    #[error("the file is not a map: create one with `fdctl map make`")]
    NoMap,
    /// The map file is damaged.
    #[error("the map is damaged or incomplete: copy or create it again")]
    Damaged,
    /// The file has a format that this release does not support.
    #[error("the map has format {found}, but this release needs {known}: create it again")]
    OtherFormat {
        /// Format of the file.
        found: u16,
        /// Format that this release supports.
        known: u16,
    },
}
