//! Search for addresses, streets and places, by text and by position.

use crate::gazetteer::{EntryKind, Gazetteer, GazetteerEntry, HouseNumber, metres};
use crate::grid::Grid;
use crate::word_index::WordIndex;
use domain::position::Position;

/// Maximum number of letters of a query that are read.
const LETTERS: usize = 120;
/// Maximum number of words of a query that are read. The words that match are stored as the 8 bits
/// of a byte.
const WORDS: usize = 8;
/// Minimum length of words in which typing errors are corrected. Too many words are similar to
/// "sol".
const SLIP_LETTERS: usize = 4;
/// Maximum number of results that are checked in detail, for example for house numbers.
const LOOKED_AT: usize = 200;
/// Threshold for common words such as "street": a word that occurs in more than 1 / `TELLING_PART`
/// of all names cannot identify a street.
const TELLING_PART: usize = 50;
/// Number of names up to which a word always counts as rare enough to identify a street. This
/// matters in a village with few streets.
const TELLING: usize = 3;
/// If the map does not have a house number, the house with the nearest one is used. This is the
/// maximum difference between the numbers.
const NUMBERS_APART: u32 = 50;
/// Countries where the number is written before the street.
const NUMBER_FIRST: [&str; 17] = [
    "AU", "CA", "FR", "GB", "IE", "IN", "LU", "MA", "MC", "MY", "NZ", "PH", "SG", "TN", "US", "VN",
    "ZA",
];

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
        let number_first = country.is_some_and(|country| NUMBER_FIRST.contains(&country));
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
    /// A place such as a quarter, a station or a park.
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
    /// Number of words in the name of each street or place.
    lengths: Vec<usize>,
    names: WordIndex,
    areas: WordIndex,
    grid: Grid,
}

/// A street or place that matches a search query.
#[derive(Clone, Copy, Debug)]
struct EntryHit<'a> {
    entry: &'a GazetteerEntry,
    /// Difference between the query and the name. It is 0 if both are equal.
    cost: u32,
    metres: u32,
    /// Bit mask of the query's words that can only be house numbers.
    numbers: u8,
    /// House with the number from the query.
    house: Option<&'a HouseNumber>,
    /// Position of the matching house, or else the middle of the street or place.
    position: Position,
}

impl EntryHit<'_> {
    /// Sorts the results. The best ones have the lowest key.
    fn key(&self) -> (u32, bool, u32) {
        (self.cost, self.house.is_none(), self.metres)
    }
}

/// Words of a query that an entry matches so far.
#[derive(Clone, Copy, Default)]
struct MatchedWords {
    words: u8,
    cost: u8,
}

impl Places {
    pub(crate) fn new(gazetteer: Gazetteer, customs: AddressNotation) -> Self {
        let Gazetteer { areas, entries } = &gazetteer;
        let normal = |text: &str| (customs.normalise)(text);
        let named: Vec<String> = entries.iter().map(|entry| normal(&entry.name)).collect();
        let others: Vec<String> = entries.iter().map(|entry| normal(&entry.others)).collect();
        let around: Vec<String> = areas.iter().map(|area| normal(area)).collect();
        let lengths = named.iter().map(|name| name.split(' ').count()).collect();
        let names = numbered(&named).chain(numbered(&others));
        let (names, areas) = (WordIndex::of(names), WordIndex::of(numbered(&around)));
        let grid = Grid::of(entries);
        Self { customs, lengths, names, areas, grid, gazetteer }
    }

