//! Language packs. Key: kind, and the hash of a pack or the number of a wording.

use crate::column::{Column, KeyKind};
use crate::record::Record;
use crate::row::RowKey;
use domain::language::{Languages, PaperWording, StoredPack};
use domain::sealed::Digest;

impl Record for Languages {
    type Key = ();
    const COLUMN: Column = Column::Accounts;
    const USUALLY_ABSENT: bool = true;

    fn row((): ()) -> RowKey {
        RowKey::new(KeyKind::Languages)
    }
}

impl Record for StoredPack {
    type Key = Digest;
    const COLUMN: Column = Column::Images;

    fn row(digest: Digest) -> RowKey {
        RowKey::new(KeyKind::StoredPack).bytes(&digest.0)
    }
}

impl Record for PaperWording {
    type Key = u64;
    const COLUMN: Column = Column::Accounts;

    fn row(number: u64) -> RowKey {
        RowKey::new(KeyKind::PaperWording).number(number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::round_trip;
    use domain::language::{Pack, Translation};

    #[test]
    fn golden_bytes_of_a_language_pack_do_not_change() {
        let texts = [("a.b".into(), Translation { source: 7, forms: vec!["c".into()] })].into();
        let pack = Pack { tag: "it".into(), plurals: "10".into(), right_to_left: true, texts };
        let stored = StoredPack { digest: pack.digest(), pack };
        let packs = [("it".into(), stored.digest)].into();
        let languages = Languages { packs, paper_wording: 8, revision: 9 };
        let wording = PaperWording { number: 8, words: [("d".into(), "e".into())].into() };
        let all = [round_trip(&stored), round_trip(&languages), round_trip(&wording)];
        expect_test::expect![[r#"
            \01\01\82\a6digest\c4 \bb\a3\d2T\e7\ff\ae\a2g\00\93\bdDv\df=a\eaeH\b0\97\88n\11\1d
            \af\d0}\a5\9e@\a4pack\84\a3tag\a2it\a7plurals\a210\adright_to_left\c3\a5texts\81\a3
            a.b\82\a6source\07\a5forms\91\a1c
            \01\01\83\a5packs\81\a2it\c4 \bb\a3\d2T\e7\ff\ae\a2g\00\93\bdDv\df=a\eaeH\b0\97\88
            n\11\1d\af\d0}\a5\9e@\adpaper_wording\08\a8revision\09
            \01\01\82\a6number\08\a5words\81\a1d\a1e
        "#]]
        .assert_eq(&all.concat());
    }
}
