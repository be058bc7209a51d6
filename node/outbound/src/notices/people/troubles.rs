//! Writes the messages about a trouble of the city to its operators.

use super::{Addressee, People};
use crate::notices::placeholders::day_and_time;
use crate::notices::trouble_texts::texts;
use crate::notices::{Label, OutgoingMessage, PushDetails, Wording};
use api::overview::NeedKind;
use domain::Unreadable;
use domain::account::OperatorRole;
use domain::ids::NoticeId;
use domain::limits::NOTICE_PEOPLE;
use domain::notice::{Channel, PushApp};
use domain::time::{DAY_MS, Timestamp};
use node_people::contacts::{contacts_of, reached_at};

/// Content of one message about a trouble.
#[derive(Clone, Debug)]
pub struct TroubleNews {
    pub kind: NeedKind,
    /// Number of earlier messages about troubles of this kind.
    pub number: u32,
    pub since: Timestamp,
    /// `None` while the trouble lasts.
    pub ended_at: Option<Timestamp>,
    /// True if operators have heard of this trouble before.
    pub is_repeat: bool,
    /// Findings of the nodes, in English.
    pub detail: String,
    pub desk_url: String,
}

impl People<'_> {
    /// Builds the messages for each operator with full access: first a mail, then a text message
    /// and a push message to each desk, as far as the person has these.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn of_trouble(&self, news: &TroubleNews) -> Result<Vec<Vec<OutgoingMessage>>, Unreadable> {
        let mut all = Vec::new();
        for id in self.view.operators(NOTICE_PEOPLE)? {
            if let Some(person) = self.person(id)?
                && person.account.operator == Some(OperatorRole::Operator)
                && !person.account.is_banned_at(self.now)
            {
                all.push(self.to_operator(&person, news)?);
            }
        }
        Ok(all)
    }

    fn to_operator(
        &self,
        person: &Addressee,
        news: &TroubleNews,
    ) -> Result<Vec<OutgoingMessage>, Unreadable> {
        let (account, language) = (&person.account, &self.language(person)?);
        let mut ways = Vec::new();
        for (channel, is_mail) in [(Channel::Email, true), (Channel::Sms, false)] {
            let contact = contacts_of(self.vault, account).find(|it| it.contains('@') == is_mail);
            ways.extend(contact.map(|it| (channel, reached_at(it), None)));
        }
        let push = PushDetails { kind: "trouble", ..self.general_push_details()? };
        for device in person.preferences.open_devices(self.view, account, self.now)? {
            let token = self.vault.open(account.id, &device.token);
            let token = token.filter(|_| device.app == Some(PushApp::Desk));
            ways.extend(token.map(|it| (Channel::Push, it, Some(push.clone()))));
        }
        let name = format!("{:?} {} {} {:?}", news.kind, news.number, news.since, news.ended_at);
        let letter = |(place, (channel, to, web_push)): (u8, _)| {
            let sources = [name.as_bytes(), &account.id.0, &[place]];
            let key = NoticeId::derive(self.facts.city_number, &sources);
            let words = self.trouble_words(news, channel, language);
            let letter = OutgoingMessage::new(key, (channel, to), words, language, DAY_MS);
            OutgoingMessage { web_push, ..letter }
        };
        Ok((0..=u8::MAX).zip(ways).map(letter).collect())
    }

    /// Returns the title and the text of a message. Only a mail has advice and details.
    fn trouble_words(
        &self,
        news: &TroubleNews,
        channel: Channel,
        language: &Wording,
    ) -> (String, String) {
        let zone = &self.facts.time_zone;
        let [name, advice] = texts(news.kind, language).unwrap_or([news.kind.title(), ""]);
        let since = format!("{} {}", Label::Since.text(language), day_and_time(news.since, zone));
        let (name, time) = match news.ended_at {
            Some(end) => (
                format!("{} {name}", Label::Solved.text(language)),
                format!("{since} {} {}", Label::Until.text(language), day_and_time(end, zone)),
            ),
            None if news.is_repeat => {
                (format!("{} {name}", Label::StillOpen.text(language)), since)
            }
            None => (name.to_owned(), since),
        };
        let title = format!("{name} ({})", self.facts.slug);
        let TroubleNews { detail, desk_url, .. } = news;
        let text = match channel {
            Channel::Push => time,
            Channel::Email if news.ended_at.is_none() => {
                format!("{title}\n{time}\n\n{advice}\n{desk_url}\n\n{detail}")
            }
            Channel::Email | Channel::Sms | Channel::Voice => {
                format!("{title}\n{time}\n{desk_url}")
            }
        };
        (title, text)
    }
}
