//! Commands about notifications. Each variant has a file of its own.

use super::begin::{BeginSending, begin_sending};
use super::device::{DropDevice, PutDevice, drop_device, put_device};
use super::phone::{SetAlertPhone, set_alert_phone};
use super::prefer::{SetPreferences, set_preferences};
use super::record::{RecordNotices, record_notices};
use super::retry::{RetryNotice, retry_notice};
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Changes notification settings, devices or stored notifications.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum NoticeCommand {
        Prefer(c: SetPreferences) = "set_preferences", login Any, since Level::ONE
            => set_preferences(city, stamp, actor, c);
        PutDevice(c: PutDevice) = "put_device", login Any, since c.since(), about text(c.device_id)
            => put_device(city, stamp, actor, c);
        DropDevice(c: DropDevice) = "drop_device", login Any, since Level::ONE,
            about text(c.device_id) => drop_device(city, stamp, actor, c);
        Phone(c: SetAlertPhone) = "set_alert_phone", login Any, since Level::ONE,
            about text(c.restaurant_id) => set_alert_phone(city, stamp, actor, c);
        Record(c: RecordNotices) = "record_notices", login Any, since c.since()
            => record_notices(city, stamp, actor, c);
        Retry(c: RetryNotice) = "retry_notice", login Any, since Level::ONE, about text(c.notice_id)
            => retry_notice(city, stamp, actor, c);
        Begin(c: BeginSending) = "begin_sending", login Any, since Level::THREE,
            about c.attempt.map(|it| text(it.id)) => begin_sending(city, stamp, actor, c);
    }

    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
