//! Compares the hours with a count of the requests, and the reports with the ledger.

use super::{ZONE, today};
use crate::city::{CitySetup, until};
use crate::few_couriers::town::{Town, away, delivery_of, order_to};
use crate::people::{KITCHEN, TestCourier};
use domain::calendar::local_time;
use domain::time::{HOUR_MS, Timestamp};
use node_process::clock;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng, SeedableRng};
use serde_json::{Value, json};

/// Lets a courier bring an order with a tip of 1.50. Returns the pay in their offer.
async fn delivers(town: &Town, courier: &TestCourier) -> Value {
    let mut order = order_to(&town.kitchen, away(0.0, 1_000.0), 1);
    order["tip"] = json!(150);
    let (id, _) = town.places(order).await;
    town.kitchen_says(&town.kitchen, &id, json!({"status": "accepted"})).await.ok(200);
    town.cooked(&town.kitchen, &id).await;
    let pay = town.gives(courier, &id).await;
    town.says(courier, &id, "picked_up").await.ok(200);
    let rescue = format!("/v1/admin/delivery/{}/couriers", delivery_of(&id));
    let callout = town.desk().get(&rescue).await.ok(200)["callout"]["amount"].take();
    assert_eq!(callout == 0, pay == 150, "a wasted trip is paid only to a freelancer");
    town.step(600).await;
    town.says(courier, &id, "delivered").await.ok(200);
    pay
}

#[tokio::test(flavor = "multi_thread")]
async fn hours_equal_a_count_of_the_requests_over_midnight_summer_time_and_a_killed_leader() {
    let mut town = Town::open(CitySetup::default(), 3).await;
    let length = |day: domain::calendar::LocalDate| {
        day.plus_days(1).unwrap().begins(ZONE).unwrap().ms_since(day.begins(ZONE).unwrap())
    };
    let mut days = (2..).filter_map(|days| today().plus_days(days));
    let sunday = days.find(|day| length(*day) != 24 * HOUR_MS).unwrap();
    let saturday = sunday.plus_days(-1).unwrap();
    town.wait_for(saturday, 19).await;
    let courier = town.courier("bicycle", KITCHEN).await;
    town.set_silent(&courier, true);
    town.shift(&courier, json!({"online": false})).await.ok(200);
    town.employ(&courier, 1_800).await;
    // Each request takes effect between its start and its answer.
    let (mut least_ms, mut most_ms, mut dice) = (0, 0, Pcg64::seed_from_u64(86));
    for round in 0..8 {
        let mut moments = Vec::new();
        for online in [true, false] {
            town.step(if online { 60 + dice.next_u64() % 6_000 } else { 5_000 } as i64).await;
            let leader = town.city.leader().await;
            if round == 3 {
                town.city.kill_node(leader).await;
            }
            let sent = clock::now();
            until("the request is taken", async || {
                (town.shift(&courier, json!({"online": online})).await.status == 200).then_some(())
            })
            .await;
            moments.push((sent, clock::now()));
            town.shift(&courier, json!({"online": online})).await.ok(200);
            if round == 3 {
                town.city.start_node(leader).await;
            }
        }
        least_ms += moments[1].0.ms_since(moments[0].1);
        most_ms += moments[1].1.ms_since(moments[0].0);
    }
    let path = format!("/v1/admin/hours?from={saturday}&to={sunday}");
    let hours = town.desk().get(&path).await.ok(200)["couriers"][0].take();
    let employed_s = hours["employed_s"].as_i64().unwrap();
    assert!((least_ms / 1_000 - 4..=most_ms / 1_000 + 4).contains(&employed_s), "{hours}");
    assert!((hours["cost"]["amount"].as_i64().unwrap() - employed_s / 2).abs() <= 4, "{hours}");
    let own = path.replace("admin", "delivery/me");
    let own = town.by(&courier.person).get(&own).await.ok(200)["couriers"][0].take();
    assert_eq!((&own["employed_s"], &own["cost"]), (&hours["employed_s"], &Value::Null));

    let file = town.desk().get(&format!("{path}&format=csv")).await.text();
    let (mut sum, mut has_change) = (0.0, false);
    for row in file.lines().skip(1) {
        let cells: Vec<&str> = row.split(',').collect();
        let [from, to] = [3, 4].map(|it| cells[it].parse::<Timestamp>().unwrap());
        let [breaks, worked, employed] = [5, 6, 7].map(|it| cells[it].parse::<f64>().unwrap());
        let span = to.ms_since(from) as f64 / HOUR_MS as f64;
        assert!((span - breaks / 60.0 - worked).abs() < 0.002, "{row}");
        assert_eq!(cells[2], &cells[3][..10], "a shift counts for the day of its start");
        has_change |= cells[3][19..] != cells[4][19..];
        sum += employed;
    }
    assert!(has_change && (sum * 3_600.0 - employed_s as f64).abs() < 2.0, "{file}");
    town.city.end().await;
}

