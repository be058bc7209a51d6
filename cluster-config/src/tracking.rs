//! The table `tracking`: what the city concludes from the positions of couriers.

use crate::reader::TableReader;
use serde::Serialize;

/// Settings for the decisions that follow from the positions of couriers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Tracking {
    /// True if positions near the restaurant or the door advance a delivery.
    pub detect_arrivals: bool,
    /// True if couriers whose positions seem faked get no new offers.
    pub quarantine: bool,
}

impl Tracking {
    /// Returns whether no setting of the table differs from its default.
    pub(crate) fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let detect_arrivals = s.required("detect_arrivals");
        let quarantine = s.required("quarantine");
        Some(Self { detect_arrivals: detect_arrivals?, quarantine: quarantine? })
    }
}
