//! Decides when a trouble begins and ends, and when operators get a message about it.

use api::overview::NeedKind;
use domain::time::{DAY_MS, MINUTE_MS, SECOND_MS, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Time for which a trouble must last before the first message, and be gone before the last one.
const SETTLED_MS: i64 = 2 * MINUTE_MS;
/// Time for which a trouble must be gone if it has come back within that time.
const RELAPSE_MS: i64 = 60 * MINUTE_MS;
/// Time for which a server may be missing unseen, as during a restart or an election.
const RESTART_MS: i64 = 30 * SECOND_MS;

/// The last trouble of each kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(super) struct TroubleList(BTreeMap<NeedKind, Trouble>);

/// A trouble, from its beginning until operators have heard of its end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Trouble {
    pub(crate) phase: Phase,
    pub(crate) since: Timestamp,
    /// Time of the last look at an open trouble, and otherwise that of its end.
    pub(crate) until: Timestamp,
    /// Findings of the nodes, in English.
    pub(crate) detail: String,
    /// Time of the last message about it.
    pub(crate) told_at: Option<Timestamp>,
    is_relapse: bool,
    /// Number of messages about this kind so far. Of two nodes, the one with more is right.
    pub(crate) messages: u32,
}

/// Stage of a trouble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Phase {
    Open,
    /// Operators have yet to hear of the end.
    Ended,
    Closed,
}

impl Trouble {
    fn has_lasted(&self, ms: i64) -> bool {
        self.told_at.is_some() || self.until.ms_since(self.since) >= ms
    }

    /// Moves the trouble on while no node finds it.
    fn miss(&mut self, now: Timestamp, has_ended: bool) {
        match self.phase {
            Phase::Open if has_ended && !self.has_lasted(SETTLED_MS) => self.phase = Phase::Closed,
            Phase::Open if has_ended => (self.phase, self.until) = (Phase::Ended, now),
            Phase::Open => self.until = now,
            // No operator could be reached.
            Phase::Ended if now.ms_since(self.until) > DAY_MS => self.phase = Phase::Closed,
            Phase::Ended | Phase::Closed => {}
        }
    }

    fn is_over(&self, now: Timestamp) -> bool {
        match self.phase {
            Phase::Open => false,
            Phase::Ended if self.is_relapse => now.ms_since(self.until) >= RELAPSE_MS,
            Phase::Ended => now.ms_since(self.until) >= SETTLED_MS,
            Phase::Closed => true,
        }
    }
}

impl TroubleList {
    /// Closes the troubles that nobody would hear of, so that a downtime does not add to them.
    pub(super) fn forget_brief(&mut self) {
        let brief = self.0.values_mut().filter(|it| !it.has_lasted(SETTLED_MS));
        brief.for_each(|it| it.phase = Phase::Closed);
    }

    /// Takes over the troubles about which another node knows of more messages.
    pub(super) fn merge(&mut self, other: &Self) {
        for (kind, theirs) in &other.0 {
            if theirs.messages > self.0.get(kind).map_or(0, |own| own.messages) {
                self.0.insert(*kind, theirs.clone());
            }
        }
    }

    /// Opens the troubles that were found, and ends the others if `has_ended` is sure of it.
    pub(super) fn update(
        &mut self,
        now: Timestamp,
        found: BTreeMap<NeedKind, String>,
        has_ended: impl Fn(NeedKind) -> bool,
    ) {
        for (kind, it) in &mut self.0 {
            // The clock may have been set back.
            (it.since, it.until) = (it.since.min(now), it.until.min(now));
            it.told_at = it.told_at.min(Some(now));
            if !found.contains_key(kind) {
                it.miss(now, has_ended(*kind));
            }
        }
        for (kind, detail) in found {
            let last = self.0.get(&kind);
            let messages = last.map_or(0, |it| it.messages);
            let lasting = last.filter(|it| !it.is_over(now));
            let (since, told_at) = lasting.map_or((now, None), |it| (it.since, it.told_at));
            let is_recent =
                |it: &Trouble| it.told_at.is_some() && now.ms_since(it.until) < RELAPSE_MS;
            let is_relapse =
                lasting.map_or_else(|| last.is_some_and(is_recent), |it| it.is_relapse);
            let phase = Phase::Open;
            self.0.insert(
                kind,
                Trouble { phase, since, until: now, detail, told_at, is_relapse, messages },
            );
        }
    }

