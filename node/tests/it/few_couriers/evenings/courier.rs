//! A courier who misses 15 % of the offers, declines 10 %, and stands still without a signal for 2
//! to 8 minutes about once in 100 minutes. Speeds and times at stops are not those that fd assumes.

use super::orders::EveningOrder;
use super::{Dice, STEP_S};
use crate::few_couriers::town::{Place, Town, metres};
use crate::people::TestCourier;
use serde_json::{Value, json};
use std::ops::Range;

/// Vehicles, with their usual speed along the straight line in km/h.
const VEHICLES: [(&str, f64); 4] =
    [("bicycle", 11.0), ("bicycle", 11.0), ("scooter", 16.0), ("car", 14.0)];

pub(super) struct UnreliableCourier {
    pub(super) own: TestCourier,
    dice: Dice,
    /// Decides only about silences, so that they do not depend on the plans.
    signal_dice: Dice,
    km_per_h: f64,
    /// Period off shift. Food in the bag is still delivered.
    pub(super) absence_s: Range<i64>,
    /// True if the courier now and then takes a delivery unasked, even one offered to another.
    pub(super) takes_waiting: bool,
    silent_until_s: i64,
    /// End of the time that the courier spends at a stop.
    busy_until_s: i64,
    /// Last answer of `/delivery/assignments`.
    work: Value,
    last_offer: Value,
    /// Next stop of the route. `None` if the route must be read again.
    stop: Option<NextStop>,
    /// Place at which the courier has left the vehicle.
    parked_at: Option<Place>,
}

#[derive(Clone)]
struct NextStop {
    order_id: String,
    is_pickup: bool,
    at: Place,
}

impl UnreliableCourier {
    pub(super) async fn hire(town: &Town, mut dice: Dice) -> Self {
        let (vehicle, km_per_h) = VEHICLES[dice.between(0.0, VEHICLES.len() as f64) as usize];
        Self {
            own: town.courier(vehicle, dice.place(1_500.0)).await,
            km_per_h: km_per_h * dice.between(0.8, 1.2),
            signal_dice: dice.split(),
            dice,
            absence_s: 0..0,
            takes_waiting: false,
            silent_until_s: 0,
            busy_until_s: 0,
            work: Value::Null,
            last_offer: Value::Null,
            stop: None,
            parked_at: None,
        }
    }

    /// Reads the courier's offers and deliveries.
    pub(super) async fn look(&mut self, town: &Town) {
        let work = town.work(&self.own).await;
        self.stop.take_if(|_| work["deliveries"] != self.work["deliveries"]);
        self.work = work;
    }

    /// Returns whether an order is among the `offers` or the `deliveries`.
    pub(super) fn has(&self, list: &str, order_id: &str) -> bool {
        self.work[list].as_array().unwrap().iter().any(|it| it["order_id"] == order_id)
    }

    pub(super) fn is_asked(&self) -> bool {
        self.work["offers"][0].is_object()
    }

    pub(super) fn is_free(&self, now_s: i64) -> bool {
        let has_work = self.is_asked() || self.work["deliveries"][0].is_object();
        self.work["online"] == true && now_s > self.silent_until_s && !has_work
    }

    pub(super) async fn act(&mut self, town: &Town, orders: &mut [EveningOrder], now_s: i64) {
        if self.signal_dice.chance(STEP_S as f64 / 6_000.0) {
            self.silent_until_s = now_s + self.signal_dice.seconds(120..480);
        }
        town.set_silent(&self.own, now_s < self.silent_until_s);
        town.heads_for(&self.own, town.place_of(&self.own), 0.0);
        if now_s < self.silent_until_s {
            return;
        }
        let online = !self.absence_s.contains(&now_s);
        if self.work["online"] != online {
            town.shift(&self.own, json!({"online": online})).await.ok(200);
            return;
        }
        if self.takes_waiting && online && self.dice.chance(0.1) {
            self.take(town, orders).await;
        }
        self.answer(town).await;
        if now_s >= self.busy_until_s
            && let Some(stop) = self.next_stop(town).await
        {
            let order = orders.iter_mut().find(|order| order.id == stop.order_id).unwrap();
            self.serve(town, &stop, order, now_s).await;
        }
    }

    /// Tries to take each order that is ready, whoever has it.
    async fn take(&self, town: &Town, orders: &[EveningOrder]) {
        for order in orders.iter().filter(|order| order.is_ready()) {
            let path = format!("/v1/delivery/me/order/{}/take", order.id);
            let answer = town.by(&self.own.person).post(&path, json!({})).await;
            assert!(matches!(answer.status, 200 | 409), "{}", answer.text());
        }
    }

    async fn answer(&mut self, town: &Town) {
        let offer = self.work["offers"][0].clone();
        let Some(id) = offer["order_id"].as_str() else { return };
        if self.last_offer == offer["offer_id"] {
            return;
        }
        self.last_offer = offer["offer_id"].clone();
        let mood = self.dice.between(0.0, 1.0);
        if mood >= 0.15 {
            self.say(town, id, if mood < 0.25 { "declined" } else { "accepted" }).await;
        }
    }

    /// Returns false if the delivery has changed in the meantime.
    async fn say(&self, town: &Town, id: &str, status: &str) -> bool {
        let answer = town.says(&self.own, id, status).await;
        assert!(matches!(answer.status, 200 | 403 | 409), "{status}: {}", answer.text());
        answer.status == 200
    }

    async fn next_stop(&mut self, town: &Town) -> Option<NextStop> {
        if self.stop.is_none() && self.work["deliveries"][0].is_object() {
            let route = town.by(&self.own.person).get("/v1/delivery/me/route").await.ok(200);
            let stop = &route["stops"][0];
            self.stop = Some(NextStop {
                order_id: stop["order_id"].as_str()?.to_owned(),
                is_pickup: stop["kind"] == "pickup",
                at: (stop["point"]["lat"].as_f64()?, stop["point"]["lng"].as_f64()?),
            });
        }
        self.stop.clone()
    }

    /// Rides to a stop, walks in, and takes or hands over the food.
    async fn serve(&mut self, town: &Town, stop: &NextStop, order: &mut EveningOrder, now_s: i64) {
        if metres(town.place_of(&self.own), stop.at) > 5.0 {
            self.parked_at = None;
            town.heads_for(&self.own, stop.at, self.km_per_h);
        } else if self.parked_at.replace(stop.at).is_none() {
            self.say(town, &order.id, if stop.is_pickup { "at_store" } else { "at_door" }).await;
            self.busy_until_s = now_s + self.dice.seconds(30..180);
        } else if stop.is_pickup {
            if order.is_ready() && self.say(town, &order.id, "picked_up").await {
                order.note_pickup(town, now_s).await;
                self.busy_until_s = now_s + self.dice.seconds(30..120);
            }
        } else if self.say(town, &order.id, "delivered").await {
            order.note_arrival(now_s);
            self.busy_until_s = now_s + self.dice.seconds(30..120);
        }
    }
}
