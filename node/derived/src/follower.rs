//! Data that each node derives from the event feed: restaurants in memory and the search index.
//!
//! One task reads the feed continuously. After a start, or if the node falls too far behind,
//! everything is rebuilt from the database. Nothing of it is stored on disk, so a rebuild corrects
//! any error.

use crate::eta::Eta;
use crate::indexing::{Indexing, raise};
use crate::lists::kitchens::Kitchens;
use crate::lists::offers::Offers;
use crate::menu_indexer::MenuIndexer;
use crate::names::Names;
use crate::outlook::CityOutlook;
use crate::recommendations::OrderHistories;
use domain::Event;
use domain::account::Account;
use domain::ids::{AccountId, RestaurantId};
use geo_index::Couriers;
use node_live::tracking::Tracking;
use node_people::vault::{People, Vault};
use node_process::metrics::Metrics;
use node_process::threads::LongReads;
use node_process::ticks::Ticks;
use raft::CityHandle;
use search::MenuIndex;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use storage::{Cursor, FEED_PAGE, Reader};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// Interval for updating opening times that were computed in advance.
const RENEW_EVERY: Duration = Duration::from_secs(1);

/// Reads the event feed and updates the data that this node derives from it.
#[derive(Debug)]
pub struct Follower {
    /// Reads the event feed and the records from the database.
    reader: Reader,
    /// Access to the city's log, which signals new entries.
    city: CityHandle,
    /// Restaurants in memory.
    kitchens: Arc<Kitchens>,
    /// Learns arrival times from the events of orders.
    eta: Arc<Eta>,
    /// Newest orders of restaurants, for recommendations.
    histories: Arc<OrderHistories>,
    /// Search index of restaurants and dishes.
    menus: MenuIndex,
    /// Writer of that index.
    indexing: Arc<Indexing>,
    /// Restaurants that changed, and were not yet handed over to be indexed.
    changed: BTreeSet<RestaurantId>,
    /// Search index of people's names.
    names: Names,
    /// Shifts of couriers, and the usual demand.
    outlook: Arc<CityOutlook>,
    /// Positions of couriers. They are deleted when a courier goes offline.
    couriers: Arc<Couriers>,
    /// Follows the shifts and deliveries of couriers.
    tracking: Tracking,
    /// Encryption keys of people. Those of new accounts are fetched, those of erased accounts
    /// deleted.
    vault: Vault,
    /// Index of the last log entry that the derived data includes. 0 until the first build is
    /// complete.
    reached: watch::Sender<u64>,
    /// Metrics of this node.
    metrics: Metrics,
}

/// Parts of a node that the [`Follower`] reads or updates.
#[derive(Debug)]
pub struct FollowerContext<'a> {
    pub reader: &'a Reader,
    pub city: &'a CityHandle,
    pub kitchens: &'a Arc<Kitchens>,
    pub eta: &'a Arc<Eta>,
    pub histories: &'a Arc<OrderHistories>,
    pub menus: &'a MenuIndex,
    pub names: &'a Names,
    pub outlook: &'a Arc<CityOutlook>,
    pub couriers: &'a Arc<Couriers>,
    pub tracking: &'a Tracking,
    pub vault: &'a Vault,
    pub metrics: &'a Metrics,
}

impl Follower {
    /// Creates the task that keeps the derived data up to date. `parts` contains the data that
    /// request handlers read.
    pub fn of(
        parts: &FollowerContext<'_>,
        indexer: MenuIndexer,
        reached: watch::Sender<u64>,
    ) -> Self {
        Self {
            reader: parts.reader.clone(),
            city: parts.city.clone(),
            kitchens: Arc::clone(parts.kitchens),
            eta: Arc::clone(parts.eta),
            histories: Arc::clone(parts.histories),
            menus: parts.menus.clone(),
            indexing: Arc::new(Indexing::new(indexer, Arc::clone(parts.kitchens))),
            changed: BTreeSet::new(),
            names: parts.names.clone(),
            outlook: Arc::clone(parts.outlook),
            couriers: Arc::clone(parts.couriers),
            tracking: parts.tracking.clone(),
            vault: parts.vault.clone(),
            reached,
            metrics: parts.metrics.clone(),
        }
    }

    /// Updates the derived data until `stop`, or until the database cannot be read. Slow work runs
    /// on the threads of `long_reads`.
    pub async fn run(self, aside: LongReads, stop: CancellationToken) {
        let indexing = Arc::clone(&self.indexing).run(aside.clone());
        let preloading = Arc::clone(&self.histories).preload(aside.clone());
        tokio::select! {
            () = indexing => {}
            () = preloading => {}
            () = self.follow(aside, stop) => {}
        }
    }

