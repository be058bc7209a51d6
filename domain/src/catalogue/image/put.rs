//! Stores uploaded images.

use super::{Image, ImageHash, Variant};
use crate::Rule;
use crate::authority::person;
use crate::bulk::{UploaderClass, next_hour};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{CountWindow, CounterKind, Trace, TraceKey};
use crate::ids::AccountId;
use crate::limits::{
    IMAGE_BYTES, IMAGE_WIDTHS, PICTURES_A_DAY, PICTURES_A_DAY_OF_COURIER, PICTURES_A_DAY_OF_STAFF,
};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Stores an image. Allowed for everybody, up to a daily limit. Later commands decide what it is
/// used for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutImage {
    pub hash: ImageHash,
    pub private: bool,
    /// Person whose key encrypts the image, if that is not the uploader. See [`Image::closed_for`].
    #[serde(default)]
    pub closed_for: Option<AccountId>,
    pub variants: Vec<Variant>,
}

pub(crate) fn put_image(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: PutImage,
) -> Result<Outcome, Stop> {
    let PutImage { hash, private, closed_for, variants } = command;
    let owner = person(actor).ok_or(Rejection::Forbidden)?;
    if let Some(image) = city.image(hash)? {
        // The id comes from the content, so the first upload stays, unless it is private to
        // somebody else.
        return repeated(
            image.private == private && (!private || image.owner == owner),
            image.revision,
        );
    }
    check(&variants)?;
    let mut trace = Trace::load(city, TraceKey::Account(owner))?;
    let pictures = trace.counts.count(CounterKind::Pictures, CountWindow::Day, stamp.at);
    if pictures >= allowance(city, stamp, owner)? {
        // The day consists of 24 counted hours, so the limit can change when the next hour begins.
        let until = next_hour(stamp.at);
        return Err(Rejection::TooOften { until }.into());
    }
    trace.counts.add(CounterKind::Pictures, stamp.at);
    let mut changes = Changes::new(stamp);
    trace.save(&mut changes);
    let revision = stamp.index;
    let (stored_at, cold) = ((stamp.level.has(Rule::ColdStorage)).then_some(stamp.at), None);
    let image = Image { hash, owner, private, closed_for, variants, stored_at, cold, revision };
    changes.write(Write::Image(Arc::new(image)));
    changes.event(Event::ImagePut { hash });
    Ok(changes.yes())
}

/// Maximum number of images that a person can upload in a day. Each goes through the log to every
/// node, so customers have a low limit.
fn allowance(city: &impl View, stamp: &Stamp, owner: AccountId) -> Result<i64, Unreadable> {
    let Some(account) = city.account(owner)? else { return Ok(0) };
    if stamp.level.has(Rule::DailyUploadLimits) {
        return Ok(UploaderClass::of(city, &account)?.pictures_a_day());
    }
    let keeps_menus = account.operator.is_some() || !account.staff.is_empty();
    Ok(match (keeps_menus, account.courier.is_some()) {
        (true, _) => PICTURES_A_DAY_OF_STAFF,
        (false, true) => PICTURES_A_DAY_OF_COURIER,
        (false, false) => PICTURES_A_DAY,
    })
}

fn check(variants: &[Variant]) -> Result<(), Rejection> {
    field::length("", variants.len(), 1..=IMAGE_WIDTHS)?;
    let bytes: usize = variants.iter().map(|variant| variant.bytes.0.len()).sum();
    if bytes > IMAGE_BYTES {
        return Err(field::invalid("", format!("at most {IMAGE_BYTES} bytes in all widths")));
    }
    let wider = |pair: &[Variant]| pair[0].width < pair[1].width;
    let known = |variant: &Variant| matches!(variant.extension.as_str(), "jpg" | "png" | "webp");
    if !variants.windows(2).all(wider) || !variants.iter().all(known) {
        return Err(field::invalid(
            "",
            "each width once, from narrow to wide, as jpg, png or webp",
        ));
    }
    Ok(())
}
