//! The checklist for opening a city, which the desk and `fdctl doctor` show.
//!
//! A new step is one more entry here. The desk shows its English advice until
//! `web/src/desk/opening/steps.ts` has a row for it.

use crate::http::AppState;
use crate::http::cluster::warnings::{of_backup, proof_failure};
use crate::http::orders::shortage::refuses;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use crate::http::setup::recovery::keys_step;
use crate::places::Exposure;
use api::company::{ConfirmStepRequest, OpeningChecklist, OpeningStep};
use api::usual_taxes::UsualTaxes;
use axum::extract::State;
use axum::response::IntoResponse;
use cluster_config::{Gateway, Notices};
use domain::account::OperatorRole;
use domain::city::CityTerms;
use domain::city::GENERAL;
use domain::company::{CompanyCommand, ConfirmOpeningStep, LegalPage};
use domain::country::Country;
use domain::limits::ALCOHOL_AGE;
use domain::limits::NOTICE_PEOPLE;
use domain::restaurant::Restaurant;
use domain::setup::SetupPart;
use domain::{Command, Rule, Stamp};
use node_outbound::languages::{SHIPPED, primary};
use node_process::clock;
use node_process::facts::TestSetting;
use storage::CityView;

/// Number of couriers that are read at once.
const COURIERS_AT_ONCE: usize = 50;

/// List the steps for opening the city, and those that are left
///
/// Payments, messages, map and backup are those of the node that answers. Like `/ready`, this
/// needs no login.
#[utoipa::path(get, path = "/opening", tag = "health", security(()),
    responses((status = 200, body = OpeningChecklist, description = "The checklist")))]
pub(super) async fn show(
    State(parts): State<AppState>,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.browsing().await?;
    Ok((FdIndex(read.index), axum::Json(checklist(&parts, &read.view)?)))
}

/// Keep the defaults at a step of the opening checklist, and mark it as done
#[utoipa::path(post, path = "/opening/confirm", tag = "admin", request_body = ConfirmStepRequest,
    responses((status = 200, body = OpeningChecklist, description = "The checklist")))]
pub(super) async fn confirm(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Json(body): Json<ConfirmStepRequest>,
) -> ApiResult<impl IntoResponse> {
    let wish = CompanyCommand::Confirm(ConfirmOpeningStep { step: body.step });
    let done = log.propose(operator.caller.actor(), Command::Company(wish)).await?;
    let view = reads.after_write(done.index).await?.view;
    Ok((done, axum::Json(checklist(&parts, &view)?)))
}

fn checklist(parts: &AppState, view: &CityView) -> ApiResult<OpeningChecklist> {
    let mut steps = company_steps(view)?;
    steps.extend(language_step(view, &parts.facts.language)?);
    let country = parts.contacts.country();
    let usual_taxes = country.and_then(|it| UsualTaxes::of(it, &parts.facts.time_zone));
    let [mut taxes, fees] = price_steps(view)?;
    if let Some((advice, usual)) = taxes.advice.as_mut().zip(usual_taxes.as_ref()) {
        *advice = format!("{advice}; `fdctl tax suggest` has the usual rates of {}", usual.country);
    }
    if usual_taxes.is_none() {
        ask_for_tax_rate(view, &mut taxes)?;
    }
    steps.extend([taxes, seller_step(view, usual_taxes.as_ref())?]);
    steps.extend(alcohol_age_step(view, country)?);
    steps.extend(cash_limit_step(view)?);
    steps.extend(invoices_step(view, country)?);
    steps.push(fees);
    steps.push(availability_step(view)?);
    steps.extend(node_steps(parts));
    reopen_missing_services(parts, view, &mut steps)?;
    steps.extend(keys_step(parts)?.map(|(done, advice)| step("keys", done, advice)));
    steps.extend(login_steps(view)?);
    steps.extend(cash_step(parts, view)?);
    steps.extend([
        step(
            "restaurant",
            has_restaurant(view, |_| true)?,
            "approve a restaurant with a menu of its own",
        ),
        step(
            "courier",
            has_courier(view)? || needs_no_courier(view)?,
            "approve a courier; they apply at /courier/",
        ),
    ]);
    Ok(OpeningChecklist { steps, public_url: parts.facts.public_url().to_owned(), usual_taxes })
}

fn step(name: &str, done: bool, advice: &str) -> OpeningStep {
    OpeningStep {
        step: name.to_owned(),
        done,
        test_only: false,
        required: false,
        in_health: false,
        lacks: Vec::new(),
        advice: (!done).then(|| advice.to_owned()),
    }
}

