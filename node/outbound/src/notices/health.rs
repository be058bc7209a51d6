//! Counts the open requests and the failures of each provider. One that hangs gets no more
//! requests than its share, and one that keeps failing is reported to operators.

use super::SendError;
use api::notices::NoticeProvider;
use domain::notice::Channel;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// Maximum number of open requests to one provider.
pub(super) const AT_ONCE: usize = 64;
/// Maximum number of open requests to one push service, and to all of them together.
const AT_ONCE_BY_HOST: (usize, usize) = (128, 512);
/// Number of consecutive failures after which a provider counts as failing.
const FAILING_AFTER: u32 = 3;
/// Time after the last failure for which a provider counts as failing.
const REMEMBERED: Duration = Duration::from_secs(3_600);
/// Time for which a success shows that a provider works.
pub const PROVES_FOR: Duration = Duration::from_secs(10 * 60);
/// Time without an answer to any open request after which a provider counts as failing. Mail
/// servers may take much longer before a request is given up.
const HANGS_AFTER: Duration = Duration::from_secs(30);
/// Maximum number of push services whose failures are remembered.
const HOSTS: usize = 1_000;
/// Maximum number of push services that are reported as failing.
const REPORTED_HOSTS: usize = 5;

/// A provider on one channel.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Route {
    pub(super) channel: Channel,
    pub(super) provider: NoticeProvider,
    /// Host of a browser's push service. Empty for other providers.
    pub(super) host: String,
}

/// A provider that fails.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct ProviderProblem {
    pub channel: Channel,
    /// Name of the provider, and its last reason.
    pub text: String,
}

/// State of all providers, as this node has seen them. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(super) struct ProviderHealth {
    routes: Arc<Mutex<BTreeMap<Route, RouteState>>>,
}

#[derive(Debug, Default)]
struct RouteState {
    open: usize,
    /// Time since which requests are open and none has succeeded.
    waits_since: Option<Instant>,
    /// Consecutive attempts that did not send their message.
    failures: u32,
    /// Consecutive failures that were not about the single message.
    outages: u32,
    last_failure: Option<(Instant, String)>,
    /// Time of the last attempt, if it has succeeded.
    last_success: Option<Instant>,
    /// Recipients whose refusals are among the `failures`.
    refused: BTreeSet<u64>,
}

/// Permission for one request to a provider.
#[derive(Debug)]
pub struct Permit {
    health: ProviderHealth,
    route: Route,
    /// False for codes, invitations and tests, whose recipient anybody may have chosen.
    is_stored: bool,
    /// Hash of the recipient. `None` if each refusal counts.
    recipient: Option<u64>,
}

impl RouteState {
    fn problem(&self) -> Option<&str> {
        let recent = self.last_failure.as_ref().filter(|(at, _)| at.elapsed() < REMEMBERED);
        let reason = recent.filter(|_| self.failures >= FAILING_AFTER).map(|it| it.1.as_str());
        let hangs = self.open > 0 && self.waits_since.is_some_and(|at| at.elapsed() >= HANGS_AFTER);
        reason.or(hangs.then_some("no answer for 30 seconds"))
    }
}

impl ProviderHealth {
    /// Reserves a request. `None` if too many are open. A message that `can_wait` goes to a failing
    /// provider only if no other one does.
    pub(super) fn enter(&self, route: Route, can_wait: bool) -> Option<Permit> {
        let mut routes = self.routes.lock();
        if routes.len() >= HOSTS {
            routes.retain(|route, state| state.open > 0 || route.host.is_empty());
        }
        let is_web_push = |route: &Route| route.provider == NoticeProvider::WebPush;
        let pushes = routes.iter().filter(|(route, _)| is_web_push(route));
        if is_web_push(&route) && pushes.map(|it| it.1.open).sum::<usize>() >= AT_ONCE_BY_HOST.1 {
            return None;
        }
        let state = routes.entry(route.clone()).or_default();
        let limit = match (is_web_push(&route), can_wait && state.outages >= FAILING_AFTER) {
            // The failures of a push service may all be those of one device.
            (true, _) => AT_ONCE_BY_HOST.0,
            (false, true) => 1,
            (false, false) => AT_ONCE,
        };
        if state.open >= limit {
            return None;
        }
        if state.open == 0 {
            state.waits_since = Some(Instant::now());
        }
        state.open += 1;
        Some(Permit { health: self.clone(), route, is_stored: can_wait, recipient: None })
    }

