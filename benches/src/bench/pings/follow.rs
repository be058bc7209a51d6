//! Measures the time from a courier's position to the stream of the customer who waits for that
//! courier. Both are simulated in one process, so both times come from one clock.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::orders::OrderPlaced;
use api::pings::{Motion, TrackPoint, encode_track};
use domain::ids::{DeliveryId, OrderId};
use domain::position::Position;
use http_body_util::BodyExt;
use hyper::Method;
use hyper::body::Incoming;
use serde_json::{Value, json};
use tokio::time::MissedTickBehavior;

use crate::bench::pings::couriers::Roster;
use crate::bench::pings::phones::open_patiently;
use crate::bench::pings::socket::{BINARY, PingSocket, put_frame};
use crate::bench::pings::traffic::there_and_back;
use crate::bench::shop::BenchCity;
use crate::http::{HttpRequest, open_stream};
use crate::latency::Latency;
use crate::ledger::AcknowledgedOrder;
use crate::verify::{self, ReadConsistency};
use crate::world::{parse, send};

/// Interval between two positions of a courier. It is no multiple of the nodes' own intervals, so
/// that positions arrive at all moments between two exchanges of the nodes.
const PING_EVERY: Duration = Duration::from_millis(1_013);
/// Distance between two positions, in 1e-7 degrees of latitude: about 12 m.
const STEP_E7: i32 = 1_100;
/// Speed that the couriers report, in metres per second.
const SPEED_MPS: f32 = 12.0;
/// Number of positions after which a courier is back at the start.
const STEPS: u64 = 64;
/// Largest difference between a sent latitude and the rounded one in a stream, in 1e-7 degrees.
const ROUNDING_E7: u32 = 100;
/// Time limit after the measurement until the customers have seen all its positions.
const SEEN_WITHIN: Duration = Duration::from_secs(30);

/// Order that a courier has picked up.
#[derive(Debug)]
pub(super) struct CarriedOrder {
    order_id: OrderId,
    /// Number of the customer.
    customer: usize,
    /// Number of the courier in the roster.
    courier: usize,
}

/// Socket of a courier, and the stream of the customer who waits for this courier.
#[derive(Debug)]
pub(super) struct FollowedCourier {
    socket: PingSocket,
    stream: Incoming,
    start: Position,
}

/// Delays of positions on their way to the customers.
#[derive(Debug, Default)]
pub(super) struct Delays {
    /// Time until the customer saw each position or a later one.
    pub(super) latency: Latency,
    /// Number of positions for which that did not happen in time.
    pub(super) unseen: usize,
}

/// Latitudes and times of the positions that the customer has not seen yet, oldest first.
#[derive(Debug, Default)]
struct Unseen(VecDeque<(i32, Instant)>);

impl CarriedOrder {
    /// Places an order and lets this courier pick it up. No courier may have sent a position yet,
    /// because the city would then offer the delivery by itself.
    ///
    /// # Errors
    /// The city rejects a step.
    pub(super) async fn pick_up(shop: &BenchCity, roster: &Roster, courier: usize) -> Result<Self> {
        let (nodes, operator) = (&shop.nodes, &shop.operator);
        let shot = &shop.shots[courier % shop.shots.len()];
        let order = shot.ask.clone().with_key(&format!("carried-{courier}"));
        let order = shop.customers[shot.customer].ask(nodes, "order", order).await?;
        let OrderPlaced { order_id, restaurant_id, .. } = parse("order", &order)?;
        let set = |path: &str, status| send(Method::PATCH, path, &json!({"status": status}));
        let path = format!("/restaurant/{restaurant_id}/order/{order_id}/status");
        for status in ["accepted", "ready"] {
            operator.ask(nodes, status, set(&path, status)).await?;
        }
        let carrier = &roster.couriers[courier];
        let path = format!("/v1/admin/delivery/{}/offer", DeliveryId::of(order_id));
        let offer = send(Method::POST, &path, &json!({"courier_id": carrier.id}));
        operator.ask(nodes, "offer", offer).await?;
        let path = format!("/delivery/{}/order/{order_id}/status", carrier.id);
        for status in ["accepted", "picked_up"] {
            carrier.person.ask(nodes, status, set(&path, status)).await?;
        }
        Ok(Self { order_id, customer: shot.customer, courier })
    }

    /// Waits until every node has applied all log entries so far, by a linearizable read of the
    /// order at each.
    ///
    /// # Errors
    /// A node does not show the order.
    pub(super) async fn wait_for_all_nodes(
        &self,
        shop: &BenchCity,
        nodes: &[SocketAddr],
    ) -> Result<()> {
        let (order_id, customer) = (self.order_id.to_string(), self.customer);
        let orders = vec![AcknowledgedOrder { order_id, customer, index: None }];
        let (bearers, look) = (shop.bearers().await?, ReadConsistency::Linearizable);
        let missing = verify::missing(nodes, orders, bearers, look).await;
        ensure!(missing.is_empty(), "a node is behind: {missing:?}");
        Ok(())
    }

