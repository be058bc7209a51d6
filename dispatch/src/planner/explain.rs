//! Explains why a courier was chosen, and why others were not.

use super::Planner;
use super::input::Travel;
use domain::ids::{CourierId, DeliveryId};
use domain::time::Timestamp;

/// Maximum number of couriers in the explanation of a choice, including the chosen one.
const TOLD: usize = 5;

/// Courier who was considered for a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// Id of the courier.
    pub courier: CourierId,
    /// Estimated arrival at the customer's door without any other work.
    pub door_at: Timestamp,
    /// Reason why the courier was chosen or not.
    pub verdict: PlannerVerdict,
}

/// Reason why a candidate was chosen or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PlannerVerdict {
    /// The delivery is in the courier's plan.
    Chosen,
    /// The whole plan would cost more with this courier.
    Dearer {
        /// Additional waiting time of all customers together, in seconds.
        by_s: i64,
    },
    /// The courier has other work, and the delivery does not fit into the plan.
    NoPlace,
    /// The courier has declined the delivery.
    Declined,
    /// The courier is not on duty soon, has an old position, is out of reach, or lacks a skill
    /// that the delivery needs.
    Unfit,
}

impl Planner {
    /// Candidates for a delivery: the chosen courier first, then those who could deliver soonest.
    pub fn explain(&mut self, delivery: DeliveryId, travel: &impl Travel) -> Vec<Candidate> {
        let Some(job) = self.job(delivery) else { return Vec::new() };
        let chosen = self.owner[job as usize];
        let mut near: Vec<(bool, i64, u32)> = (0..self.couriers.len() as u32)
            .filter_map(|who| {
                let bound = self.field.bound(who, job, travel);
                let bound = if who == chosen { bound.or(Some(0)) } else { bound };
                bound.map(|bound| (who != chosen, bound, who))
            })
            .collect();
        near.sort_unstable();
        near.truncate(TOLD);
        let old =
            (self.routes.get(chosen as usize).copied(), self.costs.get(chosen as usize).copied());
        let saved = self.take(job, travel);
        let candidates = near
            .into_iter()
            .map(|(_, _, who)| Candidate {
                courier: self.couriers[who as usize].id,
                door_at: self.moment(self.field.alone(who, job, travel).door),
                verdict: match who == chosen {
                    true => PlannerVerdict::Chosen,
                    false => self.verdict(who, job, saved, travel),
                },
            })
            .collect();
        if let (Some(route), Some(cost)) = old {
            self.routes[chosen as usize] = route;
            self.costs[chosen as usize] = cost;
            self.owner[job as usize] = chosen;
        }
        candidates
    }

    fn verdict(&mut self, who: u32, job: u32, saved: i64, travel: &impl Travel) -> PlannerVerdict {
        if self.jobs[job as usize].declined_by.contains(&self.couriers[who as usize].id) {
            PlannerVerdict::Declined
        } else if !self.suits(who, job, travel) {
            PlannerVerdict::Unfit
        } else if let Some((delta, _)) = self.cheapest(who, job, travel) {
            PlannerVerdict::Dearer { by_s: (delta - saved) / 1_000 }
        } else {
            PlannerVerdict::NoPlace
        }
    }
}
