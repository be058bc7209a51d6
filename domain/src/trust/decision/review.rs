//! Requests for a review, and the answers of operators to them, to proposals and to reports.

use super::{DecisionRecord, DecisionState, DecisionSubject, Matter, content};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{is_operator, is_system, person, require_operator, require_other_judge};
use crate::deadline::Deadline;
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::DecisionId;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Asks a person to review a decision, once. Allowed for its subject, for support in their name,
/// and for a node that has checked the decision's link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskReview {
    pub decision_id: DecisionId,
    /// The subject's words, as an encrypted reason.
    pub text: String,
}

/// Answers a proposal, report or review, or reverses a decision. Allowed for operators. Support may
/// decide about content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettleDecision {
    pub decision_id: DecisionId,
    /// `Made` or `Dismissed` for a proposal or report, and else `Upheld` or `Reversed`.
    pub state: DecisionState,
    /// Text for the subject, as an encrypted reason. `Upheld` needs one.
    pub answer: String,
}

pub(super) fn ask_review(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    AskReview { decision_id, text }: AskReview,
) -> Result<Outcome, Stop> {
    let found =
        city.decision(decision_id)?.filter(|it| it.is_told()).ok_or(Rejection::DecisionUnknown)?;
    let account = person(actor).map(|id| city.account(id)).transpose()?.flatten();
    let is_own =
        account.is_some_and(|it| DecisionSubject::all_of(&it).any(|it| Some(it) == found.subject));
    let is_own =
        is_own && !(stamp.level.has(Rule::MoneyGate) && found.is_of_former_company(city)?);
    if !is_own && !is_system(actor) && !is_operator(city, actor, OperatorRole::Support)? {
        return Err(Rejection::DecisionUnknown.into());
    }
    field::reason(stamp.level, &text, 1)?;
    if found.request == text {
        return Ok(Outcome::unchanged(found.revision));
    }
    if !found.is_reviewable() {
        return Err(Rejection::DecisionClosed.into());
    }
    let asked =
        DecisionRecord { request: text, asked_at: Some(stamp.at), ..Arc::unwrap_or_clone(found) };
    Ok(moved(stamp, asked, DecisionState::InReview, None))
}

pub(super) fn settle(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SettleDecision { decision_id, state, answer }: SettleDecision,
) -> Result<Outcome, Stop> {
    use DecisionState as S;
    require_operator(city, actor, OperatorRole::Support)?;
    let mut decision =
        Arc::unwrap_or_clone(city.decision(decision_id)?.ok_or(Rejection::DecisionUnknown)?);
    let concerned =
        if let Matter::Report { content, .. } | Matter::Hidden(content) = decision.matter {
            content.parties(city)?
        } else {
            require_operator(city, actor, OperatorRole::Operator)?;
            Vec::from_iter(decision.subject.map(DecisionSubject::party))
        };
    require_other_judge(city, stamp, actor, &concerned)?;
    field::reason(stamp.level, &answer, usize::from(state == S::Upheld))?;
    if decision.state == state {
        return Ok(Outcome::unchanged(decision.revision));
    }
    let is_possible = match state {
        S::Made | S::Dismissed => decision.state == S::Proposed,
        S::Upheld => decision.state == S::InReview,
        S::Reversed => decision.is_reversible(),
        S::Proposed | S::InReview => false,
    };
    if !is_possible {
        return Err(Rejection::DecisionClosed.into());
    }
    let effect = match (state, decision.matter) {
        (S::Made, Matter::Report { content, .. }) => {
            content::set_hidden(city, stamp, actor, content, true)?
        }
        (S::Made | S::Dismissed, _) => decision.answer_proposal(city, stamp, state == S::Made)?,
        (S::Reversed, _) => decision.reverse(city, stamp, actor)?,
        (S::Upheld | S::Proposed | S::InReview, _) => None,
    };
    if decision.state == S::Proposed {
        decision.by = person(actor);
    }
    if decision.is_told() {
        decision.answer = answer;
    } else {
        decision.explanation = answer;
    }
    Ok(moved(stamp, decision, state, effect))
}

/// Dismisses a proposal that no operator has confirmed in time.
pub(crate) fn lapse(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    id: DecisionId,
) -> Result<Outcome, Stop> {
    let found =
        city.decision(id)?.filter(|it| it.lapses() == Some(deadline)).ok_or(Rejection::NotDue)?;
    let effect = found.restore(city, stamp, Money::ZERO)?;
    Ok(moved(stamp, Arc::unwrap_or_clone(found), DecisionState::Dismissed, Some(effect)))
}

/// Stores a new state together with its effect on other records.
fn moved(
    stamp: &Stamp,
    before: DecisionRecord,
    state: DecisionState,
    effect: Option<Outcome>,
) -> Outcome {
    let mut outcome = Changes::new(stamp).yes();
    if let Some(effect) = effect {
        (outcome.writes, outcome.events) = (effect.writes, effect.events);
    }
    outcome.writes.extend(before.lapses().map(Write::DropDeadline));
    let decision = DecisionRecord { state, revision: stamp.index, ..before };
    outcome.events.push(decision.event());
    outcome.writes.push(Write::Decision(Arc::new(decision)));
    outcome
}
