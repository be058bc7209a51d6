//! The state of a city in memory: an implementation of `View` for tests of every crate.

use crate::deadline::Deadline;
use crate::level::Level;
use crate::records::*;
use crate::{
    Actor, Command, Event, OrderOwner, Outcome, Proposal, RecordResult, Stamp, Unreadable, View,
    Write,
};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// All records of a city and its event feed. The fields are public, so that tests can read
/// everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemoryCity {
    /// Log index of the last entry.
    pub index: u64,
    /// Time of the last entry.
    pub at: Timestamp,
    pub city: Option<Arc<City>>,
    pub accounts: BTreeMap<AccountId, Arc<Account>>,
    pub logins: BTreeMap<Digest, AccountId>,
    pub sessions: BTreeMap<SessionId, Arc<Session>>,
    pub visitors: BTreeMap<AccountId, Arc<Visitor>>,
    pub revocations: BTreeMap<(CityNumber, AccountId), Arc<Revocation>>,
    pub restaurants: BTreeMap<RestaurantId, Arc<Restaurant>>,
    pub menus: BTreeMap<RestaurantId, Arc<Menu>>,
    pub dishes: BTreeMap<(RestaurantId, DishId), Arc<Dish>>,
    pub option_groups: BTreeMap<(RestaurantId, OptionGroupId), Arc<OptionGroup>>,
    pub quotes: BTreeMap<QuoteId, Arc<Quote>>,
    pub orders: BTreeMap<OrderId, Arc<Order>>,
    pub payments: BTreeMap<PaymentId, Arc<Payment>>,
    pub deliveries: BTreeMap<DeliveryId, Arc<Delivery>>,
    pub couriers: BTreeMap<CourierId, Arc<Courier>>,
    pub ratings: BTreeMap<RatingId, Arc<Rating>>,
    pub terms: Option<Arc<CityTerms>>,
    pub company: Option<Arc<Company>>,
    pub company_versions: BTreeMap<u64, Arc<CompanyVersion>>,
    pub confirmed_steps: Option<Arc<ConfirmedSteps>>,
    pub languages: Option<Arc<Languages>>,
    pub stored_packs: BTreeMap<Digest, Arc<StoredPack>>,
    pub paper_wordings: BTreeMap<u64, Arc<PaperWording>>,
    pub stocks: BTreeMap<(RestaurantId, StockTarget), Arc<Stock>>,
    pub slots: BTreeMap<(RestaurantId, Timestamp), Arc<Slot>>,
    pub coupons: BTreeMap<CouponId, Arc<Coupon>>,
    pub coupons_of: BTreeMap<RestaurantId, Arc<CouponsOf>>,
    pub coupon_uses: BTreeMap<(CouponId, AccountId), Arc<CouponUse>>,
    pub tabs: BTreeMap<AccountId, Arc<Tab>>,
    pub claims: BTreeMap<ClaimId, Arc<Claim>>,
    pub refunds: BTreeMap<RefundId, Arc<Refund>>,
    pub attempts: BTreeMap<Digest, Arc<Attempts>>,
    pub gateway_events: BTreeMap<Digest, Arc<GatewayEvent>>,
    pub differences: BTreeMap<Digest, Arc<Difference>>,
    pub ledger: BTreeMap<(u64, u32), Arc<LedgerEntry>>,
    pub balances: BTreeMap<Holder, Arc<Balance>>,
    pub payouts: BTreeMap<PayoutId, Arc<Payout>>,
    pub payout_runs: BTreeMap<RunId, Arc<PayoutRun>>,
    pub payees: BTreeMap<Holder, Arc<PayeeTerms>>,
    pub bookings: BTreeMap<BookingId, Arc<Booking>>,
    pub books: Option<Arc<Books>>,
    pub papers: BTreeMap<PaperId, Arc<Paper>>,
    pub paper_series: BTreeMap<PaperId, Arc<PaperSeries>>,
    pub period_sums: BTreeMap<(Period, Option<RestaurantId>), Arc<PeriodSums>>,
    pub period_dishes: BTreeMap<(Period, RestaurantId), Arc<PeriodDishes>>,
    pub dish_scores: BTreeMap<(RestaurantId, DishId), Arc<DishScore>>,
    pub images: BTreeMap<ImageHash, Arc<Image>>,
    pub preferences: BTreeMap<AccountId, Arc<Preferences>>,
    pub belongings: BTreeMap<AccountId, Arc<Belongings>>,
    pub notices: BTreeMap<NoticeId, Arc<Notice>>,
    pub notified: Option<Arc<Notified>>,
    pub sent_today: Option<Arc<SentToday>>,
    pub teams: BTreeMap<RestaurantId, Arc<Team>>,
    pub erased_contacts: BTreeMap<Digest, Arc<ErasedContact>>,
    pub agreements: BTreeMap<RestaurantId, Arc<Agreement>>,
    pub standing_deliveries: BTreeMap<StandingId, Arc<StandingDelivery>>,
    pub standing_lists: BTreeMap<RestaurantId, Arc<StandingList>>,
    pub month_hours: BTreeMap<(LocalDate, CourierId), Arc<MonthHours>>,
    pub checks: BTreeMap<QualitySubject, Arc<Checks>>,
    pub page_slugs: BTreeMap<Digest, Arc<PageSlug>>,
    pub decisions: BTreeMap<DecisionId, Arc<DecisionRecord>>,
    pub funds: BTreeMap<OrderId, Arc<OrderFunds>>,
    pub setups: BTreeMap<SetupPart, Arc<SetupEntry>>,
    pub certificates: Option<Arc<Certificates>>,
    pub uploaded_maps: Option<Arc<UploadedMaps>>,
    pub map_pieces: BTreeMap<(u64, u32), Arc<MapPiece>>,
    pub webhooks: BTreeMap<WebhookId, Arc<Webhook>>,
    pub webhooks_of: BTreeMap<WebhookOwner, Arc<WebhooksOf>>,
    pub api_keys: BTreeMap<KeyOwner, Arc<ApiKeys>>,
    pub roster: Option<Arc<Roster>>,
    pub traces: BTreeMap<TraceKey, Arc<Trace>>,
    pub fraud_cases: BTreeMap<CaseId, Arc<FraudCase>>,
    pub fraud_rules: Option<Arc<FraudRules>>,
    pub qualities: BTreeMap<QualitySubject, Arc<Quality>>,
    pub trails: BTreeMap<OrderId, Arc<Trail>>,
    pub level: Option<Arc<CityLevel>>,
    pub cold: Option<Arc<ColdProgress>>,
    pub cold_batches: BTreeMap<u64, Arc<ColdBatch>>,
    pub cold_stubs: BTreeMap<ColdId, Arc<ColdStub>>,
    pub cold_waiting: BTreeMap<ColdId, Arc<ColdWaiting>>,
    pub deadlines: BTreeSet<Deadline>,
    pub works: BTreeMap<WorkId, Arc<Work>>,
    /// Log index of the last entry whose events were deleted from the feed.
    pub feed_trimmed: u64,
    /// Events by log index and number.
    pub feed: Vec<((u64, u32), Event)>,
}

