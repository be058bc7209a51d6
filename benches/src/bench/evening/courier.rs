//! A courier of the evening. Sends a position each second over the app's WebSocket, gets the work
//! over it, accepts every offer, and rides a hundred times faster than in life.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use api::deliveries::{AssignedDelivery, Assignments};
use api::pings::{Motion, TrackPoint, encode_track};
use api::wire::Point;
use domain::delivery::DeliveryState;
use domain::ids::OrderId;
use domain::position::Position;
use hyper::Method;
use serde_json::json;
use tokio::time::MissedTickBehavior;

use crate::bench::evening::stage::Stage;
use crate::bench::pings::socket::{BINARY, COURIER_PATH, PingSocket, TEXT, put_frame};
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, send, travel};

/// Interval between two positions.
const TICK: Duration = Duration::from_secs(1);
const SPEED_MPS: f64 = 500.0;
/// Largest distance from a restaurant at the start of the shift, in metres.
const BEGINS_WITHIN_M: f64 = 500.0;

struct Courier<'a> {
    stage: &'a Stage,
    person: &'a SimulatedPerson,
    at: Point,
    deliveries: Vec<AssignedDelivery>,
    /// The last report, which the socket may not show yet.
    reported: Option<(OrderId, &'static str)>,
}

/// Works as one courier of the roster. Never returns.
pub(super) async fn work(stage: Arc<Stage>, number: usize) {
    let mut random = Random::actor(7, number as u64);
    let around = stage.kitchens[number % stage.kitchens.len()].position;
    let at = travel::near(around, BEGINS_WITHIN_M, &mut random);
    let person = &stage.roster.couriers[number].person;
    let mut courier = Courier { stage: &stage, person, at, deliveries: Vec::new(), reported: None };
    loop {
        tokio::time::sleep(TICK.mul_f64(random.fraction())).await;
        if courier.ride(number).await.is_err() {
            stage.failed(&RequestFailure { what: "socket", code: "closed".to_owned() });
        }
    }
}

impl Courier<'_> {
    /// Works until the socket breaks.
    async fn ride(&mut self, number: usize) -> Result<()> {
        let bearer = self.person.bearer(&self.stage.shop.nodes).await?;
        let mut socket =
            PingSocket::open(self.stage.node_of(number), COURIER_PATH, &bearer).await?;
        let (mut ticks, began) = (tokio::time::interval(TICK), Instant::now());
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                biased;
                message = socket.next() => if let (TEXT, text) = message? {
                    self.take_work(&text).await;
                },
                _ = ticks.tick() => {
                    self.step().await;
                    socket.send(&self.frame(began.elapsed())).await?;
                }
            }
        }
    }

    fn frame(&self, time: Duration) -> Vec<u8> {
        let e7 = |degrees: f64| (degrees * 1e7).round() as i32;
        let position = Position { lat_e7: e7(self.at.lat), lng_e7: e7(self.at.lng) };
        let point = TrackPoint { time_ms: time.as_millis() as u32, position };
        let (mut payload, mut frame) = (Vec::new(), Vec::new());
        encode_track(&mut payload, 0, Motion::new(None, None), &[point]);
        put_frame(&mut frame, BINARY, &payload);
        frame
    }

    async fn take_work(&mut self, text: &[u8]) {
        let Ok(work) = serde_json::from_slice::<Assignments>(text) else { return };
        self.deliveries = work.deliveries;
        for offer in work.offers {
            self.report(offer.order_id, offer.fence, "accepted").await;
        }
    }

    /// Rides towards the next stop, or reports the next step there.
    async fn step(&mut self) {
        let Some(delivery) = self.deliveries.first() else { return };
        let Some(stop) = delivery.stops.first() else { return };
        if travel::distance_m(self.at, stop.point) > 1.0 {
            self.at = travel::toward(self.at, stop.point, SPEED_MPS, TICK);
            return;
        }
        let is_cooking = self.stage.cooking().contains(&delivery.order_id);
        if is_cooking && delivery.state == DeliveryState::AtStore {
            return;
        }
        let steps = [
            (DeliveryState::Assigned, "at_store"),
            (DeliveryState::AtStore, "picked_up"),
            (DeliveryState::PickedUp, "at_door"),
            (DeliveryState::AtDoor, "delivered"),
        ];
        if let Some((_, status)) = steps.into_iter().find(|(state, _)| *state == delivery.state) {
            self.report(delivery.order_id, delivery.fence, status).await;
        }
    }

    async fn report(&mut self, order: OrderId, fence: u32, status: &'static str) {
        if self.reported != Some((order, status)) {
            let path = format!("/v1/delivery/me/order/{order}/status");
            let step = send(Method::PATCH, &path, &json!({"status": status, "fence": fence}));
            self.reported =
                self.stage.ask(status, self.person, step).await.map(|_| (order, status));
        }
    }
}
