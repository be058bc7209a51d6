//! Makes a payout run, which moves balances to the holder `in_transit`.
//!
//! A node computes the amounts, since that needs the ledger. Two checks make sure that nobody is
//! paid twice: no balance was paid since the node has read them, and each covers its payout.

use super::{FileDownload, PayoutDetails, PayoutRoute, PayoutState};
use crate::account::OperatorRole;
use crate::authority::{is_own_matter, person, require_operator};
use crate::books::{Books, founded};
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, PayoutId, RunId};
use crate::ledger::payout::standing;
use crate::ledger::{
    Earnings, Holder, LedgerDraft, LedgerKind, Payee, Payout, PostingKind, add_earning, balance_of,
};
use crate::limits::{REFERENCE_LETTERS, RUN_PAYOUTS};
use crate::money::Money;
use crate::mutant::{Mutant, is_planted};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Pays several restaurants and couriers at once. Allowed for operators only.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MakeRun {
    /// Derived from the operator and the request's idempotency key.
    pub run_id: RunId,
    /// Log index of the state from which the lines were computed.
    pub seen: u64,
    /// Last day whose earnings are included.
    pub through: LocalDate,
    /// True to include payees whom neither the gateway nor a SEPA file can reach.
    pub by_hand: bool,
    /// Reference on the bank statements.
    pub reason: String,
    /// Payouts, sorted by payee.
    pub lines: Vec<RunLine>,
    pub request: Digest,
}

/// A payout that a run is to make. [`PayoutDetails`] explains the fields of the same name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunLine {
    pub payee: Payee,
    pub upto: u64,
    pub since: Option<LocalDate>,
    pub earned: Money,
    pub earnings: Earnings,
    /// Collected cash that the courier keeps in place of pay.
    pub cash: Money,
    pub amount: Money,
    pub name: Option<Sealed>,
}

/// A payout run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayoutRun {
    pub id: RunId,
    pub through: LocalDate,
    pub reason: String,
    pub payouts: Vec<PayoutId>,
    /// The company's encrypted bank account. `None` if the run has no SEPA file.
    pub debtor: Option<Sealed>,
    /// True once the backup has the run, so that money may leave.
    pub is_released: bool,
    /// Last download of the SEPA file.
    pub download: Option<FileDownload>,
    pub made_by: AccountId,
    pub made_at: Timestamp,
    pub made_index: u64,
    pub request: Digest,
    /// Log index of the last change.
    pub revision: u64,
    /// `None` until a download has named a day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<super::FileTerms>,
}

/// Reason why a run leaves somebody out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Obstacle {
    /// The payee has neither a bank account nor a connected account.
    NoAccount,
    /// The destination changed less than two days ago.
    OnHold,
    /// The company has no bank account for a SEPA file.
    NoCompanyAccount,
    /// SEPA files are in euros, and the city has another currency.
    NotEuro,
    /// The operator works there, or is that courier.
    OwnMatter,
    /// The payee owes the city money.
    Negative,
    /// The run has as many payouts as it can take.
    RunFull,
    /// No money came in for the whole balance, so it waits for an operator's decision.
    Uncollected,
    /// The gateway restricts the connected account.
    Restricted,
}

/// Finds the way of a payout, or the reason why it has none.
///
/// # Errors
/// If the state cannot be read.
pub fn route_of(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    line: &RunLine,
    by_hand: bool,
) -> Result<Result<PayoutRoute, Obstacle>, Unreadable> {
    if is_own_matter(city, stamp, actor, &[line.payee.concerned(city)?])? {
        return Ok(Err(Obstacle::OwnMatter));
    }
    if line.amount.is_zero() {
        return Ok(Ok(PayoutRoute::SetOff));
    }
    let terms = city.payee(line.payee.holder())?;
    let terms = terms.as_deref();
    if terms.and_then(|it| it.held_until).is_some_and(|until| stamp.at < until) {
        return Ok(Err(Obstacle::OnHold));
    }
    if terms.is_some_and(|it| it.is_restricted()) {
        return Ok(Err(Obstacle::Restricted));
    }
    if let Some(id) = terms.and_then(|it| it.connected()) {
        return Ok(Ok(PayoutRoute::Connect(id.to_owned())));
    }
    let bank = terms.and_then(|it| it.bank.as_ref()).map(|bank| bank.sealed.clone());
    let obstacle = match &bank {
        None => Obstacle::NoAccount,
        Some(_) if founded(city)?.currency.as_str() != "EUR" => Obstacle::NotEuro,
        Some(_) if debtor(city)?.is_none() => Obstacle::NoCompanyAccount,
        Some(bank) => return Ok(Ok(PayoutRoute::Sepa(bank.clone()))),
    };
    Ok(if by_hand { Ok(PayoutRoute::ByHand(bank)) } else { Err(obstacle) })
}

