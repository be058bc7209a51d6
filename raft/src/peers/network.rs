//! Client side of the connections to other nodes: implements openraft's network traits over gRPC.
//! Appends are always sent as a stream.

use crate::levels::Programs;
use crate::log_store::{FirstKeptIndex, LogStore};
use crate::membership::identity::Folder;
use crate::peers::heartbeats::Heartbeats;
use crate::peers::round_trips::RoundTrips;
use crate::peers::transport::{Links, was_not_sent};
use crate::recovery::snapshot::{SnapshotDir, SnapshotStore};
use crate::settings::Settings;
use crate::state_machine::StateMachine;
use crate::types::{CityNode, TypeConfig, Vote};
use crate::wire::{self, proto};
use crate::world::promised;
use futures_util::{Stream, StreamExt, future, stream};
use openraft::alias::SnapshotOf;
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{
    NetworkError, RPCError, ReplicationClosed, StreamingError, Timeout, Unreachable,
};
use openraft::network::{
    Backoff, NetBackoff, NetSnapshot, NetStreamAppend, NetTransferLeader, NetVote, RPCOption,
    RPCTypes,
};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, SnapshotResponse, TransferLeaderError,
    TransferLeaderRequest, TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::{OptionalSend, RaftNetworkFactory};
use parking_lot::Mutex;
use std::collections::{BTreeMap, VecDeque};
use std::future::Future;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::runtime::Handle;
use tokio::time::{Instant, timeout};
use tonic::{Code, Status, Streaming};

type RpcResult<T> = Result<T, RPCError<TypeConfig>>;

/// Connections of this node to its peers. There is one set for each peer, which all tasks share.
#[derive(Debug)]
pub(crate) struct Peers {
    settings: Arc<Settings>,
    folder: Arc<Folder>,
    links: Mutex<BTreeMap<u64, (String, Links)>>,
    /// The last reason for which each peer rejected this node.
    refusals: Mutex<BTreeMap<u64, String>>,
    kept: FirstKeptIndex,
    shelf: Arc<SnapshotStore>,
    /// The runtime on which this node was started. All connections run on it, whichever runtime
    /// opens them.
    home: Handle,
    /// Id of the key that encrypts this node's databases.
    key: u64,
    /// Versions and supported feature levels of the peers' programs, as they report them.
    pub(crate) programs: Programs,
    pub(crate) heartbeats: Arc<Heartbeats>,
    pub(crate) round_trips: RoundTrips,
}

impl Peers {
    /// Prepares the connections. Must be called on the tokio runtime that they should use.
    pub(crate) fn new(
        settings: Arc<Settings>,
        folder: Arc<Folder>,
        log: &LogStore,
        machine: &StateMachine,
    ) -> Self {
        Self {
            settings,
            folder,
            links: Mutex::default(),
            refusals: Mutex::default(),
            kept: log.kept(),
            shelf: machine.shelf.clone(),
            home: Handle::current(),
            key: machine.writer.key().id(),
            programs: Programs::default(),
            heartbeats: Arc::default(),
            round_trips: RoundTrips::default(),
        }
    }

    /// Logs once that a peer rejects this node, and why. An unreachable peer is not logged.
    fn note_refusal(&self, by: u64, status: &Status) {
        let refused = matches!(status.code(), Code::FailedPrecondition | Code::PermissionDenied);
        if !refused {
            return;
        }
        let why = status.message();
        let before = self.refusals.lock().insert(by, why.to_owned());
        if before.as_deref() != Some(why) {
            tracing::warn!(by, why, "another node refuses this one");
        }
    }

    /// Returns the connections to a peer. `None` if its address is invalid.
    pub(crate) fn links(&self, id: u64, raft_addr: &str) -> Option<Links> {
        let raft_addr = self.settings.dial.get(&id).map_or(raft_addr, String::as_str);
        let mut all = self.links.lock();
        if let Some((_, links)) = all.get(&id).filter(|(addr, _)| addr == raft_addr) {
            return Some(links.clone());
        }
        let _home = self.home.enter();
        let made = Links::new(&self.settings.city_id, id, raft_addr, self.settings.tls.as_ref());
        match made {
            Ok(links) => {
                all.insert(id, (raft_addr.to_owned(), links.clone()));
                Some(links)
            }
            Err(error) => {
                tracing::warn!(id, raft_addr, %error, "the address of another node cannot be used");
                None
            }
        }
    }

    pub(crate) fn route(&self, to: u64) -> proto::Route {
        let Settings { node_id: from, process, .. } = *self.settings;
        let (city_id, founding) = (self.folder.city(), self.folder.founding());
        proto::Route { city_id, from, to, process, founding, key: self.key }
    }
}

