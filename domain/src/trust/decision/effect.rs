//! Carries out a confirmed proposal, and undoes a reversed decision.

use super::{DecisionRecord, DecisionState, DecisionSubject, Matter, PayCause, content};
use crate::courier::ApproveCourier;
use crate::entry::{Actor, Stamp};
use crate::fraud::{self, CaseState, DecideCase, FraudCommand, TraceKey};
use crate::ids::{CourierId, DecisionId, DeliveryId};
use crate::ledger::{Adjustment, Holder, LedgerDraft, LedgerKind, Payee, PostingKind};
use crate::limits::OPEN_ADJUSTMENTS;
use crate::moderation::{Ban, BanSubject, LiftBan, ModerationCommand};
use crate::money::Money;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop};
use crate::quality::{MeasureLevel, Qualities, QualitySubject, TakeMeasure};
use crate::refund::{Refund, RefundStatus};
use crate::restaurant::ApproveRestaurant;
use crate::tracking::put_quarantine;
use crate::view::{Unreadable, View};
use crate::{Command, Rule};

impl DecisionRecord {
    /// Returns whether the decision still has its effect. One that has ended or was replaced has
    /// none.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn applies(&self, city: &impl View) -> Result<bool, Unreadable> {
        if !self.is_told() || self.state == DecisionState::Reversed {
            return Ok(false);
        }
        let (courier, restaurant) = match self.subject {
            Some(DecisionSubject::Courier(id)) => (city.courier(id)?, None),
            Some(DecisionSubject::Restaurant(id)) => (None, city.restaurant(id)?),
            Some(DecisionSubject::Account(_)) | None => (None, None),
        };
        Ok(match self.matter {
            Matter::Ban { of, until } => {
                local_ban(city, of)?.is_some_and(|it| (it.at, it.until) == (self.at, until))
            }
            Matter::Measure { step, until, .. } => {
                let now = courier
                    .and_then(|it| it.measure.clone())
                    .or(restaurant.and_then(|it| it.measure.clone()));
                // The limit that follows an automatic pause is what remains of it.
                now.is_some_and(|it| {
                    (it.at, it.step) == (self.at, step)
                        || (it.by.is_none()
                            && self.by.is_none()
                            && it.step < step
                            && Some(it.at) >= until
                            && it.step > MeasureLevel::Warn)
                })
            }
            Matter::Quarantine { .. } => courier.is_some_and(|it| it.quarantined),
            Matter::Application => {
                let answer = courier
                    .and_then(|it| it.decision.clone())
                    .or(restaurant.and_then(|it| it.decision.clone()));
                answer.is_some_and(|it| it.rejection().is_some())
            }
            Matter::Fraud(id) => {
                city.fraud_case(id)?.is_some_and(|it| it.status.state() == CaseState::Denied)
            }
            Matter::Hidden(content) => content::is_blocked(city, content)?,
            // A refund that has failed has taken nothing.
            Matter::Pay { refund_id: Some(id), .. } => {
                city.refund(id)?.is_none_or(|it| it.status != RefundStatus::Failed)
            }
            Matter::Pay { payee: Payee::Courier(id), cause: PayCause::Replaced, .. } => {
                !self.is_order_paid(city, id)?
            }
            Matter::Pay { .. } | Matter::Commission { .. } | Matter::Report { .. } => true,
        })
    }

    /// Returns whether the decision is about a company that has sold its restaurant. Restrictions
    /// that still apply concern the buyer too.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn is_of_former_company(&self, city: &impl View) -> Result<bool, Unreadable> {
        let Some(DecisionSubject::Restaurant(id)) = self.subject else { return Ok(false) };
        let Some(restaurant) = city.restaurant(id)? else { return Ok(false) };
        if let Matter::Pay { payee, .. } = self.matter {
            return Ok(payee != Payee::Restaurant(restaurant.payee_id()));
        }
        let is_older = restaurant.companies.former.last().is_some_and(|it| self.at < it.until);
        Ok(is_older && !self.applies(city)?)
    }

    /// Returns whether another trip has paid this courier for the order, which pays them once.
    fn is_order_paid(&self, city: &impl View, courier: CourierId) -> Result<bool, Unreadable> {
        let Some(id) = self.order_id else { return Ok(false) };
        let has_ended = city.order(id)?.is_some_and(|it| it.ended_at.is_some());
        Ok(city.delivery(DeliveryId::of(id))?.is_some_and(|it| {
            it.called_out.contains_key(&courier)
                || (has_ended && it.status.holder() == Some(courier))
        }))
    }

    /// Confirms or dismisses a proposal. Either way, its pay no longer waits as uncollected.
    pub(super) fn answer_proposal(
        &self,
        city: &impl View,
        stamp: &Stamp,
        confirms: bool,
    ) -> Result<Option<Outcome>, Stop> {
        let Matter::Pay { payee, amount, .. } = self.matter else {
            return if confirms { self.quarantine(city, stamp, true) } else { Ok(None) };
        };
        let mut changes = Changes::new(stamp);
        if confirms {
            self.book(city, &mut changes, Money(-amount.0))?;
        } else {
            self.unmark(city, &mut changes)?;
        }
        if let Some(order_id) = self.order_id {
            changes.balance_mut(city, payee.holder())?.take_uncollected(order_id, amount.0);
        }
        Ok(Some(changes.yes()))
    }

    pub(super) fn reverse(
        &self,
        city: &impl View,
        stamp: &Stamp,
        actor: &Actor,
    ) -> Result<Option<Outcome>, Stop> {
        let (applies, reason) = (self.applies(city)?, self.id.to_string());
        let command = match (self.matter, self.subject.and_then(DecisionSubject::scored)) {
            (Matter::Pay { amount, .. }, _) => {
                return Ok(Some(self.restore(
                    city,
                    stamp,
                    if applies { amount } else { Money::ZERO },
                )?));
            }
            _ if !applies => return Ok(None),
            (Matter::Quarantine { .. }, _) => return self.quarantine(city, stamp, false),
            (Matter::Hidden(content), _) => {
                return content::set_hidden(city, stamp, actor, content, false);
            }
            (Matter::Ban { of, .. }, _) => {
                Command::Moderation(Box::new(ModerationCommand::Lift(LiftBan {
                    subject: of,
                    reason,
                })))
            }
            (Matter::Measure { .. }, Some(of)) => {
                let wish = TakeMeasure { of, step: None, until: None, reason };
                Command::Moderation(Box::new(ModerationCommand::Measure(wish)))
            }
            (Matter::Application, Some(QualitySubject::Courier(courier_id))) => {
                Command::ApproveCourier(ApproveCourier { courier_id })
            }
            (Matter::Application, Some(QualitySubject::Restaurant(restaurant_id))) => {
                Command::ApproveRestaurant(ApproveRestaurant { restaurant_id })
            }
            (Matter::Fraud(case_id), _) => {
                let wish = DecideCase { case_id, decision: fraud::Decision::Allow, reason };
                Command::Fraud(Box::new(FraudCommand::Decide(wish)))
            }
            (Matter::Measure { .. } | Matter::Application, None)
            | (Matter::Commission { .. } | Matter::Report { .. }, _) => return Ok(None),
        };
        command.decide(city, stamp, actor).map(Some)
    }

    /// Takes the marks out of the score, and pays an amount back at the platform's cost.
    pub(super) fn restore(
        &self,
        city: &impl View,
        stamp: &Stamp,
        amount: Money,
    ) -> Result<Outcome, Unreadable> {
        let pay_back = |changes: &mut Changes| {
            self.book(city, changes, amount)?;
            self.unmark(city, changes)
        };
        if let Matter::Pay { payee: Payee::Courier(id), cause: PayCause::Replaced, .. } =
            self.matter
            && let Some(order_id) = self.order_id.filter(|_| !amount.is_zero())
            && let Some(mut case) = OrderCase::load(city, stamp, order_id)?
        {
            // The trip now counts as paid, also if the courier takes the order again.
            case.change_delivery(|delivery| delivery.called_out.extend([(id, amount)]));
            pay_back(case.changes_and_order().0)?;
            return Ok(case.yes());
        }
        let mut changes = Changes::new(stamp);
        pay_back(&mut changes)?;
        Ok(changes.yes())
    }

    fn unmark(&self, city: &impl View, changes: &mut Changes) -> Result<(), Unreadable> {
        if let Some(of) = self.subject.and_then(DecisionSubject::scored) {
            Qualities::without(city, of, &self.marks, self.at)?.save(changes);
        }
        Ok(())
    }

    /// Books an adjustment, which the statement lists by the order's number.
    fn book(
        &self,
        city: &impl View,
        changes: &mut Changes,
        amount: Money,
    ) -> Result<(), Unreadable> {
        let (Matter::Pay { payee, cause, .. }, false) = (self.matter, amount.is_zero()) else {
            return Ok(());
        };
        let mut draft = LedgerDraft::new(LedgerKind::Adjusted);
        if cause == PayCause::Refund && changes.stamp().level.has(Rule::MoneyGate) {
            // This lowers the payee's refunds, and is no bonus.
            draft.owe(Holder::Platform, payee.holder(), PostingKind::Refund, amount);
            return changes.book(city, draft);
        }
        draft.owe(Holder::Platform, payee.holder(), PostingKind::Adjustment, amount);
        changes.book(city, draft)?;
        let reason =
            self.order_id.map_or_else(|| self.id.to_string(), |id| format!("#{}", id.number()));
        let index = changes.stamp().index;
        let open = &mut changes.balance_mut(city, payee.holder())?.adjustments;
        if open.len() < OPEN_ADJUSTMENTS {
            open.push(Adjustment { index, amount, reason });
        }
        Ok(())
    }

    fn quarantine(
        &self,
        city: &impl View,
        stamp: &Stamp,
        is_on: bool,
    ) -> Result<Option<Outcome>, Stop> {
        let (Some(DecisionSubject::Courier(id)), Matter::Quarantine { score }) =
            (self.subject, self.matter)
        else {
            return Ok(None);
        };
        Ok(city.courier(id)?.map(|courier| put_quarantine(stamp, courier, is_on, score)))
    }
}

