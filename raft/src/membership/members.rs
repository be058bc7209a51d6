//! Changes of the city's members. Only operators make them, one node at a time.
//!
//! Ids are never used again. An empty node with an old id would replay old memberships and could
//! become a majority of one. So a new node gets an id above every one that was ever used. The state
//! stores the highest id, since the membership does not contain removed nodes.

use crate::city::Node;
use crate::error::{MembershipError, Refusal};
use crate::membership::member::Member;
use crate::types::{CityNode, StoredMembership, TypeConfig};
use crate::wire::{self, proto};
use crate::world;
use crate::write::propose::{is_passing, read_refusal, why_forward, write_refusal};
use futures_util::future::join_all;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ChangeMembershipError, ClientWriteError, RaftError};
use openraft::{ChangeMembers, Precondition};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::MutexGuard;
use tokio::time::{Instant, sleep, timeout};

/// Timeout for a transfer of leadership, and for the commit of a membership, in leases.
const TRANSFER_LEASES: u32 = 3;
/// Time in which a new node must receive all data.
pub(crate) const CATCH_UP: Duration = Duration::from_secs(30 * 60);
/// Timeout for the answer of a node that would remain after a removal.
pub(super) const ANSWER_WITHIN: Duration = Duration::from_secs(3);
/// Time in which a new leader must apply the entries from before its election.
const CURRENT_WITHIN: Duration = Duration::from_secs(5);
/// Time for which a request waits for a leader with a lease.
const LEADER_WITHIN: Duration = Duration::from_secs(4);
/// Time for which a change of the members waits for an earlier one.
const TURN_WITHIN: Duration = Duration::from_secs(5);
const CHANGED_MEANWHILE: &str = "the members were changed in the meantime";

/// Request of an operator to the leader.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    Add(Member),
    AddStandby(Member),
    Remove(u64),
    Transfer(Option<u64>),
}

type MembershipResult = Result<(), MembershipError>;

impl Node {
    /// Executes the request, and repeats it for a while if there is no leader or it has no lease. A
    /// new leader has none until a majority has answered its first message.
    pub(crate) async fn operate(self: &Arc<Self>, action: Action) -> MembershipResult {
        let until = Instant::now() + LEADER_WITHIN;
        loop {
            match self.operate_once(action.clone()).await {
                Err(MembershipError::NotProposed { why, .. })
                    if is_passing(why) && Instant::now() < until => {}
                done => return done,
            }
            sleep(Duration::from_millis(self.settings.timings.heartbeat_ms)).await;
        }
    }

    /// Executes the request if this node is the leader, and forwards it to the leader otherwise.
    async fn operate_once(self: &Arc<Self>, action: Action) -> MembershipResult {
        let Some(leader) = self.leader() else {
            return Err(self.not_changed(Refusal::NoLeader));
        };
        if leader.id != self.settings.node_id {
            return self.ask_leader_to(&leader, action).await;
        }
        // Runs in its own task, so that a change is finished even if the operator disconnects.
        let node = self.clone();
        let doing = world::spawn(async move { node.operate_here(action).await });
        doing.await.unwrap_or_else(|e| Err(MembershipError::Unknown(e.to_string())))
    }

    pub(crate) async fn operate_here(self: &Arc<Self>, action: Action) -> MembershipResult {
        match action {
            Action::Add(member) => self.add_node(member).await,
            Action::AddStandby(member) => self.add_standby(&member).await,
            Action::Remove(id) if id == self.settings.node_id => self.remove_myself(id).await,
            Action::Remove(id) => self.remove_node(id).await,
            Action::Transfer(to) => self.transfer_leader(to).await,
        }
    }

