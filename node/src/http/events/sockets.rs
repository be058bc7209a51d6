//! WebSocket versions of the event streams, for apps of customers and tablets of kitchens.
//!
//! The server sends events in the same form as the feed, and now and then
//! `{"type":"alive","id":..}`. This id is a cursor from which a client can continue (`?after=`). An
//! error is sent as a problem document.

use super::expired;
use super::stream_access::{LOOK_EVERY, StreamAccess};
use super::streams::{StreamContext, StreamQuery, beginning, every, followed};
use crate::http::request::auth::{AsKnown, Person, Principal, Staff};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::orders::OrderSeenMessage;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::response::Response;
use domain::ids::RestaurantId;
use domain::order::SeenOrder;
use domain::{Actor, Command, Cursor, Viewer};
use node_live::hub::{EventFilter, FeedFollower, FollowEnd, LiveEvent, Seat};
use node_live::tracking::{CourierTracker, Tracking, next_position};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// Time without any message from the client, not even a pong, after which a socket is closed.
pub(crate) const SILENCE: Duration = Duration::from_secs(45);
/// Interval of pings to the client.
pub(crate) const PING_EVERY: Duration = Duration::from_secs(20);
/// Longest time to send one message. Then the socket is closed, and the client reconnects.
const SENT_WITHIN: Duration = Duration::from_secs(45);
/// Largest message that a client may send, in bytes.
pub(crate) const FRAME_BYTES: usize = 4 << 10;
/// Close codes of the WebSocket protocol: the node stops, or the client has lost access.
pub(crate) const GOING_AWAY: u16 = 1001;
pub(crate) const POLICY: u16 = 1008;

pub(crate) type Upgrade = Result<WebSocketUpgrade, WebSocketUpgradeRejection>;

/// Follow an order's steps and its courier's position (WebSocket)
///
/// Sends the order's events, or those after `after`, and `{"type":"position",..}` while its courier
/// moves. The client sends nothing.
#[utoipa::path(get, path = "/order/{order_id}/live", tag = "orders",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("after" = Option<String>, Query,
            description = "Send events after this event id, such as 812.0")),
    responses((status = 101, description = "The WebSocket is open")))]
pub(super) async fn of_order(
    source: StreamContext,
    State(city): State<raft::CityHandle>,
    State(tracking): State<Tracking>,
    AsKnown(person): AsKnown<Person>,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    Path(order_id): Path<String>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let reads = Reads::plain(city, source.reader.clone());
    let (order, which, map) = followed(&source, &reads, &tracking, &person, &order_id).await?;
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
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("after" = Option<String>, Query,
            description = "Send events after this event id, such as 812.0")),
    responses((status = 101, description = "The WebSocket is open")))]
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

/// Messages that a client may send, and the services needed to handle them.
enum SocketInput {
    /// No messages are accepted.
    None,
    /// A kitchen's tablet, which may report that staff have seen a new order.
    Kitchen { log: Log, actor: Actor, restaurant_id: RestaurantId },
}

struct Socket {
    source: StreamContext,
    follow: FeedFollower,
    viewer: Viewer,
    standing: StreamAccess,
    map: Option<CourierTracker>,
    ears: SocketInput,
    _seat: Seat,
}

/// Reason why a socket ends, with a close code if the client can still receive one.
pub(crate) enum CloseReason {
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
        close(&mut ws, over).await;
    }

    async fn serve(&mut self, ws: &mut WebSocket) -> Result<std::convert::Infallible, CloseReason> {
        let stop = self.source.live.stop.clone();
        let (mut pings, mut looks) = (every(PING_EVERY), every(LOOK_EVERY));
        let mut heard = Instant::now();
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
                seen = next_position(&mut self.map) => {
                    send(ws, Message::Text(seen.socket_text())).await?;
                }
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
        send(ws, Message::Text(told.json())).await
    }

    async fn say_alive(&mut self, ws: &mut WebSocket) -> Result<(), CloseReason> {
        let alive = json!({"type": "alive", "id": self.follow.passed().to_string()});
        send(ws, Message::Text(alive.to_string().into())).await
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
                seen(log, actor, *restaurant_id, text.as_bytes()).await
            }
        };
        match answer {
            Ok(text) => send(ws, Message::Text(text.into())).await,
            Err(fail) => self.refuse(ws, fail).await,
        }
    }

    async fn refuse(&self, ws: &mut WebSocket, why: ApiError) -> Result<(), CloseReason> {
        let path = match self.ears {
            SocketInput::None => "/v1/order/live",
            SocketInput::Kitchen { .. } => "/v1/restaurant/live",
        };
        send_problem(ws, path, why).await
    }
}

/// Records that kitchen staff have seen a new order, which stops its alert on the tablets.
async fn seen(
    log: &Log,
    actor: &Actor,
    restaurant_id: RestaurantId,
    text: &[u8],
) -> ApiResult<String> {
    let OrderSeenMessage { seen: order_id } = crate::http::request::body::parse(text)?;
    let wish = Command::SeenOrder(SeenOrder { order_id, restaurant_id });
    let done = log.propose(actor.clone(), wish).await?;
    Ok(json!({"type": "seen", "order_id": order_id, "index": done.index}).to_string())
}

/// Tells the client why its socket ends, if the client is still connected.
pub(crate) async fn close(ws: &mut WebSocket, why: CloseReason) {
    if let CloseReason::Told(code, reason) = why {
        let close = CloseFrame { code, reason: Utf8Bytes::from_static(reason) };
        let _ = send(ws, Message::Close(Some(close))).await;
    }
}

/// Sends an error of the socket at `path` as a problem document.
pub(crate) async fn send_problem(
    ws: &mut WebSocket,
    path: &str,
    why: ApiError,
) -> Result<(), CloseReason> {
    let problem = why.problem(path, "socket");
    let text = serde_json::to_string(&problem).map_err(|_| CloseReason::Gone)?;
    send(ws, Message::Text(text.into())).await
}

/// Sends one message. Later events wait in the feed until the client has received it.
pub(crate) async fn send(ws: &mut WebSocket, frame: Message) -> Result<(), CloseReason> {
    match tokio::time::timeout(SENT_WITHIN, ws.send(frame)).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(_)) | Err(_) => Err(CloseReason::Gone),
    }
}
