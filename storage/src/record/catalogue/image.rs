//! Images in all their widths. Key: kind, hash. They have their own column, since they are
//! megabytes large. Those with a date are in one list, oldest first: kind, class, padding, time,
//! hash.

use crate::cold::{DatedPicture, PictureClass};
use crate::column::{Column, KeyKind};
use crate::record::{IndexRow, Record};
use crate::row::{KeyReader, RowKey};
use domain::image::{Image, ImageHash};

/// Returns the start of a list of pictures. The numbers must never change.
pub(crate) fn list(class: PictureClass) -> RowKey {
    let class = match class {
        PictureClass::Public => 1,
        PictureClass::Private => 2,
        PictureClass::Moved => 3,
    };
    RowKey::new(KeyKind::PictureByAge).byte(class).bytes(&[0; 15])
}

/// Returns the time and the hash in a key of a list.
pub(crate) fn dated(row: &[u8]) -> Option<DatedPicture> {
    let mut parts = KeyReader(row.get(1 + 16..)?);
    Some((parts.time()?, ImageHash(parts.array()?)))
}

impl Record for Image {
    type Key = ImageHash;
    const COLUMN: Column = Column::Images;
    const INDEXED: bool = true;

    fn row(key: ImageHash) -> RowKey {
        RowKey::new(KeyKind::Image).bytes(&key.0)
    }

    fn index(&self, into: &mut Vec<IndexRow>) {
        let class = match (self.private, self.cold) {
            (false, _) => PictureClass::Public,
            (true, None) => PictureClass::Private,
            (true, Some(_)) => PictureClass::Moved,
        };
        let row = self.stored_at.map(|at| list(class).time(at).bytes(&self.hash.0));
        into.extend(row.map(|row| IndexRow::new(Column::Index, row)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec;
    use crate::record::{round_trip, samples, unshown};

    #[test]
    fn golden_bytes_of_an_image_do_not_change() {
        expect_test::expect![[r#"
            \01\01\86\a4hash\d9 abababababababababababababababab\a5owner\c4\10aaaaaaaaaaaaaaa
            a\a7private\c3\aaclosed_for\c4\10cccccccccccccccc\a8variants\91\83\a5width\cd\01@
            \a9extension\a3jpg\a5bytes\c4\05bytes\a8revision(
        "#]]
        .assert_eq(&round_trip(&samples::image()));
    }
    #[test]
    fn image_of_an_older_release_can_be_read() {
        let stored = r#"
            \01\01\85\a4hash\d9 abababababababababababababababab\a5owner\c4\10aaaaaaaaaaaaaaa
            a\a7private\c3\a8variants\91\83\a5width\cd\01@\a9extension\a3jpg\a5bytes\c4\05byt
            es\a8revision(
        "#;
        let read: Image = codec::decode(&unshown(stored)).unwrap();
        assert_eq!(read, Image { closed_for: None, ..samples::image() });
        assert_eq!(read.keyed_to(), read.owner);
    }
}
