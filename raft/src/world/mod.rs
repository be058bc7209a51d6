//! Sockets, threads and random numbers of this crate. All other modules depend only on tokio's
//! time.
//!
//! The feature `simulation` uses `simulated` instead of `real`, so that whole cities run in one
//! thread and a seed decides everything (docs/adr/0016-simulation.md). Both have the same
//! functions.

#[cfg(not(feature = "simulation"))]
mod real;
#[cfg(feature = "simulation")]
mod simulated;

use futures_util::FutureExt;
use tokio::task::JoinHandle;

#[cfg(not(feature = "simulation"))]
pub(crate) use real::{Runtime, blocking, connect, listen, promised, seeded};
#[cfg(feature = "simulation")]
pub(crate) use simulated::{Runtime, blocking, connect, listen, promised, seeded};
#[cfg(feature = "simulation")]
pub use simulated::{promise_of, set_seed};

/// Starts a task. Its future is boxed, because tokio compiles its task code again for each type of
/// future.
pub(crate) fn spawn<T: Send + 'static>(
    task: impl Future<Output = T> + Send + 'static,
) -> JoinHandle<T> {
    tokio::spawn(task.boxed())
}
