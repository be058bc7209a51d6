//! Tests of the stream against a real leader and against mock leaders, over real sockets.

use super::*;
use crate::peers::transport::{Links, was_not_sent};
use crate::write::propose::read_answer;
use crate::{CityHandle, Limits, Member, Settings, Snapshots, Timings, WallClock};
use domain::city::TrimFeed;
use domain::{Actor, Command, Level, Proposal};
use futures_util::StreamExt;
use futures_util::stream::BoxStream;
use std::convert::Infallible;
use std::future::{Ready, ready};
use std::net::SocketAddr;
use std::path::Path;
use std::task::{Context, Poll};
use tonic::body::Body;
use tonic::codegen::{Service, http};
use tonic::server::{Grpc, NamedService, StreamingService, UnaryService};
use tonic::transport::Server;
use tonic::transport::server::TcpIncoming;
use tonic::{Request, Response, Streaming};
use tonic_prost::ProstCodec;

/// Number in the answer to a single call. No message on a stream has it.
const OF_A_CALL: u64 = u64::MAX;

/// Server that answers single calls at once.
#[derive(Clone, Copy)]
enum Leader {
    /// Does not know the stream.
    FirstRelease,
    /// Takes two messages from the stream, and answers the second one first.
    Reversing,
    /// Ends the stream after its first message, without an answer.
    Failing,
}

impl UnaryService<ProposeRequest> for Leader {
    type Response = ProposeResponse;
    type Future = Ready<Result<Response<ProposeResponse>, Status>>;

    fn call(&mut self, _: Request<ProposeRequest>) -> Self::Future {
        ready(Ok(Response::new(ProposeResponse { answers: Vec::new(), number: OF_A_CALL })))
    }
}

impl StreamingService<ProposeRequest> for Leader {
    type Response = ProposeResponse;
    type ResponseStream = BoxStream<'static, Result<ProposeResponse, Status>>;
    type Future = Ready<Result<Response<Self::ResponseStream>, Status>>;

    fn call(&mut self, request: Request<Streaming<ProposeRequest>>) -> Self::Future {
        let messages = request.into_inner();
        let answer = |message: Result<ProposeRequest, Status>| {
            Ok(ProposeResponse { answers: Vec::new(), number: message?.number })
        };
        let reversed = |pair: Vec<_>| tokio_stream::iter(pair.into_iter().rev());
        let answers = match self {
            Self::FirstRelease => return ready(Err(Status::unimplemented("Forward"))),
            Self::Reversing => messages.chunks(2).flat_map(reversed).map(answer).boxed(),
            Self::Failing => messages.map(|_| Err(Status::aborted("stopped"))).boxed(),
        };
        ready(Ok(Response::new(answers)))
    }
}

impl NamedService for Leader {
    const NAME: &'static str = "fd.raft.v1.RaftPeer";
}

impl Service<http::Request<Body>> for Leader {
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let (leader, mut grpc) = (*self, Grpc::new(ProstCodec::default()));
        Box::pin(async move {
            Ok(match request.uri().path().ends_with("/Forward") {
                true => grpc.streaming(leader, request).await,
                false => grpc.unary(leader, request).await,
            })
        })
    }
}

/// Begins to open a stream to this leader. With `None`, nothing listens at the leader's address.
fn stream_to(leader: Option<Leader>) -> LeaderStream {
    let incoming = TcpIncoming::bind(([127, 0, 0, 1], 0).into()).unwrap();
    let address = incoming.local_addr().unwrap().to_string();
    if let Some(leader) = leader {
        tokio::spawn(Server::builder().serve_with_incoming(leader, incoming));
    }
    LeaderStream::open(Links::new("city", 1, &address, None).unwrap().bulk)
}

/// Waits until the stream is open, or has ended.
async fn settled(stream: LeaderStream) -> LeaderStream {
    while matches!(*stream.state.lock(), State::Opening) {
        tokio::task::yield_now().await;
    }
    stream
}

fn send(stream: &mut LeaderStream) -> Call {
    stream.send(ProposeRequest::default())
}

