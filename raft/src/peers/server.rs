//! Server side of the connections from other nodes. Every request names its sender and receiver.
//! They are checked first, since an answer from the wrong node breaks Raft.

mod proposals;

use crate::city::Node;
use crate::membership::identity::Folder;
use crate::membership::members::{read_action, write_done};
use crate::peers::transport::is_certificate_of;
use crate::recovery::transfer;
use crate::settings::{MESSAGE_BYTES, Settings};
use crate::types::{LogId, TypeConfig, Vote};
use crate::wire::proto::raft_peer_server::{RaftPeer, RaftPeerServer};
use crate::wire::{self, MalformedMessage, proto};
use crate::world::{self, promised, seeded};
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, TryStreamExt, future, stream};
use openraft::alias::SnapshotOf;
use openraft::entry::RaftEntry;
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError, TransferLeaderRequest,
};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use tonic::transport::CertificateDer;
use tonic::{Request, Response, Status, Streaming};

type Certificates = Option<Arc<Vec<CertificateDer<'static>>>>;

/// The service between the nodes.
#[derive(Clone, Debug)]
pub(crate) struct Server {
    /// Weak, since connections can outlive a shutdown for a moment and must not keep the databases
    /// open.
    node: Weak<Node>,
    settings: Arc<Settings>,
    folder: Arc<Folder>,
    /// Certificates that are known to belong to a node, so that each is parsed only once.
    known: Arc<Mutex<BTreeMap<u64, CertificateDer<'static>>>>,
}

impl Server {
    pub(crate) fn service(node: &Arc<Node>) -> RaftPeerServer<Self> {
        let (settings, folder) = (node.settings.clone(), node.folder.clone());
        let node = Arc::downgrade(node);
        RaftPeerServer::new(Self { node, settings, folder, known: Arc::default() })
            .max_decoding_message_size(MESSAGE_BYTES)
            .max_encoding_message_size(MESSAGE_BYTES)
    }

    fn node(&self) -> Result<Arc<Node>, Status> {
        self.node.upgrade().ok_or_else(|| stopped("shut down"))
    }

    fn check(&self, certs: &Certificates, route: Option<&proto::Route>) -> Result<(), Status> {
        let route = route.ok_or(MalformedMessage("no route"))?;
        if !self.folder.is_city(&route.city_id) || route.to != self.settings.node_id {
            let (id, city) = (self.settings.node_id, self.folder.city());
            let what =
                format!("this is node {id} of {city}, not {} of {}", route.to, route.city_id);
            return Err(Status::failed_precondition(what));
        }
        self.check_certificate(certs, route)
    }

    fn check_certificate(&self, certs: &Certificates, route: &proto::Route) -> Result<(), Status> {
        let settings = &self.settings;
        if settings.tls.is_none() {
            return Ok(());
        }
        let cert = certs.as_ref().and_then(|certs| certs.first());
        let cert = cert.ok_or_else(|| Status::unauthenticated("no certificate"))?;
        if self.known.lock().get(&route.from) == Some(cert) {
            return Ok(());
        }
        if !is_certificate_of(cert, &settings.city_id, route.from) {
            let what = format!("the certificate is not of node {}", route.from);
            return Err(Status::permission_denied(what));
        }
        self.known.lock().insert(route.from, cert.clone());
        Ok(())
    }

    /// Checks that the caller is a member. Nodes that have left the city or are not added yet are
    /// rejected, and so are copies of nodes.
    async fn check_member(
        &self,
        certs: &Certificates,
        route: Option<&proto::Route>,
    ) -> Result<(), Status> {
        let (node, from) = self.check_listed(certs, route)?;
        node.knows_caller(from, route.map_or(0, |route| route.process)).await
    }

    /// Checks that the caller has the id and the certificate of a member. Returns this node and
    /// that id.
    fn check_listed(
        &self,
        certs: &Certificates,
        route: Option<&proto::Route>,
    ) -> Result<(Arc<Node>, u64), Status> {
        self.check(certs, route)?;
        let from = route.map_or(0, |route| route.from);
        let node = self.node()?;
        if !node.is_member(from) {
            return Err(Status::permission_denied(format!("node {from} is not a member")));
        }
        Ok((node, from))
    }

