//! Finds another way to people whom a text message does not reach.

use super::People;
use domain::notice::{Channel, Notice, Reachability, Recipient, TryResult, choose_channel};
use domain::{Level, Rule, Unreadable};
use node_people::contacts::reached_at;

impl People<'_> {
    /// Returns whether a contact has lately refused this channel, for example by answering STOP.
    pub(super) fn refuses(&self, channel: Channel, contact: &str) -> bool {
        let twilio = self.providers.twilio();
        twilio.is_some_and(|it| it.is_refused_by(channel, &reached_at(contact.to_owned())))
    }

    /// Lets a text message that has failed go on by e-mail, if it is still useful and its recipient
    /// takes e-mails. Returns any other result unchanged.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn or_by_mail(&self, notice: &Notice, result: TryResult) -> Result<TryResult, Unreadable> {
        let (TryResult::GivenUp { error }, Channel::Sms, Recipient::Account(id)) =
            (&result, notice.channel, notice.to)
        else {
            return Ok(result);
        };
        let Some(person) = self.person(id)? else { return Ok(result) };
        let ear = Reachability { phone: false, ..self.ear(&person.account, false) };
        let next = choose_channel(notice.kind, &person.preferences, ear, &self.providers.offered());
        let goes_on = next == Some(Channel::Email)
            && self.now < notice.useless_from()
            && Level::of(self.view)?.has(Rule::MailAfterSms);
        let error = format!("replaced by an e-mail; {error}");
        Ok(if goes_on { TryResult::ByMail { error } } else { result })
    }
}
