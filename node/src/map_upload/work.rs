//! The task that leads an upload from the first byte of its extract to the new map.

use super::child::{BOUNDARY, ChildTask, EXTRACT, MAP, PARSER, ROADS};
use super::{MapJob, MapRefusal, MapUploads};
use api::setup::map::{MapStage, MapSurvey};
use city_map::Bounds;
use cluster_config::Boundary;
use domain::city::{MapCommand, MapPiece, OpenMapUpload, StoredMapContent};
use domain::limits::{MAP_PIECE_BYTES, MAP_PIECES};
use domain::sealed::Sealed;
use domain::{Actor, Command, Proposal, Verdict};
use node_process::parsers::ParseError;
use serde::de::DeserializeOwned;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::io::AsyncReadExt;
use tokio_util::sync::CancellationToken;

/// Time for which an upload waits for its extract, and again for its boundary.
const ABANDONED_AFTER: Duration = Duration::from_secs(24 * 60 * 60);
/// Width of the map around the boundary, in metres.
const MAP_MARGIN_M: f64 = 1_000.0;
/// Width of the roads around the boundary, in metres. Routes may use a bridge outside.
const ROADS_MARGIN_M: f64 = 3_000.0;
/// Shortest pause after a piece. A slow log gets as long a pause as the piece took.
const PIECE_PAUSE: Duration = Duration::from_millis(50);
const VERDICT_WITHIN: Duration = Duration::from_secs(10);
const PROPOSE_AGAIN: Duration = Duration::from_secs(1);
/// Copies of each piece on a disk: in the log, in the state, and during a compaction.
const COPIES: u64 = 3;
/// Files of a map, in the order of their pieces.
const FILES: [&str; 3] = [BOUNDARY, MAP, ROADS];

impl MapUploads {
    /// Works on the uploads that begin at this node, until `stop`.
    pub(crate) async fn work(self: Arc<Self>, stop: CancellationToken) {
        loop {
            // It is usually absent. Another failure shows when the next upload needs the disk.
            let _ = tokio::fs::remove_dir_all(&self.scratch).await;
            if stop.is_cancelled() {
                return;
            }
            stop.run_until_cancelled(Box::pin(self.next_upload())).await;
            self.job.send_modify(|job| (job.survey, job.boundary) = (None, String::new()));
        }
    }

    pub(super) fn folder(&self, id: u64) -> PathBuf {
        self.scratch.join(id.to_string())
    }

    /// Waits for an upload, and works until the log has ended it, which also kills a child.
    async fn next_upload(&self) {
        let is_here = |upload: &OpenMapUpload| upload.extract.node_id == self.node_id;
        let upload = self.until(|maps| maps.upload.clone().filter(is_here)).await;
        let id = upload.id;
        let ended =
            self.until(|maps| maps.upload.as_ref().is_none_or(|it| it.id != id).then_some(()));
        let working = async {
            if let Err(why) = Box::pin(self.process(&upload)).await {
                // The log takes no entry while the extract fills the disk.
                let _ = tokio::fs::remove_dir_all(&self.scratch).await;
                let failure = Some(why.problem().reason);
                let ending = self.propose(MapCommand::End { id, failure }).await;
                tracing::warn!(id, ?why, ?ending, "an upload gave no map");
            }
            std::future::pending::<()>().await;
        };
        tokio::select! { () = ended => {}, () = working => {} }
    }

    async fn process(&self, upload: &OpenMapUpload) -> Result<(), MapRefusal> {
        let id = upload.id;
        if upload.extract.run != self.run {
            return Err(MapRefusal::Interrupted);
        }
        tokio::fs::create_dir_all(self.folder(id)).await?;
        tokio::fs::write(self.folder(id).join(EXTRACT), b"").await?;
        self.job.send_replace(MapJob { id, bytes: upload.extract.bytes, ..MapJob::default() });
        self.wait_for(MapStage::Reading).await?;
        let (covered, survey): (Bounds, MapSurvey) =
            self.in_child(id, ChildTask::Survey(self.centre), 0..100).await?;
        self.job.send_modify(|job| job.survey = Some(survey));
        let mut problem = None;
        loop {
            self.job.send_modify(|job| {
                (job.progress.stage, job.problem) = (MapStage::Choosing, problem)
            });
            self.wait_for(MapStage::Making).await?;
            match self.make(id, covered).await {
                Ok(content) => return self.store(id, content).await,
                // The extract stays, so that the operator can try another boundary.
                Err(why) => problem = Some(why),
            }
        }
    }

    /// Waits until the operator's requests have brought the upload to a stage.
    async fn wait_for(&self, stage: MapStage) -> Result<(), MapRefusal> {
        let mut jobs = self.job.subscribe();
        let reached = async { jobs.wait_for(|job| job.progress.stage == stage).await.is_ok() };
        let reached = tokio::time::timeout(ABANDONED_AFTER, reached).await;
        reached.map(drop).map_err(|_| MapRefusal::Abandoned)
    }

