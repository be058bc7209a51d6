//! Cold storage on a node ([`domain::cold`] has the rules). Every node reads the places (reads.rs).
//! The leader chooses old records (choose.rs), writes their files (files.rs, tables.rs), moves them
//! (mover.rs), and deletes old pictures (pictures.rs). task.rs decides when, and agreement.rs
//! whether the other nodes consent.

mod agreement;
mod catalogs;
mod choose;
mod failures;
mod files;
mod keys;
mod mover;
mod pictures;
mod places;
mod reads;
mod space;
mod tables;
mod task;
mod verify;

pub(crate) use places::{Places, catalog_of, check_apart};
pub(crate) use reads::attach_reader;
pub(crate) use task::ColdTask;
pub(crate) use verify::missing_files;

use crate::places::{Exposure, is_spread};
use crate::setup::Setup;
use cluster_config::Config;
use domain::Rule;
use domain::calendar::LocalDate;
use domain::cold::ColdKind;
use domain::setup::SetupPart;
use domain::time::{DAY_MS, Timestamp};
use node_process::metrics::Metrics;
use parking_lot::Mutex;
use raft::CityHandle;
use reads::ReadPlaces;
use std::sync::Arc;
use storage::{CityView, Reader};

/// Cold storage of a node, which follows the settings in the desk. Cheap to clone.
#[derive(Clone)]
pub(crate) struct ColdStorage {
    setup: Setup,
    city_key: [u8; 32],
    reader: Reader,
    metrics: Metrics,
    read_places: ReadPlaces,
    current: Arc<Mutex<Arc<SharedCold>>>,
}

/// One version of the settings and places, and what this node knows about them.
#[derive(Debug)]
pub(crate) struct SharedCold {
    pub(crate) settings: cluster_config::Cold,
    pub(crate) keep_private_days: Option<u32>,
    /// `None` if none is configured.
    pub(crate) places: Option<Arc<Places>>,
    time_zone: String,
    /// Reason why this node cannot use a place.
    problem: Mutex<Option<String>>,
    /// Warning about the folders, as of the last check.
    exposure: Mutex<Option<String>>,
}

impl std::fmt::Debug for ColdStorage {
    /// Leaves out the keys.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("ColdStorage")
    }
}

impl ColdStorage {
    /// Reads the settings, and lets `reader` read the places. They need not answer yet.
    ///
    /// # Errors
    /// If the node's file names a place whose keys or credentials cannot be read.
    pub(crate) fn open(
        setup: &Setup,
        city_key: &[u8; 32],
        reader: &Reader,
        metrics: &Metrics,
    ) -> anyhow::Result<Self> {
        let storage = Self {
            setup: setup.clone(),
            city_key: *city_key,
            reader: reader.clone(),
            metrics: metrics.clone(),
            read_places: ReadPlaces::default(),
            current: Arc::new(Mutex::new(SharedCold::new(setup.file(), None))),
        };
        *storage.current.lock() = SharedCold::new(setup.file(), storage.attach(setup.file())?);
        storage.current();
        Ok(storage)
    }

    /// Returns the settings and places as of the last applied entry.
    pub(crate) fn current(&self) -> Arc<SharedCold> {
        let mut current = self.current.lock();
        let config = self.setup.current();
        if current.settings != config.cold {
            let places = self.attach(&config);
            self.setup.report(SetupPart::Cold, places.as_ref().err().map(|it| format!("{it:#}")));
            *current = SharedCold::new(&config, places.unwrap_or_default());
        }
        Arc::clone(&current)
    }

    fn attach(&self, config: &Config) -> anyhow::Result<Option<Arc<Places>>> {
        let places = Places::of(config, &self.city_key)?;
        if let Some(places) = &places {
            places.failed.keep_in(&config.node.data_dir);
            self.read_places.set(places, &self.reader, Some(self.metrics.clone()))?;
        }
        Ok(places)
    }

    /// Returns true if the desk decides about the places, since the node's file names none.
    pub(crate) fn is_entered(&self) -> bool {
        self.setup.file().cold.place.to.is_none()
    }

    /// Returns true if the files may belong to another city. A restored copy brings entered places
    /// along, so it only reads them while it is closed.
    pub(crate) fn is_read_only(&self) -> bool {
        let is_closed = || matches!(self.reader.view().city(), Ok(Some(it)) if it.is_closed());
        let now = self.current();
        now.settings.read_only || (now.places.is_some() && self.is_entered() && is_closed())
    }

    /// Warnings for `/health`. Anybody can read them, so they name no place.
    pub(crate) fn warnings(&self) -> Vec<String> {
        self.current().warnings(&self.reader.view())
    }

    /// Returns the one of [`Self::warnings`] that is about the choice of folders.
    pub(crate) fn exposure_warning(&self) -> Option<String> {
        self.current().exposure.lock().clone()
    }

    /// Judges the folders that were chosen in the desk.
    fn exposure(&self, city: &CityHandle) -> Option<String> {
        self.is_entered().then(|| Exposure::of_cold(&self.setup.current(), is_spread(city)))?
    }
}

impl SharedCold {
    fn new(config: &Config, places: Option<Arc<Places>>) -> Arc<Self> {
        Arc::new(Self {
            settings: config.cold.clone(),
            keep_private_days: config.pictures.keep_private_days,
            places,
            time_zone: config.city.time_zone.clone(),
            problem: Mutex::default(),
            exposure: Mutex::default(),
        })
    }

    /// The places that this node may write to. `None` if there are none, or it only reads.
    pub(crate) fn writable(&self) -> Option<&Arc<Places>> {
        self.places.as_ref().filter(|_| !self.settings.read_only)
    }

    /// Returns true if other settings keep all of these places, perhaps with new credentials.
    pub(crate) fn stays_in(&self, other: &cluster_config::Cold) -> bool {
        self.settings.places().all(|(_, old)| {
            other.places().any(|(_, new)| old.to == new.to && old.endpoint == new.endpoint)
        })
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

    fn warnings(&self, view: &CityView) -> Vec<String> {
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
            .chain(self.exposure.lock().clone())
            .collect()
    }

    /// Describes the last failed check or read. `None` if a full check has passed since.
    pub(crate) fn damage(&self) -> Option<String> {
        self.places.as_ref()?.failed.warning()
    }
}
