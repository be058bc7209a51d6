//! Payout runs: their confirmation, their SEPA file and their end.

use super::payouts::{self, way_of};
use super::preview::{RunChoices, last_index, plan, total};
use super::sealing::{open_bank, seal_party};
use super::{BooksContext, file, name_of, page, position};
use crate::http::middleware::frame::Key;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::{Json, KeyedJson};
use crate::http::request::csv_table::{CsvChunk, wants_csv};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::KEY;
use crate::http::request::params::{self, Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot};
use api::codes::Code;
use api::payouts::{FailureRequest, FileRequest, PayoutWay, RunRequest, RunView};
use api::wire::{Page, Time};
use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use domain::account::OperatorRole;
use domain::books::BooksCommand;
use domain::calendar::LocalDate;
use domain::ids::{PaperId, RunId};
use domain::ledger::{Payee, Payout};
use domain::paper::PaperParty;
use domain::payout::{DownloadFile, MakeRun, PayoutRoute, PayoutRun, RunLine, SettleRun};
use domain::{Actor, Level, Rule};
use papers::{SepaFile, SepaTransfer};
use serde::Deserialize;
use std::sync::Arc;
use std::time::Duration;
use storage::{CityView, ListPosition};

/// Longest wait for a run's release before a step that needs it. Clients repeat a request that
/// takes much longer.
const RELEASE_WITHIN: Duration = Duration::from_secs(3);
/// Interval for looking at the run meanwhile.
const LOOK_EVERY: Duration = Duration::from_millis(50);

#[derive(Debug, Default, Deserialize)]
pub(super) struct FormatQuery {
    format: Option<String>,
}

/// Make a payout run, as its preview has shown it
///
/// Moves the balances to the holder `in_transit`. Transfers to connected accounts follow by
/// themselves. For the others, download the SEPA file or pay by hand, then mark the run as paid.
#[utoipa::path(post, path = "/payout-runs", tag = "admin",
    params(
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = RunRequest,
    responses((status = 201, body = RunView,
            description = "The run")))]
pub(super) async fn make_run(
    operator: Operator<FullAccess>,
    context: BooksContext,
    KeyedJson { body, key, request }: KeyedJson<RunRequest>,
) -> ApiResult<impl IntoResponse> {
    let (key, actor) = (Key::required(key)?, operator.caller.actor());
    let parts: [&[u8]; 2] = [&operator.caller.account_id().0, key.text.as_bytes()];
    let run_id = RunId::derive(context.facts.city_number, &parts);
    let read = context.reads.newest().await?;
    let RunRequest { through, upto, total, keep_cash, by_hand, reason } = body;
    let choices = RunChoices { actor: actor.clone(), upto, keep_cash, by_hand };
    let seen = read.index;
    // A repeat needs no lines: the log recognises it by its id.
    let lines = match read.view.payout_run(run_id)? {
        Some(_) => Vec::new(),
        None => {
            context.require_trusted_time()?;
            let work = move |context: &_, read| confirmed(context, &read, &choices, through, total);
            context.long(read, work).await?
        }
    };
    let wish = MakeRun { run_id, seen, through, by_hand, reason, lines, request };
    let (done, view) = context.write(actor, BooksCommand::MakeRun(wish)).await?;
    let run = shown(&context, &view, &*load(&view, run_id)?, true)?;
    Ok((StatusCode::CREATED, [(KEY, key.text)], done, axum::Json(run)))
}

/// Computes the payouts again, and checks that they are what the operator has seen.
fn confirmed(
    context: &BooksContext,
    read: &ReadSnapshot,
    choices: &RunChoices,
    through: LocalDate,
    expected: i64,
) -> ApiResult<Vec<RunLine>> {
    if choices.upto > last_index(context, read, through, Code::FieldInvalid)? {
        let rule = "must be `upto` of a preview for the day in `through`";
        return Err(ApiError::field(Code::FieldInvalid, "/upto", rule));
    }
    let planned = plan(context, read, choices)?;
    if total(&planned).0 != expected {
        let why = "the payouts have changed since the preview: look at it again";
        return Err(ApiError::because(Code::VersionChanged, why));
    }
    let mut lines = Vec::new();
    for (mut line, _) in planned.into_iter().filter(|(_, route)| route.is_ok()) {
        if let Payee::Courier(_) = line.payee {
            let name = name_of(&read.view, &context.vault, line.payee)?;
            let party = PaperParty { name, ..PaperParty::default() };
            line.name = Some(seal_party(&context.vault, &party)?);
        }
        lines.push(line);
    }
    if lines.is_empty() {
        let rule = "nobody can be paid: the preview names the obstacles";
        return Err(ApiError::field(Code::FieldInvalid, "/total", rule));
    }
    Ok(lines)
}

