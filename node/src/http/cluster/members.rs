//! Forwards an operator's request about one node (`?node=`) to that node.
//!
//! The address of a member is chosen by whoever adds it. So an operator's tool does not send its
//! token to addresses from the city. The nodes forward the question among themselves instead.

use super::hashes::{hash_at, hash_now, keep_behind};
use super::health::cluster_seen;
use crate::http::AppState;
use crate::http::couriers::plans::{own_choice, own_page};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::setup::services::own_exceptions;
use crate::http::site::unsent::own_unsent;
use api::codes::Code;
use futures_util::future::join_all;
use node_outbound::notices::ProviderProblem;
use node_people::vault::PeerTopic;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// Longest wait for another node's answer. It is shorter than the timeout of API clients.
const WITHIN: Duration = Duration::from_secs(5);

/// Query parameter `?node=`: id of the node that the request is about.
#[derive(Debug, Deserialize)]
pub(super) struct NodeQuery {
    node: Option<u64>,
}

impl NodeQuery {
    /// Returns the id of the node that `?node=` names. `None` if it is this node, or if none is
    /// named.
    ///
    /// # Errors
    /// `node_unknown` if there is no such member.
    pub(crate) fn other(&self, parts: &AppState) -> ApiResult<Option<u64>> {
        let status = parts.city.status();
        let Some(id) = self.node.filter(|id| *id != status.node_id) else { return Ok(None) };
        let is_member = status.members.iter().any(|member| member.member.id == id);
        if is_member { Ok(Some(id)) } else { Err(ApiError::new(Code::NodeUnknown)) }
    }
}

/// Requests information from another node of the city and parses its JSON answer.
///
/// # Errors
/// `no_node` if the member does not answer.
pub(crate) async fn ask<T: DeserializeOwned>(
    parts: &AppState,
    id: u64,
    about: PeerTopic,
) -> ApiResult<T> {
    let answer = parts.vault.ask_about(&parts.city, id, about, WITHIN).await;
    let answer = answer.and_then(|bytes| serde_json::from_slice(&bytes).ok());
    answer.ok_or_else(|| ApiError::because(Code::NoNode, format!("node {id} does not answer")))
}

/// Requests a list from each other voter, and joins the lists of those that answer.
pub(crate) async fn ask_others<T: DeserializeOwned>(parts: &AppState, about: PeerTopic) -> Vec<T> {
    let status = parts.city.status();
    let mut requests = Vec::new();
    for member in &status.members {
        if member.voter && member.member.id != status.node_id {
            requests.push(ask::<Vec<T>>(parts, member.member.id, about));
        }
    }
    join_all(requests).await.into_iter().flatten().flatten().collect()
}

/// Lists the providers that have failed this node lately, each with the node's id.
pub(crate) fn own_problems(parts: &AppState) -> Vec<ProviderProblem> {
    let (mut problems, id) = (parts.providers().problems(), parts.city.status().node_id);
    problems.iter_mut().for_each(|problem| problem.text += &format!(" (at node {id})"));
    problems
}

/// Answers another node's request for information about this node. `None` if this node cannot
/// answer now.
pub(crate) async fn answer_peer(parts: &AppState, about: PeerTopic) -> Option<Vec<u8>> {
    fn written(told: ApiResult<impl Serialize>) -> Option<Vec<u8>> {
        serde_json::to_vec(&told.ok()?).ok()
    }
    match about {
        PeerTopic::Cluster => written(cluster_seen(parts)),
        PeerTopic::Hash => written(hash_now(parts).await),
        PeerTopic::KeepHash { mark } => {
            keep_behind(parts, mark);
            written(Ok(true))
        }
        PeerTopic::HashAt { index } => written(hash_at(parts, index).await),
        PeerTopic::Plans { after, limit } => written(Ok(own_page(parts, after, limit).await?)),
        PeerTopic::Choice { delivery } => written(Ok(own_choice(parts, delivery).await?)),
        PeerTopic::WaitingPlaces => written(Ok(parts.plans.wire_suggestions())),
        PeerTopic::CopyProgress => written(Ok(super::invited::progress(parts).await)),
        PeerTopic::Unsent => written(Ok(own_unsent(parts))),
        PeerTopic::Providers => written(Ok(own_problems(parts))),
        PeerTopic::Tracker { courier } => {
            written(Ok(Vec::from_iter(parts.pings.tracker_heard_at(courier))))
        }
        PeerTopic::Troubles => written(Ok(super::warnings::own_report(parts))),
        PeerTopic::KeepHistory => written(Ok(super::backups::keep_here(parts).await)),
        PeerTopic::Services => written(Ok(own_exceptions(parts))),
        PeerTopic::Settings => written(Ok(&parts.settings.shared)),
        PeerTopic::ColdIntact { after, last } => {
            parts.cold.current().places.as_ref()?.failed.clear(after, last);
            written(Ok([true]))
        }
        PeerTopic::Keys => {
            written(Ok(node_people::key_check::KeyNames::of(&parts.vault, &parts.tokens)))
        }
    }
}
