//! Cuts shapes into pieces, one for each tile that they touch.

use crate::plane::{Block, Tile, scale};
use geo::algorithm::bool_ops::FillRule;
use geo::{BooleanOps, BoundingRect, Coord, LineString, MultiPolygon, Rect};

/// Distance by which a piece extends beyond its tile, in units of the tile. It is more than half of
/// the widest road, so that the ends of pieces are invisible.
const MARGIN: f64 = 64.0;
/// Maximum width of areas that are not cut, in units of a tile. A small area needs less data as a
/// whole than in pieces.
const SMALL: f64 = 512.0;

/// Cuts an area and passes each piece with its tile to `each`.
pub(crate) fn area(
    area: &MultiPolygon<f64>,
    within: Block,
    each: &mut dyn FnMut(Tile, &MultiPolygon<f64>),
) {
    let Some(bounds) = area.bounding_rect() else { return };
    let touched = Block::touched(within.level, bounds, MARGIN);
    let Some(block) = touched.shared(within) else { return };
    if bounds.width().max(bounds.height()) <= SMALL * scale(block.level) {
        block.tiles().for_each(|tile| each(tile, area));
    } else {
        area_in(area, block, each);
    }
}

/// Cuts an area into pieces by halving the block of tiles again and again. So a lake with a
/// thousand corners is not processed as a whole for each tile.
fn area_in(area: &MultiPolygon<f64>, block: Block, each: &mut dyn FnMut(Tile, &MultiPolygon<f64>)) {
    let frame = block.frame(MARGIN).to_polygon();
    let part = area.intersection_with_fill_rule(&frame, FillRule::EvenOdd);
    if part.0.is_empty() {
        return;
    }
    match block.halves() {
        Some(halves) => halves.into_iter().for_each(|half| area_in(&part, half, each)),
        None => each(block.first(), &part),
    }
}

/// Cuts a line and passes each piece with its tile to `each`.
pub(crate) fn line(
    line: &LineString<f64>,
    within: Block,
    each: &mut dyn FnMut(Tile, &[Coord<f64>]),
) {
    let Some(bounds) = line.bounding_rect() else { return };
    let touched = Block::touched(within.level, bounds, MARGIN);
    if let Some(block) = touched.shared(within) {
        line_in(&line.0, block, each);
    }
}

fn line_in(line: &[Coord<f64>], block: Block, each: &mut dyn FnMut(Tile, &[Coord<f64>])) {
    for part in clipped(line, block.frame(MARGIN)) {
        match block.halves() {
            Some(halves) => halves.into_iter().for_each(|half| line_in(&part, half, each)),
            None => each(block.first(), &part),
        }
    }
}

/// Parts of a line that are inside a frame, in the direction of the line.
pub(crate) fn clipped(line: &[Coord<f64>], frame: Rect<f64>) -> Vec<Vec<Coord<f64>>> {
    let mut parts: Vec<Vec<Coord<f64>>> = Vec::new();
    let mut goes_on = false;
    for step in line.windows(2).filter(|step| step[0] != step[1]) {
        let Some((from, to)) = inside(step[0], step[1], frame) else {
            goes_on = false;
            continue;
        };
        match parts.last_mut().filter(|_| goes_on) {
            Some(part) => part.push(to),
            None => parts.push(vec![from, to]),
        }
        goes_on = to == step[1];
    }
    parts
}

