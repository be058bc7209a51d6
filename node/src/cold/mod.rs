//! Cold storage on a node ([`domain::cold`] has the rules). Every node reads the places (reads.rs).
//! The leader chooses old records (choose.rs), writes their files (files.rs, tables.rs), moves them
//! (mover.rs), and deletes old pictures (pictures.rs). task.rs decides when, and agreement.rs
//! whether the other nodes consent.

mod agreement;
mod choose;
mod failures;
mod files;
mod mover;
mod pictures;
mod places;
mod reads;
mod space;
mod tables;
mod task;
mod verify;

pub(crate) use places::{Places, catalog_of};
pub(crate) use reads::attach_reader;
pub(crate) use task::ColdTask;
pub(crate) use verify::missing_files;

use cluster_config::Config;
use domain::Rule;
use domain::calendar::LocalDate;
use domain::cold::ColdKind;
use domain::time::{DAY_MS, Timestamp};
use node_process::metrics::Metrics;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use storage::{CityView, Reader};

/// Settings and places of cold storage, and what this node knows about them. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct ColdStorage(Arc<SharedCold>);

#[derive(Debug)]
pub(crate) struct SharedCold {
    pub(crate) settings: cluster_config::Cold,
    pub(crate) keep_private_days: Option<u32>,
    /// `None` if none is configured.
    pub(crate) places: Option<Arc<Places>>,
    time_zone: String,
    /// Reason why this node cannot use a place.
    problem: Mutex<Option<String>>,
    is_compacting: AtomicBool,
}

impl std::ops::Deref for ColdStorage {
    type Target = SharedCold;

    fn deref(&self) -> &SharedCold {
        &self.0
    }
}

impl ColdStorage {
    /// Reads the settings, and lets `reader` read the places. They need not answer yet.
    ///
    /// # Errors
    /// If a file with keys or credentials cannot be read.
    pub(crate) fn open(
        config: &Config,
        city_key: &[u8; 32],
        reader: &Reader,
        metrics: &Metrics,
    ) -> anyhow::Result<Self> {
        let places = Places::of(config, city_key)?;
        if let Some(places) = &places {
            places.failed.keep_in(&config.node.data_dir);
            attach_reader(places, reader, Some(metrics.clone()))?;
        }
        Ok(Self(Arc::new(SharedCold {
            settings: config.cold.clone(),
            keep_private_days: config.pictures.keep_private_days,
            places,
            time_zone: config.city.time_zone.clone(),
            problem: Mutex::default(),
            is_compacting: AtomicBool::new(false),
        })))
    }

    /// The places that this node may write to. `None` if there are none, or it only reads.
    pub(crate) fn writable(&self) -> Option<&Arc<Places>> {
        self.places.as_ref().filter(|_| !self.settings.read_only)
    }

    /// Returns the start of the day that lies `days` before `now`, so that whole days move.
    fn days_before(&self, now: Timestamp, days: u32) -> Timestamp {
        let then = now.plus_ms(-i64::from(days) * DAY_MS);
        LocalDate::of_entry(then, &self.time_zone).begins(&self.time_zone).unwrap_or(then)
    }

    /// Returns the time of the oldest order that should have moved, and for how long in seconds.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub(crate) fn oldest_due(
        &self,
        view: &CityView,
        now: Timestamp,
    ) -> Result<Option<(Timestamp, i64)>, storage::Error> {
        if self.writable().is_none() {
            return Ok(None);
        }
        let due = self.days_before(now, self.settings.after_days);
        let passed = view.cold_progress()?.passed(ColdKind::Orders);
        let oldest = view.oldest_in(ColdKind::Orders, passed..due)?;
        Ok(oldest.map(|at| (at, due.ms_since(at) / 1_000)))
    }

    /// Reason why this node cannot use a place. `None` if it can.
    pub(crate) fn node_problem(&self, view: &CityView) -> Option<String> {
        let has_moved = view.cold_progress().is_ok_and(|progress| progress.bytes > 0);
        let unset = "records are in cold storage, but `cold.to` is not set on this node";
        self.problem.lock().clone().or((has_moved && self.places.is_none()).then(|| unset.into()))
    }

    /// Warnings for `/health`. Anybody can read them, so they name no place.
    pub(crate) fn warnings(&self, view: &CityView) -> Vec<String> {
        let fails = view.cold_progress().is_ok_and(|progress| progress.problem.is_some());
        let is_in_use = self.places.is_some() || self.keep_private_days.is_some();
        let is_too_early = view.has_rule(Rule::ColdStorage).is_ok_and(|has| !has);
        let all = [
            (self.node_problem(view).is_some(), "this node cannot read cold storage"),
            (fails && is_in_use, "old records cannot be moved to cold storage"),
        ];
        let all = all.into_iter().filter(|(applies, _)| *applies && !is_too_early);
        all.map(|(_, what)| format!("{what}: `fdctl cold status` has the reason"))
            .chain(self.damage())
            .collect()
    }

    /// Describes the last failed check or read. `None` if a full check has passed since.
    pub(crate) fn damage(&self) -> Option<String> {
        self.places.as_ref()?.failed.warning()
    }

    /// Ends a running compaction, so that the node can stop.
    pub(crate) fn end_compaction(&self, reader: &Reader) {
        if self.is_compacting.load(Ordering::SeqCst) {
            reader.end_compactions();
        }
    }
}