impl MemoryCity {
    /// Creates an empty city at this feature level.
    pub fn of_level(level: Level) -> Self {
        let raised = (level > Level::ONE).then(|| {
            Arc::new(CityLevel { level, revision: 0, two_since: None, later_raises: Vec::new() })
        });
        Self { level: raised, ..Self::default() }
    }

    /// Applies a command as the next entry and stores its writes. Time never decreases.
    pub fn propose(&mut self, at: Timestamp, actor: Actor, command: Command) -> Outcome {
        let stamp = self.next_stamp(at);
        let proposal = Proposal { actor, request_id: format!("req-{}", stamp.index), command };
        let outcome =
            crate::apply(self, &stamp, proposal).expect("a consistent city in memory is readable");
        self.commit(&stamp, &outcome);
        outcome
    }

    /// Returns the log index, time and feature level that the next entry gets.
    pub fn next_stamp(&self, at: Timestamp) -> Stamp {
        let level = self.level.as_ref().map_or(Level::ONE, |raised| raised.level);
        Stamp { index: self.index + 1, at: at.max(self.at), level }
    }

    /// Stores the writes and events of an entry.
    pub fn commit(&mut self, stamp: &Stamp, outcome: &Outcome) {
        self.index = stamp.index;
        self.at = stamp.at;
        for write in outcome.writes.iter().cloned() {
            self.keep(write);
        }
        let numbered = (0..).map(|number| (stamp.index, number));
        self.feed.extend(numbered.zip(outcome.events.iter().cloned()));
    }

