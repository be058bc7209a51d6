//! HTTP server of nodes and directories. It limits the number of connections. It closes a
//! connection if the request's headers arrive too slowly or are too large, or if the client does
//! not read its answer.
//!
//! Handlers set the time limit for the rest of the request. Streams disconnect clients that read
//! too slowly.

mod connection_limits;
mod counted_stream;
mod files;
mod https;

pub use connection_limits::{ConnectionLimiter, Limits, name_of};
pub use files::{TooFewFiles, connections_for, raise_open_files};
pub use https::{CertificateError, CertificateFiles, Https};

use axum::Router;
use axum::body::Body;
use axum::extract::ConnectInfo;
use axum::http::{HeaderValue, Request, header};
use connection_limits::ConnectionPermit;
use counted_stream::CountedStream;
use https::speaks_http2;
use hyper::body::Incoming;
use hyper::server::conn::{http1, http2};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tower::{BoxError, Service};

/// Maximum size of a request's headers, in bytes.
const HEAD_BYTES: usize = 16 << 10;
/// Time limit for a request's headers, from the start of the connection or the previous answer. An
/// idle keep-alive connection closes after the same time.
const HEAD_WITHIN: Duration = Duration::from_secs(60);
/// Maximum number of concurrent requests on one HTTP/2 connection.
const STREAMS: u32 = 128;
/// Time after which a connection closes if the client reads nothing.
const WRITE_WITHIN: Duration = Duration::from_secs(30);
/// Time limit for the answer to a keep-alive ping.
const ALIVE_WITHIN: Duration = Duration::from_secs(20);
/// Maximum number of connections that wait to be accepted, unless the system allows fewer. Above
/// it, the system drops attempts, and clients repeat them only after a second or more.
const BACKLOG: u32 = 4096;
/// First bytes of an HTTP/2 connection.
const HTTP2: &[u8; 24] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// Pause before the next attempt if the system cannot accept a connection.
const AGAIN: Duration = Duration::from_millis(100);
/// Tells browsers to use only HTTPS for this host name, for a year.
const ONLY_HTTPS: HeaderValue = HeaderValue::from_static("max-age=31536000");

/// A port that is bound but refuses connections, so that clients try another server at once.
/// Another program can still take the port until it is opened.
#[derive(Debug)]
pub struct ClosedPort(TcpSocket);

impl ClosedPort {
    /// Binds the port.
    ///
    /// # Errors
    /// If the address is in use or not allowed.
    pub fn bind(at: SocketAddr) -> std::io::Result<Self> {
        let socket = if at.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        socket.set_reuseaddr(true)?;
        socket.bind(at)?;
        Ok(Self(socket))
    }

    /// Returns the address, with the port that the system chose if 0 was given.
    ///
    /// # Errors
    /// If the system does not report it.
    pub fn address(&self) -> std::io::Result<SocketAddr> {
        self.0.local_addr()
    }

    /// Opens the port. Many clients can connect at the same moment.
    ///
    /// # Errors
    /// If another program has opened the same port meanwhile.
    pub fn open(self) -> std::io::Result<TcpListener> {
        self.0.listen(BACKLOG)
    }
}

/// Binds a port and opens it at once.
///
/// # Errors
/// If the address is in use or not allowed.
pub fn listen(at: SocketAddr) -> std::io::Result<TcpListener> {
    ClosedPort::bind(at)?.open()
}

/// Serves until `stop`, and then finishes the current requests. New connections wait in the
/// system's queue while the limit of all connections is reached. A connection is refused if its
/// address has reached its own limit. Handlers find the client's address as
/// `ConnectInfo<SocketAddr>`. Without a certificate the server speaks plain HTTP.
pub async fn serve(
    listener: TcpListener,
    https: Option<Https>,
    router: Router,
    room: ConnectionLimiter,
    stop: CancellationToken,
) {
    serve_with(listener, Protocols::new(https, HEAD_WITHIN), router, room, stop).await;
}

