//! Settings of a run: the simulated conditions, and weights that can be changed without a new
//! build.

use crate::day::DayConditions;
use dispatch::fleet::city_weights;
use dispatch::planner::Weights;
use dispatch::simulation::Conditions;
use domain::city::TRIP_ORDERS;

/// Planner weights that match the benchmark's objective: the time from order to delivery, plus a
/// part of the delay beyond the target time. Simulated couriers answer at once, and do not mind
/// being sent far or often.
fn weights() -> Weights {
    Weights {
        late_permille: 400,
        stale_food_permille: 0,
        ride_permille: 0,
        patience_s: 86_400,
        position_age_s: 60,
        answer_s: 0,
        offer_s: 1_500,
        slack_permille: 1_500,
        longest_lead_s: 900,
        longest_move_s: 900,
        move_gain_ms: 300,
        settled_s: 0,
        change_of_mind_s: 60,
        ..Weights::default()
    }
}

/// Parses `--world` and `--set`.
pub fn world(world: &[String], settings: &[String]) -> Result<DayConditions, String> {
    let day =
        Conditions { weights: weights(), learns: false, uncertain: false, ..Conditions::default() };
    let mut result =
        DayConditions { day, city: false, half: false, orders: None, choose_at_counter: false };
    for word in world {
        match word.split_once('=') {
            None if word == "uncertain" => {
                result.day.uncertain = true;
                result.choose_at_counter = true;
            }
            None if word == "city" => {
                result.city = true;
                (result.day.weights, result.day.uncertain, result.day.learns) =
                    (city_weights(), true, true);
            }
            None if word == "half" => result.half = true,
            Some(("decline", share)) => {
                let valid = share.parse().ok().filter(|share| (0.0..=1.0).contains(share));
                let share: f64 = valid.ok_or(format!("decline={share} is no share from 0 to 1"))?;
                result.day.declines_permille = (share * 1_000.0).round() as u32;
            }
            None | Some(_) => {
                return Err(format!(
                    "--world takes city, half, uncertain and decline=0.2, not {word}"
                ));
            }
        }
    }
    for setting in settings {
        let (name, value) = setting.split_once('=').unwrap_or((setting, ""));
        let value = value.parse().ok().filter(|value| (0..=1_000_000).contains(value));
        let value = value.ok_or(format!("--set {name} needs a whole number from 0 to 1000000"))?;
        set(&mut result, name, value)?;
    }
    Ok(result)
}

fn set(world: &mut DayConditions, name: &str, value: i64) -> Result<(), String> {
    let short = value as i32;
    let weights = &mut world.day.weights;
    let in_city = world.city.then_some(value).ok_or(format!("--set {name} needs --world city"));
    match name {
        "announce" => world.day.announce = in_city? != 0,
        "auto_accept" => world.day.auto_accept = in_city? != 0,
        "orders" if (1..=i64::from(TRIP_ORDERS)).contains(&value) => {
            world.orders = Some(value as u32)
        }
        "orders" => return Err(format!("--set orders needs a number from 1 to {TRIP_ORDERS}")),
        "learns" => world.day.learns = value != 0,
        "uncertain" => world.day.uncertain = value != 0,
        "broken_promise" => weights.broken_promise_s = value,
        "late" => weights.late_permille = value,
        "early_food" => weights.early_food_permille = value,
        "paid" => weights.paid_s = value,
        "spare" => weights.spare_permille = value,
        "rush_work" => weights.rush_work_permille = value,
        "stale_food" => weights.stale_food_permille = value,
        "patience" => weights.patience_s = short,
        "impatience" => weights.impatience_s = short,
        "horizon" => weights.horizon_s = short,
        "slack" => weights.slack_permille = value,
        "longest_lead" => weights.longest_lead_s = short,
        "answer" => weights.answer_s = short,
        "offer" => weights.offer_s = short,
        "change_of_mind" => weights.change_of_mind_s = value,
        "longest_move" => weights.longest_move_s = short,
        "move_gain" => weights.move_gain_ms = value,
        "taken" => weights.taken_permille = value,
        "soon_free" => weights.soon_free_s = short,
        "approach" => weights.approach_s = short,
        "effort" => world.day.effort = value as u64,
        "round" => world.day.round = in_city? as usize,
        "moves_every" => world.day.moves_every = short,
        "stops_on_way" => world.day.stops_on_way = value != 0,
        "choose_at_counter" => world.choose_at_counter = value != 0,
        "seed" => world.day.seed = value as u64,
        _ => {
            return Err(format!(
                "{name} cannot be set; weights: late early_food paid spare rush_work stale_food \
                 patience impatience horizon slack longest_lead answer offer change_of_mind \
                 longest_move move_gain taken soon_free approach broken_promise; the run: effort \
                 moves_every stops_on_way choose_at_counter seed orders learns uncertain; a city: \
                 announce auto_accept round"
            ));
        }
    }
    Ok(())
}
