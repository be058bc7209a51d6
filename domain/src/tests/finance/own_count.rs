//! Counts money from the commands that a city has accepted, and compares it with the city's pay.

use crate::account::{DebtSettlement, OperatorRole};
use crate::books::BooksCommand;
use crate::decision::{Matter, PayCause};
use crate::ids::{AccountId, OrderId};
use crate::ledger::{Holder, LedgerKind, Payee};
use crate::order::{Fault, Order};
use crate::payment::{PaymentStatus, Purpose};
use crate::refund::RefundStatus;
use crate::script::Script;
use crate::{Actor, Command, Verdict, Write};
use std::collections::BTreeMap;

/// Withheld pay by order and payee.
pub(super) type Withheld = BTreeMap<(OrderId, Holder), i64>;

#[derive(Clone, Default)]
pub(super) struct OwnCount {
    /// Cash that each courier has handed in.
    cash: BTreeMap<Holder, i64>,
    /// Debts that an operator has recorded as paid, and the allowances and set-offs of runs.
    other: i64,
    /// Allowance that a run gives each payee.
    pub(super) allowance: i64,
    /// Pay that operators have released, by order.
    allowed: BTreeMap<OrderId, i64>,
    refused: Withheld,
    /// Highest total that the customer of each order has named.
    agreed: BTreeMap<OrderId, i64>,
}

impl OwnCount {
    pub(super) fn withheld(script: &Script) -> Withheld {
        let mut all = Withheld::new();
        for payee in script.city.balances.keys().filter_map(|it| Payee::of(*it)) {
            for row in script.withheld(payee) {
                *all.entry((row.order_id.unwrap(), payee.holder())).or_default() += row.amount.0;
            }
        }
        all
    }

    /// Counts the entries from a place on. `before` is the pay that was withheld until then.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other commands bring in nothing")]
    pub(super) fn count(&mut self, script: &Script, first: usize, before: &Withheld) {
        let mut decides = None;
        for ((_, actor, command), outcome) in
            script.entries[first..].iter().zip(&script.outcomes[first..])
        {
            let Verdict::Yes { changed: true, .. } = outcome.verdict else { continue };
            let sender = if let Actor::Account { account_id, .. } = actor {
                Some(*account_id)
            } else {
                None
            };
            let role = sender.and_then(|id| script.city.accounts[&id].operator);
            match command {
                Command::ClearDebt(it) if it.how == DebtSettlement::Paid => {
                    self.other += if role == Some(OperatorRole::Support) { 0 } else { it.debt.0 };
                }
                Command::Books(wish) => match &**wish {
                    BooksCommand::HandInCash(it) => {
                        self.add_cash(Holder::Courier(it.courier_id), it.amount.0)
                    }
                    BooksCommand::MakeRun(run) => {
                        self.other +=
                            run.lines.iter().map(|it| it.cash.0 + self.allowance).sum::<i64>();
                    }
                    BooksCommand::DecideUncollected(it) => decides = Some(it.pay),
                    _ => {}
                },
                Command::MakePayout(_) | Command::Decision(_) => decides = Some(true),
                _ => {}
            }
            for write in &outcome.writes {
                self.note(write, command.name(), sender);
            }
        }
        let Some(pays) = decides else { return };
        let after = Self::withheld(script);
        for (key, amount) in before {
            let gone = amount - after.get(key).unwrap_or(&0);
            *if pays {
                self.allowed.entry(key.0).or_default()
            } else {
                self.refused.entry(*key).or_default()
            } += gone;
        }
    }

    fn add_cash(&mut self, courier: Holder, amount: i64) {
        let sum = self.cash.entry(courier).or_default();
        *sum = (*sum + amount).max(0);
    }

    pub(super) fn handed_in(&self) -> i64 {
        self.cash.values().sum()
    }

