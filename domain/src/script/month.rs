//! Simulates a month of a city with honest customers and simulated attacks, to measure the fraud
//! rules. Everything goes through the real `apply`.
//!
//! The same seed gives the same month. The fraud rules run in test mode, so that a verdict does not
//! affect later orders, and every order stores its signals.

mod attacks;
mod honest;

pub use attacks::AttackKind;

use super::Script;
use crate::fraud::{FraudVerdict, Rule, RuleSet};
use crate::time::{DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS};
use std::collections::{BTreeMap, BTreeSet};

/// Size of a simulated month.
#[derive(Clone, Copy, Debug)]
pub struct Month {
    /// Seed of the random numbers.
    pub seed: u64,
    /// Number of days, at least 10.
    pub days: u32,
    /// Number of honest customers.
    pub people: u32,
    /// Number of attacks of each kind.
    pub attacks: u32,
}

/// Result of a simulated month.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonthReport {
    /// Verdicts about orders of honest customers.
    pub honest: Verdicts,
    /// Numbers of simulated and detected attacks for each kind of attack.
    pub kinds: Vec<(AttackKind, DetectionCounts)>,
    /// Number of matches of each fraud rule.
    pub rules: Vec<(Rule, RuleMatches)>,
    /// Number of log entries.
    pub entries: u64,
}

/// Number of orders by verdict.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdicts {
    pub allow: u32,
    pub review: u32,
    pub deny: u32,
}

/// Number of simulated attacks, and of those that were detected. An attack counts under the
/// strictest fraud verdict among its orders.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DetectionCounts {
    pub planted: u32,
    /// Attacks with at least one order reviewed or denied.
    pub detected: u32,
    pub denied: u32,
}

/// Matches of a fraud rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RuleMatches {
    /// Number of simulated attacks of the kinds that the rule should detect.
    pub planted: u32,
    /// Number of simulated attacks that the rule should detect and in which it matched an order.
    pub detected: u32,
    /// Orders of honest customers that the rule matched.
    pub honest: u32,
}

impl Verdicts {
    /// Number of all orders.
    pub fn sum(self) -> u32 {
        self.allow + self.review + self.deny
    }

    fn add(&mut self, verdict: FraudVerdict) {
        match verdict {
            FraudVerdict::Allow => self.allow += 1,
            FraudVerdict::Review => self.review += 1,
            FraudVerdict::Deny => self.deny += 1,
        }
    }
}

/// Deterministic random numbers (splitmix64).
#[derive(Clone, Debug)]
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// A number from 0 to `end`, exclusive.
    fn below(&mut self, end: u32) -> u32 {
        u32::try_from(self.next() % u64::from(end.max(1))).unwrap_or(0)
    }

    /// Returns true with a probability of `share` / 1,000.
    fn permille(&mut self, share: u32) -> bool {
        self.below(1_000) < share
    }
}

/// An order to be simulated.
#[derive(Clone, Debug)]
struct SimulatedOrder {
    who: String,
    device: Option<String>,
    /// Name of the card that pays for the order. `None` for cash.
    card: Option<String>,
    door: u32,
    basket: String,
    coupon: bool,
    throwaway: bool,
    /// Name of the courier who delivers the order. `None` for any free courier.
    courier: Option<String>,
    end: SimulatedEnd,
}

/// End of a simulated order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SimulatedEnd {
    Eaten,
    /// The card is declined this many times, then another card succeeds.
    Declined(u32),
    /// The card is declined this many times, then the customer gives up.
    Abandoned(u32),
    Claimed,
    Refunded,
    /// The customer refuses the food at the door.
    Refused,
    /// The courier reports pick-up and delivery within a minute, which no ride can take.
    Unridden,
}

impl SimulatedOrder {
    fn of(who: impl Into<String>, door: u32, basket: impl Into<String>) -> Self {
        let who = who.into();
        Self {
            device: Some(format!("d_{who}")),
            card: Some(format!("k_{who}")),
            who,
            door,
            basket: basket.into(),
            coupon: false,
            throwaway: false,
            courier: None,
            end: SimulatedEnd::Eaten,
        }
    }
}

/// Script lines of the simulated month by time, and the attack that each order belongs to.
#[derive(Debug)]
struct MonthPlan {
    random: Random,
    lines: BTreeMap<(i64, u64), String>,
    /// The attack that each order belongs to. `None` for honest customers.
    orders: Vec<(String, Option<(AttackKind, u32)>)>,
    /// Times at which each courier starts a delivery, so that none has two at once.
    booked: Vec<BTreeSet<i64>>,
}

