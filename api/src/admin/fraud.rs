//! Fraud rules, and the cases that they open for review.

use crate::choices;
use crate::wire::{Money, Time};
use domain::fraud::{CaseState, Decision, FraudVerdict, ReviewTimeoutAction, RulesMode, Signal};
use domain::ids::{AccountId, CardMark, CaseId, DeviceMark, OrderId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// An order that was held for review or refused.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Case)]
pub struct FraudCase {
    #[schema(value_type = String)]
    pub case_id: CaseId,
    /// `open`, `allowed`, `denied`, or `moot` if the order ended before a review.
    #[schema(value_type = choices::FraudCaseState)]
    pub state: CaseState,
    /// Order id. If the order was refused when it was placed, no order has this id.
    #[schema(value_type = String)]
    pub order_id: OrderId,
    #[schema(value_type = String)]
    pub account_id: AccountId,
    /// Pseudonymous id of the device, the same in bans and other fraud cases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub device: Option<DeviceMark>,
    /// Pseudonymous id of the card, the same in bans and other fraud cases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub card: Option<CardMark>,
    pub total: Money,
    /// Sum of the points of all rules that matched.
    #[schema(example = 60)]
    pub points: u32,
    /// Rules that matched.
    pub hits: Vec<RuleHit>,
    /// Version of the rules; 0 for the defaults.
    #[schema(example = 2)]
    pub rules_version: u64,
    pub opened_at: Time,
    /// Time by which an operator must decide an open fraud case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decide_by: Option<Time>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided_at: Option<Time>,
    /// The operator who decided; absent if the rules or the deadline decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub decided_by: Option<AccountId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "known to the kitchen")]
    pub reason: Option<String>,
}

/// A rule that matched an order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Hit)]
pub struct RuleHit {
    #[schema(value_type = choices::FraudSignal)]
    pub signal: Signal,
    /// Smallest value that matches the rule.
    #[schema(example = 5)]
    pub at_least: i64,
    /// Points that the rule adds.
    #[schema(example = 40)]
    pub points: u32,
    /// Value that the rule's signal had for this order.
    #[schema(example = 6)]
    pub value: i64,
    /// Explanation of the signal.
    #[schema(example = "orders of this person within an hour, this one too")]
    pub what: String,
}

/// A rule that gives points if a signal reaches a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = FraudRule)] // schema names are global, and hours have rules too
pub struct Rule {
    /// Signal that the rule evaluates.
    #[schema(value_type = choices::FraudSignal)]
    pub signal: Signal,
    /// Smallest value that matches.
    #[schema(example = 5)]
    pub at_least: i64,
    /// Points that the rule adds to an order's fraud score. The points of all matching rules are
    /// summed.
    #[schema(example = 40)]
    pub points: u32,
}

/// Request body of `POST /v1/admin/fraud/cases/{id}/decide`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DecideRequest {
    /// `allow` lets the order continue; for a refused order it lets the customer order again.
    /// `deny` cancels the order.
    #[schema(value_type = choices::FraudDecision)]
    pub decision: Decision,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "known to the kitchen")]
    pub reason: String,
}

/// A set of fraud rules.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RuleSet {
    /// Rules; every matching one adds its points.
    pub rules: Vec<Rule>,
    /// Points from which an order is held for review.
    #[schema(example = 40)]
    pub review_from: u32,
    /// Points from which an order is refused.
    #[schema(example = 80)]
    pub deny_from: u32,
    /// `enforce`, or `shadow` to only record the points of each order.
    #[schema(value_type = choices::FraudRulesMode)]
    pub mode: RulesMode,
    /// Seconds that an order waits for a review.
    #[schema(example = 600)]
    pub review_s: i64,
    /// Action without a review in time: `cancel` or `release`.
    #[schema(value_type = choices::FraudUnreviewed)]
    pub unreviewed: ReviewTimeoutAction,
}

/// Answer to `GET /v1/admin/fraud/rules`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Rules {
    /// Version of the rules; 0 for the defaults.
    #[schema(example = 2)]
    pub version: u64,
    /// The rules.
    pub set: RuleSet,
}

/// Answer to `PUT /v1/admin/fraud/rules`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RulesPut {
    /// Version of the rules in use.
    #[schema(example = 3)]
    pub version: u64,
    /// Result of a dry run; absent if the rules were changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<RulesTried>,
}

/// Effect that rules would have had on the orders of the last 7 days.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RulesTried {
    /// Number of orders checked, newest first.
    #[schema(example = 4_200)]
    pub orders: u64,
    /// Whether there were more orders than a dry run checks.
    pub truncated: bool,
    /// Number of orders that the new rules would allow, hold for review and refuse.
    pub now: Verdicts,
    /// Number of orders that were allowed, held for review and refused by the rules of their time.
    pub then: Verdicts,
    /// Number of matches of each rule, in the order of the rules.
    pub rules: Vec<RuleHits>,
}

/// Number of orders that fraud rules allow, hold for review and refuse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Verdicts {
    /// Orders that are allowed.
    #[schema(example = 4_100)]
    pub allow: u64,
    /// Orders that are held for review.
    #[schema(example = 90)]
    pub review: u64,
    /// Orders that are refused.
    #[schema(example = 10)]
    pub deny: u64,
}

impl Verdicts {
    /// Counts the result of one order.
    pub fn add(&mut self, verdict: FraudVerdict) {
        match verdict {
            FraudVerdict::Allow => self.allow += 1,
            FraudVerdict::Review => self.review += 1,
            FraudVerdict::Deny => self.deny += 1,
        }
    }
}

/// A rule, and the number of orders that it matches.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RuleHits {
    #[schema(value_type = choices::FraudSignal)]
    pub signal: Signal,
    /// Smallest value that matches the rule.
    #[schema(example = 5)]
    pub at_least: i64,
    /// Points that the rule adds.
    #[schema(example = 40)]
    pub points: u32,
    /// Number of matching orders.
    #[schema(example = 12)]
    pub orders: u64,
}
