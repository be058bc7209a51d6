//! Delivery at the customer's door: photos and signatures as proof, and attempts to contact the
//! customer.

use super::steps::Steps;
use crate::http::orders::render::OrderAudience;
use crate::http::orders::visible;
use crate::http::request::auth::Person;
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::{ReadSnapshot, Reads};
use crate::http::site::images::{self, RawPicture, WidthQuery};
use api::codes::Code;
use api::deliveries as shape;
use api::problem::Problem;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use domain::Command;
use domain::account::OperatorRole;
use domain::delivery::{AttachProof, LogContact, StoredProof};
use domain::ids::{DeliveryId, OrderId};
use domain::image::ImageHash;
use node_people::pictures::{self, PictureAudience, Pictures};
use serde::Deserialize;

/// Query of an upload of a proof of delivery: its kind, such as photo or signature, and the number
/// that identifies the courier's current assignment (`fence`).
#[derive(Debug, Deserialize)]
pub(super) struct ProofQuery {
    kind: shape::ProofKind,
    fence: Option<u32>,
}

/// Record an attempt to reach a customer who does not come to the door
///
/// After two attempts and 8 minutes at the door the customer counts as absent.
#[utoipa::path(post, path = "/delivery/{id}/order/{order_id}/contact", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("order_id" = String, Path, description = "Order id, ord_..")),
    request_body = shape::ContactRequest,
    responses((status = 200, body = Confirmation, description = "Recorded")))]
pub(super) async fn contact(
    steps: Steps,
    Path(path): Path<(String, String)>,
    Json(body): Json<shape::ContactRequest>,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let event_id = steps.event(&body.event_id)?;
    let courier_id = steps.courier.courier_id;
    let wish = LogContact { courier_id, order_id, fence: body.fence, event_id };
    let done = steps.log.propose(steps.courier.caller.actor(), Command::LogContact(wish)).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

/// Upload a photo or signature as proof of delivery
///
/// A photo of the food at the door, or a signature, as JPEG, PNG or WebP in the body. Possible from
/// pickup until the delivery ends. A new picture of the same kind replaces the old one.
#[utoipa::path(post, path = "/delivery/{id}/order/{order_id}/proof", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("order_id" = String, Path, description = "Order id, ord_.."),
        ("kind" = shape::ProofKind, Query, description = "Kind of the picture: photo or signature"),
        ("fence" = Option<u32>, Query,
            description = "`fence` of the assignment; the current one if absent")),
    request_body(content = Vec<u8>, content_type = "image/jpeg"),
    responses((status = 200, body = shape::ProofTaken, description = "Saved"),
        (status = 413, body = Problem, description = "Too many bytes or pixels"),
        (status = 415, body = Problem, description = "Not a readable picture")))]
pub(super) async fn proof(
    State(pictures): State<Pictures>,
    steps: Steps,
    Path(path): Path<(String, String)>,
    Params(said): Params<ProofQuery>,
    RawPicture(bytes): RawPicture,
) -> ApiResult<impl IntoResponse> {
    let order_id: OrderId = params::id(&path.1, Code::OrderUnknown)?;
    let courier_id = steps.courier.courier_id;
    let ReadSnapshot { view, .. } = steps.reads.newest().await?;
    let delivery = view.delivery(DeliveryId::of(order_id))?;
    let delivery = delivery.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
    let caller = &steps.courier.caller;
    let seen_by = PictureAudience::Customer(delivery.customer_id, order_id);
    let hash = pictures::name(&steps.vault, caller.account_id(), &bytes, seen_by);
    let (photo, signature) = match said.kind {
        shape::ProofKind::Photo => (Some(hash), None),
        shape::ProofKind::Signature => (None, Some(hash)),
    };
    let proven = delivery.proven;
    // A proof that was already attached is confirmed again, even if the delivery has ended since.
    if photo.or(proven.photo) != proven.photo || signature.or(proven.signature) != proven.signature
    {
        // Checks permission before the picture is processed, so that no picture is stored for a
        // finished delivery.
        delivery.may_show(courier_id, said.fence)?;
        let bringing = steps.log.bring(caller.account_id(), images::ONE)?;
        let wish = pictures.wish(&steps.vault, caller.account_id(), bytes, seen_by).await?;
        steps.log.propose(caller.actor(), Command::PutImage(Box::new(wish))).await?;
        bringing.commit();
    }
    let wish = AttachProof { courier_id, order_id, fence: said.fence, photo, signature };
    let done = steps.log.propose(caller.actor(), Command::AttachProof(wish)).await?;
    Ok((done, axum::Json(shape::ProofTaken { index: done.index, hash })))
}

/// Get the photo or signature that proves a delivery
///
/// For the order's customer, its courier and operators, and for the shop that has requested the
/// courier. Other restaurants and auditors cannot see it.
#[utoipa::path(get, path = "/order/{order_id}/proof/{kind}", tag = "orders",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("kind" = String, Path,
            description = "Kind of the picture: photo or signature", example = "photo"),
        ("width" = Option<u32>, Query, description = "Maximum width in pixels; 1280 if absent")),
    responses((status = 200, body = Vec<u8>, content_type = "image/jpeg",
        description = "The picture"),
        (status = "default", body = Problem, description = "Not found, or you may not see it")))]
pub(super) async fn shown(
    State(parts): State<crate::http::AppState>,
    person: Person,
    reads: Reads,
    Path((order_id, kind)): Path<(String, String)>,
    Params(asked): Params<WidthQuery>,
) -> ApiResult<Response> {
    let ReadSnapshot { view, .. } = reads.current().await?;
    let (order, eyes) = visible(&view, &person.account, &order_id)?;
    let delivery = view.delivery(DeliveryId::of(order.id))?;
    let holder = delivery.as_ref().and_then(|delivery| delivery.status.holder());
    let has_carried = holder.is_some() && holder == person.account.courier;
    let is_auditor = person.account.operator == Some(OperatorRole::Auditor);
    match eyes {
        OrderAudience::Operator if is_auditor && !has_carried => {
            let why = "auditors cannot see the proof of delivery";
            return Err(ApiError::because(Code::Forbidden, why));
        }
        OrderAudience::Customer | OrderAudience::Operator | OrderAudience::Courier => {}
        OrderAudience::Kitchen if order.is_courier_request() => {}
        OrderAudience::Kitchen => {
            return Err(ApiError::because(
                Code::Forbidden,
                "restaurants cannot see the proof of delivery",
            ));
        }
    }
    let hash = delivery.and_then(|delivery| named(&kind, &delivery.proven));
    let image = hash.map(|hash| view.image(hash)).transpose()?.flatten();
    images::closed(&parts, image, asked.width).await
}

pub(crate) fn named(kind: &str, proven: &StoredProof) -> Option<ImageHash> {
    match kind {
        "photo" => proven.photo,
        "signature" => proven.signature,
        _ => None,
    }
}
