//! Chooses the column with the price that customers pay.

use super::{AROUND, Heading};
use crate::words::list;

/// Finds the regular price: with tax if the city's prices include it, and otherwise without.
/// Returns its column, and whether the file has only prices of the other kind.
pub(super) fn best(headings: &[Heading], includes_tax: bool) -> Option<(usize, bool)> {
    let ranked = headings.iter().enumerate().filter_map(|(column, heading)| {
        let (name, has_tax) = split(&heading.name);
        let rank = list("price").rank(&name);
        // A heading such as `Net` on its own is the last choice.
        let is_vague = name.is_empty() && has_tax.is_some() && !heading.text.contains('ß');
        let is_offer = list("offer price").has(&name);
        let is_other = has_tax == Some(!includes_tax);
        let order = (is_vague, is_offer, is_other, has_tax.is_none(), heading.shop.is_some());
        let order = (order, rank, name != heading.name);
        (rank.is_some() || is_vague || is_offer).then_some((order, column, is_other))
    });
    ranked.min().map(|(_, column, is_other)| (column, is_other))
}

/// Removes currency and tax from a heading. Also returns whether the price includes tax, if the
/// heading says so.
fn split(heading: &str) -> (String, Option<bool>) {
    let words = heading.split(' ').filter(|word| !word.bytes().all(|byte| byte.is_ascii_digit()));
    let heading = words.collect::<Vec<_>>().join(" ");
    // `Preis groß` is the price of a size.
    let is_size = heading.contains("preis") && heading.contains("gross");
    let net = list("without tax").remove_from(&heading).map(|rest| (rest, Some(false)));
    let gross = || list("with tax").remove_from(&heading).filter(|_| !is_size);
    let found = net.or_else(|| Some((gross()?, Some(true))));
    let (rest, has_tax) = found.unwrap_or((heading, None));
    // `Price VAT` and `Tax price` may be the tax itself, unless another word says otherwise.
    let name = if has_tax.is_some() {
        let words = rest.split(' ').filter(|word| !AROUND.contains(word) && !list("tax").has(word));
        words.collect::<Vec<_>>().join(" ")
    } else {
        super::core(&rest)
    };
    let compound = [("gross price", true), ("net price", false)];
    match compound.into_iter().find(|(words, _)| list(words).has(&name)) {
        Some((_, usual)) => ("price".to_owned(), has_tax.or(Some(usual))),
        None => (name, has_tax),
    }
}
