//! Feature level of the city, which selects the rules that all nodes use: the level that all
//! members support, the conditions for raising it, and the check that keeps commands out of the log
//! that some member cannot read.
//!
//! Every node asks all members every few seconds, not only the leader. So the next leader knows for
//! how long a level has been supported, and any node can report what the city waits for. The
//! answers also contain the state of the members (`peer_monitor.rs`) and their time (`clock.rs`).

use crate::city::{CityHandle, Node};
use crate::error::{MembershipError, Refusal, StartError};
use crate::membership::member::Member;
use crate::peers::hello::Hello;
use crate::state_machine::StateMachine;
use domain::{Actor, Command, Level, Proposal};
use futures_util::future::join_all;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};

/// Interval at which the members are asked for the feature level that they support.
const EVERY: Duration = Duration::from_secs(5);
/// Timeout for the answer of a member.
const ANSWER_WITHIN: Duration = Duration::from_secs(1);
/// Timeout for the answer of a node that is about to become a member.
const NEWCOMER_WITHIN: Duration = Duration::from_secs(5);
const PAUSE: Duration = Duration::from_millis(100);
/// Time in which a new leader must apply the entries from before its election.
const CATCH_UP: Duration = Duration::from_secs(5);

/// Feature levels of the city and of its members, and the condition for the next level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Levels {
    /// Feature level of the city, as applied by this node.
    pub city: Level,
    /// The newest feature level that this node supports.
    pub supported: Level,
    /// The last answer of each member, by id.
    pub members: Vec<MemberLevel>,
    /// Whether the automatic raise of the level is stopped.
    pub held: bool,
    /// Whether the city is founded. Before that, its feature level is raised without waiting, since
    /// there is no older version to go back to.
    pub founded: bool,
    /// Condition that the next raise of the feature level still waits for.
    pub next: NextLevel,
}

/// Version and newest supported feature level of a member's program, as the member reports them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberLevel {
    /// Id of the member.
    pub id: u64,
    /// Version of the member's program. `None` if it is not reported or the member has never
    /// answered.
    pub release: Option<String>,
    /// The newest level that the member supports. `None` if it has never answered.
    pub supported: Option<Level>,
    /// Whether the member answered when it was last asked for its feature level.
    pub answers: bool,
}

/// Condition that the next raise of the city's feature level still waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextLevel {
    /// No member supports a higher level.
    None,
    /// These members do not support the next level, or do not answer.
    Members(Vec<u64>),
    /// The automatic raise of the level is stopped.
    Held,
    /// Every member supports the next level. It is raised automatically after this time.
    In(Duration),
    /// The level can be raised now.
    Now,
}

/// Versions and supported feature levels of the members' programs, as known to this node.
#[derive(Debug, Default)]
pub(crate) struct Programs {
    seen: Mutex<MemberLevels>,
}

#[derive(Debug, Default)]
struct MemberLevels {
    members: BTreeMap<u64, MemberLevel>,
    /// For each feature level, the time since which all members have supported it. It is reset if a
    /// member returns with an older program, but not if it restarts with the same one.
    since: BTreeMap<Level, Instant>,
    /// Number of times that the automatic raise of the feature level was stopped or resumed. It is
    /// stopped while the number is odd. The members exchange the number, and the highest one is
    /// used.
    holds: u64,
}

impl MemberLevels {
    fn is_held(&self) -> bool {
        !self.holds.is_multiple_of(2)
    }

    /// Processes the latest answers of the members. `None` is a missing answer.
    fn take(&mut self, answers: Vec<(u64, Option<Hello>)>, now: Instant) {
        let ids: BTreeSet<u64> = answers.iter().map(|(id, _)| *id).collect();
        self.members.retain(|id, _| ids.contains(id));
        for (id, hello) in answers {
            let Some(hello) = hello else {
                let silent = MemberLevel { id, release: None, supported: None, answers: false };
                self.members.entry(id).or_insert(silent).answers = false;
                continue;
            };
            self.holds = self.holds.max(hello.holds);
            let release = Some(hello.release).filter(|release| !release.is_empty());
            let supported = Some(Level(hello.level));
            self.members.insert(id, MemberLevel { id, release, supported, answers: true });
        }
        let lowest = self.members.values().map(|member| member.supported).min().flatten();
        let lowest = lowest.map_or(0, |level| level.0);
        self.since.retain(|level, _| level.0 <= lowest);
        for level in 1..=lowest {
            self.since.entry(Level(level)).or_insert(now);
        }
    }

