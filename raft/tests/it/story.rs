//! Runs a test scenario in the domain's test language on three real nodes, with a clock that the
//! test controls.

use crate::group::{Group, PATIENCE, TestNode, is_yes, within};
use domain::script::Script;
use domain::time::Timestamp;
use domain::{Actor, Command, Event, Level, Proposal, Verdict};
use futures_util::future::join_all;
use raft::{AppliedProposal, CityHandle, ProposeError, WallClock};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

/// Three real nodes, their clock, and an in-memory model of the city that turns lines of a test
/// scenario into commands.
pub(crate) struct ScriptedGroup {
    pub(crate) group: Group,
    now_ms: Arc<AtomicI64>,
    pub(crate) script: Script,
    pub(crate) replayed: usize,
}

impl ScriptedGroup {
    pub(crate) async fn begins(setup: &str) -> Self {
        Self::begins_in(Group::new(), setup).await
    }

    /// Begins a test scenario with long timeouts, so that a stall of the machine causes no
    /// election.
    pub(crate) async fn steady(setup: &str) -> Self {
        Self::begins_in(Group::steady(), setup).await
    }

    async fn begins_in(mut group: Group, setup: &str) -> Self {
        let mut script = Script::new();
        script.run(setup);
        let now_ms = Arc::new(AtomicI64::new(script.entries[0].0.0));
        let turned = Arc::clone(&now_ms);
        group.wall_clock = WallClock::of(move || turned.load(Ordering::SeqCst));
        group.found().await;
        // Raises the city to the same level as the script's own city.
        for level in Level::ONE.next().0..=Level::NEWEST.0 {
            group.raise_level(1, level).await;
        }
        let mut story = Self { group, now_ms, script, replayed: 0 };
        story.catch_up().await;
        story
    }

    pub(crate) fn turn_to(&self, at: Timestamp) {
        self.now_ms.store(at.0, Ordering::SeqCst);
    }

    /// Proposes to the real nodes all commands that the test's in-memory model of the city has
    /// decided so far.
    pub(crate) async fn catch_up(&mut self) {
        self.catch_up_at(1).await;
    }

    /// Proposes, through this node, all commands that the test's in-memory model of the city has
    /// decided since the last call.
    pub(crate) async fn catch_up_at(&mut self, node: u64) {
        for (at, actor, command) in self.script.entries[self.replayed..].iter().cloned() {
            self.turn_to(at);
            let command = self.here(node, command);
            let applied =
                self.group.propose(node, &proposal(actor, command)).await.expect("a verdict");
            assert!(is_yes(&applied), "{applied:?}");
        }
        self.replayed = self.script.entries.len();
    }

    /// Adapts a command from the in-memory model to the real nodes. A gateway's answer names its
    /// request by a log index, which differs between the two.
    pub(crate) fn here(&self, node: u64, command: Command) -> Command {
        let Command::RecordGatewayAnswer(mut answer) = command else {
            return command;
        };
        let open = self.group.nodes[&node].reader.outbox(None, 1).expect("readable");
        let (work_id, _) = open.first().expect("the gateway is being asked");
        answer.work_id = *work_id;
        Command::RecordGatewayAnswer(answer)
    }

    /// Converts lines of the domain's test language to proposals. All lines must have the same
    /// time, which is returned too.
    pub(crate) async fn asked(&mut self, lines: &[String]) -> (Timestamp, Vec<Proposal>) {
        let mut at = Timestamp(0);
        let mut asked = Vec::new();
        for line in lines {
            let (moment, wishes) = self.script.commands(line);
            at = moment;
            asked.extend(wishes.into_iter().map(|(actor, wish)| proposal(actor, wish)));
        }
        self.catch_up().await;
        (at, asked)
    }

    /// Sends all proposals at once, spread over the nodes. Returns the verdicts in the same order.
    pub(crate) async fn decide(&self, asked: &[Proposal]) -> Vec<Verdict> {
        let decided = asked.iter().enumerate().map(|(number, wish)| async move {
            let node = 1 + number as u64 % 3;
            self.group.propose(node, wish).await.expect("a verdict").verdict
        });
        join_all(decided).await
    }

    /// Converts a line of the domain's test language to a proposal. The line must describe exactly
    /// one command.
    pub(crate) fn wish(&mut self, line: &str) -> Proposal {
        let (_, wishes) = self.script.commands(line);
        let [(actor, command)] = wishes.as_slice() else { panic!("{} wishes", wishes.len()) };
        proposal(actor.clone(), command.clone())
    }

    /// Sends a proposal to this node, and repeats it until there is a verdict.
    pub(crate) async fn say(&self, node: u64, wish: &Proposal) -> Verdict {
        said(&self.group.city(node), wish).await
    }

    /// Returns the number of matching events, after checking that it is the same on every node.
    pub(crate) async fn told(&self, which: impl Fn(&Event) -> bool) -> usize {
        self.group.same_history().await;
        let counts: Vec<_> = self.group.nodes.values().map(|node| told(node, &which)).collect();
        assert!(counts.iter().all(|count| *count == counts[0]), "{counts:?}");
        counts[0]
    }
}

fn told(node: &TestNode, which: impl Fn(&Event) -> bool) -> usize {
    let feed = node.reader.view().feed(storage::Cursor::after_entry(0), 1_000).expect("readable");
    feed.events.iter().filter(|told| which(&told.event)).count()
}

/// Sends a proposal again and again until it gets a verdict, as the apps do.
pub(crate) async fn said(city: &CityHandle, wish: &Proposal) -> Verdict {
    within(async {
        loop {
            match city.propose(wish, PATIENCE).await {
                Ok(AppliedProposal { verdict, .. }) => return verdict,
                Err(ProposeError::NotProposed { .. } | ProposeError::Unknown { .. }) => {
                    tokio::task::yield_now().await;
                }
            }
        }
    })
    .await
}

pub(crate) fn proposal(actor: Actor, command: Command) -> Proposal {
    Proposal { actor, request_id: "story".to_owned(), command }
}
