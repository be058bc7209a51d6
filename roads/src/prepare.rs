//! Converts an OpenStreetMap extract to a [`RoadMap`]: finds the junctions, cuts the roads into
//! links between them, and turns restrictions and barriers into banned turns.

use crate::error::RoadsError;
use crate::extract::{Extract, OsmPoint, OsmRestriction, OsmWay};
use crate::geometry::{angle, bearing, length_m};
use crate::graph::{Graph, Groups};
use crate::hierarchy;
use crate::map::{BannedTurn, Junction, Link, RoadClass, RoadMap, VEHICLES, Vehicles};
use domain::courier::Vehicle;
use domain::position::Position;

/// Usual wait for a ferry in seconds.
const FERRY_WAIT_S: u16 = 300;
/// Least total turning to one side in a map's roundabouts, in degrees, from which the side of
/// traffic is inferred.
const CLEAR_TURNING: i64 = 180;

impl Extract {
    /// Prepares the roads for fast searches. The same elements give the same map in any order.
    ///
    /// # Errors
    /// [`RoadsError::NoRoads`] if there is no road with two known points.
    pub fn prepare(mut self) -> Result<RoadMap, RoadsError> {
        self.points.sort_by_key(|point| point.id);
        self.points.dedup_by_key(|point| point.id);
        self.ways.sort_by_key(|way| way.id);
        self.ways.dedup_by_key(|way| way.id);
        let mut builder = MapBuilder::new(&self);
        self.ways.iter().for_each(|way| builder.add(way));
        if builder.map.links.is_empty() {
            return Err(RoadsError::NoRoads);
        }
        builder.ban_turns();
        let mut map = builder.map;
        map.counts.junctions = map.junctions.len();
        map.counts.links = map.links.len();
        let metres: f64 = map.links.iter().map(|link| f64::from(link.length_m)).sum();
        map.counts.length_km = (metres / 1_000.0).round() as usize;
        map.counts.skipped_restrictions += self.skipped_restrictions;
        map.counts.unreadable_limits = self.unreadable_limits;
        map.uses_miles = self.votes_for_miles > 0;
        map.keeps_left = keeps_left(&map);
        map.order = hierarchy::order(&map, &Graph::of(&map));
        map.checksum = crc32c::crc32c(&map.body());
        Ok(map)
    }

    fn index_of(&self, id: i64) -> Option<usize> {
        self.points.binary_search_by_key(&id, |point| point.id).ok()
    }
}

struct MapBuilder<'a> {
    extract: &'a Extract,
    /// Number of times that roads touch each point.
    uses: Vec<u8>,
    /// For each point, the number of its junction. `None` if the point is no junction.
    junctions: Vec<Option<u32>>,
    map: RoadMap,
}

impl<'a> MapBuilder<'a> {
    fn new(extract: &'a Extract) -> Self {
        let mut uses = vec![0_u8; extract.points.len()];
        let ids = extract.ways.iter().flat_map(|way| &way.points);
        for index in ids.filter_map(|id| extract.index_of(*id)) {
            uses[index] = uses[index].saturating_add(1);
        }
        Self { extract, junctions: vec![None; uses.len()], uses, map: RoadMap::default() }
    }

    /// Adds the links of an OpenStreetMap way. Where a point is missing, the road has a gap.
    fn add(&mut self, way: &OsmWay) {
        let points: Vec<_> = way.points.iter().map(|id| self.extract.index_of(*id)).collect();
        let is_cut = points.contains(&None);
        let first_link = self.map.links.len();
        for run in points.split(Option::is_none) {
            let run: Vec<usize> = run.iter().flatten().copied().collect();
            let mut start = 0;
            for (end, point) in run.iter().enumerate().skip(1) {
                let is_barrier = self.extract.points[*point].obstacle.is_barrier();
                if end + 1 == run.len() || self.uses[*point] > 1 || is_barrier {
                    self.add_link(&run[start..=end]);
                    start = end;
                }
            }
        }
        let mut road = way.road.clone();
        let links = &mut self.map.links[first_link..];
        if road.class == RoadClass::Ferry && !links.is_empty() {
            let metres: f32 = links.iter().map(|link| link.length_m).sum();
            if let Some(seconds) = way.crossing_s.filter(|_| !is_cut) {
                let open = road.km_per_h.as_flattened_mut().iter_mut().filter(|it| **it > 0.0);
                open.for_each(|speed| *speed = (metres / seconds * 3.6).max(0.1));
            }
            links[0].delay_s = FERRY_WAIT_S;
        }
        self.map.counts.cut_roads += usize::from(is_cut);
        self.map.roads.push(road);
        self.map.no_stops.push(way.no_stop);
    }

