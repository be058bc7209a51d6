//! Chooses the column with the price that customers pay.

use super::{AROUND, Heading};
use crate::text::bare;
use crate::words::list;

/// Names of sizes that can each have a column with prices, without accents.
const SIZES: &str = "s m l xl xxl small medium large regular family half full glass bottle klein \
    mittel normal gross familie glas flasche tapa media racion pequena mediana grande familiar \
    copa botella pequeno medio meia dose copo garrafa petit petite moyen moyenne grand verre \
    bouteille piccola maxi calice bottiglia middel groot mala srednia duza kucuk orta buyuk \
    single double quarter hot iced cold tall venti p g gg xs mini jumbo party personal \
    individual pint chico chica mediano broto inteira entera";
/// Units of sizes such as `26 cm`.
const UNITS: &str = "cm in inch inches l cl ml oz g gm gr kg lb lbs pound pc pcs piece pieces \
    slices stk stuck piezas fatias person persons people personen personas personnes pessoas";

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

/// Returns the size whose prices are in a column: `klein` for `Preis klein`. `None` for other
/// headings.
pub(super) fn size(heading: &str) -> Option<String> {
    let among = |all: &str, word: &str| all.split_whitespace().any(|it| it == word);
    let is_price = |word: &str| {
        let word = bare(word);
        word.is_empty() || list("price").has(&word) || among("rate eur usd gbp chf inr rs", &word)
    };
    // The word for the price may touch the size, as in `Price-S` and `Price26cm`.
    let start = heading.find(|c: char| c == '-' || c.is_ascii_digit());
    let rest = &heading[start.filter(|at| is_price(&heading[..*at])).unwrap_or(0)..];
    let words = rest.trim_start_matches('-').split([' ', '_', '(', ')', ':']);
    let name = words.filter(|word| !is_price(word)).collect::<Vec<_>>().join(" ");
    let key = bare(&name.replace(['"', '”', '″'], " inch "));
    let has_amount =
        key.split(' ').any(|word| word.starts_with(char::is_numeric) || word == "half");
    let words = key.split(' ').map(|word| word.trim_start_matches(char::is_numeric));
    let mut words = words.filter(|word| !matches!(*word, "" | "x" | "extra" | "plate")).peekable();
    let is_size = |word| among(SIZES, word) || (has_amount && among(UNITS, word));
    // `Price/100g` is a price by weight.
    let is_rate = heading[..heading.len() - rest.len()].contains('/');
    (!is_rate && words.peek().is_some() && words.all(is_size)).then_some(name)
}
