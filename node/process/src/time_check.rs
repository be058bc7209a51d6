//! Judges the city's time. Work that cannot be undone asks here before it relies on that time.

use domain::limits::{TIME_AHEAD_MS, TIME_JUMP_MS, TIME_LARGE_JUMP_MS};
use domain::time::Timestamp;
use raft::CityHandle;

/// The city's time, compared with the clock and with the last trusted time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeCheck {
    /// The city's time.
    pub now: Timestamp,
    /// Time of the machine's clock, or of a majority that contradicts it.
    pub clock: Timestamp,
    /// Last trusted time. `None` before the first note, and with a clock that is meant to jump.
    pub trusted: Option<Timestamp>,
}

impl TimeCheck {
    /// Reads the times of a city.
    pub fn of(city: &CityHandle) -> Self {
        let (now, clock) = city.times_ms();
        let trusted = city.trusted_time().filter(|_| city.has_even_clock());
        Self { now: Timestamp(now), clock: Timestamp(clock), trusted }
    }

    /// Returns true if the city's time is so far ahead of the clock that people notice it.
    pub fn is_ahead(&self) -> bool {
        self.now.ms_since(self.clock) > TIME_AHEAD_MS
    }

    /// Returns true after a jump or a downtime that is not accepted yet.
    pub fn has_jumped(&self) -> bool {
        self.trusted.is_some_and(|at| self.now.ms_since(at) > TIME_JUMP_MS)
    }

    /// Returns the time before a jump that only an operator can accept. `None` if there was none.
    pub fn unconfirmed_since(&self) -> Option<Timestamp> {
        self.trusted.filter(|at| self.now.ms_since(*at) > TIME_LARGE_JUMP_MS)
    }

    /// Returns the city's time for deletions and invoices. `None` while they must wait.
    pub fn certain(&self) -> Option<Timestamp> {
        (!self.is_ahead() && !self.has_jumped()).then_some(self.now)
    }

    /// Describes what an operator must do. `None` if nothing.
    pub fn warning(&self) -> Option<String> {
        let Self { now, clock, .. } = self;
        if self.is_ahead() {
            return Some(format!(
                "the city's time is ahead of the clock: {now} instead of {clock}. Opening hours \
                 and new receipts follow it, and deletions and invoices wait. If the clock is \
                 right, run `fdctl city time set-back`; otherwise correct the clock"
            ));
        }
        let since = self.unconfirmed_since()?;
        Some(format!(
            "the city's time has jumped from {since} to {now}, so deletions and invoices wait. If \
             it is right, as after a long downtime, run `fdctl city time confirm`; otherwise \
             correct the clock"
        ))
    }
}