fn company_steps(view: &CityView) -> ApiResult<Vec<OpeningStep>> {
    let company = view.company()?.unwrap_or_default();
    let details = &company.details;
    // During an upgrade from level 2, operators cannot set the company yet.
    let required = view.has_rule(Rule::CompanyDetails)?;
    let of_parts = |name: &str, parts: &[(&str, bool)]| {
        let missing = parts.iter().filter(|(_, is_missing)| *is_missing);
        let lacks: Vec<_> = missing.map(|(part, _)| (*part).to_owned()).collect();
        let advice = format!("set {} in the desk, or with `fdctl company`", lacks.join(", "));
        let plain = step(name, lacks.is_empty(), &advice);
        OpeningStep { required, lacks, ..plain }
    };
    let identity = [
        ("brand", details.brand.is_empty()),
        ("legal_name", details.legal_name.is_empty()),
        ("address", details.address.is_empty()),
        ("vat_id", details.vat_id.is_empty()),
    ];
    let unreachable = details.support_phone.is_empty() && details.support_email.is_empty();
    Ok(vec![
        of_parts("company", &identity),
        of_parts("support", &[("support_phone", unreachable), ("support_email", unreachable)]),
        of_parts("legal", &LegalPage::ALL.map(|it| (it.name(), !company.pages.contains(&it)))),
    ])
}

/// The step stays open while the commission has a reduced rate that nobody has chosen.
fn seller_step(view: &CityView, usual: Option<&UsualTaxes>) -> ApiResult<OpeningStep> {
    let (terms, now) = (view.terms()?, clock::now());
    if let Some((terms, usual)) = terms.as_ref().zip(usual)
        && let Some(tax) = terms.commission_tax(&Stamp::newest(0, now))
        && terms.selling.at(now).commission_class.as_ref() != Some(&tax.class)
        && Some(&tax.millionths) < usual.taxes.classes.get(GENERAL)
    {
        let advice = "the commission is taxed below your country's general rate: add that rate \
            (`fdctl tax suggest`), or choose one with `fdctl selling set --commission-class`";
        let lacks = vec!["commission_tax".to_owned()];
        return Ok(OpeningStep { lacks, ..step("seller", false, advice) });
    }
    let is_chosen = terms.is_some_and(|it| it.selling.at(now).seller.is_some());
    let advice = "choose who sells the food in the desk, or with `fdctl selling set --seller \
        restaurant`, which suits most cities";
    Ok(step("seller", is_chosen, advice))
}

/// Asks for the shipped pack of the city's language. Papers are in English until it is on.
fn language_step(view: &CityView, of_city: &str) -> ApiResult<Option<OpeningStep>> {
    let Some((tag, _)) = SHIPPED.iter().find(|it| it.0 == primary(of_city)) else {
        return Ok(None);
    };
    let is_on = view.languages()?.is_some_and(|it| it.packs.keys().any(|on| primary(on) == *tag));
    let advice = "switch the city's language on in the desk, under City, Languages";
    Ok(Some(step("city_language", is_on, advice)))
}

/// Asks for the age for alcohol in a city that has not begun with its country's higher one.
fn alcohol_age_step(view: &CityView, country: Option<&str>) -> ApiResult<Option<OpeningStep>> {
    let age = country.and_then(Country::of).map_or(0, |it| it.alcohol_age);
    if age <= ALCOHOL_AGE || view.city()?.is_none_or(|city| city.start.is_some()) {
        return Ok(None);
    }
    let is_set = view.terms()?.is_some_and(|it| it.country.at(clock::now()).alcohol_age.is_some());
    let advice = format!(
        "alcohol is sold from {ALCOHOL_AGE}, but from {age} in most of this country: set the age \
         in the desk, or with `fdctl country put`"
    );
    Ok(Some(step("alcohol_age", is_set, &advice)))
}

/// The step is done once operators limit cash for unconfirmed contacts, or have chosen not to.
fn cash_limit_step(view: &CityView) -> ApiResult<Option<OpeningStep>> {
    let name = "cash_limit";
    let is_limited = view.terms()?.is_some_and(|terms| {
        let selling = terms.selling.at(clock::now());
        selling.refuses_cash || selling.unconfirmed_cash_limit.is_some()
    });
    let declines = view.confirmed_steps()?.is_some_and(|it| it.steps.contains(name));
    let advice = "run `fdctl selling set --unconfirmed-cash-limit 50.00`, or take any amount from \
        unconfirmed contacts with `fdctl company confirm cash_limit`";
    let is_possible = view.has_rule(Rule::UnconfirmedCashLimit)?;
    Ok(is_possible.then(|| step(name, is_limited || declines, advice)))
}

