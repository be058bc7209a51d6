//! A city in one process, for tests. Each node has its own runtime, disk directory and loopback
//! port, so dropping its runtime kills it.

use domain::account::SignUp;
use domain::audit::AuditEntry;
use domain::city::{FoundCity, Rules};
use domain::ids::{AccountId, CityNumber};
use domain::level::RaiseLevel;
use domain::position::Position;
use domain::sealed::{Digest, Sealed};
use domain::{Actor, Command, Level, Proposal, Verdict};
use futures_util::future::select_all;
use raft::{
    AppliedProposal, CityHandle, Limits, Member, ProposeError, Refusal, Settings, Snapshots,
    StartError, Timings, Tls, UnknownCause, WallClock,
};
use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;
use storage::Reader;
use tempfile::TempDir;
use tokio::runtime::{Handle, Runtime};

pub(crate) const PATIENCE: Duration = Duration::from_secs(60);
const PORTS: u16 = 64;

/// Timeouts for a machine that runs other tests at the same time.
pub(crate) const TIMINGS: Timings = Timings {
    heartbeat_ms: 100,
    election_min_ms: 500,
    election_max_ms: 900,
    append_stall_ms: 1_500,
    flush_ms: 30_000,
    drain_ms: 5_000,
    compare_ms: 200,
    compare_data_ms: 3_600_000,
    compare_soon_ms: 3_600_000,
    hand_over_ms: 0,
};

/// Timeouts for tests that need no election, so that a stall of the machine does not cause one.
const STEADY: Timings = Timings { election_min_ms: 3_000, election_max_ms: 5_000, ..TIMINGS };

/// Running nodes, and the directories of all nodes that were ever started.
pub(crate) struct Group {
    pub(crate) nodes: BTreeMap<u64, TestNode>,
    dirs: BTreeMap<u64, TempDir>,
    host: Ipv4Addr,
    first_port: u16,
    pub(crate) tls: Box<dyn Fn(u64) -> Option<Tls>>,
    pub(crate) kept_entries: u64,
    pub(crate) limits: Limits,
    pub(crate) timings: Timings,
    pub(crate) wall_clock: WallClock,
}

pub(crate) struct TestNode {
    pub(crate) city: CityHandle,
    pub(crate) reader: Reader,
    runtime: Runtime,
}

impl Group {
    pub(crate) fn new() -> Self {
        // Set `RUST_LOG=debug` to see the logs of the nodes.
        if std::env::var_os("RUST_LOG").is_some() {
            let filter = tracing_subscriber::EnvFilter::from_default_env();
            let _ = tracing_subscriber::fmt().with_env_filter(filter).try_init();
        }
        static GROUPS: AtomicU16 = AtomicU16::new(0);
        let [_, a, b, c] = std::process::id().to_be_bytes();
        let group = GROUPS.fetch_add(1, Ordering::Relaxed);
        Self {
            nodes: BTreeMap::new(),
            dirs: BTreeMap::new(),
            // Each test process has its own loopback address, so that no port is in use.
            host: Ipv4Addr::new(127, 100 + a % 100, b, c),
            first_port: 10_000 + group * PORTS,
            tls: Box::new(|_| None),
            kept_entries: 1_000,
            // The free space of the test machine must not influence the tests.
            limits: Limits { free_disk_percent: 0, ..Limits::default() },
            timings: TIMINGS,
            wall_clock: WallClock::default(),
        }
    }

    /// Creates a group that keeps its leader during a stall of several seconds.
    pub(crate) fn steady() -> Self {
        Self { timings: STEADY, ..Self::new() }
    }

    /// Starts nodes 1, 2 and 3, founds the city, and waits for a leader. Timeouts are so long that
    /// a stall of several seconds causes no election.
    pub(crate) async fn founded_steady() -> Self {
        let mut group = Self::steady();
        group.found().await;
        group
    }

    /// Starts nodes 1, 2 and 3, founds the city on node 1, and waits for a leader.
    pub(crate) async fn founded() -> Self {
        let mut group = Self::new();
        group.found().await;
        group
    }

    pub(crate) async fn found(&mut self) {
        for id in 1..=3 {
            self.start(id).await.expect("a new node starts");
        }
        self.bootstrap().await;
        self.leader().await;
    }

    /// Founds the city of the running nodes 1, 2 and 3. Asks again if one of them answers late.
    pub(crate) async fn bootstrap(&self) {
        let members: Vec<_> = (1..=3).map(|id| self.member(id)).collect();
        until(async || self.city(1).bootstrap(members.clone()).await.is_ok()).await;
    }