    /// Returns the members that do not support a level, or do not answer.
    fn without(&self, level: Level) -> Vec<u64> {
        let lacks = |member: &&MemberLevel| !member.answers || member.supported < Some(level);
        self.members.values().filter(lacks).map(|member| member.id).collect()
    }

    /// Returns the condition for raising the city's feature level above `city`.
    fn next(&self, city: Level, soak: Duration, now: Instant) -> NextLevel {
        let next = city.next();
        if !self.members.values().any(|member| member.supported >= Some(next)) {
            return NextLevel::None;
        }
        let without = self.without(next);
        if !without.is_empty() {
            return NextLevel::Members(without);
        }
        if self.is_held() {
            return NextLevel::Held;
        }
        let supported_for = self.since.get(&next).map_or(Duration::ZERO, |since| now - *since);
        match soak.saturating_sub(supported_for) {
            Duration::ZERO => NextLevel::Now,
            left => NextLevel::In(left),
        }
    }
}

impl CityHandle {
    /// Returns the feature levels of the city and its members, as the members reported them a few
    /// seconds ago.
    ///
    /// # Errors
    /// The state could not be read.
    pub fn levels(&self) -> Result<Levels, storage::Error> {
        self.node.levels()
    }

    /// Asks every member now, and returns the levels.
    ///
    /// # Errors
    /// The state could not be read.
    pub async fn ask_levels(&self) -> Result<Levels, storage::Error> {
        self.node.ask_members().await;
        self.node.levels()
    }

    /// Stops or resumes the automatic raise of the level. Members keep the setting until their
    /// process ends, and get it again from the others. It is lost only if all members are stopped
    /// at once.
    pub async fn hold_level(&self, hold: bool) {
        self.node.ask_members().await; // the highest number is used
        let mut seen = self.node.peers.programs.seen.lock();
        if seen.is_held() != hold {
            seen.holds += 1;
        }
    }
}

impl Node {
    /// Returns the feature level of the city, as applied by this node.
    pub(crate) fn city_level(&self) -> Result<Level, storage::Error> {
        let raised = self.writer.reader().view().level()?;
        Ok(raised.map_or(Level::ONE, |raised| raised.level))
    }

    fn levels(&self) -> Result<Levels, storage::Error> {
        let view = self.writer.reader().view();
        let city = view.level()?.map_or(Level::ONE, |raised| raised.level);
        let founded = view.city()?.is_some();
        let soak = if founded { self.settings.level_soak } else { Duration::ZERO };
        let seen = self.peers.programs.seen.lock();
        Ok(Levels {
            city,
            supported: Level(self.settings.level),
            members: seen.members.values().cloned().collect(),
            held: seen.is_held(),
            founded,
            next: seen.next(city, soak, Instant::now()),
        })
    }

    /// Returns how often the automatic raise of the feature level was stopped or resumed.
    pub(crate) fn holds(&self) -> u64 {
        self.peers.programs.seen.lock().holds
    }

    /// Asks every member about its program and its state.
    pub(crate) async fn ask_members(&self) {
        let stored = self.membership();
        let members = stored.membership().nodes().map(|(id, node)| Member::of(*id, node));
        let asked = members.map(|member| async move {
            (member.id, self.ask_member(&member, ANSWER_WITHIN).await)
        });
        let answers = join_all(asked).await;
        self.compare_clocks();
        self.peers.programs.seen.lock().take(answers, Instant::now());
    }

