//! Reads the clock of a node. No other module of this crate does. The leader gives each log entry
//! its time. It is the machine's clock, unless a test has given the node a [`GivenClock`].

pub use crate::given_clock::GivenClock;

use crate::pacer::Pacer;
use domain::time::Timestamp;
use raft::{CityHandle, WallClock};
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

/// Milliseconds that [`skip`] has added to the machine's clock.
static SKIPPED_MS: AtomicI64 = AtomicI64::new(0);

/// The present time by the clock of this thread's node.
pub fn now() -> Timestamp {
    Timestamp(GivenClock::now_ms().unwrap_or_else(|| {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let machine_ms = i64::try_from(since.as_millis()).unwrap_or(i64::MAX);
        machine_ms.saturating_add(SKIPPED_MS.load(Ordering::Relaxed))
    }))
}

/// Moves [`now`] forward for all threads of the process that follow the machine's clock.
#[deprecated(note = "it moves the time of other tests too: give the node a clock")]
pub fn skip(ms: i64) {
    SKIPPED_MS.fetch_add(ms, Ordering::Relaxed);
}

/// Clocks for the tasks of the leader. They follow the machine's clock, except in tests.
#[derive(Clone, Debug)]
pub struct Clock {
    pub(crate) city: CityHandle,
    outside: WallClock,
}

impl Clock {
    /// Creates the clocks for this city. `outside` is the machine's clock or a test clock.
    pub fn of(city: &CityHandle, outside: WallClock) -> Self {
        Self { city: city.clone(), outside }
    }

    /// Creates the timer of a periodic task.
    pub fn pacer(&self) -> Pacer {
        Pacer::default()
    }

    /// The city's time, which log entries get and which decides when a deadline is due. Only an
    /// operator can set it back.
    pub fn now(&self) -> Timestamp {
        Timestamp(self.city.now_ms())
    }

    /// Wall-clock time, for everything outside the log: courier positions, webhook receivers and
    /// payment gateways. The city's time may be hours ahead of it if a leader's clock was wrong.
    pub fn outside(&self) -> Timestamp {
        Timestamp(self.outside.now_ms())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::threads::{LongReads, Threads};

    #[tokio::test]
    async fn given_clock_reaches_the_threads_of_its_node_and_no_others() {
        let clock = GivenClock::of(WallClock::of(|| 7));
        let node = Threads::following(clock).unwrap();
        let reads = node.handle().spawn(async { Threads::of_long_reads() }).await.unwrap().unwrap();
        assert_eq!(LongReads::on(&reads).block(now).await, Some(Timestamp(7)));
        assert!(now() > Timestamp(7));
    }

    #[test]
    fn given_clock_can_be_built_on_that_of_the_machine() {
        let before = now();
        GivenClock::of(WallClock::of(|| now().0 + 1_000_000)).follow();
        assert!((1_000_000..2_000_000).contains(&now().ms_since(before)));
    }
}
