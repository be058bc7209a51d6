//! A town with a test clock, in which an hour passes in seconds.

use crate::city::{CitySetup, PATIENCE, TestCity};
use crate::clock::{TestClock, TokenRenewal};
use crate::http::{Api, HttpResponse, send};
use crate::orders::walks::state_is;
use crate::people::{KITCHEN, TestCourier, TestKitchen, TestPerson, order, point, profile};
use domain::ids::DeliveryId;
use domain::time::{DAY_MS, MINUTE_MS};
use node_process::clock;
use parking_lot::Mutex;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::Duration;

/// Latitude and longitude.
pub(crate) type Place = (f64, f64);

/// Seconds by which the clock moves at once.
pub(crate) const STEP_S: i64 = 10;
const METRES_A_DEGREE: f64 = 111_195.0;
/// Rate limits count real time.
const LIMITS: &str = "[limits]\nper_account = 1000000\nper_address = 1000000\n\
    logins_per_address = 1000\nlogins_per_account = 1000\n";

/// A city with one restaurant, one customer, and no courier yet. It opens at 17:00 UTC.
pub(crate) struct Town {
    pub(crate) city: TestCity,
    pub(crate) founder: TestPerson,
    /// Restaurant at [`KITCHEN`], which states 5 minutes of preparation.
    pub(crate) kitchen: TestKitchen,
    pub(crate) customer: TestPerson,
    phones: Mutex<BTreeMap<String, CourierPhone>>,
}

#[derive(Clone)]
struct CourierPhone {
    person: TestPerson,
    at: Place,
    goal: Place,
    /// Speed along the straight line.
    km_per_h: f64,
    is_silent: bool,
}

impl Town {
    /// Plays a story in a town of one node. Call it as the body of a `#[test]`.
    pub(crate) fn play(story: impl AsyncFnOnce(&mut Self)) {
        Self::play_as(CitySetup::default(), story);
    }

    /// Plays a story like [`Self::play`], with these settings.
    pub(crate) fn play_as(setup: CitySetup, story: impl AsyncFnOnce(&mut Self)) {
        let played = async {
            let mut town = Self::open(setup, 1).await;
            Box::pin(story(&mut town)).await;
            town.city.end().await;
        };
        tokio::runtime::Runtime::new().unwrap().block_on(Box::pin(played));
    }

    /// Starts a town of 1 or 3 nodes.
    pub(crate) async fn open(mut setup: CitySetup, nodes: usize) -> Self {
        let now_ms = setup.clock.now_ms();
        setup.clock.forward_to(now_ms + (17 * 60 * MINUTE_MS - now_ms).rem_euclid(DAY_MS));
        setup.tables.insert_str(0, LIMITS);
        let city = TestCity::prepare(&setup);
        let mut city = if nodes == 1 { city.only_first() } else { city };
        city.start_all().await;
        let founder = lasting(&city, city.founder().await);
        // One customer orders for the whole town.
        let (desk, rules) = (city.by(1, &founder), "/v1/admin/fraud/rules");
        let mut set = desk.get(rules).await.ok(200)["set"].take();
        set["mode"] = json!("shadow");
        send(desk.request(Method::PUT, rules).header("If-Match", "\"0\"").json(&set)).await.ok(200);
        let mut kitchen = city.kitchen(&founder, "Casa Marisol").await;
        kitchen.staff = lasting(&city, kitchen.staff);
        let customer = lasting(&city, city.somebody().await);
        Self { city, founder, kitchen, customer, phones: Mutex::default() }
    }

    /// HTTP client of a person, for a running node.
    pub(crate) fn by(&self, person: &TestPerson) -> Api {
        self.city.by(self.city.running()[0], person)
    }

    /// HTTP client of the operator.
    pub(crate) fn desk(&self) -> Api {
        self.by(&self.founder)
    }

    /// Adds a restaurant that states these minutes of preparation.
    pub(crate) async fn kitchen_at(&self, name: &str, at: Place, minutes: u32) -> TestKitchen {
        let mut kitchen = self.city.kitchen(&self.founder, name).await;
        kitchen.staff = lasting(&self.city, kitchen.staff);
        let mut profile = profile(name);
        (profile["position"], profile["preparation_minutes"]) = (point(at), json!(minutes));
        let item = json!({"op": "put_restaurant", "restaurant_id": kitchen.id, "profile": profile});
        let answer = self.desk().post("/v1/admin/bulk", json!({"items": [item]})).await.ok(207);
        assert_eq!(answer["results"][0]["status"], 200, "{answer}");
        kitchen
    }

