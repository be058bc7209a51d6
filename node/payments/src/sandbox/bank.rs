//! The state of the sandbox: the imitation of Stripe, and the messages. Each change gives a line
//! for the journal, which restores the state after a restart.

use super::journal::JournalLine;
use super::stripe::{Platform, StripeImitation, StripeResponse};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

/// Most messages. All are kept in memory.
const MOST: usize = 250_000;

/// A message to a person: body of `POST /messages` and entry of `GET /messages`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Message {
    /// Id of the message. It is the same if the caller sends the message again.
    pub key: String,
    /// Channel: `sms`, `email`, `push` or `voice`.
    pub channel: String,
    /// Phone number, mail address or device token.
    pub to: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    pub text: String,
}

#[derive(Debug, Default)]
pub(super) struct Bank {
    /// Number of the last journal line that this state includes.
    pub(super) lines: u64,
    pub(super) stripe: StripeImitation,
    pub(super) messages: Vec<Message>,
    message_keys: BTreeMap<String, usize>,
    /// Message that is not in the journal yet.
    new_message: Option<Message>,
}

impl Bank {
    /// Restores the state from the journal. `bank_page` is the start of the bank's addresses.
    pub(super) fn replay(lines: Vec<JournalLine>, bank_page: String) -> Self {
        let mut bank = Self::default();
        bank.stripe.platform =
            Platform { bank_page: Some(bank_page), searchable: usize::MAX, ..Platform::default() };
        for JournalLine { n, stripe, message, charge, transfer } in lines {
            bank.lines = n;
            charge.iter().for_each(|it| bank.stripe.restore_charge(it));
            transfer.iter().for_each(|it| bank.stripe.restore_transfer(n, it));
            // Old ids contain the number of their line.
            let made = bank.stripe.made.max(n);
            bank.stripe.restore(stripe.unwrap_or_default());
            bank.stripe.made = bank.stripe.made.max(made);
            message.into_iter().for_each(|it| bank.keep(it));
        }
        bank
    }

    /// Stores a message. If its key was used before, the message must have the same content.
    pub(super) fn message(&mut self, message: Message) -> StripeResponse {
        let refused =
            |status, why| StripeResponse { status, body: json!({"error": why}), flag: None };
        match self.message_keys.get(&message.key) {
            Some(place) if self.messages[*place] != message => {
                return refused(409, "another message had it");
            }
            Some(_) => {}
            None if self.messages.len() >= MOST => {
                return refused(507, "the sandbox is full: start another one");
            }
            None => {
                self.keep(message.clone());
                self.new_message = Some(message.clone());
            }
        }
        StripeResponse { status: 200, body: json!(message), flag: None }
    }

    fn keep(&mut self, message: Message) {
        self.message_keys.insert(message.key.clone(), self.messages.len());
        self.messages.push(message);
    }

    /// Returns the line for the changes since the last one. `None` if there are none.
    pub(super) fn next_line(&mut self) -> Option<JournalLine> {
        let (stripe, message) = (self.stripe.take_changes(), self.new_message.take());
        (stripe.is_some() || message.is_some()).then(|| {
            self.lines += 1;
            JournalLine { n: self.lines, stripe, message, ..JournalLine::default() }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::stripe::{INTENTS, StripeRequest};
    use super::*;

    #[test]
    fn charge_of_an_old_journal_can_be_read_and_refunded() {
        let line = concat!(
            r#"{"n":4,"charge":{"id":"ch_1","reference":"o1","token":"tok_visa","amount":900,"#,
            r#""currency":"EUR","state":"captured","captured":800,"#,
            r#""refunds":[{"reference":"r1","amount":100,"done":true}],"#,
            r#""created_ms":1,"changed_ms":3,"changed":4},"event":{"id":"ev_4"},"#,
            r#""transfer":{"reference":"p1","destination":"test_1","amount":5,"mark":"m"},"#,
            r#""message":{"key":"m1","channel":"sms","to":"+1","title":"Hi","text":"Ready"},"#,
            r#""answer":{"key":"k1","request":"refund {}","status":200,"body":"{}"}}"#,
        );
        let old: JournalLine = serde_json::from_str(line).unwrap();
        let mut bank = Bank::replay(vec![old.clone()], String::new());
        for (amount, status) in [(701, 400), (700, 200)] {
            let form = format!("payment_intent=ch_1&amount={amount}");
            let refund = StripeRequest::new("POST", "/v1/refunds", &form);
            assert_eq!(bank.stripe.answer(refund, Some("k2"), || None).status, status);
        }
        let new = serde_json::to_string(&bank.next_line()).unwrap();
        let again = Bank::replay(vec![old, serde_json::from_str(&new).unwrap()], String::new());
        assert_eq!((&again.stripe.lists, again.messages.len()), (&bank.stripe.lists, 1));
        let charge = again.stripe.charge(&again.stripe.all(INTENTS)[0], 1);
        assert_eq!(
            [&charge["reference"], &charge["state"], &charge["refunds"][1]["amount"]],
            [&json!("o1"), &json!("captured"), &json!(700)]
        );
    }
}
