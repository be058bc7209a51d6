//! Commands about notifications. Each variant has a file of its own.

use super::begin::{BeginSending, begin_sending};
use super::device::{DropDevice, PutDevice, drop_device, put_device};
use super::phone::{SetAlertPhone, set_alert_phone};
use super::prefer::{SetPreferences, set_preferences};
use super::record::{RecordNotices, record_notices};
use super::retry::{RetryNotice, retry_notice};
use crate::entry::{Actor, Stamp};
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Changes notification settings, devices or stored notifications.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoticeCommand {
    Prefer(SetPreferences),
    PutDevice(PutDevice),
    DropDevice(DropDevice),
    Phone(SetAlertPhone),
    Record(RecordNotices),
    Retry(RetryNotice),
    Begin(BeginSending),
}

impl NoticeCommand {
    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String> {
        match self {
            Self::Prefer(_) | Self::Record(_) => None,
            Self::PutDevice(c) => Some(c.device_id.to_string()),
            Self::DropDevice(c) => Some(c.device_id.to_string()),
            Self::Phone(c) => Some(c.restaurant_id.to_string()),
            Self::Retry(c) => Some(c.notice_id.to_string()),
            Self::Begin(c) => c.attempt.map(|attempt| attempt.id.to_string()),
        }
    }
}

pub(crate) fn apply_notice(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: NoticeCommand,
) -> Result<Outcome, Stop> {
    match command {
        NoticeCommand::Begin(wish) => begin_sending(city, stamp, actor, wish),
        NoticeCommand::Prefer(wish) => set_preferences(city, stamp, actor, wish),
        NoticeCommand::PutDevice(wish) => put_device(city, stamp, actor, wish),
        NoticeCommand::DropDevice(wish) => drop_device(city, stamp, actor, wish),
        NoticeCommand::Phone(wish) => set_alert_phone(city, stamp, actor, wish),
        NoticeCommand::Record(wish) => record_notices(city, stamp, actor, wish),
        NoticeCommand::Retry(wish) => retry_notice(city, stamp, actor, wish),
    }
}
