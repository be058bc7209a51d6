//! Finds the details that a message names: its figures, the words of a chat, or a decision.

use super::People;
use crate::languages::Wording;
use crate::notices::labels::Label;
use crate::notices::placeholders::{Placeholders, day_and_time, time_of_day, written};
use api::orders::corrections::Phrase;
use api::texts::one_line;
use domain::correction::MessageParty;
use domain::decision::Matter;
use domain::moderation::BanSubject;
use domain::notice::{Channel, Notice, NoticeDetails, NoticeKind};
use domain::order::Order;
use domain::time::Timestamp;

/// Most letters of a chat message in a text message, which is paid by its length.
const SMS_LETTERS: usize = 100;

impl People<'_> {
    /// Collects the values for the placeholders of a message's text. `later` is the time that the
    /// order is scheduled for.
    pub(super) fn blanks(
        &self,
        about: &NoticeDetails,
        restaurant: String,
        later: Option<Timestamp>,
    ) -> Placeholders {
        let time_zone = &self.facts.time_zone;
        let time = about.moment.map(|at| time_of_day(at, self.now, time_zone));
        let number = about.order_id.map(|id| match later {
            Some(at) => format!("{} ({})", id.number(), day_and_time(at, time_zone)),
            None => id.number(),
        });
        Placeholders {
            number: number.unwrap_or_default(),
            restaurant,
            amount: about.amount.map(|amount| (amount, self.facts.currency.clone())),
            time: time.unwrap_or_default(),
            ..Placeholders::default()
        }
    }

    /// Says who has written what. `None` for other kinds, and if the words are deleted.
    pub(super) fn chat_text(
        &self,
        notice: &Notice,
        order: &Order,
        language: &Wording,
    ) -> Option<String> {
        let to = [
            (NoticeKind::OrderMessage, MessageParty::Customer),
            (NoticeKind::CourierMessage, MessageParty::Courier),
            (NoticeKind::OperatorsMessage, MessageParty::Desk),
        ];
        let (_, to) = to.into_iter().find(|(kind, _)| *kind == notice.kind)?;
        let all = &order.corrections.messages;
        let message = all.iter().rfind(|it| it.to == to && it.at == notice.at)?;
        let content = self.vault.open(message.author, &message.content)?;
        let (text, phrase): (Option<String>, Option<Phrase>) =
            serde_json::from_str(&content).ok()?;
        let words = text.as_deref().or(phrase.map(|it| phrase_label(it).text(language)))?;
        let mut words = one_line(words);
        if notice.channel == Channel::Sms && words.chars().count() > SMS_LETTERS {
            words = words.chars().take(SMS_LETTERS).chain("...".chars()).collect();
        }
        let sender = match message.from {
            MessageParty::Customer => Label::Customer,
            MessageParty::Courier => Label::CourierApp,
            MessageParty::Desk => Label::Support,
        };
        Some(format!("{} ({}): {words}", sender.text(language), order.id.number()))
    }

    /// Names the decision of a message. `None` if its kind has a text of its own.
    pub(super) fn decision_title(
        &self,
        notice: &Notice,
        language: &Wording,
    ) -> Result<Option<String>, storage::Error> {
        let Some(decision) = self.decision(&notice.about)? else { return Ok(None) };
        let label = match decision.matter {
            Matter::Ban { of: BanSubject::Account(_), .. } => Label::AccountBan,
            Matter::Ban { of: BanSubject::Restaurant(_), .. } => Label::RestaurantBan,
            Matter::Ban { of: BanSubject::Courier(_), .. } => Label::CourierBan,
            Matter::Ban { of: BanSubject::Device(_), .. } => Label::DeviceBan,
            Matter::Ban { of: BanSubject::Card(_), .. } => Label::CardBan,
            Matter::Quarantine { .. } => Label::Quarantine,
            Matter::Hidden(_) => Label::ContentHidden,
            Matter::Fraud(_) => Label::OrderRefused,
            Matter::Pay { amount, .. } => {
                let amount = written(amount, &self.facts.currency, language);
                return Ok(Some(format!("{}: {amount}", Label::PayWithheld.text(language))));
            }
            Matter::Measure { .. }
            | Matter::Application
            | Matter::Commission { .. }
            | Matter::Report { .. } => return Ok(None),
        };
        Ok(Some(label.text(language).to_owned()))
    }
}

/// Removes digits and signs from a name, so that it carries no link or number to a stranger.
pub(super) fn only_words(name: &str) -> String {
    let words = name.split(|it: char| !it.is_alphabetic() && !"'’&".contains(it));
    Vec::from_iter(words.filter(|it| !it.is_empty())).join(" ")
}

fn phrase_label(phrase: Phrase) -> Label {
    match phrase {
        Phrase::AtDoor => Label::AtDoor,
        Phrase::BackEntrance => Label::BackEntrance,
        Phrase::CannotFind => Label::CannotFind,
        Phrase::RunningLate => Label::RunningLate,
        Phrase::ComingDown => Label::ComingDown,
        Phrase::BellBroken => Label::BellBroken,
        Phrase::PleaseCall => Label::PleaseCall,
        Phrase::Understood => Label::Understood,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn name_for_a_stranger_has_no_link_and_no_number() {
        assert_eq!(super::only_words("Inês & Zé: win.example/7 0900-1"), "Inês & Zé win example");
    }
}