/// Part of a straight line that is inside a frame (Liang-Barsky algorithm).
fn inside(from: Coord<f64>, to: Coord<f64>, frame: Rect<f64>) -> Option<(Coord<f64>, Coord<f64>)> {
    let (min, max, along) = (frame.min(), frame.max(), to - from);
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    // For each border: the speed at which the line approaches it, and the distance to it.
    let borders = [
        (-along.x, from.x - min.x),
        (along.x, max.x - from.x),
        (-along.y, from.y - min.y),
        (along.y, max.y - from.y),
    ];
    for (speed, room) in borders {
        if speed < 0.0 {
            enters = enters.max(room / speed);
        } else if speed > 0.0 {
            leaves = leaves.min(room / speed);
        } else if room < 0.0 {
            return None;
        }
    }
    let start = if enters > 0.0 { from + along * enters } else { from };
    let end = if leaves < 1.0 { from + along * leaves } else { to };
    (enters < leaves).then_some((start, end))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plane::SIDE;
    use geo::{Area, Polygon};
    use std::collections::BTreeMap;

    fn at(x: f64, y: f64) -> Coord<f64> {
        Coord { x, y }
    }

    fn square(from: f64, to: f64) -> LineString<f64> {
        LineString(vec![at(from, from), at(to, from), at(to, to), at(from, to), at(from, from)])
    }

    /// Returns a block of 3 by 3 tiles in the north-western corner of the most detailed zoom level.
    fn block() -> Block {
        Block::touched(15, Rect::new(at(0.0, 0.0), at(2.5 * SIDE, 2.5 * SIDE)), 0.0)
    }

    #[test]
    fn line_is_clipped_to_a_rectangle() {
        let frame = Rect::new(at(0.0, 0.0), at(10.0, 10.0));
        let there = |line: &[(f64, f64)]| {
            let line: Vec<_> = line.iter().map(|(x, y)| at(*x, *y)).collect();
            let parts = clipped(&line, frame).into_iter();
            let pairs = |part: Vec<Coord<f64>>| part.into_iter().map(|it| (it.x, it.y)).collect();
            parts.map(pairs).collect::<Vec<Vec<(f64, f64)>>>()
        };
        assert_eq!(
            there(&[(2.0, 2.0), (5.0, 5.0), (5.0, 8.0)]),
            [[(2.0, 2.0), (5.0, 5.0), (5.0, 8.0)]]
        );
        assert_eq!(there(&[(-5.0, 5.0), (15.0, 5.0)]), [[(0.0, 5.0), (10.0, 5.0)]]);
        // The line leaves the frame and returns, so there are two parts.
        let twice = there(&[(5.0, 5.0), (15.0, 5.0), (15.0, 6.0), (5.0, 6.0)]);
        assert_eq!(twice, [[(5.0, 5.0), (10.0, 5.0)], [(10.0, 6.0), (5.0, 6.0)]]);
        let beside = there(&[(-1.0, 0.0), (-1.0, 10.0), (4.0, 20.0)]);
        assert!(beside.is_empty(), "{beside:?}");
        assert!(there(&[(3.0, 3.0)]).is_empty());
    }

    #[test]
    fn line_is_split_into_one_piece_for_each_tile_that_it_crosses() {
        let mut pieces = BTreeMap::new();
        let road = LineString(vec![at(100.0, 100.0), at(2.4 * SIDE, 100.0)]);
        line(&road, block(), &mut |tile, part| {
            pieces.insert((tile.x, tile.y), (part[0].x.round(), part[part.len() - 1].x.round()));
        });
        let cut = SIDE + MARGIN;
        let expected = [((0, 0), (100.0, cut)), ((1, 0), (SIDE - MARGIN, 2.0 * SIDE + MARGIN))];
        assert_eq!(pieces.len(), 3);
        for (tile, piece) in expected {
            assert_eq!(pieces[&tile], piece, "{tile:?}");
        }
    }

    #[test]
    fn hole_in_a_polygon_is_kept_when_the_polygon_is_cut_into_tiles() {
        // An island in a lake that covers nine tiles, as rings of one outline.
        let lake = Polygon::new(square(0.0, 3.0 * SIDE), Vec::new());
        let island = Polygon::new(square(SIDE - 300.0, 2.0 * SIDE + 300.0), Vec::new());
        let whole = MultiPolygon(vec![lake, island]);
        let mut water = BTreeMap::new();
        area(&whole, block(), &mut |tile, part| {
            water.insert((tile.x, tile.y), part.unsigned_area());
        });
        assert_eq!(water.get(&(1, 1)), None, "all of it is land: {water:?}");
        assert_eq!(water.len(), 8);
        let side = SIDE + MARGIN;
        let corner = side * side - (300.0 + MARGIN) * (300.0 + MARGIN);
        assert!((water[&(0, 0)] - corner).abs() < 1.0, "{} is not {corner}", water[&(0, 0)]);
    }

    #[test]
    fn small_polygon_is_put_whole_into_each_tile_that_it_touches() {
        let house = MultiPolygon(vec![Polygon::new(square(SIDE - 20.0, SIDE + 20.0), Vec::new())]);
        let mut pieces = 0;
        area(&house, block(), &mut |_, part| {
            assert_eq!(part, &house);
            pieces += 1;
        });
        assert_eq!(pieces, 4);
        let elsewhere = MultiPolygon(vec![Polygon::new(square(9e6, 9e6 + 40.0), Vec::new())]);
        area(&elsewhere, block(), &mut |tile, _| panic!("{tile:?}"));
    }
}
