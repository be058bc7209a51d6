//! Uploads and serves pictures. The content behind a picture's URL never changes.

use crate::http::AppState;
use crate::http::request::auth::{Caller, Person};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::is_known;
use crate::http::request::params::{self, Params};
use crate::http::request::reading::Reads;
use crate::http::request::upload_quota::UploadSize;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::images as shape;
use api::problem::Problem;
use axum::body::Bytes;
use axum::extract::{FromRequest, Path, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use domain::Command;
use domain::account::OperatorRole;
use domain::ids::{CityNumber, DecisionId};
use domain::image::{Image, ImageHash};
use node_people::pictures::{self, PictureAudience, PictureError};
use node_people::vault::Vault;
use serde::Deserialize;
use std::sync::Arc;

/// Amount of upload quota that is reserved for one picture whose size is not known yet.
pub(crate) const ONE: UploadSize = UploadSize { pictures: 1, bytes: 0 };

/// Query of a picture upload. With `?private=true` the picture is not public.
#[derive(Debug, Deserialize)]
pub(super) struct Upload {
    #[serde(default)]
    private: bool,
}

/// Bytes of a JPEG, PNG or WebP picture.
#[derive(Debug)]
pub(crate) struct RawPicture(pub(crate) Bytes);

impl<S: Send + Sync> FromRequest<S> for RawPicture {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        let kind = request.headers().get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
        let kind = kind.unwrap_or_default().split(';').next().unwrap_or_default().trim();
        let known = ["image/jpeg", "image/png", "image/webp", "application/octet-stream"];
        if !known.iter().any(|known| kind.eq_ignore_ascii_case(known)) {
            let rule = "send the picture itself as image/jpeg, image/png or image/webp";
            return Err(ApiError::because(Code::MediaTypeUnsupported, rule));
        }
        Bytes::from_request(request, state).await.map(Self).map_err(|refused| {
            if refused.status() == StatusCode::PAYLOAD_TOO_LARGE {
                ApiError::because(Code::TooLarge, "a picture must be at most 8 MiB")
            } else {
                ApiError::because(Code::BodyMalformed, "the body is incomplete")
            }
        })
    }
}

impl From<PictureError> for ApiError {
    fn from(error: PictureError) -> Self {
        match error {
            PictureError::Unreadable | PictureError::Cut => {
                Self::because(Code::MediaTypeUnsupported, error.to_string())
            }
            PictureError::TooLarge => Self::because(Code::TooLarge, error.to_string()),
            PictureError::Busy => {
                Self::because(Code::Shedding, error.to_string()).retry_after_ms(1_000)
            }
            PictureError::Closed(error) => error.into(),
            PictureError::Failed(error) => Self::internal("unpacking a picture", &error),
        }
    }
}

/// Upload a picture for a menu, a restaurant or a claim
///
/// JPEG, PNG or WebP in the body, up to 8 MiB and 25 million pixels. It is turned upright, its
/// metadata is removed, and it is stored in widths of 320, 640 and 1280 pixels, at most 1280
/// high. The same picture gets the same name. A private picture belongs to a claim and is shown
/// only to the people involved, never under `/img`. A city may delete private and unused pictures
/// after some months. Upload a proof of delivery with `POST
/// /v1/delivery/{id}/order/{order_id}/proof` instead.
#[utoipa::path(post, path = "/images", tag = "images",
    params(("private" = Option<bool>, Query,
        description = "`true` for a picture of a claim, which is not public; public if absent")),
    request_body(content = Vec<u8>, content_type = "image/jpeg"),
    responses((status = 201, body = shape::PictureTaken, description = "Saved"),
        (status = 413, body = Problem, description = "Too many bytes or pixels"),
        (status = 415, body = Problem, description = "Not a readable picture")))]
pub(super) async fn upload(
    State(parts): State<AppState>,
    person: Person,
    log: Log,
    reads: Reads,
    Params(asked): Params<Upload>,
    RawPicture(bytes): RawPicture,
) -> ApiResult<impl IntoResponse> {
    let (vault, pictures) = (&parts.vault, &parts.pictures);
    let (caller, private) = (person.caller, asked.private);
    let seen_by = if private { PictureAudience::Owner } else { PictureAudience::Everybody };
    let hash = pictures::name(vault, caller.account_id(), &bytes, seen_by);
    let here = reads.here().image(hash)?;
    let is_same = |it: &Arc<Image>| it.private == private && (!private || is_own(&caller, it));
    let done = match here.filter(is_same) {
        // The picture is already stored, so it is not processed again.
        Some(image) => WriteResult { index: image.revision, changed: false },
        None => {
            let bringing = log.bring(caller.account_id(), ONE)?;
            let wish = pictures.wish(vault, caller.account_id(), bytes, seen_by).await?;
            let done = log.propose(caller.actor(), Command::PutImage(Box::new(wish))).await?;
            bringing.commit();
            done
        }
    };
    let picture = (!private).then(|| parts.facts.picture(hash));
    let answer = axum::Json(shape::PictureTaken { hash, private, picture });
    Ok((StatusCode::CREATED, done, answer))
}

