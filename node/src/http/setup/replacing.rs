//! Replaces the keys and the authority of a served city (docs/adr/0035-joining.md).
//!
//! 1. One node makes new keys and sends them to every member, which stores them in its folder.
//! 2. An entry of the log decides on them. It has only their id, since the old keys open the log.
//! 3. Each node writes them into its file, and starts again.
//!
//! A node that misses the entry can no longer talk to the others. It learns of the decision when
//! one of them proves that it uses the new authority.

use crate::backup::recovery_file::outside_secret;
use crate::http::AppState;
use crate::setup::store;
use anyhow::{Context, anyhow, bail, ensure};
use bytes::Bytes;
use cluster_config::folder::{NewKeys, WaitingKeys};
use domain::setup::SetupPart;
use futures_util::future::join_all;
use raft::PeerQuestion;
use std::path::Path;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// First bytes of the question that brings new keys.
const QUESTION: &[u8] = b"new keys\n";
/// Timeout for an answer of another node.
const WITHIN: Duration = Duration::from_secs(5);
/// First and longest interval for looking for the decision. Keys that another node has refused
/// wait for good.
const LOOK_EVERY: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(10));
/// Timeout for the newest state, after which the node asks for the authority of the others.
const CURRENT_WITHIN: Duration = Duration::from_millis(500);
/// Pause before the restart, in which the other nodes and the operator hear of the decision.
const LINGER: Duration = Duration::from_millis(500);
const NOT_SERVED: &str = "only `fdnode serve` changes its own files: start each node with it, or \
    change the keys by hand, as in docs/operate/keys.md";
const AWAY: &str = "does not answer: start it, or remove it from the city";

/// Makes new keys, and returns their id once every member has stored them.
///
/// # Errors
/// If a member is away or cannot change its keys. The text says what to do.
pub(super) async fn prepare(parts: &AppState) -> anyhow::Result<u64> {
    let (city, own) = (&parts.city, parts.setup.file().node.id);
    let (answering, members) = (city.answering_members().await, city.members());
    let ids = Vec::from_iter(members.iter().map(|(it, _)| it.id).filter(|id| *id != own));
    if let Some(id) = ids.iter().find(|id| !answering.iter().any(|it| it.id == **id)) {
        bail!("node {id} {AWAY}");
    }
    let keys = NewKeys::new(&parts.setup.file().city.slug)?;
    keep(parts, &keys).with_context(|| format!("node {own}"))?;
    let question = Bytes::from([QUESTION, &serde_json::to_vec(&keys)?[..]].concat());
    for id in ids {
        let answer = city.ask(id, question.clone(), WITHIN).await;
        let answer = answer.with_context(|| format!("node {id} {AWAY}"))?;
        let kept: Result<(), String> = serde_json::from_slice(&answer)?;
        kept.map_err(|why| anyhow!("node {id}: {why}"))?;
    }
    Ok(keys.id)
}

pub(crate) fn is_keys_question(question: &PeerQuestion) -> bool {
    question.body.starts_with(QUESTION)
}

/// Stores the keys that another member has sent.
pub(crate) fn answer(parts: &AppState, question: PeerQuestion) {
    let Ok(keys) = serde_json::from_slice::<NewKeys>(&question.body[QUESTION.len()..]) else {
        return;
    };
    let kept = keep(parts, &keys).map_err(|why| format!("{why:#}"));
    // The asking node may have given up.
    let _ = question.reply.send(serde_json::to_vec(&kept).unwrap_or_default().into());
}

fn keep(parts: &AppState, keys: &NewKeys) -> anyhow::Result<()> {
    let (file, config) =
        (parts.settings.served_file.get().context(NOT_SERVED)?, parts.setup.file());
    ensure!(!is_changing(parts), "it is changing to new keys right now: wait a few seconds");
    // Without a recovery file, the only copy of the backup's new key would be on the servers.
    ensure!(config.setup.download_keys, "set setup.download_keys = true in its file");
    if let Some(why) = outside_secret(config) {
        bail!("{why}, or change the keys by hand, as in docs/operate/keys.md");
    }
    keys.write(file, config)?;
    parts.settings.has_new_keys.notify_one();
    Ok(())
}

/// Returns true if the city has decided on new keys, and this node still runs with the old ones.
pub(crate) fn is_changing(parts: &AppState) -> bool {
    let Some(file) = parts.settings.served_file.get() else { return false };
    let is_decided = |keys: &WaitingKeys| decided(parts).ok().is_none_or(|id| id == Some(keys.id));
    WaitingKeys::list(file, parts.setup.file()).iter().any(is_decided)
}

/// Returns the id of the keys on which the city has last decided, as far as this replica knows.
fn decided(parts: &AppState) -> anyhow::Result<Option<u64>> {
    Ok(store::read(&parts.reader.view(), &parts.vault, SetupPart::Keys)?.value)
}

/// Lets the node take new keys. Returns when it must stop, for a restart or after a failure.
pub(crate) async fn follow(parts: &AppState, file: &Path) {
    parts.settings.served_file.get_or_init(|| file.to_owned());
    match change_keys(parts, file).await {
        Ok(()) => parts.settings.outdated.cancel(),
        // The node must not go on accepting the old keys.
        Err(why) => parts.city.stop_for(format!("it cannot change to the new keys: {why:#}")),
    }
}

async fn change_keys(parts: &AppState, file: &Path) -> anyhow::Result<()> {
    let mut pause = LOOK_EVERY.0;
    loop {
        let waiting = WaitingKeys::list(file, parts.setup.file());
        if waiting.is_empty() {
            parts.settings.has_new_keys.notified().await;
            continue;
        }
        let is_cut_off = parts.city.read_barrier(CURRENT_WITHIN).await.is_err();
        let decided = decided(parts)?;
        for keys in waiting {
            if Some(keys.id) == decided || (is_cut_off && is_in_use(parts, &keys).await) {
                keys.put_to_use(file)?;
                sleep(LINGER).await;
                return Ok(());
            }
        }
        let has_others = timeout(pause, parts.settings.has_new_keys.notified()).await.is_ok();
        pause = if has_others { LOOK_EVERY.0 } else { LOOK_EVERY.1.min(pause.mul_f64(1.05)) };
    }
}

/// Returns true if a member proves that the authority of these keys has signed its certificate.
async fn is_in_use(parts: &AppState, keys: &WaitingKeys) -> bool {
    let Ok(authority) = raft::authority_der(keys.authority.as_bytes()) else { return false };
    let (is_new, members) = (|shown: &[u8]| shown == authority.as_slice(), parts.city.members());
    let calls = members.iter().map(|(it, _)| raft::ask_as_newcomer(&it.raft_addr, &is_new, &[]));
    let answers = join_all(calls.map(|call| timeout(WITHIN, call))).await;
    answers.iter().any(|it| matches!(it, Ok(Ok(Some(_)))))
}