    /// Checks the caller of a Raft message. If this node is empty and the caller belongs to a
    /// restored city, this node joins that city.
    async fn check_peer(
        &self,
        certs: &Certificates,
        route: Option<&proto::Route>,
    ) -> Result<Arc<Node>, Status> {
        let node = self.node()?;
        let route = route.ok_or(MalformedMessage("no route"))?;
        self.check_certificate(certs, route)?;
        node.takes_part().await.inspect_err(|_| node.note_call_before_founding(route))?;
        if !self.folder.is_city(&route.city_id) {
            node.follow_incarnation(&route.city_id).await?;
        }
        self.check(certs, Some(route))?;
        // A removed node still has a valid certificate, and a leader's messages change this node.
        let from = route.from;
        if node.has_left(from).map_err(stopped)? {
            return Err(Status::permission_denied(format!("node {from} has left the city")));
        }
        node.check_key(route)?;
        node.check_founding(route).await?;
        Ok(node)
    }

    async fn vote_on(
        &self,
        request: Request<proto::VoteRequest>,
        pre: bool,
    ) -> Result<Response<proto::VoteResponse>, Status> {
        let certs = request.peer_certs();
        let message = request.into_inner();
        let node = self.check_peer(&certs, message.route.as_ref()).await?;
        if let Some(route) = &message.route {
            node.knows_caller(route.from, route.process).await?;
        }
        node.may_vote()?;
        let request = wire::to_vote_request(&message, node.vote())?;
        if request.leadership_transfer_from.is_none() && node.hears_leader_again() {
            return Err(Status::unavailable("this node still hears the leader"));
        }
        let answer = match pre {
            true => node.raft.pre_vote(request).await.map_err(stopped)?,
            false => {
                node.has_data.store(true, Ordering::Release);
                node.raft.vote(request).await.map_err(stopped)?
            }
        };
        if answer.vote_granted && !pre {
            promised(self.settings.node_id, &answer.vote);
        }
        Ok(Response::new(proto::VoteResponse {
            vote: Some(wire::vote(&answer.vote)),
            granted: answer.vote_granted,
            last_log_id: wire::log_id(answer.last_log_id.as_ref()),
        }))
    }

    /// Returns the answers to a stream of appends, in the order of the requests.
    async fn take_appends(
        &self,
        certs: Certificates,
        mut messages: Streaming<proto::AppendRequest>,
    ) -> Result<BoxStream<'static, Result<proto::AppendResponse, Status>>, Status> {
        let Some(first) = messages.message().await? else {
            return Ok(stream::empty().boxed());
        };
        let node = self.check_peer(&certs, first.route.as_ref()).await?;
        let messages = stream::once(future::ready(Ok(first))).chain(messages);
        let (server, refusal) = (self.clone(), Arc::new(Mutex::new(None)));
        let refused = refusal.clone();
        // The first invalid message ends the stream, since none may be skipped.
        let requests = messages.scan((), move |(), message| {
            if message.is_err()
                && let Ok(node) = server.node()
            {
                node.condition.leader_loss.note_broken_stream();
            }
            let read = message.and_then(|message| {
                server.check(&certs, message.route.as_ref())?;
                if let Some(route) = &message.route {
                    server.node()?.takes_from(route)?;
                }
                Ok(append_request(message)?)
            });
            future::ready(match read {
                Ok(request) => Some(request),
                Err(status) => {
                    *refused.lock() = Some(status);
                    None
                }
            })
        });
        let answers = seeded(async { node.raft.stream_append(requests) }).await;
        let answers = answers.map(|answer| answer.map(append_answer).map_err(stopped));
        let open = node.condition.leader_loss.watch_stream();
        let why = stream::once(async move {
            open.end();
            refusal.lock().take()
        });
        let why = why.filter_map(|status| future::ready(status.map(Err)));
        Ok(answers.chain(why).boxed())
    }
}

