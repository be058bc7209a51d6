//! Checks that each order is paid once or not at all: captures and refunds at the gateway match the
//! end of the order, and no authorization stays open.

use crate::evidence::Charge;
use std::collections::BTreeMap;
use std::fmt;

/// Final state of an order, as the city returns it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndedOrder {
    /// Order id.
    pub order_id: String,
    /// Ids of the payment attempts, in order.
    pub attempts: Vec<String>,
    /// Amount that the customer owes before refunds, in minor units.
    pub owed: i64,
    /// Refunded amount in minor units.
    pub refunded: i64,
    /// Captured tips: payment id and amount.
    pub tips: Vec<(String, i64)>,
    /// Part of `refunded` that went back because it was charged at once and not owed, by payment
    /// id.
    pub unowed: BTreeMap<String, i64>,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    /// The captured amount differs from the amount owed.
    Taken {
        /// Order id.
        order_id: String,
        /// Amount owed.
        owed: i64,
        /// Captured amounts, by charge.
        taken: Vec<i64>,
    },
    /// The refunded amount differs from the refunds of the order.
    Back {
        /// Order id.
        order_id: String,
        /// Refunds according to the order.
        refunded: i64,
        /// Refunds according to the gateway.
        back: i64,
    },
    /// The captured tip differs from the given tip.
    Tip {
        /// Order id.
        order_id: String,
        /// Given tip.
        given: i64,
        /// Captured tip.
        taken: i64,
    },
    /// An authorization was neither captured nor voided.
    Held {
        /// The gateway's charge id.
        charge: String,
        /// The city's payment id.
        reference: String,
        /// State of the charge.
        state: String,
    },
    /// A charge that belongs to no order.
    Stray {
        /// The gateway's charge id.
        charge: String,
        /// Payment id that the charge names.
        reference: String,
        /// Amount captured and not refunded.
        kept: i64,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Taken { order_id, owed, taken } => {
                write!(f, "{order_id} owes {owed}, and the gateway took {taken:?}")
            }
            Self::Back { order_id, refunded, back } => {
                write!(f, "{order_id} says {refunded} went back, the gateway gave back {back}")
            }
            Self::Tip { order_id, given, taken } => {
                write!(f, "{order_id} was tipped {given}, and the gateway took {taken}")
            }
            Self::Held { charge, reference, state } => {
                write!(f, "{charge} for {reference} is still {state}")
            }
            Self::Stray { charge, reference, kept } => {
                write!(f, "{charge} keeps {kept} for {reference}, which nobody knows")
            }
        }
    }
}

