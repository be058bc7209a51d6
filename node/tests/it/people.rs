//! Creates the people and restaurants of the tests: an operator, a restaurant, customers and
//! couriers.

use crate::accounts::code_login::login_code;
use crate::city::{FOUNDER, FOUNDER_PASSWORD, TestCity};
use crate::http::Api;
use domain::ids::{CityNumber, RestaurantId};
use serde_json::{Value, json};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

/// Position of the test restaurant: latitude and longitude.
pub(crate) const KITCHEN: (f64, f64) = (43.5500, -5.9200);
/// Position of the test customers, about 900 m from the restaurant: latitude and longitude.
pub(crate) const DOOR: (f64, f64) = (43.5560, -5.9120);
pub(crate) const PASSWORD: &str = "correct horse battery";

/// A person who is logged in.
#[derive(Clone, Debug)]
pub(crate) struct TestPerson {
    pub(crate) account_id: String,
    pub(crate) token: String,
    pub(crate) login: String,
}

/// An approved courier.
#[derive(Clone, Debug)]
pub(crate) struct TestCourier {
    pub(crate) person: TestPerson,
    pub(crate) courier_id: String,
}

/// A restaurant with a menu and a staff member.
#[derive(Clone, Debug)]
pub(crate) struct TestKitchen {
    pub(crate) id: String,
    pub(crate) staff: TestPerson,
    pub(crate) ramen: String,
    pub(crate) gyoza: String,
    /// Index of the log entry that stored the menu.
    pub(crate) index: u64,
}

impl TestCity {
    /// HTTP client for a node, with the login of a person.
    pub(crate) fn by(&self, node: usize, person: &TestPerson) -> Api {
        self.at(node).with(&person.token)
    }

    /// Logs in the first operator.
    pub(crate) async fn founder(&self) -> TestPerson {
        let body = json!({"login": FOUNDER, "password": FOUNDER_PASSWORD});
        let answer = self.at(1).post("/login", body).await.ok(200);
        person(&answer, FOUNDER)
    }

    /// Logs a person in once more and returns the new access token.
    pub(crate) async fn log_in_again(&self, person: &TestPerson) -> String {
        let founder = person.login == FOUNDER;
        let password = if founder { FOUNDER_PASSWORD } else { PASSWORD };
        let body = json!({"login": person.login, "password": password});
        let answer = self.at(1).post("/login", body).await.ok(200);
        answer["access_token"].as_str().unwrap().to_owned()
    }

    /// Registers a new person.
    pub(crate) async fn somebody(&self) -> TestPerson {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let login = format!("+34600{number:06}");
        let body = json!({"name": "Ana", "phone": login, "password": PASSWORD});
        let answer = self.at(1 + number as usize % 3).post("/signup", body).await.ok(201);
        person(&answer, &login)
    }

    /// Confirms a person's contact with a code and a password, and returns their new login. With
    /// another password than [`PASSWORD`], that is a takeover.
    pub(crate) async fn confirmed(&self, who: &TestPerson, password: &str) -> TestPerson {
        self.confirmed_through(&self.at(1), who, password).await
    }

    /// Does the same on a device where the person is logged in, so that they keep the account.
    pub(crate) async fn confirmed_on_device(&self, who: &TestPerson, password: &str) -> TestPerson {
        self.confirmed_through(&self.by(1, who), who, password).await
    }

    async fn confirmed_through(
        &self,
        api: &crate::http::Api,
        who: &TestPerson,
        password: &str,
    ) -> TestPerson {
        let code = login_code(self, &self.founder().await, &who.login).await;
        let said = json!({"login": who.login, "code": code, "password": password});
        person(&api.post("/v1/login/otp/verify", said).await.ok(200)["session"], &who.login)
    }

    /// Transfers leadership to a node. Asks again if the node was too slow and another one won.
    pub(crate) async fn make_leader(&self, node: usize, founder: &TestPerson) {
        crate::city::until("the chosen node leads", async || {
            let to = json!({"to": node});
            let moved = self.by(1, founder).post("/v1/admin/cluster/transfer", to).await;
            let is_unknown = || moved.code() == api::codes::Code::VerdictUnknown;
            assert!(moved.status == 200 || is_unknown(), "{}", moved.text());
            (self.leader().await == node).then_some(())
        })
        .await;
    }

    /// Creates a restaurant with a menu by an import, as an operator does.
    pub(crate) async fn kitchen(&self, founder: &TestPerson, name: &str) -> TestKitchen {
        self.kitchen_with(founder, name, profile(name)).await
    }

