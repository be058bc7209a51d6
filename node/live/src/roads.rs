//! Provides travel times on the roads of the city, and keeps their speeds up to date.
//!
//! The roads are loaded in the background. Until then, and in a city without roads, all times are
//! estimates. Each node learns the speeds for itself, from the positions that all nodes exchange.

mod distances;
mod sample;

use anyhow::Context;
use arc_swap::ArcSwap;
use cluster_config::Config;
use distances::RoadState;
use domain::courier::Vehicle;
use domain::ids::CourierId;
use domain::position::Position;
use domain::time::Timestamp;
use geo_index::{Couriers, Ping};
use node_process::clock;
use node_process::metrics::Metrics;
use roads::{Extract, LiveSpeeds, RoadMap, Sighting, TravelTimes};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant, UNIX_EPOCH};
use storage::Reader;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

/// Interval for reading the positions of the couriers.
const OBSERVE_EVERY: Duration = Duration::from_secs(5);
/// Interval for computing travel times with new speeds.
const APPLY_EVERY: Duration = Duration::from_secs(60);
/// Most couriers whose speeds are measured. This limits the work to a few percent of a core.
const OBSERVED_COURIERS: usize = 1_000;
/// Greatest age of a position that is used, in milliseconds.
const FRESH_MS: i64 = 15_000;
/// Time after the start of a node in which quotes and orders wait for its roads.
const AWAITED_FOR: Duration = Duration::from_secs(3);
/// Subfolder of the data folder that caches the road map prepared from an OpenStreetMap extract.
const PREPARED: &str = "roads";

/// The current travel times of the city. Cheap to clone. The default has no roads.
#[derive(Clone, Debug, Default)]
pub struct CityRoads {
    times: Arc<ArcSwap<TravelTimes>>,
    state: watch::Sender<RoadState>,
}

impl CityRoads {
    /// Travel times with the current speeds.
    pub fn times(&self) -> TravelTimes {
        TravelTimes::clone(&self.times.load())
    }
}

/// Task that loads the roads and then learns their speeds.
#[derive(Debug)]
pub struct RoadKeeper {
    roads: CityRoads,
    couriers: Arc<Couriers>,
    reader: Reader,
    metrics: Metrics,
    /// `None` for the roads of the sample city.
    file: Option<PathBuf>,
    /// Prepared roads from an upload, until they are loaded. They replace `file`.
    uploaded: Option<Vec<u8>>,
    /// False in a simulation, whose couriers are faster than any road.
    learns: bool,
    prepared: PathBuf,
    country: Option<String>,
    centre: Position,
}

impl RoadKeeper {
    /// Creates the task that loads the road map and learns its speeds. `None` if the city has no
    /// roads.
    pub fn of(
        config: &Config,
        roads: &CityRoads,
        couriers: &Arc<Couriers>,
        reader: &Reader,
        metrics: &Metrics,
    ) -> Option<Self> {
        let is_drawn = config.map.file.is_none() && config.city.is_sample();
        if config.map.straight_lines || (config.map.roads.is_none() && !is_drawn) {
            return None;
        }
        Some(Self::new(config, roads, couriers, reader, metrics))
    }

    /// Creates the task for a city that has roads. Loaded ones stay in use until it has its own.
    pub fn new(
        config: &Config,
        roads: &CityRoads,
        couriers: &Arc<Couriers>,
        reader: &Reader,
        metrics: &Metrics,
    ) -> Self {
        if !matches!(*roads.state.borrow(), RoadState::Loaded(_)) {
            roads.state.send_replace(RoadState::Loading(tokio::time::Instant::now() + AWAITED_FOR));
        }
        Self {
            uploaded: None,
            file: config.map.roads.clone(),
            learns: config.dispatch.simulated_speed == 1,
            roads: roads.clone(),
            couriers: Arc::clone(couriers),
            reader: reader.clone(),
            metrics: metrics.clone(),
            prepared: config.node.data_dir.join(PREPARED),
            country: config.city.country().map(str::to_owned),
            centre: config.city.centre.position(),
        }
    }

    /// Uses the content of a file of prepared roads instead of the configured ones.
    #[must_use]
    pub fn with_uploaded(self, file: Vec<u8>) -> Self {
        Self { uploaded: Some(file), ..self }
    }

