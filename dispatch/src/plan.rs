//! Creates offers from a snapshot.
//!
//! Deliveries are handled in the order in which their food is ready. For each one, the planner
//! searches for couriers around the restaurant in growing rings, and chooses the one who can
//! deliver soonest. If this courier need not leave yet, the delivery waits, and no courier is
//! reserved for it.

use crate::distance::{latitude_units, metres_between};
use crate::snapshot::{Courier, DeliveryJob, JobState, Snapshot, Weights};
use domain::city::Misfit;
use domain::ids::{CourierId, DeliveryId};
use domain::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of candidates that are stored with an offer as its reasons, including the chosen
/// one.
pub const MAX_EXPLAINED: usize = 5;

/// Offers to make now, and deliveries that wait.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OfferPlan {
    /// Offers to propose as commands, in this order.
    pub intents: Vec<Intent>,
    /// Open deliveries that get no offer now, with the reason.
    pub waiting: Vec<WaitingDelivery>,
}

/// Action to propose as a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Intent {
    /// Offer a delivery to a courier.
    Offer(Offer),
}

/// Offer of a delivery to a courier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// Id of the delivery.
    pub delivery: DeliveryId,
    /// Fence of the delivery: a number that rises whenever its courier changes.
    pub fence: u32,
    /// Courier who gets the offer.
    pub courier: CourierId,
    /// Estimated arrival at the restaurant.
    pub arrives_at: Timestamp,
    /// Estimated time of pickup.
    pub pickup_at: Timestamp,
    /// Estimated arrival at the customer's door.
    pub door_at: Timestamp,
    /// Radius in metres of the search around the restaurant that found the courier.
    pub ring_m: i64,
    /// Candidates: the chosen courier, then the nearest others.
    pub candidates: Vec<Candidate>,
}

/// Open delivery without an offer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingDelivery {
    /// Id of the delivery.
    pub delivery: DeliveryId,
    /// Reason for waiting.
    pub why: WaitReason,
    /// Candidates, the nearest first.
    pub candidates: Vec<Candidate>,
}

/// Reason why a delivery gets no offer now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// The best courier need not leave yet.
    NotYet {
        /// Latest time at which the courier must leave, according to the current estimate.
        until: Timestamp,
    },
    /// No courier within the largest search radius is available.
    Nobody,
}

/// Courier who was considered for a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Id of the courier.
    pub courier: CourierId,
    /// Distance from the restaurant in metres, as a straight line.
    pub distance_m: i64,
    /// Estimated arrival at the restaurant.
    pub arrives_at: Timestamp,
    /// Reason why the courier was chosen or not.
    pub verdict: CandidateVerdict,
}

/// Reason why a courier was or was not chosen for a delivery. If several reasons apply, the one
/// that is declared first is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CandidateVerdict {
    /// The courier was chosen.
    Chosen,
    /// The courier's position is too old.
    Stale {
        /// Age of the position in milliseconds.
        age_ms: i64,
    },
    /// The courier has declined this delivery.
    Declined,
    /// The courier has an open offer for another delivery, from this plan or an earlier one.
    Asked {
        /// Id of the other delivery.
        delivery: DeliveryId,
    },
    /// The courier carries the maximum number of deliveries.
    Full {
        /// Number of deliveries.
        carrying: u32,
    },
    /// The delivery exceeds the load or the range of the courier's vehicle.
    Unfit(Misfit),
    /// Another courier is better.
    Slower {
        /// Estimated arrival at the customer's door.
        door_at: Timestamp,
    },
}

/// Creates a plan. Each delivery and each courier gets at most one offer.
pub fn plan(snapshot: &Snapshot, weights: &Weights) -> OfferPlan {
    let mut jobs: Vec<&DeliveryJob> = snapshot.jobs.iter().collect();
    jobs.sort();
    let mut seen = BTreeSet::new();
    jobs.retain(|job| seen.insert(job.delivery));
    let mut field = Field::new(snapshot, &jobs, weights);
    let mut plan = OfferPlan::default();
    for job in jobs {
        match job.state {
            JobState::Open => field.place(job, &mut plan),
            JobState::Offered { .. } => {}
        }
    }
    plan
}

