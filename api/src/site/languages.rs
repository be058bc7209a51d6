//! Language packs: translations that a city adds to the built-in languages.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// A language pack that is switched on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LanguagePack {
    /// BCP 47 tag. With the tag of a built-in language, the pack changes some of its texts.
    #[schema(example = "it")]
    pub tag: String,
    /// Changes whenever a text of the pack does.
    #[schema(example = "5be1a3c0")]
    pub version: String,
    /// Built-in language for the texts that the pack lacks.
    #[schema(example = "en")]
    pub fallback: String,
    /// True if the language is written from right to left.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub right_to_left: bool,
}

/// Answer to `GET /v1/languages/{tag}/{app}`: the texts of a pack that one web app shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PackTexts {
    /// Version of the pack.
    #[schema(example = "5be1a3c0")]
    pub version: String,
    /// Plural form of each count from 0 to 199, one digit each. A larger count has the form of 100
    /// plus its last two digits.
    #[schema(example = "1011")]
    pub plurals: String,
    /// Texts by area and name. A text with a count has one entry for each plural form, and any
    /// other has one.
    #[schema(example = json!({"shared": {"back": ["Indietro"]}}))]
    pub areas: BTreeMap<String, BTreeMap<String, Vec<String>>>,
}

/// Answer to `GET /v1/admin/languages`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LanguageList {
    /// The built-in languages, then the shipped and uploaded packs.
    pub languages: Vec<LanguageState>,
}

/// A language, and how much of it is translated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LanguageState {
    /// BCP 47 tag.
    #[schema(example = "it")]
    pub tag: String,
    /// True for the five languages that every city has.
    pub built_in: bool,
    /// True if fd comes with a pack for it. A language model has translated these packs.
    pub shipped: bool,
    /// True if people can choose it.
    pub on: bool,
    /// Number of texts in use that come from an upload.
    #[schema(example = 12)]
    pub uploaded: usize,
    /// Number of translations that are not used, because an upgrade has changed their English text.
    #[schema(example = 3)]
    pub outdated: usize,
    /// Number of entries that are not used, because they are marked as fuzzy.
    pub fuzzy: usize,
    /// Progress of each part.
    pub parts: Vec<TranslatedPart>,
}

/// Progress of one part of a translation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TranslatedPart {
    /// `customer`, `courier`, `kitchen`, `desk`, `messages`, `directions` or `papers`.
    #[schema(example = "customer")]
    pub part: String,
    /// Number of its texts.
    #[schema(example = 1200)]
    pub texts: usize,
    /// Number of them that exist in the language.
    #[schema(example = 1180)]
    pub translated: usize,
}
