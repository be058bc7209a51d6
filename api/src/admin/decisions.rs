//! Decisions about people, reports of content, and the rules that the apps explain.

use crate::choices;
use crate::terms::DispatchTerms;
use crate::wire::{Money, Time};
use domain::decision::{DecisionState, PayCause};
use domain::delivery::ChoiceVerdict;
use domain::ids::{DecisionId, OrderId, RestaurantId};
use domain::image::ImageHash;
use domain::quality::MeasureLevel;
use domain::rating::ReportReason;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Kind of decision. `commission` is only a notice, and `report` is the reader's own report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(example = "pay")]
pub enum DecisionKind {
    AccountBan,
    RestaurantBan,
    CourierBan,
    DeviceBan,
    CardBan,
    Measure,
    Quarantine,
    Pay,
    Hidden,
    Application,
    Fraud,
    Commission,
    Report,
}

/// Kind of content that can be reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(example = "review")]
pub enum ContentKind {
    Review,
    Reply,
    Dish,
    Picture,
}

/// A decision as its subject reads it. It names no other person and has no internal remark.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DecisionView {
    /// Id of the decision.
    #[schema(value_type = String, example = "dec_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub decision_id: DecisionId,
    /// Kind of decision.
    pub kind: DecisionKind,
    /// State of the decision and its review.
    #[schema(value_type = choices::DecisionState)]
    pub state: DecisionState,
    /// Time of the decision, proposal or report.
    pub at: Time,
    /// True if no operator has decided it.
    pub automatic: bool,
    /// False once it has ended, or was replaced or reversed.
    pub applies: bool,
    /// True if a review can be requested now.
    pub can_ask_review: bool,
    /// The operator's reason for the subject.
    #[schema(example = "Three orders did not arrive")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub explanation: Option<String>,
    /// End of a ban or measure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Strictness of a measure.
    #[schema(value_type = Option<choices::QualityStep>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measure: Option<MeasureLevel>,
    /// Quality score at the time of a measure.
    #[schema(example = 580)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub points: Option<u32>,
    /// Pay that is taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// Reason for which it is taken.
    #[schema(value_type = Option<choices::PayCause>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cause: Option<PayCause>,
    /// True if the matter counts in the quality score.
    pub lowers_score: bool,
    /// Short number of the order.
    #[schema(example = "K7P2")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_number: Option<String>,
    /// Restaurant that the decision or content belongs to.
    #[schema(example = "Casa Lola")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restaurant_name: Option<String>,
    /// Kind of the hidden or reported content.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content: Option<ContentKind>,
    /// Text of that content; absent for its reporter.
    #[schema(example = "Cold and late")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content_text: Option<String>,
    /// Reason of a report.
    #[schema(value_type = Option<choices::ReportReason>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_reason: Option<ReportReason>,
    /// New commission; absent for the rates of an agreement.
    #[schema(example = 200000)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commission_millionths: Option<i64>,
    /// Start of the new commission.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub effective_from: Option<Time>,
    /// Words of the request for a review, or of the report.
    #[schema(example = "The kitchen was late")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// Deadline of the operators, while it waits for them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer_by: Option<Time>,
    /// The operator's answer.
    #[schema(example = "You are right")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
}

/// A decision as operators read it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DecisionTask {
    /// The decision.
    pub decision: DecisionView,
    /// Account, restaurant or courier; absent for a report without a login.
    #[schema(example = "cou_0004hnq5w1k60vy4q8d3j2m7zc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Name of the subject.
    #[schema(example = "Ana")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject_name: Option<String>,
    /// Order that the decision is about.
    #[schema(value_type = Option<String>)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<OrderId>,
    /// Reported or hidden picture, for `GET /v1/images/{hash}`.
    #[schema(value_type = Option<String>, example = "0f343b0931126a20f133d67c2b018a3b")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<ImageHash>,
    /// True if it can be reversed now.
    pub can_reverse: bool,
    /// Name of the operator who has decided or confirmed it.
    #[schema(example = "Rui")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided_by: Option<String>,
    /// Internal reason of a refund, or of a ban or measure that still applies.
    #[schema(example = "Third report this week")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remark: Option<String>,
    /// Score of faked positions that has led to a quarantine.
    #[schema(example = 120)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub score: Option<u32>,
}

