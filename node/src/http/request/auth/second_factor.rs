//! Asks for the second factor of a login, and checks the answer in the header `Fd-Second-Factor`.

use super::visitor::home_unreachable;
use crate::http::AppState;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::accounts::security::SECOND_FACTOR;
use api::codes::Code;
use axum::http::HeaderMap;
use domain::account::Account;
use domain::account::security::{
    CheckFactor, FactorKind, FactorProof, SecurityCommand, lacks_required_factor,
};
use domain::ids::{AccountId, SessionId};
use domain::{Actor, Command, Rejection};
use node_outbound::cities::CallError;
use node_people::factors::passkeys::PasskeySite;
use node_people::factors::{Ticket, authenticator, recovery};
use node_people::vault::Vault;
use node_process::clock;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::time::Duration;
use storage::CityView;

/// Name of the call by which a visited city lets the home check an answer.
pub(crate) const CHECK_FACTOR: &str = "check-second-factor";
/// Longest wait for that home.
const HOME_WITHIN: Duration = Duration::from_secs(3);
/// Longest answer or origin that is read, in bytes.
const HEADER_BYTES: usize = 8 << 10;

/// Headers of a request that concern the second factor. No `Debug`, so that they reach no log.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FactorAnswer {
    /// A code, a recovery code, or a ticket and a passkey's answer with a space between them.
    answer: Option<String>,
    origin: Option<String>,
}

/// The call [`CHECK_FACTOR`].
#[derive(Serialize, Deserialize)]
pub(crate) struct FactorQuestion {
    pub account_id: AccountId,
    pub session_id: SessionId,
    pub given: FactorAnswer,
}

impl FactorAnswer {
    pub(crate) fn of(headers: &HeaderMap) -> Self {
        let text = |name| {
            let value = headers.get(name).filter(|it| (1..=HEADER_BYTES).contains(&it.len()))?;
            Some(String::from_utf8_lossy(value.as_bytes()).into_owned())
        };
        Self { answer: text(SECOND_FACTOR), origin: text("origin") }
    }

    /// The code or the passkey's answer. `None` if the request has none.
    pub(crate) fn answer(&self) -> Option<&[u8]> {
        self.answer.as_deref().map(str::as_bytes)
    }

    /// The page that has sent the request. `None` if it cannot use passkeys.
    pub(crate) fn site(&self) -> Option<PasskeySite> {
        PasskeySite::of(self.origin.as_deref()?)
    }

    /// Proposes a command that opens a session. If the account needs a second factor, checks that
    /// and proposes the command again.
    ///
    /// # Errors
    /// Those of the command; `second_factor_needed`, `second_factor_wrong`, `home_unreachable`.
    pub(crate) async fn propose(
        &self,
        (parts, log): (&AppState, &Log),
        session_id: SessionId,
        actor: Actor,
        command: Command,
    ) -> ApiResult<WriteResult> {
        match log.decide(actor.clone(), command.clone()).await? {
            Err(Rejection::SecondFactorNeeded { account_id }) => {
                Box::pin(self.check((parts, log), account_id, session_id)).await?;
                log.propose(actor, command).await
            }
            decided => Ok(decided?),
        }
    }

    /// Lets the session open if the answer is right.
    ///
    /// # Errors
    /// `second_factor_needed`; `second_factor_wrong`, after the attempt was counted.
    pub(crate) async fn check(
        &self,
        (parts, log): (&AppState, &Log),
        account_id: AccountId,
        session_id: SessionId,
    ) -> ApiResult<()> {
        let reads = Reads::plain(parts.city.clone(), parts.reader.clone());
        let account = reads.newest().await?.view.account(account_id)?;
        let account = account.ok_or(Rejection::AccountUnknown)?;
        if account.is_checked_for(session_id) {
            return Ok(());
        }
        let proof = match (&account.home, &self.answer) {
            (Some(home), _) if account.factors().is_empty() => {
                self.ask_home(parts, home.account_id, session_id).await?
            }
            (_, Some(answer)) => self.proof(&parts.vault, &account, answer)?,
            (_, None) => {
                return Err(self.question(&parts.vault, &account, Code::SecondFactorNeeded)?);
            }
        };
        let check = SecurityCommand::CheckFactor(CheckFactor { account_id, session_id, proof });
        let done = log.propose(Actor::System, check.into()).await?;
        let after = reads.after_write(done.index).await?.view.account(account_id)?;
        match after.filter(|it| !it.is_checked_for(session_id)) {
            Some(after) => Err(self.question(&parts.vault, &after, Code::SecondFactorWrong)?),
            None => Ok(()),
        }
    }

