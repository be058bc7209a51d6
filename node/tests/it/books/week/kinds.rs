//! Orders of the week that do not come from the app, or that the city does not carry.

use super::Week;
use crate::books::model::{COURIER_PAY, Sale};
use crate::books::{Restaurant, cents, rows, text};
use crate::shops::{call, every_day, parcel};
use domain::time::HOUR_MS;
use node_process::clock;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// 5.00, and 1.00 a kilometre for the 428 m beyond the first 500.
const FEE: i64 = 543;
const CALL_OUT: i64 = 300;

impl Week<'_> {
    pub(super) async fn other_kinds(&mut self, day: i64) {
        // The first day's seller is the platform, and the last one's restaurant gets payouts.
        let new = match day {
            0 | 3 | 4 => Some(
                self.business
                    .restaurant(&self.town.city, &self.town.founder, &format!("Shop {day}"))
                    .await,
            ),
            5 => None,
            _ => return,
        };
        self.debtors.extend(new.iter().map(|it| it.kitchen.id.clone()));
        let Restaurant { kitchen, menu } = new.as_ref().unwrap_or(&self.restaurants[1]);
        let at = &Restaurant { kitchen: kitchen.clone(), menu: menu.clone() };
        let terms = json!({"tariff": {"base": 500, "included_m": 500, "per_km": 100},
            "own_delivery_millionths": 100_000, "own_page_millionths": 50_000});
        self.business
            .desk
            .put(&format!("/v1/admin/restaurant/{}/agreement", at.kitchen.id), terms)
            .await
            .ok(200);
        if day == 5 {
            self.phone_and_page(at).await;
        }
        if day != 3 {
            self.own_deliveries(at, day == 5).await;
        }
        if day != 4 {
            self.requests(&at.kitchen.id, if day == 5 { 2_450 } else { 300 }).await;
        }
    }

    fn meal(&self, at: &Restaurant, commission_percent: i64) -> Sale {
        Sale {
            restaurant: at.kitchen.id.clone(),
            restaurant_sells: self.restaurant_sells,
            commission_percent,
            lines: vec![(1_100, 10)],
            coupon: (0, false),
            is_pickup: false,
            is_cash: true,
            tip: 0,
            moved: (0, 0),
            own: (false, false),
        }
    }

    async fn ride(&self, id: &str, steps: &str) {
        let courier = &self.business.courier;
        self.town.shift(courier, json!({"online": true})).await.ok(200);
        self.town.decides(id, "offer", json!({"courier_id": courier.courier_id})).await;
        for step in steps.split(' ') {
            self.town.says(courier, id, step).await.ok(200);
        }
    }

    async fn phone_and_page(&mut self, at: &Restaurant) {
        self.business.sell(at, &[("meal", 1)], json!({"from_own_page": true})).await;
        let meal = rows(&at.menu["dishes"]).iter().find(|it| it["ref"] == "meal").unwrap();
        let path = format!("/v1/restaurant/{}/phone-orders", at.kitchen.id);
        let order =
            self.business.desk.post(&path, call(text(&meal["dish_id"]), json!({}))).await.ok(201);
        let id = text(&order["order_id"]);
        for status in ["accepted", "ready"] {
            let path = format!("/restaurant/{}/order/{id}/status", at.kitchen.id);
            self.business.desk.patch(&path, json!({"status": status})).await.ok(200);
        }
        self.ride(id, "accepted picked_up delivered").await;
        for (figure, percent) in [("own_page_orders", 5), ("phone_orders", 15)] {
            self.expected.sell(&self.today, &self.meal(at, percent));
            self.expected.add(&self.today, figure, 1);
        }
    }

    async fn own_deliveries(&mut self, at: &Restaurant, has_all: bool) {
        let (desk, shop) = (self.town.desk(), format!("/v1/restaurant/{}", at.kitchen.id));
        desk.patch(&format!("{shop}/shop"), json!({"delivered_by": "both"})).await.ok(200);
        for (is_cash, is_passed) in [(true, false), (false, false), (true, true)]
            .into_iter()
            .take(if has_all { 3 } else { 1 })
        {
            let sale = Sale { is_cash, tip: 77, own: (true, is_passed), ..self.meal(at, 10) };
            let mut more = json!({"tip": sale.tip, "expected_total": sale.total()});
            if !is_cash {
                more["payment"] = self.card(&sale);
            }
            let id = self.business.accepted(at, &[("meal", 1)], more).await;
            self.expected.sell(&self.today, &sale);
            if is_passed {
                desk.post(&format!("{shop}/order/{id}/courier"), json!({})).await.ok(200);
                self.business.complete(at, id).await;
                self.expected.hire(&self.today, &at.kitchen.id, [FEE, 0, 0]);
                continue;
            }
            desk.post(&format!("{shop}/order/{id}/own-delivery"), json!({"status": "delivered"}))
                .await
                .ok(200);
            self.expected.add(&self.today, "own_deliveries", 1);
            self.business.settled().await;
            if !is_cash {
                self.business.refund(&id, json!({"amount": 1_100, "fault": "restaurant"})).await;
                self.expected.refund(&self.today, &sale, true);
            }
        }
        desk.patch(&format!("{shop}/shop"), json!({"delivered_by": "city"})).await.ok(200);
    }

    async fn requests(&mut self, shop: &str, cash: i64) {
        let (desk, path) = (self.town.desk(), format!("/v1/restaurant/{shop}/deliveries"));
        for (end, charges, pay) in [
            ("delivered", [FEE, 60, cash], COURIER_PAY),
            ("cash_not_collected", [FEE, 60, 0], COURIER_PAY),
            ("refused", [FEE, 0, 0], COURIER_PAY),
            ("lost", [0; 3], COURIER_PAY),
            ("cancelled", [CALL_OUT, 0, 0], CALL_OUT),
        ] {
            let goods = json!({"cash_to_collect": cash, "tip": 60});
            let made = match end {
                "delivered" | "cancelled" => self.standing_request(shop, goods).await,
                _ => desk.post(&path, parcel(goods)).await.ok(201),
            };
            let id = text(&made["order_id"]);
            match end {
                "cancelled" => {
                    self.ride(id, "accepted").await;
                    desk.post(&format!("{path}/{id}/cancel"), json!({})).await.ok(200);
                }
                "refused" | "lost" => {
                    self.ride(id, "accepted picked_up").await;
                    self.town.fails(&self.business.courier, id, end).await;
                }
                _ => {
                    self.ride(id, "accepted picked_up delivered").await;
                    self.expected.add(&self.today, "courier_requests", 1);
                }
            }
            if end == "cash_not_collected" {
                desk.post(
                    &format!("/v1/admin/order/{id}/correct"),
                    json!({"truth": end, "reason": "forgot"}),
                )
                .await
                .ok(200);
            }
            assert_eq!(
                cents(&desk.get(&format!("{path}/{id}")).await.ok(200)["fee"]),
                charges[0],
                "{end}"
            );
            self.expected.hire(&self.today, shop, charges);
            self.expected.pay(&self.today, "courier", pay);
        }
    }

    /// Lets a standing delivery book one courier, whose window is then moved to now.
    async fn standing_request(&self, shop: &str, goods: Value) -> Value {
        let (desk, now, path) = (self.town.desk(), clock::now(), format!("/v1/restaurant/{shop}"));
        let rules = format!("{path}/standing-deliveries");
        let rule = desk.post(&rules, every_day(goods)).await.ok(201);
        let id = text(&rule["standing_id"]);
        desk.delete(&format!("{rules}/{id}?booked=keep"), json!({})).await.ok(200);
        let window = json!({"from": now.to_string(), "to": now.plus_ms(HOUR_MS).to_string()});
        let own = format!("{path}/deliveries/{}", text(&rule["dates"][0]["order_id"]));
        desk.patch(&own, json!({"arrive_between": window})).await.ok(200)
    }

    /// Checks each debt, which no run has touched, and books it with one mistake.
    pub(super) async fn collect_debts(&self, due: &BTreeMap<String, i64>) {
        for id in &self.debtors {
            let debt =
                cents(&self.business.get(&format!("/v1/restaurant/{id}/shop")).await["debt"]);
            assert!(debt > 0);
            assert_eq!(debt, -due[id]);
            for amount in [100, 100, debt, -100] {
                let (path, key) =
                    (format!("/v1/admin/restaurant/{id}/payments"), format!("{id} {amount}"));
                self.business
                    .desk
                    .post_keyed(&path, &key, &json!({"amount": amount}))
                    .await
                    .ok(201);
            }
        }
    }
}
