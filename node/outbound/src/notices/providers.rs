//! Chooses the provider of each message, and sends it there.
//!
//! A request that has begun cannot be taken back, so each has a task that runs to its end. A caller
//! may stop waiting. If it calls again with the same message, it gets the result of the first task.

use super::embedded::{EmbeddedProvider, StoredMessage};
use super::health::{Permit, ProviderHealth, ProviderProblem, Route};
use super::mail::Mailer;
use super::push::{Subscription, SubscriptionError, WebPush};
use super::relay::Relays;
use super::twilio::{Twilio, TwilioId};
use super::{OutgoingMessage, SendError};
use api::notices::NoticeProvider;
use cluster_config::{Config, NoticeAdapter};
use domain::ids::NoticeId;
use domain::notice::{Channel, NoticeAttempt};
use node_process::facts::CityFacts;
use quick_cache::sync::Cache;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio_util::task::TaskTracker;

/// Maximum number of messages whose result is kept, so that they are not sent again.
const BEGUN: usize = 20_000;

/// Result of a request. `None` while it is open.
type SendProgress = watch::Receiver<Option<Result<(), SendError>>>;

/// Services that deliver the city's messages to people. Cheap to clone.
#[derive(Clone)]
pub struct Providers {
    all: Arc<ProviderClients>,
    begun: Arc<Cache<NoticeId, SendProgress>>,
    /// Mails that are being sent.
    mails: TaskTracker,
}

struct ProviderClients {
    web_push: WebPush,
    /// False if the configuration switches Web Push off.
    pushes: bool,
    twilio: Option<Twilio>,
    /// Tells whether the city's log can count paid messages, which needs feature level 3.
    can_count: Box<dyn Fn() -> bool + Send + Sync>,
    mailer: Option<Mailer>,
    relays: Relays,
    /// `None` if the city has providers.
    embedded: Option<EmbeddedProvider>,
    health: ProviderHealth,
}

/// Contents of the files that `[notices]` names, and the key of Web Push.
pub struct ProviderSecrets {
    pub relay_token: Option<String>,
    pub mail_password: Option<String>,
    pub twilio_token: Option<String>,
    pub push_seed: [u8; 32],
}

impl fmt::Debug for ProviderSecrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ProviderSecrets")
    }
}

impl fmt::Debug for Providers {
    /// Omits tokens and addresses, since an address may contain a secret too.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "providers for {:?}", self.offered())
    }
}

impl Providers {
    /// Creates the clients for the configured providers. Twilio is used only while `can_count`.
    ///
    /// # Errors
    /// If the configuration is invalid or the system provides no HTTP client.
    pub fn new(
        config: &Config,
        facts: &CityFacts,
        secrets: ProviderSecrets,
        can_count: impl Fn() -> bool + Send + Sync + 'static,
    ) -> anyhow::Result<Self> {
        let (of, timeout) = (&config.notices, Duration::from_millis(config.notices.timeout_ms));
        let smtp_url = of.email_url.as_deref().filter(|url| url.starts_with("smtp"));
        let (from, password) = (of.mail_from.as_deref().unwrap_or(""), secrets.mail_password);
        let mailer = smtp_url.map(|url| Mailer::new(url, from, password.as_deref(), timeout));
        let twilio = of.twilio.as_ref().zip(secrets.twilio_token);
        let twilio = twilio.map(|(of, token)| Twilio::new(of, token, config.city.country(), facts));
        let all = ProviderClients {
            web_push: WebPush::new(config, &secrets.push_seed)?,
            pushes: of.web_push,
            twilio: twilio.transpose()?,
            can_count: Box::new(can_count),
            mailer: mailer.transpose()?,
            relays: Relays::new(of, secrets.relay_token)?,
            embedded: (of.adapter == NoticeAdapter::Embedded).then(EmbeddedProvider::default),
            health: ProviderHealth::default(),
        };
        Ok(Self {
            all: Arc::new(all),
            begun: Arc::new(Cache::new(BEGUN)),
            mails: TaskTracker::new(),
        })
    }

    /// Takes over the messages that earlier providers have begun, so that none is sent twice.
    #[must_use]
    pub fn after(self, earlier: &Self) -> Self {
        Self { all: self.all, ..earlier.clone() }
    }

