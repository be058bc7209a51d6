//! Costs of the differences between a typed text and a result. The lowest sum comes first.
//!
//! Differences below [`NO_HOUSE`] are spellings of one street, as maps often have several. Those
//! above it can be another street, whose house must not come before the street that was typed.

/// A short form, joined words, or a filler more or less.
pub(super) const FORM: u32 = 1;
/// Each token outside the name.
pub(super) const OUTSIDE: u32 = 1;
/// The text has a postcode that no house of the street has.
pub(super) const OTHER_POSTCODE: u32 = 2;
/// The house has the typed number among others, or lacks its letter.
pub(super) const SHARED_HOUSE: u32 = 2;
/// The street does not have the typed house.
pub(super) const NO_HOUSE: u32 = 4;
/// Not the main name. An old name can be that of another street today.
pub(super) const OTHER_NAME: u32 = 5;
/// A title more or less.
pub(super) const TITLE: u32 = 5;
/// A comma within a name, or other words between the name and the number.
pub(super) const APART: u32 = 5;
/// Only the beginning of a word was typed.
pub(super) const BEGINNING: u32 = 5;
/// A word such as "street" was left out.
pub(super) const NO_TYPE: u32 = 5;
/// Other words of the name were left out.
pub(super) const INCOMPLETE: u32 = 7;
/// The text has unknown words, such as a country or a note for the courier.
pub(super) const UNKNOWN: u32 = 7;
/// A typing error.
pub(super) const SLIP: u32 = 9;
/// Each unknown word that stands with the name, and so may belong to it.
pub(super) const UNKNOWN_IN_NAME: u32 = 10;
/// The text has a house number that does not belong to this name.
pub(super) const UNUSED_NUMBER: u32 = 12;
/// Results that cost this much more than the best one are left out.
pub(super) const TOO_FAR: u32 = 19;
