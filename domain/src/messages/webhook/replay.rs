//! Sends events to a webhook again.

use super::managed;
use crate::cursor::Cursor;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::WebhookId;
use crate::limits::WEBHOOK_AGAIN;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Events to send again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Replay {
    /// Sends all events after this feed position, in order. A position ahead of the webhook's
    /// current one skips events.
    After(Cursor),
    /// Sends only this event again, in a single attempt, before all others.
    Only(Cursor),
}

/// Sends events again. Allowed for managers and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplayWebhook {
    pub webhook_id: WebhookId,
    pub what: Replay,
}

pub(super) fn replay_webhook(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReplayWebhook,
) -> Result<Outcome, Stop> {
    let ReplayWebhook { webhook_id, what } = command;
    let mut webhook = managed(city, actor, webhook_id)?;
    match what {
        Replay::After(cursor) => {
            if webhook.cursor == cursor && webhook.failing.is_none() {
                return Ok(Outcome::unchanged(webhook.revision));
            }
            check_after(cursor, stamp)?;
            webhook.cursor = cursor;
            webhook.failing = None;
        }
        Replay::Only(event) => {
            if webhook.again.contains(&event) {
                return Ok(Outcome::unchanged(webhook.revision));
            }
            if webhook.again.len() >= WEBHOOK_AGAIN {
                let at_most = u32::try_from(WEBHOOK_AGAIN).unwrap_or(u32::MAX);
                return Err(Rejection::ReplaysTooMany { at_most }.into());
            }
            if event.index >= stamp.index {
                let why = field::invalid("/event", "the id of an event of the feed");
                return Err(why.into());
            }
            webhook.again.push(event);
        }
    }
    webhook.revision = stamp.index;
    let restaurant_id = webhook.owner.restaurant_id();
    let mut changes = Changes::new(stamp);
    changes.write(Write::Webhook(Arc::new(webhook)));
    changes.event(Event::WebhookReplayed { webhook_id, restaurant_id });
    Ok(changes.yes())
}

/// Rejects a start position for a webhook that lies after the end of the event feed.
pub(super) fn check_after(cursor: Cursor, stamp: &Stamp) -> Result<(), Rejection> {
    if cursor <= Cursor::after_entry(stamp.index) {
        return Ok(());
    }
    Err(field::invalid("/after", "the id of an event of the feed, or a log index"))
}
