//! Reads the machine's clock. No other module of this crate does. The leader gives each log entry
//! its time.

use domain::time::Timestamp;
use raft::{CityHandle, WallClock};
use std::time::{SystemTime, UNIX_EPOCH};

/// The present time by this machine's clock.
pub fn now() -> Timestamp {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Timestamp(i64::try_from(since.as_millis()).unwrap_or(i64::MAX))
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
