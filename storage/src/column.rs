//! Columns of the replicated state on disk, and the kinds of keys in each.
//!
//! | column | key | value |
//! |---|---|---|
//! | `orders` | kind, id | order, payment, delivery, rating, claim, refund, notice, trail |
//! | | | webhook call of the gateway, difference from its records, payout |
//! | | | payout run, booking by hand, paper |
//! | | kind, kind, id | stub of a record in cold storage; record that waits to move there |
//! | | kind, log index, number; kind, holder | ledger entry; balance |
//! | `accounts` | kind, id, (id) | account, session, courier, coupon and its uses, tab |
//! | | | notification settings, saved items |
//! | | kind, hash; kind | login hash -> account id; the city and its terms; notified |
//! | | kind, id; kind, (id) | webhook; all webhooks of an owner, or all API keys |
//! | | kind | operator roles |
//! | | kind, subject kind, id | history of a person, device, card or address |
//! | | kind, id; kind | fraud case; fraud rules |
//! | | kind, party kind, id | quality record of a restaurant or courier |
//! | | kind | level of the city; its uploaded map |
//! | | kind | paid messages of the day; certificates for HTTPS |
//! | | kind; kind, holder; kind, id | books; accounts for payouts; counter of a series of papers |
//! | | kind, scope, day, (id) | sums or sold dishes of a day or month |
//! | | kind, id; kind, city, id | visitor; request to a city to read a person again |
//! | | kind; kind, number | progress of cold storage; one of its batches |
//! | `menus` | kind, restaurant, (id) | restaurant, menu, dish, option group, stock, slot, score |
//! | `quotes` | id | quote; separate, since quotes are many and soon deleted |
//! | `images` | kind, hash | image; separate, since compactions would copy its large data |
//! | | kind, upload, number | piece of an uploaded map |
//! | `index` | kind, owner, (state), time, id | empty, since the key contains everything |
//! | `queues` | kind, time or number, id | next tasks of the leader |
//! | `feed` | log index, number | event |
//! | `audit` | log index | audit entry |
//! | `meta` | name | position, membership, head of the audit chain, format |
//!
//! The raft log is a separate database with two columns, `log` (index -> entry) and `meta`.
//!
//! Names and kinds are never reused for something else. Numbers in keys are big-endian, so that the
//! keys have the order of the numbers.

/// A column of the state or of the raft log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Column {
    Orders,
    Accounts,
    Menus,
    Quotes,
    Images,
    Index,
    Queues,
    Feed,
    Audit,
    Meta,
    Log,
    LogMeta,
}

impl Column {
    /// Number of columns in both databases.
    pub(crate) const COUNT: usize = 12;

    /// Columns of the state. The raft log has the two others.
    pub(crate) const ALL: [Self; 10] = [
        Self::Orders,
        Self::Accounts,
        Self::Menus,
        Self::Quotes,
        Self::Images,
        Self::Index,
        Self::Queues,
        Self::Feed,
        Self::Audit,
        Self::Meta,
    ];

    /// Columns of the raft log.
    pub(crate) const OF_LOG: [Self; 2] = [Self::Log, Self::LogMeta];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Orders => "orders",
            Self::Accounts => "accounts",
            Self::Menus => "menus",
            Self::Quotes => "quotes",
            Self::Images => "images",
            Self::Index => "index",
            Self::Queues => "queues",
            Self::Feed => "feed",
            Self::Audit => "audit",
            Self::Meta | Self::LogMeta => "meta",
            Self::Log => "log",
        }
    }
}