/// Estimate for one courier and one delivery.
#[derive(Clone, Copy, Debug)]
struct TripEstimate {
    courier: CourierId,
    distance_m: i64,
    arrives_at: Timestamp,
    pickup_at: Timestamp,
    door_at: Timestamp,
    /// Reason why the courier cannot get the offer. `None` if there is none.
    barred: Option<CandidateVerdict>,
}

impl TripEstimate {
    /// Sort key: first the earliest arrival at the customer, then the shortest way to the
    /// restaurant, then the id. If two couriers arrive equally early, the nearer one spends less
    /// time on the way.
    fn order(&self) -> (Timestamp, i64, CourierId) {
        (self.door_at, self.distance_m, self.courier)
    }

    fn candidate(&self, chosen: Option<CourierId>) -> Candidate {
        let verdict = match self.barred {
            Some(barred) => barred,
            None if chosen == Some(self.courier) => CandidateVerdict::Chosen,
            None => CandidateVerdict::Slower { door_at: self.door_at },
        };
        let Self { courier, distance_m, arrives_at, .. } = *self;
        Candidate { courier, distance_m, arrives_at, verdict }
    }
}

/// Couriers of the snapshot, with the offers that they have so far.
struct Field<'a> {
    now: Timestamp,
    weights: &'a Weights,
    /// Couriers from south to north, so that only a band of them has to be checked for each
    /// restaurant.
    couriers: Vec<&'a Courier>,
    asked: BTreeMap<CourierId, DeliveryId>,
}

impl<'a> Field<'a> {
    fn new(snapshot: &'a Snapshot, jobs: &[&DeliveryJob], weights: &'a Weights) -> Self {
        let mut couriers: Vec<&Courier> = snapshot.couriers.iter().collect();
        couriers.sort();
        let mut seen = BTreeSet::new();
        couriers.retain(|courier| seen.insert(courier.id));
        couriers.sort_by_key(|courier| (courier.position.lat_e7, courier.id));
        let asked = jobs.iter().filter_map(|job| match job.state {
            JobState::Open => None,
            JobState::Offered { courier } => Some((courier, job.delivery)),
        });
        Self { now: snapshot.now, weights, couriers, asked: asked.collect() }
    }

    /// Finds a courier for a delivery and adds the offer to the plan, or adds a reason to wait.
    fn place(&mut self, job: &DeliveryJob, plan: &mut OfferPlan) {
        let ways = self.ways(job);
        let chosen = self.choose(job, &ways);
        let why = match chosen {
            None => WaitReason::Nobody,
            Some(way) => {
                let until = self.leave_by(job, &way);
                if until <= self.now {
                    self.asked.insert(way.courier, job.delivery);
                    plan.intents.push(Intent::Offer(Offer {
                        delivery: job.delivery,
                        fence: job.fence,
                        courier: way.courier,
                        arrives_at: way.arrives_at,
                        pickup_at: way.pickup_at,
                        door_at: way.door_at,
                        ring_m: self.ring_of(&way),
                        candidates: explain(&ways, Some(way.courier)),
                    }));
                    return;
                }
                WaitReason::NotYet { until }
            }
        };
        let candidates = explain(&ways, None);
        plan.waiting.push(WaitingDelivery { delivery: job.delivery, why, candidates });
    }

    /// Chooses the best courier within the smallest radius in which somebody arrives in time. If
    /// nobody does, chooses the best courier of all.
    fn choose(&self, job: &DeliveryJob, ways: &[TripEstimate]) -> Option<TripEstimate> {
        let in_time = job.ready_at.max(self.now).plus_ms(self.weights.patience_ms);
        let mut best = None;
        for ring_m in self.weights.rings_m {
            let free = ways.iter().filter(|way| way.barred.is_none() && way.distance_m <= ring_m);
            best = free.min_by_key(|way| way.order()).copied().or(best);
            if best.is_some_and(|way| way.arrives_at <= in_time) {
                break;
            }
        }
        best
    }

