//! Limits the rate of requests from this node to a gateway, and lets waiting customers go first.

use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep_until};

/// Time by which a timer may be late without lowering the rate.
const TIMER_SLACK: Duration = Duration::from_millis(2);

tokio::task_local! {
    static URGENCY: Urgency;
}

/// Priority of a request. Lower ones come first in the order of this type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    /// Nobody waits for the answer: captures, refunds and comparisons.
    Background,
    /// A customer waits for their payment.
    Payment,
    /// A customer waits for a page.
    Page,
}

impl Urgency {
    /// Gives this urgency to all requests of `work`. Other requests run in the background.
    pub(super) fn of<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        URGENCY.scope(self, work)
    }
}

/// Rate limiter that leaves the same time between all requests.
///
/// It is a chain of fair queues. Only the first request of a queue stands in the next, more urgent
/// one. So a request waits for at most one less urgent request, and none waits for ever. A request
/// that is dropped while it waits uses no turn.
#[derive(Debug)]
pub(super) struct RateLimiter {
    /// Time between two requests.
    each: Duration,
    background: Mutex<()>,
    payments: Mutex<()>,
    /// Earliest time at which the next request may be sent.
    next: Mutex<Instant>,
}

impl RateLimiter {
    /// Creates a limiter with this maximum rate.
    pub(super) fn new(per_second: u32) -> Self {
        Self {
            each: (Duration::from_secs(1) + TIMER_SLACK) / per_second.max(1),
            background: Mutex::new(()),
            payments: Mutex::new(()),
            next: Mutex::new(Instant::now()),
        }
    }

    /// Waits until the caller may send a request, and then for `also`, such as a wider limit. The
    /// time until the next request counts from the end of both.
    pub(super) async fn turn(&self, also: impl Future<Output = ()>) {
        let urgency = URGENCY.try_with(|urgency| *urgency).unwrap_or(Urgency::Background);
        let _background =
            if urgency < Urgency::Payment { Some(self.background.lock().await) } else { None };
        let _payments =
            if urgency < Urgency::Page { Some(self.payments.lock().await) } else { None };
        let mut next = self.next.lock().await;
        sleep_until(*next).await;
        also.await;
        *next = (*next).max(Instant::now() - TIMER_SLACK) + self.each;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::future::join_all;

    #[tokio::test]
    async fn requests_stay_below_the_narrower_of_two_limits() {
        for (own, wider) in [(100, 10_000), (10_000, 100)] {
            let began = Instant::now();
            let (own, wider) = (RateLimiter::new(own), RateLimiter::new(wider));
            join_all((0..21).map(|_| own.turn(wider.turn(async {})))).await;
            assert!(began.elapsed() >= Duration::from_millis(200));
        }
    }

    #[tokio::test]
    async fn urgent_requests_overtake_all_but_one_of_the_others() {
        use Urgency::{Background, Page, Payment};
        let (pace, sent) = (RateLimiter::new(1_000), parking_lot::Mutex::new(Vec::new()));
        let (pace, list) = (&pace, &sent);
        let come = [Background, Background, Background, Payment, Payment, Page];
        let turns = come.map(|urgency| {
            urgency.of(pace.turn(async move {
                tokio::task::yield_now().await;
                list.lock().push(urgency);
            }))
        });
        join_all(turns).await;
        assert_eq!(*sent.lock(), [Background, Page, Payment, Payment, Background, Background]);
    }
}
