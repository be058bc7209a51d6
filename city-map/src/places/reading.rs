//! Reads the text around a name: house number, floor, postcode, town and unknown words.

use super::cost;
use super::names::NameMatch;
use super::numbers::{AddressText, TypedNumber};
use super::tokens::{Gap, Token, bits};
use super::vocabulary::Role;
use crate::gazetteer::EntryKind;

/// One way to understand a whole typed address.
pub(super) struct AddressReading {
    pub(super) cost: u32,
    /// Number of unknown words and typing errors.
    pub(super) doubts: u32,
    /// Whether the text may mean another street or number, so that a house alone is no answer.
    pub(super) may_be_other: bool,
    /// Numbers that can be the house, the more likely one first.
    pub(super) houses: Vec<TypedNumber>,
}

/// Reads a text as an address with this name. `town` is the set of tokens that match the quarters,
/// towns and postcodes there. `None` if the name only occurs by chance.
pub(super) fn read(
    text: &AddressText<'_>,
    name: &NameMatch,
    kind: EntryKind,
    town: u32,
) -> Option<AddressReading> {
    let typed = text.typed;
    let numbers = text.numbers();
    let outside = bits(0..typed.len()) & !bits(name.tokens.clone());
    let words = numbers.iter().fold(outside, |left, it| left & !bits(it.tokens.clone()));
    if words != 0 && !name.is_telling {
        return None;
    }
    let those = |has: fn(&Token) -> bool| {
        (0..).zip(typed).fold(0, |set, (at, token)| set | (u32::from(has(token)) << at)) & words
    };
    let (earlier, around) = (bits(0..name.tokens.start), section(text, words));
    let types = those(|it| it.is(Role::Street) && !it.is_indoors() && !it.is(Role::Filler));
    let known = those(|it| {
        let is_letter = it.is_letter() && it.text.is_ascii();
        is_letter || it.is_indoors() || it.is(Role::Sign) || it.is(Role::Filler)
    });
    let other_type = if name.is_whole { 0 } else { types & around };
    let unknown = (words & !known & !town) | other_type;
    let mut houses = text.houses(&numbers, unknown, town);
    // In "João, Bonfim 12" the unknown word is not a street.
    let stands_alone = (types | (unknown & around)) & earlier == 0
        && numbers.first().is_some_and(|it| it.tokens.start == name.tokens.end && !it.is_postcode);
    // In "Rua Nova 12, Bonfim" neither the quarter nor the Rua do Bonfim is meant.
    let is_chance = match kind {
        EntryKind::Settled => unknown & earlier != 0,
        EntryKind::Street | EntryKind::Spot => {
            !name.is_whole && !stands_alone && unknown & earlier & !(types & around) != 0
        }
    };
    if is_chance {
        return None;
    }
    // "12 Park Hill Road" is not in Park Lane.
    if kind != EntryKind::Street || (!name.is_whole && unknown & around & !types != 0) {
        houses.clear();
    }
    let codes = numbers.iter().filter(|it| !it.is_unit && typed[it.tokens.start].text.len() > 3);
    let is_elsewhere = codes.map(|it| bits(it.tokens.clone())).any(|code| code & !town != 0);
    let has_house = numbers.iter().any(|it| !it.is_unit && !it.is_postcode);
    let is_apart = houses.first().is_some_and(|it| !text.is_beside(it));
    let costs = [
        (cost::OUTSIDE, outside.count_ones()),
        (cost::UNKNOWN, u32::from(unknown != 0)),
        (cost::UNKNOWN_IN_NAME, (unknown & around).count_ones()),
        (cost::OTHER_POSTCODE, u32::from(is_elsewhere)),
        (cost::APART, u32::from(is_apart)),
        (cost::UNUSED_NUMBER, u32::from(has_house && houses.iter().all(|it| it.is_postcode))),
    ];
    Some(AddressReading {
        cost: name.cost + costs.iter().map(|(cost, times)| cost * times).sum::<u32>(),
        doubts: name.slips + unknown.count_ones(),
        may_be_other: unknown & around != 0 || is_apart,
        houses,
    })
}

/// Set of the tokens that no comma or number separates from the name.
fn section(text: &AddressText<'_>, words: u32) -> u32 {
    let joins =
        |word: usize, gap: usize| words & (1 << word) != 0 && text.typed[gap].gap != Gap::Comma;
    let before = (0..text.name.start).rev().take_while(|at| joins(*at, at + 1)).count();
    let after = (text.name.end..text.typed.len()).take_while(|at| joins(*at, *at)).count();
    bits(text.name.start - before..text.name.end + after)
}
