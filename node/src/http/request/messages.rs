//! Sends the messages that a request causes and that are not stored: one-time codes, invitations
//! and tests.

use super::closed::{CLOSED, require_open};
use super::writing::Log;
use crate::http::AppState;
use api::notices::NoticeProvider;
use domain::notice::{BeginSending, NoticeCommand};
use domain::{Actor, Command, Rejection};
use node_outbound::notices::{OutgoingMessage, SendError, TwilioId};

/// Sends a message once. One for Twilio is counted in the log first, and its id is returned.
/// With `once`, a repeat at any node with the same number is not sent to Twilio.
///
/// # Errors
/// If the message was not sent, or the result is unknown.
pub(crate) async fn send_now(
    parts: &AppState,
    log: &Log,
    letter: &OutgoingMessage,
    once: Option<[u8; 8]>,
) -> Result<Option<TwilioId>, SendError> {
    require_open(&parts.reader.view()).map_err(|_| SendError::Refused(CLOSED.to_owned()))?;
    let providers = parts.providers();
    let is_paid = providers.of(letter)? == NoticeProvider::Twilio;
    let Some(twilio) = providers.twilio().filter(|_| is_paid) else {
        return providers.send(letter, false).await.map(|()| None);
    };
    let uncounted = |why: &str| SendError::NoAnswer(format!("it could not be counted: {why}"));
    let permit = providers.reserve(letter, false)?;
    let nonce = parts.vault.random().map_err(|error| uncounted(&error.to_string()))?;
    let nonce = u64::from_le_bytes(once.unwrap_or(nonce));
    let daily_limit = twilio.limit_without_reserve();
    let begin = NoticeCommand::Begin(BeginSending { nonce, attempt: None, daily_limit });
    match log.decide(Actor::System, Command::Notice(Box::new(begin))).await {
        Ok(Ok(done)) if once.is_some() && !done.changed => {
            Err(SendError::Unknown("an earlier attempt of this request has sent it".to_owned()))
        }
        Ok(Ok(_)) => providers.send_paid(permit, letter, None).await.map(Some),
        Ok(Err(Rejection::TooOften { .. })) => Err(providers.limit_reached(permit, daily_limit)),
        Ok(Err(why)) => Err(uncounted(&why.to_string())),
        Err(_) => Err(uncounted("the city has no leader")),
    }
}
