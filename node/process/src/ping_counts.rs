//! Counts received positions, for acknowledgements and metrics.

use api::pings::Ack;
use geo_index::PingOutcome;

/// Numbers of positions in one frame or request, by result.
#[derive(Clone, Copy, Debug, Default)]
pub struct PingCounts {
    /// Positions that became the newest of their courier.
    pub taken: u32,
    /// Positions that were no newer than the known one.
    pub stale: u32,
    /// Positions that were invalid or not allowed.
    pub refused: u32,
}

impl PingCounts {
    /// Counts of a frame whose positions were all refused.
    pub fn all_refused(positions: usize) -> Self {
        Self { refused: positions as u32, ..Self::default() }
    }

    /// Counts one position. `None` stands for a refused one.
    pub fn add(&mut self, outcome: Option<PingOutcome>) {
        match outcome {
            Some(PingOutcome::Newest) => self.taken += 1,
            Some(PingOutcome::Stale) => self.stale += 1,
            None => self.refused += 1,
        }
    }

    /// Adds these numbers to the totals of a connection.
    pub fn add_to(self, totals: &mut Ack) {
        totals.taken = totals.taken.wrapping_add(self.taken);
        totals.stale = totals.stale.wrapping_add(self.stale);
        totals.refused = totals.refused.wrapping_add(self.refused);
    }
}