    /// Stores an account, so that it can be found by its id and its login.
    fn keep_account(&mut self, it: Arc<Account>) {
        for login in self.accounts.get(&it.id).into_iter().flat_map(|before| before.logins()) {
            self.logins.remove(&login);
        }
        if it.is_anybody() {
            self.logins.extend(it.logins().map(|login| (login, it.id)));
        }
        self.accounts.insert(it.id, it);
    }
}

/// Records of one kind: a single one, or one for each key.
trait RecordTable<Key, T> {
    fn read(&self, key: Key) -> Option<Arc<T>>;
    fn put(&mut self, key: Key, record: Arc<T>);
}

impl<T> RecordTable<(), T> for Option<Arc<T>> {
    fn read(&self, (): ()) -> Option<Arc<T>> {
        self.clone()
    }
    fn put(&mut self, (): (), record: Arc<T>) {
        *self = Some(record);
    }
}

impl<Key: Ord, T> RecordTable<Key, T> for BTreeMap<Key, Arc<T>> {
    fn read(&self, key: Key) -> Option<Arc<T>> {
        self.get(&key).cloned()
    }
    fn put(&mut self, key: Key, record: Arc<T>) {
        self.insert(key, record);
    }
}

macro_rules! writes {
    ($($(#[$doc:meta])* $field:ident: $name:ident $args:tt -> $kind:ty = $key:expr,
        [$($put:ident($it:ident) = $own:expr $(, $drop:ident $gone:tt)?)?];)*) => {
        impl MemoryCity {
            fn keep(&mut self, write: Write) {
                match write {
                    $($(
                        Write::$put($it) => self.$field.put($own, $it),
                        $(Write::$drop $gone => drop(self.$field.remove(&$key)),)?
                    )?)*
                    Write::Account(it) => self.keep_account(it),
                    Write::Ledger(it) => self.ledger.put((it.index, it.number), it),
                    Write::Deadline(it) => drop(self.deadlines.insert(it)),
                    Write::DropDeadline(it) => drop(self.deadlines.remove(&it)),
                    Write::Work(id, it) => self.works.put(id, Arc::new(it)),
                    Write::DropWork(id) => drop(self.works.remove(&id)),
                    Write::DropLedger(place) => drop(self.ledger.remove(&place)),
                    // This state has neither an audit chain nor lists of ledger entries.
                    Write::CutAudit(..) | Write::LedgerBlock(..) | Write::DropLedgerBlock(..) => {}
                    Write::TrimFeed(upto) => {
                        self.feed_trimmed = upto;
                        self.feed.retain(|((index, _), _)| *index > upto);
                    }
                }
            }
        }
    };
}

crate::records!(writes);

macro_rules! reads {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $(fn $name(&self, $($arg: $of),*) -> RecordResult<$kind> {
            let found = self.$field.read($key);
            if let Some(id) = crate::cold_id!($name, $key).filter(|_| found.is_none()) {
                crate::cold::require_unmoved(self, id)?;
            }
            Ok(found)
        })*
    };
}

impl View for MemoryCity {
    crate::records!(reads);

    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable> {
        Ok(self.logins.get(&login).copied())
    }

    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable> {
        let own = self.sessions.values().filter(|session| session.account_id == id);
        Ok(own.take(most).map(|session| session.id).collect())
    }

    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable> {
        let hot =
            self.orders.values().filter(|order| of.has(order)).map(|it| (it.placed_at, it.id));
        let cold = self.cold_stubs.values().filter_map(|stub| of.place_of(stub));
        let mut orders: Vec<_> = hot.chain(cold).collect();
        orders.sort_by_key(|(placed_at, id)| (std::cmp::Reverse(*placed_at), *id));
        Ok(orders.into_iter().take(most).map(|(_, id)| id).collect())
    }

    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable> {
        Ok(self.claims.values().filter(|it| it.customer_id == customer).map(|it| it.id).collect())
    }

    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        let own = self.funds.values().filter(|funds| funds.holders().any(|it| it == holder));
        Ok(own.map(|funds| funds.order_id).collect())
    }

    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable> {
        let with_rows = self.balances.values().filter(|it| !it.uncollected.is_empty());
        Ok(with_rows.map(|it| it.holder).collect())
    }

    fn feed_trimmed(&self) -> Result<u64, Unreadable> {
        Ok(self.feed_trimmed)
    }
}
