//! The stored list of invitations for servers, and the progress of those that have joined.

use crate::http::NodeParts;
use crate::setup::store;
use domain::Command;
use domain::setup::SetupPart;
use domain::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Serialize, Deserialize)]
pub(crate) struct Invitation {
    pub(crate) id: u64,
    pub(crate) secret_hash: [u8; 32],
    pub(crate) expires_at: Timestamp,
    /// Id and address of the node that has used it. `None` while it is open.
    pub(crate) used_by: Option<(u64, String)>,
}

/// Invitations that have not expired, and those whose node still waits for its vote.
pub(crate) struct Invitations {
    pub(crate) version: u64,
    pub(crate) all: Vec<Invitation>,
    /// Ids of the invited members without a vote. Other such members are standbys.
    pub(crate) waiting: Vec<u64>,
}

impl Invitations {
    /// Reads the list from this replica.
    pub(crate) fn read(parts: &NodeParts) -> anyhow::Result<Self> {
        let stored = store::read(&parts.reader.view(), &parts.vault, SetupPart::Invitations)?;
        let mut all: Vec<Invitation> = stored.value.unwrap_or_default();
        let (members, now) = (parts.city.members(), parts.clock.now());
        let waiting = |invitation: &Invitation| {
            let (id, address) = invitation.used_by.as_ref()?;
            let (member, votes) = members.iter().find(|(member, _)| member.id == *id)?;
            (!votes && member.raft_addr == *address).then_some(*id)
        };
        all.retain(|it| now < it.expires_at || waiting(it).is_some());
        Ok(Self { version: stored.version, waiting: all.iter().filter_map(waiting).collect(), all })
    }

    /// Makes the command that stores the list, unless somebody has changed it since it was read.
    pub(crate) fn command(&self, parts: &NodeParts) -> anyhow::Result<Command> {
        store::command(&parts.vault, SetupPart::Invitations, self.version, Some(&self.all))
    }
}

/// Report of a node on whether it could carry the city.
#[derive(Serialize, Deserialize)]
pub(crate) struct CopyProgress {
    /// Log index up to which it knows all people.
    pub(crate) reached: u64,
    /// Number of these people whose keys it lacks.
    pub(crate) lacking_keys: usize,
    /// Ids of the members that answer it.
    pub(crate) hears: BTreeSet<u64>,
}

pub(crate) async fn progress(parts: &NodeParts) -> CopyProgress {
    let hears = parts.city.answering_members().await.iter().map(|it| it.id).collect();
    let reached = *parts.reached.borrow();
    CopyProgress { reached, lacking_keys: parts.vault.people().lacking_count(), hears }
}
