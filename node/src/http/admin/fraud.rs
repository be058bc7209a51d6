//! Fraud cases for review, and the rules that create them.

use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Paging, Params, if_match};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::choices;
use api::codes::Code;
use api::fraud as shape;
use api::wire::{Page, Time};
use axum::extract::{Path, State};
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use domain::Command;
use domain::fraud::{
    CaseAbout, CaseState, CaseStatus, DecideCase, FraudCase, FraudCommand, FraudRules,
    PutFraudRules, Rule, RuleHit, RuleSet,
};
use domain::ids::CaseId;
use domain::time::{DAY_MS, SECOND_MS};
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::{CaseCursor, CityView, OrderCursor, PAGE};

/// Period of past orders that a dry run evaluates, in milliseconds.
const DRY_RUN_MS: i64 = 7 * DAY_MS;
/// Most orders that a dry run evaluates, since it must finish within the request.
const DRY_RUN_ORDERS: usize = 20_000;

/// Query parameter `?state=`, which filters the list of suspicious orders by the state of their
/// review.
#[derive(Debug, Deserialize)]
pub(super) struct CaseStateQuery {
    state: Option<CaseState>,
}

/// List orders that the fraud rules held or refused, newest first
///
/// Each one is a case. Open cases wait for an operator's decision; orders of denied cases were
/// refused.
#[utoipa::path(get, path = "/fraud/cases", tag = "admin",
    params(("state" = Option<choices::FraudCaseState>, Query,
        description = "Only cases in this state; all if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<shape::FraudCase>, description = "One page")))]
pub(super) async fn cases(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<CaseStateQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (cursor, limit) = (paging.time_cursor()?, paging.limit()?);
    let cursor = cursor.map(|(opened_at, id)| CaseCursor { opened_at, id: CaseId(id) });
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let page = view.fraud_cases(asked.state, cursor, limit)?;
    let next_cursor = page.next.map(|cursor| params::after(cursor.opened_at, cursor.id.0));
    let has_more = next_cursor.is_some();
    let data = page.cases.iter().map(|case| shown(&facts, &vault, case)).collect();
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}

/// Allow or deny an order that the fraud rules held or refused
///
/// Use it for an open case, or if a customer complains about a refused order.
#[utoipa::path(post, path = "/fraud/cases/{id}/decide", tag = "admin",
    params(("id" = String, Path, description = "Case id, fcs_..")),
    request_body = shape::DecideRequest,
    responses((status = 200, body = shape::FraudCase, description = "The decided case")))]
pub(super) async fn decide(
    State(vault): State<Vault>,
    State(facts): State<Arc<CityFacts>>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::DecideRequest>,
) -> ApiResult<impl IntoResponse> {
    let case_id: CaseId = params::id(&id, Code::CaseUnknown)?;
    let shape::DecideRequest { decision, reason } = body;
    let wish = FraudCommand::Decide(DecideCase { case_id, decision, reason });
    let done = log.propose(operator.caller.actor(), Command::Fraud(Box::new(wish))).await?;
    let view = reads.after_write(done.index).await?.view;
    let case = view.fraud_case(case_id)?.ok_or_else(|| ApiError::new(Code::CaseUnknown))?;
    Ok((done, axum::Json(shown(&facts, &vault, &case))))
}

/// Get the rules that hold or refuse suspicious orders
#[utoipa::path(get, path = "/fraud/rules", tag = "admin",
    responses((status = 200, body = shape::Rules,
        description = "The rules; ETag is their version")))]
pub(super) async fn rules(_: Operator, reads: Reads) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let rules = of_city(&view)?;
    let tag = [(header::ETAG, params::etag(rules.version))];
    Ok((tag, FdIndex(index), axum::Json(told(&rules))))
}

/// Query of a request that replaces the fraud rules: whether it is a dry run, and the reason for
/// the change.
#[derive(Debug, Deserialize)]
pub(super) struct PutRulesQuery {
    #[serde(default)]
    dry_run: bool,
    /// Reason for the change, stored in the audit chain.
    #[serde(default)]
    reason: String,
}

/// Replace the rules that hold or refuse suspicious orders
///
/// Requires the current version in If-Match. With `dry_run` nothing changes: the answer shows how
/// the rules would have treated the orders of the last 7 days.
#[utoipa::path(put, path = "/fraud/rules", tag = "admin",
    params(("If-Match" = String, Header,
        description = "The ETag of the rules that this replaces, such as \"2\""),
        ("dry_run" = Option<bool>, Query,
            description = "Change nothing; show how the rules would have treated recent orders"),
        ("reason" = Option<String>, Query,
            description = "Reason for the change, stored in the audit chain")),
    request_body = shape::RuleSet,
    responses((status = 200, body = shape::RulesPut, description = "The version in use")))]
