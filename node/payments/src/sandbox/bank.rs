//! Decides what the simulated payment gateway answers and keeps its charges, without network and
//! disk. Each change returns an answer and a line for the journal, which restores the state after a
//! restart.

use super::journal::{JournalLine, StoredAnswer};
use super::wire::*;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of charges, and also of messages. All are kept in memory.
const MOST: usize = 250_000;
/// Time in milliseconds until a charge is approved, for test cards with a delayed approval.
const LATE_MS: i64 = 3_000;
/// Maximum number of entries in one page of a list.
pub(super) const PAGE: usize = 200;

/// Everything that the sandbox stores: charges, messages, and the answers to earlier requests.
#[derive(Debug, Default)]
pub(super) struct Bank {
    lines: u64,
    charges: BTreeMap<String, Charge>,
    /// Ids of the charges, keyed by the number of the journal line that changed each of them last.
    changes: BTreeMap<u64, String>,
    references: BTreeMap<String, BTreeSet<String>>,
    answers: BTreeMap<String, StoredAnswer>,
    messages: Vec<Message>,
    /// Transfers, oldest first.
    pub(super) transfers: Vec<Transfer>,
    message_keys: BTreeMap<String, usize>,
    /// Charges that still wait for a delayed approval, by the time at which they are approved.
    late: BTreeSet<(i64, String)>,
}

/// An answer to a request, and the journal line that must be on disk before the answer is sent.
#[derive(Debug)]
pub(super) struct Decision {
    pub status: u16,
    pub body: String,
    pub line: Option<JournalLine>,
}

/// A charge after a change, with the event that is sent as a webhook.
struct ChargeChange {
    charge: Charge,
    kind: EventKind,
    refund: Option<String>,
}

