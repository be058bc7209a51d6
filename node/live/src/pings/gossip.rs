//! Exchanges the positions of couriers with the other nodes ten times a second, or twice a second
//! in a large city.
//!
//! Messages may be lost. So a node repeats the positions of couriers who have stopped reporting to
//! it, and a node that starts asks the others for all positions.

use super::Pings;
use bytes::Bytes;
use domain::Rule;
use domain::limits::TIME_AHEAD_MS;
use domain::time::{SECOND_MS, Timestamp};
use geo_index::message::{Layout, PositionsMessage, WireDevice};
use geo_index::{OFFLINE_MS, Ping, PingOrigin, PingOutcome};
use node_process::clock;
use node_process::pacer::Pacer;
use node_process::ticks::Ticks;
use raft::CityHandle;
use std::ops::Range;
use std::time::Duration;
use storage::Reader;
use tokio::sync::broadcast::error::RecvError;

/// Interval for sending new positions to the other nodes.
const TICK: Duration = Duration::from_millis(100);
/// Number of couriers from which every tick has news, and the ticks that then share their messages.
const MANY_COURIERS: usize = 500;
const TICKS_TOGETHER: usize = 5;
/// Most positions, and most states of devices, in one message. Larger messages would keep a thread
/// busy for more than a millisecond.
const IN_A_MESSAGE: usize = 4_096;
/// Number of ticks in which a node goes through all slots once, to repeat positions.
const REPEAT_TICKS: usize = 100;
/// Age from which a position is repeated. The successor of a younger one is still expected.
const REPEAT_FROM_MS: i64 = 2 * SECOND_MS;
/// Number of slots whose positions are sent in one tick to a node that asked for all.
const ANSWER_SLOTS: usize = 8_192;
/// Number of ticks after which a node that has started asks again for all positions.
const ASK_TICKS: usize = 10;
/// Number of ticks after which a node stops asking. Nodes of the first release never answer.
const ASK_UNTIL: usize = 300;

/// Task that exchanges positions with the other nodes.
pub(super) struct Gossip {
    pings: Pings,
    city: CityHandle,
    reader: Reader,
    /// Number of ticks since the start.
    tick: usize,
    /// Number of coming ticks whose messages were already sent.
    ahead: usize,
    /// True if another node has begun to send all its positions since this one started.
    answered: bool,
    /// Next slot to send to a node that asked for all positions. `None` if no node waits for them.
    answering: Option<usize>,
}

impl Gossip {
    pub(super) fn new(pings: Pings, city: CityHandle, reader: Reader) -> Self {
        Self { pings, city, reader, tick: 0, ahead: 0, answered: false, answering: None }
    }

    /// Runs until the connections to the other nodes are closed.
    pub(super) async fn run(mut self) {
        let mut heard = self.city.datagrams();
        let mut ticks = Ticks::from_now(TICK, self.city.applied_watch());
        // Only a test that skips time ends this pause.
        let mut pacer = Pacer::default();
        loop {
            tokio::select! {
                () = ticks.next(!self.city.is_alone()) => match self.ahead.checked_sub(1) {
                    Some(ahead) => self.ahead = ahead,
                    None => self.tell().await,
                },
                () = pacer.pause(Duration::MAX) => self.tell().await,
                message = heard.recv() => match message {
                    Ok(bytes) => self.hear(bytes),
                    // The next messages contain newer positions.
                    Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => return,
                },
            }
            // Messages may be waiting without end, and requests need this thread too.
            tokio::task::yield_now().await;
        }
    }

