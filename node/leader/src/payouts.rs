//! Lets the money of payout runs leave once the backup has them: releases runs, makes their
//! transfers at the gateway, and notices connected accounts that have changed.

use super::LeaderContext;
use domain::books::BooksCommand;
use domain::ids::PayoutId;
use domain::ledger::Payout;
use domain::payout::{
    PayeeTerms, PayoutState, RESTORED, RecordTransfer, ReleaseRun, RetryTransfer, TransferAnswer,
};
use domain::time::{MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Command, Level};
use futures_util::{StreamExt, stream};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Interval for looking for runs and transfers.
const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Interval for asking the gateway about all connected accounts. Stripe allots few reads.
const ACCOUNTS_EVERY: Duration = Duration::from_secs(30 * 60);
/// Maximum number of transfers that are requested at once.
const AT_ONCE: usize = 8;
/// Longest delay between two requests for a transfer, and the delay after a refusal.
const RETRY_MS: i64 = 10 * MINUTE_MS;

/// Transfers without an answer: when to ask again, and the delay that led there.
type Delays = BTreeMap<PayoutId, (Timestamp, i64)>;

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    // A gateway that hangs must not delay the release of SEPA files.
    let releases = async {
        let mut pacer = desk.clock.pacer();
        let mut ticks = desk.clock.ticks(LOOK_EVERY);
        loop {
            pacer.wait(ticks.next(has_work(&desk))).await;
            report(release_runs(&desk).await);
        }
    };
    let transfers = async {
        let (mut pacer, mut delays) = (desk.clock.pacer(), Delays::new());
        let mut ticks = desk.clock.ticks(LOOK_EVERY);
        loop {
            pacer.wait(ticks.next(has_work(&desk))).await;
            report(make_transfers(&desk, &mut delays).await);
        }
    };
    let accounts = async {
        loop {
            tokio::time::sleep(ACCOUNTS_EVERY).await;
            read_accounts(&desk).await;
        }
    };
    stop.run_until_cancelled(Box::pin(async { tokio::join!(releases, transfers, accounts) })).await;
    desk.metrics.payouts_wait(Duration::ZERO);
}

/// Returns true if a run or a transfer is waiting.
fn has_work(desk: &LeaderContext) -> bool {
    let view = desk.reader.view();
    view.unreleased_runs().is_ok_and(|runs| !runs.is_empty())
        || view.open_transfers(None).is_ok_and(|page| !page.records.is_empty())
}

fn report(result: Result<(), storage::Error>) {
    if let Err(error) = result {
        tracing::error!(%error, "payouts cannot be read");
    }
}

async fn propose(desk: &LeaderContext, command: BooksCommand) {
    desk.propose("payouts", Command::Books(Box::new(command))).await;
}

/// Returns whether the backup has a log entry. A city without a backup has nothing to wait for.
fn is_backed_up(desk: &LeaderContext, index: u64) -> bool {
    let backup = desk.backup.known();
    // The log is of no use without a full backup before it. One is requested after a gap.
    let is_whole = backup.base.is_some() && !backup.is_making();
    !backup.configured || (is_whole && backup.shipped >= Some(index))
}

async fn release_runs(desk: &LeaderContext) -> Result<(), storage::Error> {
    let runs = desk.reader.view().unreleased_runs()?;
    let transfers = open_transfers(desk)?;
    let times = runs.iter().map(|it| it.made_at).chain(transfers.iter().map(|it| it.made_at));
    let waited_ms = times.min().map_or(0, |oldest| desk.clock.now().ms_since(oldest));
    desk.metrics.payouts_wait(Duration::from_millis(u64::try_from(waited_ms).unwrap_or(0)));
    if runs.iter().any(|run| desk.backup.known().shipped < Some(run.made_index)) {
        desk.backup.want_log();
    }
    for run in runs.iter().filter(|run| is_backed_up(desk, run.made_index)) {
        propose(desk, BooksCommand::ReleaseRun(ReleaseRun { run_id: run.id })).await;
    }
    Ok(())
}

