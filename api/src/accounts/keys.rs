//! API keys of programs.

use crate::wire::Time;
use domain::ids::{AccountId, ApiKeyId, RestaurantId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use utoipa::ToSchema;

/// Permission of an API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum KeyScope {
    /// Read and advance a restaurant's orders.
    Orders,
    /// Edit the menu.
    Menu,
    /// Change the stock, and pause or resume orders.
    Stock,
    /// Create and change webhooks.
    Webhooks,
    /// Read events.
    Events,
}

/// Request body of `POST /v1/keys`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewKey {
    /// Name of the key.
    #[schema(example = "till at the counter")]
    pub label: String,
    /// Permissions of the key; at least one, unless `fleet` or `deliveries` is true.
    #[schema(example = json!(["orders", "stock"]))]
    pub scopes: BTreeSet<KeyScope>,
    /// Allows reporting the positions of couriers at `/v1/fleet/live`. Only for keys of the city.
    // A field of its own, because released programs know a fixed list of scopes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fleet: bool,
    /// The scope `deliveries`: quote, request, change and cancel couriers.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub deliveries: bool,
    /// Restaurant of the key. If absent it is for the whole city, which only operators can create.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: Option<RestaurantId>,
    /// When the key expires; never if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
    /// The key that this one replaces. The old key ends a day later, so that programs can switch
    /// one by one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "key_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub replaces: Option<ApiKeyId>,
}

/// An API key, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Key {
    /// Key id. It is not secret.
    #[schema(value_type = String, example = "key_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub key_id: ApiKeyId,
    /// Name of the key.
    #[schema(example = "till at the counter")]
    pub label: String,
    /// Permissions of the key.
    pub scopes: BTreeSet<KeyScope>,
    /// True if the key may report the positions of couriers.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub fleet: bool,
    /// The scope `deliveries`: quote, request, change and cancel couriers.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub deliveries: bool,
    /// Restaurant of the key; the whole city if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: Option<RestaurantId>,
    /// The person who created the key. It has their permissions.
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub made_by: AccountId,
    /// When the key was created.
    pub made_at: Time,
    /// When the key expires.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
}

/// A new API key with its secret, which is never shown again.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NewKeyAnswer {
    /// The key.
    pub key: Key,
    /// The secret, to be sent as `Authorization: Bearer`. Absent if the same request was already
    /// answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "fdk_AAEC")]
    pub bearer: Option<String>,
}

/// Answer to `GET /v1/keys`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Keys {
    /// All keys of the restaurant or the city, oldest first.
    pub data: Vec<Key>,
}

/// Answer to `GET /v1/me/integrations`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct OwnIntegrations {
    /// Valid API keys that your account has made.
    pub keys: Vec<Key>,
    /// Active webhooks that your account is responsible for.
    pub webhooks: Vec<crate::webhooks::Webhook>,
}
