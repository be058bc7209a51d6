//! Live data of a node: event streams, positions of couriers, their tracking and speeds of roads.

pub mod hub;
pub mod pings;
pub mod roads;
pub mod tracking;