/// List payout runs, newest first
#[utoipa::path(get, path = "/payout-runs", tag = "admin",
    params(
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("limit" = Option<usize>, Query, description = "Rows per page, 1 to 100")),
    responses((status = 200, body = Page<RunView>,
            description = "The runs, without their payouts")))]
pub(super) async fn runs(
    _: Operator,
    context: BooksContext,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let work = move |context: &_, ReadSnapshot { view, index, .. }| {
        let found = view.payout_runs(position(&paging)?, paging.limit()?)?;
        Ok((FdIndex(index), axum::Json(page(&found, |run| shown(context, &view, run, false))?)))
    };
    context.long(context.reads.current().await?, work).await
}

/// Get a payout run with its payouts
///
/// The CSV of a released run shows full operators the bank accounts of open payouts by hand.
#[utoipa::path(get, path = "/payout-runs/{id}", tag = "admin",
    params(
        ("id" = String, Path, description = "Id of the run, run_.."),
        ("format" = Option<String>, Query,
            description = "`csv` returns a spreadsheet with decimal amounts; JSON if absent")),
    responses((status = 200, body = RunView,
            description = "The run")))]
pub(super) async fn run(
    operator: Operator,
    context: BooksContext,
    headers: HeaderMap,
    Path(id): Path<String>,
    Params(asked): Params<FormatQuery>,
) -> ApiResult<Response> {
    let ReadSnapshot { view, index, .. } = context.reads.current().await?;
    let run = load(&view, params::id(&id, Code::PayoutUnknown)?)?;
    if !wants_csv(asked.format.as_deref(), &headers)? {
        return Ok(
            (FdIndex(index), axum::Json(shown(&context, &view, &run, true)?)).into_response()
        );
    }
    let head = ["payout_id", "payee", "name", "way", "state", "holder", "iban", "cash", "amount"];
    let mut table = CsvChunk::new(&[&head[..], &["currency"]].concat());
    let sees_accounts = run.is_released && operator.role == OperatorRole::Operator;
    for payout in payouts_of(&view, &run)? {
        let row = payouts::shown(&context, &view, &payout)?;
        let (mut holder, mut iban) = Default::default();
        let is_shown = sees_accounts && payout.details.as_ref().is_some_and(|it| it.is_open());
        if let Some(PayoutRoute::ByHand(Some(sealed))) = route(&payout).filter(|_| is_shown) {
            let bank = open_bank(&context.vault, sealed)?;
            (holder, iban) = (bank.holder, bank.iban);
        }
        let (way, state) = (CsvChunk::word(&row.way), CsvChunk::word(&row.state));
        let ([amount, currency], cash) = (CsvChunk::money(&row.amount), row.cash.in_units());
        let id = payout.id.to_string();
        table.row(&[id, row.payee, row.name, way, state, holder, iban, cash, amount, currency]);
    }
    Ok((FdIndex(index), table).into_response())
}

/// Download the SEPA file of a run
///
/// The format is pain.001.001.09. Downloads for the same day of execution have the same bytes. The
/// first one issues the statements, whose numbers the file names. A second one is refused with
/// `file_downloaded` unless it has `again`, and so is the first one after a restore.
#[utoipa::path(post, path = "/payout-runs/{id}/file", tag = "admin",
    params(
        ("id" = String, Path, description = "Id of the run, run_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = FileRequest,
    responses((status = 200, content_type = "application/xml", body = String,
            description = "The file for your bank")))]
