//! Checks that nobody is paid twice, that each payout has left exactly once, and that papers are
//! numbered without gaps.

use crate::evidence::{Balances, TransferEvidence};
use std::collections::BTreeMap;

/// Compares the books of a city at rest with the gateway's transfers. Returns the violations.
pub fn check(books: &Balances, transfers: &[TransferEvidence]) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut sent = BTreeMap::<&str, Vec<i64>>::new();
    for transfer in transfers {
        sent.entry(&transfer.reference).or_default().push(transfer.amount);
    }
    for payout in &books.payouts {
        let made = sent.remove(&*payout.payout_id).unwrap_or_default();
        let is_sent = payout.way == "connect" && payout.state == "paid";
        if made != Vec::from_iter(is_sent.then_some(payout.amount)) {
            let (id, state, amount) = (&payout.payout_id, &payout.state, payout.amount);
            wrong.push(format!("{id} of {amount} is {state}, and the gateway has sent {made:?}"));
        }
    }
    wrong.extend(sent.keys().map(|id| format!("the gateway has sent {id}, which the city lacks")));
    for (holder, balance) in books.after_payouts.iter().filter(|(_, balance)| *balance > 0) {
        wrong.push(format!("a payout gave {holder} {balance} more than it had earned"));
    }
    let open = books.payouts.iter().filter(|it| ["in_transit", "refused"].contains(&&*it.state));
    let open: i64 = open.map(|payout| payout.amount).sum();
    let in_transit = books.accounts.iter().filter(|(holder, _)| holder == "in_transit");
    let in_transit: i64 = in_transit.map(|(_, amount)| -amount).sum();
    if open != in_transit {
        wrong.push(format!(
            "open payouts sum to {open}, and the ledger has {in_transit} in transit"
        ));
    }
    let mut series = BTreeMap::<&str, Vec<u64>>::new();
    books.papers.iter().for_each(|(name, place)| series.entry(name).or_default().push(*place));
    for (name, mut places) in series {
        places.sort_unstable();
        if let Some((due, found)) = (1..).zip(places).find(|(due, found)| due != found) {
            wrong.push(format!("the series {name} has the number {found} where {due} is due"));
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::PayoutEvidence;

    #[test]
    fn double_payouts_and_gaps_in_numbers_are_reported() {
        let payout = |id: &str, state: &str| PayoutEvidence {
            payout_id: id.to_owned(),
            run_id: "run".to_owned(),
            way: "connect".to_owned(),
            state: state.to_owned(),
            amount: 5,
        };
        let sent = |id: &str| TransferEvidence { reference: id.to_owned(), amount: 5 };
        let mut books = Balances {
            accounts: vec![("in_transit".to_owned(), -5)],
            payouts: vec![payout("a", "paid"), payout("b", "refused"), payout("c", "failed")],
            after_payouts: vec![("res".to_owned(), 0), ("res".to_owned(), -3)],
            papers: vec![("R".to_owned(), 2), ("R".to_owned(), 1), ("C".to_owned(), 1)],
        };
        assert_eq!(check(&books, &[sent("a")]), [""; 0]);
        books.accounts.clear();
        books.after_payouts.push(("res".to_owned(), 5));
        books.papers.extend([("R".to_owned(), 2), ("C".to_owned(), 3)]);
        let expected = [
            "a of 5 is paid, and the gateway has sent [5, 5]",
            "c of 5 is failed, and the gateway has sent [5]",
            "the gateway has sent d, which the city lacks",
            "a payout gave res 5 more than it had earned",
            "open payouts sum to 5, and the ledger has 0 in transit",
            "the series C has the number 3 where 2 is due",
            "the series R has the number 2 where 3 is due",
        ];
        assert_eq!(check(&books, &["a", "a", "c", "d"].map(sent)), expected);
    }
}
