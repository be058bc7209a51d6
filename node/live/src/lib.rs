//! Live data of a node: event streams, positions of couriers, their tracking and speeds of roads.
//!
//! # A courier's position
//!
//! A position comes by `POST` (`node/src/http/couriers/mod.rs`), by the courier's socket
//! (`node/src/http/couriers/courier_socket.rs`) or in a fleet's batch
//! (`node/src/http/couriers/fleet.rs`); `api/src/couriers/pings.rs` has the binary frames. Tracker
//! apps report to `node/src/http/couriers/trackers.rs`, and `pings/trackers.rs` drops what cannot
//! be used.
//!
//! `pings.rs` gives the position to `geo-index/src/couriers.rs`, and `pings/gossip.rs` sends it to
//! the other nodes several times a second (docs/adr/0004-gossip-rides-with-raft.md). On every node
//! `tracking/mod.rs` then wakes the streams of the courier's orders, extends their trails, checks
//! their geofences and scores signs of spoofing. `tracking/keeper.rs` proposes the arrivals, trails
//! and quarantines that follow.

pub mod hub;
pub mod pings;
pub mod roads;
pub mod tracking;
