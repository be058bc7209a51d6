//! Checks I13: each timer fires once, not early, and is not lost. Times are those of the log: the
//! time of an event and the deadline announced by an earlier event.
//!
//! The time of an event is in the API's format. Its content is the domain's event, where times are
//! in milliseconds.

use super::ParsedHistory;
use super::feeds::{Feed, whole};
use super::verdict::{Example, Verdict};
use domain::time::Timestamp;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// Time in milliseconds after which an overdue timer counts as lost. A new leader may have to be
/// elected and catch up first.
const LOST_AFTER_MS: i64 = 30_000;

/// A pending timer: its deadline and the event that announced it.
struct Promise {
    due_ms: i64,
    said: String,
}

/// Timers announced by the feed.
#[derive(Default)]
struct Timers {
    waiting: BTreeMap<String, Promise>,
    wrong: Vec<Example>,
    fired: usize,
    settled: usize,
    now: Option<i64>,
}

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let Some(feed) = whole(&case.evidence) else {
        return Verdict::not_checked("nobody read the whole feed");
    };
    let mut timers = Timers::default();
    for told in &feed.events {
        timers.hear(&told.event, &told.cursor.to_string(), &feed);
    }
    timers.end()
}

impl Timers {
    fn hear(&mut self, event: &Value, cursor: &str, feed: &Feed) {
        let (Some(kind), Some(subject)) = (event["type"].as_str(), event["subject"].as_str())
        else {
            return;
        };
        let at = told_at(&event["at"]);
        self.now = self.now.max(at);
        let (order, offer) = (format!("order {subject}"), format!("offer {subject}"));
        match kind {
            "order.placed" => self.promise(order, cursor, &event["data"]["accept_by"]),
            "delivery.offered" => self.promise(offer, cursor, &event["data"]["expires_at"]),
            "order.expired" => self.fire(&order, at, cursor, feed),
            "offer.expired" => self.fire(&offer, at, cursor, feed),
            "order.accepted" | "order.rejected" | "order.cancelled" => {
                self.settled += usize::from(self.waiting.remove(&order).is_some());
            }
            "offer.declined" | "offer.withdrawn" | "delivery.assigned" | "delivery.cancelled" => {
                self.settled += usize::from(self.waiting.remove(&offer).is_some());
            }
            _ => {}
        }
    }

    fn promise(&mut self, what: String, cursor: &str, due: &Value) {
        let said = cursor.to_owned();
        match Timestamp::deserialize(due) {
            Ok(due) => drop(self.waiting.insert(what, Promise { due_ms: due.0, said })),
            // Skipping this would leave the check without timers, and every run would pass.
            Err(_) => {
                self.wrong.push(Example::new(format!("{what} at {cursor}: {due} is no moment")));
            }
        }
    }

    fn fire(&mut self, what: &str, at: Option<i64>, cursor: &str, feed: &Feed) {
        self.fired += 1;
        match (self.waiting.remove(what), at) {
            (_, None) => {
                self.wrong.push(Example::new(format!("{what} expired at {cursor}, at no time")))
            }
            (Some(promise), Some(at)) if at < promise.due_ms => {
                let early = promise.due_ms - at;
                self.wrong.push(Example::new(format!(
                    "{what} expired at {cursor}, {early} ms early: {} said when",
                    promise.said
                )));
            }
            (None, _) if feed.from == domain::Cursor::START => {
                let what = format!("{what} expired at {cursor}: nobody waited for it");
                self.wrong.push(Example::new(what));
            }
            (Some(_) | None, Some(_)) => {}
        }
    }

    /// Finishes the check: reports overdue timers that never fired, and counts the checked timers.
    /// A run in which no deadline was reached has tested no timer.
    fn end(mut self) -> Verdict {
        for (what, promise) in &self.waiting {
            let late = self.now.unwrap_or(i64::MIN).saturating_sub(promise.due_ms);
            if late > LOST_AFTER_MS {
                let said = &promise.said;
                self.wrong.push(Example::new(format!(
                    "{what} should expire, said {said}; {late} ms later nothing has happened"
                )));
            }
        }
        let checked = if self.fired == 0 { 0 } else { self.fired + self.settled };
        Verdict::of(checked, self.wrong, "nothing waited until its moment")
    }
}

