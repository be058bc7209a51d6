//! Reads prices in many notations: `12,50 €`, `USD 1,250.00`, `12.499999`, `1'250.-`.
//!
//! The same sign can separate decimals or thousands. If a price is ambiguous, the other prices of
//! its column decide. If they are ambiguous too, the price is rejected.

use crate::cells::Cell;
use crate::currency::{Currency, CurrencyMatch};
use domain::limits::AMOUNT;
use domain::money::Money;

/// Signs that separate thousands, but never decimals.
const SPACES: [char; 7] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '\u{2019}', '\u{66c}'];
/// Endings of prices without cents, for example `12,-`, in India `250/-` and in Kenya `250/=`.
const NO_CENTS: [&str; 8] = [",--", ",-", ",–", ",—", ".-", ".–", "/-", "/="];
/// Beginnings of month names, without accents. Spreadsheet programs convert `12.5` to a date.
const MONTHS: &[&str] = &[
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec", "mai",
    "okt", "dez", "fev", "avr", "jui", "aou", "ene", "abr", "ago", "dic", "gen", "mag", "giu",
    "lug", "set", "ott", "out", "mrt", "mei", "maj", "sty", "lut", "kwi", "cze", "lip", "sie",
    "wrz", "paz", "lis", "gru", "oca", "sub", "nis", "haz", "tem", "eyl", "eki", "kas", "ara",
];
/// Words for prices that are entered at the counter, such as "variable". They have no accents.
const OPEN: &[&str] = &[
    "variable",
    "variable price",
    "open price",
    "market price",
    "market",
    "mp",
    "mrp",
    "seasonal",
    "price on request",
    "on request",
    "tagespreis",
    "preis auf anfrage",
    "auf anfrage",
    "precio variable",
    "segun mercado",
    "precio segun mercado",
    "s m",
    "prix variable",
    "prix du jour",
    "selon arrivage",
    "prezzo variabile",
    "prezzo di mercato",
    "preco variavel",
    "sob consulta",
    "dagprijs",
    "cena zmienna",
    "degisken",
];
const DATE: &str = "a spreadsheet program has made a date of this price; \
    format the column as text and type the price again";

/// Meaning of a price cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Price {
    /// An amount in the city's currency.
    Amount(Money),
    /// A price in another currency, with its code.
    Foreign(String),
    /// The price has no fixed amount, because it is entered at the counter.
    Open,
    /// The amount is for a weight, and not for a portion.
    ByWeight,
}

/// Decimal sign of the prices in a column. `None` if they are ambiguous or differ.
pub(crate) fn decimal_sign<'a>(cells: impl Iterator<Item = &'a Cell>) -> Option<char> {
    let (mut points, mut commas) = (0, 0);
    for cell in cells {
        let Cell::Text(text) = cell else { continue };
        match split(text).and_then(|parts| sure_sign(&parts.number)) {
            Some('.') => points += 1,
            Some(_) => commas += 1,
            None => {}
        }
    }
    match (points, commas) {
        (1.., 0) => Some('.'),
        (0, 1..) => Some(','),
        _ => None,
    }
}

/// Reads a price.
///
/// # Errors
/// Explains the mistake and how to correct it.
pub(crate) fn read(cell: &Cell, sign: Option<char>, currency: &Currency) -> Result<Price, String> {
    match cell {
        Cell::Empty => Err("the price is missing".to_owned()),
        Cell::Date(_) => Err(DATE.to_owned()),
        Cell::Formula => {
            let why = "the formula has no result yet; open the file in a spreadsheet program, \
                and save it again";
            Err(why.to_owned())
        }
        Cell::Error => Err("the formula has an error instead of a result".to_owned()),
        Cell::Number(number) if !number.is_finite() => Err("this is no price".to_owned()),
        // Written in full precision and without an exponent.
        Cell::Number(number) => {
            amount(&format!("{number}"), Some('.'), currency).map(Price::Amount)
        }
        Cell::Text(text) => of_text(text, sign, currency),
    }
}

