//! Positions of couriers, who move every second, and polygons of zones and cities.
//!
//! All data is in memory and must be loaded again after a restart. Callers pass positions and get
//! metres. The trees ([rstar](https://docs.rs/rstar)) are not part of the interface.
//!
//! - [`Couriers`]: the newest position of each courier, with exact searches by number and by
//!   radius.
//! - [`Zones`]: the polygons that contain a point.
//! - [`Area`]: the square area of a city and the flat plane for its distances.
//! - [`message`]: the form in which nodes send each other positions.

mod area;
mod couriers;
mod error;
pub mod message;
mod zones;

pub use area::{Area, MAX_HALF_SIDE_M, haversine_m};
pub use couriers::{
    CourierSlot, Couriers, MAX_COURIERS, MAX_NEAREST, NearbyCourier, OFFLINE_MS, Ping, PingOrigin,
    PingOutcome, RebuildReport, SNAPSHOT_DRIFT_M, Stamp,
};
pub use error::GeoError;
pub use zones::{MAX_RING_POINTS, MAX_RINGS, Polygon, Zones};
