//! Payout runs, the accounts that they pay to, and cash.

pub use super::uncollected::{Uncollected, UncollectedDecision, UncollectedOrder};
use crate::choices;
use crate::money::{EarningsRow, PayoutView};
use crate::papers::PaperRow;
use crate::receipts::Receipt;
use crate::wire::{Money, Time};
use domain::calendar::LocalDate;
use domain::city::Seller;
use domain::ids::{AccountId, BookingId, OrderId, RefundId, RestaurantId, RunId};
use domain::payout::Obstacle;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Way that the money of a payout takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayoutWay {
    Connect,
    Sepa,
    ByHand,
    SetOff,
}

/// State of a payout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayoutStatus {
    InTransit,
    Refused,
    Paid,
    Failed,
}

/// A bank account. Spaces and lower case are accepted in IBAN and BIC.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BankAccountRequest {
    /// Name of the account's holder as the bank knows it, up to 70 characters.
    #[schema(example = "Casa Lola S.L.")]
    pub holder: String,
    #[schema(example = "ES91 2100 0418 4502 0005 1332")]
    pub iban: String,
    /// Needed only outside of the European Economic Area.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "CAIXESBBXXX")]
    pub bic: Option<String>,
    /// Id by which the bank knows the sender of SEPA files, for the company only. Spanish banks
    /// want the NIF and a suffix.
    #[schema(example = "B12345674000")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub initiator_id: Option<String>,
}

/// A stored bank account.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct BankAccountView {
    #[schema(example = "Casa Lola S.L.")]
    pub holder: String,
    /// Country and last four characters of the IBAN.
    #[schema(example = "ES…1332")]
    pub iban: String,
    /// Id by which the bank knows the sender of SEPA files, for the company only. Spanish banks
    /// want the NIF and a suffix.
    #[schema(example = "B12345674000")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub initiator_id: Option<String>,
}

/// Destination of a restaurant's or courier's payouts, or the company's account that they come
/// from.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PayoutAccount {
    /// Id of the restaurant or courier, or `company`.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub owner: String,
    /// `connect` or `sepa`; absent while there is no destination.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PayoutWay>)]
    pub way: Option<PayoutWay>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank: Option<BankAccountView>,
    /// True once the gateway allows transfers to the connected account; absent if none was begun.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = true)]
    pub connect_ready: Option<bool>,
    /// True if the owner is a restaurant and the city's gateway has connected accounts.
    pub can_connect: bool,
    /// True if the restaurant's owner needs a second factor to change the destination.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_second_factor: bool,
    /// Payouts wait until then, since the destination has changed; absent if they do not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_until: Option<Time>,
    /// Commission of a restaurant: 200000 is 20 %.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 200000)]
    pub commission_millionths: Option<i64>,
    /// True if that is not the commission of the city.
    pub has_own_commission: bool,
    /// Planned change of the own commission.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_commission: Option<CommissionRequest>,
    /// Part of the balance for which no money came in; absent if there is none. Above a small
    /// allowance it waits for an operator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uncollected: Option<Money>,
    /// Companies that have run the restaurant, the present one last; absent if it was never sold.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub companies: Vec<RestaurantCompany>,
    /// True while the gateway has stopped the payouts of the connected account.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_restricted: bool,
}

/// A company that runs or has run a restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RestaurantCompany {
    /// Id of the company in the ledger and in payouts. The first company has the restaurant's id.
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: RestaurantId,
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: RestaurantId,
    #[schema(example = "Casa Lola S.L.")]
    pub legal_name: String,
    #[schema(example = "ESB12345674")]
    pub vat_id: String,
    /// Time at which it handed the restaurant over; absent for the present company.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

/// Request body of `PUT /v1/restaurant/{id}/company`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RestaurantCompanyRequest {
    #[schema(example = "Casa Lola S.L.")]
    pub legal_name: String,
    /// VAT id; empty if the company has none.
    #[schema(example = "ESB12345674")]
    pub vat_id: String,
    /// True if another company takes over now, false if the present one corrects its details.
    pub sold: bool,
}

/// Page of the payment gateway at which a restaurant enters its details.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ConnectLink {
    /// Link for one use; absent if the account is ready.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "https://connect.stripe.com/setup/e/acct_1/a")]
    pub url: Option<String>,
    pub account: PayoutAccount,
    /// Link for one use to the account's dashboard; absent until it has been ready.
    #[schema(example = "https://connect.stripe.com/express/acct_1/a")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dashboard_url: Option<String>,
}

