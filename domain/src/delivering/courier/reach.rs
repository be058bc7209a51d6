//! Decides whether a courier whose phone sends no positions can still be asked.

use super::Courier;
use crate::limits::{COURIER_PUSHED_MS, COURIER_SILENT_MS};
use crate::notice::{Channel, NoticeKind};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

impl Courier {
    /// Returns whether an idle courier whose last position has this age gets offers by push.
    /// Unreadable records count as no: the courier's own requests report them.
    pub fn is_woken_by_push(&self, city: &impl View, silent_ms: i64, now: Timestamp) -> bool {
        self.carrying.is_empty()
            && silent_ms < COURIER_PUSHED_MS
            && self.has_push(city, now).unwrap_or(false)
    }

    /// Returns whether a courier counts as present after this time without a position.
    pub fn is_reachable(&self, city: &impl View, silent_ms: i64, now: Timestamp) -> bool {
        silent_ms < COURIER_SILENT_MS || self.is_woken_by_push(city, silent_ms, now)
    }

    fn has_push(&self, city: &impl View, now: Timestamp) -> Result<bool, Unreadable> {
        let offer = NoticeKind::CourierOffer;
        let Some(preferences) = city.preferences(self.account_id)? else { return Ok(false) };
        let Some(account) = city.account(self.account_id)? else { return Ok(false) };
        let devices = preferences.open_devices(city, &account, now)?;
        Ok(preferences.channels_of(offer.topic()).contains(&Channel::Push)
            && devices.iter().any(|device| device.shows(offer)))
    }
}
