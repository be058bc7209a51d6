//! Delivery plans of couriers, as far as this node knows them. The leader has the full plans. Other
//! nodes keep only a copy of the places where idle couriers are advised to wait, and ask the leader
//! for the rest.

use crate::eta::Eta;
use api::plans::WaitingPlace;
use api::wire::Time;
use cluster_config::Dispatch;
use dispatch::fleet::{CourierWork, Fleet, Job, Suggestion, Timing};
use dispatch::planner::ReadyTime;
use domain::Rule;
use domain::delivery::Delivery;
use domain::ids::{CourierId, RestaurantId};
use domain::order::OrderState;
use domain::position::Position;
use domain::time::{MINUTE_MS, Timestamp};
use geo_index::Couriers;
use node_live::roads::CityRoads;
use node_people::vault::PeerTopic;
use node_people::vault::Vault;
use node_process::clock::Clock;
use node_process::ticks::Ticks;
use parking_lot::Mutex;
use raft::CityHandle;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use storage::Reader;
use storage::{CityView, Error};
use tokio::sync::{OwnedMutexGuard, watch};
use tokio_util::sync::CancellationToken;

/// Interval at which a node fetches from the leader the places where couriers are advised to wait,
/// and at which the WebSocket of a courier with such a place checks it.
pub const SUGGESTIONS_EVERY: Duration = Duration::from_secs(3);
/// Maximum number of suggested waiting places for couriers in a message to another node.
const SUGGESTIONS: usize = 4_000;
/// Time by which food may be ready before the kitchen's own estimate, as long as nothing was learnt
/// about kitchens. A courier who waits costs less than food that waits.
const MAY_BE_EARLY_MS: i64 = 6 * MINUTE_MS;
/// Time from order to door that is assumed for old orders, which have no promised time.
const UNPROMISED_MS: i64 = 60 * MINUTE_MS;

/// A courier's suggested waiting place in a message between nodes: the courier's id, then the
/// fields of [`Suggestion`].
pub(crate) type WireSuggestion = (CourierId, u64, RestaurantId, Position, Timestamp);

/// Plans of couriers, and the sources from which they are made. Cheap to clone.
#[derive(Clone)]
pub struct PlanBoard {
    /// Configuration of how couriers are assigned to deliveries.
    pub settings: Dispatch,
    sources: PlanSources,
    /// The planner's state with the plans of all couriers. `None` unless this node is the leader
    /// and plans deliveries.
    fleet: Arc<tokio::sync::Mutex<Option<Fleet>>>,
    suggestions: Arc<Mutex<BTreeMap<CourierId, Suggestion>>>,
    /// True if a courier has asked where to wait since the suggested places were last fetched from
    /// the leader.
    wanted: Arc<AtomicBool>,
    /// Wakes the WebSockets of a courier who gets a suggestion and had none.
    watchers: Arc<Mutex<HashMap<CourierId, watch::Sender<()>>>>,
}

/// Parts of the node that plans are made from, beside the database.
#[derive(Clone)]
struct PlanSources {
    couriers: Arc<Couriers>,
    roads: CityRoads,
    eta: Arc<Eta>,
    clock: Clock,
}

impl std::fmt::Debug for PlanBoard {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PlanBoard").field("settings", &self.settings).finish_non_exhaustive()
    }
}

impl PlanBoard {
    pub fn new(
        settings: Dispatch,
        (couriers, roads, eta, clock): (&Arc<Couriers>, &CityRoads, &Arc<Eta>, &Clock),
    ) -> Self {
        let (couriers, eta) = (Arc::clone(couriers), Arc::clone(eta));
        let sources =
            PlanSources { couriers, roads: CityRoads::clone(roads), eta, clock: clock.clone() };
        let (fleet, suggestions, wanted, watchers) = Default::default();
        Self { settings, sources, fleet, suggestions, wanted, watchers }
    }

    /// Locks and returns the couriers' plans, after any running round of planning has ended.
    pub async fn fleet(&self) -> OwnedMutexGuard<Option<Fleet>> {
        Arc::clone(&self.fleet).lock_owned().await
    }

    /// Forgets all plans, because this node no longer makes them.
    pub async fn clear(&self) {
        *self.fleet().await = None;
        self.suggest(BTreeMap::new());
    }

    /// Current travel times: by road if the city has a map, and estimated otherwise.
    pub fn timing(&self) -> Timing {
        let times = self.sources.roads.times();
        Timing::new(self.settings.simulated_speed, move |from, to, by| times.seconds(from, to, by))
    }

    /// Builds the planner's input for a delivery by adding its order's times, such as when the food
    /// is ready. `None` if the order does not exist.
    pub fn job(
        &self,
        view: &CityView,
        delivery: Arc<Delivery>,
        now: Timestamp,
    ) -> Result<Option<Job>, Error> {
        let Some(order) = view.order(delivery.order_id)? else { return Ok(None) };
        let estimate = self.sources.eta.ready(&order, now);
        let mut ready = ReadyTime { early: estimate.early, likely: estimate.likely };
        let cooks = matches!(order.status.state(), OrderState::Accepted | OrderState::Preparing);
        if cooks && estimate.early == estimate.late && order.window().is_none() {
            let early_ms = MAY_BE_EARLY_MS / i64::from(self.settings.simulated_speed);
            ready.early = ready.likely.plus_ms(-early_ms);
        }
        // The customer of a scheduled order does not wait before the kitchen begins.
        let placed_at = order.placed_at.max(order.kitchen_at.min(now));
        let promised = Some(order.promised.to).filter(|to| *to > order.placed_at);
        let promised_by = promised.unwrap_or(placed_at.plus_ms(UNPROMISED_MS));
        Ok(Some(Job { delivery, placed_at, ready, promised_by }))
    }

