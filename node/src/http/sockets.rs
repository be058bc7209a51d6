//! WebSocket versions of the event streams, for phones and tablets that also send messages.
//!
//! The server sends events in the same form as the feed, and now and then
//! `{"type":"alive","id":..}`. This id is a cursor from which a client can continue (`?after=`). An
//! error is sent as a problem document.

use super::auth::{AsKnown, CourierSelf, Person, Principal, Staff};
use super::couriers::{ping, store_ping};
use super::deliveries::work_of;
use super::error::{ApiError, ApiResult};
use super::events::expired;
use super::params::Params;
use super::reading::Reads;
use super::stream_access::{LOOK_EVERY, StreamAccess};
use super::streams::{
    CourierTracker, POSITION_EVERY, StreamContext, StreamQuery, beginning, every, followed,
};
use super::writing::Log;
use crate::clock;
use crate::live::{EventFilter, FeedFollower, FollowEnd, LiveEvent, Seat};
use crate::pings::Pings;
use crate::plans::{PlanBoard, SUGGESTIONS_EVERY};
use crate::vault::Vault;
use api::codes::Code;
use api::couriers::PositionReport;
use api::orders::OrderSeenMessage;
use api::plans::WaitingPlace;
use api::problem::Problem;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::response::Response;
use domain::ids::{CourierId, RestaurantId};
use domain::order::SeenOrder;
use domain::{Actor, Command, Cursor, Viewer};
use geo_index::Couriers;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// Time without any message from the client, not even a pong, after which a socket is closed.
const SILENCE: Duration = Duration::from_secs(45);
/// Interval of pings to the client.
const PING_EVERY: Duration = Duration::from_secs(20);
/// Longest time to send one message. Then the socket is closed, and the client reconnects.
const SENT_WITHIN: Duration = Duration::from_secs(45);
/// Largest message that a client may send, in bytes.
const FRAME_BYTES: usize = 4 << 10;
/// Close codes of the WebSocket protocol: the node stops, or the client has lost access.
const GOING_AWAY: u16 = 1001;
const POLICY: u16 = 1008;

type Upgrade = Result<WebSocketUpgrade, WebSocketUpgradeRejection>;

