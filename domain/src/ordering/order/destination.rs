//! The door of a delivery, whose position cold storage and erasures round.

use crate::account::erase_orders::square;
use crate::position::Position;
use crate::sealed::Sealed;
use serde::{Deserialize, Serialize};

/// Destination of a delivery. Dispatch needs the position; the address is encrypted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Destination {
    pub position: Position,
    /// Street, number, floor and note for the courier, encrypted.
    pub address: Sealed,
}

impl Destination {
    /// Returns true if rounding `exact` gives this position.
    pub fn is_rounded_from(&self, exact: Position) -> bool {
        self.position == square(exact)
    }

    /// Returns true if rounding would not change the position, which is rare for a real door.
    pub fn looks_rounded(&self) -> bool {
        self.is_rounded_from(self.position)
    }
}
