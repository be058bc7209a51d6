//! Deletes old private pictures, and public ones that nothing shows. The configuration of the nodes
//! sets the age.

use super::{ColdCase, ColdProgress};
use crate::command::Command;
use crate::entry::Stamp;
use crate::field;
use crate::image::{Image, ImageHash};
use crate::limits::{PICTURE_ORDERS, PICTURES_AT_ONCE};
use crate::outcome::{Changes, Outcome, Stop, Verdict, Write};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{OrderOwner, Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Gives pictures from below feature level 3 the time of their upload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DatePictures {
    pub dates: Vec<(ImageHash, Timestamp)>,
    /// Last picture that was checked. `None` if there are no more.
    pub upto: Option<ImageHash>,
}

/// Deletes those of some pictures that are older than a time, and not needed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropPictures {
    pub hashes: Vec<ImageHash>,
    pub before: Timestamp,
    /// Log index of a [`Begin`](super::ColdCommand::Begin) after which no dish, restaurant or logo
    /// showed the public ones. 0 keeps all public pictures.
    pub unused_at: u64,
}

/// Returns true if a picture belongs to an order that is not settled, such as a disputed one.
///
/// # Errors
/// If the state cannot be read.
pub fn is_picture_needed(city: &impl View, image: &Image) -> Result<bool, Unreadable> {
    for id in city.newest_orders(OrderOwner::Customer(image.keyed_to()), PICTURE_ORDERS)? {
        let Some(case) = ColdCase::load(city, id)? else { continue };
        let claims = case.claims(city)?;
        let shows = case.proofs().contains(&image.hash)
            || claims.iter().any(|claim| claim.photos.contains(&image.hash));
        if shows && !case.is_settled(&claims) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(super) fn date(city: &impl View, stamp: &Stamp, it: DatePictures) -> Result<Outcome, Stop> {
    let mut progress = ColdProgress::of(city)?;
    if progress.is_dated || (it.upto.is_some() && it.upto <= progress.dated_upto) {
        return Err(Stop::Repeated(stamp.index));
    }
    field::length("/dates", it.dates.len(), 0..=PICTURES_AT_ONCE)?;
    let mut changes = Changes::new(stamp);
    for (hash, at) in it.dates {
        if let Some(image) = city.image(hash)?.filter(|image| image.stored_at.is_none()) {
            let dated = Image { stored_at: Some(at), ..Arc::unwrap_or_clone(image) };
            changes.write(Write::Image(Arc::new(dated)));
        }
    }
    (progress.dated_upto, progress.is_dated) = (it.upto, it.upto.is_none());
    Ok(progress.save(changes))
}

pub(super) fn drop_old(
    city: &impl View,
    stamp: &Stamp,
    command: &DropPictures,
) -> Result<Outcome, Stop> {
    field::length("/hashes", command.hashes.len(), 1..=PICTURES_AT_ONCE)?;
    if stamp.at.ms_since(command.before) < DAY_MS {
        return Err(Rejection::NotDue.into());
    }
    let is_unused = ColdProgress::of(city)?.pictures_shown < command.unused_at;
    let is_due = |image: &Arc<Image>| {
        image.stored_at.is_some_and(|at| at < command.before) && (image.private || is_unused)
    };
    let (mut changes, mut has_dropped) = (Changes::new(stamp), false);
    for hash in &command.hashes {
        if let Some(image) = city.image(*hash)?.filter(is_due)
            && !is_picture_needed(city, &image)?
        {
            changes.write(Write::DropImage(*hash));
            has_dropped = true;
        }
    }
    if has_dropped { Ok(changes.yes()) } else { Err(Stop::Repeated(stamp.index)) }
}

/// Returns true if a command can put a public picture to use.
pub(crate) fn may_show_pictures(command: &Command) -> bool {
    use Command::{Company, EditMenu, PutMenu, PutRestaurant};
    matches!(command, PutMenu(_) | EditMenu(_) | PutRestaurant(_) | Company(_))
}

/// Makes the leader's list of unused pictures invalid, after a command that may show one.
pub(crate) fn note_shown(
    city: &impl View,
    stamp: &Stamp,
    outcome: &mut Outcome,
) -> Result<(), Unreadable> {
    if matches!(outcome.verdict, Verdict::Yes { changed: true, .. })
        && let Some(progress) = city.cold()?
    {
        let noted = ColdProgress { pictures_shown: stamp.index, ..Arc::unwrap_or_clone(progress) };
        outcome.writes.push(Write::ColdProgress(Arc::new(noted)));
    }
    Ok(())
}
