//! Computes the payouts of a run: for its preview, and again for its confirmation.
//!
//! The balance at a log index is today's balance less the entries since. So the work depends on the
//! number of payees and on the time since that index, and not on the length of the ledger.

use super::payouts::way_of;
use super::{BooksContext, day, name_of, uncollected};
use crate::http::request::auth::Operator;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::payouts::{GatewayFunds, PayeeFlag, PreviewLine, RunPreview};
use api::wire::Time;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::account::StaffRole;
use domain::calendar::LocalDate;
use domain::ledger::{Balance, Earnings, Holder, Payee, Payout, add_earning};
use domain::limits::RUN_PAYOUTS;
use domain::money::Money;
use domain::payout::{Obstacle, PayoutRoute, PayoutState, RunLine, route_of};
use domain::time::Timestamp;
use domain::{Actor, Stamp};
use node_payments::gateways::{Gateway, NoAnswer};
use serde::Deserialize;
use std::sync::Arc;
use std::time::Duration;
use storage::{CityView, HolderGroup, PAGE};

/// Largest age in days of a run's last day. It limits the ledger entries that are read.
const OLDEST_DAYS: i64 = 92;
/// Longest wait for the gateway. Each transfer checks its account again.
const GATEWAY_WITHIN: Duration = Duration::from_secs(3);
/// Number of earlier days that are tried if the gateway's balance is too low, and the time for
/// that.
const EARLIER: (i64, Duration) = (10, Duration::from_secs(2));

#[derive(Debug, Default, Deserialize)]
pub(super) struct PreviewQuery {
    through: Option<String>,
    #[serde(default)]
    keep_cash: bool,
    #[serde(default)]
    by_hand: bool,
    limit: Option<usize>,
    cursor: Option<String>,
}

/// Choices of the operator who makes a run.
#[derive(Clone, Debug)]
pub(super) struct RunChoices {
    pub(super) actor: Actor,
    pub(super) upto: u64,
    pub(super) keep_cash: bool,
    pub(super) by_hand: bool,
}

/// A possible payout, with its way or the reason why it has none.
pub(super) type PlannedLine = (RunLine, Result<PayoutRoute, Obstacle>);

/// Show what a payout run would pay, and whom it would leave out
#[utoipa::path(get, path = "/payout-preview", tag = "admin",
    params(
        ("through" = Option<String>, Query,
            description = "Last day whose earnings are paid, as 2026-03-29; today if absent"),
        ("keep_cash" = Option<bool>, Query,
            description = "Do not set the cash that couriers hold off against their pay"),
        ("by_hand" = Option<bool>, Query,
            description = "Include those whom neither the gateway nor a SEPA file can reach"),
        ("limit" = Option<u32>, Query,
            description = "Lines per page, 1 to 100; all lines if absent. Sums cover all pages",
            minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = RunPreview,
            description = "The preview")))]
pub(super) async fn preview_run(
    State(gateway): State<Gateway>,
    operator: Operator,
    context: BooksContext,
    Params(asked): Params<PreviewQuery>,
) -> ApiResult<impl IntoResponse> {
    let through = day("through", asked.through.as_deref())?.unwrap_or_else(|| context.today());
    let limit = asked.limit.map_or(Ok(usize::MAX), |limit| params::limit(Some(limit)))?;
    let cursor = asked.cursor.as_deref().filter(|cursor| !cursor.is_empty());
    let wrong = |_| ApiError::field(Code::ParamInvalid, "cursor", "must be a `next_cursor`");
    let after = cursor.map(str::parse::<Holder>).transpose().map_err(wrong)?;
    let asking = tokio::time::timeout(GATEWAY_WITHIN, Box::pin(ask_gateway(&context, &gateway)));
    let balance = asking.await.unwrap_or(Err(NoAnswer::TimedOut));
    let work = move |context: &BooksContext, read: ReadSnapshot| {
        let upto = last_index(context, &read, through, Code::ParamInvalid)?;
        let (keep_cash, by_hand) = (asked.keep_cash, asked.by_hand);
        let choices = RunChoices { actor: operator.caller.actor(), upto, keep_cash, by_hand };
        let planned = plan(context, &read, &choices)?;
        let last_run = read.view.books()?.map_or(0, |books| books.run_index);
        let restored = read.view.city()?.and_then(|city| city.restored);
        let rest = planned.partition_point(|(line, _)| Some(line.payee.holder()) <= after);
        let (page, later) = planned[rest..].split_at(limit.min(planned.len() - rest));
        let last = page.last().filter(|_| !later.is_empty());
        let lines = page.iter().map(|line| shown(context, &read.view, line));
        let (mut gateway, mut gateway_problem, needed) = (None, None, transfers(&planned));
        match balance {
            Ok(Some(balance)) if !needed.is_zero() => {
                gateway = Some(funds(context, &read, (through, choices), needed, balance)?)
            }
            Err(silence) if !needed.is_zero() => gateway_problem = Some(silence.explained()),
            Ok(_) | Err(_) => {}
        }
        let preview = RunPreview {
            gateway,
            gateway_problem,
            through,
            upto,
            total: context.facts.money(total(&planned)),
            lines: lines.collect::<ApiResult<_>>()?,
            next_cursor: last.map(|(line, _)| line.payee.holder().to_string()),
            follows_restore: restored.is_some_and(|it| it.from > last_run),
        };
        Ok((FdIndex(read.index), axum::Json(preview)))
    };
    context.long(context.reads.newest().await?, work).await
}