    /// Transfers leadership until this node leads. A node that lags may lose the first election.
    pub(crate) async fn make_leader(&self, id: u64) {
        until(async || {
            let transferred = self.city(self.leader().await).transfer_leader(Some(id)).await;
            transferred.is_ok() && self.leader().await == id
        })
        .await;
    }

    /// Raises the city's feature level, and waits until all nodes have it. Asks again if a member
    /// answers late.
    pub(crate) async fn raise_level(&self, at: u64, to: u32) {
        until(async || match self.propose(at, &raise(to)).await {
            Err(ProposeError::NotProposed { why: Refusal::Upgrading, .. }) => false,
            raised => {
                assert!(raised.as_ref().is_ok_and(is_yes), "{raised:?}");
                true
            }
        })
        .await;
        self.same_history().await;
    }

    /// Returns the data directory of a node, running or not.
    pub(crate) fn dir(&self, id: u64) -> &Path {
        self.dirs[&id].path()
    }

    /// Gives a stopped node a new, empty disk.
    pub(crate) fn empty(&mut self, id: u64) {
        assert!(!self.nodes.contains_key(&id), "it would write on");
        self.dirs.remove(&id);
    }

    /// Copies the disk of node `from` to node `to`, which has none. Neither may run.
    pub(crate) fn copy(&mut self, from: u64, to: u64) {
        assert!(!self.nodes.contains_key(&from), "it would change meanwhile");
        let copy = tempfile::tempdir().expect("a directory");
        copy_all(self.dir(from), copy.path()).expect("copied");
        self.dirs.insert(to, copy);
    }

    fn addr(&self, id: u64) -> SocketAddr {
        let id = u16::try_from(id).expect("a small id");
        SocketAddr::new(IpAddr::V4(self.host), self.first_port + id)
    }

    pub(crate) fn member(&self, id: u64) -> Member {
        let raft_addr = self.addr(id).to_string();
        Member { id, raft_addr, http_addr: format!("http-{id}:80") }
    }

    pub(crate) fn settings(&self, id: u64) -> Settings {
        Settings {
            city_id: "testville".into(),
            node_id: id,
            listen: self.addr(id),
            raft_addr: self.addr(id).to_string(),
            http_addr: format!("http-{id}:80"),
            dial: BTreeMap::new(),
            tls: (self.tls)(id),
            timings: self.timings,
            limits: self.limits,
            snapshots: Snapshots { kept_entries: self.kept_entries, ..Snapshots::default() },
            wall_clock: self.wall_clock.clone(),
            release: "test".to_owned(),
            level: domain::Level::NEWEST.0,
            level_soak: Duration::ZERO,
            regions: raft::Regions::default(),
            process: id,
            founds: false,
        }
    }

    pub(crate) async fn start(&mut self, id: u64) -> Result<(), StartError> {
        let settings = self.settings(id);
        self.start_with(id, settings).await
    }

    /// Starts a node with these settings in the directory of `id`.
    pub(crate) async fn start_with(&mut self, id: u64, with: Settings) -> Result<(), StartError> {
        self.start_on(id, with, None).await
    }

    /// Starts a node whose log runs on a separate runtime, as in production. The caller must end
    /// that runtime.
    pub(crate) async fn start_on(
        &mut self,
        id: u64,
        with: Settings,
        log: Option<Handle>,
    ) -> Result<(), StartError> {
        let dir = self.dirs.entry(id).or_insert_with(|| tempfile::tempdir().expect("a directory"));
        let cache = storage::Settings {
            block_cache_bytes: 8 << 20,
            cached_records: 1_000,
            ..storage::Settings::for_tests()
        };
        let (writer, reader) = storage::open(dir.path(), &cache)?;
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .thread_name(format!("node-{id}"))
            .enable_all()
            .build()
            .expect("a runtime");
        let started = runtime.spawn(async move {
            match log {
                Some(log) => CityHandle::start_on(&log, with, writer).await,
                None => CityHandle::start(with, writer).await,
            }
        });
        let started = started.await.expect("no panic");
        match started {
            Ok(city) => {
                self.nodes.insert(id, TestNode { city, reader, runtime });
                Ok(())
            }
            Err(error) => {
                end(runtime).await;
                Err(error)
            }
        }
    }

