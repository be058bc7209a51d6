//! Keeps staff from raising what a customer pays. A guest has no app, and agrees on the telephone.

use crate::authority::person;
use crate::cold::hot_order;
use crate::correction::{ChangeWish, CorrectionCommand, propose};
use crate::order::Order;
use crate::outcome::Stop;
use crate::view::{Unreadable, View};
use crate::{Actor, Command, Outcome, Rejection, Stamp, Write};

/// Replaces the result of a change that costs more by a proposal to the customer.
pub(super) fn propose_rise(
    city: &dyn View,
    stamp: &Stamp,
    actor: &Actor,
    command: &Command,
    decided: Result<Outcome, Stop>,
) -> Result<Outcome, Stop> {
    let command = if let Command::Explained(it) = command { &it.command } else { command };
    let Command::Correction(correction) = command else { return decided };
    let (id, wish) = if let CorrectionCommand::Change(it) = &**correction {
        (it.order_id, ChangeWish::Details(Box::new(it.clone())))
    } else if let CorrectionCommand::AddDishes(it) = &**correction {
        (it.order_id, ChangeWish::Dishes(it.clone()))
    } else {
        return decided;
    };
    let rises = match &decided {
        Ok(outcome) => is_rise(city, actor, &outcome.writes)?,
        Err(Stop::Rejected(Rejection::PaymentTooLow { .. })) => {
            hot_order(&city, id)?.is_some_and(|it| needs_consent(actor, &it))
        }
        Err(_) => false,
    };
    if rises { propose(&city, stamp, actor, wish) } else { decided }
}

/// Returns whether these writes raise the total of another person's running order, choose
/// dishes for it, or ask their bank for money.
pub(super) fn is_rise(
    city: &dyn View,
    actor: &Actor,
    writes: &[Write],
) -> Result<bool, Unreadable> {
    for write in writes {
        if let Write::Order(now) = write
            && let Some(before) = hot_order(&city, now.id)?.filter(|it| needs_consent(actor, it))
            && now.ended_at.is_none()
            && (now.highest_total() > before.highest_total()
                || now.open_addition().is_some_and(|it| {
                    before.open_addition().is_none_or(|asked| asked.lines != it.lines)
                })
                || now.attempts.len() > before.attempts.len())
        {
            return Ok(true);
        }
    }
    Ok(false)
}

fn needs_consent(actor: &Actor, order: &Order) -> bool {
    person(actor) != Some(order.customer_id) && !order.is_for_guest()
}
