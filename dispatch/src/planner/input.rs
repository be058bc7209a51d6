//! Input of the planner: the state of the city at one moment, and the weights of a plan.

use domain::courier::Vehicle;
use domain::ids::{CourierId, DeliveryId};
use domain::position::Position;
use domain::time::Timestamp;
use std::collections::BTreeSet;

/// Restaurant counter or customer's door, as numbered by the caller. Each snapshot may number the
/// places anew.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlaceId(pub u32);

/// Source of travel times between places. A direct trip should never take longer than one through a
/// third place. Otherwise the planner may miss the cheapest courier.
pub trait Travel {
    /// Travel time in seconds.
    fn seconds(&self, from: PlaceId, to: PlaceId, vehicle: Vehicle) -> i32;

    /// Position of a place, which lets the planner skip distant couriers. `None` if it is unknown.
    /// The planner then asks for many more travel times.
    fn position(&self, _place: PlaceId) -> Option<Position> {
        None
    }

    /// Straight-line distance that no courier with this vehicle exceeds in an hour, in metres. If
    /// it is too low, the planner may miss the cheapest courier.
    fn top_speed_m_per_h(&self, _vehicle: Vehicle) -> i64 {
        130_000
    }
}

/// State of the city at one moment. The order of the lists does not matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Time of the snapshot.
    pub now: Timestamp,
    /// Deliveries that have not been picked up.
    pub jobs: Vec<PlannerJob>,
    /// Couriers on duty, and those whose shift starts soon.
    pub couriers: Vec<Courier>,
}

/// Delivery that has not been picked up.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlannerJob {
    /// Id of the delivery.
    pub delivery: DeliveryId,
    /// Fence of the delivery: a number that rises whenever its courier changes. The old plan for
    /// the delivery is then discarded.
    pub fence: u32,
    /// Counter of the restaurant.
    pub pickup: PlaceId,
    /// Door of the customer.
    pub drop: PlaceId,
    /// Time at which the customer placed the order.
    pub placed_at: Timestamp,
    /// Time at which the food is ready.
    pub ready: ReadyTime,
    /// Delivery time that was promised to the customer.
    pub promised_by: Timestamp,
    /// Size of the delivery, in the unit of [`Courier::capacity`].
    pub size: u32,
    /// Required skills, as bits. See [`Courier::skills`].
    pub needs: u32,
    /// Couriers who must not be asked now, such as those who have just declined.
    pub declined_by: BTreeSet<CourierId>,
    /// Whether a courier has accepted or been offered the delivery.
    pub state: JobState,
}

/// Time at which food is ready. Both values are equal if it is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReadyTime {
    /// The food is ready before this time with a probability of 20 %.
    pub early: Timestamp,
    /// The food is ready before this time with a probability of 50 %.
    pub likely: Timestamp,
}

impl ReadyTime {
    /// Creates a time that is known exactly.
    pub fn at(moment: Timestamp) -> Self {
        Self { early: moment, likely: moment }
    }
}

/// State of a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobState {
    /// No courier has it. The planner may assign it freely.
    Open,
    /// A courier has an open offer, which can be withdrawn.
    Offered {
        /// Id of the courier.
        courier: CourierId,
    },
    /// A courier has accepted it and keeps it.
    Promised {
        /// Id of the courier.
        courier: CourierId,
    },
}

impl JobState {
    /// Courier who has accepted or been offered the delivery. `None` if it is open.
    pub fn holder(self) -> Option<CourierId> {
        match self {
            Self::Open => None,
            Self::Offered { courier } | Self::Promised { courier } => Some(courier),
        }
    }
}

/// Courier who is on duty or will be soon.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Courier {
    /// Id of the courier.
    pub id: CourierId,
    /// Number that rises with each change of the courier's offers, accepted deliveries or duty.
    /// Actions contain the version that they were planned with.
    pub version: u64,
    /// Place from which the courier can leave: the current position, or the last door of the
    /// current trip.
    pub place: PlaceId,
    /// Past or future arrival at this place.
    pub arrives_at: Timestamp,
    /// Earliest time to leave: the end of the current trip, or the start of the shift.
    pub free_at: Timestamp,
    /// Time of the last known position.
    pub seen_at: Timestamp,
    /// End of the shift. The courier picks up nothing after it.
    pub shift_end: Timestamp,
    /// Maximum total size of the deliveries that the courier carries at the same time. See
    /// [`PlannerJob::size`].
    pub capacity: u32,
    /// Maximum number of deliveries on one trip.
    pub orders: u32,
    /// Vehicle that the courier uses, which determines the travel times.
    pub vehicle: Vehicle,
    /// Longest ride from a restaurant to a customer that the vehicle allows, in seconds.
    pub longest_ride_s: i32,
    /// Longest straight line from `place` to a restaurant, in metres.
    pub reach_m: u32,
    /// Skills, as bits. See [`PlannerJob::needs`].
    pub skills: u32,
    /// Share of offers that the courier accepts, in thousandths.
    pub accepts_permille: u32,
}

