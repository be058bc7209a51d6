//! Gives invited members their votes, once they have caught up and make three voters or more.

use super::WITHIN;
use crate::growing::addresses;
use crate::http::AppState;
use crate::http::invited::{CopyProgress, Invitations, progress};
use futures_util::StreamExt;
use node_people::vault::PeerTopic;
use std::collections::BTreeSet;
use std::time::Duration;

/// Two voters would stop when either fails, which is worse than one.
const LEAST_VOTERS: usize = 3;
/// Pause between two looks at members that catch up.
const AGAIN: Duration = Duration::from_millis(500);

pub(super) async fn run(parts: &AppState) {
    let (mut changes, mut leadership) = (parts.city.member_changes(), parts.city.leadership());
    while changes.next().await.is_some() {
        let mut logged = String::new();
        while leadership.wait_for(|now| now.leads).await.is_ok() {
            let Err(why) = promote(parts).await.map_err(|why| format!("{why:#}")) else { break };
            if why != logged {
                tracing::info!("new nodes have no vote yet: {why}");
                logged = why;
            }
            tokio::time::sleep(AGAIN).await;
        }
    }
}

/// Promotes the members that are ready. Succeeds if nothing is left until the members change.
async fn promote(parts: &AppState) -> anyhow::Result<()> {
    let (city, members) = (&parts.city, parts.city.members());
    let voters = members.iter().filter(|(_, votes)| *votes).count();
    if voters > 1 {
        // Promoting two takes two entries, and between them the city still needs its first node.
        // Adding a voter again writes the second one if it is missing, and nothing otherwise.
        city.add_node(addresses::own(parts.setup.file(), city)?).await?;
    }
    if voters == members.len() {
        return Ok(());
    }
    let index = city.read_barrier(WITHIN).await?;
    let waiting = Invitations::read(parts)?.waiting;
    if waiting.is_empty() || voters + waiting.len() < LEAST_VOTERS {
        return Ok(());
    }
    // Entries keep coming, so a member gets a moment for those up to `index`.
    tokio::time::sleep(AGAIN).await;
    let mut own = progress(parts).await;
    own.hears.retain(|id| waiting.contains(id) || members.iter().any(|it| it.1 && it.0.id == *id));
    let (mut ready, mut reasons) = (BTreeSet::new(), Vec::new());
    for id in waiting {
        let answer = parts.vault.ask_about(city, id, PeerTopic::CopyProgress, WITHIN).await;
        let why = match answer.and_then(|it| serde_json::from_slice::<CopyProgress>(&it).ok()) {
            None => "does not answer",
            Some(it) if it.reached < index => "is copying the data",
            Some(it) if it.lacking_keys > own.lacking_keys => "is copying the keys of people",
            Some(it) if !it.hears.is_superset(&own.hears) => "does not reach all other nodes",
            Some(_) => {
                ready.insert(id);
                continue;
            }
        };
        reasons.push(format!("node {id} {why}"));
    }
    anyhow::ensure!(!ready.is_empty() && voters + ready.len() >= LEAST_VOTERS, reasons.join(", "));
    Ok(city.give_votes(ready).await?)
}
