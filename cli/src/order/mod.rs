//! `fdctl order`: shows, lists, refunds and cancels orders.

mod cancel;
mod refund;

use crate::account::CONTACTS;
use crate::city_time::local;
use crate::claim;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, amount, facts, name, or_dash, table};
use crate::word::word;
use api::claims::Claim;
use api::orders::{Order, OrderTiming, Receipt, ReceiptLine};
use api::people::{ContactList, OrderParty, ShowContactRequest};
use domain::calendar::LocalDate;
use domain::ids::{AccountId, OrderId, RestaurantId};
use domain::order::OrderState;

/// List, cancel and refund orders
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Show an order and its timeline
    Show {
        /// Order id, starting with ord_
        id: OrderId,
    },
    /// List orders, newest first
    List {
        /// Only orders in these states, such as placed,accepted
        #[arg(long, value_delimiter = ',', value_parser = word::<OrderState>)]
        state: Vec<OrderState>,
        /// Only orders that operators were alerted to because no kitchen answered
        #[arg(long, conflicts_with = "state")]
        unanswered: bool,
        /// Only orders with this short number, such as K7P2
        #[arg(long)]
        number: Option<String>,
        /// Only orders of this customer, starting with acc_
        #[arg(long, value_name = "ID")]
        account: Option<AccountId>,
        /// Only orders of this restaurant, starting with res_
        #[arg(long, value_name = "ID")]
        restaurant: Option<RestaurantId>,
        /// Only orders placed on this date in the city, such as 2026-03-01
        #[arg(long)]
        date: Option<LocalDate>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Show the contact of the customer, courier or restaurant; recorded in the audit chain
    Contact {
        /// Order id, starting with ord_
        id: OrderId,
        /// Party to reach: customer, courier or restaurant
        #[arg(long, default_value = "customer", value_parser = word::<OrderParty>)]
        party: OrderParty,
    },
    /// Refund an amount, or some lines of the receipt, to the customer
    Refund(refund::Refund),
    /// Cancel an order
    Cancel(cancel::Cancel),
    /// List customers' claims about problems with an order
    Claims {
        /// Order id, starting with ord_
        id: OrderId,
    },
}

/// Runs a command of `fdctl order`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    match command {
        Command::Show { id } => {
            let city = CityClient::open(global).await?;
            let order: Order = city.get(&format!("/v1/order/{id}"), &[]).await?;
            global.output().value(&order, || shown(&order))?;
        }
        Command::List { state, unanswered, number, account, restaurant, date, listing } => {
            let city = CityClient::open(global).await?;
            let states: Vec<String> = state.iter().map(name).collect();
            let mut query = Vec::new();
            query.extend((!states.is_empty()).then(|| ("state", states.join(","))));
            query.extend(unanswered.then(|| ("unanswered", "true".to_owned())));
            query.extend(number.map(|number| ("number", number)));
            query.extend(account.map(|id| ("account_id", id.to_string())));
            query.extend(restaurant.map(|id| ("restaurant_id", id.to_string())));
            query.extend(date.map(|date| ("date", date.to_string())));
            let path = "/v1/admin/orders";
            return listing.print(&city, global.output(), path, &query, &COLUMNS).await;
        }
        Command::Contact { id, party } => {
            let city = CityClient::open(global).await?;
            let path = format!("/v1/admin/order/{id}/contact");
            let found: ContactList = city.post_for(&path, &ShowContactRequest { party }).await?;
            global.output().value(&found, || CONTACTS.table(&found.data))?;
        }
        Command::Refund(refund) => return refund.run(global).await,
        Command::Cancel(cancel) => return cancel.run(global).await,
        Command::Claims { id } => {
            let city = CityClient::open(global).await?;
            let claims: Vec<Claim> = city.get(&format!("/v1/order/{id}/claims"), &[]).await?;
            global.output().value(&claims, || claim::COLUMNS.table(&claims))?;
        }
    }
    Ok(Exit::Yes)
}

/// Formats refunds as a table.
pub(crate) fn refunds(refunds: &[api::refunds::Refund]) -> String {
    refund::listed(refunds)
}

const COLUMNS: Columns<Order, 8> = Columns {
    names: ["order", "placed", "state", "payment", "by", "delivery", "total", "restaurant"],
    lines: |order| vec![row(order)],
};

fn row(order: &Order) -> [String; 8] {
    [
        order.order_id.to_string(),
        local(order.placed_at),
        name(&order.state),
        name(&order.payment_state),
        name(&order.fulfilment),
        or_dash(order.delivery_state.as_ref().map(name)),
        amount(&order.receipt.total),
        order.restaurant_id.to_string(),
    ]
}

