//! A city that plays script lines, and counts its money without the gate.

use super::own_count::OwnCount;
use crate::decision::{DecisionSubject, Matter};
use crate::ledger::{Holder, Payee};
use crate::money::Money;
use crate::script::Script;
use crate::{Level, Verdict};

const START: &str = "open r1; grant boss at r1 owner; menu r1: gold 9000, crumb 100; \
    courier carl; terms methods; terms selling allowance 0; credit r1 limit 5000; role sam support";
pub(super) const COOK: &str = "pay #; accept # by r1; start # by r1";
pub(super) const DELIVER: &str = "ready # by r1; online carl; offer # to carl; take # by carl; \
    pick_up # by carl; deliver # by carl";

#[derive(Clone)]
pub(super) struct Town {
    pub(super) script: Script,
    pub(super) books: OwnCount,
    hour: i64,
}

impl Town {
    pub(super) fn new(level: Level) -> Self {
        let mut town =
            Self { script: Script::of_level(level), books: OwnCount::default(), hour: 10 };
        town.must(START);
        town
    }

    /// Plays one line, and returns its answers. `wait` lets two hours pass. `clear` and `hand_in`
    /// without an amount take all that is owed. `rare_steps.rs` adds verbs.
    pub(super) fn line(&mut self, line: &str) -> String {
        let (words, first) = (Vec::from_iter(line.split(' ')), self.script.entries.len());
        let mut line = format!("{}:00 {line}", self.hour);
        if words[0] == "clear" {
            let id = self.script.account_id(words[1]);
            let all = crate::account::BoundAccounts::of(&self.script.city, id).unwrap();
            line += &format!(" debt {}", all.debt(&self.script.city).unwrap().0);
        } else if words[0] == "hand_in" {
            let holder = Holder::CourierCash(self.script.courier_id(words[1]));
            line += &format!(" amount {}", self.balance(holder));
        }
        let before = OwnCount::withheld(&self.script);
        self.hour += if words[0] == "wait" { 2 } else { 0 };
        let mut answer = String::new();
        if words[0] != "wait" && !self.rare_step(&words) {
            answer = self.script.line(&line);
        }
        self.books.count(&self.script, first, &before);
        match self.script.outcomes[first..].last().map(|it| &it.verdict) {
            Some(Verdict::No(why)) => format!("{line} => no {why:?}"),
            Some(Verdict::Yes { .. }) | None => answer,
        }
    }

    pub(super) fn must(&mut self, lines: &str) {
        for line in lines.split("; ") {
            let answer = self.line(line);
            assert!(line.starts_with("pay ") || !answer.contains("=> no "), "{answer}");
        }
    }

    #[track_caller]
    pub(super) fn refuses(&mut self, line: &str, why: &str) {
        let answer = self.line(line);
        assert!(answer.contains(&format!("=> no {why}")), "{line}: {answer}");
    }

    pub(super) fn order(&mut self, name: &str, placed: &str, end: &str) {
        self.must(&format!("{placed}; {COOK}; {end}").replace('#', name));
    }

    pub(super) fn balance(&self, holder: Holder) -> i64 {
        self.script.city.balances.get(&holder).map_or(0, |it| it.amount.0)
    }

    fn payees(&mut self) -> [Payee; 2] {
        let script = &mut self.script;
        [Payee::Restaurant(script.restaurant_id("r1")), Payee::Courier(script.courier_id("carl"))]
    }

    /// Withheld pay by order and payee.
    pub(super) fn rows(&self) -> super::own_count::Withheld {
        OwnCount::withheld(&self.script)
    }

    /// Earnings of the restaurant and the courier.
    pub(super) fn earned(&mut self) -> [i64; 2] {
        self.payees().map(|it| -self.balance(it.holder()))
    }

    /// Returns what a run may pay the restaurant and the courier, if it sets off this much cash.
    pub(super) fn payable(&mut self, cash: i64) -> [i64; 2] {
        self.payees().map(|payee| self.payable_to(payee, cash))
    }

    pub(super) fn payable_to(&self, payee: Payee, cash: i64) -> i64 {
        let city = &self.script.city;
        let Some(it) = city.balances.get(&payee.holder()) else { return 0 };
        it.payable(city, city.at, (Money(-it.amount.0), city.index), Money(cash)).unwrap().0
    }

    /// Amounts of the restaurant's decisions about pay.
    pub(super) fn decisions(&mut self) -> Vec<i64> {
        let subject = Some(DecisionSubject::Restaurant(self.script.restaurant_id("r1")));
        let own = self.script.city.decisions.values().filter(|it| it.subject == subject);
        own.filter_map(|it| {
            if let Matter::Pay { amount, .. } = it.matter { Some(amount.0) } else { None }
        })
        .collect()
    }
}
