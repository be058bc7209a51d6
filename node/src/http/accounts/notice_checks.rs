//! Checks of the channels for messages: their providers, and test messages.

use super::notices::{about, device_id};
use crate::http::AppState;
use crate::http::cluster::members::{self, own_problems};
use crate::http::middleware::limits::Origin;
use crate::http::request::auth::{Caller, FullAccess, Operator, Person};
use crate::http::request::body::{Json, idempotency_key};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::messages::send_now;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::notices::{
    ChannelStatus, NoticeChannels, NoticeProvider, NoticeTest, NoticeTestRequest, TwilioUse,
};
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use domain::ids::{DeviceId, NoticeId};
use domain::notice::{Channel, DropDevice, NoticeCommand};
use domain::time::MINUTE_MS;
use futures_util::future::join_all;
use node_outbound::notices::{
    DeliveryReport, OutgoingMessage, People, ProviderProblem, SendError, Wording, test_text,
};
use node_people::vault::PeerTopic;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};

/// Longest wait for the result of a test. It is shorter than the time limit of a request.
const TEST_WITHIN: Duration = Duration::from_secs(8);
/// Number of times that Twilio is asked whether a test has arrived, and the pause before each.
const DELIVERY_CHECKS: (usize, Duration) = (4, Duration::from_secs(1));

/// List the providers of each channel, and their problems
#[utoipa::path(get, path = "/notices/channels", tag = "admin",
    responses((status = 200, body = NoticeChannels, description = "The channels")))]
pub(super) async fn channels(
    State(parts): State<AppState>,
    _: Operator,
) -> ApiResult<axum::Json<NoticeChannels>> {
    let (providers, mut problems) = (parts.providers(), own_problems(&parts));
    problems.extend(members::ask_others::<ProviderProblem>(&parts, PeerTopic::Providers).await);
    let status = |channel| ChannelStatus {
        channel,
        providers: providers.of_channel(channel),
        problem: problems.iter().find(|it| it.channel == channel).map(|it| it.text.clone()),
    };
    let sent = parts.reader.view().sent_today()?.unwrap_or_default();
    let twilio = providers.twilio().map(|twilio| TwilioUse {
        sent_today: sent.count_at(parts.clock.now(), &parts.facts.time_zone),
        daily_limit: twilio.daily_limit(),
        countries: twilio.countries().to_vec(),
    });
    Ok(axum::Json(NoticeChannels { channels: Channel::ALL.map(status).into(), twilio }))
}

/// Send a test message on one channel
///
/// Waits up to 8 seconds for the provider. A test by Twilio counts towards the daily limit, and
/// is not sent again for the same Idempotency-Key.
#[utoipa::path(post, path = "/notices/test", tag = "admin", request_body = NoticeTestRequest,
    responses((status = 200, body = NoticeTest, description = "The provider's answer")))]
pub(super) async fn test(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    headers: HeaderMap,
    Json(NoticeTestRequest { channel, to }): Json<NoticeTestRequest>,
) -> ApiResult<axum::Json<NoticeTest>> {
    let invalid = |rule: String| ApiError::field(Code::FieldInvalid, "/to", rule);
    let contact = match (channel, to.as_deref()) {
        (Channel::Push, None) => return push(&parts, &log, &reads, &operator.caller, None).await,
        (Channel::Push, Some(_)) => return Err(invalid("must be left out for push".to_owned())),
        (Channel::Email, to) => parts.contacts.mail(to.unwrap_or_default()),
        (Channel::Sms | Channel::Voice, to) => parts.contacts.phone(to.unwrap_or_default()),
    };
    let to = (channel, contact.map_err(|why| invalid(why.to_string()))?.text);
    let language = &Wording::choose(&reads.here(), &parts.facts, [])?;
    let drawn = parts.vault.random::<16>()?.to_vec();
    let request = idempotency_key(&headers)?.map_or(drawn, String::into_bytes);
    let key = NoticeId::derive(parts.number, &[&request, &[channel as u8], to.1.as_bytes()]);
    let letter = OutgoingMessage::new(key, to, test_text(language), language, 10 * MINUTE_MS);
    let letter = letter.signed(reads.here().company()?.as_deref());
    Ok(axum::Json(shown(&parts, &letter, try_out(&parts, &log, &letter).await)))
}

