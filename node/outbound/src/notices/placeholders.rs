//! Fills the placeholders in the texts of messages. Writes amounts and times as usual in each
//! language.

use super::labels::Label;
use super::texts::text;
use crate::languages::{Language, Wording};
use domain::calendar::{LocalDate, local_minute};
use domain::money::{Money, decimals};
use domain::notice::NoticeKind;
use domain::time::Timestamp;

/// Maximum length of a restaurant's name in a message.
const NAME_LETTERS: usize = 30;

/// Values for the placeholders in the text of a message.
#[derive(Clone, Debug, Default)]
pub(crate) struct Placeholders {
    /// Short number of the order, with date and time if it is scheduled.
    pub number: String,
    /// Name of the restaurant.
    pub restaurant: String,
    /// Amount and currency code.
    pub amount: Option<(Money, String)>,
    /// Time of day in the city.
    pub time: String,
    /// Rates of a commission, in millionths.
    pub rates: Vec<i64>,
    /// Title of a decision.
    pub decision: String,
}

fn name_in_packs(kind: NoticeKind) -> String {
    format!("message.{}", kind.name())
}

/// Lists the texts of all messages and labels, with their names in packs.
pub fn message_texts(language: Language) -> Vec<(String, &'static str)> {
    let messages = NoticeKind::ALL.iter().map(|kind| (name_in_packs(*kind), text(*kind, language)));
    messages.chain(Label::all(language)).collect()
}

/// Returns the text with all placeholders filled.
pub(crate) fn filled(kind: NoticeKind, language: &Wording, blanks: &Placeholders) -> String {
    let restaurant = short_name(&blanks.restaurant);
    let amount = match &blanks.amount {
        Some((money, currency)) => written(*money, currency, language),
        None => String::new(),
    };
    let percent = |rate: &i64| {
        let number = format!("{}.{:04}", rate / 10_000, rate % 10_000);
        let number = number.trim_end_matches('0').trim_end_matches('.');
        format!("{} %", number.replace('.', Label::DecimalMark.text(language)))
    };
    let rate = Vec::from_iter(blanks.rates.iter().map(percent)).join(" / ");
    let mut out = String::new();
    let mut rest = language.text(&name_in_packs(kind), |it| text(kind, it));
    // Each placeholder is replaced once, so a name that looks like a placeholder stays unchanged.
    while let Some((before, after)) = rest.split_once('{') {
        let Some((place, after)) = after.split_once('}') else { break };
        out += before;
        out += match place {
            "number" => &blanks.number,
            "restaurant" => &restaurant,
            "amount" => &amount,
            "time" => &blanks.time,
            "rate" => &rate,
            "decision" => &blanks.decision,
            _ => "",
        };
        rest = after;
    }
    out + rest
}

fn short_name(name: &str) -> String {
    if name.chars().count() <= NAME_LETTERS {
        return name.to_owned();
    }
    let mut short: String = name.chars().take(NAME_LETTERS - 1).collect();
    short.truncate(short.trim_end().len());
    short + "…"
}

/// Formats a time as hours and minutes, with the date if it is not today. The time zone is an IANA
/// name.
pub(crate) fn time_of_day(at: Timestamp, now: Timestamp, time_zone: &str) -> String {
    let day = LocalDate::of(at, time_zone);
    match day == LocalDate::of(now, time_zone) {
        true => hour(at, time_zone),
        false => day_and_time(at, time_zone),
    }
}

/// Formats a time with its date, for texts that are also read on later days.
pub(crate) fn day_and_time(at: Timestamp, time_zone: &str) -> String {
    let day = LocalDate::of(at, time_zone).map(|day| format!("{day} "));
    day.unwrap_or_default() + &hour(at, time_zone)
}

