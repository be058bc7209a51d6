//! Outlook of a city: the orders that it usually gets, and the couriers who will be there.
//!
//! Every node derives it from stored orders and couriers, so a restart loses nothing.

mod demand;
mod hours;
mod past_orders;
mod staff;

use crate::lists::kitchens::Kitchens;
use crate::plans::PlanBoard;
use arc_swap::ArcSwap;
use demand::{DemandMemory, UsualDemand};
use dispatch::fleet::{Outlook, UsualOrders};
use domain::Event;
use domain::courier::Courier;
use domain::ids::CourierId;
use domain::time::{HOUR_MS, Timestamp};
use node_process::clock::Clock;
use node_process::threads::LongReads;
use parking_lot::Mutex;
use past_orders::PastOrders;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use storage::{CityView, Error, PAGE, Reader};
use tokio_util::sync::CancellationToken;

/// Interval at which the planner gets the outlook, and an hour that has ended is read.
const RENEW_EVERY: Duration = Duration::from_secs(10);
/// Time before their start from which the planner is told of coming couriers.
const COMING_WITHIN_MS: i64 = 2 * HOUR_MS;
/// Maximum number of coming couriers that the planner is told of, the earliest first.
const COMING: usize = 200;

/// Usual demand and shifts of a city.
#[derive(Debug)]
pub struct CityOutlook {
    reader: Reader,
    kitchens: Arc<Kitchens>,
    stop: CancellationToken,
    /// Couriers who may work. Only the shifts in these records are up to date.
    staff: Mutex<BTreeMap<CourierId, Arc<Courier>>>,
    /// Couriers who work, have announced a shift or wait for approval, and some who did.
    active: Mutex<BTreeSet<CourierId>>,
    /// Locked while orders are read.
    past: Mutex<PastOrders>,
    /// Time of the oldest order that has arrived since orders were last read. It lies in a past
    /// hour while this node catches up.
    oldest_news_ms: AtomicI64,
    demand: ArcSwap<DemandMemory>,
}

impl CityOutlook {
    /// Creates an empty outlook. Its work ends at `stop`.
    pub fn new(reader: &Reader, kitchens: &Arc<Kitchens>, stop: &CancellationToken) -> Self {
        Self {
            reader: reader.clone(),
            kitchens: Arc::clone(kitchens),
            stop: stop.clone(),
            staff: Mutex::default(),
            active: Mutex::default(),
            past: Mutex::default(),
            oldest_news_ms: AtomicI64::new(0),
            demand: ArcSwap::default(),
        }
    }

    /// Reads all couriers, and requests that past orders are read again.
    pub(crate) fn rebuild(&self, view: &CityView) -> Result<(), Error> {
        self.oldest_news_ms.store(0, Ordering::Release);
        let (mut staff, mut page) = (BTreeMap::new(), view.couriers(None, PAGE)?);
        let mut active = BTreeSet::new();
        while let Some(last) = page.last().map(|courier| courier.id) {
            active.extend(page.iter().filter(|it| is_active(it)).map(|courier| courier.id));
            for courier in page {
                if may_work(view, &courier)? {
                    staff.insert(courier.id, courier);
                }
            }
            page = view.couriers(Some(last), PAGE)?;
        }
        *self.staff.lock() = staff;
        *self.active.lock() = active;
        Ok(())
    }

    /// Returns the ids of all couriers who work, have announced a shift or wait for approval,
    /// sorted. It may include others.
    pub fn active_couriers(&self) -> Vec<CourierId> {
        self.active.lock().iter().copied().collect()
    }

