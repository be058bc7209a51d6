//! Reads for reports, papers and payouts.

use crate::column::KeyKind;
use crate::error::Error;
use crate::query::{CityView, ListPosition, PAGE};
use crate::record::{Record, paper, payout, sales};
use crate::row::RowKey;
use domain::calendar::LocalDate;
use domain::ledger::Payee;
use domain::paper::PaperKind;
use domain::records::*;
use domain::sales::{SoldDishes, Sums, add_dishes};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A page of a list that is ordered newest first.
#[derive(Debug)]
pub struct NewestPage<T> {
    pub records: Vec<Arc<T>>,
    /// Position after which the next page begins. `None` on the last page.
    pub next: Option<ListPosition>,
}

/// Group of holders whose balances lie together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HolderGroup {
    /// The city's own holders, such as the bank.
    Own,
    Customers,
    Restaurants,
    Couriers,
    CourierCash,
}

impl HolderGroup {
    /// Returns the first and the last possible holder of each range of keys.
    pub(crate) const PAYEES: [Self; 2] = [Self::Restaurants, Self::Couriers];

    pub(crate) fn ranges(self) -> Vec<(Holder, Holder)> {
        let both = |holder: fn([u8; 16]) -> Holder| vec![(holder([0; 16]), holder([u8::MAX; 16]))];
        match self {
            Self::Own => {
                vec![(Holder::Gateway, Holder::Disputed), (Holder::InTransit, Holder::RefundsOwed)]
            }
            Self::Customers => both(|id| Holder::Customer(AccountId(id))),
            Self::Restaurants => both(|id| Holder::Restaurant(RestaurantId(id))),
            Self::Couriers => both(|id| Holder::Courier(CourierId(id))),
            Self::CourierCash => both(|id| Holder::CourierCash(CourierId(id))),
        }
    }
}

/// These reads fail if the database cannot be read.
impl CityView {
    /// Returns the balances of a group after `after`, ordered by holder.
    pub fn balances_of(
        &self,
        group: HolderGroup,
        after: Option<Holder>,
    ) -> impl Iterator<Item = Result<Arc<Balance>, Error>> {
        let after = after.map(|holder| Balance::row(holder).byte(0));
        let ranges = group.ranges().into_iter().map(move |(first, last)| {
            let first = Balance::row(first);
            (after.map_or(first, |after| after.max(first)), Balance::row(last))
        });
        let ranges = ranges.filter(|(from, last)| from <= last);
        ranges.flat_map(|(from, last)| self.scan(Balance::COLUMN, from, last.behind()))
    }

    /// Returns the oldest ledger entry from a time on. `None` if all are older.
    pub fn ledger_from(&self, at: Timestamp) -> Result<Option<Arc<LedgerEntry>>, Error> {
        if let Some(moved) = self.cold_ledger_from(at)?.pop() {
            return Ok(Some(moved));
        }
        let times = self.time_history()?;
        // These times never decrease along the ledger, so the range of log indexes can be halved.
        let (mut low, mut high, mut found) = (self.ledger_moved()?, u64::MAX, None);
        while low < high {
            let middle = low + (high - low) / 2;
            match self.ledger(Some((middle, u32::MAX)), 1)?.pop() {
                Some(entry) if times.in_order(entry.index, entry.at) < at => low = entry.index,
                later => (high, found) = (middle, later),
            }
        }
        Ok(found)
    }

    /// Returns ledger entries like [`Self::ledger`]. Without `after` they begin at `since`.
    pub fn ledger_since(
        &self,
        since: Timestamp,
        after: Option<crate::LedgerPlace>,
        limit: usize,
    ) -> Result<Vec<Arc<LedgerEntry>>, Error> {
        if after.is_some() {
            return self.ledger(after, limit);
        }
        let Some(first) = self.ledger_from(since)? else { return Ok(Vec::new()) };
        self.ledger(Some((first.index - 1, u32::MAX)), limit)
    }

    /// Returns the sums of all restaurants in a period, ordered by their ids.
    pub fn restaurant_sums(
        &self,
        period: Period,
    ) -> impl Iterator<Item = Result<Arc<PeriodSums>, Error>> {
        self.starting_with(sales::of_restaurants(KeyKind::PeriodSums, period))
    }

    /// Adds up the sums of the days from `first` to `last`, for one restaurant or for each.
    pub fn sums_by_restaurant(
        &self,
        (first, last): (LocalDate, LocalDate),
        only: Option<RestaurantId>,
    ) -> Result<BTreeMap<RestaurantId, Sums>, Error> {
        let mut all = BTreeMap::<RestaurantId, Sums>::new();
        for period in Period::covering(first, last) {
            let stored = match only {
                Some(id) => self.period_sums(period, Some(id))?.into_iter().collect(),
                None => self.restaurant_sums(period).collect::<Result<Vec<_>, _>>()?,
            };
            for it in stored {
                if let Some(id) = it.restaurant_id {
                    all.entry(id).or_default().add(&it.sums);
                }
            }
        }
        Ok(all)
    }

