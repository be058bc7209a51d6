//! Checks that each subscriber received the feed: every visible event once and in order, nothing
//! else, however often and wherever they connected.

use domain::Cursor;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// An event that was received by a subscriber or read from the feed.
#[derive(Clone, Debug, PartialEq)]
pub struct ReceivedEvent {
    /// Position in the feed.
    pub cursor: Cursor,
    /// Whole event.
    pub event: Value,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// An event was received twice.
    Repeat { who: String, cursor: Cursor },
    /// An event was received after a later one.
    Reorder { who: String, cursor: Cursor, behind: Cursor },
    /// An event was never received.
    Gap { who: String, cursor: Cursor },
    /// A received event is not in the feed that the subscriber may see.
    Foreign { who: String, cursor: Cursor },
    /// A received event differs from the one in the feed.
    Different { who: String, cursor: Cursor },
    /// Two customers received an event of the same order.
    Shared { cursor: Cursor },
    /// No customer received an event of this order.
    Unclaimed { cursor: Cursor },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Repeat { who, cursor } => write!(f, "{who} heard {cursor} twice"),
            Self::Reorder { who, cursor, behind } => {
                write!(f, "{who} heard {cursor} behind {behind}")
            }
            Self::Gap { who, cursor } => write!(f, "{who} never heard {cursor}"),
            Self::Foreign { who, cursor } => write!(f, "{who} heard {cursor}, which is not theirs"),
            Self::Different { who, cursor } => write!(f, "{who} heard {cursor} otherwise"),
            Self::Shared { cursor } => write!(f, "{cursor} was told to two customers"),
            Self::Unclaimed { cursor } => write!(f, "{cursor} was told to no customer"),
        }
    }
}

/// Compares the events that a subscriber received, in order, with the events that they may see
/// between the first and the last feed position of the subscription.
pub fn check(who: &str, heard: &[ReceivedEvent], feed: &[ReceivedEvent]) -> Vec<Violation> {
    let who = || who.to_owned();
    let mut violations = Vec::new();
    let mut last: Option<Cursor> = None;
    let mut seen = BTreeSet::new();
    let there: BTreeMap<Cursor, &Value> =
        feed.iter().map(|told| (told.cursor, &told.event)).collect();
    for ReceivedEvent { cursor, event } in heard {
        let cursor = *cursor;
        if !seen.insert(cursor) {
            violations.push(Violation::Repeat { who: who(), cursor });
            continue;
        }
        if let Some(behind) = last.filter(|last| *last > cursor) {
            violations.push(Violation::Reorder { who: who(), cursor, behind });
        }
        last = last.max(Some(cursor));
        match there.get(&cursor) {
            None => violations.push(Violation::Foreign { who: who(), cursor }),
            Some(stands) if *stands != event => {
                violations.push(Violation::Different { who: who(), cursor });
            }
            Some(_) => {}
        }
    }
    let missed = there.keys().filter(|cursor| !seen.contains(cursor));
    violations.extend(missed.map(|cursor| Violation::Gap { who: who(), cursor: *cursor }));
    violations
}

/// Checks that each event of this type in the whole feed was received by exactly one customer,
/// since every order belongs to one.
pub fn shared_out(
    kind: &str,
    whole: &[ReceivedEvent],
    customers: &[Vec<ReceivedEvent>],
) -> Vec<Violation> {
    let of_kind = |told: &&ReceivedEvent| told.event["type"] == kind;
    let mut owners: BTreeMap<Cursor, usize> =
        whole.iter().filter(of_kind).map(|told| (told.cursor, 0)).collect();
    for told in customers.iter().flatten().filter(of_kind) {
        *owners.entry(told.cursor).or_default() += 1;
    }
    let wrong = owners.into_iter().filter_map(|(cursor, owners)| match owners {
        0 => Some(Violation::Unclaimed { cursor }),
        1 => None,
        _ => Some(Violation::Shared { cursor }),
    });
    wrong.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn told(places: &[&str]) -> Vec<ReceivedEvent> {
        let told = |place: &&str| ReceivedEvent {
            cursor: place.parse().unwrap(),
            event: json!({"type": "order.placed", "id": place}),
        };
        places.iter().map(told).collect()
    }

    fn said(heard: &[&str]) -> Vec<String> {
        let feed = told(&["1.0", "2.0", "2.1", "10.0"]);
        check("ana", &told(heard), &feed).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn each_difference_from_the_feed_is_reported() {
        assert_eq!(said(&["1.0", "2.0", "2.1", "10.0"]), [""; 0], "all of it, in order");
        assert_eq!(said(&["1.0", "2.0", "10.0"]), ["ana never heard 2.1"]);
        assert_eq!(said(&["1.0", "2.0", "2.0", "2.1", "10.0"]), ["ana heard 2.0 twice"]);
        assert_eq!(said(&["1.0", "2.1", "2.0", "10.0"]), ["ana heard 2.0 behind 2.1"]);
        let foreign = ["1.0", "2.0", "2.1", "3.0", "10.0"];
        assert_eq!(said(&foreign), ["ana heard 3.0, which is not theirs"]);
        // Positions are compared as numbers, not as text.
        assert_eq!(said(&["1.0", "10.0", "2.0", "2.1"]).len(), 2);
        assert_eq!(said(&[]).len(), 4);
        let mut other = told(&["1.0", "2.0", "2.1", "10.0"]);
        other[1].event["at"] = json!("later");
        let feed = told(&["1.0", "2.0", "2.1", "10.0"]);
        let cursor = other[1].cursor;
        let who = "ana".to_owned();
        assert_eq!(check("ana", &other, &feed), [Violation::Different { who, cursor }]);
    }

    #[test]
    fn order_event_received_by_no_customer_or_by_two_is_reported() {
        let whole = told(&["1.0", "2.0", "3.0"]);
        let good = [told(&["1.0", "3.0"]), told(&["2.0"]), told(&[])];
        assert_eq!(shared_out("order.placed", &whole, &good), []);
        let bad = [told(&["1.0", "3.0"]), told(&["3.0"])];
        let wrong = shared_out("order.placed", &whole, &bad);
        let [two, three] = ["2.0", "3.0"].map(|place| place.parse().unwrap());
        let expected = [Violation::Unclaimed { cursor: two }, Violation::Shared { cursor: three }];
        assert_eq!(wrong, expected);
        assert_eq!(shared_out("order.ready", &whole, &bad), []);
    }
}
