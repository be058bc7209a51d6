//! Runs the action of a deadline that has come. Dispatches each kind of [`Due`] to its function.

use crate::account::attempts::forget_attempts;
use crate::account::erase_orders::continue_erasure;
use crate::account::erased_contact::forget_contact;
use crate::account::session::end_session;
use crate::account::visit::link::erase_set_aside;
use crate::authority::require_system;
use crate::claim::answer::decide_unanswered_claim;
use crate::courier::shift::end_announced_shift;
use crate::deadline::{Deadline, Due};
use crate::decision::lapse;
use crate::delivery::answer::expire_offer;
use crate::delivery::release::replace_silent_courier;
use crate::delivery::search::report_missing_courier;
use crate::entry::{Actor, Stamp};
use crate::fraud::{close_unreviewed_case, forget_trace};
use crate::moderation::{apply_ban_to_order, end_ban};
use crate::mutant::{Mutant, is_planted};
use crate::order::alert::escalate_order_alert;
use crate::order::cancel::{cancel_order_without_courier, cancel_unpaid_order};
use crate::order::expire::expire_order;
use crate::order::no_show::end_uncollected_order;
use crate::order::release::kitchen_at;
use crate::order::substitute::answer::end_unanswered_proposal;
use crate::outcome::{Outcome, Stop};
use crate::payment::inbox::forget_gateway_event;
use crate::payment::stuck::report_stuck_payment;
use crate::payout::former_courier::check_former_courier;
use crate::quality::{end_measure, score_moved};
use crate::quote::make::forget_quote;
use crate::rejection::Rejection;
use crate::restaurant::availability::end_availability;
use crate::role::end_role;
use crate::shop::guest::erase_guest;
use crate::shop::own::own_delivery_due;
use crate::slot::hold::forget_slot;
use crate::stock::returns::restock;
use crate::tracking::end_trail;
use crate::view::View;

/// Runs the rule of a deadline if its moment has come. A command that makes a deadline unnecessary
/// deletes its record in the same entry, so each existing one is still needed.
pub(crate) fn fire_deadline(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    deadline: Deadline,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    if stamp.at < deadline.due_at && !is_planted(Mutant::EarlyTimer) {
        return Err(Rejection::NotDue.into());
    }
    match deadline.due {
        Due::PayBy(order_id) => cancel_unpaid_order(city, stamp, deadline, order_id),
        Due::AcceptBy(order_id) => expire_order(city, stamp, deadline, order_id),
        Due::OfferExpires(delivery_id, fence) => {
            expire_offer(city, stamp, deadline, delivery_id, fence)
        }
        Due::NoCourier(order_id) => cancel_order_without_courier(city, stamp, deadline, order_id),
        Due::QuoteGone(quote_id) => forget_quote(city, stamp, deadline, quote_id),
        Due::SessionEnds(session_id) => end_session(city, stamp, deadline, session_id),
        Due::AvailabilityEnds(restaurant_id) => {
            end_availability(city, stamp, deadline, restaurant_id)
        }
        Due::StockReturns(restaurant_id, target) => {
            restock(city, stamp, deadline, restaurant_id, target)
        }
        Due::SlotGone(restaurant_id, start) => {
            forget_slot(city, stamp, deadline, restaurant_id, start)
        }
        Due::KitchenAt(order_id) => kitchen_at(city, stamp, deadline, order_id),
        Due::NoShowAt(order_id) => end_uncollected_order(city, stamp, deadline, order_id),
        Due::SubstitutionBy(order_id) => end_unanswered_proposal(city, stamp, deadline, order_id),
        Due::ClaimAnswerBy(claim_id) => decide_unanswered_claim(city, stamp, deadline, claim_id),
        Due::CourierMissing(order_id) => report_missing_courier(city, stamp, deadline, order_id),
        Due::NoProgress(delivery_id, fence) => {
            replace_silent_courier(city, stamp, deadline, delivery_id, fence)
        }
        Due::MoneyStuck(payment_id) => report_stuck_payment(city, stamp, deadline, payment_id),
        Due::AttemptsGone(login) => forget_attempts(city, stamp, deadline, login),
        Due::InboxGone(key) => forget_gateway_event(city, stamp, deadline, key),
        Due::Alert(order_id, step) => escalate_order_alert(city, stamp, deadline, order_id, step),
        Due::BanEnds(subject) => end_ban(city, stamp, deadline, subject),
        Due::ReviewBy(order_id) => close_unreviewed_case(city, stamp, deadline, order_id),
        Due::ScoreMoved(of) => score_moved(city, stamp, deadline, of),
        Due::MeasureEnds(of) => end_measure(city, stamp, deadline, of),
        Due::ShiftEnds(courier_id) => end_announced_shift(city, stamp, deadline, courier_id),
        Due::RoleEnds(account_id) => end_role(city, stamp, deadline, account_id),
        Due::ErasureGoesOn(account_id, done) => {
            continue_erasure(city, stamp, deadline, account_id, done)
        }
        Due::ErasedContactEnds(login) => forget_contact(city, stamp, deadline, login),
        Due::ProposalLapses(id) => lapse(city, stamp, deadline, id),
        Due::GuestEnds(id) => erase_guest(city, stamp, deadline, id),
        Due::MessagesEnd(id) => crate::correction::end_messages(city, stamp, deadline, id),
        Due::InvoiceDue(id) => crate::paper::invoice::remind(city, stamp, deadline, id),
        Due::FormerCourierDue(id) => check_former_courier(city, stamp, deadline, id),
        Due::SetAsideEnds(id) => erase_set_aside(city, stamp, deadline, id),
        Due::RotaGoesOn(id) => crate::working::renew_rota(city, stamp, deadline, id),
        Due::OwnDeliveryDue(id) => own_delivery_due(city, stamp, deadline, id),
        Due::TraceEnds(key) => forget_trace(city, stamp, deadline, key),
        Due::TrailEnds(order_id) => end_trail(city, stamp, deadline, order_id),
        Due::BanAftermath(order_id) => apply_ban_to_order(city, stamp, deadline, order_id),
    }
}
