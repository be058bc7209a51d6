//! Shows a decision to its subject, and with more details to operators.

use crate::http::AppState;
use crate::http::request::error::{ApiError, ApiResult};
use api::decisions::{ContentKind, DecisionKind, DecisionTask, DecisionView};
use api::wire::Time;
use domain::decision::{Content, DecisionRecord, DecisionSubject, Matter};
use domain::ids::RestaurantId;
use domain::moderation::BanSubject;
use domain::quality::QualityCounter;
use node_people::vault::Vault;
use node_process::facts::CityFacts;
use storage::{CityView, DecisionList, PAGE};

pub(super) fn applies(view: &CityView, it: &DecisionRecord) -> ApiResult<bool> {
    let is_rate =
        |it: &DecisionRecord| matches!(it.matter, Matter::Commission { millionths: Some(_), .. });
    if is_rate(it) {
        let own = view.decisions(DecisionList::Of(it.subject.as_slice()), None, PAGE)?.decisions;
        return Ok(!own.iter().any(|other| is_rate(other) && other.revision > it.revision));
    }
    it.applies(&view.recent()).map_err(|error| ApiError::internal("reading a decision", &error))
}

pub(super) fn for_subject(
    facts: &CityFacts,
    vault: &Vault,
    view: &CityView,
    it: &DecisionRecord,
) -> ApiResult<DecisionView> {
    let opened = |text: &str| Some(vault.open_reason(text)).filter(|it| !it.is_empty());
    let mut shown = DecisionView {
        decision_id: it.id,
        kind: kind(it.matter),
        state: it.state,
        at: Time(it.at),
        automatic: it.by.is_none(),
        applies: applies(view, it)?,
        can_ask_review: it.is_reviewable(),
        explanation: opened(&it.explanation),
        until: None,
        measure: None,
        points: None,
        amount: None,
        cause: None,
        lowers_score: it.marks.iter().any(|it| *it != QualityCounter::Orders),
        order_number: it.order_id.map(|id| id.number()),
        restaurant_name: None,
        content: None,
        content_text: None,
        report_reason: None,
        commission_millionths: None,
        effective_from: None,
        request: opened(&it.request),
        answer_by: it.due_at().map(Time),
        answer: opened(&it.answer),
    };
    let mut restaurant =
        if let Some(DecisionSubject::Restaurant(id)) = it.subject { Some(id) } else { None };
    match it.matter {
        Matter::Ban { until, .. } => shown.until = until.map(Time),
        Matter::Measure { step, until, points } => {
            (shown.measure, shown.until, shown.points) = (Some(step), until.map(Time), points)
        }
        Matter::Pay { amount, cause, .. } => {
            (shown.amount, shown.cause) = (Some(facts.money(amount)), Some(cause))
        }
        Matter::Commission { millionths, from } => {
            (shown.commission_millionths, shown.effective_from) = (millionths, Some(Time(from)))
        }
        Matter::Hidden(content) => {
            let (kind, at, text) = read(vault, view, content)?;
            (shown.content, restaurant, shown.content_text) = (Some(kind), at, text);
        }
        Matter::Report { content, reason, .. } => {
            let (kind, at, _) = read(vault, view, content)?;
            (shown.content, restaurant, shown.report_reason) = (Some(kind), at, Some(reason));
        }
        // Their scores would teach a cheat the thresholds.
        Matter::Quarantine { .. } | Matter::Fraud(_) | Matter::Application => {}
    }
    shown.restaurant_name = restaurant
        .map(|id| view.restaurant(id))
        .transpose()?
        .flatten()
        .map(|it| it.profile.name.clone());
    Ok(shown)
}

