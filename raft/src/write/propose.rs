//! Appends proposals to the log and returns their verdicts. The leader adds the time and passes
//! them to openraft (append.rs). Other nodes send them to the leader (forward.rs).
//!
//! Rule of this file: never repeat an attempt that may have left a trace in the log.

use crate::city::{CityHandle, Node};
use crate::error::{ProposeError, Refusal, UnknownCause};
use crate::membership::member::Member;
use crate::settings::PROPOSAL_BYTES;
use crate::types::{Command, EntryAnswer, TypeConfig};
use crate::wire::proto;
use bytes::Bytes;
use domain::ids::OrderId;
use domain::{Actor, Proposal, Verdict};
use openraft::errors::{ClientWriteError, ForwardReason, ForwardToLeader, RaftError};
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until, timeout_at};

/// The first pause after an attempt that found no leader. It doubles up to [`LONGEST_PAUSE`].
const PAUSE: Duration = Duration::from_millis(4);
const LONGEST_PAUSE: Duration = Duration::from_millis(64);
/// Time before the deadline in which no further attempt begins, at most a quarter of all time.
/// An attempt that the deadline interrupts would turn "did not happen" into "may have happened".
const LAST_ATTEMPT: Duration = Duration::from_millis(500);

/// A proposal that was decided and committed by a majority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedProposal {
    /// Log index of the proposal. A replica that has applied this index contains its effect.
    pub index: u64,
    /// Whether the command was accepted or rejected.
    pub verdict: Verdict,
}

pub(crate) type ProposeResult = Result<AppliedProposal, ProposeError>;

/// A proposal that waits to be sent to the leader, or to be appended there.
#[derive(Debug)]
pub(crate) struct QueuedProposal {
    pub(crate) proposal: Bytes,
    pub(crate) until: Instant,
    /// False if this node proposes it in the system's name. It may then wait for others.
    pub(crate) is_urgent: bool,
    pub(crate) reply: oneshot::Sender<ProposeResult>,
}

impl CityHandle {
    /// Marks this node as too busy for new orders during this time. A leader then rejects those of
    /// other nodes too. An order makes more work for it than for them, so they may notice nothing.
    pub fn refuse_orders_for(&self, time: Duration) {
        self.node.gate.refuse_orders_for(time);
    }

    /// Returns whether this node is too busy for an order. One that exists may always be repeated,
    /// so that its customer learns of it.
    pub fn refuses_order(&self, id: OrderId) -> bool {
        self.node.refuses_order(id)
    }
}

impl Node {
    fn refuses_order(&self, id: OrderId) -> bool {
        self.gate.refuses_orders()
            && matches!(self.writer.reader().view().recent().order(id), Ok(None))
    }

    pub(crate) async fn propose(&self, wish: &Proposal, deadline: Duration) -> ProposeResult {
        let until = Instant::now() + deadline;
        let proposal = Bytes::from(storage::codec::encode_proposal(wish));
        if proposal.len() > PROPOSAL_BYTES {
            return Err(refused(self.leader(), Refusal::TooLarge));
        }
        // Checked on this node too, since a leader of the first release appends everything that it
        // can read.
        self.check_level(&wish.command).map_err(|why| refused(self.leader(), why))?;
        let place = self.gate.enter(1, proposal.len());
        let _place = place.map_err(|why| refused(self.leader(), why))?;
        let (mut pause, mut leadership) = (PAUSE, self.leadership.subscribe());
        loop {
            leadership.mark_unchanged();
            let refusal = match self.attempt(wish, proposal.clone(), until).await {
                Err(ProposeError::NotProposed { leader, why }) => (leader, why),
                decided => return decided,
            };
            let again = Instant::now() + pause;
            if !is_passing(refusal.1) || again + LAST_ATTEMPT.min(deadline / 4) >= until {
                return Err(refused(refusal.0, refusal.1));
            }
            pause = (pause * 2).min(LONGEST_PAUSE);
            tokio::select! {
                () = sleep_until(again) => {}
                _ = leadership.changed() => {}
            }
        }
    }