/// Weights of a plan. The unit of cost is one second of a customer's waiting time. Other costs are
/// relative to it, in thousandths. All times are in seconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Weights {
    /// Cost of a second after the promised time, in addition to the waiting time.
    pub late_permille: i64,
    /// Time before the promise from which `late_permille` applies, so that plans can bear a delay.
    pub late_lead_s: i32,
    /// Cost of arriving after the promised time at all. It keeps quick new orders from overtaking
    /// one that has no time to spare.
    pub broken_promise_s: i64,
    /// Cost of a second during which ready food waits at the counter.
    pub stale_food_permille: i64,
    /// Cost of a second by which food rides longer than on a direct way, after `ride_grace_s`.
    pub ride_permille: i64,
    /// Additional riding time without a cost. See [`ride_permille`](Self::ride_permille).
    pub ride_grace_s: i32,
    /// Waiting time from which each further second costs more, so that no delivery waits forever.
    pub patience_s: i32,
    /// Growth of the cost of waiting after `patience_s`. It grows with the square of the time:
    /// after this many further seconds, each additional second costs three instead of one.
    pub impatience_s: i32,
    /// Cost of a delivery that no courier is planned for, in addition to its waiting time.
    pub unplanned_s: i64,
    /// Cost of the risk that food is ready early and has to wait. It is charged for each second
    /// between the early and the likely ready time in which the courier cannot be at the
    /// restaurant.
    pub early_food_permille: i64,
    /// Cost of a delivery by a courier who has already earned the guaranteed pay. See
    /// [`Planner::prefer`](super::Planner::prefer).
    pub paid_s: i64,
    /// Cost of taking a courier away from future orders, in thousandths of the waiting time that
    /// the courier would save them in an hour.
    pub spare_permille: i64,
    /// Cost of a second of a courier's shift when couriers are scarcest and more orders are
    /// expected.
    pub rush_work_permille: i64,

    /// Time from the street to the counter.
    pub walk_in_s: i32,
    /// Time from receiving the food to leaving.
    pub hand_over_s: i32,
    /// Time from the street to the customer.
    pub door_in_s: i32,
    /// Time from the customer back to the street.
    pub door_out_s: i32,

    /// Planning period. Couriers who are free only later are ignored.
    pub horizon_s: i32,
    /// Maximum age of a position. Couriers with an older one get no new deliveries.
    pub position_age_s: i32,
    /// Average time that a courier takes to answer.
    pub answer_s: i32,
    /// Time after which an offer expires.
    pub offer_s: i32,
    /// Safety margin by which a courier leaves earlier if the preparation time is uncertain. In
    /// thousandths of the gap between the likely and the early estimate of when the food is ready.
    pub slack_permille: i64,
    /// Longest time by which a courier leaves earlier because of uncertainty.
    pub longest_lead_s: i32,
    /// Time for which a trip must have been the courier's next one before it is offered. It
    /// prevents offers from plans that still change.
    pub settled_s: i32,
    /// Minimum saving in the cost of the plan, in seconds, for which an offer is withdrawn or
    /// accepted deliveries are exchanged.
    pub change_of_mind_s: i64,

    /// Longest way on which an idle courier is sent to another waiting place.
    pub longest_move_s: i32,
    /// Minimum saving of waiting time for which an idle courier is sent to another waiting place,
    /// in milliseconds per expected order.
    pub move_gain_ms: i64,
    /// Probability that the nearest courier is busy when an order arrives, in thousandths.
    pub taken_permille: i64,
    /// Couriers who are free within this time count when waiting places are chosen.
    pub soon_free_s: i32,
    /// Time before the departure for the next planned trip from which an idle courier may be sent
    /// to wait at its restaurant. The courier stays free for other deliveries.
    pub approach_s: i32,
}

impl Default for Weights {
    fn default() -> Self {
        Self {
            late_permille: 1_000,
            late_lead_s: 0,
            broken_promise_s: 0,
            stale_food_permille: 300,
            ride_permille: 500,
            ride_grace_s: 300,
            patience_s: 600,
            impatience_s: 600,
            unplanned_s: 60_000,
            early_food_permille: 300,
            paid_s: 10,
            spare_permille: 150,
            rush_work_permille: 450,
            walk_in_s: 120,
            hand_over_s: 120,
            door_in_s: 120,
            door_out_s: 120,
            horizon_s: 2_400,
            position_age_s: 15,
            answer_s: 25,
            offer_s: 60,
            slack_permille: 1_000,
            longest_lead_s: 600,
            settled_s: 1,
            change_of_mind_s: 180,
            longest_move_s: 480,
            move_gain_ms: 1_200,
            taken_permille: 400,
            soon_free_s: 1_500,
            approach_s: 1_200,
        }
    }
}