/// Records changes of the connected accounts, and reads the balance.
async fn ask_gateway(
    context: &BooksContext,
    gateway: &Gateway,
) -> Result<Option<[Money; 2]>, NoAnswer> {
    if !context.reads.here().city().is_ok_and(|city| city.is_some_and(|it| !it.is_closed())) {
        return Ok(None);
    }
    for news in gateway.account_news(&context.reader).await? {
        context.write(Actor::System, news).await.map_err(|_| NoAnswer::Undecided)?;
    }
    gateway.balance().await
}

fn transfers(planned: &[PlannedLine]) -> Money {
    planned
        .iter()
        .filter(|(_, route)| matches!(route, Ok(PayoutRoute::Connect(_))))
        .map(|(line, _)| line.amount)
        .sum()
}

/// Compares a run's transfers with the gateway's balance, and looks for a day that it covers.
fn funds(
    context: &BooksContext,
    read: &ReadSnapshot,
    (through, mut choices): (LocalDate, RunChoices),
    needed: Money,
    [available, pending]: [Money; 2],
) -> ApiResult<GatewayFunds> {
    let (mut covered_through, began) = (None, std::time::Instant::now());
    let days = (1..=EARLIER.0).filter_map(|back| through.plus_days(-back));
    for day in days.take_while(|day| {
        needed > available
            && began.elapsed() < EARLIER.1
            && context.today().days_since(*day) <= OLDEST_DAYS
    }) {
        choices.upto = last_index(context, read, day, Code::ParamInvalid)?;
        let then = transfers(&plan(context, read, &choices)?);
        if then <= available {
            covered_through = (!then.is_zero()).then_some(day);
            break;
        }
    }
    let [available, pending, needed] =
        [available, pending, needed].map(|it| context.facts.money(it));
    Ok(GatewayFunds { available, pending, needed, covered_through })
}

/// Returns the last log index whose ledger entries belong to a day or an earlier one.
pub(super) fn last_index(
    context: &BooksContext,
    read: &ReadSnapshot,
    through: LocalDate,
    code: Code,
) -> ApiResult<u64> {
    let day = context.day_start(&read.view)?;
    let end = through.plus_days(1).and_then(|next| day.start_of(next, &context.facts.time_zone));
    let is_recent = through.plus_days(OLDEST_DAYS) >= Some(context.today());
    let Some(end) = end.filter(|_| is_recent && through <= context.today()) else {
        let name = if code == Code::ParamInvalid { "through" } else { "/through" };
        let rule = format!("must be today or one of the {OLDEST_DAYS} days before");
        return Err(ApiError::field(code, name, rule));
    };
    Ok(read.view.ledger_from(end)?.map_or(read.index, |first| first.index - 1))
}

/// Sums the payouts that have no obstacle.
pub(super) fn total(planned: &[PlannedLine]) -> Money {
    planned.iter().filter(|(_, route)| route.is_ok()).map(|(line, _)| line.amount).sum()
}

