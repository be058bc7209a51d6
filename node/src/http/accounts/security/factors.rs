//! Adds and removes the caller's passkeys, authenticator apps and recovery codes.

use super::warning::warn;
use super::{LoginEdit, LoginWish, OwnLogin};
use crate::http::middleware::frame::Key;
use crate::http::request::auth::second_factor::stored_passkeys;
use crate::http::request::body::{Json, idempotency_key};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::{params, titles};
use api::accounts::security as shape;
use api::codes::Code;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use domain::Rejection;
use domain::account::Account;
use domain::account::security::{
    AddFactor, DropFactor, Factor, FactorKind, SecurityCommand, SetRecoveryCodes,
};
use domain::limits::FACTORS;
use domain::sealed::Digest;
use node_outbound::notices::LoginChange;
use node_people::factors::{Ticket, authenticator, recovery};
use node_process::clock;
use std::sync::Arc;

/// Begin to add a passkey or an authenticator app
///
/// Stores nothing. It needs a login of the last 15 minutes, and a confirmed contact or a role at
/// the platform. A passkey belongs to the host name in the header `Origin`.
#[utoipa::path(post, path = "/me/second-factor/setup", tag = "accounts",
    request_body = shape::FactorSetupRequest,
    responses((status = 200, body = shape::FactorSetup, description = "Data for the device")))]
pub(crate) async fn set_up_factor(
    own: OwnLogin,
    Json(body): Json<shape::FactorSetupRequest>,
) -> ApiResult<Response> {
    own.answer(LoginWish::SetUpFactor(body.kind)).await
}

/// Add a passkey or an authenticator app
///
/// From now on every login gets `second_factor_needed` first. The first factor ends all your other
/// logins, and comes with recovery codes.
#[utoipa::path(post, path = "/me/second-factor", tag = "accounts",
    request_body = shape::NewFactorRequest,
    responses((status = 200, body = shape::RecoveryCodes, description = "Added")))]
pub(crate) async fn add_factor(
    own: OwnLogin,
    Json(body): Json<shape::NewFactorRequest>,
) -> ApiResult<Response> {
    own.answer(LoginWish::AddFactor(body)).await
}

/// Remove a passkey or an authenticator app
///
/// Needs a login of the last 15 minutes, and ends all others.
#[utoipa::path(delete, path = "/me/second-factor/{factor}", tag = "accounts",
    params(("factor" = u32, Path, description = "`factor_id` from GET /v1/me/login")),
    responses((status = 200, body = shape::LoginWays, description = "Removed")))]
pub(crate) async fn drop_factor(own: OwnLogin, Path(id): Path<String>) -> ApiResult<Response> {
    own.answer(LoginWish::DropFactor(params::id(&id, Code::ParamInvalid)?)).await
}

/// Replace my recovery codes
///
/// Needs a second factor, and a login of the last 15 minutes.
#[utoipa::path(post, path = "/me/recovery-codes", tag = "accounts",
    params(("Idempotency-Key" = Option<String>, Header,
        description = "Repeating the request with the same key shows the same codes")),
    responses((status = 200, body = shape::RecoveryCodes, description = "The new codes")))]
pub(crate) async fn new_recovery_codes(own: OwnLogin, headers: HeaderMap) -> ApiResult<Response> {
    let key = Key::or_drawn(idempotency_key(&headers)?, &own.desk.vault)?;
    own.answer(LoginWish::NewRecoveryCodes(key.text)).await
}

