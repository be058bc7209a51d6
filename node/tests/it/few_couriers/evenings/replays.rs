//! Compares replays with evenings that really ran. `FD_REPLAYS=11..15` plays more seeds.

use super::courier::UnreliableCourier;
use super::{CLOSING_S, Dice, Evening, orders};
use crate::city::{CitySetup, until};
use crate::few_couriers::town::{Town, away};
use crate::http::Api;
use crate::working::{every_day, today};
use futures_util::future::join_all;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::SeedableRng;
use serde_json::{Value, json};
use std::time::Instant;

const COURIERS: usize = 9;
const OPEN_S: i64 = 180 * 60;

/// Plays an evening in which only the first couriers work.
async fn evening(seed: u64, working: usize) -> Evening {
    let (town, mut dice) =
        (Town::open(CitySetup::default(), 1).await, Dice(Pcg64::seed_from_u64(seed)));
    let mut couriers = Vec::new();
    for number in 0..COURIERS {
        couriers.push(UnreliableCourier::hire(&town, dice.split()).await);
        couriers[number].absence_s = if number < working { 0..0 } else { 0..CLOSING_S };
    }
    let an_hour = dice.between(11.0, 16.0);
    let orders = orders::draw(&town, &mut dice, an_hour, OPEN_S).await;
    let mut evening = Evening { seed, town, couriers, orders, now_s: 0, seen_index: 0 };
    while evening.step().await {
        evening.act().await;
    }
    // The couriers would have stayed for as long as orders were left.
    evening.town.step(3_600).await;
    evening
}

async fn replay(desk: &Api, body: Value) -> Value {
    desk.post("/v1/admin/replays", body).await.ok(200)
}

/// Mean minutes to the door, and percentage of late orders.
fn figures(total: &Value, column: &str) -> [f64; 2] {
    let mean = |name: &str| total[column][name]["mean"].as_f64().unwrap();
    [mean("to_door_minutes"), mean("late") * 100.0 / total["orders"].as_f64().unwrap()]
}

#[tokio::test(flavor = "multi_thread")]
async fn replay_predicts_an_evening_with_a_third_fewer_couriers() {
    let chosen = std::env::var("FD_REPLAYS").ok();
    let (first, end) = chosen.as_deref().unwrap_or("1..2").split_once("..").expect("FIRST..END");
    let mut errors = Vec::new();
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        let full = evening(seed, COURIERS).await;
        let at_home = full.couriers[COURIERS * 2 / 3..].iter();
        let rota = at_home.map(|it| json!({"courier_id": it.own.courier_id, "week": {}}));
        let body = json!({"to": today(), "rota": Vec::from_iter(rota)});
        let total = replay(&full.town.desk(), body).await["total"].take();
        let promised = Vec::from_iter(full.orders.iter().map(|it| it.promised_minutes[1]));
        let observed = |orders: &[orders::EveningOrder], promised: &[f64]| {
            let arrived = || orders.iter().filter_map(|it| it.arrived_minutes);
            let kept = orders.iter().zip(promised);
            let kept = kept.filter(|(it, by)| it.arrived_minutes.is_some_and(|at| at <= **by));
            let late = 100.0 - kept.count() as f64 * 100.0 / orders.len() as f64;
            [arrived().sum::<f64>() / arrived().count() as f64, late]
        };
        let (real, stored) = (observed(&full.orders, &promised), figures(&total, "real"));
        // The node's clock has the steps of the evening, and also the time that the test takes.
        assert!((0.99..1.1).contains(&(stored[0] / real[0])), "{real:?}: {total}");
        full.town.city.end().await;

        let fewer = evening(seed, COURIERS * 2 / 3).await;
        let own = Vec::from_iter(fewer.orders.iter().map(|it| it.promised_minutes[1]));
        let [scarce, by_own] = [&promised, &own].map(|it| observed(&fewer.orders, it));
        let [unchanged, tried] = ["unchanged", "tried"].map(|it| figures(&total, it));
        let by_new = total["late_by_new_promises"]["mean"].as_f64().unwrap();
        let by_new = by_new * 100.0 / promised.len() as f64;
        eprintln!(
            "seed {seed}, {} orders: {real:.1?} replayed as {unchanged:.1?}; with fewer \
             {scarce:.1?} predicted as {tried:.1?}; by new promises {:.1} as {by_new:.1}",
            promised.len(),
            by_own[1],
        );
        errors.push([unchanged[0] - real[0], tried[0] - scarce[0], by_new - by_own[1]]);
        fewer.town.city.end().await;
    }
    let mean = |of: usize| errors.iter().map(|it| it[of].abs()).sum::<f64>() / errors.len() as f64;
    // Two runs of one evening differ by chance, and each order is over two points of late ones.
    let points = if errors.len() == 1 { 15.0 } else { 10.0 };
    assert!(mean(0) <= 3.0 && mean(1) <= 4.0 && mean(2) <= points, "{errors:.1?}");
}

