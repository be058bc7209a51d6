//! Finds price and time limits in a text, such as "under 10 euros", "bis 15 €", "menos de 12" or
//! "in 30 minutes".

use super::grammar::{Small, Words};
use super::tokens::{Before, Token};
use domain::money::Money;
use std::ops::Range;

/// Amount, with the range of tokens that it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Amount {
    UpTo(Money),
    Minutes(u32),
}

/// Maximum number of words such as "the" or "than" between "under" and the amount.
const MAX_BETWEEN: usize = 2;
/// Lowest price that is read without a currency, in hundredths. "Pizza for 2" counts people.
const MIN_BARE_PRICE: u32 = 500;

/// Finds a price or time limit in a text. `None` if there is none, or if the price is in another
/// currency.
pub(super) fn amount(
    words: &Words,
    tokens: &[Token],
    currency: &str,
) -> Option<(Amount, Range<usize>)> {
    (0..tokens.len()).find_map(|at| amount_at(words, tokens, at, currency))
}

fn amount_at(
    words: &Words,
    tokens: &[Token],
    at: usize,
    currency: &str,
) -> Option<(Amount, Range<usize>)> {
    let mut number = words.number(&tokens[at])?;
    let mut to = at + 1;
    // In "10 to 15 euros" the higher amount counts.
    let second = tokens.get(to + 1).and_then(|token| words.number(token));
    let is_span = tokens.get(to).is_some_and(|token| {
        words.is(token, Small::UpTo) || words.is(token, Small::Than) || words.is(token, Small::And)
    });
    // Range such as "10-15 €".
    let next = tokens.get(to).filter(|token| token.before != Before::Break);
    let next = next.and_then(|token| token.number);
    if let Some(second) = second.filter(|second| is_span && *second > number) {
        number = second;
        to += 2;
    } else if let Some(second) = next.filter(|second| *second > number) {
        number = second;
        to += 1;
    }
    if tokens.get(to).is_some_and(|token| words.is(token, Small::Minutes)) {
        let from = before(words, tokens, at).unwrap_or(at);
        return Some((Amount::Minutes(number / 100), from..to + 1));
    }
    if tokens.get(to).is_some_and(|token| words.is(token, Small::Counted)) {
        return None;
    }
    let mut from = at;
    let mut is_price = false;
    let sign_before = at.checked_sub(1).and_then(|sign| words.currency(&tokens[sign], currency));
    let sign_behind = tokens.get(to).and_then(|token| words.currency(token, currency));
    match (sign_before, sign_behind) {
        (_, Some(true)) => {
            is_price = true;
            to += 1;
        }
        (Some(true), _) => {
            is_price = true;
            from -= 1;
        }
        // The amount is in another currency.
        (Some(false), _) | (_, Some(false)) => return None,
        (None, None) => {}
    }
    if is_lowest(words, tokens, from) {
        return None;
    }
    if let Some(under) = before(words, tokens, from) {
        is_price |= number >= MIN_BARE_PRICE || !words.is(&tokens[from - 1], Small::Link);
        from = under;
    }
    to += or_less(words, &tokens[to..]);
    let decimals = domain::currency::decimals(currency)?;
    let amount = i64::from(number) * 10_i64.checked_pow(decimals)? / 100;
    is_price.then_some((Amount::UpTo(Money(amount)), from..to))
}

/// Whether the amount is a lower limit, as in "more than 10 euros". "No more than 10 euros" is an
/// upper limit.
fn is_lowest(words: &Words, tokens: &[Token], at: usize) -> bool {
    let is = |token: &&Token| words.is(token, Small::Than) && !words.is(token, Small::Over);
    let mut before = tokens[..at].iter().rev().skip_while(is);
    let over = before.next().is_some_and(|token| words.is(token, Small::Over));
    over && !before.next().is_some_and(|token| words.is(token, Small::Without))
}

/// Returns the position of the words before an amount that make it a limit, such as "under" or
/// "menos de". `None` if there are none.
fn before(words: &Words, tokens: &[Token], at: usize) -> Option<usize> {
    let mut from = None;
    let mut between = 0;
    for place in (0..at).rev() {
        let denies = words.is(&tokens[place], Small::Without) && between > 0;
        if words.is(&tokens[place], Small::UpTo) || denies {
            from = Some(place);
        } else if between < MAX_BETWEEN
            && (words.is(&tokens[place], Small::Than) || words.is(&tokens[place], Small::Over))
        {
            between += 1;
        } else {
            break;
        }
    }
    from
}

/// Returns how many tokens at the start of `tokens` mean "or less".
fn or_less(words: &Words, tokens: &[Token]) -> usize {
    let is = |place: usize, role| tokens.get(place).is_some_and(|token| words.is(token, role));
    if is(0, Small::OrLess) {
        1
    } else if (is(0, Small::Or) || is(0, Small::And)) && is(1, Small::OrLess) {
        2
    } else {
        0
    }
}
