//! Couriers. Their positions are not stored here: nodes keep them in memory.

mod answers;
pub(crate) mod approve;
pub(crate) mod online;
mod reach;
pub(crate) mod rules;
pub(crate) mod shift;
pub(crate) mod sign_up;

pub use answers::OfferAnswers;
pub use approve::ApproveCourier;
pub use online::SetCourierOnline;
pub use rules::SetCourierRules;
pub use shift::{SetCourierShift, Shift, ShiftChange};
pub use sign_up::SignUpCourier;

use crate::ids::{AccountId, CourierId, DeliveryId};
use crate::joining::ApplicationDecision;
use crate::limits::{COURIER_CAPACITY, LIMITED_CARRIES};
use crate::moderation::Ban;
use crate::quality::{Measure, MeasureLevel};
use crate::rating::Tally;
use crate::time::Timestamp;
use crate::tracking::TrackerKey;
use crate::working::{AtWork, HourlyCost, Rota};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Person who delivers orders, with their approval, shift, current deliveries and ratings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Courier {
    /// Derived from the account.
    pub id: CourierId,
    pub account_id: AccountId,
    pub vehicle: Vehicle,
    /// Whether an operator has approved the courier.
    pub approved: bool,
    /// Answer to the application, from feature level 3 on. `None` while it waits, or if an operator
    /// created the record.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decision: Option<ApplicationDecision>,
    /// Whether the courier is on shift.
    pub online: bool,
    /// Announced end of the current shift. `None` if it is open-ended, or if the courier is not on
    /// shift. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift_until: Option<Timestamp>,
    /// Announced shift that the courier has not started. Plans use [`Self::coming_shift`]. Set from
    /// feature level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_shift: Option<Shift>,
    /// Deliveries that the courier has accepted and not finished.
    pub carrying: BTreeSet<DeliveryId>,
    /// Last time at which the courier ended a delivery while they had another. Set from feature
    /// level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_stop_at: Option<Timestamp>,
    /// The delivery that the courier is being offered.
    pub offered: Option<DeliveryId>,
    /// Sum of all star ratings.
    pub rating_sum: u64,
    /// Number of star ratings.
    pub rating_count: u64,
    /// Star ratings of single aspects of the courier's work.
    #[serde(default)]
    pub tallies: CourierTallies,
    /// `None` if the courier is not banned. A ban of the person is stored in the account.
    #[serde(default)]
    pub ban: Option<Ban>,
    /// Restriction for low quality that currently applies to the courier, such as a pause.
    #[serde(default)]
    pub measure: Option<Measure>,
    /// Whether deliveries of a restaurant that the courier is going to may be added or exchanged
    /// without asking. Set from feature level 2 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub auto_accept: bool,
    /// Recent answers to offers. Counted from feature level 2 on.
    #[serde(default, skip_serializing_if = "OfferAnswers::is_empty")]
    pub answers: OfferAnswers,
    /// True if the courier's positions seem faked. Set from feature level 2 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub quarantined: bool,
    /// Key of the courier's tracker app. Set from feature level 3 on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tracker: Option<TrackerKey>,
    /// Log index of the last change.
    pub revision: u64,
    /// Announced shifts after `next_shift`, the earliest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_shifts: Vec<Shift>,
    /// Changes of the hourly cost, oldest first. Empty if the courier was never employed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub costs: Vec<HourlyCost>,
    /// `None` while the courier is not working, and below feature level 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at_work: Option<AtWork>,
    /// Announced end of the shift that an employee, or a courier with a rota, has left early. It
    /// applies again after a break.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left_until: Option<Timestamp>,
    /// `None` if the courier never had a rota.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rota: Option<Box<Rota>>,
}

impl Courier {
    /// Creates a courier who is not approved.
    pub fn new(id: CourierId, account_id: AccountId, vehicle: Vehicle) -> Self {
        Self {
            id,
            account_id,
            vehicle,
            approved: false,
            decision: None,
            online: false,
            shift_until: None,
            next_shift: None,
            later_shifts: Vec::new(),
            costs: Vec::new(),
            at_work: None,
            left_until: None,
            rota: None,
            carrying: BTreeSet::new(),
            other_stop_at: None,
            offered: None,
            rating_sum: 0,
            rating_count: 0,
            tallies: CourierTallies::default(),
            ban: None,
            measure: None,
            auto_accept: false,
            answers: OfferAnswers::default(),
            quarantined: false,
            tracker: None,
            revision: 0,
        }
    }

    /// Returns whether the courier is approved, and not banned, paused or in quarantine.
    pub fn may_carry(&self) -> bool {
        let is_paused = self.is_held_to(MeasureLevel::Pause);
        self.approved && self.ban.is_none() && !is_paused && !self.quarantined
    }

    /// Returns whether the courier is on shift, or still has deliveries from the last shift.
    /// Positions of other couriers are neither shown nor kept.
    pub fn is_working(&self) -> bool {
        self.online || !self.carrying.is_empty()
    }

    /// Number of deliveries that the courier can have at once by default. The city's own number is
    /// [`crate::city::DispatchTerms::orders`].
    pub fn capacity(&self) -> u32 {
        if self.is_held_to(MeasureLevel::Limit) { LIMITED_CARRIES } else { COURIER_CAPACITY }
    }

    /// Returns whether the courier is under a restriction for low quality that is at least this
    /// strict.
    fn is_held_to(&self, step: MeasureLevel) -> bool {
        self.measure.as_ref().is_some_and(|measure| measure.step >= step)
    }
}

/// Star ratings of a courier by aspect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourierTallies {
    pub care: Tally,
    pub manner: Tally,
    pub speed: Tally,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Vehicle {
    Foot,
    Bicycle,
    Scooter,
    Car,
}
