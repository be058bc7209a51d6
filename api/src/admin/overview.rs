//! Overview of the city: current activity, and tasks for operators.

use crate::choices;
use crate::wire::Time;
use domain::ids::{
    AccountId, CaseId, ClaimId, CourierId, DeliveryId, NoticeId, OrderId, RestaurantId,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Answer to `GET /v1/admin/overview`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Overview {
    /// Number of orders, couriers, restaurants and open tasks.
    pub counts: OverviewCounts,
    /// Tasks for operators, most urgent first; at most 100.
    pub needs: Vec<AttentionItem>,
}

/// Number of orders, couriers, restaurants and open tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Counts)]
pub struct OverviewCounts {
    /// Open orders that are paid or will be paid in cash.
    #[schema(example = 214)]
    pub open_orders: usize,
    /// Open orders that are later than promised.
    #[schema(example = 3)]
    pub late_orders: usize,
    /// Couriers on shift.
    #[schema(example = 61)]
    pub couriers_online: usize,
    /// Couriers on shift who may get an offer, and have neither one nor a delivery.
    #[schema(example = 12)]
    pub couriers_free: usize,
    /// Free couriers who count among `couriers_unreachable`.
    #[serde(default)]
    #[schema(example = 1)]
    pub couriers_free_unreachable: usize,
    /// Couriers on shift without a position from the last 3 minutes. An idle one whose app gets
    /// push messages counts after 10 minutes.
    #[serde(default)]
    #[schema(example = 1)]
    pub couriers_unreachable: usize,
    /// Couriers that wait for approval.
    #[schema(example = 2)]
    pub couriers_unapproved: usize,
    /// Restaurants that take orders now.
    #[schema(example = 305)]
    pub restaurants_open: usize,
    /// Restaurants that wait for approval.
    #[schema(example = 1)]
    pub restaurants_unapproved: usize,
    /// Claims that wait for an operator's decision; counted up to 200.
    #[schema(example = 4)]
    pub claims: usize,
    /// Orders that the fraud rules hold until an operator decides; counted up to 200.
    #[schema(example = 1)]
    pub fraud_cases: usize,
    /// Reported reviews that wait for a decision; counted up to 200.
    #[serde(default)]
    #[schema(example = 1)]
    pub reported_reviews: usize,
    /// Messages that could not be sent; counted up to 200.
    #[schema(example = 0)]
    pub failed_notices: usize,
    /// Reviews of decisions, proposals and reports that wait for an answer.
    #[serde(default)]
    #[schema(example = 1)]
    pub decisions: usize,
}

/// Something that needs an operator. An order is listed once, with its most urgent problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Need)]
pub struct AttentionItem {
    #[schema(value_type = choices::NeedKind)]
    pub kind: NeedKind,
    pub since: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: Option<OrderId>,
    /// Short number of the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "M7ZC")]
    pub number: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: Option<RestaurantId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Casa Marisol")]
    pub restaurant_name: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dlv_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub delivery_id: Option<DeliveryId>,
    /// Courier of the delivery, or whom the task is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub courier_id: Option<CourierId>,
    /// Name of that courier, for `hours_to_check`, `check_expires` and `locked_out`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Garcia")]
    pub courier_name: Option<String>,
    /// Account of that courier for the same tasks, or of the staff member who is locked out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub account_id: Option<AccountId>,
    /// Day of the shift to check, or last valid day of the document.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = Date, example = "2027-03-31")]
    pub date: Option<domain::calendar::LocalDate>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "clm_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub claim_id: Option<ClaimId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "fcs_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub case_id: Option<CaseId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "ntc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub notice_id: Option<NoticeId>,
    /// Short description of the problem, in English.
    #[schema(example = "Food could not be handed over")]
    pub title: String,
    /// More detail, such as the reason. For `courier_missing`: `nobody_on_shift`,
    /// `nobody_reachable`, `too_large`, `too_far`, `nobody_accepts`, `food_waits` or `all_busy`.
    /// For `courier_silent`: `with_food` or `before_pickup`. For `courier_left`: `shift_ended` or
    /// `banned`. For `kitchen_silent`: `not_started` if the order is accepted. For `check_expires`:
    /// the kind of document. For a task with `advice`: the findings of the nodes, in English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "customer_absent")]
    pub detail: Option<String>,
    /// Remedy for a trouble of the whole city, in the language of `Accept-Language`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Delete other files or enlarge the disk.")]
    pub advice: Option<String>,
}

/// Why something needs an operator, most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NeedKind {
    /// A courier has food that could not be handed over.
    DeliveryFailed,
    /// A courier is at the door, and the PIN was entered wrong too often.
    PinLocked,
    /// A courier has food, and has ended the shift or was banned.
    CourierLeft,
    /// The courier of a delivery sends neither positions nor steps.
    CourierSilent,
    /// A courier does not get the food from another one.
    HandOverStuck,
    /// A delivery has no courier left to ask, or its food waits too long.
    CourierMissing,
    /// A restaurant does not react to an order.
    KitchenSilent,
    /// An order is later than promised.
    OrderLate,
    /// A customer or courier has written to the desk.
    Message,
    /// The last shift ends soon, while restaurants are open.
    LastShiftEnds,
    /// No courier could be requested for a standing delivery.
    StandingFailed,
    /// A courier or a restaurant's staff member cannot log in, since their account was set aside.
    LockedOut,
    /// A node does not answer, or takes no requests.
    ServerMissing,
    /// The payment gateway keeps failing a request.
    PaymentsStuck,
    /// The disk of a node is nearly full.
    DiskFilling,
    /// A part of the backup cannot be written.
    BackupFails,
    /// Another copy of the city has written to the backup.
    BackupHistory,
    /// The last test restore has failed.
    BackupProof,
    /// The city has lost its backup elsewhere, or its proven recovery file.
    BackupMissing,
    /// The city takes public orders, but lacks a required step of the opening checklist.
    SetupIncomplete,
    /// A clock is off, or the city's time has jumped.
    TimeInDoubt,
    /// The provider of e-mail fails.
    MailFails,
    /// The provider of text messages or calls fails.
    SmsFails,
    /// A certificate expires soon, or cannot be ordered.
    CertificateEnds,
    /// A node has another problem that `fdctl doctor` shows.
    ServerWarning,
    /// The gateway's record of a payment differs.
    PaymentDifference,
    /// An order looks like fraud.
    FraudCase,
    /// A claim waits for a decision.
    Claim,
    /// A message could not be sent.
    FailedNotice,
    /// An employee has probably forgotten to end a shift.
    HoursToCheck,
    /// A document of a courier or restaurant expires within 30 days, or has expired.
    CheckExpires,
}

