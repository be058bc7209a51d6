//! Adds the records from below feature level 3 to the daily sums. The leader reads them in pages
//! and proposes their tallies. The stored cursor makes each page count once.

use super::DayTally;
use crate::authority::require_system;
use crate::books::{Books, founded};
use crate::calendar::LocalDate;
use crate::entry::{Actor, Stamp};
use crate::ids::{OrderId, PayoutId};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::payout::PayoutDetails;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Kind of record that is being counted, and the last one that was. `None` before the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PastCursor {
    Orders(Option<OrderId>),
    /// Log index and number of a ledger entry.
    Ledger(Option<(u64, u32)>),
    Payouts(Option<PayoutId>),
    Done,
}

impl Default for PastCursor {
    fn default() -> Self {
        Self::Orders(None)
    }
}

/// Counts one page of the past. Proposed by the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountPast {
    /// Cursor at which the page begins. The command is rejected if another one is stored.
    pub from: PastCursor,
    pub to: PastCursor,
    pub tallies: Vec<DayTally>,
    /// Payouts without details. They get some, and with them a place in the lists by time.
    pub payouts: Vec<PayoutId>,
}

pub(crate) fn count_past(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    CountPast { from, to, tallies, payouts }: CountPast,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let mut books = Books::of(city)?;
    if books.past != from || to <= from {
        return Err(Rejection::NotDue.into());
    }
    let time_zone = &founded(city)?.time_zone;
    let mut changes = Changes::new(stamp);
    for tally in &tallies {
        changes.add_tally(city, tally)?;
    }
    for id in payouts {
        let Some(payout) = city.payout(id)?.filter(|it| it.details.is_none()) else { continue };
        let mut payout = Arc::unwrap_or_clone(payout);
        payout.details = Some(Box::new(PayoutDetails::of_single(&payout, time_zone)));
        changes.write(Write::Payout(Arc::new(payout)));
    }
    books.past = to;
    books.next_invoices.get_or_insert(LocalDate::of_entry(stamp.at, time_zone).month_start());
    changes.write(Write::Books(Arc::new(books)));
    Ok(changes.yes())
}
