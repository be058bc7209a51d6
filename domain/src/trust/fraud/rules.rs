//! Fraud rules: operators assign points to signals, and the sum gives the verdict.

use super::signal::{Signal, Values};
use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::limits::{
    FRAUD_POINTS, FRAUD_RULES, REVIEW_MS, TEXT_LETTERS, TRACE_COURIERS, TRACE_LINKS,
};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::time::MINUTE_MS;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Adds points if a signal reaches a threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rule {
    pub signal: Signal,
    pub at_least: i64,
    pub points: u32,
}

/// A rule that matched, with the value of its signal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleHit {
    pub rule: Rule,
    pub value: i64,
}

/// Verdict about an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FraudVerdict {
    /// Accepts the order.
    Allow,
    /// Holds the order until an operator has reviewed it.
    Review,
    /// Rejects the order.
    Deny,
}

/// Whether verdicts have an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RulesMode {
    /// Verdicts are stored, and every order is accepted.
    Shadow,
    /// Verdicts are enforced.
    Enforce,
}

/// Result for an order that was not reviewed in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReviewTimeoutAction {
    Cancel,
    Release,
}

/// All fraud rules of a city.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleSet {
    /// Fraud rules. The points of all that match an order are added.
    pub rules: Vec<Rule>,
    /// Points from which an operator reviews the order.
    pub review_from: u32,
    /// Points from which the order is denied.
    pub deny_from: u32,
    /// Whether verdicts have an effect.
    pub mode: RulesMode,
    /// Time that an order waits for a review, in milliseconds.
    pub review_ms: i64,
    /// Action for orders that nobody has reviewed within `review_ms`.
    pub unreviewed: ReviewTimeoutAction,
}

/// The current fraud rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FraudRules {
    /// Version, from 1. 0 for the defaults.
    pub version: u64,
    pub set: RuleSet,
    /// Log index of the last change.
    pub revision: u64,
}

impl Default for RuleSet {
    /// Default fraud rules. They record verdicts without enforcing them, because normal values
    /// differ between cities.
    fn default() -> Self {
        use Signal as S;
        let rule = |(signal, at_least, points)| Rule { signal, at_least, points };
        let rules = [
            (S::AccountOrdersHour, 5, 40),
            (S::AccountOrdersDay, 12, 40),
            (S::DeviceOrdersHour, 6, 40),
            (S::CardOrdersHour, 6, 40),
            (S::AddressOrdersHour, 20, 20),
            (S::DeviceAccounts, 4, 40),
            (S::DeviceAccounts, 6, 40),
            (S::CardAccounts, 4, 40),
            (S::CardAccounts, 6, 40),
            (S::AddressAccounts, 12, 20),
            (S::NewAccountTotal, 15_000, 40),
            (S::NewAccountTotal, 40_000, 40),
            (S::CouponByOthers, 2, 40),
            (S::CouponByOthers, 5, 40),
            (S::DeclinesHour, 3, 40),
            (S::DeclinesDay, 6, 40),
            (S::RefundPermille, 400, 20),
            (S::ClaimPermille, 400, 20),
            (S::RefundPermille, 700, 40),
            (S::TotalPercentOfMedian, 600, 40),
            (S::RefusedOnTheWay, 2, 40),
            (S::RefusedOnTheWay, 4, 40),
            (S::SameCourierWeek, 6, 40),
            (S::SharesDeviceWithCourier, 1, 40),
            (S::LikeBanned, 1, 20),
            (S::LikeBanned, 2, 60),
            (S::ThrowawayMail, 1, 20),
            (S::NoDevice, 1, 10),
            // Honest couriers sometimes report both steps at the door.
            (S::ImpossibleRidePermille, 600, 40),
        ];
        Self {
            rules: rules.map(rule).to_vec(),
            review_from: 40,
            deny_from: 80,
            mode: RulesMode::Shadow,
            review_ms: 10 * MINUTE_MS,
            unreviewed: ReviewTimeoutAction::Cancel,
        }
    }
}

impl RuleSet {
    /// Validates the fraud rules: each threshold must be reachable, and the points must be in the
    /// allowed range.
    ///
    /// # Errors
    /// Names the first invalid field.
    pub fn check(&self) -> Result<(), Rejection> {
        let set = self;
        field::length("/rules", set.rules.len(), 0..=FRAUD_RULES)?;
        for (place, rule) in set.rules.iter().enumerate() {
            // A threshold of 0 would match every order.
            let name = |part: &str| format!("/rules/{place}/{part}");
            field::number(&name("at_least"), rule.at_least, 1..=highest_value(rule.signal))?;
            field::number(&name("points"), rule.points.into(), 1..=FRAUD_POINTS.into())?;
        }
        field::number("/review_from", set.review_from.into(), 1..=FRAUD_POINTS.into())?;
        let deny_from = i64::from(set.review_from)..=i64::from(FRAUD_POINTS);
        field::number("/deny_from", set.deny_from.into(), deny_from)?;
        field::number("/review_ms", set.review_ms, REVIEW_MS)
    }

