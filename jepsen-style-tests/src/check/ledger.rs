//! Checks the city's ledger: all accounts sum to zero, and the gateway's account matches the
//! gateway's journal to the cent.

use crate::evidence::Charge;
use std::fmt;

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// The accounts do not sum to zero.
    Sum {
        /// Actual sum.
        sum: i64,
    },
    /// The gateway's account differs from the gateway's journal.
    Gateway {
        /// Balance in the city's ledger.
        ours: i64,
        /// Balance according to the gateway's journal.
        theirs: i64,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Sum { sum } => write!(f, "the ledger sums to {sum}"),
            Self::Gateway { ours, theirs } => {
                write!(f, "our books say that the gateway holds {ours}, its journal says {theirs}")
            }
        }
    }
}

/// Checks that the balances (holder and amount) sum to zero. With a journal, also compares the
/// gateway's balance with it. `sent` is the sum of the gateway's transfers.
pub fn check(balances: &[(String, i64)], journal: Option<&[Charge]>, sent: i64) -> Vec<Violation> {
    let mut violations = Vec::new();
    let sum = balances.iter().map(|(_, amount)| amount).sum();
    if sum != 0 {
        violations.push(Violation::Sum { sum });
    }
    let Some(journal) = journal else { return violations };
    let gateway = balances.iter().filter(|(holder, _)| holder == "gateway");
    let ours: i64 = gateway.map(|(_, amount)| amount).sum();
    let theirs =
        journal.iter().map(|charge| charge.captured - charge.refunded()).sum::<i64>() - sent;
    if ours != theirs {
        violations.push(Violation::Gateway { ours, theirs });
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::RefundEvidence;

    fn journal() -> Vec<Charge> {
        let back = |amount, done| RefundEvidence { reference: String::new(), amount, done };
        let charge = |captured, refunds| Charge {
            id: String::new(),
            reference: String::new(),
            state: "captured".to_owned(),
            captured,
            refunds,
            changed: 0,
        };
        vec![charge(1_000, vec![back(300, true), back(100, false)]), charge(500, vec![])]
    }

    #[test]
    fn unbalanced_books_are_reported() {
        let books = |accounts: &[(&str, i64)]| {
            let accounts = accounts.iter().map(|(holder, amount)| ((*holder).to_owned(), *amount));
            check(&accounts.collect::<Vec<_>>(), Some(&journal()), 0)
        };
        assert_eq!(books(&[("gateway", 1_200), ("restaurant", -900), ("platform", -300)]), []);
        let short = [Violation::Sum { sum: 1 }, Violation::Gateway { ours: 1_201, theirs: 1_200 }];
        assert_eq!(books(&[("gateway", 1_201), ("platform", -1_200)]), short);
    }
}
