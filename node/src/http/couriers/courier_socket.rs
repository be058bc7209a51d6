//! The WebSocket of a courier's app: it takes positions, and sends offers and deliveries.
//!
//! A node has tens of thousands of these sockets, and almost all that happens on them is a
//! position. So a frame touches nothing but the socket and the courier's slot. Events, timers and
//! the node's stop are behind one waker of their own, see [`Changes`].

mod pacing;

use super::deliveries::work_of;
use super::{slot_of, store_report};
use crate::http::events::expired;
use crate::http::events::sockets::{
    CloseReason, FRAME_BYTES, GOING_AWAY, PING_EVERY, POLICY, SILENCE, Upgrade, close, send,
    send_problem,
};
use crate::http::events::stream_access::{LOOK_EVERY, StreamAccess};
use crate::http::events::streams::{StreamContext, every};
use crate::http::request::auth::{AsKnown, CourierSelf, Principal, still_there};
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::couriers::PositionReport;
use api::pings::{Ack, Frame, PROTOCOL, Status, Track};
use api::plans::WaitingPlace;
use axum::extract::State;
use axum::extract::ws::{Message, WebSocket};
use axum::response::Response;
use bytes::Bytes;
use domain::Viewer;
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use geo_index::CourierSlot;
use node_derived::plans::{PlanBoard, SUGGESTIONS_EVERY};
use node_live::hub::{EventFilter, FeedFollower, FollowEnd, Seat};
use node_live::pings::{DeviceState, Pings};
use node_people::vault::Vault;
use node_process::clock;
use node_process::ping_counts::PingCounts;
use pacing::{FrameLimit, SenderClock};
use std::convert::Infallible;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, Interval};
use tokio_util::sync::CancellationToken;

const PATH: &str = "/v1/delivery/me/live";
/// Size of the buffer for reading, in bytes. It is cleared before each read, so it is only as large
/// as usual frames need. It grows for larger ones.
const READ_BYTES: usize = 512;
/// Interval of acks to an app that sends binary positions.
const ACK_EVERY: Duration = Duration::from_secs(10);
/// Number of frames above the rate limit, between two ticks, at which the socket is closed. An app
/// whose frames were held up in the network stays below it.
const FLOOD_FRAMES: u32 = 500;

/// Follow my deliveries and report my position (WebSocket)
///
/// Send positions as JSON text frames, or as binary frames with the subprotocol `fd.ping.v1`. The
/// city sends your offers and deliveries (as `GET /v1/delivery/assignments`) at once and after each
/// change.
#[utoipa::path(get, path = "/delivery/{id}/live", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 101, description = "The WebSocket is open")))]
pub(super) async fn of_courier(
    source: StreamContext,
    State(vault): State<Vault>,
    State(pings): State<Pings>,
    State(plans): State<PlanBoard>,
    AsKnown(courier): AsKnown<CourierSelf>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let (id, caller) = (courier.courier_id, Principal::Person(courier.caller));
    let StreamContext { live, reader, facts } = &source;
    let seat = live.seat(caller.account_id())?;
    let upgrade = upgrade
        .map_err(|why| ApiError::because(Code::ParamInvalid, why.to_string()))?
        .protocols([PROTOCOL])
        .read_buffer_size(READ_BYTES)
        .max_message_size(FRAME_BYTES)
        .max_frame_size(FRAME_BYTES);
    let viewer = Viewer::Courier(id);
    let changes = Changes {
        // The current work is sent first, so earlier events are not needed.
        events: FeedFollower::new(live, reader, facts, EventFilter::all_for(viewer), live.head()),
        account: StreamAccess::new(live, reader, caller, viewer, None),
        suggested: plans.watch_suggestions(id),
        ticks: every(PING_EVERY),
        stop: live.stop.clone(),
    };
    let now = Instant::now();
    let socket = CourierSocket {
        slot: slot_of(&pings, id)?,
        limit: upgrade.selected_protocol().map(|_| FrameLimit::new(now)),
        over_limit: 0,
        clock: SenderClock::default(),
        totals: Ack::default(),
        heard: now,
        acked: now,
        checked: now,
        wait_at: None,
        pings,
        caller,
        source,
        vault,
        plans,
        _seat: seat,
    };
    Ok(upgrade.on_upgrade(move |ws| socket.run(ws, changes)))
}

/// Everything that wakes a courier's socket, apart from frames of the app.
struct Changes {
    events: FeedFollower,
    account: StreamAccess,
    /// Changes when the courier gets a suggestion where to wait.
    suggested: watch::Receiver<()>,
    ticks: Interval,
    stop: CancellationToken,
}

