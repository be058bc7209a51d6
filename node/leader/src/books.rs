//! Adds the past of an upgraded city to the daily sums, and issues the commission invoices of each
//! month that has ended.

use super::LeaderContext;
use domain::books::{Books, BooksCommand};
use domain::calendar::LocalDate;
use domain::ids::{OrderId, PaperId, RestaurantId};
use domain::ledger::PostingKind;
use domain::limits::INVOICES_AT_ONCE;
use domain::paper::IssueInvoices;
use domain::payment::Method;
use domain::sales::{CountPast, DayTally, PastCursor, Period, SoldItem, add_dishes};
use domain::time::Timestamp;
use domain::{Command, Rule, Verdict};
use node_process::time_check::TimeCheck;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use storage::{CityView, LedgerPlace, PAGE};
use tokio_util::sync::CancellationToken;

/// Interval for looking for work.
const LOOK_EVERY: Duration = Duration::from_secs(1);
/// Pause after each page of the past, so that orders keep their share of the log.
const BETWEEN_PAGES: Duration = Duration::from_millis(20);

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let (mut pacer, mut ticks) = (desk.clock.pacer(), desk.clock.ticks(LOOK_EVERY));
    let work = async {
        loop {
            pacer.wait(ticks.changed()).await;
            while step(&desk).await {
                tokio::time::sleep(BETWEEN_PAGES).await;
            }
        }
    };
    stop.run_until_cancelled(work).await;
}

/// Proposes the next command. Returns whether it changed something.
async fn step(desk: &LeaderContext) -> bool {
    let found = next_command(&desk.reader.view(), TimeCheck::of(&desk.city).certain());
    let command = match found {
        Ok(Some(command)) => Command::Books(Box::new(command)),
        Ok(None) => return false,
        Err(error) => {
            tracing::error!(%error, "the books cannot be read");
            return false;
        }
    };
    matches!(desk.propose("books", command).await, Some(Verdict::Yes { changed: true, .. }))
}

/// Finds the next work. `now` is `None` while invoices must wait.
fn next_command(
    view: &CityView,
    now: Option<Timestamp>,
) -> Result<Option<BooksCommand>, storage::Error> {
    let is_raised = view.has_rule(Rule::Books)?;
    let Some(city) = view.city()?.filter(|_| is_raised) else { return Ok(None) };
    let Books { past, next_invoices, .. } = *view.books()?.unwrap_or_default();
    let mut page = PastPage { view, time_zone: &city.time_zone, tallies: BTreeMap::new() };
    let mut payouts = Vec::new();
    let to = match past {
        PastCursor::Orders(after) => page.count_orders(after)?,
        PastCursor::Ledger(after) => page.count_ledger(after)?,
        PastCursor::Payouts(after) => {
            payouts.extend(view.payouts(after, PAGE)?.iter().map(|payout| payout.id));
            payouts.last().map_or(PastCursor::Done, |id| PastCursor::Payouts(Some(*id)))
        }
        PastCursor::Done => {
            let Some(now) = now else { return Ok(None) };
            let day = view.terms()?.map(|terms| *terms.day.at(now)).unwrap_or_default();
            let today = day.date_of(now, &city.time_zone);
            let month = next_invoices.filter(|month| month.month_end() < today);
            return month.map(|month| invoices(view, month)).transpose();
        }
    };
    let tallies = page.tallies.into_values().collect();
    Ok(Some(BooksCommand::CountPast(CountPast { from: past, to, tallies, payouts })))
}

/// Finds the next restaurants that lack their invoice for a month.
fn invoices(view: &CityView, month: LocalDate) -> Result<BooksCommand, storage::Error> {
    let mut restaurants = BTreeSet::new();
    for stored in view.restaurant_sums(Period::Month(month)) {
        let stored = stored?;
        let Some(id) = stored.restaurant_id else { continue };
        let has_commission = stored.sums.earnings.contains_key(&PostingKind::Commission)
            || stored
                .sums
                .taxes
                .iter()
                .any(|row| matches!(row.item, SoldItem::Commission | SoldItem::CourierFees));
        if has_commission && !view.has_paper(PaperId::of_invoice(id, month))? {
            restaurants.insert(id);
        }
        if restaurants.len() == INVOICES_AT_ONCE {
            break;
        }
    }
    let is_last = restaurants.len() < INVOICES_AT_ONCE;
    Ok(BooksCommand::IssueInvoices(IssueInvoices { month, restaurants, is_last }))
}

/// Tallies of one page of old records. Each function returns the cursor after its page.
struct PastPage<'a> {
    view: &'a CityView,
    time_zone: &'a str,
    tallies: BTreeMap<(LocalDate, Option<RestaurantId>), DayTally>,
}

impl PastPage<'_> {
    fn count_orders(&mut self, after: Option<OrderId>) -> Result<PastCursor, storage::Error> {
        let orders = self.view.orders_by_id(after, PAGE)?;
        // An open order is counted at its end.
        for order in orders.iter().filter(|it| it.status.state().is_terminal() && !it.counted) {
            let payment = self.view.payment(order.payment_id)?;
            let is_cash = payment.is_some_and(|payment| payment.method == Method::Cash);
            self.add(DayTally::of_order(order, is_cash, self.time_zone));
        }
        Ok(orders.last().map_or(PastCursor::Ledger(None), |it| PastCursor::Orders(Some(it.id))))
    }

    fn count_ledger(&mut self, after: Option<LedgerPlace>) -> Result<PastCursor, storage::Error> {
        let mut next = PastCursor::Payouts(None);
        // All entries after the first counted one are counted, too.
        for entry in self.view.ledger(after, PAGE)?.iter().take_while(|entry| !entry.counted) {
            let order = entry.order_id.map(|id| self.view.order(id)).transpose()?.flatten();
            self.add(DayTally::of_past_entry(entry, order.as_deref(), self.time_zone));
            next = PastCursor::Ledger(Some((entry.index, entry.number)));
        }
        Ok(next)
    }

    fn add(&mut self, tally: DayTally) {
        let key = (tally.date, tally.restaurant_id);
        if let Some(known) = self.tallies.get_mut(&key) {
            known.sums.add(&tally.sums);
            add_dishes(&mut known.dishes, &tally.dishes);
        } else if !tally.is_empty() {
            self.tallies.insert(key, tally);
        }
    }
}
