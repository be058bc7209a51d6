//! `fdctl coupon`: manages discount codes.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::files;
use crate::listing::Listing;
use crate::output::{Columns, amount, name, or_dash};
use anyhow::Context;
use api::coupons::{Coupon, CouponDiscount, CouponTerms};
use api::wire::Money;
use domain::ids::CouponId;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::path::{Path, PathBuf};

const COUPONS: &str = "/v1/admin/coupons";

/// Create, list and disable coupons
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List coupons, and how often each was used
    List {
        #[command(flatten)]
        listing: Listing,
    },
    /// Show a coupon with all details
    Show {
        /// Coupon id, starting with cpn_
        id: CouponId,
    },
    /// Create a coupon from a JSON file, such as {"code": "SOUP5", "gives": {"fixed": {"amount":
    /// 500}}}, with amounts in minor units (cents). To change a coupon, edit the output of
    /// `fdctl coupon show --json` and add that
    #[command(alias = "put")]
    Add {
        /// JSON file with the coupon's code, discount and limits; - reads stdin
        file: PathBuf,
    },
    /// Disable a coupon, so that customers can no longer use it; it stays in the list
    #[command(alias = "disable")]
    Remove {
        /// Coupon id, starting with cpn_
        id: CouponId,
    },
}

/// Runs a command of `fdctl coupon`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { listing } => {
            return listing.print(&city, global.output(), COUPONS, &[], &COLUMNS).await;
        }
        Command::Show { id } => {
            let coupon: Coupon = city.get(&format!("{COUPONS}/{id}"), &[]).await?;
            let people = || COLUMNS.table(std::slice::from_ref(&coupon));
            global.output().value(&coupon, people)?;
        }
        Command::Add { file } => match put(&file)? {
            (None, terms) => {
                let coupon: Coupon = city.post_for(COUPONS, &terms).await?;
                eprintln!("{} is {}", coupon.terms.code, coupon.coupon_id);
            }
            (Some(CouponVersion { coupon_id, version }), terms) => {
                let path = format!("{COUPONS}/{coupon_id}");
                let coupon: Coupon = city.patch_for(&path, &whole(&terms)?, version).await?;
                eprintln!("{} is changed (version {})", coupon.terms.code, coupon.version);
            }
        },
        Command::Remove { id } => {
            let path = format!("{COUPONS}/{id}");
            let seen: Coupon = city.get(&path, &[]).await?;
            let off = json!({"disabled": true});
            let coupon: Coupon = city.patch_for(&path, &off, seen.version).await?;
            eprintln!("{} is disabled (version {})", coupon.terms.code, coupon.version);
        }
    }
    Ok(Exit::Yes)
}

const COLUMNS: Columns<Coupon, 8> = Columns {
    names: ["coupon", "code", "gives", "until", "used", "spent", "payer", "is"],
    lines: |coupon| vec![line(coupon)],
};

fn line(coupon: &Coupon) -> [String; 8] {
    let terms = &coupon.terms;
    [
        coupon.coupon_id.to_string(),
        terms.code.clone(),
        gives(terms, &coupon.spent.currency),
        or_dash(terms.until.map(local)),
        format!("{}/{}", coupon.used, or_dash(terms.total)),
        amount(&coupon.spent),
        name(&terms.payer),
        if terms.disabled { "off" } else { "on" }.to_owned(),
    ]
}

/// Id and version of the coupon that the file contains.
#[derive(Debug, PartialEq, Eq, Deserialize)]
struct CouponVersion {
    coupon_id: CouponId,
    version: u64,
}

/// Reads coupon terms from a file. If the output of `coupon show` was edited, the file also names
/// the coupon to change.
fn put(file: &Path) -> anyhow::Result<(Option<CouponVersion>, CouponTerms)> {
    let text = files::text(file)?;
    if !files::has(&text, &["coupon_id"]) {
        return Ok((None, files::shaped(file, &text)?));
    }
    let seen = files::shaped(file, &text)?;
    let mut members: Map<String, Value> = files::shaped(file, &text)?;
    for counted in ["coupon_id", "version", "used", "spent", "results", "restaurant_id", "locked"] {
        members.remove(counted);
    }
    let terms = api::strict_json::read_value(Value::Object(members));
    let terms = terms.with_context(|| format!("{} does not describe a coupon", file.display()))?;
    Ok((Some(seen), terms))
}

/// Creates a JSON patch that replaces all terms of a coupon. Optional limits that `terms` lacks are
/// set to null, which removes them.
fn whole(terms: &CouponTerms) -> anyhow::Result<Value> {
    let mut whole = serde_json::to_value(terms)?;
    let limits = ["from", "until", "restaurants", "per_person", "total", "budget", "public"];
    let of_offers = [
        "automatic",
        "dishes",
        "categories",
        "hours",
        "every_nth_item",
        "off_delivery",
        "every_nth_order",
    ];
    for limit in limits.into_iter().chain(of_offers) {
        if whole.get(limit).is_none() {
            whole[limit] = Value::Null;
        }
    }
    Ok(whole)
}

fn gives(terms: &CouponTerms, currency: &str) -> String {
    let discount = match terms.gives {
        CouponDiscount::Percent { millionths, .. } => {
            format!("{}.{:02} %", millionths / 10_000, millionths % 10_000 / 100)
        }
        CouponDiscount::Fixed { amount } => {
            format!("{} off", Money { amount, currency: currency.to_owned() })
        }
        CouponDiscount::FreeDelivery => "delivery".to_owned(),
    };
    let details = [
        terms.off_delivery.then(|| "of delivery".to_owned()),
        terms.every_nth_item.map(|nth| format!("1 dish in {nth}")),
        terms.every_nth_order.map(|nth| format!("1 order in {nth}")),
        (terms.dishes.len() + terms.categories.len() > 0).then(|| "some dishes".to_owned()),
        terms.hours.as_ref().map(|_| "some hours".to_owned()),
        terms.automatic.then(|| "automatic".to_owned()),
    ];
    Vec::from_iter([Some(discount)].into_iter().chain(details).flatten()).join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shown_coupon_can_be_saved_again() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("coupon.json");
        let read = |value: &Value| {
            std::fs::write(&file, value.to_string()).unwrap();
            put(&file).map_err(|error| format!("{error:#}"))
        };
        let mut coupon = json!({"code": "SOUP5", "gives": {"fixed": {"amount": 500}}, "total": 9});
        let (seen, terms) = read(&coupon).unwrap();
        assert_eq!((seen, terms.total), (None, Some(9)));

        let coupon_id = CouponId([4; 16]);
        let counted = json!({"coupon_id": coupon_id, "version": 7, "used": 2,
            "spent": {"amount": 1000, "currency": "EUR"}});
        coupon.as_object_mut().unwrap().extend(counted.as_object().unwrap().clone());
        let (seen, terms) = read(&coupon).unwrap();
        assert_eq!(seen, Some(CouponVersion { coupon_id, version: 7 }));
        let change = whole(&terms).unwrap();
        assert_eq!((&change["total"], &change["budget"]), (&json!(9), &Value::Null));
        assert!(change.as_object().unwrap().contains_key("budget"), "it has no budget any more");

        coupon["totall"] = json!(9);
        assert!(read(&coupon).unwrap_err().contains("/totall"), "a slip loses no limit");
    }
}
