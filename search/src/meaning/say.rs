//! Describes to users how a query was understood.

use super::concept::Concept;
use super::data::{Condition, Kind};
use super::lexicon::LEXICON;
use super::names::How;
use super::understand::{Filter, Meaning, Sort};
use std::collections::BTreeMap;

impl Meaning {
    /// Description in a language, with the city's currency, such as "pizza, vegan, up to 10.00
    /// EUR". Guessed concepts have a question mark. Empty if the query names no concept and no
    /// filter.
    pub fn said(&self, language: &str, currency: &str) -> String {
        self.said_with(language, currency, |_| true)
    }

    /// Description as in [`Self::said`], with only those filters that apply to the answer.
    pub(crate) fn said_with(
        &self,
        language: &str,
        currency: &str,
        applies: impl Fn(Filter) -> bool,
    ) -> String {
        let language = language.get(..2).unwrap_or("en");
        let written = self.parts.iter().filter_map(|part| part.senses.first());
        let written = written.filter(|sense| sense.concept.kind() != Kind::Brand);
        let mut said: Vec<_> = written
            .map(|sense| {
                let mark = if sense.how == How::Written { "" } else { "?" };
                format!("{}{mark}", sense.concept.title(language))
            })
            .collect();
        let filters = self.filters.iter().filter(|(filter, _)| applies(*filter));
        said.extend(filters.map(|(filter, _)| filter.said(language, currency)));
        let guessed = self.guessed.iter().map(|(filter, _)| filter.said(language, currency) + "?");
        said.extend(guessed);
        said.dedup();
        said.extend(self.sort.map(|sort| sort.said(language).to_owned()));
        said.join(", ")
    }
}

impl Filter {
    /// Description of a filter in a language, such as "without nuts".
    pub fn said(&self, language: &str, currency: &str) -> String {
        let said = &LEXICON.said;
        match self {
            Self::Diet(asked) => {
                title(|concept| concept.diet() == Some(*asked), language).to_owned()
            }
            Self::FreeOf(allergen) => {
                // Uses the widest name: "without nuts" for a query with "without walnuts".
                let is = |concept: &Concept| concept.record().allergen == Some(*allergen);
                let widest = |concept: &Concept| {
                    is(concept)
                        && !concept.record().parents.iter().any(|parent| is(&Concept(*parent)))
                };
                filled(&said.without, language, title(widest, language))
            }
            Self::Without(concept) => filled(&said.without, language, concept.title(language)),
            Self::UpTo(money) => {
                let amount = format!("{} {currency}", money.in_units(currency));
                filled(&said.up_to, language, &amount)
            }
            Self::Minutes(minutes) => filled(&said.minutes, language, &minutes.to_string()),
            Self::NoAlcohol => of(Condition::NoAlcohol, language).to_owned(),
            Self::OpenNow => of(Condition::OpenNow, language).to_owned(),
            Self::Delivery => of(Condition::Delivery, language).to_owned(),
            Self::FreeDelivery => of(Condition::FreeDelivery, language).to_owned(),
            Self::Pickup => of(Condition::Pickup, language).to_owned(),
            Self::Offers => of(Condition::Offers, language).to_owned(),
        }
    }
}

impl Sort {
    /// Description of a sort order in a language.
    pub fn said(self, language: &str) -> &'static str {
        let asked = match self {
            Self::Cheapest => Condition::Cheapest,
            Self::Fastest => Condition::Fastest,
            Self::Nearest => Condition::Near,
            Self::Best => Condition::Best,
        };
        of(asked, language)
    }
}

fn of(asked: Condition, language: &str) -> &'static str {
    title(|concept| concept.record().asked == Some(asked), language)
}

fn title(is: impl Fn(&Concept) -> bool, language: &str) -> &'static str {
    Concept::all().find(is).map_or("", |concept| concept.title(language))
}

fn filled(patterns: &BTreeMap<String, String>, language: &str, with: &str) -> String {
    let pattern = patterns.get(language).or_else(|| patterns.get("en"));
    pattern.map_or_else(|| with.to_owned(), |pattern| pattern.replace("{}", with))
}