fn debtor(city: &impl View) -> Result<Option<Sealed>, Unreadable> {
    Ok(city.payee(Holder::Bank)?.and_then(|it| it.bank.as_ref().map(|bank| bank.sealed.clone())))
}

pub(crate) fn make_run(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: MakeRun,
) -> Result<Outcome, Stop> {
    let MakeRun { run_id, seen, through, by_hand, reason, lines, request } = command;
    let made_by = person(actor).ok_or(Rejection::Forbidden)?;
    require_operator(city, actor, OperatorRole::Operator)?;
    if let Some(run) = city.payout_run(run_id)? {
        return repeated(run.request == request, run.made_index);
    }
    field::letters("/reason", &reason, 0..=REFERENCE_LETTERS)?;
    field::length("/payouts", lines.len(), 1..=RUN_PAYOUTS)?;
    if !lines.is_sorted_by(|one, next| one.payee.holder() < next.payee.holder()) {
        return Err(field::invalid("/payouts", "each payee once").into());
    }
    let books = Books::of(city)?;
    let outdated = || Rejection::VersionChanged { version: books.payout_index };
    let is_checked = !is_planted(Mutant::RunUnchecked);
    if is_checked && books.payout_index > seen {
        return Err(outdated().into());
    }
    let mut run = PayoutRun {
        id: run_id,
        through,
        reason,
        payouts: Vec::new(),
        debtor: None,
        is_released: false,
        download: None,
        file: None,
        made_by,
        made_at: stamp.at,
        made_index: stamp.index,
        request,
        revision: stamp.index,
    };
    let mut changes = Changes::new(stamp);
    let mut total = Money::ZERO;
    for line in lines {
        let route = route_of(city, stamp, actor, &line, by_hand)?.map_err(|_| outdated())?;
        if is_checked && !is_covered(city, stamp.at, &line)? {
            return Err(outdated().into());
        }
        if matches!(route, PayoutRoute::Sepa(_)) && run.debtor.is_none() {
            run.debtor = debtor(city)?;
        }
        total.0 += line.amount.0;
        run.payouts.push(begin_payout(city, &mut changes, &run, line, route)?);
    }
    changes.write(Write::PayoutRun(Arc::new(run)));
    let books = Books { payout_index: stamp.index, run_index: stamp.index, ..books };
    changes.write(Write::Books(Arc::new(books)));
    changes.event(Event::RunMade { run_id, amount: total });
    Ok(changes.yes())
}

/// Returns whether the payee's balances hold what a line takes from them.
fn is_covered(city: &impl View, now: Timestamp, line: &RunLine) -> Result<bool, Unreadable> {
    let (_, cash, _) = standing(city, line.payee)?;
    let payable = balance_of(city, line.payee.holder())?.payable(
        city,
        now,
        (line.earned, line.upto),
        line.cash,
    )?;
    let taken = line.amount.checked_add(line.cash).unwrap_or_default();
    Ok(line.amount >= Money::ZERO
        && (Money::ZERO..=cash).contains(&line.cash)
        && (Money(1)..=payable).contains(&taken))
}

fn begin_payout(
    city: &impl View,
    changes: &mut Changes,
    run: &PayoutRun,
    line: RunLine,
    route: PayoutRoute,
) -> Result<PayoutId, Unreadable> {
    let RunLine { payee, upto, since, earned, earnings, cash, amount, name } = line;
    let mut draft = LedgerDraft::new(LedgerKind::PaidOut);
    if let Some(holder) = payee.cash() {
        draft.owe(payee.holder(), holder, PostingKind::Cash, cash);
    }
    draft.owe(payee.holder(), Holder::InTransit, PostingKind::Payout, amount);
    changes.book(city, draft)?;
    let keeps_rows = changes.stamp().level.keeps_rows();
    let balance = changes.balance_mut(city, payee.holder())?;
    if keeps_rows {
        balance.use_allowance(city, run.made_at, upto)?;
    }
    earnings.iter().for_each(|(kind, amount)| add_earning(&mut balance.unpaid, *kind, -amount.0));
    let is_done = route == PayoutRoute::SetOff;
    let details = PayoutDetails {
        run_id: Some(run.id),
        upto,
        since,
        through: run.through,
        earned,
        earnings,
        name,
        route,
        state: if is_done { PayoutState::Paid } else { PayoutState::InTransit },
        attempt: 1,
        changed_at: run.made_at,
        revision: run.made_index,
    };
    let id = PayoutId::derive(run.id.city(), &[&run.id.0, &payee.id_bytes()]);
    let payout = Payout {
        id,
        payee,
        amount,
        cash,
        reason: run.reason.clone(),
        made_by: run.made_by,
        made_at: run.made_at,
        made_index: run.made_index,
        request: run.request,
        details: Some(Box::new(details)),
    };
    if is_done {
        changes.issue_statement(city, &payout)?;
        payout.announce(city, changes)?;
    }
    changes.write(Write::Payout(Arc::new(payout)));
    Ok(id)
}
