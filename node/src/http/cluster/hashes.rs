//! Compares the replicas of the city by one hash of all their data.
//!
//! Hashes are only comparable at the same log entry, and while the city accepts writes, each node
//! has applied a different one. So all members are told of a special entry before it is written.
//! Each keeps a snapshot of its state after that entry, and hashes it while the log continues.

use super::members::{self, NodeQuery};
use crate::http::AppState;
use crate::http::request::auth::{AsKnown, Operator};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use api::admin as shape;
use api::codes::Code;
use axum::extract::State;
use data_encoding::HEXLOWER;
use domain::city::TrimFeed;
use domain::{Actor, Command, Proposal};
use futures_util::future::join_all;
use node_people::vault::PeerTopic;
use parking_lot::Mutex;
use serde::Deserialize;
use std::sync::Arc;
use std::time::Duration;
use storage::CityView;
use tokio::sync::{Semaphore, watch};
use tokio::time::timeout;

/// Allows only one hash calculation at a time, since it reads the whole state.
static HASHING: Semaphore = Semaphore::const_new(1);
/// Longest wait for another node to confirm that it will hash its state at an upcoming log entry.
const AGREED_WITHIN: Duration = Duration::from_secs(2);
/// Longest wait until the log entry at which the nodes compare their states is written.
/// `SHOWN_WITHIN` is the wait for it to reach a node.
const MADE_WITHIN: Duration = Duration::from_secs(5);
const SHOWN_WITHIN: Duration = Duration::from_secs(60);
/// Longest time that one request waits for the hash of this node's state. It is shorter than the
/// time for which another node waits for the answer.
const HASHED_WITHIN: Duration = Duration::from_secs(4);

/// The hash of this node's data for the latest comparison between nodes. Empty until it is
/// calculated.
#[derive(Clone, Debug, Default)]
pub(crate) struct SavedStateHash(Arc<Mutex<Option<watch::Receiver<Option<shape::StateHash>>>>>);

/// Query parameter `?at=`: index of the log entry at which the requested hash of a node's data was
/// taken.
#[derive(Debug, Deserialize)]
pub(super) struct EntryQuery {
    at: Option<u64>,
}

/// Get a hash of a node's data, to compare it with other nodes
///
/// Equal on all nodes that have applied the same log. Reads all data, so only one request runs at a
/// time.
#[utoipa::path(get, path = "/cluster/hash", tag = "admin",
    params(("node" = Option<u64>, Query,
        description = "Id of the node; the node that gets the request if absent"),
        ("at" = Option<u64>, Query,
            description = "The log entry that `POST` returned; the current state if absent")),
    responses((status = 200, body = shape::StateHash, description = "The hash")))]
pub(super) async fn show(
    State(parts): State<AppState>,
    _: AsKnown<Operator>,
    Params(of): Params<NodeQuery>,
    Params(EntryQuery { at }): Params<EntryQuery>,
) -> ApiResult<axum::Json<shape::StateHash>> {
    let about = at.map_or(PeerTopic::Hash, |index| PeerTopic::HashAt { index });
    Ok(axum::Json(match (of.other(&parts)?, at) {
        (Some(id), _) => members::ask(&parts, id, about).await?,
        (None, Some(index)) => hash_at(&parts, index).await?,
        (None, None) => hash_now(&parts).await?,
    }))
}

/// Let each node compute a hash of its data, to compare the nodes
///
/// Every node computes its hash at the same log entry, which takes some seconds for each gigabyte.
/// Then read the hash of each node in `nodes` with `GET /v1/admin/cluster/hash?node=..&at=..`,
/// where `at` is the `index` of this answer. Only the newest comparison is kept.
#[utoipa::path(post, path = "/cluster/hash", tag = "admin",
    responses((status = 200, body = shape::Comparison,
        description = "The log entry to compare at")))]
pub(super) async fn keep(
    State(parts): State<AppState>,
    _: Operator,
) -> ApiResult<axum::Json<shape::Comparison>> {
    let mark = u64::from_le_bytes(parts.vault.random()?);
    let own = parts.city.status();
    let asked = own.members.iter().map(|member| member.member.id).map(async |id| {
        if id == own.node_id {
            keep_behind(&parts, mark);
            return Some(id);
        }
        let about = PeerTopic::KeepHash { mark };
        let answer = parts.vault.ask_about(&parts.city, id, about, AGREED_WITHIN).await?;
        serde_json::from_slice::<bool>(&answer).ok()?.then_some(id)
    });
    let nodes = join_all(asked).await.into_iter().flatten().collect();
    let made = parts.city.propose(&entry(mark), MADE_WITHIN).await?;
    Ok(axum::Json(shape::Comparison { index: made.index, nodes }))
}

/// Builds a log entry that only marks where the nodes compare their states. It deletes events up to
/// index 0, which has no effect at any feature level.
fn entry(mark: u64) -> Proposal {
    Proposal {
        actor: Actor::System,
        request_id: format!("compare-{mark:016x}"),
        command: Command::TrimFeed(TrimFeed { upto: 0 }),
    }
}

/// Waits for this log entry, then hashes the state after it and keeps the hash.
pub(super) fn keep_behind(parts: &AppState, mark: u64) {
    let shown = parts.city.view_after(&entry(mark));
    let (tell, told) = watch::channel(None);
    *parts.saved.hash.0.lock() = Some(told);
    let node_id = parts.city.status().node_id;
    tokio::spawn(async move {
        let Ok(Ok(view)) = timeout(SHOWN_WITHIN, shown).await else { return };
        let Ok(_turn) = HASHING.acquire().await else { return };
        match hashed(node_id, view).await {
            Ok(hash) => drop(tell.send_replace(Some(hash))),
            Err(fail) => tracing::error!(?fail, "the state cannot be read for a comparison"),
        }
    });
}

/// Returns the hash that this node kept at this log entry.
pub(super) async fn hash_at(parts: &AppState, index: u64) -> ApiResult<shape::StateHash> {
    let told = parts.saved.hash.0.lock().clone();
    if let Some(mut told) = told
        && let Ok(Ok(hash)) = timeout(HASHED_WITHIN, told.wait_for(Option::is_some)).await
        && let Some(hash) = hash.as_ref().filter(|hash| hash.applied == index)
    {
        return Ok(hash.clone());
    }
    let why = format!("this node does not have the hash at log index {index} yet");
    Err(ApiError::because(Code::Behind, why).retry_after_ms(500))
}

/// Hashes all current data of this node.
pub(super) async fn hash_now(parts: &AppState) -> ApiResult<shape::StateHash> {
    let Ok(_turn) = HASHING.try_acquire() else { return Err(ApiError::new(Code::Shedding)) };
    hashed(parts.city.status().node_id, parts.reader.view()).await
}

async fn hashed(node_id: u64, view: CityView) -> ApiResult<shape::StateHash> {
    let hashed = tokio::task::spawn_blocking(move || {
        let hash = view.fingerprint()?;
        let unread = |source| storage::Error::Io { doing: "read the position", source };
        Ok::<_, storage::Error>((raft::reflected(&view).map_err(unread)?, hash))
    });
    let (applied, hash) = hashed.await.map_err(|_| ApiError::new(Code::Internal))??;
    Ok(shape::StateHash { node_id, applied, hash: HEXLOWER.encode(&hash.0) })
}
