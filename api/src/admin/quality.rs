//! Quality scores of restaurants and couriers, and the sanctions for low scores.

use crate::choices;
use crate::wire::Time;
use domain::quality::{MeasureLevel, QualityKind};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Current quality of a restaurant or courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Quality {
    /// `restaurant` or `courier`.
    #[schema(value_type = choices::QualityKind)]
    pub kind: QualityKind,
    /// Id of the restaurant or courier.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub subject: String,
    /// Score from 0 to 1,000; absent before 20 orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 915)]
    pub score: Option<u32>,
    /// Number of orders that count. Orders that failed because of others are left out.
    #[schema(example = 120)]
    pub orders: i64,
    /// Number of recent days whose orders count for the score, including today.
    #[schema(example = 84)]
    pub window_days: i64,
    /// Problems that lowered the score.
    pub parts: Vec<QualityPart>,
    /// Current sanction, such as a warning or a pause; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measure: Option<Measure>,
    /// Time until which a low score causes no new measure, such as a pause. Set when an operator
    /// lifts a measure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trusted_until: Option<Time>,
}

/// Points lost for one kind of problem.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct QualityPart {
    /// Kind of problem. For restaurants `unfulfilled`, `late`, `inaccurate` or `poor`; for couriers
    /// `failed`, `given_back`, `late` or `stars`.
    #[schema(value_type = choices::QualityMeasured)]
    pub part: domain::quality::ScoreCategory,
    /// Number of orders with the problem; for stars, the number of ratings.
    #[schema(example = 3)]
    pub count: i64,
    /// Share of all orders that have this problem, in thousandths. An order that the restaurant did
    /// not fulfil counts for every kind of problem.
    #[schema(example = 25)]
    pub permille: i64,
    /// Points that this problem takes from the score.
    #[schema(example = 40)]
    pub lost: u32,
    /// Maximum number of points that this problem can take from the score.
    #[schema(example = 400)]
    pub at_most: u32,
}

/// Sanction against a restaurant or courier, such as a warning or a pause.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Measure {
    /// `warn`: only a warning. `limit`: a restaurant gets half of its capacity, a courier one
    /// delivery at a time. `pause`: no orders or shifts. `hide`: not shown to customers.
    #[schema(value_type = choices::QualityStep)]
    pub action: MeasureLevel,
    /// Start of the measure.
    pub since: Time,
    /// End of the measure; absent if an operator has to end it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Whether the measure was taken automatically because of the score, and not by an operator.
    #[schema(example = true)]
    pub by_score: bool,
    /// Reason that the operator gave.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "mice in the kitchen")]
    pub reason: Option<String>,
}

/// Sanction that an operator can impose on a restaurant or courier, or `clear` to lift it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    Warn,
    Limit,
    Pause,
    Hide,
    Clear,
}

impl Action {
    /// Measure to apply. `None` for `clear`, which lifts the current measure.
    pub fn step(self) -> Option<MeasureLevel> {
        match self {
            Self::Warn => Some(MeasureLevel::Warn),
            Self::Limit => Some(MeasureLevel::Limit),
            Self::Pause => Some(MeasureLevel::Pause),
            Self::Hide => Some(MeasureLevel::Hide),
            Self::Clear => None,
        }
    }
}

/// Request body of `POST /v1/admin/quality/{id}/action`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ActionRequest {
    /// `warn`, `limit`, `pause`, `hide` (restaurants only) or `clear`. It replaces the current
    /// measure.
    #[schema(example = "pause")]
    pub action: Action,
    /// End of the measure. If absent, a pause ends after 7 days and the others when an operator
    /// ends them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Reason, shown to the restaurant or courier and kept in the audit chain.
    #[schema(example = "mice in the kitchen")]
    pub reason: String,
}
