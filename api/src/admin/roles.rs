//! Operator roles and their rights.

use crate::wire::Time;
use domain::account::OperatorRole;
use domain::ids::AccountId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `PUT /v1/admin/roles/{account_id}`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoleRequest {
    /// `auditor` can read, `support` can also help with orders, `operator` can do everything.
    #[schema(value_type = RoleName)]
    pub role: OperatorRole,
    /// When the role ends; never if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "on call at weekends")]
    pub reason: String,
}

/// A platform role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RoleName {
    Auditor,
    Support,
    Operator,
}

/// Request body of `DELETE /v1/admin/roles/{account_id}`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoleEnd {
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "has left")]
    pub reason: String,
}

/// A platform role of an account, or a request for one.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Role {
    /// The account.
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub account_id: AccountId,
    /// Name of the account. Only in the list of roles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Marta Silva")]
    pub name: Option<String>,
    /// The role.
    #[schema(value_type = RoleName)]
    pub role: OperatorRole,
    /// When the role ends; never if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// True if the role is in effect. `false` while a second operator has to approve it.
    #[schema(example = true)]
    pub holds: bool,
    /// The operator who gave or requested the role.
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub by: AccountId,
    /// When the role was given or requested.
    pub at: Time,
    /// Reason that the operator gave.
    #[schema(example = "on call at weekends")]
    pub reason: String,
}

/// Answer to `GET /v1/admin/roles`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Roles {
    /// Active roles, then requests that wait for a second operator.
    pub data: Vec<Role>,
}
