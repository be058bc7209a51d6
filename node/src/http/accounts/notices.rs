//! Notices: people's preferences, their devices for push messages, and messages that could not be
//! delivered.

use crate::http::request::auth::{Caller, FullAccess, Operator, Person, Staff, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::choices;
use api::codes::Code;
use api::notices as shape;
use api::wire::{Confirmation, Page, Time};
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Command;
use domain::calendar::Range;
use domain::ids::{DeviceId, NoticeId};
use domain::notice::{
    AlertPhone, Channel, DropDevice, Notice, NoticeCommand, NoticeState, Preferences, PushApp,
    PutDevice, Recipient, RetryNotice, SetAlertPhone, SetPreferences, Topic,
};
use node_outbound::notices::{Providers, Subscription, SubscriptionError, house};
use node_people::contacts::Contacts;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use storage::NoticeCursor;

/// Longest push token, in bytes.
const TOKEN_LETTERS: usize = 4_096;
/// Number of trailing digits of a phone number that are shown.
const SHOWN_DIGITS: usize = 4;

/// Get my notification settings
#[utoipa::path(get, path = "/me/notifications", tag = "accounts",
    responses((status = 200, body = shape::Notifications,
        description = "The notification settings")))]
pub(super) async fn show(person: Person, reads: Reads) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let id = person.account.id;
    let found = view.preferences(id)?.unwrap_or_else(|| Arc::new(Preferences::usual(id)));
    Ok((FdIndex(index), axum::Json(render_preferences(&found))))
}

/// Replace my notification settings
///
/// Urgent messages ignore quiet hours: a payment that waits for confirmation, a courier at the
/// door, an order that a kitchen must answer.
#[utoipa::path(put, path = "/me/notifications", tag = "accounts",
    request_body = shape::Notifications,
    responses((status = 200, body = shape::Notifications,
        description = "The notification settings")))]
pub(super) async fn put(
    person: Person,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::Notifications>,
) -> ApiResult<impl IntoResponse> {
    let shape::Notifications { language, channels, quiet_hours } = body;
    let called = channels.values().any(|some| some.contains(&Channel::Voice));
    if called {
        let rule = "must be push, sms or email; only restaurants that do not react get calls";
        return Err(ApiError::field(Code::FieldInvalid, "/channels", rule));
    }
    let quiet = quiet_hours.map(|hours| quiet(&hours)).transpose()?;
    let wish = SetPreferences { language, channels: with_calls(channels), quiet };
    let done = log.propose(person.caller.actor(), about(NoticeCommand::Prefer(wish))).await?;
    let view = reads.after_write(done.index).await?.view;
    let id = person.account.id;
    let found = view.preferences(id)?.unwrap_or_else(|| Arc::new(Preferences::usual(id)));
    Ok((done, axum::Json(render_preferences(&found))))
}

/// Register a device for push notifications
///
/// Takes a browser's Web Push subscription, or a token for the city's push relay. Lasts as long as
/// this login. Registering the same one again keeps the device. An account can have 10 devices: the
/// next one replaces the device that was renewed longest ago.
#[utoipa::path(post, path = "/me/devices", tag = "accounts", request_body = shape::DeviceRequest,
    responses((status = 201, body = shape::Device, description = "Registered")))]
pub(super) async fn add_device(
    State(providers): State<Providers>,
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    person: Person,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::DeviceRequest>,
) -> ApiResult<impl IntoResponse> {
    let (token, app) = device_token(&providers, body)?;
    let account_id = person.account.id;
    let digest = vault.lookup(&app.map_or(token.clone(), |app| format!("{app:?} {token}")));
    let device_id = DeviceId::derive(facts.city_number, &[&account_id.0, &digest.0]);
    let wish = PutDevice { device_id, token: vault.seal(account_id, &token)?, app };
    let done = log.propose(person.caller.actor(), about(NoticeCommand::PutDevice(wish))).await?;
    let view = reads.after_write(done.index).await?.view;
    let devices = view.preferences(account_id)?.map(|it| it.devices.clone()).unwrap_or_default();
    let device = devices.iter().find(|device| device.id == device_id);
    // Another login may have removed the device in the meantime. The app registers it again at its
    // next start.
    let device = device.ok_or_else(|| ApiError::new(Code::VerdictUnknown))?;
    Ok((StatusCode::CREATED, done, axum::Json(device_shown(&person.caller, device))))
}