    /// Adds a courier who is on shift, and whose phone sends a position at each step of the clock.
    pub(crate) async fn courier(&self, vehicle: &str, at: Place) -> TestCourier {
        let mut courier = self.city.courier(&self.founder).await;
        courier.person = lasting(&self.city, courier.person);
        self.shift(&courier, json!({"online": true, "vehicle": vehicle})).await.ok(200);
        let person = courier.person.clone();
        let phone = CourierPhone { person, at, goal: at, km_per_h: 0.0, is_silent: false };
        self.phones.lock().insert(courier.courier_id.clone(), phone);
        self.step(0).await;
        courier
    }

    /// Starts, changes or ends a shift.
    pub(crate) async fn shift(&self, courier: &TestCourier, body: Value) -> HttpResponse {
        self.by(&courier.person).put("/v1/delivery/me/online", body).await
    }

    fn phone<T>(&self, courier: &TestCourier, with: impl FnOnce(&mut CourierPhone) -> T) -> T {
        with(self.phones.lock().get_mut(&courier.courier_id).unwrap())
    }

    /// Lets a courier move along the straight line while time passes.
    pub(crate) fn heads_for(&self, courier: &TestCourier, goal: Place, km_per_h: f64) {
        self.phone(courier, |phone| (phone.goal, phone.km_per_h) = (goal, km_per_h));
    }

    /// Lets time pass until the courier has reached a place.
    pub(crate) async fn rides_to(&self, courier: &TestCourier, goal: Place, km_per_h: f64) {
        self.heads_for(courier, goal, km_per_h);
        while metres(self.place_of(courier), goal) > 1.0 {
            self.pass(STEP_S).await;
        }
    }

    pub(crate) fn place_of(&self, courier: &TestCourier) -> Place {
        self.phone(courier, |phone| phone.at)
    }

    /// Stops or resumes the positions of a courier.
    pub(crate) fn set_silent(&self, courier: &TestCourier, is_silent: bool) {
        self.phone(courier, |phone| phone.is_silent = is_silent);
    }

    /// Lets time pass in small steps.
    pub(crate) async fn pass(&self, mut seconds: i64) {
        while seconds > 0 {
            self.step(seconds.min(STEP_S)).await;
            seconds -= STEP_S;
        }
    }

    /// Moves the clock in one step of any length. Then phones report, and the periodic tasks run.
    pub(crate) async fn step(&self, seconds: i64) {
        self.short_step(seconds).await;
        // Each task must see the results of the others.
        self.run_tasks().await;
    }

    /// Moves the clock like [`Self::step`], but runs each task only once.
    pub(crate) async fn short_step(&self, seconds: i64) {
        TestClock::default().forward(Duration::from_secs(seconds.try_into().unwrap()));
        self.phones.lock().values_mut().for_each(|phone| phone.move_for(seconds));
        let phones: Vec<CourierPhone> = self.phones.lock().values().cloned().collect();
        for phone in phones.iter().filter(|phone| !phone.is_silent) {
            let body = json!({"positions": [{"point": point(phone.at)}]});
            self.by(&phone.person).post("/v1/delivery/me/positions", body).await.ok(200);
        }
        self.run_tasks().await;
    }

    pub(crate) async fn run_tasks(&self) {
        for node in self.city.running() {
            crate::catch_up::caught_up(&self.city.url(node).parse().unwrap()).await;
        }
        tokio::time::timeout(PATIENCE, self.city.run_rounds()).await.expect("each task pauses");
    }

    /// Lets time pass until `probe` returns a value, which it must within these seconds.
    pub(crate) async fn within<T>(
        &self,
        seconds: i64,
        what: &str,
        mut probe: impl AsyncFnMut() -> Option<T>,
    ) -> T {
        for _ in 0..seconds / STEP_S {
            if let Some(found) = probe().await {
                return found;
            }
            self.pass(STEP_S).await;
        }
        probe().await.unwrap_or_else(|| panic!("not within {seconds} s: {what}"))
    }

    /// Places an order and waits until it is paid. Returns its id and the answer.
    pub(crate) async fn places(&self, body: Value) -> (String, Value) {
        let placed = self.by(&self.customer).post("/order", body).await.ok(201);
        let id = placed["order_id"].as_str().unwrap().to_owned();
        state_is(&self.by(&self.customer), &id, "placed").await;
        (id, placed)
    }

