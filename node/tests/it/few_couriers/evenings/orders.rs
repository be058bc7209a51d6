//! Customers and kitchens of an evening. Kitchens take 70 to 140 % of their stated time, and report
//! 12 more minutes for one order in fifteen.

use super::Dice;
use crate::few_couriers::town::{Place, Town, minutes_until, order_to};
use crate::people::TestKitchen;
use node_process::clock;
use serde_json::json;
use std::fmt;

const KITCHENS: usize = 4;
const DELAY_MINUTES: i64 = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum OrderStage {
    Planned,
    Placed,
    Cooking,
    Ready,
    Ended,
}

/// One order. Seconds count from the opening, and minutes from the placing.
pub(super) struct EveningOrder {
    /// Empty until the order is placed.
    pub(super) id: String,
    stage: OrderStage,
    kitchen: TestKitchen,
    door: Place,
    stated_minutes: i64,
    placed_s: i64,
    accepted_s: i64,
    delay_reported_s: Option<i64>,
    ready_s: i64,
    pub(super) promised_minutes: [f64; 2],
    pub(super) likely_minutes: f64,
    /// `early` and `late` of the estimate just after the pickup.
    pub(super) riding_minutes: [f64; 2],
    picked_up_minutes: f64,
    /// `None` unless the order was delivered.
    pub(super) arrived_minutes: Option<f64>,
    pub(super) stranded_s: i64,
    pub(super) longest_stranded_s: i64,
}

/// Opens the restaurants and draws their orders. A third of them comes in a rush.
pub(super) async fn draw(
    town: &Town,
    dice: &mut Dice,
    an_hour: f64,
    open_s: i64,
) -> Vec<EveningOrder> {
    let mut kitchens = Vec::new();
    for number in 0..KITCHENS {
        let (name, minutes) = (format!("Cocina {number}"), dice.seconds(8..20));
        kitchens.push((town.kitchen_at(&name, dice.place(1_000.0), minutes as u32).await, minutes));
    }
    let order = |_| {
        let (kitchen, stated_minutes) =
            kitchens[dice.between(0.0, KITCHENS as f64) as usize].clone();
        let period = if dice.chance(0.33) { open_s * 2 / 5..open_s * 3 / 5 } else { 0..open_s };
        let placed_s = dice.seconds(period);
        let accepted_s = placed_s + dice.seconds(15..100);
        let cooked_s = accepted_s + dice.seconds(stated_minutes * 42..stated_minutes * 84);
        let delay_reported_s = dice.chance(1.0 / 15.0).then_some(cooked_s - 120);
        EveningOrder {
            id: String::new(),
            stage: OrderStage::Planned,
            kitchen,
            door: dice.place(2_200.0),
            stated_minutes,
            placed_s,
            accepted_s,
            delay_reported_s,
            ready_s: cooked_s + delay_reported_s.map_or(0, |_| DELAY_MINUTES * 60),
            promised_minutes: [0.0; 2],
            likely_minutes: 0.0,
            riding_minutes: [0.0; 2],
            picked_up_minutes: 0.0,
            arrived_minutes: None,
            stranded_s: 0,
            longest_stranded_s: 0,
        }
    };
    let count = (an_hour * open_s as f64 / 3_600.0).round() as usize;
    let mut orders: Vec<EveningOrder> = (0..count).map(order).collect();
    orders.sort_by_key(|order| order.placed_s);
    orders
}

impl EveningOrder {
    pub(super) fn is_open(&self) -> bool {
        (OrderStage::Placed..OrderStage::Ended).contains(&self.stage)
    }

    pub(super) fn is_ready(&self) -> bool {
        self.stage == OrderStage::Ready
    }

    pub(super) fn has_ended(&self) -> bool {
        self.stage == OrderStage::Ended
    }

    fn minutes(&self, at_s: i64) -> f64 {
        (at_s - self.placed_s) as f64 / 60.0
    }

    /// Takes the step of the customer or the kitchen that is due.
    pub(super) async fn act(&mut self, town: &Town, now_s: i64) {
        if self.delay_reported_s.take_if(|at_s| now_s >= *at_s).is_some() {
            let path = format!("/v1/restaurant/{}/order/{}/delay", self.kitchen.id, self.id);
            let ready_at = clock::now().plus_ms((self.ready_s - now_s) * 1_000);
            let delay = json!({"ready_at": ready_at.to_string()});
            town.by(&self.kitchen.staff).post(&path, delay).await.ok(200);
        }
        if self.stage == OrderStage::Planned && now_s >= self.placed_s {
            let (id, placed) = town.places(order_to(&self.kitchen, self.door, 1)).await;
            self.promised_minutes = ["from", "to"].map(|it| minutes_until(&placed["promised"][it]));
            self.likely_minutes = minutes_until(&town.status(&id).await["arrival"]["likely"]);
            (self.id, self.stage, self.placed_s) = (id, OrderStage::Placed, now_s);
        } else if self.stage == OrderStage::Placed && now_s >= self.accepted_s {
            let word = json!({"status": "accepted", "ready_in_minutes": self.stated_minutes});
            town.kitchen_says(&self.kitchen, &self.id, word).await.ok(200);
            self.stage = OrderStage::Cooking;
        } else if self.stage == OrderStage::Cooking && now_s >= self.ready_s {
            town.cooked(&self.kitchen, &self.id).await;
            self.stage = OrderStage::Ready;
        } else if self.is_ready()
            && now_s % 120 == 0
            && town.status(&self.id).await["state"] == "cancelled"
        {
            self.stage = OrderStage::Ended;
        }
    }

    pub(super) async fn note_pickup(&mut self, town: &Town, now_s: i64) {
        let (status, minutes) = (town.status(&self.id).await, self.minutes(now_s));
        self.picked_up_minutes = minutes;
        self.riding_minutes =
            ["early", "late"].map(|it| minutes + minutes_until(&status["arrival"][it]));
    }

    pub(super) fn note_arrival(&mut self, now_s: i64) {
        assert_eq!(self.arrived_minutes, None, "{} is delivered twice", self.id);
        (self.arrived_minutes, self.stage) = (Some(self.minutes(now_s)), OrderStage::Ended);
    }
}

impl fmt::Display for EveningOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "minute {:3}: promised {:.0?}, likely {:.0}; ready {:.0}, picked up {:.0}, \
             then expected {:.0?}, arrived {:.0?}",
            self.placed_s / 60,
            self.promised_minutes,
            self.likely_minutes,
            self.minutes(self.ready_s),
            self.picked_up_minutes,
            self.riding_minutes,
            self.arrived_minutes,
        )
    }
}