fn shown(order: &Order) -> String {
    let mut out = facts(known(order));
    out.push('\n');
    out.push_str(&receipt(&order.receipt));
    if let Some(bill) = &order.bill {
        out.push_str("\nbill\n");
        out.push_str(&facts(cancel::billed(bill)));
    }
    out.push_str(&refund::tips(order));
    if !order.refunds.is_empty() {
        out.push('\n');
        out.push_str(&refund::listed(&order.refunds));
    }
    out.push_str("\ntimeline\n");
    let start = order.placed_at.0;
    for step in &order.timeline {
        let after = step.at.0.ms_since(start) / 1_000;
        let clock = format!("+{:02}:{:02}", after / 60, after % 60);
        out.push_str(&format!("  {}  {clock:>8}  {}\n", local(step.at), step.what));
    }
    out
}

fn known(order: &Order) -> Vec<(&'static str, String)> {
    let mut known = vec![
        ("order", order.order_id.to_string()),
        ("restaurant", order.restaurant_id.to_string()),
        ("state", name(&order.state)),
        ("payment", name(&order.payment_state)),
    ];
    known.extend(order.refund_state.as_ref().map(|state| ("refunded", state.clone())));
    // Orders for pickup have no delivery.
    match &order.delivery_state {
        Some(state) => known.push(("delivery", name(state))),
        None => known.push(("by", name(&order.fulfilment))),
    }
    match order.when {
        OrderTiming::Asap => {}
        OrderTiming::Slot(start) => known.push(("slot", local(start))),
    }
    let promised = &order.promised;
    known.push(("promised", format!("{} to {}", local(promised.from), local(promised.to))));
    known.extend(order.account_id.map(|account| ("customer", account.to_string())));
    known.extend(order.courier_id.map(|courier| ("courier", courier.to_string())));
    known.extend(order.accept_by.map(|at| ("accept by", local(at))));
    known.extend(order.ready_at.map(|at| ("ready at", local(at))));
    known.extend(order.reject_reason.as_ref().map(|reason| ("rejected", name(reason))));
    known.extend(order.cancel_reason.as_ref().map(|reason| ("cancelled", name(reason))));
    known.extend(order.fault.as_ref().map(|fault| ("fault", name(fault))));
    known.extend(order.allergies.iter().map(|allergen| ("allergy", name(allergen))));
    known.extend(order.claim_ids.iter().map(|claim| ("claim", claim.to_string())));
    known
}

fn receipt(receipt: &Receipt) -> String {
    let lines = receipt.lines.iter().enumerate().map(line);
    let mut out = table(["line", "", "dish", "price"], lines);
    // Shows the amounts that every order has, and others only if they are not zero.
    for (what, money, always) in [
        ("discount", &receipt.discount, false),
        ("delivery", &receipt.delivery_fee, true),
        ("waived", &receipt.delivery_discount, false),
        ("service", &receipt.service_fee, true),
        ("small order", &receipt.small_order_fee, false),
        ("bag", &receipt.bag_fee, false),
        ("tax", &receipt.tax_added, false),
        ("tip", &receipt.tip, true),
        ("total", &receipt.total, true),
    ] {
        if always || money.amount != 0 {
            out.push_str(&format!("{what:<11} {}\n", amount(money)));
        }
    }
    out
}

