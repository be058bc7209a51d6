//! Chooses the deliveries and couriers for a round of planning, and reads them. The cost of a round
//! grows with the number of open deliveries, not with the size of the city.

use super::candidates::nearest_idle;
use super::{FRESH_MS, REACH_M};
use crate::LeaderContext;
use dispatch::fleet::{Fleet, FleetSnapshot, RoundDeliveries};
use domain::Level;
use domain::city::DispatchTerms;
use domain::courier::Courier;
use domain::ids::{CourierId, DeliveryId};
use domain::position::Position;
use geo_index::NearbyCourier;
use std::collections::{BTreeMap, BTreeSet};
use storage::{CityView, Error, PAGE};

/// Base number of nearby couriers that are considered for a restaurant. One more is added for each
/// of its open deliveries and each declined offer.
const NEAR: usize = 16;

/// Remembers busy couriers from one round of planning to the next, because the database has no list
/// of them.
#[derive(Debug, Default)]
pub(super) struct Roster {
    /// Couriers who had an offer or a delivery in the last round. `None` before the first one.
    working: Option<BTreeSet<CourierId>>,
    /// Deliveries that had no courier in the last round of planning. Couriers who have got one of
    /// them since then count as busy.
    open: Vec<DeliveryId>,
}

impl Roster {
    /// Returns whether a round of planning would have nothing to do.
    pub(super) fn is_idle(&self, desk: &LeaderContext, fleet: &Fleet) -> bool {
        self.working.as_ref().is_some_and(BTreeSet::is_empty)
            && self.open.is_empty()
            && fleet.kitchens_to_cover(desk.clock.now()).is_empty()
            && desk.reader.open_deliveries(1).is_ok_and(|open| open.is_empty())
    }

    /// Number of deliveries without a courier in the last round.
    pub(super) fn open_count(&self) -> usize {
        self.open.len()
    }

    /// Reads the open deliveries, the couriers near their restaurants, and those who have work.
    pub(super) fn snapshot(
        &mut self,
        desk: &LeaderContext,
        fleet: &Fleet,
    ) -> Result<FleetSnapshot, Error> {
        let first = |most| desk.reader.open_deliveries(most);
        let RoundDeliveries { open, is_full } = RoundDeliveries::choose(desk.clock.now(), first)?;
        desk.metrics.limit_reached("dispatch", is_full);
        let (view, now) = (desk.reader.view(), desk.clock.now());
        let mut ids = match &self.working {
            Some(working) => working.clone(),
            None => all_working(&view)?,
        };
        for id in &self.open {
            ids.extend(view.delivery(*id)?.and_then(|delivery| delivery.status.busy_with()));
        }
        let mut wanted: BTreeMap<[i32; 2], usize> = BTreeMap::new();
        let kitchens = open.iter().map(|it| (it.pickup, 1 + it.declined_by.len()));
        let covered = fleet.kitchens_to_cover(now).into_iter().map(|at| (at, 0));
        for (at, more) in kitchens.chain(covered) {
            *wanted.entry([at.lat_e7, at.lng_e7]).or_insert(NEAR) += more;
        }
        let level = view.level()?.map_or(Level::ONE, |raised| raised.level);
        let terms = DispatchTerms::of(level, view.terms()?.as_deref(), now);
        ids.extend(near(desk, &view, &terms, &wanted));
        ids.extend(nearest_idle(desk, &view, &open).iter().map(|seen| seen.courier));
        let mut couriers = Vec::with_capacity(ids.len());
        for id in ids {
            couriers.extend(desk.plans.work_of(&view, id, now)?);
        }
        let working = couriers.iter().filter(|courier| has_work(&courier.record));
        self.working = Some(working.map(|courier| courier.record.id).collect());
        self.open = open.iter().map(|delivery| delivery.id).collect();
        let mut jobs = Vec::with_capacity(open.len());
        for delivery in open {
            jobs.extend(desk.plans.job(&view, delivery, now)?);
        }
        Ok(FleetSnapshot { now, level, terms, open: jobs, couriers })
    }
}

/// Finds the nearest couriers who could take a delivery. `wanted` maps the coordinates of each
/// restaurant to the number of couriers to find.
fn near(
    desk: &LeaderContext,
    view: &CityView,
    terms: &DispatchTerms,
    wanted: &BTreeMap<[i32; 2], usize>,
) -> BTreeSet<CourierId> {
    let outside = desk.clock.outside();
    let mut usable: BTreeMap<CourierId, bool> = BTreeMap::new();
    let mut is_usable = |id: CourierId| {
        // A record that cannot be read is reported when the courier's own requests fail.
        let record = || view.courier(id).ok().flatten();
        let read = || record().is_some_and(|it| it.online && it.may_carry() && terms.has_room(&it));
        *usable.entry(id).or_insert_with(read)
    };
    let now = desk.clock.now();
    let is_woken = |seen: &NearbyCourier| {
        let record = view.courier(seen.courier).ok().flatten();
        record.is_some_and(|it| it.is_woken_by_push(view, seen.age_ms, now))
    };
    let mut found = BTreeSet::new();
    for (&[lat_e7, lng_e7], count) in wanted {
        let place = Position { lat_e7, lng_e7 };
        let nearest = desk.couriers.nearest_within(place, *count, REACH_M, outside, |seen| {
            (seen.age_ms <= FRESH_MS || is_woken(seen)) && is_usable(seen.courier)
        });
        found.extend(nearest.into_iter().map(|seen| seen.courier));
    }
    found
}

/// Reads all couriers, and returns those who have work. A new leader does it once.
pub(super) fn all_working(view: &CityView) -> Result<BTreeSet<CourierId>, Error> {
    let (mut working, mut after) = (BTreeSet::new(), None);
    loop {
        let page = view.couriers(after, PAGE)?;
        let Some(last) = page.last() else { return Ok(working) };
        after = Some(last.id);
        working.extend(page.iter().filter(|courier| has_work(courier)).map(|courier| courier.id));
    }
}

fn has_work(courier: &Courier) -> bool {
    courier.offered.is_some() || !courier.carrying.is_empty()
}
