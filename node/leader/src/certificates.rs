//! Orders and renews the city's certificates for HTTPS, one for each host name.
//!
//! Each step is stored before the next begins: the account, the order with its key and challenge,
//! and the certificate. So a new leader continues the same order, and no second one is issued.

use super::LeaderContext;
use cluster_config::Acme;
use domain::city::{
    AcmeAccount, CertificateFailure, CertificateOrder, Certificates, HostCertificate,
    IssuedCertificate,
};
use domain::ids::AccountId;
use domain::limits::CERTIFICATE_LETTERS;
use domain::sealed::Sealed;
use domain::time::{HOUR_MS, MINUTE_MS, SECOND_MS, Timestamp};
use domain::{Command, Level, Rule, Verdict};
use node_outbound::acme::{AcmeError, Authority, validity};
use node_process::node_names::NodeNames;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Label with which the keys of the account and of certificates are sealed for the city.
pub const CERTIFICATE_KEYS: AccountId = AccountId(*b"fd certificates.");
/// Pause between two rounds over all host names.
const TICK: Duration = Duration::from_secs(1);
/// Time that a new leader waits for the log entries of earlier leaders.
const CAUGHT_UP_WITHIN: Duration = Duration::from_secs(5);
/// Pauses after failed orders. Let's Encrypt allows five failures an hour for a name.
const WAITS_MS: [i64; 4] = [15 * SECOND_MS, 2 * MINUTE_MS, 10 * MINUTE_MS, 25 * MINUTE_MS];
/// Number of failed orders after which only a few are made each day, and the pause then.
const SELDOM: (u32, i64) = (60, 6 * HOUR_MS);
/// Shortest and longest pause while the authority does not answer.
const UNREACHABLE_MS: (i64, i64) = (2 * SECOND_MS, 10 * MINUTE_MS);
/// Interval for asking the authority when a certificate should be renewed.
const ASK_EVERY_MS: i64 = 6 * HOUR_MS;
/// Maximum length of a stored reason.
const REASON_LETTERS: usize = 400;

/// Certificate authority and host names from the configuration.
#[derive(Clone, Debug)]
pub struct CertificateSettings {
    pub acme: Acme,
    pub hosts: Vec<String>,
    pub names: NodeNames,
}

impl CertificateSettings {
    /// Lists the configured host names and those of the members.
    fn all_hosts(&self) -> Vec<String> {
        let joined = self.names.list(false).into_iter().map(|(host, _)| host);
        self.hosts.iter().cloned().chain(joined.filter(|it| !self.hosts.contains(it))).collect()
    }
}

struct CertificateKeeper {
    desk: LeaderContext,
    settings: Arc<CertificateSettings>,
    /// The open account, and the stored one that it was opened from.
    authority: Option<(AcmeAccount, Authority)>,
    /// Time of the next question about a renewal, by host name.
    asks_at: BTreeMap<String, Timestamp>,
    /// Time since which the authority has not answered, by host name.
    unreachable_since: BTreeMap<String, Timestamp>,
}

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let Some(settings) = desk.certificates.clone() else { return };
    let (asks_at, unreachable_since) = (BTreeMap::new(), BTreeMap::new());
    let mut keeper =
        CertificateKeeper { desk, settings, authority: None, asks_at, unreachable_since };
    let rounds = async {
        while keeper.desk.city.read_barrier(CAUGHT_UP_WITHIN).await.is_err() {
            tokio::time::sleep(TICK).await;
        }
        let mut ticks = keeper.desk.clock.ticks(TICK);
        loop {
            for host in keeper.settings.all_hosts() {
                if let Err(error) = Box::pin(keeper.look_after(&host)).await {
                    tracing::error!(%error, "the certificates cannot be read");
                }
            }
            ticks.next(true).await;
        }
    };
    stop.run_until_cancelled(rounds).await;
}

impl CertificateKeeper {
    /// Takes the next step for a host name if one is due, and stores its result.
    async fn look_after(&mut self, host: &str) -> Result<(), domain::Unreadable> {
        let stored = {
            let view = self.desk.reader.view();
            if !Level::of(&view)?.has(Rule::OrderedCertificates) {
                return Ok(());
            }
            view.certificates()?.unwrap_or_default()
        };
        let now = self.desk.clock.outside();
        let mut own = stored.hosts.get(host).cloned().unwrap_or_default();
        if own.failure.as_ref().is_some_and(|failure| now < failure.next_try_at) {
            return Ok(());
        }
        let mut all = Certificates::clone(&stored);
        if let Err(error) = self.step(host, &mut all, &mut own, now).await {
            tracing::warn!(host, %error, "no certificate for HTTPS yet");
            self.note_failure(host, &mut own, &error);
            if error == AcmeError::AccountUnknown {
                all.account = None;
            }
        }
        all.hosts.insert(host.to_owned(), own);
        // A name that left the configuration may come back, so its certificate stays while valid.
        let is_valid =
            |it: &HostCertificate| it.issued.as_ref().is_some_and(|it| now < it.expires_at);
        let has_room = all.hosts.len() <= domain::limits::CERTIFICATE_HOSTS;
        let wanted = self.settings.all_hosts();
        all.hosts.retain(|name, it| wanted.contains(name) || has_room && is_valid(it));
        if all != *stored {
            let command = Command::StoreCertificates(Box::new(all));
            if let Some(Verdict::Yes { index, .. }) =
                self.desk.propose("certificates", command).await
            {
                // Without the entry, the next step is rejected and repeated.
                let _ = self.desk.city.wait_applied(index, CAUGHT_UP_WITHIN).await;
            }
        }
        Ok(())
    }