    /// Places a small order, which the kitchen accepts with these minutes. Returns its id.
    pub(crate) async fn accepted(
        &self,
        kitchen: &TestKitchen,
        door: Place,
        minutes: u32,
    ) -> String {
        let (id, _) = self.places(order_to(kitchen, door, 1)).await;
        let word = json!({"status": "accepted", "ready_in_minutes": minutes});
        self.kitchen_says(kitchen, &id, word).await.ok(200);
        id
    }

    /// Marks an accepted order as ready.
    pub(crate) async fn cooked(&self, kitchen: &TestKitchen, id: &str) {
        for status in ["preparing", "ready"] {
            self.kitchen_says(kitchen, id, json!({"status": status})).await.ok(200);
        }
    }

    pub(crate) async fn kitchen_says(
        &self,
        kitchen: &TestKitchen,
        id: &str,
        word: Value,
    ) -> HttpResponse {
        let path = format!("/restaurant/{}/order/{id}/status", kitchen.id);
        self.by(&kitchen.staff).patch(&path, word).await
    }

    /// Answers an offer, or reports a step such as `picked_up`.
    pub(crate) async fn says(&self, courier: &TestCourier, id: &str, status: &str) -> HttpResponse {
        let path = format!("/delivery/me/order/{id}/status");
        self.by(&courier.person).patch(&path, json!({"status": status})).await
    }

    /// Offers and deliveries of a courier.
    pub(crate) async fn work(&self, courier: &TestCourier) -> Value {
        self.by(&courier.person).get("/delivery/assignments").await.ok(200)
    }

    /// Returns the offer of an order, which the courier must get within these seconds.
    pub(crate) async fn offered(&self, courier: &TestCourier, id: &str, seconds: i64) -> Value {
        self.within(seconds, "the courier is asked", async || {
            Some(self.work(courier).await["offers"][0].clone()).filter(|it| it["order_id"] == id)
        })
        .await
    }

    /// Status of an order, as its customer sees it.
    pub(crate) async fn status(&self, id: &str) -> Value {
        self.by(&self.customer).get(&format!("/order/{id}/status")).await.ok(200)
    }

    /// Task of the desk for an order. `None` if there is none.
    pub(crate) async fn task(&self, id: &str) -> Option<Value> {
        let overview = self.desk().get("/v1/admin/overview").await.ok(200);
        overview["needs"].as_array()?.iter().find(|need| need["order_id"] == id).cloned()
    }
}

impl CourierPhone {
    fn move_for(&mut self, seconds: i64) {
        let (at, goal) = (self.at, self.goal);
        let share = (self.km_per_h / 3.6 * seconds as f64 / metres(at, goal).max(0.01)).min(1.0);
        self.at = (at.0 + (goal.0 - at.0) * share, at.1 + (goal.1 - at.1) * share);
    }
}

/// Gives a person an access token that outlasts the skipped time, also in streams and sockets.
pub(crate) fn lasting(city: &TestCity, person: TestPerson) -> TestPerson {
    let renewal = TokenRenewal::of(city.config(1), &TestClock::default()).unwrap();
    let token = renewal.signed_at(clock::now().plus_ms(365 * DAY_MS), &person.token).unwrap();
    TestPerson { token, ..person }
}

/// Body of a request that orders bowls of ramen to a door.
pub(crate) fn order_to(kitchen: &TestKitchen, door: Place, bowls: u32) -> Value {
    let mut body = order(kitchen, bowls);
    body["address"]["point"] = point(door);
    body
}

/// Id of an order's delivery.
pub(crate) fn delivery_of(order_id: &str) -> String {
    DeliveryId::of(order_id.parse().unwrap()).to_string()
}

/// Place at these metres east and north of [`KITCHEN`].
pub(crate) fn away(east_m: f64, north_m: f64) -> Place {
    let east = east_m / METRES_A_DEGREE / KITCHEN.0.to_radians().cos();
    (KITCHEN.0 + north_m / METRES_A_DEGREE, KITCHEN.1 + east)
}

/// Length of the straight line between two places.
pub(crate) fn metres(from: Place, to: Place) -> f64 {
    (to.0 - from.0).hypot((to.1 - from.1) * from.0.to_radians().cos()) * METRES_A_DEGREE
}

/// Minutes from now until a time of the API.
pub(crate) fn minutes_until(time: &Value) -> f64 {
    let time: api::wire::Time = serde_json::from_value(time.clone()).unwrap();
    time.0.ms_since(clock::now()) as f64 / MINUTE_MS as f64
}
