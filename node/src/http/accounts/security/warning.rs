//! Warns a person's contacts of a change of their login.
//!
//! The node that has made the change sends the message, because a replaced contact is no longer
//! stored when the leader reads the event.

use crate::http::accounts::codes::{channel_of, language_of};
use crate::http::accounts::login::LoginContext;
use crate::http::request::closed::opened;
use crate::http::request::error::ApiResult;
use crate::http::request::messages::send_now;
use domain::account::Account;
use domain::ids::NoticeId;
use domain::time::DAY_MS;
use node_outbound::notices::{LoginChange, OutgoingMessage, SendError, login_change_text};
use node_people::contacts::{contacts_of, reached_at};
use std::time::Duration;

/// Pauses in seconds before each attempt to send a warning.
const PAUSES_S: [u64; 4] = [0, 10, 300, 3_600];

/// Writes to the contacts that the account had `before`, unless they may be a stranger's.
pub(super) fn warn(desk: &LoginContext, before: &Account, change: LoginChange) -> ApiResult<()> {
    if before.verified_at.is_none() && before.operator.is_none() {
        return Ok(());
    }
    let (language, company) = (&language_of(desk, Some(before))?, desk.reads.here().company()?);
    for to in contacts_of(&desk.vault, before).map(reached_at) {
        let key = NoticeId::derive(desk.parts.number, &[&desk.vault.random::<16>()?]);
        let text = login_change_text(language, change);
        let letter = OutgoingMessage::new(key, (channel_of(&to), to), text, language, DAY_MS);
        let letter = letter.signed(company.as_deref());
        let (parts, log) = (desk.parts.clone(), desk.log.clone());
        let stop = parts.live.stop.clone();
        tokio::spawn(stop.run_until_cancelled_owned(async move {
            if opened(&parts).await.is_none() || parts.providers().of(&letter).is_err() {
                return;
            }
            for pause in PAUSES_S {
                tokio::time::sleep(Duration::from_secs(pause)).await;
                match Box::pin(send_now(&parts, &log, &letter, None)).await {
                    Ok(_) | Err(SendError::Unknown(_)) => return,
                    Err(error) => tracing::warn!(%error, ?letter, "a warning could not be sent"),
                }
            }
        }));
    }
    Ok(())
}
