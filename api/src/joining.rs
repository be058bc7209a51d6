//! Applications of restaurants and couriers, and invitations of staff.

use crate::accounts::{StaffMember, Workplace};
use crate::choices;
use crate::hours::Capacity;
use crate::wire::Time;
use domain::account::StaffRole;
use domain::ids::RestaurantId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request to reject the application of a restaurant or a courier.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RejectApplicationRequest {
    /// Reason, which the applicant reads.
    #[schema(example = "Please send us your licence", min_length = 1, max_length = 2000)]
    pub reason: String,
}

/// Answer to `GET /v1/admin/applications`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantApplications {
    /// At most 200 restaurants; those that wait come before the rejected ones.
    pub data: Vec<RestaurantApplication>,
    /// `cursor` for the next page; absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "waiting.res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub next_cursor: Option<String>,
    /// Whether there are more pages.
    #[serde(default)]
    pub has_more: bool,
}

/// A restaurant that is not approved.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantApplication {
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: RestaurantId,
    #[schema(example = "Casa Marisol")]
    pub name: String,
    #[schema(example = "Calle del Puerto 4")]
    pub address: String,
    /// Number of dishes on the menu.
    pub dish_count: u32,
    /// Owners of the restaurant.
    pub owners: Vec<StaffMember>,
    /// Reason why the application was rejected; absent unless it is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Please send us your licence")]
    pub rejection: Option<String>,
}

/// Settings of a restaurant that are not public.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantSetup {
    /// Reason why the application was rejected; absent unless it is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Please send us your licence")]
    pub rejection: Option<String>,
    /// Limits for each 15 minutes.
    pub capacity: Capacity,
    /// Open invitations, oldest first.
    pub invitations: Vec<Invitation>,
}

/// An invitation to work at a restaurant that is not accepted yet.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Invitation {
    /// Number with which the invitation is withdrawn.
    pub number: u64,
    /// A part of the phone number or e-mail address. The whole is not stored.
    #[schema(example = "+351…678")]
    pub hint: String,
    #[schema(value_type = choices::StaffRole)]
    pub role: StaffRole,
    pub expires_at: Time,
}

/// Request body of `POST /v1/restaurant/{id}/invitations`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InviteRequest {
    /// Phone number or e-mail address.
    #[schema(example = "ana@example.org")]
    pub contact: String,
    #[schema(value_type = choices::StaffRole)]
    pub role: StaffRole,
}

/// Result of an invitation.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct InviteAnswer {
    /// True if the person already has the role, so that nothing is left to accept.
    pub joined: bool,
    /// True if a provider has taken the message. Otherwise pass the link on yourself.
    pub sent: bool,
    /// Address of the kitchen app. It contains no secret.
    #[schema(example = "https://food.example.org/kitchen/")]
    pub link: String,
}

/// Answer to `POST /v1/me/invitations/accept`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Workplaces {
    /// All restaurants where the person works now.
    pub restaurants: Vec<Workplace>,
}

/// Request body of `POST /v1/restaurant/{id}/confirm-menu`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ConfirmMenuRequest {
    /// Version of the menu that was checked.
    #[schema(example = 3)]
    pub version: u64,
}