pub(super) async fn run_file(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
    KeyedJson { body, key, .. }: KeyedJson<FileRequest>,
) -> ApiResult<impl IntoResponse> {
    let (run_id, key) = (params::id(&id, Code::PayoutUnknown)?, Key::required(key)?);
    await_release(&context, run_id, RunStep::File).await?;
    let view = context.reads.here();
    let run = load(&view, run_id)?;
    if !body.again
        && run.is_released
        && run.debtor.is_some()
        && run.download.is_none()
        && follows_restore(&context, &view, &run)?
    {
        let why = "this run may repeat one that the restore has lost";
        return Err(ApiError::because(Code::FileDownloaded, why));
    }
    let marked = format!("{} {}", operator.caller.account_id(), key.text);
    let execute_on = asked_day(&context, &view, &run, body.execution_date)?;
    let wish = DownloadFile {
        execute_on,
        run_id,
        key: context.vault.mark("download", &marked),
        again: body.again,
    };
    let (done, view) =
        context.write(operator.caller.actor(), BooksCommand::DownloadFile(wish)).await?;
    let run = load(&view, run_id)?;
    let mut transfers = Vec::new();
    for payout in payouts_of(&view, &run)? {
        if let Some(PayoutRoute::Sepa(sealed)) = route(&payout) {
            let (id, amount) = (payout.id.to_string(), payout.amount);
            let text = match (
                &run.file,
                view.paper(PaperId::of_statement(payout.id))?.and_then(|it| it.number()),
            ) {
                (Some(file), Some(number)) => format!("{:.40} {number} {}", file.brand, run.reason),
                (None, _) | (_, None) => format!("{} {id}", run.reason),
            };
            transfers.push(SepaTransfer {
                id,
                amount,
                creditor: open_bank(&context.vault, sealed)?,
                text,
            });
        }
    }
    let debtor = run.debtor.as_ref().ok_or_else(|| ApiError::new(Code::Internal))?;
    let execution_date = execution_day(&context, &view, &run)?;
    let sepa = SepaFile {
        id: run_id.to_string(),
        created_at: run.made_at,
        execution_date,
        debtor: &open_bank(&context.vault, debtor)?,
        transfers: &transfers,
    };
    let bytes = papers::sepa(&sepa).map_err(|it| ApiError::internal("writing a SEPA file", &it))?;
    let name = format!("payouts-{execution_date}-{run_id}.xml");
    Ok(([(KEY, key.text)], done, file("application/xml", &name, bytes)))
}

/// Day of execution in a run's file, unless its next download names another one.
fn execution_day(context: &BooksContext, view: &CityView, run: &PayoutRun) -> ApiResult<LocalDate> {
    Ok(match &run.file {
        Some(file) => file.execute_on,
        None if run.download.is_none() && view.has_rule(Rule::LocalPayments)? => {
            papers::next_bank_day(context.today())
        }
        None => LocalDate::of_entry(run.made_at, &context.facts.time_zone),
    })
}

/// Checks the day that a download names. `None` if the file stays as it is.
fn asked_day(
    context: &BooksContext,
    view: &CityView,
    run: &PayoutRun,
    asked: Option<LocalDate>,
) -> ApiResult<Option<LocalDate>> {
    let usual = execution_day(context, view, run)?;
    let Some(day) = asked.filter(|day| *day != usual) else {
        return Ok((run.download.is_none() && view.has_rule(Rule::LocalPayments)?).then_some(usual));
    };
    if (0..=30).contains(&day.days_since(context.today())) {
        return Ok(Some(day));
    }
    Err(ApiError::field(
        Code::FieldInvalid,
        "/execution_date",
        "must be today or one of the next 30 days",
    ))
}

/// Mark the open payouts of a run as paid
///
/// Covers those by SEPA file and by hand, and issues their statements. Mark single ones as failed
/// first if the bank has refused them.
#[utoipa::path(post, path = "/payout-runs/{id}/paid", tag = "admin",
    params(
        ("id" = String, Path, description = "Id of the run, run_..")),
    responses((status = 200, body = RunView,
            description = "The run")))]
pub(super) async fn run_paid(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
) -> ApiResult<Response> {
    let run_id = params::id(&id, Code::PayoutUnknown)?;
    await_release(&context, run_id, RunStep::Paid).await?;
    settle(&context, operator.caller.actor(), SettleRun { run_id, failure: None }).await
}

/// Cancel the open payouts of a run, and give their balances back
///
/// Do so only if your bank will not make them. Transfers that the gateway has not refused go on.
#[utoipa::path(post, path = "/payout-runs/{id}/cancel", tag = "admin",
    params(
        ("id" = String, Path, description = "Id of the run, run_..")),
    request_body = FailureRequest,
    responses((status = 200, body = RunView,
            description = "The run")))]
pub(super) async fn cancel_run(
    operator: Operator<FullAccess>,
    context: BooksContext,
    Path(id): Path<String>,
    Json(body): Json<FailureRequest>,
) -> ApiResult<Response> {
    let run_id = params::id(&id, Code::PayoutUnknown)?;
    settle(&context, operator.caller.actor(), SettleRun { run_id, failure: Some(body.reason) })
        .await
}

async fn settle(context: &BooksContext, actor: Actor, wish: SettleRun) -> ApiResult<Response> {
    let run_id = wish.run_id;
    let (done, view) = context.write(actor, BooksCommand::SettleRun(wish)).await?;
    Ok((done, axum::Json(shown(context, &view, &*load(&view, run_id)?, true)?)).into_response())
}

