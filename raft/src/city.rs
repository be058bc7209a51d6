//! Interface of this crate for the rest of a node: proposals, reads and the current leader.

use crate::callers::Callers;
use crate::clock::Clock;
use crate::condition::{self, Condition};
use crate::error::{MembershipError, ProposeError, ReadError, StartError};
use crate::log_store::LogStore;
use crate::membership::founding::Participation;
use crate::membership::identity::Folder;
use crate::membership::member::{Leadership, Member};
use crate::membership::members::Action;
use crate::membership::own_address;
use crate::openraft_config::config;
use crate::peers::datagrams::Datagrams;
use crate::peers::network::{Network, Peers};
use crate::peers::newcomers::PeerPort;
use crate::peers::questions::QuestionQueue;
use crate::peers::server::Server;
use crate::peers::transport::{self, Links, until_its_end};
use crate::peers::{leader_loss, round_trips};
use crate::progress::Progress;
use crate::read::PendingRead;
use crate::recovery::snapshot::SnapshotStore;
use crate::recovery::{compare, damage, repair};
use crate::settings::Settings;
use crate::state_machine::StateMachine;
use crate::status::Status;
use crate::types::TypeConfig;
use crate::write::gate::Gate;
use crate::write::propose::{AppliedProposal, QueuedProposal};
use crate::write::{append, forward};
use crate::{levels, read, regions, timers, world};
use futures_util::future::BoxFuture;
use openraft::Raft;
use parking_lot::Mutex;
use std::future::Future;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;
use storage::Writer;
use tokio::runtime::Handle;
use tokio::sync::{mpsc, watch};
use tokio::task::AbortHandle;
use tokio::time::{Instant, timeout, timeout_at};

/// Maximum number of reads that wait for the next request for the leader's log position.
const READS_QUEUED: usize = 65_536;

/// Handle to this node's Raft instance, for proposals, reads and changes of the city's members.
/// Cheap to clone. All clones refer to the same node, which runs until [`CityHandle::shutdown`].
#[derive(Clone, Debug)]
pub struct CityHandle {
    pub(crate) node: Arc<Node>,
}

/// Shared state of the modules of this crate.
#[derive(Debug)]
pub(crate) struct Node {
    pub(crate) settings: Arc<Settings>,
    pub(crate) raft: Raft<TypeConfig, StateMachine>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) gate: Arc<Gate>,
    pub(crate) clock: Arc<Clock>,
    pub(crate) progress: Arc<Progress>,
    pub(crate) shelf: Arc<SnapshotStore>,
    pub(crate) writer: Arc<Writer>,
    pub(crate) leadership: watch::Sender<Leadership>,
    pub(crate) recovered: watch::Sender<bool>,
    /// Reason for which this node has stopped. `None` while it runs.
    pub(crate) stopped: watch::Sender<Option<String>>,
    pub(crate) datagrams: Datagrams,
    pub(crate) asked: QuestionQueue,
    pub(crate) port: PeerPort,
    pub(crate) callers: Callers,
    pub(crate) condition: Condition,
    pub(crate) folder: Arc<Folder>,
    /// Whether this node votes and accepts entries.
    pub(crate) part: watch::Sender<Participation>,
    /// Whether this node has a vote, a log or a state, or is about to have one.
    pub(crate) has_data: AtomicBool,
    /// Start time of the last successful check with the leader that this replica is up to date
    /// (read barrier). The replica contains all writes that were acknowledged before that time.
    pub(crate) current: Mutex<Option<Instant>>,
    /// Number of requests for the leader's position.
    pub(crate) read_barriers: std::sync::atomic::AtomicU64,
    /// Proposals that this node sends to the leader.
    pub(crate) forward: mpsc::Sender<QueuedProposal>,
    /// Proposals that this node appends as the leader.
    pub(crate) appends: mpsc::Sender<QueuedProposal>,
    pub(crate) reads: mpsc::Sender<PendingRead>,
    /// Allows one membership change at a time.
    pub(crate) changing: tokio::sync::Mutex<()>,
    /// Allows one incoming snapshot at a time.
    pub(crate) receiving: tokio::sync::Mutex<()>,
    /// Cause of the last failure of a cleanup that is overdue.
    pub(crate) cleanup_failure: Mutex<Option<String>>,
    tasks: Mutex<Vec<AbortHandle>>,
}

