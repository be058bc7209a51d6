//! Passes a gateway's refusals on to operators, in its own words. Those may quote the request, so
//! the text of a [`NoAnswer`] itself, which logs and other people get, leaves them out.

use super::{Gateway, NoAnswer};
use domain::Level;
use domain::limits::TOKEN_LETTERS;
use domain::payment::{DifferenceKind, RecordDifference};
use domain::time::Timestamp;

/// Stripe's error code for a balance that is too low.
pub(super) const LACKS_FUNDS: &str = "balance_insufficient";

impl NoAnswer {
    pub(super) fn refused(status: u16, code: &str) -> Self {
        Self::Refused { status, code: code.to_owned(), text: String::new() }
    }

    /// Describes the error for operators, with the gateway's explanation.
    pub fn explained(&self) -> String {
        if *self == Self::refused(400, LACKS_FUNDS) {
            return "a refund waits, because the available balance at Stripe is too low. Add funds \
                in Stripe's dashboard, or wait for the next payments: fd then completes the refund"
                .to_owned();
        }
        if let Self::KeyRefused(_, text) | Self::Refused { text, .. } = self
            && !text.is_empty()
        {
            return format!("{self}. Stripe says: {text}");
        }
        self.to_string()
    }
}

impl Gateway {
    /// Makes a task for operators of a refused request. Refusals of one kind and day share a task.
    pub fn task_for(
        &self,
        work: &str,
        refusal: &NoAnswer,
        now: Timestamp,
        level: Level,
    ) -> RecordDifference {
        let now = now.to_string();
        let (day, _) = now.split_once('T').unwrap_or((&now, ""));
        RecordDifference {
            gateway_ref: format!("{} {day} {work}: {refusal}", self.name())
                .chars()
                .take(TOKEN_LETTERS)
                .collect(),
            payment_id: None,
            kind: DifferenceKind::Refused,
            ours: work.to_owned(),
            theirs: refusal
                .explained()
                .chars()
                .take(RecordDifference::text_letters(level))
                .collect(),
        }
    }
}
