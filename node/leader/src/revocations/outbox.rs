//! Works through the outbox on the leader. Each other city has tasks of its own, so a silent one
//! delays no other.

use super::{Revocations, logged};
use crate::LeaderContext;
use domain::account::visit::{Revocation, RevocationCommand};
use domain::ids::CityNumber;
use domain::time::{DAY_MS, Timestamp};
use node_outbound::revocations::PEOPLE_IN_CALL;
use node_process::metrics::RevocationBacklog;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::task::{AbortHandle, JoinSet};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

/// Pause between two looks at the outbox.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// Pause before records that were not confirmed are sent again.
const REPEAT_AFTER: Duration = Duration::from_secs(1);
/// Pause between two updates of the metrics.
const COUNT_EVERY: Duration = Duration::from_secs(2);
/// Maximum number of records that the metrics look at, for each city and direction.
const COUNTED_RECORDS: usize = 10_000;
/// Age from which the records for a city that the directory no longer lists raise no alert. They
/// stay, in case it is listed again.
const UNLISTED_ALERT_MS: i64 = 7 * DAY_MS;

/// Records that one task delivers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct OutboxLane {
    reader: CityNumber,
    home: CityNumber,
    /// True for the record about all people of the home, which must not delay those about one.
    is_for_everybody: bool,
}

/// Delivers outbox records until `stop`. Does nothing in a city that runs alone.
pub(crate) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let LeaderContext { city, reader, vault, gateway, cities, clock, metrics, .. } = desk;
    let Some(cities) = cities else { return };
    let revocations = Revocations { city, reader, vault, gateway, cities };
    let mut tasks = JoinSet::new();
    let delivering = async {
        let mut ticks = clock.ticks(LOOK_EVERY);
        let mut running: BTreeMap<OutboxLane, AbortHandle> = BTreeMap::new();
        loop {
            while tasks.try_join_next().is_some() {}
            running.retain(|_, task| !task.is_finished());
            for lane in logged(revocations.lanes()).unwrap_or_default() {
                running.entry(lane).or_insert_with(|| tasks.spawn(revocations.clone().work(lane)));
            }
            ticks.next(!running.is_empty()).await;
        }
    };
    let counting = async {
        loop {
            let (revocations, now) = (revocations.clone(), clock.now());
            let counted = tokio::task::spawn_blocking(move || revocations.backlogs(now)).await;
            if let Some(backlogs) = counted.ok().and_then(logged) {
                metrics.revocations(&backlogs);
            }
            if stop.run_until_cancelled(sleep(COUNT_EVERY)).await.is_none() {
                return;
            }
        }
    };
    tokio::select! {
        () = delivering => {}
        () = counting => {}
    }
    tasks.shutdown().await;
    metrics.revocations(&[]);
}

impl Revocations {
    /// Lists the lanes with work. A closed city reads its visitors, and tells others nothing.
    fn lanes(&self) -> Result<Vec<OutboxLane>, storage::Error> {
        let (view, mut lanes) = (self.reader.view(), Vec::new());
        for (reader, home) in view.revocation_pairs()? {
            if reader != self.cities.own() && view.city()?.is_some_and(|city| city.is_closed()) {
                continue;
            }
            let everybody = Revocation::everybody_of(home);
            if view.revocation(reader, everybody)?.is_some() {
                lanes.push(OutboxLane { reader, home, is_for_everybody: true });
            }
            if !view.revocations_after(reader, everybody, 1)?.is_empty() {
                lanes.push(OutboxLane { reader, home, is_for_everybody: false });
            }
        }
        Ok(lanes)
    }

    async fn work(self, OutboxLane { reader, home, is_for_everybody }: OutboxLane) {
        let done = match is_for_everybody {
            true => self.follow_restore(reader, home).await,
            false => self.deliver_each(reader, home).await,
        };
        if done.is_none() {
            sleep(REPEAT_AFTER).await;
        }
    }

