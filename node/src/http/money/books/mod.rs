//! Closing the books: reports, papers, payout runs and cash.

mod accountant;
mod accounts;
mod cash;
mod companies;
mod order_earnings;
mod paper_forms;
pub(super) mod papers;
mod payouts;
mod preview;
mod remedies;
mod report_sums;
mod report_tables;
mod reports;
pub(super) mod routes;
mod runs;
pub(crate) mod sealing;
mod seller_report;
mod statement_orders;
mod tax_details;
mod uncollected;

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Paging, day};
use crate::http::request::reading::{ReadSnapshot, Reads};
use crate::http::request::writing::{Log, WriteResult};
use ::papers::accountant::percent;
use api::codes::Code;
use api::wire::Page;
use axum::extract::{FromRequestParts, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use domain::books::BooksCommand;
use domain::calendar::LocalDate;
use domain::city::DayStart;
use domain::ledger::Payee;
use domain::{Actor, Command};
use node_people::contacts::Contacts;
use node_people::vault::Vault;
use node_process::clock::Clock;
use node_process::facts::CityFacts;
use node_process::threads::LongReads;
use node_process::time_check::TimeCheck;
use raft::CityHandle;
use std::sync::Arc;
use storage::{CityView, ListPosition, NewestPage, Reader};

/// Services that the handlers of this folder need.
#[derive(Clone, FromRequestParts)]
#[from_request(state(crate::http::AppState))]
pub(super) struct BooksContext {
    log: Log,
    reads: Reads,
    #[from_request(via(State))]
    facts: Arc<CityFacts>,
    #[from_request(via(State))]
    vault: Vault,
    #[from_request(via(State))]
    clock: Clock,
    #[from_request(via(State))]
    city: CityHandle,
    #[from_request(via(State))]
    long_reads: LongReads,
    #[from_request(via(State))]
    contacts: Contacts,
    #[from_request(via(State))]
    reader: Reader,
}

impl BooksContext {
    /// Proposes a command, and returns a state that includes it.
    async fn write(
        &self,
        actor: Actor,
        command: BooksCommand,
    ) -> ApiResult<(WriteResult, CityView)> {
        let done = self.log.propose(actor, Command::Books(Box::new(command))).await?;
        Ok((done, self.reads.after_write(done.index).await?.view))
    }

    /// Refuses a step whose date would stay wrong. A city that notes no time cannot end the doubt,
    /// so it refuses nothing.
    fn require_trusted_time(&self) -> ApiResult<()> {
        let time = TimeCheck::of(&self.city);
        let Some(why) = time.trusted.and(time.warning()) else { return Ok(()) };
        let why = format!("try again when an operator has checked the time: {why}");
        Err(ApiError::because(Code::TimeInDoubt, why))
    }

    /// Runs work that reads many records on a thread for long reads.
    async fn long<T: Send + 'static>(
        &self,
        read: ReadSnapshot,
        work: impl FnOnce(&Self, ReadSnapshot) -> ApiResult<T> + Send + 'static,
    ) -> ApiResult<T> {
        let busy = || ApiError::because(Code::Shedding, "the node is busy: try again");
        let place = self.long_reads.place().ok_or_else(busy)?;
        let context = self.clone();
        let done = self.long_reads.block(move || (work(&context, read), place).0);
        done.await.ok_or_else(busy)?
    }

    fn day_start(&self, view: &CityView) -> ApiResult<DayStart> {
        Ok(view.terms()?.map(|terms| *terms.day.at(self.clock.now())).unwrap_or_default())
    }

    fn today(&self) -> LocalDate {
        LocalDate::of_entry(self.clock.now(), &self.facts.time_zone)
    }
}

/// Returns the name of a restaurant or courier. It is the id for a person who was erased.
pub(super) fn name_of(view: &CityView, vault: &Vault, payee: Payee) -> ApiResult<String> {
    let name = match payee {
        Payee::Restaurant(id) => {
            view.restaurant(view.restaurant_of_payee(id)?)?.map(|it| companies::name(&it, id))
        }
        Payee::Courier(id) => sealing::courier_name(vault, view, id)?,
    };
    Ok(name.filter(|name| !name.is_empty()).unwrap_or_else(|| payee.holder().to_string()))
}

fn position(paging: &Paging) -> ApiResult<Option<ListPosition>> {
    Ok(paging.time_cursor()?.map(|(at, id)| ListPosition { at, id }))
}

/// Converts a page of records with `render`.
fn page<R, T>(found: &NewestPage<R>, render: impl Fn(&R) -> ApiResult<T>) -> ApiResult<Page<T>> {
    let data = found.records.iter().map(|record| render(record)).collect::<ApiResult<_>>()?;
    let next_cursor = found.next.map(|next| params::after(next.at, next.id));
    Ok(Page { data, has_more: next_cursor.is_some(), next_cursor })
}

/// Answers with a file. Its name must consist of plain letters, digits and dashes.
fn file(content_type: &str, name: &str, bytes: impl IntoResponse) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type.to_owned()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")),
    ];
    (headers, bytes).into_response()
}