    async fn ask_home(
        &self,
        parts: &AppState,
        account_id: AccountId,
        session_id: SessionId,
    ) -> ApiResult<FactorProof> {
        let cities = parts.cities.as_ref().ok_or_else(home_unreachable)?;
        let question = FactorQuestion { account_id, session_id, given: self.clone() };
        match cities.call(account_id.city(), CHECK_FACTOR, &question, HOME_WITHIN).await {
            Ok(()) => Ok(FactorProof::AtHome),
            Err(CallError::Refused(problem)) => Err((*problem).into()),
            Err(_) => Err(home_unreachable()),
        }
    }

    fn proof(&self, vault: &Vault, account: &Account, answer: &str) -> ApiResult<FactorProof> {
        let now = clock::now();
        let signed = |stored: &str| {
            let (ticket, answer) = answer.split_once(' ')?;
            let (Ticket::Challenge(challenge), at) = Ticket::open(vault, account.id, ticket, now)?
            else {
                return None;
            };
            Some((at, self.site()?.check(stored, &challenge, answer)?))
        };
        for factor in account.factors() {
            let Some(stored) = vault.open(account.id, &factor.secret) else { continue };
            let found = match factor.kind {
                FactorKind::Passkey => signed(&stored),
                FactorKind::Authenticator => {
                    authenticator::check(&stored, answer, now).zip(Some(stored))
                }
            };
            if let Some((at, stored)) = found {
                let secret = vault.seal_for_city(account.id, &stored)?;
                return Ok(FactorProof::Factor { id: factor.id, at, secret });
            }
        }
        Ok(FactorProof::Recovery(recovery::digest(vault, account.id, answer)))
    }

    /// Builds the refusal that tells the client which answers it can give.
    fn question(&self, vault: &Vault, account: &Account, code: Code) -> ApiResult<ApiError> {
        let now = clock::now();
        let has_app = account.factors().iter().any(|it| it.kind == FactorKind::Authenticator);
        let mut refusal = ApiError::new(code).with("authenticator", has_app.into());
        if let Some(until) = account.second_factor.as_ref().and_then(|it| it.locked_until(now)) {
            let why = format!(
                "too many wrong codes: use a passkey or a recovery code, or wait until {until}"
            );
            refusal = ApiError::because(code, why).with("authenticator", has_app.into());
            refusal = refusal.with("locked_until", until.to_string().into());
        }
        let asked = self.site().and_then(|site| site.ask(&stored_passkeys(vault, account)));
        if let Some((options, challenge)) = asked {
            let ticket = Ticket::Challenge(challenge).seal(vault, account.id, now)?;
            refusal = refusal.with("passkey", json!({ "ticket": ticket, "options": options }));
        }
        Ok(refusal)
    }
}

/// Decrypts a person's passkeys.
pub(crate) fn stored_passkeys(vault: &Vault, account: &Account) -> Vec<String> {
    let passkeys = account.factors().iter().filter(|it| it.kind == FactorKind::Passkey);
    passkeys.filter_map(|it| vault.open(account.id, &it.secret)).collect()
}

/// Returns whether the account has a role at the platform, which it cannot use until it has a
/// factor.
///
/// # Errors
/// The state cannot be read.
pub(crate) fn needs_second_factor(view: &CityView, account: &Account) -> ApiResult<bool> {
    lacks_required_factor(view, account)
        .map_err(|error| ApiError::internal("reading roles", &error))
}
