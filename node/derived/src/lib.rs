//! Data that each node derives and keeps in memory: lists, the search index, arrival times, plans
//! and the map. Begin with `follower.rs`, which reads the events.

pub mod eta;
pub mod follower;
mod indexing;
pub mod lists;
pub mod maps;
pub mod menu_indexer;
pub mod names;
pub mod outlook;
pub mod plans;
pub mod recommendations;
pub mod supply;
