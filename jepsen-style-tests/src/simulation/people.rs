//! A simulated client that records its requests and answers. After an unknown result, a new process
//! repeats the request with the same key at another node, since the first request may still take
//! effect.

use super::records::{Record, RecordKey};
use super::rpc::{self, NodeRequest, NodeResponse};
use super::stage::{Op, Phase, Stage, now, proposal};
use crate::random::Random;
use domain::Verdict;
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Timeout for an answer.
const PATIENCE: Duration = Duration::from_secs(3);
/// Maximum number of attempts while the result is unknown.
const REPEATS: usize = 3;

/// A client with one request at a time.
#[derive(Debug)]
pub(super) struct SimulatedClient {
    pub(super) stage: Arc<Stage>,
    pub(super) random: Random,
    /// Next free number, shared by all clients.
    numbers: Arc<AtomicU64>,
    process: u64,
}

/// Description of a request in the history.
#[derive(Clone, Debug)]
pub(super) struct Title {
    pub(super) f: &'static str,
    pub(super) key: String,
    pub(super) value: Value,
}

impl Title {
    pub(super) fn new(f: &'static str, key: impl Into<String>, value: Value) -> Self {
        Self { f, key: key.into(), value }
    }
}

impl SimulatedClient {
    pub(super) fn new(stage: Arc<Stage>, random: Random, numbers: Arc<AtomicU64>) -> Self {
        let process = numbers.fetch_add(1, Ordering::Relaxed);
        Self { stage, random, numbers, process }
    }

    /// A number that is unique in the run.
    pub(super) fn number(&self) -> u64 {
        self.numbers.fetch_add(1, Ordering::Relaxed)
    }

    pub(super) fn one_of<'a, T: ?Sized>(&mut self, things: &[&'a T]) -> &'a T {
        things[self.random.below(things.len())]
    }

    pub(super) fn chance(&mut self, one_in: usize) -> bool {
        self.random.below(one_in) == 0
    }

    /// Waits for a random time. Returns false when the client should stop.
    pub(super) async fn goes_on(&mut self) -> bool {
        let longest = usize::try_from(self.stage.plan.pause.as_millis()).unwrap_or(1);
        let pause = Duration::from_millis(self.random.below(longest) as u64 + 1);
        let mut phase = self.stage.phase.subscribe();
        tokio::select! {
            biased;
            _ = phase.wait_for(|phase| *phase > Phase::Faulty) => false,
            () = tokio::time::sleep(pause) => true,
        }
    }

    /// One of the first three nodes at random.
    pub(super) fn some_node(&mut self) -> u64 {
        1 + self.random.below(3) as u64
    }

    /// Sends a command, written as a line of the test script language, once to a random node.
    pub(super) async fn say_once(&mut self, title: &Title, line: &str) -> NodeResponse {
        let node = self.some_node();
        let name = format!("w{}", self.number());
        let wish = proposal(self.stage.wish(line), &name);
        self.ask(node, title, Some(name), NodeRequest::Propose(Box::new(wish))).await
    }

    /// Sends a command, written as a line of the test script language, and repeats it at other
    /// nodes while the result is unknown.
    pub(super) async fn say(&mut self, title: &Title, line: &str) -> NodeResponse {
        let wish = self.stage.wish(line);
        self.insist(title, wish).await
    }

    /// Sends a command, and repeats it at other nodes while the result is unknown.
    pub(super) async fn insist(
        &mut self,
        title: &Title,
        wish: (domain::Actor, domain::Command),
    ) -> NodeResponse {
        let name = format!("w{}", self.number());
        let question = NodeRequest::Propose(Box::new(proposal(wish, &name)));
        let mut node = self.some_node();
        for _ in 0..REPEATS {
            let answer = self.ask(node, title, Some(name.clone()), question.clone()).await;
            if !matches!(answer, NodeResponse::Unknown(_)) {
                return answer;
            }
            node = node % 3 + 1;
        }
        NodeResponse::Unknown("given up".to_owned())
    }

    /// Linearizable read of some records at one log index.
    pub(super) async fn read(&mut self, title: &Title, which: &[RecordKey]) -> Option<Vec<Record>> {
        let node = self.some_node();
        match self.ask(node, title, None, NodeRequest::Read(which.to_vec())).await {
            NodeResponse::Records(_, records) => Some(records),
            NodeResponse::Applied(..)
            | NodeResponse::Feed(..)
            | NodeResponse::Resync(_)
            | NodeResponse::NotDone(_)
            | NodeResponse::Unknown(_) => None,
        }
    }

    /// Sends one request to one node and records it with its answer.
    pub(super) async fn ask(
        &mut self,
        node: u64,
        title: &Title,
        idem: Option<String>,
        question: NodeRequest,
    ) -> NodeResponse {
        let Title { f, key, value } = title.clone();
        let (process, asked) = (self.process, now());
        let op = Op { process, node, f, key, value, idem, asked, question, heard: None };
        tracing::debug!(process, node, f, key = op.key, idem = op.idem, "asks");
        let place = {
            let mut ops = self.stage.ops();
            ops.push(op);
            ops.len() - 1
        };
        let question = self.stage.ops()[place].question.clone();
        let answer = rpc::ask(node, &question, PATIENCE).await;
        tracing::debug!(process, ?answer, "hears");
        self.stage.ops()[place].heard = Some((now(), answer.clone()));
        if matches!(answer, NodeResponse::Unknown(_)) {
            self.process = self.number();
        }
        answer
    }
}

/// Whether the request was accepted.
pub(super) fn is_yes(answer: &NodeResponse) -> bool {
    matches!(answer, NodeResponse::Applied(_, Verdict::Yes { .. }))
}

/// Returns JSON `null`, which the history records for requests without content.
pub(super) fn nothing() -> Value {
    json!(null)
}

/// Decodes a record. `None` if it does not exist or cannot be decoded.
pub(super) fn decoded<T: serde::de::DeserializeOwned>(record: Option<&Record>) -> Option<T> {
    storage::codec::decode(record?.as_ref()?).ok()
}
