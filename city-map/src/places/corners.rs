//! Finds the corner of two streets, as in "Main St & 5th Ave".

use super::tokens::{Gap, Token};
use super::vocabulary::Role;
use super::{MatchKind, PlaceMatch, Places, cost};
use crate::gazetteer::{EntryKind, Point, metres};
use domain::position::Position;

/// Maximum number of places at which a text is divided into two streets.
const DIVISIONS: usize = 4;
/// Maximum number of streets that are tried for each half.
const STREETS: usize = 12;
/// Longest distance in metres between neighbouring points that the map stores for a street.
const SEGMENT_M: f64 = 125.0;
/// Most metres by which a street can go on beyond its last stored point.
const BEYOND_M: f64 = 42.0;

impl Places {
    /// Lists the corners that a text can mean, the best first.
    pub(super) fn corners(&self, typed: &[Token], near: Position) -> Vec<PlaceMatch> {
        let (entries, mut found) = (&self.gazetteer.entries, Vec::new());
        for [first, second] in divisions(typed) {
            let [ones, others] = [first, second].map(|half| self.streets(half, near));
            for (one_cost, one) in &ones {
                for (other_cost, other) in &others {
                    let (one, other) = (&entries[*one], &entries[*other]);
                    let at = (one.name != other.name).then(|| crossing(&one.points, &other.points));
                    found.extend(at.flatten().map(|at| (one_cost + other_cost, at, one, other)));
                }
            }
        }
        found.sort_by_key(|(cost, at, ..)| (*cost, metres(near, *at) as u32));
        let mut corners = Vec::<PlaceMatch>::new();
        for (_, position, one, other) in found {
            // A street can change its name at a corner, as from "West" to "East".
            if corners.iter().all(|it| metres(it.position, position) > BEYOND_M) {
                let (label, detail) =
                    (format!("{} & {}", one.name, other.name), self.area(one.area));
                corners.push(PlaceMatch { label, detail, position, kind: MatchKind::Place });
            }
        }
        corners
    }

    /// Lists the costs and entries of the streets that half of a text can mean.
    fn streets(&self, mut half: Vec<Token>, near: Position) -> Vec<(u32, usize)> {
        half[0].gap = Gap::Comma;
        let mut hits = self.hits(&half, near, true);
        hits.retain(|hit| self.gazetteer.entries[hit.entry].kind == EntryKind::Street);
        let worst = hits.first().map_or(0, |best| best.cost + cost::INCOMPLETE);
        let close = hits.iter().take(STREETS).filter(|hit| hit.cost <= worst);
        close.map(|hit| (hit.cost, hit.entry)).collect()
    }
}

/// Divides a text in two at each word or sign that can join streets. No half is empty.
fn divisions(typed: &[Token]) -> Vec<[Vec<Token>; 2]> {
    let half =
        |words: &[Token]| Vec::from_iter(words.iter().filter(|it| !it.is(Role::Corner)).cloned());
    let at_each = typed.iter().enumerate().skip(1).flat_map(|(at, token)| {
        let is_number = |it: &Token| it.number.is_some() && !it.is_ordinal;
        // "12/3" is a house.
        let is_sign = token.is_after_and && !(is_number(token) && is_number(&typed[at - 1]));
        let is_word = token.is(Role::And) || token.is(Role::Corner);
        let starts = [is_sign.then_some(at), is_word.then_some(at + 1)].into_iter().flatten();
        starts.map(move |start| [half(&typed[..at]), half(&typed[start..])])
    });
    let names = |half: &Vec<Token>| half.iter().any(|it| !it.is(Role::Filler));
    at_each.filter(|halves| halves.iter().all(names)).take(DIVISIONS).collect()
}

/// Returns the straight pieces of a street. Its middle has changed places with its first point, so
/// the neighbours of the first two can be anywhere in the list.
fn segments(points: &[Point]) -> Vec<[Point; 2]> {
    let moved = points.iter().take(2).flat_map(|one| points.iter().map(|other| [*one, *other]));
    let all = points.windows(2).map(|pair| [pair[0], pair[1]]).chain(moved);
    all.filter(|[one, other]| (1.0..=SEGMENT_M).contains(&metres((*one).into(), (*other).into())))
        .collect()
}

