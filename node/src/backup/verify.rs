//! Checks a backup together with the keys of its people.

use super::key_census::{KeyCensus, NO_VAULT, read_vault, usable};
use super::replay;
use anyhow::bail;
use archive::{Archive, Depth, RestorableRange, VerifyReport};
use cluster_config::Config;
use domain::time::Timestamp;
use node_people::vault::MergedKeys;
use raft::ReplayLimit;
use serde::Serialize;
use std::path::Path;

/// Result of a check.
#[derive(Debug, Serialize)]
pub(super) struct Verification {
    #[serde(flatten)]
    found: VerifyReport,
    /// Number of people whose key is not in the backup. `None` if they were not counted.
    people_without_key: Option<usize>,
    /// Whether `backup.vault` is configured. Otherwise the keys are left out on purpose.
    has_vault: bool,
}

impl Verification {
    /// Checks the backup. With `scratch`, reads every file, and restores the newest state there to
    /// look up the key of each person.
    ///
    /// # Errors
    /// If a place does not answer. Missing and damaged objects are part of the result.
    pub(super) async fn of(
        archive: &Archive,
        config: &Config,
        scratch: Option<&Path>,
    ) -> anyhow::Result<Self> {
        let mut found = archive.verify(scratch.map_or(Depth::Files, |_| Depth::Bytes)).await?;
        let opened = archive.opened().await?;
        let end = found.spans.iter().rfind(|it| Some(&it.incarnation) == opened.last()).copied();
        match (opened.last(), found.spans.last()) {
            (None, Some(span)) => found.problems.push(format!(
                "{}/open is missing, so restores ignore this city",
                span.incarnation
            )),
            (Some(of), Some(_)) if end.is_none() => {
                found.problems.push(format!("{of}/base has no intact copy of the state"));
            }
            _ => {}
        }
        let mut state = None;
        if let Some((scratch, end)) = scratch.zip(end) {
            let until = ReplayLimit::Index(end.last_index);
            let restored = async {
                let (of, newest) = replay::before(archive, &opened, until, scratch).await?;
                replay::go_on(archive, of, &newest, until).await.map(|()| newest)
            };
            match restored.await {
                Ok(newest) => state = Some(newest),
                Err(error) => found.problems.push(format!("a trial restore fails: {error:#}")),
            }
        }
        let mut keys = MergedKeys::default();
        if state.is_some() {
            keys = usable(config, keys)?;
        }
        if !opened.is_empty() {
            found.problems.extend(read_vault(config, &opened, &mut keys).await?);
        }
        if let Some(state) = &state {
            found.problems.extend(crate::cold::missing_files(config, state.reader().view()).await?);
        }
        let census = state.map(|state| KeyCensus::of(&state, &keys)).transpose()?;
        let has_vault = config.backup.vault.to.is_some();
        found.problems.extend(census.as_ref().and_then(KeyCensus::problem).filter(|_| has_vault));
        Ok(Self { found, people_without_key: census.map(|it| it.missing.len()), has_vault })
    }

    pub(super) fn in_words(&self) -> String {
        let VerifyReport { spans, bases, segments, problems } = &self.found;
        let span = |span: &RestorableRange| {
            let (from, to) = (Timestamp(span.first_ms), Timestamp(span.last_ms));
            let RestorableRange { first_index, last_index, .. } = span;
            format!("Can be restored: {from} to {to}, entries {first_index} to {last_index}")
        };
        let mut text: Vec<String> = spans.iter().map(span).collect();
        text.push(format!("Copies of the state: {bases}, log segments: {segments}"));
        text.extend(self.people_without_key.map(|it| format!("People without their key: {it}")));
        text.extend((!self.has_vault).then(|| NO_VAULT.to_owned()));
        text.extend(problems.iter().map(|problem| format!("Problem: {problem}")));
        text.join("\n")
    }

    /// Fails if the backup is incomplete.
    pub(super) fn verdict(&self) -> anyhow::Result<()> {
        match (self.found.problems.len(), self.found.spans.is_empty()) {
            (0, false) => Ok(()),
            (0, true) => bail!("the backup has no copy of the state, so nothing can be restored"),
            (count, _) => bail!(
                "the backup is incomplete: problems found: {count}. While the city runs, delete \
                 damaged objects, then run `fdctl backup create`, so that the city can be restored \
                 from now on"
            ),
        }
    }
}