fn line((place, line): (usize, &ReceiptLine)) -> [String; 4] {
    let options: Vec<&str> = line.options.iter().map(|option| option.title.as_str()).collect();
    let with =
        if options.is_empty() { String::new() } else { format!(" ({})", options.join(", ")) };
    [
        place.to_string(),
        format!("{}x", line.quantity),
        format!("{}{with}", line.title),
        amount(&line.total),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn order_is_shown_with_its_timeline() {
        let eur = |amount: i64| serde_json::json!({ "amount": amount, "currency": "EUR" });
        let dish = domain::ids::DishId([1; 16]);
        let order: Order = serde_json::from_value(serde_json::json!({
            "order_id": OrderId([2; 16]),
            "restaurant_id": domain::ids::RestaurantId([3; 16]),
            "account_id": AccountId([3; 16]),
            "state": "cancelled",
            "payment_state": "voided",
            "delivery_state": "cancelled",
            "fulfilment": "delivery",
            "when": "asap",
            "promised": {
                "from": "2026-03-01T19:00:00.000Z", "to": "2026-03-01T19:10:00.000Z",
            },
            "placed_at": "2026-03-01T18:30:00.000Z",
            "cancel_reason": "too_slow",
            "fault": "restaurant",
            "receipt": {
                "lines": [{
                    "dish_id": dish, "title": "Ramen", "quantity": 2, "unit": eur(1200),
                    "options": [{
                        "option_id": domain::ids::OptionId([4; 16]),
                        "title": "Large", "quantity": 1, "price": eur(280),
                    }],
                    "total": eur(2960), "discount": eur(0),
                    "tax_class": "standard", "tax_millionths": 100000, "tax": eur(269),
                }],
                "dishes": eur(2960), "discount": eur(0), "delivery_fee": eur(250),
                "delivery_discount": eur(0), "service_fee": eur(99), "small_order_fee": eur(0),
                "bag_fee": eur(0), "tax_added": eur(0), "tip": eur(0), "total": eur(3309),
                "tax_included": eur(301), "taxes": [], "menu_version": 1, "terms_version": 0,
                "revision": 0,
            },
            "timeline": [
                { "at": "2026-03-01T18:30:00.000Z", "what": "order.pending" },
                { "at": "2026-03-01T18:30:01.500Z", "what": "order.placed" },
                { "at": "2026-03-01T19:45:10.000Z", "what": "order.cancelled" },
            ],
            "revision": 9,
        }))
        .unwrap();
        expect![[r#"
            order       ord_02081040g2081040g2081040g2
            restaurant  res_030c1g60r30c1g60r30c1g60r3
            state       cancelled
            payment     voided
            delivery    cancelled
            promised    2026-03-01T19:00:00.000Z to 2026-03-01T19:10:00.000Z
            customer    acc_030c1g60r30c1g60r30c1g60r3
            cancelled   too_slow
            fault       restaurant

            LINE      DISH           PRICE
            0     2x  Ramen (Large)  29.60 EUR
            delivery    2.50 EUR
            service     0.99 EUR
            tip         0.00 EUR
            total       33.09 EUR

            timeline
              2026-03-01T18:30:00.000Z    +00:00  order.pending
              2026-03-01T18:30:01.500Z    +00:01  order.placed
              2026-03-01T19:45:10.000Z    +75:10  order.cancelled
        "#]]
        .assert_eq(&shown(&order));
    }

    #[test]
    fn pickup_order_is_shown_without_a_delivery() {
        let eur = |amount: i64| serde_json::json!({ "amount": amount, "currency": "EUR" });
        let order: Order = serde_json::from_value(serde_json::json!({
            "order_id": OrderId([2; 16]),
            "restaurant_id": domain::ids::RestaurantId([3; 16]),
            "state": "completed",
            "payment_state": "captured",
            "fulfilment": "pickup",
            "when": { "slot": "2026-03-01T19:00:00.000Z" },
            "promised": {
                "from": "2026-03-01T19:00:00.000Z", "to": "2026-03-01T19:15:00.000Z",
            },
            "placed_at": "2026-03-01T18:30:00.000Z",
            "receipt": {
                "lines": [], "dishes": eur(1200), "discount": eur(0), "delivery_fee": eur(0),
                "delivery_discount": eur(0), "service_fee": eur(0), "small_order_fee": eur(0),
                "bag_fee": eur(20), "tax_added": eur(0), "tip": eur(0), "total": eur(1220),
                "tax_included": eur(0), "taxes": [], "menu_version": 1, "terms_version": 0,
                "revision": 0,
            },
            "bill": {
                "customer_pays": eur(1220), "restaurant_paid": true, "courier_paid": false,
                "callout": eur(0),
            },
            "refund_state": "partially_refunded",
            "refunds": [{
                "refund_id": domain::ids::RefundId([5; 16]), "amount": eur(600),
                "state": "done", "fault": "restaurant", "made_at": "2026-03-01T20:00:00.000Z",
            }],
            "claim_ids": [domain::ids::ClaimId([6; 16])],
            "timeline": [],
            "revision": 9,
        }))
        .unwrap();
        expect![[r#"
            order       ord_02081040g2081040g2081040g2
            restaurant  res_030c1g60r30c1g60r30c1g60r3
            state       completed
            payment     captured
            refunded    partially_refunded
            by          pickup
            slot        2026-03-01T19:00:00.000Z
            promised    2026-03-01T19:00:00.000Z to 2026-03-01T19:15:00.000Z
            claim       clm_060r30c1g60r30c1g60r30c1g6

            none
            delivery    0.00 EUR
            service     0.00 EUR
            bag         0.20 EUR
            tip         0.00 EUR
            total       12.20 EUR

            bill
            customer    pays 12.20 EUR
            kitchen     paid
            courier     not paid

            REFUND                          MADE                      AMOUNT    STATE  FAULT
            ref_050m2ga1850m2ga1850m2ga185  2026-03-01T20:00:00.000Z  6.00 EUR  done   restaurant

            timeline
        "#]]
        .assert_eq(&shown(&order));
        let row = COLUMNS.table(&[order]);
        assert!(row.contains("captured  pickup  -         12.20 EUR"), "{row}");
    }
}
