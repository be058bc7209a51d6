//! Makes the city's map, roads and boundary from an uploaded OpenStreetMap extract
//! (docs/adr/0023-city-map.md).
//!
//! The node at which an upload begins keeps the extract, and the others pass requests on to it
//! (`steps.rs`). It runs the children of `child.rs`, and stores their files through the log
//! (`work.rs`). Every node then loads them from its own state (`loading.rs`).

pub(crate) mod boundary;
mod child;
mod loading;
mod refusal;
mod steps;
mod work;

pub(crate) use child::PARSER;
pub(crate) use loading::MapLoader;
pub(crate) use refusal::MapRefusal;
pub(crate) use steps::{JobState, UploadStep, is_map_question};

use api::setup::map::{MapProgress, MapSurvey};
use cluster_config::Config;
use domain::city::{UploadedExtract, UploadedMaps};
use domain::position::Position;
use raft::CityHandle;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use storage::Reader;
use tokio::sync::watch;

/// Subfolder of the data folder for the extract and the files that are made from it.
const SCRATCH: &str = "map-upload";
/// Shortest time between two looks at the stored record in a busy city.
const LOOK_PAUSE: Duration = Duration::from_millis(100);

/// This node's part in uploads of the map.
#[derive(Debug)]
pub(crate) struct MapUploads {
    city: CityHandle,
    reader: Reader,
    node_id: u64,
    /// Random number that tells uploads of this run from those before a restart.
    run: u64,
    scratch: PathBuf,
    centre: Position,
    memory_bytes: u64,
    /// Keys of the node's file that win over an upload.
    pub(crate) set_in_file: Vec<String>,
    job: watch::Sender<MapJob>,
    /// Id of the map that this node has loaded, or 0.
    loaded: AtomicU64,
}

/// The upload whose extract this node has.
#[derive(Debug, Default)]
struct MapJob {
    /// Id of the upload, or 0.
    id: u64,
    bytes: u64,
    progress: MapProgress,
    survey: Option<MapSurvey>,
    /// The chosen boundary as GeoJSON.
    boundary: String,
    /// Reason why the last boundary gave no map.
    problem: Option<MapRefusal>,
}

impl MapUploads {
    pub(crate) fn of(config: &Config, city: &CityHandle, reader: &Reader) -> Arc<Self> {
        let keys = [
            ("map.file", config.map.file.is_some()),
            ("map.roads", config.map.roads.is_some()),
            ("map.straight_lines", config.map.straight_lines),
            ("city.boundary", config.city.boundary.is_some()),
        ];
        Arc::new(Self {
            city: city.clone(),
            reader: reader.clone(),
            node_id: config.node.id,
            run: RandomState::new().hash_one(SCRATCH),
            scratch: config.node.data_dir.join(SCRATCH),
            centre: config.city.centre.position(),
            memory_bytes: config.node.memory().child_bytes(),
            set_in_file: keys.iter().filter(|it| it.1).map(|it| it.0.to_owned()).collect(),
            job: watch::Sender::default(),
            loaded: AtomicU64::new(0),
        })
    }

    /// Describes an extract that this node is to receive.
    pub(crate) fn extract(&self, name: String, bytes: u64) -> UploadedExtract {
        UploadedExtract { name, bytes, node_id: self.node_id, run: self.run }
    }

    /// Checks that the disk can take more bytes, and still has the room that the log needs.
    pub(crate) fn check_disk(&self, bytes: u64) -> Result<(), MapRefusal> {
        match self.city.status().disk {
            Some(disk) if disk.free_bytes < disk.needed_bytes + bytes => Err(MapRefusal::DiskFull),
            Some(_) | None => Ok(()),
        }
    }

    pub(crate) fn has_loaded(&self, id: u64) -> bool {
        self.loaded.load(Ordering::Acquire) == id
    }

    /// Waits until `wanted` finds something in the stored record.
    async fn until<T>(&self, wanted: impl Fn(&UploadedMaps) -> Option<T>) -> T {
        let mut applied = self.city.applied_watch();
        loop {
            applied.mark_unchanged();
            let stored = self.reader.view().uploaded_maps().ok().flatten();
            if let Some(found) = stored.and_then(|maps| wanted(&maps)) {
                return found;
            }
            tokio::time::sleep(LOOK_PAUSE).await;
            if applied.changed().await.is_err() {
                return std::future::pending().await;
            }
        }
    }
}
