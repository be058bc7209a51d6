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
pub(crate) use quarantine::put_quarantine;
pub use tracker::{SetTrackerKey, TrackerKey};
pub use trail::{ReadTrail, StoreTrail, Trail};
pub(crate) use trail::{delete_trail, end_trail};

use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

commands! {
    /// Commands about the positions of couriers. Only nodes may send them, except `ReadTrail`,
    /// `SetTrackerKey` and the end of a quarantine.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum TrackingCommand {
        Arrive(c: RecordArrival) = "record_arrival", login Any, since Level::TWO,
            about text(c.order_id) => arrival::record_arrival(city, stamp, actor, c);
        StoreTrail(c: StoreTrail) = "store_trail", login Any, since Level::TWO,
            about text(c.order_id) => trail::store_trail(city, stamp, actor, c);
        ReadTrail(c: ReadTrail) = "read_trail", login Any, since Level::TWO, about text(c.order_id)
            => trail::read_trail(city, stamp, actor, c);
        Quarantine(c: SetQuarantine) = "set_quarantine", login Any, since Level::TWO,
            about text(c.courier_id) => quarantine::set_quarantine(city, stamp, actor, c);
        SetTrackerKey(c: SetTrackerKey) = "set_tracker_key", login Any, since Level::THREE,
            about text(c.courier_id) => tracker::set_tracker_key(city, stamp, actor, c);
    }

    /// Id of the order or courier that the command is about, for the audit chain.
    pub(crate) fn subject(&self) -> String;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}
