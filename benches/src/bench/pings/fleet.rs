//! Fleets: each sends the positions of many couriers in batches over one WebSocket, as fast as the
//! node acknowledges them.

use std::net::SocketAddr;
use std::ops::Range;

use anyhow::{Context, Result, ensure};
use api::pings::{FleetHello, FleetNumbers, FleetPosition, HELLO_COURIERS, Motion, encode_batch};
use hyper::header::HeaderValue;

use crate::bench::pings::couriers::Roster;
use crate::bench::pings::socket::{BINARY, PingSocket, TEXT, put_frame};
use crate::bench::pings::traffic::{BATCHES_IN_FLIGHT, SPEED_MPS};
use crate::http::ANSWER_WITHIN;

/// Socket of a fleet, with its prepared frames.
#[derive(Debug)]
pub(super) struct Fleet {
    socket: PingSocket,
    frames: Vec<Vec<u8>>,
}

impl Fleet {
    /// Opens a socket with an operator's token, and names the couriers with these numbers.
    ///
    /// # Errors
    /// The node refuses the socket or a courier.
    pub(super) async fn connect(
        to: SocketAddr,
        operator: &HeaderValue,
        roster: &Roster,
        couriers: Range<usize>,
    ) -> Result<Self> {
        let mut socket = PingSocket::open(to, "/v1/fleet/live", operator).await?;
        for named in roster.couriers[couriers.clone()].chunks(HELLO_COURIERS) {
            let hello = FleetHello { couriers: named.iter().map(|courier| courier.id).collect() };
            let mut frame = Vec::new();
            put_frame(&mut frame, TEXT, &serde_json::to_vec(&hello)?);
            socket.send(&frame).await?;
            let answer = tokio::time::timeout(ANSWER_WITHIN, socket.next()).await;
            let (_, answer) = answer.context("the node does not answer a fleet")??;
            let numbers = serde_json::from_slice::<FleetNumbers>(&answer);
            let is_accepted = numbers.is_ok_and(|numbers| numbers.refused.is_empty());
            ensure!(is_accepted, "a fleet is refused: {}", String::from_utf8_lossy(&answer));
        }
        let motion = Motion::new(Some(SPEED_MPS), None);
        let mut frames = Vec::new();
        for (seq, batch) in roster.routes.batches(couriers.clone()).into_iter().enumerate() {
            let positions = batch.into_iter().map(|(courier, position)| {
                // A socket numbers its couriers from 0, in the order in which they were named.
                let courier = (courier - couriers.start) as u32;
                FleetPosition { courier, age_ms: 0, position, motion }
            });
            let (mut payload, mut frame) = (Vec::new(), Vec::new());
            encode_batch(&mut payload, seq as u16, &positions.collect::<Vec<_>>());
            put_frame(&mut frame, BINARY, &payload);
            frames.push(frame);
        }
        Ok(Self { socket, frames })
    }

    /// Sends batches without end.
    ///
    /// # Errors
    /// The node rejects a batch or closes the socket.
    pub(super) async fn send(mut self) -> Result<()> {
        for (sent, frame) in self.frames.iter().cycle().enumerate() {
            if sent >= BATCHES_IN_FLIGHT {
                let (code, answer) = self.socket.next().await?;
                ensure!(code == BINARY, "a batch is refused: {}", String::from_utf8_lossy(&answer));
            }
            self.socket.send(frame).await?;
        }
        Ok(())
    }
}