    /// Finds what a user may mean with a text that can be incomplete. The best results come first,
    /// and of equally good ones the nearest.
    pub fn find(&self, typed: &str, near: Position, limit: usize) -> Vec<PlaceMatch> {
        let mut words = self.question(typed);
        while !words.is_empty() {
            for slips in [false, true] {
                let mut hits = self.hits(&words, near, slips);
                if !hits.is_empty() {
                    hits.truncate(limit);
                    return hits.into_iter().map(|hit| self.shown(hit)).collect();
                }
            }
            // The last words can be a floor or a country, which the map does not contain. They are
            // dropped as long as another word identifies a street.
            words.pop();
            if !words.iter().any(|word| self.tells(word)) {
                break;
            }
        }
        Vec::new()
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

    /// Splits a query into words. A letter after a number belongs to it: `12 A` becomes `12a`.
    fn question(&self, typed: &str) -> Vec<String> {
        let cut: String = typed.chars().take(LETTERS).collect();
        let mut words: Vec<String> = Vec::new();
        for word in (self.customs.normalise)(&cut).split(' ').filter(|word| !word.is_empty()) {
            let is_letter = word.chars().count() == 1 && word.chars().all(char::is_alphabetic);
            let behind = words.len() > 1;
            match words.last_mut().filter(|last| behind && is_letter && is_digits(last)) {
                Some(number) => number.push_str(word),
                None => words.push(word.to_owned()),
            }
        }
        words.truncate(WORDS);
        words
    }

    /// Whether a word is rare enough to identify a street or place.
    fn tells(&self, word: &str) -> bool {
        let having = self.names.begin_with(word).map(|word| self.names.numbers(word).len());
        let having: usize = having.sum();
        let most = TELLING.max(self.gazetteer.entries.len() / TELLING_PART);
        !is_number(word) && (1..=most).contains(&having)
    }

    /// Finds the words of the map that a typed word can mean. Each has a cost, which is 0 for the
    /// same word.
    fn meant(words: &WordIndex, typed: &str, slips: bool) -> Vec<(u8, usize)> {
        let exact = words.exactly(typed);
        let mut meant: Vec<_> = exact.into_iter().map(|word| (0, word)).collect();
        // Numbers must match completely: 12 does not mean a street with 125 in its name.
        if !is_number(typed) {
            meant.extend(words.begin_with(typed).map(|word| (1, word)));
            if slips && typed.chars().count() >= SLIP_LETTERS {
                meant.extend(words.nearly(typed).into_iter().map(|word| (3, word)));
            }
        }
        meant
    }

    /// Finds the streets and places whose name, quarter or town contains all words of the query. A
    /// number in the query may also be a house number.
    fn hits(&self, words: &[String], near: Position, slips: bool) -> Vec<EntryHit<'_>> {
        let Gazetteer { areas, entries } = &self.gazetteer;
        let mut seen = vec![MatchedWords::default(); entries.len()];
        let mut around = vec![0_u8; areas.len()];
        let (mut found, mut all, mut numbers) = (Vec::new(), 0_u8, 0_u8);
        for (place, typed) in words.iter().enumerate() {
            let bit = 1_u8 << place;
            all |= bit;
            if is_number(typed) {
                numbers |= bit;
                // In "Rua 31 de Janeiro 31" the second number is the house number.
                if words[..place].contains(typed) {
                    continue;
                }
            }
            for (cost, word) in Self::meant(&self.names, typed, slips) {
                for number in self.names.numbers(word) {
                    let it = &mut seen[*number as usize];
                    if it.words == 0 {
                        found.push(*number as usize);
                    }
                    // The matches with the lowest cost come first.
                    if it.words & bit == 0 {
                        it.words |= bit;
                        it.cost += cost;
                    }
                }
            }
            for (_, word) in Self::meant(&self.areas, typed, false) {
                self.areas.numbers(word).iter().for_each(|area| around[*area as usize] |= bit);
            }
        }
        let hits = found.into_iter().filter_map(|number| {
            let (entry, MatchedWords { words, cost }) = (&entries[number], seen[number]);
            // Words that are not in the name: a part of the town, or a house number.
            let (others, around) = (all & !words, around[entry.area as usize]);
            let position = entry.points.first().map(|at| Position::from(*at))?;
            let is_whole = words.count_ones() as usize >= self.lengths[number];
            let in_town = (others & around).count_ones();
            (others & !around & !numbers == 0).then_some(EntryHit {
                entry,
                cost: u32::from(cost) + u32::from(!is_whole) + in_town,
                metres: metres(near, position) as u32,
                numbers: others & !around & numbers,
                house: None,
                position,
            })
        });
        ordered(hits.collect(), words)
    }

    fn shown(&self, hit: EntryHit<'_>) -> PlaceMatch {
        match hit.house {
            Some(house) => self.address(hit.entry, house),
            None => self.found(hit.entry, hit.position),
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

/// Sorts the results, the best first, and finds the houses with the numbers from the query.
fn ordered<'a>(mut hits: Vec<EntryHit<'a>>, words: &[String]) -> Vec<EntryHit<'a>> {
    if hits.len() > LOOKED_AT {
        hits.select_nth_unstable_by_key(LOOKED_AT, EntryHit::key);
        hits.truncate(LOOKED_AT);
    }
    for hit in &mut hits {
        let asked = words.iter().enumerate().filter(|(place, _)| hit.numbers & (1 << place) != 0);
        let asked: Vec<&str> = asked.map(|(_, word)| word.as_str()).collect();
        let houses: &'a [HouseNumber] = &hit.entry.houses;
        // A postcode can be before or after the house number.
        let is_asked =
            |house: &&HouseNumber| asked.iter().any(|typed| is_that_number(&house.0, typed));
        hit.house = houses.iter().find(is_asked);
        if hit.house.is_none()
            && let Some(house) = asked.iter().find_map(|typed| next_number(houses, typed))
        {
            hit.position = house.1.into();
        }
    }
    hits.sort_by_key(EntryHit::key);
    hits
}

fn numbered(names: &[String]) -> impl Iterator<Item = (u32, &str)> {
    (0..).zip(names.iter().map(String::as_str))
}

fn is_number(word: &str) -> bool {
    word.starts_with(char::is_numeric)
}

fn is_digits(word: &str) -> bool {
    word.chars().all(char::is_numeric)
}

/// Whether a typed number matches a house number: `12a` matches `12 A`, and `12` matches `12-14`.
fn is_that_number(written: &str, typed: &str) -> bool {
    let mut written = written.chars().filter(|letter| *letter != ' ').flat_map(char::to_lowercase);
    typed.chars().all(|letter| written.next() == Some(letter))
        && written.next().is_none_or(|next| !next.is_alphanumeric())
}

/// Finds the house with the nearest number, if the map does not have the one from the query.
fn next_number<'a>(houses: &'a [HouseNumber], typed: &str) -> Option<&'a HouseNumber> {
    let typed = digits(typed)?;
    let apart = |house: &HouseNumber| digits(&house.0).map(|number| number.abs_diff(typed));
    let near = houses.iter().filter_map(|house| Some((apart(house)?, house)));
    let near = near.filter(|(apart, _)| *apart <= NUMBERS_APART);
    near.min_by_key(|(apart, _)| *apart).map(|(_, house)| house)
}

/// Number at the beginning of a text.
fn digits(text: &str) -> Option<u32> {
    let end = text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len());
    text[..end].parse().ok()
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
        let found = porto(false).find("rua do sol 22", at(41.15, -8.61), 1).remove(0);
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
