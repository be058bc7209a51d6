//! Erases a person at home, and from there in all cities that they have visited.

use super::home_request::{CityLinks, HOME_WITHIN, HomeRequest, VisitorQuestion};
use crate::http::accounts::login::{LoginContext, hashed};
use crate::http::accounts::people::ErasureContext;
use crate::http::cities::FromCity;
use crate::http::middleware::limits::Origin;
use crate::http::request::auth::{Operator, Person, Writes};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::WriteResult;
use api::codes::Code;
use api::people::ErasureReceipt;
use axum::Json;
use domain::Actor;
use domain::account::{Account, ErasePerson, OperatorRole, erasure_obstacle};
use domain::ids::{AccountId, CityNumber};
use futures_util::future::join_all;
use node_outbound::cities::CallError;
use serde::{Deserialize, Serialize};
use std::time::Duration;

pub(super) const ERASE: &str = "erase";
pub(super) const MAY_ERASE: &str = "may-erase";
/// Longest wait for a city to say whether an order is open. It waits half as long for further ones.
const CONSENT_WITHIN: Duration = Duration::from_secs(2);
/// Longest wait for the erasure in the cities that have agreed. The others are pending.
const ERASED_WITHIN: Duration = Duration::from_secs(3);

type ErasureResult = ApiResult<(WriteResult, Json<ErasureReceipt>)>;

/// Erasure that a visited city asks for.
#[derive(Serialize, Deserialize)]
pub(super) enum ErasureWish {
    /// `password` is `None` if the person has given that of their linked account.
    Own {
        password: Option<String>,
        origin: Origin,
    },
    ByOperator {
        reason: String,
    },
}

/// Erases the caller, who gives the password of their home or of this city.
///
/// # Errors
/// `credentials_wrong`, `orders_open`, `home_unreachable`.
pub(crate) async fn own(
    links: &CityLinks,
    desk: &ErasureContext,
    logins: &LoginContext,
    Person { caller, account }: Person,
    password: String,
) -> ErasureResult {
    let mut local = None;
    if !account.password.is_empty() {
        local = Some(logins.confirm(&account, password.clone()).await);
    }
    let for_home = (!matches!(local, Some(Ok(())))).then(|| password.clone());
    let wish = ErasureWish::Own { password: for_home, origin: logins.origin };
    if let Some(erased) = through_home(links, desk, &account, wish).await? {
        return Ok(erased);
    }
    match local {
        Some(checked) => checked?,
        None => logins.confirm(&account, password).await?,
    }
    from_here(links, desk, caller.actor(), confirmed(logins, &account)?).await
}

/// Erases a person for an operator, who needs the role in that person's home too.
///
/// # Errors
/// `account_unknown`, `forbidden`, `orders_open`, `home_unreachable`.
pub(crate) async fn by_operator(
    links: &CityLinks,
    desk: &ErasureContext,
    operator: &Operator<Writes>,
    account_id: AccountId,
    reason: String,
) -> ErasureResult {
    let (actor, wish) = (operator.caller.actor(), ordered(account_id, reason.clone()));
    let account = links.account(account_id).await?;
    let Some(account) = account.filter(|_| operator.role == OperatorRole::Operator) else {
        // The state machine refuses it, and the audit chain records the attempt.
        return desk.erase(actor, wish).await.map(|(done, receipt)| (done, Json(receipt)));
    };
    match through_home(links, desk, &account, ErasureWish::ByOperator { reason }).await {
        Ok(Some(erased)) => Ok(erased),
        Err(error) if account.is_anybody() => Err(error),
        // Every operator of this city gets the proof of an earlier erasure.
        Err(_) => desk.erase(actor, wish).await.map(|(done, receipt)| (done, Json(receipt))),
        Ok(None) => from_here(links, desk, actor, wish).await,
    }
}

pub(super) async fn at_home(
    links: CityLinks,
    desk: ErasureContext,
    mut logins: LoginContext,
    FromCity { city, body }: FromCity<HomeRequest<ErasureWish>>,
) -> ApiResult<Json<ErasureReceipt>> {
    let (account, actor) = links.received(city, &body).await?;
    let wish = match body.wish {
        ErasureWish::ByOperator { reason } => ordered(account.id, reason),
        ErasureWish::Own { password, origin } => {
            logins.origin = origin;
            if let Some(password) = password {
                logins.confirm(&account, password).await?;
            }
            confirmed(&logins, &account)?
        }
    };
    Ok(from_here(&links, &desk, actor, wish).await?.1)
}

