//! Personal data: its export and its erasure.

use crate::accounts::{Me, Session};
use crate::audit::AuditEntry;
use crate::belongings::{Favourites, SavedAddress, SavedPaymentMethod};
use crate::choices;
use crate::claims::Claim;
use crate::notices::Notifications;
use crate::orders::Order;
use crate::wire::{Money, Time};
use domain::fraud::CaseState;
use domain::ids::{AccountId, DeviceId, OrderId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Request body of `DELETE /v1/me`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EraseOwnRequest {
    /// The account's password, so that somebody else with the phone cannot delete the account.
    #[schema(example = "correct horse battery")]
    pub password: String,
}

/// Request body of `POST /v1/admin/people/{account_id}/erase` and `/export`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PersonRequest {
    /// Reason for the erasure or export, such as a reference to the person's letter. It is recorded
    /// in the audit chain.
    #[schema(example = "letter of 2026-03-01")]
    pub reason: String,
}

/// Request body of `POST /v1/admin/order/{id}/contact`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShowContactRequest {
    pub party: OrderParty,
}

/// Party of an order whose contact is wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OrderParty {
    Customer,
    Courier,
    Restaurant,
}

/// Contacts that an operator has asked for.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ContactList {
    /// Contacts, the one to try first at the top. Erased people are left out.
    pub data: Vec<ContactCard>,
}

/// Ways to reach a person or a restaurant.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct ContactCard {
    /// The person; absent for the numbers of an order or a restaurant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub account_id: Option<AccountId>,
    /// Name of the person or the restaurant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Ana Sousa")]
    pub name: Option<String>,
    /// Number for calls, if it differs from `login`. It was not confirmed with a code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "+351912345678")]
    pub phone: Option<String>,
    /// Phone number or e-mail address that the person logs in with.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "ana@example.org")]
    pub login: Option<String>,
    /// True if `login` was confirmed with a code.
    pub verified: bool,
}

/// Answer to `GET /v1/admin/accounts`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PeopleFound {
    /// Accounts, by id.
    pub accounts: Vec<PersonFound>,
    /// `cursor` for the next page; absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "acc_0006ec3a9mxy68jpwf1835myhj")]
    pub next_cursor: Option<String>,
    /// Whether there are more pages.
    #[serde(default)]
    pub has_more: bool,
}

/// An account found by an operator.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PersonFound {
    /// Account id.
    #[schema(value_type = String)]
    pub account_id: AccountId,
    /// Name of the person.
    #[schema(example = "Ana Prieto")]
    pub name: String,
    /// When they signed up.
    pub created_at: Time,
    /// Number of the person's home city. Absent if that is this city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 2)]
    pub home_city: Option<u16>,
    /// True if the owner of the contact has got a new account, so that nobody can log in to this
    /// one. Support can then return it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_set_aside: bool,
    /// True if support has returned the account, and nobody has logged in since. Support can then
    /// still correct its contact.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_returned: bool,
}

/// Proof of an erasure.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Erased)]
pub struct ErasureReceipt {
    /// The erased account.
    #[schema(value_type = String)]
    pub account_id: AccountId,
    /// Log entry of the erasure.
    pub index: u64,
    /// Time of the erasure.
    pub at: Time,
    /// Nodes that have already destroyed the person's encryption key. They are a majority; the
    /// others destroy it before they serve again. Empty if the person had no key of their own.
    #[schema(example = json!([1, 2, 3]))]
    pub destroyed_at: Vec<u64>,
    /// Audit entry of the erasure. Its hash covers all earlier entries.
    pub audit: AuditEntry,
    /// Cities that have not confirmed the erasure. A visited one erases the person when it answers
    /// again and their orders there have ended. A home that has left the directory must be asked
    /// separately. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pending: Vec<OtherCity>,
}

/// Another city that has data of a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OtherCity {
    /// Number of the city.
    #[schema(example = 2)]
    pub number: u16,
    /// Short name of the city; absent if the directory does not list it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "porto")]
    pub slug: Option<String>,
}

impl std::fmt::Display for OtherCity {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.slug {
            Some(slug) => f.write_str(slug),
            None => write!(f, "city {}", self.number),
        }
    }
}

/// Personal data that another city holds about the same person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivePart {
    pub city: OtherCity,
    /// Export of that city, with the fields of `Archive` in that city's release.
    #[schema(value_type = Object, example = json!({"format": 1, "orders": []}))]
    pub archive: serde_json::Value,
}

