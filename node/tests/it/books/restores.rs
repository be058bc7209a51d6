//! Tests payout runs with a backup, and the money that a restore undoes.

use super::{Business, IBANS, Restaurant, cents, text};
use crate::city::{CitySetup, TestCity};
use crate::cluster::backup::{fdnode, make_base, place, shipped};
use crate::fdctl::fdctl;
use crate::people::order;
use domain::money::Money;
use serde_json::json;

/// Starts a city that owes a restaurant with a bank account 17.16 for the returned order.
async fn owing(setup: &CitySetup) -> (TestCity, Business, Restaurant, String) {
    let city = TestCity::one_node_in("EUR", setup).await;
    let founder = city.founder().await;
    let business = Business::open(&city, &founder, city.somebody().await).await;
    let casa = business.restaurant(&city, &founder, "Casa Marisol").await;
    let sold = business.sell(&casa, &[("meal", 2)], json!({})).await;
    for (owner, iban) in [("company", IBANS[0]), (&casa.kitchen.id, IBANS[1])] {
        business.set_bank(owner, "Holder", iban).await.ok(200);
    }
    (city, business, casa, sold)
}

const RUN: &str = "payout run --keep-cash --total 17.16";

fn run_in(told: &str) -> &str {
    told.split_whitespace().find(|word| word.starts_with("run_")).expect(told)
}

#[tokio::test(flavor = "multi_thread")]
async fn file_follows_its_run_at_once_even_if_the_log_is_uploaded_hourly() {
    let (_place, mut setup) = place();
    setup.tables = setup.tables.replace("every_s = 1", "every_s = 3600");
    let (city, ..) = owing(&setup).await;
    let founder = city.founder().await;
    let told = fdctl(&city, &founder, RUN).await.unwrap();
    fdctl(&city, &founder, &format!("payout file {} --out sepa", run_in(&told))).await.unwrap();
    assert!(std::fs::read_to_string(city.dir().join("sepa")).unwrap().contains(">17.16<"));
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn second_restore_lists_each_amount_once_and_the_closed_city_books_the_lost_run() {
    let (_place, setup) = place();
    let (mut city, business, casa, kept) = owing(&setup).await;
    let (founder, payee) = (city.founder().await, &casa.kitchen.id);
    let then = make_base(&city, 1, &founder).await.to_string();
    let told = fdctl(&city, &founder, RUN).await.unwrap();
    fdctl(&city, &founder, &format!("payout paid {}", run_in(&told))).await.unwrap();
    let card = json!({"payment": order(&casa.kitchen, 1)["payment"]});
    let paid = business.sell(&casa, &[("meal", 1)], card).await;
    let open = business.order(&casa, &[("bread", 2)], json!({})).await.ok(201);
    business.refund(&paid, json!({"amount": 250, "fault": "platform"})).await;
    business.refund(&kept, json!({"amount": 125, "fault": "platform"})).await;
    let courier = &business.courier.courier_id;
    fdctl(&city, &founder, &format!("ledger cash {courier} --amount 7.50")).await.unwrap();
    let mut lines = vec![
        format!("17.16 EUR to {payee}"),
        format!("2.50 EUR refund for {paid}, done"),
        format!("1.25 EUR refund for {kept}, still owed"),
        format!("hand_in_cash {courier} 7.50 EUR"),
    ];
    for (id, state, payment) in
        [(&*paid, "completed", "card"), (text(&open["order_id"]), "placed", "cash")]
    {
        let total = cents(&business.get(&format!("/v1/order/{id}")).await["receipt"]["total"]);
        let total = Money(total).in_units("EUR");
        lines.push(format!("{id} {state} at {payee} \"Casa Marisol\", {total} EUR, {payment}"));
    }
    let mut report = String::new();
    for words in [&["restore"][..], &["restore", "--index", &then]] {
        fdctl(&city, &founder, "city open").await.unwrap();
        shipped(&city, &founder, make_base(&city, 1, &founder).await).await;
        city.stop_all().await;
        std::fs::remove_dir_all(&city.config(1).node.data_dir).unwrap();
        report = fdnode(city.config(1), words).unwrap();
        city.start_all().await;
    }
    for line in lines {
        assert_eq!(report.matches(&line).count(), 1, "{line}: {report}");
    }
    assert!(!report.contains(&format!("{kept} completed")), "{report}");

    let told = fdctl(&city, &founder, RUN).await.unwrap();
    assert!(told.contains("send nothing") && !told.contains("payout file"), "{told}");
    let file = format!("payout file {} --out sepa", run_in(&told));
    let refused = fdctl(&city, &founder, &file).await.unwrap_err();
    assert!(refused.contains("the city is closed") && !refused.contains("backup"), "{refused}");
    for _ in 0..2 {
        fdctl(&city, &founder, &format!("payout paid {}", run_in(&told))).await.unwrap();
    }
    for (holder, balance) in [(payee.as_str(), 0), ("in_transit", 0), ("bank", -1_716)] {
        assert_eq!(business.balance(holder).await, balance, "{holder}");
    }
    make_base(&city, 1, &founder).await;
    fdctl(&city, &founder, "city open").await.unwrap();
    let refused = fdctl(&city, &founder, &file).await.unwrap_err();
    assert!(refused.contains("file_downloaded"), "{refused}");
    city.end().await;
}
