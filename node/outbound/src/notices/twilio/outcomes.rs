//! Remembers what became of messages: the numbers that refuse them, and those that Twilio has
//! accepted and not delivered.

use super::DeliveryReport;
use crate::notices::ProviderProblem;
use domain::ids::NoticeId;
use domain::notice::Channel;
use domain::time::{DAY_MS, HOUR_MS, Timestamp};
use node_process::clock;
use parking_lot::Mutex;
use quick_cache::sync::Cache;
use std::collections::BTreeMap;

/// Maximum number of refusing numbers that are remembered.
const NUMBERS: usize = 20_000;
/// Time for which a refusing number is left alone. Only another attempt shows that its owner has
/// answered START.
const REFUSES_MS: i64 = DAY_MS;
/// Number of messages that are lost in a row until Twilio counts as failing.
const LOST: usize = 3;
/// Number of lost messages until Twilio counts as failing, if the networks blame the phones.
const LOST_AT_PHONES: usize = 10;

/// Cause of a failure, by Twilio's error code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FailureCause {
    /// The number has answered STOP, is invalid, or is a landline.
    Number,
    /// The phone is switched off, blocks the message, or is unknown to its network.
    Phone,
    /// The city's account or sender is invalid, unregistered or filtered.
    Sender,
    Unclear,
}

impl FailureCause {
    pub(super) fn of(code: Option<u64>) -> Self {
        match code {
            Some(21_211 | 21_217 | 21_610 | 21_614 | 21_635) => Self::Number,
            Some(30_003..=30_006) => Self::Phone,
            Some(
                21_212 | 21_606 | 21_659 | 21_660 | 30_001 | 30_002 | 30_007 | 30_032 | 30_034,
            ) => Self::Sender,
            _ => Self::Unclear,
        }
    }
}

/// State of one message or call, in Twilio's words.
pub(super) struct MessageStatus<'a> {
    pub(super) channel: Channel,
    pub(super) to: &'a str,
    pub(super) status: &'a str,
    pub(super) code: Option<u64>,
    /// False for codes and the like, which anybody can have sent to any number.
    pub(super) is_stored: bool,
}

/// Failures of a channel since its last delivery, of at most a day.
#[derive(Default)]
struct Losses {
    /// Causes by stored message if the sender is at fault, and otherwise by number.
    causes: BTreeMap<String, (FailureCause, Timestamp)>,
    last: Option<(Timestamp, String)>,
}

/// Results that this node has seen.
pub(super) struct Outcomes {
    refused_at: Cache<(Channel, String), Timestamp>,
    losses: Mutex<BTreeMap<Channel, Losses>>,
}

impl Outcomes {
    pub(super) fn new() -> Self {
        Self { refused_at: Cache::new(NUMBERS), losses: Mutex::default() }
    }

    pub(super) fn set_refuses(&self, channel: Channel, to: &str, refuses: bool) {
        match refuses {
            true => self.refused_at.insert((channel, to.to_owned()), clock::now()),
            false => drop(self.refused_at.remove(&(channel, to.to_owned()))),
        }
    }

    pub(super) fn refuses(&self, channel: Channel, to: &str) -> bool {
        let at = self.refused_at.get(&(channel, to.to_owned()));
        at.is_some_and(|at| clock::now().ms_since(at) < REFUSES_MS)
    }

    /// Reads and counts the state of the message with this id. A repeat counts once.
    pub(super) fn note(&self, id: NoticeId, state: &MessageStatus<'_>) -> DeliveryReport {
        let MessageStatus { channel, to, status, code, is_stored } = *state;
        let (report, cause) = (DeliveryReport::of(status, code), FailureCause::of(code));
        let mut all = self.losses.lock();
        let losses = all.entry(channel).or_default();
        match &report {
            DeliveryReport::Delivered => *losses = Losses::default(),
            DeliveryReport::Failed(_) if cause == FailureCause::Number => {
                self.set_refuses(channel, to, true);
            }
            DeliveryReport::Failed(_) if cause == FailureCause::Phone && !is_stored => {}
            // The other failures are calls that nobody has taken.
            DeliveryReport::Failed(why) if ["undelivered", "failed"].contains(&status) => {
                losses.causes.retain(|_, (_, at)| clock::now().ms_since(*at) < DAY_MS);
                if losses.causes.len() < LOST_AT_PHONES {
                    let is_of_number =
                        (cause != FailureCause::Sender || !is_stored) && !to.is_empty();
                    let key = if is_of_number { to.to_owned() } else { id.to_string() };
                    losses.causes.insert(key, (cause, clock::now()));
                }
                losses.last = Some((clock::now(), why.clone()));
            }
            DeliveryReport::Failed(_) | DeliveryReport::UnderWay => {}
        }
        report
    }

    /// Lists the channels whose messages do not arrive, for an hour after the last failure.
    pub(super) fn problems(&self) -> Vec<ProviderProblem> {
        let problem = |(channel, Losses { causes, last }): (&Channel, &Losses)| {
            let (_, why) = last.as_ref().filter(|it| clock::now().ms_since(it.0) < HOUR_MS)?;
            let lost = causes.values().filter(|it| it.0 != FailureCause::Phone).count();
            let text = format!("Twilio: accepted messages do not arrive: {why}");
            (lost >= LOST || causes.len() >= LOST_AT_PHONES)
                .then_some(ProviderProblem { channel: *channel, text })
        };
        self.losses.lock().iter().filter_map(problem).collect()
    }
}
