//! Substitutions: the kitchen proposes a change to an item that is missing, and the customer
//! answers.

pub(crate) mod answer;
pub(crate) mod propose;

pub use answer::AnswerSubstitution;
pub use propose::ProposeSubstitution;

use super::Order;
use crate::menu::Allergen;
use crate::pricing::{BasketLine, ReceiptLine};
use crate::stock::StockHold;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Proposed change of an item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ItemChange {
    /// Remove the item.
    Remove,
    /// Reduce the quantity.
    Fewer { quantity: u32 },
    /// Replace the item, at the same price or less.
    Replace(BasketLine),
}

/// Answer to a substitution proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SubstitutionAnswer {
    Accept,
    /// Refuses the proposal. The item is removed, because the kitchen does not have it.
    Refuse,
    /// Removes the item.
    CancelLine,
    /// Cancels the whole order at the restaurant's cost.
    CancelOrder,
}

/// The answer to a closed proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposalAnswer {
    /// Revision of the receipt when the kitchen made the proposal. It differs for each proposal.
    pub revision: u32,
    /// Answer of the customer, or the default after the deadline.
    pub answer: SubstitutionAnswer,
}

/// An open substitution proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Substitution {
    pub line: u32,
    pub instead: ItemChange,
    /// The new receipt line. `None` if the item is removed.
    pub priced: Option<ReceiptLine>,
    /// Allergens that only the substitute contains. If there are any, it is never accepted without
    /// the customer's answer.
    pub new_allergens: BTreeSet<Allergen>,
    /// Reserved portions of the substitute.
    #[serde(default)]
    pub holds: Vec<StockHold>,
    pub proposed_at: Timestamp,
    /// Until when the customer can answer. The deadline `SubstitutionBy` is set for this time.
    pub answer_by: Timestamp,
}

impl Order {
    /// Whether a proposal waits for the customer's answer.
    pub fn awaits_answer(&self) -> bool {
        self.substitution.is_some()
    }
}