    async fn follow(mut self, aside: LongReads, stop: CancellationToken) {
        let mut applied = self.city.applied_watch();
        let Some((built, this)) = self.apart(&aside, Self::rebuild).await else { return };
        self = this;
        let mut cursor = match built {
            Ok(cursor) => cursor,
            Err(error) => {
                return tracing::error!(%error, "the search index and the maps cannot be built");
            }
        };
        let mut renew_ticks = Ticks::from_now(RENEW_EVERY, self.city.applied_watch());
        let kitchens = Arc::clone(&self.kitchens);
        loop {
            tokio::select! {
                () = stop.cancelled() => return,
                changed = applied.changed() => if changed.is_err() { return },
                () = kitchens.rebuild.notified() => {
                    let rebuilt = self.apart(&aside, Self::rebuild).await;
                    let Some((built, this)) = rebuilt else { return };
                    self = this;
                    match built {
                        Ok(next) => cursor = next,
                        Err(error) => {
                            tracing::error!(%error, "the search index cannot be built again");
                            return;
                        }
                    }
                }
                () = renew_ticks.changed() => {
                    let renew = |this: &mut Self| this.renew();
                    let Some((more, this)) = self.apart(&aside, renew).await else { return };
                    self = this;
                    if more {
                        // Continues at once, but new events come first.
                        renew_ticks.hurry();
                    }
                }
            }
            match self.catch_up(cursor) {
                Ok(next) => cursor = next,
                Err(storage::Error::BehindRetention { .. }) => {
                    let Some((built, this)) = self.apart(&aside, Self::rebuild).await else {
                        return;
                    };
                    self = this;
                    match built {
                        Ok(next) => cursor = next,
                        Err(error) => {
                            return tracing::error!(
                                %error,
                                "the search index and the maps cannot be built again"
                            );
                        }
                    }
                }
                Err(error) => return tracing::error!(%error, "the feed cannot be read"),
            }
        }
    }

    /// Makes searches use the weights that the city's terms have now.
    fn weigh(&self) {
        self.menus.weigh((&self.kitchens.search_weights(node_process::clock::now())).into());
    }

    /// Updates derived data that changes with time and without an event: opening times and
    /// scheduled search weights. Returns whether work is left.
    fn renew(&self) -> bool {
        self.weigh();
        self.kitchens.renew(node_process::clock::now())
    }

