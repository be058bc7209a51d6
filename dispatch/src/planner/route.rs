//! Route of a courier: trips in order, each from one restaurant to one or more customers.

/// Maximum number of deliveries in one route.
pub(super) const MAX_LEGS: usize = 16;

/// Delivery in a route. A route lists its deliveries in the order in which customers get them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Leg {
    pub(super) job: u32,
    /// True if this delivery is the first of a trip, so the courier first goes to its restaurant.
    pub(super) opens: bool,
}

/// Trips of a courier, in order. The type needs no allocation, because a search copies thousands of
/// routes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Route {
    legs: [Leg; MAX_LEGS],
    len: usize,
}

impl Route {
    pub(super) fn legs(&self) -> &[Leg] {
        &self.legs[..self.len]
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub(super) fn is_full(&self) -> bool {
        self.len == MAX_LEGS
    }

    pub(super) fn trips(&self) -> impl Iterator<Item = &[Leg]> {
        self.legs().chunk_by(|_, next| !next.opens)
    }

    /// Inserts a delivery into the route at index `at`. The caller must check that there is room.
    pub(super) fn insert(&mut self, at: usize, leg: Leg) {
        self.legs.copy_within(at..self.len, at + 1);
        self.legs[at] = leg;
        self.len += 1;
    }

    /// Adds a delivery to the trip that occupies the indexes `first..end` of the route. It is
    /// inserted at index `at`, so `at - first` customers come before it.
    pub(super) fn join(&mut self, first: usize, at: usize, job: u32) {
        self.insert(at, Leg { job, opens: at == first });
        if at == first {
            self.legs[at + 1].opens = false;
        }
    }

    /// Appends a trip, up to the maximum length of the route.
    pub(super) fn push_trip(&mut self, jobs: impl Iterator<Item = u32>) {
        for (index, job) in jobs.enumerate() {
            if !self.is_full() {
                self.insert(self.len, Leg { job, opens: index == 0 });
            }
        }
    }

    /// Returns the indexes at which the route can be split without splitting a trip: the start of
    /// each trip, and the end of the route.
    pub(super) fn cuts(&self) -> impl Iterator<Item = usize> {
        let legs = self.legs();
        (0..=legs.len()).filter(|at| legs.get(*at).is_none_or(|leg| leg.opens))
    }

    /// Returns a route of this route's trips before index `cut`, followed by the trips of `other`
    /// from index `other_cut` on. `None` if the result is too long.
    pub(super) fn spliced(&self, cut: usize, other: &Self, other_cut: usize) -> Option<Self> {
        let (head, tail) = (&self.legs()[..cut], &other.legs()[other_cut..]);
        let mut route = Self { len: head.len() + tail.len(), ..Self::default() };
        route.legs.get_mut(..head.len())?.copy_from_slice(head);
        route.legs.get_mut(head.len()..route.len)?.copy_from_slice(tail);
        Some(route)
    }

    pub(super) fn remove(&mut self, job: u32) {
        let Some(at) = self.legs().iter().position(|leg| leg.job == job) else { return };
        if self.legs[at].opens && at + 1 < self.len {
            self.legs[at + 1].opens = true;
        }
        self.legs.copy_within(at + 1..self.len, at);
        self.len -= 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(route: &Route) -> String {
        let trip =
            |legs: &[Leg]| legs.iter().map(|leg| leg.job.to_string()).collect::<Vec<_>>().join(" ");
        route.trips().map(trip).collect::<Vec<_>>().join(" | ")
    }

    #[test]
    fn delivery_can_be_added_to_and_removed_from_trip() {
        let mut route = Route::default();
        route.push_trip([1, 2].into_iter());
        route.push_trip([3].into_iter());
        route.join(0, 0, 4);
        route.join(3, 4, 5);
        assert_eq!(shown(&route), "4 1 2 | 3 5");
        route.insert(3, Leg { job: 6, opens: true });
        assert_eq!(shown(&route), "4 1 2 | 6 | 3 5");
        for gone in [4, 6, 5, 9] {
            route.remove(gone);
        }
        assert_eq!(shown(&route), "1 2 | 3");
    }

    #[test]
    fn two_routes_can_swap_their_last_trips() {
        let (mut one, mut other) = (Route::default(), Route::default());
        one.push_trip([1, 2].into_iter());
        one.push_trip([3].into_iter());
        other.push_trip([4].into_iter());
        assert_eq!(one.cuts().collect::<Vec<_>>(), [0, 2, 3]);
        assert_eq!(shown(&one.spliced(2, &other, 0).unwrap()), "1 2 | 4");
        assert_eq!(shown(&other.spliced(0, &one, 2).unwrap()), "3");
        let mut long = Route::default();
        long.push_trip(0..15);
        assert_eq!(long.spliced(15, &one, 0), None);
    }

    #[test]
    fn full_route_accepts_no_delivery() {
        let mut route = Route::default();
        route.push_trip(0..20);
        assert!(route.is_full());
        assert_eq!(route.legs().len(), MAX_LEGS);
    }
}
