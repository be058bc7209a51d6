//! The outcome of a command: its answer, the records to write, and the events.

use crate::cold::LedgerOwner;
use crate::deadline::Deadline;
use crate::entry::Stamp;
use crate::event::Event;
use crate::ledger::LedgerChanges;
use crate::paper::SeriesChanges;
use crate::records::*;
use crate::rejection::{PayoutProblem, Rejection};
use crate::sales::SalesChanges;
use crate::view::Unreadable;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Answer to a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The command was accepted. `index` is the entry that carried it out, which is an earlier one
    /// for a repeat.
    Yes {
        /// Whether the state changed. False for a repeat.
        changed: bool,
        /// Index of the log entry that carried out the command.
        index: u64,
    },
    /// The command was rejected and nothing was written. The exception is an order denied by the
    /// fraud rules, which leaves a case for operators.
    No(Rejection),
}

/// Writes or deletes one record. Storage has a file for each kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Write {
    /// The city.
    City(Arc<City>),
    Account(Arc<Account>),
    Session(Arc<Session>),
    DropSession(SessionId),
    /// Local account of a person from another city.
    Visitor(Arc<Visitor>),
    DropVisitor(AccountId),
    /// Request to a city to read a person again.
    Revocation(Arc<Revocation>),
    DropRevocation(CityNumber, AccountId),
    /// Attempts to log in.
    Attempts(Arc<Attempts>),
    DropAttempts(Digest),
    Restaurant(Arc<Restaurant>),
    /// Categories, dish order and version of a menu.
    Menu(Arc<Menu>),
    Dish(Arc<Dish>),
    OptionGroup(Arc<OptionGroup>),
    /// Deletes a dish that no receipt refers to.
    DropDish(RestaurantId, DishId),
    /// Deletes an option group that no receipt refers to.
    DropOptionGroup(RestaurantId, OptionGroupId),
    Quote(Arc<Quote>),
    DropQuote(QuoteId),
    Order(Arc<Order>),
    Payment(Arc<Payment>),
    Delivery(Arc<Delivery>),
    Courier(Arc<Courier>),
    Rating(Arc<Rating>),
    /// Feature level of the city.
    Level(Arc<CityLevel>),
    /// Terms of the city.
    Terms(Arc<CityTerms>),
    /// Stock of a dish or option.
    Stock(Arc<Stock>),
    /// Capacity used in a time slot.
    Slot(Arc<Slot>),
    DropSlot(RestaurantId, Timestamp),
    Coupon(Arc<Coupon>),
    CouponsOf(Arc<CouponsOf>),
    /// Number of times that a customer has redeemed a coupon.
    CouponUse(Arc<CouponUse>),
    /// Debt and number of charged orders of a customer.
    Tab(Arc<Tab>),
    Claim(Arc<Claim>),
    Refund(Arc<Refund>),
    /// A webhook call of the gateway.
    GatewayEvent(Arc<GatewayEvent>),
    DropGatewayEvent(Digest),
    /// A difference between the city's payment records and those of the gateway.
    Difference(Arc<Difference>),
    Ledger(Arc<LedgerEntry>),
    Balance(Arc<Balance>),
    Payout(Arc<Payout>),
    PayoutRun(Arc<PayoutRun>),
    PayeeTerms(Arc<PayeeTerms>),
    DropPayeeTerms(Holder),
    Booking(Arc<Booking>),
    Books(Arc<Books>),
    Paper(Arc<Paper>),
    PaperSeries(Arc<PaperSeries>),
    PeriodSums(Arc<PeriodSums>),
    PeriodDishes(Arc<PeriodDishes>),
    /// Average rating of a dish.
    DishScore(Arc<DishScore>),
    Image(Arc<Image>),
    DropImage(ImageHash),
    /// Notification settings of a person.
    Preferences(Arc<Preferences>),
    /// Saved addresses, favourites and payment methods of a person.
    Belongings(Arc<Belongings>),
    DropBelongings(AccountId),
    /// A notification that waits to be sent, or could not be sent.
    Notice(Arc<Notice>),
    DropNotice(NoticeId),
    /// Position in the event feed up to which notifications were sent.
    Notified(Arc<Notified>),
    Webhook(Arc<Webhook>),
    DropWebhook(WebhookId),
    /// Ids of an owner's webhooks.
    WebhooksOf(Arc<WebhooksOf>),
    /// All API keys of an owner.
    ApiKeys(Arc<ApiKeys>),
    /// People with a role at the platform.
    Roster(Arc<Roster>),
    /// Recent history of a person, device, card or address.
    Trace(Arc<Trace>),
    DropTrace(TraceKey),
    FraudCase(Arc<FraudCase>),
    FraudRules(Arc<FraudRules>),
    Company(Arc<Company>),
    CompanyVersion(Arc<CompanyVersion>),
    ConfirmedSteps(Arc<ConfirmedSteps>),
    Languages(Arc<Languages>),
    StoredPack(Arc<StoredPack>),
    DropStoredPack(Digest),
    PaperWording(Arc<PaperWording>),
    SentToday(Arc<SentToday>),
    Certificates(Arc<Certificates>),
    Setup(Arc<SetupEntry>),
    UploadedMaps(Arc<UploadedMaps>),
    MapPiece(Arc<MapPiece>),
    DropMapPiece(u64, u32),
    /// Quality record of a restaurant or courier.
    Quality(Arc<Quality>),
    /// Way that a courier took for an order.
    Trail(Arc<Trail>),
    DropTrail(OrderId),
    Deadline(Deadline),
    DropDeadline(Deadline),
    /// A task that the leader must do after this log entry, such as a request to the payment
    /// gateway.
    Work(WorkId, Work),
    /// Deletes a finished task.
    DropWork(WorkId),
    /// Deletes from the event feed the events of all log entries up to and including this index.
    TrimFeed(u64),
    ColdProgress(Arc<ColdProgress>),
    ColdBatch(Arc<ColdBatch>),
    ColdStub(Arc<ColdStub>),
    DropColdStub(ColdId),
    ColdWaiting(Arc<ColdWaiting>),
    DropColdWaiting(ColdId),
    /// Deletes an order that has moved to cold storage. So do the next five with their records.
    DropOrder(OrderId),
    DropPayment(PaymentId),
    DropDelivery(DeliveryId),
    DropRefund(RefundId),
    DropClaim(crate::ids::ClaimId),
    DropPaper(PaperId),
    DropLedger((u64, u32)),
    /// Notes that the moved ledger block that ends at this log index has entries of an owner.
    LedgerBlock(LedgerOwner, u64),
    DropLedgerBlock(LedgerOwner, u64),
    /// Deletes the audit entries from the first log index up to, but without, the second.
    CutAudit(u64, u64),
    Team(Arc<Team>),
    ErasedContact(Arc<ErasedContact>),
    DropErasedContact(Digest),
    Agreement(Arc<crate::shop::Agreement>),
    PageSlug(Arc<crate::shop::PageSlug>),
    Decision(Arc<crate::decision::DecisionRecord>),
    OrderFunds(Arc<OrderFunds>),
    DropOrderFunds(OrderId),
    StandingDelivery(Arc<crate::shop::StandingDelivery>),
    DropStandingDelivery(crate::ids::StandingId),
    StandingList(Arc<crate::shop::StandingList>),
    DropStandingList(RestaurantId),
    MonthHours(Arc<MonthHours>),
    Checks(Arc<Checks>),
    DropChecks(QualitySubject),
}

