//! Stores the decisions of a log entry, with their operator, their marks and their event.

use super::{DecisionRecord, DecisionState, DecisionSubject, Matter, PayCause};
use crate::account::OperatorRole;
use crate::authority::{is_operator, is_own_matter, person};
use crate::courier::Courier;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{CourierId, DecisionId, OrderId};
use crate::ledger::Payee;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop};
use crate::quality::{Quality, QualityCounter};
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use crate::{Rule, Write};
use std::sync::Arc;

impl DecisionRecord {
    /// Prepares a decision, which [`complete`] finishes.
    pub(crate) fn draft(stamp: &Stamp, subject: DecisionSubject, matter: Matter) -> Self {
        Self {
            subject: Some(subject),
            ..Self::blank(stamp, DecisionId::of_entry(stamp.index, subject), matter)
        }
    }

    pub(super) fn blank(stamp: &Stamp, id: DecisionId, matter: Matter) -> Self {
        Self {
            id,
            subject: None,
            matter,
            order_id: None,
            marks: Vec::new(),
            by: None,
            explanation: String::new(),
            at: stamp.at,
            state: DecisionState::Made,
            request: String::new(),
            asked_at: None,
            answer: String::new(),
            revision: 0,
        }
    }

    pub(crate) fn of_pay(
        city: &impl View,
        stamp: &Stamp,
        payee: Payee,
        amount: Money,
        cause: PayCause,
    ) -> Result<Self, Unreadable> {
        let matter = Matter::Pay { payee, amount, cause, refund_id: None };
        Ok(Self::draft(stamp, DecisionSubject::of_payee(city, payee)?, matter))
    }

    pub(crate) fn is_draft(&self) -> bool {
        self.revision == 0
    }

    /// Deadline at which an unconfirmed proposal ends. Reports wait until they are answered.
    pub(super) fn lapses(&self) -> Option<Deadline> {
        let due_at = self.due_at().filter(|_| !self.is_told())?;
        Some(Deadline { due_at, due: Due::ProposalLapses(self.id) })
    }

    pub(super) fn event(&self) -> Event {
        Event::DecisionChanged { decision_id: self.id, state: self.state }
    }
}

impl Changes {
    /// Records that this log entry restricts a party.
    pub(crate) fn decide(&mut self, subject: DecisionSubject, matter: Matter) {
        self.add_decision(DecisionRecord::draft(&self.stamp(), subject, matter));
    }

    pub(crate) fn add_decision(&mut self, draft: DecisionRecord) {
        let is_empty = matches!(draft.matter, Matter::Pay { amount, .. } if amount <= Money::ZERO);
        if self.stamp().level.has(Rule::Decisions) && !is_empty {
            self.write(Write::Decision(Arc::new(draft)));
        }
    }

    /// Lowers an open proposal by pay that was taken in another way, so that none is taken twice.
    pub(crate) fn lower_proposal(
        &mut self,
        city: &impl View,
        order_id: OrderId,
        of: Payee,
        taken: Money,
    ) -> Result<(), Unreadable> {
        let open = city
            .decision(DecisionId::of_order(order_id))?
            .filter(|it| it.state == DecisionState::Proposed);
        if let Some(mut open) = open.map(Arc::unwrap_or_clone)
            && let Matter::Pay { payee, amount, .. } = &mut open.matter
            && *payee == of
        {
            *amount = Money((amount.0 - taken.0).max(0));
            if amount.is_zero() {
                open.lapses().into_iter().for_each(|it| self.write(Write::DropDeadline(it)));
                open.state = DecisionState::Dismissed;
            }
            open.revision = self.stamp().index;
            self.write(Write::Decision(Arc::new(open)));
        }
        Ok(())
    }
}

/// Finishes the drafts among the writes of a command.
pub(crate) fn complete(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    outcome: &mut Outcome,
) -> Result<(), Unreadable> {
    let is_draft = |write: &mut Write| matches!(write, Write::Decision(it) if it.is_draft());
    for write in outcome.writes.extract_if(.., is_draft).collect::<Vec<_>>() {
        let Write::Decision(draft) = write else { continue };
        let mut decision = Arc::unwrap_or_clone(draft);
        let is_own = is_own_matter(
            city,
            stamp,
            actor,
            decision.subject.map(DecisionSubject::party).as_slice(),
        )?;
        if let Matter::Pay { payee, .. } = decision.matter {
            // A restaurant that accepts a claim or cancels an order has decided that itself.
            if is_own && matches!(payee, Payee::Restaurant(_)) {
                continue;
            }
            decision.marks = marks(city, &decision, &outcome.writes)?;
        }
        let is_by_rule = decision.state == DecisionState::Proposed
            || (is_own && matches!(decision.matter, Matter::Fraud(_)));
        if !is_by_rule && is_operator(city, actor, OperatorRole::Support)? {
            decision.by = person(actor);
        }
        decision.revision = stamp.index;
        outcome.events.push(decision.event());
        outcome.writes.extend(decision.lapses().map(Write::Deadline));
        outcome.writes.push(Write::Decision(Arc::new(decision)));
    }
    Ok(())
}

/// Finds the counts that these writes add to the quality record of a decision's subject.
fn marks(
    city: &impl View,
    decision: &DecisionRecord,
    writes: &[Write],
) -> Result<Vec<QualityCounter>, Unreadable> {
    for write in writes.iter().rev() {
        if let Write::Quality(now) = write
            && Some(now.of) == decision.subject.and_then(DecisionSubject::scored)
        {
            let before = city.quality(now.of)?.unwrap_or_else(|| Arc::new(Quality::new(now.of)));
            let has_grown =
                |it: &QualityCounter| now.count(*it, decision.at) > before.count(*it, decision.at);
            return Ok(QualityCounter::ALL.into_iter().filter(has_grown).collect());
        }
    }
    Ok(Vec::new())
}

/// Most quarantines that are proposed for one courier on one day.
const QUARANTINES_A_DAY: u8 = 10;

/// Returns the id for a proposal of a courier's quarantine. `None` if one of the last 24 hours is
/// open, or an operator has disagreed with it.
///
/// # Errors
/// If the state cannot be read.
pub fn next_quarantine(
    city: &impl View,
    of: CourierId,
    now: Timestamp,
) -> Result<Option<DecisionId>, Unreadable> {
    use DecisionState::{Dismissed, Proposed, Reversed};
    let today = now.0.div_euclid(DAY_MS);
    for day in [today - 1, today] {
        for number in 0..QUARANTINES_A_DAY {
            let id = DecisionId::derive(
                of.city(),
                &[b"quarantine", &of.0, &day.to_be_bytes(), &[number]],
            );
            match city.decision(id)? {
                None if day == today => return Ok(Some(id)),
                None => break,
                Some(it)
                    if now.ms_since(it.at) < DAY_MS
                        && matches!(it.state, Proposed | Dismissed | Reversed) =>
                {
                    return Ok(None);
                }
                Some(_) => {}
            }
        }
    }
    Ok(None)
}

pub(crate) fn propose_quarantine(
    city: &impl View,
    stamp: &Stamp,
    courier: &Courier,
    score: u32,
) -> Result<Outcome, Stop> {
    let Some(id) = next_quarantine(city, courier.id, stamp.at)? else {
        return Ok(Outcome::unchanged(courier.revision));
    };
    let draft = DecisionRecord::draft(
        stamp,
        DecisionSubject::Courier(courier.id),
        Matter::Quarantine { score },
    );
    let mut changes = Changes::new(stamp);
    changes.add_decision(DecisionRecord { id, state: DecisionState::Proposed, ..draft });
    Ok(changes.yes())
}
