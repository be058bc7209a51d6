//! Deletes old events from the feed, on every replica in the same log entry.
//!
//! The configuration of the nodes sets the age. The leader turns it into a log index.

use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::limits::FEED_TRIM_ENTRIES;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Deletes the events of all entries up to and including this one. Proposed by the leader, with a
/// limit on the entries at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrimFeed {
    /// Log index of the last entry whose events are deleted.
    pub upto: u64,
}

pub(crate) fn trim_feed(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TrimFeed,
) -> Result<Outcome, Stop> {
    let TrimFeed { upto } = command;
    require_system(actor)?;
    let trimmed = city.feed_trimmed()?;
    if upto <= trimmed {
        return Ok(Outcome::unchanged(stamp.index));
    }
    if upto >= stamp.index {
        let why = field::invalid("/upto", "an earlier log entry");
        return Err(why.into());
    }
    if upto - trimmed > FEED_TRIM_ENTRIES {
        let rule = format!("at most {FEED_TRIM_ENTRIES} entries at once, from {trimmed}");
        return Err(field::invalid("/upto", rule).into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::TrimFeed(upto));
    Ok(changes.yes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rejection::Rejection;
    use crate::script::MemoryCity;
    use crate::time::Timestamp;
    use crate::{Command, Verdict};

    #[test]
    fn only_the_leader_can_delete_old_feed_events_and_only_in_limited_batches() {
        let mut city = MemoryCity::default();
        let mut trim = |actor: Actor, index: u64, upto: u64| {
            city.index = index - 1;
            let outcome = city.propose(Timestamp(0), actor, Command::TrimFeed(TrimFeed { upto }));
            (outcome.verdict, city.feed_trimmed().unwrap())
        };
        let yes = |changed, index| Verdict::Yes { changed, index };
        let no = |rule: &str| Verdict::No(field::invalid("/upto", rule));
        let far = FEED_TRIM_ENTRIES;

        assert_eq!(trim(Actor::Anyone, 9, 4), (Verdict::No(Rejection::Forbidden), 0));
        assert_eq!(trim(Actor::System, 9, 9), (no("an earlier log entry"), 0));
        assert_eq!(trim(Actor::System, 9, 8), (yes(true, 9), 8));
        assert_eq!(trim(Actor::System, 9, 8), (yes(false, 9), 8), "again");
        assert_eq!(trim(Actor::System, 9, 3), (yes(false, 9), 8), "never back");
        let rule = format!("at most {far} entries at once, from 8");
        assert_eq!(trim(Actor::System, far * 2, far + 9), (no(&rule), 8));
        assert_eq!(trim(Actor::System, far * 2, far + 8), (yes(true, far * 2), far + 8));
    }
}
