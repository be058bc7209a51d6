//! Starts and ends the shifts of couriers.

use super::shift::check_end;
use super::{Courier, Vehicle};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{is_courier, require_operator};
use crate::delivery::release::release_at_shift_end;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::fraud::{Trace, TraceKey};
use crate::ids::{CourierId, DeviceMark};
use crate::level::Level;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::quality::MeasureLevel;
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Starts or ends a shift. Ending it withdraws an open offer. From feature level 3 on, it also
/// frees food that is not picked up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCourierOnline {
    pub courier_id: CourierId,
    pub online: bool,
    pub vehicle: Option<Vehicle>,
    /// Device that the courier works with.
    #[serde(default)]
    pub device: Option<DeviceMark>,
    /// End of the shift. `None` keeps the end that it has, or that was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Timestamp>,
}

impl SetCourierOnline {
    pub(crate) fn since(&self) -> Level {
        if self.until.is_some() { Level::THREE } else { Level::ONE }
    }
}

pub(crate) fn set_courier_online(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetCourierOnline,
) -> Result<Outcome, Stop> {
    let SetCourierOnline { courier_id, online, vehicle, device, until } = command;
    if !is_courier(city, actor, courier_id)? {
        require_operator(city, actor, OperatorRole::Operator)?;
    }
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    let vehicle = vehicle.unwrap_or(courier.vehicle);
    let keeps_end = until.is_none() || until == courier.shift_until;
    if courier.online == online && courier.vehicle == vehicle && keeps_end {
        return Ok(Outcome::unchanged(courier.revision));
    }
    if let Some(until) = until {
        check_end(until, online, stamp.at)?;
    }
    let mut courier = Arc::unwrap_or_clone(courier);
    let mut changes = Changes::new(stamp);
    if courier.vehicle != vehicle {
        // Customers were promised delivery times for the current vehicle.
        if !courier.carrying.is_empty() {
            return Err(Rejection::CourierNotReady.into());
        }
        courier.vehicle = vehicle;
        // An open offer was made for the load and range of the other vehicle.
        if stamp.level.has(Rule::VehicleLimits) {
            (changes, courier) = withdraw_offer(city, changes, courier)?;
        }
    }
    if online && !courier.online {
        if courier.ban.is_some() {
            return Err(Rejection::Banned.into());
        }
        if !courier.approved {
            return Err(Rejection::CourierNotReady.into());
        }
        // A courier in quarantine may start a shift, since only new positions end the quarantine.
        if courier.is_held_to(MeasureLevel::Pause) {
            let until = courier.measure.as_ref().and_then(|measure| measure.until);
            return Err(Rejection::CourierPaused { until }.into());
        }
        if let Some(key) = device.map(TraceKey::Device) {
            let mut trace = Trace::load(city, key)?;
            trace.link(courier.account_id, true, stamp.at);
            trace.save(&mut changes);
        }
        changes.event(Event::CourierWentOnline { courier_id });
    }
    courier.change_shift(&mut changes, |courier| {
        if online && !courier.online {
            courier.start_shift(stamp.at);
        }
        courier.shift_until = until.or(courier.shift_until);
    });
    if !online {
        if courier.online && (courier.rota.is_some() || courier.is_employed(stamp.at)) {
            courier.left_until = courier.shift_until;
        }
        let by_courier = is_courier(city, actor, courier_id)?;
        (changes, courier) = release_at_shift_end(city, changes, courier, by_courier)?;
        (changes, courier) = end_shift(city, changes, courier)?;
    }
    courier.revision = stamp.index;
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes.yes())
}

fn withdraw_offer(
    city: &impl View,
    changes: Changes,
    courier: Courier,
) -> Result<(Changes, Courier), Unreadable> {
    let Some(delivery_id) = courier.offered else { return Ok((changes, courier)) };
    let mut case = OrderCase::of_courier(city, changes, delivery_id, courier)?;
    case.withdraw_offer();
    case.save_but_courier()
}

/// Ends the shift and withdraws an open offer. The caller writes the courier's record.
pub(crate) fn end_shift(
    city: &impl View,
    mut changes: Changes,
    mut courier: Courier,
) -> Result<(Changes, Courier), Unreadable> {
    (changes, courier) = withdraw_offer(city, changes, courier)?;
    if courier.online {
        courier.change_shift(&mut changes, |it| (it.online, it.shift_until) = (false, None));
        changes.event(Event::CourierWentOffline { courier_id: courier.id });
    }
    Ok((changes, courier))
}

/// Takes all deliveries from a banned courier. Those not picked up yet get a new courier. For food
/// that is already on its way, operators are alerted.
pub(crate) fn take_all_deliveries(
    city: &impl View,
    mut changes: Changes,
    mut courier: Courier,
) -> Result<Changes, Unreadable> {
    let courier_id = courier.id;
    for delivery_id in courier.carrying.clone() {
        let mut case = OrderCase::of_courier(city, changes, delivery_id, courier)?;
        case.give_back();
        if case.holder().is_some() {
            let order_id = case.order().id;
            case.event(Event::DeliveryStranded { delivery_id, order_id, courier_id });
        }
        (changes, courier) = case.save_but_courier()?;
    }
    let (mut changes, mut courier) = end_shift(city, changes, courier)?;
    courier.forget_next_shift(&mut changes);
    courier.revision = changes.stamp().index;
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes)
}