    /// Reads a courier with position and deliveries. `None` if there is no such courier.
    pub fn work_of(
        &self,
        view: &CityView,
        id: CourierId,
        now: Timestamp,
    ) -> Result<Option<CourierWork>, Error> {
        let Some(record) = view.courier(id)? else { return Ok(None) };
        let mut jobs = Vec::new();
        for id in record.carrying.iter().chain(&record.offered) {
            let Some(delivery) = view.delivery(*id)? else { continue };
            jobs.extend(self.job(view, delivery, now)?);
        }
        let seen = self.sources.couriers.get(id, self.sources.clock.outside());
        let seen = seen.filter(|_| record.is_working());
        let is_woken_by_push =
            seen.as_ref().is_some_and(|seen| record.is_woken_by_push(view, seen.age_ms, now));
        let seen = seen.map(|seen| (seen.position, now.plus_ms(-seen.age_ms)));
        Ok(Some(CourierWork { record, seen, is_woken_by_push, jobs }))
    }

    /// Metres by road from a courier to the pickup. `None` without roads or without a position.
    pub fn approach_m(&self, courier: &domain::courier::Courier, to: &Delivery) -> Option<u32> {
        let seen = self.sources.couriers.get(courier.id, self.sources.clock.outside())?;
        self.sources.roads.approach_m(seen.position, to.pickup, courier.vehicle)
    }

    /// Replaces the suggested waiting places.
    pub fn suggest(&self, suggestions: BTreeMap<CourierId, Suggestion>) {
        let mut known = self.suggestions.lock();
        let watchers = self.watchers.lock();
        let new = suggestions.keys().filter(|id| !known.contains_key(id));
        new.filter_map(|id| watchers.get(id)).for_each(|watcher| watcher.send_replace(()));
        *known = suggestions;
    }

    /// Returns whether a place to wait is suggested for this courier, even one that is no longer
    /// valid.
    pub fn has_suggestion(&self, id: CourierId) -> bool {
        self.suggestions.lock().contains_key(&id)
    }

    /// Returns a receiver that changes whenever [`Self::has_suggestion`] becomes true. Suggestions
    /// are fetched from the leader as long as it exists.
    pub fn watch_suggestions(&self, id: CourierId) -> watch::Receiver<()> {
        self.watchers.lock().entry(id).or_insert_with(|| watch::Sender::new(())).subscribe()
    }

    /// Forgets closed WebSockets, and returns whether any courier still uses this node.
    fn is_wanted(&self) -> bool {
        let mut watchers = self.watchers.lock();
        watchers.retain(|_, watcher| !watcher.is_closed());
        self.wanted.swap(false, Ordering::Relaxed) || !watchers.is_empty()
    }

    /// Suggested waiting place of a courier. `None` if there is none, if it has ended, or if the
    /// courier's work or shift has changed since it was made.
    pub fn waiting_place(
        &self,
        view: &CityView,
        id: CourierId,
    ) -> Result<Option<WaitingPlace>, Error> {
        self.wanted.store(true, Ordering::Relaxed);
        let found = self.suggestions.lock().get(&id).copied();
        let Some(Suggestion { version, restaurant, position, until }) = found else {
            return Ok(None);
        };
        let unchanged = view.courier(id)?.is_some_and(|courier| courier.revision == version);
        if !unchanged || until <= self.sources.clock.now() {
            return Ok(None);
        }
        Ok(view.restaurant(restaurant)?.map(|kitchen| WaitingPlace {
            point: position.into(),
            restaurant_id: restaurant,
            label: kitchen.profile.name.clone(),
            until: Time(until),
        }))
    }

    /// Suggested waiting places, for another node.
    pub fn wire_suggestions(&self) -> Vec<WireSuggestion> {
        let suggestions = self.suggestions.lock();
        let all = suggestions.iter().take(SUGGESTIONS);
        all.map(|(id, it)| (*id, it.version, it.restaurant, it.position, it.until)).collect()
    }
}

/// Fetches the suggested waiting places from the leader while couriers use this node, until `stop`.
pub async fn fetch_suggestions(
    plans: PlanBoard,
    city: CityHandle,
    reader: Reader,
    vault: Vault,
    stop: CancellationToken,
) {
    let fetching = async {
        let mut ticks = Ticks::new(SUGGESTIONS_EVERY, city.applied_watch());
        loop {
            ticks.next(true).await;
            if plans.is_wanted()
                && let Some(fetched) = fetch(&city, &reader, &vault).await
            {
                plans.suggest(fetched);
            }
        }
    };
    stop.run_until_cancelled(fetching).await;
}

/// Asks the leader for the waiting places. `None` if this node leads or gets no answer.
async fn fetch(
    city: &CityHandle,
    reader: &Reader,
    vault: &Vault,
) -> Option<BTreeMap<CourierId, Suggestion>> {
    let leadership = city.leadership().borrow().clone();
    let leader = leadership.leader.filter(|_| !leadership.leads)?;
    // A leader of the first release would log a warning for each question.
    reader.view().level().ok()?.filter(|raised| raised.level.has(Rule::PlannedDispatch))?;
    let about = PeerTopic::WaitingPlaces;
    let json = vault.ask_about(city, leader.id, about, SUGGESTIONS_EVERY).await?;
    let all: Vec<WireSuggestion> = serde_json::from_slice(&json).ok()?;
    let all = all.into_iter().map(|(courier, version, restaurant, position, until)| {
        (courier, Suggestion { version, restaurant, position, until })
    });
    Some(all.collect())
}