    /// Sends each record once. `None` if some are left.
    async fn deliver_each(&self, reader: CityNumber, home: CityNumber) -> Option<()> {
        let (mut after, mut is_complete) = (Revocation::everybody_of(home), true);
        loop {
            let page = logged(self.reader.view().revocations_after(reader, after, PEOPLE_IN_CALL))?;
            let Some(last) = page.last() else { return is_complete.then_some(()) };
            after = last.account_id;
            is_complete &= self.deliver(reader, &page).await? == page.len();
        }
    }

    /// Carries out the record about all people of a home. `None` if it is left.
    async fn follow_restore(&self, reader: CityNumber, home: CityNumber) -> Option<()> {
        let (own, everybody) = (self.cities.own(), Revocation::everybody_of(home));
        let record = logged(self.reader.view().revocation(reader, everybody))??;
        if reader != own {
            return (self.deliver(reader, std::slice::from_ref(&*record)).await? == 1)
                .then_some(());
        }
        if home == own {
            let others: Vec<_> = self.cities.list().iter().map(|city| city.number).collect();
            if others.is_empty() {
                return None;
            }
            return self.propose(RevocationCommand::ReadAll { own, others }.into()).await;
        }
        let was_closed = self.is_closed()?;
        self.read_visitors(home).await?;
        if !was_closed {
            return self.confirm(&record).await;
        }
        // A closed city deletes nothing at the gateway, so the record stays for another pass.
        let mut applied = self.city.applied_watch();
        let revision = || Some(logged(self.reader.view().revocation(own, everybody))??.revision);
        while self.is_closed()? && revision()? == record.revision {
            applied.changed().await.ok()?;
        }
        None
    }

    /// Reads all visitors of a home again. `None` if this city cannot be read.
    async fn read_visitors(&self, home: CityNumber) -> Option<()> {
        let (own, mut after) = (self.cities.own(), Revocation::everybody_of(home));
        loop {
            let page = logged(self.reader.view().visitors_after(after, PEOPLE_IN_CALL))?;
            let Some(last) = page.last() else { return Some(()) };
            let people: Vec<_> = page.iter().map(|it| it.home_id).collect();
            let done = self.read(home, &people).await.unwrap_or_default();
            // An erasure that waits for an order has a record of its own.
            let has_record = |id| matches!(self.reader.view().revocation(own, id), Ok(Some(_)));
            if people.iter().all(|id| done.contains(id) || has_record(*id)) {
                after = last.home_id;
            } else {
                sleep(REPEAT_AFTER).await;
            }
        }
    }

    /// Counts the records by the other city that they wait for.
    fn backlogs(&self, now: Timestamp) -> Result<Vec<RevocationBacklog>, storage::Error> {
        let (view, own) = (self.reader.view(), self.cities.own());
        let mut ages: BTreeMap<CityNumber, Vec<i64>> =
            self.cities.list().iter().map(|city| (city.number, Vec::new())).collect();
        for (reader, home) in view.revocation_pairs()?.into_iter().filter(|it| *it != (own, own)) {
            let everybody = Revocation::everybody_of(home);
            let (all, each) = (
                view.revocation(reader, everybody)?,
                view.revocations_after(reader, everybody, COUNTED_RECORDS)?,
            );
            let waiting = each.iter().chain(all.as_deref()).map(|it| now.ms_since(it.since));
            ages.entry(if reader == own { home } else { reader }).or_default().extend(waiting);
        }
        let backlog = |(number, ages): (CityNumber, Vec<i64>)| {
            let slug = self.cities.get(number).map(|city| city.slug);
            let oldest = ages.iter().copied().max();
            let oldest_ms =
                oldest.filter(|ms| slug.is_some() || *ms < UNLISTED_ALERT_MS).unwrap_or(0);
            RevocationBacklog {
                to: slug.unwrap_or_else(|| number.to_string()),
                open: ages.len(),
                oldest_ms,
            }
        };
        Ok(ages.into_iter().map(backlog).collect())
    }
}
