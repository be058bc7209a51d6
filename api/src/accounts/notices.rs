//! Notification settings, providers, and messages that could not be sent.

use crate::choices;
use crate::wire::Time;
use domain::ids::{DeviceId, NoticeId, OrderId};
use domain::notice::{Channel, NoticeState, PushApp, Topic};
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
/// lasts. Send either `token`, or a browser's subscription with `endpoint`, `keys` and `app`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"token": "fcm:dGhpcyBpcyBhIHRva2Vu"}))]
pub struct DeviceRequest {
    /// Device token for the city's push relay.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "fcm:dGhpcyBpcyBhIHRva2Vu")]
    pub token: Option<String>,
    /// URL of a Web Push subscription that was made with `push_key` of `GET /v1/city`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "https://push.example.net/send/f3k9")]
    pub endpoint: Option<String>,
    /// Keys of that subscription.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keys: Option<SubscriptionKeys>,
    /// App that has subscribed. It gets only the messages that concern it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PushApp>)]
    pub app: Option<PushApp>,
}

/// Keys of a Web Push subscription, in base64url.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SubscriptionKeys {
    /// The browser's public key.
    #[schema(example = "BCVxsr7N_eNgVRqvHtD0zTZs")]
    pub p256dh: String,
    /// The browser's secret.
    #[schema(example = "BTBZMqHH6r4Tts7J_aSIgg")]
    pub auth: String,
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
    /// App that has subscribed to Web Push; absent for a token of the relay.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PushApp>)]
    pub app: Option<PushApp>,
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

/// Service that delivers messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeProvider {
    WebPush,
    Twilio,
    Smtp,
    Relay,
    /// The node only stores the message.
    Unsent,
}

impl NoticeProvider {
    pub const ALL: [Self; 5] = [Self::WebPush, Self::Twilio, Self::Smtp, Self::Relay, Self::Unsent];

    /// Name for operators.
    pub fn title(self) -> &'static str {
        match self {
            Self::WebPush => "the push service",
            Self::Twilio => "Twilio",
            Self::Smtp => "the mail server",
            Self::Relay => "the relay",
            Self::Unsent => "no provider",
        }
    }
}

/// Answer to `GET /v1/admin/notices/channels`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NoticeChannels {
    /// All four channels.
    pub channels: Vec<ChannelStatus>,
    /// Use of Twilio; absent if it is not set up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub twilio: Option<TwilioUse>,
}

/// Providers of one channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ChannelStatus {
    #[schema(value_type = choices::NoticeChannel)]
    pub channel: Channel,
    /// Providers in the order in which they are chosen; empty if the channel is off.
    #[schema(value_type = Vec<choices::NoticeProvider>)]
    pub providers: Vec<NoticeProvider>,
    /// Last reason of a provider that fails at any node, in English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Twilio: not accepted: 401, error 20003 Authenticate")]
    pub problem: Option<String>,
}

/// Use and limits of Twilio.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TwilioUse {
    /// Text messages and calls since midnight in the city's time zone.
    #[schema(example = 42)]
    pub sent_today: u32,
    /// Most text messages and calls on one day.
    #[schema(example = 1000)]
    pub daily_limit: u32,
    /// Countries whose numbers get messages (ISO 3166).
    #[schema(example = json!(["ES"]))]
    pub countries: Vec<String>,
}

/// Request body of `POST /v1/admin/notices/test`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NoticeTestRequest {
    #[schema(value_type = choices::NoticeChannel)]
    pub channel: Channel,
    /// Phone number or e-mail address. Absent for `push`, which goes to the caller's own devices.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+34600000001")]
    pub to: Option<String>,
}

/// Result of a test message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NoticeTest {
    /// True if the provider has taken the message, and has reported no failure.
    #[schema(example = false)]
    pub sent: bool,
    #[schema(value_type = choices::NoticeProvider)]
    pub provider: NoticeProvider,
    /// Reason why it was not sent, with the provider's own words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "not accepted: 401, error 20003 Authenticate")]
    pub reason: Option<String>,
}

/// Request body of `POST /v1/notices/{id}/received`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReceiptRequest {
    /// Value of `receipt` in the push message.
    #[schema(example = "AAAAAAAAAAcAAAAB")]
    pub receipt: String,
}
