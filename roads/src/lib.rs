//! Travel times and routes on the roads of a city, for each vehicle.
//!
//! ```text
//! FILE.osm.pbf ─▶ Extract ─▶ RoadMap ◀─▶ file
//!                               │
//!                               ▼
//! positions ─▶ LiveSpeeds ─▶ TravelTimes ─▶ seconds, tables
//!                               │
//!                               ▼
//!                             Route ─▶ steps ─▶ texts to show and to speak
//! ```
//!
//! A *link* is a piece of road between two junctions. An *arc* is a link in one direction. Without
//! a map, and for places far from any road, [`TravelTimes`] answers with the [`estimate`].
//!
//! # Roads in a node
//!
//! `fdctl map roads` writes the file (`prepare.rs`). `node/live/src/roads.rs` loads it in the
//! background and adds speeds from couriers' positions. `times.rs` gives travel times, `route.rs`
//! gives routes, and `node/src/http/couriers/nav.rs` serves them.
//! `node/live/src/roads/distances.rs` measures a delivery for its order, and
//! `domain/src/ordering/order/ride.rs` computes the pay from that number.

mod check;
mod distance;
mod error;
pub mod estimate;
mod extract;
mod file;
mod geometry;
mod graph;
mod guidance;
mod hierarchy;
mod live;
mod map;
mod network;
mod polyline;
mod prepare;
mod route;
mod search;
mod snap;
mod steps;
mod tags;
mod texts;
mod times;
mod weights;

#[cfg(test)]
mod tests;

pub use check::Comparison;
pub use error::RoadsError;
pub use extract::{BoundingBox, Extract};
pub use guidance::{Announcement, Narrator};
pub use live::{LiveSpeeds, Sighting};
pub use map::{ImportCounts, RoadClass, RoadMap};
pub use polyline::polyline;
pub use route::{Leg, Route, Segment, Source, Stop, Waypoint};
pub use snap::FARTHEST_M;
pub use steps::{Intersection, Maneuver, Mode, Modifier, RoadName, Step};
pub use times::{Place, TravelTimes};

/// Credit that must be shown with everything that is made from an OpenStreetMap extract.
pub const ATTRIBUTION: &str = "© OpenStreetMap contributors";