pub(super) fn for_operators(
    parts: &AppState,
    view: &CityView,
    it: &DecisionRecord,
) -> ApiResult<DecisionTask> {
    let (mut decision, mut picture) = (for_subject(&parts.facts, &parts.vault, view, it)?, None);
    if let Matter::Report { content, .. } | Matter::Hidden(content) = it.matter {
        decision.content_text = read(&parts.vault, view, content)?.2;
        if let Content::Picture(_, hash) = content {
            picture = Some(hash);
        }
    }
    let name = |id| view.account(id).map(|it| it.and_then(|it| parts.vault.open(id, &it.name)));
    let (subject, subject_name) = match it.subject {
        Some(DecisionSubject::Account(id)) => (Some(id.to_string()), name(id)?),
        Some(DecisionSubject::Courier(id)) => (
            Some(id.to_string()),
            view.courier(id)?.map(|it| name(it.account_id)).transpose()?.flatten(),
        ),
        Some(DecisionSubject::Restaurant(id)) => {
            (Some(id.to_string()), decision.restaurant_name.clone())
        }
        None => (None, None),
    };
    Ok(DecisionTask {
        decision,
        subject,
        subject_name,
        order_id: it.order_id,
        picture,
        can_reverse: it.is_reversible(),
        decided_by: it.by.map(name).transpose()?.flatten(),
        remark: remark(view, it)?
            .map(|it| parts.vault.open_reason(&it))
            .filter(|it| !it.is_empty()),
        score: if let Matter::Quarantine { score } = it.matter { Some(score) } else { None },
    })
}

/// Finds the encrypted reason that the operator has written for colleagues.
fn remark(view: &CityView, it: &DecisionRecord) -> ApiResult<Option<String>> {
    let (ban, measure) = match (it.matter, it.subject) {
        (Matter::Pay { refund_id: Some(id), .. }, _) => {
            return Ok(view.refund(id)?.map(|it| it.reason.clone()));
        }
        (_, Some(DecisionSubject::Account(id))) => {
            (view.account(id)?.and_then(|it| it.ban.clone()), None)
        }
        (_, Some(DecisionSubject::Courier(id))) => {
            view.courier(id)?.map(|it| (it.ban.clone(), it.measure.clone())).unwrap_or_default()
        }
        (_, Some(DecisionSubject::Restaurant(id))) => {
            view.restaurant(id)?.map(|it| (it.ban.clone(), it.measure.clone())).unwrap_or_default()
        }
        (_, None) => (None, None),
    };
    // A later ban or measure has replaced the reason of an earlier one.
    let ban = ban.filter(|ban| matches!(it.matter, Matter::Ban { .. }) && ban.at == it.at);
    let measure =
        measure.filter(|own| matches!(it.matter, Matter::Measure { .. }) && own.at == it.at);
    Ok(ban.map(|it| it.reason.clone()).or(measure.map(|it| it.reason.clone())))
}

/// Reads the kind, the restaurant and the present text of content.
fn read(
    vault: &Vault,
    view: &CityView,
    content: Content,
) -> ApiResult<(ContentKind, Option<RestaurantId>, Option<String>)> {
    Ok(match content {
        Content::Review(id) => {
            let found = view.rating(id)?;
            (
                ContentKind::Review,
                found.as_ref().map(|it| it.restaurant_id),
                found.and_then(|it| vault.open(it.customer_id, &it.words)),
            )
        }
        Content::Reply(id) => {
            let found = view.rating(id)?;
            (
                ContentKind::Reply,
                found.as_ref().map(|it| it.restaurant_id),
                found.and_then(|it| Some(it.reply.clone()?.text)),
            )
        }
        Content::Dish(at, id) => {
            let texts = view.dish(at, id)?.map(|it| {
                Vec::from_iter(it.title.values().chain(it.description.values()).cloned())
            });
            (ContentKind::Dish, Some(at), texts.map(|it| it.join(" · ")))
        }
        Content::Picture(at, _) => (ContentKind::Picture, Some(at), None),
    })
}

fn kind(matter: Matter) -> DecisionKind {
    match matter {
        Matter::Ban { of: BanSubject::Account(_), .. } => DecisionKind::AccountBan,
        Matter::Ban { of: BanSubject::Restaurant(_), .. } => DecisionKind::RestaurantBan,
        Matter::Ban { of: BanSubject::Courier(_), .. } => DecisionKind::CourierBan,
        Matter::Ban { of: BanSubject::Device(_), .. } => DecisionKind::DeviceBan,
        Matter::Ban { of: BanSubject::Card(_), .. } => DecisionKind::CardBan,
        Matter::Measure { .. } => DecisionKind::Measure,
        Matter::Quarantine { .. } => DecisionKind::Quarantine,
        Matter::Pay { .. } => DecisionKind::Pay,
        Matter::Hidden(_) => DecisionKind::Hidden,
        Matter::Application => DecisionKind::Application,
        Matter::Fraud(_) => DecisionKind::Fraud,
        Matter::Commission { .. } => DecisionKind::Commission,
        Matter::Report { .. } => DecisionKind::Report,
    }
}
