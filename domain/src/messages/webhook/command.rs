//! Commands about webhooks. Each variant has a file of its own.

use super::change::{ChangeWebhook, change_webhook};
use super::drop::{DropWebhook, drop_webhook};
use super::end::{EndWebhook, end_webhook};
use super::put::{PutWebhook, put_webhook};
use super::record::{RecordDeliveries, record_deliveries};
use super::replay::{ReplayWebhook, replay_webhook};
use super::rotate::{RotateWebhook, rotate_webhook};
use crate::command_table::commands;
use crate::entry::{Actor, Stamp};
use crate::ids::WebhookId;
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Creates, changes or deletes a webhook, or records its deliveries.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum WebhookCommand {
        Put(c: PutWebhook) = "put_webhook", login Fresh, since Level::ONE, about c.webhook_id,
            scope Webhooks => put_webhook(city, stamp, actor, c);
        Change(c: ChangeWebhook) = "change_webhook", login Fresh, since Level::ONE,
            about c.webhook_id, scope Webhooks => change_webhook(city, stamp, actor, c);
        Rotate(c: RotateWebhook) = "rotate_webhook", login Any, since Level::ONE,
            about c.webhook_id, scope Webhooks => rotate_webhook(city, stamp, actor, c);
        Drop(c: DropWebhook) = "drop_webhook", login Any, since Level::ONE, about c.webhook_id,
            scope Webhooks => drop_webhook(city, stamp, actor, c);
        Replay(c: ReplayWebhook) = "replay_webhook", login Any, since Level::ONE,
            about c.webhook_id, scope Webhooks => replay_webhook(city, stamp, actor, c);
        Record(c: RecordDeliveries) = "record_deliveries", login Any, since Level::ONE,
            about c.webhook_id, scope Webhooks => record_deliveries(city, stamp, actor, c);
        End(c: EndWebhook) = "end_webhook", login Any, since Level::TWO, about c.webhook_id,
            scope Webhooks => end_webhook(city, stamp, actor, c);
    }

    /// Webhook that the command is about.
    pub fn webhook_id(&self) -> WebhookId;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
