//! Orders of the week that are changed, added to, reopened or adjusted.

use super::Week;
use crate::books::model::{COURIER_PAY, Sale};
use crate::books::{cents, rows};
use crate::fake_stripe::Bank;
use crate::few_couriers::town::away;
use crate::orders::prices::put;
use crate::people::point;
use serde_json::{Value, json};

impl Week<'_> {
    /// Plays the corrections of a day, shortly before midnight.
    pub(super) async fn correct(&mut self, day: i64) {
        if day > 3 {
            return self.adjust([700, -123][day as usize % 2]).await;
        }
        let (number, is_cash) = (day as usize / 2, day % 2 == 0);
        let at = &self.restaurants[number];
        let mut sale = Sale {
            restaurant: at.kitchen.id.clone(),
            restaurant_sells: true,
            commission_percent: [20, 15][number],
            lines: vec![(2_200, 10)],
            coupon: (0, false),
            is_pickup: false,
            is_cash,
            tip: 120,
            moved: (0, 0),
            own: (false, false),
        };
        let mut more = json!({"tip": sale.tip, "expected_total": sale.total()});
        if !is_cash {
            more["payment"] = self.card(&sale);
        }
        let id = self.business.accepted(at, &[("meal", 2)], more).await;
        self.add_wine(number, &id, &mut sale).await;
        if day < 2 {
            self.move_door(&id, &mut sale).await;
        }
        let id = self.business.complete(at, id).await;
        self.expected.sell(&self.today, &sale);
        if day == 0 {
            let firm = json!({"name": "Alba S.L.", "address": "Calle Mayor 3"});
            self.business.desk.post(&format!("/v1/order/{id}/invoice-to"), firm).await.ok(200);
            return;
        }
        let first_date = self.today.clone();
        if day > 1 {
            self.at(day + 1, 0, 5).await;
        }
        let slip = json!({"truth": "under_way", "reason": "a slip"});
        self.business.desk.post(&format!("/v1/admin/order/{id}/correct"), slip).await.ok(200);
        self.town.says(&self.business.courier, &id, "delivered").await.ok(200);
        self.business.settled().await;
        self.expected.deliver_again(&first_date, &self.today);
    }

    pub(super) fn card(&self, sale: &Sale) -> Value {
        json!(
            (!sale.is_cash)
                .then(|| json!({"method": "card", "token": self.stripe.card(Bank::Pays)}))
        )
    }

    async fn add_wine(&self, number: usize, id: &str, sale: &mut Sale) {
        let (at, customer) = (&self.restaurants[number], self.town.by(&self.town.customer));
        let wine = rows(&at.menu["dishes"]).iter().find(|it| it["ref"] == "wine").unwrap();
        sale.lines.push((1_210, 21));
        let body = json!({"basket": [{"dish_id": wine["dish_id"]}],
            "expected_total": sale.total(), "payment": self.card(sale)});
        let asked = customer.post(&format!("/v1/order/{id}/addition"), body).await.ok(200);
        let yes = json!({"accept": true, "revision": asked["addition"]["revision"]});
        let path = format!("/v1/restaurant/{}/order/{id}/addition", at.kitchen.id);
        let order = self.business.desk.post(&path, yes).await.ok(200);
        assert_eq!(cents(&order["receipt"]["total"]), sale.total());
    }

    /// Moves the door to 2 km from the kitchen, into a zone with a fee of 4.00.
    async fn move_door(&self, id: &str, sale: &mut Sale) {
        let area =
            [(-500.0, 1_500.0), (500.0, 1_500.0), (0.0, 2_500.0)].map(|it| point(away(it.0, it.1)));
        let zone = json!({"name": "North", "area": area, "fee": {"base": 400}});
        put(&self.business.desk, "zones", json!({"zones": [zone]})).await.ok(200);
        sale.moved = (150, 300 + 2 * 60 - COURIER_PAY);
        let body = json!({"address": {"point": point(away(0.0, 2_000.0)), "lines": "Norte 9"},
            "expected_total": sale.total(), "payment": self.card(sale)});
        self.town.by(&self.town.customer).patch(&format!("/v1/order/{id}"), body).await.ok(200);
        put(&self.business.desk, "zones", json!({"zones": []})).await.ok(200);
    }

    async fn adjust(&mut self, amount: i64) {
        let restaurants = self.restaurants.iter().map(|it| (&*it.kitchen.id, &it.kitchen.id));
        for (name, id) in restaurants.chain([("courier", &self.business.courier.courier_id)]) {
            let body = json!({"payee": id, "amount": amount, "reason": "Storm"});
            for _ in 0..2 {
                self.business
                    .desk
                    .post_keyed("/v1/admin/adjustments", &body.to_string(), &body)
                    .await
                    .ok(201);
            }
            self.expected.pay(&self.today, name, amount);
        }
    }
}
