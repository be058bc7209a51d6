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
        expect_test::expect![[r#"
            \01\01\84\a7current\84\a2id\07\a4name\a3old\a2at2\a7content\84\a4ends\93\01\02\03
            \a7streets\04\a9addresses\05\a8roads_km\06\a6upload\83\a2id\08\a7extract\84\a4nam
            e\a3new\a5bytes\09\a7node_id\01\a3run\02\a6pieces\01\a7failure\a3why\a8revision\09

            \01\01\83\a2id\08\a6number\00\a5bytes\c4\04tile
        "#]]
        .assert_eq(&(round_trip(&maps) + &round_trip(&piece)));
    }
}
