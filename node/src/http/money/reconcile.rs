//! Lets operators check payments against the gateway: list unfinished ones, see the city's and the
//! gateway's record of one, and start a comparison now.

use super::refunds;
use crate::http::AppState;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::closed::require_open;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::reconcile as shape;
use api::wire::Time;
use axum::extract::{FromRef, FromRequestParts, Path, State};
use axum::http::request::Parts;
use axum::response::IntoResponse;
use domain::city::Operate;
use domain::ids::PaymentId;
use domain::payment::{
    GatewayAnswer, GatewayFact, Payment, Purpose, RecordGatewayAnswer, Work, WorkId,
};
use domain::{Actor, Command, Proposal};
use node_payments::gateways::{Gateway, GatewayJob, NoAnswer, RemotePayment, work_name};
use node_payments::reconcile::{self, LookError, ReconcileOptions, Reconciler, Report};
use node_people::vault::Vault;
use node_process::clock::Clock;
use node_process::facts::CityFacts;
use node_process::metrics::Metrics;
use raft::CityHandle;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::{CityView, Reader};

/// Time limit of a comparison, shorter than the 10 seconds of a request.
const LOOK_WITHIN: Duration = Duration::from_secs(7);
/// Time after which a comparison reads no further page, and reports what it has found.
const LOOK_FOR: Duration = Duration::from_secs(5);
/// Default period of payments to compare, in seconds: one hour.
const SINCE_S: u32 = 3_600;
/// Longest period of payments to compare, in seconds: 30 days.
const SINCE_MOST_S: u32 = 2_592_000;
/// Longest wait for the city's log to record one answer of the payment gateway.
const VERDICT_WITHIN: Duration = Duration::from_secs(5);

impl FromRequestParts<AppState> for Reconciler {
    type Rejection = Infallible;

    async fn from_request_parts(_: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        Ok(Self {
            gateway: Gateway::from_ref(state),
            city: CityHandle::from_ref(state),
            reader: Reader::from_ref(state),
            clock: Clock::from_ref(state),
            metrics: Metrics::from_ref(state),
        })
    }
}

/// List payments that still wait for the payment gateway, oldest first
///
/// The gateway has not answered an authorization, a confirmation, a capture, a void or a refund
/// yet.
#[utoipa::path(get, path = "/payments/unsettled", tag = "admin",
    responses((status = 200, body = shape::UnsettledPayments,
            description = "The unsettled payments")))]
pub(super) async fn unsettled(
    State(facts): State<Arc<CityFacts>>,
    State(reader): State<Reader>,
    _: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let index = reads.current().await?.index;
    let mut open = reconcile::unsettled(&reader, shape::UNSETTLED_MOST + 1)?;
    let has_more = open.len() > shape::UNSETTLED_MOST;
    open.truncate(shape::UNSETTLED_MOST);
    let data = open.iter().map(|payment| attempt(&facts, payment)).collect();
    Ok((FdIndex(index), axum::Json(shape::UnsettledPayments { data, has_more })))
}

/// Compare a payment with the payment gateway's record
#[utoipa::path(get, path = "/payments/{id}", tag = "admin",
    params(("id" = String, Path, description = "Payment id, pay_..")),
    responses((status = 200, body = shape::PaymentCase, description = "Both records")))]
pub(super) async fn show(
    State(facts): State<Arc<CityFacts>>,
    State(gateway): State<Gateway>,
    _: Operator,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let payment = known(&view, &id)?;
    let mut refunds = view.refunds_of_order(payment.order_id)?;
    refunds.retain(|refund| refund.payment_id == payment.id);
    let name = payment.gateway_ref.as_deref();
    let (theirs, silence) = match gateway.look_up(&payment, name).await {
        Ok(sights) => (sights.iter().map(|sight| seen(&facts, sight)).collect(), None),
        Err(silence) => (Vec::new(), Some(silence.explained())),
    };
    let answer = shape::PaymentCase {
        ours: attempt(&facts, &payment),
        refunds: refunds.iter().map(|refund| refunds::render_refund(&facts, refund)).collect(),
        theirs,
        silence,
    };
    Ok((FdIndex(index), axum::Json(answer)))
}

