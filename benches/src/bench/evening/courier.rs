//! A courier of the evening, who accepts every offer. At true pace they ride a bicycle on the
//! city's routes, and otherwise straight and a hundred times faster.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use api::deliveries::{AssignedDelivery, Assignments};
use api::nav::NavLine;
use api::plans::CourierRoute;
use api::wire::Point;
use domain::delivery::DeliveryState;
use domain::ids::OrderId;
use hyper::Method;
use serde_json::json;
use tokio::time::{Instant, MissedTickBehavior};

use super::phone::Phone;
use super::stage::Stage;
use crate::http::{HttpRequest, HttpResponse};
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, parse, send, travel};

/// Speeds of a courier.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pace {
    /// Interval between two positions.
    tick: Duration,
    pub(super) speed_mps: f64,
    /// Time between the street and a counter or door, in each direction.
    pub(super) walk: Duration,
}

const FAST: Pace = Pace { tick: Duration::from_secs(1), speed_mps: 500.0, walk: Duration::ZERO };
pub(super) const TRUE_PACE: Pace =
    Pace { tick: Duration::from_secs(5), speed_mps: 4.2, walk: Duration::from_secs(120) };
/// Ticks after which the app loads the waiting deliveries again, and the route.
const WAITING_EVERY: usize = 2;
const ROUTE_EVERY: usize = 12;
/// Ticks after which the app sends the position of an idle courier who stands still.
const STILL_EVERY: usize = 2;
/// Length of a full list of waiting deliveries, and the ticks after which the app loads that again.
const FULL_LIST: usize = 10;
const FULL_LIST_EVERY: usize = 6;
/// Largest distance from a restaurant at the start of the shift, in metres.
const BEGINS_WITHIN_M: f64 = 500.0;
/// Report that follows each state.
const STEPS: [(DeliveryState, &str); 4] = [
    (DeliveryState::Assigned, "at_store"),
    (DeliveryState::AtStore, "picked_up"),
    (DeliveryState::PickedUp, "at_door"),
    (DeliveryState::AtDoor, "delivered"),
];

struct Courier<'a> {
    stage: &'a Stage,
    person: &'a SimulatedPerson,
    pace: Pace,
    at: Point,
    deliveries: Vec<AssignedDelivery>,
    /// Order of the next stop, and the rest of the way there. `None` until it is known.
    way: Option<(OrderId, VecDeque<Point>)>,
    /// Moment up to which the courier's time is spent. It lies ahead during a walk, and behind
    /// while they catch up with a backdated order.
    busy_until: Instant,
    /// True at a counter or a door.
    is_inside: bool,
    /// True if the last list of waiting deliveries was full, or was refused.
    is_city_busy: bool,
    /// True if the stream brings the waiting deliveries.
    gets_waiting: bool,
    /// The last report, which the phone may not show yet.
    reported: Option<(OrderId, &'static str)>,
}

/// Works as one courier of the roster. Never returns.
pub(super) async fn work(stage: Arc<Stage>, number: usize) {
    let mut random = Random::actor(7, number as u64);
    let around = stage.kitchens[number % stage.kitchens.len()].position;
    let mut courier = Courier {
        stage: &stage,
        person: &stage.roster.couriers[number].person,
        pace: if stage.is_true_pace() { TRUE_PACE } else { FAST },
        at: stage.near(around, BEGINS_WITHIN_M, &mut random),
        deliveries: Vec::new(),
        way: None,
        busy_until: Instant::now(),
        is_inside: false,
        is_city_busy: false,
        gets_waiting: false,
        reported: None,
    };
    loop {
        tokio::time::sleep(courier.pace.tick.mul_f64(random.fraction())).await;
        if let Err(error) = courier.ride(number).await {
            stage.failed(&RequestFailure { what: "phone", code: error.to_string() });
        }
    }
}

