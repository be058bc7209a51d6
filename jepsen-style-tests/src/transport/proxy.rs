//! Transport without root: a TCP proxy for each ordered pair of connecting and accepting node.
//!
//! The directed link a->b carries two kinds of data: requests on connections from a to b, and
//! answers on connections from b to a. A cut link holds its bytes back and delivers them when it is
//! restored, as a retransmission would. A cut can therefore affect one direction only. Dropping
//! packets cannot do this, since it also loses the acknowledgements.

use crate::nemesis::CutMode;
use crate::random::Random;
use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener as StdListener};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};

/// Ports of the proxies. They are above those of nodes and gateways, and below those that the
/// system assigns by itself.
const PORTS: std::ops::Range<u16> = 24_000..32_000;
/// Maximum number of bytes that are read at once.
const CHUNK: usize = 16 * 1024;
/// Maximum number of chunks in transit for each connection and direction. A cut link holds this
/// much data before the sender blocks, like the buffers of a real connection.
const CHUNKS: usize = 64;
/// Interval between attempts to listen again after a cut that refused connections.
const LISTEN_AGAIN: Duration = Duration::from_millis(20);
/// Timeout for a connection to a node on the same machine.
const CONNECT_WITHIN: Duration = Duration::from_secs(5);

/// Speed of a working link. The default has no limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkShape {
    /// Constant delay of each byte.
    pub delay: Duration,
    /// Maximum random delay, added to the constant one. Bytes are never reordered.
    pub jitter: Duration,
    /// Bandwidth in bytes per second. `None` for no limit.
    pub rate: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinkMode {
    Open(LinkShape),
    Cut(CutMode),
}

/// A directed link.
#[derive(Debug)]
struct Link {
    mode: watch::Sender<LinkMode>,
    counts: LinkCounts,
}

/// Counters of a link.
#[derive(Debug, Default)]
struct LinkCounts {
    passed: AtomicU64,
    held: AtomicU64,
    delayed: AtomicU64,
    /// Connections that failed or were reset because of this link.
    connections: AtomicU64,
}

/// Traffic of a link so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Bytes that arrived.
    pub passed: u64,
    /// Bytes that were held back by a cut.
    pub held: u64,
    /// Bytes that were slowed down by a delay or a limited bandwidth.
    pub delayed: u64,
    /// Connections that were held back or reset.
    pub connections: u64,
}

/// All proxies of a run. They stop when this value is dropped.
#[derive(Debug)]
pub struct Mesh {
    links: BTreeMap<(u64, u64), Arc<Link>>,
    doors: BTreeMap<(u64, u64), SocketAddr>,
    /// Never read, but dropping it stops the proxies.
    _proxies: JoinSet<()>,
}

/// A node that connects and a node that accepts, with the simulated link for each direction between
/// them.
#[derive(Clone, Debug)]
struct NodePair {
    listen: SocketAddr,
    target: SocketAddr,
    forward: Arc<Link>,
    backward: Arc<Link>,
    chance: Arc<Mutex<Random>>,
}

impl Mesh {
    /// Starts proxies between all of these nodes, which need not run yet. `targets` contains the
    /// addresses on which they listen.
    ///
    /// # Errors
    /// If there are not enough free ports.
    pub fn start(targets: &BTreeMap<u64, SocketAddr>, mut random: Random) -> Result<Self> {
        let pairs: Vec<_> = targets
            .keys()
            .flat_map(|from| targets.keys().map(move |to| (*from, *to)))
            .filter(|(from, to)| from != to)
            .collect();
        let new = || Link { mode: watch::Sender::new(OPEN), counts: LinkCounts::default() };
        let links: BTreeMap<_, _> = pairs.iter().map(|pair| (*pair, Arc::new(new()))).collect();
        let mut ports = free_ports();
        let (mut doors, mut proxies) = (BTreeMap::new(), JoinSet::new());
        for (from, to) in pairs {
            let (port, listener) = ports.next().context("there are no free ports for proxies")?;
            let pair = NodePair {
                listen: local(port),
                target: targets[&to],
                forward: Arc::clone(&links[&(from, to)]),
                backward: Arc::clone(&links[&(to, from)]),
                chance: Arc::new(Mutex::new(random.fork())),
            };
            doors.insert((from, to), pair.listen);
            listener.set_nonblocking(true)?;
            let listener = TcpListener::from_std(listener)?;
            proxies.spawn(async move { pair.serve(listener).await });
        }
        Ok(Self { links, doors, _proxies: proxies })
    }

    /// Addresses at which `from` connects to the other nodes.
    pub fn dials(&self, from: u64) -> BTreeMap<u64, SocketAddr> {
        let mine = self.doors.iter().filter(|((dialler, _), _)| *dialler == from);
        mine.map(|((_, to), door)| (*to, *door)).collect()
    }

