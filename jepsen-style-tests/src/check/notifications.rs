//! Checks that each notification is sent once: the messages that the provider accepted match the
//! feed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Keys of the messages that must be sent, and of those that may be.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExpectedMessages {
    /// Messages that must be sent, as a map from the key of a message to its description.
    pub must: BTreeMap<String, String>,
    /// Optional messages: outdated by a later event, or sent only after a delay.
    pub may: BTreeSet<String>,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    /// A required message was not sent.
    Untold {
        /// Key of the message.
        key: String,
        /// Subject of the message.
        what: String,
    },
    /// A message was sent twice.
    Twice {
        /// Key of the message.
        key: String,
    },
    /// A message was sent without a matching event.
    Stray {
        /// Key of the message.
        key: String,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Untold { key, what } => write!(f, "{what}: nobody was told ({key})"),
            Self::Twice { key } => write!(f, "{key} was said twice"),
            Self::Stray { key } => write!(f, "{key} tells of nothing"),
        }
    }
}

/// Compares the keys of the messages that the notification provider accepted with those expected
/// from the event feed.
pub fn check(expected: &ExpectedMessages, taken: &[String]) -> Vec<Violation> {
    let mut violations = Vec::new();
    let mut seen = BTreeSet::new();
    for key in taken {
        if !seen.insert(key) {
            violations.push(Violation::Twice { key: key.clone() });
        } else if !expected.must.contains_key(key) && !expected.may.contains(key) {
            violations.push(Violation::Stray { key: key.clone() });
        }
    }
    for (key, what) in expected.must.iter().filter(|(key, _)| !seen.contains(key)) {
        violations.push(Violation::Untold { key: key.clone(), what: what.clone() });
    }
    violations.sort();
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(taken: &[&str]) -> String {
        let expected = ExpectedMessages {
            must: [("a", "placed"), ("b", "accepted")]
                .map(|(key, what)| (key.to_owned(), what.to_owned()))
                .into(),
            may: ["c".to_owned()].into(),
        };
        let taken: Vec<_> = taken.iter().map(|key| (*key).to_owned()).collect();
        let said = check(&expected, &taken).iter().map(ToString::to_string).collect::<Vec<_>>();
        said.join("; ")
    }

    #[test]
    fn missing_repeated_and_unexpected_messages_are_reported() {
        assert_eq!(told(&["a", "b"]), "");
        assert_eq!(told(&["b", "c", "a"]), "", "in any order, and what may be");
        assert_eq!(told(&["a"]), "accepted: nobody was told (b)");
        assert_eq!(told(&["a", "b", "a"]), "a was said twice");
        assert_eq!(told(&["a", "b", "x"]), "x tells of nothing");
    }
}
