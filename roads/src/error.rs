//! Errors in an OpenStreetMap extract or in a file of prepared roads.

/// Reason why a road map could not be imported, read or written. Each variant needs a different
/// correction.
#[derive(Debug, thiserror::Error)]
pub enum RoadsError {
    /// The file does not exist or cannot be read.
    #[error("the file cannot be read")]
    Unreadable(#[source] std::io::Error),
    /// The file cannot be written.
    #[error("the file cannot be written")]
    Unwritable(#[source] std::io::Error),
    /// The file is not an OpenStreetMap extract or is incomplete.
    #[error("the file is not a complete OpenStreetMap extract (.osm.pbf): download it again")]
    NoExtract(#[source] Box<dyn std::error::Error + Send + Sync>),
    /// The extract, or the selected part of it, has no road that any vehicle may use.
    #[error("there are no roads in this area: use an extract with `highway` lines that covers it")]
    NoRoads,
    /// The file does not contain prepared roads.
    #[error("the file does not contain prepared roads: create it with `fdctl map roads`")]
    OtherFile,
    /// The file of prepared roads is damaged.
    #[error("the file is damaged or incomplete: create it again with `fdctl map roads`")]
    Damaged,
    /// The file has a format that this release does not support.
    #[error(
        "the file has format {found}, but this release needs {known}: create it again with \
         `fdctl map roads`"
    )]
    OtherFormat {
        /// Format of the file.
        found: u16,
        /// Format that this release supports.
        known: u16,
    },
}
