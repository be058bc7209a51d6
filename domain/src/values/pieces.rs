//! Counts events in periods of equal length. Old periods are dropped, so a record has a limited
//! size.

use serde::{Deserialize, Deserializer, Serialize};

/// Number of kinds of event that each period counts. It may grow, since stored periods with fewer
/// counts can still be read.
pub(crate) const KINDS: usize = 8;

/// The number of the period since 1970, and a count for each kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Period(i64, #[serde(deserialize_with = "row")] [u32; KINDS]);

/// Deserializes the counts of a period. Pads older, shorter rows with zeros for the kinds of event
/// that were added later.
fn row<'a, D: Deserializer<'a>>(from: D) -> Result<[u32; KINDS], D::Error> {
    let stored = Vec::<u32>::deserialize(from)?;
    if stored.len() > KINDS {
        return Err(serde::de::Error::invalid_length(stored.len(), &"at most as many as kinds"));
    }
    let mut row = [0; KINDS];
    row.iter_mut().zip(stored).for_each(|(now, before)| *now = before);
    Ok(row)
}

/// Periods of equal length, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct PeriodCounts(Vec<Period>);

impl PeriodCounts {
    /// Takes an event back, if its period is still kept.
    pub(crate) fn remove(&mut self, kind: usize, piece: i64) {
        if let Some(count) =
            self.0.iter_mut().find(|it| it.0 == piece).and_then(|it| it.1.get_mut(kind))
        {
            *count = count.saturating_sub(1);
        }
    }

    /// Counts an event in the period with the number `piece`, and drops all but the last `keep`
    /// periods.
    pub(crate) fn add(&mut self, kind: usize, piece: i64, keep: i64) {
        self.0.retain(|old| old.0 > piece - keep);
        // Time never decreases, so the period is the last one or a new one.
        if self.0.last().is_none_or(|last| last.0 < piece) {
            self.0.push(Period(piece, [0; KINDS]));
        }
        let last = self.0.iter_mut().rfind(|it| it.0 == piece);
        if let Some(count) = last.and_then(|it| it.1.get_mut(kind)) {
            *count = count.saturating_add(1);
        }
    }

    /// Number of events of a kind in the last `pieces` periods, up to the period `piece`.
    pub(crate) fn sum(&self, kind: usize, piece: i64, pieces: i64) -> i64 {
        let inside = self.0.iter().filter(|it| it.0 > piece - pieces && it.0 <= piece);
        inside.filter_map(|it| it.1.get(kind)).map(|count| i64::from(*count)).sum()
    }

    /// Number of stored periods.
    #[cfg(test)]
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }
}
