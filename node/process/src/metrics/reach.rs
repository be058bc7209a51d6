//! Metrics of the ways by which people are reached: providers of messages, and HTTPS.

use super::Metrics;
use domain::notice::Channel;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct ChannelLabels {
    channel: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct HostLabels {
    host: String,
}

/// Metrics of providers and ordered certificates.
#[derive(Default)]
pub(super) struct ReachMetrics {
    providers: Family<ChannelLabels, Gauge>,
    certificates_left: Family<HostLabels, Gauge>,
    certificates_failing: Family<HostLabels, Gauge>,
}

impl ReachMetrics {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let metrics = Self::default();
        let help = "1 while a provider of messages on this channel fails";
        registry.register("notices_provider_failing", help, metrics.providers.clone());
        let help = "Time until the ordered certificate of a host expires; 0 without one";
        registry.register(
            "https_certificate_left_seconds",
            help,
            metrics.certificates_left.clone(),
        );
        let help = "1 if the last order of a certificate for a host has failed";
        registry.register("https_certificate_failing", help, metrics.certificates_failing.clone());
        metrics
    }
}

impl Metrics {
    /// Sets the channels on which a provider fails.
    pub fn providers_failing(&self, failing: &[Channel]) {
        for channel in Channel::ALL {
            let labels = ChannelLabels { channel: channel.name() };
            self.parts
                .reach
                .providers
                .get_or_create(&labels)
                .set(failing.contains(&channel).into());
        }
    }

    /// Sets the state of a host's ordered certificate.
    pub fn https_certificate(&self, host: &str, left_s: i64, is_failing: bool) {
        let (metrics, labels) = (&self.parts.reach, HostLabels { host: host.to_owned() });
        metrics.certificates_left.get_or_create(&labels).set(left_s);
        metrics.certificates_failing.get_or_create(&labels).set(is_failing.into());
    }
}
