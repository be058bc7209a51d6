//! Notification settings, and messages that could not be sent.

use crate::choices;
use crate::wire::Time;
use domain::ids::{DeviceId, NoticeId, OrderId};
use domain::notice::{Channel, NoticeState, Topic};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use utoipa::ToSchema;

/// `GET` and `PUT /v1/me/notifications`: channels and quiet hours of messages. `PUT` replaces all
/// of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Notifications {
    /// Language as a BCP 47 tag; that of the account or the city if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "pt")]
    pub language: Option<String>,
    /// Channels (`push`, `sms`, `email`) by topic (`orders`, `work`, `offers`). A topic that is
    /// absent uses its default channels; offers have none.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({"orders": ["push", "email"], "offers": []}))]
    pub channels: BTreeMap<Topic, BTreeSet<Channel>>,
    /// Times when only urgent messages are sent; none if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quiet_hours: Option<QuietHours>,
}

/// A time span in the city's time zone. If the end is not after the start, it is on the next day.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QuietHours {
    /// Start as a local time, such as `22:00`.
    #[schema(example = "22:00")]
    pub from: String,
    /// End as a local time, such as `07:00`.
    #[schema(example = "07:30")]
    pub to: String,
}

/// `POST /v1/me/devices`: registers a device for push notifications, for as long as this login
/// lasts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeviceRequest {
    /// Device token of the push provider.
    #[schema(example = "fcm:dGhpcyBpcyBhIHRva2Vu")]
    pub token: String,
}

/// A device with push notifications. Its token is never shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Device {
    #[schema(value_type = String, example = "dev_00000000000000000000000000")]
    pub device_id: DeviceId,
    pub renewed_at: Time,
    /// True if the device was registered by the login that sent the request.
    #[schema(example = true)]
    pub this_login: bool,
}

/// Answer to `GET /v1/me/devices`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Devices {
    /// Devices with push notifications, at most 10. The most recently renewed one is last.
    pub devices: Vec<Device>,
}

/// Request body of `PUT /v1/restaurant/{id}/alert-phone`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AlertPhoneRequest {
    /// Phone number with country code, such as +34..; without one, the city's country is assumed.
    /// If absent, the owners are called.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+34600000001")]
    pub phone: Option<String>,
}

/// The phone that is called when a restaurant does not react to an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AlertPhone {
    /// Last digits of the phone number; absent if the owners are called.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "0001")]
    pub phone_ends: Option<String>,
}

/// A waiting or failed message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Notice {
    #[schema(value_type = String, example = "ntc_00000000000000000000000000")]
    pub notice_id: NoticeId,
    #[schema(value_type = choices::NoticeState)]
    pub state: NoticeState,
    /// Type of the message.
    #[schema(example = "order_cancelled")]
    pub kind: String,
    #[schema(value_type = choices::NoticeChannel)]
    pub channel: Channel,
    /// Event that the message is about.
    #[schema(example = "1207.1")]
    pub event: String,
    /// Time of the event.
    pub at: Time,
    /// Account or restaurant that the message is for.
    #[schema(example = "acc_00000000000000000000000000")]
    pub recipient: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub order_id: Option<OrderId>,
    /// Number of attempts.
    #[schema(example = 3)]
    pub tries: u32,
    /// Time of the next attempt; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_at: Option<Time>,
    /// Error of the last attempt to send the message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "no answer: 503")]
    pub error: Option<String>,
}

/// A message that was stored instead of sent, because the city has no provider to send it. The
/// recipient's phone number or address is not stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OutboxRow {
    #[schema(value_type = String, example = "ntc_00000000000000000000000000")]
    pub notice_id: NoticeId,
    #[schema(value_type = choices::NoticeChannel)]
    pub channel: Channel,
    #[schema(example = "Casa Marisol")]
    pub title: String,
    #[schema(example = "Order K7P2 is at your door.")]
    pub text: String,
}

/// `GET /v1/admin/notices/outbox`: messages of the node that answers, newest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Outbox {
    pub messages: Vec<OutboxRow>,
}