    async fn attempt(&self, wish: &Proposal, proposal: Bytes, until: Instant) -> ProposeResult {
        let leader = self.leader();
        let is_here = leader.as_ref().map(|leader| leader.id == self.settings.node_id);
        let queue = match is_here.filter(|_| self.condition.other_city.caller().is_none()) {
            None => return Err(refused(None, Refusal::NoLeader)),
            Some(true) if raises_level(wish) => {
                return Box::pin(self.raise_level(wish, proposal, until)).await;
            }
            Some(true) => &self.appends,
            Some(false) => &self.forward,
        };
        let (reply, outcome) = oneshot::channel();
        let is_urgent = wish.actor != Actor::System;
        if queue.send(QueuedProposal { proposal, until, is_urgent, reply }).await.is_err() {
            return Err(refused(leader, Refusal::Stopped));
        }
        outcome_of(outcome, until).await
    }

    /// Appends a proposal that raises the feature level, if all members support that level.
    async fn raise_level(&self, wish: &Proposal, proposal: Bytes, until: Instant) -> ProposeResult {
        // Prevents a new member between the check that all members support the level and its raise.
        let _alone = self.changing.lock().await;
        self.check_raise(wish).await.map_err(|why| refused(self.leader(), why))?;
        let command = Command { at_ms: self.clock.stamp(), proposal };
        match timeout_at(until, self.raft.client_write(command)).await {
            Ok(Ok(done)) => applied(done.log_id.index(), done.data),
            Ok(Err(RaftError::APIError(error))) => Err(not_written(error)),
            Ok(Err(RaftError::Fatal(_))) => Err(unknown(UnknownCause::Stopped)),
            Err(_) => Err(unknown(UnknownCause::Deadline)),
        }
    }

    /// Handles a message with proposals on the leader. Returns one outcome for each, in the same
    /// order.
    pub(crate) async fn propose_many(
        &self,
        proposals: Vec<Bytes>,
        until: Instant,
    ) -> Vec<ProposeResult> {
        if !self.leadership.borrow().leads || self.condition.other_city.caller().is_some() {
            return vec![Err(refused(self.leader(), Refusal::NoLeader)); proposals.len()];
        }
        let bytes = proposals.iter().map(Bytes::len).sum();
        let _place = match self.gate.enter(proposals.len(), bytes) {
            Ok(place) => place,
            Err(why) => return vec![Err(refused(self.leader(), why)); proposals.len()],
        };
        let mut outcomes = vec![Err(unknown(UnknownCause::Stopped)); proposals.len()];
        let (mut queued, mut raises) = (Vec::with_capacity(proposals.len()), Vec::new());
        for (place, proposal) in proposals.into_iter().enumerate() {
            match self.read_forwarded(&proposal) {
                Ok(wish) if raises_level(&wish) => raises.push((place, wish, proposal)),
                Ok(_) => queued.push((place, proposal)),
                Err(why) => outcomes[place] = Err(refused(None, why)),
            }
        }
        // Queued only after all are checked, so that they are appended together.
        let mut replies = Vec::with_capacity(queued.len());
        for (place, proposal) in queued {
            let (reply, outcome) = oneshot::channel();
            // A late answer would also delay the follower's next message.
            let waiting = QueuedProposal { proposal, until, is_urgent: true, reply };
            match self.appends.send(waiting).await {
                Ok(()) => replies.push((place, outcome)),
                Err(_) => outcomes[place] = Err(refused(None, Refusal::Stopped)),
            }
        }
        for (place, outcome) in replies {
            outcomes[place] = outcome_of(outcome, until).await;
        }
        // Raises of the level come last, because they ask every member first. The other proposals
        // need not wait for that.
        for (place, wish, proposal) in raises {
            outcomes[place] = self.raise_level(&wish, proposal, until).await;
        }
        outcomes
    }

