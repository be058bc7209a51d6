//! Limits the number of open event streams. Each one uses memory, and a faulty client may open them
//! in a loop.

use domain::ids::AccountId;
use node_process::metrics::Metrics;
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// Maximum number of open streams of one account on one node. Enough for several tablets and
/// browser tabs.
pub(crate) const OF_ACCOUNT: u32 = 64;
/// Maximum number of open streams on one node.
pub(crate) const OF_NODE: u32 = 50_000;

/// Reason why another event stream is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TooManyStreams {
    #[error("this node has too many open streams: use another node")]
    OfNode,
    #[error("you have {OF_ACCOUNT} open streams at this node: close some first")]
    OfAccount,
}

#[derive(Clone, Debug)]
pub(super) struct Seats {
    taken: Arc<Mutex<SeatCounts>>,
    metrics: Metrics,
}

#[derive(Debug, Default)]
struct SeatCounts {
    all: u32,
    of: HashMap<AccountId, u32>,
}

/// Place for one open event stream. Dropping this value frees the place.
#[derive(Debug)]
pub struct Seat {
    seats: Seats,
    account: AccountId,
}

impl Seats {
    pub(super) fn new(metrics: Metrics) -> Self {
        Self { taken: Arc::default(), metrics }
    }

    pub(super) fn take(&self, account: AccountId) -> Result<Seat, TooManyStreams> {
        let mut taken = self.taken.lock();
        if taken.all >= OF_NODE {
            return Err(TooManyStreams::OfNode);
        }
        let own = taken.of.entry(account).or_default();
        if *own >= OF_ACCOUNT {
            return Err(TooManyStreams::OfAccount);
        }
        *own += 1;
        taken.all += 1;
        self.metrics.streams_open(taken.all);
        Ok(Seat { seats: self.clone(), account })
    }
}

impl Drop for Seat {
    fn drop(&mut self) {
        let mut taken = self.seats.taken.lock();
        taken.all = taken.all.saturating_sub(1);
        self.seats.metrics.streams_open(taken.all);
        let left = taken.of.get(&self.account).map_or(0, |own| own.saturating_sub(1));
        match left {
            0 => taken.of.remove(&self.account),
            left => taken.of.insert(self.account, left),
        };
    }
}
