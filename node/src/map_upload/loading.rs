//! Puts the stored map, roads and boundary to use on this node, at its start and at each change.

use super::MapUploads;
use anyhow::Context;
use cluster_config::{Boundary, Config};
use domain::limits::MAP_PIECE_BYTES;
use geo_index::Couriers;
use node_derived::lists::kitchens::Kitchens;
use node_derived::maps::CityMap;
use node_live::roads::{CityRoads, RoadKeeper};
use node_process::metrics::Metrics;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio_util::sync::CancellationToken;

/// The parts of a node that follow the uploaded map. Files in `config` win over it.
pub(crate) struct MapLoader {
    pub(crate) uploads: Arc<MapUploads>,
    pub(crate) config: Config,
    pub(crate) map: CityMap,
    pub(crate) kitchens: Arc<Kitchens>,
    pub(crate) roads: CityRoads,
    pub(crate) couriers: Arc<Couriers>,
    pub(crate) metrics: Metrics,
}

impl MapLoader {
    /// Loads map and boundary at once. Returns the task that keeps the roads and follows changes.
    pub(crate) fn start(self, stop: CancellationToken) -> impl Future<Output = ()> + Send {
        let (mut id, uploaded) = self.load();
        let Self { config, roads, couriers, metrics, uploads, .. } = &self;
        let keeper =
            uploaded.or_else(|| RoadKeeper::of(config, roads, couriers, &uploads.reader, metrics));
        let loader = Arc::new(self);
        async move {
            let begin = |keeper: RoadKeeper| {
                let replaced = stop.child_token();
                (tokio::spawn(keeper.run(replaced.clone())), replaced)
            };
            let mut running = keeper.map(begin);
            loop {
                let changed = loader.uploads.until(move |maps| {
                    maps.current.as_ref().map(|it| it.id).filter(|newest| *newest != id)
                });
                let Some(newest) = stop.run_until_cancelled(changed).await else { break };
                let loading = Arc::clone(&loader);
                let loaded = tokio::task::spawn_blocking(move || loading.load()).await;
                let (loaded, keeper) = loaded.unwrap_or_default();
                id = loaded.max(newest);
                let Some(keeper) = keeper else { continue };
                if let Some((task, replaced)) = running.take() {
                    replaced.cancel();
                    // Its last round must not publish the old roads after the new ones.
                    let _ = task.await;
                }
                running = Some(begin(keeper));
            }
            if let Some((task, _)) = running {
                let _ = task.await;
            }
        }
    }

    /// Loads the stored map. Returns its id or 0, and the task for its roads if they are used.
    fn load(&self) -> (u64, Option<RoadKeeper>) {
        self.try_load().unwrap_or_else(|error| {
            let error = format!("{error:#}");
            tracing::error!(error, "the uploaded map cannot be used: upload an extract again");
            (0, None)
        })
    }

    fn try_load(&self) -> anyhow::Result<(u64, Option<RoadKeeper>)> {
        let Self { config, roads, couriers, metrics, uploads, .. } = self;
        let view = uploads.reader.view();
        let Some(stored) = view.uploaded_maps()?.and_then(|maps| maps.current.clone()) else {
            return Ok((0, None));
        };
        let file = |pieces: Range<u32>| -> anyhow::Result<Vec<u8>> {
            let mut bytes = Vec::with_capacity(pieces.len() * MAP_PIECE_BYTES);
            for number in pieces {
                let piece = view.map_piece(stored.id, number)?.context("a piece is missing")?;
                bytes.extend_from_slice(&piece.bytes.0);
            }
            Ok(bytes)
        };
        let [boundary, map, end] = stored.content.ends;
        if config.city.boundary.is_none() {
            self.kitchens.set_boundary(Boundary::parse(&String::from_utf8(file(0..boundary)?)?)?);
        }
        if config.map.file.is_none() {
            self.map.replace(file(boundary..map)?, config)?;
        }
        let uses_roads = config.map.roads.is_none() && !config.map.straight_lines;
        let keeper = uses_roads.then(|| file(map..end)).transpose()?.map(|file| {
            RoadKeeper::new(config, roads, couriers, &uploads.reader, metrics).with_uploaded(file)
        });
        uploads.loaded.store(stored.id, Ordering::Release);
        tracing::info!(id = stored.id, "the uploaded map is loaded");
        Ok((stored.id, keeper))
    }
}