    async fn tell(&mut self) {
        let (now, layout, couriers) = (clock::now(), self.layout(), &*self.pings.couriers);
        let age_ms = |ping: &Ping| now.ms_since(ping.at);
        let ticks = ticks_at_once(couriers.len(), self.tick);
        let slots = share(couriers.len(), self.tick, ticks);
        let repeated = couriers.positions(slots.clone()).filter(|(ping, origin)| {
            *origin == PingOrigin::App && (REPEAT_FROM_MS..OFFLINE_MS).contains(&age_ms(ping))
        });
        let asked_for = self.answering.map_or(0..0, |from| from..from + ANSWER_SLOTS);
        let answers = self.answering.is_some();
        self.answering = self.answering.and(Some(asked_for.end).filter(|to| *to < couriers.len()));
        let asked_for = couriers.positions(asked_for).filter(|(ping, _)| age_ms(ping) < OFFLINE_MS);
        let pings = couriers.take_unsent().chain(repeated.chain(asked_for).map(|it| it.0));
        // The stamp of a position from before the clock was corrected would hide newer ones.
        let mut pings = pings.filter(|ping| age_ms(ping) >= -TIME_AHEAD_MS);
        let devices = self.pings.devices.lock().due(slots, |slot| {
            let mut newest = couriers.positions(slot..slot + 1);
            newest.any(|(ping, origin)| origin == PingOrigin::App && age_ms(&ping) < OFFLINE_MS)
        });
        let mut devices = devices.into_iter().map(WireDevice::from);
        let asks = !self.answered && self.tick < ASK_UNTIL && self.tick.is_multiple_of(ASK_TICKS);
        (self.tick, self.ahead) = (self.tick.wrapping_add(ticks), ticks - 1);

        let mut message = PositionsMessage { asks, answers, ..PositionsMessage::default() };
        loop {
            let count = message.put_positions(layout, now, pings.by_ref().take(IN_A_MESSAGE));
            message.devices.extend(devices.by_ref().take(IN_A_MESSAGE));
            if count == 0 && message.devices.is_empty() && !message.asks && !message.answers {
                return;
            }
            let bytes = std::mem::take(&mut message).to_bytes();
            self.pings.metrics.positions_gossiped(bytes.len());
            self.city.tell_all(bytes.into());
            tokio::task::yield_now().await;
        }
    }

    /// Layout of positions that every node of the city can read.
    fn layout(&self) -> Layout {
        match self.reader.view().has_rule(Rule::PackedPositions).unwrap_or(false) {
            true => Layout::Packed,
            false => Layout::Fields,
        }
    }

    /// Handles a message from another node. Invalid positions are ignored, although only nodes of
    /// this city can send such messages.
    fn hear(&mut self, bytes: Bytes) {
        let Some(message) = PositionsMessage::from_bytes(bytes) else {
            tracing::warn!("courier positions from another node cannot be read");
            return;
        };
        self.answered |= message.answers;
        if message.asks {
            self.answering = Some(0);
        }
        let Pings { couriers, tracking, metrics, .. } = &self.pings;
        for (courier, device) in message.devices.iter().filter_map(WireDevice::read) {
            if let Ok(slot) = couriers.slot(courier) {
                tracking.device(slot.number(), device);
            }
        }
        let (now, mut taken) = (clock::now(), 0);
        for ping in message.pings() {
            let Ok(slot) = couriers.slot(ping.courier) else { continue };
            // If another node's clock is ahead, the position must not seem recent for too long.
            let ping = Ping { at: Timestamp::min(ping.at, now), ..ping };
            if couriers.store(slot, &ping, PingOrigin::Peer) == Ok(PingOutcome::Newest) {
                tracking.moved(slot.number(), &ping, PingOrigin::Peer);
                taken += 1;
            }
        }
        metrics.pings_taken(taken);
    }
}

/// Number of ticks whose messages are sent together at this one.
fn ticks_at_once(couriers: usize, tick: usize) -> usize {
    let is_large = couriers >= MANY_COURIERS;
    if is_large && tick.is_multiple_of(TICKS_TOGETHER) { TICKS_TOGETHER } else { 1 }
}

/// Slots whose positions may be repeated in these ticks.
fn share(slots: usize, tick: usize, ticks: usize) -> Range<usize> {
    let part = tick % REPEAT_TICKS;
    slots * part / REPEAT_TICKS..slots * (part + ticks) / REPEAT_TICKS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_slot_is_repeated_once_in_ten_seconds_and_a_large_city_sends_less_often() {
        for (slots, sends) in [(0, 100), (1, 100), (99, 100), (101, 100), (12_345, 20)] {
            let next = |tick: &usize| Some(tick + ticks_at_once(slots, *tick));
            let ticks = std::iter::successors(Some(3 * REPEAT_TICKS), next).take(sends);
            let shares = ticks.flat_map(|tick| share(slots, tick, ticks_at_once(slots, tick)));
            assert!(shares.eq(0..slots), "{slots} slots");
        }
    }
}
