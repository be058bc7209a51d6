//! Causes random faults in the simulated payment gateway. The same seed causes the same faults, and
//! tests can change their rates while it runs.

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::time::{Duration, Instant};

/// Rates of simulated faults, in thousandths of all requests or webhooks. All zero means no faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Faults {
    /// The request is carried out, but the connection breaks before the answer.
    pub lost: u16,
    /// The request is rejected with status 503 and not carried out.
    pub refused: u16,
    /// The request is carried out, but the answer has status 500.
    pub failed: u16,
    /// The answer is delayed by up to `late_ms`.
    pub late: u16,
    /// A webhook is sent twice.
    pub twice: u16,
    /// A webhook is not sent.
    pub webhook_lost: u16,
    /// A webhook is delayed by up to `late_ms`, so that later ones can arrive first.
    pub webhook_late: u16,
    /// Maximum delay of late answers and webhooks, in milliseconds.
    pub late_ms: u32,
    /// Time in milliseconds, from now on, for which no request is answered.
    pub down_ms: u32,
}

/// Number of faults of each kind since the start, so that tests can check that some occurred.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct FaultCounts {
    lost: u64,
    refused: u64,
    failed: u64,
    late: u64,
    down: u64,
    twice: u64,
    webhook_lost: u64,
    webhook_late: u64,
}

/// Decision about one request: whether a fault happens to it, and which.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RequestFault {
    Good,
    Down,
    Lost,
    Refused,
    Failed,
    Late(Duration),
}

/// Decision about one webhook: how often it is sent, and after which delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WebhookFault {
    pub copies: usize,
    pub wait: Duration,
}

/// Decides at random what happens to requests and webhooks, by the present fault rates.
#[derive(Debug)]
pub(super) struct FaultInjector {
    inner: Mutex<Inner>,
}

#[derive(Debug)]
struct Inner {
    state: u64,
    faults: Faults,
    done: FaultCounts,
    down_until: Option<Instant>,
}

impl FaultInjector {
    pub(super) fn new(seed: u64, faults: Faults) -> Self {
        let (faults_yet, done) = (Faults::default(), FaultCounts::default());
        let inner = Inner { state: seed, faults: faults_yet, done, down_until: None };
        let fates = Self { inner: Mutex::new(inner) };
        fates.set(faults);
        fates
    }

    /// Sets new fault rates.
    pub(super) fn set(&self, faults: Faults) {
        let mut inner = self.inner.lock();
        let down = Duration::from_millis(u64::from(faults.down_ms));
        inner.down_until = (!down.is_zero()).then(|| Instant::now() + down);
        inner.faults = faults;
    }

    /// Number of faults of each kind since the start.
    pub(super) fn done(&self) -> FaultCounts {
        self.inner.lock().done
    }

    pub(super) fn of_request(&self) -> RequestFault {
        let mut inner = self.inner.lock();
        let fate = inner.of_request();
        let done = &mut inner.done;
        match fate {
            RequestFault::Good => {}
            RequestFault::Down => done.down += 1,
            RequestFault::Lost => done.lost += 1,
            RequestFault::Refused => done.refused += 1,
            RequestFault::Failed => done.failed += 1,
            RequestFault::Late(_) => done.late += 1,
        }
        fate
    }

    pub(super) fn of_webhook(&self) -> WebhookFault {
        let mut inner = self.inner.lock();
        let fate = inner.of_webhook();
        let done = &mut inner.done;
        done.webhook_lost += u64::from(fate.copies == 0);
        done.twice += u64::from(fate.copies > 1);
        done.webhook_late += u64::from(!fate.wait.is_zero());
        fate
    }
}

impl Inner {
    fn of_request(&mut self) -> RequestFault {
        if self.down_until.is_some_and(|until| Instant::now() < until) {
            return RequestFault::Down;
        }
        let Faults { lost, refused, failed, late, late_ms, .. } = self.faults;
        let drawn = self.below(1_000);
        let mut bound = 0;
        let mut within = |rate: u16| {
            bound += u64::from(rate);
            drawn < bound
        };
        if within(lost) {
            RequestFault::Lost
        } else if within(refused) {
            RequestFault::Refused
        } else if within(failed) {
            RequestFault::Failed
        } else if within(late) {
            RequestFault::Late(Duration::from_millis(self.below(u64::from(late_ms) + 1)))
        } else {
            RequestFault::Good
        }
    }

    fn of_webhook(&mut self) -> WebhookFault {
        let Faults { twice, webhook_lost, webhook_late, late_ms, .. } = self.faults;
        let mut hit = |rate: u16| self.below(1_000) < u64::from(rate);
        let copies = match (hit(webhook_lost), hit(twice)) {
            (true, _) => 0,
            (false, true) => 2,
            (false, false) => 1,
        };
        let late = hit(webhook_late);
        let wait = if late { self.below(u64::from(late_ms) + 1) } else { 0 };
        WebhookFault { copies, wait: Duration::from_millis(wait) }
    }

    /// Returns a random number below a limit, computed with the algorithm SplitMix64.
    fn below(&mut self, limit: u64) -> u64 {
        self.state = self.state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.state;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % limit.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn same_seed_causes_the_same_faults_and_zero_rates_cause_none() {
        let draws = |seed, faults| {
            let fates = FaultInjector::new(seed, faults);
            (0..200).map(|_| (fates.of_request(), fates.of_webhook())).collect::<Vec<_>>()
        };
        let bad = Faults { lost: 200, refused: 200, twice: 300, ..Faults::default() };
        assert_eq!(draws(7, bad), draws(7, bad));
        assert_ne!(draws(7, bad), draws(8, bad));
        assert!(draws(7, bad).iter().any(|(fate, _)| *fate == RequestFault::Lost));
        let good = WebhookFault { copies: 1, wait: Duration::ZERO };
        let quiet = draws(7, Faults::default());
        assert!(quiet.iter().all(|drawn| *drawn == (RequestFault::Good, good)));
        let down = Faults { down_ms: 60_000, ..Faults::default() };
        assert!(draws(7, down).iter().all(|(fate, _)| *fate == RequestFault::Down));
    }

    #[test]
    fn faults_of_each_kind_are_counted() {
        let fates =
            FaultInjector::new(7, Faults { lost: 1_000, twice: 1_000, ..Faults::default() });
        for _ in 0..3 {
            fates.of_request();
            fates.of_webhook();
        }
        assert_eq!(fates.done(), FaultCounts { lost: 3, twice: 3, ..FaultCounts::default() });
    }
}
