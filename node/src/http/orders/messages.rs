//! Messages in an order. They reach their readers as a part of the order, or of a courier's work.

use super::correcting::CorrectionContext;
use super::delivery_of;
use crate::http::request::body::KeyedJson;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::orders::Order as OrderShape;
use api::orders::corrections as shape;
use api::wire::Time;
use axum::response::Response;
use domain::Rule;
use domain::correction::{CorrectionCommand, MessageParty, OrderMessage, SendMessage};
use domain::ids::AccountId;
use domain::limits::MESSAGE_LETTERS;
use domain::order::Order;
use node_people::vault::Vault;
use serde_json::json;
use storage::CityView;

/// Send a message in an order
///
/// For its customer, its courier and support, up to 20 each. The order's `conversation` has the
/// messages and the possible recipients. They are deleted when the order ends, but a question to
/// support that has no answer stays, and can still be answered.
#[utoipa::path(post, path = "/order/{order_id}/messages", tag = "orders",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("Idempotency-Key" = Option<String>, Header,
            description = "Any unique text; the same key is executed only once")),
    request_body = shape::MessageRequest,
    responses((status = 200, body = OrderShape, description = "The order, with the message")))]
pub(super) async fn send_message(
    context: CorrectionContext,
    KeyedJson { body, key, request }: KeyedJson<shape::MessageRequest>,
) -> ApiResult<Response> {
    let text = body.text.as_deref().map(str::trim).filter(|it| !it.is_empty());
    if text.is_some() == body.phrase.is_some()
        || text.is_some_and(|it| it.chars().count() > MESSAGE_LETTERS)
    {
        let rule = format!("send either a phrase, or a text of 1 to {MESSAGE_LETTERS} letters");
        return Err(ApiError::field(Code::FieldInvalid, "/text", rule));
    }
    let content = context
        .parts
        .vault
        .seal(context.person.account.id, &json!((text, body.phrase)).to_string())?;
    let wish = SendMessage {
        order_id: context.order_id()?,
        key: context.key(key, request)?,
        to: body.to,
        content,
    };
    context.propose(CorrectionCommand::SendMessage(wish)).await
}

/// Decrypts a message. `None` if its author is erased.
fn opened(vault: &Vault, message: &OrderMessage) -> Option<shape::OrderMessage> {
    let (text, phrase) =
        serde_json::from_str(&vault.open(message.author, &message.content)?).ok()?;
    Some(shape::OrderMessage {
        at: Time(message.at),
        from: message.from,
        to: message.to,
        text,
        phrase,
    })
}

/// Returns the messages that a party sees. `None` below feature level 4, and after the order's end
/// if the party has none left.
pub(crate) fn conversation(
    view: &CityView,
    vault: &Vault,
    order: &Order,
    party: MessageParty,
) -> ApiResult<Option<shape::Conversation>> {
    let is_over = order.status.state().is_terminal();
    if (is_over && order.corrections.messages.is_empty()) || !view.has_rule(Rule::Corrections)? {
        return Ok(None);
    }
    let delivery = delivery_of(view, order)?;
    let holder = order.courier_in_messages(delivery.as_ref().and_then(|it| it.status.holder()));
    let seen = order.corrections.messages.iter().filter(|it| it.is_seen_by(party, holder));
    let messages = seen.filter_map(|it| opened(vault, it)).collect();
    let may_write_to = order.recipients(party, delivery.as_deref());
    Ok((!is_over || !may_write_to.is_empty())
        .then_some(shape::Conversation { messages, may_write_to }))
}

/// Collects the messages of one author for their export.
pub(crate) fn written_by(
    view: &CityView,
    vault: &Vault,
    author: AccountId,
) -> ApiResult<Vec<shape::OrderMessage>> {
    let is_own = |message: &&OrderMessage| message.author == author;
    let mut orders =
        view.running_orders(|order| order.corrections.messages.iter().any(|it| is_own(&it)))?;
    orders.extend(view.ended_with_messages(false)?);
    let messages = orders.iter().flat_map(|order| &order.corrections.messages);
    Ok(messages.filter(is_own).filter_map(|it| opened(vault, it)).collect())
}
