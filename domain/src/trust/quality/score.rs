//! Computes quality scores: 1,000 points, minus points for each kind of problem.
//!
//! The points lost grow with the share of orders that had the problem, up to a maximum. An order
//! that the restaurant did not fulfil counts in every category. All numbers are integers.

use super::{MeasureLevel, Quality, QualityCounter, QualitySubject};
use crate::limits::{QUALITY_LIMIT, QUALITY_ORDERS, QUALITY_PAUSE, QUALITY_WARNING};
use crate::rating::Tally;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};

/// The highest score.
const WHOLE: u32 = 1_000;
/// Number of star ratings that a courier needs before the ratings count in the score.
const STARS_FROM: u64 = 5;

/// Category of lost points.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScoreCategory {
    /// The restaurant rejected, cancelled or did not answer.
    Unfulfilled,
    /// The restaurant made a courier wait, or the courier was late.
    Late,
    /// The restaurant left something out, or packed something else.
    Inaccurate,
    /// The food was bad.
    Poor,
    /// The courier lost or damaged the order.
    Failed,
    /// The courier accepted the delivery and gave it back.
    GivenBack,
    /// Star ratings of the courier.
    Stars,
}

/// Points lost in one category.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartScore {
    pub part: ScoreCategory,
    /// Orders of the last 84 days with this problem. For star ratings, their number.
    pub count: i64,
    /// Share of orders with this problem, in thousandths. For star ratings, how far the average is
    /// below five stars: 1,000 means three stars.
    pub permille: i64,
    /// Points lost in this category.
    pub lost: u32,
    /// Maximum number of points that can be lost in this category.
    pub at_most: u32,
}

/// Quality score with its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Score {
    /// Orders of the last 84 days that count.
    pub orders: i64,
    /// Quality score from 0 to 1,000. `None` if fewer than 20 orders were counted.
    pub points: Option<u32>,
    pub parts: Vec<PartScore>,
}

/// Weight of a score category: the most points that it can cost, and the share of orders with the
/// problem at which that maximum is reached.
struct Weight {
    part: ScoreCategory,
    counted: QualityCounter,
    at_most: u32,
    worst_permille: i64,
}

const fn weight(
    part: ScoreCategory,
    counted: QualityCounter,
    at_most: u32,
    worst_permille: i64,
) -> Weight {
    Weight { part, counted, at_most, worst_permille }
}

const OF_RESTAURANT: [Weight; 4] = [
    weight(ScoreCategory::Unfulfilled, QualityCounter::Unfulfilled, 400, 250),
    weight(ScoreCategory::Late, QualityCounter::Late, 250, 500),
    weight(ScoreCategory::Inaccurate, QualityCounter::Inaccurate, 200, 200),
    weight(ScoreCategory::Poor, QualityCounter::Poor, 150, 200),
];
const OF_COURIER: [Weight; 3] = [
    weight(ScoreCategory::Failed, QualityCounter::Failed, 400, 100),
    weight(ScoreCategory::GivenBack, QualityCounter::Unfulfilled, 250, 300),
    weight(ScoreCategory::Late, QualityCounter::Late, 200, 400),
];
/// The most points that star ratings can cost a courier.
const STARS: u32 = 150;

impl Quality {
    /// Quality score at this moment. `stars` are the courier's ratings.
    pub fn score(&self, at: Timestamp, stars: Tally) -> Score {
        let orders = self.count(QualityCounter::Orders, at);
        let weights = match self.of {
            QualitySubject::Restaurant(_) => OF_RESTAURANT.as_slice(),
            QualitySubject::Courier(_) => OF_COURIER.as_slice(),
        };
        let mut parts: Vec<_> = weights.iter().map(|it| self.part(it, orders, at)).collect();
        if matches!(self.of, QualitySubject::Courier(_)) {
            parts.push(of_stars(stars));
        }
        let lost = parts.iter().map(|part| part.lost).sum();
        let points = (orders >= QUALITY_ORDERS).then(|| WHOLE.saturating_sub(lost));
        Score { orders, points, parts }
    }

    fn part(&self, weight: &Weight, orders: i64, at: Timestamp) -> PartScore {
        let Weight { part, counted, at_most, worst_permille } = *weight;
        let never_came = match self.of {
            QualitySubject::Restaurant(_) if counted != QualityCounter::Unfulfilled => {
                self.count(QualityCounter::Unfulfilled, at)
            }
            QualitySubject::Restaurant(_) | QualitySubject::Courier(_) => 0,
        };
        let count = self.count(counted, at);
        let permille = ((count + never_came) * 1_000 / orders.max(1)).min(1_000);
        PartScore { part, count, permille, lost: lost(at_most, permille, worst_permille), at_most }
    }