#[tonic::async_trait]
impl RaftPeer for Server {
    type AppendStream = BoxStream<'static, Result<proto::AppendResponse, Status>>;
    type ForwardStream = BoxStream<'static, Result<proto::ProposeResponse, Status>>;
    type FetchStream = BoxStream<'static, Result<proto::SnapshotPart, Status>>;

    async fn append(
        &self,
        request: Request<Streaming<proto::AppendRequest>>,
    ) -> Result<Response<Self::AppendStream>, Status> {
        let (certs, messages) = (request.peer_certs(), request.into_inner());
        let server = self.clone();
        // Answers at once. A leader aborts a call without an answer within a heartbeat, and the
        // first message may be large.
        let answers = async move { server.take_appends(certs, messages).await };
        Ok(Response::new(stream::once(answers).try_flatten().boxed()))
    }

    async fn vote(
        &self,
        request: Request<proto::VoteRequest>,
    ) -> Result<Response<proto::VoteResponse>, Status> {
        self.vote_on(request, false).await
    }

    async fn pre_vote(
        &self,
        request: Request<proto::VoteRequest>,
    ) -> Result<Response<proto::VoteResponse>, Status> {
        self.vote_on(request, true).await
    }

    async fn snapshot(
        &self,
        request: Request<Streaming<proto::SnapshotPart>>,
    ) -> Result<Response<proto::SnapshotResponse>, Status> {
        use proto::snapshot_part::Part;
        let certs = request.peer_certs();
        let mut parts = request.into_inner();
        let Some(proto::SnapshotPart { part: Some(Part::Begin(begin)) }) = parts.message().await?
        else {
            return Err(MalformedMessage("a snapshot begins with its manifest").into());
        };
        let node = self.check_peer(&certs, begin.route.as_ref()).await?;
        let vote = wire::to_vote(begin.vote.as_ref())?;
        let manifest = begin.manifest.ok_or(MalformedMessage("no manifest"))?;
        // openraft panics on a snapshot with a later term than that of the leader that sends it.
        if !within_leadership(&vote, wire::to_log_id(manifest.last_log_id.as_ref()).as_ref()) {
            return Err(MalformedMessage("the snapshot is newer than its sender's term").into());
        }
        if let Some(route) = &begin.route {
            node.takes_from(route)?;
        }
        let own = node.vote();
        if own > vote {
            return Ok(Response::new(proto::SnapshotResponse { vote: Some(wire::vote(&own)) }));
        }
        let Ok(_alone) = node.receiving.try_lock() else {
            return Err(Status::resource_exhausted("another snapshot is being received"));
        };
        let received = transfer::receive(&node.shelf, manifest, parts).await;
        let (meta, snapshot) = received.inspect_err(|status| {
            tracing::warn!(from = vote.leader_id().node_id, %status, "a snapshot is refused");
        })?;
        let snapshot = SnapshotOf::<TypeConfig, _> { meta, snapshot };
        let installed = node.raft.install_full_snapshot(vote, snapshot).await;
        let vote = installed.map_err(stopped)?.vote;
        Ok(Response::new(proto::SnapshotResponse { vote: Some(wire::vote(&vote)) }))
    }

    async fn transfer_leader(
        &self,
        request: Request<proto::TransferRequest>,
    ) -> Result<Response<proto::TransferResponse>, Status> {
        use proto::transfer_response::Result as WireResult;
        let certs = request.peer_certs();
        let message = request.into_inner();
        let node = self.check_peer(&certs, message.route.as_ref()).await?;
        let request = TransferLeaderRequest::<TypeConfig>::new(
            wire::to_vote(message.from_leader.as_ref())?,
            message.to,
            wire::to_log_id(message.last_log_id.as_ref()),
        );
        let result = match node.raft.handle_transfer_leader(request).await.map_err(stopped)? {
            Ok(()) => WireResult::Accepted(true),
            Err(TransferLeaderError::VoteChanged { expected, actual }) => {
                WireResult::VoteChanged(proto::VoteChanged {
                    expected: Some(wire::vote(&expected)),
                    actual: Some(wire::vote(&actual)),
                })
            }
            Err(TransferLeaderError::LogNotFlushed { expected, actual }) => {
                WireResult::LogNotFlushed(proto::LogNotFlushed {
                    expected: wire::log_id(expected.as_ref()),
                    actual: wire::log_id(actual.as_ref()),
                })
            }
        };
        Ok(Response::new(proto::TransferResponse { result: Some(result) }))
    }

