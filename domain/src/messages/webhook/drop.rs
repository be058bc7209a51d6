//! Deletes webhooks.

use super::managed;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::WebhookId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Deletes a webhook with its delivery log. Allowed for managers and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropWebhook {
    pub webhook_id: WebhookId,
}

pub(super) fn drop_webhook(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: DropWebhook,
) -> Result<Outcome, Stop> {
    let DropWebhook { webhook_id } = command;
    let webhook = managed(city, actor, webhook_id)?;
    let mut changes = Changes::new(stamp);
    if let Some(all) = city.webhooks_of(webhook.owner)? {
        let mut all = Arc::unwrap_or_clone(all);
        all.ids.retain(|id| *id != webhook_id);
        all.revision = stamp.index;
        changes.write(Write::WebhooksOf(Arc::new(all)));
    }
    changes.write(Write::DropWebhook(webhook_id));
    let restaurant_id = webhook.owner.restaurant_id();
    changes.event(Event::WebhookDropped { webhook_id, restaurant_id });
    Ok(changes.yes())
}