fn of_text(text: &str, sign: Option<char>, currency: &Currency) -> Result<Price, String> {
    let shown = crate::text::printable(text);
    if shown.starts_with('=') {
        return Err("this is a formula; save the file with values instead".to_owned());
    }
    if let Some(whole) = currency.of_cents(&shown) {
        return of_text(&whole, sign, currency);
    }
    if let Some(number) = scientific(&shown) {
        return read(&Cell::Number(number), sign, currency);
    }
    if several(&Cell::text(&shown), &["/"], currency).is_some() {
        return Err(format!(
            "\"{shown}\" is no price; write one amount, or if these are two, name their sizes in \
             the preview, as in Half/Full"
        ));
    }
    if is_date(&shown, currency) {
        return Err(DATE.to_owned());
    }
    if is_open(&shown) {
        return Ok(Price::Open);
    }
    let no_price = || format!("\"{shown}\" is no price; write an amount, as in 12.50");
    let parts = split(&shown).ok_or_else(no_price)?;
    let mut other = None;
    for beside in [&parts.before, &parts.behind] {
        match currency.named(beside) {
            CurrencyMatch::Fits => {}
            CurrencyMatch::No => return Err(no_price()),
            CurrencyMatch::Other(code) => other = Some(code),
        }
    }
    let Some(code) = other else {
        return amount(&parts.number, sign, currency).map(Price::Amount);
    };
    // The number must be valid in its own currency.
    let theirs = Currency::new(&code, None).map_err(|error| error.to_string())?;
    amount(&parts.number, sign, &theirs).map(|_| Price::Foreign(code))
}

/// Checks for words that stand in place of an amount, such as `market price`.
pub(crate) fn is_open(text: &str) -> bool {
    OPEN.contains(&crate::text::bare(text).as_str())
}

/// Reads a number such as `4.00E+00`. The exponent needs its sign, since `4e50` may mean 4.50 €.
fn scientific(text: &str) -> Option<f64> {
    let (_, exponent) = text.split_once(['E', 'e'])?;
    text.replace(',', ".").parse().ok().filter(|_| exponent.starts_with(['+', '-']))
}

/// Checks that a cell looks like a price in some currency, even if it is no valid one.
pub(crate) fn is_amount(cell: &Cell, currency: &Currency) -> bool {
    const LONGEST: usize = 24;
    let Cell::Text(text) = cell else { return matches!(cell, Cell::Number(_)) };
    let text = text.trim();
    let Some(parts) = (text.len() <= LONGEST).then(|| split(text)).flatten() else { return false };
    let is_sign = |beside: &str| match currency.named(beside) {
        CurrencyMatch::Fits => true,
        // `6 pcs` and `20 min` have three letters, too.
        CurrencyMatch::Other(code) => {
            beside.trim() == code || !beside.trim().eq_ignore_ascii_case(&code)
        }
        CurrencyMatch::No => false,
    };
    let is_number =
        parts.number.chars().all(|c| c.is_ascii_digit() || ".,".contains(c) || SPACES.contains(&c));
    scientific(text).is_some()
        || currency.of_cents(text).is_some()
        || (is_number
            && is_sign(&parts.before)
            && is_sign(&parts.behind)
            && !is_date(text, currency))
}

/// Splits a cell such as `5.00/8.00` into the prices of sizes. Their names are in the first of
/// `lists` with as many parts, as `Half/Full` has. `None` if there is no such list.
pub(crate) fn several(
    cell: &Cell,
    lists: &[&str],
    currency: &Currency,
) -> Option<Vec<(String, Cell)>> {
    let Cell::Text(text) = cell else { return None };
    let prices = text.split(['/', '|']).map(Cell::text);
    let count = prices.clone().count();
    let list = lists.iter().find(|list| count > 1 && list.split(['/', '|']).count() == count)?;
    let names = list.split(['/', '|']).map(|name| Cell::text(name).shown());
    // The currency of `Rs. 180/190` is written once, and holds for both.
    let sign = text.split(['/', '|']).filter_map(split).find(PriceParts::has_sign);
    let signed = |price: Cell| match (&sign, split(&price.shown())) {
        (Some(sign), Some(own)) if !own.has_sign() => {
            Cell::text(format!("{}{}{}", sign.before, own.number, sign.behind))
        }
        _ => price,
    };
    let are_prices = prices.clone().all(|price| is_amount(&price, currency));
    are_prices.then(|| names.zip(prices.map(signed)).collect())
}

/// Checks that a cell names a currency, or has other letters beside its number.
pub(crate) fn has_sign(cell: &Cell) -> bool {
    split(&cell.shown()).is_some_and(|parts| parts.has_sign())
}

/// A number with the text before and after it.
#[derive(Debug, PartialEq, Eq)]
struct PriceParts {
    before: String,
    number: String,
    behind: String,
}

impl PriceParts {
    fn has_sign(&self) -> bool {
        !self.before.trim().is_empty() || !self.behind.trim().is_empty()
    }
}

