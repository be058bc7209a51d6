//! Issues the commission invoices of a month from its sums, and reminds of those that are unpaid.

use super::issue::Business;
use super::{
    LineItem, NoInvoice, Paper, PaperKind, PaperLine, PaperSubject, PaymentDue, Recipient,
};
use crate::authority::require_system;
use crate::books::{Books, founded};
use crate::calendar::LocalDate;
use crate::city::DayStart;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::ids::{PaperId, RestaurantId};
use crate::ledger::{Holder, Payee, PostingKind, balance_of};
use crate::limits::INVOICES_AT_ONCE;
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::company::run_by;
use crate::rejection::Rejection;
use crate::sales::{Period, SoldItem, Sums};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::{Event, Rule, field};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Days from an invoice to the last day for its payment.
const PAYMENT_DAYS: i64 = 14;
/// Local minute of the following day at which a shop is reminded.
const REMINDER_MINUTE: u16 = 10 * 60;

/// Issues commission invoices for a month that has ended. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssueInvoices {
    /// First day of the month.
    pub month: LocalDate,
    /// Restaurants to invoice. Those without commission, or with an invoice, are passed over.
    pub restaurants: BTreeSet<RestaurantId>,
    /// True if no other restaurant is left, so that the next month follows.
    pub is_last: bool,
}