    /// Cuts a directed link.
    ///
    /// # Errors
    /// If the link does not exist.
    pub fn cut(&self, link: (u64, u64), manner: CutMode) -> Result<()> {
        self.set(link, LinkMode::Cut(manner))
    }

    /// Restores a directed link and delivers the data that it held back.
    ///
    /// # Errors
    /// If the link does not exist.
    pub fn open(&self, link: (u64, u64), shape: LinkShape) -> Result<()> {
        self.set(link, LinkMode::Open(shape))
    }

    /// Traffic of a link so far.
    pub fn traffic(&self, link: (u64, u64)) -> Traffic {
        let Some(link) = self.links.get(&link) else { return Traffic::default() };
        let read = |count: &AtomicU64| count.load(Ordering::Relaxed);
        let LinkCounts { passed, held, delayed, connections } = &link.counts;
        Traffic {
            passed: read(passed),
            held: read(held),
            delayed: read(delayed),
            connections: read(connections),
        }
    }

    /// Whether a new connection from one node to the other gets an answer in time. Sends `hello`
    /// and waits for one byte.
    pub async fn reaches(&self, link: (u64, u64), hello: &[u8], within: Duration) -> bool {
        let Some(door) = self.doors.get(&link) else { return false };
        timeout(within, answers(*door, hello)).await.is_ok_and(|answer| answer)
    }

    fn set(&self, link: (u64, u64), mode: LinkMode) -> Result<()> {
        let (from, to) = link;
        let found = self.links.get(&link);
        let link = found.with_context(|| format!("there is no link {from} -> {to}"))?;
        link.mode.send_replace(mode);
        Ok(())
    }
}

/// Whether a server at this address answers the message.
pub(crate) async fn answers(door: SocketAddr, hello: &[u8]) -> bool {
    let said = async {
        let mut stream = TcpStream::connect(door).await?;
        stream.write_all(hello).await?;
        stream.read(&mut [0; 1]).await
    };
    said.await.is_ok_and(|read| read > 0)
}

const OPEN: LinkMode =
    LinkMode::Open(LinkShape { delay: Duration::ZERO, jitter: Duration::ZERO, rate: None });

impl Link {
    fn mode(&self) -> LinkMode {
        *self.mode.borrow()
    }

    /// Waits until the link works.
    async fn opened(&self) {
        let open = |mode: &LinkMode| matches!(mode, LinkMode::Open(_));
        let mut changes = self.mode.subscribe();
        changes.wait_for(open).await.map(drop).expect("the link itself holds the sender");
    }

    /// Waits until the link is cut in the mode `Loud`, which resets its connections.
    async fn severed(&self) {
        let loud = |mode: &LinkMode| *mode == LinkMode::Cut(CutMode::Loud);
        let mut changes = self.mode.subscribe();
        changes.wait_for(loud).await.map(drop).expect("the link itself holds the sender");
    }

    fn is_open(&self) -> bool {
        matches!(self.mode(), LinkMode::Open(_))
    }
}

impl NodePair {
    /// Accepts connections. Stops listening while the link is cut in the mode `Loud`, so that
    /// connections are refused.
    async fn serve(self, listener: TcpListener) {
        let mut listener = Some(listener);
        let mut connections = JoinSet::new();
        loop {
            while connections.try_join_next().is_some() {}
            let Some(open) = &listener else {
                self.not_severed().await;
                listener = TcpListener::bind(self.listen).await.ok();
                if listener.is_none() {
                    sleep_until(Instant::now() + LISTEN_AGAIN).await;
                }
                continue;
            };
            tokio::select! {
                () = self.severed() => listener = None,
                accepted = open.accept() => if let Ok((client, _)) = accepted {
                    let pair = self.clone();
                    connections.spawn(async move { pair.connection(client).await });
                },
            }
        }
    }

    async fn severed(&self) {
        tokio::select! {
            () = self.forward.severed() => {}
            () = self.backward.severed() => {}
        }
    }

    async fn not_severed(&self) {
        let quiet = |mode: &LinkMode| *mode != LinkMode::Cut(CutMode::Loud);
        for link in [&self.forward, &self.backward] {
            let mut changes = link.mode.subscribe();
            changes.wait_for(quiet).await.map(drop).expect("the link itself holds the sender");
        }
    }

    async fn connection(&self, mut client: TcpStream) {
        self.count_connection();
        let dialled = tokio::select! {
            () = self.severed() => None,
            server = self.dial() => server,
        };
        let Some(mut server) = dialled else { return reset(&client) };
        let broken = tokio::select! {
            () = self.severed() => {
                self.count_connection();
                true
            }
            ended = self.carry(&mut client, &mut server) => ended.is_err(),
        };
        if broken {
            reset(&client);
            reset(&server);
        }
    }

