//! Second factors and contacts of an account.

use crate::choices;
use crate::wire::Time;
use domain::account::security::FactorKind;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Header with which a request that got `second_factor_needed` is repeated.
pub const SECOND_FACTOR: &str = "fd-second-factor";
/// Header in which a web app gives its name: `customer`, `kitchen`, `courier` or `desk`.
pub const APP: &str = "fd-app";

/// Ways in which a person logs in.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct LoginWays {
    /// At most one phone number and one e-mail address.
    #[schema(example = json!(["ana@example.org"]))]
    pub contacts: Vec<String>,
    /// False until a code has confirmed a contact. There is only one then.
    pub verified: bool,
    /// Passkeys and authenticator apps, oldest first.
    pub factors: Vec<ListedFactor>,
    /// Number of unused recovery codes.
    #[schema(example = 10)]
    pub recovery_codes_left: usize,
}

/// One passkey or authenticator app.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ListedFactor {
    /// Id of the factor within its account.
    #[schema(example = 7)]
    pub factor_id: u32,
    #[schema(value_type = choices::FactorKind)]
    pub kind: FactorKind,
    /// Name that the person gave it. May be empty.
    #[schema(example = "Office laptop")]
    pub name: String,
    /// Time of the last login with it, or at which it was added.
    pub used_at: Time,
}

/// Request body of `POST /v1/me/second-factor/setup`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FactorSetupRequest {
    #[schema(value_type = choices::FactorKind)]
    pub kind: FactorKind,
}

/// Data from which a device makes a new factor.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct FactorSetup {
    /// Text to send back to `POST /v1/me/second-factor` within 30 minutes.
    #[schema(example = "AQd2x0")]
    pub setup: String,
    /// Key for an authenticator app, in Base32.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP")]
    pub secret: Option<String>,
    /// Link with the key, for a QR code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "otpauth://totp/fd:ana?secret=JBSWY3DPEHPK3PXP&issuer=fd")]
    pub uri: Option<String>,
    /// WebAuthn's `PublicKeyCredentialCreationOptionsJSON`, for a passkey.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>, example = json!({"challenge": "q83v"}))]
    pub passkey: Option<serde_json::Value>,
}

/// Request body of `POST /v1/me/second-factor`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewFactorRequest {
    /// Value from `POST /v1/me/second-factor/setup`.
    #[schema(example = "AQd2x0")]
    pub setup: String,
    /// The app's current code, or WebAuthn's `RegistrationResponseJSON` as a text.
    #[schema(example = "482913")]
    pub answer: String,
    /// Name by which the person tells their devices apart.
    #[serde(default)]
    #[schema(example = "Office laptop")]
    pub name: String,
}

/// Codes that each replace the second factor once. They cannot be read again.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RecoveryCodes {
    /// Empty if the earlier codes stay valid.
    #[schema(example = json!(["7f3a-90c1-be52-04d8"]))]
    pub recovery_codes: Vec<String>,
}

/// Names a phone number or e-mail address.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnContactRequest {
    /// Phone number or e-mail address.
    #[schema(example = "ana@example.org")]
    pub contact: String,
}

/// Request body of `POST /v1/me/contacts`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewContactRequest {
    /// Phone number or e-mail address that the code was sent to.
    #[schema(example = "ana@example.org")]
    pub contact: String,
    /// The six digits of the code. Spaces and hyphens are ignored.
    #[schema(example = "482913")]
    pub code: String,
}

/// People who must have a second factor.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FactorRequirement {
    /// Everybody with a role at the platform. Without a factor they can only add one.
    pub operators: bool,
    /// Owners of restaurants. Without a factor they can change neither bank accounts nor staff.
    pub owners: bool,
}

/// Request body of `POST /v1/admin/accounts/{id}/reset-second-factor`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FactorResetRequest {
    /// Reason for the audit chain, such as the way in which the person was recognised.
    #[schema(example = "lost phone, called back at the restaurant")]
    pub reason: String,
}

/// Request body of `POST /v1/admin/accounts/{id}/return`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReturnAccountRequest {
    /// Phone number or e-mail address with which the person logs in from now on.
    #[schema(example = "ana@example.org")]
    pub contact: String,
    /// Reason for the audit chain, such as the way in which the person was recognised.
    #[schema(example = "knew the address and the last order")]
    pub reason: String,
}
