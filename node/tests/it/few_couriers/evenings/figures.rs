//! Compares promised and estimated times with the arrivals.

use super::orders::EveningOrder;
use std::fmt;

/// Shares, and times in minutes.
pub(super) struct Figures {
    orders: usize,
    pub(super) cancelled: usize,
    /// Share of all orders that arrived by the end of their promised window.
    pub(super) in_time: f64,
    /// Share of all orders that arrived before their promised window.
    early: f64,
    pub(super) median_width: f64,
    /// Mean absolute error of the likely arrival at placing.
    pub(super) error: f64,
    /// Mean absolute error of the best constant in hindsight, which is the median.
    pub(super) constant_error: f64,
    to_door: f64,
    /// Share of all orders that arrived between `early` and `late` of the estimate at pickup.
    held_after_pickup: f64,
    longest_stranded_s: i64,
}

impl Figures {
    pub(super) fn of(orders: &[EveningOrder]) -> Self {
        let arrived: Vec<(&EveningOrder, f64)> =
            orders.iter().filter_map(|order| Some((order, order.arrived_minutes?))).collect();
        let share = |holds: &dyn Fn(&EveningOrder, f64) -> bool| {
            arrived.iter().filter(|(it, at)| holds(it, *at)).count() as f64 / orders.len() as f64
        };
        let mean = |value: &dyn Fn(&EveningOrder, f64) -> f64| {
            arrived.iter().map(|(it, at)| value(it, *at)).sum::<f64>() / arrived.len() as f64
        };
        let constant = median(arrived.iter().map(|(_, at)| *at).collect());
        let widths = orders.iter().map(|it| it.promised_minutes[1] - it.promised_minutes[0]);
        Self {
            orders: orders.len(),
            cancelled: orders.len() - arrived.len(),
            in_time: share(&|it, at| at <= it.promised_minutes[1]),
            early: share(&|it, at| at < it.promised_minutes[0]),
            median_width: median(widths.map(|width| (width * 60.0).round() / 60.0).collect()),
            error: mean(&|it, at| (at - it.likely_minutes).abs()),
            constant_error: mean(&|_, at| (at - constant).abs()),
            to_door: mean(&|_, at| at),
            held_after_pickup: share(&|it, at| {
                (it.riding_minutes[0]..=it.riding_minutes[1]).contains(&at)
            }),
            longest_stranded_s: orders.iter().map(|it| it.longest_stranded_s).max().unwrap(),
        }
    }
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { orders, cancelled, median_width, error, constant_error, to_door, .. } = self;
        let [in_time, early, held] =
            [self.in_time, self.early, self.held_after_pickup].map(|share| share * 100.0);
        write!(
            f,
            "{orders} orders, {cancelled} cancelled, {to_door:.1} min to the door; {in_time:.0} % \
             in time, {early:.0} % early, width {median_width:.1}; error {error:.1}, constant \
             {constant_error:.1}; window after pickup holds {held:.0} %; stranded for {} s",
            self.longest_stranded_s,
        )
    }
}
