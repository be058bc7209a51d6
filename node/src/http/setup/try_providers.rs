//! Tries Stripe, a mail server, Twilio and a heartbeat service before they are stored. No trial
//! moves money, and a message is sent only on request. Each error is a reason for the operator.

use crate::http::NodeParts;
use crate::settings;
use crate::setup::clients::providers;
use cluster_config::Config;
use cluster_config::entered::{EnteredServices, Secret};
use domain::ids::NoticeId;
use domain::limits::CODE_MS;
use domain::notice::Channel;
use domain::order::OrderState;
use domain::payment::{Payment, PaymentStatus};
use futures_util::future::{join, join_all};
use node_outbound::heartbeat::Heartbeat;
use node_outbound::notices::{OutgoingMessage, SendError, Wording, test_text};
use node_payments::gateways::Gateway;
use node_payments::reconcile::unsettled;
use std::cmp::Reverse;
use std::sync::Arc;
use std::time::Duration;
use storage::{PAGE, Reader};
use tokio::time::timeout;

/// Longest wait for a trial. With [`FOUND_WITHIN`] it stays below the time limit of a request.
const TRIED_WITHIN: Duration = Duration::from_secs(12);
/// Longest wait for Stripe to say whether it has a payment.
const FOUND_WITHIN: Duration = Duration::from_secs(5);
/// Number of open payments that are looked up at Stripe.
const LOOKED_UP: usize = 20;
/// Advice about a mail server that cannot be reached.
const MAIL_PORTS: &str = "Port 465 needs TLS, and port 587 STARTTLS. Some hosts block the ports \
    25, 465 and 587: ask yours to open one, or use STARTTLS at another port of your mail \
    provider, such as 2525 at Postmark or 2587 at Amazon SES";

/// Warnings about a service that works, or the reason why it does not.
type TrialResult = Result<Vec<String>, String>;

/// Tries the keys of Stripe.
pub(crate) async fn payments(parts: &NodeParts, candidate: &Config) -> TrialResult {
    let Gateway::Stripe(stripe) = gateway(parts, candidate)? else {
        return Err("this city does not use Stripe: enter its keys".to_owned());
    };
    let trial = Box::pin(stripe.try_keys(candidate.payments.public_key.as_deref()));
    timeout(TRIED_WITHIN, trial).await.map_err(|_| silent("Stripe"))??;
    let before = parts.clients.now().public_key.clone();
    let is_other = before.is_some() && before != candidate.payments.public_key;
    let left_behind = "the public key has changed. If the account or mode has too, customers must \
        enter their cards again, and earlier payments can be refunded only at Stripe";
    Ok(Vec::from_iter(is_other.then(|| left_behind.to_owned())))
}

/// Tries the login and the sender at the mail server, and sends a test to `to`.
pub(crate) async fn mail(parts: &NodeParts, candidate: &Config, to: Option<&str>) -> TrialResult {
    let all = providers(&parts.setup, candidate, &parts.facts).map_err(|it| format!("{it:#}"))?;
    let (letter, warnings) = test_message(parts, Channel::Email, to)?;
    let trial = async {
        match &letter {
            Some(letter) => all.send(letter, false).await,
            None => all.try_mail().await,
        }
    };
    let tried = timeout(TRIED_WITHIN, trial).await;
    let tried = tried.map_err(|_| format!("{}. {MAIL_PORTS}", silent("the mail server")))?;
    tried.map(|()| warnings).map_err(|error| {
        // A reply of the server begins with its code.
        let is_unreached =
            matches!(&error, SendError::NoAnswer(why) if !why.starts_with(char::is_numeric));
        let why = reason("the mail server", &error);
        if is_unreached { format!("{why}. {MAIL_PORTS}") } else { why }
    })
}

