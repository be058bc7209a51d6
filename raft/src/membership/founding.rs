//! Founding of a city. It happens once, with nodes that are all empty at the same moment, and never
//! if any of them has data.
//!
//! The founder with the lowest number asks all others. If each of them answers and is empty, it
//! sends them the numbers of their data folders, stores these itself, and begins the log. Until
//! then a founder is closed: it does not vote and accepts no entry, since an emptied disk may have
//! forgotten votes and acknowledged entries. A founder opens when its own folder is among those
//! that the city was founded with. An emptied disk has a new folder, which is not among them.

use crate::city::Node;
use crate::error::{MembershipError, Refusal};
use crate::membership::identity::Founder;
use crate::membership::member::Member;
use crate::peers::hello::Hello;
use crate::types::CityNode;
use crate::wire::proto;
use crate::world;
use futures_util::future::join_all;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{InitializeError, RaftError};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tonic::Status;

/// Timeout for the answer of a founder, which is then asked again. Long enough for a busy machine.
const WITHIN: Duration = Duration::from_secs(2);

/// Whether this node votes and accepts entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Participation {
    /// The node is still starting. Requests of other nodes wait until it has finished.
    Starting,
    /// The node votes and accepts entries.
    Takes,
    /// The node is empty and waits until the city is founded with it. Contains what is still
    /// missing.
    Waits(String),
    /// The node is configured as a founder and is empty, although other founders have data.
    /// Contains advice for operators.
    Emptied(String),
}

impl Participation {
    /// Returns the reason for which the node does not take part, for operators.
    pub(crate) fn closed(&self) -> Option<&str> {
        match self {
            Self::Starting | Self::Takes => None,
            Self::Waits(why) | Self::Emptied(why) => Some(why),
        }
    }
}

impl Node {
    /// Ends the start of this node, and lets it answer the requests of other nodes that have waited
    /// since it began to listen.
    pub(crate) async fn begin_to_take_part(&self, is_member: bool) {
        if is_member {
            // openraft publishes the members a moment after its start.
            let mut metrics = self.raft.server_metrics();
            while metrics.borrow_and_update().membership_config.membership().nodes().count() == 0 {
                if metrics.changed().await.is_err() {
                    break;
                }
            }
        }
        let closed = self.settings.founds && !self.has_data.load(Ordering::Acquire);
        self.part.send_replace(match closed {
            true => Participation::Waits("the city is not founded yet".to_owned()),
            false => Participation::Takes,
        });
    }

    /// Tries once to found the city with these members, or to confirm that it is founded.
    pub(crate) async fn bootstrap(
        &self,
        members: Vec<Member>,
        objection: impl Future<Output = Option<String>>,
    ) -> Result<(), MembershipError> {
        let own = self.settings.node_id;
        let count = members.len();
        let members: BTreeMap<u64, Member> = members.into_iter().map(|m| (m.id, m)).collect();
        if members.len() != count || !members.contains_key(&own) {
            let what = "the members must have different ids and include this node";
            return Err(MembershipError::Invalid(what.into()));
        }
        if self.has_data.load(Ordering::Acquire) {
            return Ok(());
        }
        let others: Vec<&Member> = members.values().filter(|member| member.id != own).collect();
        let answers = join_all(others.iter().map(|to| self.say_hello(to, WITHIN))).await;
        let answers: Vec<_> = others.iter().copied().zip(answers).collect();
        if let Some((member, with_data)) = somebody_with_data(&answers, own, self.folder.number()) {
            let founders = with_data.founders.iter();
            let founders: Vec<_> = founders.map(|(id, folder)| founder(*id, *folder)).collect();
            if self.joins(&founders).await {
                return Ok(());
            }
            return Err(self.stays_out(Participation::Emptied(emptied(own, member))));
        }
        if let Some(advice) = self.other_city() {
            return Err(self.stays_out(Participation::Waits(advice)));
        }
        let first = members.keys().next().copied().unwrap_or(own);
        let mut founders = vec![founder(own, self.folder.number())];
        for (member, answer) in &answers {
            match answer.as_ref().map(|hello| (hello.empty, hello.folder)) {
                Some((Some(true), folder)) => founders.push(founder(member.id, folder)),
                Some(_) => return Err(self.stays_out(Participation::Waits(too_old(member)))),
                None => return Err(self.stays_out(Participation::Waits(away(member)))),
            }
        }
        if first != own {
            // Another founder may have opened this node in the meantime.
            if *self.part.borrow() == Participation::Takes {
                return Ok(());
            }
            let what = format!("the city is not founded yet: node {first} does that");
            return Err(self.stays_out(Participation::Waits(what)));
        }
        if let Some(why) = objection.await {
            return Err(self.stays_out(Participation::Waits(why)));
        }
        founders.sort_unstable_by_key(|founder| founder.id);
        self.found(&others, founders, &members).await
    }

