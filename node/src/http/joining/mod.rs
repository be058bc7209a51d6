//! Joining the platform: applications of restaurants and couriers, and invitations of staff.

pub(super) mod couriers;
mod invitations;
mod restaurants;
pub(super) mod routes;

use super::request::error::{ApiError, ApiResult};
use super::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::joining::RejectApplicationRequest;
use api::wire::Confirmation;
use domain::ids::AccountId;
use domain::joining::{ApplicationDecision, JoinCommand};
use domain::limits::TEXT_LETTERS;
use domain::{AccessCommand, Actor, Command};
use node_people::vault::Vault;

async fn propose(
    log: &Log,
    actor: Actor,
    command: JoinCommand,
) -> ApiResult<(WriteResult, axum::Json<Confirmation>)> {
    let done = log.propose(actor, Command::Access(Box::new(AccessCommand::Join(command)))).await?;
    Ok((done, axum::Json(Confirmation { index: done.index })))
}

fn checked_reason(body: &RejectApplicationRequest) -> ApiResult<&str> {
    let reason = body.reason.trim();
    if reason.is_empty() || reason.chars().count() > TEXT_LETTERS {
        let rule = format!("tell the applicant why, in up to {TEXT_LETTERS} letters");
        return Err(ApiError::field(Code::FieldInvalid, "/reason", rule));
    }
    Ok(reason)
}

/// Decrypts the reason of a rejection. `None` if the application is not rejected.
pub(super) fn rejection(
    vault: &Vault,
    owner: AccountId,
    decision: Option<&ApplicationDecision>,
) -> Option<String> {
    Some(vault.open(owner, decision?.rejection()?).unwrap_or_default())
}