    /// Waits for the end of another change, which may be an earlier attempt of the same request.
    pub(super) async fn alone(&self) -> Result<MutexGuard<'_, ()>, MembershipError> {
        let what = "a node is still being added or removed: repeat the request later";
        let turn = timeout(TURN_WITHIN, self.changing.lock()).await;
        turn.map_err(|_| MembershipError::Unknown(what.into()))
    }

    /// Waits until the current membership is committed. A new leader must not change it before.
    pub(super) async fn settled(&self) -> MembershipResult {
        let mut metrics = self.raft.server_metrics();
        let settled = async {
            loop {
                let settled = {
                    let m = metrics.borrow_and_update();
                    m.committed_membership_config == m.membership_config
                };
                if settled {
                    return Ok(());
                }
                metrics.changed().await.map_err(|_| self.not_changed(Refusal::Stopped))?;
            }
        };
        let limit = self.settings.timings.lease() * TRANSFER_LEASES;
        timeout(limit, settled).await.unwrap_or_else(|_| Err(self.not_changed(Refusal::NoQuorum)))
    }

    /// Adds a node as a learner, waits until it has the data, and then makes it a voter.
    async fn add_node(&self, member: Member) -> MembershipResult {
        let before = self.membership();
        check_address(&before, &member)?;
        if before.voter_ids().any(|voter| voter == member.id) {
            // The request is repeated. The entry of the earlier one can be lost until it is
            // committed.
            self.settled().await?;
            if self.membership() != before {
                return Err(MembershipError::Unknown(CHANGED_MEANWHILE.into()));
            }
            if before.membership().get_joint_config().len() == 1 {
                return Ok(());
            }
            // A leader of release 0.2 or earlier has stopped between its two steps.
            let _alone = self.alone().await?;
            return self.change(ChangeMembers::AddVoterIds(BTreeSet::from([member.id]))).await;
        }
        self.add_standby(&member).await?;
        self.allow_refill(member.id, false).await;
        let _alone = self.alone().await?;
        self.change(ChangeMembers::AddVoterIds(BTreeSet::from([member.id]))).await
    }

    /// Adds a node as a learner, and waits until it has the data.
    async fn add_standby(&self, member: &Member) -> MembershipResult {
        let before = self.membership();
        check_address(&before, member)?;
        if before.voter_ids().any(|voter| voter == member.id) {
            let what = format!("node {} has a vote: a standby needs a new id", member.id);
            return Err(MembershipError::Invalid(what));
        }
        let learner = {
            let _alone = self.alone().await?;
            self.settled().await?;
            self.check_number(member.id).await?;
            self.check_newcomer(member).await?;
            let added = self.raft.add_learner(member.id, member.node(), false).await;
            added.map_err(|e| self.explain(e))?
        };
        self.allow_refill(member.id, true).await;
        let caught_up = self.catch_up(member.id, learner.log_id.index());
        timeout(CATCH_UP, caught_up).await.unwrap_or_else(|_| {
            let what = format!("node {} does not have a full copy yet", member.id);
            Err(MembershipError::Unknown(what))
        })
    }

    /// Checks that the id was never used before, except by a current member. The caller must
    /// prevent other membership changes in the meantime.
    pub(super) async fn check_number(&self, id: u64) -> MembershipResult {
        // Applies the entries of earlier leaders before the state is read.
        let current = self.read_barrier(CURRENT_WITHIN).await;
        current.map_err(|_| self.not_changed(Refusal::NoQuorum))?;
        let members = self.membership();
        if members.membership().get_node(&id).is_some() {
            return Ok(());
        }
        let stored = self.stored_members().map_err(|error| {
            tracing::error!(%error, "cannot read who was a member");
            self.not_changed(Refusal::Stopped)
        })?;
        let newest = members.membership().nodes().map(|(id, _)| *id).max().unwrap_or(0);
        let newest = newest.max(highest_node(&stored));
        if id <= newest {
            let what = format!("the id was already used: choose one above {newest}");
            return Err(MembershipError::Invalid(what));
        }
        Ok(())
    }

    /// Waits until a learner has all entries from before it was added. openraft's own wait is part
    /// of adding the learner, and would block other changes, such as its removal.
    async fn catch_up(&self, id: u64, index: u64) -> MembershipResult {
        let mut metrics = self.raft.metrics();
        loop {
            let matched = {
                let m = metrics.borrow_and_update();
                let Some(replication) = &m.replication else {
                    return Err(MembershipError::Unknown("the leader changed meanwhile".into()));
                };
                replication.get(&id).copied()
            };
            match matched {
                Some(matched) if matched.is_some_and(|m| m.index() >= index) => return Ok(()),
                Some(_) => {}
                None if self.membership().membership().get_node(&id).is_some() => {}
                None => return Err(MembershipError::Invalid(format!("node {id} was removed"))),
            }
            metrics.changed().await.map_err(|_| self.not_changed(Refusal::Stopped))?;
        }
    }

    async fn remove_node(&self, id: u64) -> MembershipResult {
        let _alone = self.alone().await?;
        self.settled().await?;
        let membership = self.membership();
        let voters: BTreeSet<u64> = membership.voter_ids().collect();
        if membership.membership().get_node(&id).is_none() {
            return Ok(()); // already removed
        }
        if !voters.contains(&id) {
            return self.change(ChangeMembers::RemoveNodes(BTreeSet::from([id]))).await;
        }
        if voters.len() == 1 {
            let what = "it is the only voting node: add another one first";
            return Err(MembershipError::Invalid(what.into()));
        }
        self.check_remaining(id).await?;
        self.change(ChangeMembers::RemoveVoters(BTreeSet::from([id]))).await
    }

    /// Checks that a majority of the remaining voters answers. Without one, the city could decide
    /// nothing any more, not even add a node.
    async fn check_remaining(&self, without: u64) -> MembershipResult {
        let stored = self.membership();
        let voters: BTreeSet<u64> = stored.voter_ids().filter(|id| *id != without).collect();
        let members = stored.membership().nodes().filter(|(id, _)| voters.contains(*id));
        let asked = members.map(|(id, node)| {
            let member = Member::of(*id, node);
            async move {
                let is_here = member.id == self.settings.node_id;
                let lives = is_here || self.say_hello(&member, ANSWER_WITHIN).await.is_some();
                (member.id, lives)
            }
        });
        let answers = join_all(asked).await;
        let silent: Vec<String> = answers
            .iter()
            .filter(|(_, lives)| !lives)
            .map(|(id, _)| format!("node {id}"))
            .collect();
        if (answers.len() - silent.len()) * 2 > answers.len() {
            return Ok(());
        }
        let what = format!(
            "the city would stop, because {} would remain and does not answer: start that \
             node, or remove it instead",
            silent.join(", "),
        );
        Err(MembershipError::Invalid(what))
    }

    /// Transfers leadership first. The new leader then removes this node.
    async fn remove_myself(&self, id: u64) -> MembershipResult {
        self.transfer_leader(None).await?;
        match self.leader().filter(|leader| leader.id != id) {
            Some(leader) => self.ask_leader_to(&leader, Action::Remove(id)).await,
            None => Err(self.not_changed(Refusal::NoLeader)),
        }
    }

    pub(super) async fn change(&self, change: ChangeMembers<u64, CityNode>) -> MembershipResult {
        let before = *self.membership().log_id();
        let unchanged = Precondition::LastMembershipLogId { last_membership_log_id: before };
        let changed = self.raft.change_membership_if(change, false, [unchanged]).await;
        match changed.map_err(|e| self.explain(e)) {
            // A change of voters can have two steps, and the first one may have been made.
            Err(MembershipError::NotProposed { .. }) if *self.membership().log_id() != before => {
                Err(MembershipError::Unknown("the change was interrupted: repeat it".into()))
            }
            changed => changed.map(|_| ()),
        }
    }

    /// Transfers leadership. Writes are rejected until another node leads. If the target is dead,
    /// an election follows after a timeout, which this node may win again.
    pub(crate) async fn transfer_leader(&self, to: Option<u64>) -> MembershipResult {
        let me = self.settings.node_id;
        if to == Some(me) {
            return Ok(());
        }
        if let Some(to) = to.filter(|to| self.condition.company.declines(*to) && !self.declines()) {
            return Err(MembershipError::Invalid(format!(
                "node {to} cannot be the leader: its disk is almost full, or its clock is \
                 wrong. See its /ready"
            )));
        }
        let Some(to) = to.or_else(|| self.best_successor()) else {
            return Err(MembershipError::Invalid("no other node can be the leader".into()));
        };
        if !self.membership().voter_ids().any(|id| id == to) {
            return Err(MembershipError::Invalid(format!("node {to} cannot vote")));
        }
        let mut leadership = self.leadership.subscribe();
        let triggered = self.raft.trigger().transfer_leader(to).await;
        triggered.map_err(|_| self.not_changed(Refusal::Stopped))?;
        let other = leadership.wait_for(|l| l.leader.as_ref().is_some_and(|l| l.id != me));
        match timeout(self.settings.timings.lease() * TRANSFER_LEASES, other).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(self.not_changed(Refusal::Stopped)),
            Err(_) => Err(MembershipError::Unknown(format!("node {to} is not the leader yet"))),
        }
    }

    /// Returns the voter with the longest log, preferably among those that can lead. Between equal
    /// logs, the region decides.
    pub(crate) fn best_successor(&self) -> Option<u64> {
        let voters: BTreeSet<u64> = self.membership().voter_ids().collect();
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let matched = metrics.replication.as_ref()?.iter();
        matched
            .filter(|(id, _)| voters.contains(id) && **id != self.settings.node_id)
            .max_by_key(|(id, matched)| {
                let can_lead = !self.condition.company.declines(**id);
                (can_lead, matched.map(|m| m.index()), Reverse(self.rank_of(**id)))
            })
            .map(|(id, _)| *id)
    }

    /// Whether a node has left the city, according to the state of this node.
    ///
    /// # Errors
    /// The state cannot be read.
    pub(crate) fn has_left(&self, id: u64) -> io::Result<bool> {
        if self.is_member(id) {
            return Ok(false);
        }
        Ok(is_former(id, &self.stored_members()?))
    }

    /// Returns the members in the applied state, and the highest id that was ever used.
    pub(super) fn stored_members(&self) -> io::Result<proto::StoredMembership> {
        let stored = self.writer.membership().map_err(io::Error::other)?;
        wire::from_bytes(stored.unwrap_or_default().as_slice())
    }

    /// Returns true if this node knows a voter or learner with this id.
    pub(crate) fn is_member(&self, id: u64) -> bool {
        self.membership().membership().get_node(&id).is_some()
    }

    pub(crate) fn membership(&self) -> Arc<StoredMembership> {
        self.raft.server_metrics().borrow_watched().membership_config.clone()
    }

    pub(crate) fn not_changed(&self, why: Refusal) -> MembershipError {
        MembershipError::NotProposed { leader: self.leader(), why }
    }

    pub(crate) fn explain(
        &self,
        error: RaftError<TypeConfig, ClientWriteError<TypeConfig>>,
    ) -> MembershipError {
        match error {
            RaftError::Fatal(e) => MembershipError::Unknown(e.to_string()),
            RaftError::APIError(ClientWriteError::ForwardToLeader(forward)) => {
                let (leader, why) = why_forward(forward);
                MembershipError::NotProposed { leader, why }
            }
            RaftError::APIError(ClientWriteError::LogEntryDiscarded(_)) => {
                MembershipError::Unknown("the leader changed meanwhile".into())
            }
            RaftError::APIError(ClientWriteError::PreconditionFailed(_)) => {
                MembershipError::Unknown(CHANGED_MEANWHILE.into())
            }
            RaftError::APIError(ClientWriteError::ChangeMembershipError(e)) => match e {
                // A new leader must commit its first entry before. The request is repeated.
                ChangeMembershipError::UncommittedLeaderLog(_) => {
                    self.not_changed(Refusal::NoQuorum)
                }
                ChangeMembershipError::InProgress(_)
                | ChangeMembershipError::EmptyMembership(_)
                | ChangeMembershipError::LearnerNotFound(_)
                | ChangeMembershipError::UnsupportedMembershipTransition(_)
                | ChangeMembershipError::UnprovenReadWriteIntersection(_)
                | ChangeMembershipError::WriteVoterWithoutReceiveLogs(_)
                | ChangeMembershipError::UserDefined(_)
                | ChangeMembershipError::NodeMetadataChanged(_) => {
                    MembershipError::Invalid(e.to_string())
                }
            },
        }
    }

    async fn ask_leader_to(&self, leader: &Member, action: Action) -> MembershipResult {
        use proto::operate_request::Action as WireAction;
        let Some(mut links) = self.peers.links(leader.id, &leader.raft_addr) else {
            return Err(self.not_changed(Refusal::NoLeader));
        };
        let action = match action {
            Action::Add(member) => WireAction::AddNode((&member).into()),
            Action::AddStandby(member) => WireAction::AddStandby((&member).into()),
            Action::Remove(id) => WireAction::RemoveNode(id),
            Action::Transfer(to) => WireAction::TransferLeader(proto::TransferLeader { to }),
        };
        let route = Some(self.peers.route(leader.id));
        let request = proto::OperateRequest { route, action: Some(action) };
        match links.urgent.operate(request).await {
            Ok(response) => read_done(response.into_inner()),
            Err(status) if crate::peers::transport::was_not_sent(&status) => {
                Err(self.not_changed(Refusal::NoLeader))
            }
            Err(status) if status.code() == tonic::Code::InvalidArgument => {
                let what = "the leader's release cannot do this: upgrade all nodes first";
                Err(MembershipError::Invalid(what.into()))
            }
            Err(status) => Err(MembershipError::Unknown(status.to_string())),
        }
    }
}

