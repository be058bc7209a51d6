//! Limits the number of proposals that run on this node at once.

use crate::error::Refusal;
use crate::settings::Limits;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::Instant;

/// Counts running proposals. Rejects those above the limit, and all after it is closed.
#[derive(Debug)]
pub(crate) struct Gate {
    most_proposals: usize,
    most_bytes: usize,
    inside: Mutex<GateState>,
    /// Signals that the last running proposal has ended.
    emptied: Notify,
}

#[derive(Debug, Default)]
struct GateState {
    proposals: usize,
    bytes: usize,
    closed: bool,
    disk_full: bool,
    refuses_orders_until: Option<Instant>,
}

/// Permission for one proposal, returned when it is dropped.
#[derive(Debug)]
pub(crate) struct GatePermit {
    gate: Arc<Gate>,
    proposals: usize,
    bytes: usize,
}

impl Gate {
    pub(crate) fn new(limits: &Limits) -> Self {
        Self {
            most_proposals: limits.proposals_in_flight,
            most_bytes: limits.bytes_in_flight,
            inside: Mutex::default(),
            emptied: Notify::new(),
        }
    }

    pub(crate) fn enter(
        self: &Arc<Self>,
        proposals: usize,
        bytes: usize,
    ) -> Result<GatePermit, Refusal> {
        let mut inside = self.inside.lock();
        if inside.closed {
            return Err(Refusal::Stopped);
        }
        if inside.disk_full {
            return Err(Refusal::DiskFull);
        }
        let full = inside.proposals + proposals > self.most_proposals
            || inside.bytes + bytes > self.most_bytes;
        if full {
            return Err(Refusal::Overloaded);
        }
        inside.proposals += proposals;
        inside.bytes += bytes;
        Ok(GatePermit { gate: self.clone(), proposals, bytes })
    }

    pub(crate) fn close(&self) {
        self.inside.lock().closed = true;
    }

    /// Rejects new proposals until the disk has space again. Running ones continue.
    pub(crate) fn set_disk_full(&self, full: bool) {
        self.inside.lock().disk_full = full;
    }

    pub(crate) fn refuse_orders_for(&self, time: Duration) {
        self.inside.lock().refuses_orders_until = Some(Instant::now() + time);
    }

    pub(crate) fn refuses_orders(&self) -> bool {
        self.inside.lock().refuses_orders_until.is_some_and(|until| Instant::now() < until)
    }

    pub(crate) fn count(&self) -> usize {
        self.inside.lock().proposals
    }

    /// Returns when no proposal is running.
    pub(crate) async fn empty(&self) {
        loop {
            let emptied = self.emptied.notified(); // created first, to miss no signal
            if self.count() == 0 {
                return;
            }
            emptied.await;
        }
    }
}

impl Drop for GatePermit {
    fn drop(&mut self) {
        let mut inside = self.gate.inside.lock();
        inside.proposals -= self.proposals;
        inside.bytes -= self.bytes;
        if inside.proposals == 0 {
            self.gate.emptied.notify_waiters();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn proposals_above_the_limit_are_rejected_until_others_finish() {
        let limits = Limits { proposals_in_flight: 2, bytes_in_flight: 100, ..Limits::default() };
        let gate = Arc::new(Gate::new(&limits));
        let first = gate.enter(1, 60).unwrap();
        assert_eq!(gate.enter(1, 60).unwrap_err(), Refusal::Overloaded, "bytes");
        let second = gate.enter(1, 10).unwrap();
        assert_eq!(gate.enter(1, 10).unwrap_err(), Refusal::Overloaded, "proposals");
        drop(first);
        let third = gate.enter(1, 60).unwrap();
        assert_eq!(gate.count(), 2);
        drop(third);
        gate.set_disk_full(true);
        assert_eq!(gate.enter(1, 1).unwrap_err(), Refusal::DiskFull);
        gate.set_disk_full(false);
        let third = gate.enter(1, 1).unwrap();
        gate.close();
        drop(second);
        assert_eq!(gate.enter(1, 1).unwrap_err(), Refusal::Stopped);
        drop(third);
        gate.empty().await;
    }
}