    /// Returns the smallest search radius that contains a courier.
    fn ring_of(&self, way: &TripEstimate) -> i64 {
        let holding = self.weights.rings_m.into_iter().filter(|ring_m| way.distance_m <= *ring_m);
        holding.min().unwrap_or(way.distance_m)
    }

    /// Time at which the offer must be sent, so that the courier arrives when the food is ready.
    fn leave_by(&self, job: &DeliveryJob, way: &TripEstimate) -> Timestamp {
        let needed_ms = way.arrives_at.ms_since(self.now).saturating_add(self.weights.lead_ms);
        job.ready_at.plus_ms(needed_ms.saturating_neg())
    }

    /// Estimates for all couriers within the largest search radius around the restaurant.
    fn ways(&self, job: &DeliveryJob) -> Vec<TripEstimate> {
        let reach_m = self.weights.reach_m();
        let band = latitude_units(reach_m);
        let kitchen = i64::from(job.pickup.lat_e7);
        let ride_m = metres_between(job.pickup, job.drop);
        let south =
            |courier: &&Courier| i64::from(courier.position.lat_e7) < kitchen.saturating_sub(band);
        let from = self.couriers.partition_point(south);
        let near = self.couriers[from..].iter();
        near.take_while(|courier| {
            i64::from(courier.position.lat_e7) <= kitchen.saturating_add(band)
        })
        .map(|courier| (courier, metres_between(courier.position, job.pickup)))
        .filter(|(_, distance_m)| *distance_m <= reach_m)
        .map(|(courier, distance_m)| self.way(job, courier, [distance_m, ride_m]))
        .collect()
    }

    fn way(
        &self,
        job: &DeliveryJob,
        courier: &Courier,
        [distance_m, ride_m]: [i64; 2],
    ) -> TripEstimate {
        let Weights { walk_in_ms, hand_over_ms, door_in_ms, .. } = *self.weights;
        let there_ms = self.weights.travel_ms(distance_m, courier.vehicle);
        let ride_ms = self.weights.travel_ms(ride_m, courier.vehicle);
        let sets_off_at = courier.free_at.max(self.now);
        let arrives_at = sets_off_at.plus_ms(there_ms).plus_ms(walk_in_ms);
        let pickup_at = arrives_at.max(job.ready_at).plus_ms(hand_over_ms);
        let door_at = pickup_at.plus_ms(ride_ms).plus_ms(door_in_ms);
        let barred = self.barred(job, courier);
        TripEstimate { courier: courier.id, distance_m, arrives_at, pickup_at, door_at, barred }
    }

    fn barred(&self, job: &DeliveryJob, courier: &Courier) -> Option<CandidateVerdict> {
        if courier.position_age_ms > self.weights.stale_after_ms {
            Some(CandidateVerdict::Stale { age_ms: courier.position_age_ms })
        } else if job.declined_by.contains(&courier.id) {
            Some(CandidateVerdict::Declined)
        } else if let Some(delivery) = self.asked.get(&courier.id) {
            Some(CandidateVerdict::Asked { delivery: *delivery })
        } else if courier.carrying >= courier.capacity {
            Some(CandidateVerdict::Full { carrying: courier.carrying })
        } else {
            let Courier { limits, portions, position, .. } = *courier;
            let is_full = portions.saturating_add(job.size) > limits.portions;
            let misfit = limits.misfit(job.size, Some(position), job.pickup, job.drop);
            misfit.or(is_full.then_some(Misfit::NoRoom)).map(CandidateVerdict::Unfit)
        }
    }
}

/// Lists the couriers that are stored to explain a decision: the chosen one first, then the
/// nearest.
fn explain(ways: &[TripEstimate], chosen: Option<CourierId>) -> Vec<Candidate> {
    let mut candidates: Vec<_> = ways.iter().map(|way| way.candidate(chosen)).collect();
    candidates.sort_by_key(|c| (c.verdict != CandidateVerdict::Chosen, c.distance_m, c.courier));
    candidates.truncate(MAX_EXPLAINED);
    candidates
}