/// The step appears in countries where a PDF is, or soon will be, no invoice between businesses.
fn invoices_step(view: &CityView, country: Option<&str>) -> ApiResult<Option<OpeningStep>> {
    let duty = match country {
        Some("BE") => "since 2026, invoices to businesses must travel over Peppol",
        Some("DE") => "from 2027 or 2028, by turnover, businesses must get the XML of invoices",
        Some("FR") => "from September 2026 or 2027, by size, invoices need an approved platform",
        Some("PL") => "from 2026 or 2027, by turnover, invoices go through KSeF in its own format",
        Some(_) | None => return Ok(None),
    };
    let (name, has_other_system) = (
        "invoices",
        view.terms()?.is_some_and(|it| it.selling.at(clock::now()).tax_invoices == Some(false)),
    );
    let is_done =
        has_other_system || view.confirmed_steps()?.is_some_and(|it| it.steps.contains(name));
    let advice = format!(
        "{duty}. fd writes EN 16931 XML, and sends it nowhere. Settle that with your accountant, \
         then run `fdctl company confirm invoices`"
    );
    let lacks = Vec::from_iter(
        country.filter(|_| !is_done).map(|it| format!("invoices_{}", it.to_lowercase())),
    );
    Ok(view
        .has_rule(Rule::LocalPayments)?
        .then(|| OpeningStep { lacks, ..step(name, is_done, &advice) }))
}

/// The step appears only while customers have no way to pay.
fn cash_step(parts: &AppState, view: &CityView) -> ApiResult<Option<OpeningStep>> {
    let refuses_cash = view.terms()?.is_some_and(|it| it.selling.at(clock::now()).refuses_cash);
    let advice = "nobody can pay: run `fdctl selling set --cash true`, or enter Stripe";
    let lacking = OpeningStep { required: true, ..step("cash", false, advice) };
    Ok((refuses_cash && !parts.clients.now().facts.takes_cards).then_some(lacking))
}

/// Taxes and fees are done once operators have changed or confirmed them.
fn price_steps(view: &CityView) -> ApiResult<[OpeningStep; 2]> {
    let confirmed = view.confirmed_steps()?.unwrap_or_default();
    let (taxes, fees) = view.city()?.zip(view.terms()?).map_or((false, false), |(city, terms)| {
        let defaults = CityTerms::founding(&city);
        (terms.taxes != defaults.taxes, terms.fees != defaults.fees)
    });
    Ok([("taxes", taxes), ("fees", fees)].map(|(name, changed)| {
        let advice = format!("change the defaults, or run `fdctl company confirm {name}`");
        step(name, changed || confirmed.steps.contains(name), &advice)
    }))
}

/// Keeps the step open while a new city has its made-up first rate, also after a change of
/// something else, such as whether prices include it.
fn ask_for_tax_rate(view: &CityView, taxes: &mut OpeningStep) -> ApiResult<()> {
    let Some(city) = view.city()?.filter(|it| it.start.is_some()) else { return Ok(()) };
    let first = CityTerms::founding(&city).taxes.now.classes;
    let is_entered = view.terms()?.is_some_and(|it| it.taxes.at(clock::now()).classes != first);
    if !is_entered && !view.confirmed_steps()?.is_some_and(|it| it.steps.contains("taxes")) {
        let advice = "fd does not know the tax rate of this place: enter it in the desk, or with \
            `fdctl tax put`. If `fdctl tax show` has it already, run `fdctl company confirm taxes`";
        *taxes = OpeningStep { lacks: vec!["tax_rate".to_owned()], ..step("taxes", false, advice) };
    }
    Ok(())
}

/// The step is done once operators refuse deliveries without a courier, or have chosen not to.
fn availability_step(view: &CityView) -> ApiResult<OpeningStep> {
    let name = "availability";
    let accepts = view.confirmed_steps()?.is_some_and(|it| it.steps.contains(name));
    let advice = "refuse deliveries without a courier in the desk, or accept them with \
        `fdctl company confirm availability`";
    Ok(step(name, refuses(view)? || accepts || needs_no_courier(view)?, advice))
}

/// Comes after the step for messages, since confirming a contact needs one.
fn login_steps(view: &CityView) -> ApiResult<Vec<OpeningStep>> {
    if !view.has_rule(Rule::LoginSecurity)? {
        return Ok(Vec::new());
    }
    let mut is_reachable = false;
    for id in view.operators(NOTICE_PEOPLE)? {
        let operator = view.account(id)?.filter(|it| it.operator == Some(OperatorRole::Operator));
        is_reachable |= operator.is_some_and(|it| it.verified_at.is_some());
    }
    let is_chosen = view.roster()?.is_some_and(|it| it.second_factor.is_some());
    Ok(vec![
        step("contact", is_reachable, "confirm your real e-mail address or phone in the desk"),
        step("second_factor", is_chosen, "add a second factor in the desk, and require it there"),
    ])
}

