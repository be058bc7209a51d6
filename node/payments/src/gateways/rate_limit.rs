//! Limits the rate of all requests from this node to a gateway.

use parking_lot::Mutex;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

/// Rate limiter that leaves the same time between all requests.
#[derive(Debug)]
pub(super) struct RateLimiter {
    /// Minimum time between two requests.
    each: Duration,
    /// Earliest time at which the next request may be sent.
    next: Mutex<Instant>,
}

impl RateLimiter {
    /// Creates a limiter with this maximum rate.
    pub(super) fn new(per_second: u32) -> Self {
        Self { each: Duration::from_secs(1) / per_second, next: Mutex::new(Instant::now()) }
    }

    /// Waits until the caller may send a request.
    pub(super) async fn turn(&self) {
        sleep_until(self.book(Instant::now())).await;
    }

    fn book(&self, now: Instant) -> Instant {
        let mut next = self.next.lock();
        let turn = (*next).max(now);
        *next = turn + self.each;
        turn
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_stay_below_the_limit_in_every_second() {
        let pace = RateLimiter::new(25);
        let now = Instant::now();
        let turns: Vec<_> = (0..100).map(|_| pace.book(now)).collect();
        assert_eq!(turns[0], now, "who comes alone does not wait");
        for window in turns.windows(26) {
            assert!(window[25] - window[0] >= Duration::from_secs(1));
        }
        let later = now + Duration::from_secs(60);
        assert_eq!(pace.book(later), later, "a quiet time is not saved up, nor held against one");
        assert_eq!(pace.book(later), later + Duration::from_millis(40));
    }
}
