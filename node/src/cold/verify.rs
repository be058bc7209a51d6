//! Checks the files that the state names, and mends one place from the other.

use super::places::{PlaceError, Places};
use api::cold::{ColdVerified, ColdVerifyRequest};
use archive::cold::ColdError;
use cluster_config::Config;
use domain::cold::{ColdBatch, ColdFile};
use futures_util::future::join_all;
use node_process::secrets;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::CityView;

/// Time after which an answer is given, and the next request continues.
const ANSWER_AFTER: Duration = Duration::from_secs(2);
/// Number of missing files that the check of a backup names.
const NAMED: usize = 20;

impl Places {
    /// Checks batches for about two seconds. `may_write` allows to mend files.
    ///
    /// # Errors
    /// If a place does not answer. Missing and changed files are part of the result.
    pub(crate) async fn verify(
        &self,
        batches: &[Arc<ColdBatch>],
        asked: ColdVerifyRequest,
        may_write: bool,
    ) -> Result<ColdVerified, PlaceError> {
        let (mut found, began) = (ColdVerified::default(), Instant::now());
        if asked.full && asked.fill_empty && may_write && asked.after == 0 {
            self.claim_empty().await?;
        }
        if !batches.is_empty() {
            // Nothing is mended into the empty folder of a disk that is not mounted.
            self.marks().await?;
        }
        for batch in batches {
            let (known, fail) = (found.problems.len(), || self.failed.add(batch.id));
            for (path, file) in batch.files().filter(|_| batch.forgotten_at.is_none()) {
                found.files += 1;
                if asked.full {
                    self.mend(&path, file, may_write, &mut found).await.inspect_err(|_| fail())?;
                } else {
                    found.problems.extend(self.losses(&path, file).await.inspect_err(|_| fail())?);
                }
            }
            if asked.full && !batch.blocks.is_empty() {
                // Intact files are of no use without their key.
                let opened = self.read_block(0, (batch, 0)).await.err();
                found.problems.extend(opened.filter(|it| !it.is_loss()).map(|it| it.to_string()));
            }
            if found.problems.len() > known {
                fail();
            }
            found.next_after = Some(batch.id);
            if began.elapsed() >= ANSWER_AFTER {
                return Ok(found);
            }
        }
        if batches.is_empty() && asked.after == 0 {
            found.problems.extend(self.marks().await.err().map(|error| error.to_string()));
        }
        Ok(found)
    }

    /// Marks an empty place as this city's, if the other one is.
    async fn claim_empty(&self) -> Result<(), PlaceError> {
        let mut empty = Vec::new();
        for (setting, place) in &self.all {
            if self.mark_of(place).await.map_err(PlaceError::of(setting))?.is_none() {
                empty.push((setting, place));
            }
        }
        if let ([(setting, place)], 2) = (&*empty, self.all.len()) {
            self.claim(place).await.map_err(PlaceError::of(setting))?;
        }
        Ok(())
    }

    /// Describes each place that lacks a file, or has it in another length.
    async fn losses(&self, path: &str, file: ColdFile) -> Result<Vec<String>, PlaceError> {
        let checks = self.all.iter().map(async |(setting, place)| {
            place.check(path, file.bytes).await.map_err(PlaceError::of(setting))
        });
        let errors = join_all(checks).await.into_iter().filter_map(Result::err);
        errors
            .map(|error| if error.is_loss() { Ok(error.to_string()) } else { Err(error) })
            .collect()
    }

    async fn mend(
        &self,
        path: &str,
        file: ColdFile,
        may_write: bool,
        found: &mut ColdVerified,
    ) -> Result<(), PlaceError> {
        let copies = self.read_each(path, file).await;
        let intact = copies.iter().flatten().next().filter(|_| may_write);
        for ((setting, place), copy) in self.all.iter().zip(&copies) {
            let Err(error) = copy else { continue };
            if !error.is_loss() {
                return Err(error.clone());
            }
            let Some(bytes) = intact else {
                found.problems.push(error.to_string());
                continue;
            };
            place.write(path, bytes.to_vec()).await.map_err(PlaceError::of(setting))?;
            place.read(path, &file.hash.0).await.map_err(PlaceError::of(setting))?;
            found.mended.push(error.to_string());
        }
        Ok(())
    }
}

/// Describes the files that a restored state names, and that a place lacks.
///
/// # Errors
/// If the state, the keys or the credentials cannot be read.
pub(crate) async fn missing_files(config: &Config, view: CityView) -> anyhow::Result<Vec<String>> {
    let batches =
        view.cold_batches(0).filter(|it| !it.as_ref().is_ok_and(|it| it.blocks.is_empty()));
    let named = batches.map(|batch| Ok(Vec::from_iter(batch?.files())));
    let named = named.collect::<Result<Vec<_>, storage::Error>>()?.concat();
    if named.is_empty() {
        return Ok(Vec::new());
    }
    let Some(places) = Places::of(config, &secrets::of_city(config)?.0)? else {
        return Ok(vec!["records are in cold storage, but `cold.to` is not set".to_owned()]);
    };
    let mut problems = Vec::from_iter(places.marks().await.err().map(|error| error.to_string()));
    for (setting, place) in places.all.iter().filter(|_| problems.is_empty()).collect::<Vec<_>>() {
        let listed = place.list().await.map_err(PlaceError::of(setting))?;
        let sizes =
            std::collections::BTreeMap::from_iter(listed.into_iter().map(|it| (it.path, it.bytes)));
        let lost = named.iter().filter_map(|(path, file)| match sizes.get(path) {
            None => Some(ColdError::Missing(path.clone())),
            Some(bytes) => (*bytes != file.bytes).then(|| ColdError::Damaged(path.clone())),
        });
        problems.extend(lost.take(NAMED).map(|error| format!("{setting}: {error}")));
    }
    Ok(problems)
}
