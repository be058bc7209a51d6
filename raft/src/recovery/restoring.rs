//! Prepares the folder of a stopped node as the start of a restored city.

use crate::log_store::LogStore;
use crate::membership::identity;
use crate::membership::member::Member;
use crate::membership::own_address;
use crate::recovery::repair;
use crate::settings::WallClock;
use crate::state_machine::StateMachine;
use crate::types::{CityNode, Membership, TypeConfig};
use crate::wire;
use openraft::alias::{EntryOf, LogIdOf};
use openraft::entry::RaftEntry;
use openraft::storage::RaftLogStorage;
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use storage::Writer;

/// Marks the city in this folder as restored by increasing its incarnation number, which it
/// returns. From then on, nodes of the original city and nodes that are filled from this folder
/// reject each other. `members`, if not empty, replace the stored ones, for a copy at other
/// addresses. A repeated call increases the number again, which is harmless.
///
/// # Errors
/// The folder contains no city, or it cannot be read or written.
pub async fn restore(writer: Writer, members: &[Member]) -> io::Result<u64> {
    if repair::is_needed(writer.data_dir()) {
        return Err(repair::unfit_for_restore());
    }
    let writer = Arc::new(writer);
    let log = LogStore::open(writer.log())?;
    let machine = StateMachine::open(writer.clone(), 0, WallClock::default())?;
    machine.stand_for_the_log(&log).await?;
    if own_address::members(&log, &machine).await?.is_empty() {
        return Err(io::Error::other("this folder contains no city"));
    }
    // Must come first, so that a folder with other members never calls the original city.
    let incarnation = identity::next_incarnation(writer.data_dir())?;
    if !members.is_empty() {
        replace_members(&writer, log, members).await?;
    }
    writer.flush().map_err(io::Error::other)?;
    Ok(incarnation)
}

/// Appends a log entry that replaces the members of the city, as if the last leader had written it.
async fn replace_members(writer: &Writer, mut log: LogStore, members: &[Member]) -> io::Result<()> {
    let last = log.get_log_state().await?.last_log_id;
    let last = last.ok_or_else(|| io::Error::other("the log is empty"))?;
    let voters: BTreeSet<u64> = members.iter().map(|member| member.id).collect();
    let nodes: BTreeMap<u64, CityNode> = members.iter().map(|m| (m.id, m.node())).collect();
    let membership = Membership::new(vec![voters], nodes).map_err(io::Error::other)?;
    let id = LogIdOf::<TypeConfig>::new(*last.committed_leader_id(), last.index() + 1);
    let entry = EntryOf::<TypeConfig>::new_membership(id, membership);
    let db = writer.log();
    db.append(vec![(entry.index(), wire::to_bytes(&wire::entry(&entry)))]).await?;
    let (done, synced) = tokio::sync::oneshot::channel();
    db.sync(Box::new(move |result| drop(done.send(result))))?;
    synced.await.map_err(io::Error::other)?
}