    /// Measure that the score requires. Couriers are only warned: stricter measures need an
    /// operator.
    pub(crate) fn asks_for(&self, at: Timestamp, stars: Tally) -> Option<MeasureLevel> {
        let step = match self.score(at, stars).points? {
            points if points < QUALITY_PAUSE => MeasureLevel::Pause,
            points if points < QUALITY_LIMIT => MeasureLevel::Limit,
            points if points < QUALITY_WARNING => MeasureLevel::Warn,
            _ => return None,
        };
        match self.of {
            QualitySubject::Restaurant(_) => Some(step),
            QualitySubject::Courier(_) => Some(MeasureLevel::Warn),
        }
    }
}

fn lost(at_most: u32, permille: i64, worst_permille: i64) -> u32 {
    let part = i64::from(at_most) * permille.min(worst_permille) / worst_permille;
    u32::try_from(part).unwrap_or(at_most)
}

/// Computes the points lost for star ratings: zero for an average of five stars, the maximum for
/// three or fewer.
fn of_stars(stars: Tally) -> PartScore {
    let Tally { sum, count } = stars;
    let missing = count.saturating_mul(5).saturating_sub(sum);
    let permille = match count {
        0..STARS_FROM => 0,
        _ => i64::try_from(missing.saturating_mul(500) / count).unwrap_or(1_000).min(1_000),
    };
    let count = i64::try_from(count).unwrap_or(i64::MAX);
    PartScore {
        part: ScoreCategory::Stars,
        count,
        permille,
        lost: lost(STARS, permille, 1_000),
        at_most: STARS,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{CourierId, RestaurantId};
    use crate::time::DAY_MS;

    /// Score of a party with this many orders and problems.
    fn points(
        of: QualitySubject,
        orders: u32,
        flaws: &[(QualityCounter, u32)],
        stars: Tally,
    ) -> Option<u32> {
        let mut quality = Quality::new(of);
        let at = Timestamp(100 * DAY_MS);
        (0..orders).for_each(|_| quality.add(QualityCounter::Orders, at));
        for (counted, times) in flaws {
            (0..*times).for_each(|_| quality.add(*counted, at));
        }
        let score = quality.score(at, stars);
        let at_most: u32 = score.parts.iter().map(|part| part.at_most).sum();
        assert_eq!(at_most, WHOLE);
        score.points
    }

    #[test]
    fn restaurant_score_drops_by_the_weight_of_each_problem() {
        let of = QualitySubject::Restaurant(RestaurantId([1; 16]));
        let of_100 = |flaws: &[(QualityCounter, u32)]| points(of, 100, flaws, Tally::default());
        assert_eq!(points(of, 19, &[], Tally::default()), None);
        assert_eq!(points(of, 20, &[], Tally::default()), Some(1_000));
        // An unfulfilled order was neither on time nor correct nor good.
        assert_eq!(of_100(&[(QualityCounter::Unfulfilled, 5)]), Some(1_000 - 80 - 25 - 50 - 37));
        assert_eq!(of_100(&[(QualityCounter::Unfulfilled, 100)]), Some(0));
        assert_eq!(of_100(&[(QualityCounter::Late, 10)]), Some(950));
        assert_eq!(of_100(&[(QualityCounter::Late, 100)]), Some(750));
        assert_eq!(of_100(&[(QualityCounter::Inaccurate, 10)]), Some(900));
        assert_eq!(of_100(&[(QualityCounter::Poor, 10)]), Some(925));
        assert_eq!(of_100(&[(QualityCounter::Failed, 100)]), Some(1_000));
    }

    #[test]
    fn courier_score_drops_by_the_weight_of_each_problem() {
        let of = QualitySubject::Courier(CourierId([1; 16]));
        let stars = |sum, count| Tally { sum, count };
        let of_100 = |flaws: &[(QualityCounter, u32)], stars| points(of, 100, flaws, stars);
        assert_eq!(of_100(&[], stars(4, 4)), Some(1_000), "so few stars say nothing");
        assert_eq!(of_100(&[], stars(20, 5)), Some(925));
        assert_eq!(of_100(&[], stars(10, 10)), Some(850));
        assert_eq!(of_100(&[(QualityCounter::Failed, 5)], stars(0, 0)), Some(800));
        assert_eq!(of_100(&[(QualityCounter::Unfulfilled, 30)], stars(0, 0)), Some(750));
        assert_eq!(of_100(&[(QualityCounter::Late, 20)], stars(0, 0)), Some(900));
    }

    #[test]
    fn quality_events_stop_counting_after_84_days() {
        let mut quality = Quality::new(QualitySubject::Restaurant(RestaurantId([1; 16])));
        let at = |day: i64| Timestamp(day * DAY_MS);
        quality.add(QualityCounter::Orders, at(10));
        quality.add(QualityCounter::Orders, at(11));
        assert_eq!(quality.count(QualityCounter::Orders, at(93)), 2);
        assert_eq!(quality.count(QualityCounter::Orders, at(94)), 1);
        assert_eq!(quality.count(QualityCounter::Orders, at(95)), 0);
    }
}
