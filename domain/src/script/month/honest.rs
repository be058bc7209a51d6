//! Simulated honest customers: single people, families, offices, and parties.

use super::{Month, MonthPlan, SimulatedEnd, SimulatedOrder};
use crate::time::MINUTE_MS;

/// Probability in thousandths that a customer orders on a given day.
const ORDERS_A_DAY: u32 = 230;
/// Number of simulated offices whose employees order to one address.
const OFFICES: u32 = 3;
const COLLEAGUES: u32 = 25;
/// Number of households in which four people share a tablet.
const SHARED_TABLETS: u32 = 4;

pub(super) fn plan(plan: &mut MonthPlan, month: &Month) {
    for person in 0..month.people {
        // Some customers join later in the month.
        let first = if plan.random.permille(700) { 0 } else { plan.random.below(month.days) };
        for day in first..month.days {
            if plan.random.permille(ORDERS_A_DAY) {
                let at = plan.hungry(day);
                let buy = usual(plan, person);
                plan.order(at, None, &buy);
                // An item is missing.
                if plan.random.permille(15) {
                    let more = SimulatedOrder {
                        basket: "2 tea".to_owned(),
                        end: SimulatedEnd::Eaten,
                        ..buy
                    };
                    plan.order(at + 4 * MINUTE_MS, None, &more);
                }
            }
        }
    }
    for office in 0..OFFICES {
        for day in (0..month.days).filter(|day| day % 7 < 5) {
            for colleague in 0..COLLEAGUES {
                if plan.random.permille(400) {
                    let lunch = i64::from(day) * 24 * 60 + 12 * 60;
                    let at = (lunch + i64::from(plan.random.below(40))) * MINUTE_MS;
                    let buy = SimulatedOrder::of(
                        format!("office{office}_{colleague}"),
                        office,
                        "1 ramen",
                    );
                    plan.order(at, None, &buy);
                }
            }
        }
    }
    for home in 0..SHARED_TABLETS {
        for day in 0..month.days {
            let child = plan.random.below(4);
            if plan.random.permille(500) {
                let at = plan.hungry(day);
                let buy =
                    SimulatedOrder::of(format!("home{home}_{child}"), 100 + home, "1 ramen, 1 tea");
                let device = Some(format!("tablet{home}"));
                plan.order(at, None, &SimulatedOrder { device, ..buy });
            }
        }
    }
}

/// Plans a usual order of a customer.
fn usual(plan: &mut MonthPlan, person: u32) -> SimulatedOrder {
    // Two in ten live together and share a card, an address, and sometimes a phone.
    let home = if person % 10 < 2 { person / 10 * 10 } else { person };
    let ramen = 1 + plan.random.below(3);
    let basket = match plan.random.below(1_000) {
        // A party.
        0..=5 => format!("{} ramen, 10 gyoza", 10 + plan.random.below(8)),
        6..=399 => format!("{ramen} ramen"),
        400..=799 => format!("{ramen} ramen, 1 gyoza"),
        _ => format!("{ramen} ramen, {} gyoza, 2 tea", 1 + plan.random.below(3)),
    };
    let mut buy = SimulatedOrder::of(format!("p{person}"), 1_000 + home, basket);
    buy.card = Some(format!("k_home{home}"));
    if plan.random.permille(150) {
        buy.card = None;
    }
    if plan.random.permille(100) {
        buy.device = Some(format!("d_home{home}"));
    }
    buy.coupon = plan.random.permille(60);
    buy.throwaway = person % 250 == 7;
    buy.end = match plan.random.below(1_000) {
        0..=19 => SimulatedEnd::Declined(1),
        20..=22 => SimulatedEnd::Declined(2),
        23..=47 => SimulatedEnd::Claimed,
        48..=62 => SimulatedEnd::Refunded,
        63..=64 => SimulatedEnd::Refused,
        _ => SimulatedEnd::Eaten,
    };
    buy
}