type StartResult = Result<CityHandle, StartError>;

impl CityHandle {
    /// Opens the log and the state, listens for the other nodes, and takes part in the city as soon
    /// as that is safe. A new node belongs to no city until [`CityHandle::bootstrap`] or
    /// [`CityHandle::add_node`] is called.
    ///
    /// # Errors
    /// See [`StartError`]. The node does not run then.
    pub fn start(settings: Settings, writer: Writer) -> BoxFuture<'static, StartResult> {
        // Boxing the future compiles openraft's generic code here, and not in each calling crate.
        Box::pin(Self::open(settings, writer))
    }

    async fn open(settings: Settings, writer: Writer) -> StartResult {
        let config = Arc::new(config(&settings)?);
        let (settings, writer) = (Arc::new(settings), Arc::new(writer));
        let io = |doing| move |source| StartError::Io { doing, source };
        let log = LogStore::with_tail(writer.log(), settings.limits.tail_bytes());
        let log = log.map_err(io("read the raft log"))?;
        let (free, clock) = (settings.limits.free_disk_percent, settings.wall_clock.clone());
        let machine = StateMachine::open(writer.clone(), free, clock);
        let machine = machine.map_err(io("read the state"))?.supporting(settings.level)?;
        let is_new = log.is_new().map_err(io("read the raft log"))?;
        let folder = Arc::new(Folder::open(writer.data_dir(), &settings, is_new)?);
        // Only after the checks above, so that data of another node is never changed.
        machine.stand_for_the_log(&log).await.map_err(io("make a snapshot"))?;
        let tls = |e: tonic::transport::Error| StartError::Tls(e.into());
        let mut server = transport::server(&settings).map_err(tls)?;
        let (city, id, own) = (&settings.city_id, settings.node_id, &settings.raft_addr);
        let links = Links::new(city, id, own, settings.tls.as_ref()).map_err(tls)?;
        let has_data = !is_new || machine.progress.applied() > 0;
        let is_member = own_address::check(&settings, &folder, links, &log, &machine).await?;
        let machine = Box::pin(repair::if_needed(&settings, &folder, &log, machine)).await?;
        let (addr, port) = (settings.listen, PeerPort::default());
        let incoming = world::listen(addr, port.clone()).await;
        let incoming = incoming.map_err(|source| StartError::Listen { addr, source })?;
        let peers = Arc::new(Peers::new(settings.clone(), folder.clone(), &log, &machine));
        let raft = Raft::build(id, config, Network(peers.clone()), log, machine.clone());
        let raft = world::seeded(raft).await.map_err(|e| StartError::Stored(e.to_string()))?;
        let (forward, proposals) = mpsc::channel(settings.limits.proposals_in_flight.max(1));
        let (appends, waiting) = mpsc::channel(forward.max_capacity());
        let (reads, asked) = mpsc::channel(READS_QUEUED);
        let node = Arc::new(Node {
            raft,
            peers,
            gate: Arc::new(Gate::new(&settings.limits)),
            clock: machine.clock,
            progress: machine.progress,
            shelf: machine.shelf,
            writer,
            leadership: watch::Sender::default(),
            recovered: watch::Sender::new(false),
            stopped: watch::Sender::default(),
            datagrams: Datagrams::default(),
            asked: QuestionQueue::default(),
            port,
            callers: Callers::default(),
            condition: Condition::new(&settings),
            folder,
            part: watch::Sender::new(Participation::Starting),
            has_data: AtomicBool::new(has_data),
            current: Mutex::default(),
            read_barriers: 0.into(),
            forward,
            appends,
            reads,
            changing: tokio::sync::Mutex::default(),
            receiving: tokio::sync::Mutex::default(),
            cleanup_failure: Mutex::default(),
            tasks: Mutex::default(),
            settings,
        });
        let (server, ends) = (server.add_service(Server::service(&node)), node.stopped.subscribe());
        node.run(until_its_end(server.serve_with_incoming_shutdown(incoming, stopping(ends))));
        node.run(forward::to_leader(node.clone(), proposals));
        node.run(append::groups(node.clone(), waiting));
        node.run(read::rounds(node.clone(), asked));
        world::seeded(async { node.raft.run() }).await;
        node.begin_to_live();
        node.begin_to_take_part(is_member).await;
        Ok(CityHandle { node })
    }

    /// Starts the node on a separate runtime, so that other work does not delay heartbeats. The
    /// runtime must live as long as this node. Its shutdown ends all remaining tasks of the node.
    ///
    /// # Errors
    /// As [`CityHandle::start`].
    pub async fn start_on(runtime: &Handle, settings: Settings, writer: Writer) -> StartResult {
        let started = runtime.spawn(Self::start(settings, writer)).await;
        let broke_off = |error| StartError::Io {
            doing: "the start of the log on its own threads",
            source: std::io::Error::other(error),
        };
        started.map_err(broke_off)?
    }

    /// Founds the city with these members, or confirms that it is founded. The member with the
    /// lowest id founds it, as soon as all others have answered and are empty. All members may call
    /// this, and repeat it until it succeeds. [`Status::closed`] says what is missing.
    ///
    /// # Errors
    /// `Invalid` if this node is not among the members or an id occurs twice. `NotProposed` if the
    /// city is not founded yet: try again in a moment.
    pub async fn bootstrap(&self, members: Vec<Member>) -> Result<(), MembershipError> {
        self.bootstrap_unless(members, std::future::ready(None)).await
    }

    /// Founds the city like [`Self::bootstrap`], unless `objection` gives a reason against it. It
    /// is only awaited by the node that is about to found the city.
    ///
    /// # Errors
    /// As [`Self::bootstrap`].
    pub async fn bootstrap_unless(
        &self,
        members: Vec<Member>,
        objection: impl Future<Output = Option<String>>,
    ) -> Result<(), MembershipError> {
        self.node.bootstrap(members, objection).await
    }

    /// Appends a proposal to the log and returns the city's decision. Works on any node. Without a
    /// leader, it waits for one until the deadline.
    ///
    /// # Errors
    /// `NotProposed` if it did not happen, `Unknown` if it may have happened. A rejection by the
    /// domain is not an error.
    pub fn propose<'a>(
        &'a self,
        proposal: &'a domain::Proposal,
        deadline: Duration,
    ) -> BoxFuture<'a, Result<AppliedProposal, ProposeError>> {
        Box::pin(self.node.propose_with_recalls(proposal, deadline))
    }

    /// Waits until this replica contains every write that was acknowledged by any node before the
    /// call. Returns an index that a read now reflects at least. Between regions, the deadline is
    /// prolonged by [`Self::barrier_delay`].
    ///
    /// # Errors
    /// There is no leader or no majority, or the deadline has passed.
    pub fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        Box::pin(self.node.read_barrier(deadline))
    }

    /// Waits until this replica contains every write that was acknowledged by any node more than
    /// `age` ago. If a recent barrier already proves that, no node is asked and the call is very
    /// cheap. It relies on clocks that run equally fast, but not on the time that they show.
    ///
    /// # Errors
    /// As [`CityHandle::read_barrier`].
    pub async fn current_within(&self, age: Duration, deadline: Duration) -> Result<(), ReadError> {
        if !self.node.is_current_within(age) {
            self.read_barrier(deadline).await?;
        }
        Ok(())
    }

    /// Waits until this replica has applied `index`, and returns the last applied index.
    ///
    /// # Errors
    /// `Behind` if the deadline passes first.
    pub fn wait_applied(
        &self,
        index: u64,
        deadline: Duration,
    ) -> BoxFuture<'_, Result<u64, ReadError>> {
        Box::pin(self.node.wait_applied(index, Instant::now() + deadline))
    }

    /// Returns the city's time in milliseconds since 1970: the time that an entry would get if this
    /// node were the leader. Never earlier than the log's time at the last applied entry.
    pub fn now_ms(&self) -> i64 {
        self.node.clock.now()
    }

    /// Returns [`Self::now_ms`], and the time of the clock: this machine's, or that of a majority
    /// that contradicts it.
    pub fn times_ms(&self) -> (i64, i64) {
        self.node.clock.times()
    }

    /// Returns false if this node was given a clock that is meant to jump.
    pub fn has_even_clock(&self) -> bool {
        self.node.settings.wall_clock.runs_evenly()
    }

    /// Returns the latest time that the city trusts. `None` if it has noted none. A state that
    /// cannot be read gives 1970, so that no time is trusted.
    pub fn trusted_time(&self) -> Option<domain::time::Timestamp> {
        match self.node.writer.reader().view().city() {
            Ok(city) => city?.time.as_ref().map(|time| time.trusted),
            Err(_) => Some(domain::time::Timestamp(0)),
        }
    }

    /// Returns the index up to which this replica has applied the log.
    pub fn applied(&self) -> u64 {
        self.node.progress.applied()
    }

    /// Watches the index up to which this replica has applied the log. To wait for one index, use
    /// [`CityHandle::wait_applied`], which is cheaper if there are many callers.
    pub fn applied_watch(&self) -> watch::Receiver<u64> {
        self.node.progress.watch()
    }

    /// Watches the current leader, as known to this node.
    pub fn leadership(&self) -> watch::Receiver<Leadership> {
        self.node.leadership.subscribe()
    }

    /// True as soon as this replica has applied at least as much as before its last stop. Until
    /// then a local read may be older than an earlier one on this node.
    pub fn recovered(&self) -> watch::Receiver<bool> {
        self.node.recovered.subscribe()
    }

    /// Watches the reason for which this node has stopped. `None` while it runs. The process should
    /// end then, since a failed disk is never tried again.
    pub fn stopped(&self) -> watch::Receiver<Option<String>> {
        self.node.stopped.subscribe()
    }

    /// Stops this node for a reason found outside of this crate. [`CityHandle::stopped`] returns
    /// the reason.
    pub fn stop_for(&self, why: String) {
        self.node.gate.close();
        self.node.stopped.send_replace(Some(why));
    }

    /// Returns the status of this node and what it knows about the others.
    pub fn status(&self) -> Status {
        self.node.status()
    }

    /// Adds a running, empty node. It first receives the data and then gets a vote. Works on any
    /// node. A standby that is added again gets its vote.
    ///
    /// # Errors
    /// `Invalid` if the id was used before or belongs to another address.
    pub fn add_node(&self, member: Member) -> BoxFuture<'_, Result<(), MembershipError>> {
        Box::pin(self.node.operate(Action::Add(member)))
    }

    /// Adds a running, empty node that receives all data and gets no vote. Works on any node.
    ///
    /// # Errors
    /// As [`Self::add_node`], and `Invalid` if the node has a vote.
    pub fn add_standby(&self, member: Member) -> BoxFuture<'_, Result<(), MembershipError>> {
        Box::pin(self.node.operate(Action::AddStandby(member)))
    }

    /// Removes a node from the city, running or not. Its id is never used again.
    ///
    /// # Errors
    /// `Invalid` if it is the last node with a vote.
    pub fn remove_node(&self, id: u64) -> BoxFuture<'_, Result<(), MembershipError>> {
        Box::pin(self.node.operate(Action::Remove(id)))
    }

    /// Transfers leadership to node `to`. If it is `None`, to the voter with the longest log that
    /// can lead.
    ///
    /// # Errors
    /// `Unknown` if no other node has become the leader after three leases. The city elects one
    /// then.
    pub fn transfer_leader(&self, to: Option<u64>) -> BoxFuture<'_, Result<(), MembershipError>> {
        Box::pin(self.node.operate(Action::Transfer(to)))
    }

    /// Makes a snapshot of the applied state, and removes log entries before it as configured.
    /// Returns the entry at which it was made.
    ///
    /// # Errors
    /// `Stopped`. `SnapshotUnderWay` while a snapshot is sent to another node, since that node
    /// needs the log after it. `Behind` if there is no snapshot within the deadline, for example
    /// because the disk is full.
    pub fn snapshot(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        Box::pin(self.node.snapshot(deadline))
    }

    /// Stops consensus at once, as a crash does. For tests; [`Self::shutdown`] must follow.
    pub fn halt(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            let _ = self.node.raft.try_shutdown().await;
        })
    }

    /// Transfers leadership, finishes running proposals, flushes, and stops. The data directory can
    /// be used again after the last clone of this handle is dropped.
    pub fn shutdown(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.node.shutdown())
    }
}

