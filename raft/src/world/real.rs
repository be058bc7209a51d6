//! Real sockets, threads and random numbers.

use crate::peers::newcomers::{GREETING, OPEN_WITHIN, PeerPort, PortMove};
use crate::types::Vote;
use futures_util::stream::{self, BoxStream, StreamExt};
use std::future::{Future, ready};
use std::io;
use std::net::SocketAddr;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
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

/// Listens for connections from other nodes. Those of newcomers go to their queue.
///
/// # Errors
/// The node cannot listen on the address.
pub(crate) async fn listen(
    addr: SocketAddr,
    port: PeerPort,
) -> io::Result<BoxStream<'static, io::Result<TcpStream>>> {
    let (sender, moves) = mpsc::channel(1);
    port.moves.get_or_init(|| sender);
    let all = stream::unfold((bind(addr).await?, moves), accept);
    let sorted = all.map(move |accepted| unless_newcomer(accepted, port.clone()));
    // Limited by time and not by number, so that silent connections do not hold up those of nodes.
    Ok(sorted.buffer_unordered(usize::MAX).filter_map(ready).boxed())
}

async fn bind(addr: SocketAddr) -> io::Result<TcpIncoming> {
    Ok(TcpIncoming::from(TcpListener::bind(addr).await?).with_nodelay(Some(true)))
}

type MovableListener = (TcpIncoming, mpsc::Receiver<PortMove>);

/// Waits for the next connection, and moves the listener meanwhile if that is requested.
async fn accept(listener: MovableListener) -> Option<(io::Result<TcpStream>, MovableListener)> {
    let (mut incoming, mut moves) = listener;
    loop {
        let (to, done) = tokio::select! {
            accepted = incoming.next() => return Some((accepted?, (incoming, moves))),
            Some(request) = moves.recv() => request,
        };
        let (from, mut result) = (incoming.local_addr().ok()?, Ok(()));
        if from != to {
            // A port cannot listen on loopback and on all interfaces at once.
            drop(incoming);
            incoming = match bind(to).await {
                Ok(moved) => moved,
                Err(error) => {
                    result = Err(error);
                    bind(from).await.ok()?
                }
            };
        }
        let _caller_may_be_gone = done.send(result);
    }
}

async fn unless_newcomer(
    accepted: io::Result<TcpStream>,
    port: PeerPort,
) -> Option<io::Result<TcpStream>> {
    let queue = port.newcomers.get();
    let (Ok(stream), Some(queue)) = (&accepted, queue) else { return Some(accepted) };
    let mut first = [0];
    tokio::time::timeout(OPEN_WITHIN, stream.peek(&mut first)).await.ok()?.ok()?;
    if !GREETING.starts_with(&first) {
        return Some(accepted);
    }
    let _closed_if_full = queue.try_send(accepted.ok()?);
    None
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