/// Checks a device, and returns what is stored of it.
fn device_token(
    providers: &Providers,
    body: shape::DeviceRequest,
) -> ApiResult<(String, Option<PushApp>)> {
    let invalid = |pointer, rule: &str| Err(ApiError::field(Code::FieldInvalid, pointer, rule));
    let shape::DeviceRequest { token, endpoint, keys, app } = body;
    let Some(endpoint) = endpoint else {
        let token = token.as_deref().unwrap_or_default().trim();
        if token.is_empty() || token.len() > TOKEN_LETTERS {
            return invalid("/token", "must be 1 to 4096 letters, unless `endpoint` is sent");
        }
        if keys.is_some() || app.is_some() {
            return invalid("/endpoint", "required beside `keys` and `app`");
        }
        return Ok((token.to_owned(), None));
    };
    let (None, Some(shape::SubscriptionKeys { p256dh, auth }), Some(_)) = (token, keys, app) else {
        return invalid("/endpoint", "needs `keys` and `app`, and no `token`");
    };
    let subscription = Subscription { endpoint, p256dh, auth };
    let Err(why) = providers.check_subscription(&subscription) else {
        return Ok((subscription.text(), app));
    };
    let pointer = match why {
        SubscriptionError::Endpoint(_) => "/endpoint",
        SubscriptionError::PublicKey => "/keys/p256dh",
        SubscriptionError::Secret => "/keys/auth",
    };
    invalid(pointer, &why.to_string())
}

/// List my devices that get push notifications
#[utoipa::path(get, path = "/me/devices", tag = "accounts",
    responses((status = 200, body = shape::Devices, description = "The devices")))]
pub(super) async fn devices(person: Person, reads: Reads) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let found = view.preferences(person.account.id)?;
    let found = found.map(|it| it.devices.clone()).unwrap_or_default();
    let devices = found.iter().map(|device| device_shown(&person.caller, device)).collect();
    Ok((FdIndex(index), axum::Json(shape::Devices { devices })))
}

/// Remove a device from push notifications
#[utoipa::path(delete, path = "/me/devices/{device_id}", tag = "accounts",
    params(("device_id" = String, Path,
    description = "Device id, dev_..")),
    responses((status = 204, description = "Removed")))]
pub(super) async fn drop_device(
    person: Person,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let command = about(NoticeCommand::DropDevice(DropDevice { device_id: device_id(&id)? }));
    let done = log.propose(person.caller.actor(), command).await?;
    Ok((StatusCode::NO_CONTENT, done, ()))
}

/// Get the phone number that is called about unanswered orders
///
/// Only its last digits are shown.
#[utoipa::path(get, path = "/restaurant/{id}/alert-phone", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    responses((status = 200, body = shape::AlertPhone,
        description = "The last digits of the phone number")))]
pub(super) async fn phone(
    State(vault): State<Vault>,
    staff: Staff,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let restaurant = view.restaurant(staff.restaurant_id)?;
    let phone = restaurant.and_then(|it| it.alert_phone.clone());
    Ok((FdIndex(index), axum::Json(phone_shown(&vault, &staff, phone.as_ref()))))
}

/// Set the phone number that is called about unanswered orders
///
/// It is called when the restaurant does not react to an order. Without a number, the owners are
/// called.
#[utoipa::path(put, path = "/restaurant/{id}/alert-phone", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = shape::AlertPhoneRequest,
    responses((status = 200, body = shape::AlertPhone,
        description = "The last digits of the phone number")))]
pub(super) async fn put_phone(
    State(vault): State<Vault>,
    State(contacts): State<Contacts>,
    staff: Staff,
    log: Log,
    Json(body): Json<shape::AlertPhoneRequest>,
) -> ApiResult<impl IntoResponse> {
    let number = body.phone.as_deref().map(|phone| {
        let number = contacts.phone(phone).map(|contact| contact.text);
        number.map_err(|why| ApiError::field(Code::FieldInvalid, "/phone", why.to_string()))
    });
    let restaurant_id = staff.restaurant_id;
    let close = |number: String| {
        let digest = vault.lookup(&number);
        vault
            .seal_for_city(house(restaurant_id), &number)
            .map(|number| AlertPhone { number, digest })
    };
    let phone = number.transpose()?.map(close).transpose()?;
    let shown = phone_shown(&vault, &staff, phone.as_ref());
    let wish = SetAlertPhone { restaurant_id, phone };
    let done = log.propose(staff.caller.actor(), about(NoticeCommand::Phone(wish))).await?;
    Ok((done, axum::Json(shown)))
}

/// Query parameter `?state=`, which filters the list of unsent messages by their state.
#[derive(Debug, Deserialize)]
pub(super) struct ByNoticeState {
    state: Option<NoticeState>,
}

/// List messages to users that are not sent yet or have failed
#[utoipa::path(get, path = "/notices", tag = "admin",
    params(("state" = Option<choices::NoticeState>, Query,
        description = "Only messages in this state; all if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::Notice>, description = "One page, newest first")))]
pub(super) async fn list(
    _: Operator,
    reads: Reads,
    Params(by_state): Params<ByNoticeState>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let cursor = paging.time_cursor()?.map(|(at, id)| NoticeCursor { at, id: NoticeId(id) });
    let (limit, states) = (paging.limit()?, Vec::from_iter(by_state.state));
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.notices(&states, cursor, limit)?;
    let next_cursor = page.next.map(|cursor| params::after(cursor.at, cursor.id.0));
    let has_more = next_cursor.is_some();
    let data = page.notices.iter().map(|notice| notice_shown(notice)).collect();
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Send a failed message again
///
/// Sends a failed message again, with as many attempts as a new one. Other messages do not change.
#[utoipa::path(post, path = "/notices/{id}/retry", tag = "admin",
    params(("id" = String, Path, description = "Message id, ntc_..")),
    responses((status = 200, body = Confirmation, description = "The message is sent again")))]
pub(super) async fn retry(
    operator: Operator<Writes>,
    log: Log,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let notice_id = params::id(&id, Code::NoticeUnknown)?;
    let command = about(NoticeCommand::Retry(RetryNotice { notice_id }));
    let done = log.propose(operator.caller.actor(), command).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// List messages that were stored because no SMS, e-mail or push provider is set up
///
/// The newest messages that this node has stored instead of sending: event messages on the leader,
/// one-time codes on the node that received the request. Empty if a provider is configured.
#[utoipa::path(get, path = "/notices/outbox", tag = "admin",
    responses((status = 200, body = shape::Outbox, description = "The messages, newest first")))]