fn ordered(account_id: AccountId, reason: String) -> ErasePerson {
    ErasePerson { account_id, reason: Some(reason), password: None, from: None, courier_name: None }
}

fn confirmed(logins: &LoginContext, account: &Account) -> ApiResult<ErasePerson> {
    let (password, from) =
        (Some(hashed(account.password.as_bytes())), logins.network_at(account.login)?);
    Ok(ErasePerson { account_id: account.id, reason: None, password, from, courier_name: None })
}

/// Lets the home erase a visitor. Returns this city's proof, or the home's while this city is
/// pending. `None` if there is no home to ask.
async fn through_home(
    links: &CityLinks,
    desk: &ErasureContext,
    account: &Account,
    wish: ErasureWish,
) -> ApiResult<Option<(WriteResult, Json<ErasureReceipt>)>> {
    let Some(home) = &account.home else { return Ok(None) };
    let answer = Box::pin(links.ask_home(home.account_id, ERASE, wish, HOME_WITHIN)).await?;
    let Some(mut receipt): Option<ErasureReceipt> = answer else { return Ok(None) };
    let index = links.reads.newest().await?.index;
    if let Ok(own) = desk.receipt(account.id).await {
        let mut pending = receipt.pending;
        pending.retain(|city| city.number != links.parts.number.0);
        receipt = ErasureReceipt { pending, ..own };
    }
    Ok(Some((WriteResult { index, changed: account.is_anybody() }, Json(receipt))))
}

/// Erases a person here and in the cities that they have visited from here.
async fn from_here(
    links: &CityLinks,
    desk: &ErasureContext,
    actor: Actor,
    wish: ErasePerson,
) -> ErasureResult {
    let account_id = wish.account_id;
    let agreed = match links.account(account_id).await?.filter(|it| it.is_anybody()) {
        Some(account) => ask_visited(links, &account, true).await?,
        None => Vec::new(),
    };
    let (done, mut receipt) = desk.erase(actor, wish).await?;
    if let Some(revocations) = links.revocations().filter(|_| !agreed.is_empty()) {
        let mut records = Vec::new();
        for city in agreed {
            records.extend(links.reads.here().revocation(city, account_id)?);
        }
        let sent =
            records.iter().map(|it| revocations.deliver(it.city, std::slice::from_ref(&**it)));
        let sent: Vec<_> = sent.collect();
        let _ = tokio::time::timeout(ERASED_WITHIN, join_all(sent)).await;
    }
    // The erasure has happened. At worst, an outdated replica lists too many cities.
    let _ = links.account(account_id).await;
    if let Some(erased) = links.reads.here().account(account_id)? {
        let cities = erased.visited.iter().copied().chain(erased.home_city());
        receipt.pending = cities.map(|city| links.named(city)).collect();
    }
    Ok((done, Json(receipt)))
}

/// Returns the visited cities that agree to an erasure.
///
/// # Errors
/// `orders_open` if one refuses.
async fn ask_visited(
    links: &CityLinks,
    account: &Account,
    goes_further: bool,
) -> ApiResult<Vec<CityNumber>> {
    let question = VisitorQuestion { home_id: account.id, goes_further };
    let within = if goes_further { CONSENT_WITHIN } else { CONSENT_WITHIN / 2 };
    let calls: Vec<_> =
        account.visited.iter().map(|it| links.call(*it, MAY_ERASE, &question, within)).collect();
    let (answers, mut agreed) = (join_all(calls).await, Vec::new());
    for (city, answer) in account.visited.iter().zip(answers) {
        match answer {
            Ok(()) => agreed.push(*city),
            Err(CallError::Refused(problem)) if problem.code == Code::OrdersOpen.as_str() => {
                return Err(ApiError::from(*problem));
            }
            Err(_) => {}
        }
    }
    Ok(agreed)
}

/// Answers a home with `orders_open` if its person cannot be erased here now.
pub(super) async fn may_erase(
    links: CityLinks,
    FromCity { city, body }: FromCity<VisitorQuestion>,
) -> ApiResult<Json<()>> {
    let Some(account) = links.visitor(city, body.home_id).await? else { return Ok(Json(())) };
    let found = erasure_obstacle(&links.reads.here(), &account);
    if let Some(why) =
        found.map_err(|error| ApiError::internal("looking for open orders", &error))?
    {
        let why = format!("in {}: {why}", links.parts.facts.slug);
        return Err(
            ApiError::because(Code::OrdersOpen, why).with("city", links.parts.number.0.into())
        );
    }
    if body.goes_further {
        ask_visited(&links, &account, false).await?;
    }
    Ok(Json(()))
}
