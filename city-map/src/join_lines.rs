//! Joins lines that continue each other: outlines in several parts, pieces of streets, and the
//! coast.

use domain::position::Position;
use std::collections::{HashMap, HashSet};

/// Joins lines that share an end point into chains that are as long as possible. Where more than
/// two lines meet, a chain continues with the first unused one. If `may_turn` is true, lines may be
/// reversed. Otherwise the end of a line is joined only with the beginning of another.
pub(crate) fn joined(lines: Vec<Vec<Position>>, may_turn: bool) -> Vec<Vec<Position>> {
    let ends: HashSet<Position> = lines.iter().filter_map(|line| line.last().copied()).collect();
    let mut at: HashMap<Position, Vec<usize>> = HashMap::new();
    for (number, line) in lines.iter().enumerate() {
        let (Some(first), Some(last)) = (line.first(), line.last()) else { continue };
        at.entry(*first).or_default().push(number);
        if may_turn && first != last {
            at.entry(*last).or_default().push(number);
        }
    }
    let mut order: Vec<usize> = (0..lines.len()).collect();
    // Lines that do not continue another one begin a chain. Afterwards only rings are left.
    order.sort_by_key(|number| lines[*number].first().is_some_and(|first| ends.contains(first)));
    let mut lines: Vec<Option<Vec<Position>>> = lines.into_iter().map(Some).collect();
    let mut chains = Vec::new();
    for number in order {
        let Some(mut chain) = lines[number].take().filter(|line| line.len() > 1) else { continue };
        go_on(&mut chain, &mut lines, &at);
        if may_turn && !is_ring(&chain) {
            chain.reverse();
            go_on(&mut chain, &mut lines, &at);
        }
        chains.push(chain);
    }
    chains
}

/// Whether a line ends at its first point.
pub(crate) fn is_ring(line: &[Position]) -> bool {
    line.len() > 3 && line.first() == line.last()
}

/// Extends a line at its end with other lines that meet it there, until none is left.
fn go_on(
    chain: &mut Vec<Position>,
    lines: &mut [Option<Vec<Position>>],
    at: &HashMap<Position, Vec<usize>>,
) {
    while !is_ring(chain) {
        let Some(end) = chain.last().copied() else { return };
        let mut there = at.get(&end).into_iter().flatten();
        let Some(mut next) = there.find_map(|number| lines[*number].take()) else { return };
        if next.first() != Some(&end) {
            next.reverse();
        }
        chain.extend(next.into_iter().skip(1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates test lines from strings. Each letter stands for one position.
    fn lines(words: &[&str]) -> Vec<Vec<Position>> {
        let place = |letter: u8| Position { lat_e7: i32::from(letter), lng_e7: 0 };
        words.iter().map(|word| word.bytes().map(place).collect()).collect()
    }

    fn words(lines: Vec<Vec<Position>>) -> Vec<String> {
        let letter = |place: Position| char::from(u8::try_from(place.lat_e7).unwrap());
        lines.into_iter().map(|line| line.into_iter().map(letter).collect()).collect()
    }

    #[test]
    fn parts_of_an_outline_are_joined_to_a_ring_in_any_direction() {
        for parts in [["abc", "cde", "efa"], ["cba", "cde", "afe"], ["efa", "abc", "edc"]] {
            let rings = joined(lines(&parts), true);
            assert_eq!(rings.len(), 1, "{parts:?}");
            assert!(is_ring(&rings[0]) && rings[0].len() == 7, "{parts:?}: {rings:?}");
        }
        let two = joined(lines(&["abca", "xyz", "zwx"]), true);
        assert_eq!(words(two), ["abca", "xyzwx"]);
    }

    #[test]
    fn pieces_of_a_street_are_joined_to_one_line() {
        assert_eq!(words(joined(lines(&["cd", "ab", "cb"]), true)), ["dcba"]);
        assert_eq!(words(joined(lines(&["ab", "xy"]), true)), ["ba", "yx"]);
        assert_eq!(words(joined(lines(&["", "a"]), true)), Vec::<String>::new());
    }

    #[test]
    fn joined_coast_keeps_its_direction() {
        assert_eq!(words(joined(lines(&["cd", "ab", "bc"]), false)), ["abcd"]);
        assert_eq!(words(joined(lines(&["ab", "cb"]), false)), ["ab", "cb"]);
        assert_eq!(words(joined(lines(&["bca", "ab"]), false)), ["bcab"]);
    }
}