pub(super) async fn outbox(
    State(providers): State<Providers>,
    _: Operator<FullAccess>,
) -> ApiResult<axum::Json<shape::Outbox>> {
    // The messages contain one-time codes, which give access to any account.
    let row = |sent: node_outbound::notices::StoredMessage| shape::OutboxRow {
        notice_id: sent.key,
        channel: sent.channel,
        title: sent.title,
        text: sent.text,
    };
    let messages = providers.outbox().into_iter().map(row).collect();
    Ok(axum::Json(shape::Outbox { messages }))
}

pub(super) fn device_id(text: &str) -> ApiResult<DeviceId> {
    let rule = "must be dev_ and 26 letters";
    text.parse().map_err(|_| ApiError::field(Code::ParamInvalid, "device_id", rule))
}

pub(super) fn about(wish: NoticeCommand) -> Command {
    Command::Notice(Box::new(wish))
}

/// Adds the channel for phone calls if a person gets work notifications by text message. People
/// cannot choose calls themselves: a call follows the text message if a kitchen does not respond.
fn with_calls(
    mut channels: BTreeMap<Topic, BTreeSet<Channel>>,
) -> BTreeMap<Topic, BTreeSet<Channel>> {
    if let Some(work) = channels.get_mut(&Topic::Work)
        && work.contains(&Channel::Sms)
    {
        work.insert(Channel::Voice);
    }
    channels
}

pub(super) fn render_preferences(preferences: &Preferences) -> shape::Notifications {
    let clock = |minute: u16| format!("{:02}:{:02}", minute / 60, minute % 60);
    let channels = Topic::ALL.into_iter().map(|topic| {
        let mut channels = preferences.channels_of(topic);
        channels.remove(&Channel::Voice);
        (topic, channels)
    });
    shape::Notifications {
        language: preferences.language.clone(),
        channels: channels.collect(),
        quiet_hours: preferences
            .quiet
            .map(|Range { from, to }| shape::QuietHours { from: clock(from), to: clock(to) }),
    }
}

fn quiet(hours: &shape::QuietHours) -> ApiResult<Range> {
    let minute = |name: &str, text: &str| {
        let read = text.split_once(':').and_then(|(hour, minute)| {
            let hour: u16 = hour.parse().ok().filter(|hour| *hour < 24)?;
            let minute: u16 = minute.parse().ok().filter(|minute| *minute < 60)?;
            (text.len() == 5).then_some(hour * 60 + minute)
        });
        let pointer = format!("/quiet_hours/{name}");
        read.ok_or_else(|| {
            ApiError::field(Code::FieldInvalid, pointer, "must be a time such as 22:00")
        })
    };
    let (from, to) = (minute("from", &hours.from)?, minute("to", &hours.to)?);
    if from == to {
        let rule = "must differ from the start";
        return Err(ApiError::field(Code::FieldInvalid, "/quiet_hours/to", rule));
    }
    Ok(Range { from, to })
}

fn device_shown(caller: &Caller, device: &domain::notice::Device) -> shape::Device {
    shape::Device {
        device_id: device.id,
        renewed_at: Time(device.renewed_at),
        this_login: device.session_id == Some(caller.session_id()),
        app: device.app,
    }
}

fn phone_shown(vault: &Vault, staff: &Staff, phone: Option<&AlertPhone>) -> shape::AlertPhone {
    let number = phone.and_then(|phone| vault.open(house(staff.restaurant_id), &phone.number));
    let ends = |number: String| number.chars().skip(number.len() - SHOWN_DIGITS).collect();
    shape::AlertPhone { phone_ends: number.map(ends) }
}

fn notice_shown(notice: &Notice) -> shape::Notice {
    shape::Notice {
        notice_id: notice.id,
        state: notice.state(),
        kind: notice.kind.name().to_owned(),
        channel: notice.channel,
        event: notice.event.to_string(),
        at: Time(notice.at),
        recipient: match notice.to {
            Recipient::Account(id) | Recipient::Device(id, _) => id.to_string(),
            Recipient::Restaurant(id) => id.to_string(),
        },
        order_id: notice.about.order_id,
        tries: notice.tries,
        next_at: notice.next_at.map(Time),
        error: notice.error.clone(),
    }
}
