//! Scores dishes as additions to a basket, from past orders. Nothing is trained: each call reads
//! the orders once. docs/concepts/recommendations.md has the measurements behind the constants.
//!
//! Dishes are numbers from 0. An order or a basket lists each of its dishes once.

use std::cmp::Reverse;

/// Fewest orders from which a dish or a pair counts, so that no answer repeats a single order.
const LEAST_ORDERS: u32 = 2;
/// Orders added to the seen and to the expected count of a pair before they are compared.
const PAIR_SMOOTHING: f64 = 2.0;
/// Squared standard deviations between these counts at which half of the difference is believed.
const HALF_BELIEF: f64 = 12.0;
/// Most votes that popularity and pairs have, beside the votes of similar orders.
const PRIOR_VOTES: usize = 500;

/// Result for one dish.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct DishScore {
    /// Higher is better. 0 for a dish of the basket, and for one with too few orders.
    pub score: f64,
    /// True if it was repeatedly ordered with a dish of the basket, at least as often as expected.
    pub is_paired: bool,
}

/// Sums over the orders that contain one dish.
#[derive(Clone, Copy, Default)]
struct DishTally {
    orders: u32,
    /// Other dishes in these orders.
    companions: u32,
    /// Votes of orders that resemble the basket, without the strongest one.
    votes: f64,
    strongest_vote: f64,
}

/// Scores each of `dishes` dishes. All numbers in `orders` and `basket` must be below `dishes`.
pub fn scores(orders: &[&[u32]], dishes: usize, basket: &[u32]) -> Vec<DishScore> {
    let (tallies, pairs) = count(orders, dishes, basket);
    let companions: f64 = tallies.iter().map(|it| f64::from(it.companions)).sum();
    let mut scores = vec![DishScore::default(); dishes];
    for (dish, (result, tally)) in scores.iter_mut().zip(&tallies).enumerate() {
        if tally.orders < LEAST_ORDERS || basket.contains(&(dish as u32)) {
            continue;
        }
        result.score = f64::from(tally.orders);
        for (chosen, together) in basket.iter().zip(&pairs) {
            let own = f64::from(tallies[*chosen as usize].companions);
            let expected = own * f64::from(tally.companions) / (companions - own).max(1.0);
            let seen = if together[dish] < LEAST_ORDERS { 0.0 } else { f64::from(together[dish]) };
            result.score *= lift(seen, expected);
            result.is_paired |= seen > 0.0 && seen >= expected;
        }
    }
    let total: f64 = scores.iter().map(|it| it.score).sum();
    let prior_votes = orders.len().min(PRIOR_VOTES) as f64;
    for (result, tally) in scores.iter_mut().zip(&tallies).filter(|(it, _)| it.score > 0.0) {
        result.score = prior_votes * result.score / total + tally.votes;
    }
    scores
}

/// Returns the tally of each dish, and for each dish of the basket its orders with each other dish.
fn count(orders: &[&[u32]], dishes: usize, basket: &[u32]) -> (Vec<DishTally>, Vec<Vec<u32>>) {
    let mut tallies = vec![DishTally::default(); dishes];
    let mut pairs = vec![vec![0; dishes]; basket.len()];
    let mut places = vec![None; dishes];
    for (place, dish) in basket.iter().enumerate() {
        places[*dish as usize] = Some(place);
    }
    for order in orders {
        let mut shared = 0;
        for place in order.iter().filter_map(|dish| places[*dish as usize]) {
            shared += 1;
            order.iter().for_each(|dish| pairs[place][*dish as usize] += 1);
        }
        let vote = vote(shared, order.len() - shared, basket.len());
        for dish in *order {
            let tally = &mut tallies[*dish as usize];
            tally.orders += 1;
            tally.companions += order.len() as u32 - 1;
            tally.votes += vote.min(tally.strongest_vote);
            tally.strongest_vote = vote.max(tally.strongest_vote);
        }
    }
    (tallies, pairs)
}

/// Factor by which a pair is more or less frequent than expected. It is near 1 if chance explains
/// the difference.
fn lift(seen: f64, expected: f64) -> f64 {
    let surprise = 2.0 * (seen - expected).powi(2) / (seen + expected).max(f64::EPSILON);
    let ratio = (seen + PAIR_SMOOTHING) / (expected + PAIR_SMOOTHING);
    ratio.powf(surprise / (surprise + HALF_BELIEF))
}