/// Request body of `PUT /v1/admin/restaurant/{id}/commission`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CommissionRequest {
    /// Commission for orders that end from now on: 150000 is 15 %; absent for that of the city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 150000)]
    pub commission_millionths: Option<i64>,
    /// Start of the change, within a year; at once if absent. The restaurant is told now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub effective_from: Option<Time>,
}

/// Payouts that a run would make. To confirm it, send `through`, `upto` and `total`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RunPreview {
    /// Last day whose earnings are included.
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub through: LocalDate,
    /// Log index up to which earnings are included.
    #[schema(example = 4711)]
    pub upto: u64,
    /// Sum of the payouts without an obstacle.
    pub total: Money,
    /// Everybody with a balance, restaurants first.
    pub lines: Vec<PreviewLine>,
    /// Cursor of the next page. Absent on the last one, and without `limit`.
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_cursor: Option<String>,
    /// True if the city was restored since its last run. Compare with your bank first, since the
    /// restore may have lost a run.
    pub follows_restore: bool,
    /// Absent without transfers, and if the gateway has not told its balance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gateway: Option<GatewayFunds>,
    /// Reason why the gateway's balance or accounts could not be read.
    #[schema(example = "the gateway did not answer in time")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gateway_problem: Option<String>,
}

/// A restaurant or courier in the preview of a run.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PreviewLine {
    #[schema(example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub payee: String,
    #[schema(example = "Casa Lola")]
    pub name: String,
    /// Balance at the end of the period.
    pub earned: Money,
    /// Collected cash that the courier keeps in place of pay.
    pub cash: Money,
    /// Amount to pay. Negative if the payee owes the city.
    pub amount: Money,
    /// Absent if there is an obstacle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PayoutWay>)]
    pub way: Option<PayoutWay>,
    /// Reason why the run leaves the payee out. Their balance stays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<choices::PayoutObstacle>)]
    pub obstacle: Option<Obstacle>,
    /// End of the obstacle `on_hold`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_until: Option<Time>,
    /// Reason why the payee's last payout failed, if their account has not changed since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "the account is closed")]
    pub failed_before: Option<String>,
    /// Part of the balance for which no money came in; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uncollected: Option<Uncollected>,
    /// Part of that which is not in `amount`, and waits for an operator's decision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withheld: Option<Money>,
    /// Reasons to look at the payee before paying.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<choices::PayeeFlag>)]
    pub flags: Vec<PayeeFlag>,
}

/// Reason to look at a payee before a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayeeFlag {
    NewAccount,
    NewOwner,
    UnconfirmedContact,
}

/// Request body of `POST /v1/admin/payout-runs`: the confirmation of a preview.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RunRequest {
    /// As in the preview.
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub through: LocalDate,
    /// As in the preview.
    #[schema(example = 4711)]
    pub upto: u64,
    /// Total of the preview in minor units (cents). If it has changed, the answer is
    /// `version_changed`.
    #[schema(example = 184250)]
    pub total: i64,
    /// As for the preview.
    #[serde(default)]
    pub keep_cash: bool,
    /// As for the preview.
    #[serde(default)]
    pub by_hand: bool,
    /// Reference on the bank statements, up to 100 characters.
    #[serde(default)]
    #[schema(example = "week 13")]
    pub reason: String,
}

/// A payout run.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct RunView {
    #[schema(value_type = String, example = "run_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub run_id: RunId,
    /// Last day whose earnings are included.
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub through: LocalDate,
    #[schema(example = "week 13")]
    pub reason: String,
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub made_by: AccountId,
    pub made_at: Time,
    /// Sum of the payouts that have not failed.
    pub total: Money,
    /// Number of payouts.
    #[schema(example = 13)]
    pub count: usize,
    /// Payouts that are neither paid nor failed.
    #[schema(example = 3)]
    pub open: usize,
    #[schema(example = 0)]
    pub failed: usize,
    /// True once the backup has the run. No money may leave before.
    pub is_released: bool,
    /// True while the city is closed after a restore. It releases no run then, but payouts that
    /// were made before the restore can be marked as paid.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_city_closed: bool,
    /// True if the run may repeat one that a restore has lost. Check at the bank before paying it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub follows_restore: bool,
    /// True if the run has a SEPA file.
    pub has_file: bool,
    /// Number of downloads of that file.
    #[schema(example = 1)]
    pub downloads: u32,
    /// Time of the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub downloaded_at: Option<Time>,
    /// The payouts. Empty in lists of runs.
    pub payouts: Vec<PayoutView>,
    /// Day on which the file asks the bank to pay: that of its last download, or else the next
    /// bank day.
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-30")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub execution_date: Option<LocalDate>,
    /// The next bank day, if `execution_date` has passed and payouts are open. Some banks refuse
    /// such a file.
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-30")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed_date: Option<LocalDate>,
}

