//! Steps by which a city grows through invitations. Only the leader can take them.

use crate::city::CityHandle;
use crate::error::{MembershipError, Refusal};
use crate::membership::member::Member;
use crate::membership::members::{ANSWER_WITHIN, highest_node};
use crate::membership::own_address;
use futures_util::future::{BoxFuture, join_all};
use futures_util::stream::{self, BoxStream, StreamExt};
use openraft::ChangeMembers;
use openraft::async_runtime::WatchReceiver;
use std::collections::{BTreeMap, BTreeSet};

type Changing<'a> = BoxFuture<'a, Result<(), MembershipError>>;

impl CityHandle {
    /// Yields at once, and after each change of the members or the leader, until the node stops.
    pub fn member_changes(&self) -> BoxStream<'static, ()> {
        let later = stream::unfold(self.node.raft.server_metrics(), |mut metrics| async move {
            metrics.changed().await.ok()?;
            Some(((), metrics))
        });
        stream::iter([()]).chain(later).boxed()
    }

    /// Lists the members, each with true if it votes.
    pub fn members(&self) -> Vec<(Member, bool)> {
        let stored = self.node.membership();
        let votes = |id: u64| stored.voter_ids().any(|voter| voter == id);
        stored.membership().nodes().map(|(id, node)| (Member::of(*id, node), votes(*id))).collect()
    }

    /// Lists the members that answer this node now, including itself.
    pub fn answering_members(&self) -> BoxFuture<'_, Vec<Member>> {
        let mut asked = Vec::new();
        for (member, _) in self.members() {
            asked.push(async move {
                let answers = member.id == self.node.settings.node_id
                    || self.node.say_hello(&member, ANSWER_WITHIN).await.is_some();
                answers.then_some(member)
            });
        }
        Box::pin(async { join_all(asked).await.into_iter().flatten().collect() })
    }

    /// Returns the highest id that a node of the city ever had.
    ///
    /// # Errors
    /// The state cannot be read.
    pub fn highest_node_id(&self) -> Result<u64, MembershipError> {
        let stored = self.node.stored_members();
        Ok(highest_node(&stored.map_err(|_| self.node.not_changed(Refusal::Stopped))?))
    }

    /// Gives the only node of a city other addresses. It can start with the previous ones until
    /// [`Self::forget_former_addresses`].
    ///
    /// # Errors
    /// `Invalid` if the city has other members, which might lose their connection.
    pub fn change_addresses(&self, own: Member) -> Changing<'_> {
        Box::pin(async move {
            let _alone = self.node.alone().await?;
            self.node.settled().await?;
            let before = match self.members().as_slice() {
                [(only, _)] if only.id == own.id => only.raft_addr.clone(),
                _ => {
                    let what = "only the single node of a city can change its address";
                    return Err(MembershipError::Invalid(what.into()));
                }
            };
            own_address::note_former(self.node.writer.data_dir(), &before).map_err(|error| {
                MembershipError::Invalid(format!("cannot write to the data folder: {error}"))
            })?;
            self.node.change(ChangeMembers::SetNodes(BTreeMap::from([(own.id, own.node())]))).await
        })
    }

    /// Notes that the configuration has the address that the city has stored for this node.
    pub fn forget_former_addresses(&self) {
        own_address::forget_former(self.node.writer.data_dir());
    }

    /// Adds a node that has not started yet, without a vote.
    ///
    /// # Errors
    /// `Invalid` if its id was used before.
    pub fn expect_node(&self, member: Member) -> Changing<'_> {
        Box::pin(async move {
            let _alone = self.node.alone().await?;
            self.node.settled().await?;
            self.node.check_number(member.id).await?;
            let nodes = BTreeMap::from([(member.id, member.node())]);
            self.node.change(ChangeMembers::AddNodes(nodes)).await
        })
    }

    /// Gives several members their votes in one change. They must have caught up.
    ///
    /// # Errors
    /// `Invalid` if one of them is no member.
    pub fn give_votes(&self, ids: BTreeSet<u64>) -> Changing<'_> {
        Box::pin(async move {
            let _alone = self.node.alone().await?;
            self.node.settled().await?;
            for id in &ids {
                self.node.allow_refill(*id, false).await;
            }
            self.node.change(ChangeMembers::AddVoterIds(ids)).await
        })
    }
}