impl Node {
    /// Starts the background tasks, which run until the node stops.
    fn begin_to_live(self: &Arc<Self>) {
        self.run(timers::follow_leadership(self.clone()));
        self.run(leader_loss::watch(self.clone()));
        self.run(timers::flush_state(self.clone()));
        self.run(timers::make_snapshots(self.clone()));
        self.run(condition::watch(self.clone()));
        self.run(timers::recover(self.clone()));
        self.run(damage::read_everything(self.clone()));
        self.run(damage::notice(self.clone()));
        self.run(levels::watch(self.clone()));
        self.run(round_trips::watch(self.clone()));
        self.run(regions::watch(self.clone()));
        self.run(compare::watch(self.clone()));
        self.run(compare::data::hash_regularly(self.clone()));
    }

    fn run(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.tasks.lock().push(world::spawn(task).abort_handle());
    }

    pub(crate) fn leader(&self) -> Option<Member> {
        self.leadership.borrow().leader.clone()
    }

    /// Writes the state to disk. Returns false after an error, which is logged. The next flush may
    /// succeed.
    pub(crate) async fn flush(&self) -> bool {
        let writer = self.writer.clone();
        let flushed = world::blocking(move || writer.flush()).await;
        match flushed {
            Ok(Ok(())) => return true,
            Ok(Err(error)) => tracing::error!(%error, "cannot flush the state"),
            Err(error) => tracing::error!(%error, "the flush of the state broke off"),
        }
        false
    }