/// Creates the clients that openraft requests.
#[derive(Debug)]
pub(crate) struct Network(pub(crate) Arc<Peers>);

impl Network {
    fn peer(&self, target: u64, node: &CityNode, heartbeat: bool) -> Peer {
        let links = self.0.links(target, &node.raft_addr);
        Peer { peers: self.0.clone(), target, links, heartbeat }
    }
}

impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = Peer;

    async fn new_client(&mut self, target: u64, node: &CityNode) -> Peer {
        self.peer(target, node, false)
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &CityNode) -> Peer {
        self.peer(target, node, true)
    }
}

/// Client of one peer, for one of openraft's tasks.
#[derive(Debug)]
pub(crate) struct Peer {
    peers: Arc<Peers>,
    target: u64,
    links: Option<Links>,
    /// True if this client sends heartbeats. Heartbeats are Raft `AppendEntries` requests too, but
    /// use their own connection and timeout.
    heartbeat: bool,
}

impl Peer {
    fn links(&self) -> RpcResult<Links> {
        self.links.clone().ok_or_else(|| {
            RPCError::Unreachable(Unreachable::from_string("the peer has an unusable address"))
        })
    }

    fn route(&self) -> proto::Route {
        self.peers.route(self.target)
    }

    fn timed_out(&self, action: RPCTypes, timeout: Duration) -> RPCError<TypeConfig> {
        let id = self.peers.settings.node_id;
        RPCError::Timeout(Timeout { action, id, target: self.target, timeout })
    }

    async fn within<T>(
        &self,
        action: RPCTypes,
        budget: Duration,
        call: impl Future<Output = Result<tonic::Response<T>, Status>>,
    ) -> RpcResult<T> {
        match timeout(budget, call).await {
            Ok(Ok(response)) => Ok(response.into_inner()),
            Ok(Err(status)) => {
                self.peers.note_refusal(self.target, &status);
                Err(failed(&status))
            }
            Err(_) => Err(self.timed_out(action, budget)),
        }
    }

    async fn ask_for_vote(
        &self,
        request: VoteRequest<TypeConfig>,
        option: &RPCOption,
        pre: bool,
    ) -> RpcResult<VoteResponse<TypeConfig>> {
        let mut client = self.links()?.urgent;
        let message = proto::VoteRequest {
            route: Some(self.route()),
            vote: Some(wire::vote(&request.vote)),
            last_log_id: wire::log_id(request.last_log_id.as_ref()),
            leadership_transfer: request.leadership_transfer_from.is_some(),
        };
        let budget = option.soft_ttl();
        if !pre {
            // A candidate has already voted for itself.
            promised(self.peers.settings.node_id, &request.vote);
        }
        let answer = match pre {
            true => self.within(RPCTypes::PreVote, budget, client.pre_vote(message)).await?,
            false => self.within(RPCTypes::Vote, budget, client.vote(message)).await?,
        };
        let vote = wire::to_vote(answer.vote.as_ref()).map_err(|e| nonsense(&e.to_string()))?;
        let last_log_id = wire::to_log_id(answer.last_log_id.as_ref());
        Ok(VoteResponse { vote, vote_granted: answer.granted, last_log_id })
    }
}

impl NetBackoff<TypeConfig> for Peer {
    fn backoff(&self) -> Option<Backoff> {
        None // use the delays of `Config::backoff`
    }
}