    /// Reads a forwarded proposal and checks that it may be appended. One that some node cannot
    /// read would stop that node.
    fn read_forwarded(&self, proposal: &Bytes) -> Result<Proposal, Refusal> {
        if proposal.len() > PROPOSAL_BYTES {
            return Err(Refusal::TooLarge);
        }
        let wish = storage::codec::decode_proposal(proposal);
        let wish = wish.map_err(|_| Refusal::Unreadable)?;
        self.check_level(&wish.command)?;
        if let domain::Command::PlaceOrder(order) = &wish.command
            && self.refuses_order(order.order_id)
        {
            return Err(Refusal::Overloaded);
        }
        Ok(wish)
    }
}

/// Waits for the outcome of a queued proposal.
async fn outcome_of(reply: oneshot::Receiver<ProposeResult>, until: Instant) -> ProposeResult {
    match timeout_at(until, reply).await {
        Ok(Ok(outcome)) => outcome,
        Ok(Err(_)) => Err(unknown(UnknownCause::Stopped)),
        Err(_) => Err(unknown(UnknownCause::Deadline)),
    }
}

/// Returns whether a proposal raises the city's feature level. Before such a proposal is appended,
/// all members are asked which level they support.
fn raises_level(wish: &Proposal) -> bool {
    matches!(wish.command, domain::Command::RaiseLevel(_))
}

/// Whether a retry in a moment may succeed.
pub(crate) fn is_passing(why: Refusal) -> bool {
    match why {
        Refusal::NoLeader | Refusal::NoQuorum | Refusal::Transferring => true,
        Refusal::Overloaded
        | Refusal::DiskFull
        | Refusal::TooLarge
        | Refusal::Unreadable
        | Refusal::Upgrading
        | Refusal::Stopped => false,
    }
}

pub(crate) fn refused(leader: Option<Member>, why: Refusal) -> ProposeError {
    ProposeError::NotProposed { leader, why }
}

pub(crate) fn unknown(why: UnknownCause) -> ProposeError {
    ProposeError::Unknown { why }
}

pub(crate) fn applied(index: u64, answer: EntryAnswer) -> ProposeResult {
    match answer {
        EntryAnswer::Verdict(verdict) => Ok(AppliedProposal { index, verdict }),
        EntryAnswer::Internal => unreachable!("a command is answered with a verdict"),
    }
}

pub(crate) fn not_written(error: ClientWriteError<TypeConfig>) -> ProposeError {
    match error {
        ClientWriteError::ForwardToLeader(forward) => {
            let (leader, why) = why_forward(forward);
            refused(leader, why)
        }
        ClientWriteError::LogEntryDiscarded(_) => unknown(UnknownCause::LeaderChanged),
        ClientWriteError::ChangeMembershipError(_) | ClientWriteError::PreconditionFailed(_) => {
            unreachable!("a command changes no membership and has no precondition")
        }
    }
}

/// Converts openraft's `ForwardToLeader` error to the known leader and the reason for the
/// rejection. openraft returns this error only before the entry is appended.
pub(crate) fn why_forward(forward: ForwardToLeader<TypeConfig>) -> (Option<Member>, Refusal) {
    let leader = forward.leader_id.zip(forward.leader_node);
    let leader = leader.map(|(id, node)| Member::of(id, &node));
    let why = match forward.reason {
        ForwardReason::NotLeader => Refusal::NoLeader,
        ForwardReason::LeadershipTransfer => Refusal::Transferring,
        ForwardReason::LeaseExpired => Refusal::NoQuorum,
    };
    (leader, why)
}

