//! Webhooks, which send events to external URLs.

use crate::choices;
use crate::wire::Time;
use domain::Cursor;
use domain::ids::{RestaurantId, WebhookId};
use domain::webhook::OffReason;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `POST /v1/webhooks`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewWebhook {
    /// An https URL of a public host, with port 443 or a port from 1024 on.
    #[schema(example = "https://till.example.org/hooks/fd")]
    pub url: String,
    /// Event types to send, such as `order.placed` or `order.*`; all if absent.
    #[serde(default)]
    #[schema(example = json!(["order.*", "stock.changed"]))]
    pub types: Vec<String>,
    /// Restaurant whose events are sent. If absent all events of the city are sent, which only
    /// operators can request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: Option<RestaurantId>,
    /// Event id or log index after which to start; from now on if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "812.0")]
    pub after: Option<String>,
}

/// `PATCH /v1/webhooks/{id}`: fields that are not sent stay as they are.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"types": ["order.*"], "state": "on"}))]
pub struct WebhookChange {
    /// New https URL of a public host, with port 443 or a port from 1024 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// New event types, such as `order.placed` or `order.*`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub types: Option<Vec<String>>,
    /// New state. With `on`, sending resumes at the first event that was not received.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<WebhookState>,
}

/// Whether a webhook gets events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum WebhookState {
    On,
    Off,
}

/// A webhook and its delivery status.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Webhook {
    /// Webhook id.
    #[schema(value_type = String, example = "whk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub webhook_id: WebhookId,
    /// Restaurant whose events are sent; the whole city if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: Option<RestaurantId>,
    /// URL of the receiver.
    #[schema(example = "https://till.example.org/hooks/fd")]
    pub url: String,
    /// Event types; all if empty.
    #[schema(example = json!(["order.*", "stock.changed"]))]
    pub types: Vec<String>,
    /// Whether the webhook gets events.
    pub state: WebhookState,
    /// Why and since when the webhook is off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub off: Option<WebhookOff>,
    /// Id of the event up to which the webhook has handled all events.
    #[schema(value_type = String, example = "812.0")]
    pub cursor: Cursor,
    /// The event that failed and is retried; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failing: Option<WebhookFailing>,
    /// Number of events that wait to be sent again.
    #[schema(example = 0)]
    pub waiting: usize,
    /// Number of events that the webhook's receiver has accepted.
    #[schema(example = 1520)]
    pub delivered: u64,
    /// Number of failed attempts.
    #[schema(example = 3)]
    pub failed: u64,
    /// Number of events that were given up after the last attempt. They are still in the event
    /// feed.
    #[schema(example = 0)]
    pub given_up: u64,
    /// Number of times that events were missed because the feed no longer had them.
    #[schema(example = 0)]
    pub gaps: u64,
    /// When the webhook's receiver last accepted an event.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_success_at: Option<Time>,
    /// Time until which requests are also signed with the previous secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub old_secret_until: Option<Time>,
    /// When the webhook was created.
    pub made_at: Time,
    /// Increases with each change by a person.
    #[schema(example = 1)]
    pub version: u64,
}

/// A webhook with its signing secret, which is shown only once.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WebhookWithSecret {
    #[serde(flatten)]
    pub webhook: Webhook,
    /// Signing secret, in the format of Standard Webhooks.
    #[schema(example = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")]
    pub secret: String,
}

/// Why a webhook is off.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct WebhookOff {
    /// `by_hand`; `failing`, if nothing was received for five days; `gone`, if the receiver
    /// answered with status 410; or `right_ended`, if its owner has lost the role or API key.
    #[schema(value_type = choices::WebhookOffReason)]
    pub why: OffReason,
    pub at: Time,
}

/// An event that could not be delivered to the webhook's receiver yet.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct WebhookFailing {
    /// The failed event. Later events wait for it.
    #[schema(value_type = String, example = "813.0")]
    pub event: Cursor,
    /// Number of attempts so far.
    #[schema(example = 2)]
    pub attempts: u32,
    pub since: Time,
    pub next_at: Time,
}

/// `POST /v1/webhooks/{id}/replay`: send either `after` or `event`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"after": "812.0"}))]
pub struct ReplayRequest {
    /// Event id or log index. All later events are sent again, in order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// Id of a single event to send again, with one attempt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub event: Option<String>,
}

/// A request to a webhook.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WebhookAttempt {
    /// The event; absent for a test request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "812.0")]
    pub event: Option<Cursor>,
    /// Start of the request.
    pub at: Time,
    /// Duration in milliseconds.
    #[schema(example = 84)]
    pub took_ms: u32,
    /// True if the webhook's receiver accepted the event.
    pub taken: bool,
    /// HTTP status of the answer, if there was one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 204)]
    pub status: Option<u16>,
    /// Why there was no answer: `timed_out`, `unreachable` or `address_refused`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "timed_out")]
    pub problem: Option<String>,
}

/// Answer to `GET /v1/webhooks/{id}/attempts`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct WebhookAttempts {
    /// Attempts, newest first; at most 100.
    pub data: Vec<WebhookAttempt>,
}

/// Answer to `GET /v1/webhooks`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Webhooks {
    /// Webhooks, oldest first.
    pub data: Vec<Webhook>,
}
