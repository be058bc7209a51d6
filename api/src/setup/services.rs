//! Outside services that operators enter: Stripe, mail, Twilio, backup, cold storage and a
//! heartbeat service.

use crate::wire::Time;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::fmt;
use utoipa::ToSchema;

/// Fields of [`ServiceSettings`] and [`ServicePlace`] that `fdctl` takes from no argument.
#[deprecated = "secrets are known by their type, so this list is not kept complete"]
pub const SECRET_FIELDS: [&str; 5] =
    ["secret_key", "webhook_secret", "password", "token", "secret_access_key"];

/// Settings of one service, which takes only its own fields. An empty text counts as absent. An
/// absent secret keeps its stored value, unless the address or the user changes.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"place": {"to": "backup"}}))]
pub struct ServiceSettings {
    /// Payments: Stripe's publishable key.
    pub public_key: Option<String>,
    /// Payments: Stripe's secret or restricted key. Never shown again.
    pub secret_key: Option<String>,
    /// Payments: signing secret of the webhook. Never shown again.
    pub webhook_secret: Option<String>,
    /// Payments: true to accept a test key although other machines reach the city.
    pub allow_test_cards: Option<bool>,
    /// Payments and Twilio: address of the API; the provider's own if absent.
    pub url: Option<String>,
    /// Mail: name of the SMTP server.
    pub host: Option<String>,
    /// Mail: port; the usual one of `security` if absent.
    pub port: Option<u16>,
    /// Mail: `starttls` (the default), `tls`, or `none` for a server on the same machine.
    pub security: Option<String>,
    /// Mail: user; absent if the server needs no login.
    pub user: Option<String>,
    /// Mail: password. Never shown again.
    pub password: Option<String>,
    /// Mail and Twilio: sender.
    pub from: Option<String>,
    /// Mail and Twilio: recipient of a trial message. Not stored.
    pub test_to: Option<String>,
    /// Twilio: Account SID.
    pub account: Option<String>,
    /// Twilio: Auth Token. Never shown again.
    pub token: Option<String>,
    /// Twilio: number from which calls come; `from` if absent.
    pub voice_from: Option<String>,
    /// Twilio: countries whose numbers get messages; the city's own if absent.
    pub countries: Option<Vec<String>>,
    /// Twilio: maximum number of messages and calls on one day; 1000 if absent.
    pub daily_limit: Option<u32>,
    /// Backup and cold storage: the place.
    pub place: Option<ServicePlace>,
    /// Backup: place for the keys of people; the folder of `place` with `-keys` if absent.
    pub vault: Option<ServicePlace>,
    /// Backup: true if the buckets have a rule that deletes old versions of objects.
    pub old_versions_expire: Option<bool>,
    /// Cold storage: a second place, which gets the same files.
    pub copy: Option<ServicePlace>,
    /// Heartbeat: address that the city calls while it has no trouble. Never shown again.
    pub ping_url: Option<String>,
}

/// A bucket with its credentials, or a folder.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ServicePlace {
    /// `s3://bucket/folder`, or a folder below `setup.folders`.
    pub to: Option<String>,
    /// Address of the S3 API; Amazon's if absent.
    pub endpoint: Option<String>,
    /// Region of the bucket.
    pub region: Option<String>,
    /// Id of the access key.
    pub access_key_id: Option<String>,
    /// Secret of the access key. Never shown again.
    pub secret_access_key: Option<String>,
}

impl fmt::Debug for ServiceSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ServiceSettings").finish_non_exhaustive()
    }
}

impl fmt::Debug for ServicePlace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ServicePlace").field("to", &self.to).finish_non_exhaustive()
    }
}

/// All outside services.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServiceList {
    /// One entry for each service, also if it was never entered.
    pub services: Vec<ServiceState>,
    /// False until the city has reached feature level 4.
    pub can_enter: bool,
    /// Folder below which the answering node allows folders; absent if it allows none.
    #[schema(example = "/srv/fd")]
    pub folders: Option<String>,
    /// Nodes that have not said whether they use the services.
    pub silent_nodes: Vec<u64>,
}

/// One outside service.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServiceState {
    /// `payments`, `mail`, `twilio`, `backup`, `cold` or `heartbeat`.
    #[schema(example = "backup")]
    pub service: String,
    /// Number of changes so far, for `If-Match`.
    pub version: u64,
    /// Entered settings without their secrets; absent if there are none.
    #[schema(value_type = Option<ServiceSettings>)]
    pub settings: Option<Value>,
    /// Time of the last change.
    pub changed_at: Option<Time>,
    /// Name of the operator who made it.
    #[schema(example = "Olga")]
    pub changed_by: Option<String>,
    /// Nodes that do not use entered settings.
    pub exceptions: Vec<ServiceException>,
}

/// Reason why a node does not use the entered settings of a service.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServiceException {
    /// Id of the node.
    pub node: u64,
    /// Keys of the node's file that set the service, and win.
    #[schema(example = json!(["backup.to"]))]
    pub file_keys: Vec<String>,
    /// Reason in English if the node cannot use the settings.
    #[schema(example = "place.to: this node allows no folder")]
    pub problem: Option<String>,
}

/// Result of a successful trial, change or removal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ServiceResult {
    /// Version of the stored settings.
    pub version: u64,
    /// Remarks in English that do not prevent the use of the service.
    #[schema(example = json!(["the backup is on the disk of the node"]))]
    pub warnings: Vec<String>,
}
