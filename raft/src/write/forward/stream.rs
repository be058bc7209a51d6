//! Stream on which a follower sends its proposals to the leader.
//!
//! A single call costs headers and three writes to the socket. A message on an open stream
//! costs one write. While the stream is not open, each message is a call. So a leader without this
//! stream, such as release 0.1, still gets them, and a failed connection still means "not sent".

use crate::peers::transport::Client;
use crate::settings::FORWARDS_IN_FLIGHT;
use crate::wire::proto::{ProposeRequest, ProposeResponse};
use crate::world;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use prost::Message;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;

/// Shortest time between two attempts to open a stream to the same leader.
const REOPEN_AFTER: Duration = Duration::from_secs(1);
/// Size in bytes of the largest message on the stream. Later messages would wait behind a larger
/// one, such as a whole menu.
const LARGEST_BYTES: usize = 64 << 10;

/// The leader's answer to one message.
pub(super) type Call = BoxFuture<'static, Result<ProposeResponse, Status>>;

/// Sender of proposals to one leader. After it is dropped, sent messages still get their answers.
#[derive(Debug)]
pub(super) struct LeaderStream {
    client: Client,
    requests: mpsc::Sender<ProposeRequest>,
    state: Arc<Mutex<State>>,
    /// Number of the last message on the stream.
    number: u64,
    began: Instant,
}

#[derive(Debug)]
enum State {
    Opening,
    /// Contains the callers that wait for an answer, by the number of their message.
    Open(BTreeMap<u64, oneshot::Sender<ProposeResponse>>),
    Ended,
}

impl LeaderStream {
    /// Begins to open a stream. Messages can be sent at once.
    pub(super) fn open(client: Client) -> Self {
        let (requests, outgoing) = mpsc::channel(FORWARDS_IN_FLIGHT);
        let state = Arc::new(Mutex::new(State::Opening));
        let (streaming, shared) = (client.clone(), state.clone());
        world::spawn(async move {
            if let Err(status) = read_answers(streaming, outgoing, &shared).await {
                tracing::debug!(%status, "the stream of proposals to the leader has ended");
            }
            *shared.lock() = State::Ended;
        });
        Self { client, requests, state, number: 0, began: Instant::now() }
    }

    /// Returns true if the stream has ended, and it is time to try a new one.
    pub(super) fn may_reopen(&self) -> bool {
        matches!(*self.state.lock(), State::Ended) && self.began.elapsed() >= REOPEN_AFTER
    }

    /// Sends a message on the stream. The returned future makes a single call instead if the
    /// message is large, or if the stream is full or not open.
    pub(super) fn send(&mut self, request: ProposeRequest) -> Call {
        if let State::Open(waiting) = &mut *self.state.lock()
            && request.encoded_len() <= LARGEST_BYTES
            && let Ok(place) = self.requests.try_reserve()
        {
            let (reply, answer) = oneshot::channel();
            self.number += 1;
            waiting.retain(|_, reply| !reply.is_closed());
            waiting.insert(self.number, reply);
            place.send(ProposeRequest { number: self.number, ..request });
            let lost = |_| Status::aborted("the stream has ended without an answer");
            return answer.map(move |answer| answer.map_err(lost)).boxed();
        }
        let mut client = self.client.clone();
        async move { Ok(client.propose(request).await?.into_inner()) }.boxed()
    }
}

/// Opens the stream, and passes each answer to its caller until the stream ends.
async fn read_answers(
    mut client: Client,
    requests: mpsc::Receiver<ProposeRequest>,
    state: &Mutex<State>,
) -> Result<(), Status> {
    let mut answers = client.forward(ReceiverStream::new(requests)).await?.into_inner();
    *state.lock() = State::Open(BTreeMap::new());
    while let Some(answer) = answers.message().await? {
        if let State::Open(waiting) = &mut *state.lock()
            && let Some(reply) = waiting.remove(&answer.number)
        {
            let _ = reply.send(answer); // the caller may have given up
        }
    }
    Ok(())
}

#[cfg(test)]
#[cfg(not(feature = "simulation"))]
mod tests;
