//! Roles of operators: listing, granting and revoking them.

use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::roles as shape;
use api::wire::Time;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::IntoResponse;
use domain::ids::AccountId;
use domain::role::{Grant, GrantRole, RoleCommand, Roster, TakeRole};
use domain::{AccessCommand, Command};
use node_people::vault::Vault;
use storage::CityView;

/// List accounts with a platform role: auditor, support or operator
///
/// Includes `operator` roles that wait for a second operator's approval.
#[utoipa::path(get, path = "/roles", tag = "admin",
    responses((status = 200, body = shape::Roles,
        description = "The roles, and requests that wait for approval")))]
pub(super) async fn list(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let roster = roster(&view)?;
    let holding = roster.grants.iter().map(|(id, grant)| shown(*id, grant, true));
    let wished = roster.wishes.iter().map(|(id, grant)| shown(*id, grant, false));
    let mut data: Vec<_> = holding.chain(wished).collect();
    for role in &mut data {
        let account = view.account(role.account_id)?;
        let name = account.map(|it| vault.open(it.id, &it.name).unwrap_or_default());
        role.name = name.filter(|name| !name.is_empty());
    }
    Ok((FdIndex(index), axum::Json(shape::Roles { data })))
}

/// Give an account a platform role: auditor, support or operator
///
/// The role `operator` needs two operators who ask for the same within a day: the first gets status
/// 202, and nothing changes yet. If there is only one operator, they decide alone.
#[utoipa::path(put, path = "/roles/{account_id}", tag = "admin",
    params(("account_id" = String, Path, description = "Account id, acc_..")),
    request_body = shape::RoleRequest,
    responses((status = 200, body = shape::Role, description = "The role is active"),
        (status = 202, body = shape::Role,
            description = "A second operator has to send the same request")))]
pub(super) async fn grant(
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::RoleRequest>,
) -> ApiResult<impl IntoResponse> {
    let shape::RoleRequest { role, until, reason } = body;
    let account_id = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    if account_id.city() != operator.caller.account_id().city() {
        let how = "this account is of another city: the person must log in to this one first";
        return Err(ApiError::because(Code::AccountUnknown, how));
    }
    let until = until.map(|at| at.0);
    let grant = GrantRole { account_id, role, until, reason };
    let wish = AccessCommand::Role(RoleCommand::Grant(grant));
    let done = log.propose(operator.caller.actor(), Command::Access(Box::new(wish))).await?;
    let roster = roster(&reads.after_write(done.index).await?.view)?;
    let said = |grant: &&Grant| grant.role == role && grant.until == until;
    let (status, answer) = match roster.grants.get(&account_id).filter(said) {
        Some(grant) => (StatusCode::OK, shown(account_id, grant, true)),
        None => {
            let wish = roster.wishes.get(&account_id).filter(said);
            // Neither the role nor the request exists any more: another request changed it in the
            // meantime.
            let wish = wish.ok_or_else(|| ApiError::new(Code::VersionChanged))?;
            (StatusCode::ACCEPTED, shown(account_id, wish, false))
        }
    };
    Ok((status, done, axum::Json(answer)))
}

/// Remove an account's platform role, or withdraw the request for it
#[utoipa::path(delete, path = "/roles/{account_id}", tag = "admin",
    params(("account_id" = String, Path, description = "Account id, acc_..")),
        request_body = shape::RoleEnd,
    responses((status = 200, body = api::wire::Confirmation, description = "The role has ended")))]
pub(super) async fn take(
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    Path(id): Path<String>,
    Json(body): Json<shape::RoleEnd>,
) -> ApiResult<impl IntoResponse> {
    let account_id = reads.local_account(params::id(&id, Code::AccountUnknown)?).await?;
    let take = TakeRole { account_id, reason: body.reason };
    let wish = AccessCommand::Role(RoleCommand::Take(take));
    let done = log.propose(operator.caller.actor(), Command::Access(Box::new(wish))).await?;
    Ok((done, axum::Json(api::wire::Confirmation { index: done.index })))
}

/// All operators. In a city that has granted no roles yet, only its founder.
fn roster(view: &CityView) -> ApiResult<Roster> {
    if let Some(roster) = view.roster()? {
        return Ok((*roster).clone());
    }
    let founder = view.city()?.map(|city| city.founder);
    let account = founder.map(|id| view.account(id)).transpose()?.flatten();
    Ok(account.map_or_else(Roster::default, |founder| Roster::of_founder(&founder)))
}

fn shown(account_id: AccountId, grant: &Grant, holds: bool) -> shape::Role {
    shape::Role {
        account_id,
        name: None,
        role: grant.role,
        until: grant.until.map(Time),
        holds,
        by: grant.by,
        at: Time(grant.at),
        reason: grant.reason.clone(),
    }
}