fn hour(at: Timestamp, time_zone: &str) -> String {
    let minute = local_minute(at, time_zone);
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// Formats an amount in a language.
pub fn written(money: Money, currency: &str, language: &Wording) -> String {
    let decimals = decimals(currency);
    let sign = if money.0 < 0 { "-" } else { "" };
    let digits = format!("{:0width$}", money.0.unsigned_abs(), width = decimals + 1);
    let (whole, part) = digits.split_at(digits.len() - decimals);
    let (point, comma) = (Label::DecimalMark.text(language), Label::ThousandsMark.text(language));
    let point = if decimals == 0 { "" } else { point };
    let number = format!("{}{point}{part}", grouped(whole, comma));
    let symbol = match currency {
        "EUR" => Some("€"),
        "USD" => Some("$"),
        "GBP" => Some("£"),
        "BRL" => Some("R$"),
        "JPY" => Some("¥"),
        _ => None,
    };
    let pattern = match (Label::Amount.own(language), language.base, symbol) {
        (Some(own), ..) => own,
        (None, Language::En, None) | (None, Language::Pt, Some("R$")) => "{currency} {amount}",
        (None, ..) => Label::Amount.text(language),
    };
    let shown =
        pattern.replace("{currency}", symbol.unwrap_or(currency)).replace("{amount}", &number);
    format!("{sign}{shown}")
}

fn grouped(whole: &str, comma: &str) -> String {
    let mut out = String::new();
    for (place, digit) in whole.chars().enumerate() {
        if place > 0 && (whole.len() - place).is_multiple_of(3) {
            out += comma;
        }
        out.push(digit);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn blanks() -> Placeholders {
        Placeholders {
            decision: "Pay withheld: 1.234,50 EUR".to_owned(),
            number: "K7P2".to_owned(),
            restaurant: "Restaurante Casa Marisol do Porto Velho".to_owned(),
            amount: Some((Money(1_234_567), "EUR".to_owned())),
            time: "2026-12-24 22:45".to_owned(),
            rates: vec![125_000, 80_000],
        }
    }

    #[test]
    fn message_texts_are_short_and_complete_in_every_language() {
        for kind in NoticeKind::ALL {
            let places = |language| {
                let text = text(*kind, language);
                let mut places: Vec<_> = text.split('{').skip(1).collect();
                places.iter_mut().for_each(|place| *place = place.split('}').next().unwrap());
                places.sort_unstable();
                places.iter().map(|place| (*place).to_owned()).collect::<Vec<_>>()
            };
            for language in Language::ALL {
                let said = filled(*kind, &language.into(), &blanks());
                let name = kind.name();
                assert!(!said.contains(['{', '}']), "{name} in {language:?}: {said}");
                assert!(said.chars().count() <= 140, "{name} in {language:?}: {said}");
                let later =
                    Placeholders { number: "K7P2 (2026-12-24 13:00)".to_owned(), ..blanks() };
                let said = filled(*kind, &language.into(), &later);
                assert!(said.chars().count() <= 160, "{name} in {language:?}: {said}");
                for place in places(language) {
                    let known = ["amount", "decision", "number", "rate", "restaurant", "time"];
                    assert!(known.contains(&place.as_str()), "{name} in {language:?}: {place}");
                }
            }
            // Amount and order number must appear in every language.
            for language in Language::ALL {
                let said: Vec<_> = places(language);
                for place in ["amount", "number"] {
                    let english = places(Language::En).iter().any(|known| known == place);
                    assert_eq!(said.iter().any(|known| known == place), english, "{kind:?}");
                }
            }
        }
    }

    #[test]
    fn placeholder_syntax_inside_a_restaurant_name_is_left_as_literal_text() {
        let restaurant = "{amount} & Sons".to_owned();
        let said = filled(
            NoticeKind::OrderReady,
            &Language::En.into(),
            &Placeholders { restaurant, ..blanks() },
        );
        assert_eq!(said, "Order K7P2 waits for you at {amount} & Sons.");
        assert_eq!(
            short_name("Restaurante Casa Marisol do Porto"),
            "Restaurante Casa Marisol do P…"
        );
    }

    #[test]
    fn amounts_are_formatted_for_each_language() {
        let all = |money, currency: &str| {
            Language::ALL
                .map(|language| written(Money(money), currency, &language.into()))
                .join(" | ")
        };
        expect_test::expect![[r#"
            €12.50 | 12,50 € | 12,50 € | 12,50 € | 12,50 €
            -€0.05 | -0,05 € | -0,05 € | -0,05 € | -0,05 €
            $1,234,567.89 | 1.234.567,89 $ | 1.234.567,89 $ | 1.234.567,89 $ | 1 234 567,89 $
            R$12.00 | 12,00 R$ | 12,00 R$ | R$ 12,00 | 12,00 R$
            ¥1,200 | 1.200 ¥ | 1.200 ¥ | 1.200 ¥ | 1 200 ¥
            CHF 7.00 | 7,00 CHF | 7,00 CHF | 7,00 CHF | 7,00 CHF
        "#]]
        .assert_eq(&format!(
            "{}\n{}\n{}\n{}\n{}\n{}\n",
            all(1_250, "EUR"),
            all(-5, "EUR"),
            all(123_456_789, "USD"),
            all(1_200, "BRL"),
            all(1_200, "JPY"),
            all(700, "CHF")
        ));
    }

    #[test]
    fn time_on_another_day_includes_the_date() {
        let now: Timestamp = "2026-03-02T22:30:00Z".parse().unwrap();
        let said = |minutes: i64| time_of_day(now.plus_ms(minutes * 60_000), now, "Europe/Madrid");
        assert_eq!([said(0), said(29), said(30)], ["23:30", "23:59", "2026-03-03 00:00"]);
        assert_eq!(day_and_time(now, "Europe/Madrid"), "2026-03-02 23:30");
    }

    #[test]
    fn unsupported_language_falls_back_to_the_next_one() {
        let of = |tags: &[&str]| Language::first_of(tags.iter().copied());
        assert_eq!(of(&["pt-BR", "de"]), Language::Pt);
        assert_eq!(of(&["eu", "es-ES"]), Language::Es);
        assert_eq!(of(&["eu"]), Language::En);
        assert_eq!(of(&[]), Language::En);
    }

    #[test]
    fn message_omits_the_date_only_if_it_is_today_in_the_time_zone_of_the_city() {
        for (zone, now, at, said) in [
            // Lunch tomorrow, at the same hour as now.
            ("Europe/Madrid", "2026-03-02T12:00:00Z", "2026-03-03T12:00:00Z", "2026-03-03 13:00"),
            // The same day of the next month.
            ("Europe/Madrid", "2026-02-02T12:00:00Z", "2026-03-02T12:00:00Z", "2026-03-02 13:00"),
            // The clocks are set forward in the night between.
            ("Europe/Madrid", "2026-03-28T12:00:00Z", "2026-03-29T11:00:00Z", "2026-03-29 13:00"),
            // Another day in UTC, but not in the city.
            ("America/Lima", "2026-03-02T23:00:00Z", "2026-03-03T01:00:00Z", "20:00"),
            // The same day in UTC, but another year in the city.
            ("Asia/Tokyo", "2026-12-31T14:00:00Z", "2026-12-31T15:30:00Z", "2027-01-01 00:30"),
            // A message that is sent late.
            ("Europe/Madrid", "2026-03-03T07:00:00Z", "2026-03-02T21:00:00Z", "2026-03-02 22:00"),
        ] {
            assert_eq!(time_of_day(at.parse().unwrap(), now.parse().unwrap(), zone), said, "{at}");
        }
    }
}