/// Splits a text before the first and after the last digit. A minus belongs to the number.
fn split(text: &str) -> Option<PriceParts> {
    let mut text: String = text.trim().chars().map(plain_digit).collect();
    if let Some(short) = NO_CENTS.iter().find_map(|end| text.strip_suffix(*end)) {
        text = short.to_owned();
    }
    let digit = |c: char| c.is_ascii_digit();
    let (first, last) = (text.find(digit)?, text.rfind(digit)?);
    let (mut before, behind) = (&text[..first], &text[last + 1..]);
    let mut number = text[first..=last].to_owned();
    // Spanish menus contain `12'50`.
    if let Some((whole, cents)) = number.rsplit_once(['\'', '\u{2019}', '\u{b4}'])
        && matches!(cents.len(), 1 | 2)
        && whole.chars().chain(cents.chars()).all(digit)
    {
        number = format!("{whole},{cents}");
    }
    // For example `12,- €`.
    let behind = NO_CENTS.iter().find_map(|end| behind.strip_prefix(*end)).unwrap_or(behind);
    // Allows `,50`, but not `Fr.50`.
    let cents = before.strip_suffix(['.', ',']).filter(|rest| !rest.ends_with(char::is_alphabetic));
    if let Some(rest) = cents {
        number.insert_str(0, "0.");
        before = rest;
    }
    let minus = ['-', '\u{2212}'];
    if before.contains(minus) {
        number.insert(0, '-');
    }
    // French menus contain `12€50`.
    let inside = number.find(['€', '$', '£']);
    if let Some(at) = inside {
        let mark = number[at..].chars().next()?;
        let cents = &number[at + mark.len_utf8()..];
        let whole = number[..at].chars().all(|c| c.is_ascii_digit());
        if !whole || cents.len() != 2 || !cents.chars().all(digit) {
            return None;
        }
        let number = format!("{}.{cents}", &number[..at]);
        return Some(PriceParts { before: mark.to_string(), number, behind: behind.to_owned() });
    }
    let before = before.replace(minus, "");
    Some(PriceParts { before, number, behind: behind.to_owned() })
}

/// Converts digits of other scripts and their decimal signs.
fn plain_digit(c: char) -> char {
    for zero in ['٠', '۰', '０', '०'] {
        let distance = u32::from(c).wrapping_sub(u32::from(zero));
        if let Some(digit) = char::from_digit(distance, 10) {
            return digit;
        }
    }
    match c {
        '\u{66b}' | '，' => ',',
        '．' => '.',
        c => c,
    }
}

pub(crate) fn is_date(text: &str, currency: &Currency) -> bool {
    let text = NO_CENTS.iter().find_map(|end| text.strip_suffix(*end)).unwrap_or(text);
    let has_digit = text.chars().any(|c| c.is_ascii_digit());
    let groups: Vec<&str> = text.split(['-', '/', '.', ':', ' ', 'T']).collect();
    let numbers = groups.iter().filter(|group| !group.is_empty());
    let numbers = numbers.take_while(|group| group.bytes().all(|byte| byte.is_ascii_digit()));
    let numbers: Vec<usize> = numbers.map(|group| group.len()).collect();
    // 2026-05-12, 12/05/26 or 12.05.2026: with a year, or with signs that prices do not have.
    let slashes = text.contains('/') || text.contains(':') || text.matches('-').count() == 2;
    let year_last = matches!(numbers.as_slice(), [1 | 2, 1 | 2, 4]);
    if numbers.len() >= 2 && (slashes || (year_last && !text.contains(' '))) {
        return true;
    }
    let bare = crate::text::bare(text);
    let mut words = bare.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let month = words.next().is_some_and(|word| {
        // NIS means April in Turkish and is also the currency of Israel.
        MONTHS.iter().any(|month| word.starts_with(month))
            && currency.named(word) != CurrencyMatch::Fits
    });
    has_digit && month && words.next().is_none()
}

/// Finds the decimal sign of a single number. `None` if it is ambiguous, as in `1.250`.
fn sure_sign(number: &str) -> Option<char> {
    let (points, commas) = (number.matches('.').count(), number.matches(',').count());
    let last = number.rfind(['.', ','])?;
    let sign = if number[last..].starts_with('.') { '.' } else { ',' };
    let behind = number.len() - last - 1;
    match (points, commas) {
        (1.., 1..) => Some(sign),
        // For example 1.250.000.
        (2.., 0) | (0, 2..) => {
            let threes = number.split(sign).skip(1).all(|group| group.len() == 3);
            threes.then_some(if sign == '.' { ',' } else { '.' })
        }
        _ if behind != 3 => Some(sign),
        // In 1250.000 and 0.500 the sign cannot separate thousands.
        _ if last > 3 || number.starts_with('0') => Some(sign),
        _ => None,
    }
}

