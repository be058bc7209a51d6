//! Finds the rates that a message about a new commission names.

use domain::decision::Matter;
use domain::ledger::Holder;
use domain::notice::NoticeDetails;
use storage::CityView;

/// Returns the new commission, or those for own deliveries and the own page. Empty for all other
/// messages.
pub(super) fn of(view: &CityView, about: &NoticeDetails) -> Result<Vec<i64>, storage::Error> {
    let decision = about.decision_id.map(|id| view.decision(id)).transpose()?.flatten();
    let (Some(Matter::Commission { millionths, from }), Some(id)) =
        (decision.map(|it| it.matter), about.restaurant_id)
    else {
        return Ok(Vec::new());
    };
    if let Some(rate) = millionths {
        return Ok(vec![rate]);
    }
    let of_city = match view.terms()? {
        Some(terms) => Some(terms.rules.at(from).commission_millionths),
        None => view.city()?.map(|it| it.rules.commission_millionths),
    };
    let usual = view.payee(Holder::Restaurant(id))?.and_then(|it| it.commission_at(from));
    let agreed = view.agreement(id)?.map(|it| it.terms).unwrap_or_default();
    let both = [agreed.own_delivery_millionths, agreed.own_page_millionths];
    let mut rates = Vec::from_iter(both.into_iter().filter_map(|it| it.or(usual).or(of_city)));
    rates.dedup();
    Ok(rates)
}