    /// Returns true if the last attempt on a channel has succeeded lately.
    pub(super) fn has_delivered(&self, channel: Channel) -> bool {
        let is_recent =
            |it: &RouteState| it.last_success.is_some_and(|at| at.elapsed() < PROVES_FOR);
        self.routes.lock().iter().any(|(route, state)| route.channel == channel && is_recent(state))
    }

    /// Lists the providers that fail.
    pub(super) fn problems(&self) -> Vec<ProviderProblem> {
        let routes = self.routes.lock();
        let (mut problems, mut hosts) = (Vec::new(), 0);
        for (Route { channel, provider, host }, state) in routes.iter() {
            let Some(reason) = state.problem() else { continue };
            hosts += usize::from(!host.is_empty());
            if host.is_empty() || hosts <= REPORTED_HOSTS {
                let name = format!("{} {host}", provider.title());
                let text = format!("{}: {reason}", name.trim_end());
                problems.push(ProviderProblem { channel: *channel, text });
            }
        }
        problems
    }
}

impl Permit {
    /// Counts all refusals of this recipient as one failure.
    pub(super) fn about_recipient(mut self, to: &str) -> Self {
        self.recipient = Some(BuildHasherDefault::<DefaultHasher>::default().hash_one(to));
        self
    }

    /// Counts a refusal whoever the recipient is.
    pub(super) fn about_sender(mut self) -> Self {
        (self.is_stored, self.recipient) = (true, None);
        self
    }

