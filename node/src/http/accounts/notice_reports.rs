//! Reports that a message has arrived or failed: receipts of browsers, and callbacks of Twilio.

use super::notices::about;
use crate::http::AppState;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::notices::ReceiptRequest;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use domain::ids::NoticeId;
use domain::notice::{
    Channel, Notice, NoticeAttempt, NoticeCommand, Recipient, RecordNotices, TriedNotice, TryResult,
};
use domain::{Actor, Cursor};
use node_outbound::notices::{DeliveryReport, People, PushReceipt};
use std::time::Duration;

/// Longest wait for the log entry about a push message, which follows the message.
const RECORDED_WITHIN: Duration = Duration::from_secs(4);

/// Confirm that a push message has arrived
///
/// For the service worker of an app; needs no login. Without it, an urgent message goes on by SMS
/// or e-mail after 30 seconds.
#[utoipa::path(post, path = "/notices/{id}/received", tag = "accounts", security(()),
    params(("id" = String, Path, description = "`id` of the push message, ntc_..")),
    request_body = ReceiptRequest,
    responses((status = 204, description = "Confirmed")))]
pub(super) async fn received(
    State(parts): State<AppState>,
    log: Log,
    Path(id): Path<String>,
    Json(body): Json<ReceiptRequest>,
) -> ApiResult<StatusCode> {
    let push = params::id(&id, Code::NoticeUnknown)?;
    let receipt = PushReceipt::read(&parts.vault, push, &body.receipt);
    let PushReceipt { event, account_id } = receipt.ok_or_else(|| {
        ApiError::field(Code::FieldInvalid, "/receipt", "must be that of this push message")
    })?;
    let mut applied = parts.city.applied_watch();
    let is_recorded = |_: &_| {
        parts.reader.view().notified().is_ok_and(|it| it.is_some_and(|it| it.through >= event))
    };
    let recorded = tokio::time::timeout(RECORDED_WITHIN, applied.wait_for(is_recorded)).await;
    if !recorded.is_ok_and(|waited| waited.is_ok()) {
        return Err(ApiError::new(Code::Behind).retry_after_ms(1_000));
    }
    for channel in [Channel::Sms, Channel::Email] {
        let id = NoticeId::of(parts.number, event, Recipient::Account(account_id), channel);
        let waits = |it: &Notice| it.kind.needs_receipt() && it.next_at.is_some();
        let next = parts.reader.view().notice(id)?.filter(|it| waits(it) && it.sending.is_none());
        if let Some(next) = next {
            settle(&log, TriedNotice { id, tries: next.tries, result: TryResult::Done }).await?;
        }
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Receive Twilio's report of a text message or call
///
/// Twilio calls this by itself, at the first of `http.public_urls`.
#[utoipa::path(post, path = "/notices/{id}/twilio/{attempt}", tag = "accounts", security(()),
    params(("id" = String, Path, description = "Message id, ntc_.."),
        ("attempt" = u32, Path, description = "Number of earlier attempts to send the message"),
        ("X-Twilio-Signature" = String, Header, description = "Signature with the Auth Token")),
    request_body(content = String, content_type = "application/x-www-form-urlencoded",
        description = "Twilio's status callback", example = "MessageStatus=delivered"),
    responses((status = 204, description = "Recorded")))]
pub(super) async fn twilio(
    State(parts): State<AppState>,
    log: Log,
    reads: Reads,
    Path((id, tries)): Path<(String, String)>,
    headers: HeaderMap,
    form: Bytes,
) -> ApiResult<StatusCode> {
    let id: NoticeId = params::id(&id, Code::NoticeUnknown)?;
    let tries = tries.parse().map_err(|_| ApiError::new(Code::NoticeUnknown))?;
    let signature = headers.get("x-twilio-signature").and_then(|it| it.to_str().ok());
    let origins = [parts.about.nodes.all(), vec![parts.facts.own_url.clone()]].concat();
    let is_stored = reads.here().notice(id)?.is_some();
    let report = parts.providers().twilio().zip(signature).and_then(|(twilio, signature)| {
        twilio.report(&origins, NoticeAttempt { id, tries }, is_stored, signature, &form)
    });
    let wrong = "X-Twilio-Signature does not match notices.twilio.token_file and http.public_urls";
    let report = report.ok_or_else(|| ApiError::because(Code::SignatureWrong, wrong))?;
    let notice = reads.newest().await?.view.notice(id)?.filter(|it| it.next_at.is_some());
    let Some(notice) = notice else { return Ok(StatusCode::NO_CONTENT) };
    // An earlier attempt that arrives after all makes the next one needless.
    if report == DeliveryReport::Delivered || (notice.tries == tries && notice.sending.is_some()) {
        let has_failed = matches!(report, DeliveryReport::Failed(_));
        let result = {
            let (view, now) = (parts.reader.view(), parts.clock.now());
            let (vault, facts, providers) = (&parts.vault, &*parts.facts, &parts.providers());
            let people = People { view: &view, vault, facts, now, providers };
            let result = people.or_by_mail(&notice, node_leader::settled_by(report, now));
            result.map_err(|error| ApiError::internal("reading a recipient", &error))?
        };
        if settle(&log, TriedNotice { id, tries: notice.tries, result }).await? && has_failed {
            parts.metrics.notice(notice.channel, "failed");
        }
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Records a result, and returns whether it was new.
async fn settle(log: &Log, tried: TriedNotice) -> ApiResult<bool> {
    let (from, to, tried) = (Cursor::START, Cursor::START, vec![tried]);
    let record = RecordNotices { from, to, keep: vec![], tried, forget: vec![], gone: vec![] };
    Ok(log.propose(Actor::System, about(NoticeCommand::Record(record))).await?.changed)
}
