//! Finds the city of each request and forwards it to a node there. The directory knows the
//! boundaries of all cities and checks whether their nodes are ready. It answers `/v1/route` and
//! `/v1/cities` itself.
//!
//! It stores nothing, so any number of copies can run with the same file. Two copies may disagree
//! about the health of a node for a moment. This costs only a retry.
//!
//! `lookup.rs` finds the city of a request, and `proxy.rs` tries its nodes. `reload.rs` replaces
//! all cities at once, while running requests keep the old ones. For a command of `fdctl`,
//! `cli/src/cities` chooses the city.

mod answers;
mod boundaries;
mod cities;
mod client;
pub mod contract;
mod error;
mod forwarding;
mod health;
mod hints;
mod limits;
mod lookup;
mod metrics;
mod nodes;
mod one_node;
mod proxy;
mod reload;
mod request_body;
mod server;
mod state;
mod tunnel;
mod wait_limits;

pub use boundaries::BoundaryError;
pub use error::{ReloadError, StartError};
pub use reload::Reloader;
pub use server::Directory;