type ChargeResult = Result<(u16, ChargeChange), (u16, &'static str)>;

impl Bank {
    /// Restores the state from the journal, the file that contains all changes.
    pub(super) fn replay(lines: Vec<JournalLine>) -> Self {
        let mut bank = Self::default();
        lines.into_iter().for_each(|line| bank.take(line));
        bank
    }

    /// Number of the last journal line that this state includes.
    pub(super) fn lines(&self) -> u64 {
        self.lines
    }

    /// Authorizes a payment with a test card. The card's token decides the result.
    pub(super) fn authorize(
        &mut self,
        at: i64,
        url: &str,
        key: &str,
        wish: &Authorize,
    ) -> Decision {
        self.once(at, "authorize", key, wish, |bank| {
            if bank.charges.len() >= MOST {
                return Err((507, "the sandbox is full: start another one"));
            }
            if wish.amount <= 0 || wish.reference.is_empty() {
                return Err((400, "an amount above zero and a reference are needed"));
            }
            let id = format!("ch_{}", bank.lines + 1);
            let mut charge = Charge {
                id: id.clone(),
                reference: wish.reference.clone(),
                mark: wish.mark.clone(),
                redirect: wish.redirect.clone(),
                token: wish.token.clone(),
                amount: wish.amount,
                currency: wish.currency.clone(),
                state: ChargeState::Authorized,
                reason: None,
                url: None,
                captured: 0,
                refunds: Vec::new(),
                dispute: None,
                created_ms: at,
                due_ms: None,
                changed_ms: at,
                changed: 0,
            };
            let mut kind = EventKind::Authorized;
            if wish.token.starts_with(DECLINED_TOKENS) {
                charge.state = ChargeState::Declined;
                charge.reason = Some("card_declined".to_owned());
                kind = EventKind::Declined;
            } else if wish.token.starts_with(CONFIRMED_TOKENS) || wish.redirect.is_some() {
                charge.state = ChargeState::ActionRequired;
                charge.url = Some(format!("{url}/confirm/{id}"));
                kind = EventKind::ActionRequired;
            } else if wish.token.starts_with(LATE_TOKENS) {
                charge.state = ChargeState::Pending;
                charge.due_ms = Some(at + LATE_MS);
            }
            Ok((201, ChargeChange { charge, kind, refund: None }))
        })
    }

    /// Captures an authorized amount, or a part of it.
    pub(super) fn capture(&mut self, at: i64, key: &str, id: &str, wish: Capture) -> Decision {
        self.once(at, &format!("capture {id}"), key, &wish, |bank| {
            let mut charge = bank.known(id)?;
            if charge.state != ChargeState::Authorized {
                return Err((409, "only what is set aside can be taken"));
            }
            if charge.token.starts_with(UNCAPTURABLE_TOKENS) {
                return Err((402, "card_expired"));
            }
            if wish.amount <= 0 || wish.amount > charge.amount {
                return Err((400, "no more than was set aside"));
            }
            charge.state = ChargeState::Captured;
            charge.captured = wish.amount;
            Ok((200, ChargeChange { charge, kind: EventKind::Captured, refund: None }))
        })
    }

    /// Releases an authorized amount, or cancels a charge that is not decided yet.
    pub(super) fn void(&mut self, at: i64, key: &str, id: &str) -> Decision {
        self.once(at, &format!("void {id}"), key, &(), |bank| {
            let mut charge = bank.known(id)?;
            match charge.state {
                ChargeState::Authorized | ChargeState::ActionRequired | ChargeState::Pending => {
                    charge.state = ChargeState::Voided;
                    charge.due_ms = None;
                    Ok((200, ChargeChange { charge, kind: EventKind::Voided, refund: None }))
                }
                ChargeState::Voided | ChargeState::Declined | ChargeState::Captured => {
                    Err((409, "there is nothing to let go"))
                }
            }
        })
    }

    /// Refunds a part of a captured amount, or all of it.
    pub(super) fn refund(&mut self, at: i64, key: &str, id: &str, wish: &MakeRefund) -> Decision {
        self.once(at, &format!("refund {id}"), key, wish, |bank| {
            let mut charge = bank.known(id)?;
            if charge.state != ChargeState::Captured {
                return Err((409, "only what was taken can go back"));
            }
            let gone: i64 = charge.refunds.iter().filter(|r| r.done).map(|r| r.amount).sum();
            if wish.amount <= 0 || gone.checked_add(wish.amount).is_none_or(|s| s > charge.captured)
            {
                return Err((400, "no more than was taken"));
            }
            let done = !charge.token.starts_with(UNREFUNDABLE_TOKENS);
            let reference = wish.reference.clone();
            charge.refunds.push(Refund { reference, amount: wish.amount, done });
            let kind = if done { EventKind::Refunded } else { EventKind::RefundFailed };
            Ok((200, ChargeChange { charge, kind, refund: Some(wish.reference.clone()) }))
        })
    }

    /// Confirms or declines a charge as the card's owner, if the charge waits for that.
    pub(super) fn confirm(&mut self, at: i64, id: &str, wish: DecisionBody) -> Decision {
        let judged = self.known(id).and_then(|mut charge| {
            // A bank's page that is still open can pay after its attempt has ended.
            let pays = wish.yes
                && charge.state != ChargeState::Captured
                && charge.redirect.as_ref().is_some_and(|it| it.at_once);
            if charge.state != ChargeState::ActionRequired && !pays {
                return Err((409, "there is nothing to confirm"));
            }
            charge.url = None;
            let kind = if pays {
                (charge.state, charge.captured) = (ChargeState::Captured, charge.amount);
                EventKind::Captured
            } else if wish.yes {
                charge.state = ChargeState::Authorized;
                EventKind::Authorized
            } else {
                charge.state = ChargeState::Declined;
                charge.reason = Some("not_confirmed".to_owned());
                EventKind::Declined
            };
            Ok((200, ChargeChange { charge, kind, refund: None }))
        });
        self.decide(at, None, judged)
    }

    /// Opens a dispute about everything that was charged and not refunded.
    pub(super) fn dispute(&mut self, at: i64, id: &str) -> Decision {
        let judged = self.known(id).and_then(|mut charge| {
            if charge.state != ChargeState::Captured || charge.dispute.is_some() {
                return Err((409, "only what was taken can be disputed, once"));
            }
            let gone: i64 = charge.refunds.iter().filter(|r| r.done).map(|r| r.amount).sum();
            let (id, amount) = (format!("dp_{}", self.lines + 1), charge.captured - gone);
            charge.dispute = Some(Dispute { id, amount, won: None });
            Ok((200, ChargeChange { charge, kind: EventKind::DisputeOpened, refund: None }))
        });
        self.decide(at, None, judged)
    }

    /// Decides an open dispute for the city or for the card's owner.
    pub(super) fn close_dispute(&mut self, at: i64, id: &str, wish: DecisionBody) -> Decision {
        let judged = self.known(id).and_then(|mut charge| {
            let Some(dispute) = charge.dispute.as_mut().filter(|d| d.won.is_none()) else {
                return Err((409, "there is no open dispute"));
            };
            dispute.won = Some(wish.yes);
            Ok((200, ChargeChange { charge, kind: EventKind::DisputeClosed, refund: None }))
        });
        self.decide(at, None, judged)
    }

    /// Approves one charge whose delayed approval is due. `None` if there is none.
    pub(super) fn approve_late(&mut self, at: i64) -> Option<Decision> {
        let (due, id) = self.late.first().cloned()?;
        if due > at {
            return None;
        }
        let judged = self.known(&id).map(|mut charge| {
            charge.state = ChargeState::Authorized;
            charge.due_ms = None;
            (200, ChargeChange { charge, kind: EventKind::Authorized, refund: None })
        });
        Some(self.decide(at, None, judged))
    }

    /// Makes a transfer to a connected account. Every account exists, and the balance is unlimited.
    pub(super) fn transfer(&mut self, key: &str, wish: Transfer) -> Decision {
        let answer = said(201, &wish);
        let request = format!("transfer {}", answer.body);
        match self.answers.get(key) {
            Some(before) if before.request == request => return answer,
            Some(_) => return refused(409, "this key was used for another request"),
            None if self.transfers.len() >= MOST => return refused(507, "the sandbox is full"),
            None => {}
        }
        let (key, status, body) = (key.to_owned(), answer.status, answer.body.clone());
        let (n, stored) = (self.lines + 1, Some(StoredAnswer { key, request, status, body }));
        let line = JournalLine { n, transfer: Some(wish), answer: stored, ..Default::default() };
        self.take(line.clone());
        Decision { line: Some(line), ..answer }
    }

    /// Stores a message to a person. If its key was used before, the message must have the same
    /// content.
    pub(super) fn message(&mut self, message: Message) -> Decision {
        if let Some(before) = self.message_keys.get(&message.key) {
            let same = self.messages[*before] == message;
            return if same { said(200, &message) } else { refused(409, "another message had it") };
        }
        if self.messages.len() >= MOST {
            return refused(507, "the sandbox is full: start another one");
        }
        let n = self.lines + 1;
        let line = JournalLine { n, message: Some(message), ..JournalLine::default() };
        self.take(line.clone());
        Decision { line: Some(line), ..said(200, &self.messages[self.messages.len() - 1]) }
    }

    /// A charge by its id.
    pub(super) fn charge(&self, id: &str) -> Option<&Charge> {
        self.charges.get(id)
    }

    /// All charges to which callers gave this reference, oldest first.
    pub(super) fn referred(&self, reference: &str) -> Charges {
        let ids = self.references.get(reference).into_iter().flatten();
        let mut data: Vec<_> =
            ids.filter_map(|id| self.charges.get(id)).take(PAGE).cloned().collect();
        data.sort_by_key(|charge| charge.created_ms);
        Charges { data, has_more: false }
    }

    /// Charges that were changed after this journal line, and not before this time.
    pub(super) fn changed_after(&self, after: u64, since_ms: i64) -> Charges {
        let ids = self.changes.range(after.saturating_add(1)..).map(|(_, id)| id);
        let charges = ids.filter_map(|id| self.charges.get(id));
        let mut wanted = charges.filter(|charge| charge.changed_ms >= since_ms);
        let data = wanted.by_ref().take(PAGE).cloned().collect();
        Charges { data, has_more: wanted.next().is_some() }
    }

    /// Returns a page of the stored messages, skipping the first `from`.
    pub(super) fn messages_from(&self, from: usize) -> Messages {
        let rest = self.messages.get(from..).unwrap_or_default();
        let data: Vec<_> = rest.iter().take(PAGE).cloned().collect();
        Messages { has_more: rest.len() > data.len(), data }
    }

    fn known(&self, id: &str) -> Result<Charge, (u16, &'static str)> {
        self.charges.get(id).cloned().ok_or((404, "there is no such charge"))
    }

    /// Makes a change once for each idempotency key. If the key was used before, returns the first
    /// answer again, or rejects the request if it differs from the first one.
    fn once(
        &mut self,
        at: i64,
        what: &str,
        key: &str,
        wish: &impl Serialize,
        judge: impl FnOnce(&Self) -> ChargeResult,
    ) -> Decision {
        let wish = serde_json::to_string(wish).unwrap_or_default();
        let request = format!("{what} {wish}");
        if let Some(before) = self.answers.get(key) {
            if before.request != request {
                return refused(409, "this key was used for another request");
            }
            return Decision { status: before.status, body: before.body.clone(), line: None };
        }
        let judged = judge(self);
        self.decide(at, Some((key.to_owned(), request)), judged)
    }

    fn decide(
        &mut self,
        at: i64,
        asked: Option<(String, String)>,
        judged: ChargeResult,
    ) -> Decision {
        let n = self.lines + 1;
        let (status, change) = match judged {
            Ok(decided) => decided,
            Err((status, why)) => {
                let no = refused(status, why);
                // Only declines of the card are stored. An invalid request can be corrected and
                // sent with the same key.
                let Some((key, request)) = asked.filter(|_| status == 402) else { return no };
                let body = no.body.clone();
                let answer = Some(StoredAnswer { key, request, status, body });
                let line = JournalLine { n, answer, ..JournalLine::default() };
                self.take(line.clone());
                return Decision { line: Some(line), ..no };
            }
        };
        let ChargeChange { mut charge, kind, refund } = change;
        (charge.changed, charge.changed_ms) = (n, at);
        let id = format!("evt_{n}");
        let told = Event { id, kind, at_ms: at, refund, charge: charge.clone() };
        let event = (charge.state != ChargeState::Pending).then_some(told);
        let answer = said(status, &charge);
        let answered = asked.map(|(key, request)| {
            let body = answer.body.clone();
            StoredAnswer { key, request, status, body }
        });
        let line = JournalLine {
            n,
            charge: Some(charge),
            event,
            answer: answered,
            ..JournalLine::default()
        };
        self.take(line.clone());
        Decision { line: Some(line), ..answer }
    }

    fn take(&mut self, line: JournalLine) {
        self.lines = line.n;
        if let Some(charge) = line.charge {
            if let Some(before) = self.charges.get(&charge.id) {
                self.changes.remove(&before.changed);
                self.late.retain(|(_, id)| *id != charge.id);
            }
            if let Some(due) = charge.due_ms {
                self.late.insert((due, charge.id.clone()));
            }
            self.changes.insert(charge.changed, charge.id.clone());
            self.references.entry(charge.reference.clone()).or_default().insert(charge.id.clone());
            self.charges.insert(charge.id.clone(), charge);
        }
        if let Some(message) = line.message {
            self.message_keys.insert(message.key.clone(), self.messages.len());
            self.messages.push(message);
        }
        self.transfers.extend(line.transfer);
        if let Some(answer) = line.answer {
            self.answers.insert(answer.key.clone(), answer);
        }
    }
}

fn said(status: u16, what: &impl Serialize) -> Decision {
    Decision { status, body: serde_json::to_string(what).unwrap_or_default(), line: None }
}

pub(super) fn refused(status: u16, why: &str) -> Decision {
    said(status, &ErrorBody { error: why.to_owned() })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
#[path = "bank_tests.rs"]
mod tests;