/// All personal data that the city holds about a person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Archive {
    /// Version of this format. Fields are added and never change.
    #[schema(example = 1)]
    pub format: u32,
    /// When the export was created.
    pub made_at: Time,
    /// Log index (position in the city's log) up to which the data is complete.
    pub index: u64,
    /// Name, contact and roles.
    pub account: Me,
    /// When they signed up.
    pub signed_up_at: Time,
    /// The ban, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ban: Option<ArchivedBan>,
    /// Reason why the courier application was rejected; absent unless it is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Please send us your licence")]
    pub courier_rejection: Option<String>,
    /// End of the courier's current shift; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shift_until: Option<Time>,
    /// Next shift of the courier; absent if none was announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_shift: Option<crate::shifts::NextShift>,
    /// Announced shifts after the next one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub later_shifts: Vec<crate::shifts::NextShift>,
    /// Notification settings.
    pub notifications: Notifications,
    /// Devices with push notifications.
    pub devices: Vec<ArchivedDevice>,
    /// Saved addresses.
    #[serde(default)]
    pub addresses: Vec<SavedAddress>,
    /// Favourites.
    #[serde(default)]
    pub favourites: Favourites,
    /// Saved cards and wallets, without the gateway's tokens.
    #[serde(default)]
    pub payment_methods: Vec<SavedPaymentMethod>,
    /// Debt from cash orders.
    pub debt: Money,
    /// Number of charged orders.
    pub charged_orders: u32,
    /// All orders with receipt, address, notes and steps, newest first.
    pub orders: Vec<Order>,
    /// Ratings that the person gave.
    pub ratings: Vec<ArchivedRating>,
    /// The person's claims with their decisions, newest first.
    pub claims: Vec<Claim>,
    /// Decisions about the person, and their reports, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub decisions: Vec<crate::decisions::DecisionView>,
    /// Active logins.
    #[serde(default)]
    pub sessions: Vec<Session>,
    /// Orders that the fraud rules held or refused, newest first.
    #[serde(default)]
    pub reviews: Vec<ArchivedReview>,
    /// A courier's bank account for payouts; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_account: Option<crate::payouts::BankAccountRequest>,
    /// A courier's details for the yearly report; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_details: Option<crate::money::sellers::TaxDetails>,

    /// Buyers that the person has had named on receipts; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub invoice_to: Vec<crate::papers::InvoiceTo>,
    /// A visitor's account in their home city; absent if that is this city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub home_account_id: Option<AccountId>,
    /// Data in the person's other cities: their home, and those that they have visited. Absent if
    /// there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cities: Vec<ArchivePart>,
    /// Cities that did not give their part. If the home is among them, further cities may have
    /// data, too. Absent if the export is complete.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing: Vec<OtherCity>,
    /// Your work as a courier; absent if you are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub courier_work: Option<CourierWork>,
    /// Messages that you have written in running orders.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub order_messages: Vec<crate::orders::corrections::OrderMessage>,
    /// Your unused vouchers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vouchers: Vec<crate::money::remedies::Voucher>,
}

/// A ban of the person.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivedBan {
    /// Reason that an operator gave.
    #[schema(example = "chargebacks")]
    pub reason: String,
    /// Start of the ban.
    pub at: Time,
    /// End of the ban; permanent if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

/// An order that was held or refused by fraud rules, with the decision. The rules themselves are
/// not disclosed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivedReview {
    /// Order id. If the order was refused when it was placed, no order has this id.
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Total of the order.
    pub total: Money,
    /// When the order was held or refused.
    pub at: Time,
    /// `open`, `allowed`, `denied`, or `moot` if the order ended before a review.
    #[schema(value_type = choices::FraudCaseState)]
    pub state: CaseState,
    /// When the decision was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided_at: Option<Time>,
    /// Whether a person made the decision, and not the rules or the deadline.
    pub by_person: bool,
    /// Reason that the operator gave.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "known to the kitchen")]
    pub reason: Option<String>,
}

/// A device with push notifications.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivedDevice {
    /// Device id.
    #[schema(value_type = String, example = "dev_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub device_id: DeviceId,
    /// When the device last renewed its registration.
    pub renewed_at: Time,
}

/// A rating that the person gave.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivedRating {
    /// The rated order.
    #[schema(value_type = String)]
    pub order_id: OrderId,
    /// Stars for the restaurant; absent if only the courier was rated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 5)]
    pub restaurant: Option<u8>,
    /// Stars for the courier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 4)]
    pub courier: Option<u8>,
    /// Text of the review.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "Hot and quick")]
    pub text: Option<String>,
    /// When the rating was given.
    pub rated_at: Time,
}

/// Deliveries and earnings of a courier, oldest first.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct CourierWork {
    /// Deliveries with pay or cash.
    pub deliveries: Vec<ArchivedDelivery>,
    /// Pay, tips and payouts.
    pub earnings: Vec<crate::money::EarningsRow>,
    /// Collected cash as negative amounts, and cash that was handed in.
    pub cash: Vec<crate::money::EarningsRow>,
    /// Shifts that were worked.
    #[serde(default)]
    pub shifts: Vec<crate::couriers::worked::WorkedShift>,
    /// Weekly rota and hourly costs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rota: Option<crate::couriers::rota::CourierRota>,
    /// Documents that an operator has seen.
    #[serde(default)]
    pub checks: Vec<crate::couriers::rota::DocumentCheck>,
}

/// A delivery in a courier's export, without the data of its customer.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ArchivedDelivery {
    #[schema(value_type = String, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: OrderId,
    /// End of your work on it.
    pub at: Time,
    /// Your way. It is stored for 30 days.
    pub trail: Vec<crate::trails::TrailPoint>,
}
