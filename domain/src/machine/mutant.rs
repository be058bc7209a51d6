//! Mutants: deliberate bugs that check whether the fault tests find them. They exist only with the
//! feature `mutants`, and only in a process that was started with one. `fdchaos mutants` and the
//! simulation measure how long each stays undetected.
//!
//! Without the feature, [`is_planted`] is constantly false and the compiler removes all of this.

use std::fmt;
use std::str::FromStr;

/// A deliberate bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Mutant {
    /// The Raft log acknowledges entries before they are on disk.
    AckBeforeFsync = 1,
    /// A node votes before its vote is on disk.
    VoteNotSynced,
    /// A former leader that does not know of the new one answers linearizable reads without asking
    /// the others.
    StaleRead,
    /// A snapshot from the leader is installed without its orders.
    ForgetfulSnapshot,
    /// Each attempt of a refund has a new id at the gateway.
    RefundTwice,
    /// A reader that continues the event feed misses the first event.
    FeedSkips,
    /// Each replica decides entries with its own clock.
    LocalClock,
    /// Any courier who was ever asked can accept an offer.
    DoubleAssignment,
    /// Orders succeed without stock.
    StockUnchecked,
    /// A node caches valid sessions after they were revoked.
    RevocationCached,
    /// Damaged entries of the Raft log are skipped.
    ChecksumIgnored,
    /// Repeating a request with the same idempotency key creates another order.
    KeyIgnored,
    /// Deadlines fire some seconds early.
    EarlyTimer,
    /// A home drops the outbox record of a revocation if the visited city does not answer.
    OutboxDropped,
    /// Each request for a transfer has a new idempotency key, and none looks for earlier ones.
    TransferTwice,
    /// A payout run does not check that the balances still hold its amounts.
    RunUnchecked,
    /// An order moves to cold storage although it has changed since it was written there.
    RevisionIgnored,
    /// Money that a bank sends after its attempt has ended is not refunded.
    LatePaymentKept,
}

impl Mutant {
    pub const ALL: [Self; 18] = [
        Self::AckBeforeFsync,
        Self::VoteNotSynced,
        Self::StaleRead,
        Self::ForgetfulSnapshot,
        Self::RefundTwice,
        Self::FeedSkips,
        Self::LocalClock,
        Self::DoubleAssignment,
        Self::StockUnchecked,
        Self::RevocationCached,
        Self::ChecksumIgnored,
        Self::KeyIgnored,
        Self::EarlyTimer,
        Self::OutboxDropped,
        Self::TransferTwice,
        Self::RunUnchecked,
        Self::RevisionIgnored,
        Self::LatePaymentKept,
    ];

    /// Name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::AckBeforeFsync => "ack_before_fsync",
            Self::VoteNotSynced => "vote_not_synced",
            Self::StaleRead => "stale_read",
            Self::ForgetfulSnapshot => "forgetful_snapshot",
            Self::RefundTwice => "refund_twice",
            Self::FeedSkips => "feed_skips",
            Self::LocalClock => "local_clock",
            Self::DoubleAssignment => "double_assignment",
            Self::StockUnchecked => "stock_unchecked",
            Self::RevocationCached => "revocation_cached",
            Self::ChecksumIgnored => "checksum_ignored",
            Self::KeyIgnored => "key_ignored",
            Self::EarlyTimer => "early_timer",
            Self::OutboxDropped => "outbox_dropped",
            Self::TransferTwice => "transfer_twice",
            Self::RunUnchecked => "run_unchecked",
            Self::RevisionIgnored => "revision_ignored",
            Self::LatePaymentKept => "late_payment_kept",
        }
    }
}

impl fmt::Display for Mutant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Mutant {
    type Err = NoSuchMutant;

    fn from_str(name: &str) -> Result<Self, NoSuchMutant> {
        Self::ALL.into_iter().find(|mutant| mutant.name() == name).ok_or(NoSuchMutant)
    }
}

/// The name belongs to no mutant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoSuchMutant;

impl fmt::Display for NoSuchMutant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("there is no such mutant; one of")?;
        Mutant::ALL.into_iter().try_for_each(|mutant| write!(f, " {mutant}"))
    }
}

impl std::error::Error for NoSuchMutant {}

/// Whether this process has this deliberate bug. Constantly false without the feature `mutants`.
#[cfg(not(feature = "mutants"))]
#[inline(always)]
pub const fn is_planted(_: Mutant) -> bool {
    false
}

#[cfg(feature = "mutants")]
pub use planting::{is_planted, plant};

#[cfg(feature = "mutants")]
mod planting {
    use super::Mutant;
    use std::sync::atomic::{AtomicU8, Ordering};

    static PLANTED: AtomicU8 = AtomicU8::new(0);

    /// Activates a bug in this process. `None` deactivates it.
    pub fn plant(mutant: Option<Mutant>) {
        PLANTED.store(mutant.map_or(0, |mutant| mutant as u8), Ordering::Relaxed);
    }

    /// Whether this process has this deliberate bug.
    pub fn is_planted(mutant: Mutant) -> bool {
        PLANTED.load(Ordering::Relaxed) == mutant as u8
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_deliberate_bugs_are_unique_and_can_be_parsed() {
        for mutant in Mutant::ALL {
            assert_eq!(mutant.name().parse(), Ok(mutant));
        }
        assert_eq!("none".parse::<Mutant>(), Err(NoSuchMutant));
    }
}
