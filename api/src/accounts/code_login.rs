//! Login by a one-time code, which is the same for new and known people.

use crate::accounts::LoginAnswer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Answer to `GET /v1/login/channels`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct LoginChannels {
    /// True if the city sends codes to phone numbers.
    pub sms: bool,
    /// True if the city sends codes to e-mail addresses.
    pub email: bool,
    /// True while the city has no provider, so that codes reach only the outbox of operators.
    pub test_mode: bool,
}

/// Request body of `POST /v1/login/otp`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LoginCodeRequest {
    /// Phone number or e-mail address that the code is sent to.
    #[schema(example = "+34600000001")]
    pub login: String,
}

/// Answer to `POST /v1/login/otp`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct LoginCodeAnswer {
    /// Phone number with its country code, or e-mail address, as the city has read it.
    #[schema(example = "+34600000001")]
    pub login: String,
}

/// Request body of `POST /v1/login/otp/verify`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeLoginRequest {
    /// Phone number or e-mail address that the code was sent to.
    #[schema(example = "+34600000001")]
    pub login: String,
    /// The six digits of the code. Spaces and hyphens are ignored.
    #[schema(example = "482913")]
    pub code: String,
    /// Name for a new account. Ignored if an existing one is opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana")]
    pub name: Option<String>,
    /// Password to use from now on, after an answer with `needs_password`; ignored otherwise. With
    /// the present one, the account stays as it is. Another one opens a new, empty account, as
    /// `POST /v1/otp/verify` does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 8, example = "correct horse battery")]
    pub password: Option<String>,
    /// Language of a new account's messages, as a BCP 47 tag.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "pt")]
    pub locale: Option<String>,
    /// True if `password` is meant to be the present one. Another one then gets
    /// `credentials_wrong`, and the code stays valid.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub keep: bool,
}

/// Answer to `POST /v1/login/otp/verify` with a correct code.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct CodeLoginAnswer {
    /// True if the contact has no account. Repeat the request with `name`.
    pub needs_name: bool,
    /// True if the password was set before the contact was confirmed, perhaps by somebody else.
    /// Repeat the request with `password`; all other logins end then.
    pub needs_password: bool,
    /// Account and tokens. Absent while a name or a password is needed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub session: Option<LoginAnswer>,
    /// True with `needs_password` if the next request may have `keep`. Older releases refuse that
    /// field.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub can_keep: bool,
}