/// Tries the account and the sender at Twilio, and sends a test to `to`.
pub(crate) async fn twilio(parts: &NodeParts, candidate: &Config, to: Option<&str>) -> TrialResult {
    let all = providers(&parts.setup, candidate, &parts.facts).map_err(|it| format!("{it:#}"))?;
    let twilio = all.twilio().ok_or("this city does not use Twilio: enter its account")?;
    let (letter, warnings) = test_message(parts, Channel::Sms, to)?;
    let permit = letter.as_ref().map(|it| all.reserve(it, false)).transpose();
    let permit = permit.map_err(|_| "the test's recipient is in none of the chosen countries")?;
    let trial = async {
        twilio.try_account().await?;
        match letter.zip(permit) {
            Some((letter, permit)) => all.send_paid(permit, &letter, None).await.map(drop),
            None => Ok(()),
        }
    };
    let tried = timeout(TRIED_WITHIN, Box::pin(trial)).await.map_err(|_| silent("Twilio"))?;
    tried.map(|()| warnings).map_err(|it| reason("Twilio", &it))
}

/// Calls the heartbeat service once, unless the city is closed.
pub(crate) async fn heartbeat(parts: &NodeParts, entered: &EnteredServices) -> TrialResult {
    let url = entered.heartbeat.as_ref().ok_or("enter the address to call")?.ping_url.expose();
    if parts.reader.view().city().map_err(|it| it.to_string())?.is_some_and(|it| it.is_closed()) {
        return Ok(vec!["it was not called, since the city is not opened yet".to_owned()]);
    }
    Heartbeat::default().call(url).await.map(|()| Vec::new())
}

/// Writes the test for a recipient. A closed city gets a warning in its place.
fn test_message(
    parts: &NodeParts,
    channel: Channel,
    to: Option<&str>,
) -> Result<(Option<OutgoingMessage>, Vec<String>), String> {
    let Some(to) = to else { return Ok((None, Vec::new())) };
    if parts.reader.view().city().map_err(|it| it.to_string())?.is_some_and(|it| it.is_closed()) {
        return Ok((None, vec!["no test was sent, since the city is not opened yet".to_owned()]));
    }
    let to =
        if channel == Channel::Email { parts.contacts.mail(to) } else { parts.contacts.phone(to) };
    let to = (channel, to.map_err(|why| format!("the test's recipient: {why}"))?.text);
    let drawn = parts.vault.random::<16>().map_err(|it| it.to_string())?;
    let key = NoticeId::derive(parts.number, &[&drawn]);
    let language =
        &Wording::choose(&parts.reader.view(), &parts.facts, []).map_err(|it| it.to_string())?;
    let letter = OutgoingMessage::new(key, to, test_text(language), language, CODE_MS);
    Ok((Some(letter), Vec::new()))
}

fn gateway(parts: &NodeParts, config: &Config) -> Result<Gateway, String> {
    settings::gateway(config, parts.reader.clone()).map_err(|it| format!("{it:#}"))
}

fn silent(provider: &str) -> String {
    let seconds = TRIED_WITHIN.as_secs();
    format!("{provider} did not answer within {seconds} seconds: check address and firewall")
}

fn reason(provider: &str, error: &SendError) -> String {
    match error {
        SendError::NotAccepted(why) | SendError::Refused(why) => {
            format!("{provider} refuses: {why}")
        }
        SendError::NoAnswer(why) | SendError::Unknown(why) => format!("{provider} fails: {why}"),
        SendError::Busy | SendError::Gone => format!("{provider} fails: {error}"),
    }
}

