//! Pauses of periodic tasks. A test that skips time ends them early, and so plays an hour in
//! seconds.

use crate::given_clock::{GivenClock, Pacers, RoundRequest};
use parking_lot::Mutex;
use std::time::Duration;
use tokio::sync::mpsc;

/// Pacers of the whole process.
static ALL: Pacers = Pacers(Mutex::new(Vec::new()));

/// Timer for the pauses between the rounds of one task.
#[derive(Debug)]
pub struct Pacer {
    requests: mpsc::Receiver<RoundRequest>,
    running: Option<RoundRequest>,
}

impl Default for Pacer {
    fn default() -> Self {
        let (sender, requests) = mpsc::channel(1);
        if let Some(clock) = GivenClock::current() {
            clock.pacers.add(sender.clone());
        }
        ALL.add(sender);
        Self { requests, running: None }
    }
}

impl Pacer {
    /// Waits for this time, or until [`GivenClock::run_rounds`] is called.
    pub async fn pause(&mut self, time: Duration) {
        self.wait(tokio::time::sleep(time)).await;
    }

    /// Waits for a tick, or until [`GivenClock::run_rounds`] is called.
    pub async fn wait(&mut self, tick: impl Future<Output = ()>) {
        self.running = None;
        self.running = tokio::select! {
            biased;
            request = self.requests.recv() => request,
            () = tick => None,
        };
    }
}

/// Lets each periodic task of this process run one round, one after the other.
#[deprecated(note = "it wakes the nodes of other tests too: use `Node::run_rounds`")]
pub async fn run_rounds() {
    ALL.run_rounds().await;
}
