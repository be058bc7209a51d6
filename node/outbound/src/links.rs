//! Secret links to an order or decision. Their secret is a keyed hash of its id, so none is stored.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::{DecisionId, OrderId};
use node_people::vault::CityKeys;
use node_process::facts::CityFacts;

/// Kind of link. The secret of one does not open the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderLink {
    /// For the guest, to follow and pay the order.
    Tracking,
    /// For the restaurant's own courier.
    Carrying,
}

/// Computes 128 bits that prove that the city has written this text for this purpose.
pub fn signature(keys: &CityKeys, purpose: &str, text: &str) -> String {
    URL_SAFE_NO_PAD.encode(&keys.sign(&format!("signed {purpose}"), text).0[..16])
}

/// Checks a [`signature`].
pub fn is_signed(keys: &CityKeys, purpose: &str, text: &str, given: &str) -> bool {
    // Keyed hashes are compared, so the time of the comparison reveals nothing.
    keys.digest(signature(keys, purpose, text).as_bytes()) == keys.digest(given.as_bytes())
}

impl OrderLink {
    fn page(self) -> &'static str {
        match self {
            Self::Tracking => "t",
            Self::Carrying => "c",
        }
    }

    /// Address of the link's page.
    pub fn url(self, facts: &CityFacts, keys: &CityKeys, id: OrderId) -> String {
        let (page, secret) = (self.page(), signature(keys, self.page(), &id.to_string()));
        facts.link(&format!("{}/app/{page}/{id}/{secret}", facts.public_url()))
    }

    /// True if the secret belongs to this link of the order.
    pub fn opens(self, keys: &CityKeys, id: OrderId, secret: &str) -> bool {
        is_signed(keys, self.page(), &id.to_string(), secret)
    }
}

/// Address of the page that shows a decision or report without a login.
pub fn decision_url(facts: &CityFacts, keys: &CityKeys, id: DecisionId) -> String {
    facts.link(&format!(
        "{}/app/d/{id}/{}",
        facts.public_url(),
        signature(keys, "d", &id.to_string())
    ))
}

/// True if the secret belongs to the link of this decision.
pub fn opens_decision(keys: &CityKeys, id: DecisionId, secret: &str) -> bool {
    is_signed(keys, "d", &id.to_string(), secret)
}