/// Computes a line for everybody with a balance, sorted by payee.
pub(super) fn plan(
    context: &BooksContext,
    ReadSnapshot { view, index, .. }: &ReadSnapshot,
    choices: &RunChoices,
) -> ApiResult<Vec<PlannedLine>> {
    let stamp = Stamp::newest(*index, context.clock.now());
    let next = view.ledger(Some((choices.upto, u32::MAX)), 1)?.pop();
    let (time_zone, times) = (&*context.facts.time_zone, view.time_history()?);
    let next_at = next.map(|entry| times.in_order(entry.index, entry.at));
    let cut = LedgerCut { view, time_zone, upto: choices.upto, next_at, now: stamp.at };
    let groups = [HolderGroup::Restaurants, HolderGroup::Couriers].into_iter();
    let (mut planned, mut payouts) = (Vec::new(), 0);
    for balance in groups.flat_map(|group| view.balances_of(group, None)) {
        let balance = balance?;
        let Some(payee) = Payee::of(balance.holder).filter(|_| !balance.amount.is_zero()) else {
            continue;
        };
        let line = cut.line(payee, &balance, choices.keep_cash)?;
        let route = if line.amount < Money::ZERO {
            Err(Obstacle::Negative)
        } else if line.amount.is_zero() && line.cash.is_zero() {
            if withheld(&line, &balance).is_zero() {
                continue;
            }
            Err(Obstacle::Uncollected)
        } else {
            route_of(view, &stamp, &choices.actor, &line, choices.by_hand)
                .map_err(|error| ApiError::internal("planning a payout", &error))?
        };
        let lacks_gateway =
            matches!(route, Ok(PayoutRoute::Connect(_))) && !context.facts.takes_cards;
        let route = if lacks_gateway { Err(Obstacle::NoAccount) } else { route };
        payouts += usize::from(route.is_ok());
        let fits = |route| if payouts <= RUN_PAYOUTS { Ok(route) } else { Err(Obstacle::RunFull) };
        planned.push((line, route.and_then(fits)));
    }
    Ok(planned)
}

/// The ledger, divided at a log index.
struct LedgerCut<'a> {
    view: &'a CityView,
    time_zone: &'a str,
    upto: u64,
    /// Earliest time of the entries after `upto`. `None` if there is none.
    next_at: Option<Timestamp>,
    now: Timestamp,
}

impl LedgerCut<'_> {
    /// Computes a payout from the payee's present balance and unpaid earnings.
    fn line(&self, payee: Payee, balance: &Balance, keep_cash: bool) -> ApiResult<RunLine> {
        let previous = last_payout(self.view, payee)?;
        let made_on = previous.as_ref().map(|it| LocalDate::of_entry(it.made_at, self.time_zone));
        let previous = previous.as_ref().and_then(|payout| payout.details.as_deref());
        // Entries that an earlier payout has included must not be taken out of the balance.
        let upto = previous.map_or(0, |it| it.upto).max(self.upto);
        let owed = -balance.amount.0;
        let (mut earned, mut earnings) = (owed, balance.unpaid.clone());
        for (kind, amount) in self.later(payee.holder(), upto)? {
            earned -= amount.0;
            add_earning(&mut earnings, kind, -amount.0);
        }
        let due_with = |cash| {
            let payable = balance.payable(self.view, self.now, (Money(earned), upto), Money(cash));
            let payable = payable.map_err(|error| ApiError::internal("planning a payout", &error));
            payable.map(|it| earned.min(owed).min(it.0))
        };
        let mut cash = 0;
        if let Some(holder) = payee.cash().filter(|_| !keep_cash) {
            let held = self.view.balance(holder)?.map_or(0, |balance| balance.amount.0);
            let later: Money = self.later(holder, upto)?.into_values().sum();
            cash = (held + later.0).min(held).max(0);
        }
        // Cash that is set off covers the courier's own pay for its orders.
        let mut due = due_with(cash)?;
        if due < cash && due_with(due.max(0))? < due {
            due = due_with(0)?;
        }
        cash = cash.min(due).max(0);
        Ok(RunLine {
            payee,
            upto,
            // The rest of the day on which that payout was made belongs to this one.
            since: previous.map(|it| it.through).min(made_on.and_then(|day| day.plus_days(-1))),
            earned: Money(earned),
            earnings,
            cash: Money(cash),
            amount: Money(due - cash),
            name: None,
        })
    }

    /// Sums what a holder has earned after a log index. Collected cash is negative.
    fn later(&self, holder: Holder, upto: u64) -> ApiResult<Earnings> {
        let (mut sums, mut after) = (Earnings::new(), None);
        let Some(since) = self.next_at else { return Ok(sums) };
        loop {
            let page = self.view.ledger_of(holder, since, after.as_deref(), PAGE)?;
            let entries = page.iter().filter(|it| it.index > upto && !it.what.is_payout());
            for posting in entries.flat_map(|it| &it.postings).filter(|it| it.holder == holder) {
                add_earning(&mut sums, posting.kind, -posting.amount.0);
            }
            if page.len() < PAGE {
                return Ok(sums);
            }
            after = page.last().cloned();
        }
    }
}

