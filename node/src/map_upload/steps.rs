//! Carries out the steps of an upload at the node that has its extract, whichever node was asked.

use super::child::EXTRACT;
use super::{MapRefusal, MapUploads};
use api::setup::map::{MapProgress, MapStage, MapSurvey};
use bytes::Bytes;
use domain::city::OpenMapUpload;
use raft::PeerQuestion;
use serde::{Deserialize, Serialize};
use std::os::unix::fs::FileExt;
use std::time::Duration;

/// First bytes of a question about an upload. One line of JSON and the data of the step follow.
const QUESTION: &[u8] = b"map ";
/// Longest wait for the node that has the extract.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);

/// Request to the node that has the extract. Each may be repeated.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) enum UploadStep {
    Progress,
    Survey,
    /// Writes the data into the extract.
    Write {
        offset: u64,
    },
    /// Makes the map. The data is the boundary.
    Make,
}

/// State of an upload after a step.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct JobState {
    pub(crate) progress: MapProgress,
    pub(crate) problem: Option<MapRefusal>,
    /// `None` unless the step has asked for it and the extract is read.
    pub(crate) survey: Option<MapSurvey>,
}

pub(crate) fn is_map_question(question: &PeerQuestion) -> bool {
    question.body.starts_with(QUESTION)
}

impl MapUploads {
    /// Carries out a step. `None` if the node with the extract does not answer.
    pub(crate) async fn step(
        &self,
        upload: &OpenMapUpload,
        step: UploadStep,
        data: Bytes,
    ) -> Option<Result<JobState, MapRefusal>> {
        if upload.extract.node_id == self.node_id {
            return self.step_here(upload.id, step, data).await;
        }
        let line = serde_json::to_vec(&(upload.id, step)).ok()?;
        let question = [QUESTION, &line[..], &b"\n"[..], &data[..]].concat();
        let answer = self.city.ask(upload.extract.node_id, question.into(), ANSWER_WITHIN).await?;
        serde_json::from_slice(&answer).ok()
    }

    /// Carries out a step for another node. `None` if that gets no answer.
    pub(crate) async fn answer(&self, PeerQuestion { body, reply }: PeerQuestion) -> Option<()> {
        let end = body.iter().position(|byte| *byte == b'\n')?;
        let (id, step) = serde_json::from_slice(body.get(QUESTION.len()..end)?).ok()?;
        let result = self.step_here(id, step, body.slice(end + 1..)).await?;
        reply.send(serde_json::to_vec(&result).ok()?.into()).ok()
    }

    async fn step_here(
        &self,
        id: u64,
        step: UploadStep,
        data: Bytes,
    ) -> Option<Result<JobState, MapRefusal>> {
        // The job begins a moment after its entry of the log.
        let mut jobs = self.job.subscribe();
        let begun = async { jobs.wait_for(|job| job.id >= id).await.is_ok() };
        tokio::time::timeout(ANSWER_WITHIN, begun).await.ok()?;
        let done = match step {
            _ if self.job.borrow().id != id => Err(MapRefusal::Ended),
            UploadStep::Progress | UploadStep::Survey => Ok(()),
            UploadStep::Write { offset } => self.write(id, offset, data).await,
            UploadStep::Make => self.choose(&String::from_utf8_lossy(&data)),
        };
        let job = self.job.borrow();
        let survey = job.survey.as_ref().filter(|_| matches!(step, UploadStep::Survey)).cloned();
        Some(done.map(|()| JobState { progress: job.progress, problem: job.problem, survey }))
    }

    async fn write(&self, id: u64, offset: u64, data: Bytes) -> Result<(), MapRefusal> {
        let (bytes, received) = {
            let job = self.job.borrow();
            (job.bytes, job.progress.received)
        };
        let end = offset.saturating_add(data.len() as u64);
        if offset > received || end > bytes {
            return Err(MapRefusal::OutOfTurn);
        }
        if end <= received {
            return Ok(());
        }
        self.check_disk(bytes - received)?;
        let path = self.folder(id).join(EXTRACT);
        let writing = tokio::task::spawn_blocking(move || -> Result<(), MapRefusal> {
            let file = std::fs::File::options().write(true).open(path);
            let file = file.map_err(|_| MapRefusal::Ended)?;
            file.write_all_at(&data, offset)?;
            // Hundreds of unwritten megabytes would delay the next sync of the log.
            Ok(file.sync_data()?)
        });
        writing.await.map_err(MapRefusal::failed)??;
        self.job.send_modify(|job| {
            if job.id == id && job.progress.received < end {
                let stage = if end == bytes { MapStage::Reading } else { MapStage::Receiving };
                let percent = (end * 100 / bytes % 100) as u8;
                job.progress = MapProgress { stage, percent, received: end };
            }
        });
        Ok(())
    }

    fn choose(&self, boundary: &str) -> Result<(), MapRefusal> {
        let mut result = Ok(());
        self.job.send_modify(|job| match job.progress.stage {
            MapStage::Choosing => {
                (job.boundary, job.problem) = (boundary.to_owned(), None);
                (job.progress.stage, job.progress.percent) = (MapStage::Making, 0);
            }
            MapStage::Making if job.boundary == boundary => {}
            MapStage::Receiving | MapStage::Reading | MapStage::Making => {
                result = Err(MapRefusal::OutOfTurn);
            }
        });
        result
    }
}