/// Reason to stop deciding a command. Functions return it with `?`, and `apply` turns it into an
/// answer.
#[derive(Debug)]
pub(crate) enum Stop {
    /// The command is rejected and nothing is written.
    Rejected(Rejection),
    /// The command is a repeat. The number is the index of the log entry that first carried it out.
    Repeated(u64),
    /// The state cannot be read. This is an error of the node, and no answer.
    Unreadable(Unreadable),
}

impl Stop {
    /// Converts the reason to stop into a rejection, for callers that continue after one. `None` if
    /// the command is a repeat.
    pub(crate) fn rejection(self) -> Result<Option<Rejection>, Unreadable> {
        match self {
            Self::Rejected(why) => Ok(Some(why)),
            Self::Repeated(_) => Ok(None),
            Self::Unreadable(error) => Err(error),
        }
    }
}

impl From<Rejection> for Stop {
    fn from(why: Rejection) -> Self {
        Self::Rejected(why)
    }
}

impl From<PayoutProblem> for Stop {
    fn from(problem: PayoutProblem) -> Self {
        Self::Rejected(Rejection::PayoutMovedOn { problem })
    }
}

impl From<Unreadable> for Stop {
    fn from(error: Unreadable) -> Self {
        Self::Unreadable(error)
    }
}

