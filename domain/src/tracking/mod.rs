//! Commands that follow from the positions of couriers: arrivals, trails of ended orders, and the
//! quarantine of couriers whose positions seem faked. They exist since feature level 2. Keys of
//! tracker apps exist since level 3.
//!
//! The positions themselves are in the memory of the nodes. Only a trail enters the log, encrypted.

mod arrival;
mod quarantine;
mod tracker;
mod trail;

pub use arrival::{ArrivalPlace, RecordArrival};
pub use quarantine::SetQuarantine;
pub use tracker::{SetTrackerKey, TrackerKey};
pub use trail::{ReadTrail, StoreTrail, Trail};
pub(crate) use trail::{delete_trail, end_trail};

use crate::entry::{Actor, Stamp};
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Commands about the positions of couriers. Only nodes may send them, except `ReadTrail` and
/// `SetTrackerKey`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TrackingCommand {
    Arrive(RecordArrival),
    StoreTrail(StoreTrail),
    ReadTrail(ReadTrail),
    Quarantine(SetQuarantine),
    SetTrackerKey(SetTrackerKey),
}

impl TrackingCommand {
    /// Id of the order or courier that the command is about, for the audit chain.
    pub(crate) fn subject(&self) -> String {
        match self {
            Self::Arrive(RecordArrival { order_id, .. })
            | Self::StoreTrail(StoreTrail { order_id, .. })
            | Self::ReadTrail(ReadTrail { order_id }) => order_id.to_string(),
            Self::Quarantine(SetQuarantine { courier_id, .. })
            | Self::SetTrackerKey(SetTrackerKey { courier_id, .. }) => courier_id.to_string(),
        }
    }
}

pub(crate) fn apply_tracking(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: TrackingCommand,
) -> Result<Outcome, Stop> {
    match command {
        TrackingCommand::Arrive(wish) => arrival::record_arrival(city, stamp, actor, wish),
        TrackingCommand::StoreTrail(wish) => trail::store_trail(city, stamp, actor, wish),
        TrackingCommand::ReadTrail(wish) => trail::read_trail(city, stamp, actor, wish),
        TrackingCommand::SetTrackerKey(wish) => tracker::set_tracker_key(city, stamp, actor, wish),
        TrackingCommand::Quarantine(wish) => quarantine::set_quarantine(city, stamp, actor, wish),
    }
}
