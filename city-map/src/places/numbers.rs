//! Tells the house number of a typed address from floors, flats and postcodes.
//!
//! Only the text decides. If the houses of the map did, a floor would replace a missing house.

use super::tokens::{Gap, Token, bits};
use super::vocabulary::Role;
use std::ops::Range;

/// Highest number that is a floor in "Rua do Sol, 2 Esq".
const LOW_FLOOR: u32 = 9;
/// Maximum difference between the ends of a typed range, such as `12-14`.
const RANGE: u32 = 10;

/// A number with all that belongs to it: `12`, `12 bis`, `12-14`, `3/40a`, `4050-162`.
#[derive(Clone, Debug)]
pub(super) struct TypedNumber {
    pub(super) tokens: Range<usize>,
    /// Position of the second number, if there is one.
    second: Option<usize>,
    pub(super) is_postcode: bool,
    /// Whether it is the number of a floor, a flat or the like.
    pub(super) is_unit: bool,
    is_signed: bool,
}

/// A typed address in which the name of a street was found.
pub(super) struct AddressText<'a> {
    pub(super) typed: &'a [Token],
    pub(super) name: Range<usize>,
    pub(super) number_first: bool,
}

impl AddressText<'_> {
    /// Token at a position outside the name.
    fn get(&self, at: usize) -> Option<&Token> {
        self.typed.get(at).filter(|_| !self.name.contains(&at))
    }

    /// Token at a position outside the name, unless a comma stands before it.
    fn attached(&self, at: usize) -> Option<&Token> {
        self.get(at).filter(|token| token.gap != Gap::Comma)
    }

    /// Token before a position, unless a comma stands between them.
    fn before(&self, at: usize) -> Option<&Token> {
        self.attached(at).and_then(|_| self.get(at.checked_sub(1)?))
    }

    /// Lists the numbers outside the name.
    pub(super) fn numbers(&self) -> Vec<TypedNumber> {
        let mut all: Vec<TypedNumber> = Vec::new();
        for at in 0..self.typed.len() {
            let is_free = all.last().is_none_or(|last| last.tokens.end <= at);
            if is_free && self.get(at).is_some_and(|token| token.number.is_some()) {
                all.push(self.number(at));
            }
        }
        all
    }

    fn number(&self, start: usize) -> TypedNumber {
        let (first, mut end, mut second) = (&self.typed[start], self.end_of(start), None);
        let digits = first.text.len();
        let is_before = start < self.name.start;
        let mut is_postcode = match (is_before, self.number_first) {
            (true, true) => digits > 5,
            (false, false) => digits > 4,
            (true, false) | (false, true) => digits > 3,
        };
        let is_unit = first.is_ordinal || self.is_announced(start) || self.is_floor(start, end);
        // In "Unit 3/40 High Street" only the first number is that of the unit.
        let is_alone = is_unit && is_before && self.end_of(end) == self.name.start;
        let next = self.attached(end).filter(|it| it.number.is_some() && !it.is_ordinal);
        if let Some(next) = next.filter(|_| !is_alone && !self.is_floor(end, self.end_of(end))) {
            let is_code = match (digits, next.text.len(), next.gap) {
                (4 | 5, 3, Gap::Dash) | (5, 4, Gap::Dash) => true,
                (4, 3, Gap::Space) => is_before && !self.number_first,
                (2, 3, Gap::Dash) => first.text.starts_with('0'),
                _ => false,
            };
            if is_code || matches!(next.gap, Gap::Dash | Gap::Slash) {
                (second, end, is_postcode) = (Some(end), self.end_of(end), is_code);
            }
        }
        let before = self.before(start);
        let is_signed = before.is_some_and(|word| word.is(Role::Sign));
        // "SW1A 1AA", "N1 9GU"
        let has_prefix = first.gap == Gap::Joined && before.is_some();
        let has_letters = self.attached(end).is_some_and(|it| it.gap == Gap::Joined);
        let is_lettered = match self.number_first && !is_before {
            true => has_prefix || has_letters,
            false => has_prefix && !is_signed,
        };
        let is_unit = is_unit || is_lettered;
        TypedNumber { tokens: start..end, second, is_postcode, is_unit, is_signed }
    }

    /// Position after a number and its letter.
    pub(super) fn end_of(&self, number: usize) -> usize {
        let is_suffix = self.attached(number + 1).is_some_and(|word| {
            // "r/c" is a floor, and "nº" a sign.
            let goes_on = self.attached(number + 2).is_some_and(|next| {
                word.gap != Gap::Joined && next.gap == Gap::Slash && next.number.is_none()
            });
            (word.is_letter() || word.is(Role::Suffix)) && !goes_on && !word.is_ordinal
        });
        number + 1 + usize::from(is_suffix)
    }

    /// Whether a word such as "flat" stands before a number.
    fn is_announced(&self, number: usize) -> bool {
        let at = number - usize::from(self.before(number).is_some_and(|it| it.is(Role::Sign)));
        self.before(at).is_some_and(|word| {
            // "2nd floor 40 High Street", "ground floor 40 High Street"
            let is_complete = self.before(at - 1).is_some_and(|it| {
                let has_number = it.is_ordinal || it.has_dot || it.gap == Gap::Joined;
                word.is(Role::Floor) && (has_number || it.is(Role::Part) || it.is(Role::Name))
            });
            (word.is(Role::Unit) || word.is(Role::Floor)) && !is_complete
        })
    }

    /// Whether the word after a number makes it a floor.
    fn is_floor(&self, start: usize, end: usize) -> bool {
        let (number, Some(word)) = (&self.typed[start], self.attached(end)) else { return false };
        let is_low = number.number.is_some_and(|number| number <= LOW_FLOOR);
        if word.is(Role::Floor) {
            // "40 piso 2", "40 planta baja", "40 andar de cima"
            let has_own = self.attached(end + 1).is_some_and(|it| {
                let is_short = it.number.is_some() && it.text.len() < 3;
                is_short
                    || it.is(Role::Part)
                    || it.is(Role::Name)
                    || (it.is(Role::Filler) && !is_low)
            });
            return !has_own && number.text.len() < 3;
        }
        word.is(Role::Side) && is_low && number.gap > Gap::Space
    }

    /// Tokens between the name and a number.
    fn between(&self, number: &TypedNumber) -> Range<usize> {
        match number.tokens.start < self.name.start {
            true => number.tokens.end..self.name.start,
            false => self.name.end..number.tokens.start,
        }
    }

    /// Whether only signs and fillers stand between the name and a number.
    pub(super) fn is_beside(&self, number: &TypedNumber) -> bool {
        self.typed[self.between(number)].iter().all(|it| it.is(Role::Sign) || it.is(Role::Filler))
    }

    fn has_comma(&self, number: &TypedNumber) -> bool {
        let Range { start, end } = self.between(number);
        self.typed[start..=end].iter().any(|token| token.gap == Gap::Comma)
    }

    /// Selects the numbers that can be the house, the more likely one first: at most one on each
    /// side of the name. `unknown` and `town` are sets of tokens.
    pub(super) fn houses(&self, all: &[TypedNumber], unknown: u32, town: u32) -> Vec<TypedNumber> {
        let free = || all.iter().filter(|number| !number.is_unit);
        let before = free().rfind(|it| it.tokens.start < self.name.start).filter(|it| {
            let between = self.between(it);
            self.is_beside(it) || bits(between) & (unknown | town) == 0
        });
        let later = || free().filter(|it| it.tokens.start >= self.name.end);
        let signed = || later().find(|it| it.is_signed);
        let after = later().next().map(|it| signed().filter(|_| it.is_postcode).unwrap_or(it));
        let after = after.filter(|it| {
            let between = self.between(it);
            let words = &self.typed[between.clone()];
            // "s/n" says that the house has no number.
            let has_none = words.windows(2).any(|it| it[0].text == "s" && it[1].text == "n");
            let is_marked = it.is_signed || self.typed[it.tokens.start].gap == Gap::Comma;
            let between = bits(between);
            let is_reached = between & !town == 0 || (is_marked && between & unknown == 0);
            self.is_beside(it) || (is_reached && !has_none)
        });
        let (Some(before), Some(after)) = (before, after) else {
            return before.or(after).into_iter().cloned().collect();
        };
        let [usual, other] = if self.number_first { [before, after] } else { [after, before] };
        let doubt = |it: &TypedNumber| {
            (it.is_postcode, !self.is_beside(it), self.typed[it.tokens.start].has_hash)
        };
        let is_apart = |it: &TypedNumber| self.has_comma(it) && !it.is_signed;
        let chosen = match (is_apart(usual), is_apart(other)) {
            _ if doubt(usual) < doubt(other) => vec![usual],
            _ if doubt(usual) > doubt(other) => vec![other],
            (false, true) => vec![usual],
            (true, false) if !self.number_first => vec![other, usual],
            (true, _) | (false, false) => vec![usual, other],
        };
        chosen.into_iter().cloned().collect()
    }

    /// Positions of the numbers in `3/40` or `12-14` that can be the house, the more likely first.
    pub(super) fn halves(&self, number: &TypedNumber) -> Vec<usize> {
        let first = number.tokens.start;
        let Some(second) = number.second else { return vec![first] };
        let [one, two] = [first, second].map(|at| self.typed[at].number.unwrap_or(0));
        let is_dash = self.typed[second].gap == Gap::Dash;
        let is_range = is_dash && one < two && two - one <= RANGE;
        match first < self.name.start {
            _ if number.is_postcode => Vec::new(),
            true if self.typed[first].has_hash => vec![second, first],
            true if !is_range && (one < two || self.number_first) => vec![second, first],
            _ if one < two => vec![first, second],
            _ => vec![first],
        }
    }
}