    /// Creates a restaurant like [`Self::kitchen`], with this profile.
    pub(crate) async fn kitchen_with(
        &self,
        founder: &TestPerson,
        name: &str,
        profile: Value,
    ) -> TestKitchen {
        let city = CityNumber(self.config(1).city.number);
        let id = RestaurantId::derive(city, &[name.as_bytes()]).to_string();
        let items = json!({"items": [
            {"op": "put_restaurant", "restaurant_id": id, "profile": profile},
            {"op": "put_menu", "restaurant_id": id, "menu": menu()},
        ]});
        let by_founder = self.by(1, founder);
        let answer = by_founder.post("/v1/admin/bulk", items).await.ok(207);
        assert_eq!(answer["results"][0]["status"], 200, "{answer}");
        let index = answer["results"][1]["index"].as_u64().expect("the menu is taken");

        let staff = self.somebody().await;
        let grant = json!({"account_id": staff.account_id, "role": "manager"});
        by_founder.post(&format!("/v1/restaurant/{id}/staff"), grant).await.ok(200);
        let menu = self.at(1).get(&format!("/v1/restaurants/{id}/menu")).await.ok(200);
        let dish = |own: &str| {
            let dishes = menu["dishes"].as_array().unwrap().iter();
            let found = dishes.clone().find(|dish| dish["ref"] == own).unwrap();
            found["dish_id"].as_str().unwrap().to_owned()
        };
        TestKitchen { staff, ramen: dish("ramen"), gyoza: dish("gyoza"), id, index }
    }

    /// Registers a courier who is approved and on shift.
    pub(crate) async fn courier(&self, founder: &TestPerson) -> TestCourier {
        let person = self.somebody().await;
        let own = self.by(2, &person);
        let answer = own.post("/v1/delivery/signup", json!({"vehicle": "bicycle"})).await.ok(201);
        let courier_id = answer["courier_id"].as_str().unwrap().to_owned();
        let approve = format!("/v1/admin/courier/{courier_id}/approve");
        self.by(3, founder).post(&approve, json!({})).await.ok(200);
        own.put("/v1/delivery/me/online", json!({"online": true})).await.ok(200);
        TestCourier { person, courier_id }
    }

    /// Sends the position of a courier several times a second, until the returned value is dropped.
    pub(crate) fn rides(&self, node: usize, courier: &TestCourier, at: (f64, f64)) -> PositionTask {
        let own = self.by(node, &courier.person);
        let task = tokio::spawn(async move {
            let mut ticks = tokio::time::interval(Duration::from_millis(300));
            loop {
                ticks.tick().await;
                let body = json!({"positions": [{"point": point(at)}]});
                own.post("/v1/delivery/me/positions", body).await.ok(200);
            }
        });
        PositionTask(task)
    }
}

/// A task that sends the position of a courier repeatedly. It stops when this value is dropped.
pub(crate) struct PositionTask(tokio::task::JoinHandle<()>);

impl Drop for PositionTask {
    fn drop(&mut self) {
        self.0.abort();
    }
}

pub(crate) fn point(at: (f64, f64)) -> Value {
    json!({"lat": at.0, "lng": at.1})
}

/// Body of a request that orders this number of bowls of ramen for delivery.
pub(crate) fn order(kitchen: &TestKitchen, bowls: u32) -> Value {
    json!({
        "restaurant_id": kitchen.id,
        "basket": [{"dish_id": kitchen.ramen, "quantity": bowls}, {"dish_id": kitchen.gyoza}],
        "address": {"point": point(DOOR), "lines": "Calle Mayor 1, 2B", "door_note": "ring twice"},
        "payment": {"method": "card", "token": "tok_visa"},
        "tip": 100,
    })
}

/// Profile of a restaurant that is always open.
pub(crate) fn profile(name: &str) -> Value {
    let day = ["00:00-24:00"];
    json!({
        "name": name, "position": point(KITCHEN), "address": "Calle del Puerto 4",
        "cuisines": ["Ramen", "japanese"],
        "hours": {"monday": day, "tuesday": day, "wednesday": day, "thursday": day, "friday": day,
            "saturday": day, "sunday": day},
        "delivery_fee": 250, "minimum": 800, "preparation_minutes": 5,
    })
}

pub(crate) fn menu() -> Value {
    json!({
        "categories": [
            {"ref": "mains", "title": {"en": "Mains"}, "dishes": ["ramen", "gyoza"]}],
        "dishes": [
            {"ref": "ramen", "title": {"en": "Tonkotsu ramen"}, "price": 1250,
             "option_groups": ["egg"]},
            {"ref": "gyoza", "title": {"en": "Pork gyoza"}, "price": 590}],
        "option_groups": [
            {"ref": "egg", "title": {"en": "Extra egg"}, "max": 1,
             "options": [{"ref": "one", "title": {"en": "One egg"}, "price": 150}]}],
    })
}

pub(crate) fn person(answer: &Value, login: &str) -> TestPerson {
    let text = |name: &str| answer[name].as_str().expect(name).to_owned();
    TestPerson {
        account_id: text("account_id"),
        token: text("access_token"),
        login: login.to_owned(),
    }
}

/// Shortest possible body of the request with which a restaurant changes the status of an order.
pub(crate) fn kitchen_word(status: &str) -> String {
    json!({"status": status}).to_string()
}
