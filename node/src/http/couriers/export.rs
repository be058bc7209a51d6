//! Collects a courier's deliveries, earnings and trails for the export of their personal data.

use crate::http::money::earnings;
use crate::http::request::error::ApiResult;
use api::money::EarningsRow;
use api::people::{ArchivedDelivery, CourierWork};
use api::trails::TrailPoint;
use api::wire::Time;
use domain::courier::Courier;
use domain::ledger::Holder;
use domain::time::Timestamp;
use node_live::tracking::decode_trail;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use std::collections::BTreeSet;
use storage::{CityView, PAGE};

/// Most pages of ledger entries in one export. Enough for decades of full shifts.
const PAGES: usize = 1_000;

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
    Ok(CourierWork { deliveries, earnings, cash })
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