/// Request body of `POST /v1/admin/payout-runs/{id}/file`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FileRequest {
    /// Download the file although the bank may have it already.
    #[serde(default)]
    pub again: bool,
    /// Day on which the bank is to pay, within 30 days; the run's `execution_date` if absent.
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-30")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub execution_date: Option<LocalDate>,
}

/// Reason why payouts were not made.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FailureRequest {
    #[schema(example = "the account is closed")]
    pub reason: String,
}

/// Request body of `POST /v1/admin/courier/{id}/cash`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CashRequest {
    /// Cash that the courier hands in, in minor units (cents). Negative to correct a hand-in.
    #[schema(example = 1000)]
    pub amount: i64,
}

/// Request body of `POST /v1/admin/tax-payments`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TaxPaymentRequest {
    /// Tax that was paid, in minor units (cents). Negative if the state has returned tax.
    #[schema(example = 48210)]
    pub amount: i64,
    #[serde(default)]
    #[schema(example = "VAT for March")]
    pub reason: String,
}

/// A hand-in of cash or a payment of tax.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Booked {
    #[schema(value_type = String, example = "bkg_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub booking_id: BookingId,
    /// Cash that the courier holds now, or tax that is still to pay.
    pub left: Money,
}

/// The refund of a cash order that its customer has not received yet.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OwedRefund {
    #[schema(value_type = String, example = "ref_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub refund_id: RefundId,
    #[schema(value_type = String, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: OrderId,
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: RestaurantId,
    #[schema(value_type = String, example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub customer_id: AccountId,
    pub amount: Money,
    #[schema(example = "cold food")]
    pub reason: String,
    pub made_at: Time,
}

/// Request body of `POST /v1/admin/refunds/{id}/paid`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RefundPaidRequest {
    /// True for a bank transfer, false for cash from the till.
    #[serde(default)]
    pub by_bank: bool,
}

/// The way of one order from its menu prices to the restaurant's payouts.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderEarnings {
    #[schema(value_type = String, example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub order_id: OrderId,
    #[schema(value_type = choices::Seller)]
    pub seller: Seller,
    /// Items and prices, as the customer saw them.
    pub receipt: Receipt,
    /// Price of the dishes on the menu.
    pub menu_price: Money,
    /// Steps from `menu_price` to `earned`, which is the sum of all. Deductions are negative.
    pub steps: Vec<OrderStep>,
    /// Amount that the order adds to the restaurant's payouts.
    pub earned: Money,
    /// Changes of the restaurant's balance, oldest first.
    pub entries: Vec<OrderEntry>,
    /// Receipt and credit notes in the restaurant's name.
    pub papers: Vec<PaperRow>,
}

/// Step from an order's menu price to the restaurant's earnings, besides the ledger's purposes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepName {
    Discount,
    TaxAdded,
    TaxOfPlatform,
    NotCharged,
}

/// One step from the menu price to the earnings.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = EarningStepShown)]
pub struct OrderStep {
    /// `discount`: a coupon lowered the price. `tax_added`: tax on top of it. `tax_of_platform`:
    /// the platform sells, and pays this tax. `not_charged`: the customer did not pay. The others
    /// are purposes of the ledger.
    #[schema(value_type = choices::EarningStep)]
    pub step: String,
    pub amount: Money,
}

/// A change of the balance, and the payout that includes it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct OrderEntry {
    pub entry: EarningsRow,
    /// Absent until a payout includes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payout: Option<PayoutView>,
}

/// The balance at the gateway, from which transfers are paid.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GatewayFunds {
    pub available: Money,
    /// Payments that become available within some days.
    pub pending: Money,
    /// Sum of the run's transfers.
    pub needed: Money,
    /// Latest earlier day whose transfers `available` covers; absent if it covers this run, or
    /// none of the ten days before.
    #[schema(value_type = Option<String>, format = Date, example = "2026-03-30")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_through: Option<LocalDate>,
}
