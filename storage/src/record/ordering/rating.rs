//! Ratings of orders. Key: kind, rating id. List of a restaurant, newest first: kind, restaurant
//! id, time in reverse order, rating id. The lists of reported and of hidden reviews have padding
//! in place of the restaurant id.

use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::RowKey;
use domain::ids::{RatingId, RestaurantId};
use domain::rating::Rating;

/// Returns the start of the keys of a restaurant's ratings.
pub(crate) fn of_restaurant(id: RestaurantId) -> RowKey {
    RowKey::new(KeyKind::RatingOfRestaurant).bytes(&id.0)
}

/// Returns the start of the keys of reviews whose report waits for a decision.
pub(crate) fn reported() -> RowKey {
    RowKey::new(KeyKind::ReportedReview).bytes(&[0; 16])
}

/// Returns the start of the keys of reviews whose text or reply is hidden.
pub(crate) fn hidden() -> RowKey {
    RowKey::new(KeyKind::HiddenReview).bytes(&[0; 16])
}

impl Record for Rating {
    type Key = RatingId;
    const COLUMN: Column = Column::Orders;
    const INDEXED: bool = true;

    fn row(key: RatingId) -> RowKey {
        RowKey::new(KeyKind::Rating).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let moderation = self.moderation.unwrap_or_default();
        let lists = [
            Some(of_restaurant(self.restaurant_id)),
            moderation.report.is_some_and(|report| !report.decided).then(reported),
            (moderation.text_hidden || moderation.reply_hidden).then(hidden),
        ];
        for list in lists.into_iter().flatten() {
            let row = list.time_backwards(self.rated_at);
            into.push(IndexRow::new(Column::Index, row.bytes(&self.id.0)));
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::record::{round_trip, samples, unshown};
    use domain::rating::Rating;
    use domain::sealed::Sealed;

    #[test]
    fn golden_bytes_of_a_rating_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8c\a2id\c4\10tttttttttttttttt\a8order_id\c4\10oooooooooooooooo\abcustomer_
            id\c4\10aaaaaaaaaaaaaaaa\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\aacourier_id\c4\10
            cccccccccccccccc\a5stars\88\aarestaurant\05\a4food\04\a9packaging\c0\a8accuracy\03
            \a7courier\05\a4care\04\a6manner\03\a5speed\02\a6dishes\81\c4\10dddddddddddddddd\05
            \a5words\c4\06closed\a9withdrawn\c3\a5reply\82\a4text\a6thanks\a2at\cc\d2\a8rated
            _at\cc\c8\a8revision\14
        "#]]
        .assert_eq(&round_trip(&samples::rating()));
    }

    /// A rating stored when its text was not encrypted. The text is no longer shown.
    const OLD: &str = r"
        \01\01\8d\a2id\c4\10tttttttttttttttt\a8order_id\c4\10oooooooooooooooo\abcustomer_
        id\c4\10aaaaaaaaaaaaaaaa\adrestaurant_id\c4\10rrrrrrrrrrrrrrrr\aacourier_id\c4\10
        cccccccccccccccc\a5stars\88\aarestaurant\05\a4food\04\a9packaging\c0\a8accuracy\03
        \a7courier\05\a4care\04\a6manner\03\a5speed\02\a6dishes\81\c4\10dddddddddddddddd\05
        \a4text\a4good\a4held\c3\a9withdrawn\c3\a5reply\82\a4text\a6thanks\a2at\cc\d2\a8r
        ated_at\cc\c8\a8revision\14";

    #[test]
    fn rating_of_an_older_release_can_be_read() {
        let old: Rating = crate::codec::decode(&unshown(OLD)).unwrap();
        assert_eq!(old, Rating { words: Sealed::default(), ..samples::rating() });
    }
}
