//! Cache of decoded records, so that placing an order does not decode the menu again.
//!
//! Only the writer fills it, after a read or a commit, so it always equals the database. Each entry
//! contains the version of the state since which it is valid. A reader sees the state at one
//! version, and uses an entry only if that is not newer (`State::version`). For some kinds, an
//! entry can also say that there is no record (`Record::USUALLY_ABSENT`).

use crate::record::Record;
use domain::records::*;
use std::sync::Arc;

/// A cached record. `None` if it is known that there is none.
type CachedRecord<T> = Option<Arc<T>>;

/// Cached records of one kind. Those that were not used for long are removed first.
pub(crate) struct KindCache<T: Record> {
    records: quick_cache::sync::Cache<T::Key, (u64, CachedRecord<T>)>,
}

impl<T: Record> KindCache<T> {
    fn new(capacity: usize) -> Self {
        Self { records: quick_cache::sync::Cache::new(capacity) }
    }

    /// Returns the current record. Only for the task that writes the state.
    pub(crate) fn now(&self, key: T::Key) -> Option<CachedRecord<T>> {
        self.records.get(&key).map(|(_, record)| record)
    }

    /// Returns the record as of `version`, for a reader of that version.
    pub(crate) fn as_of(&self, key: T::Key, version: u64) -> Option<CachedRecord<T>> {
        self.records.get(&key).filter(|(since, _)| *since <= version).map(|(_, record)| record)
    }

    /// Stores a record that is valid since `version`. Only the writer may call this.
    pub(crate) fn keep(&self, key: T::Key, version: u64, record: CachedRecord<T>) {
        self.records.insert(key, (version, record));
    }

    pub(crate) fn forget(&self, key: T::Key) {
        self.records.remove(&key);
    }

    pub(crate) fn len(&self) -> usize {
        self.records.len()
    }
}

/// A kind of record that has its own cache.
pub(crate) trait HasCache {
    /// Returns the cache of this kind.
    fn shelf(hot: &RecordCache) -> &KindCache<Self>
    where
        Self: Record + Sized;
}

macro_rules! hot {
    ($($name:ident: $record:ty, $share:literal;)*) => {
        /// Caches of decoded records, one for each kind that is read often.
        pub(crate) struct RecordCache {
            $(pub(crate) $name: KindCache<$record>,)*
        }

        impl RecordCache {
            /// Divides the capacity of `records` among the kinds.
            pub(crate) fn new(records: usize) -> Self {
                Self { $($name: KindCache::new((records * $share / 1_000).max(1)),)* }
            }

            pub(crate) fn len(&self) -> usize {
                0 $(+ self.$name.len())*
            }
        }

        $(impl HasCache for $record {
            fn shelf(hot: &RecordCache) -> &KindCache<Self> {
                &hot.$name
            }
        })*
    };
}

// Shares of the capacity, in thousandths, by memory. Records that only one order uses are needed
// for some minutes. Those that all orders use, above all dishes, are always needed. Counters
// (stock, slots, uses of coupons, tabs) need an eighth of a dish's memory, so eight of them count
// as one. Images are megabytes large and cached by the code that serves them, so at most one is
// here.
hot! {
    city: City, 1;
    terms: CityTerms, 1;
    company: Company, 1;
    company_versions: CompanyVersion, 0;
    confirmed_steps: ConfirmedSteps, 0;
    languages: Languages, 0;
    stored_packs: StoredPack, 0;
    paper_wordings: PaperWording, 0;
    accounts: Account, 110;
    sessions: Session, 70;
    visitors: Visitor, 0;
    revocations: Revocation, 0;
    tabs: Tab, 160;
    couriers: Courier, 45;
    restaurants: Restaurant, 70;
    menus: Menu, 20;
    dishes: Dish, 230;
    option_groups: OptionGroup, 90;
    stocks: Stock, 480;
    slots: Slot, 120;
    dish_scores: DishScore, 8;
    coupons: Coupon, 5;
    coupons_of: CouponsOf, 1;
    coupon_uses: CouponUse, 80;
    quotes: Quote, 60;
    orders: Order, 85;
    payments: Payment, 40;
    deliveries: Delivery, 40;
    ratings: Rating, 6;
    claims: Claim, 3;
    refunds: Refund, 3;
    preferences: Preferences, 30;
    belongings: Belongings, 15;
    notices: Notice, 8;
    notified: Notified, 1;
    sent_today: SentToday, 0;
    certificates: Certificates, 0;
    uploaded_maps: UploadedMaps, 0;
    map_pieces: MapPiece, 0;
    works: Work, 8;
    attempts: Attempts, 4;
    traces: Trace, 160;
    fraud_cases: FraudCase, 3;
    fraud_rules: FraudRules, 1;
    qualities: Quality, 16;
    gateway_events: GatewayEvent, 1;
    differences: Difference, 1;
    ledger: LedgerEntry, 1;
    balances: Balance, 40;
    payouts: Payout, 1;
    payout_runs: PayoutRun, 0;
    payees: PayeeTerms, 10;
    bookings: Booking, 0;
    books: Books, 0;
    papers: Paper, 1;
    paper_series: PaperSeries, 10;
    period_sums: PeriodSums, 20;
    period_dishes: PeriodDishes, 5;
    images: Image, 0;
    webhooks: Webhook, 5;
    webhooks_of: WebhooksOf, 1;
    api_keys: ApiKeys, 2;
    roster: Roster, 1;
    teams: Team, 0;
    erased_contacts: ErasedContact, 0;
    agreements: Agreement, 0;
    page_slugs: PageSlug, 0;
    standing_deliveries: StandingDelivery, 0;
    standing_lists: StandingList, 0;
    month_hours: MonthHours, 0;
    checks: Checks, 0;
    decisions: DecisionRecord, 0;
    funds: OrderFunds, 0;
    setups: SetupEntry, 0;
    trails: Trail, 0;
    level: CityLevel, 1;
    cold: ColdProgress, 1;
    cold_batches: ColdBatch, 0;
    cold_stubs: ColdStub, 0;
    cold_waiting: ColdWaiting, 0;
}

impl std::fmt::Debug for RecordCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} cached records", self.len())
    }
}
