//! A courier's connection to the city, which brings work and takes positions.

use std::time::Instant;

use anyhow::{Context, Result};
use api::deliveries::Assignments;
use api::events::states::StreamedWork;
use api::pings::{Motion, TrackPoint, encode_track};
use api::wire::Point;
use domain::position::Position;
use hyper::Method;
use serde_json::json;

use super::stage::{EventStream, Stage};
use crate::bench::pings::socket::{BINARY, COURIER_PATH, PingSocket, TEXT, put_frame};
use crate::world::person::SimulatedPerson;
use crate::world::send;

#[derive(Debug)]
pub(super) enum Phone {
    /// WebSocket, with the moment at which it was opened.
    Socket(PingSocket, Instant),
    /// Stream of the web app, which sends each position as a request.
    Stream(EventStream),
}

impl Phone {
    pub(super) async fn open(stage: &Stage, number: usize) -> Result<Self> {
        let (person, node) = (&stage.roster.couriers[number].person, stage.node_of(number));
        if stage.is_true_pace() {
            let events = stage.follow(person, node, "/v1/delivery/me").await;
            return events.map(Self::Stream).context("the stream is refused");
        }
        let bearer = person.bearer(&stage.shop.nodes).await?;
        Ok(Self::Socket(PingSocket::open(node, COURIER_PATH, &bearer).await?, Instant::now()))
    }

    /// Waits for the courier's work. Also returns whether it came with the waiting deliveries.
    /// Cancel safe.
    pub(super) async fn work(&mut self, person: &SimulatedPerson) -> Result<(Assignments, bool)> {
        loop {
            match self {
                Self::Socket(socket, _) => {
                    if let (TEXT, text) = socket.next().await?
                        && let Ok(work) = serde_json::from_slice(&text)
                    {
                        return Ok((work, false));
                    }
                }
                Self::Stream(events) => {
                    if let Some(state) = events.next().await.context("closed")?.states.last() {
                        let StreamedWork { index, assignments, waiting } =
                            serde_json::from_str(state)?;
                        person.saw(index);
                        return Ok((assignments, waiting.is_some()));
                    }
                }
            }
        }
    }

    pub(super) async fn send_position(
        &mut self,
        stage: &Stage,
        person: &SimulatedPerson,
        at: Point,
    ) -> Result<()> {
        let Self::Socket(socket, opened) = self else {
            let body = json!({"positions": [{"point": at}]});
            let ask = send(Method::POST, "/v1/delivery/me/positions", &body);
            stage.ask("position", person, ask).await;
            return Ok(());
        };
        let position = Position::from_degrees(at.lat, at.lng)?;
        let point = TrackPoint { time_ms: opened.elapsed().as_millis() as u32, position };
        let (mut payload, mut frame) = (Vec::new(), Vec::new());
        encode_track(&mut payload, 0, Motion::new(None, None), &[point]);
        put_frame(&mut frame, BINARY, &payload);
        socket.send(&frame).await
    }
}
