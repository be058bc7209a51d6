//! Vouchers that support gives to one person.

use crate::http::middleware::frame::Key;
use crate::http::request::auth::{Operator, Person, Writes};
use crate::http::request::body::KeyedJson;
use crate::http::request::error::ApiResult;
use crate::http::request::headers::KEY;
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::money::remedies::{Voucher, VoucherRequest, Vouchers};
use api::wire::Time;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::Command;
use domain::coupon::{CouponDiscount, GiveVoucher};
use domain::ids::AccountId;
use domain::money::Money;
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use std::sync::Arc;
use storage::CityView;

/// Give a person a voucher
///
/// It is valid for 90 days, and the person gets a message. From feature level 5 on it keeps what
/// an order does not use. Support staff have a limit for each person and for each day.
#[utoipa::path(post, path = "/account/{id}/vouchers", tag = "admin",
    params(("id" = String, Path, description = "Account id, acc_.."),
        ("Idempotency-Key" = String, Header,
            description = "Any unique text, required; the same key is executed only once")),
    request_body = VoucherRequest,
    responses((status = 201, body = Vouchers, description = "The person's unused vouchers")))]
pub(super) async fn give_voucher(
    State(facts): State<Arc<CityFacts>>,
    State(vault): State<Vault>,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    KeyedJson { body, key, .. }: KeyedJson<VoucherRequest>,
) -> ApiResult<impl IntoResponse> {
    let key = Key::required(key)?.text;
    let account_id = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let hash = vault.digest(format!("voucher {} {key}", operator.caller.account_id()).as_bytes());
    let code = format!("GIFT-{}", data_encoding::HEXUPPER.encode(&hash.0[..5]));
    let mut order_id = None;
    // An order in cold storage does not change any more.
    if let (Some(id), view) = (body.order_id, reads.here())
        && view.has_rule(domain::Rule::ExplainedChanges)?
    {
        order_id = view.recent().order(id)?.map(|it| it.id);
    }
    let (amount, reason) = (Money(body.amount), body.reason);
    let wish = GiveVoucher { code, account_id, amount, reason, order_id };
    let done = log.propose(operator.caller.actor(), Command::GiveVoucher(wish)).await?;
    let data = unused(&facts, &reads.after_write(done.index).await?.view, account_id)?;
    Ok((StatusCode::CREATED, [(KEY, key)], done, axum::Json(Vouchers { data })))
}

/// List my vouchers that are not used up
#[utoipa::path(get, path = "/me/vouchers", tag = "orders",
    responses((status = 200, body = Vouchers, description = "The vouchers")))]
pub(super) async fn own_vouchers(
    State(facts): State<Arc<CityFacts>>,
    person: Person,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    Ok((FdIndex(index), axum::Json(Vouchers { data: unused(&facts, &view, person.account.id)? })))
}

pub(crate) fn unused(
    facts: &CityFacts,
    view: &CityView,
    owner: AccountId,
) -> ApiResult<Vec<Voucher>> {
    let (tab, mut found) = (view.tab(owner)?, Vec::new());
    for voucher in tab.iter().flat_map(|it| &it.vouchers).filter(|it| it.owner == owner) {
        let Some(coupon) = view.coupon(voucher.coupon_id)? else { continue };
        let (terms, rest) = (&coupon.terms, coupon.rest());
        if let CouponDiscount::Fixed { amount } = terms.gives
            && rest.map_or(coupon.used == 0, |rest| !rest.is_zero())
            && !terms.disabled
            && terms.until.is_none_or(|until| clock::now() < until)
        {
            found.push(Voucher {
                code: terms.code.clone(),
                amount: facts.money(rest.map_or(amount, |rest| rest.min(amount))),
                keeps_rest: rest.is_some(),
                until: terms.until.map(Time),
            });
        }
    }
    Ok(found)
}