pub(super) async fn put_rules(
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Params(asked): Params<PutRulesQuery>,
    headers: HeaderMap,
    Json(body): Json<shape::RuleSet>,
) -> ApiResult<Response> {
    let set = set_of(body);
    if asked.dry_run {
        // A dry run rejects the same invalid rules as a real change.
        set.check().map_err(ApiError::from)?;
        let ReadSnapshot { view, index, .. } = reads.current().await?;
        let version = of_city(&view)?.version;
        let tried = tokio::task::spawn_blocking(move || dry_run(&view, &set));
        let tried = tried.await.map_err(|e| ApiError::internal("trying rules", &e))??;
        let answer = shape::RulesPut { version, dry_run: Some(tried) };
        return Ok((FdIndex(index), axum::Json(answer)).into_response());
    }
    let if_version = if_match(&headers)?.ok_or_else(|| ApiError::new(Code::IfMatchMissing))?;
    let wish = FraudCommand::PutRules(PutFraudRules { set, if_version, reason: asked.reason });
    let done = log.propose(operator.caller.actor(), Command::Fraud(Box::new(wish))).await?;
    let rules = of_city(&reads.after_write(done.index).await?.view)?;
    let tag = [(header::ETAG, params::etag(rules.version))];
    let answer = shape::RulesPut { version: rules.version, dry_run: None };
    Ok((tag, done, axum::Json(answer)).into_response())
}

fn of_city(view: &CityView) -> ApiResult<FraudRules> {
    let found = view.fraud_rules()?;
    let defaults = || FraudRules { version: 0, set: RuleSet::default(), revision: 0 };
    Ok(found.map_or_else(defaults, Arc::unwrap_or_clone))
}

/// Evaluates rules on past orders. Each order stores the values that rules use, so nothing is
/// calculated again.
fn dry_run(view: &CityView, set: &RuleSet) -> ApiResult<shape::RulesTried> {
    let since = clock::now().plus_ms(-DRY_RUN_MS);
    let mut tried = shape::RulesTried {
        orders: 0,
        truncated: false,
        now: shape::Verdicts::default(),
        then: shape::Verdicts::default(),
        rules: set.rules.iter().map(never_struck).collect(),
    };
    let (mut cursor, mut looked): (Option<OrderCursor>, usize) = (None, 0);
    loop {
        let page = view.recent().orders(&[], cursor, PAGE)?;
        for order in &page.orders {
            if order.placed_at < since {
                return Ok(tried);
            }
            if looked == DRY_RUN_ORDERS {
                tried.truncated = true;
                return Ok(tried);
            }
            looked += 1;
            let Some(known) = &order.assessment else { continue };
            tried.orders += 1;
            tried.now.add(set.verdict(&known.values));
            tried.then.add(known.verdict);
            for row in &mut tried.rules {
                row.orders += u64::from(known.values.get(row.signal) >= row.at_least);
            }
        }
        cursor = page.next;
        if cursor.is_none() {
            return Ok(tried);
        }
    }
}

fn never_struck(rule: &Rule) -> shape::RuleHits {
    let Rule { signal, at_least, points } = *rule;
    shape::RuleHits { signal, at_least, points, orders: 0 }
}

fn rule(rule: &Rule) -> shape::Rule {
    shape::Rule { signal: rule.signal, at_least: rule.at_least, points: rule.points }
}

fn told(rules: &FraudRules) -> shape::Rules {
    let RuleSet { rules: list, review_from, deny_from, mode, review_ms, unreviewed } = &rules.set;
    let set = shape::RuleSet {
        rules: list.iter().map(rule).collect(),
        review_from: *review_from,
        deny_from: *deny_from,
        mode: *mode,
        review_s: review_ms / SECOND_MS,
        unreviewed: *unreviewed,
    };
    shape::Rules { version: rules.version, set }
}

fn set_of(body: shape::RuleSet) -> RuleSet {
    let shape::RuleSet { rules, review_from, deny_from, mode, review_s, unreviewed } = body;
    let rule =
        |it: shape::Rule| Rule { signal: it.signal, at_least: it.at_least, points: it.points };
    let rules = rules.into_iter().map(rule).collect();
    let review_ms = review_s.saturating_mul(SECOND_MS);
    RuleSet { rules, review_from, deny_from, mode, review_ms, unreviewed }
}

fn shown(facts: &CityFacts, vault: &Vault, case: &FraudCase) -> shape::FraudCase {
    let CaseAbout::Order { order_id, customer_id } = case.about;
    let (mut decide_by, mut decided_at, mut decided_by, mut reason) = (None, None, None, None);
    match &case.status {
        CaseStatus::Open { decide_by: until } => decide_by = Some(Time(*until)),
        CaseStatus::Allowed { by, reason: why, at }
        | CaseStatus::Denied { by, reason: why, at } => {
            (decided_at, decided_by) = (Some(Time(*at)), *by);
            reason = Some(vault.open_reason(why)).filter(|why| !why.is_empty());
        }
        CaseStatus::Moot { at } => decided_at = Some(Time(*at)),
    }
    let hit = |hit: &RuleHit| shape::RuleHit {
        signal: hit.rule.signal,
        at_least: hit.rule.at_least,
        points: hit.rule.points,
        value: hit.value,
        what: hit.rule.signal.what().to_owned(),
    };
    shape::FraudCase {
        case_id: case.id,
        state: case.status.state(),
        order_id,
        account_id: customer_id,
        device: case.marks.device,
        card: case.marks.card,
        total: facts.money(case.total),
        points: case.points,
        hits: case.hits.iter().map(hit).collect(),
        rules_version: case.rules_version,
        opened_at: Time(case.opened_at),
        decide_by,
        decided_at,
        decided_by,
        reason,
    }
}
