//! Collects the messages that nodes keep instead of sending, so that a new city can be tried.

use crate::http::AppState;
use crate::http::cluster::members;
use crate::http::request::auth::{FullAccess, Operator};
use api::company::{UnsentMessage, UnsentMessages};
use api::wire::Time;
use axum::extract::State;
use node_outbound::notices::StoredMessage;
use node_people::vault::PeerTopic;
use std::cmp::Reverse;

/// Maximum number of messages from one node.
const PER_NODE: usize = 50;

/// List the newest unsent messages and one-time codes of all nodes
///
/// Up to 50 from each node that answers. Empty if a provider for messages is configured.
#[utoipa::path(get, path = "/notices/unsent", tag = "admin",
    responses((status = 200, body = UnsentMessages, description = "The messages, newest first")))]
pub(super) async fn list(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
) -> axum::Json<UnsentMessages> {
    let mut messages: Vec<UnsentMessage> = members::ask_others(&parts, PeerTopic::Unsent).await;
    messages.extend(own_unsent(&parts));
    messages.sort_by_key(|message| Reverse(message.at.0));
    axum::Json(UnsentMessages { messages })
}

/// Returns the newest messages that this node has kept.
pub(crate) fn own_unsent(parts: &AppState) -> Vec<UnsentMessage> {
    let row = |StoredMessage { at, channel, hint, title, text, .. }| UnsentMessage {
        at: Time(at),
        channel,
        hint,
        title,
        text,
    };
    parts.providers().outbox().into_iter().take(PER_NODE).map(row).collect()
}
