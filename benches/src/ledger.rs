//! List of all acknowledged orders. At the end of a run each of them must exist on every node.

use std::time::{Duration, Instant};

use parking_lot::Mutex;

/// Acknowledged order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcknowledgedOrder {
    /// Id of the order.
    pub order_id: String,
    /// Number of the customer who placed it.
    pub customer: usize,
    /// Log index of the order. `None` if the answer named none.
    pub index: Option<u64>,
}

/// Acknowledged orders, and the times of their acknowledgement.
#[derive(Debug)]
pub struct Ledger {
    inner: Mutex<Inner>,
}

#[derive(Debug)]
struct Inner {
    orders: Vec<AcknowledgedOrder>,
    last: Option<Instant>,
    longest_gap: Duration,
    highest_index: u64,
}

impl Default for Ledger {
    fn default() -> Self {
        let inner =
            Inner { orders: Vec::new(), last: None, longest_gap: Duration::ZERO, highest_index: 0 };
        Self { inner: Mutex::new(inner) }
    }
}

impl Ledger {
    /// Adds an acknowledged order.
    pub fn acknowledge(&self, order: AcknowledgedOrder) {
        self.acknowledge_at(order, Instant::now());
    }

    fn acknowledge_at(&self, order: AcknowledgedOrder, now: Instant) {
        let mut inner = self.inner.lock();
        if let Some(last) = inner.last {
            inner.longest_gap = inner.longest_gap.max(now.saturating_duration_since(last));
        }
        inner.last = Some(now);
        inner.highest_index = inner.highest_index.max(order.index.unwrap_or(0));
        inner.orders.push(order);
    }

    /// Number of orders.
    pub fn len(&self) -> usize {
        self.inner.lock().orders.len()
    }

    /// Whether there is no order.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Longest time between two consecutive acknowledgements.
    pub fn longest_gap(&self) -> Duration {
        self.inner.lock().longest_gap
    }

    /// Returns the highest log index of any acknowledged order.
    pub fn highest_index(&self) -> u64 {
        self.inner.lock().highest_index
    }

    /// Copy of all orders.
    pub fn orders(&self) -> Vec<AcknowledgedOrder> {
        self.inner.lock().orders.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longest_gap_is_the_longest_time_between_consecutive_acknowledged_orders() {
        let ledger = Ledger::default();
        let start = Instant::now();
        for (at_ms, index) in [(0, Some(7)), (100, None), (1_600, Some(9)), (1_700, Some(8))] {
            let order = AcknowledgedOrder { order_id: format!("ord_{at_ms}"), customer: 0, index };
            ledger.acknowledge_at(order, start + Duration::from_millis(at_ms));
        }
        assert_eq!(ledger.longest_gap(), Duration::from_millis(1_500));
        assert_eq!((ledger.len(), ledger.highest_index()), (4, 9));
    }
}
