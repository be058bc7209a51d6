//! Couriers' phones: each sends its own positions over its own WebSocket, and connects again if the
//! socket breaks.

use std::io::{ErrorKind, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use api::pings::{Motion, TrackPoint, encode_track};
use futures_util::{StreamExt, TryStreamExt, stream};
use tokio::task::JoinSet;

use crate::bench::pings::couriers::Roster;
use crate::bench::pings::socket::{BINARY, COURIER_PATH, PingSocket, put_frame};
use crate::bench::pings::traffic::{SPEED_MPS, paced, step_e7};
use crate::random::Random;

/// Number of sockets that are opened at the same time.
pub(super) const OPENING_AT_ONCE: usize = 64;
/// Shortest and longest pause before a phone connects again, in seconds.
const RECONNECT_AFTER_S: (f64, f64) = (0.5, 5.0);
/// Number of attempts to open the first socket of a phone.
const ATTEMPTS: usize = 5;

/// Phones of the first couriers of a roster. They never read from their sockets: the few
/// acknowledgements fit into the system's buffers, and the nodes count the positions.
#[derive(Debug)]
pub(in crate::bench) struct Phones {
    roster: Arc<Roster>,
    addresses: Vec<SocketAddr>,
    /// Socket of each courier. `None` while the phone connects again.
    sockets: Vec<Option<TcpStream>>,
    reconnecting: JoinSet<(usize, TcpStream)>,
    /// Number of sockets that broke.
    pub(in crate::bench) broken: u64,
}

impl Phones {
    /// Connects `count` phones, spread over the nodes at `addresses`.
    ///
    /// # Errors
    /// A node refuses a socket.
    pub(in crate::bench) async fn connect(
        roster: &Arc<Roster>,
        addresses: &[SocketAddr],
        count: usize,
    ) -> Result<Self> {
        let opening = stream::iter(0..count).map(|courier| {
            let to = addresses[courier % addresses.len()];
            async move { open_patiently(roster, courier, to).await?.into_unwatched().map(Some) }
        });
        let sockets: Result<Vec<_>> = opening.buffered(OPENING_AT_ONCE).try_collect().await;
        Ok(Self {
            roster: Arc::clone(roster),
            addresses: addresses.to_vec(),
            sockets: sockets.context("connecting the couriers' phones")?,
            reconnecting: JoinSet::new(),
            broken: 0,
        })
    }

    /// Sends frames without end: `frames_per_s` from each phone, each with `points` positions.
    pub(in crate::bench) async fn send(&mut self, frames_per_s: f64, points: u32) -> Result<()> {
        let (start, count) = (Instant::now(), self.sockets.len());
        let points_per_s = frames_per_s * f64::from(points);
        let (step_e7, gap_ms) = (step_e7(points_per_s), (1_000.0 / points_per_s) as u32);
        let motion = Motion::new(Some(SPEED_MPS), None);
        let (mut track, mut payload, mut frame) = (Vec::new(), Vec::new(), Vec::new());
        paced(count, frames_per_s * count as f64, |courier, turn| {
            let first_ms = start.elapsed().as_millis() as u32;
            track.clear();
            track.extend((0..points).map(|point| {
                let step = turn * u64::from(points) + u64::from(point);
                let position = self.roster.routes.position(courier, step, step_e7);
                TrackPoint { time_ms: first_ms + point * gap_ms, position }
            }));
            payload.clear();
            encode_track(&mut payload, turn as u16, motion, &track);
            frame.clear();
            put_frame(&mut frame, BINARY, &payload);
            self.write(courier, &frame);
            Ok(())
        })
        .await
    }

    /// Writes a frame. Like an app, a phone drops the frame if it is not connected, or if its node
    /// does not read.
    fn write(&mut self, courier: usize, frame: &[u8]) {
        while let Some(Ok((courier, socket))) = self.reconnecting.try_join_next() {
            self.sockets[courier] = Some(socket);
        }
        let Some(socket) = &mut self.sockets[courier] else { return };
        let is_usable = match socket.write(frame) {
            Ok(written) => written == frame.len(),
            Err(error) => error.kind() == ErrorKind::WouldBlock,
        };
        if !is_usable {
            self.sockets[courier] = None;
            self.broken += 1;
            let (roster, addresses) = (Arc::clone(&self.roster), self.addresses.clone());
            let random = Random::actor(5, self.broken);
            self.reconnecting.spawn(reconnect(roster, courier, addresses, random));
        }
    }
}

async fn open(roster: &Roster, courier: usize, to: SocketAddr) -> Result<PingSocket> {
    let bearer = roster.couriers[courier].person.bearer(&roster.nodes).await?;
    PingSocket::open(to, COURIER_PATH, &bearer).await
}

/// Opens a courier's socket, with several attempts: a node may not know a new courier yet.
pub(super) async fn open_patiently(
    roster: &Roster,
    courier: usize,
    to: SocketAddr,
) -> Result<PingSocket> {
    for _ in 1..ATTEMPTS {
        if let Ok(socket) = open(roster, courier, to).await {
            return Ok(socket);
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    open(roster, courier, to).await
}

/// Tries random nodes after random pauses, until one opens the courier's socket.
async fn reconnect(
    roster: Arc<Roster>,
    courier: usize,
    addresses: Vec<SocketAddr>,
    mut random: Random,
) -> (usize, TcpStream) {
    let (shortest, longest) = RECONNECT_AFTER_S;
    loop {
        let pause = shortest + (longest - shortest) * random.fraction();
        tokio::time::sleep(Duration::from_secs_f64(pause)).await;
        let to = addresses[random.below(addresses.len())];
        if let Ok(socket) = open(&roster, courier, to).await.and_then(PingSocket::into_unwatched) {
            return (courier, socket);
        }
    }
}
