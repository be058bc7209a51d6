//! Lists the API keys and webhooks that act in one person's name.

use super::{keys, webhooks};
use crate::http::request::auth::Person;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::keys::OwnIntegrations;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::account::{OperatorRole, StaffRole};
use domain::key::KeyOwner;
use domain::webhook::WebhookOwner;
use node_people::vault::Vault;
use node_process::clock;

/// List the API keys and webhooks of my account
///
/// They keep working after a new password or a logout, so check them if somebody else may have
/// used your account. The list covers the city, and the restaurants that you manage as staff.
#[utoipa::path(get, path = "/me/integrations", tag = "accounts",
    responses((status = 200, body = OwnIntegrations, description = "The keys and webhooks")))]
pub(super) async fn own_integrations(
    State(vault): State<Vault>,
    Person { account, .. }: Person,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let managed = account.staff.iter().filter(|(_, role)| **role >= StaffRole::Manager);
    let owners = managed.map(|(id, _)| (KeyOwner::Restaurant(*id), WebhookOwner::Restaurant(*id)));
    let is_operator = account.operator == Some(OperatorRole::Operator);
    let mut own = OwnIntegrations::default();
    for (owner, of_webhooks) in
        owners.chain(is_operator.then_some((KeyOwner::City, WebhookOwner::City)))
    {
        for key in view.api_keys(owner)?.iter().flat_map(|all| &all.keys) {
            if key.made_by == account.id && key.is_good_at(clock::now()) {
                own.keys.push(keys::shown(owner, key));
            }
        }
        for id in view.webhooks_of(of_webhooks)?.iter().flat_map(|all| &all.ids) {
            let found =
                view.webhook(*id)?.filter(|it| it.is_on() && it.keeper().account_id == account.id);
            own.webhooks.extend(found.map(|it| webhooks::shown(&vault, &it)));
        }
    }
    Ok((FdIndex(index), axum::Json(own)))
}
