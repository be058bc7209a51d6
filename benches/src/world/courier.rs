//! Simulates couriers. They send their position, accept offers, and carry food from the restaurant
//! to the customer.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use api::accounts::CourierLoginAnswer;
use api::couriers::{
    Courier, CourierSignupRequest, OnlineRequest, PositionReport, PositionsRequest,
};
use api::deliveries::{AssignedDelivery, Assignments, Proof, StopKind};
use api::nav::{Directions, NavLine, NavSource};
use api::orders::{CourierStatus, CourierStatusPatch};
use api::plans::{CourierRoute, CourierRulesRequest};
use api::wire::Point;
use domain::courier::Vehicle;
use domain::delivery::DeliveryState;
use domain::ids::{CourierId, OrderId};
use domain::image::ImageHash;
use hyper::Method;

use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, World, parse, send, travel};

/// Interval between two positions, and between checks for offers.
const TICK: Duration = Duration::from_millis(1_000);
/// Speed of a bicycle in metres per second, before the simulation's speed factor is applied.
const SPEED_MPS: f64 = 5.0;
/// Straight-line speed of a courier, in metres per second, if the simulation includes detours: 15
/// km/h on streets that are 1.4 times as long.
const LIFELIKE_MPS: f64 = 3.0;
/// Speed along streets, relative to the speed along the straight line.
const ON_STREETS: f64 = 1.4;
/// Time that a courier needs to walk from the street to a restaurant's counter or a customer's
/// door, and again to walk back. Applies only if `lifelike` is set.
const WALK: Duration = Duration::from_secs(120);
/// Distance at which a courier has arrived, in metres.
const THERE_M: f64 = 20.0;
/// Largest distance between a waiting courier and the restaurants, in metres.
const WAITS_WITHIN_M: f64 = 1_500.0;
/// Share of offers that couriers decline, in percent.
const DECLINES_PERCENT: u32 = 5;

/// Simulated courier.
#[derive(Debug)]
pub struct SimulatedCourier {
    /// Login of the courier.
    pub person: SimulatedPerson,
    /// Id of the courier.
    pub id: CourierId,
    /// Current position.
    pub at: Point,
    /// Pickup or drop-off stop at which the courier has arrived. `None` while travelling.
    stands_at: Option<(StopKind, Point)>,
    /// `None` until the first ride.
    way: Option<WayAhead>,
    busy_until: Instant,
    random: Random,
}

/// Rest of a courier's way to a goal.
#[derive(Debug)]
struct WayAhead {
    goal: Point,
    /// Points along the streets, and then the goal. `None` where the city has no roads.
    line: Option<VecDeque<Point>>,
}

/// Signs up a courier, whom the operator then approves.
///
/// # Errors
/// The city rejects a request.
pub async fn sign_up(
    world: &World,
    key: &str,
    person: &SimulatedPerson,
) -> Result<CourierId, RequestFailure> {
    let request = CourierSignupRequest { vehicle: Vehicle::Bicycle };
    let ask = send(Method::POST, "/v1/delivery/signup", &request).with_key(key);
    let id = match world.read::<Courier>("courier sign-up", person, ask).await {
        Ok(courier) => courier.courier_id,
        // The account exists from an earlier run. The courier login returns its id.
        Err(_) => {
            let (_, answer) = person.enter(&world.nodes, "/delivery/login").await?;
            parse::<CourierLoginAnswer>("courier log-in", &answer)?.courier_id
        }
    };
    let approve = HttpRequest::new(Method::POST, &format!("/v1/admin/courier/{id}/approve"));
    world.ask("approve", &world.operator, approve).await?;
    Ok(id)
}

/// Signs up a courier and starts a shift.
///
/// # Errors
/// The city rejects a request.
pub async fn begin_shift(
    world: &World,
    number: usize,
    person: SimulatedPerson,
) -> Result<SimulatedCourier, RequestFailure> {
    let id = sign_up(world, &format!("ride-{number}"), &person).await?;
    let request = OnlineRequest { online: true, vehicle: None, until: None };
    let online = send(Method::PUT, &format!("/v1/delivery/{id}/online"), &request);
    world.ask("come online", &person, online).await?;
    let rules = CourierRulesRequest { auto_accept: true };
    let rules = send(Method::PUT, &format!("/v1/delivery/{id}/rules"), &rules);
    // A city from an older data folder may not have reached level 2. It asks for every delivery.
    let _ = world.ask("rules", &person, rules).await;
    world.figures.courier_came_online();
    let mut random = Random::actor(world.plan.seed, 500 + number as u64);
    let around = random.pick(&world.restaurants).map(|place| place.point);
    let around = around.unwrap_or(Point { lat: 0.0, lng: 0.0 });
    let at = travel::near(around, WAITS_WITHIN_M, &mut random);
    Ok(SimulatedCourier {
        person,
        id,
        at,
        stands_at: None,
        way: None,
        busy_until: Instant::now(),
        random,
    })
}

