//! Ends the payouts of a run as paid or failed.

use super::{PayoutDetails, PayoutRoute, PayoutRun, PayoutState, UNKNOWN_TRANSFER};
use crate::Rule;
use crate::account::OperatorRole;
use crate::authority::{require_operator, require_other_judge};
use crate::books::founded;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{PayoutId, RunId};
use crate::ledger::{Holder, LedgerDraft, LedgerKind, Payout, PostingKind, add_earning};
use crate::limits::TEXT_LETTERS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::{PayoutProblem, Rejection};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Ends the open payouts of a run. Of its transfers, only refused and unsent ones fail with it, and
/// none is paid. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettleRun {
    pub run_id: RunId,
    /// Reason why the payouts were not made. `None` if they were.
    pub failure: Option<String>,
}

/// Ends one payout of a run, or takes it back after the bank has returned it. Allowed for operators
/// only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettlePayout {
    pub payout_id: PayoutId,
    /// Reason why the payout was not made. `None` if it was.
    pub failure: Option<String>,
}

/// A payout of a run, while a log entry changes it.
pub(super) struct RunPayout {
    payout: Payout,
    pub(super) details: PayoutDetails,
    pub(super) run_id: RunId,
}

impl RunPayout {
    pub(super) fn load(city: &impl View, id: PayoutId) -> Result<Self, Stop> {
        let mut payout = Arc::unwrap_or_clone(city.payout(id)?.ok_or(Rejection::PayoutUnknown)?);
        let details = *payout.details.take().ok_or(PayoutProblem::NotInRun)?;
        let run_id = details.run_id.ok_or(PayoutProblem::NotInRun)?;
        Ok(Self { payout, details, run_id })
    }

    /// Stores the payout in a new state, and returns it.
    pub(super) fn store(mut self, changes: &mut Changes, state: PayoutState) -> Arc<Payout> {
        let Stamp { index, at, .. } = changes.stamp();
        let details = PayoutDetails { state, changed_at: at, revision: index, ..self.details };
        self.payout.details = Some(Box::new(details));
        let payout = Arc::new(self.payout);
        changes.write(Write::Payout(Arc::clone(&payout)));
        payout
    }

    pub(super) fn pay(self, city: &impl View, changes: &mut Changes) -> Result<(), Unreadable> {
        let source = if self.details.is_transfer() { Holder::Gateway } else { Holder::Bank };
        let mut draft = LedgerDraft::new(LedgerKind::PayoutSettled);
        draft.owe(Holder::InTransit, source, PostingKind::Payout, self.payout.amount);
        changes.book(city, draft)?;
        let payout = self.store(changes, PayoutState::Paid);
        payout.announce(city, changes)?;
        changes.issue_statement(city, &payout)
    }

    /// Gives the balance back. Cash that was set off stays so.
    pub(super) fn fail(
        self,
        city: &impl View,
        changes: &mut Changes,
        reason: String,
    ) -> Result<(), Unreadable> {
        let Payout { id: payout_id, payee, amount, .. } = self.payout;
        let is_open = self.details.is_open();
        let mut draft = LedgerDraft::new(LedgerKind::PayoutFailed);
        let source = if is_open { Holder::InTransit } else { Holder::Bank };
        draft.owe(source, payee.holder(), PostingKind::Payout, amount);
        changes.book(city, draft)?;
        changes.reverse_statement(city, payout_id, &reason)?;
        // The next statement shows these amounts.
        let unpaid = &mut changes.balance_mut(city, payee.holder())?.unpaid;
        self.details.earnings.iter().for_each(|(kind, it)| add_earning(unpaid, *kind, it.0));
        add_earning(unpaid, PostingKind::Cash, -self.payout.cash.0);
        changes.event(Event::PayoutFailed { payout_id, run_id: self.run_id, amount });
        self.store(changes, PayoutState::Failed(reason));
        Ok(())
    }

