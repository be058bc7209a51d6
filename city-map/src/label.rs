//! Finds places for names on the map. The name of a road is on its longest part that is nearly
//! straight, because apps can rotate names but not bend them.

use crate::plane::SIDE;

/// Maximum change of a road's direction under its name, in radians: 12 degrees.
const STRAIGHT: f64 = 0.21;

/// Position, angle and available length for drawing a name on the map, in units of its tile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    /// Middle of the name.
    pub(crate) at: (i32, i32),
    /// Rotation in degrees, clockwise. Names are never upside down.
    pub(crate) angle: i32,
    /// Maximum length of the name.
    pub(crate) length: i32,
}

impl Label {
    /// Whether a name fits into its place when tiles of this zoom level are shown. A letter is 6
    /// pixels wide.
    pub(crate) fn has_room(&self, name: &str, level: u8) -> bool {
        let letter = if level == 15 { 10 } else { 28 };
        i32::try_from(name.chars().count()).is_ok_and(|letters| letters * letter <= self.length)
    }
}

/// Finds the place for the name of a line. `None` if its middle is in another tile.
pub(crate) fn on_line(points: &[(i32, i32)]) -> Option<Label> {
    let mut best: Option<Label> = None;
    let mut start = 0;
    while start + 1 < points.len() {
        let direction = direction(points[start], points[start + 1]);
        let turns = |end: &usize| turned(direction, self::direction(points[end - 1], points[*end]));
        let end = (start + 2..points.len()).take_while(|end| turns(end) <= STRAIGHT).last();
        let end = end.unwrap_or(start + 1);
        let label = between(points[start], points[end]);
        let is_here = |at: i32| (0..SIDE as i32).contains(&at);
        let is_best = best.is_none_or(|best| best.length < label.length);
        if is_best && is_here(label.at.0) && is_here(label.at.1) {
            best = Some(label);
        }
        start += 1;
    }
    best
}

fn direction(from: (i32, i32), to: (i32, i32)) -> f64 {
    f64::from(to.1 - from.1).atan2(f64::from(to.0 - from.0))
}

/// Angle between two directions, in radians.
fn turned(one: f64, other: f64) -> f64 {
    let angle = (one - other).abs();
    angle.min(std::f64::consts::TAU - angle)
}

fn between(from: (i32, i32), to: (i32, i32)) -> Label {
    let length = f64::from(to.0 - from.0).hypot(f64::from(to.1 - from.1)).round() as i32;
    let angle = direction(from, to).to_degrees().round() as i32;
    let angle = match angle {
        91.. => angle - 180,
        ..=-90 => angle + 180,
        _ => angle,
    };
    Label { at: ((from.0 + to.0) / 2, (from.1 + to.1) / 2), angle, length }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_of_a_road_is_on_its_longest_straight_part() {
        // A road that goes up a hill, and then far to the east with a slight bend.
        let road = [(100, 900), (150, 300), (900, 320), (1_500, 300)];
        let label = on_line(&road).unwrap();
        assert_eq!(label, Label { at: (825, 300), angle: 0, length: 1_350 });
        let back: Vec<_> = road.into_iter().rev().collect();
        assert_eq!(on_line(&back).unwrap().angle, 0, "nobody reads upside down");
    }

    #[test]
    fn name_is_written_only_in_the_tile_of_its_middle() {
        assert_eq!(on_line(&[(3_900, 10), (4_500, 10)]), None);
        assert_eq!(on_line(&[(3_000, 10), (4_500, 10)]).unwrap().at, (3_750, 10));
        assert_eq!(on_line(&[(5, 5)]), None);
    }

    #[test]
    fn name_that_is_longer_than_its_road_is_left_out() {
        let label = Label { at: (0, 0), angle: 0, length: 120 };
        assert!(label.has_room("Rua do Sol", 15) && !label.has_room("Rua do Sol", 13));
        assert!(!label.has_room("Rua de Santa Catarina", 15));
    }
}
