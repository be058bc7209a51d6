//! The WebSocket on which a fleet's server reports the positions of many couriers in batches.
//!
//! The fleet names its couriers once, and they get numbers that count only on this connection. So a
//! position needs no search for its courier, and nothing about fleets is stored.

use crate::http::events::sockets::{
    CloseReason, GOING_AWAY, PING_EVERY, POLICY, SILENCE, Upgrade, close, send, send_problem,
};
use crate::http::events::stream_access::LOOK_EVERY;
use crate::http::events::streams::{StreamContext, every};
use crate::http::request::auth::{Bearer, FleetKeys, Principal, still_there};
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::pings::{Ack, FLEET_COURIERS, FleetHello, FleetNumbers, Frame, HELLO_COURIERS, PROTOCOL};
use axum::extract::State;
use axum::extract::ws::{Message, WebSocket};
use axum::response::Response;
use bytes::Bytes;
use domain::account::{Account, OperatorRole};
use domain::ids::CourierId;
use geo_index::CourierSlot;
use node_live::hub::Seat;
use node_live::pings::Pings;
use node_process::clock;
use node_process::ping_counts::PingCounts;
use node_process::threads::LongReads;
use raft::CityHandle;
use std::convert::Infallible;
use std::time::Duration;
use storage::CityView;
use tokio::time::Instant;

const PATH: &str = "/v1/fleet/live";
/// Largest message that a fleet may send, and the size of the buffer for reading, in bytes.
const MESSAGE_BYTES: usize = 32 << 10;
/// Longest wait for the newest log entries if a hello names a courier whom this node lacks.
const KNOWN_WITHIN: Duration = Duration::from_millis(500);
/// Number of named couriers that are checked again for a ban or an erasure at each tick.
const CHECKED_A_TICK: usize = 1_000;

/// Report the positions of many couriers (WebSocket)
///
/// For operators, and for API keys of the city with `"fleet": true`. Name the couriers in text
/// frames `{"couriers": ["cou_.."]}`, which are answered with their numbers. Then send binary
/// batches of the subprotocol `fd.ping.v1`. Each batch is answered with an ack.
#[utoipa::path(get, path = "/fleet/live", tag = "couriers",
    responses((status = 101, description = "The WebSocket is open")))]
pub(super) async fn live(
    source: StreamContext,
    State(city): State<CityHandle>,
    State(pings): State<Pings>,
    State(long_reads): State<LongReads>,
    bearer: Bearer<FleetKeys>,
    upgrade: Upgrade,
) -> ApiResult<Response> {
    let Bearer { caller, account, .. } = bearer;
    may_report(&caller, &account)?;
    let seat = source.live.seat(caller.account_id())?;
    let upgrade = upgrade
        .map_err(|why| ApiError::because(Code::ParamInvalid, why.to_string()))?
        .protocols([PROTOCOL])
        .read_buffer_size(MESSAGE_BYTES)
        .max_message_size(MESSAGE_BYTES)
        .max_frame_size(MESSAGE_BYTES);
    let (couriers, totals) = (Vec::new(), Ack::default());
    let socket = FleetSocket {
        source,
        city,
        pings,
        long_reads,
        caller,
        couriers,
        next_checked: 0,
        totals,
        _seat: seat,
    };
    Ok(upgrade.on_upgrade(move |ws| socket.run(ws)))
}

/// Checks that the caller has full access to the city. An API key has the rights of its creator.
fn may_report(caller: &Principal, account: &Account) -> ApiResult<()> {
    if caller.restaurant_id().is_none() && account.operator >= Some(OperatorRole::Operator) {
        return Ok(());
    }
    let why = "only accounts with the role operator, and their API keys, can report for couriers";
    Err(ApiError::because(Code::Forbidden, why))
}

/// Returns whether the courier exists and could report a position with their own login.
fn is_reportable(view: &CityView, id: CourierId) -> Result<bool, storage::Error> {
    let Some(courier) = view.courier(id)? else { return Ok(false) };
    let account = view.account(courier.account_id)?;
    Ok(account.is_some_and(|it| it.is_anybody() && !it.is_banned_at(clock::now())))
}

struct FleetSocket {
    source: StreamContext,
    city: CityHandle,
    pings: Pings,
    long_reads: LongReads,
    caller: Principal,
    /// Slots of the named couriers, by their number on this connection. `None` for a refused one.
    couriers: Vec<Option<CourierSlot>>,
    /// Number of the courier who is checked again next.
    next_checked: usize,
    totals: Ack,
    _seat: Seat,
}

impl FleetSocket {
    async fn run(mut self, mut ws: WebSocket) {
        let Err(why) = self.serve(&mut ws).await;
        close(&mut ws, why).await;
    }

