//! Simulated sockets and time, from the library `turmoil`. Everything runs in one thread and is
//! controlled by a seed. Blocking code runs directly in that thread.

#[cfg(not(tokio_unstable))]
compile_error!(
    "the simulation needs `--cfg tokio_unstable` to give tokio a seed. RUSTFLAGS replaces the \
     flags of .cargo/config.toml: unset it, or add the flag to it"
);

use crate::peers::newcomers::PeerPort;
use crate::types::Vote;
use futures_util::Stream;
use futures_util::stream;
use hyper_util::rt::TokioIo;
use openraft::rt::deterministic_rng::DeterministicRng;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::Future;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::task::yield_now;
use tonic::codegen::http::Uri;
use tonic::transport::server::Connected;
use tonic::transport::{Channel, Endpoint};
use turmoil::net::{TcpListener, TcpStream};

/// Runtime of openraft.
pub(crate) type Runtime = DeterministicRng<openraft_rt_tokio::TokioRuntime>;

thread_local! {
    /// State of the random numbers. All nodes of a simulation share it, since they run in one
    /// thread and in an order that the seed decides.
    static LOTS: Cell<u64> = const { Cell::new(0) };

    /// The highest vote of each node: term and candidate, in that order.
    static PROMISES: RefCell<BTreeMap<u64, (u64, u64)>> = const { RefCell::new(BTreeMap::new()) };
}

/// Sets the seed of openraft's random numbers in this thread, and removes all recorded votes.
pub fn set_seed(seed: u64) {
    LOTS.set(seed);
    PROMISES.take();
}

/// Returns the highest vote of this node over all its restarts: term and candidate, in that order.
/// The node must never forget it.
pub fn promise_of(node: u64) -> Option<(u64, u64)> {
    PROMISES.with_borrow(|promises| promises.get(&node).copied())
}

/// Records the vote of a node.
pub(crate) fn promised(node: u64, vote: &Vote) {
    let leader = vote.leader_id();
    PROMISES.with_borrow_mut(|promises| {
        let greatest = promises.entry(node).or_default();
        *greatest = (*greatest).max((leader.term, leader.node_id));
    });
}

/// Runs the code in this thread, after all other tasks had a turn.
///
/// # Errors
/// Never fails.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> io::Result<T> {
    yield_now().await;
    Ok(work())
}

/// Listens for connections from other nodes. A simulated host has one address, so only the port is
/// used.
///
/// # Errors
/// The port is in use.
pub(crate) async fn listen(
    addr: SocketAddr,
    _port: PeerPort,
) -> io::Result<impl Stream<Item = io::Result<AcceptedStream>> + Send> {
    let listener = TcpListener::bind((Ipv4Addr::UNSPECIFIED, addr.port())).await?;
    Ok(stream::unfold(listener, |listener| async move {
        let accepted = listener.accept().await.map(|(stream, _)| AcceptedStream(stream));
        Some((accepted, listener))
    }))
}

/// Returns a connection that is opened on first use and reopened after an error.
pub(crate) fn connect(endpoint: &Endpoint) -> Channel {
    endpoint.connect_with_connector_lazy(tower::service_fn(|uri: Uri| async move {
        let host = uri.host().unwrap_or_default().to_owned();
        let stream = TcpStream::connect((host, uri.port_u16().unwrap_or(0))).await?;
        Ok::<_, io::Error>(TokioIo::new(stream))
    }))
}

/// Marks a future in which openraft may use random numbers. Elsewhere they cause a panic.
pub(crate) fn seeded<F: Future>(what: F) -> impl Future<Output = F::Output> {
    let lot = LOTS.get().wrapping_add(0x9e37_79b9_7f4a_7c15);
    LOTS.set(lot);
    Runtime::scope(lot, what)
}

/// An accepted connection, without additional connection details for tonic.
#[derive(Debug)]
pub(crate) struct AcceptedStream(TcpStream);

impl Connected for AcceptedStream {
    type ConnectInfo = ();

    fn connect_info(&self) {}
}

impl AsyncRead for AcceptedStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buf)
    }
}

impl AsyncWrite for AcceptedStream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}
