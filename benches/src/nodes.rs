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
/// First pause between two attempts.
const PAUSE: Duration = Duration::from_millis(25);
/// Longest pause between two attempts.
const PAUSE_LONGEST: Duration = Duration::from_millis(400);
/// Number of idle connections that are kept for each node.
const IDLE: usize = 64;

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

    /// Sends a request to the nodes in turn until one accepts or rejects it.
    ///
    /// # Errors
    /// The last error after [`PATIENCE`]. If the last answer was that the node is busy, this answer
    /// is returned instead.
    pub async fn ask(&self, ask: &HttpRequest) -> Result<HttpResponse, NoAnswer> {
        let give_up = Instant::now() + PATIENCE;
        let mut pause = PAUSE;
        loop {
            let turn = self.next.fetch_add(1, Ordering::Relaxed);
            let answer = self.ask_at(turn % self.nodes.len(), ask).await;
            let settled = answer.as_ref().is_ok_and(|answer| !answer.is_worth_repeating());
            if settled || Instant::now() + pause > give_up {
                return answer;
            }
            self.repeats.fetch_add(1, Ordering::Relaxed);
            tokio::time::sleep(pause).await;
            pause = (pause * 2).min(PAUSE_LONGEST);
        }
    }
}