/// First byte of a key in a column with several kinds of records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum KeyKind {
    // orders
    Order = 1,
    Payment = 2,
    Delivery = 3,
    Rating = 4,
    Claim = 5,
    Refund = 6,
    GatewayEvent = 7,
    Difference = 8,
    LedgerEntry = 9,
    Payout = 10,
    Balance = 11,
    Notice = 12,
    Trail = 106,
    PayoutRun = 123,
    Booking = 124,
    Paper = 125,
    ColdStub = 139,
    ColdWaiting = 140,
    OrderFunds = 159,
    // accounts
    Account = 16,
    Session = 17,
    Courier = 18,
    Login = 19,
    City = 20,
    Terms = 21,
    Coupon = 22,
    CouponUse = 23,
    CouponsOf = 112,
    Tab = 24,
    Attempts = 25,
    ApiKeys = 26,
    Belongings = 27,
    Preferences = 28,
    Notified = 29,
    Webhook = 30,
    WebhooksOf = 31,
    Roster = 103,
    Trace = 96,
    FraudCase = 97,
    FraudRules = 98,
    Quality = 99,
    Level = 105,
    Company = 116,
    CompanyVersion = 117,
    ConfirmedSteps = 118,
    Visitor = 119,
    Revocation = 120,
    SentToday = 121,
    Certificates = 122,
    Setup = 149,
    UploadedMaps = 152,
    PayeeTerms = 126,
    Books = 127,
    PaperSeries = 128,
    PeriodSums = 129,
    PeriodDishes = 130,
    ColdProgress = 141,
    ColdBatch = 142,
    Team = 147,
    ErasedContact = 148,
    Agreement = 154,
    PageSlug = 155,
    Decision = 156,
    StandingDelivery = 161,
    StandingList = 162,
    MonthHours = 163,
    Checks = 164,
    Languages = 167,
    PaperWording = 168,
    // menus
    Restaurant = 32,
    Menu = 33,
    Dish = 34,
    OptionGroup = 35,
    Stock = 36,
    Slot = 37,
    DishScore = 38,
    // quotes
    Quote = 48,
    // images
    Image = 56,
    MapPiece = 57,
    StoredPack = 58,
    // index
    OrderOfRestaurant = 64,
    OrderOfCustomer = 65,
    OrderOfCity = 66,
    RatingOfRestaurant = 67,
    DecisionOfCity = 157,
    DecisionOfSubject = 158,
    ClaimOfRestaurant = 68,
    ClaimOfCustomer = 69,
    ClaimOfCity = 70,
    UnansweredOrder = 71,
    NoticeOfCity = 72,
    StaffOfRestaurant = 73,
    Operators = 74,
    LedgerOfHolder = 75,
    LedgerOfOrder = 76,
    SessionOfAccount = 79,
    BanOfCity = 100,
    CaseOfCity = 101,
    CaseOfCustomer = 104,
    QualityOfCity = 102,
    UnseenEnd = 113,
    ReportedReview = 114,
    HiddenReview = 115,
    PaperOfCity = 131,
    PaperOfPayee = 132,
    PayoutOfCity = 133,
    PayoutOfPayee = 134,
    OpenTransfer = 135,
    RunOfCity = 136,
    UnreleasedRun = 137,
    OwedRefund = 138,
    ColdBatchOfKind = 143,
    BlockOfHolder = 144,
    BlockOfOrder = 145,
    PictureByAge = 146,
    OrderByTag = 153,
    FundsOfHolder = 160,
    HoursToCheck = 165,
    CheckByExpiry = 166,
    LostLogin = 169,
    LockedOutPartners = 170,
    // queues
    Deadline = 80,
    Work = 81,
    UnassignedDelivery = 82,
    PushDue = 83,
    SmsDue = 84,
    EmailDue = 85,
    VoiceDue = 86,
}

/// Names of the keys in the `meta` column.
pub(crate) mod meta {
    pub(crate) const POSITION: &str = "position";
    pub(crate) const MEMBERSHIP: &str = "membership";
    pub(crate) const AUDIT_HEAD: &str = "audit_head";
    pub(crate) const FEED_TRIMMED: &str = "feed_trimmed";
    pub(crate) const FORMAT: &str = "format";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_column_names_do_not_change() {
        let names = Column::ALL.map(Column::name).join(" ");
        expect_test::expect!["orders accounts menus quotes images index queues feed audit meta"]
            .assert_eq(&names);
        let of_log = Column::OF_LOG;
        assert_eq!(of_log.map(Column::name), ["log", "meta"]);
        let all = Column::ALL.into_iter().chain(of_log).map(|column| column as usize);
        assert!(all.eq(0..Column::COUNT), "each has a place of its own");
    }
}