/// Refuses a gateway, or none, that could not finish the payments and transfers that are open.
pub(crate) async fn may_change_payments(
    parts: &NodeParts,
    candidate: &Config,
) -> Result<(), String> {
    let (old, new) = (parts.clients.now(), gateway(parts, candidate)?);
    let (open, of) = (OpenMoney::of(parts).map_err(|it| it.to_string())?, &candidate.payments);
    let is_cash_only = matches!(new, Gateway::None);
    let is_harmless = is_cash_only || of.takes_test_cards(of.key.as_ref().map(Secret::expose));
    let is_unchanged = *of == parts.setup.current().payments;
    // A copy must be able to give up the account of the real city before it is opened.
    if is_unchanged || matches!(old.gateway, Gateway::None) || (open.is_closed && is_harmless) {
        return Ok(());
    }
    if is_cash_only && open.refuses_cash {
        return Err("nobody could pay: allow cash first (`fdctl selling set --cash true`)".into());
    }
    if let (Gateway::Stripe(before), Gateway::Stripe(after)) = (&old.gateway, &new)
        && before.shares_account(after)
    {
        return Ok(());
    }
    let (asked, others) = open.payments.split_at(open.payments.len().min(LOOKED_UP));
    let (mut looks, mut left, mut is_other_account) = (Vec::new(), Vec::new(), false);
    for payment in asked {
        looks.push(join(has(&old.gateway, payment), has(&new, payment)));
    }
    for (payment, (before, after)) in asked.iter().zip(join_all(looks).await) {
        // A payment of a still earlier account cannot be finished now either.
        if before != Some(false) {
            if after == Some(true) {
                return Ok(());
            }
            is_other_account |= after == Some(false);
            left.push(payment);
        }
    }
    if !is_other_account && of.public_key.is_some() && of.public_key == old.public_key {
        return Ok(());
    }
    match left.first().copied().or(others.first()) {
        Some(payment) => Err(format!(
            "card payments are open at the present gateway ({}, such as that of order {}). Finish \
             or cancel their orders, wait until no payment is unsettled, and try again. New keys \
             of the same Stripe account can be entered at any time",
            left.len() + others.len(),
            payment.order_id,
        )),
        None if open.has_transfers => Err("payouts by the present gateway are open: wait until \
             they are paid, or give up the refused ones, and try again"
            .to_owned()),
        None => Ok(()),
    }
}

/// Asks whether a gateway's account has a payment. `None` if that cannot be found out.
async fn has(gateway: &Gateway, payment: &Payment) -> Option<bool> {
    let Gateway::Stripe(stripe) = gateway else { return None };
    let name = payment.gateway_ref.as_deref().filter(|it| !it.is_empty())?;
    timeout(FOUND_WITHIN, Box::pin(stripe.has_payment(name))).await.ok()?.ok()
}

/// Stored facts that tie the city to its gateway.
struct OpenMoney {
    payments: Vec<Arc<Payment>>,
    has_transfers: bool,
    refuses_cash: bool,
    is_closed: bool,
}

impl OpenMoney {
    fn of(parts: &NodeParts) -> Result<Self, storage::Error> {
        let (view, now) = (parts.reader.view(), parts.clock.now());
        Ok(Self {
            payments: open_payments(&parts.reader)?,
            has_transfers: !view.open_transfers(None)?.records.is_empty(),
            refuses_cash: view.terms()?.is_some_and(|it| it.selling.at(now).refuses_cash),
            is_closed: view.city()?.is_some_and(|city| city.is_closed()),
        })
    }
}

/// Lists some hundred of the payments that wait for the gateway or hold an amount there, newest
/// first. Those that the gateway has not named yet come last.
fn open_payments(reader: &Reader) -> Result<Vec<Arc<Payment>>, storage::Error> {
    let (view, mut before) = (reader.view().recent(), None);
    let mut open = unsettled(reader, PAGE)?;
    let states: Vec<_> = OrderState::ALL.into_iter().filter(|it| !it.is_terminal()).collect();
    loop {
        let page = view.orders(&states, before, PAGE)?;
        for order in &page.orders {
            let payment = view.payment(order.payment_id)?;
            open.extend(
                payment.filter(|it| it.work.is_some() || it.status == PaymentStatus::Authorized),
            );
        }
        before = page.next;
        if before.is_none() || open.len() > PAGE {
            open.sort_by_key(|it| (it.gateway_ref.is_none(), Reverse(it.created_at), it.id));
            open.dedup_by_key(|it| it.id);
            return Ok(open);
        }
    }
}
