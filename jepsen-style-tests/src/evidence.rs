//! Evidence that nodes and gateway returned, as lines of the history. The checks use nothing else
//! about the end of a run, so they can be repeated from the history alone.
//!
//! A line of evidence has `p: "reader", type: "info"`. Its `f` is the kind and its `value` one of
//! the types below. `node` is the node that returned it, and is missing if the evidence belongs to
//! no node.

use crate::history::{HistoryLine, LineKind, Process};
use domain::Cursor;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Process name of the history lines that record evidence for the checks.
pub const READER: &str = "reader";

/// Name under which the history records the reader who may see the whole event feed.
pub const WHOLE: &str = "the operator";

/// A piece of evidence.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "f", content = "value", rename_all = "snake_case")]
pub enum Evidence {
    /// Last applied log index of a node, with hashes of its state.
    Sight(NodeProgress),
    /// An order as one node returned it.
    Order(OrderEvidence),
    /// Ids of all orders that a node lists.
    Orders(OrderIds),
    /// A part of the event feed, as one reader sees it.
    Feed(FeedRead),
    /// Ledger of the city.
    Balances(Balances),
    /// Journal of the payment gateway.
    Journal(Journal),
    /// Available stock.
    Stock(StockEvidence),
    /// Orders in delivery slots.
    Slots(SlotsEvidence),
    /// Results of a search.
    Search(SearchEvidence),
    /// Deliveries of couriers.
    Deliveries(CourierEvidence),
    /// Active sessions.
    Sessions(SessionEvidence),
    /// Panic messages in a log.
    Panics(Panics),
}

/// Progress of a node, with hashes of its state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeProgress {
    /// Last log index that was applied.
    pub applied: u64,
    /// Head of the audit chain in hexadecimal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audit_head: Option<String>,
    /// Hash of the whole replicated state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state_hash: Option<String>,
    /// Leader that the node knows. `None` if it knows none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leader: Option<u64>,
    /// Current term.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub term: Option<u64>,
}

/// One order at one node, in the format of `GET /v1/order/{id}`. The fields are `None` if the node
/// has no such order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OrderEvidence {
    /// Order id.
    pub order_id: String,
    /// Order read with `?read=linearizable`.
    #[serde(default)]
    pub current: Option<Value>,
    /// Order read from the node's own replica, with `?after=` the newest acknowledged index.
    #[serde(default)]
    pub own: Option<Value>,
}

/// List of all orders at a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderIds {
    /// Order ids.
    pub ids: Vec<String>,
}

/// A part of the event feed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FeedRead {
    /// Name of the reader: that of a subscriber, or [`WHOLE`] for the whole feed.
    pub who: String,
    /// Position after which the part begins.
    pub after: Cursor,
    /// Last position of the part.
    pub until: Cursor,
    /// Events in the format of `GET /v1/events`, with `id`, `type`, `at`, `subject` and `data`.
    pub events: Vec<Value>,
}

/// Ledger of the city.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Balances {
    /// Holder and amount in minor units. A holder may have several accounts.
    pub accounts: Vec<(String, i64)>,
    #[serde(default)]
    pub payouts: Vec<PayoutEvidence>,
    /// Restaurants, each with its balance right after one of its payouts.
    #[serde(default)]
    pub after_payouts: Vec<(String, i64)>,
    /// Series and place in it of each paper.
    #[serde(default)]
    pub papers: Vec<(String, u64)>,
}

/// A payout, as the city shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayoutEvidence {
    pub payout_id: String,
    pub run_id: String,
    pub way: String,
    pub state: String,
    pub amount: i64,
}

/// A transfer in the gateway's journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferEvidence {
    /// The city's id of the payout.
    pub reference: String,
    pub amount: i64,
}

/// Journal of the payment gateway.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journal {
    /// All charges.
    pub charges: Vec<Charge>,
    /// All transfers to connected accounts.
    #[serde(default)]
    pub transfers: Vec<TransferEvidence>,
}

/// A charge in the gateway's journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Charge {
    pub id: String,
    /// The city's own id of the payment that this charge belongs to.
    pub reference: String,
    pub state: String,
    pub captured: i64,
    pub refunds: Vec<RefundEvidence>,
    /// Position of this charge in the gateway's journal. Passed as `?after=` to read the next page.
    #[serde(default)]
    pub changed: u64,
}

/// A refund, or an attempt at one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundEvidence {
    pub reference: String,
    pub amount: i64,
    pub done: bool,
}

/// Stock of some dishes and options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StockEvidence {
    /// One line for each dish or option.
    pub lines: Vec<StockLine>,
}