/// Number of restaurants.
const KITCHENS: u32 = 30;
/// Number of couriers.
const COURIERS: usize = 80;
/// Couriers who report the pick-up only when they arrive at the door.
const LATE_TAPPERS: [&str; 4] = ["courier0", "courier1", "courier2", "courier3"];

impl Month {
    /// Runs the simulation.
    pub fn live(&self) -> MonthReport {
        let mut plan = MonthPlan {
            random: Random(self.seed),
            lines: BTreeMap::new(),
            orders: Vec::new(),
            booked: vec![BTreeSet::new(); COURIERS],
        };
        honest::plan(&mut plan, self);
        attacks::plan(&mut plan, self);
        let mut script = Script::new();
        for kitchen in 0..KITCHENS {
            script.line(&format!("00:00 open kitchen{kitchen}"));
        }
        for courier in 0..COURIERS {
            script.line(&format!("00:00 courier courier{courier} device phone{courier}"));
        }
        script.line("00:00 coupon HELLO fixed 200");
        let mut next_due = HOUR_MS;
        for ((at, _), line) in &plan.lines {
            while *at >= next_due {
                script.line(&format!("{} due -", clock(next_due)));
                next_due += HOUR_MS;
            }
            script.line(&format!("{} {line}", clock(*at)));
            // Frees memory. The state is enough for the result.
            script.outcomes.clear();
            script.entries.clear();
            script.city.feed.clear();
        }
        plan.told(&mut script)
    }
}

/// Formats a time for a script.
fn clock(at: i64) -> String {
    let (hours, minutes) = (at / HOUR_MS, at % HOUR_MS / MINUTE_MS);
    format!("{hours:02}:{minutes:02}:{:02}", at % MINUTE_MS / SECOND_MS)
}

impl MonthPlan {
    fn say(&mut self, at: i64, line: String) {
        let number = self.lines.len() as u64;
        self.lines.insert((at, number), line);
    }

    /// A random meal time on this day.
    fn hungry(&mut self, day: u32) -> i64 {
        let hour = match self.random.below(10) {
            0..=3 => 11 + self.random.below(3),
            4..=8 => 17 + self.random.below(5),
            _ => 9 + self.random.below(14),
        };
        let minutes = i64::from(hour) * 60 + i64::from(self.random.below(60));
        i64::from(day) * DAY_MS + minutes * MINUTE_MS + i64::from(self.random.below(60)) * SECOND_MS
    }

    /// Adds an order from checkout to its end.
    fn order(&mut self, at: i64, attack: Option<(AttackKind, u32)>, buy: &SimulatedOrder) {
        let name = format!("o{}", self.orders.len());
        self.orders.push((name.clone(), attack));
        let kitchen = format!("kitchen{}", self.random.below(KITCHENS));
        let word = |key: &str, name: &Option<String>| match name {
            Some(name) => format!(" {key} {name}"),
            None => String::new(),
        };
        let who = &buy.who;
        let cash = if buy.card.is_some() { "" } else { " cash" };
        let (device, card) = (word("device", &buy.device), word("card", &buy.card));
        let coupon = if buy.coupon { " coupon HELLO" } else { "" };
        let throwaway = if buy.throwaway { " throwaway" } else { "" };
        let (door, basket) = (buy.door, &buy.basket);
        self.say(
            at,
            format!(
                "place {name} at {kitchen} by {who} door {door}{device}{card}{cash}{coupon}\
                 {throwaway}: {basket}"
            ),
        );
        let mut paid_at = at + 2 * SECOND_MS;
        if buy.card.is_some() {
            let (SimulatedEnd::Declined(declines) | SimulatedEnd::Abandoned(declines)) = buy.end
            else {
                self.say(paid_at, format!("pay {name}"));
                return self.carry(&name, &kitchen, paid_at, buy);
            };
            for number in 1..=declines {
                self.say(paid_at, format!("pay {name} declined"));
                let last = number == declines;
                if last && buy.end == SimulatedEnd::Abandoned(declines) {
                    return;
                }
                let other = format!("{name}_{number}");
                let line = format!("retry {name} as {other} by {who} card k_{other}{device}");
                self.say(paid_at + 20 * SECOND_MS, line);
                paid_at += 30 * SECOND_MS;
            }
            self.say(paid_at, format!("pay {name}"));
        }
        self.carry(&name, &kitchen, paid_at, buy);
    }

