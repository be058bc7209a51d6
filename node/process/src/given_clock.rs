//! The clock that a test gives to a node. All threads of that node follow it, so that handlers,
//! tasks and the log see the same time.

use parking_lot::Mutex;
use raft::WallClock;
use std::cell::RefCell;
use std::sync::Arc;
use tokio::sync::{mpsc, oneshot};

/// Request for one more round of a task. The task drops it when that round has ended.
pub(crate) type RoundRequest = oneshot::Sender<()>;

/// Pacers of periodic tasks, the oldest first.
#[derive(Debug, Default)]
pub(crate) struct Pacers(pub(crate) Mutex<Vec<mpsc::Sender<RoundRequest>>>);

impl Pacers {
    pub(crate) fn add(&self, requests: mpsc::Sender<RoundRequest>) {
        let mut pacers = self.0.lock();
        pacers.retain(|pacer| !pacer.is_closed());
        pacers.push(requests);
    }

    pub(crate) async fn run_rounds(&self) {
        let pacers = self.0.lock().clone();
        for pacer in pacers {
            let (request, ended) = oneshot::channel();
            if pacer.send(request).await.is_ok() {
                let _ = ended.await;
            }
        }
    }
}

thread_local! {
    /// Clock that this thread follows. `None` for the machine's.
    static GIVEN: RefCell<Option<GivenClock>> = const { RefCell::new(None) };
}

/// Clock that a test gives to a node, with the periodic tasks that pause on it.
#[derive(Clone, Debug)]
pub struct GivenClock {
    time: WallClock,
    pub(crate) pacers: Arc<Pacers>,
}

impl GivenClock {
    /// Creates a clock that shows this time.
    pub fn of(time: WallClock) -> Self {
        Self { time, pacers: Arc::default() }
    }

    /// The clock that the calling thread follows. `None` for the machine's.
    pub fn current() -> Option<Self> {
        GIVEN.with_borrow(Clone::clone)
    }

    /// Makes [`now`](crate::clock::now) read this clock on the calling thread, and in the
    /// [groups of threads](crate::threads) that it creates from now on.
    pub fn follow(&self) {
        GIVEN.set(Some(self.clone()));
    }

    /// Lets each periodic task run one round, one after the other.
    pub async fn run_rounds(&self) {
        self.pacers.run_rounds().await;
    }

    /// Time of the clock that the calling thread follows. `None` for the machine's.
    pub(crate) fn now_ms() -> Option<i64> {
        // Taken out meanwhile, so that a given clock can itself be built on the machine's.
        let given = GIVEN.take();
        let now_ms = given.as_ref().map(|it| it.time.now_ms());
        GIVEN.set(given);
        now_ms
    }
}
