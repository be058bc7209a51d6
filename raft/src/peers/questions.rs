//! Questions between members that do not go through the log.
//!
//! For data that must not be in the log, but must be on several nodes before a request is
//! confirmed. The application defines the content of questions and answers.

use crate::city::{CityHandle, Node};
use crate::wire::proto;
use bytes::Bytes;
use parking_lot::Mutex;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// The largest question or answer, in bytes.
pub const QUESTION_BYTES: usize = 1 << 20;
/// Maximum number of requests from other nodes that wait for the application's answer. Further ones
/// are dropped.
const WAITING: usize = 256;

/// Request from another node that the application answers directly, without the log.
#[derive(Debug)]
pub struct PeerQuestion {
    /// Content of the question, in the application's encoding.
    pub body: Bytes,
    /// Channel for the answer. If it is dropped, the question stays unanswered.
    pub reply: oneshot::Sender<Bytes>,
}

/// Queue of questions from other members.
#[derive(Debug)]
pub(crate) struct QuestionQueue {
    sender: mpsc::Sender<PeerQuestion>,
    /// `None` after [`CityHandle::questions`] has returned the receiver.
    receiver: Mutex<Option<mpsc::Receiver<PeerQuestion>>>,
}

impl Default for QuestionQueue {
    fn default() -> Self {
        let (sender, receiver) = mpsc::channel(WAITING);
        Self { sender, receiver: Mutex::new(Some(receiver)) }
    }
}

impl CityHandle {
    /// Asks another member. `None` if the question is larger than [`QUESTION_BYTES`], if `id` is no
    /// member, or if no answer arrives within `deadline`. The member may have received the question
    /// nevertheless.
    pub async fn ask(&self, id: u64, question: Bytes, deadline: Duration) -> Option<Bytes> {
        if question.len() > QUESTION_BYTES {
            tracing::warn!(bytes = question.len(), "a question is too large");
            return None;
        }
        let node = &self.node;
        let stored = node.membership();
        let member = stored.membership().get_node(&id)?;
        let mut client = node.peers.links(id, &member.raft_addr)?.soft;
        let message =
            proto::AskRequest { route: Some(node.peers.route(id)), question: question.into() };
        match tokio::time::timeout(deadline, client.ask(message)).await {
            Ok(Ok(response)) => Some(response.into_inner().answer.into()),
            Ok(Err(error)) => {
                tracing::debug!(id, %error, "another node did not answer");
                None
            }
            Err(_) => None,
        }
    }

    /// Returns the questions of other members. Only the first call returns a receiver.
    pub fn questions(&self) -> Option<mpsc::Receiver<PeerQuestion>> {
        self.node.asked.receiver.lock().take()
    }
}

impl Node {
    /// Passes a question to the receiver of [`CityHandle::questions`] and waits for the answer.
    pub(crate) async fn answer(&self, body: Bytes) -> Option<Bytes> {
        let (reply, answer) = oneshot::channel();
        // If the queue is full, the question is dropped. The caller can ask again later.
        self.asked.sender.try_send(PeerQuestion { body, reply }).ok()?;
        answer.await.ok()
    }
}
