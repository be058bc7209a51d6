//! Makes sure that the message of a decision reaches its person.

use super::{Addressee, People};
use domain::Unreadable;
use domain::decision::{DecisionRecord, Matter};
use domain::notice::{Channel, NoticeDetails, PlannedNotice, Preferences, Reachability, Recipient};
use domain::time::Timestamp;
use std::collections::BTreeSet;
use std::sync::Arc;

impl People<'_> {
    /// Chooses like [`Self::ways_to`], but writes to the person's contact if a decision needs that.
    pub(super) fn sure_ways(
        &self,
        person: Addressee,
        &PlannedNotice { kind, about, .. }: &PlannedNotice,
        by_order: Reachability,
        offered: &BTreeSet<Channel>,
    ) -> Result<Vec<(Recipient, Channel, Timestamp)>, Unreadable> {
        let mut ways = self.ways_to(&person, kind, by_order, offered)?;
        // The message of a decision cannot be switched off, and that of a ban needs its link.
        let is_pushed = ways.iter().all(|it| it.1 == Channel::Push);
        if let Some(decision) = self.decision(&about)?
            && (ways.is_empty() || (is_pushed && matches!(decision.matter, Matter::Ban { .. })))
        {
            let preferences = Arc::new(Preferences {
                quiet: person.preferences.quiet,
                ..Preferences::usual(person.account.id)
            });
            let direct =
                self.ways_to(&Addressee { preferences, ..person }, kind, by_order, offered)?;
            ways = if direct.is_empty() { ways } else { direct };
        }
        Ok(ways)
    }

    pub(super) fn decision(
        &self,
        about: &NoticeDetails,
    ) -> Result<Option<Arc<DecisionRecord>>, storage::Error> {
        about.decision_id.map_or(Ok(None), |id| self.view.decision(id))
    }
}
