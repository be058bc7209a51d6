//! Tasks about partners: hours that need a check, documents that expire, and lost accounts.

use super::overview::{NEEDS, bare};
use crate::http::AppState;
use crate::http::request::csv_table::CsvChunk;
use crate::http::request::error::{ApiError, ApiResult};
use api::overview::{AttentionItem, NeedKind};
use domain::calendar::LocalDate;
use domain::city::DayStart;
use domain::courier::Courier;
use domain::ids::CourierId;
use domain::quality::QualitySubject;
use domain::working::CHECK_WARNING_DAYS;
use std::collections::BTreeMap;
use std::sync::Arc;
use storage::CityView;

/// Lists the oldest doubtful shift of each employee, and each document that expires soon.
pub(super) fn tasks(
    parts: &AppState,
    view: &CityView,
    active: &[Arc<Courier>],
) -> ApiResult<Vec<AttentionItem>> {
    let (now, zone) = (parts.clock.now(), &parts.facts.time_zone);
    let unreadable = |error| ApiError::internal("reading couriers' hours", &error);
    let about = |id: CourierId, task: AttentionItem| -> ApiResult<AttentionItem> {
        let account =
            view.courier(id)?.map(|it| view.account(it.account_id)).transpose()?.flatten();
        let courier_name = account.as_ref().and_then(|it| parts.vault.open(it.id, &it.name));
        let account_id = account.map(|it| it.id);
        Ok(AttentionItem { courier_id: Some(id), courier_name, account_id, ..task })
    };
    let mut months = view.hours_to_check(NEEDS)?;
    for courier in active.iter().filter(|it| !it.costs.is_empty()) {
        months.extend(courier.running_shift(view, now).map_err(unreadable)?.map(|it| it.1));
    }
    let mut oldest = BTreeMap::new();
    for month in months.iter().rev() {
        let shift = month.shifts.iter().find(|shift| shift.needs_check);
        oldest.extend(shift.map(|it| (month.courier_id, it.times.from)));
    }
    let (day, mut tasks) = (DayStart::at(view, now).map_err(unreadable)?, Vec::new());
    for (id, from) in oldest {
        let date = Some(day.date_of(from, zone));
        tasks.push(about(id, AttentionItem { date, ..bare(NeedKind::HoursToCheck, from) })?);
    }
    let today = LocalDate::of_entry(now, zone);
    let last = today.plus_days(CHECK_WARNING_DAYS).unwrap_or(today);
    for checks in view.checks_ending_by(last, NEEDS)? {
        for (kind, until) in checks.valid_until.iter().filter(|(_, until)| **until <= last) {
            let since = until.plus_days(-CHECK_WARNING_DAYS).and_then(|it| it.begins(zone));
            let (detail, date) = (Some(CsvChunk::word(kind)), Some(*until));
            let task = AttentionItem {
                detail,
                date,
                ..bare(NeedKind::CheckExpires, since.unwrap_or(now))
            };
            tasks.push(match checks.of {
                QualitySubject::Courier(id) => about(id, task)?,
                QualitySubject::Restaurant(id) => {
                    let restaurant_name = view.restaurant(id)?.map(|it| it.profile.name.clone());
                    AttentionItem { restaurant_id: Some(id), restaurant_name, ..task }
                }
            });
        }
    }
    Ok(tasks)
}

/// Lists working couriers and staff whose accounts were set aside. Their apps no longer know them.
pub(super) fn locked_out(parts: &AppState, view: &CityView) -> ApiResult<Vec<AttentionItem>> {
    let now = parts.clock.now();
    let mut tasks = Vec::new();
    for account in view.locked_out_partners() {
        let account = account?;
        let courier = account.courier.map(|id| view.courier(id)).transpose()?.flatten();
        let courier = courier.filter(|it| it.approved && it.ban.is_none());
        let mut restaurant = None;
        for id in account.staff.keys() {
            let working = view.restaurant(*id)?.filter(|it| it.approved && it.ban.is_none());
            restaurant = restaurant.or(working);
        }
        if account.is_banned_at(now) || (courier.is_none() && restaurant.is_none()) {
            continue;
        }
        let since = account.lost_login.as_ref().map_or(now, |lost| lost.at);
        tasks.push(AttentionItem {
            account_id: Some(account.id),
            restaurant_id: restaurant.as_ref().map(|it| it.id),
            restaurant_name: restaurant.map(|it| it.profile.name.clone()),
            courier_id: courier.as_ref().map(|it| it.id),
            courier_name: courier.and_then(|_| parts.vault.open(account.id, &account.name)),
            ..bare(NeedKind::LockedOut, since)
        });
        if tasks.len() == NEEDS {
            break;
        }
    }
    Ok(tasks)
}
