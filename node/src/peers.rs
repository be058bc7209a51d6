//! Answers the requests of other nodes, fetches missing encryption keys from them, and compares
//! this node's secrets with theirs.

use crate::http::{AppState, NodeParts, answer_peer, replacing};
use node_people::{key_check, vault};
use raft::PeerQuestion;
use tokio_util::sync::CancellationToken;

/// Answers other nodes, fetches missing keys and compares secrets until `stop`.
pub(crate) async fn run(parts: AppState, stop: CancellationToken) {
    let NodeParts { city, reader, vault, tokens, .. } = &*parts;
    let Some(mut questions) = city.questions() else {
        return tracing::error!("questions of other nodes are already answered elsewhere");
    };
    let fetching = vault::fetch(vault.people().clone(), city.clone());
    let busy = async { tokio::join!(fetching, key_check::run(city, reader, vault, tokens)) };
    tokio::pin!(busy);
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            _ = &mut busy => return,
            question = questions.recv() => match question {
                // Answered in a separate task, which ends within the timeout of a request.
                Some(it) => drop(tokio::spawn(answer(parts.clone(), it))),
                None => return,
            },
        }
    }
}

async fn answer(parts: AppState, question: PeerQuestion) {
    if crate::map_upload::is_map_question(&question) {
        parts.map_uploads.answer(question).await;
        return;
    }
    if replacing::is_keys_question(&question) {
        return replacing::answer(&parts, question);
    }
    let people = parts.vault.people().clone();
    vault::answer(people, &parts.city, question, |about| answer_peer(&parts, about)).await;
}
