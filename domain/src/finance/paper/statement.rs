//! Issues the statement of a payout, once it is paid or in a SEPA file, and its reversal.

use super::issue::Business;
use super::{
    LineItem, Paper, PaperKind, PaperLine, PaperParty, PaperReference, PaperSubject, Recipient,
};
use crate::Rule;
use crate::ids::{PaperId, PayoutId};
use crate::ledger::{Payee, Payout, PostingKind};
use crate::money::Money;
use crate::outcome::Changes;
use crate::view::{Unreadable, View};

impl Payout {
    /// Lists the steps from the payee's earnings to the amount of the payout, which is their sum.
    pub fn lines(&self) -> Vec<PaperLine> {
        let paid = self.amount.0 + self.cash.0;
        let earned = self.details.as_ref().map_or(paid, |it| it.earned.0);
        let earnings = self.details.iter().flat_map(|it| &it.earnings);
        let known: i64 = earnings.clone().map(|(_, amount)| amount.0).sum();
        let steps = [(LineItem::BroughtForward, earned - known)]
            .into_iter()
            .chain(earnings.map(|(kind, amount)| (LineItem::Earned(*kind), amount.0)))
            .chain([(LineItem::CarriedForward, paid - earned), (LineItem::CashKept, -self.cash.0)]);
        let steps = steps.filter(|(_, amount)| *amount != 0);
        steps.map(|(item, amount)| PaperLine::untaxed(item, Money(amount))).collect()
    }
}

impl Changes {
    /// Returns the lines of a statement, with one for each adjustment up to a log index. Those of a
    /// payout that the bank has returned stay one sum.
    fn with_reasons(
        &mut self,
        city: &impl View,
        payout: &Payout,
        upto: u64,
    ) -> Result<Vec<PaperLine>, Unreadable> {
        let (mut lines, holder) = (payout.lines(), payout.payee.holder());
        if city.balance(holder)?.is_none_or(|it| it.adjustments.is_empty()) {
            return Ok(lines);
        }
        let sum = LineItem::Earned(PostingKind::Adjustment);
        let place = lines.iter().position(|it| it.item == sum);
        let mut rest = place.map_or(0, |place| lines.remove(place).net.0);
        let mut own = Vec::new();
        for it in self.balance_mut(city, holder)?.adjustments.extract_if(.., |it| it.index <= upto)
        {
            rest -= it.amount.0;
            own.push(PaperLine::untaxed(LineItem::Adjustment(it.reason), it.amount));
        }
        own.extend((rest != 0).then(|| PaperLine::untaxed(sum, Money(rest))));
        let place = place.unwrap_or(lines.len());
        lines.splice(place..place, own);
        Ok(lines)
    }

    /// Issues a statement that cancels the one of a payout.
    pub(crate) fn reverse_statement(
        &mut self,
        city: &impl View,
        payout_id: PayoutId,
        why: &str,
    ) -> Result<(), Unreadable> {
        let Some(original) = city.paper(PaperId::of_statement(payout_id))? else { return Ok(()) };
        let mut subject = original.subject.clone();
        if let PaperSubject::Payout { reason, .. } = &mut subject {
            why.clone_into(reason);
        }
        let id = PaperId::derive(payout_id.city(), &[b"returned", &payout_id.0]);
        let reversed = |line: &PaperLine| PaperLine::untaxed(line.item.clone(), Money(-line.net.0));
        let paper = Paper {
            recipient: original.recipient.clone(),
            payee: original.payee,
            corrects: original
                .number()
                .map(|number| PaperReference { number, date: original.date }),
            lines: original.lines.iter().map(reversed).collect(),
            no_invoice: None,
            ..Paper::begin(city, (id, PaperKind::Statement), self.stamp().at, subject)?
        };
        self.issue(city, paper)
    }

    pub(crate) fn issue_statement(
        &mut self,
        city: &impl View,
        payout: &Payout,
    ) -> Result<(), Unreadable> {
        let Some(details) = &payout.details else { return Ok(()) };
        if city.paper(PaperId::of_statement(payout.id))?.is_some() {
            return Ok(());
        }
        let subject = PaperSubject::Payout {
            payout_id: payout.id,
            since: details.since,
            through: details.through,
            reason: payout.reason.clone(),
        };
        let recipient = match (payout.payee, &details.name) {
            (Payee::Restaurant(id), _) => {
                Recipient::Business(Business::of_restaurant(city, id)?.party)
            }
            (Payee::Courier(_), Some(name)) => Recipient::Person(name.clone()),
            (Payee::Courier(id), None) => {
                Recipient::Business(PaperParty { name: id.to_string(), ..PaperParty::default() })
            }
        };
        let name = (PaperId::of_statement(payout.id), PaperKind::Statement);
        let paper = Paper {
            recipient: Some(recipient),
            payee: Some(payout.payee),
            lists_orders: self.stamp().level.has(Rule::LocalPayments),
            lines: self.with_reasons(city, payout, details.upto)?,
            no_invoice: None,
            ..Paper::begin(city, name, self.stamp().at, subject)?
        };
        self.issue(city, paper)
    }
}