/// Request for a review by a person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DecisionReviewRequest {
    /// Reasons against the decision, 1 to 2,000 letters.
    #[schema(example = "The kitchen was late")]
    pub text: String,
}

/// Answer of an operator.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SettleDecisionRequest {
    /// `made` or `dismissed` for a proposal or report; else `upheld` or `reversed`.
    #[schema(value_type = choices::DecisionState)]
    pub state: DecisionState,
    /// Text for the subject or reporter; required for `upheld`.
    #[schema(example = "You are right")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// Reason for the author, if a report leads to hidden content.
    #[schema(example = "The text names a person")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub explanation: Option<String>,
}

/// Report of public content.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ContentReportRequest {
    /// Kind of content.
    pub content: ContentKind,
    /// Restaurant whose page shows it.
    #[schema(value_type = String)]
    pub restaurant_id: RestaurantId,
    /// Id of the rating or dish; absent for the restaurant's own picture.
    #[schema(example = "rat_0004hnq5w1k60vy4q8d3j2m7zc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Reason of the report.
    #[schema(value_type = choices::ReportReason)]
    pub reason: ReportReason,
    /// Details for the operators, up to 2,000 letters.
    #[schema(example = "It names my address")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// Receipt of a report.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ContentReported {
    /// Id of the report.
    #[schema(value_type = String, example = "dec_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub decision_id: DecisionId,
    /// Page that shows the outcome, without a login.
    #[schema(example = "https://food.example/app/d/dec_0004hnq5w1k60vy4q8d3j2m7zc/c2VjcmV0")]
    pub url: String,
}

/// A courier's own figures in the choice of a courier for a delivery.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OwnChoice {
    /// Time of the choice.
    pub at: Time,
    /// Name of the restaurant.
    #[schema(example = "Casa Lola")]
    pub restaurant_name: String,
    /// Result for this courier.
    #[schema(value_type = choices::ChoiceVerdict)]
    pub verdict: ChoiceVerdict,
    /// Estimated seconds until this courier would have been at the door.
    #[schema(example = 900)]
    pub to_door_s: i64,
    /// Seconds that customers together would have waited longer.
    #[schema(example = 120)]
    pub dearer_by_s: i64,
}

/// Settings in force by which the city ranks, dispatches, pays and scores.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CityRules {
    /// Share of a search score that depends on the rating.
    #[schema(example = 400000)]
    pub rating_millionths: u32,
    /// Distance at which a search score is halved.
    #[schema(example = 5000)]
    pub half_score_m: u32,
    /// Weight of a word in a name.
    #[schema(example = 3000000)]
    pub name_millionths: u32,
    /// Weight of a word in a cuisine.
    #[schema(example = 2000000)]
    pub cuisine_millionths: u32,
    /// Weight of a word in a description.
    #[schema(example = 1000000)]
    pub description_millionths: u32,
    /// Days in which a customer can rate an order.
    #[schema(example = 30)]
    pub rate_within_days: i64,
    /// True if all deliveries are planned together.
    pub is_planned: bool,
    /// Load and range of the vehicles.
    pub vehicles: DispatchTerms,
    /// Time to answer an offer.
    #[schema(example = 30000)]
    pub offer_ms: i64,
    /// Pay for each delivery.
    pub courier_base: Money,
    /// Pay for each kilometre.
    pub courier_per_km: Money,
    /// Pay for a wasted trip.
    pub callout_fee: Money,
    /// Most that refunds take from the pay for a delivery.
    #[schema(example = 1000000)]
    pub courier_loss_millionths: i64,
    /// True if positions report arrivals.
    pub detects_arrivals: bool,
    /// True if positions that seem faked lead to a proposed quarantine.
    pub proposes_quarantine: bool,
    /// Days for which the way of a delivery is kept.
    #[schema(example = 30)]
    pub trail_days: i64,
    /// Days that count in a quality score.
    #[schema(example = 84)]
    pub score_days: i64,
    /// Score below which a warning is given.
    #[schema(example = 600)]
    pub warning_points: u32,
    /// Score below which a restaurant gets fewer orders.
    #[schema(example = 450)]
    pub limit_points: u32,
    /// Score below which a restaurant is paused.
    #[schema(example = 300)]
    pub pause_points: u32,
    /// Days in which operators answer a request for a review.
    #[schema(example = 14)]
    pub answer_days: i64,
}
