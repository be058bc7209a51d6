//! Finds the houses of a street that a typed number can mean.

use super::cost;
use super::numbers::{AddressText, TypedNumber};
use super::tokens::{Gap, Token, split};
use super::vocabulary::{Role, Vocabulary};
use crate::gazetteer::HouseNumber;

/// Maximum difference between the numbers of houses that count as near each other, and between the
/// ends of a range on the map.
const NUMBERS_APART: u32 = 50;

/// Agreement of a house with a typed number, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum HouseFit {
    Same,
    /// `14-16` for 16, or `380` for `380 B`, where B can be a staircase.
    Shared,
    /// `12` for `12A`, or the reverse. It can be another house.
    Similar,
}

/// Houses to offer for a typed address.
#[derive(Debug, Default)]
pub(super) struct HouseChoice<'a> {
    /// Houses with their costs, the best first.
    pub(super) houses: Vec<(u32, &'a HouseNumber)>,
    /// Whether the map has the house that was most likely meant.
    pub(super) is_found: bool,
    /// House with the nearest number, which gives the street its position.
    pub(super) neighbour: Option<&'a HouseNumber>,
}

/// Looks up the numbers of [`AddressText::houses`] in a street.
pub(super) fn choose<'a>(
    street: &'a [HouseNumber],
    text: &AddressText<'_>,
    numbers: &[TypedNumber],
    vocabulary: &Vocabulary,
) -> HouseChoice<'a> {
    let mut choice = HouseChoice::default();
    let Some(likely) = numbers.first() else { return choice };
    let whole = fitting(street, &text.typed[likely.tokens.clone()], vocabulary);
    if likely.tokens.end > text.end_of(likely.tokens.start) {
        let same = whole.iter().filter(|(fit, _)| *fit == HouseFit::Same);
        choice.houses.extend(same.map(|(_, house)| (0, *house)));
        if !choice.houses.is_empty() {
            return HouseChoice { is_found: true, ..choice };
        }
    }
    let halves: Vec<usize> = numbers.iter().flat_map(|number| text.halves(number)).collect();
    let Some(first) = halves.first().and_then(|at| text.typed[*at].number) else { return choice };
    for (place, at) in halves.into_iter().enumerate() {
        // A lower number beside a missing house is its floor or flat.
        if !choice.is_found && text.typed[at].number < Some(first) {
            continue;
        }
        for (fit, house) in fitting(street, &text.typed[at..text.end_of(at)], vocabulary) {
            let cost = match fit {
                HouseFit::Similar if choice.is_found => continue,
                HouseFit::Same if place == 0 => 0,
                HouseFit::Shared if place == 0 => cost::SHARED_HOUSE,
                HouseFit::Same | HouseFit::Shared | HouseFit::Similar => cost::NO_HOUSE + 1,
            };
            choice.is_found |= cost < cost::NO_HOUSE;
            choice.houses.push((cost, house));
        }
    }
    let apart = |house: &'a HouseNumber| Some((values(&house.0).next()?.abs_diff(first), house));
    let near = street.iter().filter_map(apart).filter(|(apart, _)| *apart <= NUMBERS_APART);
    choice.neighbour = near.min_by_key(|(apart, _)| *apart).map(|(_, house)| house);
    choice
}

/// Lists the houses that agree with a typed number, the best first.
fn fitting<'a>(
    street: &'a [HouseNumber],
    typed: &[Token],
    vocabulary: &Vocabulary,
) -> Vec<(HouseFit, &'a HouseNumber)> {
    let Some(number) = typed[0].number else { return Vec::new() };
    // This spares splitting the numbers of all other houses.
    let possible = street.iter().filter(|HouseNumber(written, ..)| match written.parse::<u32>() {
        Ok(own) => own == number,
        Err(_) => {
            !written.is_ascii() || values(written).any(|own| own.abs_diff(number) <= NUMBERS_APART)
        }
    });
    let rated = |house: &'a HouseNumber| {
        Some((fit(&split(&house.0, vocabulary), typed, vocabulary)?, house))
    };
    let mut found: Vec<_> = possible.filter_map(rated).collect();
    found.sort_by_key(|(fit, house)| (*fit, house.0.len()));
    found
}

fn fit(written: &[Token], typed: &[Token], vocabulary: &Vocabulary) -> Option<HouseFit> {
    let is_same = |(one, other): (&Token, &Token)| match one.number {
        Some(_) => one.number == other.number,
        None => one.text == other.text,
    };
    if written.len() >= typed.len() && written.iter().zip(typed).all(is_same) {
        return Some(match written.get(typed.len()) {
            None => HouseFit::Same,
            Some(next) if next.is_letter() || next.is(Role::Suffix) => HouseFit::Similar,
            Some(_) => HouseFit::Shared,
        });
    }
    let (number, first) = (typed[0].number?, written.first()?.number?);
    if let ([_, own], [_, letter]) = (written, typed)
        && own.number.is_none()
    {
        // "12b" for "12 bis"
        let is_form = own.is(Role::Suffix) && vocabulary.forms(&own.text).contains(&letter.text);
        return (first == number && is_form).then_some(HouseFit::Shared);
    }
    let last = written[1..].iter().rfind(|it| it.number.is_some() && !it.is_ordinal);
    let is_within = last.and_then(|it| it.number).is_some_and(|last| {
        let is_same_side = first % 2 != last % 2 || first % 2 == number % 2;
        (first..=last).contains(&number) && last - first <= NUMBERS_APART && is_same_side
    });
    if first == number || is_within {
        let is_loose = typed
            .get(1)
            .is_none_or(|it| it.is_fraction() || (it.is_letter() && it.gap != Gap::Joined));
        return Some(if is_loose { HouseFit::Shared } else { HouseFit::Similar });
    }
    // Czech houses have two numbers, such as 1234/12.
    last.filter(|it| it.gap == Gap::Slash && it.number == Some(number)).map(|_| HouseFit::Similar)
}

/// Numbers in a text.
fn values(text: &str) -> impl Iterator<Item = u32> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok())
}