    pub(crate) fn city(&self, id: u64) -> CityHandle {
        self.nodes[&id].city.clone()
    }

    /// Runs a task on the runtime of a node. It ends with the node.
    pub(crate) fn run_on(&self, id: u64, task: impl Future<Output = ()> + Send + 'static) {
        self.nodes[&id].runtime.spawn(task);
    }

    /// Ends a node without a clean stop. Data that is neither on disk nor in the kernel is lost.
    pub(crate) async fn kill(&mut self, id: u64) {
        let TestNode { city, reader, runtime } = self.nodes.remove(&id).expect("it runs");
        drop((city, reader));
        end(runtime).await;
    }

    pub(crate) async fn shut_down(&mut self, id: u64) {
        self.city(id).shutdown().await;
        self.kill(id).await;
    }

    /// Freezes a node until the returned sender is dropped. Its sockets stay open, like those of a
    /// stopped process or a suspended machine.
    pub(crate) async fn freeze(&self, id: u64) -> std::sync::mpsc::Sender<()> {
        let (thaw, frozen) = std::sync::mpsc::channel::<()>();
        let (told, asleep) = tokio::sync::oneshot::channel();
        self.nodes[&id].runtime.spawn(async move {
            told.send(()).expect("somebody waits");
            frozen.recv().expect_err("nothing is ever sent"); // blocks its only worker
        });
        asleep.await.expect("it falls asleep");
        thaw
    }

    /// Stops a node cleanly, and returns its runtime to check that no task remains.
    pub(crate) async fn stop_in_place(&mut self, id: u64) -> Runtime {
        self.city(id).shutdown().await;
        let TestNode { city, reader, runtime } = self.nodes.remove(&id).expect("it runs");
        drop((city, reader));
        // openraft's tasks end a moment after its core.
        let dir = self.dirs[&id].path().to_owned();
        let is_free = move || storage::open(&dir, &storage::Settings::for_tests()).is_ok();
        let freed = tokio::task::spawn_blocking(move || {
            let began = std::time::Instant::now();
            while !is_free() {
                assert!(began.elapsed() < PATIENCE, "something holds the databases open");
                std::thread::yield_now();
            }
        });
        freed.await.expect("it is free");
        runtime
    }

    pub(crate) async fn end(mut self) {
        for id in self.nodes.keys().copied().collect::<Vec<_>>() {
            self.kill(id).await;
        }
    }

    /// Waits until all running nodes report the same running leader.
    pub(crate) async fn leader(&self) -> u64 {
        self.leader_but(0).await
    }

    /// Waits for a leader other than `not`.
    pub(crate) async fn leader_but(&self, not: u64) -> u64 {
        let mut watches: Vec<_> = self.nodes.values().map(|n| n.city.leadership()).collect();
        within(async {
            loop {
                let seen = watches.iter_mut().map(|w| w.borrow_and_update().leader.clone());
                // A heartbeat may arrive before the members, which contain the leader's address.
                let seen = seen.map(|leader| leader.filter(|l| !l.raft_addr.is_empty()));
                let seen: BTreeSet<_> = seen.map(|leader| leader.map(|l| l.id)).collect();
                if let (1, Some(Some(id))) = (seen.len(), seen.first())
                    && *id != not
                    && self.nodes.contains_key(id)
                {
                    return *id;
                }
                let changes = watches.iter_mut().map(|w| Box::pin(w.changed()));
                select_all(changes).await.0.expect("it runs");
            }
        })
        .await
    }

    /// Returns a running node that is not the leader.
    pub(crate) async fn follower(&self) -> u64 {
        let leader = self.leader().await;
        *self.nodes.keys().find(|id| **id != leader).expect("more than one runs")
    }

    /// Proposes at a node, and waits until that node has applied the entry. If its leader was
    /// killed, waits for the next one first: the result could be unknown otherwise.
    pub(crate) async fn propose(
        &self,
        at: u64,
        wish: &Proposal,
    ) -> Result<AppliedProposal, ProposeError> {
        let city = self.city(at);
        let is_gone = |leader: &Member| !self.nodes.contains_key(&leader.id);
        until(async || !city.leadership().borrow().leader.as_ref().is_some_and(is_gone)).await;
        let applied = city.propose(wish, PATIENCE).await?;
        city.wait_applied(applied.index, PATIENCE).await.expect("it catches up");
        Ok(applied)
    }