/// Vote of an order for each of its `others` dishes that the basket lacks. It grows quickly with
/// the `shared` dishes, since a long match is seldom chance.
fn vote(shared: usize, others: usize, basket: usize) -> f64 {
    if shared == 0 || others == 0 {
        return 0.0;
    }
    let similarity = shared as f64 / (basket + others - 1) as f64;
    similarity.powi(2) * (shared as f64).powi(3) / others as f64
}

/// Counts of hidden dishes that were among the first three of a ranking.
#[derive(Clone, Copy, Debug, Default)]
pub struct HitCounts {
    pub trials: u32,
    pub recommended: u32,
    /// Hits of the three most ordered dishes that are not in the basket.
    pub popular: u32,
}

/// Hides each dish of each `later` order of several dishes in turn, and ranks by the `past` orders.
pub fn count_hits(past: &[&[u32]], later: &[&[u32]], dishes: usize) -> HitCounts {
    let (tallies, _) = count(past, dishes, &[]);
    let mut popular: Vec<u32> = (0..dishes as u32).collect();
    popular.sort_by_key(|dish| Reverse(tallies[*dish as usize].orders));
    let mut hits = HitCounts::default();
    for order in later.iter().filter(|order| order.len() > 1) {
        for hidden in *order {
            let basket: Vec<u32> = order.iter().copied().filter(|dish| dish != hidden).collect();
            let scores = scores(past, dishes, &basket);
            let mut best: Vec<u32> = (0..dishes as u32).collect();
            best.sort_by(|a, b| scores[*b as usize].score.total_cmp(&scores[*a as usize].score));
            let finds = |ranking: &[u32]| {
                ranking.iter().filter(|it| !basket.contains(it)).take(3).any(|it| it == hidden)
            };
            hits.trials += 1;
            hits.recommended += u32::from(finds(&best));
            hits.popular += u32::from(finds(&popular));
        }
    }
    hits
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// Measures on generated orders of 60 dishes. `meal` gets a function that draws a number below
    /// a limit, small ones more often.
    fn measure(past: usize, meal: impl Fn(&mut dyn FnMut(u32) -> u32) -> Vec<u32>) -> HitCounts {
        let mut state = 7_u64;
        let mut draw = |limit: u32| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (((state >> 40) as f64 / f64::from(1 << 24)).powi(2) * f64::from(limit)) as u32
        };
        let order = |_| Vec::from_iter(BTreeSet::from_iter(meal(&mut draw)));
        let orders: Vec<Vec<u32>> = (0..past + 300).map(order).collect();
        let orders: Vec<&[u32]> = orders.iter().map(Vec::as_slice).collect();
        count_hits(&orders[..past], &orders[past..], 60)
    }

    #[test]
    fn recommendations_beat_popular_dishes_if_meals_have_courses() {
        for past in [100, 1_000] {
            let hits = measure(past, |draw| {
                let main = draw(40);
                let side = if draw(4) == 0 { main % 12 } else { draw(12) };
                vec![main, 40 + side, 52 + draw(8)]
            });
            assert!(hits.recommended * 10 > hits.popular * 11, "{past}: {hits:?}");
        }
    }

    #[test]
    fn recommendations_stay_close_to_popular_dishes_if_choices_are_independent() {
        let hits = measure(1_000, |draw| (0..2 + draw(3)).map(|_| draw(60)).collect());
        assert!(hits.recommended * 100 > hits.popular * 95, "{hits:?}");
    }

    #[test]
    fn pair_counts_from_its_second_order() {
        // Dishes 1 and 2 differ only in that 1 was ordered with 0.
        let mut orders: Vec<&[u32]> = vec![&[1], &[2], &[0, 1], &[3, 2]];
        let once = scores(&orders, 4, &[0]);
        assert_eq!((once[1], once[3]), (once[2], DishScore::default()));
        orders.extend_from_within(2..);
        let twice = scores(&orders, 4, &[0]);
        assert!(twice[1].is_paired && twice[1].score > twice[2].score, "{twice:?}");
    }
}
