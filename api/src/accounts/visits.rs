//! Logins of one city in another: exchanging tokens and linking accounts.

use crate::accounts::Tokens;
use domain::ids::{AccountId, CityNumber};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Value of `grant_type` for an exchange, from RFC 8693.
pub const EXCHANGE_GRANT: &str = "urn:ietf:params:oauth:grant-type:token-exchange";
/// Type of an access token, from RFC 8693.
pub const ACCESS_TOKEN_TYPE: &str = "urn:ietf:params:oauth:token-type:access_token";
/// Type of any JSON Web Token, from RFC 7519.
pub const JWT_TYPE: &str = "urn:ietf:params:oauth:token-type:jwt";

/// Request body of `POST /v1/token/exchange`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ExchangeRequest {
    /// Access token of any city at this address.
    #[schema(example = "eyJhbGciOiJFZERTQSJ9.e30.c2ln")]
    pub subject_token: String,
    /// Grant type of RFC 8693. It may be left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "urn:ietf:params:oauth:grant-type:token-exchange")]
    pub grant_type: Option<String>,
    /// Type of `subject_token`: an access token or a JWT. It may be left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "urn:ietf:params:oauth:token-type:access_token")]
    pub subject_token_type: Option<String>,
    /// Type of the wanted token: an access token or a JWT. It may be left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "urn:ietf:params:oauth:token-type:access_token")]
    pub requested_token_type: Option<String>,
    /// Slug or number of the city. If it is sent, it must be the city that gets the request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "porto")]
    pub audience: Option<String>,
}

/// Answer to `POST /v1/token/exchange` and `POST /v1/me/link`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ExchangeAnswer {
    /// The person's account in this city.
    #[schema(value_type = String)]
    pub account_id: AccountId,
    #[serde(flatten)]
    pub tokens: Tokens,
    /// Type of `access_token`, as in RFC 8693.
    #[schema(example = "urn:ietf:params:oauth:token-type:access_token")]
    pub issued_token_type: String,
    /// Always `Bearer`.
    #[schema(example = "Bearer")]
    pub token_type: String,
    /// Number of the person's home city. Absent if that is this city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u16>, example = 1)]
    pub home_city: Option<CityNumber>,
}

/// Request body of `POST /v1/me/link`. Send one of the two fields.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LinkRequest {
    /// Password of the account in this city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "correct horse battery")]
    pub password: Option<String>,
    /// The six digits of a login code of this city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "482913")]
    pub code: Option<String>,
}