/// Finds the place where two streets cross or meet.
fn crossing(one: &[Point], other: &[Point]) -> Option<Position> {
    let (ones, others) = (segments(one), segments(other));
    let all = ones.iter().flat_map(|one| others.iter().filter_map(|other| meeting(*one, *other)));
    all.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, at)| at)
}

/// Finds where two segments meet if they are a little longer, and the metres that are missing.
fn meeting([a, b]: [Point; 2], [c, d]: [Point; 2]) -> Option<(f64, Position)> {
    let way = |from: Point, to: Point| {
        (f64::from(to.0) - f64::from(from.0), f64::from(to.1) - f64::from(from.1))
    };
    let cross = |one: (f64, f64), other: (f64, f64)| one.0 * other.1 - one.1 * other.0;
    let (ab, cd, ac) = (way(a, b), way(c, d), way(a, c));
    // Shares of each segment up to the meeting. Those of parallel segments are not finite.
    let (on_ab, on_cd) = (cross(ac, cd) / cross(ab, cd), cross(ac, ab) / cross(ab, cd));
    let missing = |share: f64, from: Point, to: Point| {
        let outside = (share - share.clamp(0.0, 1.0)).abs();
        (outside < 2.0)
            .then(|| outside * metres(from.into(), to.into()))
            .filter(|it| *it <= BEYOND_M)
    };
    let missing_m = missing(on_ab, a, b)? + missing(on_cd, c, d)?;
    let moved = |from: i32, way: f64| (f64::from(from) + way * on_ab) as i32;
    Some((missing_m, Point(moved(a.0, ab.0), moved(a.1, ab.1)).into()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gazetteer::CollectedPlaces;
    use crate::places::AddressNotation;
    use crate::tags::{Address, ElementNames, SearchableKind};

    /// Position in metres north and east of a point on the equator.
    fn at((north, east): (i32, i32)) -> Position {
        Position { lat_e7: north * 90, lng_e7: east * 90 }
    }

    fn town() -> Places {
        let mut found = CollectedPlaces::default();
        for (text, from, to) in [
            ("East Main Street", (0, 0), (0, 1_000)),
            ("Oak Street", (-300, 130), (300, 130)),
            ("5th Avenue", (300, 510), (0, 510)),
            ("Elm Street", (60, 600), (60, 1_000)),
            ("Calle Ortega y Gasset", (-200, 700), (200, 1_000)),
        ] {
            let name = ElementNames { text: text.to_owned(), others: String::new() };
            found.name(SearchableKind::Street, name, &[at(from), at(to)], at(from));
        }
        let [street, number, area] = ["Oak Street", "12", "Salem"].map(str::to_owned);
        found.house(Address { street, number, area }, at((50, 140)));
        Places::new(found.finish(), AddressNotation::of(Some("US"), search::normalise))
    }

    #[test]
    fn corner_is_found_at_the_crossing_in_any_notation() {
        let places = town();
        let joins = "and|&|/|at|@|+|Ecke|und|y|con|esquina con|esq.|et|e|angolo|com|hoek|en";
        let plain = joins.split('|').map(|it| (format!("E Main St {it} Oak St"), (0, 130)));
        let others = [
            ("oak/main", (0, 130)),
            ("Oak St and E Main St, Salem, MA 01970", (0, 130)),
            ("the corner of Main and Oak", (0, 130)),
            ("à l'angle de Main St et de Oak St", (0, 130)),
            ("5th & Main", (0, 510)),
            ("Main Stret at Fifth Ave", (0, 510)),
            ("Ortega y Gasset y Main", (0, 850)),
        ];
        for (typed, corner) in plain.chain(others.map(|(typed, at)| (typed.to_owned(), at))) {
            let found = places.find(&typed, at((0, 0)), 5).remove(0);
            let is_there = metres(found.position, at(corner)) < 3.0;
            assert!(is_there && found.label.contains(" & "), "{typed}: {found:?}");
        }
    }

    #[test]
    fn streets_that_do_not_meet_have_no_corner_and_a_house_comes_first() {
        let places = town();
        let find = |typed| places.find(typed, at((0, 0)), 5).into_iter().map(|it| it.label);
        for typed in
            ["Main St and Elm St", "Oak St & 5th Ave", "Ortega y Gasset", "Oak St and", "&"]
        {
            assert!(find(typed).all(|label| !label.contains('&')), "{typed}");
        }
        assert_eq!(find("12 Oak St at Main St").next().unwrap(), "12 Oak Street");
    }
}