/// Sends the position of a courier.
///
/// # Errors
/// The city rejects it.
pub async fn report(
    world: &World,
    person: &SimulatedPerson,
    id: CourierId,
    point: Point,
) -> Result<(), RequestFailure> {
    let report = PositionReport {
        point,
        occurred_at: None,
        speed_mps: None,
        heading_deg: None,
        accuracy_m: None,
        mock_location: None,
    };
    let request = PositionsRequest { positions: vec![report] };
    let ask = send(Method::POST, &format!("/v1/delivery/{id}/positions"), &request);
    world.ask("position", person, ask).await?;
    world.figures.position_sent();
    Ok(())
}

/// Simulates the courier until the simulation ends.
pub async fn ride(world: Arc<World>, mut courier: SimulatedCourier) {
    // Spreads the requests of all couriers over time.
    tokio::time::sleep(TICK.mul_f64(courier.random.fraction())).await;
    let mut clock = tokio::time::interval(TICK);
    clock.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
    while !world.is_closing() {
        clock.tick().await;
        courier.tick(&world).await;
    }
}

impl SimulatedCourier {
    /// Simulates one time step of the courier. Errors are counted, and the action is retried in the
    /// next step.
    async fn tick(&mut self, world: &World) {
        let _ = report(world, &self.person, self.id, self.at).await;
        let ask = self.person.get("/delivery/assignments");
        let Ok(work) = world.read::<Assignments>("assignments", &self.person, ask).await else {
            return;
        };
        for offer in &work.offers {
            let declines = self.random.chance(DECLINES_PERCENT);
            let word = if declines { CourierStatus::Declined } else { CourierStatus::Accepted };
            let _ = self.say(world, offer.order_id, offer.fence, word).await;
        }
        let next = self.next_stop(world, &work).await;
        // Without an answer about the route, the courier stays and asks again.
        if next.is_none() && !work.deliveries.is_empty() || self.is_busy() {
            return;
        }
        if self.stands_at.is_some() && self.stands_at != next {
            self.stands_at = None;
            self.spend_time_at_stop(world);
        }
        let waits_at = work.wait_at.as_ref().map(|place| place.point);
        let goal = next.map(|(_, point)| point).or(waits_at);
        let Some(goal) = goal.filter(|_| !self.is_busy()) else { return };
        self.ride_toward(world, goal).await;
        if let Some(stop) = next.filter(|_| travel::distance_m(self.at, goal) <= THERE_M) {
            self.serve(world, &work, stop).await;
        }
    }

    /// Rides for one time step, on the route that the city gives.
    async fn ride_toward(&mut self, world: &World, goal: Point) {
        if self.way.as_ref().is_none_or(|way| way.goal != goal) {
            self.way = Some(WayAhead { goal, line: self.streets_to(world, goal).await });
        }
        let speed = world.plan.speed * if world.plan.lifelike { LIFELIKE_MPS } else { SPEED_MPS };
        self.at = match self.way.as_mut().and_then(|way| way.line.as_mut()) {
            Some(line) => travel::along(self.at, line, speed * ON_STREETS * TICK.as_secs_f64()),
            None => travel::toward(self.at, goal, speed, TICK),
        };
    }

    /// Asks for the line of the route to a goal. `None` if there is no route on roads.
    async fn streets_to(&self, world: &World, goal: Point) -> Option<VecDeque<Point>> {
        let [from, to] = [self.at, goal].map(|it| format!("{:.7},{:.7}", it.lng, it.lat));
        let path = format!("/v1/nav/route/bicycle/{from};{to}?geometries=geojson");
        let answer =
            self.person.ask(&world.nodes, "directions", HttpRequest::get(&path)).await.ok()?;
        let found = parse::<Directions>("directions", &answer).ok()?;
        let route = found.routes.first().filter(|_| found.facts.source == NavSource::Roads)?;
        let NavLine::GeoJson(line) = route.geometry.as_ref()? else { return None };
        Some(line.coordinates.iter().map(|&[lng, lat]| Point { lat, lng }).chain([goal]).collect())
    }

    /// Kind and place of the next stop. With two deliveries, the city's route gives their order.
    async fn next_stop(&self, world: &World, work: &Assignments) -> Option<(StopKind, Point)> {
        match work.deliveries.as_slice() {
            [] => None,
            [only] => stop_of(only),
            _ => {
                let ask = self.person.get("/v1/delivery/me/route");
                let route = world.read::<CourierRoute>("route", &self.person, ask).await.ok()?;
                route.stops.first().map(|stop| (stop.kind, stop.point))
            }
        }
    }

