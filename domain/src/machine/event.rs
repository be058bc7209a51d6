//! Declares all events and their recipients. An event records something that happened. It contains
//! ids and no personal data.

#[macro_use]
mod table;

use crate::account::OperatorRole;
use crate::audience::{EventField, EventKind, Party, SubjectKind};
use crate::correction::MessageParty;
use crate::cursor::Cursor;
use crate::decision::DecisionState;
use crate::delivery::FailReason;
use crate::ids::*;
use crate::image::ImageHash;
use crate::moderation::BanSubject;
use crate::money::Money;
use crate::order::{AlertStep, CancelReason, Fault, RejectReason, SubstitutionAnswer};
use crate::payment::{DifferenceKind, PaymentStatus};
use crate::quality::MeasureLevel;
use crate::restaurant::AvailabilityMode;
use crate::stock::StockTarget;
use crate::time::Timestamp;
use crate::webhook::OffReason;
use serde::{Deserialize, Serialize};

events! {
    CityFounded = "city.founded" of number to [] { number: CityNumber }
    AccountSignedUp = "account.signed_up" of account_id for account_id to [account] {
        account_id: AccountId
    }
    AccountBanned = "account.banned" of account_id for account_id to [account] {
        account_id: AccountId, until: Option<Timestamp>
    }
    AccountUnbanned = "account.unbanned" of account_id for account_id to [account] {
        account_id: AccountId
    }
    AccountErased = "account.erased" of account_id for account_id to [] {
        account_id: AccountId
    }
    AccountExported = "account.exported" of account_id for account_id to [account] {
        account_id: AccountId
    }
    /// The name of an account was changed. This event exists since feature level 2.
    AccountRenamed = "account.renamed" of account_id for account_id to [account] {
        account_id: AccountId
    }
    RestaurantBanned = "restaurant.banned" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId, until: Option<Timestamp>
    }
    RestaurantUnbanned = "restaurant.unbanned" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId
    }
    CourierBanned = "courier.banned" of courier_id with courier_id to [courier] {
        courier_id: CourierId, until: Option<Timestamp>
    }
    CourierUnbanned = "courier.unbanned" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    /// A device or a payment card was banned.
    MarkBanned = "mark.banned" of subject to [] { subject: BanSubject, until: Option<Timestamp> }
    MarkUnbanned = "mark.unbanned" of subject to [] { subject: BanSubject }
    /// A banned courier still has the food, so an operator must act.
    DeliveryStranded = "delivery.stranded" of delivery_id by order_id with courier_id to [] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    /// The courier reported the arrival sooner than the ride from the kitchen can take.
    RideImpossible = "delivery.ride_impossible" of delivery_id by order_id with courier_id to [] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId,
        distance_m: u32, took_ms: i64
    }
    RatingWithdrawn = "rating.withdrawn" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    RatingRestored = "rating.restored" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    /// A quality measure against a restaurant, such as a pause, has changed. `step` is `None` if it
    /// was lifted or has ended.
    RestaurantMeasured = "restaurant.measured" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId, step: Option<MeasureLevel>, until: Option<Timestamp>,
        by_hand: bool
    }
    CourierMeasured = "courier.measured" of courier_id with courier_id to [courier] {
        courier_id: CourierId, step: Option<MeasureLevel>, until: Option<Timestamp>,
        by_hand: bool
    }
    /// The fraud rules rejected an order, or held it for review by an operator.
    FraudCaseOpened = "fraud.case_opened" of case_id to [] { case_id: CaseId }
    FraudCaseDecided = "fraud.case_decided" of case_id to [] { case_id: CaseId }
    FraudRulesChanged = "fraud.rules_changed" of version to [] { version: u64 }
    SessionOpened = "session.opened" of session_id for account_id to [account] {
        account_id: AccountId, session_id: SessionId
    }
    SessionClosed = "session.closed" of session_id for account_id to [account] {
        account_id: AccountId, session_id: SessionId
    }
    SessionsClosed = "session.all_closed" of account_id for account_id to [account] {
        account_id: AccountId
    }
    PasswordSet = "account.password_set" of account_id for account_id to [account] {
        account_id: AccountId
    }
    StaffGranted = "staff.granted" of account_id at restaurant_id for account_id
        to [restaurant, account] {
        restaurant_id: RestaurantId, account_id: AccountId
    }
    RestaurantPut = "restaurant.put" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId
    }
    RestaurantApproved = "restaurant.approved" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId
    }
    /// An application was rejected. This event exists since feature level 3.
    RestaurantRejected = "restaurant.rejected" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId
    }
    /// An invitation was made, withdrawn or accepted. This event exists since feature level 3.
    InvitationsChanged = "restaurant.invitations_changed" of restaurant_id at restaurant_id
        to [restaurant] {
        restaurant_id: RestaurantId
    }
    MenuChanged = "menu.changed" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId, version: u64
    }
    CourierSignedUp = "courier.signed_up" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    CourierApproved = "courier.approved" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    /// An application was rejected. This event exists since feature level 3.
    CourierRejected = "courier.rejected" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    CourierWentOnline = "courier.went_online" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    CourierWentOffline = "courier.went_offline" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    /// A courier's shifts, rota, hours or hourly cost have changed. This event exists since
    /// feature level 3.
    CourierShiftChanged = "courier.shift_changed" of courier_id with courier_id to [courier] {
        courier_id: CourierId
    }
    /// The courier's positions seem faked, so the courier gets no new offers. This event exists
    /// since feature level 2.
    CourierQuarantined = "courier.quarantined" of courier_id with courier_id to [] {
        courier_id: CourierId, score: u32
    }
    QuarantineEnded = "courier.quarantine_ended" of courier_id with courier_id to [] {
        courier_id: CourierId
    }
    /// The arrival in the event before this one was detected from a position of this age and
    /// accuracy. This event exists since feature level 2.
    ArrivalDetected = "delivery.arrival_detected" of delivery_id by order_id with courier_id to [] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId, age_ms: i64,
        accuracy_m: Option<u32>
    }
    QuoteMade = "quote.made" of quote_id to [] { quote_id: QuoteId, restaurant_id: RestaurantId }
    /// An order was created, but the kitchen does not see it yet.
    OrderPending = "order.pending" of order_id by order_id to [customer] {
        order_id: OrderId, restaurant_id: RestaurantId, total: Money
    }
    /// An order became visible to the kitchen.
    OrderPlaced = "order.placed" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, accept_by: Timestamp
    }
    OrderAccepted = "order.accepted" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, ready_at: Timestamp
    }
    OrderRejected = "order.rejected" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, reason: RejectReason
    }
    OrderExpired = "order.expired" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    OrderStarted = "order.started" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    OrderDelayed = "order.delayed" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, restaurant_id: RestaurantId, ready_at: Timestamp,
        courier_id: Option<CourierId>
    }
    OrderReady = "order.ready" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, restaurant_id: RestaurantId, courier_id: Option<CourierId>
    }
    OrderHandedOff = "order.handed_off" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    OrderCompleted = "order.completed" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    OrderCancelled = "order.cancelled" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, reason: CancelReason, fault: Fault
    }
    OrderNoShow = "order.no_show" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    /// A payment was started: another attempt to pay for an order, or a tip.
    PaymentOpened = "payment.opened" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    /// The customer must confirm the payment with their bank. The payment record has the bank's web
    /// address.
    PaymentActionRequired = "payment.action_required" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    PaymentAuthorized = "payment.authorized" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    PaymentFailed = "payment.failed" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    PaymentCapturing = "payment.capturing" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId, amount: Money
    }
    PaymentCaptured = "payment.captured" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId, amount: Money
    }
    PaymentVoiding = "payment.voiding" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    PaymentVoided = "payment.voided" of payment_id by order_id to [customer] {
        payment_id: PaymentId, order_id: OrderId
    }
    PaymentDisputed = "payment.disputed" of payment_id by order_id to [] {
        payment_id: PaymentId, order_id: OrderId, amount: Money
    }
    DisputeClosed = "payment.dispute_closed" of payment_id by order_id to [] {
        payment_id: PaymentId, order_id: OrderId, won: bool
    }
    /// The payment makes no progress, so an operator must act.
    PaymentStuck = "payment.stuck" of payment_id by order_id to [] {
        payment_id: PaymentId, order_id: OrderId, status: PaymentStatus
    }
    /// The payment record differs from the gateway's, so an operator must act.
    DifferenceFound = "payment.difference_found" of gateway_ref to [] {
        gateway_ref: String, payment_id: Option<PaymentId>, kind: DifferenceKind
    }
    CourierTipped = "order.courier_tipped" of order_id by order_id with courier_id
        to [customer, courier] {
        payment_id: PaymentId, order_id: OrderId, amount: Money, courier_id: Option<CourierId>
    }
    KitchenTipped = "order.kitchen_tipped" of order_id by order_id to [customer, restaurant] {
        payment_id: PaymentId, order_id: OrderId, amount: Money
    }
    CashCollected = "payment.cash_collected" of payment_id by order_id with courier_id
        to [customer, courier] {
        payment_id: PaymentId, order_id: OrderId, courier_id: CourierId
    }
    /// The search for a courier begins.
    DeliveryOpened = "delivery.opened" of delivery_id by order_id to [customer, restaurant] {
        delivery_id: DeliveryId, order_id: OrderId
    }
    DeliveryOffered = "delivery.offered" of delivery_id by order_id with courier_id to [courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId, expires_at: Timestamp,
        fence: u32
    }
    OfferDeclined = "offer.declined" of delivery_id by order_id with courier_id to [courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    OfferExpired = "offer.expired" of delivery_id by order_id with courier_id to [courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    OfferWithdrawn = "offer.withdrawn" of delivery_id by order_id with courier_id to [courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryAssigned = "delivery.assigned" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId, fence: u32
    }
    DeliveryUnassigned = "delivery.unassigned" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    CourierAtStore = "delivery.at_store" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryPickedUp = "delivery.picked_up" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    CourierAtDoor = "delivery.at_door" of delivery_id by order_id with courier_id
        to [customer, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryDelivered = "delivery.delivered" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryFailed = "delivery.failed" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId, reason: FailReason
    }
    DeliveryReturning = "delivery.returning" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryReturned = "delivery.returned" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryCancelled = "delivery.cancelled" of delivery_id by order_id to [customer, restaurant] {
        delivery_id: DeliveryId, order_id: OrderId
    }
    OrderRated = "order.rated" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, stars: u8
    }
    CompanyChanged = "city.company_changed" of version to [] { version: u64 }
    TermsChanged = "city.terms_changed" of version to [] { version: u64 }
    AvailabilityChanged = "restaurant.availability_changed" of restaurant_id at restaurant_id
        to [restaurant] {
        restaurant_id: RestaurantId, mode: AvailabilityMode, until: Option<Timestamp>
    }
    HoursChanged = "restaurant.hours_changed" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId
    }
    CapacityChanged = "restaurant.capacity_changed" of restaurant_id at restaurant_id
        to [restaurant] {
        restaurant_id: RestaurantId
    }
    StockChanged = "stock.changed" of restaurant_id at restaurant_id to [restaurant] {
        restaurant_id: RestaurantId, targets: Vec<StockTarget>
    }
    CouponPut = "coupon.put" of coupon_id to [] { coupon_id: CouponId, version: u64 }
    CouponRedeemed = "coupon.redeemed" of coupon_id by order_id to [customer] {
        coupon_id: CouponId, order_id: OrderId, amount: Money
    }
    CouponReturned = "coupon.returned" of coupon_id by order_id to [customer] {
        coupon_id: CouponId, order_id: OrderId, amount: Money
    }
    ImagePut = "image.put" of hash to [] { hash: ImageHash }
    KeyMade = "key.made" of key_id at restaurant_id to [restaurant] {
        key_id: ApiKeyId, restaurant_id: Option<RestaurantId>
    }
    KeyRevoked = "key.revoked" of key_id at restaurant_id to [restaurant] {
        key_id: ApiKeyId, restaurant_id: Option<RestaurantId>
    }
    RoleGranted = "role.granted" of account_id for account_id to [account] {
        account_id: AccountId, role: OperatorRole
    }
    /// A platform role was requested for an account. A second operator must confirm it.
    RoleWished = "role.wished" of account_id to [] { account_id: AccountId, role: OperatorRole }
    RoleTaken = "role.taken" of account_id for account_id to [account] { account_id: AccountId }
    WebhookPut = "webhook.put" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>, version: u64
    }
    WebhookRotated = "webhook.rotated" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>, until: Timestamp
    }
    WebhookDropped = "webhook.dropped" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>
    }
    WebhookReplayed = "webhook.replayed" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>
    }
    /// The last attempt to deliver an event failed.
    WebhookGaveUp = "webhook.gave_up" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>, event: Cursor
    }
    /// A webhook missed the events between these two feed positions, because they were deleted
    /// before they could be sent.
    WebhookGap = "webhook.gap" of webhook_id at restaurant_id to [restaurant] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>, after: Cursor, oldest: Cursor
    }
    /// A webhook was turned off. The event is also sent to the person who created the webhook.
    WebhookTurnedOff = "webhook.turned_off" of webhook_id at restaurant_id for account_id
        to [restaurant, account] {
        webhook_id: WebhookId, restaurant_id: Option<RestaurantId>, account_id: AccountId,
        why: OffReason
    }
    OrderSeen = "order.seen" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    /// Nobody at the restaurant has reacted, so it is alerted again.
    OrderAlerted = "order.alerted" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, step: AlertStep
    }
    OrderKitchenDue = "order.kitchen_due" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    SubstitutionProposed = "order.substitution_proposed" of order_id by order_id
        to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, line: u32, answer_by: Timestamp
    }
    SubstitutionAnswered = "order.substitution_answered" of order_id by order_id
        to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, line: u32, answer: SubstitutionAnswer,
        total: Money
    }
    PinWrong = "order.pin_wrong" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, tries_left: u32
    }
    CourierMissing = "delivery.courier_missing" of delivery_id by order_id to [restaurant] {
        order_id: OrderId, delivery_id: DeliveryId
    }
    CustomerContacted = "delivery.customer_contacted" of delivery_id by order_id with courier_id
        to [customer, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    ProofAttached = "delivery.proof_attached" of delivery_id by order_id with courier_id
        to [customer, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryResumed = "delivery.resumed" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryDisposed = "delivery.disposed" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    DeliveryLost = "delivery.lost" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    /// This courier waits with the food for another one. This event exists since feature level 3.
    HandOverBegan = "delivery.hand_over_began" of delivery_id by order_id with courier_id
        to [customer, restaurant, courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId
    }
    /// This courier need not wait any longer. This event exists since feature level 3.
    HandOverEnded = "delivery.hand_over_ended" of delivery_id by order_id with courier_id
        to [courier] {
        delivery_id: DeliveryId, order_id: OrderId, courier_id: CourierId, collected: bool
    }
    /// The food that this courier had is cooked again. This event exists since feature level 3.
    RemakeOrdered = "order.remake_ordered" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, restaurant_id: RestaurantId, courier_id: CourierId
    }
    RefundPending = "refund.pending" of refund_id by order_id to [customer] {
        refund_id: RefundId, order_id: OrderId, amount: Money, fault: Fault
    }
    /// The order was paid in cash, so somebody must hand the money back. `refund.done` follows.
    RefundByHand = "refund.by_hand" of refund_id by order_id to [customer] {
        refund_id: RefundId, order_id: OrderId, amount: Money, fault: Fault
    }
    RefundDone = "refund.done" of refund_id by order_id to [customer] {
        refund_id: RefundId, order_id: OrderId, amount: Money
    }
    RefundFailed = "refund.failed" of refund_id by order_id to [customer] {
        refund_id: RefundId, order_id: OrderId
    }
    DebtAdded = "debt.added" of account_id by order_id for account_id to [account] {
        account_id: AccountId, order_id: OrderId, amount: Money
    }
    DebtCleared = "debt.cleared" of account_id for account_id to [account] {
        account_id: AccountId, amount: Money
    }
    RestaurantPaidOut = "payout.made_to_restaurant" of payout_id at restaurant_id
        to [restaurant] {
        payout_id: PayoutId, restaurant_id: RestaurantId, amount: Money
    }
    CourierPaidOut = "payout.made_to_courier" of payout_id with courier_id to [courier] {
        payout_id: PayoutId, courier_id: CourierId, amount: Money
    }
    RunMade = "payout.run_made" of run_id to [] { run_id: RunId, amount: Money }
    RunChanged = "payout.run_changed" of run_id to [] { run_id: RunId }
    PayoutFailed = "payout.failed" of payout_id
        to [] { payout_id: PayoutId, run_id: RunId, amount: Money }
    TransferRefused = "payout.refused" of payout_id
        to [] { payout_id: PayoutId, run_id: RunId, amount: Money, attempt: u32 }
    RestaurantAccountSet = "payout.restaurant_account_set" of restaurant_id at restaurant_id
        to [restaurant] { restaurant_id: RestaurantId }
    /// The gateway has stopped a restaurant's payouts, or allows them again.
    AccountRestricted = "payout.account_restricted" of restaurant_id at restaurant_id
        to [restaurant] { restaurant_id: RestaurantId, is_restricted: bool }
    TaxDetailsSet = "payout.tax_details_set" of version to [] { version: u64 }
    CourierAccountSet = "payout.courier_account_set" of courier_id with courier_id
        to [courier] { courier_id: CourierId }
    CompanyAccountSet = "payout.company_account_set" of version to [] { version: u64 }
    CashHandedIn = "payout.cash_handed_in" of courier_id with courier_id
        to [courier] { courier_id: CourierId, amount: Money }
    TaxPaid = "payout.tax_paid" of booking_id to [] { booking_id: BookingId, amount: Money }
    CommissionChanged = "restaurant.commission_changed" of restaurant_id at restaurant_id
        to [restaurant] { restaurant_id: RestaurantId }
    ClaimMade = "claim.made" of claim_id by order_id to [customer, restaurant] {
        claim_id: ClaimId, order_id: OrderId, restaurant_id: RestaurantId
    }
    ClaimContested = "claim.contested" of claim_id by order_id to [customer, restaurant] {
        claim_id: ClaimId, order_id: OrderId, restaurant_id: RestaurantId
    }
    ClaimSettled = "claim.settled" of claim_id by order_id to [customer, restaurant] {
        claim_id: ClaimId, order_id: OrderId, restaurant_id: RestaurantId, amount: Money,
        fault: Fault
    }
    ClaimRefused = "claim.refused" of claim_id by order_id to [customer, restaurant] {
        claim_id: ClaimId, order_id: OrderId, restaurant_id: RestaurantId
    }
    /// The restaurant has asked the operators to hide a review.
    RatingReported = "rating.reported" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    /// An operator has hidden, kept or shown again a review or its reply.
    RatingModerated = "rating.moderated" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    RatingReplied = "rating.replied" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    /// An operator has allowed or refused pay for which no money came in.
    UncollectedDecided = "payout.uncollected_decided" of booking_id to [] {
        booking_id: BookingId, amount: Money, paid: bool
    }
    /// A contact, a second factor or the recovery codes have changed.
    LoginChanged = "account.login_changed" of account_id for account_id to [account] {
        account_id: AccountId
    }
    /// Door, contact, note, time or dishes have changed.
    OrderChanged = "order.changed" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, courier_id: Option<CourierId>, total: Money
    }
    /// The kitchen has a new note or time, or is asked for more dishes.
    TicketChanged = "order.ticket_changed" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId
    }
    AdditionAnswered = "order.addition_answered" of order_id by order_id to [customer, restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId, accepted: bool
    }
    ReadyUndone = "order.ready_undone" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, restaurant_id: RestaurantId, ready_at: Timestamp,
        courier_id: Option<CourierId>
    }
    /// The desk has corrected a wrong "delivered". With `under_way`, the order runs again.
    DeliveredCorrected = "order.corrected" of order_id by order_id with courier_id
        to [customer, restaurant, courier] {
        order_id: OrderId, courier_id: CourierId, under_way: bool
    }
    MessageSent = "order.message_sent" of order_id by order_id with courier_id for account_id
        to [courier, account] {
        order_id: OrderId, account_id: Option<AccountId>, courier_id: Option<CourierId>,
        recipient: MessageParty
    }
    ReceiptReissued = "order.receipt_reissued" of order_id by order_id to [customer] {
        order_id: OrderId
    }
    DisruptionChanged = "city.disruption_changed" of disruption_id to [] {
        disruption_id: DisruptionId
    }
    VoucherGiven = "coupon.given" of coupon_id for account_id to [account] {
        coupon_id: CouponId, account_id: AccountId, amount: Money
    }
    PayAdjusted = "payout.adjusted" of booking_id with courier_id at restaurant_id
        to [restaurant, courier] {
        booking_id: BookingId, restaurant_id: Option<RestaurantId>, courier_id: Option<CourierId>,
        amount: Money
    }
    DifferenceSettled = "payment.difference_settled" of gateway_ref to [] { gateway_ref: String }
    /// Staff have entered the recipient or caller of an order, who has no login.
    GuestEntered = "account.guest_entered" of account_id for account_id to [] {
        account_id: AccountId }
    /// A restaurant has not reported the end of a delivery of its own.
    OwnDeliveryOverdue = "order.own_delivery_overdue" of order_id by order_id to [restaurant] {
        order_id: OrderId, restaurant_id: RestaurantId }
    /// A shop has paid a part of its debt.
    ShopPaid = "payout.shop_paid" of booking_id at restaurant_id to [restaurant] {
        booking_id: BookingId, restaurant_id: RestaurantId, amount: Money }
    /// A decision about a person, a proposal or a report was stored or has a new state.
    DecisionChanged = "decision.changed" of decision_id to [] {
        decision_id: DecisionId, state: DecisionState
    }
    /// The desk has entered a change that costs more. It waits for the customer's answer.
    ChangeProposed = "order.change_proposed" of order_id by order_id to [customer] {
        order_id: OrderId, total: Money
    }
    /// A proposed change was refused or withdrawn.
    ChangeDropped = "order.change_dropped" of order_id by order_id to [customer] {
        order_id: OrderId
    }
    /// The courier must collect more cash than when they accepted the delivery.
    CashRaised = "delivery.cash_raised" of order_id by order_id with courier_id to [courier] {
        order_id: OrderId, courier_id: CourierId, amount: Money
    }
    /// A standing delivery was made, changed or deleted, or one of its failures was settled.
    StandingChanged = "restaurant.standing_delivery_changed" of restaurant_id at restaurant_id
        to [restaurant] { restaurant_id: RestaurantId, standing_id: StandingId }
    /// No courier could be requested for a date of a standing delivery.
    StandingFailed = "restaurant.standing_delivery_failed" of restaurant_id at restaurant_id
        to [restaurant] { restaurant_id: RestaurantId, standing_id: StandingId }
    /// A shop has not paid its invoice in time.
    InvoiceOverdue = "restaurant.invoice_overdue" of restaurant_id at restaurant_id
        to [] { restaurant_id: RestaurantId, amount: Money }
}
