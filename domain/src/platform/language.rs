//! Language packs: translations that a city adds to the built-in languages.
//!
//! A node reads the translator's file and checks it against its own texts. The log holds only the
//! result, and a translation counts while its English text is the one that was translated.

use crate::entry::Stamp;
use crate::field;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Most packs of a city.
pub const PACKS: usize = 20;
/// Most bytes in the names and texts of a pack.
pub const PACK_BYTES: usize = 1 << 20;
/// Most bytes in the names and texts of a [`PaperWording`].
pub const PAPER_WORDING_BYTES: usize = 64 << 10;
/// Most bytes of a pack's rule for plurals.
pub const PLURAL_RULE_BYTES: usize = 1_000;
/// Form of a pack's tag, for error messages.
pub const TAG_RULE: &str = "a language tag such as it, pt-BR or zh-Hant";

/// Translations into one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pack {
    /// BCP 47 tag, in the form of [`usual_tag`].
    pub tag: String,
    /// Rule for plurals, as in the header `Plural-Forms` of a PO file.
    pub plurals: String,
    pub right_to_left: bool,
    /// Translations by the name of their text.
    pub texts: BTreeMap<String, Translation>,
}

/// Translation of one text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Translation {
    /// [`source_of`] the English text. 0 for a draft, which is never used.
    pub source: u32,
    /// One text, or one for each plural form.
    pub forms: Vec<String>,
}

/// A pack under the hash of its content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredPack {
    pub digest: Digest,
    pub pack: Pack,
}

/// The packs that are switched on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Languages {
    /// Key of each [`StoredPack`], by its tag.
    pub packs: BTreeMap<String, Digest>,
    /// Number of the [`PaperWording`] of new papers. 0 for the built-in words.
    pub paper_wording: u64,
    /// Log index of the last change.
    pub revision: u64,
}

/// Words that papers take from a pack. They stay for ever, because a paper never changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaperWording {
    /// Log index of the change that made it.
    pub number: u64,
    /// Texts by their names.
    pub words: BTreeMap<String, String>,
}

/// Adds, replaces or removes a language pack.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLanguage {
    pub pack: Pack,
    /// True to remove the pack with this tag.
    pub removes: bool,
    /// Words of the papers that are issued from now on.
    pub paper_words: BTreeMap<String, String>,
}

/// Computes the fingerprint of an English text, with its plural if it has one. It is never 0.
pub fn source_of<T: AsRef<str>>(english: &[T]) -> u32 {
    let mut hash = Sha256::new();
    for form in english {
        hash.update(form.as_ref());
        hash.update([0]);
    }
    let hash = hash.finalize();
    u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]).max(1)
}

/// Writes a tag of a language, a script and a region as usual, such as `pt-BR` for `PT_br`. `None`
/// if it is no such tag.
pub fn usual_tag(tag: &str) -> Option<String> {
    let lower = tag.to_ascii_lowercase();
    let mut parts = lower.split(['-', '_']).peekable();
    let letters = |part: &str| part.bytes().all(|it| it.is_ascii_lowercase());
    let is_area = |part: &str| part.len() == 3 && part.bytes().all(|it| it.is_ascii_digit());
    let mut usual = parts.next_if(|it| letters(it) && (2..=3).contains(&it.len()))?.to_owned();
    if let Some(script) = parts.next_if(|it| letters(it) && it.len() == 4) {
        usual = format!("{usual}-{}{}", script[..1].to_ascii_uppercase(), &script[1..]);
    }
    if let Some(region) = parts.next_if(|it| (letters(it) && it.len() == 2) || is_area(it)) {
        usual = format!("{usual}-{}", region.to_ascii_uppercase());
    }
    parts.next().is_none().then_some(usual)
}

impl Pack {
    /// Computes the hash of the whole content.
    pub fn digest(&self) -> Digest {
        let mut hash = Sha256::new();
        hash.update(format!("{} {} {}", self.tag, self.plurals, self.right_to_left));
        for (name, Translation { source, forms }) in &self.texts {
            hash.update(format!("\n{} {name} {source}", name.len()));
            forms.iter().for_each(|form| hash.update(format!(" {} {form}", form.len())));
        }
        Digest(hash.finalize().into())
    }

    /// Counts the bytes that [`PACK_BYTES`] limits.
    pub fn bytes(&self) -> usize {
        let forms = |it: &Translation| it.forms.iter().map(|form| form.len() + 1).sum::<usize>();
        self.texts.iter().map(|(name, it)| name.len() + 1 + forms(it)).sum()
    }
}

fn check(SetLanguage { pack, paper_words, .. }: &SetLanguage) -> Result<(), Rejection> {
    if usual_tag(&pack.tag).as_ref() != Some(&pack.tag) {
        return Err(field::invalid("/tag", TAG_RULE));
    }
    field::length("/plurals", pack.plurals.len(), 0..=PLURAL_RULE_BYTES)?;
    field::length("/texts", pack.bytes(), 0..=PACK_BYTES)?;
    let bytes = paper_words.iter().map(|(name, text)| name.len() + text.len()).sum();
    field::length("/paper_words", bytes, 0..=PAPER_WORDING_BYTES)
}

pub(crate) fn set_language(
    city: &impl View,
    stamp: &Stamp,
    command: SetLanguage,
) -> Result<Outcome, Stop> {
    check(&command)?;
    let SetLanguage { pack, removes, paper_words: words } = command;
    let before = city.languages()?.unwrap_or_default();
    let (mut after, mut changes) = (Languages::clone(&before), Changes::new(stamp));
    let (old, new) = (after.packs.remove(&pack.tag), (!removes).then(|| pack.digest()));
    after.packs.extend(new.map(|digest| (pack.tag.clone(), digest)));
    if after.packs.len() > PACKS {
        let rule = format!("one of at most {PACKS} languages; remove another one first");
        return Err(field::invalid("/tag", rule).into());
    }
    if let Some(digest) = old.filter(|_| old != new) {
        changes.write(Write::DropStoredPack(digest));
    }
    if let Some(digest) = new.filter(|_| old != new) {
        changes.write(Write::StoredPack(Arc::new(StoredPack { digest, pack })));
    }
    if city.paper_wording(before.paper_wording)?.unwrap_or_default().words != words {
        after.paper_wording = stamp.index;
        changes.write(Write::PaperWording(Arc::new(PaperWording { number: stamp.index, words })));
    }
    if after == *before {
        return Ok(Outcome::unchanged(before.revision));
    }
    changes.write(Write::Languages(Arc::new(Languages { revision: stamp.index, ..after })));
    Ok(changes.yes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tags_are_written_as_usual_or_refused() {
        for (tag, usual) in [("IT", "it"), ("pt_br", "pt-BR"), ("ZH-hant-tw", "zh-Hant-TW")] {
            assert_eq!(usual_tag(tag).as_deref(), Some(usual));
        }
        assert_eq!(usual_tag("es-419").as_deref(), Some("es-419"));
        for tag in ["", "i", "italian", "it-", "it-IT-x", "ït", "it\"", "../it"] {
            assert_eq!(usual_tag(tag), None, "{tag}");
        }
    }

    #[test]
    fn golden_bytes_of_a_fingerprint_do_not_change() {
        assert_eq!(source_of(&["Back"]), 3_055_783_070);
    }
}