impl NetStreamAppend<TypeConfig> for Peer {
    fn stream_append<'s, S>(
        &'s mut self,
        mut input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, RpcResult<BoxStream<'s, RpcResult<AppendResult<TypeConfig>>>>>
    where
        S: Stream<Item = AppendEntriesRequest<TypeConfig>> + OptionalSend + Unpin + 'static,
    {
        Box::pin(async move {
            // Waits for the first request before connecting. There is none while the peer has all
            // entries, or while a leader without a majority must be silent.
            let Some(first) = input.next().await else {
                return Ok(Box::pin(stream::empty()) as BoxStream<'s, _>);
            };
            let due = option.hard_ttl() + self.peers.round_trips.distance(self.target);
            let mut heartbeat = self.heartbeat.then(|| self.peers.heartbeats.send(due));
            // A heartbeat has no entries, so the start of the log does not matter.
            let kept = (!self.heartbeat).then(|| self.peers.kept.clone());
            let cut = move |request: &AppendEntriesRequest<TypeConfig>| {
                kept.as_ref().is_some_and(|kept| kept.lacks_what_follows(request))
            };
            if cut(&first) {
                return Err(needs_snapshot());
            }
            let input = stream::once(future::ready(first)).chain(input);
            let links = self.links()?;
            // A slow fsync of the peer must not abort a stream of appends. A late heartbeat,
            // however, must end here: openraft sends no other one to this peer until then.
            let (mut client, patience) = match self.heartbeat {
                true => (links.urgent, due),
                false => (links.bulk, self.peers.settings.timings.append_stall()),
            };
            let unanswered = Arc::new(PendingRequests::default());
            let (sent, route) = (unanswered.clone(), self.route());
            let requests = input.take_while(move |request| {
                let ends = cut(request);
                sent.ends_with_a_cut.fetch_or(ends, Ordering::Release);
                future::ready(!ends)
            });
            let sent = unanswered.clone();
            let requests = requests.map(move |request| {
                sent.push();
                append_request(route.clone(), &request)
            });
            let call = client.append(requests);
            let answers = self.within(RPCTypes::AppendEntries, patience, call).await?;
            let this = &*self;
            let answers = stream::unfold(Some((answers, unanswered)), move |state| async move {
                let (mut answers, unanswered) = state?;
                let answer = this.next_answer(&mut answers, &unanswered, patience).await?;
                let state = answer.is_ok().then_some((answers, unanswered));
                Some((answer, state))
            });
            let answers = answers.inspect(move |answer| {
                if let (Ok(_), Some(heartbeat)) = (answer, &mut heartbeat) {
                    heartbeat.answered();
                }
            });
            Ok(Box::pin(answers) as BoxStream<'s, _>)
        })
    }
}

impl Peer {
    /// Returns the peer's next answer on a stream of `AppendEntries` requests. `None` at the end of
    /// the stream.
    async fn next_answer(
        &self,
        answers: &mut Streaming<proto::AppendResponse>,
        unanswered: &PendingRequests,
        patience: Duration,
    ) -> Option<RpcResult<AppendResult<TypeConfig>>> {
        loop {
            return match timeout(patience / 2, answers.message()).await {
                Ok(Ok(Some(answer))) => {
                    unanswered.pop();
                    Some(append_answer(answer))
                }
                Ok(Ok(None)) if unanswered.ends_with_a_cut.load(Ordering::Acquire) => {
                    Some(Err(needs_snapshot()))
                }
                Ok(Ok(None)) => None,
                Ok(Err(status)) => {
                    self.peers.note_refusal(self.target, &status);
                    Some(Err(failed(&status)))
                }
                Err(_) if unanswered.oldest().is_none_or(|age| age < patience) => continue,
                Err(_) => Some(Err(self.timed_out(RPCTypes::AppendEntries, patience))),
            };
        }
    }
}

/// Requests of a stream without an answer yet.
#[derive(Debug, Default)]
struct PendingRequests {
    /// Time at which each request was sent.
    sent: Mutex<VecDeque<Instant>>,
    /// Whether the stream ends because the next entries were removed from the log.
    ends_with_a_cut: AtomicBool,
}

impl PendingRequests {
    fn push(&self) {
        self.sent.lock().push_back(Instant::now());
    }

    fn pop(&self) {
        self.sent.lock().pop_front();
    }

    fn oldest(&self) -> Option<Duration> {
        self.sent.lock().front().map(Instant::elapsed)
    }
}

fn append_request(
    route: proto::Route,
    request: &AppendEntriesRequest<TypeConfig>,
) -> proto::AppendRequest {
    proto::AppendRequest {
        route: Some(route),
        vote: Some(wire::vote(&request.vote)),
        prev_log_id: wire::log_id(request.prev_log_id.as_ref()),
        entries: request.entries.iter().map(wire::entry).collect(),
        leader_commit: wire::log_id(request.leader_commit.as_ref()),
    }
}

fn append_answer(answer: proto::AppendResponse) -> RpcResult<AppendResult<TypeConfig>> {
    use proto::append_response::Result::{Conflict, HigherVote, Matched, MatchedNone};
    match answer.result {
        Some(Matched(id)) => Ok(Ok(Some(wire::to_id(&id)))),
        Some(MatchedNone(_)) => Ok(Ok(None)),
        // The message has no hint, so the leader finds the common entry by a binary search.
        Some(Conflict(id)) => {
            Ok(Err(AppendError::Conflict { log_id: wire::to_id(&id), hint: None }))
        }
        Some(HigherVote(vote)) => Ok(Err(AppendError::HigherVote(vote_of(Some(vote))?))),
        None => Err(nonsense("an answer to an append that says nothing")),
    }
}

impl NetVote<TypeConfig> for Peer {
    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> RpcResult<VoteResponse<TypeConfig>> {
        self.ask_for_vote(request, &option, false).await
    }

    /// Replaces openraft's default, which grants every pre-vote and makes it useless.
    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> RpcResult<VoteResponse<TypeConfig>> {
        self.ask_for_vote(request, &option, true).await
    }
}

impl NetTransferLeader<TypeConfig> for Peer {
    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        option: RPCOption,
    ) -> RpcResult<TransferLeaderResponse<TypeConfig>> {
        use proto::transfer_response::Result::{Accepted, LogNotFlushed, VoteChanged};
        let mut client = self.links()?.urgent;
        let message = proto::TransferRequest {
            route: Some(self.route()),
            from_leader: Some(wire::vote(request.from_leader())),
            to: *request.to_node_id(),
            last_log_id: wire::log_id(request.last_log_id()),
        };
        let call = client.transfer_leader(message);
        let answer = self.within(RPCTypes::TransferLeader, option.soft_ttl(), call).await?;
        Ok(match answer.result {
            Some(Accepted(_)) => Ok(()),
            Some(VoteChanged(proto::VoteChanged { expected, actual })) => {
                Err(TransferLeaderError::VoteChanged {
                    expected: vote_of(expected)?,
                    actual: vote_of(actual)?,
                })
            }
            Some(LogNotFlushed(proto::LogNotFlushed { expected, actual })) => {
                Err(TransferLeaderError::LogNotFlushed {
                    expected: wire::to_log_id(expected.as_ref()),
                    actual: wire::to_log_id(actual.as_ref()),
                })
            }
            None => return Err(nonsense("an answer to a transfer that says nothing")),
        })
    }
}

impl NetSnapshot<TypeConfig> for Peer {
    type SnapshotData = SnapshotDir;

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: SnapshotOf<TypeConfig, SnapshotDir>,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let client = self.links()?.snapshot;
        tokio::pin!(cancel);
        let shelf = &self.peers.shelf;
        let _sends = tokio::select! {
            closed = &mut cancel => return Err(StreamingError::Closed(closed)),
            sends = shelf.turns.send() => sends,
        };
        if shelf.current().is_some_and(|(newest, _)| newest.last_log_id > snapshot.meta.last_log_id)
        {
            // The newer snapshot was made while this one waited to be sent. Log entries after this
            // one may already be removed.
            return Err(nonsense("a newer snapshot was made meanwhile: it gets that one").into());
        }
        let begin = proto::SnapshotBegin {
            route: Some(self.route()),
            vote: Some(wire::vote(&vote)),
            manifest: Some((*snapshot.snapshot.manifest).clone()),
        };
        let rate = self.peers.settings.snapshots.send_bytes_per_second;
        let sending =
            crate::recovery::transfer::SnapshotSender::start(begin, snapshot.snapshot, rate);
        tokio::select! {
            closed = &mut cancel => Err(StreamingError::Closed(closed)),
            answer = sending.finish(client, option.hard_ttl()) => match answer {
                Ok(Some(vote)) => {
                    shelf.turns.has_supplied(self.target);
                    Ok(SnapshotResponse::new(vote))
                }
                Ok(None) => {
                    Err(self.timed_out(RPCTypes::InstallSnapshot, option.hard_ttl()).into())
                }
                Err(status) => Err(failed(&status).into()),
            },
        }
    }
}

fn vote_of(vote: Option<proto::Vote>) -> RpcResult<Vote> {
    wire::to_vote(vote.as_ref()).map_err(|e| nonsense(&e.to_string()))
}

/// Converts an error for openraft. It waits before the next attempt if there is no connection, if
/// the peer rejects this node, or if a snapshot arrived damaged, since none of these ends soon.
/// After any other error it tries again at once.
fn failed(status: &Status) -> RPCError<TypeConfig> {
    let refused =
        matches!(status.code(), Code::DataLoss | Code::FailedPrecondition | Code::PermissionDenied);
    match was_not_sent(status) || refused {
        true => RPCError::Unreachable(Unreachable::from_string(status)),
        false => RPCError::Network(NetworkError::from_string(status)),
    }
}

/// Returns the error for a peer that needs log entries which were deleted. It ends the attempt, and
/// at the next one openraft sends a snapshot.
fn needs_snapshot() -> RPCError<TypeConfig> {
    nonsense("the log entries that another node needs were deleted: it gets a snapshot")
}

fn nonsense(what: &str) -> RPCError<TypeConfig> {
    RPCError::Network(NetworkError::from_string(what))
}
