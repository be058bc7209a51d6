//! Disruptions: periods in which the desk pauses orders, adds minutes, or tells customers a line.
//!
//! They are compared with the time wherever they count, so no task has to start or end them.

use super::{CityTerms, ZoneFound, terms_of};
use crate::account::OperatorRole;
use crate::authority::require_operator;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{DisruptionId, RestaurantId, ZoneId};
use crate::limits::{DISRUPTION_MS, DISRUPTIONS, EXTRA_MINUTES, NAME_LETTERS, TERMS_AHEAD_MS};
use crate::order::Fulfilment;
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::time::{HOUR_MS, MINUTE_MS, Timestamp};
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A period of trouble. Without zone and restaurant it concerns all deliveries of the city.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Disruption {
    pub id: DisruptionId,
    pub from: Timestamp,
    pub until: Timestamp,
    /// Zone of the concerned doors. `None` for all.
    pub zone_id: Option<ZoneId>,
    /// Concerned restaurant. Without a zone, its pickups are paused too. `None` for all.
    pub restaurant_id: Option<RestaurantId>,
    /// True if no orders are taken for this period.
    pub pauses: bool,
    /// Minutes that each delivery takes longer.
    pub extra_minutes: u16,
    /// Line for customers. It may be empty.
    pub notice: String,
}

/// Ends a disruption at once. Allowed for support staff and operators, like announcing one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndDisruption {
    pub id: DisruptionId,
}

/// The disruptions that concern one door, or pickups.
#[derive(Clone, Debug, Default)]
pub struct Disruptions(pub Vec<Disruption>);

impl CityTerms {
    /// Selects the disruptions for an order. Without a door, those of zones are left out.
    pub fn disruptions_for(
        &self,
        by: Fulfilment,
        door: Option<Position>,
        now: Timestamp,
    ) -> Disruptions {
        let is_in = |id| {
            door.is_some_and(
                |at| matches!(self.zone_of(at, now), ZoneFound::Inside(it) if it.id == id),
            )
        };
        let found = self.disruptions.iter().filter(|it| now < it.until).filter_map(|it| match by {
            Fulfilment::Delivery => it.zone_id.is_none_or(is_in).then(|| it.clone()),
            Fulfilment::Pickup => (it.restaurant_id.is_some() && it.zone_id.is_none())
                .then(|| Disruption { extra_minutes: 0, ..it.clone() }),
        });
        Disruptions(found.collect())
    }
}

impl Disruptions {
    fn at(&self, id: RestaurantId, at: Timestamp) -> impl Iterator<Item = &Disruption> {
        let own = self.0.iter().filter(move |it| it.restaurant_id.is_none_or(|own| own == id));
        own.filter(move |it| (it.from..it.until).contains(&at))
    }

    /// End of the pauses that follow each other from a moment on. `None` if none holds then.
    pub fn paused_until(&self, id: RestaurantId, at: Timestamp) -> Option<Timestamp> {
        let end = |at: &Timestamp| self.at(id, *at).filter(|it| it.pauses).map(|it| it.until).max();
        std::iter::successors(end(&at), end).last()
    }

    /// Extra time of a delivery. Of several disruptions, the longest time counts.
    pub fn extra_ms(&self, id: RestaurantId, at: Timestamp) -> i64 {
        self.at(id, at).map(|it| i64::from(it.extra_minutes)).max().unwrap_or(0) * MINUTE_MS
    }

    pub(crate) fn require_open(&self, id: RestaurantId, at: Timestamp) -> Result<(), Rejection> {
        self.paused_until(id, at).map_or(Ok(()), |until| Err(Rejection::RestaurantPaused { until }))
    }
}

pub(crate) fn announce(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    mut new: Disruption,
) -> Result<Outcome, Stop> {
    let mut terms = terms_for_desk(city, actor)?;
    if let Some(known) = terms.disruptions.iter().find(|it| it.id == new.id) {
        // Its times may have been cut since.
        let is_same = *known == Disruption { from: known.from, until: known.until, ..new };
        return repeated(is_same, terms.revision);
    }
    new.from = new.from.max(stamp.at);
    if !(1..=DISRUPTION_MS).contains(&new.until.ms_since(new.from)) {
        return Err(
            field::invalid("/until", "in the future, and up to 31 days after the start").into()
        );
    }
    if new.from.ms_since(stamp.at) > TERMS_AHEAD_MS {
        return Err(field::invalid("/from", "within a year").into());
    }
    field::number("/extra_minutes", new.extra_minutes.into(), 0..=EXTRA_MINUTES)?;
    let needs_notice = !new.pauses && new.extra_minutes == 0;
    field::letters("/notice", &new.notice, usize::from(needs_notice)..=NAME_LETTERS)?;
    if new.zone_id.is_some_and(|id| terms.zones.at(stamp.at).iter().all(|it| it.id != id)) {
        return Err(field::invalid("/zone_id", "one of the city's zones").into());
    }
    if let Some(id) = new.restaurant_id {
        city.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?;
    }
    // An ended one stays for an hour, so that a late repeat does not start it again.
    terms.disruptions.retain(|it| stamp.at.ms_since(it.until) < HOUR_MS);
    field::length("/disruptions", terms.disruptions.len() + 1, 1..=DISRUPTIONS)?;
    let id = new.id;
    terms.disruptions.push(new);
    Ok(store(stamp, terms, id))
}

pub(crate) fn end(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    EndDisruption { id }: EndDisruption,
) -> Result<Outcome, Stop> {
    let mut terms = terms_for_desk(city, actor)?;
    let Some(found) = terms.disruptions.iter_mut().find(|it| it.id == id && stamp.at < it.until)
    else {
        return Ok(Outcome::unchanged(terms.revision));
    };
    (found.from, found.until) = (stamp.at, stamp.at);
    Ok(store(stamp, terms, id))
}

fn terms_for_desk(city: &impl View, actor: &Actor) -> Result<CityTerms, Stop> {
    require_operator(city, actor, OperatorRole::Support)?;
    let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
    Ok(Arc::unwrap_or_clone(terms_of(city, &founded)?))
}

/// Keeps the version of the terms, which stands for prices and for the desk's open forms.
fn store(stamp: &Stamp, terms: CityTerms, disruption_id: DisruptionId) -> Outcome {
    let mut changes = Changes::new(stamp);
    changes.write(Write::Terms(Arc::new(CityTerms { revision: stamp.index, ..terms })));
    changes.event(Event::DisruptionChanged { disruption_id });
    changes.yes()
}