    /// Connects the courier to one node and the customer to another.
    ///
    /// # Errors
    /// A node refuses the socket or the stream.
    pub(super) async fn follow(
        &self,
        shop: &BenchCity,
        roster: &Roster,
        courier_node: SocketAddr,
        customer_node: SocketAddr,
    ) -> Result<FollowedCourier> {
        let socket = open_patiently(roster, self.courier, courier_node).await?;
        let bearer = shop.customers[self.customer].bearer(&shop.nodes).await?;
        let ask = HttpRequest::get(&format!("/v1/order/{}/stream", self.order_id));
        let answer = open_stream(customer_node, &ask.as_bearer(&bearer)).await?;
        ensure!(answer.status().is_success(), "an order's stream is refused: {}", answer.status());
        let start = roster.routes.start(self.courier);
        Ok(FollowedCourier { socket, stream: answer.into_body(), start })
    }
}

/// Lets all couriers send positions for the time `lasts`, evenly spread over each interval.
///
/// # Errors
/// A socket or a stream ends.
pub(super) async fn measure(couriers: Vec<FollowedCourier>, lasts: Duration) -> Result<Delays> {
    let now = Instant::now();
    let mut rides = tokio::task::JoinSet::new();
    for (number, courier) in couriers.into_iter().enumerate() {
        // Steps of an irrational size, because equal parts of a second would all meet the same
        // moment between two exchanges of the nodes.
        let share = (number as f64 * std::f64::consts::SQRT_2).fract();
        rides.spawn(courier.ride(now + PING_EVERY.mul_f64(share), lasts));
    }
    let mut all = Delays::default();
    while let Some(part) = rides.join_next().await {
        let part = part.context("a courier's task panicked")??;
        all.latency.add(&part.latency);
        all.unseen += part.unseen;
    }
    Ok(all)
}

impl FollowedCourier {
    /// Sends positions from the time `first` on. It goes on after the measurement until the
    /// customer has seen all measured positions, because a later position replaces a lost one.
    async fn ride(mut self, first: Instant, lasts: Duration) -> Result<Delays> {
        let mut ticks = tokio::time::interval_at(first.into(), PING_EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (mut unseen, mut latency, mut text) = (Unseen::default(), Latency::default(), vec![]);
        let measured = (lasts.as_secs_f64() / PING_EVERY.as_secs_f64()).ceil() as u64;
        let (mut step, give_up) = (0, first + lasts + SEEN_WITHIN);
        while latency.count() < measured && Instant::now() < give_up {
            tokio::select! {
                _ = ticks.tick() => {
                    let sent = Instant::now();
                    unseen.0.push_back((self.ping(step, sent - first).await?, sent));
                    step += 1;
                }
                frame = self.stream.frame() => {
                    let (frame, now) = (frame.context("an order's stream ends")??, Instant::now());
                    text.extend_from_slice(frame.data_ref().map_or(&[][..], |data| &data[..]));
                    let seen = take_latitudes(&mut text).into_iter().flat_map(|it| unseen.see(it));
                    for sent in seen.take((measured - latency.count()) as usize) {
                        latency.record(now - sent);
                    }
                }
            }
        }
        Ok(Delays { unseen: (measured - latency.count()) as usize, latency })
    }

    /// Sends the position of this step, and returns its latitude.
    async fn ping(&mut self, step: u64, time: Duration) -> Result<i32> {
        let lat_e7 = self.start.lat_e7 + there_and_back(step, STEPS) * STEP_E7;
        let position = Position { lat_e7, ..self.start };
        let point = TrackPoint { time_ms: time.as_millis() as u32, position };
        let (mut payload, mut frame) = (Vec::new(), Vec::new());
        encode_track(&mut payload, step as u16, Motion::new(Some(SPEED_MPS), None), &[point]);
        put_frame(&mut frame, BINARY, &payload);
        self.socket.send(&frame).await?;
        Ok(lat_e7)
    }
}

impl Unseen {
    /// Removes the position with this latitude and all older ones, and returns when they were sent.
    fn see(&mut self, lat_e7: i32) -> Vec<Instant> {
        let place = self.0.iter().position(|(sent, _)| sent.abs_diff(lat_e7) <= ROUNDING_E7);
        self.0.drain(..place.map_or(0, |place| place + 1)).map(|(_, sent)| sent).collect()
    }
}

/// Removes the complete lines from the text of a stream, and returns the latitudes of the
/// positions in them, in 1e-7 degrees.
fn take_latitudes(text: &mut Vec<u8>) -> Vec<i32> {
    let complete = text.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
    let latitudes = text[..complete].split(|byte| *byte == b'\n').filter_map(|line| {
        let data: Value = serde_json::from_slice(line.strip_prefix(b"data:")?).ok()?;
        Some((data["position"]["lat"].as_f64()? * 1e7).round() as i32)
    });
    let latitudes = latitudes.collect();
    text.drain(..complete);
    latitudes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn latitude_is_read_only_from_a_complete_line_with_a_position() {
        let mut text = b"data: {\"type\":\"order.ready\"}\n\ndata: {\"position\":{\"la".to_vec();
        assert!(take_latitudes(&mut text).is_empty());
        text.extend_from_slice(b"t\":43.55011,\"lng\":-5.9}}\n\n");
        assert_eq!(take_latitudes(&mut text), [435_501_100]);
        assert!(text.is_empty());
    }

    #[test]
    fn skipped_position_counts_as_seen_together_with_the_next_one() {
        let times = [0, 1, 2].map(|second| Instant::now() + Duration::from_secs(second));
        let mut unseen = Unseen([1_040, 2_140, 3_240].into_iter().zip(times).collect());
        assert_eq!(unseen.see(2_100), times[..2]);
        assert!(unseen.see(2_100).is_empty(), "a repeated position counts once");
        assert_eq!(unseen.see(3_200), times[2..]);
    }
}
