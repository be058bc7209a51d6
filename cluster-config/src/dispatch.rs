//! The table `dispatch`: how the leader finds couriers for deliveries.

use crate::reader::TableReader;
use serde::{Deserialize, Serialize};

/// Settings for assigning couriers to deliveries. Only those of the current leader node apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Dispatch {
    pub method: DispatchMethod,
    /// Factor by which simulated couriers are faster than real ones. 1 in a real city.
    pub simulated_speed: u32,
}

/// Method by which deliveries are given to couriers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DispatchMethod {
    /// Plans the stops of all couriers together.
    Planner,
    /// Offers each delivery to the courier who can bring it soonest.
    OneAtATime,
}

impl Dispatch {
    /// Whether no setting of the table differs from its default.
    pub(crate) fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let method = s.required("method");
        let speed = s.checked("simulated_speed", |it| (1..=20).contains(it), "must be 1 to 20");
        Some(Self { method: method?, simulated_speed: speed? })
    }
}