/// Compares the gateway's whole journal with all orders.
pub fn check(orders: &[EndedOrder], journal: &[Charge]) -> Vec<Violation> {
    let mut by_payment: BTreeMap<&str, Vec<&Charge>> = BTreeMap::new();
    for charge in journal {
        by_payment.entry(&charge.reference).or_default().push(charge);
    }
    let mut violations = Vec::new();
    for order in orders {
        let attempts = order.attempts.iter();
        let charges: Vec<_> =
            attempts.filter_map(|id| by_payment.remove(id.as_str())).flatten().collect();
        // Only money that the gateway has really returned may have been taken beyond the debt.
        let returned =
            |c: &Charge| order.unowed.get(&c.reference).map_or(0, |it| c.refunded().min(*it));
        let taken: Vec<_> =
            charges.iter().map(|c| c.captured - returned(c)).filter(|taken| *taken > 0).collect();
        let once = match order.owed {
            0 => taken.is_empty(),
            owed => taken == [owed],
        };
        let order_id = || order.order_id.clone();
        if !once {
            violations.push(Violation::Taken { order_id: order_id(), owed: order.owed, taken });
        }
        let back = charges.iter().map(|charge| charge.refunded()).sum();
        if back != order.refunded {
            let refunded = order.refunded;
            violations.push(Violation::Back { order_id: order_id(), refunded, back });
        }
        for (payment_id, given) in &order.tips {
            let charges = by_payment.remove(payment_id.as_str()).unwrap_or_default();
            let taken = charges.iter().map(|charge| charge.captured - charge.refunded()).sum();
            if taken != *given {
                violations.push(Violation::Tip { order_id: order_id(), given: *given, taken });
            }
        }
    }
    let strays = by_payment.into_values().flatten();
    for charge in strays.filter(|charge| charge.captured > charge.refunded()) {
        violations.push(Violation::Stray {
            charge: charge.id.clone(),
            reference: charge.reference.clone(),
            kept: charge.captured - charge.refunded(),
        });
    }
    let done = ["captured", "voided", "declined"];
    for charge in journal.iter().filter(|charge| !done.contains(&charge.state.as_str())) {
        violations.push(Violation::Held {
            charge: charge.id.clone(),
            reference: charge.reference.clone(),
            state: charge.state.clone(),
        });
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::RefundEvidence;
    use expect_test::expect;

    fn order(id: &str, owed: i64, refunded: i64) -> EndedOrder {
        let attempts = vec![format!("{id}-1"), format!("{id}-2")];
        EndedOrder {
            unowed: Default::default(),
            order_id: id.to_owned(),
            attempts,
            owed,
            refunded,
            tips: Vec::new(),
        }
    }

    fn charge(reference: &str, state: &str, captured: i64, back: &[(i64, bool)]) -> Charge {
        let back = back.iter().enumerate().map(|(number, (amount, done))| RefundEvidence {
            reference: format!("{reference}-r{number}"),
            amount: *amount,
            done: *done,
        });
        Charge {
            id: format!("ch {reference}"),
            reference: reference.to_owned(),
            state: state.to_owned(),
            captured,
            refunds: back.collect(),
            changed: 0,
        }
    }

    #[test]
    fn valid_journal_has_no_violation() {
        let mut tipped = order("tipped", 900, 0);
        tipped.tips.push(("tip".to_owned(), 50));
        let orders =
            [order("plain", 1_000, 0), order("second", 700, 200), order("off", 0, 0), tipped];
        let journal = [
            charge("plain-1", "captured", 1_000, &[]),
            charge("second-1", "declined", 0, &[]),
            charge("second-2", "captured", 700, &[(200, true), (100, false)]),
            charge("off-1", "voided", 0, &[]),
            charge("off-2", "voided", 0, &[]),
            charge("tipped-1", "captured", 900, &[]),
            charge("tip", "captured", 50, &[]),
            // Captured by mistake and fully refunded: allowed.
            charge("gone", "captured", 80, &[(80, true)]),
        ];
        assert_eq!(check(&orders, &journal), []);
    }

    #[test]
    fn each_kind_of_payment_error_is_reported() {
        let mut tipped = order("tipped", 0, 0);
        tipped.tips.push(("tip".to_owned(), 50));
        let orders = [
            order("twice", 1_000, 0),
            order("never", 1_000, 0),
            order("less", 1_000, 0),
            order("dead", 0, 0),
            order("back", 500, 100),
            order("held", 0, 0),
            tipped,
        ];
        let journal = [
            charge("twice-1", "captured", 1_000, &[]),
            charge("twice-2", "captured", 1_000, &[]),
            charge("less-1", "captured", 900, &[]),
            charge("dead-1", "captured", 300, &[]),
            charge("back-1", "captured", 500, &[(100, true), (100, true)]),
            charge("held-1", "authorized", 0, &[]),
            charge("tip", "captured", 500, &[]),
            charge("stray", "captured", 80, &[(30, true)]),
        ];
        let found: Vec<_> = check(&orders, &journal).iter().map(ToString::to_string).collect();
        expect![[r#"
            twice owes 1000, and the gateway took [1000, 1000]
            never owes 1000, and the gateway took []
            less owes 1000, and the gateway took [900]
            dead owes 0, and the gateway took [300]
            back says 100 went back, the gateway gave back 200
            tipped was tipped 50, and the gateway took 500
            ch stray keeps 50 for stray, which nobody knows
            ch held-1 for held-1 is still authorized"#]]
        .assert_eq(&found.join("\n"));
    }
}