    /// Runs until `stop`, or until the roads turn out to be unusable.
    pub async fn run(mut self, stop: CancellationToken) {
        self.metrics.roads_in_use(&self.roads.times());
        let uploaded = self.uploaded.take();
        match stop.run_until_cancelled(self.load(uploaded)).await {
            Some(Ok(times)) => {
                self.roads.state.send_replace(RoadState::Loaded(times.clone()));
                self.publish(times);
            }
            Some(Err(error)) => {
                self.roads.state.send_replace(RoadState::Unusable);
                let file = self.file.clone().unwrap_or_default();
                let (file, error) = (file.display(), format!("{error:#}"));
                tracing::error!(%file, error, "map.roads cannot be used; times are estimates");
                return;
            }
            None => return,
        }
        if !self.learns {
            return;
        }
        let (keeper, mut speeds, mut applied) =
            (Arc::new(self), LiveSpeeds::default(), Instant::now());
        while stop.run_until_cancelled(tokio::time::sleep(OBSERVE_EVERY)).await.is_some() {
            let (keeper, applies) = (Arc::clone(&keeper), applied.elapsed() >= APPLY_EVERY);
            if applies {
                applied = Instant::now();
            }
            let round = tokio::task::spawn_blocking(move || {
                keeper.learn(&mut speeds, applies);
                speeds
            });
            speeds = round.await.unwrap_or_default();
        }
    }

    async fn load(&self, uploaded: Option<Vec<u8>>) -> anyhow::Result<TravelTimes> {
        let (file, prepared) = (self.file.clone(), self.prepared.clone());
        let (country, began) = (self.country.clone(), Instant::now());
        let (done, loaded) = tokio::sync::oneshot::channel();
        // Preparing an extract can take minutes. A stopping node does not wait for a plain thread.
        std::thread::Builder::new().name("roads".to_owned()).spawn(move || {
            let map = match uploaded {
                Some(bytes) => RoadMap::from_bytes(&bytes).map_err(anyhow::Error::from),
                None => file.map_or_else(sample::roads, |file| read(&file, &prepared)),
            };
            let times = map.map(|map| TravelTimes::on(map, country.as_deref()));
            let _ = done.send(times);
        })?;
        let times = loaded.await.context("the file contains invalid data")??;
        let (version, ms) = (times.map().map(RoadMap::name), began.elapsed().as_millis());
        tracing::info!(version, ms, "roads are loaded");
        if times.map().is_some_and(RoadMap::is_outdated) {
            tracing::warn!(
                "map.roads is from an older release, so routes may end in tunnels or on bridges: \
                 create it again with `fdctl map roads`"
            );
        }
        if times.nearest(self.centre, Vehicle::Foot, 1).is_empty() {
            tracing::warn!("map.roads has no road near city.centre: is it for another city?");
        }
        Ok(times)
    }

    fn publish(&self, times: TravelTimes) {
        self.metrics.roads_in_use(&times);
        self.roads.times.store(Arc::new(times));
    }

    fn learn(&self, speeds: &mut LiveSpeeds, applies: bool) {
        let (times, now, view) = (self.roads.times(), clock::now(), self.reader.view());
        let on_shift = |id| {
            let courier = view.courier(id).ok().flatten();
            courier.filter(|courier| courier.online).map(|courier| courier.vehicle)
        };
        for seen in sightings(&self.couriers, now, on_shift) {
            speeds.observe(&times, seen);
        }
        if applies && let Some(times) = speeds.apply(&times, now) {
            self.publish(times);
        }
        self.roads.times().make_room_for(self.couriers.len());
    }
}

/// Recent positions of the couriers for which `vehicle_of` returns a vehicle.
fn sightings(
    couriers: &Couriers,
    now: Timestamp,
    vehicle_of: impl Fn(CourierId) -> Option<Vehicle>,
) -> Vec<Sighting> {
    // A speed needs several positions of the same courier. The order of slots never changes, so the
    // same couriers are chosen each time.
    let all = couriers.positions(0..couriers.len()).map(|(ping, _)| ping);
    let fresh = all.filter(|ping| now.ms_since(ping.at) <= FRESH_MS);
    let sighting = |Ping { courier, position, at, .. }| {
        Some(Sighting { courier, vehicle: vehicle_of(courier)?, position, at })
    };
    fresh.filter_map(sighting).take(OBSERVED_COURIERS).collect()
}

