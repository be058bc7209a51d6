//! Takes reports of reviews, replies, dishes and pictures, also from people without a login.

use crate::http::AppState;
use crate::http::middleware::limits::Origin;
use crate::http::request::auth::Person;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::reasons::seal_words;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::decisions::{ContentKind, ContentReportRequest, ContentReported};
use axum::extract::{FromRequestParts, State};
use axum::http::request::Parts;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use domain::Actor;
use domain::decision::{Content, DecisionCommand, DecisionSubject, ReportContent};
use domain::time::DAY_MS;
use node_outbound::links::decision_url;
use storage::CityView;

/// The sender of a report, if they are logged in.
pub(super) struct Reporter(Option<Person>);

impl FromRequestParts<AppState> for Reporter {
    type Rejection = ApiError;

    async fn from_request_parts(request: &mut Parts, parts: &AppState) -> ApiResult<Self> {
        if !request.headers.contains_key(header::AUTHORIZATION) {
            return Ok(Self(None));
        }
        Ok(Self(Some(Person::from_request_parts(request, parts).await?)))
    }
}

/// Report a review, reply, dish or picture to the operators
///
/// A login is optional, and brings a message about the outcome. Each confirmed account, or else
/// each network, can send 10 reports a day.
#[utoipa::path(post, path = "/reports", tag = "ratings",
    security(()),
    request_body = ContentReportRequest,
    responses((status = 201, body = ContentReported, description = "Done")))]
pub(super) async fn report_content(
    State(parts): State<AppState>,
    Reporter(person): Reporter,
    origin: Origin,
    log: Log,
    reads: Reads,
    Json(body): Json<ContentReportRequest>,
) -> ApiResult<impl IntoResponse> {
    let (view, now) = (reads.newest().await?.view, parts.clock.now());
    let rule = "must name content that this restaurant's page shows";
    let content = content_of(&view, &body)?
        .ok_or_else(|| ApiError::field(Code::FieldInvalid, "/id", rule))?;
    let by = person.as_ref().map(|it| it.account.id);
    let text = body.text.filter(|it| !it.trim().is_empty());
    let text = text
        .map(|it| seal_words(&parts.vault, &view, by.map(DecisionSubject::Account), "/text", &it))
        .transpose()?
        .unwrap_or_default();
    let known = person.as_ref().filter(|it| it.account.verified_at.is_some());
    let sender = known.map_or_else(|| origin.network().to_vec(), |it| it.account.id.0.to_vec());
    let from =
        parts.vault.digest(&[&b"reports"[..], &(now.0 / DAY_MS).to_be_bytes(), &sender].concat());
    let wish = ReportContent { content, reason: body.reason, text, from };
    let place = |view: &CityView, at| {
        wish.place(view, by, at).map_err(|error| ApiError::internal("counting reports", &error))
    };
    let done = match view.decision(place(&view, now)??)? {
        Some(made) => WriteResult { index: made.revision, changed: false },
        None => {
            log.propose(
                person.map_or(Actor::Anyone, |it| it.caller.actor()),
                DecisionCommand::Report(wish.clone()).into(),
            )
            .await?
        }
    };
    // Another report may have taken the id meanwhile, and the log's day may be another one.
    let view = reads.after_write(done.index).await?.view;
    for at in [0, DAY_MS, -DAY_MS].map(|ms| now.plus_ms(ms)) {
        if let Ok(decision_id) = place(&view, at)?
            && view.decision(decision_id)?.is_some()
        {
            let url = decision_url(&parts.facts, &parts.vault, decision_id);
            return Ok((
                StatusCode::CREATED,
                done,
                axum::Json(ContentReported { decision_id, url }),
            ));
        }
    }
    Err(ApiError::new(Code::VerdictUnknown))
}

fn content_of(view: &CityView, body: &ContentReportRequest) -> ApiResult<Option<Content>> {
    let (at, id) = (body.restaurant_id, body.id.as_deref().unwrap_or_default());
    let Some(restaurant) = view.restaurant(at)?.filter(|it| it.approved) else { return Ok(None) };
    let rating = id
        .parse()
        .ok()
        .map(|id| view.rating(id))
        .transpose()?
        .flatten()
        .filter(|it| it.restaurant_id == at);
    let dish = id.parse().ok().map(|id| view.dish(at, id)).transpose()?.flatten();
    let picture = if id.is_empty() {
        restaurant.profile.picture
    } else {
        dish.as_ref().and_then(|it| it.image)
    };
    Ok(match body.content {
        ContentKind::Review => rating.map(|it| Content::Review(it.id)),
        ContentKind::Reply => rating.map(|it| Content::Reply(it.id)),
        ContentKind::Dish => dish.map(|it| Content::Dish(at, it.id)),
        ContentKind::Picture => picture.map(|hash| Content::Picture(at, hash)),
    })
}
