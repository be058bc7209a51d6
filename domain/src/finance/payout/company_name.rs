//! Tells a corrected name or VAT id from that of another company.

use crate::restaurant::Profile;
use serde::{Deserialize, Serialize};

/// Most wrong, missing or extra characters in a VAT id or a word that count as a typing mistake.
const SLIPS: usize = 2;

/// Legal name and VAT id of a restaurant's company. Each is empty if it is unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompanyName {
    pub legal_name: String,
    pub vat_id: String,
}

impl CompanyName {
    pub(super) fn of(profile: &Profile) -> Self {
        let [legal_name, vat_id] =
            [&profile.legal_name, &profile.vat_id].map(|it| it.clone().unwrap_or_default());
        Self { legal_name, vat_id }
    }

    /// Fills the empty details from others.
    pub(super) fn or(self, other: &Self) -> Self {
        let or = |own: String, other: &str| if plain(&own).is_empty() { other.into() } else { own };
        Self {
            legal_name: or(self.legal_name, &other.legal_name),
            vat_id: or(self.vat_id, &other.vat_id),
        }
    }

    /// Compares the VAT ids, or the names if both have none.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let id = plain(&self.vat_id);
        id == plain(&other.vat_id)
            && (!id.is_empty() || plain(&self.legal_name) == plain(&other.legal_name))
    }

    /// Returns whether the next details differ by more than a typing mistake or a new name.
    pub(super) fn is_other_company(&self, next: &Self) -> bool {
        let (old, new) = (plain(&self.vat_id), plain(&next.vat_id));
        if old.is_empty() || new.is_empty() {
            return self.is_renamed_in(next);
        }
        old != new && (!is_near(&old, &new, SLIPS) || self.is_renamed_in(next))
    }

    /// Returns whether the next details lack one of these, or have another name.
    pub(super) fn is_lost_in(&self, next: &Self) -> bool {
        self.is_renamed_in(next) || next.clone().or(self) != *next
    }

    /// Compares word by word, so that "A Ltd" is not "B Ltd". An added legal form is no new name.
    fn is_renamed_in(&self, next: &Self) -> bool {
        let words = |name: &str| -> Vec<_> {
            name.split_whitespace().map(plain).filter(|word| !word.is_empty()).collect()
        };
        let mut pairs = words(&self.legal_name).into_iter().zip(words(&next.legal_name));
        plain(&self.legal_name) != plain(&next.legal_name)
            && pairs.any(|(old, new)| !is_near(&old, &new, SLIPS.min(old.len() / 2)))
    }
}

/// Removes case, spaces and punctuation. Only ASCII is folded, since Unicode changes.
fn plain(text: &str) -> Vec<char> {
    let kept = text.chars().filter(|it| !it.is_ascii() || it.is_ascii_alphanumeric());
    kept.filter(|it| !it.is_whitespace()).map(|it| it.to_ascii_lowercase()).collect()
}

/// Returns whether at most `slips` changed, removed or added characters make one text the other.
fn is_near(one: &[char], other: &[char], slips: usize) -> bool {
    let same = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let (one, other) = (&one[same..], &other[same..]);
    if one.is_empty() || other.is_empty() {
        return one.len() + other.len() <= slips;
    }
    let after = |(a, b): (usize, usize)| is_near(&one[a..], &other[b..], slips - 1);
    slips > 0 && [(1, 1), (1, 0), (0, 1)].into_iter().any(after)
}

#[cfg(test)]
mod tests {
    use super::CompanyName;

    #[test]
    fn typing_mistakes_and_new_names_are_told_from_other_companies() {
        let name = |text: &str| {
            let (legal_name, vat_id) = text.split_once('|').unwrap();
            CompanyName { legal_name: legal_name.into(), vat_id: vat_id.into() }
        };
        for (old, new, is_other) in [
            ("Alba GmbH|DE123456789", "Berg GmbH|DE987654321", true),
            ("Alba GmbH|DE123456789", "Alba GmbH|DE987654321", true),
            ("Firma A GmbH|DE123456781", "Firma B GmbH|DE123456782", true),
            ("Ana Ruiz|", "Berg GmbH|DE987654321", true),
            ("Alba GmbH|DE123456789", "Berg GmbH|de 123.456.789", false),
            ("Abla GmbH|DE123456798", "Alba GmbH|DE123456789", false),
            ("Alba|123456789", "Alba, S.L.|DE123456789", false),
            ("Müler|", "Müller|", false),
            ("|", "Alba GmbH|DE123456789", false),
        ] {
            assert_eq!(name(old).is_other_company(&name(new)), is_other, "{old} to {new}");
        }
    }
}
