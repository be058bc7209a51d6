//! Payments by a local method: their request, and their result for the page that a bank returns to.

use crate::http::AppState;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::money::methods::PaymentResult;
use api::orders::{Payment, PaymentMethod};
use axum::extract::{Path, State};
use axum::http::header;
use axum::response::IntoResponse;
use domain::ids::{AccountId, PaymentId};
use domain::limits::NAME_LETTERS;
use domain::payment::{LocalMethod, Method, MethodFlow, PayerField, PaymentStatus};
use node_leader::RETURN_PROOF;
use node_outbound::links::is_signed;
use node_payments::gateways::Payer;
use node_process::facts::CityFacts;
use reqwest::Url;

/// Longest address to return to, in bytes.
const URL_BYTES: usize = 1_000;
/// Time for which the way back from a bank shows a result, in milliseconds.
const SHOWN_MS: i64 = 48 * 3_600_000;

fn wrong(field: &str, rule: &'static str) -> ApiError {
    ApiError::field(Code::FieldInvalid, format!("/payment/{field}"), rule)
}

/// Checks the request for a local method, and encrypts its details.
pub(super) fn local_method(
    parts: &AppState,
    customer: AccountId,
    kind: &str,
    payment: &Payment,
) -> ApiResult<Method> {
    let method = super::offered_methods::all(&parts.reader.view(), &parts.facts.currency)?
        .into_iter()
        // The stored terms of an earlier release may still allow it.
        .find(|it| it.kind == kind && kind != super::offered_methods::SWISH);
    let method =
        method.ok_or_else(|| wrong("type", "must be one of `payment.methods` in GET /v1/city"))?;
    if method.flow == MethodFlow::Card {
        return Err(wrong("type", "must be absent for this wallet: send the token of its card"));
    }
    if payment.method != PaymentMethod::Wallet || payment.token.is_some() {
        return Err(wrong("type", "needs the method `wallet`, and no token"));
    }
    let given = payment.payer.clone().unwrap_or_default();
    let mut payer = Payer {
        return_url: return_url(&parts.facts, payment.return_url.as_deref())?,
        ..Payer::default()
    };
    let typed = |text: &Option<String>| text.as_deref().unwrap_or_default().trim().to_owned();
    for field in method.needs {
        let (place, value, lack) = match field {
            PayerField::Name => (
                &mut payer.name,
                Some(typed(&given.name))
                    .filter(|it| (3..=NAME_LETTERS).contains(&it.chars().count())),
                wrong("payer/name", "must be the name of the account's holder"),
            ),
            PayerField::Email => (
                &mut payer.email,
                parts.contacts.mail(&typed(&given.email)).ok().map(|it| it.text),
                wrong("payer/email", "must be an e-mail address"),
            ),
            PayerField::Phone => (
                &mut payer.phone,
                parts.contacts.phone(&typed(&given.phone)).ok().map(|it| it.text),
                wrong("payer/phone", "must be the phone number that the bank knows"),
            ),
            PayerField::Code => (
                &mut payer.code,
                Some(typed(&given.code).replace(char::is_whitespace, ""))
                    .filter(|it| it.len() == 6 && it.bytes().all(|it| it.is_ascii_digit())),
                wrong("payer/code", "must be the six digits from the bank's app"),
            ),
        };
        *place = Some(value.ok_or(lack)?);
    }
    let payer =
        serde_json::to_string(&payer).map_err(|it| ApiError::internal("encrypting", &it))?;
    Ok(Method::Local(Box::new(LocalMethod {
        kind: method.kind,
        name: method.name,
        at_once: method.flow == MethodFlow::AtOnce,
        payer: parts.vault.seal(customer, &payer)?,
    })))
}

fn return_url(facts: &CityFacts, given: Option<&str>) -> ApiResult<String> {
    let Some(given) = given else {
        return Ok(facts.link(&format!("{}/app/paid", facts.public_url())));
    };
    let fits = |url: &Url| {
        url.has_host()
            && url.fragment().is_none()
            && !["javascript", "data", "file"].contains(&url.scheme())
            && url.as_str().len() <= URL_BYTES
    };
    Url::parse(given)
        .ok()
        .filter(fits)
        .map(String::from)
        .ok_or_else(|| wrong("return_url", "must be a URL of up to 1,000 bytes, without #"))
}

/// Get the result of a payment after the bank's page
///
/// Needs no login, since a bank's app may return to another browser. Gives `link_ended` after two
/// days. Asking changes nothing: only the gateway decides.
#[utoipa::path(get, path = "/payment-results/{payment_id}/{proof}", tag = "orders", security(()),
    params(("payment_id" = String, Path,
            description = "Payment id, pay_.."),
        ("proof" = String, Path,
            description = "Parameter `proof` of the address that the bank has returned to")),
    responses((status = 200, body = PaymentResult, description = "The result")))]
pub(super) async fn payment_result(
    State(parts): State<AppState>,
    reads: Reads,
    Path(link): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let id: PaymentId = params::id(&link.0, Code::PaymentUnknown)?;
    if !is_signed(&parts.vault, RETURN_PROOF, &id.to_string(), &link.1) {
        return Err(ApiError::new(Code::PaymentUnknown));
    }
    let view = reads.current().await?.view.recent();
    let payment = view
        .payment(id)?
        .filter(|it| parts.clock.now().ms_since(it.created_at) < SHOWN_MS)
        .ok_or_else(|| ApiError::new(Code::LinkEnded))?;
    let order = view.order(payment.order_id)?.ok_or_else(|| ApiError::new(Code::LinkEnded))?;
    let result = match payment.status {
        _ if payment.unowed >= payment.amount => "returned",
        PaymentStatus::Authorizing | PaymentStatus::ActionRequired => "waiting",
        PaymentStatus::Authorized
        | PaymentStatus::Capturing
        | PaymentStatus::Captured
        | PaymentStatus::CashCollected
        | PaymentStatus::Disputed
        | PaymentStatus::Lost => "paid",
        PaymentStatus::None
        | PaymentStatus::CashDue
        | PaymentStatus::Failed
        | PaymentStatus::Voiding
        | PaymentStatus::Voided => "failed",
    };
    let answer = PaymentResult {
        order_id: order.id,
        number: order.id.number(),
        restaurant_name: view
            .restaurant(order.restaurant_id)?
            .map(|it| it.profile.name.clone())
            .unwrap_or_default(),
        order_state: order.status.state(),
        amount: parts.facts.money(payment.amount),
        result: result.to_owned(),
    };
    Ok(([(header::CACHE_CONTROL, "no-store")], axum::Json(answer)))
}