fn node_steps(parts: &AppState) -> Vec<OpeningStep> {
    let reported = |step| OpeningStep { required: true, in_health: true, ..step };
    let of_setting = |name: &str, setting: TestSetting| {
        let test_only = parts.clients.now().facts.test_only.contains(&setting);
        reported(OpeningStep { test_only, ..step(name, !test_only, setting.describe()) })
    };
    let failures = Vec::from_iter(of_backup(parts).into_iter().map(|it| it.text));
    let is_failing = !parts.backup.known().problems.is_empty() || proof_failure(parts).is_some();
    let backup = match parts.backup.uncovered() {
        Some(_) => step("backup", false, "use the desk, or `fdctl service set backup`"),
        None => OpeningStep {
            lacks: Vec::from_iter(lack_of_backup(is_failing, &failures).map(str::to_owned)),
            ..step("backup", failures.is_empty(), &failures.join("; "))
        },
    };
    let mut steps = vec![
        of_setting("payments", TestSetting::TestCards),
        of_setting("messages", TestSetting::UnsentMessages),
        step("map", parts.map.map_facts().is_some(), "upload an extract: `fdctl map upload`"),
        reported(backup),
    ];
    // Few cities ever turn this on, so it is no step for the others.
    steps.extend(Some(of_setting("webhooks", TestSetting::PlainWebhooks)).filter(|it| !it.done));
    steps
}

/// Names the desk's text for the lack of a configured backup. `None` if it has no warnings.
fn lack_of_backup(is_failing: bool, warnings: &[String]) -> Option<&'static str> {
    let exposures = [Exposure::SameDisk, Exposure::OneMachine].map(Exposure::describe);
    let is_exposed = warnings.iter().any(|it| exposures.iter().any(|text| it.contains(*text)));
    match (is_failing, is_exposed) {
        (true, _) => Some("working_backup"),
        (false, true) => Some("backup_elsewhere"),
        (false, false) => warnings.first().map(|_| "backup_without_warnings"),
    }
}

/// Without imitations no test setting shows that a service is missing. A city can run like that.
fn reopen_missing_services(
    parts: &AppState,
    view: &CityView,
    steps: &mut [OpeningStep],
) -> ApiResult<()> {
    let config = parts.setup.current();
    let has_chosen_cash = !parts.setup.file().keys_that_set(SetupPart::Payments).is_empty()
        || view.confirmed_steps()?.is_some_and(|it| it.steps.contains("payments"));
    let Notices { email_url, sms_url, push_url, voice_url, twilio, .. } = &config.notices;
    let has_url = [email_url, sms_url, push_url, voice_url].iter().any(|url| url.is_some());
    for done in steps.iter_mut().filter(|it| it.done) {
        let advice = match done.step.as_str() {
            "payments" if config.payments.gateway == Gateway::None && !has_chosen_cash => {
                "enter Stripe in the desk or with `fdctl service set payments`, or take only cash \
                 with `fdctl company confirm payments`"
            }
            "messages" if !has_url && twilio.is_none() => {
                "nobody gets codes: enter a mail server in the desk, or with `fdctl service set \
                 mail`"
            }
            _ => continue,
        };
        *done = step(&done.step, false, advice);
    }
    Ok(())
}

fn has_restaurant(view: &CityView, fits: fn(&Restaurant) -> bool) -> ApiResult<bool> {
    for restaurant in view.restaurants() {
        let restaurant = restaurant?;
        if restaurant.may_sell()
            && !restaurant.profile.sample
            && restaurant.dish_count > 0
            && fits(&restaurant)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

fn has_courier(view: &CityView) -> ApiResult<bool> {
    let mut after = None;
    loop {
        let page = view.couriers(after, COURIERS_AT_ONCE)?;
        if page.iter().any(|courier| courier.approved && courier.ban.is_none()) {
            return Ok(true);
        }
        let Some(last) = page.last() else { return Ok(false) };
        after = Some(last.id);
    }
}

/// True if restaurants deliver by themselves, and none relies on the city.
fn needs_no_courier(view: &CityView) -> ApiResult<bool> {
    Ok(!has_restaurant(view, |it| it.own_ride_ms().is_none() && it.availability.delivery)?
        && has_restaurant(view, |it| it.own_ride_ms().is_some())?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backup_that_works_on_the_same_disk_lacks_only_another_place() {
        let same_disk = [format!("the backup {}", Exposure::SameDisk.describe())];
        assert_eq!(lack_of_backup(false, &same_disk), Some("backup_elsewhere"));
        assert_eq!(lack_of_backup(true, &same_disk), Some("working_backup"));
        assert_eq!(lack_of_backup(false, &["other".to_owned()]), Some("backup_without_warnings"));
        assert_eq!(lack_of_backup(false, &[]), None);
    }
}
