//! Stores appeals against bans.

use super::{Appeal, Ban, BanSubject};
use crate::account::OperatorRole;
use crate::authority::{person, require_operator};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::fraud::TraceKey;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Adds an appeal to a ban, replacing an earlier one. Allowed for support staff and operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteAppeal {
    pub subject: BanSubject,
    /// The person's appeal, encrypted: see [`Appeal::words`].
    pub words: Sealed,
}

pub(crate) fn note_appeal(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: NoteAppeal,
) -> Result<Outcome, Stop> {
    let NoteAppeal { subject, words } = command;
    require_operator(city, actor, OperatorRole::Support)?;
    field::sealed("/note", &words)?;
    let appeal = Appeal { words, at: stamp.at, by: person(actor) };
    let noted = match subject {
        BanSubject::Account(id) => city.account(id)?.map(|found| {
            let mut account = Arc::unwrap_or_clone(found);
            let told = keep(&mut account.ban, &appeal, &mut account.revision, stamp.index);
            (told, Write::Account(Arc::new(account)))
        }),
        BanSubject::Restaurant(id) => city.restaurant(id)?.map(|found| {
            let mut restaurant = Arc::unwrap_or_clone(found);
            let told = keep(&mut restaurant.ban, &appeal, &mut restaurant.revision, stamp.index);
            (told, Write::Restaurant(Arc::new(restaurant)))
        }),
        BanSubject::Courier(id) => city.courier(id)?.map(|found| {
            let mut courier = Arc::unwrap_or_clone(found);
            let told = keep(&mut courier.ban, &appeal, &mut courier.revision, stamp.index);
            (told, Write::Courier(Arc::new(courier)))
        }),
        BanSubject::Device(mark) => {
            note_appeal_of_mark(city, TraceKey::Device(mark), &appeal, stamp)?
        }
        BanSubject::Card(mark) => note_appeal_of_mark(city, TraceKey::Card(mark), &appeal, stamp)?,
    };
    Ok(match noted {
        Some((AppealResult::Now, write)) => {
            let mut changes = Changes::new(stamp);
            changes.write(write);
            changes.yes()
        }
        Some((AppealResult::Before(revision), _)) => Outcome::unchanged(revision),
        Some((AppealResult::NoBan, _)) | None => return Err(Rejection::BanUnknown.into()),
    })
}

/// Result of adding an appeal.
enum AppealResult {
    Now,
    /// The ban already has the same appeal. The number is the index of the log entry that added it.
    Before(u64),
    NoBan,
}

fn keep(ban: &mut Option<Ban>, appeal: &Appeal, revision: &mut u64, index: u64) -> AppealResult {
    let Some(ban) = ban else { return AppealResult::NoBan };
    if ban.appeal.as_ref().is_some_and(|said| said.words == appeal.words) {
        return AppealResult::Before(*revision);
    }
    ban.appeal = Some(appeal.clone());
    *revision = index;
    AppealResult::Now
}

fn note_appeal_of_mark(
    city: &impl View,
    key: TraceKey,
    appeal: &Appeal,
    stamp: &Stamp,
) -> Result<Option<(AppealResult, Write)>, Unreadable> {
    Ok(city.trace(key)?.map(|found| {
        let mut trace = Arc::unwrap_or_clone(found);
        let told = keep(&mut trace.ban, appeal, &mut trace.revision, stamp.index);
        (told, Write::Trace(Arc::new(trace)))
    }))
}