/// Reason why a courier's socket was woken, other than a frame.
enum Change {
    /// An event concerns the courier's offers, deliveries or shift.
    Work,
    /// An event concerns the courier's account.
    Account,
    /// The place where the courier is advised to wait may have changed. No event reports that.
    WaitingPlace,
    Tick,
    FeedEnded(FollowEnd),
    Stop,
}

impl Changes {
    /// Waits for the next change. While the courier has a suggestion where to wait, it is checked
    /// regularly, because it may end or be replaced.
    async fn next(&mut self, has_suggestion: bool) -> Change {
        tokio::select! {
            () = self.stop.cancelled() => Change::Stop,
            event = self.events.next() => match event {
                Ok(_) => {
                    // Skips further events, since the complete work is sent anyway.
                    while let Ok(Some(_)) = self.events.try_next() {}
                    Change::Work
                }
                Err(end) => Change::FeedEnded(end),
            },
            () = self.account.stirs() => Change::Account,
            Ok(()) = self.suggested.changed() => Change::WaitingPlace,
            () = tokio::time::sleep(SUGGESTIONS_EVERY), if has_suggestion => Change::WaitingPlace,
            _ = self.ticks.tick() => {
                // Keeps the cursor recent, or an interruption would read all events since then.
                self.events.passed();
                Change::Tick
            }
        }
    }
}

struct CourierSocket {
    slot: CourierSlot,
    /// Rate limit of the subprotocol. `None` if the app has not asked for the subprotocol.
    limit: Option<FrameLimit>,
    /// Number of frames above the rate limit since the last tick.
    over_limit: u32,
    clock: SenderClock,
    totals: Ack,
    /// Time of the last frame from the app.
    heard: Instant,
    /// Time of the last ack, or of the start.
    acked: Instant,
    /// Time at which the courier's login was last checked.
    checked: Instant,
    /// Place at which the courier was last advised to wait for orders.
    wait_at: Option<WaitingPlace>,
    pings: Pings,
    caller: Principal,
    source: StreamContext,
    vault: Vault,
    plans: PlanBoard,
    _seat: Seat,
}

impl CourierSocket {
    async fn run(mut self, mut ws: WebSocket, mut changes: Changes) {
        let Err(why) = self.serve(&mut ws, &mut changes).await;
        close(&mut ws, why).await;
    }

    async fn serve(
        &mut self,
        ws: &mut WebSocket,
        changes: &mut Changes,
    ) -> Result<Infallible, CloseReason> {
        self.send_work(ws).await?;
        loop {
            let has_suggestion =
                self.wait_at.is_some() || self.plans.has_suggestion(self.slot.courier());
            // This set polls its one future only after that future was woken, not for each frame.
            let mut next_change = FuturesUnordered::from_iter([changes.next(has_suggestion)]);
            let change = loop {
                tokio::select! {
                    biased;
                    Some(change) = next_change.next() => break change,
                    frame = ws.recv() => match frame {
                        Some(Ok(frame)) => self.hear(ws, frame).await?,
                        Some(Err(_)) | None => return Err(CloseReason::Gone),
                    },
                }
            };
            self.handle(ws, change).await?;
        }
    }

    async fn handle(&mut self, ws: &mut WebSocket, change: Change) -> Result<(), CloseReason> {
        match change {
            Change::Work => self.send_work(ws).await,
            Change::Account => self.check_login(ws).await,
            Change::WaitingPlace => {
                let id = self.slot.courier();
                let place = self.plans.waiting_place(&self.source.reader.view(), id);
                if place.map_err(|_| CloseReason::Gone)? == self.wait_at {
                    return Ok(());
                }
                self.send_work(ws).await
            }
            Change::Tick => self.tick(ws).await,
            Change::FeedEnded(FollowEnd::Expired { oldest }) => {
                let viewer = Viewer::Courier(self.slot.courier());
                send_problem(ws, PATH, expired(oldest, self.source.live.head(), viewer)).await?;
                Err(CloseReason::Told(POLICY, "the cursor is too old"))
            }
            Change::FeedEnded(FollowEnd::Over) => {
                Err(CloseReason::Told(GOING_AWAY, "the event feed has ended"))
            }
            Change::Stop => Err(CloseReason::Told(GOING_AWAY, "the node is stopping")),
        }
    }