/// Answers a command whose id exists already. `index` is the entry that created it. Rejects the
/// command if its content differs.
pub(crate) fn repeated(is_same: bool, index: u64) -> Result<Outcome, Stop> {
    Err(if is_same { Stop::Repeated(index) } else { Rejection::IdReused.into() })
}

/// Result of applying one log entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub verdict: Verdict,
    /// Records to write, in order. Of several with the same key the last one counts.
    pub writes: Vec<Write>,
    /// Events for the feed, in order.
    pub events: Vec<Event>,
}

impl Outcome {
    /// Adds the records and events of another outcome, which must change other records.
    pub(crate) fn append(&mut self, other: Self) {
        self.writes.extend(other.writes);
        self.events.extend(other.events);
    }

    /// An outcome that rejects the command and writes nothing.
    pub fn rejected(why: Rejection) -> Self {
        Self { verdict: Verdict::No(why), writes: Vec::new(), events: Vec::new() }
    }

    /// An outcome for a repeat of the command in entry `index`.
    pub fn unchanged(index: u64) -> Self {
        let verdict = Verdict::Yes { changed: false, index };
        Self { verdict, writes: Vec::new(), events: Vec::new() }
    }
}

/// Collects the writes and events of a log entry.
#[derive(Debug)]
pub(crate) struct Changes {
    stamp: Stamp,
    writes: Vec<Write>,
    events: Vec<Event>,
    works: u32,
    pub(crate) books: LedgerChanges,
    pub(crate) sales: SalesChanges,
    pub(crate) series: SeriesChanges,
    /// True if an operator has named the party at fault for the end of an order.
    pub(crate) is_blamed_by_operator: bool,
}

impl Changes {
    pub(crate) fn new(stamp: &Stamp) -> Self {
        let (books, sales, series) = Default::default();
        let (writes, events) = (Vec::new(), Vec::new());
        Self {
            stamp: *stamp,
            writes,
            events,
            works: 0,
            books,
            sales,
            series,
            is_blamed_by_operator: false,
        }
    }

    pub(crate) fn stamp(&self) -> Stamp {
        self.stamp
    }

    pub(crate) fn write(&mut self, write: Write) {
        self.writes.push(write);
    }

    pub(crate) fn event(&mut self, event: Event) {
        self.events.push(event);
    }

    /// Adds a task for the leader. Its id comes from this log entry, so it is unique.
    pub(crate) fn work(&mut self, work: Work) -> WorkId {
        let id = WorkId { index: self.stamp.index, number: self.works };
        self.works += 1;
        self.writes.push(Write::Work(id, work));
        id
    }

    /// Rejects the command but keeps the collected writes.
    pub(crate) fn no(self, why: Rejection) -> Outcome {
        Outcome { verdict: Verdict::No(why), writes: self.writes, events: self.events }
    }

    pub(crate) fn yes(mut self) -> Outcome {
        self.writes.extend(self.books.close().chain(self.sales.close()).chain(self.series.close()));
        let verdict = Verdict::Yes { changed: true, index: self.stamp.index };
        Outcome { verdict, writes: self.writes, events: self.events }
    }
}
