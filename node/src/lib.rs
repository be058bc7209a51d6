//! `fdnode`: one node of a city. Contains the HTTP API and the backup. The other parts of a node
//! are the crates `node-*` in the folders beside `src`.
//!
//! Begin with `node.rs`, which connects the parts, and `http/mod.rs`, which joins all routes. The
//! handler of a request either proposes a change with `raft::CityHandle::propose` or reads from the
//! database with `storage`.

mod background;
pub mod backup;
mod catch_up;
mod certificates;
mod cold;
pub mod contract;
mod founding;
mod http;
#[cfg(feature = "mutants")]
pub mod mutant;
pub mod node;
mod peers;
mod progress;
pub mod restoring;
mod settings;

pub use node_payments::{sandbox, signature};
pub use node_process::logs;
pub use node_process::private::keep_private;
