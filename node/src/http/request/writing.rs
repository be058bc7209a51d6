//! Writes commands of handlers to the log and returns the result.

use super::auth::Caller;
use super::error::ApiError;
use super::headers::{FD_INDEX, REPLAYED, RequestId};
use super::next_level::explained;
use super::reasons;
use super::upload_quota::{UploadPermit, UploadQuota, UploadSize};
use crate::http::AppState;
use api::codes::Code;
use axum::extract::{FromRef, FromRequestParts};
use axum::http::request::Parts;
use axum::response::{IntoResponseParts, ResponseParts};
use domain::city::Operate;
use domain::ids::AccountId;
use domain::time::Timestamp;
use domain::{Actor, Command, Proposal, Rejection, Rule, Verdict};
use node_people::vault::Vault;
use raft::CityHandle;
use std::time::Duration;
use storage::Reader;

/// Longest wait for a write, including a change of leader. After that the result is unknown, and
/// the client repeats the request.
const VERDICT_WITHIN: Duration = Duration::from_secs(5);
/// Size in bytes from which a command counts against the upload quota before it is proposed.
/// Smaller ones are counted only when they are applied.
const LARGE_BYTES: u64 = 64 << 10;

/// Proposes commands for one request.
#[derive(Clone, Debug)]
pub(crate) struct Log {
    city: CityHandle,
    reader: Reader,
    vault: Vault,
    uncounted: UploadQuota,
    request_id: RequestId,
    explanation: Option<String>,
}

/// Result of a successful write. Also sets the response headers about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct WriteResult {
    /// Index of the log entry.
    pub index: u64,
    /// False if the request was a repeat that changed nothing.
    pub changed: bool,
}

impl IntoResponseParts for WriteResult {
    type Error = std::convert::Infallible;

    fn into_response_parts(self, mut parts: ResponseParts) -> Result<ResponseParts, Self::Error> {
        parts.headers_mut().insert(FD_INDEX, self.index.into());
        if !self.changed {
            let yes = axum::http::HeaderValue::from_static("true");
            parts.headers_mut().insert(REPLAYED, yes);
        }
        Ok(parts)
    }
}

impl<S> FromRequestParts<S> for Log
where
    S: Send + Sync,
    CityHandle: FromRef<S>,
    Reader: FromRef<S>,
    UploadQuota: FromRef<S>,
    Vault: FromRef<S>,
{
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        let Ok(request_id) = RequestId::from_request_parts(parts, state).await;
        let (city, reader) = (CityHandle::from_ref(state), Reader::from_ref(state));
        let (vault, uncounted) = (Vault::from_ref(state), UploadQuota::from_ref(state));
        Ok(Self { city, reader, vault, uncounted, request_id, explanation: None })
    }
}

impl Log {
    /// Creates the writer of a background task, whose name stands for the request.
    pub(crate) fn of_task(parts: &AppState, name: &str) -> Self {
        let (city, reader, vault) = (parts.city.clone(), parts.reader.clone(), parts.vault.clone());
        let (uncounted, request_id) = (parts.uncounted.clone(), RequestId(name.into()));
        Self { city, reader, vault, uncounted, request_id, explanation: None }
    }

    /// Gives the decisions that the next commands make a reason for their subject.
    pub(crate) fn explain(&mut self, text: Option<String>) {
        self.explanation = text.filter(|it| !it.trim().is_empty());
    }

    /// Proposes a command and waits for the result.
    ///
    /// # Errors
    /// The error code of the rejection; `no_leader` or `shedding` if nothing was written;
    /// `verdict_unknown` if the result is unknown.
    pub(crate) async fn propose(
        &self,
        actor: Actor,
        command: Command,
    ) -> Result<WriteResult, ApiError> {
        let by = account_of(&actor);
        match self.decide(actor, command).await? {
            Err(Rejection::Forbidden) if self.is_banned_courier(by)? => Err(ApiError::because(
                Code::Forbidden,
                "your role does not allow this, and you are banned as a courier: read why at \
                 GET /v1/me/decisions, and ask for a review if you disagree",
            )),
            verdict => verdict.map_err(ApiError::from),
        }
    }

    /// Checks if the account is banned as a courier. It can then still log in and order.
    fn is_banned_courier(&self, by: Option<AccountId>) -> Result<bool, ApiError> {
        let view = self.reader.view();
        let account = by.map(|id| view.account(id)).transpose()?.flatten();
        let courier = account.and_then(|it| it.courier).map(|id| view.courier(id)).transpose()?;
        Ok(courier.flatten().is_some_and(|it| it.ban.is_some()))
    }

    /// Counts an upload against the account's daily quota before it is processed.
    ///
    /// # Errors
    /// `rate_limited` if it exceeds the daily limit of the account.
    pub(crate) fn bring(
        &self,
        account_id: AccountId,
        brings: UploadSize,
    ) -> Result<UploadPermit, ApiError> {
        let at = Timestamp(self.city.now_ms());
        self.uncounted.begin(&self.reader.view(), account_id, at, brings)
    }

    /// Records an operator's action on the cluster in the audit chain. Must be called before the
    /// action.
    ///
    /// # Errors
    /// The operator lacks permission, or the result is unknown. The action must not be done then.
    pub(crate) async fn note(&self, caller: &Caller, wish: Operate) -> Result<(), ApiError> {
        if !self.city.levels()?.city.has(Rule::AuditedOperations) {
            // Older nodes cannot read this entry, and operators must still be able to replace them.
            let who = caller.account_id();
            tracing::warn!(%who, ?wish,
                "an operator's action is not recorded: the audit chain supports this from \
                 feature level 2 on");
            return Ok(());
        }
        self.propose(caller.actor(), Command::Operate(wish)).await.map(drop)
    }

    /// Proposes a command like [`Self::propose`], for handlers that treat some rejections
    /// separately.
    ///
    /// # Errors
    /// The outer error means that there is no result. The inner one is the rejection.
    pub(crate) async fn decide(
        &self,
        actor: Actor,
        mut command: Command,
    ) -> Result<Result<WriteResult, Rejection>, ApiError> {
        if let Some(reason) = reasons::of(&mut command) {
            // A replica that is behind may not know the person or the feature level.
            self.city.read_barrier(VERDICT_WITHIN).await?;
            reasons::seal(&self.vault, &self.reader.view(), reason)?;
        }
        if let (Some(text), false) = (&self.explanation, actor == Actor::System) {
            self.city.read_barrier(VERDICT_WITHIN).await?;
            command = reasons::explained(&self.vault, &self.reader.view(), command, text)?;
        }
        let brings = UploadSize { bytes: command.bytes(), ..UploadSize::default() };
        let by = account_of(&actor).filter(|_| brings.bytes >= LARGE_BYTES);
        let bringing = by.map(|account_id| self.bring(account_id, brings)).transpose()?;
        let request_id = self.request_id.0.to_string();
        let proposal = Proposal { actor, request_id, command };
        let applied = self.city.propose(&proposal, VERDICT_WITHIN).await;
        let applied = applied.map_err(|error| explained(&self.city, error))?;
        Ok(match applied.verdict {
            Verdict::Yes { changed, index } => {
                bringing.into_iter().for_each(UploadPermit::commit);
                Ok(WriteResult { index, changed })
            }
            Verdict::No(why) => Err(why),
        })
    }
}

fn account_of(actor: &Actor) -> Option<AccountId> {
    match actor {
        Actor::Account { account_id, .. } | Actor::Key { account_id, .. } => Some(*account_id),
        Actor::Anyone | Actor::System => None,
    }
}
