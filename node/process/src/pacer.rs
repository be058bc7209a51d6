//! Pauses of periodic tasks. A test that skips time ends them early, and so plays an hour in
//! seconds.

use parking_lot::Mutex;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// Request for one more round of a task. The task drops it when that round has ended.
type RoundRequest = oneshot::Sender<()>;

/// Pacers of this process, the oldest first.
static PACERS: Mutex<Vec<mpsc::Sender<RoundRequest>>> = Mutex::new(Vec::new());

/// Timer for the pauses between the rounds of one task.
#[derive(Debug)]
pub struct Pacer {
    requests: mpsc::Receiver<RoundRequest>,
    running: Option<RoundRequest>,
}

impl Default for Pacer {
    fn default() -> Self {
        let (sender, requests) = mpsc::channel(1);
        let mut pacers = PACERS.lock();
        pacers.retain(|pacer| !pacer.is_closed());
        pacers.push(sender);
        Self { requests, running: None }
    }
}

impl Pacer {
    /// Waits for this time, or until [`run_rounds`] is called.
    pub async fn pause(&mut self, time: Duration) {
        self.running = None;
        self.running = tokio::time::timeout(time, self.requests.recv()).await.ok().flatten();
    }
}

/// Lets each periodic task of this process run one round, one after the other. For tests.
pub async fn run_rounds() {
    let pacers = PACERS.lock().clone();
    for pacer in pacers {
        let (request, ended) = oneshot::channel();
        if pacer.send(request).await.is_ok() {
            let _ = ended.await;
        }
    }
}
