//! Pauses of periodic tasks. A test that skips time ends them early, and so plays an hour in
//! seconds.

use crate::given_clock::{GivenClock, RoundRequest};
use std::time::Duration;
use tokio::sync::mpsc;

/// Timer for the pauses between the rounds of one task.
#[derive(Debug)]
pub struct Pacer {
    requests: mpsc::Receiver<RoundRequest>,
    /// Keeps `requests` open if no test can send any.
    _sender: mpsc::Sender<RoundRequest>,
    running: Option<RoundRequest>,
}

impl Default for Pacer {
    fn default() -> Self {
        let (sender, requests) = mpsc::channel(1);
        if let Some(clock) = GivenClock::current() {
            clock.add_pacer(sender.clone());
        }
        Self { requests, _sender: sender, running: None }
    }
}

impl Pacer {
    /// Waits for this time, or until [`GivenClock::run_rounds`] is called.
    pub async fn pause(&mut self, time: Duration) {
        self.running = None;
        self.running = tokio::time::timeout(time, self.requests.recv()).await.ok().flatten();
    }
}