/// Compare payments with the payment gateway now, and repair differences
///
/// Records changes at the gateway that the city has missed, voids authorizations without an order
/// after 15 minutes, and reports all other differences. With `dry_run` nothing changes.
#[utoipa::path(post, path = "/payments/reconcile", tag = "admin",
    request_body = shape::ReconcileRequest,
    responses((status = 200, body = shape::ReconcileReport,
        description = "The differences found")))]
pub(super) async fn compare(
    operator: Operator,
    reconciler: Reconciler,
    log: Log,
    reads: Reads,
    Json(body): Json<shape::ReconcileRequest>,
) -> ApiResult<impl IntoResponse> {
    let since_s = body.since_s.unwrap_or(SINCE_S);
    if !(1..=SINCE_MOST_S).contains(&since_s) {
        return Err(ApiError::field(
            Code::FieldInvalid,
            "/since_s",
            "must be 1 to 2592000 seconds",
        ));
    }
    if !body.dry_run {
        operator.may_write()?;
        require_open(&reads.newest().await?.view)?;
        log.note(&operator.caller, Operate::ComparePayments).await?;
    }
    reads.newest().await?;
    let look = ReconcileOptions {
        since: reconciler.clock.outside().plus_ms(-1_000 * i64::from(since_s)),
        dry_run: body.dry_run,
        until: Instant::now() + LOOK_FOR,
    };
    let looked = tokio::time::timeout(LOOK_WITHIN, reconciler.reconcile(look)).await;
    match looked.map_err(|_| silent(&NoAnswer::TimedOut))? {
        Ok(report) => Ok(axum::Json(told(report))),
        Err(LookError::NoAnswer(silence)) => Err(silent(&silence)),
        Err(LookError::Store(error)) => Err(error.into()),
    }
}

/// Repeat a payment's open requests to the payment gateway now
///
/// Use it if the next automatic attempt is minutes away. Nothing is charged twice.
#[utoipa::path(post, path = "/payments/{id}/retry", tag = "admin",
    params(("id" = String, Path, description = "Payment id, pay_..")),
    responses((status = 200, body = shape::PaymentRetryAnswer, description = "The result")))]
pub(super) async fn retry(
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    reconciler: Reconciler,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, .. } = reads.newest().await?;
    let payment = known(&view, &id)?;
    require_open(&view)?;
    log.note(&operator.caller, Operate::AskGateway { payment_id: payment.id }).await?;
    let mut asked = Vec::new();
    let refunds = view.refunds_of_order(payment.order_id)?;
    let own = refunds.iter().filter(|refund| refund.payment_id == payment.id);
    let open = payment.work.into_iter().chain(own.filter_map(|refund| refund.work));
    for work_id in open {
        let Some(work) = view.work(work_id)? else { continue };
        let came = ask(&reconciler, &vault, &view, &payment, work_id, &work).await?;
        asked.push(format!("{}: {came}", work_name(&work)));
    }
    Ok(axum::Json(shape::PaymentRetryAnswer { asked }))
}

async fn ask(
    reconciler: &Reconciler,
    vault: &Vault,
    view: &CityView,
    payment: &Payment,
    work_id: WorkId,
    work: &Work,
) -> Result<String, ApiError> {
    let refund = match work {
        Work::Refund { refund_id, .. } => view.refund(*refund_id)?,
        Work::Authorize { .. }
        | Work::Confirm { .. }
        | Work::Capture { .. }
        | Work::Void { .. } => None,
    };
    let payer = node_leader::payer_of(vault, payment);
    let job = GatewayJob { payer: payer.as_ref(), payment, work, refund: refund.as_deref() };
    let answer = match reconciler.gateway.ask(&job).await {
        Ok(answer) => answer,
        Err(silence) => return Ok(silence.explained()),
    };
    let came = match &answer {
        GatewayAnswer::Done { .. } => "done".to_owned(),
        GatewayAnswer::ActionRequired { .. } => "action_required".to_owned(),
        GatewayAnswer::Declined { reason } => format!("declined, {reason}"),
    };
    let command = Command::RecordGatewayAnswer(RecordGatewayAnswer { work_id, answer });
    let request_id = "payments-retry".to_owned();
    let proposal = Proposal { actor: Actor::System, request_id, command };
    // A rejection means that the leader's background task has already recorded the answer.
    reconciler.city.propose(&proposal, VERDICT_WITHIN).await?;
    Ok(came)
}