/// Converts a number to an amount in the smallest unit of the currency, such as cents.
fn amount(number: &str, sign: Option<char>, currency: &Currency) -> Result<Money, String> {
    let (minus, number) = match number.strip_prefix('-') {
        Some(number) => (true, number),
        None => (false, number),
    };
    let no_price = || format!("{number} is no price; write an amount, as in 12.50");
    let sign = match sure_sign(number).or(sign) {
        Some(sign) => sign,
        None if !number.contains(['.', ',']) => '.',
        None if number.matches(['.', ',']).count() > 1 => return Err(no_price()),
        None => match (currency.is_thousands(), number.contains('.')) {
            (Some(true), true) | (Some(false), false) => ',',
            (Some(true), false) | (Some(false), true) => '.',
            (None, _) => {
                let whole: String = number.chars().filter(char::is_ascii_digit).collect();
                let small = number.replace(',', ".");
                return Err(format!("can be {whole} or {small}; write it with two decimals"));
            }
        },
    };
    let (whole, part) = number.rsplit_once(sign).unwrap_or((number, ""));
    let whole = without_thousands(whole, sign).ok_or_else(no_price)?;
    if !part.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(no_price());
    }
    let cents = cents(&whole, part, currency)?;
    match cents {
        0 => Ok(Money(0)),
        _ if minus => Err("the price is below 0".to_owned()),
        1..=AMOUNT => Ok(Money(cents)),
        _ => Err("the price is too high to be one".to_owned()),
    }
}

/// Removes separators of thousands. `None` if the groups do not have three digits.
fn without_thousands(whole: &str, sign: char) -> Option<String> {
    let between = |c: char| SPACES.contains(&c) || (c != sign && (c == '.' || c == ','));
    let groups: Vec<&str> = whole.split(between).collect();
    let digits = groups.iter().all(|group| group.bytes().all(|byte| byte.is_ascii_digit()));
    let (first, rest) = groups.split_first()?;
    let threes = rest.iter().all(|group| group.len() == 3);
    let fits = digits && !first.is_empty() && (rest.is_empty() || (threes && first.len() <= 3));
    fits.then(|| groups.concat())
}