    async fn tick(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        self.over_limit = 0;
        if self.heard.elapsed() > SILENCE {
            return Err(CloseReason::Told(POLICY, "no message for too long"));
        }
        if self.checked.elapsed() >= LOOK_EVERY {
            self.check_login(ws).await?;
        }
        // Frames and acks already show both sides that the connection works.
        if self.acked.elapsed() < PING_EVERY && self.heard.elapsed() < ACK_EVERY {
            return Ok(());
        }
        send(ws, Message::Ping(Bytes::new())).await
    }

    /// Sends the courier all their current offers and deliveries, not only changes, so that a lost
    /// message does no harm.
    async fn send_work(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        self.check_login(ws).await?;
        let StreamContext { reader, facts, .. } = &self.source;
        let work = work_of(&reader.view(), facts, &self.vault, &self.plans, self.slot.courier());
        let work = work.map_err(|_| CloseReason::Gone)?;
        let text = serde_json::to_string(&work).map_err(|_| CloseReason::Gone)?;
        self.wait_at = work.wait_at;
        send(ws, Message::Text(text.into())).await
    }

    /// Ends the socket if the courier is banned or logged out.
    async fn check_login(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        self.checked = Instant::now();
        let Err(why) = still_there(&self.source.reader, &self.caller) else { return Ok(()) };
        send_problem(ws, PATH, why).await?;
        Err(CloseReason::Told(POLICY, "you no longer have access"))
    }

    async fn hear(&mut self, ws: &mut WebSocket, frame: Message) -> Result<(), CloseReason> {
        self.heard = Instant::now();
        if self.heard >= self.checked + LOOK_EVERY {
            self.check_login(ws).await?;
        }
        let is_allowed = self.limit.as_mut().is_none_or(|limit| limit.allows(self.heard));
        self.over_limit += u32::from(!is_allowed);
        if self.over_limit >= FLOOD_FRAMES {
            return Err(CloseReason::Told(POLICY, "too many frames"));
        }
        let wants_ack = match frame {
            Message::Binary(bytes) if self.limit.is_some() => self.take_binary(&bytes, is_allowed),
            Message::Text(text) => self.take_json(text.as_bytes(), is_allowed).map(|()| false),
            Message::Binary(_) | Message::Ping(_) | Message::Pong(_) => Ok(false),
            Message::Close(_) => return Err(CloseReason::Gone),
        };
        match wants_ack {
            Ok(false) => Ok(()),
            Ok(true) => {
                self.acked = self.heard;
                send(ws, Message::Binary(Bytes::copy_from_slice(&self.totals.encode()))).await
            }
            Err(why) => send_problem(ws, PATH, why).await,
        }
    }

    /// Handles a frame of the subprotocol, and returns whether an ack is due.
    fn take_binary(&mut self, bytes: &[u8], is_allowed: bool) -> ApiResult<bool> {
        let malformed = |why: String| ApiError::because(Code::BodyMalformed, why);
        match Frame::decode(bytes).map_err(|why| malformed(why.to_string()))? {
            Frame::Track(track) => {
                let counts = match is_allowed {
                    true => self.take_track(&track),
                    false => PingCounts::all_refused(track.points().count()),
                };
                self.totals.seq = track.seq;
                self.count(counts);
                Ok(self.heard >= self.acked + ACK_EVERY)
            }
            Frame::Status(Status { mock_location, accuracy_m, .. }) => {
                self.pings.take_device(
                    self.slot,
                    DeviceState { mock_location, accuracy_m, tracker_at: None },
                );
                Ok(true)
            }
            Frame::Batch(_) | Frame::Ack(_) => {
                Err(malformed("this WebSocket takes only track and status frames".to_owned()))
            }
        }
    }

    fn take_track(&mut self, track: &Track<'_>) -> PingCounts {
        let last_ms = track.last_time_ms();
        let last_at = self.clock.time_of(last_ms, clock::now());
        let mut counts = PingCounts::default();
        for point in track.points() {
            let at = last_at.plus_ms(-i64::from(last_ms.wrapping_sub(point.time_ms)));
            counts.add(self.pings.take_binary(self.slot, at, point.position, track.motion));
        }
        counts
    }

    fn take_json(&mut self, text: &[u8], is_allowed: bool) -> ApiResult<()> {
        if !is_allowed {
            self.count(PingCounts::all_refused(1));
            return Ok(());
        }
        let stored = crate::http::request::body::parse::<PositionReport>(text)
            .and_then(|report| store_report(&self.pings, self.slot, &report, clock::now(), ""));
        let mut counts = PingCounts::default();
        counts.add(stored.as_ref().ok().copied());
        self.count(counts);
        stored.map(|_| ())
    }

    fn count(&mut self, counts: PingCounts) {
        counts.add_to(&mut self.totals);
        self.pings.count(counts);
    }
}
