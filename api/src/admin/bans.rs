//! Bans and unbans of accounts, restaurants, couriers, devices and cards.

use crate::choices;
use crate::wire::Time;
use domain::ids::{AccountId, CardMark, CourierId, DeviceMark, RestaurantId};
use domain::moderation::{BanKind, BanSubject};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// `POST /v1/admin/bans`: name exactly one account, restaurant, courier, device or card.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BanRequest {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub account_id: Option<AccountId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub courier_id: Option<CourierId>,
    /// Pseudonymous id of the device, from a fraud case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub device: Option<DeviceMark>,
    /// Pseudonymous id of the card, from a fraud case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub card: Option<CardMark>,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "asked by the restaurant")]
    pub reason: String,
    /// When the ban ends; permanent if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
    /// Whether to cancel open orders that can still be cancelled.
    #[serde(default)]
    pub cancel_open: bool,
    /// Bans a visitor's account in their home city, so that the ban holds in all cities. You need
    /// the role operator there, too. Without it, only this city bans a visitor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub everywhere: bool,
    /// Reason that the person concerned reads, from feature level 4 on. `reason` stays internal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Three orders did not arrive")]
    pub explanation: Option<String>,
}

/// `DELETE /v1/admin/bans`: name exactly one account, restaurant, courier, device or card.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UnbanRequest {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub account_id: Option<AccountId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub restaurant_id: Option<RestaurantId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub courier_id: Option<CourierId>,
    /// Pseudonymous id of the device, from the list of bans.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "dmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub device: Option<DeviceMark>,
    /// Pseudonymous id of the card, from the list of bans.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "cmk_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub card: Option<CardMark>,
    /// Reason for this change, recorded in the audit chain.
    #[schema(example = "asked by the restaurant")]
    pub reason: String,
    /// Lifts the ban of a visitor's home city instead of the one of this city. You need the role
    /// operator there, too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub everywhere: bool,
}

/// `PATCH /v1/admin/bans`: records an appeal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AppealRequest {
    /// Id of the banned account, restaurant, courier, device or card.
    #[schema(example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub subject: String,
    /// The appeal in the operator's words. It replaces an earlier one.
    #[schema(example = "says that the phone was stolen, police report shown")]
    pub note: String,
}

/// An active ban.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Ban {
    /// account, restaurant, courier, device or card.
    #[schema(value_type = choices::BanKind)]
    pub kind: BanKind,
    /// Id of what is banned.
    #[schema(example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub subject: String,
    #[schema(example = "asked by the restaurant")]
    pub reason: String,
    pub banned_at: Time,
    /// When the ban ends; permanent if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<Time>,
    /// The operator who imposed the ban.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub by: Option<AccountId>,
    /// Whether open orders were cancelled where this was still possible.
    pub cancel_open: bool,
    /// The recorded appeal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "says that the phone was stolen, police report shown")]
    pub appeal: Option<String>,
    /// Number of the visitor's home city, if the ban comes from there. Lift it with `everywhere`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 2)]
    pub home_city: Option<u16>,
}

impl BanRequest {
    /// Creates a request to ban `subject`. All other fields are empty.
    pub fn about(subject: BanSubject) -> Self {
        let UnbanRequest { account_id, restaurant_id, courier_id, device, card, .. } =
            UnbanRequest::about(subject);
        Self { account_id, restaurant_id, courier_id, device, card, ..Self::default() }
    }

    /// Subject of the request. `None` unless the request names exactly one.
    pub fn subject(&self) -> Option<BanSubject> {
        one(self.account_id, self.restaurant_id, self.courier_id, self.device, self.card)
    }
}

impl UnbanRequest {
    /// Creates a request to lift the ban of `subject`. All other fields are empty.
    pub fn about(subject: BanSubject) -> Self {
        let mut request = Self::default();
        match subject {
            BanSubject::Account(id) => request.account_id = Some(id),
            BanSubject::Restaurant(id) => request.restaurant_id = Some(id),
            BanSubject::Courier(id) => request.courier_id = Some(id),
            BanSubject::Device(mark) => request.device = Some(mark),
            BanSubject::Card(mark) => request.card = Some(mark),
        }
        request
    }

    /// Subject of the request. `None` unless the request names exactly one.
    pub fn subject(&self) -> Option<BanSubject> {
        one(self.account_id, self.restaurant_id, self.courier_id, self.device, self.card)
    }
}

fn one(
    account: Option<AccountId>,
    restaurant: Option<RestaurantId>,
    courier: Option<CourierId>,
    device: Option<DeviceMark>,
    card: Option<CardMark>,
) -> Option<BanSubject> {
    let named = [
        account.map(BanSubject::Account),
        restaurant.map(BanSubject::Restaurant),
        courier.map(BanSubject::Courier),
        device.map(BanSubject::Device),
        card.map(BanSubject::Card),
    ];
    let mut named = named.into_iter().flatten();
    named.next().filter(|_| named.next().is_none())
}