    /// Writes the files of the map. `covered` is the area of the extract.
    async fn make(&self, id: u64, covered: Bounds) -> Result<StoredMapContent, MapRefusal> {
        let text = self.job.borrow().boundary.clone();
        let polygons = Boundary::parse(&text).map_err(MapRefusal::failed)?.into_polygons();
        let bounds = Bounds::around(polygons.flatten().flatten()).ok_or(MapRefusal::NoBoundary)?;
        tokio::fs::write(self.folder(id).join(BOUNDARY), text).await?;
        let map = ChildTask::Map(bounds.wider(MAP_MARGIN_M).within(covered));
        let (streets, addresses) = self.in_child(id, map, 0..40).await?;
        let roads = ChildTask::Roads(bounds.wider(ROADS_MARGIN_M));
        let roads_km = self.in_child(id, roads, 40..80).await?;
        self.in_child::<()>(id, ChildTask::Trial, 80..85).await?;
        let (mut ends, mut pieces) = ([0; 3], 0);
        for (end, name) in ends.iter_mut().zip(FILES) {
            let bytes = tokio::fs::metadata(self.folder(id).join(name)).await?.len();
            pieces += bytes.div_ceil(MAP_PIECE_BYTES as u64) as u32;
            *end = pieces;
        }
        if pieces > MAP_PIECES {
            return Err(MapRefusal::TooLarge);
        }
        self.check_disk(COPIES * u64::from(pieces) * MAP_PIECE_BYTES as u64)?;
        Ok(StoredMapContent { ends, streets, addresses, roads_km })
    }

    /// Runs a task, whose progress fills a part of the bar.
    async fn in_child<T: DeserializeOwned>(
        &self,
        id: u64,
        task: ChildTask,
        percent: Range<u8>,
    ) -> Result<T, MapRefusal> {
        let input = serde_json::to_vec(&(self.folder(id), &task)).map_err(MapRefusal::failed)?;
        // A node must have room for its map, and beside it for the making of the next one.
        let is_trial = matches!(task, ChildTask::Trial);
        let memory_bytes = if is_trial { self.memory_bytes / 3 * 2 } else { self.memory_bytes };
        self.advance(&percent, 0.0);
        let running = PARSER.run_long(input, memory_bytes, |done| self.advance(&percent, done));
        let result = match running.await {
            Ok(json) => serde_json::from_slice(&json).map_err(MapRefusal::failed)?,
            Err(ParseError::TooCostly) => Err(MapRefusal::Memory),
            Err(ParseError::Damaged) => Err(MapRefusal::Damaged),
            Err(error @ (ParseError::Unavailable(_) | ParseError::Thread(_))) => {
                Err(MapRefusal::failed(error))
            }
        };
        let memory_mib = memory_bytes >> 20;
        result.inspect_err(|why| tracing::warn!(?why, ?task, memory_mib, "a step of a map failed"))
    }

    fn advance(&self, percent: &Range<u8>, done: f64) {
        let more = f64::from(percent.end - percent.start) * done.min(1.0);
        self.job.send_modify(|job| job.progress.percent = percent.start + more as u8);
    }

    /// Sends the files through the log one piece at a time, and then puts them to use.
    async fn store(&self, id: u64, content: StoredMapContent) -> Result<(), MapRefusal> {
        let mut number = 0;
        for (name, end) in FILES.into_iter().zip(content.ends) {
            let mut file = tokio::fs::File::open(self.folder(id).join(name)).await?;
            while number < end {
                let (mut bytes, began) = (Vec::with_capacity(MAP_PIECE_BYTES), Instant::now());
                (&mut file).take(MAP_PIECE_BYTES as u64).read_to_end(&mut bytes).await?;
                let piece = MapPiece { id, number, bytes: Sealed(bytes) };
                self.propose(MapCommand::Store { piece }).await?;
                number += 1;
                self.advance(&(85..100), f64::from(number) / f64::from(content.ends[2]));
                tokio::time::sleep(began.elapsed().clamp(PIECE_PAUSE, PROPOSE_AGAIN)).await;
            }
        }
        self.propose(MapCommand::Switch { id, content }).await
    }

    /// Proposes a command until it is decided, also across a change of the leader.
    async fn propose(&self, command: MapCommand) -> Result<(), MapRefusal> {
        let command = Command::Map(Box::new(command));
        let proposal = Proposal { actor: Actor::System, request_id: "map".to_owned(), command };
        loop {
            match self.city.propose(&proposal, VERDICT_WITHIN).await.map(|it| it.verdict) {
                Ok(Verdict::Yes { .. }) => return Ok(()),
                Ok(Verdict::No(_)) => return Err(MapRefusal::Ended),
                Err(error) => tracing::debug!(%error, "the uploaded map waits for the log"),
            }
            tokio::time::sleep(PROPOSE_AGAIN).await;
        }
    }
}