    async fn snapshot(&self, deadline: Duration) -> Result<u64, ReadError> {
        let (wanted, until) = (self.progress.applied(), Instant::now() + deadline);
        timers::flush_until_brief(|| self.flush()).await;
        let _wants = self.shelf.turns.want();
        let turn = timeout_at(until, self.shelf.turns.idle()).await;
        turn.map_err(|_| ReadError::SnapshotUnderWay)?;
        self.raft.trigger().snapshot().await.map_err(|_| ReadError::Stopped)?;
        let made =
            |m: &openraft::RaftMetrics<TypeConfig>| m.snapshot.is_some_and(|s| s.index() >= wanted);
        let left = until.saturating_duration_since(Instant::now());
        match self.raft.wait(Some(left)).metrics(made, "snapshot").await {
            Ok(metrics) => Ok(metrics.snapshot.map_or(0, |s| s.index())),
            Err(openraft::metrics::WaitError::ShuttingDown) => Err(ReadError::Stopped),
            Err(openraft::metrics::WaitError::Timeout(..)) => {
                Err(ReadError::Behind { applied: self.progress.applied(), wanted })
            }
        }
    }

    async fn shutdown(&self) {
        if self.leadership.borrow().leads {
            // After this time the other nodes, if there are any, elect a leader themselves.
            let within = self.settings.timings.lease();
            match timeout(within, self.transfer_leader(None)).await {
                Ok(Ok(())) => {}
                Ok(Err(error)) => tracing::info!(%error, "leadership was not transferred"),
                Err(_) => tracing::info!("leadership was not transferred in time"),
            }
        }
        self.gate.close();
        let drain = Duration::from_millis(self.settings.timings.drain_ms);
        if timeout(drain, self.gate.empty()).await.is_err() {
            tracing::warn!(
                left = self.gate.count(),
                "stopping with open requests: their callers will try again"
            );
        }
        if let Err(error) = self.raft.try_shutdown().await {
            tracing::error!(%error, "Raft did not stop correctly");
        }
        self.flush().await;
        let (done, synced) = tokio::sync::oneshot::channel();
        let sync = self.writer.log().sync(Box::new(move |result| {
            let _ = done.send(result);
        }));
        if let Err(error) = async {
            sync?;
            synced.await.map_err(std::io::Error::other)?
        }
        .await
        {
            tracing::error!(%error, "the last write of the Raft log to disk failed");
        }
        self.stopped.send_if_modified(|why| why.replace("shut down".into()).is_none());
        self.tasks.lock().drain(..).for_each(|task| task.abort());
    }
}

pub(crate) async fn stopping(mut stopped: watch::Receiver<Option<String>>) {
    // An error means that the node no longer exists, which also ends the connections.
    let _ = stopped.wait_for(Option::is_some).await;
}