/// Stores a week of about 800 deliveries, at lunch and dinner. Returns its couriers' ids.
async fn busy_week(town: &Town) -> Vec<String> {
    let (mut dice, mut couriers, mut kitchens) = (Dice(Pcg64::seed_from_u64(7)), vec![], vec![]);
    for number in 0..10 {
        let courier = town.courier("scooter", away(0.0, 0.0)).await;
        town.set_silent(&courier, true);
        town.shift(&courier, json!({"online": false})).await.ok(200);
        town.employ(&courier, 1_500).await;
        couriers.push(courier);
        kitchens.push(town.kitchen_at(&format!("Cocina {number}"), dice.place(900.0), 10).await);
    }
    let shifts = async |online: bool| {
        let body = json!({"online": online});
        join_all(couriers.iter().map(async |it| town.shift(it, body.clone()).await.ok(200))).await;
    };
    for _ in 0..7 {
        let day = today().plus_days(1).unwrap();
        for (hour, rush) in
            [(12, &[2, 4, 7, 8, 5, 3, 1][..]), (18, &[2, 4, 6, 9, 10, 10, 10, 9, 7, 6, 4, 3, 2])]
        {
            town.wait_for(day, hour).await;
            shifts(true).await;
            for count in rush {
                let trips = couriers.iter().take(*count).map(|courier| {
                    (courier, &kitchens[dice.between(0.0, 10.0) as usize], dice.place(1_500.0))
                });
                town.deliver_in_20_minutes(trips).await;
            }
            shifts(false).await;
        }
    }
    town.wait_for(today().plus_days(1).unwrap(), 9).await;
    couriers.into_iter().map(|it| it.courier_id).collect()
}

#[test]
fn week_is_replayed_beside_orders_without_a_write_and_suggested_shifts_keep_their_share() {
    Town::play(async |town| {
        let (couriers, desk) = (busy_week(town).await, town.desk());
        let rota = |shift: &str| {
            let row = |id| json!({"courier_id": id, "week": every_day(shift)});
            Vec::from_iter(couriers.iter().map(row))
        };
        let audited = desk.get("/v1/admin/audit?limit=1").await.ok(200);
        let began = Instant::now();
        let evenings = replay(&desk, json!({"rota": rota("18:00-23:00")})).await;
        eprintln!("{} runs of {} in {:?}", evenings["runs"], evenings["total"], began.elapsed());
        let audit = desk.get("/v1/admin/audit?limit=1").await.ok(200);
        assert_eq!(audit, audited, "a replay changes nothing");
        let [unchanged, tried] =
            ["unchanged", "tried"].map(|it| figures(&evenings["total"], it)[1]);
        assert!(tried > unchanged + 15.0, "nobody brings lunch: {}", evenings["total"]);

        // These two are not repeated when the node is busy.
        let once = async |body: Value| {
            let request = desk.request(reqwest::Method::POST, "/v1/admin/replays").json(&body);
            request.send().await.unwrap()
        };
        let meanwhile = async {
            until("a second replay is refused", async || {
                (once(json!({"to": today(), "from": today()})).await.status() == 503).then_some(())
            })
            .await;
            let began = Instant::now();
            town.accepted(&town.kitchen, away(0.0, 500.0), 10).await;
            eprintln!("an order was placed and accepted in {:?}", began.elapsed());
            Instant::now()
        };
        let searching = until("the search ends", async || {
            let answer =
                once(json!({"rota": rota("12:00-23:00"), "suggest_for_percent": 90})).await;
            Some((answer.error_for_status().ok()?.json::<Value>().await.unwrap(), Instant::now()))
        });
        let ((found, answered), ordered) = tokio::join!(searching, meanwhile);
        assert!(ordered < answered, "the order has waited for the replay");
        let coming = desk.get("/v1/admin/coming-hours?hours=168").await.ok(200);
        let hours = coming["hours"].as_array().unwrap().iter();
        let needed = Vec::from_iter(hours.map(|it| it["couriers_needed"].as_u64().unwrap()));
        let by_forecast = couriers.iter().zip(0..).map(|(id, number)| {
            // The forecast begins at 09:00. Each courier works in the hours that need one more.
            let hours = Vec::from_iter((9..24).filter(|hour| needed[hour - 9] > number));
            let shifts = hours.chunk_by(|one, next| one + 1 == *next);
            let shifts = shifts.map(|it| format!("{}:00-{}:00", it[0], it[it.len() - 1] + 1));
            let (shifts, mut week) = (json!(Vec::from_iter(shifts)), every_day(""));
            week.as_object_mut().unwrap().values_mut().for_each(|day| *day = shifts.clone());
            json!({"courier_id": id, "week": week})
        });
        let forecast = replay(&desk, json!({"rota": Vec::from_iter(by_forecast)})).await;
        let [suggested, forecast] = [&found, &forecast].map(|it| {
            [
                it["total"]["tried"]["courier_hours"].as_f64().unwrap(),
                figures(&it["total"], "tried")[1],
            ]
        });
        eprintln!("hours and % late: suggested {suggested:.1?}, by the forecast {forecast:.1?}");
        eprintln!("{}", found["suggested"]);
        assert!(suggested[0] <= 770.0 && suggested[1] <= 15.0, "{found}");
        let rows = found["suggested"].as_array().unwrap().iter();
        let rows =
            rows.map(|it| json!({"courier_id": it["courier_id"], "rota": {"week": it["week"]}}));
        desk.patch("/v1/admin/rota", json!({"couriers": Vec::from_iter(rows)})).await.ok(200);
    });
}
