//! Simulated attacks, one of each kind that the fraud rules should detect.

use super::{Month, MonthPlan, SimulatedEnd, SimulatedOrder};
use crate::fraud::Signal;
use crate::time::{DAY_MS, HOUR_MS, MINUTE_MS};

/// Kind of attack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AttackKind {
    /// A stolen account orders as much as possible within an hour.
    Spree,
    /// Stolen cards are tried one after the other.
    CardTesting,
    /// One stolen card is used by many accounts.
    StolenCard,
    /// Many accounts on one device each redeem a coupon.
    CouponFarm,
    /// A new account places a very large order.
    NewAndLarge,
    /// A customer claims a refund for every order.
    RefundAbuse,
    /// A stolen account with small orders places large ones.
    TakeOver,
    /// A customer refuses food at the door repeatedly.
    Refusals,
    /// Suspected collusion: a customer's orders are always delivered by the same courier.
    SameCourier,
    /// A courier orders from their own phone with another account.
    CourierPhone,
    /// A banned person orders with another account.
    BannedAgain,
    /// Accounts with disposable e-mail addresses each redeem a coupon.
    Throwaway,
    /// Many stolen accounts order to one address.
    DropHouse,
    /// Couriers report pick-up and delivery within a minute for one customer.
    GhostRides,
    /// Accounts with disposable e-mail addresses order to one address, from apps that send no
    /// device id.
    Nameless,
}

impl AttackKind {
    pub const ALL: [Self; 15] = [
        Self::Spree,
        Self::CardTesting,
        Self::StolenCard,
        Self::CouponFarm,
        Self::NewAndLarge,
        Self::RefundAbuse,
        Self::TakeOver,
        Self::Refusals,
        Self::SameCourier,
        Self::CourierPhone,
        Self::BannedAgain,
        Self::Throwaway,
        Self::DropHouse,
        Self::GhostRides,
        Self::Nameless,
    ];

    /// Name in tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::Spree => "spree",
            Self::CardTesting => "card testing",
            Self::StolenCard => "stolen card",
            Self::CouponFarm => "coupon farm",
            Self::NewAndLarge => "new and large",
            Self::RefundAbuse => "refund abuse",
            Self::TakeOver => "take-over",
            Self::Refusals => "refusals",
            Self::SameCourier => "same courier",
            Self::CourierPhone => "courier's phone",
            Self::BannedAgain => "banned again",
            Self::Throwaway => "throw-away names",
            Self::DropHouse => "drop house",
            Self::GhostRides => "ghost rides",
            Self::Nameless => "nameless",
        }
    }

    /// Returns whether fraud rules on this signal are expected to detect this kind of attack.
    pub fn shows_in(self, signal: Signal) -> bool {
        use Signal as S;
        match self {
            Self::Spree => matches!(
                signal,
                S::AccountOrdersHour
                    | S::AccountOrdersDay
                    | S::DeviceOrdersHour
                    | S::CardOrdersHour
            ),
            Self::CardTesting => matches!(signal, S::DeclinesHour | S::DeclinesDay),
            Self::StolenCard => signal == S::CardAccounts,
            Self::CouponFarm => matches!(signal, S::DeviceAccounts | S::CouponByOthers),
            Self::NewAndLarge => signal == S::NewAccountTotal,
            Self::RefundAbuse => matches!(signal, S::RefundPermille | S::ClaimPermille),
            Self::TakeOver => signal == S::TotalPercentOfMedian,
            Self::Refusals => signal == S::RefusedOnTheWay,
            Self::SameCourier => signal == S::SameCourierWeek,
            Self::CourierPhone => signal == S::SharesDeviceWithCourier,
            Self::BannedAgain => signal == S::LikeBanned,
            Self::Throwaway => matches!(signal, S::ThrowawayMail | S::CouponByOthers),
            Self::DropHouse => matches!(signal, S::AddressOrdersHour | S::AddressAccounts),
            Self::GhostRides => signal == S::ImpossibleRidePermille,
            Self::Nameless => {
                matches!(signal, S::NoDevice | S::ThrowawayMail | S::AddressAccounts)
            }
        }
    }
}

pub(super) fn plan(plan: &mut MonthPlan, month: &Month) {
    for kind in AttackKind::ALL {
        for number in 0..month.attacks {
            let day = 1 + plan.random.below(month.days.saturating_sub(9));
            let at = plan.hungry(day);
            attack(plan, (kind, number), at);
        }
    }
}

