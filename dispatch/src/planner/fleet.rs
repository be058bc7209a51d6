//! Ranks couriers by the time at which they could be at a counter.
//!
//! A large city has thousands of couriers, and a travel time on roads is expensive. So neighbours
//! are grouped, and a ranking grows on demand: it opens the group that could arrive first by
//! straight line, and asks for a travel time only when a courier could be the next one.

use super::input::{PlaceId, Travel};
use super::price::Field;
use crate::distance::metres_between;
use domain::courier::Vehicle;
use domain::position::Position;
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::ops::Range;

/// Maximum number of couriers in a group.
const GROUP: usize = 16;
/// One degree, in the units of a position.
const DEGREE: i64 = 10_000_000;
/// Length of one degree of latitude in metres, rounded down.
const DEGREE_M: i64 = 111_000;
/// Speed of a quick courier in a straight line, for estimates that need not be exact.
pub(super) const METRES_PER_SECOND: i64 = 6;

/// Rectangle in metres east and north that contains one or more places.
#[derive(Clone, Copy, Debug)]
pub(super) struct Area {
    low: [i32; 2],
    high: [i32; 2],
}

impl Area {
    /// Area of a place without a known position.
    const ANYWHERE: Self = Self { low: [-(1 << 29); 2], high: [1 << 29; 2] };

    fn with(self, other: Self) -> Self {
        Self {
            low: [0, 1].map(|axis| self.low[axis].min(other.low[axis])),
            high: [0, 1].map(|axis| self.high[axis].max(other.high[axis])),
        }
    }

    /// Lower bound of the distance to another area, in metres. Between two points it is at most 8 %
    /// too short.
    #[inline]
    pub(super) fn metres_to(&self, other: &Self) -> i64 {
        let gap = |axis: usize| {
            let (ahead, behind) =
                (other.low[axis] - self.high[axis], self.low[axis] - other.high[axis]);
            i64::from(ahead.max(behind).max(0))
        };
        let (east, north) = (gap(0), gap(1));
        east.max(north).max((east + north) * 181 / 256)
    }

    /// Index of the area on a Z-order (Morton) curve. Sorting by it keeps most neighbours together.
    fn curve_index(&self) -> u64 {
        let spread = |metres: i32| {
            let mut bits = u64::from((metres + (1 << 29)).unsigned_abs());
            bits = (bits | bits << 16) & 0x0000_FFFF_0000_FFFF;
            bits = (bits | bits << 8) & 0x00FF_00FF_00FF_00FF;
            bits = (bits | bits << 4) & 0x0F0F_0F0F_0F0F_0F0F;
            bits = (bits | bits << 2) & 0x3333_3333_3333_3333;
            (bits | bits << 1) & 0x5555_5555_5555_5555
        };
        spread(self.low[0]) << 1 | spread(self.low[1])
    }
}

/// Flat map of the city. No distance on it is longer than the real one.
#[derive(Clone, Copy, Debug, Default)]
struct Plane {
    middle_lng: i64,
    /// Length of one degree of longitude at the place that is nearest to a pole, in metres.
    degree_east_m: i64,
}

impl Plane {
    fn around(positions: impl Iterator<Item = Position>) -> Self {
        let Some(polar) = positions.max_by_key(|at| at.lat_e7.unsigned_abs()) else {
            return Self::default();
        };
        let east = |lng_e7| Position { lat_e7: polar.lat_e7, lng_e7 };
        let degree_east_m = metres_between(east(0), east(DEGREE as i32)) * 998 / 1_000;
        Self { middle_lng: i64::from(polar.lng_e7), degree_east_m }
    }

    fn area(&self, position: Option<Position>) -> Area {
        let Some(position) = position else { return Area::ANYWHERE };
        let east = i64::from(position.lng_e7) - self.middle_lng;
        let east = (east + 180 * DEGREE).rem_euclid(360 * DEGREE) - 180 * DEGREE;
        let north = i64::from(position.lat_e7) * DEGREE_M;
        let low = [east * self.degree_east_m, north].map(|it| it.div_euclid(DEGREE) as i32);
        Area { low, high: low.map(|metres| metres + 1) }
    }
}

/// Area, earliest departure and top speed of one courier, or of a group of nearby couriers with the
/// same vehicle. They give a lower bound of the arrival at a restaurant.
#[derive(Clone, Copy, Debug)]
struct Source {
    area: Area,
    /// Earliest time to leave.
    free: i32,
    /// Seconds that the vehicle needs for 65,536 metres at top speed.
    pace: i64,
}

impl Source {
    /// Lower bound of the time at which a courier is at a counter.
    #[inline]
    fn earliest(&self, counter: &Area, walk_in_s: i32) -> i32 {
        match self.area.metres_to(counter) {
            0 => self.free,
            metres => self.free + ((metres * self.pace) >> 16).min(86_400) as i32 + walk_in_s,
        }
    }
}

/// Kind of entry in the queue that ranks couriers by their arrival at a restaurant. `Timed` is a
/// courier with an exact time. `Member`, one courier, and `Group` have only a lower bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Queued {
    Timed,
    Member,
    Group,
}

