//! Lists all kinds of stored records. [`View`](crate::View), the in-memory state for tests and the
//! crate `storage` are generated from this list, so none of them can lack a kind.

pub use crate::account::visit::{Revocation, Visitor};
pub use crate::account::{Account, Attempts, Belongings, ErasedContact, Session, Tab, Team};
pub use crate::books::Books;
pub use crate::calendar::LocalDate;
pub use crate::city::{Certificates, City, CityTerms, MapPiece, UploadedMaps};
pub use crate::claim::Claim;
pub use crate::cold::{ColdBatch, ColdId, ColdProgress, ColdStub, ColdWaiting};
pub use crate::company::{Company, CompanyVersion, ConfirmedSteps};
pub use crate::coupon::{Coupon, CouponUse, CouponsOf};
pub use crate::courier::Courier;
pub use crate::decision::DecisionRecord;
pub use crate::delivery::Delivery;
pub use crate::fraud::{FraudCase, FraudRules, Trace, TraceKey};
pub use crate::gate::OrderFunds;
pub use crate::ids::*;
pub use crate::image::{Image, ImageHash};
pub use crate::key::{ApiKeys, KeyOwner};
pub use crate::language::{Languages, PaperWording, StoredPack};
pub use crate::ledger::{Balance, Booking, Holder, LedgerEntry, Payout};
pub use crate::level::CityLevel;
pub use crate::menu::{Dish, Menu, OptionGroup};
pub use crate::notice::{Notice, Notified, Preferences, SentToday};
pub use crate::order::Order;
pub use crate::paper::{Paper, PaperSeries};
pub use crate::payment::{Difference, GatewayEvent, Payment, Work, WorkId};
pub use crate::payout::{PayeeTerms, PayoutRun};
pub use crate::quality::{Quality, QualitySubject};
pub use crate::quote::Quote;
pub use crate::rating::{DishScore, Rating};
pub use crate::refund::Refund;
pub use crate::restaurant::Restaurant;
pub use crate::role::Roster;
pub use crate::sales::{Period, PeriodDishes, PeriodSums};
pub use crate::sealed::Digest;
pub use crate::setup::{SetupEntry, SetupPart};
pub use crate::shop::{Agreement, PageSlug, StandingDelivery, StandingList};
pub use crate::slot::Slot;
pub use crate::stock::{Stock, StockTarget};
pub use crate::time::Timestamp;
pub use crate::tracking::Trail;
pub use crate::webhook::{Webhook, WebhookOwner, WebhooksOf};
pub use crate::working::{Checks, MonthHours};