    /// Founds the city after all other members were found empty. Asks them again first: if they are
    /// still empty and have the same data folders, all were empty at one moment, so none has an
    /// earlier city.
    async fn found(
        &self,
        others: &[&Member],
        founders: Vec<Founder>,
        members: &BTreeMap<u64, Member>,
    ) -> Result<(), MembershipError> {
        let told = others.iter().map(|to| self.tell_founders(to, founders.clone(), WITHIN));
        for (member, answer) in others.iter().zip(join_all(told).await) {
            let joins = |hello: &Hello| {
                hello.empty == Some(true)
                    && hello.takes_part
                    && founders.contains(&founder(member.id, hello.folder))
            };
            if !answer.as_ref().is_some_and(joins) {
                return Err(self.stays_out(Participation::Waits(away(member))));
            }
        }
        if !self.joins(&founders).await {
            return Err(self.not_founded());
        }
        // Set before the data exists: from here on this node must not report that it is empty.
        self.has_data.store(true, Ordering::Release);
        let nodes: BTreeMap<u64, CityNode> =
            members.iter().map(|(id, m)| (*id, m.node())).collect();
        match self.raft.initialize(nodes).await {
            // The city was founded before, which is the requested result.
            Err(RaftError::APIError(InitializeError::NotAllowed(_))) => Ok(()),
            Err(RaftError::APIError(
                e @ (InitializeError::NotInMembers(_) | InitializeError::InvalidMembership(_)),
            )) => Err(MembershipError::Invalid(e.to_string())),
            Err(RaftError::Fatal(_)) => Err(self.not_changed(Refusal::Stopped)),
            Ok(()) => {
                // There is no leader yet that an election could disturb, so it starts at once.
                let elected = self.raft.trigger().elect(false).await;
                elected.map_err(|_| self.not_changed(Refusal::Stopped))
            }
        }
    }

    /// Handles a node's announcement that it will found the city with these nodes and data folders.
    /// This node joins if it is empty and among them, and knows of no earlier city.
    pub(crate) async fn hears_of_founding(&self, founders: &[Founder]) {
        if !self.has_data.load(Ordering::Acquire) && self.other_city().is_none() {
            self.joins(founders).await;
        }
    }

    /// Lets this empty node vote and accept entries if the city was founded with its folder.
    /// Returns whether it does.
    pub(crate) async fn joins(&self, founders: &[Founder]) -> bool {
        let own = founder(self.settings.node_id, self.folder.number());
        if !founders.contains(&own) {
            return false;
        }
        let (folder, founders) = (Arc::clone(&self.folder), founders.to_vec());
        let written = world::blocking(move || folder.set_founders(&founders)).await;
        match written.and_then(|written| written) {
            Ok(()) => {
                self.part.send_if_modified(|part| {
                    let opens = part.closed().is_some();
                    if opens {
                        *part = Participation::Takes;
                    }
                    opens
                });
                *self.part.borrow() == Participation::Takes
            }
            Err(error) => {
                tracing::error!(%error, "the first members of the city cannot be stored");
                false
            }
        }
    }

    /// Stores the reason for which the node neither votes nor accepts entries, and logs it once.
    fn stays_out(&self, why: Participation) -> MembershipError {
        self.part.send_if_modified(|part| {
            // A node with data may be unreachable for a moment, which does not change the reason.
            let stays = *part == why || matches!((&*part, &why), (Participation::Emptied(_), _));
            let closed = part.closed().is_some();
            if stays || !closed {
                return false;
            }
            match &why {
                Participation::Emptied(why) => tracing::error!("{why}"),
                Participation::Waits(why) => tracing::info!("{why}"),
                Participation::Starting | Participation::Takes => {}
            }
            *part = why;
            true
        });
        self.not_founded()
    }