/// Returns a payee's newest payout that has not failed.
fn last_payout(view: &CityView, payee: Payee) -> ApiResult<Option<Arc<Payout>>> {
    let mut before = None;
    loop {
        let page = view.newest_payouts(Some(payee), before, 4)?;
        let stands = |it: &Arc<Payout>| it.details.as_ref().is_some_and(|it| !it.has_failed());
        let found = page.records.into_iter().find(stands);
        before = page.next;
        if found.is_some() || before.is_none() {
            return Ok(found);
        }
    }
}

/// Part of a balance that a line leaves out, since no money came in for it.
fn withheld(line: &RunLine, balance: &Balance) -> Money {
    Money(line.earned.0.min(-balance.amount.0) - line.amount.0 - line.cash.0)
}

/// Finds what has changed since a payee's last payout, and whether anybody has proven who they are.
fn flags(view: &CityView, payee: Payee) -> ApiResult<Vec<PayeeFlag>> {
    let paid_at = last_payout(view, payee)?.map(|it| it.made_at);
    let (mut people, mut has_new_owner) = (Vec::new(), false);
    match payee {
        Payee::Courier(id) => people
            .extend(view.courier(id)?.map(|it| view.account(it.account_id)).transpose()?.flatten()),
        // The restaurant's people have no say in the account of a former company.
        Payee::Restaurant(id) if view.present_payee(view.restaurant_of_payee(id)?)? != id => {}
        Payee::Restaurant(id) => {
            let id = view.restaurant_of_payee(id)?;
            for person in view.staff_of(id, PAGE)? {
                people.extend(
                    view.account(person)?.filter(|it| it.staff.get(&id) == Some(&StaffRole::Owner)),
                );
            }
            let team = view.team(id)?;
            let mut appointed = people.iter().filter_map(|it| team.as_ref()?.members.get(&it.id));
            has_new_owner = appointed.any(|it| Some(it.at) > paid_at);
        }
    }
    let all = [
        (
            PayeeFlag::NewAccount,
            view.payee(payee.holder())?.is_some_and(|it| it.changed_at > paid_at),
        ),
        (PayeeFlag::NewOwner, has_new_owner),
        (PayeeFlag::UnconfirmedContact, people.iter().any(|it| it.verified_at.is_none())),
    ];
    Ok(all.into_iter().filter_map(|(flag, holds)| holds.then_some(flag)).collect())
}

fn shown(
    context: &BooksContext,
    view: &CityView,
    (line, route): &PlannedLine,
) -> ApiResult<PreviewLine> {
    let obstacle = route.as_ref().err().copied();
    let terms = view.payee(line.payee.holder())?;
    let (held_until, revision) = terms.map_or((None, 0), |it| (it.held_until, it.revision));
    let last = view.newest_payouts(Some(line.payee), None, 1)?.records.pop();
    let last = last.and_then(|payout| payout.details.clone()).filter(|it| it.revision > revision);
    let failed_before = match last.map(|details| details.state) {
        Some(PayoutState::Failed(reason)) => Some(reason),
        Some(PayoutState::InTransit | PayoutState::Refused(_) | PayoutState::Paid) | None => None,
    };
    let withheld = view.balance(line.payee.holder())?.map(|balance| withheld(line, &balance));
    Ok(PreviewLine {
        uncollected: uncollected::of(context, view, line.payee.holder())?,
        withheld: withheld.filter(|it| !it.is_zero()).map(|it| context.facts.money(it)),
        flags: flags(view, line.payee)?,
        payee: line.payee.holder().to_string(),
        name: name_of(view, &context.vault, line.payee)?,
        earned: context.facts.money(line.earned),
        cash: context.facts.money(line.cash),
        amount: context.facts.money(line.amount),
        way: route.as_ref().ok().map(way_of),
        obstacle,
        failed_before,
        held_until: held_until.filter(|_| obstacle == Some(Obstacle::OnHold)).map(Time),
    })
}