/// Step of a run that follows its release.
#[derive(Clone, Copy, Debug)]
pub(super) enum RunStep {
    File,
    Paid,
}

/// Waits briefly for the release of a new run. The log decides whether it came in time.
pub(super) async fn await_release(
    context: &BooksContext,
    run_id: RunId,
    step: RunStep,
) -> ApiResult<()> {
    let until = tokio::time::Instant::now() + RELEASE_WITHIN;
    let view = context.reads.newest().await?.view;
    let mut run = load(&view, run_id)?;
    if !run.is_released && is_closed(&view)? {
        let level = Level::of(&view).map_err(|it| ApiError::internal("reading the level", &it))?;
        let advice = match step {
            RunStep::Paid if level.has(Rule::PaidWhileClosed) => return Ok(()),
            RunStep::Paid => "Below level 4, mark the run as paid after `fdctl city open`",
            RunStep::File => {
                "If your bank has paid this run before, mark it as paid. Otherwise get its file \
                 after `fdctl city open`"
            }
        };
        let why = format!("the city is closed after a restore. {advice}");
        return Err(ApiError::because(Code::RunNotReleased, why));
    }
    while !run.is_released && tokio::time::Instant::now() < until {
        tokio::time::sleep(LOOK_EVERY).await;
        run = load(&context.reads.here(), run_id)?;
    }
    Ok(())
}

fn is_closed(view: &CityView) -> ApiResult<bool> {
    Ok(view.city()?.is_some_and(|city| city.is_closed()))
}

/// Returns whether a run is the first since a restore, or a later one for days up to the restore.
fn follows_restore(context: &BooksContext, view: &CityView, run: &PayoutRun) -> ApiResult<bool> {
    let restored = view.city()?.and_then(|city| city.restored);
    let Some(restored) = restored.filter(|it| it.from < run.made_index) else { return Ok(false) };
    let day = restored.at.map(|at| LocalDate::of_entry(at, &context.facts.time_zone));
    let before = view.payout_runs(Some(ListPosition { at: run.made_at, id: run.id.0 }), 1)?.records;
    Ok(day.is_some_and(|day| run.through <= day)
        || before.iter().all(|it| it.made_index < restored.from))
}

fn load(view: &CityView, id: RunId) -> ApiResult<Arc<PayoutRun>> {
    view.payout_run(id)?.ok_or_else(|| ApiError::new(Code::PayoutUnknown))
}

fn payouts_of(view: &CityView, run: &PayoutRun) -> ApiResult<Vec<Arc<Payout>>> {
    let found = run.payouts.iter().filter_map(|id| view.payout(*id).transpose());
    Ok(found.collect::<Result<_, _>>()?)
}

fn route(payout: &Payout) -> Option<&PayoutRoute> {
    payout.details.as_ref().map(|details| &details.route)
}

fn shown(
    context: &BooksContext,
    view: &CityView,
    run: &PayoutRun,
    with_payouts: bool,
) -> ApiResult<RunView> {
    let all = payouts_of(view, run)?;
    let details = all.iter().filter_map(|payout| Some((payout.amount, payout.details.as_ref()?)));
    let standing = details.clone().filter(|(_, details)| !details.has_failed());
    let listed = all.iter().filter(|_| with_payouts);
    let execution_date =
        run.debtor.as_ref().map(|_| execution_day(context, view, run)).transpose()?;
    let is_open =
        details.clone().any(|(_, it)| it.is_open() && way_of(&it.route) == PayoutWay::Sepa);
    let has_passed =
        is_open && execution_date < Some(context.today()) && view.has_rule(Rule::LocalPayments)?;
    Ok(RunView {
        execution_date,
        proposed_date: has_passed.then(|| papers::next_bank_day(context.today())),
        run_id: run.id,
        through: run.through,
        reason: run.reason.clone(),
        made_by: run.made_by,
        made_at: Time(run.made_at),
        total: context.facts.money(standing.clone().map(|(amount, _)| amount).sum()),
        count: all.len(),
        open: details.clone().filter(|(_, details)| details.is_open()).count(),
        failed: all.len() - standing.count(),
        is_released: run.is_released,
        is_city_closed: is_closed(view)?,
        follows_restore: follows_restore(context, view, run)?,
        has_file: details.clone().any(|(_, it)| way_of(&it.route) == PayoutWay::Sepa),
        downloads: run.download.map_or(0, |download| download.count),
        downloaded_at: run.download.map(|download| Time(download.at)),
        payouts: listed.map(|it| payouts::shown(context, view, it)).collect::<ApiResult<_>>()?,
    })
}