    fn not_founded(&self) -> MembershipError {
        self.not_changed(Refusal::NoLeader)
    }

    /// Adopts the name of the restored city whose node is calling, if this node is empty and waits
    /// to be added to a city.
    pub(crate) async fn follow_incarnation(&self, city: &str) -> Result<(), Status> {
        if self.settings.founds || self.has_data.load(Ordering::Acquire) {
            return Ok(()); // the next check of the city rejects the request
        }
        let (folder, name) = (Arc::clone(&self.folder), city.to_owned());
        match world::blocking(move || folder.follow(&name)).await.and_then(|followed| followed) {
            Ok(false) => Ok(()),
            Ok(true) => {
                tracing::info!(city, "this node becomes one of a restored city");
                Ok(())
            }
            Err(error) => Err(Status::internal(format!("cannot write the incarnation: {error}"))),
        }
    }

    /// Checks whether this node may vote. An empty node may vote in a city that is being founded,
    /// or if it continues from a restored folder. Otherwise it must have lost its disk, with
    /// entries that it had acknowledged. Its vote could then elect a leader without these entries.
    ///
    /// # Errors
    /// The node may not vote.
    pub(crate) fn may_vote(&self) -> Result<(), Status> {
        let id = self.settings.node_id;
        let has_data = self.has_data.load(Ordering::Acquire);
        let founds = || self.folder.founders().contains(&founder(id, self.folder.number()));
        if has_data || founds() || self.folder.is_restored() {
            return Ok(());
        }
        Err(Status::data_loss(format!(
            "node {id} has no data yet: it cannot vote until it has a copy"
        )))
    }

    /// Checks the identity of a leader whose message is about to change this node's log or state.
    /// Records that this node is no longer empty.
    pub(crate) fn takes_from(self: &Arc<Self>, route: &proto::Route) -> Result<(), Status> {
        self.bears_caller(route.from, route.process)?;
        self.has_data.store(true, Ordering::Release);
        self.condition.heard.note(route.from);
        Ok(())
    }

    /// Waits until this node has finished starting, and checks that it votes and accepts entries.
    ///
    /// # Errors
    /// This node neither votes nor accepts entries.
    pub(crate) async fn takes_part(&self) -> Result<(), Status> {
        let mut part = self.part.subscribe();
        let started = part.wait_for(|part| *part != Participation::Starting).await;
        let part = started.map_err(|_| Status::aborted("this node has stopped"))?;
        match part.closed() {
            // This code makes leaders of all releases wait before they send again.
            Some(why) => Err(Status::data_loss(why)),
            None => Ok(()),
        }
    }
}

fn founder(id: u64, folder: u64) -> Founder {
    Founder { id, folder }
}

/// Returns a node that has data, preferably one that lists this node's data folder among the
/// founders.
fn somebody_with_data<'a>(
    answers: &'a [(&'a Member, Option<Hello>)],
    own: u64,
    folder: u64,
) -> Option<(&'a Member, &'a Hello)> {
    let with_data = answers.iter().filter_map(|(member, answer)| {
        let hello = answer.as_ref().filter(|hello| hello.empty == Some(false))?;
        Some((*member, hello))
    });
    with_data.max_by_key(|(_, hello)| hello.founders.contains(&(own, folder)))
}

fn emptied(own: u64, with_data: &Member) -> String {
    format!(
        "node {own} is empty, but node {} has the data of an existing city. If node {own} has \
         lost its disk, replace it with a node that has a new id: `fdctl config join`, `fdctl \
         node add`, `fdctl node remove {own}`. If a majority of the nodes have lost their \
         disks, see `fdnode restore --help` to continue the city from node {}",
        with_data.id, with_data.id
    )
}

fn away(member: &Member) -> String {
    let Member { id, raft_addr, .. } = member;
    format!("the city is not founded yet: node {id} does not answer at {raft_addr}")
}

fn too_old(member: &Member) -> String {
    format!(
        "the city is not founded yet: node {} runs a release that cannot say whether it has data. \
         Install the same release on all nodes",
        member.id
    )
}
