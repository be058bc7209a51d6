//! Joining the platform: applications of restaurants and couriers, invitations of staff, and taking
//! over an imported restaurant.

mod application;
mod invitation;
pub(crate) mod notice;
pub(crate) mod sample;

pub use application::{ApplicationDecision, ReapplyCourier, RejectCourier, RejectRestaurant};
pub use invitation::{INVITATION_MS, INVITATIONS, Invitation, InviteStaff};

use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::RestaurantId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::restaurant::Restaurant;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Changes an application or an invitation, or confirms an imported menu.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum JoinCommand {
    RejectRestaurant(RejectRestaurant),
    /// Makes a rejected restaurant wait for approval again. Allowed for its managers.
    ReapplyRestaurant {
        restaurant_id: RestaurantId,
    },
    RejectCourier(RejectCourier),
    ReapplyCourier(ReapplyCourier),
    Invite(InviteStaff),
    /// Takes an invitation back. Allowed for owners and operators.
    WithdrawInvitation {
        restaurant_id: RestaurantId,
        number: u64,
    },
    /// Gives the actor the role to which their confirmed contact was invited.
    AcceptInvitation {
        restaurant_id: RestaurantId,
    },
    /// States that this version of an invented menu is true. Allowed for managers.
    ConfirmMenu {
        restaurant_id: RestaurantId,
        version: u64,
    },
}

impl JoinCommand {
    /// Id of the restaurant or courier, for the audit chain.
    pub fn subject(&self) -> String {
        match self {
            Self::RejectRestaurant(RejectRestaurant { restaurant_id, .. })
            | Self::ReapplyRestaurant { restaurant_id }
            | Self::Invite(InviteStaff { restaurant_id, .. })
            | Self::WithdrawInvitation { restaurant_id, .. }
            | Self::AcceptInvitation { restaurant_id }
            | Self::ConfirmMenu { restaurant_id, .. } => restaurant_id.to_string(),
            Self::RejectCourier(c) => c.courier_id.to_string(),
            Self::ReapplyCourier(c) => c.courier_id.to_string(),
        }
    }
}

pub(crate) fn apply_join(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: JoinCommand,
) -> Result<Outcome, Stop> {
    match command {
        JoinCommand::RejectRestaurant(wish) => {
            application::reject_restaurant(city, stamp, actor, wish)
        }
        JoinCommand::ReapplyRestaurant { restaurant_id } => {
            application::reapply_restaurant(city, stamp, actor, restaurant_id)
        }
        JoinCommand::RejectCourier(wish) => application::reject_courier(city, stamp, actor, wish),
        JoinCommand::ReapplyCourier(wish) => application::reapply_courier(city, stamp, actor, wish),
        JoinCommand::Invite(wish) => invitation::invite(city, stamp, actor, wish),
        JoinCommand::WithdrawInvitation { restaurant_id, number } => {
            invitation::withdraw(city, stamp, actor, restaurant_id, number)
        }
        JoinCommand::AcceptInvitation { restaurant_id } => {
            invitation::accept(city, stamp, actor, restaurant_id)
        }
        JoinCommand::ConfirmMenu { restaurant_id, version } => {
            sample::confirm_menu(city, stamp, actor, restaurant_id, version)
        }
    }
}

/// Writes a changed restaurant, and the event that reports the change.
fn save_restaurant(stamp: &Stamp, restaurant: Restaurant, event: Event) -> Changes {
    let mut changes = Changes::new(stamp);
    changes.write(Write::Restaurant(Arc::new(Restaurant { revision: stamp.index, ..restaurant })));
    changes.event(event);
    changes
}
