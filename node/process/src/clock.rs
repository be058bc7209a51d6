//! Reads the machine's clock. No other module of this crate does. The leader gives each log entry
//! its time.

use crate::pacer::Pacer;
use domain::time::Timestamp;
use raft::{CityHandle, WallClock};
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

/// Milliseconds that tests have skipped in this process.
static SKIPPED_MS: AtomicI64 = AtomicI64::new(0);

/// The present time by this machine's clock.
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp(i64::try_from(since.as_millis()).unwrap_or(i64::MAX))
        .plus_ms(SKIPPED_MS.load(Ordering::Relaxed))
}

/// Moves [`now`] forward for the whole process. For tests that have a process of their own.
pub fn skip(ms: i64) {
    SKIPPED_MS.fetch_add(ms, Ordering::Relaxed);
}

/// Clocks for the tasks of the leader. They follow the machine's clock, except in tests.
#[derive(Clone, Debug)]
pub struct Clock {
    city: CityHandle,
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

    /// The city's time, which log entries get and which decides when a deadline is due. It never
    /// goes back.
    pub fn now(&self) -> Timestamp {
        Timestamp(self.city.now_ms())
    }

    /// Wall-clock time, for everything outside the log: courier positions, webhook receivers and
    /// payment gateways. The city's time may be hours ahead of it if a leader's clock was wrong.
    pub fn outside(&self) -> Timestamp {
        Timestamp(self.outside.now_ms())
    }
}