    /// Returns whether an operator may end the payout like this. Only the gateway can end a
    /// transfer, unless it has refused the last attempt or none was sent.
    fn may_end(&self, fails: bool, is_unsent: bool) -> bool {
        match (&self.details.route, &self.details.state) {
            (PayoutRoute::SetOff, _) | (_, PayoutState::Failed(_)) => false,
            (PayoutRoute::Connect(_), state) => {
                is_unsent || matches!(state, PayoutState::Refused(_))
            }
            (PayoutRoute::Sepa(_) | PayoutRoute::ByHand(_), _) => fails || self.details.is_open(),
        }
    }
}

/// Returns whether no money of a run can have left. A restore may have lost its release.
fn is_unsent(city: &impl View, run: &PayoutRun) -> Result<bool, Unreadable> {
    Ok(!run.is_released && founded(city)?.restored.is_none_or(|it| it.from < run.made_index))
}

pub(crate) fn settle_run(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SettleRun { run_id, failure }: SettleRun,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let run = city.payout_run(run_id)?.ok_or(Rejection::PayoutUnknown)?;
    let (mut open, mut revision, is_unsent) = (Vec::new(), run.revision, is_unsent(city, &run)?);
    for id in &run.payouts {
        let payout = RunPayout::load(city, *id)?;
        revision = revision.max(payout.details.revision);
        let is_meant = failure.is_some() || !payout.details.is_transfer();
        if is_meant && payout.details.is_open() && payout.may_end(failure.is_some(), is_unsent) {
            open.push(payout);
        }
    }
    if open.is_empty() {
        return Ok(Outcome::unchanged(revision));
    }
    end(city, stamp, actor, open, failure)
}

pub(crate) fn settle_payout(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    SettlePayout { payout_id, failure }: SettlePayout,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let payout = RunPayout::load(city, payout_id)?;
    let details = &payout.details;
    if !details.is_open() && details.has_failed() == failure.is_some() {
        return Ok(Outcome::unchanged(details.revision));
    }
    let run = city.payout_run(payout.run_id)?.ok_or(Rejection::PayoutUnknown)?;
    if !payout.may_end(failure.is_some(), is_unsent(city, &run)?) {
        let is_with_gateway = details.is_transfer() && details.is_open();
        let why = if is_with_gateway { PayoutProblem::AtGateway } else { PayoutProblem::Ended };
        return Err(why.into());
    }
    end(city, stamp, actor, vec![payout], failure)
}

fn end(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    payouts: Vec<RunPayout>,
    failure: Option<String>,
) -> Result<Outcome, Stop> {
    let mut changes = Changes::new(stamp);
    let Some(reason) = failure else {
        // A closed city releases nothing, and books money that has left before its restore.
        let waits = !(stamp.level.has(Rule::PaidWhileClosed) && founded(city)?.is_closed());
        for mut payout in payouts {
            if waits && !city.payout_run(payout.run_id)?.is_some_and(|run| run.is_released) {
                return Err(Rejection::RunNotReleased.into());
            }
            if matches!(&payout.details.state, PayoutState::Refused(it) if it != UNKNOWN_TRANSFER) {
                // The gateway has sent nothing, so the money came from the bank.
                payout.details.route = PayoutRoute::ByHand(None);
            }
            payout.pay(city, &mut changes)?;
        }
        return Ok(changes.yes());
    };
    field::letters("/reason", &reason, 1..=TEXT_LETTERS)?;
    // A failure gives a balance back, so nobody declares that of their own payout.
    let payees = payouts.iter().map(|it| it.payout.payee.concerned(city));
    let payees = payees.collect::<Result<Vec<_>, _>>()?;
    require_other_judge(city, stamp, actor, &payees)?;
    for payout in payouts {
        payout.fail(city, &mut changes, reason.clone())?;
    }
    changes.note_payout(city)?;
    Ok(changes.yes())
}
