//! Commands of `fdctl courier` for shifts and the coming hours.

use crate::city_time::{local, zone};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{name, or_dash, table};
use anyhow::Context;
use api::client::ApiCall;
use api::shifts::{ComingHours, NextShift, ShiftEndRequest};
use api::wire::{Confirmation, Time};
use domain::calendar::next_local_minute;
use domain::ids::CourierId;
use domain::time::{DAY_MS, MINUTE_MS, Timestamp};
use std::time::UNIX_EPOCH;

/// Time for which a start such as 18:00 still means today after it has passed.
const JUST_PASSED_MS: i64 = 5 * MINUTE_MS;

/// Arguments of `fdctl courier shift`.
#[derive(Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("change").required(true)))]
pub(crate) struct ShiftOptions {
    /// Courier id, starting with cou_
    id: CourierId,
    /// Start of the next shift: 18:00 by the city's clocks, or 2026-03-02T18:00:00+01:00
    #[arg(long, value_parser = read_time, conflicts_with_all = ["open_ended", "withdraw"])]
    from: Option<ShiftTime>,
    /// End of the current shift, or with --from of the next one; may be past midnight
    #[arg(long, value_parser = read_time, group = "change")]
    until: Option<ShiftTime>,
    /// Remove the end of the current shift
    #[arg(long, group = "change")]
    open_ended: bool,
    /// Remove the next shift
    #[arg(long, group = "change")]
    withdraw: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ShiftTime {
    Exact(Timestamp),
    /// Minute of the day by the city's clocks.
    Local(u16),
}

fn read_time(text: &str) -> Result<ShiftTime, String> {
    let of_day = text.split_once(':').and_then(|(hour, minute)| {
        let (hour, minute) = (hour.parse::<u16>().ok()?, minute.parse::<u16>().ok()?);
        let is_valid = (hour < 24 && minute < 60) || (hour, minute) == (24, 0);
        is_valid.then(|| ShiftTime::Local(hour % 24 * 60 + minute))
    });
    let time = of_day.or_else(|| text.parse().ok().map(ShiftTime::Exact));
    time.ok_or_else(|| "write a time like 18:00 or 2026-03-02T18:00:00+01:00".to_owned())
}

impl ShiftTime {
    /// Returns the moment. A time of day is the first one after `start`.
    fn after(self, start: Timestamp) -> anyhow::Result<Time> {
        match self {
            Self::Exact(at) => Ok(Time(at)),
            Self::Local(minute) => {
                let zone =
                    zone().context("the city's time zone is unknown: add date and offset")?;
                Ok(Time(next_local_minute(start, minute, zone)))
            }
        }
    }
}

/// Returns whether a shift between two times of day is in its first half, and so means today.
fn has_begun(from: ShiftTime, until: ShiftTime, now: Timestamp, zone: &str) -> bool {
    let (ShiftTime::Local(from), ShiftTime::Local(until)) = (from, until) else { return false };
    let from = next_local_minute(now.plus_ms(-DAY_MS), from, zone);
    from <= now && now.ms_since(from) < next_local_minute(from, until, zone).ms_since(now)
}

/// Sets or removes the end of the current shift, or the next shift.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn set(city: &CityClient, options: ShiftOptions) -> anyhow::Result<Exit> {
    let ShiftOptions { id, from, until, open_ended, withdraw } = options;
    let part = if from.is_some() || withdraw { "next" } else { "end" };
    let path = format!("/v1/delivery/{id}/shift/{part}");
    let now = Timestamp(i64::try_from(UNIX_EPOCH.elapsed()?.as_millis())?);
    match (from, until) {
        (Some(from), Some(until)) => {
            let from = if zone().is_some_and(|zone| has_begun(from, until, now, zone)) {
                Time(now)
            } else {
                from.after(now.plus_ms(-JUST_PASSED_MS))?
            };
            let shift = NextShift { from, until: until.after(from.0)? };
            let _: Confirmation = city.send(ApiCall::put(&path, &shift)).await?;
            eprintln!("{id} is expected from {} until {}", local(from), local(shift.until));
        }
        (None, Some(until)) => {
            let end = ShiftEndRequest { until: until.after(now)? };
            let _: Confirmation = city.send(ApiCall::put(&path, &end)).await?;
            eprintln!("{id} works until {}", local(end.until));
        }
        (_, None) => {
            city.delete(&path, None::<&()>).await?;
            eprintln!("{id} has no {}", if open_ended { "end of shift" } else { "next shift" });
        }
    }
    Ok(Exit::Yes)
}

/// Prints the coming hours, and the shifts of the couriers.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn hours(
    city: &CityClient,
    global: &GlobalOptions,
    hours: u32,
) -> anyhow::Result<Exit> {
    let query = [("hours", hours.to_string())];
    let coming: ComingHours = city.get("/v1/admin/coming-hours", &query).await?;
    global.output().value(&coming, || shown(&coming))?;
    if coming.more_couriers > 0 {
        eprintln!("{} more couriers: see `fdctl courier list --json`", coming.more_couriers);
    }
    Ok(Exit::Yes)
}

fn shown(coming: &ComingHours) -> String {
    let hours = coming.hours.iter().map(|hour| {
        let missing = hour.couriers_needed.saturating_sub(hour.couriers_there);
        [
            local(hour.from),
            hour.orders_expected.to_string(),
            hour.orders_scheduled.to_string(),
            hour.couriers_needed.to_string(),
            hour.couriers_there.to_string(),
            or_dash((missing > 0).then_some(missing)),
            name(&hour.basis),
        ]
    });
    let couriers = coming.couriers.iter().map(|courier| {
        [
            courier.courier_id.to_string(),
            name(&courier.state),
            or_dash(courier.shift_until.map(local)),
            or_dash(courier.next_shift.map(|next| local(next.from))),
            or_dash(courier.next_shift.map(|next| local(next.until))),
            or_dash(courier.name.as_ref()),
        ]
    });
    format!(
        "{}\nA delivery takes a courier {} minutes.\n\n{}",
        table(["hour", "orders", "scheduled", "needed", "there", "missing", "basis"], hours),
        coming.delivery_minutes,
        table(["courier", "state", "until", "next from", "next until", "name"], couriers),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shift_means_today_during_its_first_half() {
        let (from, until) = (read_time("10:30").unwrap(), read_time("14:00").unwrap());
        for (time, expected) in [("10:00", false), ("10:39", true), ("13:50", false)] {
            let now: Timestamp = format!("2026-03-02T{time}:00Z").parse().unwrap();
            assert_eq!(has_begun(from, until, now, "UTC"), expected, "{time}");
        }
    }

    #[test]
    fn time_of_a_shift_is_a_time_of_day_or_a_full_time() {
        assert_eq!(read_time("1:30"), Ok(ShiftTime::Local(90)));
        assert_eq!(read_time("24:00"), Ok(ShiftTime::Local(0)));
        assert!(matches!(read_time("2026-03-02T18:00:00+01:00"), Ok(ShiftTime::Exact(_))));
        assert!(["18", "24:01", "18:60", "soon"].iter().all(|text| read_time(text).is_err()));
    }
}