fn known(view: &CityView, id: &str) -> Result<Arc<Payment>, ApiError> {
    let id: PaymentId = params::id(id, Code::PaymentUnknown)?;
    view.payment(id)?.ok_or_else(|| ApiError::new(Code::PaymentUnknown))
}

fn silent(silence: &NoAnswer) -> ApiError {
    ApiError::because(Code::Behind, silence.explained()).retry_after_ms(5_000)
}

pub(super) fn attempt(facts: &CityFacts, payment: &Payment) -> shape::Attempt {
    shape::Attempt {
        payment_id: payment.id,
        order_id: payment.order_id,
        customer_id: payment.customer_id,
        tip_for: match payment.purpose {
            Purpose::Order => None,
            Purpose::Tip { to } => Some(to),
        },
        state: payment.status,
        amount: facts.money(payment.amount),
        to_capture: facts.money(payment.to_capture),
        refunded: facts.money(payment.refunded),
        refunding: facts.money(payment.refunding),
        gateway_ref: payment.gateway_ref.clone(),
        decline: payment.decline.clone(),
        waiting_facts: payment.waiting.len(),
        created_at: Time(payment.created_at),
    }
}

fn seen(facts: &CityFacts, sight: &RemotePayment) -> shape::GatewayView {
    let refunds = sight.refunds.iter().map(|refund| shape::GatewayRefund {
        refund_id: refund.refund_id,
        amount: facts.money(refund.amount),
        done: refund.done,
    });
    shape::GatewayView {
        gateway_ref: sight.gateway_ref.clone(),
        state: sight.state.label().to_owned(),
        amount: facts.money(sight.amount),
        captured: facts.money(sight.captured),
        refunded: facts.money(sight.refunded),
        refunds: refunds.collect(),
        disputed: sight.dispute.as_ref().map(|dispute| facts.money(dispute.amount)),
        created_at: Time(sight.created_at),
    }
}

fn told(report: Report) -> shape::ReconcileReport {
    let repaired = report.repaired.into_iter().map(|one| shape::RepairedFact {
        payment_id: one.payment_id,
        gateway_ref: one.gateway_ref,
        fact: word(&one.fact).to_owned(),
    });
    let differences = report.differences.into_iter().map(|one| shape::PaymentDifference {
        gateway_ref: one.gateway_ref,
        payment_id: one.payment_id,
        kind: one.kind,
        ours: one.ours,
        theirs: one.theirs,
    });
    shape::ReconcileReport {
        checked: report.checked,
        repaired: repaired.collect(),
        let_go: report.let_go,
        differences: differences.collect(),
        left: report.left,
        complete: report.complete,
    }
}

fn word(fact: &GatewayFact) -> &'static str {
    match fact {
        GatewayFact::Authorized { .. } => "authorized",
        GatewayFact::ActionRequired { .. } => "action_required",
        GatewayFact::Declined { .. } => "declined",
        GatewayFact::Captured { .. } => "captured",
        GatewayFact::CaptureFailed { .. } => "capture_failed",
        GatewayFact::Voided => "voided",
        GatewayFact::VoidFailed { .. } => "void_failed",
        GatewayFact::Refunded { .. } => "refunded",
        GatewayFact::RefundFailed { .. } => "refund_failed",
        GatewayFact::DisputeOpened { .. } => "dispute_opened",
        GatewayFact::DisputeClosed { .. } => "dispute_closed",
    }
}
