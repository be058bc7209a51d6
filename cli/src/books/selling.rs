//! `fdctl selling`: the seller of the food, cash, and the commission of single restaurants.

use super::payout::account_facts;
use crate::amount::TypedAmount;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, name};
use api::client::ApiCall;
use api::payouts::{CommissionRequest, PayoutAccount, RestaurantCompanyRequest};
use api::terms::{Selling, TermsPut, TermsSection};
use domain::city::Seller;
use domain::ids::RestaurantId;
use domain::limits::UNCOLLECTED_ALLOWANCE;
use domain::money::Money;

const SELLING: &str = "/v1/admin/selling";

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Show who sells the food, and whether the city takes cash
    Show,
    /// Change the values that you name, for orders that are placed from now on
    Set(SetArgs),
    /// Set a restaurant's own commission, for orders that end from now on
    Commission {
        /// Id of the restaurant, res_..
        restaurant: RestaurantId,
        /// Commission on dishes without tax, such as 17.5
        #[arg(long, value_parser = millionths, required_unless_present = "usual")]
        percent: Option<i64>,
        /// Go back to the commission of the city
        #[arg(long, conflicts_with = "percent")]
        usual: bool,
        /// Start of the change, such as 2027-03-01T00:00:00Z; the restaurant is told now
        #[arg(long)]
        from: Option<domain::time::Timestamp>,
    },
    /// Hand a restaurant to another company, or correct the details of its company
    Company(CompanyArgs),
}

/// The arguments of `selling company`.
#[derive(Debug, clap::Args)]
pub(crate) struct CompanyArgs {
    /// Id of the restaurant, res_..
    restaurant: RestaurantId,
    /// Legal name of the company
    #[arg(long)]
    legal_name: String,
    /// VAT ID of the company; '' if it has none
    #[arg(long)]
    vat_id: String,
    /// Another company takes over now. The former one keeps its balance, account and papers
    #[arg(long, required_unless_present = "correction")]
    sold: bool,
    /// The company stays the same
    #[arg(long, conflicts_with = "sold")]
    correction: bool,
}

/// The arguments of `selling set`.
#[derive(Debug, clap::Args)]
#[group(required = true, multiple = true)]
pub(crate) struct SetArgs {
    /// restaurant: it owes the tax on the food, and pays tax on the commission. platform: it
    /// resells
    /// the food and owes all tax
    #[arg(long, value_parser = crate::word::word::<Seller>)]
    seller: Option<Seller>,
    /// Tax class of the commission if restaurants sell, from `fdctl tax show`
    #[arg(long)]
    commission_class: Option<String>,
    /// Allow customers to pay in cash
    #[arg(long)]
    cash: Option<bool>,
    /// false if tax invoices come from other software, so that papers say that they are none
    #[arg(long)]
    tax_invoices: Option<bool>,
    /// Pay for which no money came in that one run gives one payee, such as 50.00
    #[arg(long, value_parser = crate::amount::not_negative)]
    uncollected_allowance: Option<TypedAmount>,
    /// Highest sum of the open cash orders of a customer without a confirmed contact, such as 50.00
    #[arg(long, value_parser = crate::amount::not_negative)]
    unconfirmed_cash_limit: Option<TypedAmount>,
    /// Remove that limit
    #[arg(long, conflicts_with = "unconfirmed_cash_limit")]
    no_cash_limit: bool,
}

