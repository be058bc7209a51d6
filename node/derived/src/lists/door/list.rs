//! Lists the restaurants that serve an address. It visits the nearest ones first, and stops when no
//! farther one can rank high enough to be on the requested page.

use super::{
    BRIEF_STEPS, DETAIL_STEPS, Door, ListPosition, Listing, Occasion, PLANE_IS_TRUE, Rank, Sorting,
};
use crate::lists::kitchens::Kitchen;
use crate::lists::pace::Pace;
use crate::lists::trip::Trip;
use domain::time::Timestamp;
use std::collections::BinaryHeap;

impl Door<'_> {
    /// Returns the next page of a list, and whether more pages follow.
    pub fn list(
        &self,
        sorting: Sorting,
        reader: &ListPosition,
        limit: usize,
    ) -> (Vec<(Rank, Listing<'_>)>, bool) {
        // A later page in this order looks up the earlier time estimates of the whole city.
        let needs_history = sorting == Sorting::Minutes && reader.after.is_some();
        if needs_history || !self.table.knows_places() {
            self.spend(BRIEF_STEPS);
        }
        self.spend(self.kitchens.changes_since(reader.index));
        if self.gave_up() {
            return (Vec::new(), false);
        }
        let then = self.kitchens.as_of(reader.index);
        let paces = (sorting == Sorting::Minutes).then(|| self.kitchens.paces_as_of(reader.index));
        let mut best: BinaryHeap<(Rank, u32)> = BinaryHeap::new();
        // Whether a restaurant with these values cannot come before the last one that is needed.
        let is_behind = |best: &BinaryHeap<(Rank, u32)>, closed, stars: u16, about_m: f32| {
            let by = match sorting {
                Sorting::Distance => 0,
                Sorting::Rating => -i64::from(stars),
                Sorting::DeliveryFee | Sorting::Minutes | Sorting::Minimum => i64::MIN,
            };
            let distance_m = (about_m * (1.0 - PLANE_IS_TRUE)) as u32;
            let is_after =
                |last: &Rank| (closed, by, distance_m) > (last.closed, last.by, last.distance_m);
            best.len() > limit && best.peek().is_some_and(|(last, _)| is_after(last))
        };
        let visit = |best: &mut BinaryHeap<(Rank, u32)>, number, before: Option<&Kitchen>| {
            let (spot, kitchen) = (self.table.spot(number)?, self.table.kitchen(number)?);
            let about_m = self.reaches(spot, kitchen)?;
            let closed = || !self.is_open(spot, kitchen, reader.at);
            let is_out = before.is_none() && is_behind(best, closed(), spot.stars, about_m);
            if is_out || self.fails(spot, kitchen) != 0 || !self.is_wanted(spot, kitchen) {
                return None;
            }
            let pace = paces.as_ref().and_then(|paces| paces.get(&number)).unwrap_or(&kitchen.pace);
            let rank = self.rank(sorting, reader.at, before.unwrap_or(kitchen), pace.as_ref());
            reader.after.is_none_or(|after| rank > after).then(|| best.push((rank, number)))?;
            (best.len() > limit.saturating_add(1)).then(|| best.pop())
        };
        // These may have had another place when the first page was read.
        for (number, before) in then.iter().take_while(|_| !self.gave_up()) {
            visit(&mut best, *number, Some(before));
        }
        for (about_m, group) in self.table.by_place().nearest_first(self.here, self.farthest_m()) {
            if self.gave_up() || is_behind(&best, false, self.table.most_stars, about_m) {
                break;
            }
            for number in group.iter().filter(|number| !then.contains_key(number)) {
                visit(&mut best, *number, None);
            }
        }
        let mut ranks = best.into_sorted_vec();
        let more = ranks.len() > limit;
        ranks.truncate(limit);
        self.prefetch(ranks.iter().map(|(_, number)| (*number, None)));
        let seen = |(rank, number)| Some((rank, self.seen(self.table.kitchen(number)?)));
        (ranks.into_iter().filter_map(seen).collect(), more)
    }

    /// Computes the sort key of a restaurant. For pages after the first, `kitchen` and `pace` are
    /// the restaurant and its time estimates as they were at the first page.
    fn rank(
        &self,
        sorting: Sorting,
        at: Timestamp,
        kitchen: &Kitchen,
        pace: Option<&Pace>,
    ) -> Rank {
        let Occasion { place, fulfilment, at: wanted_at, .. } = self.question;
        self.spend(DETAIL_STEPS);
        let from = self.departure(kitchen, wanted_at);
        let to = Trip::of(&from, pace, place, fulfilment, self.way.as_ref());
        let by = match sorting {
            Sorting::Distance => 0,
            // Restaurants without a public rating come last.
            Sorting::Rating => kitchen.stars.map_or(0, |stars| -(stars * 100.0).round() as i64),
            Sorting::DeliveryFee => to.fee.0,
            Sorting::Minutes => to.minutes.unwrap_or(i64::MAX),
            Sorting::Minimum => from.minimum.0,
        };
        let closed = !self.state(kitchen, at).open;
        Rank { closed, by, distance_m: to.distance_m, id: kitchen.id }
    }
}
