//! Chooses the words of a paper by its language, and formats its numbers and dates.

use super::Sheet;
use super::words::{self, Phrase};
use domain::calendar::LocalDate;
use domain::country::Country;
use domain::money::{Currency, Money};
use domain::paper::Paper;
use std::collections::BTreeMap;

/// Regions that write Spanish with a decimal point.
const SPANISH_WITH_POINT: &[&str] =
    &["419", "do", "gt", "hn", "mx", "ni", "pa", "pe", "pr", "sv", "us"];
const NO_BREAK_SPACE: char = '\u{A0}';

/// Way to write a day.
#[derive(Clone, Copy, Debug)]
enum DateForm {
    /// `31 Dec 2026`. English names the month, since its readers disagree about the order.
    DayFirst,
    /// `Dec 31, 2026`.
    MonthFirst,
    /// Day, month and year as digits, with this separator.
    Digits(char),
}

/// Language, formats and currency of a paper.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Locale<'a> {
    /// Place of the language in a [`Phrase`].
    language: usize,
    /// Separator of thousands.
    group: char,
    /// Separator of decimals.
    pub(crate) point: char,
    date: DateForm,
    currency: Currency,
    /// Texts of a language pack, by their names.
    own: Option<&'a BTreeMap<String, String>>,
    /// `None` for papers that use the words of the European Union.
    country: Option<&'static Country>,
}

/// Lists the built-in texts of papers in a language, with their names in language packs. The
/// places of values are numbered, so that a translation can order them.
pub fn paper_texts(tag: &str) -> Vec<(String, String)> {
    let language = words::LANGUAGES.iter().position(|it| *it == tag).unwrap_or(0);
    let numbered = |phrase: Phrase| {
        let text = phrase[language].to_owned();
        let places = 0..text.matches("{}").count();
        places.fold(text, |text, at| text.replacen("{}", &format!("{{{at}}}"), 1))
    };
    let used = words::ALL.iter().filter(|(name, phrase)| name_of(phrase) == Some(name));
    used.map(|&(name, phrase)| (name.to_owned(), numbered(phrase))).collect()
}

/// Finds the name of a phrase in language packs. Equal phrases share the first one's.
fn name_of(phrase: Phrase) -> Option<&'static str> {
    words::ALL.iter().find(|it| it.1 == phrase).map(|it| it.0)
}

impl<'a> Locale<'a> {
    pub(crate) fn of(Sheet { paper, wording, .. }: &'a Sheet<'_>) -> Self {
        let Paper { language, currency, .. } = paper;
        let (own, country) = (wording.as_ref().map(|it| &it.words), paper.customs());
        let locale = Self { own, country, ..Self::new(language, *currency) };
        let mark = |phrase| locale.own(phrase)?.parse().ok();
        let group =
            mark(words::THOUSANDS_MARK).map(|it| if it == ' ' { NO_BREAK_SPACE } else { it });
        let point = mark(words::DECIMAL_MARK).unwrap_or(locale.point);
        Self { point, group: group.unwrap_or(locale.group), ..locale }
    }

    fn own(self, phrase: Phrase) -> Option<&'a str> {
        self.own?.get(name_of(phrase)?).map(String::as_str)
    }

    /// Returns the tag of the language in which a paper with this tag is written.
    pub(super) fn tag(self, of_paper: &'a str) -> &'a str {
        if self.own(words::TOTAL).is_some() { of_paper } else { words::LANGUAGES[self.language] }
    }

    /// Writes a tax number with its name.
    pub(super) fn tax_number(self, number: &str) -> String {
        match self.country.and_then(|it| it.tax_number_name) {
            Some(name) => format!("{name}: {number}"),
            None => self.fill(words::VAT_ID, &[number]),
        }
    }

    /// Reads a BCP 47 tag. An unknown language becomes English.
    pub(crate) fn new(tag: &str, currency: Currency) -> Self {
        let tag = tag.to_ascii_lowercase();
        let mut parts = tag.split(['-', '_']);
        let name = parts.next().unwrap_or_default();
        // A part of four letters names a script.
        let region = parts.find(|part| part.len() != 4).unwrap_or_default();
        let slashes = DateForm::Digits('/');
        let (group, point, date) = match (name, region) {
            ("de", "ch" | "li") => ('’', '.', DateForm::Digits('.')),
            ("de", _) => ('.', ',', DateForm::Digits('.')),
            ("es", _) if SPANISH_WITH_POINT.contains(&region) => (',', '.', slashes),
            ("es", _) | ("pt", "" | "br") => ('.', ',', slashes),
            ("fr" | "pt", _) => (NO_BREAK_SPACE, ',', slashes),
            ("en", "us") => (',', '.', DateForm::MonthFirst),
            _ => (',', '.', DateForm::DayFirst),
        };
        let language = words::LANGUAGES.iter().position(|it| *it == name).unwrap_or(0);
        Self { language, group, point, date, currency, own: None, country: None }
    }

    pub(crate) fn word(self, phrase: Phrase) -> &'a str {
        let tax = self.country.filter(|_| phrase == words::TAX).and_then(|it| it.tax_name);
        self.own(phrase).or(tax).unwrap_or(phrase[self.language])
    }

    /// Puts values in the places of a phrase: `{}`, or `{0}` in a pack. Braces in the values stay.
    pub(crate) fn fill(self, phrase: Phrase, values: &[&str]) -> String {
        let mut parts = self.word(phrase).split('{');
        let first = parts.next().unwrap_or_default().to_owned();
        parts.enumerate().fold(first, |text, (next, part)| {
            let (place, rest) = part.split_once('}').unwrap_or_default();
            text + values.get(place.parse().unwrap_or(next)).unwrap_or(&"") + rest
        })
    }

    pub(crate) fn currency(&self) -> &str {
        self.currency.as_str()
    }

    /// Formats an amount without its currency.
    pub(crate) fn amount(self, amount: Money) -> String {
        self.number(&amount.in_units(self.currency()))
    }

    /// Formats an amount with the code of its currency.
    pub(crate) fn money(self, amount: Money) -> String {
        format!("{}{NO_BREAK_SPACE}{}", self.amount(amount), self.currency())
    }

    /// Formats a tax rate in percent, with as many decimals as it has.
    pub(crate) fn rate(self, millionths: i64) -> String {
        let (sign, size) = (if millionths < 0 { "-" } else { "" }, millionths.unsigned_abs());
        let plain = format!("{sign}{}.{:04}", size / 10_000, size % 10_000);
        let number = self.number(plain.trim_end_matches('0').trim_end_matches('.'));
        self.fill(words::PERCENT, &[&number])
    }

    /// Puts the local separators into a number such as `-1234.50`.
    fn number(self, plain: &str) -> String {
        let (whole, decimals) = plain.split_once('.').unwrap_or((plain, ""));
        let mut text = String::new();
        for (at, digit) in whole.char_indices() {
            text.push(digit);
            let left = whole.len() - at - 1;
            if digit != '-' && left > 0 && left % 3 == 0 {
                text.push(self.group);
            }
        }
        if decimals.is_empty() { text } else { format!("{text}{}{decimals}", self.point) }
    }

    pub(crate) fn date(self, date: LocalDate) -> String {
        let (year, month) = (date.year(), month_number(date));
        let day = date.days_since(date.month_start()) + 1;
        let name = || self.word(words::MONTHS[month - 1]).chars().take(3).collect::<String>();
        match self.date {
            _ if self.own(words::DATE_FORMAT).is_some() => {
                let [day, month] = [format!("{day:02}"), format!("{month:02}")];
                self.fill(words::DATE_FORMAT, &[&day, &month, &year.to_string()])
            }
            DateForm::DayFirst => format!("{day} {} {year}", name()),
            DateForm::MonthFirst => format!("{} {day}, {year}", name()),
            DateForm::Digits(mark) => format!("{day:02}{mark}{month:02}{mark}{year}"),
        }
    }

    /// Names the month of a day, with its year.
    pub(crate) fn month(self, date: LocalDate) -> String {
        let name = self.word(words::MONTHS[month_number(date) - 1]);
        self.fill(words::MONTH_OF_YEAR, &[name, &date.year().to_string()])
    }
}

