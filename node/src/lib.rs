//! `fdnode`: one node of a city. Contains the HTTP API, the tasks that only the leader runs, and
//! the data that each node keeps in memory for lists and searches.
//!
//! Begin with `node.rs`, which connects the parts, and `http/mod.rs`, which lists all routes. The
//! handler of a request either proposes a change with `raft::CityHandle::propose` or reads from the
//! database with `storage`.

pub mod backup;
mod catch_up;
mod clock;
mod contacts;
pub mod contract;
mod derived;
mod eta;
mod founding;
mod gateways;
mod http;
mod key_check;
mod leader;
mod live;
pub mod logs;
mod maps;
mod metrics;
#[cfg(feature = "mutants")]
pub mod mutant;
pub mod node;
mod notices;
mod passwords;
mod pictures;
mod pings;
mod plans;
mod private;
mod reconcile;
pub mod restoring;
mod roads;
pub mod sandbox;
mod secrets;
mod settings;
pub mod signature;
mod sinks;
mod tasks;
mod threads;
mod tokens;
mod tracking;
mod vault;
mod webhooks;

pub use private::keep_private;
