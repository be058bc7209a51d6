//! Counts how a courier answers offers. The dispatcher asks a courier who often declines a little
//! earlier. The counts affect no quality score and cause no penalty.

use serde::{Deserialize, Serialize};

/// Number of answers at which the counts of accepted and missed offers are halved, so that recent
/// answers weigh more.
const REMEMBERED: u32 = 64;
/// Accepted and missed offers that are assumed before the first answer.
const PRIOR: [u32; 2] = [8, 2];

/// Recent answers of a courier to offers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferAnswers {
    pub accepted: u32,
    /// Offers that were declined or expired.
    pub missed: u32,
}

impl OfferAnswers {
    /// Whether no answer was counted.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Probability that the next offer is accepted, in thousandths.
    pub fn accepts_permille(&self) -> u32 {
        let [accepted, missed] = [self.accepted + PRIOR[0], self.missed + PRIOR[1]];
        accepted * 1_000 / (accepted + missed)
    }

    pub(crate) fn count(&mut self, accepted: bool) {
        if self.accepted + self.missed >= REMEMBERED {
            (self.accepted, self.missed) = (self.accepted / 2, self.missed / 2);
        }
        self.accepted += u32::from(accepted);
        self.missed += u32::from(!accepted);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn estimated_offer_acceptance_starts_at_80_percent_and_follows_recent_answers() {
        let mut answers = OfferAnswers::default();
        assert_eq!(answers.accepts_permille(), 800);
        (0..1_000).for_each(|_| answers.count(false));
        assert!(answers.accepts_permille() < 200, "{answers:?}");
        (0..100).for_each(|_| answers.count(true));
        assert!(answers.accepts_permille() > 800, "{answers:?}");
    }
}
