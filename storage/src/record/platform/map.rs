//! The uploaded map. Key: kind. Its pieces lie with the images. Key: kind, upload, number.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::city::{MapPiece, UploadedMaps};

impl Record for UploadedMaps {
    type Key = ();
    const COLUMN: Column = Column::Accounts;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::UploadedMaps)
    }
}

impl Record for MapPiece {
    type Key = (u64, u32);
    const COLUMN: Column = Column::Images;

    fn row((id, number): (u64, u32)) -> RowKey {
        RowKey::new(KeyKind::MapPiece).number(id).short(number)
    }
}

#[cfg(test)]
mod tests {
    use crate::record::round_trip;
    use domain::city::*;
    use domain::sealed::Sealed;
    use domain::time::Timestamp;

    #[test]
    fn golden_bytes_of_an_uploaded_map_do_not_change() {
        let content = StoredMapContent { ends: [1, 2, 3], streets: 4, addresses: 5, roads_km: 6 };
        let extract = UploadedExtract { name: "new".to_owned(), bytes: 9, node_id: 1, run: 2 };
        let maps = UploadedMaps {
            current: Some(StoredMap { id: 7, name: "old".to_owned(), at: Timestamp(50), content }),
            upload: Some(OpenMapUpload { id: 8, extract, pieces: 1 }),
            failure: Some("why".to_owned()),
            revision: 9,
        };
        let piece = MapPiece { id: 8, number: 0, bytes: Sealed(b"tile".to_vec()) };
        expect_test::expect![[""]].assert_eq(&(round_trip(&maps) + &round_trip(&piece)));
    }
}