    /// Checks that all running nodes have decided the same for each entry, and returns the
    /// decisions.
    pub(crate) async fn same_history(&self) -> Vec<AuditEntry> {
        let leader = self.leader().await;
        let last = self.city(leader).read_barrier(PATIENCE).await.expect("a leader");
        let mut first: Option<Vec<AuditEntry>> = None;
        for (id, node) in &self.nodes {
            node.city.wait_applied(last, PATIENCE).await.expect("it catches up");
            let history = history(&node.reader);
            match &first {
                Some(first) => assert_eq!(first, &history, "node {id} decided otherwise"),
                None => first = Some(history),
            }
        }
        first.expect("a node runs")
    }
}

/// Returns all decisions that this node has recorded.
pub(crate) fn history(reader: &Reader) -> Vec<AuditEntry> {
    let (view, mut all) = (reader.view(), Vec::<AuditEntry>::new());
    loop {
        let from = all.last().map_or(0, |entry| entry.index + 1);
        let page = view.audit_range(from, storage::PAGE).expect("readable");
        if page.is_empty() {
            return all;
        }
        all.extend(page);
    }
}

fn copy_all(from: &Path, to: &Path) -> std::io::Result<()> {
    for entry in std::fs::read_dir(from)? {
        let (entry, to) = (entry?, to.to_owned());
        let to = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            std::fs::create_dir(&to)?;
            copy_all(&entry.path(), &to)?;
        } else {
            std::fs::copy(entry.path(), to)?;
        }
    }
    Ok(())
}

pub(crate) async fn end(runtime: Runtime) {
    let ended = tokio::task::spawn_blocking(move || runtime.shutdown_timeout(PATIENCE));
    ended.await.expect("no panic");
}

pub(crate) async fn within<T>(what: impl Future<Output = T>) -> T {
    tokio::time::timeout(PATIENCE, what).await.expect("in time")
}

/// Waits until a condition is true.
pub(crate) async fn until(mut is_so: impl AsyncFnMut() -> bool) {
    let mut looks = tokio::time::interval(Duration::from_millis(10));
    within(Box::pin(async {
        while !is_so().await {
            looks.tick().await;
        }
    }))
    .await;
}

/// Checks that a node rejects this proposal without appending it to the log. An attempt that the
/// deadline interrupts gives no answer, and is repeated.
pub(crate) async fn is_not_proposed(city: &CityHandle, wish: &Proposal, deadline: Duration) {
    until(async || {
        let answer = city.propose(wish, deadline).await;
        let is_late = answer == Err(ProposeError::Unknown { why: UnknownCause::Deadline });
        assert!(is_late || matches!(answer, Err(ProposeError::NotProposed { .. })), "{answer:?}");
        !is_late
    })
    .await;
}

/// Returns a different proposal for each `n`. The domain rejects it before the city is set up,
/// which is a normal answer.
pub(crate) fn wish(n: u64) -> Proposal {
    let command = Command::SignUp(sign_up(n));
    Proposal { actor: Actor::Anyone, request_id: format!("r{n}"), command }
}

/// Returns the proposal with which the leader raises the city's feature level.
pub(crate) fn raise(to: u32) -> Proposal {
    let command = Command::RaiseLevel(RaiseLevel { to: Level(to) });
    Proposal { actor: Actor::System, request_id: "levels".into(), command }
}

pub(crate) fn found_city() -> Proposal {
    let command = Command::FoundCity(Box::new(FoundCity {
        number: CityNumber(7),
        name: "Testville".into(),
        currency: "EUR".to_owned().try_into().expect("a currency"),
        time_zone: "Europe/Berlin".into(),
        language: "de".into(),
        centre: Position::from_degrees(52.5, 13.4).expect("a place"),
        rules: Rules::default(),
        founder: sign_up(0),
        start: None,
        first_terms: None,
    }));
    Proposal { actor: Actor::System, request_id: "found".into(), command }
}

fn sign_up(n: u64) -> SignUp {
    let name = n.to_be_bytes();
    let mut digest = [0; 32];
    digest[..8].copy_from_slice(&name);
    SignUp {
        account_id: AccountId::derive(CityNumber(7), &[&name]),
        login: Digest(digest),
        contact: Sealed(vec![1; 40]),
        name: Sealed(vec![2; 40]),
        password: "$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaA".into(),
        locale: None,
        request: Digest(digest),
        key: None,
    }
}

pub(crate) fn is_yes(applied: &AppliedProposal) -> bool {
    matches!(applied.verdict, Verdict::Yes { .. })
}
