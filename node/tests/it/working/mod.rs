//! Tests employed couriers: their hours, rotas and checks, and the reports about them.

mod counterparts;
mod hours;
mod rota;

use crate::few_couriers::town::{Place, Town, delivery_of};
use crate::http::Api;
use crate::people::{TestCourier, TestKitchen};
use domain::calendar::LocalDate;
use futures_util::future::join_all;
use node_process::clock;
use serde_json::{Value, json};

pub(crate) const ZONE: &str = "Europe/Madrid";

pub(crate) fn today() -> LocalDate {
    LocalDate::of_entry(clock::now(), ZONE)
}

/// A week with this shift on each day.
pub(crate) fn every_day(shift: &str) -> Value {
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    days.into_iter().map(|day| (day.to_owned(), json!([shift]))).collect()
}

impl Town {
    pub(crate) async fn employ(&self, courier: &TestCourier, amount: i64) {
        let path = format!("/v1/admin/couriers/{}/hourly-cost", courier.courier_id);
        self.fresh_desk().await.put(&path, json!({"amount": amount})).await.ok(200);
    }

    /// Lets the desk offer an order until the courier has it, since the planner may withdraw that.
    /// Returns the pay in the offer.
    async fn gives(&self, courier: &TestCourier, id: &str) -> Value {
        let offer = format!("/v1/admin/delivery/{}/offer", delivery_of(id));
        crate::city::until("the courier has the order", async || {
            self.desk().post(&offer, json!({"courier_id": courier.courier_id})).await;
            let mut offer = self.work(courier).await["offers"][0].take();
            let is_offered = offer["order_id"] == id;
            let has_it = is_offered && self.says(courier, id, "accepted").await.status == 200;
            has_it.then(|| offer["pay"]["amount"].take())
        })
        .await
    }

    /// Lets each courier bring an order that the desk gives them. Its food takes half of the time.
    pub(crate) async fn deliver_in_20_minutes(
        &self,
        trips: impl Iterator<Item = (&TestCourier, &TestKitchen, Place)>,
    ) {
        let trips = trips.map(async |(courier, kitchen, door)| {
            (self.accepted(kitchen, door, 10).await, courier, kitchen)
        });
        let trips = join_all(trips).await;
        self.short_step(600).await;
        for (id, courier, kitchen) in &trips {
            self.cooked(kitchen, id).await;
            self.gives(courier, id).await;
            self.says(courier, id, "picked_up").await.ok(200);
        }
        self.short_step(600).await;
        for (id, courier, _) in &trips {
            self.says(courier, id, "delivered").await.ok(200);
        }
    }

    /// HTTP client of the operator, who has just logged in.
    async fn fresh_desk(&self) -> Api {
        self.by(&self.city.founder().await)
    }

    async fn tasks_of_kind(&self, kind: &str) -> Vec<Value> {
        let mut overview = self.desk().get("/v1/admin/overview").await.ok(200);
        let needs = overview["needs"].as_array_mut().unwrap().drain(..);
        needs.filter(|need| need["kind"] == kind).collect()
    }
}