/// Send a test message to one of my devices
#[utoipa::path(post, path = "/me/devices/{device_id}/test", tag = "accounts",
    params(("device_id" = String, Path,
    description = "Device id, dev_..")),
    responses((status = 200, body = NoticeTest, description = "The push service's answer")))]
pub(super) async fn test_device(
    State(parts): State<AppState>,
    person: Person,
    origin: Origin,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<axum::Json<NoticeTest>> {
    // The caller has chosen the endpoint, so tests are limited like the attempts of a login.
    parts.limits.login(origin, &parts.vault.digest(&person.account.id.0))?;
    push(&parts, &log, &reads, &person.caller, Some(device_id(&id)?)).await
}

/// Tests one of the caller's devices, or all. Reports the first that fails.
async fn push(
    parts: &AppState,
    log: &Log,
    reads: &Reads,
    caller: &Caller,
    only: Option<DeviceId>,
) -> ApiResult<axum::Json<NoticeTest>> {
    let mut letters = {
        let view = reads.current().await?.view;
        let (vault, facts, now) = (&parts.vault, &*parts.facts, parts.clock.now());
        let people = People { view: &view, vault, facts, now, providers: &parts.providers() };
        let tests = people.push_tests(caller.account_id(), &vault.random::<16>()?);
        tests.map_err(|error| ApiError::internal("reading devices", &error))?
    };
    letters.retain(|(id, _)| only.is_none_or(|only| only == *id));
    let results = join_all(letters.iter().map(|(_, letter)| try_out(parts, log, letter))).await;
    let mut tests = Vec::new();
    for ((device_id, letter), result) in letters.into_iter().zip(results) {
        if result == Err(SendError::Gone) {
            let command = about(NoticeCommand::DropDevice(DropDevice { device_id }));
            log.propose(caller.actor(), command).await?;
        }
        tests.push(shown(parts, &letter, result));
    }
    let none = "notifications are not switched on for this account; do that in the app's settings";
    let none =
        NoticeTest { sent: false, provider: NoticeProvider::WebPush, reason: Some(none.into()) };
    Ok(axum::Json(tests.into_iter().min_by_key(|test| test.sent).unwrap_or(none)))
}

/// Sends a test. Twilio accepts messages that then fail, so it is asked for a while.
async fn try_out(parts: &AppState, log: &Log, letter: &OutgoingMessage) -> Result<(), SendError> {
    let (providers, until) = (parts.providers(), Instant::now() + TEST_WITHIN);
    let sent = timeout_at(
        until,
        Box::pin(send_now(parts, log, letter, letter.key.0.last_chunk().copied())),
    )
    .await;
    let id = sent.map_err(|_| SendError::Unknown("no answer within 8 seconds".to_owned()))??;
    let Some((twilio, id)) = providers.twilio().zip(id) else { return Ok(()) };
    for _ in 0..DELIVERY_CHECKS.0 {
        let asking = async {
            sleep(DELIVERY_CHECKS.1).await;
            twilio.state(letter.channel, &id).await
        };
        match timeout_at(until, Box::pin(asking)).await {
            Ok(Ok(DeliveryReport::UnderWay)) => {}
            Ok(Ok(DeliveryReport::Failed(why))) => return Err(SendError::Refused(why)),
            Ok(Ok(DeliveryReport::Delivered) | Err(_)) | Err(_) => break,
        }
    }
    Ok(())
}

fn shown(parts: &AppState, letter: &OutgoingMessage, result: Result<(), SendError>) -> NoticeTest {
    let providers = parts.providers();
    let first = || providers.of_channel(letter.channel).first().copied();
    let provider = providers.of(letter).ok().or_else(first).unwrap_or(NoticeProvider::Unsent);
    let stored = "no provider is set up, so the message was only stored";
    let unsent = (provider == NoticeProvider::Unsent).then(|| stored.to_owned());
    let reason = result.err().map(|error| error.to_string()).or(unsent);
    NoticeTest { sent: reason.is_none(), provider, reason }
}
