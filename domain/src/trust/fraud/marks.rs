//! Keyed hashes ("marks") that identify the device and the payment card of an order. The key never
//! enters the log.

use super::TraceKey;
use crate::entry::Stamp;
use crate::ids::{CardMark, DeviceMark};
use crate::outcome::Stop;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Keyed hashes that identify the device and the payment card of a request, as far as they are
/// known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Marks {
    pub device: Option<DeviceMark>,
    pub card: Option<CardMark>,
    /// Whether the customer's e-mail address is from a provider of disposable addresses.
    pub throwaway_mail: bool,
}

impl Marks {
    /// Fills in a missing device or card hash with that of an earlier request.
    pub(crate) fn or(self, before: Self) -> Self {
        Self {
            device: self.device.or(before.device),
            card: self.card.or(before.card),
            throwaway_mail: self.throwaway_mail || before.throwaway_mail,
        }
    }

    /// Keys under which the fraud histories of the device and the card are stored.
    pub(crate) fn keys(self) -> impl Iterator<Item = TraceKey> {
        let device = self.device.map(TraceKey::Device);
        device.into_iter().chain(self.card.map(TraceKey::Card))
    }
}

/// Rejects orders from a banned device or card.
pub(crate) fn check_bans(city: &impl View, stamp: &Stamp, marks: &Marks) -> Result<(), Stop> {
    for key in marks.keys() {
        let trace = city.trace(key)?;
        if trace.is_some_and(|trace| trace.is_banned_at(stamp.at)) {
            return Err(Rejection::OrderDeclined.into());
        }
    }
    Ok(())
}
