//! Records in the audit chain that an operator read phone numbers or e-mail addresses.

use super::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{AccountId, OrderId, RestaurantId};
use crate::limits::PEOPLE_FOUND;
use crate::outcome::{Changes, Outcome, Stop};
use crate::view::View;
use serde::{Deserialize, Serialize};

/// Records whose contacts an operator is about to see. Allowed for support staff and operators.
/// Changes nothing else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowContact {
    /// Order for which the contacts are needed. `None` if a person was looked up.
    pub order_id: Option<OrderId>,
    /// Restaurant whose own numbers are shown, if any.
    pub restaurant_id: Option<RestaurantId>,
    /// People whose contacts are shown.
    pub people: Vec<AccountId>,
}

impl ShowContact {
    /// Ids of the order, the restaurant and the people, separated by spaces.
    pub fn subject(&self) -> String {
        let mut ids: Vec<String> = self.order_id.iter().map(ToString::to_string).collect();
        ids.extend(self.restaurant_id.iter().map(ToString::to_string));
        ids.extend(self.people.iter().map(ToString::to_string));
        ids.join(" ")
    }
}

pub(crate) fn show_contact(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: &ShowContact,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    field::length("/people", command.people.len(), 0..=PEOPLE_FOUND)?;
    Ok(Changes::new(stamp).yes())
}