    /// Checks that the SMTP server takes the login and the sender, but sends no mail.
    ///
    /// # Errors
    /// If there is no such server, or it does not answer or refuses.
    pub async fn try_mail(&self) -> Result<(), SendError> {
        let missing = || SendError::Refused("its address must begin with smtp".to_owned());
        Box::pin(self.all.mailer.as_ref().ok_or_else(missing)?.try_login()).await
    }

    /// Lists the providers of a channel. Empty if the city cannot use it.
    pub fn of_channel(&self, channel: Channel) -> Vec<NoticeProvider> {
        let all = &*self.all;
        [
            (NoticeProvider::WebPush, channel == Channel::Push && all.pushes),
            (NoticeProvider::Twilio, self.has_twilio_for(channel) && (all.can_count)()),
            (NoticeProvider::Smtp, channel == Channel::Email && all.mailer.is_some()),
            (NoticeProvider::Relay, all.relays.serves(channel)),
            (NoticeProvider::Unsent, all.embedded.is_some()),
        ]
        .into_iter()
        .filter_map(|(provider, serves)| serves.then_some(provider))
        .collect()
    }

    fn has_twilio_for(&self, channel: Channel) -> bool {
        self.twilio().is_some_and(|twilio| twilio.serves(channel))
    }

    /// Channels by which this city can send messages, apart from Web Push.
    pub fn offered(&self) -> BTreeSet<Channel> {
        let is_offered = |channel: &Channel| {
            self.of_channel(*channel).iter().any(|it| *it != NoticeProvider::WebPush)
        };
        Channel::ALL.into_iter().filter(is_offered).collect()
    }

    /// Returns true if the city has no providers, and only stores messages other than Web Push.
    pub fn only_stores(&self) -> bool {
        self.all.embedded.is_some()
    }

    /// Chooses the provider for a phone number, an e-mail address or a relay's device token.
    ///
    /// # Errors
    /// If no provider may send to it.
    pub fn of_contact(&self, channel: Channel, to: &str) -> Result<NoticeProvider, SendError> {
        let all = self.of_channel(channel);
        let reaches = |provider: &&NoticeProvider| match provider {
            NoticeProvider::WebPush => false,
            NoticeProvider::Twilio => self.twilio().is_some_and(|twilio| twilio.reaches(to)),
            NoticeProvider::Smtp | NoticeProvider::Relay | NoticeProvider::Unsent => true,
        };
        all.iter().find(reaches).copied().ok_or_else(|| {
            SendError::Refused(match all.contains(&NoticeProvider::Twilio) {
                true => "the number's country is not in notices.twilio.countries".to_owned(),
                false => format!("no provider is set up for {}", channel.name()),
            })
        })
    }

    /// Chooses the provider of a message.
    ///
    /// # Errors
    /// If no provider may send it.
    pub fn of(&self, letter: &OutgoingMessage) -> Result<NoticeProvider, SendError> {
        match letter.web_push {
            Some(_) if self.all.pushes => Ok(NoticeProvider::WebPush),
            Some(_) => Err(SendError::Refused("notices.web_push is false".to_owned())),
            None => self.of_contact(letter.channel, &letter.to),
        }
    }

    /// Reserves a request for a message. One that `can_wait` leaves a failing provider alone.
    ///
    /// # Errors
    /// If no provider may send it, or too many requests are open.
    pub fn reserve(&self, letter: &OutgoingMessage, can_wait: bool) -> Result<Permit, SendError> {
        let subscription = letter.web_push.as_ref().and_then(|_| Subscription::read(&letter.to));
        let host = subscription.map(|it| it.host()).unwrap_or_default();
        let route = Route { channel: letter.channel, provider: self.of(letter)?, host };
        let permit = self.all.health.enter(route, can_wait).ok_or(SendError::Busy)?;
        // A push service reports a missing device as gone, so its refusals are about the city.
        Ok(if letter.web_push.is_some() { permit } else { permit.about_recipient(&letter.to) })
    }

    /// Sends a message by any provider but Twilio, for which [`Self::send_paid`] is needed.
    ///
    /// # Errors
    /// If the message was not sent, or the result is unknown.
    pub async fn send(&self, letter: &OutgoingMessage, can_wait: bool) -> Result<(), SendError> {
        if let Some(embedded) = self.all.embedded.as_ref().filter(|_| letter.web_push.is_none()) {
            embedded.take(letter);
            return Ok(());
        }
        let begun = &self.begun;
        let mut progress =
            begun.get_or_insert_with(&letter.key, || self.begin(letter, can_wait))?;
        let result = progress.wait_for(Option::is_some).await.ok().and_then(|it| it.clone());
        let result = result.unwrap_or_else(|| Err(SendError::NoAnswer("interrupted".to_owned())));
        // A sent message is never sent again. A failed one may be retried.
        if result.is_err() {
            begun.remove(&letter.key);
        }
        result
    }