/// Checks that no member has this id and another address.
fn check_address(before: &StoredMembership, member: &Member) -> MembershipResult {
    let known = before.membership().get_node(&member.id);
    if known.is_some_and(|node| *node != member.node()) {
        let what = format!("node {} is a member with another address", member.id);
        return Err(MembershipError::Invalid(what));
    }
    Ok(())
}

/// Returns the highest id that any node had, according to the state.
pub(crate) fn highest_node(members: &proto::StoredMembership) -> u64 {
    let nodes = members.membership.iter().flat_map(|membership| membership.nodes.keys());
    nodes.copied().max().unwrap_or(0).max(members.highest_node)
}

pub(crate) fn read_action(request: proto::OperateRequest) -> Option<Action> {
    use proto::operate_request::Action as WireAction;
    Some(match request.action? {
        WireAction::AddNode(member) => Action::Add(member.into()),
        WireAction::AddStandby(member) => Action::AddStandby(member.into()),
        WireAction::RemoveNode(id) => Action::Remove(id),
        WireAction::TransferLeader(proto::TransferLeader { to }) => Action::Transfer(to),
    })
}

pub(crate) fn write_done(done: MembershipResult) -> proto::OperateResponse {
    use proto::operate_response::Result;
    let result = match done {
        Ok(()) => Result::Done(true),
        Err(MembershipError::NotProposed { leader, why }) => {
            Result::Refused(write_refusal(leader.as_ref(), why))
        }
        Err(MembershipError::Invalid(why)) => Result::Invalid(why),
        Err(MembershipError::Unknown(why)) => Result::Unknown(why),
    };
    proto::OperateResponse { result: Some(result) }
}

