//! The customer's part of a payment by a local method.

use serde::{Deserialize, Serialize};
use std::fmt;

/// Details that a provider needs. They are stored encrypted, and the debug output has none.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Payer {
    /// Page to which the provider sends the customer afterwards.
    pub return_url: String,
    pub name: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    /// Digits from the bank's app.
    pub code: Option<String>,
}

impl fmt::Debug for Payer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Payer")
    }
}