/// Ranking of the couriers for one counter, as far as it was needed.
#[derive(Clone, Debug)]
struct Ranking {
    counter: PlaceId,
    area: Area,
    /// Couriers with their times at the counter, the earliest first.
    ranked: Vec<(i32, u32)>,
    queue: BinaryHeap<Reverse<(i32, Queued, u32)>>,
}

/// Index of the couriers who may get more deliveries. Valid for one snapshot.
#[derive(Clone, Debug, Default)]
pub(super) struct Fleet {
    plane: Plane,
    members: Vec<(Source, u32)>,
    groups: Vec<(Source, Range<u32>)>,
    rankings: Vec<Ranking>,
    /// Index of the ranking for each delivery. Deliveries from one counter share it.
    ranking_of: Vec<u32>,
    /// All vehicles that the couriers use.
    pub(super) vehicles: Vec<Vehicle>,
}

impl Fleet {
    pub(super) fn new(field: &Field, open: &[bool], travel: &impl Travel) -> Self {
        let mut counters: Vec<PlaceId> = field.loads.iter().map(|load| load.pickup).collect();
        counters.sort_unstable();
        counters.dedup();
        let starts = (0_u32..).zip(&field.starts).filter(|(who, _)| open[*who as usize]);
        let places = starts.clone().map(|(_, start)| start.place).chain(counters.iter().copied());
        let plane = Plane::around(places.filter_map(|place| travel.position(place)));
        let sorted = starts.map(|(who, start)| {
            let area = plane.area(travel.position(start.place));
            (start.vehicle, area.curve_index(), who, area)
        });
        let mut sorted: Vec<_> = sorted.collect();
        sorted.sort_unstable_by_key(|(vehicle, index, who, _)| (*vehicle, *index, *who));

        let mut fleet = Self { plane, ..Self::default() };
        for alike in sorted.chunk_by(|a, b| a.0 == b.0) {
            fleet.vehicles.push(alike[0].0);
            let pace = (3_600 << 16) / travel.top_speed_m_per_h(alike[0].0).max(1);
            for neighbours in alike.chunks(GROUP) {
                let first = fleet.members.len() as u32;
                let mut group = Source { area: neighbours[0].3, free: i32::MAX, pace };
                for &(_, _, who, area) in neighbours {
                    let free = field.starts[who as usize].free;
                    fleet.members.push((Source { area, free, pace }, who));
                    (group.area, group.free) = (group.area.with(area), group.free.min(free));
                }
                fleet.groups.push((group, first..fleet.members.len() as u32));
            }
        }
        let index = |pickup| counters.partition_point(|counter| *counter < pickup) as u32;
        fleet.ranking_of = field.loads.iter().map(|load| index(load.pickup)).collect();
        let ranking = |counter| Ranking {
            counter,
            area: plane.area(travel.position(counter)),
            ranked: Vec::new(),
            queue: BinaryHeap::new(),
        };
        fleet.rankings = counters.into_iter().map(ranking).collect();
        fleet
    }

    /// Area of a position, or the whole city for `None`.
    pub(super) fn area(&self, position: Option<Position>) -> Area {
        self.plane.area(position)
    }

    /// Area of a delivery's counter. `None` if its position is unknown.
    pub(super) fn counter(&self, job: u32) -> Option<&Area> {
        let area = &self.rankings[self.ranking_of[job as usize] as usize].area;
        (area.low != Area::ANYWHERE.low).then_some(area)
    }

    /// Returns the courier who could be `rank`-th earliest at the restaurant of a delivery,
    /// ignoring other work, as a pair of arrival time and courier. `None` if there are not that
    /// many couriers.
    pub(super) fn ranked(
        &mut self,
        job: u32,
        rank: usize,
        field: &Field,
        travel: &impl Travel,
    ) -> Option<(i32, u32)> {
        let ranking = &mut self.rankings[self.ranking_of[job as usize] as usize];
        let (area, walk_in_s) = (ranking.area, field.weights.walk_in_s);
        if ranking.ranked.is_empty() {
            let groups = (0_u32..).zip(&self.groups).map(|(at, (group, _))| {
                Reverse((group.earliest(&area, walk_in_s), Queued::Group, at))
            });
            ranking.queue = groups.collect();
        }
        while ranking.ranked.len() <= rank {
            let Reverse((time, queued, at)) = ranking.queue.pop()?;
            match queued {
                Queued::Timed => ranking.ranked.push((time, at)),
                Queued::Member => {
                    let who = self.members[at as usize].1;
                    let there = field.at_counter(who, ranking.counter, travel);
                    ranking.queue.push(Reverse((there, Queued::Timed, who)));
                }
                Queued::Group => {
                    for member in self.groups[at as usize].1.clone() {
                        let earliest = self.members[member as usize].0.earliest(&area, walk_in_s);
                        ranking.queue.push(Reverse((earliest, Queued::Member, member)));
                    }
                }
            }
        }
        Some(ranking.ranked[rank])
    }
}
