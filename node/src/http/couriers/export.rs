//! Collects a courier's deliveries, earnings, trails and hours for the export of their data.

use crate::http::money::earnings;
use crate::http::request::error::ApiResult;
use crate::http::working::{checks, hours, rota};
use api::money::EarningsRow;
use api::people::{ArchivedDelivery, CourierWork};
use api::trails::TrailPoint;
use api::wire::Time;
use domain::calendar::LocalDate;
use domain::courier::Courier;
use domain::ledger::Holder;
use domain::quality::QualitySubject;
use domain::time::Timestamp;
use node_live::tracking::decode_trail;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use std::collections::BTreeSet;
use storage::{CityView, PAGE};

/// Most pages of ledger entries in one export. Enough for decades of full shifts.
const PAGES: usize = 1_000;
/// Days whose shifts are exported.
const HOURS_DAYS: i64 = 50 * 366;

pub(crate) fn work_of(
    facts: &CityFacts,
    vault: &Vault,
    view: &CityView,
    courier: &Courier,
) -> ApiResult<CourierWork> {
    let earnings = rows_of(facts, view, Holder::Courier(courier.id))?;
    let cash = rows_of(facts, view, Holder::CourierCash(courier.id))?;
    let (mut deliveries, mut seen) = (Vec::new(), BTreeSet::new());
    for row in earnings.iter().chain(&cash) {
        let Some(order_id) = row.order_id.filter(|id| seen.insert(*id)) else { continue };
        // The trail of another courier who had the order does not open with this key.
        let bytes =
            view.trail(order_id)?.and_then(|it| vault.open_bytes(courier.account_id, &it.points));
        let points = bytes.and_then(|bytes| decode_trail(&bytes)).into_iter().flatten();
        let trail = points.map(|it| TrailPoint { at: Time(it.at), point: it.position.into() });
        deliveries.push(ArchivedDelivery { order_id, at: row.at, trail: trail.collect() });
    }
    deliveries.sort_by_key(|it| it.at.0);
    let today = LocalDate::of_entry(node_process::clock::now(), &facts.time_zone);
    let days = (today.plus_days(-HOURS_DAYS).unwrap_or(today), today);
    let shifts = hours::shifts_of((facts, Some(vault)), view, courier, days)?;
    let rota = Some(rota::shown((facts, vault), view, courier, true)?);
    let checks = checks::checks_of(view, QualitySubject::Courier(courier.id))?;
    Ok(CourierWork { deliveries, earnings, cash, shifts, rota, checks })
}

fn rows_of(facts: &CityFacts, view: &CityView, holder: Holder) -> ApiResult<Vec<EarningsRow>> {
    let (mut rows, mut after) = (Vec::new(), None);
    for _ in 0..PAGES {
        let page = view.ledger_of(holder, Timestamp(i64::MIN), after.as_deref(), PAGE)?;
        rows.extend(page.iter().map(|entry| earnings::row(facts, entry, holder)));
        if page.len() < PAGE {
            break;
        }
        after = page.last().cloned();
    }
    Ok(rows)
}
