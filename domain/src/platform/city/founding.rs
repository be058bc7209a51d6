//! Founds the city: the first entry of every log.

use super::amounts::Conversion;
use super::set_terms::check_taxes;
use super::{City, CityTerms, CountryStart, MealPrice, Rules, Taxes};
use crate::Rule;
use crate::account::sign_up::new_account;
use crate::account::{OperatorRole, SignUp};
use crate::authority::require_system;
use crate::books::Books;
use crate::calendar::is_known_zone;
use crate::company::{ConfirmedSteps, OpeningPhase};
use crate::country::Country;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::fraud::{FraudRules, RuleSet};
use crate::ids::CityNumber;
use crate::level::Level;
use crate::limits::{NAME_LETTERS, OFFER_MS, RULE_MS};
use crate::money::{Currency, Money};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Founds the city and creates its first operator. Rejected if the city was founded with other
/// values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundCity {
    pub number: CityNumber,
    pub name: String,
    pub currency: Currency,
    pub time_zone: String,
    pub language: String,
    pub centre: Position,
    pub rules: Rules,
    /// The first operator. Their account is created in the same log entry.
    pub founder: SignUp,
    /// Values of the country. A city that exists ignores them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<CountryStart>,
    /// With these, the city takes no public orders until it is opened. A city that exists ignores
    /// them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_terms: Option<FirstTerms>,
}

/// Terms with which a city begins. They replace the tax and the fee of its [`Rules`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FirstTerms {
    pub taxes: Taxes,
    /// `None` for the default of the city's currency.
    pub service_fee: Option<Money>,
}

impl FirstTerms {
    /// Takes the one configured rate, or else those of the country. Unknown rates are 0 until
    /// operators enter them.
    pub fn new(country: Option<&Country>, time_zone: &str, tax_millionths: Option<i64>) -> Self {
        let included = country.is_none_or(|it| !it.adds_tax);
        let configured = tax_millionths.map(|rate| Taxes::flat(rate, included));
        let known = configured.or_else(|| country?.taxes_in(time_zone));
        Self { taxes: known.unwrap_or_else(|| Taxes::flat(0, included)), service_fee: None }
    }
}

impl FoundCity {
    pub(crate) fn since(&self) -> Level {
        match (&self.first_terms, &self.start) {
            (Some(_), _) => Level::SIX,
            (None, Some(_)) => Level::FIVE,
            (None, None) => Level::ONE,
        }
    }
}

pub(crate) fn found_city(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: FoundCity,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    check(&command)?;
    let FoundCity {
        number,
        name,
        currency,
        time_zone,
        language,
        centre,
        rules,
        founder,
        start,
        first_terms,
    } = command;
    let founder_id = founder.account_id;
    let wanted = City {
        number,
        name,
        currency,
        time_zone,
        language,
        centre,
        rules,
        founder: founder_id,
        restored: None,
        time: None,
        start,
        door_secret: None,
    };
    if let Some(found) = city.city()? {
        let start = wanted.start.clone();
        if (City { restored: None, time: None, start, door_secret: None, ..City::clone(&found) })
            != wanted
        {
            return Err(Rejection::CityFounded.into());
        }
        let founded_by = city.account(founder_id)?;
        return Ok(Outcome::unchanged(founded_by.map_or(stamp.index, |a| a.created_index)));
    }
    let mut account = new_account(stamp, founder);
    account.operator = Some(OperatorRole::Operator);

    let mut changes = Changes::new(stamp);
    if stamp.level.has(Rule::Books) {
        changes.write(Write::Books(Arc::new(Books::of_new_city(stamp.at, &wanted.time_zone))));
    }
    if let Some(first) = first_terms {
        write_first_terms(&wanted, first, &mut changes);
    }
    let has_secret = stamp.level.has(Rule::SecretDoorHashes);
    let door_secret = has_secret.then(|| super::door_secret([&account.contact]));
    changes.write(Write::City(Arc::new(City { door_secret, ..wanted })));
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::CityFounded { number });
    changes.event(Event::AccountSignedUp { account_id: founder_id });
    Ok(changes.yes())
}

