//! Rules that began with a feature level. Below its level, the rule before it still applies, since
//! nodes apply old entries again and may run beside nodes of the last release.
//!
//! To change a decision, add a row at the end with the open level, and write
//! `if stamp.level.has(Rule::Name) { new } else { old }`. A released row never changes.

use crate::level::Level;

macro_rules! rules {
    ($($(#[$doc:meta])+ $name:ident since $level:ident;)+) => {
        /// A change of behaviour that begins when a city reaches its feature level.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Rule {
            $($(#[$doc])+ $name,)+
        }

        impl Rule {
            /// The feature level with which the rule begins.
            pub const fn level(self) -> Level {
                match self {
                    $(Self::$name => Level::$level,)+
                }
            }

            /// All rules, in the order of their levels.
            pub const ALL: &[Self] = &[$(Self::$name),+];
        }
    };
}

rules! {
    /// Wrong passwords are counted for each network, and a locked login opens no session.
    LockoutByNetwork since TWO;
    /// Each purpose and each network has its own limit of one-time codes.
    CodeLimitsByNetwork since TWO;
    /// A new name of an account is an event.
    RenameEvent since TWO;
    /// Wrong passwords from before an account existed do not lock it.
    SignUpClearsWrongPasswords since TWO;
    /// A restaurant needs its approval before it gets API keys and webhooks.
    ApprovalBeforePrograms since TWO;
    /// Operators decide nothing that concerns themselves.
    NoJudgeInOwnCase since TWO;
    /// A person may store only so many bytes a day, and only approved roles raise their limits.
    DailyUploadLimits since TWO;
    /// A restored city is closed until an operator opens it.
    ClosedAfterRestore since TWO;
    /// A courier's record counts accepted and declined offers.
    CountedAnswers since TWO;
    /// An operator's offer replaces one that is still open.
    OperatorsInsist since TWO;
    /// Replaced dishes of a restaurant that was never approved are not archived.
    UnapprovedDishesAreDeleted since TWO;
    /// A restaurant's alert phone is removed when its owner no longer works there.
    AlertPhoneLeavesWithStaff since TWO;
    /// Only a bank's decline counts for the fraud rules.
    OnlyBankDeclinesCount since TWO;
    /// The threshold for free delivery uses the price before the coupon.
    FreeDeliveryBeforeCoupon since TWO;
    /// A request for a role ends when its author is no longer an operator.
    RoleRequestsEnd since TWO;
    /// A webhook has a person who is responsible for it.
    WebhookKeepers since TWO;
    /// The leader plans offers, additions, withdrawals and exchanges, and shares its plans.
    PlannedDispatch since TWO;
    /// Ids of webhook messages contain the city's number.
    CityInMessageIds since TWO;
    /// Nodes send each other positions in the packed layout.
    PackedPositions since TWO;
    /// Detected arrivals, trails and quarantines enter the log.
    StoredTracking since TWO;
    /// The log has the id of Stripe's payment intent, and not its secret address.
    NoSecretInStoredActions since TWO;
    /// The audience of an access token is a text.
    TokenAudienceAsText since TWO;
    /// Operations on nodes, and searches for people by name, enter the audit chain.
    AuditedOperations since TWO;
    /// An imported restaurant can be marked as having invented opening hours.
    SampleHours since TWO;
    /// The stored membership keeps the highest id that a node ever had.
    HighestNodeId since TWO;

    /// People of other cities are admitted, and changes of an account go to the cities it visits.
    Visitors since THREE;
    /// Deliveries have a size, and vehicles a load and a range.
    VehicleLimits since THREE;
    /// The city keeps daily sums, and issues numbered papers.
    Books since THREE;
    /// Lateness is judged by postponed ready times and by the other stops of the courier.
    BlameByPlan since THREE;
    /// A late yes counts, and a courier who has passed may be asked again or take the delivery.
    RepeatedOffers since THREE;
    /// Deliveries are taken from couriers who are silent or leave, and can be rescued.
    StrandedDeliveries since THREE;
    /// The search for a courier does not end before the promised time.
    SearchOutlastsPromise since THREE;
    /// Pictures have a date, and old records can move to cold storage.
    ColdStorage since THREE;
    /// An approval is stored as a decision, and an owner's new menu ends an invented one.
    Applications since THREE;
    /// The restaurant gets a platform's coupon back without the tax in it.
    NetPlatformCoupons since THREE;
    /// A refund is divided into tax, commission, coupon and tip as its order was settled.
    RefundSplits since THREE;
    /// A refund of a cash order is owed until somebody hands it over.
    OwedCashRefunds since THREE;
    /// Customers hear of a placed order and of a calling courier, by Web Push or counted SMS.
    PhoneNotices since THREE;
    /// An order that misses its promise can be cancelled as the city's policy says.
    LateOrdersCancelFree since THREE;
    /// An order that ends in the kitchen is marked until the staff has seen that.
    UnseenEndings since THREE;
    /// An order stores its way by road and the courier's pay for it. The fee may follow it too.
    PayByRoad since THREE;
    /// Dishes without allergens differ from those whose allergens are not stated.
    StatedAllergens since THREE;
    /// Tips are limited to a share of the order's price.
    TipLimit since THREE;
    /// An option that is a dish is taxed in the class of that dish.
    TaxOfOptions since THREE;
    /// The leader orders certificates for HTTPS.
    OrderedCertificates since THREE;
    /// An operator can replace the lost key of a person.
    LostKeys since THREE;
    /// A card can pay without being saved.
    SingleUseCards since THREE;
    /// Orders and couriers can have a phone number other than that of the login.
    OrderContacts since THREE;
    /// An order names the revision of the saved address and card that it uses.
    CheckedSavedData since THREE;
    /// A city needs its company, support contact and legal texts to open.
    CompanyDetails since THREE;
    /// New payments and customers have the city's tag at the gateway.
    GatewayTags since THREE;

    /// The kitchen is open from the start of the cooking until the time slot.
    SlotsAfterCooking since FOUR;
    /// Pauses and sold-out dishes "for today" follow opening hours past midnight.
    DayEndsAtClosing since FOUR;
    /// Alcohol without a tax class has the class `general`, if the city has that.
    AlcoholAtGeneralRate since FOUR;
    /// An account can have only a few restaurants that wait for their approval.
    FewOpenApplications since FOUR;
    /// Reasons of bans, refunds, settled claims and cleared debts are encrypted for their person.
    SealedReasons since FOUR;
    /// Papers use another language or Latin letters for names that their font cannot draw.
    ReadablePapers since FOUR;
    /// A city can limit the cash orders of customers without a confirmed contact.
    UnconfirmedCashLimit since FOUR;
    /// Runs pay only a small allowance of earnings for which no money came in.
    UncollectedPayWaits since FOUR;
    /// A restored city that is still closed books payouts as paid without their release.
    PaidWhileClosed since FOUR;
    /// A courier is paid once for a delivery, however often they lose it and take it again.
    OnePayPerCourier since FOUR;
    /// A text message that has failed goes on by e-mail.
    MailAfterSms since FOUR;
    /// A role remembers who gave it, with which login, and whether the person has agreed.
    Appointments since FOUR;
    /// A visitor's session is as old as the login at home.
    VisitorsKeepLoginTime since FOUR;
    /// The first code of an account removes what a stranger may have set up in it.
    TakeoverClearsAccount since FOUR;
    /// An operator whom another one has removed counts for the rule of two for a week.
    RemovedOperatorsCount since FOUR;
    /// An erasure waits for a courier's cash, and a contact keeps its debt and used coupons.
    ErasureKeepsDebts since FOUR;
    /// Wrong passwords count for an hour, and visitors follow the home's second factor and contact.
    LoginSecurity since FOUR;
    /// A profile that names another company begins new books for its restaurant.
    SellingCompanies since FOUR;
    /// An order has the tax rates of its supply, and not those of its placing.
    TaxOfSupply since FOUR;
    /// The commission has the city's highest tax rate, unless operators name a class.
    GeneralRateOnCommission since FOUR;
    /// An order has the customer's allergies, apart from its note.
    OrderAllergies since FOUR;
    /// The encrypted address of an order includes its exact point.
    SealedDoorPoints since FOUR;
    /// The leader notes the time, and an operator can confirm it or set it back.
    GuardedTime since FOUR;
    /// Orders have messages and a tag for the desk's search, and "nobody opens" needs a position.
    Corrections since FOUR;
    /// Orders record that they came from a restaurant's own page, and invoices mention a debt.
    OrderKinds since FOUR;
    /// Operators get the gateway's own texts, SEPA files have a chosen day, statements list their
    /// orders, and restricted connected accounts are noted.
    LocalPayments since FOUR;
    /// Restrictions and lost pay are stored as decisions. A courier's quarantine and lost pay need
    /// an operator, and hidden reviews do not count.
    Decisions since FOUR;
    /// An order that never reached its kitchen does not count for it after a refund either.
    RefundedOrderStaysUnseen since FOUR;

    /// One gate decides after each command what is payable, and who may move that money. Higher
    /// prices, sales, couriers on request, corrections and debts have the guards that go with it.
    MoneyGate since FIVE;
    /// A message to support that has no answer outlasts its order.
    OpenQuestions since FIVE;
    /// A change on a timeline says who has changed what.
    ExplainedChanges since FIVE;
    /// A kitchen's own pause does not stop its callers, and staff can let a caller pay in cash.
    StaffServeCallers since FIVE;
    /// New coupons follow the rules of offers, new vouchers keep their rest, and a menu notes when
    /// a price rose.
    Offers since FIVE;
    /// A restaurant that sells owes tax on the part of a price that the platform's coupon pays.
    TaxOnPaidCoupons since FIVE;
    /// An external id is free again once its delivery has ended, no courier is hired for nothing by
    /// default, and a shop's invoice lists its deliveries and says how to pay.
    RegularClients since FIVE;
    /// The hours that couriers work are recorded.
    HoursWorked since FIVE;

    /// An offer follows its category when a new menu renames that.
    OffersFollowCategories since SIX;

    /// The price of a dish with options of other tax classes is divided by the menu's prices.
    TaxOfSetMeals since SIX;
    /// Invented dishes leave the menu when their restaurant stops being a sample.
    SamplesNeverSell since SIX;
    /// A restaurant records whether an import or a person has last changed its profile and menu.
    ContentSources since SIX;
    /// Dishes and options record whether their alcohol is assumed, confirmed or denied.
    AlcoholAnswers since SIX;
    /// Standing deliveries follow the closings of their shop, and a rota ends with the employment.
    SchedulesFollow since SIX;

    /// Commands that need a fresh login need it from every operator, also without a second factor.
    FreshOperators since SIX;
    /// The takeover of an operator's account also ends their webhooks of restaurants.
    TakeoverEndsWebhooks since SIX;

    /// Operators can confirm their own copy of the keys, and a lower age for alcohol.
    Opening since SIX;
    /// A kitchen is not blamed for refusing unconfirmed cash, nor for orders that its ban ends.
    ExcusedKitchens since SIX;

    /// Nodes encrypt every entry of the log and every row of the state.
    EncryptedStorage since SIX;
    /// The hashes by which the fraud rules know doors include a secret of the city.
    SecretDoorHashes since SIX;
    /// An erasure also removes claims, card tokens, replies and all reasons about the person, and
    /// keeps what a courier's pay and the law need.
    FullErasure since SIX;
    /// The owner of an unconfirmed contact gets a new account, and none of the earlier person's
    /// data.
    ContactOwnersBeginAnew since SIX;
}

impl Level {
    /// Whether a city at this feature level follows the rule.
    pub fn has(self, rule: Rule) -> bool {
        #[cfg(feature = "script")]
        if crate::script::is_switched_off(rule) {
            return false;
        }
        self >= rule.level()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The logs in `released/` notice a changed level only for rules that `apply` decides.
    #[test]
    fn released_levels_keep_their_rules() {
        let levels = Vec::from_iter(Rule::ALL.iter().map(|rule| rule.level()));
        assert!(levels.is_sorted(), "the rows are in the order of their levels");
        let count = |level| levels.iter().filter(|it| **it == level).count();
        assert_eq!([1, 2, 3, 4, 5].map(Level).map(count), [0, 25, 26, 28, 8]);
        assert!(levels.last() <= Some(&Level::NEWEST), "set `Level::NEWEST` to the open level");
    }
}