    /// Follows an event that happened at this time.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few events concern shifts or demand")]
    pub(crate) fn note(&self, event: &Event, at: Timestamp) -> Result<(), Error> {
        let changed = match *event {
            Event::OrderPlaced { .. } => {
                self.oldest_news_ms.fetch_min(at.0, Ordering::AcqRel);
                None
            }
            Event::CourierSignedUp { courier_id, .. }
            | Event::CourierRejected { courier_id, .. }
            | Event::CourierApproved { courier_id }
            | Event::CourierWentOnline { courier_id }
            | Event::CourierWentOffline { courier_id }
            | Event::CourierShiftChanged { courier_id }
            | Event::CourierBanned { courier_id, .. }
            | Event::CourierUnbanned { courier_id, .. }
            | Event::CourierMeasured { courier_id, .. }
            | Event::CourierQuarantined { courier_id, .. }
            | Event::QuarantineEnded { courier_id } => Some(courier_id),
            Event::AccountBanned { account_id, .. }
            | Event::AccountUnbanned { account_id, .. }
            | Event::AccountErased { account_id } => {
                self.reader.view().account(account_id)?.and_then(|account| account.courier)
            }
            _ => None,
        };
        let Some(id) = changed else { return Ok(()) };
        let view = self.reader.view();
        let courier = view.courier(id)?;
        match courier.as_deref().is_some_and(is_active) {
            true => self.active.lock().insert(id),
            false => self.active.lock().remove(&id),
        };
        match courier {
            Some(courier) if may_work(&view, &courier)? => self.staff.lock().insert(id, courier),
            Some(_) | None => self.staff.lock().remove(&id),
        };
        Ok(())
    }

    /// Reads the orders of each hour that ends, and on the leader tells the planner what to
    /// expect, until the node stops.
    pub async fn run(self: Arc<Self>, plans: PlanBoard, clock: Clock, aside: LongReads) {
        let mut pacer = clock.pacer();
        while !self.stop.is_cancelled() {
            let (this, now) = (Arc::clone(&self), clock.now());
            if let Some(Err(error)) = aside.block(move || this.remember(now)).await {
                tracing::error!(%error, "the usual demand cannot be learnt");
            }
            if let Some(fleet) = plans.fleet().await.as_mut() {
                fleet.expect(self.for_planner(now, f64::from(plans.settings.simulated_speed)));
            }
            self.stop.run_until_cancelled(pacer.pause(RENEW_EVERY)).await;
        }
    }

    /// Reads the past hours that are missing. Usually there is none.
    fn remember(&self, now: Timestamp) -> Result<(), Error> {
        let mut past = self.past.lock();
        past.read_again_from(Timestamp(self.oldest_news_ms.swap(i64::MAX, Ordering::AcqRel)));
        let zone = &self.kitchens.time_zone;
        if let Some(memory) = past.read(&self.reader, now, zone, &self.stop)? {
            self.demand.store(Arc::new(memory));
        }
        Ok(())
    }

    fn for_planner(&self, now: Timestamp, speed: f64) -> Outlook {
        let staff = self.staff.lock();
        let start = |courier: &Courier| courier.coming_shift(now).map(|shift| shift.from);
        let is_soon = |from: Timestamp| from < now.plus_ms(COMING_WITHIN_MS);
        let coming = staff.values().filter(|it| !it.online && start(it).is_some_and(is_soon));
        let mut coming: Vec<Arc<Courier>> = coming.cloned().collect();
        // Without couriers the planner has nobody to send anywhere, and may rest.
        if coming.is_empty() && !staff.values().any(|courier| courier.online) {
            return Outlook::default();
        }
        drop(staff);
        coming.sort_by_key(|courier| start(courier));
        coming.truncate(COMING);
        let usual = self.usual(now.plus_ms(HOUR_MS / 4)).restaurants.into_iter();
        let usual = usual.filter_map(|(restaurant, orders)| {
            let kitchen = self.kitchens.get(restaurant)?;
            let (position, orders_permille) =
                (kitchen.profile.position, (orders * 1_000.0 / speed) as u32);
            let is_open = self.kitchens.delivers(restaurant, now);
            is_open.then_some(UsualOrders { restaurant, position, orders_permille })
        });
        Outlook { coming, usual: usual.collect() }
    }

    /// Usual delivery orders in the local hour that contains this moment.
    fn usual(&self, at: Timestamp) -> UsualDemand {
        self.demand.load().usual(at, &self.kitchens.time_zone)
    }
}

fn is_active(courier: &Courier) -> bool {
    let is_applicant = !courier.approved && courier.decision.is_none();
    courier.is_working() || courier.next_shift.is_some() || is_applicant
}

fn may_work(view: &CityView, courier: &Courier) -> Result<bool, Error> {
    Ok(courier.may_carry() && view.account(courier.account_id)?.is_some_and(|it| it.ban.is_none()))
}
