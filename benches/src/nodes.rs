//! Client of all three nodes. Like an app, it retries a request with the same idempotency key at
//! another node if one does not answer.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

use crate::http::{Connection, HttpRequest, HttpResponse, NoAnswer};

/// Time limit of a request with all retries. An election takes one or two seconds.
pub const PATIENCE: Duration = Duration::from_secs(20);
/// First pause between two rounds over all nodes.
const PAUSE: Duration = Duration::from_millis(25);
/// Longest pause between two rounds over all nodes.
const PAUSE_LONGEST: Duration = Duration::from_millis(400);
/// Number of idle connections that are kept for each node. Phones keep theirs, so a burst of
/// requests must not become one of TLS handshakes.
const IDLE: usize = 512;

/// HTTP client for all nodes of a city, with a pool of idle connections for each.
#[derive(Debug)]
pub struct Nodes {
    nodes: Vec<Node>,
    next: AtomicUsize,
    /// Number of retries.
    repeats: AtomicU64,
}

#[derive(Debug)]
struct Node {
    address: SocketAddr,
    idle: Mutex<Vec<Connection>>,
}

impl Nodes {
    /// Creates the client without opening a connection.
    pub fn new(addresses: &[SocketAddr]) -> Self {
        let node = |address: &SocketAddr| Node { address: *address, idle: Mutex::default() };
        Self {
            nodes: addresses.iter().map(node).collect(),
            next: AtomicUsize::new(0),
            repeats: AtomicU64::new(0),
        }
    }

    /// Number of nodes.
    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    /// Whether there is no node.
    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// Number of retries since the start.
    pub fn repeats(&self) -> u64 {
        self.repeats.load(Ordering::Relaxed)
    }

    /// Sends a request to this node, once.
    ///
    /// # Errors
    /// There was no answer.
    pub async fn ask_at(&self, node: usize, ask: &HttpRequest) -> Result<HttpResponse, NoAnswer> {
        let node = &self.nodes[node];
        let kept = node.idle.lock().pop();
        let mut connection = kept.unwrap_or_else(|| Connection::new(node.address));
        let answer = connection.send(ask).await;
        let mut idle = node.idle.lock();
        if answer.is_ok() && idle.len() < IDLE {
            idle.push(connection);
        } else if answer.is_err() {
            // The other idle connections to this node are broken too.
            idle.clear();
        }
        answer
    }

    /// Sends a request to the nodes in turn until one accepts or rejects it. Like the client in
    /// `api`, it pauses only after it has asked all of them.
    ///
    /// # Errors
    /// The last error after [`PATIENCE`]. If the last answer was that the node is busy, this answer
    /// is returned instead.
    pub async fn ask(&self, ask: &HttpRequest) -> Result<HttpResponse, NoAnswer> {
        let give_up = Instant::now() + PATIENCE;
        // Retries do not use the shared counter, which could name the failed node again.
        let (first, mut attempts) = (self.next.fetch_add(1, Ordering::Relaxed), 0);
        loop {
            let answer = self.ask_at((first + attempts) % self.nodes.len(), ask).await;
            attempts += 1;
            let mut pause = pause_after(attempts, self.nodes.len());
            if !pause.is_zero() {
                pause = pause.max(answer.as_ref().ok().and_then(wanted_pause).unwrap_or_default());
            }
            let settled = answer.as_ref().is_ok_and(|answer| !answer.is_worth_repeating());
            if settled || Instant::now() + pause > give_up {
                return answer;
            }
            self.repeats.fetch_add(1, Ordering::Relaxed);
            if !pause.is_zero() {
                tokio::time::sleep(pause).await;
            }
        }
    }
}

/// Returns the pause for which an overloaded node asks.
fn wanted_pause(answer: &HttpResponse) -> Option<Duration> {
    let problem = (!answer.status.is_success()).then(|| answer.json())?;
    let ms = problem["retry_after_ms"].as_u64().filter(|_| problem["code"] == "shedding")?;
    Some(Duration::from_millis(ms))
}

/// Returns the pause after this number of failed attempts. It doubles with each round over all
/// nodes.
fn pause_after(attempts: usize, nodes: usize) -> Duration {
    if !attempts.is_multiple_of(nodes) {
        return Duration::ZERO;
    }
    (1..attempts / nodes).fold(PAUSE, |pause, _| (pause * 2).min(PAUSE_LONGEST))
}

#[cfg(test)]
mod tests {
    use futures_util::future::join_all;
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::{TcpListener, TcpSocket};

    use super::*;

    /// Starts a server that answers each request with an empty 200.
    async fn server() -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        tokio::spawn(async move {
            while let Ok((socket, _)) = listener.accept().await {
                tokio::spawn(async move {
                    let mut lines = BufReader::new(socket).lines();
                    while let Ok(Some(line)) = lines.next_line().await {
                        if line.is_empty() {
                            let answer = b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n";
                            lines.get_mut().write_all(answer).await.unwrap();
                        }
                    }
                });
            }
        });
        address
    }

    #[test]
    fn client_pauses_only_after_it_has_asked_all_nodes() {
        let ms = |attempts| pause_after(attempts, 3).as_millis();
        assert_eq!([1, 2, 3, 4, 5, 6, 9, 300].map(ms), [0, 0, 25, 0, 0, 50, 100, 400]);
        assert_eq!(pause_after(1, 1), PAUSE);
    }

    #[tokio::test]
    async fn request_that_a_node_refuses_is_repeated_at_another_one() {
        let down = TcpSocket::new_v4().unwrap(); // refuses connections, since it does not listen
        down.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let nodes = Nodes::new(&[down.local_addr().unwrap(), server().await, server().await]);
        let request = HttpRequest::get("/health");
        let answers = join_all((0..30).map(|_| nodes.ask(&request))).await;
        assert!(answers.into_iter().all(|answer| answer.unwrap().status.is_success()));
        assert_eq!(nodes.repeats(), 10);
    }
}