/// Reads the ban that this city's own operators have imposed.
fn local_ban(city: &impl View, of: BanSubject) -> Result<Option<Ban>, Unreadable> {
    Ok(match of {
        BanSubject::Account(id) => city
            .account(id)?
            .and_then(|it| it.home_ban().map_or(&it.ban, |both| &both.local).clone()),
        BanSubject::Restaurant(id) => city.restaurant(id)?.and_then(|it| it.ban.clone()),
        BanSubject::Courier(id) => city.courier(id)?.and_then(|it| it.ban.clone()),
        BanSubject::Device(mark) => {
            city.trace(TraceKey::Device(mark))?.and_then(|it| it.ban.clone())
        }
        BanSubject::Card(mark) => city.trace(TraceKey::Card(mark))?.and_then(|it| it.ban.clone()),
    })
}

impl OrderCase {
    /// Takes back what reversals have paid for a refund that has now failed, and so costs nothing.
    pub(crate) fn undo_reversals(
        &mut self,
        city: &impl View,
        refund: &Refund,
    ) -> Result<(), Unreadable> {
        let kitchen = DecisionSubject::Restaurant(self.order().restaurant_id);
        for subject in self.carrier().map(DecisionSubject::Courier).into_iter().chain([kitchen]) {
            if let Some(it) = city.decision(DecisionId::of_entry(refund.made_index, subject))?
                && let (DecisionState::Reversed, Matter::Pay { amount, refund_id, .. }) =
                    (it.state, it.matter)
                && refund_id == Some(refund.id)
            {
                it.book(city, self.changes_and_order().0, Money(-amount.0))?;
            }
        }
        Ok(())
    }
}
