//! Scopes of API keys. Commands without a scope are not available to API keys: payments, people and
//! the keys themselves.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A scope of an API key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// See the orders of a kitchen and change their state.
    Orders,
    /// Edit the menu.
    Menu,
    /// Change stock and availability.
    Stock,
    /// Create and change webhooks.
    Webhooks,
    /// Read the event feed. No command needs this scope.
    Events,
    /// Report the positions of the city's couriers. No command needs this scope. Exists from
    /// feature level 2 on.
    Fleet,
    /// Quote, request, change and cancel couriers.
    Deliveries,
}

impl Scope {
    /// Name in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::Orders => "orders",
            Self::Menu => "menu",
            Self::Stock => "stock",
            Self::Webhooks => "webhooks",
            Self::Events => "events",
            Self::Fleet => "fleet",
            Self::Deliveries => "deliveries",
        }
    }
}

impl fmt::Display for Scope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