#[test]
fn report_is_the_ledger_less_the_hours_and_follows_a_correction() {
    Town::play(async |town| {
        let (day, began) = (today(), clock::now());
        let [ana, ben] = [town.courier("car", KITCHEN).await, town.courier("car", KITCHEN).await];
        [&ana, &ben].into_iter().for_each(|it| town.set_silent(it, true));
        town.by(&ana.person).patch("/v1/me", json!({"name": "=Ana"})).await.ok(200);
        town.employ(&ana, 1_500).await;
        town.step(120).await;
        assert_eq!(delivers(town, &ana).await, 150, "only the tip");
        let pay = delivers(town, &ben).await.as_i64().unwrap() - 150;
        town.step(14 * 3_600).await;
        let tasks = town.tasks_of_kind("hours_to_check").await;
        assert!(tasks.len() == 1 && tasks[0]["courier_id"] == ana.courier_id, "{tasks:?}");
        assert_eq!(tasks[0]["date"], day.to_string());
        town.shift(&ana, json!({"online": false})).await.ok(200);
        assert_eq!(town.tasks_of_kind("hours_to_check").await, tasks, "also after its end");
        let (desk, period) = (town.fresh_desk().await, format!("from={day}&to={day}"));
        let report = async |more: &str| desk.get(&format!("/v1/admin/report?{period}{more}")).await;
        let before = report("").await.ok(200)["total"]["platform"].take();
        assert_eq!(before["employees"]["shifts_to_check"], 1);

        let hours = desk.get(&format!("/v1/admin/hours?{period}")).await.ok(200);
        assert_eq!(hours["couriers"].as_array().unwrap().len(), 1, "Ben is no employee");
        let at = |minutes: i64| began.plus_ms(minutes * 60_000).to_string();
        let times =
            json!({"from": at(1), "until": at(151), "breaks": [{"from": at(60), "until": at(90)}]});
        let replaces = &hours["couriers"][0]["shifts"][0]["times"]["from"];
        let patch = json!({"replaces": replaces, "times": times, "reason": "Went home, \"late\""});
        let path = format!("/v1/admin/couriers/{}/hours", ana.courier_id);
        for _ in 0..2 {
            desk.patch(&path, patch.clone()).await.ok(200);
        }
        assert!(town.tasks_of_kind("hours_to_check").await.is_empty());

        let balances = desk.get("/v1/admin/balances").await.ok(200);
        let own = balances["data"].as_array().unwrap().iter().find(|it| it["holder"] == "platform");
        let booked = -own.unwrap()["amount"]["amount"].as_i64().unwrap();
        let whole = report("").await.ok(200);
        for figures in [&whole["total"]["platform"], &whole["days"][0]["figures"]["platform"]] {
            let amounts = ["margin", "courier_pay", "tips"].map(|it| figures[it]["amount"].clone());
            assert_eq!(json!(amounts), json!([booked - 2 * 1_500, pay, 300]));
            assert_eq!(figures["employees"]["worked_s"], 7_200);
        }
        assert!(report("&format=csv").await.text().ends_with(",2.0000,30.00\r\n"));
        let costs = desk.get(&format!("/v1/admin/restaurant-costs?{period}")).await.ok(200);
        let costs = &costs["restaurants"][0]["total"];
        assert!(
            (costs["margin"]["amount"].as_i64().unwrap() - (booked - 250)).abs() < 9,
            "{costs}"
        );
        assert_eq!(costs["courier_minutes"].as_f64().unwrap().round(), 20.0, "{costs}");

        let sellers =
            desk.get(&format!("/v1/admin/seller-report?year={}", day.year())).await.text();
        assert!(
            sellers.contains(&ben.courier_id) && !sellers.contains(&ana.courier_id),
            "{sellers}"
        );
        let file = async || desk.get(&format!("/v1/admin/hours?{period}&format=csv")).await.text();
        let start = local_time(began.plus_ms(60_000), ZONE);
        let row = file().await;
        assert!(
            row.contains(&format!(",'=Ana,{day},{start},")) && row.contains("Went home"),
            "{row}"
        );
        let erase = format!("/v1/admin/people/{}/erase", ana.person.account_id);
        desk.post(&erase, json!({"reason": "She has asked for it"})).await.ok(200);
        let row = file().await;
        assert!(row.ends_with(",30.0,2.0000,2.0000,30.00,EUR,corrected,\r\n"), "{row}");
        assert!(row.contains(",'=Ana,"), "the payroll needs the name: {row}");
    });
}

#[test]
fn shift_corrected_to_begin_before_the_employment_stays_in_the_payroll() {
    Town::play(async |town| {
        let (day, began) = (today(), clock::now());
        let ana = town.courier("car", KITCHEN).await;
        town.employ(&ana, 1_500).await;
        town.step(2 * 3_600).await;
        let desk = town.fresh_desk().await;
        let list = format!("/v1/admin/hours?from={}", day.plus_days(-2).unwrap());
        let shifts = async || desk.get(&list).await.ok(200)["couriers"][0]["shifts"].take();
        let at = |hours: i64| began.plus_ms(hours * HOUR_MS).to_string();
        let (replaces, times) =
            (shifts().await[0]["times"]["from"].take(), json!({"from": at(-22), "until": at(1)}));
        let patch = json!({"replaces": replaces, "times": times, "reason": "Began earlier"});
        desk.patch(&format!("/v1/admin/couriers/{}/hours", ana.courier_id), patch).await.ok(200);

        let shift = shifts().await[0].take();
        assert_eq!(shift["worked_s"], 23 * 3_600, "{shift}");
        assert!((1..23 * 3_600).contains(&shift["employed_s"].as_i64().unwrap()), "{shift}");
    });
}
