//! Tests of PDF files that need no reader.

use crate::samples::{dish, draw, kinds, long_receipt, odd_receipt, party, receipt};
use domain::paper::Paper;
use expect_test::expect;
use proptest::prelude::*;
use sha2::{Digest, Sha256};

fn page_count(papers: &[Paper]) -> usize {
    String::from_utf8_lossy(&draw(papers)).matches("/MediaBox").count()
}

/// Bless the hash after an intended change of the layout, or of a library.
#[test]
fn same_papers_give_the_same_bytes_on_every_machine() {
    let mut papers = kinds("de").map(|(_, paper)| paper).to_vec();
    papers.push(odd_receipt());
    let hash: String = Sha256::digest(draw(&papers)).iter().map(|it| format!("{it:02x}")).collect();
    expect!["922dd1f7bcbc01e52ebbc5cbb84e8d1bdf25856476e05e8596d6debe33168dfb"].assert_eq(&hash);
}

#[test]
fn each_paper_begins_a_page_and_long_ones_go_on() {
    assert_eq!(page_count(&kinds("fr").map(|(_, paper)| paper)), 8);
    assert_eq!(page_count(&[long_receipt(), receipt()]), 5);
}

#[test]
fn receipt_is_smaller_than_30_kb() {
    assert!(draw(&[receipt()]).len() < 30_000);
}

#[test]
fn file_without_papers_is_refused() {
    assert_eq!(papers::pdf(&[]), Err(papers::Error::Empty));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn any_texts_and_amounts_are_drawn(
        texts in prop::array::uniform4("(?s).{0,200}"),
        lines in prop::collection::vec(("(?s).{0,80}", any::<u32>(), any::<i64>()), 0..6),
    ) {
        let [name, address, partner, language] = texts;
        let lines = lines.iter().map(|(title, count, net)| dish(title, *count, net / 8)).collect();
        let issuer = party(&name, &address, &name);
        let paper = Paper { issuer, partner, language, lines, ..receipt() };
        prop_assert!(draw(&[paper]).ends_with(b"%%EOF"));
    }
}
