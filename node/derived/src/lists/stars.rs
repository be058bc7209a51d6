//! Computes the public rating of a restaurant.

/// Minimum number of ratings for a public rating.
const SHOWN_FROM: u64 = 5;
/// Assumed mean rating of the city, in thousandths of a star.
pub(super) const MEAN_MILLI: u64 = 4_200;
/// Number of ratings that the assumed mean counts as.
const MEAN_WEIGHS: u64 = 20;

/// Computes the Bayesian mean of a restaurant's ratings, in stars with two decimals. `None` if
/// there are too few ratings.
pub fn rating(sum: u64, count: u64) -> Option<f64> {
    if count < SHOWN_FROM {
        return None;
    }
    let milli = (MEAN_MILLI * MEAN_WEIGHS + sum * 1_000) / (MEAN_WEIGHS + count);
    Some((milli as f64 / 10.0).round() / 100.0)
}

#[cfg(test)]
mod tests {
    use super::rating;

    #[test]
    fn rating_with_few_votes_is_close_to_the_city_mean() {
        assert_eq!(rating(20, 4), None);
        assert_eq!(rating(25, 5), Some(4.36));
        assert_eq!(rating(5_000, 1_000), Some(4.98));
        assert_eq!(rating(5, 5), Some(3.56));
    }
}