    /// Adds up the sold dishes of the days from `first` to `last`, for one restaurant or for each.
    pub fn dishes_by_restaurant(
        &self,
        (first, last): (LocalDate, LocalDate),
        only: Option<RestaurantId>,
    ) -> Result<BTreeMap<RestaurantId, SoldDishes>, Error> {
        let mut all = BTreeMap::<RestaurantId, SoldDishes>::new();
        for period in Period::covering(first, last) {
            let of_all = sales::of_restaurants(KeyKind::PeriodDishes, period);
            let stored = match only {
                Some(id) => self.period_dishes(period, id)?.into_iter().collect(),
                None => self.starting_with(of_all).collect::<Result<Vec<_>, _>>()?,
            };
            for it in stored {
                add_dishes(all.entry(it.restaurant_id).or_default(), &it.dishes);
            }
        }
        Ok(all)
    }

    /// Returns the payee id of the company that runs a restaurant now.
    pub fn present_payee(&self, id: RestaurantId) -> Result<RestaurantId, Error> {
        Ok(self.restaurant(id)?.map_or(id, |restaurant| restaurant.payee_id()))
    }

    /// Returns the id of the restaurant that the company with this payee id runs or has run.
    pub fn restaurant_of_payee(&self, id: RestaurantId) -> Result<RestaurantId, Error> {
        Ok(self.payee(Holder::Restaurant(id))?.and_then(|it| it.restaurant_id).unwrap_or(id))
    }

    /// Returns all accounts for payouts.
    pub fn payees(&self) -> impl Iterator<Item = Result<Arc<PayeeTerms>, Error>> {
        self.starting_with(RowKey::new(KeyKind::PayeeTerms))
    }

    /// Returns up to `limit` orders (at most [`PAGE`]) after `after`, ordered by id.
    pub fn orders_by_id(
        &self,
        after: Option<OrderId>,
        limit: usize,
    ) -> Result<Vec<Arc<Order>>, Error> {
        let all = RowKey::new(KeyKind::Order);
        let from = after.map_or(all, |id| Order::row(id).byte(0));
        self.scan(Order::COLUMN, from, all.behind()).take(limit.min(PAGE)).collect()
    }

    /// Returns whether a paper exists, without reading cold storage.
    pub fn has_paper(&self, id: PaperId) -> Result<bool, Error> {
        Ok(self.hot_record::<Paper>(id)?.is_some() || self.stub(ColdId::Paper(id))?.is_some())
    }

    /// Returns papers of some kinds: those of a payee, or with `None` all of them.
    pub fn papers(
        &self,
        payee: Option<Payee>,
        kinds: &[PaperKind],
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<NewestPage<Paper>, Error> {
        self.papers_of(&[payee], kinds, before, limit)
    }

    /// Returns the papers of several payees as one list.
    pub fn papers_of(
        &self,
        payees: &[Option<Payee>],
        kinds: &[PaperKind],
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<NewestPage<Paper>, Error> {
        let lists =
            payees.iter().flat_map(|payee| kinds.iter().map(|kind| paper::list(*payee, *kind)));
        let (places, next) = self.newest_first(lists, before, limit)?;
        let ids = places.iter().map(|place| PaperId(place.id));
        self.fetch_papers(ids.clone())?;
        Ok(NewestPage { records: self.all_of("a paper of a list", ids)?, next })
    }

    /// Returns the payouts of a payee, or with `None` all. Those without details are missing.
    pub fn newest_payouts(
        &self,
        payee: Option<Payee>,
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<NewestPage<Payout>, Error> {
        self.newest([payout::list(payee)], before, limit, PayoutId)
    }

    /// Returns the transfers to connected accounts that are neither paid nor failed.
    pub fn open_transfers(
        &self,
        before: Option<ListPosition>,
    ) -> Result<NewestPage<Payout>, Error> {
        self.newest([RowKey::new(KeyKind::OpenTransfer)], before, PAGE, PayoutId)
    }

    pub fn payout_runs(
        &self,
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<NewestPage<PayoutRun>, Error> {
        self.newest([RowKey::new(KeyKind::RunOfCity)], before, limit, RunId)
    }

    /// Returns up to [`PAGE`] runs that wait for the backup.
    pub fn unreleased_runs(&self) -> Result<Vec<Arc<PayoutRun>>, Error> {
        Ok(self.newest([RowKey::new(KeyKind::UnreleasedRun)], None, PAGE, RunId)?.records)
    }

    /// Returns the refunds of cash orders that their customers have not received yet.
    pub fn owed_refunds(
        &self,
        before: Option<ListPosition>,
        limit: usize,
    ) -> Result<NewestPage<Refund>, Error> {
        self.newest([RowKey::new(KeyKind::OwedRefund)], before, limit, RefundId)
    }

    fn starting_with<T: Record>(&self, key: RowKey) -> impl Iterator<Item = Result<Arc<T>, Error>> {
        self.scan(T::COLUMN, key, key.behind())
    }

    fn newest<T: Record>(
        &self,
        lists: impl IntoIterator<Item = RowKey>,
        before: Option<ListPosition>,
        limit: usize,
        key: fn([u8; 16]) -> T::Key,
    ) -> Result<NewestPage<T>, Error> {
        let (places, next) = self.newest_first(lists.into_iter(), before, limit)?;
        let keys = places.into_iter().map(|place| key(place.id));
        Ok(NewestPage { records: self.all_of("a record of a list", keys)?, next })
    }
}