    /// Checks that the city has the feature level that a command requires.
    pub(crate) fn check_level(&self, command: &Command) -> Result<(), Refusal> {
        let needed = command.since();
        if needed == Level::ONE {
            return Ok(());
        }
        match self.city_level() {
            Ok(level) if level >= needed => Ok(()),
            Ok(_) => Err(Refusal::Upgrading),
            Err(error) => {
                tracing::error!(%error, "cannot read the level of the city");
                Err(Refusal::Stopped)
            }
        }
    }

    /// Checks whether the level may be raised by this proposal. Every member must support it,
    /// including learners. An automatic raise is rejected while such raises are stopped.
    pub(crate) async fn check_raise(&self, proposal: &Proposal) -> Result<(), Refusal> {
        let Command::RaiseLevel(raise) = &proposal.command else { return Ok(()) };
        self.ask_members().await;
        let seen = self.peers.programs.seen.lock();
        let held = seen.is_held() && proposal.actor == Actor::System;
        if held || seen.members.is_empty() || !seen.without(raise.to).is_empty() {
            return Err(Refusal::Upgrading);
        }
        Ok(())
    }

    /// Checks that a node that is about to become a member supports the level of the city, and
    /// belongs to no other city. The caller must prevent a raise of the level in the meantime.
    pub(crate) async fn check_newcomer(&self, member: &Member) -> Result<(), MembershipError> {
        let invalid = |what| Err(MembershipError::Invalid(what));
        // Applies entries of earlier leaders before the level is read, since they may have raised
        // it.
        let not_now = |why| MembershipError::NotProposed { leader: self.leader(), why };
        self.read_barrier(CATCH_UP).await.map_err(|_| not_now(Refusal::NoQuorum))?;
        let level = self.city_level().map_err(|_| not_now(Refusal::Stopped))?;
        let until = Instant::now() + NEWCOMER_WITHIN;
        let mut answer = self.say_hello(member, ANSWER_WITHIN).await;
        while answer.is_none() && Instant::now() < until {
            sleep(PAUSE).await; // the node may have been started just now
            answer = self.say_hello(member, ANSWER_WITHIN).await;
        }
        let Some(hello) = answer else {
            return invalid(format!(
                "node {} does not answer at {}: start it first",
                member.id, member.raft_addr
            ));
        };
        let is_foreign = hello.empty == Some(false) && hello.founding != self.folder.founding();
        if is_foreign && !self.is_member(member.id) {
            return invalid(format!(
                "node {} has the data of another city of this name: only an empty node can be \
                 added. Check which of the two cities is the real one before you delete any data",
                member.id
            ));
        }
        if Level(hello.level) < level {
            return invalid(format!(
                "node {} supports level {} and the city is at level {level}: start it with the \
                 release that the other nodes run",
                member.id, hello.level
            ));
        }
        Ok(())
    }
}

/// Asks the members regularly for their feature level and the time of their clocks, until the node
/// stops.
pub(crate) async fn watch(node: Arc<Node>) {
    let mut ticks = interval(EVERY);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _ = ticks.tick() => {}
            // The other nodes must confirm the change of the clock.
            () = node.clock.turned.notified() => {}
        }
        node.ask_members().await;
        sleep(PAUSE).await; // limits the questions if the clock is changed constantly
    }
}

impl StateMachine {
    /// Returns the state machine for a program that supports `level`. Fails if the state has a
    /// higher level: a newer program wrote it, and this one would decide differently.
    pub(crate) fn supporting(mut self, level: u32) -> Result<Self, StartError> {
        self.supported = Level(level);
        let state = self.level()?;
        if state > self.supported {
            return Err(StartError::AboveLevel { city: state, supported: self.supported });
        }
        Ok(self)
    }

    /// Returns the feature level of the stored state.
    fn level(&self) -> Result<Level, storage::Error> {
        let raised = self.writer.reader().view().level()?;
        Ok(raised.map_or(Level::ONE, |raised| raised.level))
    }

    /// Checks the level of an installed snapshot, which this program may not support.
    pub(crate) fn check_installed(&self) -> io::Result<()> {
        check_supported(self.level().map_err(io::Error::other)?, self.supported)
    }
}

