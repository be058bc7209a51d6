//! Reports of sales, refunds, tax and delivery times.

use crate::choices;
use crate::money::AmountPart;
use crate::wire::Money;
use domain::calendar::LocalDate;
use domain::city::Seller;
use domain::ids::{DishId, RestaurantId};
use domain::sales::SoldItem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Maximum number of days in a report.
pub const REPORT_DAYS: i64 = 1_100;
/// Number of best dishes in a report.
pub const REPORT_DISHES: usize = 100;

/// Sales of a period. An order counts on the day of its end, and a refund on its own day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Report {
    /// First day, in the city's time zone.
    #[schema(value_type = String, format = Date, example = "2026-03-23")]
    pub from: LocalDate,
    /// Last day.
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub to: LocalDate,
    #[schema(example = "Europe/Madrid")]
    pub time_zone: String,
    /// False while an upgraded city has not added all its earlier orders to the sums.
    pub is_complete: bool,
    pub total: ReportFigures,
    /// Every day of the period, oldest first.
    pub days: Vec<ReportDay>,
    /// Restaurants with orders or refunds, by sales. Empty in the report of one restaurant.
    pub restaurants: Vec<ReportRestaurant>,
    /// Sales and tax by seller, kind and rate.
    pub taxes: Vec<ReportTax>,
    /// Earnings of restaurants by purpose. Their sum is `total.restaurant_earnings`.
    pub earnings: Vec<AmountPart>,
    /// The 100 dishes with the most portions.
    pub dishes: Vec<ReportDish>,
    /// Deliveries without a time slot, by the time from placing to the door.
    pub delivery_times: Vec<DeliveryTimes>,
}

/// Figures of a day, a restaurant or a whole report. Owners get those of their own dishes, without
/// fees.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportFigures {
    /// Completed orders.
    #[schema(example = 42)]
    pub orders: i64,
    /// Orders that reached the kitchen and were not completed.
    #[schema(example = 2)]
    pub cancelled: i64,
    /// Completed orders that were paid in cash.
    #[schema(example = 9)]
    pub cash_orders: i64,
    /// Dishes and fees with tax, after coupons and before refunds. Tips are not included.
    pub sales: Money,
    /// Part of `sales` from cash orders. The rest was paid by card.
    pub cash_sales: Money,
    /// Discounts of coupons.
    pub discounts: Money,
    /// Refunded dishes and fees, with tax.
    pub refunds: Money,
    /// Tax in `sales`, less that in `refunds`.
    pub tax: Money,
    /// Commission without tax, less what went back with refunds.
    pub commission: Money,
    /// Tax on that commission.
    pub commission_tax: Money,
    /// Sum that restaurants have earned, with the tax that they owe themselves.
    pub restaurant_earnings: Money,
    /// Completed deliveries.
    #[schema(example = 35)]
    pub delivered: i64,
    /// Deliveries that came after the promised time.
    #[schema(example = 3)]
    pub late: i64,
    /// Average time from placing to the door; absent without such deliveries.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 1860)]
    pub average_delivery_s: Option<i64>,
    /// Absent for owners.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub platform: Option<PlatformFigures>,
    /// Figures by kind of order; absent if all came from the app and went by the city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kinds: Option<KindFigures>,
}

/// Figures that only operators see.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PlatformFigures {
    /// Part of `sales` that is fees.
    pub fees: Money,
    /// Tips, less those that were refunded.
    pub tips: Money,
    /// Pay of couriers, without tips.
    pub courier_pay: Money,
    /// Payments that were lost in disputes.
    pub disputes: Money,
    /// Profit of the platform without tax, after couriers, coupons, refunds and disputes. Negative
    /// for a loss. The cost in `employees` is subtracted, and the gateway's fees are not.
    pub margin: Money,
    /// Hours of employed couriers; absent if there are none, and for single restaurants.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub employees: Option<EmployeeFigures>,
}

/// Shifts of employed couriers that began in a period.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EmployeeFigures {
    /// Time without breaks, in seconds.
    pub worked_s: i64,
    /// That time at the hourly costs.
    pub cost: Money,
    /// Shifts whose end was probably forgotten. They count in full.
    pub shifts_to_check: u32,
}

/// Figures of one day.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportDay {
    #[schema(value_type = String, format = Date, example = "2026-03-29")]
    pub date: LocalDate,
    pub figures: ReportFigures,
}

/// Figures of one restaurant.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportRestaurant {
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: RestaurantId,
    #[schema(example = "Casa Lola")]
    pub name: String,
    pub figures: ReportFigures,
}

/// Sales of one seller and kind at one rate, less refunds.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportTax {
    /// Party that owes the tax.
    #[schema(value_type = choices::Seller)]
    pub seller: Seller,
    #[schema(value_type = choices::SoldItem)]
    pub item: SoldItem,
    /// Rate: 100000 is 10 %.
    #[schema(example = 100000)]
    pub millionths: i64,
    pub net: Money,
    pub tax: Money,
    pub gross: Money,
    /// Refunds with tax, which are already subtracted.
    pub refunded: Money,
}

/// Sales of one dish. Refunds are not subtracted.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ReportDish {
    #[schema(value_type = String, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub restaurant_id: RestaurantId,
    /// Name of the restaurant.
    #[schema(example = "Casa Lola")]
    pub restaurant: String,
    #[schema(value_type = String, example = "dsh_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub dish_id: DishId,
    #[schema(example = "Tortilla")]
    pub title: String,
    #[schema(example = 57)]
    pub portions: u64,
    pub sales: Money,
}

/// Number of deliveries whose time lies in a range.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DeliveryTimes {
    #[schema(example = 25)]
    pub from_minutes: u16,
    /// End of the range, which it does not include; absent for the last range.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 30)]
    pub to_minutes: Option<u16>,
    #[schema(example = 12)]
    pub deliveries: u64,
}

/// Completed orders and their money, by kind.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KindFigures {
    /// Part of `orders` that came by telephone.
    #[schema(example = 3)]
    pub phone_orders: i64,
    /// Part of `orders` that came from a restaurant's own page.
    #[schema(example = 5)]
    pub own_page_orders: i64,
    /// Part of `orders` that a restaurant has delivered. They are not in `delivered`.
    #[schema(example = 7)]
    pub own_deliveries: i64,
    /// Deliveries of goods that were sold elsewhere. They are in no other count.
    #[schema(example = 12)]
    pub courier_requests: i64,
    /// Fees that shops pay for couriers, with tax. They are not in `sales`.
    pub courier_fees: Money,
    /// Cash that couriers have collected for shops' own sales.
    pub collected_cash: Money,
}