/// Encodes an outcome for the wire.
pub(crate) fn write_answer(outcome: ProposeResult) -> proto::ProposeAnswer {
    use proto::propose_answer::Result;
    let result = match outcome {
        Ok(AppliedProposal { index, verdict }) => Result::Applied(proto::Applied {
            index,
            verdict: storage::codec::encode_verdict(&verdict),
        }),
        Err(ProposeError::NotProposed { leader, why }) => {
            Result::NotProposed(write_refusal(leader.as_ref(), why))
        }
        Err(ProposeError::Unknown { why }) => Result::Unknown(proto::Unknown {
            doubt: match why {
                UnknownCause::Deadline => proto::Doubt::Deadline,
                UnknownCause::LeaderChanged => proto::Doubt::LeaderChanged,
                UnknownCause::Stopped => proto::Doubt::Stopped,
                UnknownCause::ConnectionLost => proto::Doubt::Unspecified,
            }
            .into(),
        }),
    };
    proto::ProposeAnswer { result: Some(result) }
}

/// Decodes an outcome. It is unknown if the answer is missing or not supported by this node.
pub(crate) fn read_answer(answer: Option<proto::ProposeAnswer>) -> ProposeResult {
    use proto::propose_answer::Result;
    match answer.and_then(|a| a.result) {
        Some(Result::Applied(done)) => match storage::codec::decode_verdict(&done.verdict) {
            Ok(verdict) => Ok(AppliedProposal { index: done.index, verdict }),
            Err(_) => Err(unknown(UnknownCause::ConnectionLost)),
        },
        Some(Result::NotProposed(refusal)) => match read_refusal(refusal) {
            Some((leader, why)) => Err(refused(leader, why)),
            None => Err(unknown(UnknownCause::ConnectionLost)),
        },
        Some(Result::Unknown(doubt)) => Err(unknown(match doubt.doubt() {
            proto::Doubt::Deadline => UnknownCause::Deadline,
            proto::Doubt::LeaderChanged => UnknownCause::LeaderChanged,
            proto::Doubt::Stopped => UnknownCause::Stopped,
            proto::Doubt::Unspecified => UnknownCause::ConnectionLost,
        })),
        None => Err(unknown(UnknownCause::ConnectionLost)),
    }
}

pub(crate) fn write_refusal(leader: Option<&Member>, why: Refusal) -> proto::NotProposed {
    let reason = match why {
        Refusal::NoLeader => proto::Reason::NotLeader,
        Refusal::NoQuorum => proto::Reason::NoQuorum,
        Refusal::Transferring => proto::Reason::Transferring,
        // Nodes of the first release know only one reason for both.
        Refusal::Overloaded | Refusal::DiskFull => proto::Reason::Overloaded,
        Refusal::TooLarge => proto::Reason::TooLarge,
        Refusal::Unreadable => proto::Reason::Unreadable,
        Refusal::Upgrading => proto::Reason::Upgrading,
        Refusal::Stopped => proto::Reason::Stopped,
    };
    proto::NotProposed {
        reason: reason.into(),
        leader: leader.map(proto::Member::from),
        disk_full: why == Refusal::DiskFull,
    }
}

/// Decodes a rejection. `None` if its reason was added in a newer release.
pub(crate) fn read_refusal(refusal: proto::NotProposed) -> Option<(Option<Member>, Refusal)> {
    let why = match refusal.reason() {
        // A peer that stops is no longer the leader, and there may soon be another one.
        proto::Reason::NotLeader | proto::Reason::Stopped => Refusal::NoLeader,
        proto::Reason::NoQuorum => Refusal::NoQuorum,
        proto::Reason::Transferring => Refusal::Transferring,
        proto::Reason::Overloaded if refusal.disk_full => Refusal::DiskFull,
        proto::Reason::Overloaded => Refusal::Overloaded,
        proto::Reason::TooLarge => Refusal::TooLarge,
        proto::Reason::Unreadable => Refusal::Unreadable,
        proto::Reason::Upgrading => Refusal::Upgrading,
        proto::Reason::Unspecified => return None,
    };
    Some((refusal.leader.map(Member::from), why))
}
