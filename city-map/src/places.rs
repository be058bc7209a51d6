//! Search for addresses, streets and places, by text and by position.
//!
//! A typed address is split into `tokens`, in which the `names` of the map are found. Each name
//! gives a `reading` of the remaining text, whose `numbers` are looked up among the `houses`.

mod corners;
mod cost;
#[cfg(test)]
mod every_house_tests;
mod houses;
mod names;
mod numbers;
mod reading;
mod tokens;
#[cfg(test)]
mod typed_tests;
mod vocabulary;

use crate::gazetteer::{EntryKind, Gazetteer, GazetteerEntry, HouseNumber, metres};
use crate::grid::Grid;
use crate::word_index::WordIndex;
use domain::country::Country;
use domain::position::Position;
use names::NameIndex;
use numbers::AddressText;
use std::collections::{BTreeMap, HashSet};
use tokens::Token;
use vocabulary::{Vocabulary, with_two_letters};

/// Notation of addresses in a city.
#[derive(Clone, Copy, Debug)]
pub struct AddressNotation {
    /// Normalizes a text for comparisons. Words are separated by single spaces.
    pub normalise: fn(&str) -> String,
    /// Whether the number comes first: `12 Rue du Soleil` instead of `Rua do Sol 12`.
    pub number_first: bool,
}

impl AddressNotation {
    /// Notation of a country, by its ISO 3166 code.
    pub fn of(country: Option<&str>, normalise: fn(&str) -> String) -> Self {
        let number_first = country.and_then(Country::of).is_some_and(|it| it.number_first);
        Self { normalise, number_first }
    }
}

/// Type of a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MatchKind {
    /// A house with its number.
    Address,
    /// A street. Its position is the middle, or near the house number in the query.
    Street,
    /// A place such as a quarter, a station, a park or the corner of two streets.
    Place,
}

/// A result of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaceMatch {
    /// Address or name as people write it, for example `Rua do Sol 12`.
    pub label: String,
    /// Detail that distinguishes results with the same name, for example `4000-527 Porto`. May be
    /// empty.
    pub detail: String,
    /// Position of the result.
    pub position: Position,
    /// Type of the result.
    pub kind: MatchKind,
}

/// All streets and places of a city.
#[derive(Debug)]
pub struct Places {
    customs: AddressNotation,
    gazetteer: Gazetteer,
    vocabulary: Vocabulary,
    names: NameIndex,
    areas: WordIndex,
    grid: Grid,
}

/// A house, street or place that matches a search query.
#[derive(Clone, Copy, Debug)]
struct EntryHit<'a> {
    entry: usize,
    cost: u32,
    /// Number of unknown words and typing errors.
    doubts: u32,
    house: Option<&'a HouseNumber>,
    position: Position,
}

impl Places {
    pub(crate) fn new(gazetteer: Gazetteer, customs: AddressNotation) -> Self {
        let Gazetteer { areas, entries } = &gazetteer;
        let vocabulary = Vocabulary::new(customs.normalise);
        let towns = entries.iter().filter(|entry| entry.kind == EntryKind::Settled);
        let others: BTreeMap<_, _> = towns.map(|town| (&*town.name, &*town.others)).collect();
        let mut words = Vec::new();
        for (number, area) in (0..).zip(areas) {
            let spelled = with_two_letters(area);
            let others = area.split(", ").filter_map(|town| others.get(town));
            let texts =
                others.flat_map(|it| it.split(';')).chain([&**area]).chain(spelled.as_deref());
            let all = texts.flat_map(|text| tokens::split(text, &vocabulary));
            words.extend(all.map(|token| (number, token.text)));
        }
        let areas = WordIndex::of(words.iter().map(|(number, word)| (*number, word.as_str())));
        let (names, grid) = (NameIndex::new(entries, &vocabulary), Grid::of(entries));
        Self { customs, vocabulary, names, areas, grid, gazetteer }
    }