impl NeedKind {
    /// All reasons.
    pub const ALL: [Self; 31] = [
        Self::DeliveryFailed,
        Self::PinLocked,
        Self::CourierLeft,
        Self::CourierSilent,
        Self::HandOverStuck,
        Self::CourierMissing,
        Self::KitchenSilent,
        Self::OrderLate,
        Self::Message,
        Self::LastShiftEnds,
        Self::StandingFailed,
        Self::LockedOut,
        Self::ServerMissing,
        Self::PaymentsStuck,
        Self::DiskFilling,
        Self::BackupFails,
        Self::BackupHistory,
        Self::BackupProof,
        Self::BackupMissing,
        Self::SetupIncomplete,
        Self::TimeInDoubt,
        Self::MailFails,
        Self::SmsFails,
        Self::CertificateEnds,
        Self::ServerWarning,
        Self::PaymentDifference,
        Self::FraudCase,
        Self::Claim,
        Self::FailedNotice,
        Self::HoursToCheck,
        Self::CheckExpires,
    ];

    /// Text for operators.
    pub fn title(self) -> &'static str {
        match self {
            Self::DeliveryFailed => "Food could not be handed over",
            Self::PinLocked => "Wrong PIN entered too often",
            Self::CourierLeft => "The courier has food and is off shift",
            Self::CourierSilent => "The courier is silent",
            Self::HandOverStuck => "The couriers have not met",
            Self::CourierMissing => "There is no courier",
            Self::KitchenSilent => "The restaurant does not react",
            Self::OrderLate => "Late",
            Self::Message => "Message to answer",
            Self::LastShiftEnds => "The last shift ends soon",
            Self::StandingFailed => "A standing delivery was not booked",
            Self::LockedOut => "A partner is locked out of their account",
            Self::ServerMissing => "A server is missing",
            Self::PaymentsStuck => "Payments are stuck",
            Self::DiskFilling => "A disk is filling up",
            Self::BackupFails => "The backup fails",
            Self::BackupHistory => "A copy of the city writes to the backup",
            Self::BackupProof => "The test restore has failed",
            Self::BackupMissing => "The city could not be restored",
            Self::SetupIncomplete => "The set-up is incomplete",
            Self::TimeInDoubt => "The time is in doubt",
            Self::MailFails => "E-mails fail",
            Self::SmsFails => "Text messages or calls fail",
            Self::CertificateEnds => "A certificate expires or is missing",
            Self::ServerWarning => "A server reports a problem",
            Self::PaymentDifference => "Difference with the gateway",
            Self::FraudCase => "Possible fraud",
            Self::Claim => "Claim to decide",
            Self::FailedNotice => "Message could not be sent",
            Self::HoursToCheck => "A shift may not have been ended",
            Self::CheckExpires => "A document expires",
        }
    }
}
