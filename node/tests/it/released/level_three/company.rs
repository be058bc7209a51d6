//! Rules of level 3 for the company and the opening checklist.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::Command;
use domain::company::*;
use domain::image::ImageHash;

const INVALID: &str = "FieldInvalid";

fn set(if_version: u64, edit: impl FnOnce(&mut SetCompany)) -> Command {
    let mut wish = SetCompany { if_version, ..SetCompany::default() };
    edit(&mut wish);
    Command::Company(CompanyCommand::Set(Box::new(wish)))
}

fn terms(if_version: u64, languages: usize, text: &str) -> Command {
    let texts = ('a'..='z').take(languages).map(|it| (format!("a{it}"), text.to_owned()));
    set(if_version, |wish| wish.legal = [(LegalPage::Terms, texts.collect())].into())
}

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["role company-helper support"]);
    let brand = |seen, letters| set(seen, |it| it.details.brand = "é".repeat(letters));
    let address = |seen, letters| set(seen, |it| it.details.address = "a".repeat(letters));
    let confirm = |step: &str| {
        Command::Company(CompanyCommand::Confirm(ConfirmOpeningStep { step: step.to_owned() }))
    };
    scene.send("company-helper", brand(0, 1), "Forbidden");
    scene.send("company-helper", confirm("fees"), "Forbidden");
    for (command, expected) in [
        (brand(0, BRAND_LETTERS + 1), INVALID),
        (brand(0, BRAND_LETTERS), YES),
        (brand(0, BRAND_LETTERS), SAME),
        (brand(0, 1), "VersionChanged"),
        (address(1, DETAIL_LETTERS + 1), INVALID),
        (address(1, DETAIL_LETTERS), YES),
        (set(2, |it| it.details.colour = "red".to_owned()), INVALID),
        (set(2, |it| it.details.logo = Some(ImageHash([201; 16]))), INVALID),
        (terms(2, 1, &"a".repeat(LEGAL_LETTERS + 1)), INVALID),
        (terms(2, 1, &"a".repeat(LEGAL_LETTERS)), YES),
        (terms(3, 6, &"é".repeat(LEGAL_BYTES / 12 + 1)), INVALID),
        (terms(3, LEGAL_LANGUAGES + 1, "a"), INVALID),
        (terms(3, LEGAL_LANGUAGES, "a"), YES),
        (confirm("backup"), INVALID),
        (confirm("fees"), YES),
        (confirm("fees"), SAME),
        (confirm("availability"), YES),
    ] {
        scene.send("op", command, expected);
    }
    scene.lines(&["open r1-firm", "place o1-firm at r1-firm by ann-firm cash: 1 ramen"]);
    scene.line("cancel o1-firm by ann-firm", YES);
}
