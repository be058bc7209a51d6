//! Collects changes of fraud histories, so that each one is written only once for a log entry.

use super::{Trace, TraceKey};
use crate::outcome::Changes;
use crate::view::{Unreadable, View};
use std::collections::BTreeMap;

/// Fraud histories changed by this log entry.
#[derive(Debug, Default)]
pub(crate) struct Traces(BTreeMap<TraceKey, Trace>);

impl Traces {
    /// Adds a changed fraud history.
    pub(crate) fn put(&mut self, trace: Trace) {
        self.0.insert(trace.key, trace);
    }

    /// Changes a fraud history, and creates it if it does not exist.
    pub(crate) fn change(
        &mut self,
        city: &impl View,
        key: TraceKey,
        change: impl FnOnce(&mut Trace),
    ) -> Result<(), Unreadable> {
        let mut trace = match self.0.remove(&key) {
            Some(trace) => trace,
            None => Trace::load(city, key)?,
        };
        change(&mut trace);
        self.put(trace);
        Ok(())
    }

    /// Writes all changed fraud histories.
    pub(crate) fn save(self, changes: &mut Changes) {
        self.0.into_values().for_each(|trace| trace.save(changes));
    }
}
