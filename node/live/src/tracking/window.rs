//! The privacy window: who may see the position of an order's courier, when, and how exactly.

use super::fix::{Fix, Metres, distance_m};
use domain::delivery::{DeliveryState, DeliveryStatus};
use domain::ids::CourierId;
use domain::position::Position;

/// Grid of the positions that a customer sees before the pick-up, in 1e-7 degrees: about 110 m.
const COARSE_E7: i32 = 10_000;
/// Grid of the other positions that customers and restaurants see: about a metre.
const FINE_E7: i32 = 100;
/// Distance from a restaurant within which its staff see a courier who is coming to it.
const RESTAURANT_SEES_M: f32 = 3_000.0;
/// Distance from a customer's door within which other people do not see the courier move.
pub(super) const DOOR_HIDDEN_M: f32 = 150.0;

/// Person who looks at the courier of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Onlooker {
    Customer,
    Restaurant,
    /// An operator, or the courier. They see the exact position.
    Insider,
}

/// Courier who is shown for a delivery: from the accepted offer until the hand-over or a failure.
pub(super) fn shown_courier(status: &DeliveryStatus) -> Option<CourierId> {
    use DeliveryState as D;
    match status.state() {
        D::Assigned | D::AtStore | D::PickedUp | D::AtDoor => status.holder(),
        D::Waiting
        | D::Unassigned
        | D::Offering
        | D::Delivered
        | D::Failed
        | D::Returning
        | D::Returned
        | D::Disposed
        | D::Cancelled
        | D::Lost => None,
    }
}

/// Position of a shown courier as an onlooker may see it. `None` if it is hidden from them.
pub(super) fn shown_position(
    onlooker: Onlooker,
    state: DeliveryState,
    fix: &Fix,
    restaurant: Metres,
) -> Option<Position> {
    let has_food = matches!(state, DeliveryState::PickedUp | DeliveryState::AtDoor);
    match onlooker {
        Onlooker::Insider => Some(fix.position),
        Onlooker::Customer => {
            Some(rounded(fix.position, if has_food { FINE_E7 } else { COARSE_E7 }))
        }
        Onlooker::Restaurant => {
            let is_near = distance_m(fix.metres, restaurant) <= RESTAURANT_SEES_M;
            (is_near && !has_food).then(|| rounded(fix.position, FINE_E7))
        }
    }
}

/// Rounds a position to the nearest point of a grid.
pub(super) fn rounded(position: Position, grid_e7: i32) -> Position {
    let round = |e7: i32| (e7 + grid_e7 / 2).div_euclid(grid_e7) * grid_e7;
    Position { lat_e7: round(position.lat_e7), lng_e7: round(position.lng_e7) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(onlooker: Onlooker, state: DeliveryState, away_m: f32) -> Option<(i32, i32)> {
        let position = Position { lat_e7: 435_516_789, lng_e7: -59_214_321 };
        let fix = Fix { position, ..Fix::north(0, away_m) };
        shown_position(onlooker, state, &fix, [0.0, 0.0]).map(|it| (it.lat_e7, it.lng_e7))
    }

    #[test]
    fn customer_sees_three_decimals_before_the_pick_up_and_five_after_it() {
        for state in [DeliveryState::Assigned, DeliveryState::AtStore] {
            assert_eq!(shown(Onlooker::Customer, state, 0.0), Some((435_520_000, -59_210_000)));
        }
        for state in [DeliveryState::PickedUp, DeliveryState::AtDoor] {
            assert_eq!(shown(Onlooker::Customer, state, 0.0), Some((435_516_800, -59_214_300)));
        }
    }

    #[test]
    fn restaurant_sees_only_a_courier_who_is_coming_and_within_3_km() {
        assert!(shown(Onlooker::Restaurant, DeliveryState::Assigned, 2_999.0).is_some());
        assert_eq!(shown(Onlooker::Restaurant, DeliveryState::Assigned, 3_001.0), None);
        assert_eq!(shown(Onlooker::Restaurant, DeliveryState::PickedUp, 10.0), None);
    }

    #[test]
    fn operator_sees_the_exact_position() {
        let exact = Some((435_516_789, -59_214_321));
        assert_eq!(shown(Onlooker::Insider, DeliveryState::Assigned, 9_000.0), exact);
    }

    #[test]
    fn courier_is_not_shown_once_the_food_is_delivered_or_on_its_way_back() {
        let courier_id = CourierId([1; 16]);
        assert_eq!(shown_courier(&DeliveryStatus::AtDoor { courier_id }), Some(courier_id));
        assert_eq!(shown_courier(&DeliveryStatus::Delivered { courier_id }), None);
        assert_eq!(shown_courier(&DeliveryStatus::Returning { courier_id }), None);
    }
}