    /// Adds the delivery of an order, and its refund or rating.
    fn carry(&mut self, name: &str, kitchen: &str, paid_at: i64, buy: &SimulatedOrder) {
        let at = paid_at + 40 * SECOND_MS;
        let courier = buy.courier.clone().unwrap_or_else(|| self.free(at));
        self.say(at, format!("accept {name} by {kitchen}"));
        // By an operator, since the invented doors lie beyond the range of any vehicle.
        self.say(at + SECOND_MS, format!("offer {name} to {courier} by op"));
        self.say(at + 5 * SECOND_MS, format!("take {name} by {courier}"));
        self.say(at + 14 * MINUTE_MS, format!("ready {name} by {kitchen}"));
        let left = at + 16 * MINUTE_MS;
        let ghost = buy.end == SimulatedEnd::Unridden;
        let door = if ghost { left + 20 * SECOND_MS } else { at + 25 * MINUTE_MS };
        let taps_late = LATE_TAPPERS.contains(&courier.as_str());
        self.say(left - MINUTE_MS, format!("at_store {name} by {courier}"));
        let left = if taps_late { door - 20 * SECOND_MS } else { left };
        self.say(left, format!("pick_up {name} by {courier}"));
        let who = &buy.who;
        if buy.end == SimulatedEnd::Refused {
            self.say(door, format!("at_door {name} by {courier}"));
            self.say(door + MINUTE_MS, format!("fail {name} refused by {courier}"));
            self.say(door + 2 * MINUTE_MS, format!("direct {name} disposed"));
        } else {
            self.say(door, format!("deliver {name} by {courier} metres 20"));
        }
        if buy.card.is_some() {
            self.say(door + 3 * MINUTE_MS, format!("pay {name}"));
        }
        let later = door + 40 * MINUTE_MS;
        match buy.end {
            SimulatedEnd::Claimed => {
                let claim = format!("claim {name} as c_{name} missing by {who}: 1 of 0");
                self.say(later, claim);
                self.say(later + MINUTE_MS, format!("concede c_{name} at {kitchen}"));
            }
            SimulatedEnd::Refunded => {
                self.say(later, format!("refund {name} as f_{name} amount 300"));
            }
            SimulatedEnd::Eaten
            | SimulatedEnd::Declined(_)
            | SimulatedEnd::Abandoned(_)
            | SimulatedEnd::Refused
            | SimulatedEnd::Unridden => {}
        }
    }

    /// Picks and books a random courier who has no delivery within 30 minutes before or after this
    /// time, if one is found. Both sides are checked because orders are not planned
    /// chronologically.
    fn free(&mut self, at: i64) -> String {
        let around = at - 30 * MINUTE_MS..at + 30 * MINUTE_MS;
        let mut place = 0;
        for _ in 0..COURIERS {
            place = self.random.below(COURIERS as u32) as usize;
            if self.booked[place].range(around.clone()).next().is_none() {
                break;
            }
        }
        self.booked[place].insert(at);
        format!("courier{place}")
    }

    /// Collects the verdicts about orders and the matches of each rule.
    fn told(&self, script: &mut Script) -> MonthReport {
        let set = RuleSet::default();
        let mut honest = Verdicts::default();
        let mut worst = BTreeMap::<(AttackKind, u32), FraudVerdict>::new();
        let mut struck: Vec<(Rule, RuleMatches)> =
            set.rules.iter().map(|rule| (*rule, RuleMatches::default())).collect();
        let mut by_rule = BTreeMap::<(usize, (AttackKind, u32)), bool>::new();
        for (name, attack) in &self.orders {
            let order_id = script.order_id(name);
            let found = script.city.orders.get(&order_id);
            let Some(known) = found.and_then(|order| order.assessment.as_ref()) else { continue };
            match attack {
                None => honest.add(known.verdict),
                Some(attack) => {
                    let verdict = worst.entry(*attack).or_insert(FraudVerdict::Allow);
                    *verdict = known.verdict.max(*verdict);
                }
            }
            for (place, (rule, row)) in struck.iter_mut().enumerate() {
                let strikes = known.values.get(rule.signal) >= rule.at_least;
                match attack {
                    None => row.honest += u32::from(strikes),
                    Some(attack) if attack.0.shows_in(rule.signal) => {
                        *by_rule.entry((place, *attack)).or_default() |= strikes;
                    }
                    Some(_) => {}
                }
            }
        }
        for ((place, _), strikes) in by_rule {
            struck[place].1.planted += 1;
            struck[place].1.detected += u32::from(strikes);
        }
        let kinds = AttackKind::ALL.into_iter().map(|kind| {
            let mut found = DetectionCounts::default();
            for (_, verdict) in worst.iter().filter(|((of, _), _)| *of == kind) {
                found.planted += 1;
                found.detected += u32::from(*verdict >= FraudVerdict::Review);
                found.denied += u32::from(*verdict == FraudVerdict::Deny);
            }
            (kind, found)
        });
        let entries = script.city.index;
        MonthReport { honest, kinds: kinds.collect(), rules: struck, entries }
    }
}