/// Parses a time in the API's format.
fn told_at(value: &Value) -> Option<i64> {
    api::wire::Time::deserialize(value).ok().map(|time| time.0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::judge;
    use crate::check::testing::history;
    use crate::check::verdict::Invariant;
    use domain::Event;
    use domain::ids::{CityNumber, CourierId, DeliveryId, OrderId, RestaurantId};
    use expect_test::{Expect, expect};
    use serde_json::json;

    const NOON: i64 = 1_795_996_800_000;

    /// Builds an event as a node does, with the domain's event as its content.
    fn event(id: u64, at_ms: i64, event: &Event) -> Value {
        let data = serde_json::to_value(event).unwrap();
        let data = data.as_object().and_then(|one| one.values().next()).unwrap_or(&data).clone();
        let at = serde_json::to_value(api::wire::Time(Timestamp(at_ms))).unwrap();
        json!({"id": format!("{id}.0"), "type": event.name(), "at": at, "city": 1,
            "subject": event.subject(), "data": data})
    }

    const CITY: CityNumber = CityNumber(1);
    const WAIT_MS: i64 = 15_000;

    fn placed(id: u64, at_ms: i64) -> Value {
        let (order_id, restaurant_id) = ids();
        let accept_by = Timestamp(at_ms + WAIT_MS);
        event(id, at_ms, &Event::OrderPlaced { order_id, restaurant_id, accept_by })
    }

    fn accepted(id: u64, at_ms: i64) -> Value {
        let (order_id, restaurant_id) = ids();
        let ready_at = Timestamp(at_ms);
        event(id, at_ms, &Event::OrderAccepted { order_id, restaurant_id, ready_at })
    }

    fn offered(id: u64, at_ms: i64) -> Value {
        let (delivery_id, order_id, courier_id) = offer();
        let expires_at = Timestamp(at_ms + WAIT_MS);
        let fence = 1;
        let offered =
            Event::DeliveryOffered { delivery_id, order_id, courier_id, expires_at, fence };
        event(id, at_ms, &offered)
    }

    fn expired(id: u64, at_ms: i64) -> Value {
        let (delivery_id, order_id, courier_id) = offer();
        event(id, at_ms, &Event::OfferExpired { delivery_id, order_id, courier_id })
    }

    fn ids() -> (OrderId, RestaurantId) {
        (OrderId::derive(CITY, &[b"o"]), RestaurantId::derive(CITY, &[b"r"]))
    }

    fn offer() -> (DeliveryId, OrderId, CourierId) {
        (DeliveryId::derive(CITY, &[b"d"]), ids().0, CourierId::derive(CITY, &[b"c"]))
    }

    fn found(events: &[Value], expected: &Expect) {
        expected.assert_eq(&said(events));
    }

    fn said(events: &[Value]) -> String {
        let read = json!({"who": "the operator", "after": "0.0", "until": "90", "events": events});
        let findings = judge(&history(&format!("reader@1 info feed - {read}")));
        let found = findings.iter().find(|one| one.invariant == Invariant::I13).unwrap();
        let said = found.to_string().split_once(": ").unwrap().1.to_owned();
        said.replace(&ids().0.to_string(), "O").replace(&offer().0.to_string(), "D")
    }

    #[test]
    fn sample_events_of_these_tests_store_deadlines_as_milliseconds() {
        assert_eq!(placed(10, NOON)["data"]["accept_by"], json!(NOON + WAIT_MS));
    }

    #[test]
    fn timer_that_fires_on_time_is_valid() {
        let events = [placed(9, NOON), offered(10, NOON), expired(20, NOON + WAIT_MS)];
        found(&events, &expect!["valid, 1 checked"]);
        let answered = [placed(9, NOON), accepted(10, NOON + 1)];
        found(&answered, &expect!["not checked: nothing waited until its moment"]);
    }

    #[test]
    fn early_repeated_and_unexpected_timers_are_reported() {
        found(
            &[offered(10, NOON), expired(20, NOON + WAIT_MS - 1)],
            &expect![[r#"
                INVALID, 1 found
                  offer D expired at 20.0, 1 ms early: 10.0 said when"#]],
        );
        let on_time = NOON + WAIT_MS;
        found(
            &[offered(10, NOON), expired(20, on_time), expired(21, on_time)],
            &expect![[r#"
                INVALID, 1 found
                  offer D expired at 21.0: nobody waited for it"#]],
        );
    }

    #[test]
    fn timer_that_does_not_fire_is_reported() {
        let late = NOON + WAIT_MS + LOST_AFTER_MS;
        let mut other = accepted(30, late + 1);
        other["subject"] = json!("ord_other");
        found(
            &[placed(10, NOON), other.clone()],
            &expect![[r#"
                INVALID, 1 found
                  order O should expire, said 10.0; 30001 ms later nothing has happened"#]],
        );
        other["at"] = expired(30, late)["at"].clone();
        let in_time = [placed(10, NOON), other];
        found(&in_time, &expect!["not checked: nothing waited until its moment"]);
    }

    #[test]
    fn unreadable_deadline_is_reported() {
        let mut placed = placed(10, NOON);
        placed["data"]["accept_by"] = placed["at"].clone();
        found(
            &[placed],
            &expect![[r#"
                INVALID, 1 found
                  order O at 10.0: "2026-11-30T00:00:00.000Z" is no moment"#]],
        );
    }
}
