//! Adds, replaces and removes the caller's phone number and e-mail address.

use super::warning::warn;
use super::{LoginEdit, LoginWish, OwnLogin};
use crate::http::accounts::codes;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use api::accounts::security as shape;
use api::code_login::LoginCodeAnswer;
use api::codes::Code;
use axum::response::Response;
use domain::account::security::{DropContact, OwnContact, SecurityCommand, SetContact};
use domain::account::{Account, CodePurpose};
use domain::sealed::Digest;
use node_outbound::notices::LoginChange;
use node_people::factors::plain_code;
use node_people::vault::SealError;
use std::sync::Arc;

/// Send a code to my new phone number or e-mail address
///
/// Needs a login of the last 15 minutes. The code is valid for five minutes and five attempts at
/// `POST /v1/me/contacts`. The answer does not reveal whether another account has the contact.
#[utoipa::path(post, path = "/me/contacts/code", tag = "accounts",
    request_body = shape::OwnContactRequest,
    responses((status = 200, body = LoginCodeAnswer, description = "The code is being sent")))]
pub(crate) async fn send_contact_code(
    own: OwnLogin,
    Json(body): Json<shape::OwnContactRequest>,
) -> ApiResult<Response> {
    own.answer(LoginWish::SendCode(body.contact)).await
}

/// Add, replace or confirm my phone number or e-mail address
///
/// The new contact replaces the one of its kind, and any that is not confirmed. That ends all your
/// other logins. The confirmed contacts from before get a warning.
#[utoipa::path(post, path = "/me/contacts", tag = "accounts",
    request_body = shape::NewContactRequest,
    responses((status = 200, body = shape::LoginWays, description = "Changed")))]
pub(crate) async fn set_contact(
    own: OwnLogin,
    Json(body): Json<shape::NewContactRequest>,
) -> ApiResult<Response> {
    own.answer(LoginWish::SetContact(body)).await
}

/// Remove one of my two contacts
///
/// Needs a login of the last 15 minutes, and ends all others.
#[utoipa::path(delete, path = "/me/contacts", tag = "accounts",
    request_body = shape::OwnContactRequest,
    responses((status = 200, body = shape::LoginWays, description = "Removed")))]
pub(crate) async fn drop_contact(
    own: OwnLogin,
    Json(body): Json<shape::OwnContactRequest>,
) -> ApiResult<Response> {
    own.answer(LoginWish::DropContact(body.contact)).await
}

impl LoginEdit<'_> {
    pub(super) async fn send_code(&self, typed: &str) -> ApiResult<LoginCodeAnswer> {
        let (desk, (to, login)) = (self.desk, self.contact(typed).await?);
        if let Some(why) = codes::why_unreachable(desk, &to) {
            return Err(ApiError::field(Code::FieldInvalid, "/contact", why));
        }
        self.may_begin()?;
        desk.limits.login(desk.origin, &login)?;
        let digits = codes::draw(desk)?;
        // Counts like a sign-up, so that accounts give nobody more messages to strangers.
        let code = self.code(login, &digits);
        let done = codes::store(desk, login, CodePurpose::SignUp, code, true).await?;
        if codes::is_stored(desk, done, login, code).await? {
            codes::send(desk, to.clone(), Some(&self.account), Some(&digits))?;
        }
        Ok(LoginCodeAnswer { login: to })
    }

    pub(super) async fn set_contact(
        &self,
        body: shape::NewContactRequest,
    ) -> ApiResult<Arc<Account>> {
        let (desk, before) = (self.desk, &self.account);
        let (to, login) = self.contact(&body.contact).await?;
        let first = desk.vault.open(before.id, &before.contact).ok_or(SealError::KeyMissing)?;
        let wish = SetContact {
            account_id: before.id,
            new: OwnContact { login, contact: desk.vault.seal(before.id, &to)? },
            is_first: codes::channel_of(&first) == codes::channel_of(&to),
            seen: before.contacts_index,
            code: self.code(login, &body.code),
            from: desk.network_at(login)?,
        };
        let (after, is_changed) = self.propose(SecurityCommand::SetContact(wish)).await?;
        if !after.has_login(login) || after.verified_at.is_none() {
            return Err(ApiError::new(Code::CodeWrong));
        }
        if is_changed && !before.has_login(login) {
            warn(desk, before, LoginChange::Contact)?;
        }
        Ok(after)
    }

    pub(super) async fn drop_contact(&self, typed: &str) -> ApiResult<Arc<Account>> {
        let (account_id, (_, login)) = (self.account.id, self.contact(typed).await?);
        let wish = SecurityCommand::DropContact(DropContact { account_id, login });
        let (after, is_changed) = self.propose(wish).await?;
        if is_changed {
            warn(self.desk, &self.account, LoginChange::Contact)?;
        }
        Ok(after)
    }

    async fn contact(&self, typed: &str) -> ApiResult<(String, Digest)> {
        let read = codes::contact(self.desk, typed).await;
        read.map_err(|fail| fail.repoint(|_| Some("/contact".to_owned())))
    }

    /// Hashes a code so that it is valid for this account only, and for no sign-up.
    fn code(&self, login: Digest, typed: &str) -> Digest {
        let vault = &self.desk.vault;
        let purpose = vault.code_digest(login, &self.account.id.to_string());
        vault.code_digest(purpose, &plain_code(typed))
    }
}