/// Reads a prepared road map, or an OpenStreetMap extract. The map made from an extract is cached
/// in the folder `prepared`, and made again if that copy is damaged, has another format or is from
/// another extract.
fn read(file: &Path, prepared: &Path) -> anyhow::Result<RoadMap> {
    if !file.extension().is_some_and(|it| it.eq_ignore_ascii_case("pbf")) {
        return Ok(RoadMap::read(file)?);
    }
    let about = std::fs::metadata(file).map_err(roads::RoadsError::Unreadable)?;
    let changed = about.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
    let copy = prepared.join(format!("{}-{}.roads", about.len(), changed.as_micros()));
    if let Ok(map) = RoadMap::read(&copy)
        && !map.is_outdated()
    {
        return Ok(map);
    }
    tracing::info!(file = %file.display(), "preparing the roads of the extract");
    let map = Extract::read(file, None)?.prepare()?;
    if let Err(error) = keep(&map, prepared, &copy) {
        let error = format!("{error:#}");
        tracing::warn!(error, "the prepared roads cannot be kept for the next start");
    }
    Ok(map)
}

/// Writes the prepared road map to the cache folder and deletes older copies there.
fn keep(map: &RoadMap, folder: &Path, copy: &Path) -> anyhow::Result<()> {
    std::fs::create_dir_all(folder)?;
    for entry in std::fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let stamp = name.strip_suffix(".roads").or(name.strip_suffix(".roads.part"));
        if stamp.is_some_and(|it| it.chars().all(|c| c.is_ascii_digit() || c == '-')) {
            std::fs::remove_file(&path)?;
        }
    }
    map.write(copy)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use geo_index::{Area, Stamp};

    /// OpenStreetMap extract with two streets that lead north from 43.55, -5.92.
    const EXTRACT: &[u8] = include_bytes!("../../../roads/samples/two-streets.osm.pbf");

    #[test]
    fn road_map_from_an_osm_extract_is_cached_and_rebuilt_if_the_cache_is_unusable() {
        let dir = tempfile::tempdir().unwrap();
        let (file, prepared) = (dir.path().join("town.osm.pbf"), dir.path().join(PREPARED));
        let copy = || {
            let files = std::fs::read_dir(&prepared).unwrap().map(|it| it.unwrap().path());
            let [copy] = <[PathBuf; 1]>::try_from(files.collect::<Vec<_>>()).unwrap();
            copy
        };
        std::fs::write(&file, EXTRACT).unwrap();
        let map = read(&file, &prepared).unwrap();
        assert_eq!(map.counts().links, 2);

        let mut other = Extract::read(&file, None).unwrap();
        other.add_way(9, [1, 3], &[("highway", "path")]);
        other.prepare().unwrap().write(&copy()).unwrap();
        assert_eq!(read(&file, &prepared).unwrap().counts().links, 3, "the copy is used");

        for unusable in [&b"fd-roads\x00\x00 of an older release"[..], &map.to_bytes()[..40]] {
            std::fs::write(copy(), unusable).unwrap();
            let error = read(&copy(), &prepared).unwrap_err().to_string();
            assert!(error.contains("create it again with `fdctl map roads`"), "{error}");
            assert_eq!(read(&file, &prepared).unwrap(), map);
            assert_eq!(RoadMap::read(&copy()).unwrap(), map);
        }

        let old = copy();
        std::fs::write(&file, EXTRACT.repeat(2)).unwrap();
        read(&file, &prepared).unwrap();
        assert_ne!(copy(), old, "another extract replaces the copy");
    }

    #[test]
    fn road_speeds_use_only_recent_positions_of_couriers_on_shift() {
        let centre = Position::from_degrees(43.55, -5.92).unwrap();
        let (couriers, now) =
            (Couriers::new(Area::around(centre, 1e5).unwrap()), Timestamp(99_000));
        for (number, age_ms) in [(3, 0), (1, 2_000), (2, FRESH_MS + 1), (4, 0)] {
            let (courier, at) = (CourierId([number; 16]), Timestamp(now.0 - age_ms));
            let (stamp, position) = (Stamp::of_time(0, at), centre);
            let ping = Ping { courier, stamp, at, position, speed_mps: None, heading_deg: None };
            couriers.moved(&ping).unwrap();
        }
        let on_shift = |id: CourierId| (id.0[0] != 4).then_some(Vehicle::Scooter);
        let seen = sightings(&couriers, now, on_shift);
        let seen: Vec<_> = seen.iter().map(|it| (it.courier.0[0], it.at.0)).collect();
        assert_eq!(seen, [(3, 99_000), (1, 97_000)]);
    }
}