async fn serve_with(
    listener: TcpListener,
    protocols: Protocols,
    router: Router,
    room: ConnectionLimiter,
    stop: CancellationToken,
) {
    let (protocols, open) = (Arc::new(protocols), TaskTracker::new());
    let mut accepts = true;
    loop {
        let next = async {
            let one_more = room.one_more().await;
            (one_more, listener.accept().await)
        };
        let (one_more, accepted) = tokio::select! {
            () = stop.cancelled() => break,
            next = next => next,
        };
        let (stream, peer) = match accepted {
            Ok(accepted) => {
                accepts = true;
                accepted
            }
            Err(error) => {
                if std::mem::replace(&mut accepts, false) {
                    tracing::warn!(%error,
                        "connections cannot be accepted; this will be tried again");
                }
                tokio::time::sleep(AGAIN).await;
                continue;
            }
        };
        let Some(place) = one_more.and_then(|it| room.place(it, peer)) else {
            tracing::debug!(%peer, "an IP address has reached its limit of connections");
            continue;
        };
        // A connection locks its token whenever it wakes up, so connections do not share one.
        let stop = stop.child_token();
        let (protocols, router) = (Arc::clone(&protocols), router.clone());
        open.spawn(async move {
            connection(&protocols, stream, place, peer, router, stop).await;
        });
    }
    // Frees the port for a successor, and lets clients try another server at once.
    drop(listener);
    open.close();
    open.wait().await;
}

/// Supported protocols, with their limits.
struct Protocols {
    https: Option<Https>,
    /// Time limit for a request's headers.
    head_within: Duration,
    /// Serves connections without TLS. It detects HTTP/1 or HTTP/2 from the first bytes.
    either: auto::Builder<TokioExecutor>,
    http1: http1::Builder,
    http2: http2::Builder<TokioExecutor>,
}

impl Protocols {
    fn new(https: Option<Https>, head_within: Duration) -> Self {
        let mut either = auto::Builder::new(TokioExecutor::new());
        either
            .http1()
            .timer(TokioTimer::new())
            .header_read_timeout(head_within)
            .max_buf_size(HEAD_BYTES);
        either
            .http2()
            .timer(TokioTimer::new())
            .max_header_list_size(HEAD_BYTES as u32)
            .max_concurrent_streams(STREAMS)
            .keep_alive_interval(ALIVE_WITHIN)
            .keep_alive_timeout(ALIVE_WITHIN);
        let (mut http1, mut http2) =
            (http1::Builder::new(), http2::Builder::new(TokioExecutor::new()));
        http1.timer(TokioTimer::new()).header_read_timeout(head_within).max_buf_size(HEAD_BYTES);
        http2
            .timer(TokioTimer::new())
            .max_header_list_size(HEAD_BYTES as u32)
            .max_concurrent_streams(STREAMS)
            .keep_alive_interval(ALIVE_WITHIN)
            .keep_alive_timeout(ALIVE_WITHIN);
        Self { https, head_within, either, http1, http2 }
    }
}

/// Waits until the first bytes show the client's protocol. Returns false if the client has
/// disconnected.
async fn begins(stream: &TcpStream) -> bool {
    let mut first = [0; HTTP2.len()];
    loop {
        match stream.peek(&mut first).await {
            Ok(0) | Err(_) => return false,
            Ok(read) if read == first.len() || !HTTP2.starts_with(&first[..read]) => return true,
            // Only a part of the HTTP/2 preface has arrived.
            Ok(_) => tokio::time::sleep(AGAIN).await,
        }
    }
}

/// Serves a connection until it ends. After `stop`, it finishes the current requests. This is a
/// macro because hyper's connection types have the same methods but no common trait. They are
/// boxed, or each task would be as large as the largest of them.
macro_rules! ended {
    ($serving:expr, $stop:expr) => {{
        let mut serving = Box::pin($serving);
        let served = tokio::select! {
            served = serving.as_mut() => served,
            () = $stop.cancelled() => {
                serving.as_mut().graceful_shutdown();
                serving.await
            }
        };
        served.map_err(BoxError::from)
    }};
}