/// Plans one attack from this moment on.
fn attack(plan: &mut MonthPlan, which: (AttackKind, u32), at: i64) {
    let (kind, number) = which;
    let door = 100_000 + kind as u32 * 1_000 + number;
    let name = format!("x{}_{number}", kind as u32);
    let small = SimulatedOrder::of(&name, door, "1 ramen");
    let mut buy = |at: i64, buy: &SimulatedOrder| plan.order(at, Some(which), buy);
    let (days, minutes) = (|n: u32| i64::from(n) * DAY_MS, |n: u32| i64::from(n) * MINUTE_MS);
    let long = 3 + number % 4;
    match kind {
        AttackKind::Spree => {
            let much = SimulatedOrder { basket: "3 ramen, 2 gyoza".to_owned(), ..small };
            (0..4 + long).for_each(|n| buy(at + minutes(n * 6), &much));
            if number % 2 == 1 {
                // Continues until the evening, because nobody stops it.
                (0..9).for_each(|n| buy(at + minutes(70 + n * 35), &much));
            }
        }
        AttackKind::CardTesting => {
            let tried = SimulatedOrder { end: SimulatedEnd::Abandoned(2), ..small };
            (0..long).for_each(|n| {
                let card = Some(format!("k_{name}_{n}"));
                buy(at + minutes(n * 8), &SimulatedOrder { card, ..tried.clone() });
            });
        }
        AttackKind::NewAndLarge => {
            let ramen = 14 + 8 * number % 40;
            buy(at, &SimulatedOrder { basket: format!("{ramen} ramen, 6 gyoza"), ..small });
        }
        AttackKind::RefundAbuse => (0..9).for_each(|n| {
            let end = if n % 4 == 3 { SimulatedEnd::Eaten } else { SimulatedEnd::Claimed };
            buy(at + days(n) * 3 / 4, &SimulatedOrder { end, ..small.clone() });
        }),
        AttackKind::TakeOver => {
            (0..6).for_each(|n| buy(at + days(n), &small));
            let ramen = 7 + number % 8;
            let device = Some(format!("d_{name}_thief"));
            let basket = format!("{ramen} ramen");
            buy(at + days(6) + HOUR_MS, &SimulatedOrder { basket, device, ..small });
        }
        AttackKind::Refusals => (0..2 + long).for_each(|n| {
            buy(at + days(n), &SimulatedOrder { end: SimulatedEnd::Refused, ..small.clone() });
        }),
        AttackKind::CourierPhone => (0..2).for_each(|n| {
            let device = Some(format!("phone{}", number % 80));
            buy(at + days(n), &SimulatedOrder { device, ..small.clone() });
        }),
        AttackKind::BannedAgain => {
            buy(at, &small);
            let again = SimulatedOrder::of(format!("{name}_again"), door, "2 ramen");
            let same = [small.device.clone(), Some("d_new".to_owned())];
            let device = same[number as usize % 2].clone();
            buy(at + days(2), &SimulatedOrder { device, card: small.card.clone(), ..again });
            plan.say(at + DAY_MS, format!("ban {name} for fraud"));
        }
        AttackKind::DropHouse => (0..18 + long).for_each(|n| {
            let name = format!("{name}_{n}");
            buy(at + minutes(n * 2), &SimulatedOrder::of(name, door, "2 ramen, 1 gyoza"));
        }),
        AttackKind::SameCourier | AttackKind::GhostRides => with_couriers(plan, which, &small, at),
        AttackKind::StolenCard | AttackKind::CouponFarm | AttackKind::Throwaway => {
            many_names(plan, which, door, at)
        }
        AttackKind::Nameless => nameless(plan, which, door, at),
    }
}

/// Plans attacks in which couriers take part.
fn with_couriers(plan: &mut MonthPlan, which: (AttackKind, u32), small: &SimulatedOrder, at: i64) {
    let (kind, number) = which;
    let ghosts = kind == AttackKind::GhostRides;
    for n in 0..8 + number % 4 {
        let (courier, end, hours) = match ghosts {
            true => ((number + n) % 80, SimulatedEnd::Unridden, 23),
            false => (number % 20, SimulatedEnd::Eaten, 17),
        };
        let courier = Some(format!("courier{courier}"));
        let buy = SimulatedOrder { courier, end, ..small.clone() };
        plan.order(at + i64::from(n) * hours * HOUR_MS, Some(which), &buy);
    }
}

/// Plans attacks with many accounts of one person.
fn many_names(plan: &mut MonthPlan, which: (AttackKind, u32), door: u32, at: i64) {
    let (kind, number) = which;
    let name = format!("x{}_{number}", kind as u32);
    for n in 0..5 + number % 4 {
        let far = if kind == AttackKind::StolenCard { n * 20_000 } else { 0 };
        let mut buy = SimulatedOrder::of(format!("{name}_{n}"), door + far, "2 ramen");
        if kind == AttackKind::CouponFarm {
            buy.device = Some(format!("d_{name}"));
        } else {
            buy.card = Some(format!("k_{name}"));
        }
        buy.coupon = kind != AttackKind::StolenCard;
        buy.throwaway = kind == AttackKind::Throwaway;
        plan.order(at + i64::from(n) * 6 * HOUR_MS, Some(which), &buy);
    }
}

/// Plans orders of accounts with disposable e-mail addresses to one address, without a device id.
fn nameless(plan: &mut MonthPlan, which: (AttackKind, u32), door: u32, at: i64) {
    let (kind, number) = which;
    for n in 0..13 + number % 4 {
        let name = format!("x{}_{number}_{n}", kind as u32);
        let buy = SimulatedOrder {
            device: None,
            coupon: true,
            throwaway: true,
            ..SimulatedOrder::of(name, door, "2 ramen")
        };
        plan.order(at + i64::from(n) * 5 * HOUR_MS, Some(which), &buy);
    }
}
