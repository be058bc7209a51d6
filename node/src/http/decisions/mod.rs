//! Decisions about people: their pages, their review, reports of content, and the operators' queue.

mod own;
mod queue;
mod render;
mod reports;
pub(super) mod routes;

use crate::http::request::error::ApiResult;
use crate::http::request::params;
use crate::http::request::params::Paging;
use crate::http::request::reading::Reads;
use crate::http::request::reasons::seal_words;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::decisions::DecisionView;
use api::wire::Page;
use domain::account::Account;
use domain::decision::{AskReview, DecisionCommand, DecisionRecord, DecisionSubject, Matter};
use domain::ids::RestaurantId;
use domain::moderation::BanSubject;
use domain::time::Timestamp;
use domain::{Actor, Command, Rejection, Rule};
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use std::sync::Arc;
use storage::{CityView, DecisionList, PAGE};

/// Most pages of decisions in the export of a person.
const EXPORTED_PAGES: usize = 100;

fn find(view: &CityView, id: &str) -> ApiResult<Arc<DecisionRecord>> {
    Ok(view.decision(params::id(id, Code::DecisionUnknown)?)?.ok_or(Rejection::DecisionUnknown)?)
}

fn page<T>(
    view: &CityView,
    list: DecisionList<'_>,
    paging: &Paging,
    render: impl Fn(&DecisionRecord) -> ApiResult<T>,
) -> ApiResult<Page<T>> {
    let found = view.decisions(list, paging.time_cursor()?, paging.limit()?)?;
    let data = found.decisions.iter().map(|it| render(it)).collect::<ApiResult<_>>()?;
    let next_cursor = found.next.map(|(at, id)| params::after(at, id));
    Ok(Page { data, has_more: next_cursor.is_some(), next_cursor })
}

fn party_of(subject: BanSubject) -> Option<DecisionSubject> {
    match subject {
        BanSubject::Account(id) => Some(DecisionSubject::Account(id)),
        BanSubject::Restaurant(id) => Some(DecisionSubject::Restaurant(id)),
        BanSubject::Courier(id) => Some(DecisionSubject::Courier(id)),
        BanSubject::Device(_) | BanSubject::Card(_) => None,
    }
}

/// Finds the decision of a party's present ban. `None` for one from below feature level 4.
pub(super) fn of_ban(
    view: &CityView,
    subject: BanSubject,
) -> ApiResult<Option<Arc<DecisionRecord>>> {
    for it in view.decisions(DecisionList::Of(party_of(subject).as_slice()), None, PAGE)?.decisions
    {
        if matches!(it.matter, Matter::Ban { of, .. } if of == subject)
            && render::applies(view, &it)?
        {
            return Ok(Some(it));
        }
    }
    Ok(None)
}

/// Creates the command that asks for the review of a decision.
pub(super) fn review_of(
    vault: &Vault,
    view: &CityView,
    decision: &DecisionRecord,
    text: &str,
) -> ApiResult<Command> {
    let text = seal_words(vault, view, decision.subject, "/text", text)?;
    if !decision.is_reviewable() && decision.request != text {
        return Err(Rejection::DecisionClosed.into());
    }
    Ok(DecisionCommand::AskReview(AskReview { decision_id: decision.id, text }).into())
}

/// Lists the decisions about a person for their export.
pub(super) fn exported(
    facts: &CityFacts,
    vault: &Vault,
    view: &CityView,
    account: &Account,
) -> ApiResult<Vec<DecisionView>> {
    let own = Vec::from_iter(
        DecisionSubject::all_of(account).filter(|it| !matches!(it, DecisionSubject::Restaurant(_))),
    );
    let (mut all, mut before) = (Vec::new(), None);
    for _ in 0..EXPORTED_PAGES {
        let page = view.decisions(DecisionList::Of(&own), before, PAGE)?;
        all.extend(page.decisions);
        before = page.next;
        if before.is_none() {
            break;
        }
    }
    all.iter().map(|it| render::for_subject(facts, vault, view, it)).collect()
}

/// Tells a restaurant that was just approved of a commission that the city has planned before.
pub(super) async fn announce_planned(
    log: &Log,
    reads: &Reads,
    actor: Actor,
    id: RestaurantId,
) -> ApiResult<()> {
    let view = reads.here();
    let is_planned = view.terms()?.is_some_and(|terms| {
        let rate = |at| terms.rules.at(at).commission_millionths;
        rate(clock::now()) != rate(Timestamp(i64::MAX))
    });
    if is_planned && view.has_rule(Rule::Decisions)? {
        log.propose(actor, DecisionCommand::AnnounceCommission(vec![id]).into()).await?;
    }
    Ok(())
}
