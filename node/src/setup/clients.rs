//! Keeps the clients of the gateway and of the providers of messages in line with the effective
//! configuration. They are renewed by whoever first asks after a change, so none is ever older
//! than the replica.

use super::Setup;
use crate::settings;
use cluster_config::{Config, NoticeAdapter};
use domain::setup::SetupPart;
use node_leader::ServiceClients;
use node_outbound::notices::Providers;
use node_payments::gateways::Gateway;
use node_process::facts::{CityFacts, TestSetting};
use parking_lot::RwLock;
use raft::CityHandle;
use std::sync::Arc;

/// Source of the current clients. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Clients {
    setup: Setup,
    city: CityHandle,
    built: Arc<RwLock<BuiltClients>>,
}

struct BuiltClients {
    /// Log index up to which no entry has changed `config`. `None` before the first look.
    checked: Option<u64>,
    config: Arc<Config>,
    clients: Arc<ServiceClients>,
}

impl Clients {
    /// Creates the clients. An entered service that fails never keeps the node from starting.
    ///
    /// # Errors
    /// If a service of the node's file cannot be used.
    pub(crate) fn open(
        setup: &Setup,
        city: &CityHandle,
        facts: &Arc<CityFacts>,
    ) -> anyhow::Result<Self> {
        let config = Arc::clone(&setup.file);
        let clients = Arc::new(ServiceClients {
            gateway: settings::gateway(&config, setup.reader.clone())?,
            public_key: config.payments.public_key.clone(),
            providers: providers(setup, &config, facts)?,
            facts: Arc::clone(facts),
        });
        let built = Arc::new(RwLock::new(BuiltClients { checked: None, config, clients }));
        let opened = Self { setup: setup.clone(), city: city.clone(), built };
        for what in &opened.now().facts.test_only {
            tracing::warn!("for tests only: {}", what.describe());
        }
        Ok(opened)
    }

    /// Returns the clients as of the last applied entry.
    pub(crate) fn now(&self) -> Arc<ServiceClients> {
        let (applied, built) = (Some(self.city.applied()), self.built.read());
        if built.checked >= applied {
            return Arc::clone(&built.clients);
        }
        drop(built);
        let mut built = self.built.write();
        if built.checked < applied {
            let (old, new) = (Arc::clone(&built.config), self.setup.current());
            if old.payments != new.payments {
                built.clients = Arc::new(self.with_gateway(&built.clients, &new));
            }
            if old.notices != new.notices {
                built.clients = Arc::new(self.with_providers(&built.clients, &new));
            }
            (built.checked, built.config) = (applied, new);
        }
        Arc::clone(&built.clients)
    }

    fn with_gateway(&self, old: &ServiceClients, config: &Config) -> ServiceClients {
        let gateway = settings::gateway(config, self.setup.reader.clone());
        self.setup.report(SetupPart::Payments, gateway.as_ref().err().map(|it| format!("{it:#}")));
        let (gateway, of) = (gateway.unwrap_or(Gateway::None), &config.payments);
        let takes_cards = !matches!(gateway, Gateway::None);
        let is_test = takes_cards && of.takes_test_cards(of.key.as_ref().map(|it| it.expose()));
        let facts = marked(&old.facts, TestSetting::TestCards, is_test);
        let facts = Arc::new(CityFacts { takes_cards, ..facts });
        let public_key = of.public_key.clone().filter(|_| takes_cards);
        ServiceClients { gateway, public_key, facts, ..old.clone() }
    }

    fn with_providers(&self, old: &ServiceClients, config: &Config) -> ServiceClients {
        let made = providers(&self.setup, config, &old.facts);
        let why = made.as_ref().err().map(|it| format!("{it:#}"));
        let (of, file) = (&config.notices, &self.setup.file.notices);
        self.setup.report(SetupPart::Mail, why.clone().filter(|_| of.email_url != file.email_url));
        self.setup.report(SetupPart::Twilio, why.filter(|_| of.twilio != file.twilio));
        let made = made.or_else(|_| {
            // Neither an imitation nor a replaced account may stand in.
            let mut own = self.setup.file().clone();
            own.notices.adapter = NoticeAdapter::Http;
            providers(&self.setup, &own, &old.facts)
        });
        let providers = made.map_or_else(|_| old.providers.clone(), |it| it.after(&old.providers));
        let facts = marked(&old.facts, TestSetting::UnsentMessages, providers.only_stores());
        ServiceClients { providers, facts: Arc::new(facts), ..old.clone() }
    }
}

/// Creates the providers of a configuration.
pub(crate) fn providers(
    setup: &Setup,
    config: &Config,
    facts: &CityFacts,
) -> anyhow::Result<Providers> {
    settings::providers(config, facts, &setup.keys, setup.reader.clone())
}

/// Returns the facts with or without a setting for tests.
fn marked(facts: &CityFacts, setting: TestSetting, holds: bool) -> CityFacts {
    let mut facts = facts.clone();
    facts.test_only.retain(|it| *it != setting);
    facts.test_only.extend(holds.then_some(setting));
    facts.test_only.sort_by_key(|it| *it as u8);
    facts
}
