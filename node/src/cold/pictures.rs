//! Deletes old private pictures, and public ones that nothing shows, on the leader.

use super::ColdTask;
use domain::cold::{ColdCommand, DatePictures, DropPictures, is_picture_needed};
use domain::image::ImageHash;
use domain::limits::PICTURES_AT_ONCE;
use domain::time::Timestamp;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::{CityView, DatedPicture, PictureClass};

/// Gives the pictures of an upgraded city their dates, from the audit chain.
pub(super) async fn date(task: &ColdTask) -> anyhow::Result<()> {
    let now = task.clock.now();
    while let Some(command) = task.read(move |view| next_dates(&view, now)).await? {
        task.propose(ColdCommand::DatePictures(command)).await?;
    }
    Ok(())
}

fn next_dates(view: &CityView, now: Timestamp) -> anyhow::Result<Option<DatePictures>> {
    let founder = view.city()?.map(|city| view.account(city.founder)).transpose()?.flatten();
    let is_new = founder
        .zip(view.level()?.and_then(|it| it.start_of(domain::Rule::ColdStorage)))
        .is_some_and(|(it, start)| start < it.created_index);
    let progress = view.cold_progress()?;
    if progress.is_dated || is_new {
        return Ok(None);
    }
    let (mut dates, mut upto) = (Vec::new(), None);
    for image in view.pictures_after(progress.dated_upto).take(PICTURES_AT_ONCE) {
        let image = image?;
        if image.stored_at.is_none() {
            dates.push((image.hash, view.audit(image.revision)?.map_or(now, |entry| entry.at)));
        }
        upto = Some(image.hash);
    }
    Ok(Some(DatePictures { dates, upto }))
}

/// Deletes the private pictures from before a time.
pub(super) async fn drop_private(task: &ColdTask, before: Timestamp) -> anyhow::Result<()> {
    for class in [PictureClass::Private, PictureClass::Moved] {
        drop_class(task, (class, before), Arc::default(), 0).await?;
    }
    Ok(())
}

/// Deletes the public pictures from before a time that nothing shows. Reads all dishes.
pub(super) async fn drop_unused(task: &ColdTask, before: Timestamp) -> anyhow::Result<()> {
    let old = (PictureClass::Public, before);
    let has_unused = task.read(move |view| {
        let has_old = view.pictures_before(old.0, None, before).next().is_some();
        Ok(has_old && !next_unneeded(&view, old, None, &view.shown_pictures()?)?.is_empty())
    });
    if has_unused.await? {
        let unused_at = task.propose(ColdCommand::Begin).await?;
        let shown = task.read(|view| Ok(view.shown_pictures()?)).await?;
        drop_class(task, old, Arc::new(shown), unused_at).await?;
    }
    Ok(())
}

async fn drop_class(
    task: &ColdTask,
    old: (PictureClass, Timestamp),
    shown: Arc<BTreeSet<ImageHash>>,
    unused_at: u64,
) -> anyhow::Result<()> {
    let mut after = None;
    loop {
        let shown = Arc::clone(&shown);
        let found = task.read(move |view| next_unneeded(&view, old, after, &shown)).await?;
        after = found.last().copied();
        if found.is_empty() {
            return Ok(());
        }
        task.majority_agrees().await?;
        let hashes = found.into_iter().map(|(_, hash)| hash).collect();
        let command = DropPictures { hashes, before: old.1, unused_at };
        task.propose(ColdCommand::DropPictures(command)).await?;
    }
}

/// Returns the next old pictures that nothing shows or needs.
fn next_unneeded(
    view: &CityView,
    (class, before): (PictureClass, Timestamp),
    after: Option<DatedPicture>,
    shown: &BTreeSet<ImageHash>,
) -> anyhow::Result<Vec<DatedPicture>> {
    let mut found = Vec::new();
    for dated in view.pictures_before(class, after, before) {
        let dated = dated?;
        if !shown.contains(&dated.1)
            && let Some(image) = view.image(dated.1)?
            && !is_picture_needed(view, &image)?
        {
            found.push(dated);
        }
        if found.len() == PICTURES_AT_ONCE {
            break;
        }
    }
    Ok(found)
}