    /// Records the result of the request.
    pub(super) fn finish<T>(self, result: &Result<T, SendError>) {
        let mut routes = self.health.routes.lock();
        let state = routes.entry(self.route.clone()).or_default();
        let is_chosen = !self.is_stored
            && (self.route.channel == Channel::Push
                || matches!(result, Err(SendError::Refused(_))));
        match result {
            Ok(_) => state.waits_since = Some(Instant::now()),
            // Otherwise one person could raise the alert.
            Err(_) if is_chosen => return,
            Err(SendError::Refused(_)) if state.failures < FAILING_AFTER => {
                if self.recipient.is_some_and(|to| !state.refused.insert(to)) {
                    return;
                }
            }
            Err(_) => {}
        }
        let (failures, outages) =
            (state.failures.saturating_add(1), state.outages.saturating_add(1));
        let was_failing = state.failures >= FAILING_AFTER;
        (state.failures, state.outages) = match result {
            Ok(_) | Err(SendError::Gone) => (0, 0),
            Err(SendError::Busy) => return,
            Err(SendError::Refused(_)) => (failures, 0),
            Err(SendError::NoAnswer(_) | SendError::Unknown(_)) => (failures, outages),
            Err(SendError::NotAccepted(_)) => (failures.max(FAILING_AFTER), outages),
        };
        if state.failures == 0 {
            state.refused.clear();
        }
        state.last_failure = result.as_ref().err().map(|error| (Instant::now(), error.to_string()));
        state.last_success = result.is_ok().then(Instant::now);
        if let Some(reason) = state.problem().filter(|_| !was_failing && result.is_err()) {
            let (channel, provider) = (self.route.channel.name(), self.route.provider.title());
            tracing::warn!(channel, provider, reason, "a provider of messages fails");
        }
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        if let Some(state) = self.health.routes.lock().get_mut(&self.route) {
            state.open = state.open.saturating_sub(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sms() -> Route {
        Route { channel: Channel::Sms, provider: NoticeProvider::Relay, host: String::new() }
    }

    fn push(host: &str) -> Route {
        Route { channel: Channel::Push, provider: NoticeProvider::WebPush, host: host.to_owned() }
    }

    fn fail(health: &ProviderHealth, route: &Route, error: &SendError, times: u32) {
        for _ in 0..times {
            health.enter(route.clone(), true).unwrap().finish::<()>(&Err(error.clone()));
        }
    }

    fn texts(health: &ProviderHealth) -> Vec<String> {
        health.problems().into_iter().map(|problem| problem.text).collect()
    }

    #[test]
    fn failing_provider_gets_one_waiting_message_at_a_time_and_is_reported_until_it_answers() {
        let (health, silent) = (ProviderHealth::default(), SendError::NoAnswer("503".to_owned()));
        fail(&health, &sms(), &silent, 2);
        assert!(texts(&health).is_empty());
        fail(&health, &sms(), &silent, 1);
        assert_eq!(texts(&health), ["the relay: no answer: 503"]);
        let probe = health.enter(sms(), true).unwrap();
        assert!(health.enter(sms(), true).is_none());
        assert!(health.enter(sms(), false).is_some(), "a one-time code cannot wait");
        probe.finish(&Ok(()));
        assert!(texts(&health).is_empty());
        let open: Vec<_> = (0..=AT_ONCE).map_while(|_| health.enter(sms(), true)).collect();
        assert_eq!(open.len(), AT_ONCE);
    }

    #[test]
    fn wrong_password_is_reported_at_once_and_refusals_after_three() {
        let health = ProviderHealth::default();
        fail(&health, &sms(), &SendError::NotAccepted("401".to_owned()), 1);
        fail(&health, &push("a.example"), &SendError::Refused("403 BadJwtToken".to_owned()), 3);
        fail(&health, &push("b.example"), &SendError::Gone, 3);
        let expected = [
            "the push service a.example: refused: 403 BadJwtToken",
            "the relay: not accepted: 401",
        ];
        assert_eq!(texts(&health), expected);
    }

    #[test]
    fn refused_codes_and_failed_tests_of_devices_are_not_reported() {
        let health = ProviderHealth::default();
        for _ in 0..FAILING_AFTER {
            let (refused, silent) =
                (SendError::Refused("400".into()), SendError::NoAnswer("".into()));
            health.enter(sms(), false).unwrap().finish::<()>(&Err(refused));
            health.enter(push("a.example"), false).unwrap().finish::<()>(&Err(silent));
        }
        assert!(texts(&health).is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn provider_that_answers_no_open_request_is_reported() {
        let health = ProviderHealth::default();
        let _hanging = health.enter(sms(), true);
        tokio::time::advance(HANGS_AFTER / 2).await;
        assert!(texts(&health).is_empty());
        tokio::time::advance(HANGS_AFTER / 2).await;
        assert_eq!(texts(&health), ["the relay: no answer for 30 seconds"]);
        health.enter(sms(), true).unwrap().finish(&Ok(()));
        assert!(texts(&health).is_empty());
    }

    #[test]
    fn push_service_that_hangs_leaves_room_for_others() {
        let (health, silent) = (ProviderHealth::default(), SendError::NoAnswer("".to_owned()));
        fail(&health, &push("a.example"), &silent, 3);
        let open: Vec<_> =
            (0..1_000).map_while(|_| health.enter(push("a.example"), true)).collect();
        assert_eq!(open.len(), AT_ONCE_BY_HOST.0);
        assert!(health.enter(push("b.example"), true).is_some());
        let others = (0..1_000).map_while(|it| health.enter(push(&format!("{it}.example")), true));
        assert_eq!(open.len() + others.collect::<Vec<_>>().len(), AT_ONCE_BY_HOST.1);
    }
}