    fn add_link(&mut self, points: &[usize]) {
        let all = &self.extract.points;
        let inner = &points[1..points.len() - 1];
        let delays = inner.iter().map(|point| u16::from(all[*point].obstacle.delay_s));
        let first = self.map.points.len();
        self.map.points.extend(points.iter().map(|point| all[*point].position));
        let link = Link {
            delay_s: delays.fold(0, u16::saturating_add),
            ends: [points[0], points[points.len() - 1]].map(|point| self.junction(point)),
            road: self.map.roads.len() as u32,
            points: [first as u32, self.map.points.len() as u32 - 1],
            length_m: length_m(&self.map.points[first..]) as f32,
        };
        self.map.links.push(link);
    }

    fn junction(&mut self, point: usize) -> u32 {
        *self.junctions[point].get_or_insert_with(|| {
            let OsmPoint { position, obstacle, .. } = self.extract.points[point];
            let (delay_s, ends_only) = (obstacle.delay_s, obstacle.ends_only);
            self.map.junctions.push(Junction { position, delay_s, ends_only });
            self.map.junctions.len() as u32 - 1
        })
    }

    fn ban_turns(&mut self) {
        let exits = Graph::exits_of(&self.map);
        let mut bans = Vec::new();
        for (point, junction) in self.extract.points.iter().zip(&self.junctions) {
            let Some(junction) = junction.filter(|_| point.obstacle.is_barrier()) else { continue };
            self.map.counts.barriers += 1;
            let (arcs, vehicles) = (exits.of(junction), point.obstacle.closed);
            for back in arcs {
                let onward = arcs.iter().filter(|to| *to != back);
                bans.extend(onward.map(|to| BannedTurn { from: back ^ 1, to: *to, vehicles }));
            }
        }
        for restriction in &self.extract.restrictions {
            match self.bans_of(restriction, &exits) {
                Some(turns) => {
                    self.map.counts.restrictions += 1;
                    bans.extend(turns);
                }
                None => self.map.counts.skipped_restrictions += 1,
            }
        }
        let map = &self.map;
        bans.retain(|ban| {
            let could = |it| map.is_open(ban.from, it) && map.is_open(ban.to, it);
            VEHICLES.into_iter().any(|vehicle| ban.vehicles.has(vehicle) && could(vehicle))
        });
        bans.sort_unstable();
        bans.dedup();
        self.map.bans = bans;
    }

    /// Turns that a restriction bans. `None` if it does not fit the roads, or concerns no vehicle.
    fn bans_of(&self, restriction: &OsmRestriction, exits: &Groups) -> Option<Vec<BannedTurn>> {
        let OsmRestriction { from, via, to, never, only } = restriction;
        let map = &self.map;
        let exits = exits.of(self.junctions[self.extract.index_of(*via)?]?);
        // A way that passes through the junction in both directions does not say which is meant.
        let arc_of = |way: &i64, arriving: u32| {
            let arcs = exits.iter().map(|arc| arc ^ arriving);
            let arcs =
                arcs.filter(|arc| self.extract.ways[map.link(*arc).road as usize].id == *way);
            match arcs.collect::<Vec<_>>()[..] {
                [arc] => Some(arc),
                [a, b] => match [a, b].map(|arc| map.is_open(arc, Vehicle::Car)) {
                    [true, false] => Some(a),
                    [false, true] => Some(b),
                    _ => None,
                },
                _ => None,
            }
        };
        let from: Vec<u32> = from.iter().map(|way| arc_of(way, 1)).collect::<Option<_>>()?;
        let named: Vec<u32> = to.iter().map(|way| arc_of(way, 0)).collect::<Option<_>>()?;
        if from.is_empty() || named.is_empty() || (never.is_empty() && only.is_empty()) {
            return None;
        }
        // A sign cannot send a vehicle where it must not go, and does not forbid the cycle path.
        let must = |it| only.has(it) && named.iter().any(|arc| map.is_open(*arc, it));
        let banned = |to: u32| match named.contains(&to) {
            true => *never,
            false => Vehicles::matching(|it| must(it) && map.road(to).class < RoadClass::Cycleway),
        };
        let turns = from.iter().flat_map(|from| exits.iter().map(move |to| (*from, *to)));
        Some(turns.map(|(from, to)| BannedTurn { from, to, vehicles: banned(to) }).collect())
    }
}

/// Returns whether traffic keeps left, which makes roundabouts run clockwise. `None` if the map's
/// roundabouts do not show it.
fn keeps_left(map: &RoadMap) -> Option<bool> {
    let turn = |line: &[Position]| angle(bearing(line[0], line[1]), bearing(line[1], line[2]));
    let mut turning = 0;
    for road in map.links.chunk_by(|a, b| a.road == b.road) {
        if map.roads[road[0].road as usize].is_roundabout {
            let (first, last) = (road[0].points[0], road[road.len() - 1].points[1]);
            let mut line = map.points[first as usize..=last as usize].to_vec();
            line.dedup();
            turning += line.windows(3).map(|three| i64::from(turn(three))).sum::<i64>();
        }
    }
    (turning.abs() >= CLEAR_TURNING).then_some(turning > 0)
}
