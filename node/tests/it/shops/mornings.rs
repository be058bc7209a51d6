//! A simulated morning with windows, and with couriers who never wait by themselves.

use super::{id_of, parcel, rows, window};
use crate::few_couriers::town::{Place, Town, away, metres, minutes_until};
use crate::people::{KITCHEN, TestCourier, point};
use serde_json::{Value, json};

const DELIVERIES: i64 = 40;

fn door_of(delivery: &Value) -> Place {
    let point = &rows(&delivery["stops"]).last().unwrap()["point"];
    (point["lat"].as_f64().unwrap(), point["lng"].as_f64().unwrap())
}

impl Town {
    /// Takes a courier's next step. Returns the window if they have reached a door.
    async fn works(&self, courier: &TestCourier, km_per_h: f64) -> Option<Value> {
        let work = self.work(courier).await;
        for offer in rows(&work["offers"]) {
            self.says(courier, id_of(offer), "accepted").await;
        }
        let (here, all) = (self.place_of(courier), rows(&work["deliveries"]));
        let (carried, waiting): (Vec<_>, Vec<_>) =
            all.iter().partition(|it| rows(&it["stops"]).len() == 1);
        if !waiting.is_empty() && (carried.is_empty() || metres(here, KITCHEN) < 1.0) {
            self.heads_for(courier, KITCHEN, km_per_h);
            for delivery in waiting.iter().filter(|_| metres(here, KITCHEN) < 1.0) {
                self.says(courier, id_of(delivery), "picked_up").await;
            }
            return None;
        }
        let urgency = |it: &&Value| {
            (it["arrive_between"]["to"].to_string(), metres(here, door_of(it)) as u32)
        };
        let next = carried.into_iter().min_by_key(urgency)?;
        self.heads_for(courier, door_of(next), km_per_h);
        if metres(here, door_of(next)) > 1.0 {
            return None;
        }
        self.says(courier, id_of(next), "delivered").await.ok(200);
        Some(next["arrive_between"].clone())
    }
}

#[test]
fn windows_are_kept_and_nobody_arrives_before_one_begins() {
    Town::play(async |town| {
        town.agree(100_000).await;
        let mut couriers = Vec::new();
        for (vehicle, km_per_h) in
            [("bicycle", 12.0), ("bicycle", 15.0), ("scooter", 22.0), ("car", 30.0)].repeat(2)
        {
            couriers.push((town.courier(vehicle, away(400.0, 0.0)).await, km_per_h));
        }
        for number in 0..DELIVERIES {
            let (angle, far) = (number as f64 * 2.4, 200.0 + (number * 611 % 2_200) as f64);
            let door =
                json!({"point": point(away(far * angle.cos(), far * angle.sin())), "lines": "A 1"});
            let from = 20 + number % 4 * 20;
            let window = window(from, from + [60, 30, 60, 45, 20][number as usize % 5]);
            let body = parcel(json!({"address": door, "arrive_between": window}));
            town.shop_posts("deliveries", body).await.ok(201);
        }
        let mut arrivals = Vec::new();
        for _ in 0..3 * 170 {
            for (courier, km_per_h) in &couriers {
                let window = town.works(courier, *km_per_h).await;
                arrivals.extend(window.map(|it| [&it["from"], &it["to"]].map(minutes_until)));
            }
            if arrivals.len() as i64 == DELIVERIES {
                break;
            }
            town.short_step(20).await;
        }
        let kept = arrivals.iter().filter(|[_, to]| *to >= 0.0).count() as i64;
        eprintln!("{kept} of {DELIVERIES} windows were kept");
        assert!(arrivals.iter().all(|[from, _]| *from <= 0.0), "{arrivals:?}");
        assert!(kept * 100 >= DELIVERIES * 95, "{arrivals:?}");
    });
}
