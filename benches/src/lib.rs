//! Load generator behind `cargo xtask demo` and `cargo xtask bench`. It measures throughput,
//! latency and outages.
//!
//! `fdload` starts three real nodes and a directory on this machine, and simulates a city that uses
//! only the public API. At the end it checks that every acknowledged order exists on every node.

pub mod arrivals;
pub mod bench;
mod cgroup;
pub mod cluster;
pub mod compare_dispatch;
pub mod demo;
pub mod figures;
mod further_cities;
pub mod http;
pub mod latency;
pub mod ledger;
pub mod load;
pub mod map;
pub mod nodes;
pub mod stop;
mod tls;
pub mod usage;
pub mod verify;
pub mod world;

pub use jepsen_style_tests::random;

#[cfg(test)]
mod fake;