/// Stock of one dish or option.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StockLine {
    /// Key that names this dish or option in the operations of the history.
    pub key: String,
    /// Portions that can be bought.
    pub free: i64,
    /// Portions reserved by orders.
    pub reserved: i64,
    /// Portions sold.
    pub sold: i64,
}

/// Some delivery slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlotsEvidence {
    /// One entry for each slot.
    pub slots: Vec<SlotEvidence>,
}

/// One slot of one restaurant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SlotEvidence {
    /// Restaurant and time.
    pub key: String,
    /// Orders in the slot.
    pub taken: i64,
    /// Maximum number of orders.
    pub capacity: i64,
}

/// Search results of a node, read some time after the last change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchEvidence {
    /// Search text.
    pub query: String,
    /// Ids that were found.
    pub ids: Vec<String>,
    /// Ids that the search must find according to the stored restaurants and menus.
    pub expected: Vec<String>,
    /// Ids that were deleted or closed and must not be found.
    #[serde(default)]
    pub gone: Vec<String>,
}

/// Deliveries of couriers according to a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourierEvidence {
    /// All deliveries.
    pub deliveries: Vec<Delivery>,
    /// Maximum number of deliveries that one courier may have. `None` if unknown.
    #[serde(default)]
    pub capacity: Option<u32>,
}

/// A delivery assigned to a courier.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    pub delivery_id: String,
    pub order_id: String,
    pub courier_id: String,
    pub state: String,
    pub fence: u32,
}

/// Token families that a node still accepts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionEvidence {
    /// Token families: for each, the key that names it in the history, and whether its newest token
    /// is valid.
    pub families: Vec<(String, bool)>,
}

/// Panic messages in a log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Panics {
    /// Name of the log.
    pub log: String,
    /// Lines with a panic message. An empty list proves that there was none.
    pub lines: Vec<String>,
}

impl Charge {
    /// Amount refunded by the gateway.
    pub fn refunded(&self) -> i64 {
        self.refunds.iter().filter(|back| back.done).map(|back| back.amount).sum()
    }
}

impl Evidence {
    /// Converts the evidence to a line of the history.
    pub fn line(&self, node: Option<u64>) -> HistoryLine {
        let mut parts = serde_json::to_value(self).expect("evidence is JSON");
        let kind = parts["f"].as_str().expect("evidence has a kind").to_owned();
        let value = parts["value"].take();
        HistoryLine {
            value,
            node,
            ..HistoryLine::new(Process::Other(READER.to_owned()), LineKind::Info, &kind)
        }
    }

    /// Parses the evidence in a line. `None` if the line contains none or cannot be parsed.
    pub fn of(line: &HistoryLine) -> Option<Self> {
        let tagged = || json!({"f": line.f, "value": line.value});
        is_evidence(line).then(|| serde_json::from_value(tagged()).ok()).flatten()
    }
}

/// Whether a line contains evidence. If [`Evidence::of`] cannot parse such a line, the test harness
/// has a bug.
pub fn is_evidence(line: &HistoryLine) -> bool {
    matches!(&line.p, Process::Other(name) if name == READER)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evidence_written_as_a_history_line_is_parsed_back_unchanged() {
        let sight = NodeProgress { applied: 9, leader: Some(2), ..NodeProgress::default() };
        let feed = FeedRead {
            who: "operator".to_owned(),
            after: Cursor::START,
            until: Cursor::after_entry(9),
            events: vec![json!({"id": "3.0", "type": "order.placed"})],
        };
        for evidence in [Evidence::Sight(sight), Evidence::Feed(feed)] {
            let line = evidence.line(Some(2));
            assert_eq!((line.node, Evidence::of(&line)), (Some(2), Some(evidence)));
        }
        let line = Evidence::Panics(Panics::default()).line(None);
        let text = serde_json::to_string(&line).unwrap();
        let expected = r#"{"i":0,"t":0,"p":"reader","type":"info","f":"panics","#;
        assert_eq!(text, format!(r#"{expected}"value":{{"lines":[],"log":""}}}}"#));
    }

    #[test]
    fn malformed_evidence_is_not_parsed_and_client_lines_are_not_evidence() {
        let mut line = Evidence::Orders(OrderIds::default()).line(Some(1));
        line.value = json!({"ids": 7});
        assert!(is_evidence(&line) && Evidence::of(&line).is_none());
        assert!(!is_evidence(&HistoryLine::new(Process::Customer(1), LineKind::Ok, "orders")));
    }
}