/// Converts a number to the smallest unit of the currency, such as cents. Smaller fractions are
/// rejected, except for rounding errors of computers such as 12.499999.
fn cents(whole: &str, part: &str, currency: &Currency) -> Result<i64, String> {
    let decimals = currency.decimals;
    let (kept, rest) = part.split_at(part.len().min(decimals));
    // Prices such as 12.99 in a currency without decimals are rejected, because they are probably
    // in another currency.
    let is_computed = rest.len() > 3;
    let up = is_computed && rest.starts_with("99");
    let is_none = rest.trim_end_matches('0').is_empty() || (is_computed && rest.starts_with("00"));
    if !up && !is_none {
        let own = &currency.code;
        return Err(format!("has more than the {decimals} decimals of {own}"));
    }
    let digits = format!("{whole}{kept:0<decimals$}");
    // Numbers that are too large are rejected later as too high.
    let cents: i64 = digits.parse().unwrap_or(i64::MAX);
    Ok(cents.saturating_add(i64::from(up)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(cell: &Cell, sign: Option<char>, city: &str) -> Result<i64, String> {
        match read(cell, sign, &Currency::new(city, None).unwrap())? {
            Price::Amount(price) => Ok(price.0),
            other @ (Price::Foreign(_) | Price::Open | Price::ByWeight) => {
                Err(format!("{other:?}"))
            }
        }
    }

    #[test]
    fn common_notations_of_prices_are_read() {
        let cases = [
            ("12.6", 1260),
            ("4.00E+00", 400),
            ("1,25e+1", 1250),
            ("12.6 EUR", 1260),
            ("EUR 12.60", 1260),
            ("€12", 1200),
            ("12,50 €", 1250),
            ("12,50\u{a0}€", 1250),
            ("12€50", 1250),
            ("12,-", 1200),
            ("12,- €", 1200),
            ("12.–", 1200),
            ("250/-", 25_000),
            ("250.50/-", 25_050),
            ("250/= EUR", 25_000),
            ("12'50 €", 1250),
            ("12’5", 1250),
            (",50", 50),
            ("0.0", 0),
            ("0,50", 50),
            ("1.250,00", 125_000),
            ("1,250.00", 125_000),
            ("1 250,00", 125_000),
            ("1'250.50", 125_050),
            ("1’250.50", 125_050),
            ("999.999,00", 99_999_900),
            ("Fr.50", 5000),
            ("12.5000", 1250),
            ("12.499999", 1250),
            ("12.600000381469727", 1260),
            ("0.500", 50),
            ("１２.５０", 1250),
            ("١٢٫٥٠", 1250),
        ];
        for (text, expected) in cases {
            let city = if text.starts_with("Fr") { "CHF" } else { "EUR" };
            assert_eq!(said(&Cell::text(text), None, city), Ok(expected), "{text}");
        }
    }

    #[test]
    fn invalid_prices_are_rejected_with_a_reason() {
        let cases = [
            ("Variable", "Open"),
            ("según mercado", "Open"),
            ("S/M", "Open"),
            ("soon", "\"soon\" is no price"),
            ("12. Mai", "made a date"),
            ("Dec-50", "made a date"),
            ("05.Dez", "made a date"),
            ("12-May", "made a date"),
            ("12/05/2026", "made a date"),
            ("12.05.2026", "made a date"),
            ("2026-05-12 00:00:00", "made a date"),
            ("12:50", "made a date"),
            ("=B2*1.2", "formula"),
            ("-3,50", "below 0"),
            ("12.3456", "more than the 2 decimals"),
            ("12.5 USD", "Foreign(\"USD\")"),
            ("¥1,250", "Foreign(\"JPY\")"),
            ("5-7 USD", "is no price"),
            ("5-7", "is no price"),
            ("12,50 / 15,00", "is no price"),
            ("4e50", "is no price"),
            ("4.00E+12", "too high"),
            ("130/229", "name their sizes"),
            ("999999999", "too high"),
            ("1.250", "can be 1250 or 1.250"),
            ("12 50", "is no price"),
        ];
        for (text, expected) in cases {
            let why = said(&Cell::text(text), None, "EUR").unwrap_err();
            assert!(why.contains(expected), "{text}: {why}");
        }
    }

    #[test]
    fn decimal_sign_follows_from_the_other_prices_of_a_column() {
        let sign = |texts: &[&str]| {
            let cells: Vec<Cell> = texts.iter().map(|text| Cell::text(*text)).collect();
            decimal_sign(cells.iter())
        };
        assert_eq!(sign(&["1.250", "12,50", ""]), Some(','));
        assert_eq!(sign(&["1.250", "12.50"]), Some('.'));
        assert_eq!(sign(&["1.250", "7"]), None);
        assert_eq!(sign(&["12.50", "12,50"]), None, "they disagree");
        assert_eq!(sign(&["990.000", "2500.000"]), Some('.'), "three decimals");
        assert_eq!(said(&Cell::text("1.250"), Some(','), "EUR"), Ok(125_000));
        assert_eq!(said(&Cell::text("1.250"), Some('.'), "EUR"), Ok(125));
    }

    #[test]
    fn prices_have_the_decimals_of_their_currency() {
        assert_eq!(said(&Cell::text("1,250"), None, "JPY"), Ok(1250));
        assert_eq!(said(&Cell::text("1.250.000"), None, "JPY"), Ok(1_250_000));
        assert_eq!(said(&Cell::text("12 NIS"), None, "ILS"), Ok(1200));
        assert_eq!(said(&Cell::text("¥ 1.250"), None, "JPY"), Ok(1250));
        assert_eq!(said(&Cell::Number(1250.0), None, "JPY"), Ok(1250));
        assert_eq!(said(&Cell::text("12.5"), None, "KWD"), Ok(12_500));
        for wrong in ["12.5", "12.99"] {
            assert!(said(&Cell::text(wrong), None, "JPY").is_err(), "{wrong}");
        }
        assert_eq!(said(&Cell::text("1.250"), None, "KWD"), Ok(1250));
        assert_eq!(said(&Cell::text("25.000"), None, "IDR"), Ok(2_500_000));
        assert_eq!(said(&Cell::text("2,500"), None, "HUF"), Ok(250_000));
    }

    #[test]
    fn numbers_of_workbooks_are_read_exactly() {
        let cases = [(12.5, 1250), (12.499999, 1250), (1250.0, 125_000), (0.1 + 0.2, 30)];
        for (number, expected) in cases {
            assert_eq!(said(&Cell::Number(number), Some(','), "EUR"), Ok(expected), "{number}");
        }
        for (cell, expected) in [
            (Cell::Date(String::new()), "made a date"),
            (Cell::Formula, "no result"),
            (Cell::Error, "error"),
            (Cell::Empty, "missing"),
            (Cell::Number(f64::NAN), "no price"),
        ] {
            let why = said(&cell, None, "EUR").unwrap_err();
            assert!(why.contains(expected), "{cell:?}: {why}");
        }
    }
}