    fn those(&self, fits: impl Fn(NeedKind, &Trouble) -> bool) -> Vec<(NeedKind, Trouble)> {
        let all = self.0.iter().filter(|(kind, it)| fits(**kind, it));
        all.map(|(kind, it)| (*kind, it.clone())).collect()
    }

    pub(super) fn shown(&self) -> Vec<(NeedKind, Trouble)> {
        self.those(|kind, it| {
            it.phase == Phase::Open
                && (kind != NeedKind::ServerMissing || it.has_lasted(RESTART_MS))
        })
    }

    pub(super) fn due(&self, now: Timestamp) -> Vec<(NeedKind, Trouble)> {
        self.those(|_, it| match (it.phase, it.told_at) {
            (Phase::Open, None) => it.has_lasted(SETTLED_MS),
            (Phase::Open, Some(at)) => now.ms_since(at) >= DAY_MS,
            (Phase::Ended, _) => it.is_over(now),
            (Phase::Closed, _) => false,
        })
    }

    pub(super) fn note_told(&mut self, kind: NeedKind, told: &Trouble, now: Timestamp) {
        let Some(it) = self.0.get_mut(&kind) else { return };
        it.messages += 1;
        // It may have ended, or begun again, while the message was sent.
        if told.phase == Phase::Open {
            it.told_at = Some(now);
        } else if it.phase == Phase::Ended {
            it.phase = Phase::Closed;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KIND: NeedKind = NeedKind::BackupFails;

    /// Looks once at each of these minutes, and returns the messages with the trouble's beginning.
    fn messages(
        list: &mut TroubleList,
        minutes: impl IntoIterator<Item = i64>,
        is_found: impl Fn(i64) -> bool,
    ) -> Vec<String> {
        let mut sent = Vec::new();
        for minute in minutes {
            let now = Timestamp(minute * MINUTE_MS);
            let found = is_found(minute).then(|| (KIND, String::new()));
            list.update(now, found.into_iter().collect(), |_| true);
            for (kind, it) in list.due(now) {
                sent.push(format!("{minute} {:?} {}", it.phase, it.since.0 / MINUTE_MS));
                list.note_told(kind, &it, now);
            }
        }
        sent
    }

    #[test]
    fn brief_trouble_gives_no_message_and_a_brief_recovery_does_not_end_one() {
        let is_found = |minute| matches!(minute, 1..=2 | 5..=9 | 11..=1_500 | 1_510..);
        let sent = messages(&mut TroubleList::default(), 0..1_520, is_found);
        assert_eq!(sent, ["7 Open 5", "1447 Open 5", "1503 Ended 5", "1512 Open 1510"]);
    }

    #[test]
    fn trouble_that_comes_and_goes_gives_four_messages() {
        let is_found = |minute| minute < 300 && minute % 10 < 5;
        let sent = messages(&mut TroubleList::default(), 0..400, is_found);
        assert_eq!(sent, ["2 Open 0", "7 Ended 0", "12 Open 10", "355 Ended 10"]);
    }

    #[test]
    fn another_node_ends_a_trouble_without_telling_it_again() {
        let (mut first, mut second) = (TroubleList::default(), TroubleList::default());
        assert_eq!(messages(&mut first, 0..4, |_| true), ["2 Open 0"]);
        second.merge(&first);
        assert_eq!(messages(&mut second, 4..20, |minute| minute < 9), ["11 Ended 0"]);
        first.merge(&second);
        assert!(messages(&mut first, 20..30, |_| false).is_empty());
    }

    #[test]
    fn reminder_comes_a_day_after_the_clock_was_set_back() {
        let mut list = TroubleList::default();
        assert_eq!(messages(&mut list, 9_000..9_003, |_| true), ["9002 Open 9000"]);
        assert_eq!(messages(&mut list, [0, 1_439, 1_440], |_| true), ["1440 Open 0"]);
    }

    #[test]
    fn downtime_does_not_make_a_brief_trouble_a_long_one() {
        let mut list = TroubleList::default();
        assert!(messages(&mut list, [0], |_| true).is_empty());
        list.forget_brief();
        assert_eq!(messages(&mut list, 60..63, |_| true), ["62 Open 60"]);
    }
}
