//! Finds the records that are due for cold storage, and the pictures that may be deleted.

use crate::column::{Column, KeyKind};
use crate::error::Error;
use crate::query::{CityView, corrupt_row};
use crate::record::{Record, image, order, paper, tail};
use crate::row::RowKey;
use domain::cold::ColdKind;
use domain::order::OrderState;
use domain::paper::PaperKind;
use domain::records::*;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// List of pictures that have a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureClass {
    Public,
    /// Private pictures whose files are in the state.
    Private,
    /// Private pictures whose files are in cold storage.
    Moved,
}

/// Time of a picture's upload, and its id.
pub type DatedPicture = (Timestamp, ImageHash);

/// These reads fail if the database cannot be read.
impl CityView {
    /// Returns time and id of up to `most` papers of a period, or for any other kind of its orders.
    /// They may have moved. Reads only keys, and returns the oldest first.
    pub fn listed_in(
        &self,
        kind: ColdKind,
        period: Range<Timestamp>,
        most: usize,
    ) -> Result<Vec<(Timestamp, ColdId)>, Error> {
        let is_paper = kind == ColdKind::Papers;
        let id =
            |id| if is_paper { ColdId::Paper(PaperId(id)) } else { ColdId::Order(OrderId(id)) };
        let lists: Vec<RowKey> = match is_paper {
            true => PaperKind::ALL.map(|it| paper::list(None, it)).into(),
            false => OrderState::ALL.map(order::of_city).into(),
        };
        let mut found = Vec::new();
        for list in lists.into_iter().filter(|_| !period.is_empty()) {
            let newest = list.time_backwards(period.end.plus_ms(-1));
            let end = list.time_backwards(period.start).behind();
            for row in self.rows(Column::Index, newest, end).take(most - found.len()) {
                let (key, _) = row?;
                let (at, bytes) = tail(&key).ok_or_else(|| corrupt_row(&key))?;
                found.push((at, id(bytes)));
            }
        }
        found.sort_unstable();
        Ok(found)
    }

    /// Returns the time of the oldest order or paper of a period, as in [`Self::listed_in`].
    pub fn oldest_in(
        &self,
        kind: ColdKind,
        period: Range<Timestamp>,
    ) -> Result<Option<Timestamp>, Error> {
        let one_before = |end| Ok::<_, Error>(self.listed_in(kind, period.start..end, 1)?.pop());
        let Some((mut oldest, _)) = one_before(period.end)? else { return Ok(None) };
        // Lists can only be read from new to old, so the period is halved.
        let mut empty_before = period.start;
        while empty_before < oldest {
            let middle = Timestamp(i64::midpoint(empty_before.0, oldest.0)).min(oldest.plus_ms(-1));
            match one_before(middle.plus_ms(1))? {
                Some((at, _)) => oldest = at,
                None => empty_before = middle.plus_ms(1),
            }
        }
        Ok(Some(oldest))
    }

    /// Returns the old orders and papers that are still in the state.
    pub fn waiting_for_cold(&self) -> impl Iterator<Item = Result<Arc<ColdWaiting>, Error>> {
        let all = RowKey::new(KeyKind::ColdWaiting);
        self.scan(ColdWaiting::COLUMN, all, all.behind())
    }

    /// Returns pictures from before a time, oldest first and after `after`. Reads only keys.
    pub fn pictures_before(
        &self,
        class: PictureClass,
        after: Option<DatedPicture>,
        before: Timestamp,
    ) -> impl Iterator<Item = Result<DatedPicture, Error>> {
        let list = image::list(class);
        let from = after.map_or(list, |(at, hash)| list.time(at).bytes(&hash.0).byte(0));
        self.rows(Column::Index, from, Some(list.time(before).as_ref().to_vec())).map(|row| {
            let (key, _) = row?;
            image::dated(&key).ok_or_else(|| corrupt_row(&key))
        })
    }

    /// Returns all pictures after `after`, ordered by id.
    pub fn pictures_after(
        &self,
        after: Option<ImageHash>,
    ) -> impl Iterator<Item = Result<Arc<Image>, Error>> {
        let all = RowKey::new(KeyKind::Image);
        self.scan(Image::COLUMN, after.map_or(all, |it| Image::row(it).byte(0)), all.behind())
    }

    /// Returns the pictures of all dishes, restaurants and versions of the company.
    pub fn shown_pictures(&self) -> Result<BTreeSet<ImageHash>, Error> {
        let (dishes, companies) =
            (RowKey::new(KeyKind::Dish), RowKey::new(KeyKind::CompanyVersion));
        let dishes = self.scan::<Dish>(Dish::COLUMN, dishes, dishes.behind());
        let companies =
            self.scan::<CompanyVersion>(CompanyVersion::COLUMN, companies, companies.behind());
        let all = dishes.map(|dish| Ok(dish?.image));
        let all = all.chain(self.restaurants().map(|it| Ok(it?.profile.picture)));
        let all = all.chain(companies.map(|it| Ok(it?.details.logo)));
        all.filter_map(Result::transpose).collect()
    }
}