fn read_done(response: proto::OperateResponse) -> MembershipResult {
    use proto::operate_response::Result;
    match response.result {
        Some(Result::Done(_)) => Ok(()),
        Some(Result::Refused(refusal)) => Err(match read_refusal(refusal) {
            Some((leader, why)) => MembershipError::NotProposed { leader, why },
            None => MembershipError::Unknown(
                "the leader refused for a reason that this release does not support".into(),
            ),
        }),
        Some(Result::Invalid(why)) => Err(MembershipError::Invalid(why)),
        Some(Result::Unknown(why)) => Err(MembershipError::Unknown(why)),
        None => Err(MembershipError::Unknown("the leader's answer is empty".into())),
    }
}

/// Whether this id belonged to a member that was removed. A new node that this node does not know
/// yet has a higher id than all earlier ones.
fn is_former(id: u64, members: &proto::StoredMembership) -> bool {
    let mut nodes = members.membership.iter().flat_map(|membership| membership.nodes.keys());
    id <= highest_node(members) && !nodes.any(|member| *member == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removed_nodes_are_distinguished_from_members_and_new_nodes() {
        let found = |id: u64, members: &[u64], highest_node: u64| {
            let nodes = members.iter().map(|id| (*id, proto::Node::default())).collect();
            let membership = Some(proto::Membership { configs: Vec::new(), nodes });
            is_former(id, &proto::StoredMembership { log_id: None, membership, highest_node })
        };
        assert!(found(2, &[1, 3, 4], 4), "replaced by node 4");
        assert!(found(4, &[1, 2, 3], 4), "the newest one");
        assert!(found(2, &[1, 3, 4], 0), "a city of level 1 does not write the highest down");
        assert!(!found(3, &[1, 3, 4], 4), "a member");
        assert!(!found(5, &[1, 3, 4], 4), "a new node that this one has not heard of");
        assert!(!found(1, &[], 0), "an empty node knows nobody");
    }
}