/// Starts a city of one node in this folder, and waits until that node leads.
async fn real_leader(dir: &Path) -> CityHandle {
    // Each test process has its own loopback address, so that the port is not in use.
    let [_, a, b, c] = std::process::id().to_be_bytes();
    let listen = SocketAddr::from(([127, 100 + a % 100, b, c], 9_000));
    let member = Member { id: 1, raft_addr: listen.to_string(), http_addr: "http:80".into() };
    let settings = Settings {
        city_id: "city".into(),
        node_id: member.id,
        listen,
        raft_addr: member.raft_addr.clone(),
        http_addr: member.http_addr.clone(),
        tls: None,
        dial: BTreeMap::new(),
        timings: Timings::default(),
        limits: Limits { free_disk_percent: 0, ..Limits::default() },
        snapshots: Snapshots::default(),
        wall_clock: WallClock::default(),
        release: "test".into(),
        level: Level::NEWEST.0,
        level_soak: Duration::ZERO,
        regions: crate::Regions::default(),
        process: 1,
        founds: false,
    };
    let (writer, _) = storage::open(dir, &storage::Settings::for_tests()).unwrap();
    let city = CityHandle::start(settings, writer).await.unwrap();
    city.bootstrap(vec![member]).await.unwrap();
    city.leadership().wait_for(|now| now.leader.is_some()).await.unwrap();
    city
}

#[tokio::test]
async fn real_leader_decides_proposals_from_the_stream() {
    let test = Box::pin(send_two_proposals_to_a_real_leader());
    tokio::time::timeout(Duration::from_secs(60), test).await.expect("the leader answers");
}

async fn send_two_proposals_to_a_real_leader() {
    let dir = tempfile::tempdir().unwrap();
    let city = real_leader(dir.path()).await;
    let links = Links::new("city", 1, &city.node.settings.raft_addr, None).unwrap();
    let mut stream = settled(LeaderStream::open(links.bulk)).await;
    let command = Command::TrimFeed(TrimFeed { upto: 0 });
    let proposal = Proposal { actor: Actor::System, request_id: "r".into(), command };
    let request = ProposeRequest {
        route: Some(city.node.peers.route(1)),
        proposals: vec![storage::codec::encode_proposal(&proposal).into()],
        timeout_ms: 60_000,
        number: 0,
    };
    let mut indexes = Vec::new();
    for number in 1..=2 {
        let mut response = stream.send(request.clone()).await.unwrap();
        assert_eq!(response.number, number, "the answer to a single call has the number 0");
        indexes.push(read_answer(response.answers.pop()).unwrap().index);
    }
    assert!(indexes[0] < indexes[1] && indexes[1] <= city.applied(), "{indexes:?}");
    city.shutdown().await;
}

#[tokio::test]
async fn answers_in_another_order_reach_their_own_callers() {
    let mut stream = settled(stream_to(Some(Leader::Reversing))).await;
    let (first, second) = (send(&mut stream), send(&mut stream));
    assert_eq!(first.await.unwrap().number, 1);
    assert_eq!(second.await.unwrap().number, 2);
}

#[tokio::test]
async fn sent_message_gets_its_answer_after_the_stream_is_dropped() {
    let mut stream = settled(stream_to(Some(Leader::Reversing))).await;
    let call = send(&mut stream);
    drop(stream);
    assert_eq!(call.await.unwrap().number, 1);
}

#[tokio::test]
async fn message_is_a_single_call_before_the_stream_is_open_and_while_it_is_full() {
    let mut stream = stream_to(Some(Leader::Reversing));
    assert_eq!(send(&mut stream).await.unwrap().number, OF_A_CALL);
    let mut stream = settled(stream).await;
    let _waiting: Vec<_> = (0..FORWARDS_IN_FLIGHT).map(|_| send(&mut stream)).collect();
    assert_eq!(send(&mut stream).await.unwrap().number, OF_A_CALL);
}

#[tokio::test]
async fn large_message_is_a_single_call() {
    let mut stream = settled(stream_to(Some(Leader::Failing))).await;
    let proposals = vec![vec![0; LARGEST_BYTES].into()];
    let call = stream.send(ProposeRequest { proposals, ..ProposeRequest::default() });
    assert_eq!(call.await.unwrap().number, OF_A_CALL);
}

#[tokio::test]
async fn leader_without_the_stream_gets_single_calls_and_is_asked_again_after_a_pause() {
    let mut stream = settled(stream_to(Some(Leader::FirstRelease))).await;
    assert_eq!(send(&mut stream).await.unwrap().number, OF_A_CALL);
    tokio::time::pause();
    stream.began = Instant::now();
    assert!(!stream.may_reopen());
    tokio::time::advance(REOPEN_AFTER).await;
    assert!(stream.may_reopen());
}

#[tokio::test]
async fn message_on_a_stream_that_ends_may_have_been_sent() {
    let mut stream = settled(stream_to(Some(Leader::Failing))).await;
    assert!(!was_not_sent(&send(&mut stream).await.unwrap_err()));
    assert_eq!(send(&mut stream).await.unwrap().number, OF_A_CALL);
}

#[tokio::test]
async fn message_to_a_closed_port_was_not_sent() {
    let mut stream = settled(stream_to(None)).await;
    assert!(was_not_sent(&send(&mut stream).await.unwrap_err()));
}