fn month_number(date: LocalDate) -> usize {
    let month = date.to_string().rsplit('-').nth(1).and_then(|it| it.parse().ok());
    month.expect("a date is written as year-month-day")
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    #[test]
    fn numbers_and_dates_follow_language_region_and_currency() {
        let day: LocalDate = "2026-03-07".parse().unwrap();
        let line = |case: &str| {
            let (tag, currency) = case.split_once(' ').unwrap();
            let it = Locale::new(tag, currency.to_owned().try_into().unwrap());
            let [large, small] = [it.money(Money(123_456_789)), it.amount(Money(-12_345))];
            let rates = [0, 55_000, 100_000, 88_750].map(|rate| it.rate(rate)).join(" ");
            format!("{tag}: {large} | {small} | {rates} | {} | {}\n", it.date(day), it.month(day))
        };
        let cases = "en GBP,en-US USD,de EUR,DE_ch CHF,es EUR,es-Latn-MX MXN,fr EUR,pt BRL,\
                     pt-PT EUR,ja JPY,ar-KW KWD, EUR";
        let all: String = cases.split(',').map(line).collect();
        expect![[r#"
            en: 1,234,567.89_GBP | -123.45 | 0% 5.5% 10% 8.875% | 7 Mar 2026 | March 2026
            en-US: 1,234,567.89_USD | -123.45 | 0% 5.5% 10% 8.875% | Mar 7, 2026 | March 2026
            de: 1.234.567,89_EUR | -123,45 | 0_% 5,5_% 10_% 8,875_% | 07.03.2026 | März 2026
            DE_ch: 1’234’567.89_CHF | -123.45 | 0_% 5.5_% 10_% 8.875_% | 07.03.2026 | März 2026
            es: 1.234.567,89_EUR | -123,45 | 0_% 5,5_% 10_% 8,875_% | 07/03/2026 | marzo de 2026
            es-Latn-MX: 1,234,567.89_MXN | -123.45 | 0_% 5.5_% 10_% 8.875_% | 07/03/2026 | marzo de 2026
            fr: 1_234_567,89_EUR | -123,45 | 0_% 5,5_% 10_% 8,875_% | 07/03/2026 | mars 2026
            pt: 1.234.567,89_BRL | -123,45 | 0% 5,5% 10% 8,875% | 07/03/2026 | março de 2026
            pt-PT: 1_234_567,89_EUR | -123,45 | 0% 5,5% 10% 8,875% | 07/03/2026 | março de 2026
            ja: 123,456,789_JPY | -12,345 | 0% 5.5% 10% 8.875% | 7 Mar 2026 | March 2026
            ar-KW: 123,456.789_KWD | -12.345 | 0% 5.5% 10% 8.875% | 7 Mar 2026 | March 2026
            : 1,234,567.89_EUR | -123.45 | 0% 5.5% 10% 8.875% | 7 Mar 2026 | March 2026
        "#]].assert_eq(&all.replace(NO_BREAK_SPACE, "_"));
    }

    #[test]
    fn braces_in_a_value_are_not_filled() {
        let locale = Locale::new("en", "EUR".to_owned().try_into().unwrap());
        assert_eq!(locale.fill(words::PAGE, &["{}", "2"]), "Page {} of 2");
    }
}