fn open_transfers(desk: &LeaderContext) -> Result<Vec<Arc<Payout>>, storage::Error> {
    let (view, mut open, mut before) = (desk.reader.view(), Vec::new(), None);
    loop {
        let page = view.open_transfers(before)?;
        open.extend(page.records);
        before = page.next;
        if before.is_none() {
            return Ok(open);
        }
    }
}

async fn make_transfers(desk: &LeaderContext, delays: &mut Delays) -> Result<(), storage::Error> {
    let (open, now) = (open_transfers(desk)?, desk.clock.now());
    let mut before = std::mem::take(delays);
    let mut due = Vec::new();
    for payout in open {
        match before.remove(&payout.id) {
            Some((until, delay)) if now < until => drop(delays.insert(payout.id, (until, delay))),
            last => due.push((payout.id, last.map_or(SECOND_MS / 2, |(_, delay)| delay))),
        }
    }
    let steps =
        stream::iter(due).map(|(id, delay)| async move { (id, delay, step(desk, id).await) });
    for (id, delay, is_answered) in steps.buffer_unordered(AT_ONCE).collect::<Vec<_>>().await {
        if !is_answered? {
            let delay = (delay * 2).min(RETRY_MS);
            delays.insert(id, (desk.clock.now().plus_ms(delay), delay));
        }
    }
    Ok(())
}

/// Takes the next step of a transfer, if one is due. Returns false if the gateway did not answer.
async fn step(desk: &LeaderContext, payout_id: PayoutId) -> Result<bool, storage::Error> {
    // Read now, since other transfers may have taken long.
    let Some(payout) = desk.reader.view().payout(payout_id)? else { return Ok(true) };
    let Some(details) = &payout.details else { return Ok(true) };
    let attempt = details.attempt;
    let terms = desk.reader.view().payee(payout.payee.holder())?;
    let run = details.run_id.map(|id| desk.reader.view().payout_run(id)).transpose()?.flatten();
    let is_released = run.is_some_and(|run| run.is_released);
    let restored = desk.reader.view().city()?.and_then(|city| city.restored);
    // A restore may have lost an operator's decision about an older refusal.
    let is_retry_due = desk.clock.now().ms_since(details.changed_at) >= RETRY_MS
        && restored.is_none_or(|it| it.from < details.revision)
        && !terms.as_ref().is_some_and(|it| it.is_restricted());
    let command = match &details.state {
        PayoutState::Refused(code) if is_retry_due && code != RESTORED => {
            BooksCommand::RetryTransfer(RetryTransfer { payout_id, refused: attempt })
        }
        PayoutState::InTransit if is_released && is_backed_up(desk, details.revision) => {
            match desk.gateway.transfer(&desk.reader, &payout).await {
                Ok(answer) => {
                    if let Some(terms) = terms.filter(|_| answer != TransferAnswer::Made) {
                        read_account(desk, &terms).await;
                    }

                    BooksCommand::RecordTransfer(RecordTransfer { payout_id, attempt, answer })
                }
                Err(silence) => {
                    tracing::warn!(%payout_id, %silence, "a transfer has no result yet");
                    return Ok(false);
                }
            }
        }
        PayoutState::InTransit
        | PayoutState::Refused(_)
        | PayoutState::Paid
        | PayoutState::Failed(_) => return Ok(true),
    };
    propose(desk, command).await;
    Ok(true)
}

async fn read_accounts(desk: &LeaderContext) {
    match desk.gateway.account_news(&desk.reader).await {
        Ok(news) => {
            for command in news {
                propose(desk, command).await;
            }
        }
        Err(silence) => tracing::info!(%silence, "connected accounts could not be read"),
    }
}

/// Reads the account of a transfer that was not made, so that its owner hears of a restriction.
async fn read_account(desk: &LeaderContext, terms: &PayeeTerms) -> Option<()> {
    let state = desk.gateway.account_state(terms.connected()?).await.ok()?;
    let news = state.news(terms, Level::of(&desk.reader.view()).ok()?)?;
    propose(desk, news).await;
    Some(())
}