fn write_first_terms(city: &City, first: FirstTerms, changes: &mut Changes) {
    let mut terms = CityTerms::founding(city);
    let mut confirmed =
        ConfirmedSteps { phase: Some(OpeningPhase::Preparing), ..ConfirmedSteps::default() };
    if !city.uses_euros() {
        let conversion = Conversion { from: MealPrice::EURO, to: MealPrice::UNKNOWN };
        conversion.terms(&mut terms);
        let mut set = RuleSet::default();
        conversion.fraud_rules(&mut set);
        changes.write(Write::FraudRules(Arc::new(FraudRules { version: 0, set, revision: 0 })));
        confirmed.meal_price = Some(MealPrice::UNKNOWN);
    }
    terms.taxes.now = first.taxes;
    if let Some(fee) = first.service_fee {
        terms.fees.now.service = fee;
    }
    changes.write(Write::Terms(Arc::new(terms)));
    confirmed.write(changes);
}

fn check(command: &FoundCity) -> Result<(), Rejection> {
    field::letters("/name", &command.name, 1..=NAME_LETTERS)?;
    field::letters("/language", &command.language, 1..=NAME_LETTERS)?;
    field::position("/centre", command.centre)?;
    if !is_known_zone(&command.time_zone) {
        return Err(field::invalid("/time_zone", "an IANA name, as in Europe/Lisbon"));
    }
    check_rules("/rules", &command.rules)?;
    command.start.as_ref().map_or(Ok(()), |start| start.terms.check())?;
    if let Some(first) = &command.first_terms {
        check_taxes(&first.taxes)?;
        field::amount("/service_fee", first.service_fee.unwrap_or_default())?;
    }
    crate::account::sign_up::check(&command.founder)
}

/// Checks that the city's waiting times, fees and limits are in their allowed ranges, at its
/// founding and when operators change them.
pub(super) fn check_rules(pointer: &str, rules: &Rules) -> Result<(), Rejection> {
    let Rules {
        quote_ms,
        pay_by_ms,
        accept_ms,
        offer_ms,
        no_courier_ms,
        service_fee,
        tax_millionths,
        substitution_ms,
        claim_answer_ms,
        claim_limit,
        pin_from,
        callout_fee,
        tip_ms,
        commission_millionths,
        courier_base,
        courier_per_km,
        alerts,
    } = *rules;
    for (name, number, range) in [
        ("quote_ms", quote_ms, RULE_MS),
        ("pay_by_ms", pay_by_ms, RULE_MS),
        ("accept_ms", accept_ms, RULE_MS),
        ("offer_ms", offer_ms, OFFER_MS),
        ("no_courier_ms", no_courier_ms, RULE_MS),
        ("substitution_ms", substitution_ms, RULE_MS),
        ("claim_answer_ms", claim_answer_ms, RULE_MS),
        ("tip_ms", tip_ms, RULE_MS),
        ("tax_millionths", tax_millionths, 0..=1_000_000),
        ("commission_millionths", commission_millionths, 0..=1_000_000),
        ("alert_push_ms", alerts.push_ms, RULE_MS),
        ("alert_sms_ms", alerts.sms_ms, RULE_MS),
        ("alert_call_ms", alerts.call_ms, RULE_MS),
        ("alert_operators_ms", alerts.operators_ms, RULE_MS),
    ] {
        field::number(&format!("{pointer}/{name}"), number, range)?;
    }
    for (name, amount) in [
        ("service_fee", service_fee),
        ("claim_limit", claim_limit),
        ("pin_from", pin_from.unwrap_or_default()),
        ("callout_fee", callout_fee),
        ("courier_base", courier_base),
        ("courier_per_km", courier_per_km),
    ] {
        field::amount(&format!("{pointer}/{name}"), amount)?;
    }
    Ok(())
}