    /// Finds what a user may mean with a text that can be incomplete. The best results come first,
    /// and of equally good ones the nearest.
    pub fn find(&self, typed: &str, near: Position, limit: usize) -> Vec<PlaceMatch> {
        let typed = tokens::split(typed, &self.vocabulary);
        let mut hits = self.hits(&typed, near, false);
        if hits.first().is_none_or(|best| best.doubts > 0) {
            hits = self.hits(&typed, near, true);
        }
        let corners = self.corners(&typed, near);
        let Some(best) = hits.first().copied() else {
            return corners.into_iter().take(limit).collect();
        };
        let mut listed = HashSet::new();
        let close = hits.into_iter().filter(|hit| {
            let margin = if hit.doubts > best.doubts { cost::NO_HOUSE } else { cost::TOO_FAR };
            hit.cost < best.cost + margin && listed.insert((hit.entry, hit.house.map(|it| &it.0)))
        });
        let mut found = Vec::from_iter(close.take(limit).map(|hit| self.shown(hit)));
        // A house is more exact than the corner next to it.
        let houses = found.iter().take_while(|it| it.kind == MatchKind::Address).count();
        found.splice(houses..houses, corners);
        found.truncate(limit);
        found
    }

    /// Finds the house of a complete address. `None` if the text has a mistake, if the map lacks
    /// the house, or if the text can mean another one as well.
    pub fn only_house(&self, typed: &str, near: Position) -> Option<PlaceMatch> {
        let hits = self.hits(&tokens::split(typed, &self.vocabulary), near, false);
        let best = *hits.first().filter(|best| best.doubts == 0)?;
        // The search also completes a number that is still being typed.
        let digits = |text| Vec::from_iter(str::split(text, |c: char| !c.is_ascii_digit()));
        let is_typed = |hit: &EntryHit<'_>| {
            let number = hit.house.and_then(|it| it.0.split(|c: char| !c.is_ascii_digit()).next());
            number.is_some_and(|number| digits(typed).contains(&number))
        };
        let is_rival = |hit: &EntryHit<'_>| {
            is_typed(hit)
                && hit.cost <= best.cost
                && metres(hit.position, best.position) as u32 > 50
        };
        (is_typed(&best) && !hits.iter().any(is_rival)).then(|| self.shown(best))
    }

    /// Finds up to `limit` addresses, streets and places near a position, nearest first.
    pub fn near(&self, at: Position, limit: usize) -> Vec<PlaceMatch> {
        let entries = &self.gazetteer.entries;
        let found = self.grid.near(entries, at, limit).into_iter();
        let found = found.map(|spot| match spot.house {
            Some(house) => self.address(&entries[spot.entry], house),
            None => self.found(&entries[spot.entry], spot.position),
        });
        found.collect()
    }

    /// Returns for each area the set of tokens that occur in its name.
    fn typed_areas(&self, typed: &[Token]) -> Vec<u32> {
        let mut areas = vec![0; self.gazetteer.areas.len()];
        for (at, token) in typed.iter().enumerate() {
            let words = match token.number.is_none() && (token.has_dot || at + 1 == typed.len()) {
                true => self.areas.begin_with(&token.text),
                false => self.areas.exactly(&token.text),
            };
            self.areas.numbers(words).iter().for_each(|area| areas[*area as usize] |= 1 << at);
        }
        areas
    }

    /// Lists the results of the best reading for each street or place, the best first.
    fn hits(&self, typed: &[Token], near: Position, slips: bool) -> Vec<EntryHit<'_>> {
        let entries = &self.gazetteer.entries;
        let middle = |entry: usize| entries[entry].points.first().map_or(near, |at| (*at).into());
        let far = |entry: usize| metres(near, middle(entry)) as u32;
        let (areas, number_first) = (self.typed_areas(typed), self.customs.number_first);
        let (mut readings, mut towns) = (Vec::new(), BTreeMap::new());
        for name in self.names.find(typed, &self.vocabulary, slips, far) {
            let entry = &entries[name.entry];
            let town = *towns.entry(name.entry).or_insert_with(|| {
                let own = areas[entry.area as usize];
                entry.houses.iter().fold(own, |all, house| all | areas[house.2 as usize])
            });
            let text = AddressText { typed, name: name.tokens.clone(), number_first };
            let reading = reading::read(&text, &name, entry.kind, town);
            readings.extend(reading.map(|reading| (name.entry, text, reading)));
        }
        readings.sort_by_key(|(entry, _, reading)| (*entry, reading.cost));
        readings.dedup_by_key(|(entry, ..)| *entry);
        let mut hits = Vec::new();
        for (entry, text, reading) in readings {
            let choice =
                houses::choose(&entries[entry].houses, &text, &reading.houses, &self.vocabulary);
            let mut add = |cost, house, position| {
                let (cost, doubts) = (reading.cost + cost, reading.doubts);
                hits.push(EntryHit { entry, cost, doubts, house, position });
            };
            for (cost, house) in choice.houses {
                add(cost, Some(house), house.1.into());
            }
            if !choice.is_found || reading.may_be_other {
                let cost = if reading.houses.is_empty() { 0 } else { cost::NO_HOUSE };
                add(cost, None, choice.neighbour.map_or(middle(entry), |house| house.1.into()));
            }
        }
        hits.sort_by_cached_key(|hit| (hit.cost, hit.house.is_none(), far(hit.entry)));
        hits
    }

    fn shown(&self, hit: EntryHit<'_>) -> PlaceMatch {
        let entry = &self.gazetteer.entries[hit.entry];
        match hit.house {
            Some(house) => self.address(entry, house),
            None => self.found(entry, hit.position),
        }
    }

    fn address(
        &self,
        entry: &GazetteerEntry,
        HouseNumber(number, at, area): &HouseNumber,
    ) -> PlaceMatch {
        let label = match self.customs.number_first {
            true => format!("{number} {}", entry.name),
            false => format!("{} {number}", entry.name),
        };
        let (detail, position) = (self.area(*area), (*at).into());
        PlaceMatch { label, detail, position, kind: MatchKind::Address }
    }

    fn found(&self, entry: &GazetteerEntry, position: Position) -> PlaceMatch {
        let kind = match entry.kind {
            EntryKind::Street => MatchKind::Street,
            EntryKind::Spot | EntryKind::Settled => MatchKind::Place,
        };
        PlaceMatch { label: entry.name.clone(), detail: self.area(entry.area), position, kind }
    }

    fn area(&self, number: u32) -> String {
        self.gazetteer.areas.get(number as usize).cloned().unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gazetteer::CollectedPlaces;
    use crate::tags::{Address, ElementNames, SearchableKind, SettlementSize};

    fn at(lat: f64, lng: f64) -> Position {
        Position::from_degrees(lat, lng).unwrap()
    }

    /// A small part of Porto with its centre at 41.15, -8.61.
    fn porto(number_first: bool) -> Places {
        let mut found = CollectedPlaces::default();
        let mut name = |sought: SearchableKind, text: &str, others: &str, lat: f64, lng: f64| {
            let (text, others) = (text.to_owned(), others.to_owned());
            let line = [at(lat, lng), at(lat + 0.001, lng)];
            found.name(sought, ElementNames { text, others }, &line, line[0]);
        };
        name(SearchableKind::Street, "Rua do Sol", "", 41.150, -8.605);
        name(SearchableKind::Street, "Rua do Sol", "", 41.190, -8.680);
        name(SearchableKind::Street, "Rua do Sol Poente", "", 41.151, -8.611);
        name(SearchableKind::Street, "Rua de Santa Catarina", "", 41.149, -8.606);
        name(SearchableKind::Street, "Rua 31 de Janeiro", "", 41.146, -8.609);
        name(SearchableKind::Street, "Avenida dos Aliados", "", 41.148, -8.611);
        name(SearchableKind::Street, "Ερμού", "Ermou", 41.152, -8.612);
        name(SearchableKind::Spot, "Estação de São Bento", "", 41.145, -8.610);
        name(SearchableKind::Settled(SettlementSize::City), "Porto", "", 41.150, -8.611);
        name(SearchableKind::Settled(SettlementSize::Quarter), "Bonfim", "", 41.151, -8.600);
        for (street, number, lat, lng) in [
            ("Rua do Sol", "12", 41.1501, -8.605),
            ("Rua do Sol", "12 A", 41.1502, -8.605),
            ("Rua do Sol", "20-24", 41.1507, -8.605),
            ("Rua do Sol", "7", 41.1901, -8.680),
            ("Rua 31 de Janeiro", "31", 41.1461, -8.609),
        ] {
            let area = "4000-527 Porto".to_owned();
            let (street, number) = (street.to_owned(), number.to_owned());
            found.house(Address { street, number, area }, at(lat, lng));
        }
        Places::new(found.finish(), AddressNotation { normalise: search::normalise, number_first })
    }

    fn labels(found: Vec<PlaceMatch>) -> Vec<String> {
        found.into_iter().map(|it| it.label).collect()
    }

    fn find(typed: &str) -> Vec<String> {
        labels(porto(false).find(typed, at(41.15, -8.61), 3))
    }

    #[test]
    fn address_is_found_in_any_notation() {
        for typed in [
            "Rua do Sol 12",
            "rua do sol, 12",
            "SOL 12",
            "12 rua do sol",
            "r do sol 12",
            "Rua do Sol 12, 4000-527 Porto",
            "4000-527 Porto, Rua do Sol 12",
            "Rua do Sol 12, 3º esq",
            "Rua do Sol 12, Porto, Portugal",
        ] {
            assert_eq!(find(typed).first().map(String::as_str), Some("Rua do Sol 12"), "{typed}");
        }
        assert_eq!(find("rua do sol 12a")[0], "Rua do Sol 12 A");
        assert_eq!(find("rua do sol 12 A")[0], "Rua do Sol 12 A");
        assert_eq!(find("rua do sol 20")[0], "Rua do Sol 20-24");
    }

    #[test]
    fn name_is_found_without_accents_or_with_one_typing_error() {
        assert_eq!(find("estacao sao bento"), ["Estação de São Bento"]);
        assert_eq!(find("santa catrina"), ["Rua de Santa Catarina"]);
        assert_eq!(find("avenida dos alidaos"), ["Avenida dos Aliados"]);
        assert_eq!(find("ermou"), ["Ερμού"]);
        assert_eq!(find("cata"), ["Rua de Santa Catarina"], "the beginning is enough");
    }

    #[test]
    fn exact_name_matches_are_listed_first_and_ties_are_sorted_by_distance() {
        let expected = ["Rua do Sol", "Rua do Sol", "Rua do Sol Poente"];
        assert_eq!(find("rua do sol"), expected);
        let places = porto(false);
        let nearest = |lat, lng| places.find("rua do sol", at(lat, lng), 1).remove(0).detail;
        assert_eq!(nearest(41.15, -8.61), "Bonfim, Porto");
        assert_eq!(nearest(41.19, -8.68), "Porto");
        assert_eq!(find("porto")[0], "Porto", "the city before all that lies in it");
    }

    #[test]
    fn number_in_a_street_name_is_not_a_house_number() {
        assert_eq!(find("31 de janeiro"), ["Rua 31 de Janeiro"]);
        assert_eq!(find("rua 31 de janeiro, 31"), ["Rua 31 de Janeiro 31"]);
    }

    #[test]
    fn missing_house_number_is_replaced_by_the_nearest_one() {
        let found = porto(false).find("rua do sol 26", at(41.15, -8.61), 1).remove(0);
        assert_eq!((found.kind, found.position), (MatchKind::Street, at(41.1507, -8.605)));
        let far = porto(false).find("rua do sol 4000", at(41.15, -8.61), 1).remove(0);
        assert_eq!((far.kind, &*far.label), (MatchKind::Street, "Rua do Sol"));
        assert_ne!(far.position, found.position);
    }

    #[test]
    fn query_without_a_match_returns_nothing() {
        for typed in ["", "  ,", "xyzzy", "rua xyzzy", "99", "🍕"] {
            assert_eq!(find(typed), Vec::<String>::new(), "{typed:?}");
        }
        assert_eq!(find(&"rua ".repeat(10_000)).len(), 3, "a long question is cut");
    }

    #[test]
    fn nearest_address_of_a_position_is_found() {
        let places = porto(false);
        let near = |lat, lng| labels(places.near(at(lat, lng), 3));
        assert_eq!(near(41.1501, -8.6051)[..2], ["Rua do Sol 12", "Rua do Sol 12 A"]);
        // There are no house numbers here.
        assert_eq!(near(41.1491, -8.606)[0], "Rua de Santa Catarina");
        assert!(near(41.5, -8.6).is_empty());
        let found = places.near(at(41.1501, -8.6051), 1).remove(0);
        assert_eq!((found.kind, &*found.detail), (MatchKind::Address, "4000-527 Porto"));
    }

    #[test]
    fn house_number_is_before_or_after_the_street_as_usual_in_the_country() {
        let found = porto(true).find("rua do sol 12", at(41.15, -8.61), 1);
        assert_eq!(labels(found), ["12 Rua do Sol"]);
        let number_first = |country| AddressNotation::of(country, search::normalise).number_first;
        assert!(number_first(Some("FR")) && !number_first(Some("PT")) && !number_first(None));
    }
}