    /// Reports the next status, such as picked up, of each of the courier's deliveries whose next
    /// stop is `stop`.
    async fn serve(&mut self, world: &World, work: &Assignments, stop: (StopKind, Point)) {
        if self.stands_at.replace(stop).is_none() {
            self.spend_time_at_stop(world);
        }
        // Sends the final position, because the city checks it at the handover.
        let _ = report(world, &self.person, self.id, self.at).await;
        for delivery in work.deliveries.iter().filter(|it| stop_of(it) == Some(stop)) {
            let word = match (stop.0, delivery.state) {
                (StopKind::Pickup, DeliveryState::Assigned) => CourierStatus::AtStore,
                (StopKind::Pickup, _) => CourierStatus::PickedUp,
                (StopKind::Drop, DeliveryState::PickedUp) => CourierStatus::AtDoor,
                (StopKind::Drop, _) => CourierStatus::Delivered,
            };
            let _ = self.say(world, delivery.order_id, delivery.fence, word).await;
        }
    }

    /// Keeps the courier busy for the walk between the street and a counter or door, if the
    /// simulation's `lifelike` setting is on.
    fn spend_time_at_stop(&mut self, world: &World) {
        if world.plan.lifelike {
            self.busy_until = Instant::now() + world.plan.compressed(WALK);
        }
    }

    fn is_busy(&self) -> bool {
        Instant::now() < self.busy_until
    }

    async fn say(
        &self,
        world: &World,
        order: OrderId,
        fence: u32,
        status: CourierStatus,
    ) -> Result<(), RequestFailure> {
        let proof = match status {
            // Sends the PIN if the order has one.
            CourierStatus::Delivered => {
                let pin = world.told.say(order);
                pin.map(|pin| Proof { pin: Some(pin), ..Proof::default() })
            }
            CourierStatus::Accepted
            | CourierStatus::Declined
            | CourierStatus::Dropped
            | CourierStatus::AtStore
            | CourierStatus::PickedUp
            | CourierStatus::AtDoor
            | CourierStatus::LeftDoor
            | CourierStatus::Failed
            | CourierStatus::Returning
            | CourierStatus::Returned => None,
        };
        match self.tell(world, order, fence, status, proof).await {
            Ok(()) => Ok(()),
            // Contactless delivery requires a photo.
            Err(refused) if refused.code == PROOF_MISSING => {
                let photo = self.photograph(world, order, fence).await?;
                let proof = Proof { photo: Some(photo), ..Proof::default() };
                self.tell(world, order, fence, status, Some(proof)).await?;
                world.figures.happened("photos");
                Ok(())
            }
            // The food is not ready yet. The courier waits, and this is not an error.
            Err(refused) if status == CourierStatus::PickedUp && refused.code == NOT_READY => {
                Ok(())
            }
            Err(refused) => {
                world.figures.refused(word(status), &refused.code);
                Err(refused)
            }
        }
    }

    async fn tell(
        &self,
        world: &World,
        order: OrderId,
        fence: u32,
        status: CourierStatus,
        proof: Option<Proof>,
    ) -> Result<(), RequestFailure> {
        let request = CourierStatusPatch {
            status,
            fence: Some(fence),
            occurred_at: None,
            reason: None,
            event_id: None,
            proof,
        };
        let path = format!("/delivery/{}/order/{order}/status", self.id);
        let ask = send(Method::PATCH, &path, &request);
        self.person.ask(&world.nodes, "carry", ask).await.map(drop)
    }

    /// Uploads a photo of the door. Only the people involved in the order can see it.
    async fn photograph(
        &self,
        world: &World,
        order: OrderId,
        fence: u32,
    ) -> Result<ImageHash, RequestFailure> {
        let path = format!("/v1/delivery/{}/order/{order}/proof?kind=photo&fence={fence}", self.id);
        let ask = HttpRequest::new(Method::POST, &path).with_jpeg(DOOR);
        let taken: serde_json::Value = world.read("photo", &self.person, ask).await?;
        let hash = taken["hash"].as_str().and_then(|text| text.parse().ok());
        hash.ok_or(RequestFailure { what: "photo", code: "no hash".to_owned() })
    }
}

/// Kind and place of a delivery's next stop.
fn stop_of(delivery: &AssignedDelivery) -> Option<(StopKind, Point)> {
    delivery.stops.first().map(|stop| (stop.kind, stop.point))
}

/// JPEG photo of a door, which simulated couriers upload as proof of delivery.
const DOOR: &[u8] = include_bytes!("door.jpg");
/// Error code of a handover without the required proof.
const PROOF_MISSING: &str = "proof_missing";

/// Error code of a pickup before the food is ready.
const NOT_READY: &str = "out_of_order";

fn word(status: CourierStatus) -> &'static str {
    match status {
        CourierStatus::Accepted => "take offer",
        CourierStatus::Declined => "decline offer",
        CourierStatus::Dropped => "drop",
        CourierStatus::AtStore => "at store",
        CourierStatus::PickedUp => "pick up",
        CourierStatus::AtDoor => "at door",
        CourierStatus::LeftDoor => "leave door",
        CourierStatus::Delivered => "deliver",
        CourierStatus::Failed => "fail",
        CourierStatus::Returning => "return",
        CourierStatus::Returned => "hand back",
    }
}
