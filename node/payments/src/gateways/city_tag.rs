//! Tells this city's objects from those of other cities that use the same gateway account.
//!
//! Ids of payments and accounts cannot do that: cities with the same number and copied secrets
//! derive the same ones. So payments and customers have a *tag* at the gateway, and
//! idempotency keys begin with it. The tag is part of the audit hash of the city's founding, which
//! covers the random salt of the founder's password. All nodes have it, and a restore keeps it.
//!
//! Stripe refuses a repeated idempotency key with other parameters, and a new key charges again. So
//! a payment that an older release may have sent stays without a tag until its end.

use super::{GatewayJob, NoAnswer, call_key};
use data_encoding::HEXLOWER;
use domain::Rule;
use std::sync::OnceLock;
use storage::Reader;

/// Number of bytes of the hash that a tag has.
const TAG_BYTES: usize = 16;

/// The tag of this city, read at its first use.
pub(super) struct CityTag {
    reader: Reader,
    tag: OnceLock<String>,
}

impl CityTag {
    pub(super) fn new(reader: Reader) -> Self {
        Self { reader, tag: OnceLock::new() }
    }

    /// Tag for a payment that was created at this log index. `None` if that was before level 3.
    pub(super) fn at(&self, index: u64) -> Result<Option<&str>, NoAnswer> {
        let raised = self.reader.view().level().map_err(unreadable)?;
        let is_tagged =
            raised.and_then(|it| it.start_of(Rule::GatewayTags)).is_some_and(|start| index > start);
        is_tagged.then(|| self.text()).transpose()
    }

    /// Idempotency key of a request. It is the same on every node and at every attempt.
    pub(super) fn key(&self, job: &GatewayJob<'_>) -> Result<String, NoAnswer> {
        Ok(tagged(self.at(job.payment.created_index)?, call_key(job.work)))
    }

    pub(super) fn text(&self) -> Result<&str, NoAnswer> {
        if let Some(tag) = self.tag.get() {
            return Ok(tag);
        }
        let view = self.reader.view();
        // These are missing only until the node has the founding of its city.
        let city = view.city().map_err(unreadable)?.ok_or(NoAnswer::Undecided)?;
        let founder = view.account(city.founder).map_err(unreadable)?.ok_or(NoAnswer::Undecided)?;
        let founding = view.audit(founder.created_index).map_err(unreadable)?;
        let hash = founding.ok_or(NoAnswer::Undecided)?.hash;
        Ok(self.tag.get_or_init(|| HEXLOWER.encode(&hash.0[..TAG_BYTES])))
    }
}

/// Puts the city's tag before an idempotency key.
pub(super) fn tagged(tag: Option<&str>, key: String) -> String {
    match tag {
        Some(tag) => format!("{tag}-{key}"),
        None => key,
    }
}

/// Logs an error of the database. The request is repeated later.
pub(super) fn unreadable(error: storage::Error) -> NoAnswer {
    tracing::error!(%error, "a payment cannot be read");
    NoAnswer::Undecided
}
