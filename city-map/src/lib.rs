//! The map of a city, which apps show, and the search for addresses.
//!
//! An operator makes the map once, from OpenStreetMap data. Each node reads it when it starts:
//!
//! ```text
//! FILE.osm.pbf ─▶ extract ─┐                   ┌─▶ cut, tile, label ─┐
//!                          ├─▶ meaning ─▶ make ┤                     ├─▶ file ─▶ Map, Places
//! FILE.geojson ─▶ drawing ─┘                   └─▶ gazetteer ────────┘
//! ```
//!
//! The code works for any city and uses no external services.
//!
//! `fdctl map make` writes the file (`make.rs`), and `node/derived/src/maps.rs` reads it.
//! `node/src/http/site/map.rs` serves its tiles, and `places.rs` finds addresses
//! (docs/adr/0023-city-map.md). `node/src/map_upload` makes the same file from an upload.

mod coast;
mod cut;
mod drawing;
mod error;
mod extract;
mod file;
mod gazetteer;
mod grid;
mod join_lines;
mod label;
mod make;
mod places;
mod plane;
mod surroundings;
mod tags;
mod tile;
mod word_index;

#[cfg(test)]
mod tests;

pub use error::MapError;
pub use file::{Map, MapInfo, unpacked};
pub use make::{BuiltMap, MapCounts, from_drawing, from_extract};
pub use places::{AddressNotation, MatchKind, PlaceMatch, Places};
pub use plane::{Bounds, LEVELS};
pub use surroundings::{AdministrativeArea, Surroundings};
