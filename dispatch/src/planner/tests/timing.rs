//! Tests of when the planner offers, adds, exchanges and withdraws deliveries, and where it sends
//! idle couriers to wait. Also tests the reasons that it gives for choosing a courier.

use super::cities::{Grid, at, courier, delivery, job, minute, plan, planner, snapshot, who};
use crate::planner::{
    Intent, JobState, KitchenDemand, Planner, PlannerVerdict, ReadyTime, Snapshot, Suggest, Weights,
};

/// Returns the actions that a newly created planner proposes for this snapshot.
fn due(city: &Snapshot) -> Vec<Intent> {
    plan(&mut planner(), city)
}

#[test]
fn offer_is_sent_when_it_is_time_for_the_courier_to_leave_for_the_restaurant() {
    // The way takes five minutes, and two more to the counter. The food is ready at minute 20.
    let jobs = [job(0, at(0, 300), at(0, 600), 20)];
    let couriers = [courier(0, at(0, 0))];
    assert!(due(&snapshot(12, &jobs, &couriers)).is_empty());
    let intents = due(&snapshot(13, &jobs, &couriers));
    let [Intent::Offer(offer)] = &intents[..] else { panic!("one offer, not {intents:?}") };
    assert_eq!((offer.courier, offer.version), (who(0), 7));
    assert_eq!(offer.deliveries, [(delivery(0), 1)]);
    assert_eq!(offer.leave_by, minute(13));
}

#[test]
fn offer_is_sent_earlier_if_food_may_be_early_or_courier_often_declines() {
    let mut jobs = [job(0, at(0, 300), at(0, 600), 20)];
    let mut couriers = [courier(0, at(0, 0))];
    jobs[0].ready = ReadyTime { early: minute(16), likely: minute(20) };
    assert!(due(&snapshot(8, &jobs, &couriers)).is_empty());
    assert_eq!(due(&snapshot(9, &jobs, &couriers)).len(), 1);
    // The courier declines every offer, after at most a minute each.
    couriers[0].accepts_permille = 0;
    assert_eq!(due(&snapshot(8, &jobs, &couriers)).len(), 1);
}

#[test]
fn last_courier_waits_for_food_that_may_be_ready_before_the_shift_ends() {
    let mut jobs = [job(0, at(0, 300), at(0, 600), 25)];
    let mut last = courier(0, at(0, 0));
    last.shift_end = minute(20);
    assert!(due(&snapshot(12, &jobs, std::slice::from_ref(&last))).is_empty());
    jobs[0].ready.early = minute(18);
    assert!(matches!(&due(&snapshot(12, &jobs, &[last]))[..], [Intent::Offer(_)]));
}

#[test]
fn courier_at_restaurant_gets_second_order_from_same_restaurant() {
    let mut jobs = [job(0, at(0, 300), at(0, 600), 5), job(1, at(0, 300), at(0, 610), 6)];
    jobs[0].state = JobState::Promised { courier: who(0) };
    let mut candidate = courier(0, at(0, 300));
    candidate.arrives_at = minute(2);
    let far = courier(1, at(4_000, 0));
    assert!(due(&snapshot(5, &jobs, &[candidate.clone(), far.clone()])).is_empty());
    let intents = due(&snapshot(6, &jobs, &[candidate, far]));
    let [Intent::Join(join)] = &intents[..] else { panic!("one join, not {intents:?}") };
    assert_eq!((join.courier, &join.deliveries[..]), (who(0), &[(delivery(1), 1)][..]));
}

#[test]
fn couriers_at_same_restaurant_exchange_orders() {
    // The first courier waits for food that takes long. The food of the second one is ready now.
    let mut jobs = [job(0, at(0, 0), at(0, 600), 30), job(1, at(0, 0), at(0, 600), 5)];
    jobs[0].state = JobState::Promised { courier: who(0) };
    jobs[1].state = JobState::Promised { courier: who(1) };
    let here = courier(0, at(0, 0));
    let mut comes = courier(1, at(0, 0));
    (comes.arrives_at, comes.free_at) = (minute(12), minute(12));
    let intents = due(&snapshot(10, &jobs, &[here.clone(), comes.clone()]));
    let [Intent::Swap(swap)] = &intents[..] else { panic!("one exchange, not {intents:?}") };
    let gives = swap.sides.each_ref().map(|(courier, _, gives)| (*courier, gives[0].0));
    assert!(gives.contains(&(who(0), delivery(0))) && gives.contains(&(who(1), delivery(1))));
    // There is no exchange if one of them cannot carry the other's food.
    let small = crate::planner::Courier { capacity: 0, ..here };
    assert!(due(&snapshot(10, &jobs, &[small, comes])).is_empty());
}