impl LoginEdit<'_> {
    pub(super) fn set_up_factor(&self, kind: FactorKind) -> ApiResult<shape::FactorSetup> {
        let (desk, account, vault) = (self.desk, &self.account, &self.desk.vault);
        if !account.may_add_factor() {
            return Err(Rejection::ContactUnconfirmed.into());
        }
        if account.factors().len() >= usize::from(FACTORS) {
            return Err(Rejection::LimitReached { at_most: FACTORS.into() }.into());
        }
        self.may_begin()?;
        let person =
            vault.open(account.id, &account.contact).unwrap_or_else(|| account.id.to_string());
        let mut answer = shape::FactorSetup::default();
        let ticket = match kind {
            FactorKind::Authenticator => {
                let secret = authenticator::secret(vault.random()?);
                let brand = desk.reads.here().company()?.map(|it| it.details.brand.clone());
                let issuer =
                    brand.as_ref().filter(|it| !it.is_empty()).unwrap_or(&desk.parts.facts.slug);
                answer.uri = Some(authenticator::uri(&secret, issuer, &person));
                answer.secret = Some(secret.clone());
                Ticket::Authenticator(secret)
            }
            FactorKind::Passkey => {
                let known = stored_passkeys(vault, account);
                let begun = desk.factor.site().and_then(|it| it.begin(account.id, &person, &known));
                let how = "a passkey needs a page with a host name: or add an authenticator app";
                let (options, state) =
                    begun.ok_or_else(|| ApiError::field(Code::ParamInvalid, "Origin", how))?;
                answer.passkey = Some(options);
                Ticket::Passkey(state)
            }
        };
        answer.setup = ticket.seal(vault, account.id, clock::now())?;
        Ok(answer)
    }

    pub(super) async fn add_factor(
        &self,
        body: shape::NewFactorRequest,
    ) -> ApiResult<shape::RecoveryCodes> {
        let (account_id, vault, now) = (self.account.id, &self.desk.vault, clock::now());
        let name = body.name.trim();
        if !name.is_empty() {
            titles::name("/name", name)?;
        }
        let (kind, found) = match Ticket::open(vault, account_id, &body.setup, now) {
            Some((Ticket::Authenticator(secret), _)) => {
                let at = authenticator::check(&secret, &body.answer, now);
                (FactorKind::Authenticator, at.zip(Some(secret)))
            }
            Some((Ticket::Passkey(state), at)) => {
                let key = self.desk.factor.site().and_then(|it| it.register(&state, &body.answer));
                (FactorKind::Passkey, Some(at).zip(key))
            }
            Some((Ticket::Challenge(_), _)) | None => {
                return Err(ApiError::field(
                    Code::FieldInvalid,
                    "/setup",
                    "has expired: begin again",
                ));
            }
        };
        let (used_at, secret) = found.ok_or_else(|| ApiError::new(Code::SecondFactorWrong))?;
        // Id and codes follow from the setup, so a repeat adds nothing and gets the same answer.
        let [a, b, c, d, ..] = vault.mark("factor", &body.setup).0;
        let factor = Factor {
            id: u32::from_be_bytes([a >> 1, b, c, d]),
            kind,
            name: vault.seal(account_id, name)?,
            secret: vault.seal_for_city(account_id, &secret)?,
            used_at,
        };
        let add = |recovery| SecurityCommand::AddFactor(AddFactor { account_id, factor, recovery });
        self.with_codes(&body.setup, add).await
    }

    pub(super) async fn drop_factor(&self, id: u32) -> ApiResult<Arc<Account>> {
        let account_id = self.account.id;
        self.change(SecurityCommand::DropFactor(DropFactor { account_id, id })).await
    }

    pub(super) async fn new_codes(&self, seed: &str) -> ApiResult<shape::RecoveryCodes> {
        let account_id = self.account.id;
        let set =
            |recovery| SecurityCommand::SetRecoveryCodes(SetRecoveryCodes { account_id, recovery });
        self.with_codes(seed, set).await
    }

    /// Proposes a command with the recovery codes of a seed, and returns those that it has stored.
    async fn with_codes(
        &self,
        seed: &str,
        command: impl FnOnce(Vec<Digest>) -> SecurityCommand,
    ) -> ApiResult<shape::RecoveryCodes> {
        let mut recovery_codes = recovery::codes(&self.desk.vault, seed);
        let digest = |code: &String| recovery::digest(&self.desk.vault, self.account.id, code);
        let command = command(recovery_codes.iter().map(digest).collect());
        let after = self.change(command).await?;
        let stored = after.second_factor.as_ref().map_or(&[][..], |it| &it.recovery);
        recovery_codes.retain(|code| stored.contains(&digest(code)));
        Ok(shape::RecoveryCodes { recovery_codes })
    }

    async fn change(&self, command: SecurityCommand) -> ApiResult<Arc<Account>> {
        let (after, is_changed) = self.propose(command).await?;
        if is_changed {
            warn(self.desk, &self.account, LoginChange::SecondFactor)?;
        }
        Ok(after)
    }
}