async fn connection(
    protocols: &Protocols,
    stream: TcpStream,
    place: ConnectionPermit,
    peer: SocketAddr,
    router: Router,
    stop: CancellationToken,
) {
    // Sends small packets immediately. An answer is often a single one.
    let _ = stream.set_nodelay(true);
    let is_https = protocols.https.is_some();
    let service = hyper::service::service_fn(move |request: Request<Incoming>| {
        let mut request = request.map(Body::new);
        request.extensions_mut().insert(ConnectInfo(peer));
        let answering = router.clone().call(request);
        async move {
            let Ok(mut answer) = answering.await;
            if is_https {
                answer.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, ONLY_HTTPS);
            }
            Ok::<_, std::convert::Infallible>(answer)
        }
    });
    let counted = |stream| CountedStream::new(stream, place, WRITE_WITHIN);
    let served = match &protocols.https {
        None => {
            // hyper has no time limit for detecting the protocol.
            let began = tokio::select! {
                began = timeout(protocols.head_within, begins(&stream)) => began.unwrap_or(false),
                () = stop.cancelled() => false,
            };
            if !began {
                return;
            }
            let stream = TokioIo::new(counted(stream));
            ended!(protocols.either.serve_connection_with_upgrades(stream, service), stop)
        }
        Some(https) => {
            let accepted = tokio::select! {
                accepted = Box::pin(https.accept(stream, counted)) => accepted.map(Box::new),
                () = stop.cancelled() => return,
            };
            match accepted {
                Err(error) => Err(error.into()),
                Ok(stream) if speaks_http2(&stream) => {
                    let serving = protocols.http2.serve_connection(TokioIo::new(stream), service);
                    ended!(serving, stop)
                }
                Ok(stream) => {
                    let serving = protocols.http1.serve_connection(TokioIo::new(stream), service);
                    ended!(serving.with_upgrades(), stop)
                }
            }
        }
    };
    if let Err(error) = served {
        // Disconnected clients are normal, so this is not a warning.
        tracing::debug!(%error, %peer, "a connection was interrupted");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::http::StatusCode;
    use axum::http::header::{CONNECTION, UPGRADE};
    use axum::routing::get;
    use std::future::pending;
    use std::pin::pin;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::time::timeout;

    const SOON: Duration = Duration::from_secs(20);
    const A_MOMENT: Duration = Duration::from_millis(300);

    /// Starts a plain HTTP server that allows two connections at once, and returns its address.
    async fn two_at_once(stop: CancellationToken) -> SocketAddr {
        let socket = |request: Request<Body>| async move {
            tokio::spawn(async move {
                let _open = hyper::upgrade::on(request).await;
                pending::<()>().await;
            });
            (StatusCode::SWITCHING_PROTOCOLS, [(CONNECTION, "upgrade"), (UPGRADE, "echo")])
        };
        let router =
            Router::new().route("/", get(|| async { "yes" })).route("/socket", get(socket));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let at = listener.local_addr().unwrap();
        let proxies = Vec::new();
        let room = ConnectionLimiter::new(Limits {
            connections: 2,
            per_address: 2,
            loopback: false,
            proxies,
        });
        tokio::spawn(serve(listener, None, router, room, stop));
        at
    }

    /// Sends a request, and reads the answer up to `end`.
    async fn ask(stream: &mut TcpStream, path: &str, end: &str) {
        let wish = if path == "/" { "" } else { "connection: upgrade\r\nupgrade: echo\r\n" };
        let request = format!("GET {path} HTTP/1.1\r\nhost: a\r\n{wish}\r\n");
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut said = Vec::new();
        while !said.ends_with(end.as_bytes()) {
            said.push(stream.read_u8().await.unwrap());
        }
    }

    #[tokio::test]
    async fn connection_above_limit_waits_and_websocket_counts_against_the_limit() {
        let stop = CancellationToken::new();
        let at = two_at_once(stop.clone()).await;
        let come = async || TcpStream::connect(at).await.unwrap();
        let (mut socket, mut page, mut late) = (come().await, come().await, come().await);
        timeout(SOON, ask(&mut socket, "/socket", "\r\n\r\n")).await.unwrap();
        timeout(SOON, ask(&mut page, "/", "yes")).await.unwrap();
        let mut waits = pin!(ask(&mut late, "/", "yes"));
        assert!(timeout(A_MOMENT, &mut waits).await.is_err(), "both places are taken");
        drop(page);
        timeout(SOON, waits).await.unwrap();
        stop.cancel();
    }

    #[tokio::test]
    async fn stopped_server_closes_idle_connections() {
        let stop = CancellationToken::new();
        let at = two_at_once(stop.clone()).await;
        let mut silent = TcpStream::connect(at).await.unwrap();
        ask(&mut TcpStream::connect(at).await.unwrap(), "/", "yes").await;
        stop.cancel();
        let ended = timeout(SOON, silent.read_u8()).await.unwrap();
        assert!(ended.is_err(), "closed without a word");
    }

    #[tokio::test]
    async fn bound_port_refuses_connections_until_it_is_opened() {
        let port = ClosedPort::bind(([127, 0, 0, 1], 0).into()).unwrap();
        let at = port.address().unwrap();
        let refused = TcpStream::connect(at).await.unwrap_err();
        assert_eq!(refused.kind(), std::io::ErrorKind::ConnectionRefused);
        let _listener = port.open().unwrap();
        TcpStream::connect(at).await.unwrap();
        assert_eq!(ClosedPort::bind(at).unwrap_err().kind(), std::io::ErrorKind::AddrInUse);
    }

    #[tokio::test]
    async fn hundreds_of_connections_can_wait_to_be_accepted() {
        let listener = listen(([127, 0, 0, 1], 0).into()).unwrap();
        let at = listener.local_addr().unwrap();
        let mut waiting = Vec::new();
        for _ in 0..300 {
            waiting.push(timeout(SOON, TcpStream::connect(at)).await.unwrap().unwrap());
        }
        let (_, first) = listener.accept().await.unwrap();
        assert_eq!(first, waiting[0].local_addr().unwrap());
    }

    #[tokio::test]
    async fn connection_without_complete_headers_is_closed_and_frees_its_slot() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (at, stop) = (listener.local_addr().unwrap(), CancellationToken::new());
        // There is one place, so each client is served only after the one before was closed.
        let limits =
            Limits { connections: 1, per_address: 1, loopback: false, proxies: Vec::new() };
        let (protocols, room) = (Protocols::new(None, A_MOMENT), ConnectionLimiter::new(limits));
        tokio::spawn(serve_with(listener, protocols, Router::new(), room, stop.clone()));
        let mut clients = Vec::new();
        for sent in [
            "",
            "GET / HT",
            "GET / HTTP/1.1\r\nhost: a\r\n",
            "PRI * HTTP/2.0\r\n",
            // No second request follows.
            "GET / HTTP/1.1\r\nhost: a\r\n\r\n",
        ] {
            let mut client = TcpStream::connect(at).await.unwrap();
            client.write_all(sent.as_bytes()).await.unwrap();
            clients.push((sent, client));
        }
        for (sent, client) in &mut clients {
            let closed = timeout(SOON, client.read_to_end(&mut Vec::new())).await;
            assert!(closed.is_ok(), "still open after {sent:?}");
        }

        // The time limit is for all headers together, however often a part of them arrives.
        let mut slow = TcpStream::connect(at).await.unwrap();
        let (mut ticks, mut next) = (tokio::time::interval(A_MOMENT / 6), "GET / HTTP/1.1\r\nx: ");
        let trickle = async {
            while slow.write_all(next.as_bytes()).await.is_ok() {
                next = "a";
                ticks.tick().await;
            }
        };
        timeout(SOON, trickle).await.expect("the server closes the connection");
        stop.cancel();
    }
}
