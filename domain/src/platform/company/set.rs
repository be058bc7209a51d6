//! Makes a new version of the company.

use super::{CompanyDetails, CompanyVersion, LegalTexts};
use crate::entry::Stamp;
use crate::event::Event;
use crate::field;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Maximum length of the brand, which stands in titles and text messages, and of the VAT id.
pub const BRAND_LETTERS: usize = 60;
/// Maximum length of the legal name, the address and each contact.
pub const DETAIL_LETTERS: usize = 300;
/// Maximum length of one legal text.
pub const LEGAL_LETTERS: usize = 100_000;
/// Maximum number of languages of one legal page.
pub const LEGAL_LANGUAGES: usize = 10;
/// Maximum size of all legal texts together.
pub const LEGAL_BYTES: usize = 1 << 20;

/// Replaces the company's details and legal texts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetCompany {
    /// The version that the caller has edited, or 0 for the first one. The command is rejected
    /// with `VersionChanged` if there is a newer one.
    pub if_version: u64,
    pub details: CompanyDetails,
    pub legal: LegalTexts,
}

pub(super) fn set_company(
    city: &impl View,
    stamp: &Stamp,
    command: SetCompany,
) -> Result<Outcome, Stop> {
    let SetCompany { if_version, details, legal } = command;
    let current = city.company()?.map_or(0, |company| company.version);
    let before = city.company_version(current)?.unwrap_or_default();
    if before.details == details && before.legal == legal {
        return Ok(Outcome::unchanged(before.revision));
    }
    if if_version != current {
        return Err(Rejection::VersionChanged { version: current }.into());
    }
    check_details(&details)?;
    check_legal(&legal)?;
    if let Some(logo) = details.logo
        && city.image(logo)?.is_none_or(|image| image.private)
    {
        return Err(field::invalid("/logo", "the hash of an uploaded public picture").into());
    }
    let version = current + 1;
    let new = CompanyVersion { version, since: stamp.at, details, legal, revision: stamp.index };
    let mut changes = Changes::new(stamp);
    changes.write(Write::Company(Arc::new(new.summary())));
    changes.write(Write::CompanyVersion(Arc::new(new)));
    changes.event(Event::CompanyChanged { version });
    Ok(changes.yes())
}

fn check_details(details: &CompanyDetails) -> Result<(), Rejection> {
    for (name, text, most) in [
        ("/brand", &details.brand, BRAND_LETTERS),
        ("/legal_name", &details.legal_name, DETAIL_LETTERS),
        ("/address", &details.address, DETAIL_LETTERS),
        ("/vat_id", &details.vat_id, BRAND_LETTERS),
        ("/support_phone", &details.support_phone, DETAIL_LETTERS),
        ("/support_email", &details.support_email, DETAIL_LETTERS),
    ] {
        field::letters(name, text, 0..=most)?;
    }
    let is_rgb = |digits: &str| digits.len() == 6 && digits.bytes().all(|b| b.is_ascii_hexdigit());
    if details.colour.is_empty() || details.colour.strip_prefix('#').is_some_and(is_rgb) {
        return Ok(());
    }
    Err(field::invalid("/colour", "# and six hexadecimal digits, such as #0b6650"))
}

fn check_legal(legal: &LegalTexts) -> Result<(), Rejection> {
    let mut bytes = 0;
    for (page, texts) in legal {
        let at = format!("/legal/{}", page.name());
        field::length(&at, texts.len(), 1..=LEGAL_LANGUAGES)?;
        for (language, text) in texts {
            let is_lowercase = language.bytes().all(|b| b.is_ascii_lowercase());
            if !is_lowercase || !(2..=3).contains(&language.len()) {
                return Err(field::invalid(at, "languages without a region, such as pt"));
            }
            field::letters(&format!("{at}/{language}"), text, 1..=LEGAL_LETTERS)?;
            bytes += text.len();
        }
    }
    if bytes > LEGAL_BYTES {
        return Err(field::invalid("/legal", format!("at most {LEGAL_BYTES} bytes in all texts")));
    }
    Ok(())
}