    fn begin(&self, letter: &OutgoingMessage, can_wait: bool) -> Result<SendProgress, SendError> {
        let (provider, permit) = (self.of(letter)?, self.reserve(letter, can_wait)?);
        let (report, progress) = watch::channel(None);
        let (all, letter) = (Arc::clone(&self.all), letter.clone());
        let mail = (provider == NoticeProvider::Smtp).then(|| self.mails.token());
        tokio::spawn(async move {
            let result = match (&letter.web_push, all.mailer.as_ref().zip(mail.as_ref())) {
                (Some(details), _) => Box::pin(all.web_push.send(&letter, details)).await,
                (None, Some((mailer, _))) => Box::pin(mailer.send(&letter)).await,
                (None, None) => Box::pin(all.relays.send(&letter)).await,
            };
            permit.finish(&result);
            report.send_replace(Some(result));
        });
        Ok(progress)
    }

    /// Sends a message by Twilio, after the log has accepted a `BeginSending` for it. `attempt` is
    /// `None` for a message that is not stored.
    ///
    /// # Errors
    /// If the message was not sent, or the result is unknown.
    pub async fn send_paid(
        &self,
        permit: Permit,
        letter: &OutgoingMessage,
        attempt: Option<NoticeAttempt>,
    ) -> Result<TwilioId, SendError> {
        let twilio = self.twilio().ok_or(SendError::Refused("Twilio is not set up".to_owned()))?;
        let attempt = attempt.unwrap_or(NoticeAttempt { id: letter.key, tries: 0 });
        Box::pin(twilio.send(permit, letter, attempt)).await
    }

    /// Reports that this daily limit has stopped a message, and returns the error for it.
    pub fn limit_reached(&self, permit: Permit, limit: u32) -> SendError {
        let reason = format!("today's {limit} messages are used up (notices.twilio.daily_limit)");
        permit.finish::<()>(&Err(SendError::NotAccepted(reason.clone())));
        SendError::Refused(reason)
    }

    /// The client of Twilio. `None` if the city does not use it.
    pub fn twilio(&self) -> Option<&Twilio> {
        self.all.twilio.as_ref()
    }

    /// Public key with which browsers subscribe, in base64url. `None` if Web Push is off.
    pub fn push_key(&self) -> Option<&str> {
        self.all.pushes.then(|| self.all.web_push.public_key())
    }

    /// Checks that messages can be sent to a browser's subscription.
    ///
    /// # Errors
    /// If its keys are invalid or its endpoint is not allowed.
    pub fn check_subscription(&self, subscription: &Subscription) -> Result<(), SubscriptionError> {
        self.all.web_push.check(subscription)
    }

    /// Lists the providers that have failed this node lately.
    pub fn problems(&self) -> Vec<ProviderProblem> {
        let waits = |it: &Channel| self.has_twilio_for(*it) && self.of_channel(*it).is_empty();
        let too_early = Channel::ALL.into_iter().filter(waits).map(|channel| ProviderProblem {
            channel,
            text: "Twilio: it needs feature level 3; see `fdctl city level`".to_owned(),
        });
        let undelivered = self.twilio().into_iter().flat_map(Twilio::problems);
        too_early.chain(self.all.health.problems()).chain(undelivered).collect()
    }

    /// Returns true if one of these channels has worked lately, or if none has a provider.
    pub fn has_delivered(&self, channels: &[Channel]) -> bool {
        self.only_stores()
            || channels.iter().all(|it| self.of_channel(*it).is_empty())
            || channels.iter().any(|it| self.all.health.has_delivered(*it))
    }

    /// Waits until no mail is being sent. The next leader would have to send an interrupted one
    /// again.
    pub async fn idle(&self) {
        self.mails.close();
        self.mails.wait().await;
    }

    /// Returns the last messages that this node stored instead of sending them, newest first. Empty
    /// if the city has providers.
    pub fn outbox(&self) -> Vec<StoredMessage> {
        self.all.embedded.as_ref().map(EmbeddedProvider::last).unwrap_or_default()
    }
}