    async fn propose(
        &self,
        request: Request<proto::ProposeRequest>,
    ) -> Result<Response<proto::ProposeResponse>, Status> {
        let certs = request.peer_certs();
        self.take_proposals(&certs, request.into_inner()).await.map(Response::new)
    }

    async fn forward(
        &self,
        request: Request<Streaming<proto::ProposeRequest>>,
    ) -> Result<Response<Self::ForwardStream>, Status> {
        self.take_stream_of_proposals(request.peer_certs(), request.into_inner()).map(Response::new)
    }

    async fn read_index(
        &self,
        request: Request<proto::ReadIndexRequest>,
    ) -> Result<Response<proto::ReadIndexResponse>, Status> {
        use proto::read_index_response::Result as WireResult;
        let certs = request.peer_certs();
        self.check_member(&certs, request.get_ref().route.as_ref()).await?;
        let result = match self.node()?.read_index_here().await {
            Ok(index) => WireResult::Index(index),
            Err(refusal) => WireResult::Refused(refusal),
        };
        Ok(Response::new(proto::ReadIndexResponse { result: Some(result) }))
    }

    async fn tell(
        &self,
        request: Request<proto::TellRequest>,
    ) -> Result<Response<proto::TellResponse>, Status> {
        let certs = request.peer_certs();
        let message = request.into_inner();
        self.check_member(&certs, message.route.as_ref()).await?;
        self.node()?.hear(message.datagram);
        Ok(Response::new(proto::TellResponse {}))
    }

    async fn ask(
        &self,
        request: Request<proto::AskRequest>,
    ) -> Result<Response<proto::AskResponse>, Status> {
        let certs = request.peer_certs();
        let message = request.into_inner();
        self.check_member(&certs, message.route.as_ref()).await?;
        let answer = self.node()?.answer(message.question.into()).await;
        let answer = answer.ok_or_else(|| Status::unavailable("nobody answers questions here"))?;
        Ok(Response::new(proto::AskResponse { answer: answer.into() }))
    }

    async fn hello(
        &self,
        request: Request<proto::HelloRequest>,
    ) -> Result<Response<proto::HelloResponse>, Status> {
        let certs = request.peer_certs();
        let message = request.into_inner();
        let route = message.route.as_ref().ok_or(MalformedMessage("no route"))?;
        // Accepts any incarnation of the city, since the caller asks for the identity of this node.
        if !self.folder.is_slug(&route.city_id) || route.to != self.settings.node_id {
            self.check(&certs, Some(route))?;
        }
        self.check_certificate(&certs, route)?;
        let node = self.node()?;
        if !message.founders.is_empty() {
            node.hears_of_founding(&message.founders).await;
        }
        Ok(Response::new(node.hello()))
    }

    async fn compare(
        &self,
        request: Request<proto::CompareRequest>,
    ) -> Result<Response<proto::CompareResponse>, Status> {
        let certs = request.peer_certs();
        self.check_member(&certs, request.get_ref().route.as_ref()).await?;
        let checksum = self.node()?.tell_checksum(request.get_ref());
        Ok(Response::new(proto::CompareResponse { checksum }))
    }

    async fn fetch(
        &self,
        request: Request<proto::FetchRequest>,
    ) -> Result<Response<Self::FetchStream>, Status> {
        let certs = request.peer_certs();
        let proto::FetchRequest { route, at_least } = request.into_inner();
        // The caller does not listen yet, so it cannot be found at its address.
        let (node, _) = self.check_listed(&certs, route.as_ref())?;
        Ok(Response::new(node.send_state(at_least).await?))
    }

