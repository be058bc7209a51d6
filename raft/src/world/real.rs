//! Real sockets, threads and random numbers.

use crate::types::Vote;
use std::future::Future;
use std::io;
use std::net::SocketAddr;
use tokio::net::TcpListener;
use tokio::task::spawn_blocking;
use tonic::transport::server::TcpIncoming;
use tonic::transport::{Channel, Endpoint};

/// Runtime of openraft.
pub(crate) type Runtime = openraft_rt_tokio::TokioRuntime;

/// Runs blocking code on its own thread.
///
/// # Errors
/// The code panicked.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> io::Result<T> {
    // Boxed for the same reason as in `spawn`.
    let work: Box<dyn FnOnce() -> T + Send> = Box::new(work);
    spawn_blocking(work).await.map_err(io::Error::other)
}

/// Listens for connections from other nodes.
///
/// # Errors
/// The node cannot listen on the address.
pub(crate) async fn listen(addr: SocketAddr) -> io::Result<TcpIncoming> {
    Ok(TcpIncoming::from(TcpListener::bind(addr).await?).with_nodelay(Some(true)))
}

/// Returns a connection that is opened on first use and reopened after an error.
pub(crate) fn connect(endpoint: &Endpoint) -> Channel {
    endpoint.connect_lazy()
}

/// Marks a future in which openraft may use random numbers. Has no effect outside of a simulation.
pub(crate) fn seeded<F: Future>(what: F) -> F {
    what
}

/// Records the vote of a node. Has no effect outside of a simulation.
pub(crate) fn promised(_node: u64, _vote: &Vote) {}