/// Returns a clear error for an entry that this program is too old to read. The error stops the
/// node.
pub(crate) fn check_entry(command: &Command, supported: Level) -> io::Result<()> {
    let needed = if let Command::RaiseLevel(raise) = command { raise.to } else { command.since() };
    check_supported(needed, supported)
}

fn check_supported(needed: Level, supported: Level) -> io::Result<()> {
    if needed <= supported {
        return Ok(());
    }
    Err(io::Error::other(format!(
        "the city is at level {needed} and this program supports level {supported}: start the \
         release that the other nodes run"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOAK: Duration = Duration::from_secs(100);

    fn says(level: u32) -> Option<Hello> {
        Some(Hello { release: "r".into(), level, ..Hello::of_first_level() })
    }

    fn seen(rounds: &[(u64, [Option<u32>; 3])], start: Instant) -> MemberLevels {
        let mut seen = MemberLevels::default();
        for (second, levels) in rounds {
            let answers = (1..).zip(levels).map(|(id, level)| (id, level.and_then(says)));
            seen.take(answers.collect(), start + Duration::from_secs(*second));
        }
        seen
    }

    /// Returns what the raise to feature level 2 still waits for, `at` seconds after the start.
    fn next(rounds: &[(u64, [Option<u32>; 3])], at: u64) -> NextLevel {
        let start = Instant::now();
        seen(rounds, start).next(Level::ONE, SOAK, start + Duration::from_secs(at))
    }

    #[test]
    fn feature_level_is_raised_after_all_members_supported_it_for_a_while() {
        let (old, new, silent) = (Some(1), Some(2), None);
        let left = |seconds| NextLevel::In(Duration::from_secs(seconds));
        assert_eq!(next(&[(0, [old, old, old])], 500), NextLevel::None);
        assert_eq!(next(&[(0, [new, old, old])], 500), NextLevel::Members(vec![2, 3]));
        assert_eq!(next(&[(0, [new, new, silent])], 500), NextLevel::Members(vec![3]));
        let upgraded = [(0, [new, new, old]), (10, [new, new, new])];
        assert_eq!(next(&upgraded, 10), left(100));
        assert_eq!(next(&upgraded, 109), left(1));
        assert_eq!(next(&upgraded, 110), NextLevel::Now);
    }

    #[test]
    fn wait_before_a_level_raise_starts_again_after_a_downgrade_but_not_a_node_restart() {
        let (old, new, silent) = (Some(1), Some(2), None);
        let restarted = [(0, [new; 3]), (50, [new, silent, new]), (55, [new; 3])];
        assert_eq!(next(&restarted[..2], 200), NextLevel::Members(vec![2]));
        assert_eq!(next(&restarted, 100), NextLevel::Now);
        let went_back = [(0, [new; 3]), (50, [new, old, new]), (55, [new; 3])];
        assert_eq!(next(&went_back, 100), NextLevel::In(Duration::from_secs(55)));
    }

    #[test]
    fn wait_before_raising_to_a_level_is_independent_of_support_for_later_levels() {
        let start = Instant::now();
        let seen = seen(&[(0, [Some(2); 3]), (90, [Some(3); 3])], start);
        let next = |city| seen.next(city, SOAK, start + SOAK);
        assert_eq!(next(Level::ONE), NextLevel::Now);
        assert_eq!(next(Level::TWO), NextLevel::In(Duration::from_secs(90)));
    }

    #[test]
    fn members_adopt_the_latest_request_to_stop_or_resume_automatic_feature_level_raises() {
        let start = Instant::now();
        let mut seen = seen(&[(0, [Some(2); 3])], start);
        let mut hear = |holds| {
            let hello = says(2).map(|hello| Hello { holds, ..hello });
            seen.take(vec![(1, hello), (2, says(2))], start);
            seen.next(Level::ONE, SOAK, start + SOAK)
        };
        assert_eq!(hear(1), NextLevel::Held);
        assert_eq!(hear(0), NextLevel::Held, "from a member that has not heard it yet");
        assert_eq!(hear(2), NextLevel::Now);
    }
}