    /// Adds one to the count of blocked connections of each direction that is cut between the two
    /// nodes.
    fn count_connection(&self) {
        for link in [&self.forward, &self.backward].into_iter().filter(|link| !link.is_open()) {
            link.counts.connections.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Waits until the links in both directions work, then connects to the target node. `None` if
    /// the node does not listen.
    async fn dial(&self) -> Option<TcpStream> {
        self.forward.opened().await;
        self.backward.opened().await;
        timeout(CONNECT_WITHIN, TcpStream::connect(self.target)).await.ok()?.ok()
    }

    /// Forwards data in both directions. An error ends both directions, an end of stream only the
    /// one in which it occurs.
    async fn carry(&self, client: &mut TcpStream, server: &mut TcpStream) -> io::Result<()> {
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let (from_client, to_client) = client.split();
        let (from_server, to_server) = server.split();
        let forward = self.pump(from_client, to_server, &self.forward);
        let backward = self.pump(from_server, to_client, &self.backward);
        tokio::try_join!(forward, backward).map(drop)
    }

    async fn pump(
        &self,
        mut from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        link: &Link,
    ) -> io::Result<()> {
        let (arrive, mut arrived) = mpsc::channel::<(Instant, Vec<u8>)>(CHUNKS);
        let read = async move {
            let mut buffer = vec![0; CHUNK];
            let mut last = Instant::now();
            loop {
                let read = from.read(&mut buffer).await?;
                if read == 0 {
                    return io::Result::Ok(());
                }
                last = self.due(link, read, last);
                if arrive.send((last, buffer[..read].to_vec())).await.is_err() {
                    return Ok(());
                }
            }
        };
        let write = async move {
            while let Some((due, bytes)) = arrived.recv().await {
                sleep_until(due).await;
                if !link.is_open() {
                    link.counts.held.fetch_add(bytes.len() as u64, Ordering::Relaxed);
                    link.opened().await;
                }
                to.write_all(&bytes).await?;
                link.counts.passed.fetch_add(bytes.len() as u64, Ordering::Relaxed);
            }
            // The end of a connection is delayed like all other data.
            link.opened().await;
            to.shutdown().await
        };
        tokio::try_join!(read, write).map(drop)
    }

    /// Computes when bytes that are read now are delivered, given the link's delay and bandwidth.
    /// They never overtake earlier bytes.
    fn due(&self, link: &Link, bytes: usize, last: Instant) -> Instant {
        let now = Instant::now();
        let LinkMode::Open(shape) = link.mode() else { return now.max(last) };
        if shape == LinkShape::default() {
            return now.max(last);
        }
        link.counts.delayed.fetch_add(bytes as u64, Ordering::Relaxed);
        let most = usize::try_from(shape.jitter.as_micros()).unwrap_or(usize::MAX);
        let jitter = self.chance.lock().expect("nobody panics with chance in hand").below(most);
        let takes = shape.rate.map_or(Duration::ZERO, |rate| {
            Duration::from_secs_f64(bytes as f64 / f64::from(rate.max(1)))
        });
        (now + shape.delay + Duration::from_micros(jitter as u64)).max(last) + takes
    }
}

/// Resets a connection, so that the other side notices its end at once.
fn reset(stream: &TcpStream) {
    // This fails if the connection has already ended, which is fine.
    stream.set_zero_linger().unwrap_or_default();
}

fn local(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

/// Free ports, each with its open listener. Concurrent runs begin their search at different ports.
fn free_ports() -> impl Iterator<Item = (u16, StdListener)> {
    let first = std::process::id() as usize * CHUNKS % PORTS.len();
    let tried = PORTS.cycle().skip(first).take(PORTS.len());
    tried.filter_map(|port| StdListener::bind(local(port)).ok().map(|taken| (port, taken)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Time to wait for something that must not happen.
    const A_MOMENT: Duration = Duration::from_millis(300);
    /// Time limit for something that must happen.
    const SOON: Duration = Duration::from_secs(30);
    const HELLO: &[u8] = b"hello";

    /// Creates three echo servers with the proxies between them.
    async fn mesh() -> (Mesh, JoinSet<()>) {
        let (mut targets, mut servers) = (BTreeMap::new(), JoinSet::new());
        for id in 1..=3 {
            let listener = TcpListener::bind(local(0)).await.expect("a free port");
            targets.insert(id, listener.local_addr().expect("it listens"));
            servers.spawn(async move {
                let mut echoes = JoinSet::new();
                while let Ok((mut stream, _)) = listener.accept().await {
                    echoes.spawn(async move {
                        let (mut read, mut write) = stream.split();
                        tokio::io::copy(&mut read, &mut write).await.map(drop).unwrap_or_default();
                    });
                }
            });
        }
        (Mesh::start(&targets, Random::new(1)).expect("free ports"), servers)
    }

    async fn dial(mesh: &Mesh, from: u64, to: u64) -> TcpStream {
        TcpStream::connect(mesh.dials(from)[&to]).await.expect("a proxy listens")
    }

    /// Reads once from the stream and returns the number of bytes. 0 after a timeout or an error.
    async fn heard(stream: &mut TcpStream) -> usize {
        let mut buffer = [0; 64];
        timeout(SOON, stream.read(&mut buffer)).await.map_or(0, |read| read.unwrap_or(0))
    }

    #[tokio::test]
    async fn cut_link_blocks_one_direction_and_delivers_the_data_later() {
        let (mesh, _servers) = mesh().await;
        let mut stream = dial(&mesh, 1, 2).await;
        stream.write_all(HELLO).await.expect("it is open");
        assert_eq!(heard(&mut stream).await, HELLO.len());

        // Backward: node 2 receives the message, but its answer does not arrive.
        mesh.cut((2, 1), CutMode::Silent).expect("a link");
        let passed = mesh.traffic((1, 2)).passed;
        stream.write_all(HELLO).await.expect("it is open");
        let is_held = async || (mesh.traffic((2, 1)).held > 0).then_some(());
        crate::cluster::until(SOON, "the answer to be held", is_held).await.expect("it is held");
        assert!(timeout(A_MOMENT, heard(&mut stream)).await.is_err());
        assert_eq!(mesh.traffic((1, 2)).passed, passed + HELLO.len() as u64);
        assert_eq!(mesh.traffic((2, 1)).held, HELLO.len() as u64);

        // Other links still work, but a new connection needs both directions.
        assert!(mesh.reaches((2, 3), HELLO, SOON).await);
        assert!(!mesh.reaches((2, 1), HELLO, A_MOMENT).await);
        assert!(!mesh.reaches((1, 2), HELLO, A_MOMENT).await);
        let are_seen = async || (mesh.traffic((2, 1)).connections >= 2).then_some(());
        crate::cluster::until(SOON, "both connections", are_seen).await.expect("they arrive");
        assert_eq!(mesh.traffic((2, 1)).connections, 2);

        mesh.open((2, 1), LinkShape::default()).expect("a link");
        assert_eq!(heard(&mut stream).await, HELLO.len());
        assert!(mesh.reaches((1, 2), HELLO, SOON).await);
    }

    #[tokio::test]
    async fn link_cut_in_reset_mode_resets_open_connections_and_refuses_new_ones_until_restored() {
        let (mesh, _servers) = mesh().await;
        let mut stream = dial(&mesh, 1, 2).await;
        stream.write_all(HELLO).await.expect("it is open");
        assert_eq!(heard(&mut stream).await, HELLO.len());
        mesh.cut((1, 2), CutMode::Loud).expect("a link");
        let reset = stream.read(&mut [0; 8]).await.map_err(|error| error.kind());
        assert_eq!(reset, Err(io::ErrorKind::ConnectionReset));
        let door = mesh.dials(1)[&2];
        let refused = TcpStream::connect(door).await.map(drop).map_err(|error| error.kind());
        assert_eq!(refused, Err(io::ErrorKind::ConnectionRefused));
        mesh.open((1, 2), LinkShape::default()).expect("a link");
        let listens = crate::cluster::until(SOON, "the proxy", async || {
            mesh.reaches((1, 2), HELLO, SOON).await.then_some(())
        });
        listens.await.expect("it listens again");
    }

    #[tokio::test]
    async fn link_applies_its_delay_and_bandwidth() {
        let (mesh, _servers) = mesh().await;
        let mut stream = dial(&mesh, 1, 3).await;
        let shape = LinkShape { delay: Duration::from_millis(80), ..LinkShape::default() };
        mesh.open((1, 3), shape).expect("a link");
        let sent = Instant::now();
        stream.write_all(HELLO).await.expect("it is open");
        stream.read_exact(&mut [0; 5]).await.expect("it comes back");
        assert!(sent.elapsed() >= shape.delay, "{:?}", sent.elapsed());
        assert_eq!(mesh.traffic((1, 3)).delayed, HELLO.len() as u64);

        mesh.open((1, 3), LinkShape { rate: Some(20_000), ..LinkShape::default() })
            .expect("a link");
        let sent = Instant::now();
        stream.write_all(&[7; 4_000]).await.expect("it is open");
        stream.read_exact(&mut [0; 4_000]).await.expect("it comes back");
        assert!(sent.elapsed() >= Duration::from_millis(200), "{:?}", sent.elapsed());
    }
}