    async fn step(
        &mut self,
        host: &str,
        all: &mut Certificates,
        own: &mut HostCertificate,
        now: Timestamp,
    ) -> Result<(), AcmeError> {
        let settings = Arc::clone(&self.settings);
        let directory = &settings.acme.directory;
        let Some(account) = all.account.as_ref().filter(|it| it.directory == *directory) else {
            let credentials = self.seal(&Authority::register(&settings.acme).await?)?;
            all.account = Some(AcmeAccount { directory: directory.clone(), credentials });
            // Orders belong to the account that made them.
            all.hosts.values_mut().chain([own]).for_each(|host| host.order = None);
            return Ok(());
        };
        let issued = own.issued.as_mut().filter(|it| it.directory == *directory);
        if let Some(order) = &own.order {
            let key = self.open(&order.key)?;
            let chain = self.authority(account).await?.advance(host, &order.url, &key).await?;
            if let Some(chain) = chain {
                let issued = issued_from(chain, order.key.clone(), directory)?;
                tracing::info!(host, until = %issued.expires_at, "got a certificate for HTTPS");
                *own = HostCertificate { issued: Some(issued), order: None, failure: None };
                self.asks_at.remove(host);
            }
        } else if issued.as_ref().is_none_or(|it| it.renew_at <= now) {
            let replaces = issued.map(|it| it.chain.as_str());
            let new = self.authority(account).await?.order(host, replaces).await?;
            let key = self.seal(&new.key)?;
            own.order = Some(CertificateOrder { url: new.url, key, challenge: new.challenge });
        } else if let Some(issued) = issued {
            self.ask_for_renewal(host, account, issued, now).await;
            own.failure = None;
        }
        self.unreachable_since.remove(host);
        Ok(())
    }

    /// Moves the renewal to the time that the authority wishes. Without an answer it stays.
    async fn ask_for_renewal(
        &mut self,
        host: &str,
        account: &AcmeAccount,
        issued: &mut IssuedCertificate,
        now: Timestamp,
    ) {
        if self.asks_at.get(host).is_some_and(|at| now < *at) {
            return;
        }
        // An authority that always says "now" must not cause orders without end.
        let issued_at = validity(&issued.chain).map_or(now, |(from, _)| from);
        let earliest = issued_at.plus_ms(issued.expires_at.ms_since(issued_at) / 90);
        self.asks_at.insert(host.to_owned(), now.plus_ms(ASK_EVERY_MS));
        let Ok(authority) = self.authority(account).await else { return };
        if let Ok(Some(wished)) = authority.renewal_time(&issued.chain).await {
            issued.renew_at = wished.max(earliest).min(issued.expires_at);
        }
    }

    fn note_failure(&mut self, host: &str, own: &mut HostCertificate, error: &AcmeError) {
        let now = self.desk.clock.outside();
        let mut count = own.failure.as_ref().map_or(0, |failure| failure.count);
        let wait_ms = if let AcmeError::Unreachable(_) = error {
            let since = *self.unreachable_since.entry(host.to_owned()).or_insert(now);
            now.ms_since(since).clamp(UNREACHABLE_MS.0, UNREACHABLE_MS.1)
        } else {
            (own.order, count) = (None, count.saturating_add(1));
            pause_ms(count)
        };
        let reason =
            api::texts::one_line(&error.to_string()).chars().take(REASON_LETTERS).collect();
        own.failure = Some(CertificateFailure { count, reason, next_try_at: now.plus_ms(wait_ms) });
    }

    async fn authority(&mut self, account: &AcmeAccount) -> Result<Authority, AcmeError> {
        if let Some((_, open)) = self.authority.as_ref().filter(|(known, _)| known == account) {
            return Ok(open.clone());
        }
        let credentials = self.open(&account.credentials).map_err(|_| AcmeError::AccountUnknown)?;
        let open = Authority::open(&self.settings.acme, &credentials).await?;
        self.authority = Some((account.clone(), open.clone()));
        Ok(open)
    }

    fn seal(&self, secret: &str) -> Result<Sealed, AcmeError> {
        let sealed = self.desk.vault.seal_for_city(CERTIFICATE_KEYS, secret);
        sealed.map_err(|error| AcmeError::Refused(error.to_string()))
    }

    fn open(&self, sealed: &Sealed) -> Result<String, AcmeError> {
        let secret = self.desk.vault.open(CERTIFICATE_KEYS, sealed);
        secret.ok_or_else(|| AcmeError::Refused("a stored key cannot be decrypted".to_owned()))
    }
}

/// Returns the pause after this number of failed orders in a row.
fn pause_ms(failures: u32) -> i64 {
    let place = (failures.saturating_sub(1) as usize).min(WAITS_MS.len() - 1);
    if failures >= SELDOM.0 { SELDOM.1 } else { WAITS_MS[place] }
}

/// Describes a new certificate. It is renewed with a third of its life left.
fn issued_from(
    chain: String,
    key: Sealed,
    directory: &str,
) -> Result<IssuedCertificate, AcmeError> {
    let read = validity(&chain).filter(|_| chain.len() <= CERTIFICATE_LETTERS);
    let unreadable = || AcmeError::Refused("the new certificate cannot be read".to_owned());
    let (from, expires_at) = read.ok_or_else(unreadable)?;
    let renew_at = expires_at.plus_ms(-expires_at.ms_since(from) / 3);
    Ok(IssuedCertificate { chain, key, directory: directory.to_owned(), renew_at, expires_at })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn at_most_five_orders_fail_within_any_hour() {
        let starts: Vec<i64> = (0..100).map(|count| (1..=count).map(pause_ms).sum()).collect();
        let within_hour =
            |from: &i64| starts.iter().filter(|at| (*from..from + HOUR_MS).contains(at)).count();
        assert_eq!(starts.iter().map(within_hour).max(), Some(5));
    }
}