    /// Rules that match these values, in the order of the rule set.
    pub fn hits(&self, values: &Values) -> Vec<RuleHit> {
        let hit = |rule: &Rule| RuleHit { rule: *rule, value: values.get(rule.signal) };
        let struck = self.rules.iter().map(hit).filter(|hit| hit.value >= hit.rule.at_least);
        struck.collect()
    }

    /// Sum of the points of all matching rules.
    pub fn points(&self, values: &Values) -> u32 {
        let struck = self.rules.iter().filter(|rule| values.get(rule.signal) >= rule.at_least);
        struck.fold(0, |sum, rule| sum.saturating_add(rule.points))
    }

    /// Verdict for these values. Similarity to a banned person alone leads at most to a review.
    pub fn verdict(&self, values: &Values) -> FraudVerdict {
        let verdict = self.verdict_of(self.points(values));
        if verdict < FraudVerdict::Deny {
            return verdict;
        }
        let likeness = |rule: &&Rule| rule.signal == Signal::LikeBanned;
        let struck = self.rules.iter().filter(|rule| values.get(rule.signal) >= rule.at_least);
        let deeds = struck.filter(|rule| !likeness(rule));
        let deeds = deeds.fold(0_u32, |sum, rule| sum.saturating_add(rule.points));
        if deeds < self.review_from { FraudVerdict::Review } else { verdict }
    }

    fn verdict_of(&self, points: u32) -> FraudVerdict {
        match points {
            points if points >= self.deny_from => FraudVerdict::Deny,
            points if points >= self.review_from => FraudVerdict::Review,
            _ => FraudVerdict::Allow,
        }
    }
}

/// Replaces the fraud rules. Allowed for operators only. Rejected if the rules have changed since
/// the operator saw them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutFraudRules {
    pub set: RuleSet,
    pub if_version: u64,
    /// Reason for the audit chain. Can be empty.
    #[serde(default)]
    pub reason: String,
}

pub(crate) fn put_fraud_rules(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: PutFraudRules,
) -> Result<Outcome, Stop> {
    let PutFraudRules { set, if_version, reason } = command;
    require_operator(city, actor, OperatorRole::Operator)?;
    let before = city.fraud_rules()?;
    if let Some(rules) = before.as_ref().filter(|rules| rules.set == set) {
        return Ok(Outcome::unchanged(rules.revision));
    }
    let version = before.map_or(0, |rules| rules.version);
    if version != if_version {
        return Err(Rejection::VersionChanged { version }.into());
    }
    field::letters("/reason", &reason, 0..=TEXT_LETTERS)?;
    set.check()?;
    let version = version + 1;
    let mut changes = Changes::new(stamp);
    let rules = FraudRules { version, set, revision: stamp.index };
    changes.write(Write::FraudRules(Arc::new(rules)));
    changes.event(Event::FraudRulesChanged { version });
    Ok(changes.yes())
}

/// Highest value of a signal. A rule with a higher threshold would silently never match.
fn highest_value(signal: Signal) -> i64 {
    match signal {
        // A trace remembers at most this many people.
        Signal::DeviceAccounts
        | Signal::CardAccounts
        | Signal::AddressAccounts
        | Signal::SharesDeviceWithCourier => i64::try_from(TRACE_LINKS).unwrap_or(i64::MAX),
        Signal::SameCourierWeek => i64::try_from(TRACE_COURIERS).unwrap_or(i64::MAX),
        Signal::LikeBanned => 3,
        Signal::ThrowawayMail | Signal::NoDevice => 1,
        Signal::AccountOrdersHour
        | Signal::AccountOrdersDay
        | Signal::AccountOrdersWeek
        | Signal::DeviceOrdersHour
        | Signal::DeviceOrdersDay
        | Signal::CardOrdersHour
        | Signal::CardOrdersDay
        | Signal::AddressOrdersHour
        | Signal::AddressOrdersDay
        | Signal::NewAccountTotal
        | Signal::CouponByOthers
        | Signal::DeclinesHour
        | Signal::DeclinesDay
        | Signal::RefundPermille
        | Signal::ClaimPermille
        | Signal::TotalPercentOfMedian
        | Signal::RefusedOnTheWay
        | Signal::ImpossibleRidePermille => i64::MAX,
    }
}