/// Follow an order's steps and its courier's position (WebSocket)
///
/// Sends the order's events, or those after `after`, and `{"type":"position",..}` while its courier
/// moves. The client sends nothing.
#[utoipa::path(get, path = "/order/{order_id}/live", tag = "orders", security(("bearer" = [])),
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("after" = Option<String>, Query,
            description = "Send events after this event id, such as 812.0")),
    responses((status = 101, description = "The WebSocket is open"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn of_order(
    source: StreamContext,
    State(city): State<raft::CityHandle>,
    State(couriers): State<Arc<Couriers>>,
    AsKnown(person): AsKnown<Person>,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    Path(order_id): Path<String>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let reads = Reads::plain(city, source.reader.clone());
    let (order, which, map) = followed(&source, &reads, couriers, &person, &order_id).await?;
    let after = match start.place(&headers)? {
        Some(after) => after,
        None => beginning(&source.reader, &order)?,
    };
    let mut socket =
        Socket::new(&source, Principal::Person(person.caller), which, after, SocketInput::None)?;
    socket.map = map;
    socket.open(upgrade)
}

/// Follow a restaurant's orders and other events (WebSocket)
///
/// Sends the restaurant's events, from `after` or from now on. Send `{"seen": "ord_.."}` to stop
/// the alert for an order on every tablet; the answer is `{"type":"seen",..}`.
#[utoipa::path(get, path = "/restaurant/{id}/live", tag = "restaurants",
    security(("bearer" = [])),
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("after" = Option<String>, Query,
            description = "Send events after this event id, such as 812.0")),
    responses((status = 101, description = "The WebSocket is open"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn of_restaurant(
    source: StreamContext,
    staff: Staff,
    log: Log,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let restaurant_id = staff.restaurant_id;
    let which = EventFilter::all_for(staff.viewer);
    let after = start.place(&headers)?.unwrap_or_else(|| source.live.head());
    let ears = SocketInput::Kitchen { log, actor: staff.caller.actor(), restaurant_id };
    Socket::new(&source, staff.caller, which, after, ears)?.open(upgrade)
}

/// Follow my deliveries and report my position (WebSocket)
///
/// Send positions as JSON text frames. The city sends your offers and deliveries (as `GET
/// /v1/delivery/assignments`) at once and after each change.
#[utoipa::path(get, path = "/delivery/{id}/live", tag = "couriers", security(("bearer" = [])),
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 101, description = "The WebSocket is open"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn of_courier(
    source: StreamContext,
    State(vault): State<Vault>,
    State(pings): State<Pings>,
    State(plans): State<PlanBoard>,
    AsKnown(courier): AsKnown<CourierSelf>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let id = courier.courier_id;
    let which = EventFilter::all_for(Viewer::Courier(id));
    // The current work is sent first, so earlier events are not needed.
    let after = source.live.head();
    Socket::new(
        &source,
        Principal::Person(courier.caller),
        which,
        after,
        SocketInput::Courier { vault, pings, plans: Box::new(plans), id },
    )?
    .open(upgrade)
}

/// Messages that a client may send, and the services needed to handle them.
enum SocketInput {
    /// No messages are accepted.
    None,
    /// A kitchen's tablet, which may report that staff have seen a new order.
    Kitchen { log: Log, actor: Actor, restaurant_id: RestaurantId },
    /// A courier's phone, which may send positions. It receives current offers and deliveries
    /// instead of events.
    Courier { vault: Vault, pings: Pings, plans: Box<PlanBoard>, id: CourierId },
}

struct Socket {
    source: StreamContext,
    follow: FeedFollower,
    viewer: Viewer,
    standing: StreamAccess,
    map: Option<CourierTracker>,
    ears: SocketInput,
    /// Place at which the courier was last advised to wait for orders.
    wait_at: Option<WaitingPlace>,
    _seat: Seat,
}

/// Reason why a socket ends, with a close code if the client can still receive one.
enum CloseReason {
    Gone,
    Told(u16, &'static str),
}

impl Socket {
    fn new(
        source: &StreamContext,
        caller: Principal,
        which: EventFilter,
        after: Cursor,
        ears: SocketInput,
    ) -> ApiResult<Self> {
        let StreamContext { live, reader, facts } = source;
        let seat = live.seat(caller.account_id())?;
        let viewer = which.viewer;
        let standing = StreamAccess::new(live, reader, caller, viewer, which.order);
        Ok(Self {
            source: source.clone(),
            follow: FeedFollower::new(live, reader, facts, which, after),
            viewer,
            standing,
            map: None,
            ears,
            wait_at: None,
            _seat: seat,
        })
    }

    fn open(self, upgrade: Upgrade) -> ApiResult<Response> {
        let upgrade =
            upgrade.map_err(|why| ApiError::because(Code::ParamInvalid, why.to_string()))?;
        let upgrade = upgrade
            .read_buffer_size(2 << 10)
            .max_message_size(FRAME_BYTES)
            .max_frame_size(FRAME_BYTES);
        Ok(upgrade.on_upgrade(move |ws| self.run(ws)))
    }

    async fn run(mut self, mut ws: WebSocket) {
        let Err(over) = self.serve(&mut ws).await;
        if let CloseReason::Told(code, reason) = over {
            let close = CloseFrame { code, reason: Utf8Bytes::from_static(reason) };
            let _ = send(&mut ws, Message::Close(Some(close))).await;
        }
    }

    async fn serve(&mut self, ws: &mut WebSocket) -> Result<std::convert::Infallible, CloseReason> {
        let stop = self.source.live.stop.clone();
        let (mut pings, mut looks) = (every(PING_EVERY), every(LOOK_EVERY));
        let mut positions = every(POSITION_EVERY);
        let mut suggestions = every(SUGGESTIONS_EVERY);
        let is_courier = matches!(self.ears, SocketInput::Courier { .. });
        let mut heard = Instant::now();
        self.send_work(ws).await?;
        loop {
            tokio::select! {
                () = stop.cancelled() => {
                    return Err(CloseReason::Told(GOING_AWAY, "the node is stopping"));
                }
                frame = ws.recv() => {
                    heard = Instant::now();
                    match frame {
                        Some(Ok(frame)) => self.hear(ws, frame).await?,
                        Some(Err(_)) | None => return Err(CloseReason::Gone),
                    }
                }
                told = self.follow.next() => self.tell(ws, told).await?,
                () = self.standing.stirs() => self.look(ws).await?,
                _ = looks.tick() => {
                    self.look(ws).await?;
                    self.say_alive(ws).await?;
                }
                _ = positions.tick(), if self.map.is_some() => {
                    if let Some(seen) = self.map.as_ref().and_then(CourierTracker::look) {
                        let text = format!(r#"{{"type":"position","data":{seen}}}"#);
                        send(ws, Message::Text(text.into())).await?;
                    }
                }
                _ = suggestions.tick(), if is_courier => self.send_new_waiting_place(ws).await?,
                _ = pings.tick() => {
                    if heard.elapsed() > SILENCE {
                        return Err(CloseReason::Told(POLICY, "no message for too long"));
                    }
                    send(ws, Message::Ping(Vec::new().into())).await?;
                }
            }
        }
    }

    async fn tell(
        &mut self,
        ws: &mut WebSocket,
        told: Result<Arc<LiveEvent>, FollowEnd>,
    ) -> Result<(), CloseReason> {
        let told = match told {
            Ok(told) => told,
            Err(FollowEnd::Over) => {
                return Err(CloseReason::Told(GOING_AWAY, "the event feed has ended"));
            }
            Err(FollowEnd::Expired { oldest }) => {
                let why = expired(oldest, self.source.live.head(), self.viewer);
                self.refuse(ws, why).await?;
                return Err(CloseReason::Told(POLICY, "the cursor is too old"));
            }
        };
        match &self.ears {
            SocketInput::None | SocketInput::Kitchen { .. } => {
                send(ws, Message::Text(told.json())).await
            }
            SocketInput::Courier { .. } => {
                // Skips further events, since the complete work is sent anyway.
                while let Ok(Some(_)) = self.follow.try_next() {}
                self.send_work(ws).await
            }
        }
    }

    /// Sends a courier all their current offers and deliveries, not only changes, so that a lost
    /// message does no harm.
    async fn send_work(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        let SocketInput::Courier { vault, plans, id, .. } = &self.ears else { return Ok(()) };
        let StreamContext { reader, facts, .. } = &self.source;
        let work = work_of(&reader.view(), facts, vault, plans, *id);
        let work = work.map_err(|_| CloseReason::Gone)?;
        let text = serde_json::to_string(&work).map_err(|_| CloseReason::Gone)?;
        self.wait_at = work.wait_at;
        send(ws, Message::Text(text.into())).await
    }

    /// Sends a courier their offers and deliveries again if the place where they are advised to
    /// wait has changed. No event reports that.
    async fn send_new_waiting_place(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        let SocketInput::Courier { plans, id, .. } = &self.ears else { return Ok(()) };
        let place = plans.waiting_place(&self.source.reader.view(), *id);
        if place.map_err(|_| CloseReason::Gone)? == self.wait_at {
            return Ok(());
        }
        self.send_work(ws).await
    }

    async fn say_alive(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        match self.ears {
            SocketInput::None | SocketInput::Kitchen { .. } => {
                let alive = json!({"type": "alive", "id": self.follow.passed().to_string()});
                send(ws, Message::Text(alive.to_string().into())).await
            }
            SocketInput::Courier { .. } => Ok(()),
        }
    }

    async fn look(&self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        let Err(why) = self.standing.look() else { return Ok(()) };
        self.refuse(ws, why).await?;
        Err(CloseReason::Told(POLICY, "you no longer have access"))
    }

    async fn hear(&self, ws: &mut WebSocket, frame: Message) -> Result<(), CloseReason> {
        let text = match frame {
            Message::Text(text) => text,
            Message::Ping(_) | Message::Pong(_) | Message::Binary(_) => return Ok(()),
            Message::Close(_) => return Err(CloseReason::Gone),
        };
        let answer = match &self.ears {
            SocketInput::None => Err(ApiError::because(
                Code::ParamInvalid,
                "this WebSocket does not accept messages",
            )),
            SocketInput::Kitchen { log, actor, restaurant_id } => {
                seen(log, actor, *restaurant_id, text.as_bytes()).await.map(Some)
            }
            SocketInput::Courier { pings, id, .. } => {
                let report = super::body::parse::<PositionReport>(text.as_bytes());
                let ping = report.and_then(|report| ping(*id, &report, clock::now(), ""));
                ping.and_then(|ping| store_ping(pings, ping, "/point")).map(|_| None)
            }
        };
        match answer {
            Ok(Some(text)) => send(ws, Message::Text(text.into())).await,
            Ok(None) => Ok(()),
            Err(fail) => self.refuse(ws, fail).await,
        }
    }

    async fn refuse(&self, ws: &mut WebSocket, why: ApiError) -> Result<(), CloseReason> {
        let path = match self.ears {
            SocketInput::None => "/v1/order/live",
            SocketInput::Kitchen { .. } => "/v1/restaurant/live",
            SocketInput::Courier { .. } => "/v1/delivery/me/live",
        };
        let problem = why.problem(path, "socket");
        let text = serde_json::to_string(&problem).map_err(|_| CloseReason::Gone)?;
        send(ws, Message::Text(text.into())).await
    }
}

/// Records that kitchen staff have seen a new order, which stops its alert on the tablets.
async fn seen(
    log: &Log,
    actor: &Actor,
    restaurant_id: RestaurantId,
    text: &[u8],
) -> ApiResult<String> {
    let OrderSeenMessage { seen: order_id } = super::body::parse(text)?;
    let wish = Command::SeenOrder(SeenOrder { order_id, restaurant_id });
    let done = log.propose(actor.clone(), wish).await?;
    Ok(json!({"type": "seen", "order_id": order_id, "index": done.index}).to_string())
}

/// Sends one message. Later events wait in the feed until the client has received it.
async fn send(ws: &mut WebSocket, frame: Message) -> Result<(), CloseReason> {
    match tokio::time::timeout(SENT_WITHIN, ws.send(frame)).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(_)) | Err(_) => Err(CloseReason::Gone),
    }
}