/// Calls the macro `$then` with all kinds of records. The caller imports the types with
/// `use domain::records::*`. Each row has:
///
/// - the field that keeps the records of this kind,
/// - the function that reads one, with its type and its key,
/// - in brackets the variants of [`Write`](crate::Write) that store and delete one, with the key.
///   The brackets are empty if these variants need code of their own.
///
/// Ledger entries have no row, since no rule reads them.
#[macro_export]
macro_rules! records {
    ($then:ident) => {
        $then! {
            /// The city and its rules. `None` before it is founded.
            city: city() -> City = (), [City(it) = ()];
            /// An account.
            accounts: account(id: AccountId) -> Account = id, [];
            /// A login on one device.
            sessions: session(id: SessionId) -> Session = id,
                [Session(it) = it.id, DropSession(id)];
            /// A courier.
            couriers: courier(id: CourierId) -> Courier = id, [Courier(it) = it.id];
            /// A restaurant.
            restaurants: restaurant(id: RestaurantId) -> Restaurant = id, [Restaurant(it) = it.id];
            /// Categories of a menu, without its dishes.
            menus: menu(id: RestaurantId) -> Menu = id, [Menu(it) = it.restaurant_id];
            /// A dish. Dishes that were removed from the menu are included.
            dishes: dish(restaurant: RestaurantId, id: DishId) -> Dish = (restaurant, id),
                [Dish(it) = (it.restaurant_id, it.id), DropDish(restaurant, id)];
            /// An option group. Those that were removed from the menu are included.
            option_groups: option_group(restaurant: RestaurantId, id: OptionGroupId) -> OptionGroup
                = (restaurant, id),
                [OptionGroup(it) = (it.restaurant_id, it.id), DropOptionGroup(restaurant, id)];
            /// A basket with a guaranteed price.
            quotes: quote(id: QuoteId) -> Quote = id, [Quote(it) = it.id, DropQuote(id)];
            /// An order.
            orders: order(id: OrderId) -> Order = id, [Order(it) = it.id, DropOrder(id)];
            /// A payment.
            payments: payment(id: PaymentId) -> Payment = id,
                [Payment(it) = it.id, DropPayment(id)];
            /// A delivery.
            deliveries: delivery(id: DeliveryId) -> Delivery = id,
                [Delivery(it) = it.id, DropDelivery(id)];
            /// Rating of an order.
            ratings: rating(id: RatingId) -> Rating = id, [Rating(it) = it.id];
            /// A request to the payment gateway that has not been answered yet.
            works: work(id: WorkId) -> Work = id, [];
            /// Terms that operators have set for the whole city. `None` if they have set none.
            terms: terms() -> CityTerms = (), [Terms(it) = ()];
            /// The company without its legal texts. `None` until operators set it.
            company: company() -> Company = (), [Company(it) = ()];
            /// A version of the company with its legal texts.
            company_versions: company_version(version: u64) -> CompanyVersion = version,
                [CompanyVersion(it) = it.version];
            /// Confirmed steps of the opening checklist. `None` if there are none.
            confirmed_steps: confirmed_steps() -> ConfirmedSteps = (), [ConfirmedSteps(it) = ()];
            /// The language packs that are switched on. `None` if there never was one.
            languages: languages() -> Languages = (), [Languages(it) = ()];
            /// Texts of a language pack.
            stored_packs: stored_pack(digest: Digest) -> StoredPack = digest,
                [StoredPack(it) = it.digest, DropStoredPack(digest)];
            /// Words that papers have taken from a pack.
            paper_wordings: paper_wording(number: u64) -> PaperWording = number,
                [PaperWording(it) = it.number];
            /// Stock of a dish or option. `None` if it is not limited.
            stocks: stock(restaurant: RestaurantId, target: StockTarget) -> Stock
                = (restaurant, target), [Stock(it) = it.key()];
            /// Reserved capacity of the 15 minutes from `start` on. `None` if nothing is reserved.
            slots: slot(restaurant: RestaurantId, start: Timestamp) -> Slot = (restaurant, start),
                [Slot(it) = (it.restaurant_id, it.start), DropSlot(restaurant, start)];
            /// A coupon.
            coupons: coupon(id: CouponId) -> Coupon = id, [Coupon(it) = it.id];
            /// Coupons that a restaurant has made. `None` if it never made one.
            coupons_of: coupons_of(id: RestaurantId) -> CouponsOf = id,
                [CouponsOf(it) = it.restaurant_id];
            /// Number of times that a customer has redeemed a coupon.
            coupon_uses: coupon_use(coupon: CouponId, account: AccountId) -> CouponUse
                = (coupon, account), [CouponUse(it) = (it.coupon_id, it.account_id)];
            /// Debt of a customer. `None` if they were never charged.
            tabs: tab(account: AccountId) -> Tab = account, [Tab(it) = it.account_id];
            /// A claim about an order.
            claims: claim(id: ClaimId) -> Claim = id, [Claim(it) = it.id, DropClaim(id)];
            /// A refund to a customer.
            refunds: refund(id: RefundId) -> Refund = id, [Refund(it) = it.id, DropRefund(id)];
            /// Recent wrong passwords and one-time codes of a login, for rate limits.
            attempts: attempts(login: Digest) -> Attempts = login,
                [Attempts(it) = it.login, DropAttempts(login)];
            /// A recorded webhook call, by the key that `payment::gateway_event_key` makes.
            gateway_events: gateway_event(key: Digest) -> GatewayEvent = key,
                [GatewayEvent(it) = it.key, DropGatewayEvent(key)];
            /// A difference between the city's records and the gateway's, by the key that
            /// `payment::difference_key` makes.
            differences: difference(key: Digest) -> Difference = key, [Difference(it) = it.key];
            /// Ledger balance of one party, such as a restaurant or courier. `None` if it has no
            /// ledger entries.
            balances: balance(holder: Holder) -> Balance = holder, [Balance(it) = it.holder];
            /// A payout that was made.
            payouts: payout(id: PayoutId) -> Payout = id, [Payout(it) = it.id];
            /// A payout run.
            payout_runs: payout_run(id: RunId) -> PayoutRun = id, [PayoutRun(it) = it.id];
            /// Accounts and commission of a restaurant, a courier or the company. `None` if none
            /// were set.
            payees: payee(owner: Holder) -> PayeeTerms = owner,
                [PayeeTerms(it) = it.owner, DropPayeeTerms(owner)];
            /// A hand-in of cash or a payment of tax.
            bookings: booking(id: BookingId) -> Booking = id, [Booking(it) = it.id];
            /// Progress of the bookkeeping. `None` below feature level 3.
            books: books() -> Books = (), [Books(it) = ()];
            /// A receipt, credit note, invoice or statement.
            papers: paper(id: PaperId) -> Paper = id, [Paper(it) = it.id, DropPaper(id)];
            /// Counter of a series of papers. `None` before its first paper.
            paper_series: paper_series(id: PaperId) -> PaperSeries = id, [PaperSeries(it) = it.id];
            /// Sums of a restaurant or of the whole city. `None` if nothing happened in the period.
            period_sums: period_sums(period: Period, restaurant: Option<RestaurantId>) -> PeriodSums
                = (period, restaurant), [PeriodSums(it) = (it.period, it.restaurant_id)];
            /// Dishes that a restaurant has sold. `None` if it sold none in the period.
            period_dishes: period_dishes(period: Period, restaurant: RestaurantId) -> PeriodDishes
                = (period, restaurant), [PeriodDishes(it) = (it.period, it.restaurant_id)];
            /// Star ratings of a dish. `None` if it has none.
            dish_scores: dish_score(restaurant: RestaurantId, id: DishId) -> DishScore
                = (restaurant, id), [DishScore(it) = (it.restaurant_id, it.dish_id)];
            /// An image.
            images: image(hash: ImageHash) -> Image = hash, [Image(it) = it.hash, DropImage(hash)];
            /// Notification settings of a person. `None` if they have not changed the defaults.
            preferences: preferences(account: AccountId) -> Preferences = account,
                [Preferences(it) = it.account_id];
            /// Items that a person has saved for later orders. `None` if there are none.
            belongings: belongings(account: AccountId) -> Belongings = account,
                [Belongings(it) = it.account_id, DropBelongings(account)];
            /// A notification that waits to be sent or could not be sent.
            notices: notice(id: NoticeId) -> Notice = id, [Notice(it) = it.id, DropNotice(id)];
            /// Position in the event feed up to which the notifier has read. `None` before it has
            /// started.
            notified: notified() -> Notified = (), [Notified(it) = ()];
            /// Number of paid messages on the last day that had any. `None` before the first.
            sent_today: sent_today() -> SentToday = (), [SentToday(it) = ()];
            /// Certificates for HTTPS. `None` unless the city has ordered any.
            certificates: certificates() -> Certificates = (), [Certificates(it) = ()];
            /// The uploaded map. `None` before the first upload.
            uploaded_maps: uploaded_maps() -> UploadedMaps = (), [UploadedMaps(it) = ()];
            /// A piece of an uploaded map.
            map_pieces: map_piece(id: u64, number: u32) -> MapPiece = (id, number),
                [MapPiece(it) = (it.id, it.number), DropMapPiece(id, number)];
            /// A webhook.
            webhooks: webhook(id: WebhookId) -> Webhook = id,
                [Webhook(it) = it.id, DropWebhook(id)];
            /// All webhooks of one owner. `None` if they never had one.
            webhooks_of: webhooks_of(owner: WebhookOwner) -> WebhooksOf = owner,
                [WebhooksOf(it) = it.owner];
            /// All API keys of one owner. `None` if they never had one.
            api_keys: api_keys(owner: KeyOwner) -> ApiKeys = owner, [ApiKeys(it) = it.owner];
            /// All operator roles. `None` while only the founder has one.
            roster: roster() -> Roster = (), [Roster(it) = ()];
            /// History that the fraud rules keep about a person, device, card or address. `None` if
            /// there is none.
            traces: trace(key: TraceKey) -> Trace = key, [Trace(it) = it.key, DropTrace(key)];
            /// A suspicious order for review.
            fraud_cases: fraud_case(id: CaseId) -> FraudCase = id, [FraudCase(it) = it.id];
            /// Fraud rules. `None` while the defaults apply.
            fraud_rules: fraud_rules() -> FraudRules = (), [FraudRules(it) = ()];
            /// Quality record of a restaurant or courier. `None` if nothing was recorded.
            qualities: quality(of: QualitySubject) -> Quality = of, [Quality(it) = it.of];
            /// Way that a courier took for an ended order. `None` if none is stored.
            trails: trail(id: OrderId) -> Trail = id, [Trail(it) = it.order_id, DropTrail(id)];
            /// Feature level of the city. `None` until it is raised for the first time.
            level: level() -> CityLevel = (), [Level(it) = ()];
            /// Local account of a person, by the id of their account at home.
            visitors: visitor(home: AccountId) -> Visitor = home,
                [Visitor(it) = it.home_id, DropVisitor(home)];
            /// Unconfirmed request to a city to read a person again.
            revocations: revocation(reader: CityNumber, account: AccountId) -> Revocation
                = (reader, account),
                [Revocation(it) = (it.city, it.account_id), DropRevocation(reader, account)];
            /// Progress of cold storage. `None` until the city uses it or deletes old pictures.
            cold: cold() -> ColdProgress = (), [ColdProgress(it) = ()];
            /// A batch in cold storage, also a forgotten one.
            cold_batches: cold_batch(id: u64) -> ColdBatch = id, [ColdBatch(it) = it.id];
            /// Stub of a record in cold storage.
            cold_stubs: cold_stub(id: ColdId) -> ColdStub = id,
                [ColdStub(it) = it.id, DropColdStub(id)];
            /// An old order or paper that waits to be moved.
            cold_waiting: cold_waiting(id: ColdId) -> ColdWaiting = id,
                [ColdWaiting(it) = it.id, DropColdWaiting(id)];
            /// Appointments at a restaurant. `None` if there were none.
            teams: team(id: RestaurantId) -> Team = id, [Team(it) = it.restaurant_id];
            /// Erased account of a contact, by the keyed hash of that.
            erased_contacts: erased_contact(login: Digest) -> ErasedContact = login,
                [ErasedContact(it) = it.login, DropErasedContact(login)];
            /// A part of the setup. `None` if it was never entered.
            setups: setup(part: SetupPart) -> SetupEntry = part, [Setup(it) = it.part];
            /// Tariff, credit and commissions of a shop.
            agreements: agreement(id: RestaurantId) -> Agreement = id,
                [Agreement(it) = it.restaurant_id];
            /// The restaurant of a slug.
            page_slugs: page_slug(key: Digest) -> PageSlug = key, [PageSlug(it) = it.key];
            /// A decision about a person, a proposal or a report.
            decisions: decision(id: DecisionId) -> DecisionRecord = id, [Decision(it) = it.id];
            /// Money and pay of an order. `None` if its `cover` says all.
            funds: order_funds(id: OrderId) -> OrderFunds = id,
                [OrderFunds(it) = it.order_id, DropOrderFunds(id)];
            /// A rule for a shop's regular deliveries.
            standing_deliveries: standing_delivery(id: StandingId) -> StandingDelivery = id,
                [StandingDelivery(it) = it.id, DropStandingDelivery(id)];
            /// Standing deliveries of a shop. `None` if it has none.
            standing_lists: standing_list(id: RestaurantId) -> StandingList = id,
                [StandingList(it) = it.restaurant_id, DropStandingList(id)];
            /// Shifts of a courier in a month. `None` if there were none.
            month_hours: month_hours(month: LocalDate, courier: CourierId) -> MonthHours
                = (month, courier), [MonthHours(it) = (it.month, it.courier_id)];
            /// Checked documents of a courier or restaurant. `None` if there are none.
            checks: checks(of: QualitySubject) -> Checks = of, [Checks(it) = it.of, DropChecks(of)];
        }
    };
}
