//! Couriers' working time: hourly costs, hours worked, weekly rotas, and checked documents.
//!
//! Wages stay outside the ledger. An employee's delivery books no pay for the ride, and reports
//! multiply the hours by their cost.

mod checks;
mod correct;
mod cost;
mod hours;
mod rota;

pub use checks::{CHECK_WARNING_DAYS, CheckKind, Checks, SetChecks};
pub use correct::CorrectHours;
pub use cost::{HourlyCost, SetHourlyCost};
pub(crate) use hours::record_hours;
pub use hours::{
    AtWork, HoursCorrection, LONGEST_RECORDED_MS, MonthHours, ShiftTimes, WorkedShift, month_of,
};
pub(crate) use rota::renew_rota;
pub use rota::{ROTAS_AT_ONCE, Rota, RotaChange, SetRotas, WeeklyShifts};

use crate::command_table::{commands, text};
use crate::courier::Courier;
use crate::entry::{Actor, Stamp};
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::quality::QualitySubject;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

commands! {
    /// Commands about couriers' working time, and about checked documents.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum WorkingCommand {
        SetHourlyCost(c: SetHourlyCost) = "set_hourly_cost", login Fresh, since Level::FIVE,
            about text(c.courier_id) => cost::set_hourly_cost(city, stamp, actor, c);
        SetRotas(c: SetRotas) = "set_rotas", login Any, since Level::FIVE,
            about c.subject() => rota::set_rotas(city, stamp, actor, c);
        CorrectHours(c: CorrectHours) = "correct_hours", login Any, since Level::FIVE,
            about text(c.courier_id) => correct::correct_hours(city, stamp, actor, c);
        SetChecks(c: SetChecks) = "set_checks", login Any, since Level::FIVE,
            about text(c.of) => checks::set_checks(city, stamp, actor, c);
    }
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl From<WorkingCommand> for crate::Command {
    fn from(command: WorkingCommand) -> Self {
        Self::Working(Box::new(command))
    }
}

/// Ends the employment, rota and checks of an erased courier. Their hours stay, like the ledger.
pub(crate) fn end_for_erased(
    city: &impl View,
    changes: &mut Changes,
    courier: &mut Courier,
) -> Result<(), Unreadable> {
    courier.change_cost(changes.stamp().at, None);
    if let Some(deadline) = courier.rota.take().and_then(|rota| rota.deadline(courier.id)) {
        changes.write(Write::DropDeadline(deadline));
    }
    let of = QualitySubject::Courier(courier.id);
    if city.checks(of)?.is_some() {
        changes.write(Write::DropChecks(of));
    }
    Ok(())
}

/// Loads a courier who is not erased.
fn living_courier(city: &impl View, id: crate::ids::CourierId) -> Result<Courier, Stop> {
    let courier = city.courier(id)?.ok_or(crate::Rejection::CourierUnknown)?;
    if city.account(courier.account_id)?.is_none_or(|person| !person.is_anybody()) {
        return Err(crate::Rejection::CourierUnknown.into());
    }
    Ok(std::sync::Arc::unwrap_or_clone(courier))
}

impl Changes {
    /// Writes a courier, and tells their app.
    fn write_working(&mut self, mut courier: Courier) {
        self.event(crate::Event::CourierShiftChanged { courier_id: courier.id });
        courier.revision = self.stamp().index;
        self.write(Write::Courier(std::sync::Arc::new(courier)));
    }
}