    /// Runs slow work on the threads for long reads, and returns `self` with the result. `None` if
    /// the node stops.
    async fn apart<T: Send + 'static>(
        mut self,
        aside: &LongReads,
        work: impl FnOnce(&mut Self) -> T + Send + 'static,
    ) -> Option<(T, Self)> {
        aside.block(move || (work(&mut self), self)).await
    }

    /// Builds all derived data from the database. Returns the position in the event feed from which
    /// to continue.
    fn rebuild(&mut self) -> Result<Cursor, storage::Error> {
        // Read before the view is taken. Events in between are processed twice, which is harmless.
        build_until_current(|at_least| self.build(self.city.applied().max(at_least)))
    }

    /// Builds all derived data from a state that includes the log entry `from`.
    fn build(&mut self, from: u64) -> Result<Cursor, storage::Error> {
        let view = self.reader.view();
        // First, so that missing keys are fetched while the rest is built.
        self.vault.people().settle(&view)?;
        self.kitchens.put_terms(view.terms()?);
        self.weigh();
        for restaurant in view.restaurants() {
            let restaurant = restaurant?;
            self.changed.insert(restaurant.id);
            self.kitchens.put(restaurant);
        }
        self.kitchens.put_offers(Offers::read(&view)?);
        self.indexing.index_all(std::mem::take(&mut self.changed), from);
        self.names.missed(&view)?;
        self.eta.rebuild(from)?;
        self.histories.clear();
        self.tracking.missed_events();
        self.outlook.rebuild(&view)?;

        self.reached(from);
        tracing::info!(
            restaurants = self.kitchens.len(),
            from,
            "the search index and the maps are built"
        );
        Ok(Cursor::after_entry(from))
    }

    fn catch_up(&mut self, mut cursor: Cursor) -> Result<Cursor, storage::Error> {
        loop {
            let applied = self.city.applied();
            let page = self.reader.view().feed(cursor, FEED_PAGE)?;
            let full = page.events.len() == FEED_PAGE;
            cursor = page.next;
            for event in page.events {
                self.take(&event.event)?;
                self.eta.note(&event.event);
                self.histories.note(&event.event)?;
                if let Event::CourierWentOnline { courier_id } = event.event {
                    self.tracking.shift_began(courier_id, event.at);
                }
                self.tracking.note(&event.event);
                self.outlook.note(&event.event, event.at)?;
            }
            if !full {
                self.reached(applied.max(cursor.index));
                return Ok(cursor);
            }
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "few facts concern what is derived here")]
    fn take(&mut self, event: &Event) -> Result<(), storage::Error> {
        if let Event::MenuChanged { restaurant_id, .. } = *event
            && let Some(offers) =
                self.kitchens.offers().with_menu(&self.reader.view(), restaurant_id)?
        {
            self.kitchens.put_offers(offers);
        }
        match event {
            Event::MenuChanged { restaurant_id, .. }
            | Event::StockChanged { restaurant_id, .. } => {
                self.kitchens.dishes_changed(*restaurant_id);
                self.changed.insert(*restaurant_id);
                self.refresh(*restaurant_id)
            }
            Event::RestaurantPut { restaurant_id }
            | Event::RestaurantBanned { restaurant_id, .. }
            | Event::RestaurantUnbanned { restaurant_id }
            | Event::RestaurantMeasured { restaurant_id, .. }
            | Event::RestaurantRejected { restaurant_id }
            | Event::InvitationsChanged { restaurant_id }
            | Event::RestaurantApproved { restaurant_id } => {
                self.changed.insert(*restaurant_id);
                self.refresh(*restaurant_id)
            }
            Event::AvailabilityChanged { restaurant_id, .. }
            | Event::HoursChanged { restaurant_id }
            | Event::CapacityChanged { restaurant_id }
            | Event::RatingWithdrawn { restaurant_id, .. }
            | Event::RatingRestored { restaurant_id, .. }
            | Event::OrderRated { restaurant_id, .. } => self.refresh(*restaurant_id),
            Event::TermsChanged { .. } | Event::DisruptionChanged { .. } => {
                self.kitchens.put_terms(self.reader.view().terms()?);
                self.weigh();
                Ok(())
            }
            Event::CouponPut { coupon_id, .. }
            | Event::CouponRedeemed { coupon_id, .. }
            | Event::CouponReturned { coupon_id, .. } => {
                if let Some(offers) =
                    self.kitchens.offers().with(&self.reader.view(), *coupon_id)?
                {
                    self.kitchens.put_offers(offers);
                }
                Ok(())
            }
            // An account that gets a new key loses its name.
            Event::AccountSignedUp { account_id }
            | Event::GuestEntered { account_id }
            | Event::AccountRenamed { account_id } => {
                self.names.changed(*account_id);
                self.person(*account_id, People::welcome)
            }
            Event::AccountErased { account_id } => {
                self.names.changed(*account_id);
                self.person(*account_id, People::part_with)
            }
            Event::CourierWentOffline { courier_id } => {
                // A courier who finishes a delivery after the shift must not seem silent.
                if self.reader.view().courier(*courier_id)?.is_none_or(|it| it.carrying.is_empty())
                {
                    self.couriers.forget(*courier_id);
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn person(
        &self,
        id: AccountId,
        now: impl FnOnce(&People, &Account),
    ) -> Result<(), storage::Error> {
        if let Some(account) = self.reader.view().account(id)? {
            now(self.vault.people(), &account);
        }
        Ok(())
    }

    fn refresh(&self, id: RestaurantId) -> Result<(), storage::Error> {
        if let Some(restaurant) = self.reader.view().restaurant(id)? {
            self.kitchens.put(restaurant);
            self.eta.pace_one(id);
        }
        Ok(())
    }

    fn reached(&mut self, index: u64) {
        self.metrics.derived_at(index);
        self.indexing.hand_over(std::mem::take(&mut self.changed), index);
        raise(&self.reached, index);
    }
}

/// Runs `build` again whenever a snapshot has replaced the state meanwhile, and the feed no longer
/// reaches back. `build` gets a log index that the state includes.
fn build_until_current(
    mut build: impl FnMut(u64) -> Result<Cursor, storage::Error>,
) -> Result<Cursor, storage::Error> {
    let mut at_least = 0;
    loop {
        match build(at_least) {
            Err(storage::Error::BehindRetention { oldest }) if oldest.index > at_least => {
                at_least = oldest.index;
            }
            built => return built,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn build_begins_again_if_snapshots_arrive_meanwhile() {
        let (mut starts, mut snapshots) = (Vec::new(), [40, 4_294_967_295].into_iter());
        let built = build_until_current(|from| {
            starts.push(from);
            match snapshots.next().map(Cursor::after_entry) {
                Some(oldest) => Err(storage::Error::BehindRetention { oldest }),
                None => Ok(Cursor::after_entry(from)),
            }
        });
        assert_eq!(built.unwrap(), Cursor::after_entry(4_294_967_295));
        assert_eq!(starts, [0, 40, 4_294_967_295]);
    }
}