#[test]
fn offer_is_withdrawn_only_for_much_better_courier() {
    let mut jobs = [job(0, at(0, 0), at(0, 60), 0)];
    jobs[0].state = JobState::Offered { courier: who(0) };
    let asked = courier(0, at(0, 600));
    let near = |north| courier(1, at(0, north));
    assert!(due(&snapshot(0, &jobs, &[asked.clone(), near(500)])).is_empty());
    let intents = due(&snapshot(0, &jobs, &[asked, near(60)]));
    let [Intent::Withdraw(withdraw)] = &intents[..] else { panic!("one, not {intents:?}") };
    assert_eq!((withdraw.courier, withdraw.delivery), (who(0), (delivery(0), 1)));
}

#[test]
fn withdrawn_offer_is_replanned_for_the_better_courier_before_any_optimisation() {
    let mut jobs = [job(0, at(0, 0), at(0, 60), 0)];
    jobs[0].state = JobState::Offered { courier: who(0) };
    let couriers = [courier(0, at(0, 600)), courier(1, at(0, 60))];
    let mut planner = planner();
    plan(&mut planner, &snapshot(0, &jobs, &couriers));
    jobs[0].state = JobState::Open;
    planner.sync(&snapshot(0, &jobs, &couriers), &Grid);
    planner.insert_open(&Grid);
    assert_eq!([0, 1].map(|number| planner.plan(who(number), &Grid).len()), [0, 2]);
}

#[test]
fn idle_courier_waits_near_food_that_is_ready_soon() {
    let kitchen = |place, minutes: i32| KitchenDemand {
        place,
        orders_permille: 4_000,
        cooking_s: [minutes * 60; 8],
    };
    let (slow, quick) = (at(0, 0), at(0, 400));
    let mut planner = Planner::new(1, Weights::default());
    let suggested = |planner: &mut Planner, couriers: &[crate::planner::Courier]| {
        planner.sync(&snapshot(0, &[], couriers), &Grid);
        planner.foresee(&[kitchen(slow, 20), kitchen(quick, 3)], &Grid);
        planner.due(&Grid)
    };
    let one = courier(0, slow);
    let to_quick = Intent::Suggest(Suggest { courier: who(0), version: 7, place: quick });
    assert_eq!(suggested(&mut planner, std::slice::from_ref(&one)), [to_quick]);
    // A suggestion is made only once, and not to a courier who is there already.
    assert!(planner.due(&Grid).is_empty());
    assert!(suggested(&mut planner, &[courier(0, quick)]).is_empty());
}

#[test]
fn explanation_of_an_assignment_says_why_each_courier_was_chosen_or_not() {
    let mut jobs = [job(0, at(0, 300), at(0, 600), 20)];
    jobs[0].declined_by.insert(who(2));
    let couriers = [courier(0, at(0, 0)), courier(1, at(0, 2_400)), courier(2, at(0, 300))];
    let mut planner = planner();
    plan(&mut planner, &snapshot(0, &jobs, &couriers));
    let before = planner.plan(who(0), &Grid);
    let told = planner.explain(delivery(0), &Grid);
    let told: Vec<_> = told.into_iter().map(|one| (one.courier, one.verdict)).collect();
    let dearer = told[2].1;
    assert_eq!(told[..2], [(who(0), PlannerVerdict::Chosen), (who(2), PlannerVerdict::Declined)]);
    assert!(matches!(dearer, PlannerVerdict::Dearer { by_s } if by_s > 1_000), "{dearer:?}");
    assert_eq!(planner.plan(who(0), &Grid), before, "asking changes nothing");
    assert!(planner.explain(delivery(9), &Grid).is_empty());
}