    fn note(&mut self, write: &Write, name: &str, sender: Option<AccountId>) {
        if let Write::Order(order) = write
            && sender == Some(order.customer_id)
            && matches!(name, "place_order" | "add_dishes" | "change_order" | "answer_change")
        {
            let agreed = self.agreed.entry(order.id).or_default();
            *agreed = order.highest_total().0.max(*agreed);
        } else if let Write::Decision(it) = write
            && let Matter::Pay { payee, amount, cause, .. } = it.matter
            && name == "settle_decision"
        {
            // Such an answer is booked without the order.
            it.order_id.into_iter().for_each(|id| *self.allowed.entry(id).or_default() += amount.0);
            let is_undone = |(id, holder): &(OrderId, Holder), _: &mut i64| {
                (cause, *holder) == (PayCause::Uncollected, payee.holder())
                    && it.order_id.is_none_or(|own| own == *id)
            };
            for ((id, _), amount) in self.refused.extract_if(.., is_undone) {
                *self.allowed.entry(id).or_default() += amount;
            }
        }
    }

    /// Names the rules that the city breaks. `is_linked` finds customers who are payees too.
    pub(super) fn faults(
        &self,
        script: &Script,
        is_linked: impl Fn(&Order) -> bool,
    ) -> Vec<&'static str> {
        let mut faults = Vec::new();
        let (rows, city) = (Self::withheld(script), &script.city);
        let mut earned = BTreeMap::<_, [i64; 2]>::new();
        for entry in city.ledger.values() {
            let Some(id) = entry.order_id else { continue };
            for posting in entry.postings.iter().filter(|it| Payee::of(it.holder).is_some()) {
                let [whole, net] = earned.entry((id, posting.holder)).or_default();
                *whole -= if entry.what == LedgerKind::PayRefused { 0 } else { posting.amount.0 };
                *net -= posting.amount.0;
            }
        }
        // Payable pay of each order, less all that covers it apart from cash.
        let mut beyond = BTreeMap::from_iter(self.allowed.iter().map(|(id, it)| (*id, -it)));
        for (key, [whole, net]) in earned {
            let net = net - self.refused.get(&key).unwrap_or(&0);
            faults.extend((net < whole.min(0)).then_some("taken twice"));
            let payable = net - rows.get(&key).unwrap_or(&0);
            // A shop's credit limit bounds what it owes for a courier.
            let is_credit = city.orders[&key.0].kind.hire.is_some() && net < 0;
            *beyond.entry(key.0).or_default() += if is_credit { net } else { payable.max(0) };
        }
        for order in city.orders.values() {
            let payments = order.attempts.iter().chain(&order.tips).map(|id| &city.payments[id]);
            let mut money = 0;
            for payment in payments {
                use PaymentStatus::{Captured, Capturing, CashCollected, Disputed, Lost};
                let most = self.agreed.get(&order.id).filter(|_| payment.purpose == Purpose::Order);
                if matches!(payment.status, Capturing | Captured | CashCollected)
                    && most.is_some_and(|most| payment.to_capture.0 - payment.unowed.0 > *most)
                {
                    faults.push("charged too much");
                }
                let disputed = payment.dispute.as_ref().filter(|_| payment.status != Captured);
                let gone = payment.refunded.0 + disputed.map_or(0, |it| it.amount.0);
                if matches!(payment.status, Captured | Disputed | Lost) {
                    money += (payment.to_capture.0 - gone).max(0);
                }
            }
            // Coupons and goodwill for a stranger are the platform's own decisions.
            if !is_linked(order) {
                money += order.receipt.coupon.map_or(0, |it| it.amount.0);
                let refunds = order.refunds.iter().map(|id| &city.refunds[id]);
                let gifts =
                    refunds.filter(|it| it.status == RefundStatus::Done && it.split.is_some());
                money += gifts
                    .filter(|it| it.fault != Fault::Restaurant)
                    .map(|it| it.amount.0)
                    .sum::<i64>();
            }
            *beyond.entry(order.id).or_default() -= money;
        }
        let uncovered: i64 = beyond.values().map(|it| it.max(&0)).sum();
        faults.extend((uncovered > self.handed_in() + self.other).then_some("overpaid"));
        faults
    }
}