    async fn operate(
        &self,
        request: Request<proto::OperateRequest>,
    ) -> Result<Response<proto::OperateResponse>, Status> {
        let certs = request.peer_certs();
        let message = request.into_inner();
        self.check_member(&certs, message.route.as_ref()).await?;
        let action = read_action(message).ok_or(MalformedMessage("an unknown action"))?;
        let node = self.node()?;
        let done = world::spawn(async move { node.operate_here(action).await });
        Ok(Response::new(write_done(done.await.map_err(stopped)?)))
    }
}

fn append_request(
    message: proto::AppendRequest,
) -> Result<AppendEntriesRequest<TypeConfig>, MalformedMessage> {
    let entries = message.entries.into_iter().map(wire::to_entry);
    let entries = entries.collect::<Result<Vec<_>, _>>()?;
    let prev_log_id = wire::to_log_id(message.prev_log_id.as_ref());
    // Checks that the entries have no gap. openraft checks this only in debug builds. A skipped
    // entry is an acknowledged order that this replica would lack.
    let first = prev_log_id.map_or(0, |id| id.index() + 1);
    if (first..).zip(&entries).any(|(index, entry)| entry.index() != index) {
        return Err(MalformedMessage("an append with a hole"));
    }
    Ok(AppendEntriesRequest {
        vote: wire::to_vote(message.vote.as_ref())?,
        prev_log_id,
        entries,
        leader_commit: wire::to_log_id(message.leader_commit.as_ref()),
    })
}

fn append_answer(answer: AppendResult<TypeConfig>) -> proto::AppendResponse {
    use proto::append_response::Result::{Conflict, HigherVote, Matched, MatchedNone};
    let result = match answer {
        Ok(Some(id)) => Matched(wire::id(&id)),
        Ok(None) => MatchedNone(true),
        Err(AppendError::Conflict { log_id, .. }) => Conflict(wire::id(&log_id)),
        Err(AppendError::HigherVote(vote)) => HigherVote(wire::vote(&vote)),
    };
    proto::AppendResponse { result: Some(result) }
}

/// Whether a snapshot can belong to this leader: its last entry must not be from a later term.
fn within_leadership(vote: &Vote, last: Option<&LogId>) -> bool {
    let leader = vote.leader_id();
    let own = (leader.term, leader.node_id);
    vote.is_committed()
        && last.is_none_or(|id| {
            let of = id.committed_leader_id();
            (of.term, of.node_id) <= own
        })
}

fn stopped(error: impl Display) -> Status {
    Status::aborted(format!("this node has stopped: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use openraft::alias::{EntryOf, LogIdOf};
    use openraft::impls::leader_id_adv::LeaderId;

    fn message(prev: Option<u64>, indexes: &[u64]) -> proto::AppendRequest {
        let id = |index| LogIdOf::<TypeConfig>::new(LeaderId { term: 1, node_id: 1 }, index);
        let entry = |index: &u64| wire::entry(&EntryOf::<TypeConfig>::new_blank(id(*index)));
        proto::AppendRequest {
            route: None,
            vote: Some(wire::vote(&Vote::new(1, 1))),
            prev_log_id: wire::log_id(prev.map(id).as_ref()),
            entries: indexes.iter().map(entry).collect(),
            leader_commit: None,
        }
    }

    #[test]
    fn append_request_with_a_gap_in_its_log_indexes_is_rejected() {
        for (prev, sound) in [(None, &[0, 1][..]), (Some(4), &[5, 6, 7]), (Some(4), &[])] {
            assert!(append_request(message(prev, sound)).is_ok(), "{prev:?} {sound:?}");
        }
        for (prev, torn) in [(None, &[1][..]), (Some(4), &[9, 10]), (Some(4), &[5, 7])] {
            assert!(append_request(message(prev, torn)).is_err(), "{prev:?} {torn:?}");
        }
    }
}
