//! Decides how up to date the data of a response must be: from the query parameters `?read=` and
//! `?after=`, or by the default for the kind of route.

use super::error::ApiError;
use super::headers::FD_INDEX;
use crate::http::AppState;
use api::codes::Code;
use axum::extract::{FromRef, FromRequestParts};
use axum::http::request::Parts;
use axum::response::{IntoResponse, IntoResponseParts, Response, ResponseParts};
use domain::ids::AccountId;
use raft::{CityHandle, ReadError};
use serde::Deserialize;
use std::time::Duration;
use storage::{CityView, Reader};

/// Longest wait for an answer that must be current.
const CURRENT_WITHIN: Duration = Duration::from_secs(2);
/// Longest wait until this replica has a write that is already committed.
const WRITTEN_WITHIN: Duration = Duration::from_secs(4);
/// Longest wait of a browsing request for `?after=`. Then it answers with the data of this replica.
pub(crate) const BROWSE_WITHIN: Duration = Duration::from_millis(300);
/// Longest wait of a tracking request for the leader. Then it answers with the data of this
/// replica.
const TRACK_WITHIN: Duration = Duration::from_millis(500);

/// Freshness that the client asked for.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
pub(crate) struct Freshness {
    /// Consistency from `?read=`.
    pub read: Option<Level>,
    /// Log index from `?after=` that the answer must include.
    pub after: Option<u64>,
}

/// Read consistency that a client asks for with `?read=`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Level {
    /// Includes every write that was confirmed before the request.
    Linearizable,
    /// Currently behaves like `Linearizable`: includes every write confirmed before the request.
    Lease,
    /// Data of this replica, which may be old.
    Stale,
}

/// Reads the city for a handler, with the freshness that the client asked for.
#[derive(Clone, Debug)]
pub(crate) struct Reads {
    city: CityHandle,
    reader: Reader,
    freshness: Freshness,
    /// True if `?after=` may be an index of another city at the same address.
    may_be_foreign: bool,
}

/// A snapshot of the city, with its freshness.
pub(crate) struct ReadSnapshot {
    /// The city at one moment.
    pub view: CityView,
    /// Log index that the snapshot includes. It may include later entries too.
    pub index: u64,
    /// Whether confirmed writes may be missing.
    pub stale: bool,
}

/// Header with the log index that an answer includes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FdIndex(pub u64);

impl IntoResponseParts for FdIndex {
    type Error = std::convert::Infallible;

    fn into_response_parts(self, mut parts: ResponseParts) -> Result<ResponseParts, Self::Error> {
        parts.headers_mut().insert(FD_INDEX, self.0.into());
        Ok(parts)
    }
}

impl IntoResponse for FdIndex {
    fn into_response(self) -> Response {
        (self, ()).into_response()
    }
}

impl<S> FromRequestParts<S> for Reads
where
    S: Send + Sync,
    AppState: FromRef<S>,
{
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let freshness: Freshness = super::params::query(&parts.uri)?;
        let node = AppState::from_ref(state);
        let may_be_foreign = freshness.after.is_some_and(|after| after > node.city.applied())
            && node.cities.as_ref().is_some_and(|cities| !cities.is_alone());
        Ok(Self { city: node.city.clone(), reader: node.reader.clone(), freshness, may_be_foreign })
    }
}

impl Reads {
    /// Creates a reader that ignores `?read=` and `?after=`, for routes where `after` is a position
    /// in the event feed and not a log index.
    pub(crate) fn plain(city: CityHandle, reader: Reader) -> Self {
        Self { city, reader, freshness: Freshness::default(), may_be_foreign: false }
    }

    /// Returns the log index from which the client accepts any state. `None` for the newest only.
    pub(crate) fn accepted_index(&self) -> Option<u64> {
        self.freshness.after.filter(|_| matches!(self.freshness.read, None | Some(Level::Stale)))
    }

    /// Reads orders, payments, deliveries and accounts. The data includes all confirmed writes,
    /// unless the client accepts older data.
    ///
    /// # Errors
    /// `no_leader` or `behind` if this node cannot confirm that the answer is current.
    pub(crate) async fn current(&self) -> Result<ReadSnapshot, ApiError> {
        if let Some(after) = self.freshness.after {
            self.reach(after, CURRENT_WITHIN).await?;
        }
        match (self.freshness.read, self.freshness.after) {
            (Some(Level::Stale), _) | (None, Some(_)) => Ok(self.local(true)),
            (Some(Level::Linearizable | Level::Lease) | None, _) => {
                self.city.read_barrier(CURRENT_WITHIN).await?;
                Ok(self.local(false))
            }
        }
    }