    async fn serve(&mut self, ws: &mut WebSocket) -> Result<Infallible, CloseReason> {
        let (stop, mut ticks) = (self.source.live.stop.clone(), every(LOOK_EVERY));
        let mut heard = Instant::now();
        loop {
            let frame = tokio::select! {
                () = stop.cancelled() => {
                    return Err(CloseReason::Told(GOING_AWAY, "the node is stopping"));
                }
                frame = ws.recv() => Some(frame.and_then(Result::ok).ok_or(CloseReason::Gone)?),
                _ = ticks.tick() => None,
            };
            let access = still_there(&self.source.reader, &self.caller)
                .and_then(|account| may_report(&self.caller, &account));
            if let Err(why) = access {
                send_problem(ws, PATH, why).await?;
                return Err(CloseReason::Told(POLICY, "you no longer have access"));
            }
            match frame {
                Some(frame) => {
                    heard = Instant::now();
                    self.hear(ws, frame).await?;
                    // A busy fleet always has another frame, and requests need this thread too.
                    tokio::task::yield_now().await;
                }
                None => self.tick(ws, heard.elapsed()).await?,
            }
        }
    }

    async fn tick(&mut self, ws: &mut WebSocket, silent_for: Duration) -> Result<(), CloseReason> {
        if silent_for > SILENCE {
            return Err(CloseReason::Told(POLICY, "no message for too long"));
        }
        if silent_for >= PING_EVERY {
            send(ws, Message::Ping(Bytes::new())).await?;
        }
        self.check_some_couriers().await.map_err(|_| CloseReason::Gone)
    }

    async fn hear(&mut self, ws: &mut WebSocket, frame: Message) -> Result<(), CloseReason> {
        let answer = match frame {
            Message::Binary(bytes) => self.take_batch(&bytes),
            Message::Text(text) => self.take_hello(text.as_bytes()).await,
            Message::Ping(_) | Message::Pong(_) => return Ok(()),
            Message::Close(_) => return Err(CloseReason::Gone),
        };
        match answer {
            Ok(answer) => send(ws, answer).await,
            Err(why) => send_problem(ws, PATH, why).await,
        }
    }

    /// Stores the positions of a batch, and returns the ack.
    fn take_batch(&mut self, bytes: &[u8]) -> ApiResult<Message> {
        let frame = Frame::decode(bytes)
            .map_err(|why| ApiError::because(Code::BodyMalformed, why.to_string()))?;
        let Frame::Batch(batch) = frame else {
            return Err(ApiError::because(Code::BodyMalformed, "this WebSocket takes batches"));
        };
        let (now, mut counts) = (clock::now(), PingCounts::default());
        for one in batch.positions() {
            let slot = self.couriers.get(one.courier as usize).copied().flatten();
            let at = now.plus_ms(-i64::from(one.age_ms));
            counts
                .add(slot.and_then(|it| self.pings.take_binary(it, at, one.position, one.motion)));
        }
        self.pings.count(counts);
        counts.add_to(&mut self.totals);
        self.totals.seq = batch.seq;
        Ok(Message::Binary(Bytes::copy_from_slice(&self.totals.encode())))
    }

    /// Gives numbers to the couriers of a hello, and returns the answer.
    async fn take_hello(&mut self, text: &[u8]) -> ApiResult<Message> {
        let FleetHello { couriers: ids } = crate::http::request::body::parse(text)?;
        let first = self.couriers.len();
        if ids.len() > HELLO_COURIERS || first + ids.len() > FLEET_COURIERS {
            let rule = format!(
                "must have at most {HELLO_COURIERS} ids, and {FLEET_COURIERS} on one connection"
            );
            return Err(ApiError::field(Code::FieldInvalid, "/couriers", rule));
        }
        let mut allowed = self.reportable(ids.clone()).await?;
        // A courier may have signed up at another node a moment ago.
        if allowed.contains(&false) && self.city.read_barrier(KNOWN_WITHIN).await.is_ok() {
            allowed = self.reportable(ids.clone()).await?;
        }
        let mut answer =
            FleetNumbers { first: first as u32, count: ids.len() as u32, refused: Vec::new() };
        for (id, is_allowed) in ids.into_iter().zip(allowed) {
            let slot = is_allowed.then(|| self.pings.slot(id).ok()).flatten();
            answer.refused.extend(slot.is_none().then_some(id));
            self.couriers.push(slot);
        }
        let text = serde_json::to_string(&answer)
            .map_err(|error| ApiError::internal("writing the numbers of couriers", &error))?;
        Ok(Message::Text(text.into()))
    }

    /// Checks the next part of the named couriers again. Those who were banned or erased are
    /// refused from then on.
    async fn check_some_couriers(&mut self) -> ApiResult<()> {
        let from = if self.next_checked < self.couriers.len() { self.next_checked } else { 0 };
        let part = from..self.couriers.len().min(from + CHECKED_A_TICK);
        self.next_checked = part.end;
        let ids = self.couriers[part.clone()].iter().flatten().map(CourierSlot::courier).collect();
        let allowed = self.reportable(ids).await?;
        let named = self.couriers[part].iter_mut().filter(|slot| slot.is_some());
        named.zip(allowed).filter(|(_, is_allowed)| !is_allowed).for_each(|(slot, _)| *slot = None);
        Ok(())
    }

    /// Returns for each courier whether a fleet may report their position.
    async fn reportable(&self, ids: Vec<CourierId>) -> ApiResult<Vec<bool>> {
        let reader = self.source.reader.clone();
        let read = self.long_reads.block(move || {
            let view = reader.view();
            ids.into_iter().map(|id| is_reportable(&view, id)).collect::<Result<Vec<_>, _>>()
        });
        Ok(read
            .await
            .ok_or_else(|| ApiError::because(Code::Shedding, "the node is stopping"))??)
    }
}