impl Courier<'_> {
    /// Works until the connection ends.
    async fn ride(&mut self, number: usize) -> Result<()> {
        let mut phone = Phone::open(self.stage, number).await?;
        let (mut ticks, mut count) = (tokio::time::interval(self.pace.tick), number);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                biased;
                work = phone.work(self.person) => self.take_work(work?).await,
                _ = ticks.tick() => {
                    self.step().await;
                    count += 1;
                    let is_still = self.stage.is_true_pace() && self.deliveries.is_empty();
                    if !is_still || self.stage.has_old_apps() || count.is_multiple_of(STILL_EVERY) {
                        phone.send_position(self.stage, self.person, self.at).await?;
                    }
                    self.poll(count).await;
                }
            }
        }
    }

    /// Loads something that the app shows. `None` after a failure, and unless the pace is true.
    async fn load(&self, what: &'static str, path: &str) -> Option<HttpResponse> {
        let ask = self.stage.is_true_pace().then(|| self.person.get(path))?;
        self.stage.ask(what, self.person, ask).await
    }

    async fn poll(&mut self, tick: usize) {
        let every = if self.is_city_busy { FULL_LIST_EVERY } else { WAITING_EVERY };
        if self.deliveries.is_empty() && !self.gets_waiting && tick.is_multiple_of(every) {
            let list = self.load("waiting", "/v1/delivery/me/waiting").await;
            self.is_city_busy = list.is_none_or(|it| !it.json()["data"][FULL_LIST - 1].is_null());
        } else if !self.deliveries.is_empty() && tick.is_multiple_of(ROUTE_EVERY) {
            self.load("route", "/v1/delivery/me/route").await;
        }
    }

    async fn take_work(&mut self, (work, gets_waiting): (Assignments, bool)) {
        self.gets_waiting = gets_waiting;
        let states =
            |all: &[AssignedDelivery]| Vec::from_iter(all.iter().map(|it| (it.order_id, it.state)));
        let (old, new) = (states(&self.deliveries), states(&work.deliveries));
        // The app keeps the assignments that it has if only the waiting deliveries have changed.
        let is_news = !gets_waiting || old != new;
        if old.is_empty() {
            self.busy_until = self.busy_until.max(Instant::now());
        }
        self.deliveries = work.deliveries;
        self.way.take_if(|_| old != new);
        for offer in &work.offers {
            self.stage.offered(offer.order_id);
            self.report(offer.order_id, offer.fence, "accepted").await;
        }
        for (order, _) in new.iter().filter(|it| !old.contains(it)) {
            self.load("order", &format!("/v1/order/{order}")).await;
        }
        if self.stage.is_true_pace() && is_news && new.is_empty() && work.offers.is_empty() {
            // Stands for today, which the history must not be part of.
            let path = format!("/v1/delivery/me/earnings?from={}&after=0", self.stage.began);
            self.stage.ask("earnings", self.person, HttpRequest::get(&path)).await;
        }
    }

    /// Finds the next stop and the way to it.
    async fn find_way(&self) -> Option<(OrderId, VecDeque<Point>)> {
        let first = self.deliveries.first()?;
        if !self.stage.is_true_pace() {
            return Some((first.order_id, [first.stops.first()?.point].into()));
        }
        let answer = self.load("route", "/v1/delivery/me/route").await?;
        let route: CourierRoute =
            parse("route", &answer).inspect_err(|it| self.stage.failed(it)).ok()?;
        let (stop, directions) = (route.stops.first()?, route.directions?);
        let mut line = VecDeque::new();
        for step in &directions.routes.first()?.legs.first()?.steps {
            let NavLine::GeoJson(part) = &step.geometry else { continue };
            line.extend(part.coordinates.iter().map(|&[lng, lat]| Point { lat, lng }));
        }
        line.push_back(stop.point);
        Some((stop.order_id, line))
    }

    /// Rides towards the next stop, or reports the next step there.
    async fn step(&mut self) -> Option<()> {
        if self.way.is_none() {
            self.way = self.find_way().await;
        }
        let (order, line) = self.way.as_mut()?;
        let (order, goal, now) = (*order, line.back().copied(), Instant::now());
        let food = self.stage.food().get(&order).copied();
        let backdated = food.filter(|it| it.is_backdated && self.stage.is_true_pace());
        if let Some(goal) = goal.filter(|goal| travel::distance_m(self.at, *goal) > 1.0) {
            if std::mem::take(&mut self.is_inside) {
                self.busy_until += self.pace.walk;
            }
            let metres = (now - self.busy_until).as_secs_f64() * self.pace.speed_mps;
            self.at = if backdated.is_some() { goal } else { travel::along(self.at, line, metres) };
            self.busy_until = self.busy_until.max(now);
            return None;
        }
        let delivery = self.deliveries.iter().find(|it| it.order_id == order)?;
        let (state, status) = STEPS.into_iter().find(|(state, _)| *state == delivery.state)?;
        let is_walking = self.is_inside && now < self.busy_until && backdated.is_none();
        let picks_up = state == DeliveryState::AtStore;
        if is_walking || picks_up && food.is_some_and(|it| !it.is_ready) {
            return None;
        }
        self.report(order, delivery.fence, status).await?;
        let was_inside = std::mem::replace(&mut self.is_inside, true);
        self.busy_until = if was_inside { now } else { now + self.pace.walk };
        if picks_up {
            self.stage.picked_up(order);
            self.busy_until = backdated.map_or(now, |food| food.ready_at);
        }
        Some(())
    }

    /// Reports a step. `None` if that fails, or was done before.
    async fn report(&mut self, order: OrderId, fence: u32, status: &'static str) -> Option<()> {
        if self.reported == Some((order, status)) {
            return None;
        }
        let path = format!("/v1/delivery/me/order/{order}/status");
        let step = send(Method::PATCH, &path, &json!({"status": status, "fence": fence}));
        self.reported = self.stage.ask(status, self.person, step).await.map(|_| (order, status));
        self.reported.map(drop)
    }
}