/// Runs a command of `fdctl selling`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let api::city::CityInfo { currency, .. } = city.get("/v1/city", &[]).await?;
    let limits = [("with_limits", "true".to_owned())];
    match command {
        Command::Show => {}
        Command::Set(SetArgs {
            seller,
            commission_class,
            cash,
            tax_invoices,
            uncollected_allowance,
            unconfirmed_cash_limit,
            no_cash_limit,
        }) => {
            let allowance = uncollected_allowance.map(|it| it.minor(&currency)).transpose()?;
            let limit = unconfirmed_cash_limit.map(|it| it.minor(&currency)).transpose()?;
            let before: TermsSection<Selling> = city.get(SELLING, &limits).await?;
            let now = before.now;
            let body = Selling {
                seller: seller.or(now.seller),
                commission_class: commission_class.or(now.commission_class),
                cash: cash.unwrap_or(now.cash),
                tax_invoices: tax_invoices.or(now.tax_invoices),
                uncollected_allowance: allowance.or(now.uncollected_allowance),
                unconfirmed_cash_limit: limit
                    .or(now.unconfirmed_cash_limit)
                    .filter(|_| !no_cash_limit),
                effective_from: None,
            };
            let _: TermsPut = city
                .send(ApiCall::put(SELLING, &body).query(&limits).if_version(before.version))
                .await?;
        }
        Command::Company(CompanyArgs { restaurant, legal_name, vat_id, sold, .. }) => {
            let path = format!("/v1/restaurant/{restaurant}/company");
            let body = RestaurantCompanyRequest { legal_name, vat_id, sold };
            let account: PayoutAccount = city.send(ApiCall::put(&path, &body)).await?;
            global.output().value(&account, || account_facts(&account))?;
            return Ok(Exit::Yes);
        }
        Command::Commission { restaurant, percent, from, .. } => {
            let path = format!("/v1/admin/restaurant/{restaurant}/commission");
            let body = CommissionRequest {
                commission_millionths: percent,
                effective_from: from.map(api::wire::Time),
            };
            let account: PayoutAccount = city.send(ApiCall::put(&path, &body)).await?;
            global.output().value(&account, || account_facts(&account))?;
            return Ok(Exit::Yes);
        }
    }
    let section: TermsSection<Selling> = city.get(SELLING, &limits).await?;
    let taxes: TermsSection<api::terms::Taxes> = city.get("/v1/admin/taxes", &[]).await?;
    global.output().value(&section, || shown(&section.now, &taxes.now, &currency))?;
    Ok(Exit::Yes)
}

fn shown(selling: &Selling, taxes: &api::terms::Taxes, currency: &str) -> String {
    let allowance = Money(selling.uncollected_allowance.unwrap_or(UNCOLLECTED_ALLOWANCE));
    let named = selling.commission_class.as_ref().and_then(|it| taxes.classes.get_key_value(it));
    let highest = taxes.classes.iter().max_by_key(|(class, rate)| (**rate, *class == "standard"));
    let (class, rate) = named.or(highest).map_or(("standard", 0), |it| (it.0.as_str(), *it.1));
    let yes_or_no = |yes| if yes { "yes" } else { "no" };
    let by_zone = "yes, except in Portugal, Spain and Italy";
    let limit = selling.unconfirmed_cash_limit.map_or("none".to_owned(), |it| {
        format!("{} {currency} without a confirmed contact", Money(it).in_units(currency))
    });
    facts(vec![
        ("seller", selling.seller.map_or("platform, until you choose".to_owned(), |it| name(&it))),
        (
            "commission",
            format!("taxed with {} (class {class}) if restaurants sell", super::percent(rate)),
        ),
        ("cash", yes_or_no(selling.cash).to_owned()),
        ("cash limit", limit),
        ("invoices", selling.tax_invoices.map_or(by_zone, yes_or_no).to_owned()),
        ("allowance", format!("{} {currency} of uncollected pay", allowance.in_units(currency))),
    ])
}

/// Parses a percentage with up to four decimals.
fn millionths(text: &str) -> Result<i64, String> {
    let number = text.trim().trim_end_matches('%').trim_end();
    let (whole, decimals) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let digits = format!("{whole}{decimals:0<4}");
    let is_plain = !whole.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    let parsed =
        digits.parse().ok().filter(|it| is_plain && decimals.len() <= 4 && *it <= 1_000_000);
    parsed.ok_or_else(|| "a percentage from 0 to 100, such as 17.5".to_owned())
}

#[cfg(test)]
mod tests {
    use super::millionths;

    #[test]
    fn percentage_is_read_with_point_comma_or_sign() {
        let read = ["17.5", "17,5", "17.5 %", "0", "100", "0.0001"].map(|it| millionths(it).ok());
        assert_eq!(read, [175_000, 175_000, 175_000, 0, 1_000_000, 1].map(Some));
        for wrong in ["", "-1", "100.01", "1.00001", "1e1", ".", "+5"] {
            assert!(millionths(wrong).is_err(), "{wrong}");
        }
    }
}