pub(crate) fn issue_invoices(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    IssueInvoices { month, restaurants, is_last }: IssueInvoices,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    field::length("/restaurants", restaurants.len(), 0..=INVOICES_AT_ONCE)?;
    let books = Books::of(city)?;
    let today = DayStart::at(city, stamp.at)?.date_of(stamp.at, &founded(city)?.time_zone);
    if books.next_invoices != Some(month) || today <= month.month_end() {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    let mut is_changed = is_last;
    for restaurant_id in restaurants {
        if let Some(paper) = invoice(city, stamp, restaurant_id, month)? {
            let zone = &founded(city)?.time_zone;
            let overdue = paper.payable.as_ref().and_then(|it| it.by.plus_days(1));
            if let Some(due_at) = overdue.and_then(|day| day.at_minute(REMINDER_MINUTE, zone)) {
                let due = Due::InvoiceDue(restaurant_id);
                changes.write(Write::Deadline(Deadline { due_at, due }));
            }
            changes.issue(city, paper)?;
            is_changed = true;
        }
    }
    if is_last {
        let next_invoices = month.month_end().plus_days(1);
        changes.write(Write::Books(Arc::new(Books { next_invoices, ..books })));
    }
    Ok(if is_changed { changes.yes() } else { Outcome::unchanged(stamp.index) })
}

/// Prepares an invoice. `None` if it exists, or if there is no commission.
fn invoice(
    city: &impl View,
    stamp: &Stamp,
    restaurant_id: RestaurantId,
    month: LocalDate,
) -> Result<Option<Paper>, Unreadable> {
    let id = PaperId::of_invoice(restaurant_id, month);
    let sums = city.period_sums(Period::Month(month), Some(restaurant_id))?;
    let lines = sums.map(|it| lines(&it.sums)).unwrap_or_default();
    if lines.is_empty() || city.paper(id)?.is_some() {
        return Ok(None);
    }
    let name = (id, PaperKind::CommissionInvoice);
    let mut paper = Paper::begin(city, name, stamp.at, PaperSubject::Month(month))?;
    let restaurant = Business::of_restaurant(city, restaurant_id)?;
    if lines.iter().all(|line| line.millionths.is_none()) {
        paper.no_invoice = Some(NoInvoice::PlatformSells);
    } else if !restaurant.is_complete {
        paper.no_invoice = Some(NoInvoice::DetailsMissing);
    }
    paper.may_be_owed = stamp.level.has(Rule::OrderKinds)
        && balance_of(city, Holder::Restaurant(restaurant_id))?.amount > Money::ZERO;
    paper.recipient = Some(Recipient::Business(restaurant.party));
    (paper.payee, paper.lines) = (Some(Payee::Restaurant(restaurant_id)), lines);
    if stamp.level.has(Rule::RegularClients) {
        let fees = LineItem::Earned(PostingKind::CourierFee);
        paper.lists_orders = paper.lines.iter().any(|line| line.item == fees);
        let debt = debt_before(city, restaurant_id, paper.date, stamp.at)?;
        let (amount, by) = (debt.min(paper.total()), paper.date.plus_days(PAYMENT_DAYS));
        let bank = city.payee(Holder::Bank)?.and_then(|it| Some(it.bank.as_ref()?.sealed.clone()));
        let by = by.filter(|_| amount > Money::ZERO);
        paper.payable = by.map(|by| PaymentDue { amount, debt, by, bank });
        paper.may_be_owed &= paper.payable.is_some();
    }
    Ok(Some(paper))
}

/// Computes what a company still owes from before the month of a day. Payments and earnings count
/// against the oldest debt.
fn debt_before(
    city: &impl View,
    payee_id: RestaurantId,
    day: LocalDate,
    now: Timestamp,
) -> Result<Money, Unreadable> {
    let mut debt = balance_of(city, Holder::Restaurant(payee_id))?.amount.0;
    let today = LocalDate::of_entry(now, &founded(city)?.time_zone);
    let months = std::iter::successors(Some(day.month_start()), |it| it.month_end().plus_days(1));
    for month in months.take_while(|month| *month <= today).take(12) {
        let Some(stored) = city.period_sums(Period::Month(month), Some(payee_id))? else {
            continue;
        };
        let costs = stored.sums.earnings.iter().filter(|it| *it.0 != PostingKind::ShopPayment);
        debt += costs.map(|(_, amount)| amount.0.min(0)).sum::<i64>();
    }
    Ok(Money(debt))
}

/// Reports an invoice that is overdue.
pub(crate) fn remind(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    payee_id: RestaurantId,
) -> Result<Outcome, Stop> {
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    let day = LocalDate::of_entry(deadline.due_at, &founded(city)?.time_zone);
    let issued = day.plus_days(-PAYMENT_DAYS - 1).unwrap_or(day);
    let amount = debt_before(city, payee_id, issued, stamp.at)?;
    // The buyer of a shop does not owe its seller's invoices.
    if let Some(restaurant_id) = run_by(city, payee_id)?.filter(|_| amount > Money::ZERO) {
        changes.event(Event::InvoiceOverdue { restaurant_id, amount });
    }
    Ok(changes.yes())
}

fn lines(sums: &Sums) -> Vec<PaperLine> {
    let mut lines = Vec::new();
    for row in sums.taxes.iter().filter(|row| row.item == SoldItem::Commission) {
        let line = |item, net, tax| PaperLine {
            millionths: Some(row.millionths),
            tax,
            ..PaperLine::untaxed(item, net)
        };
        lines.push(line(LineItem::Commission, row.net, row.tax));
        let (net, tax) = (Money(-row.refunded_net.0), Money(-row.refunded_tax.0));
        lines.push(line(LineItem::CommissionBack, net, tax));
    }
    // The rest belongs to orders that the platform has sold.
    let all = sums.earnings.get(&PostingKind::Commission).map_or(0, |it| -it.0);
    let taxed: Money = lines.iter().map(|line| line.net).sum();
    lines.push(PaperLine::untaxed(LineItem::Commission, Money(all - taxed.0)));
    // A margin on the platform's own sales is no service, and must not stand in a tax invoice.
    if sums.earnings.contains_key(&PostingKind::CourierFee) {
        lines.pop();
    }
    let item = LineItem::Earned(PostingKind::CourierFee);
    for row in sums.taxes.iter().filter(|row| row.item == SoldItem::CourierFees) {
        lines.push(PaperLine {
            millionths: Some(row.millionths),
            tax: row.tax,
            ..PaperLine::untaxed(item.clone(), row.net)
        });
    }
    lines.retain(|line| !line.gross().is_zero());
    lines
}
