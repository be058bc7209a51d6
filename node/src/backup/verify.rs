//! Checks a backup together with the keys of its people.

use super::choosing::only_one;
use super::erasures::Erasures;
use super::key_census::{KeyCensus, read_vault, usable};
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
    /// True if a place for the keys of people is configured.
    has_vault: bool,
    #[serde(skip)]
    has_several: bool,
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
        let histories = archive.histories().await?;
        let (opened, current) = (&histories.opened, histories.current());
        if let Err(error) = only_one(archive, current.clone()).await {
            found.problems.push(error.to_string());
        }
        let newest = current.last().copied();
        // A new leader may have continued the history since it was checked.
        let of_newest = |it: &&RestorableRange| histories.named(&it.history.to_string()) == newest;
        let end = found.spans.iter().rfind(of_newest).copied().filter(|_| newest.is_some());
        match (newest, found.spans.last()) {
            (None, Some(span)) => found.problems.push(format!(
                "{}/open is missing, so restores ignore this city",
                span.incarnation
            )),
            (Some(of), Some(_)) if end.is_none() => {
                let of = of.writer();
                found.problems.push(format!("{of}/base has no intact copy of the state"));
            }
            _ => {}
        }
        let mut state = None;
        if let (Some(scratch), Some(end), Some(newest)) = (scratch, end, newest) {
            let until = ReplayLimit::Index(end.last_index);
            let restored = async {
                let settings = replay::alone(config)?;
                let (of, newest) =
                    replay::before(archive, (&histories, newest), until, scratch, &settings)
                        .await?;
                replay::go_on(archive, &of, &newest, until).await.map(|()| newest)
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
            found
                .problems
                .extend(read_vault(config, opened, &Erasures::default(), &mut keys).await?);
        }
        if let Some(state) = &state {
            found.problems.extend(crate::cold::missing_files(config, state.reader().view()).await?);
        }
        let census = state.map(|state| KeyCensus::of(&state, &keys)).transpose()?;
        let has_vault = config.backup.keys_place().to.is_some();
        found.problems.extend(census.as_ref().and_then(KeyCensus::problem));
        let people_without_key = census.map(|it| it.missing.len());
        Ok(Self { found, people_without_key, has_vault, has_several: current.len() > 1 })
    }

    pub(super) fn in_words(&self) -> String {
        let VerifyReport { spans, bases, segments, problems } = &self.found;
        let has_several = spans.iter().any(|it| it.history != spans[0].history);
        let span = |span: &RestorableRange| {
            let (from, to) = (Timestamp(span.first_ms), Timestamp(span.last_ms));
            let RestorableRange { first_index, last_index, history, .. } = span;
            let of = if has_several { format!(", in history {history}") } else { String::new() };
            format!("Can be restored: {from} to {to}, entries {first_index} to {last_index}{of}")
        };
        let mut text: Vec<String> = spans.iter().map(span).collect();
        text.push(format!("Copies of the state: {bases}, log segments: {segments}"));
        text.extend(self.people_without_key.map(|it| format!("People without their key: {it}")));
        text.extend(problems.iter().map(|problem| format!("Problem: {problem}")));
        text.join("\n")
    }

    /// Fails if the backup is incomplete.
    pub(super) fn verdict(&self) -> anyhow::Result<()> {
        match (self.found.problems.len(), self.found.spans.is_empty()) {
            (0, false) => Ok(()),
            (1, _) if self.has_several => bail!("the backup has several histories: choose one"),
            (0, true) => bail!("the backup has no copy of the state, so nothing can be restored"),
            (count, _) => bail!(
                "the backup is incomplete: problems found: {count}. While the city runs, delete \
                 damaged objects unless the store has locked them. Then run `fdctl backup create`, \
                 so that the city can be restored from now on"
            ),
        }
    }
}
