//! Puts items back in stock when a temporary setting, such as sold out, expires.

use super::{StockTarget, Supply};
use crate::deadline::Deadline;
use crate::entry::Stamp;
use crate::event::Event;
use crate::ids::RestaurantId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use std::sync::Arc;

/// Puts an item back in stock. Reserved and sold portions stay counted.
pub(crate) fn restock(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    restaurant_id: RestaurantId,
    target: StockTarget,
) -> Result<Outcome, Stop> {
    let found = city.stock(restaurant_id, target)?;
    let stock =
        found.filter(|stock| stock.returns_at == Some(deadline.due_at)).ok_or(Rejection::NotDue)?;
    let mut stock = Arc::unwrap_or_clone(stock);
    stock.supply = Supply::InStock;
    stock.returns_at = None;
    stock.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    changes.write(Write::Stock(Arc::new(stock)));
    changes.event(Event::StockChanged { restaurant_id, targets: vec![target] });
    Ok(changes.yes())
}
