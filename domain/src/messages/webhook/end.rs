//! Disables webhooks if the person or program responsible for them (the keeper) has lost the
//! permission.

use super::{OffReason, Webhook, WebhookState};
use crate::authority::require_system;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::WebhookId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Disables a webhook if the responsible person has lost the role for it, or the responsible API
/// key has ended. Somebody with the permission can enable it again and is then responsible.
/// Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndWebhook {
    pub webhook_id: WebhookId,
}

pub(super) fn end_webhook(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: EndWebhook,
) -> Result<Outcome, Stop> {
    let EndWebhook { webhook_id } = command;
    require_system(actor)?;
    let webhook = city.webhook(webhook_id)?.ok_or(Rejection::WebhookUnknown)?;
    if !webhook.is_on() {
        return Ok(Outcome::unchanged(webhook.revision));
    }
    if webhook.is_kept(city, stamp.at)? {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    webhook.end(&mut changes);
    Ok(changes.yes())
}

impl Webhook {
    /// Disables the webhook, because its keeper is no longer responsible for it.
    pub(crate) fn end(&self, changes: &mut Changes) {
        let (Stamp { at, index, .. }, why) = (changes.stamp(), OffReason::RightEnded);
        let state = WebhookState::Off { why, at };
        let ended = Self { state, failing: None, revision: index, ..self.clone() };
        changes.write(Write::Webhook(Arc::new(ended)));
        let (restaurant_id, account_id) = (self.owner.restaurant_id(), self.keeper().account_id);
        changes.event(Event::WebhookTurnedOff {
            webhook_id: self.id,
            restaurant_id,
            account_id,
            why,
        });
    }
}