    /// Reads restaurants and menus for browsing. Uses the data of this replica, unless the client
    /// asks for newer data.
    ///
    /// # Errors
    /// `no_leader` or `behind` if the client asked for fresher data than this node can provide.
    pub(crate) async fn browsing(&self) -> Result<ReadSnapshot, ApiError> {
        match self.freshness.read {
            Some(Level::Linearizable | Level::Lease) => self.current().await,
            Some(Level::Stale) | None => {
                let Some(after) = self.freshness.after else { return Ok(self.local(true)) };
                // An old answer is better than none here. It contains the log index that it
                // reflects.
                let _ = self.reach(after, BROWSE_WITHIN).await;
                Ok(self.local(true))
            }
        }
    }

    /// Returns the log index that derived data, such as the search index, must have reached for
    /// this client.
    ///
    /// # Errors
    /// `no_leader` or `behind` if the client asked for fresher data than this node can provide.
    pub(crate) async fn derived(&self) -> Result<u64, ApiError> {
        match self.freshness.read {
            Some(Level::Linearizable | Level::Lease) => Ok(self.current().await?.index),
            Some(Level::Stale) | None => Ok(match self.freshness.after {
                Some(after) if self.may_be_foreign => {
                    self.reach(after, BROWSE_WITHIN).await.map_or(after, |index| index.min(after))
                }
                after => after.unwrap_or(0),
            }),
        }
    }

    /// Reads an order that somebody tracks. The data is current if the leader responds soon,
    /// otherwise it is that of this replica.
    ///
    /// # Errors
    /// `behind` if this replica does not reach `?after=` in time.
    pub(crate) async fn tracking(&self) -> Result<ReadSnapshot, ApiError> {
        if let Some(after) = self.freshness.after {
            self.reach(after, CURRENT_WITHIN).await?;
            return Ok(self.local(false));
        }
        if self.freshness.read == Some(Level::Stale) {
            return Ok(self.local(true));
        }
        match self.city.read_barrier(TRACK_WITHIN).await {
            Ok(_) => Ok(self.local(false)),
            Err(ReadError::NoLeader | ReadError::NoQuorum | ReadError::Behind { .. }) => {
                Ok(self.local(true))
            }
            Err(error @ (ReadError::Stopped | ReadError::SnapshotUnderWay)) => Err(error.into()),
        }
    }

    /// Reads data from which a command is built. It is current, whatever the client asked for.
    ///
    /// # Errors
    /// `no_leader` or `behind` if this node cannot confirm that the answer is current.
    pub(crate) async fn newest(&self) -> Result<ReadSnapshot, ApiError> {
        self.city.read_barrier(CURRENT_WITHIN).await?;
        Ok(self.local(false))
    }

    /// Returns a visitor's account here for the id of their account at home, and any other id
    /// unchanged.
    ///
    /// # Errors
    /// `no_leader` or `behind` if this node cannot confirm that the answer is current.
    pub(crate) async fn local_account(&self, id: AccountId) -> Result<AccountId, ApiError> {
        if self.here().city()?.is_none_or(|city| city.founder.city() == id.city()) {
            return Ok(id);
        }
        Ok(self.newest().await?.view.visitor(id)?.map_or(id, |visitor| visitor.account_id))
    }

    /// Returns the data of this replica, whatever the client asked for.
    pub(crate) fn here(&self) -> CityView {
        self.reader.view()
    }

    /// Waits until this replica includes the write at `index`.
    ///
    /// # Errors
    /// `verdict_unknown` if this replica does not get there in time. The write is done all the
    /// same.
    pub(crate) async fn after_write(&self, index: u64) -> Result<ReadSnapshot, ApiError> {
        self.city.wait_applied(index, WRITTEN_WITHIN).await.map_err(|error| {
            // The write is done. If the client repeats the request, it gets the same result.
            let why = format!(
                "the change was made, but cannot be shown yet: {error}. Repeat the request to see \
                it"
            );
            ApiError::because(Code::VerdictUnknown, why).retry_after_ms(200)
        })?;
        Ok(self.local(false))
    }

    /// Waits for `?after=`, and returns the index that this replica has reached. An index of
    /// another city may never come. A barrier ends that wait, since it covers every index that this
    /// city has given to a client.
    async fn reach(&self, after: u64, within: Duration) -> Result<u64, ReadError> {
        let applied = self.city.wait_applied(after, within);
        if !self.may_be_foreign {
            return applied.await;
        }
        tokio::select! {
            applied = applied => applied,
            Ok(index) = self.city.read_barrier(within) => Ok(index),
        }
    }

    fn local(&self, stale: bool) -> ReadSnapshot {
        // Reads the index before the snapshot, which may then include more than the index says, but
        // not less.
        let index = self.city.applied();
        ReadSnapshot { view: self.reader.view(), index, stale }
    }
}