/// Get a picture of a restaurant or dish
///
/// The name is `{hash}-{width}.jpg`, with a width of 320, 640 or 1280. A picture never changes, so
/// cache it without a limit.
#[utoipa::path(get, path = "/img/{name}", tag = "images", security(()),
    params(("name" = String, Path,
        description = "Name of the picture as {hash}-{width}.jpg, from `urls` in other answers",
        example = "8f14e45fceea167a5a36dedd4bea2543-640.jpg")),
    responses((status = 200, body = Vec<u8>, content_type = "image/jpeg",
        description = "The picture"),
        (status = 304, description = "Your copy is current"),
        (status = 404, body = Problem, description = "Not found, or private")))]
pub(super) async fn show(
    State(vault): State<Vault>,
    State(city): State<CityNumber>,
    reads: Reads,
    headers: HeaderMap,
    Path(name): Path<String>,
) -> ApiResult<Response> {
    let unknown = || ApiError::new(Code::ImageUnknown);
    let (hash, width) = parse(&name).ok_or_else(unknown)?;
    let tag = format!("\"{hash}-{width}\"");
    let image = found(&reads, hash).await?.filter(|image| !image.private).ok_or_else(unknown)?;
    if reads
        .here()
        .decision(DecisionId::of_picture(city, hash))?
        .is_some_and(|it| it.is_reversible())
    {
        return Err(unknown());
    }
    let mut response = StatusCode::NOT_MODIFIED.into_response();
    if !is_known(&headers, &tag) {
        let file = pictures::file(&vault, &image, width).ok_or_else(unknown)?;
        response = jpeg(file);
    }
    let forever = HeaderValue::from_static("public, max-age=31536000, immutable");
    response.headers_mut().insert(header::CACHE_CONTROL, forever);
    if let Ok(tag) = HeaderValue::from_str(&tag) {
        response.headers_mut().insert(header::ETAG, tag);
    }
    Ok(response)
}

/// Requested width of a private picture.
#[derive(Debug, Deserialize)]
pub(crate) struct WidthQuery {
    pub(crate) width: Option<u32>,
}

/// Get a private picture, such as the photo of a claim
///
/// For the person who uploaded it and for operators. Others get it through the delivery or claim
/// that it belongs to.
#[utoipa::path(get, path = "/images/{hash}", tag = "images",
    params(("hash" = String, Path, description = "`hash` from the answer to the upload"),
        ("width" = Option<u32>, Query, description = "Maximum width in pixels; 1280 if absent")),
    responses((status = 200, body = Vec<u8>, content_type = "image/jpeg",
        description = "The picture")))]
pub(super) async fn show_to_owner(
    State(parts): State<AppState>,
    person: Person,
    reads: Reads,
    Params(asked): Params<WidthQuery>,
    Path(hash): Path<String>,
) -> ApiResult<Response> {
    let hash: ImageHash = params::id(&hash, Code::ImageUnknown)?;
    let operator = person.account.operator >= Some(OperatorRole::Support);
    let image = found(&reads, hash).await?;
    let image = image.filter(|image| operator || is_own(&person.caller, image));
    closed(&parts, image, asked.width).await
}

fn is_own(caller: &Caller, image: &Image) -> bool {
    image.owner == caller.account_id()
}

/// Answers with a private picture. The caller has checked permission.
///
/// # Errors
/// `image_unknown` if there is no picture, or if it cannot be decrypted.
pub(crate) async fn closed(
    parts: &AppState,
    image: Option<Arc<Image>>,
    width: Option<u32>,
) -> ApiResult<Response> {
    let unknown = || ApiError::new(Code::ImageUnknown);
    let image = parts.reader.view().with_files(image.ok_or_else(unknown)?)?;
    let file = parts.pictures.fitting(&parts.vault, &image, width.unwrap_or(u32::MAX)).await?;
    let mut response = jpeg(file.ok_or_else(unknown)?);
    let never = HeaderValue::from_static("private, no-store");
    response.headers_mut().insert(header::CACHE_CONTROL, never);
    Ok(response)
}

/// Finds a picture by its hash. If this replica lacks it, waits for the newest log entries and
/// looks again.
async fn found(reads: &Reads, hash: ImageHash) -> ApiResult<Option<Arc<Image>>> {
    if let Some(image) = reads.browsing().await?.view.image(hash)? {
        return Ok(Some(image));
    }
    Ok(reads.newest().await?.view.image(hash)?)
}

fn parse(name: &str) -> Option<(ImageHash, u32)> {
    let (hash, width) = name.strip_suffix(".jpg")?.split_once('-')?;
    let width = width.parse().ok().filter(|width| shape::WIDTHS.contains(width))?;
    let hash: ImageHash = hash.parse().ok()?;
    // Accepts only one way to write a URL, so that caches store each picture once.
    (name == format!("{hash}-{width}.jpg")).then_some((hash, width))
}

fn jpeg(file: Vec<u8>) -> Response {
    let nosniff = (header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    ([(header::CONTENT_TYPE, "image/jpeg"), nosniff], file).into_response()
}
