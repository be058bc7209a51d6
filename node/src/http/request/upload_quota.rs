//! Checks the daily upload limits before a picture is processed or a menu enters the log, where
//! even a rejected menu takes space. The state machine counts accepted uploads. This module counts
//! those in progress or rejected within this hour.

use super::error::ApiError;
use domain::Rejection;
use domain::bulk::{UploaderClass, next_hour};
use domain::fraud::{CountWindow, CounterKind, TraceKey};
use domain::ids::AccountId;
use domain::time::Timestamp;
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;
use storage::CityView;

/// Size of an upload.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct UploadSize {
    /// Number of new pictures.
    pub pictures: i64,
    /// Bytes as counted by [`domain::Command::bytes`].
    pub bytes: u64,
}

/// Counts each account's uploads to this node per hour, for uploads that the replicated log does
/// not count. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct UploadQuota {
    hour: Arc<Mutex<Hour>>,
}

#[derive(Debug, Default)]
struct Hour {
    ends_at: Timestamp,
    of: HashMap<AccountId, UploadSize>,
}

/// An upload in progress. If it is dropped without [`UploadPermit::commit`], it stays counted until
/// the hour ends.
#[derive(Debug)]
pub(crate) struct UploadPermit {
    all: UploadQuota,
    account_id: AccountId,
    brings: UploadSize,
}

impl UploadQuota {
    /// Counts an upload before it is processed.
    ///
    /// # Errors
    /// `rate_limited` if it exceeds the daily limit of the account.
    pub(crate) fn begin(
        &self,
        city: &CityView,
        account_id: AccountId,
        at: Timestamp,
        brings: UploadSize,
    ) -> Result<UploadPermit, ApiError> {
        let right = match city.account(account_id)? {
            Some(account) => UploaderClass::of(city, &account)
                .map_err(|error| ApiError::internal("reading what somebody may bring", &error))?,
            None => UploaderClass::Customer,
        };
        let trace = city.trace(TraceKey::Account(account_id))?;
        let counted = trace.map_or(UploadSize::default(), |trace| UploadSize {
            pictures: trace.counts.count(CounterKind::Pictures, CountWindow::Day, at),
            bytes: trace.load.of_day(at),
        });
        let until = next_hour(at);
        let mut hour = self.hour.lock();
        if hour.ends_at != until {
            *hour = Hour { ends_at: until, of: HashMap::new() };
        }
        let here = hour.of.entry(account_id).or_default();
        if brings.pictures > 0
            && counted.pictures + here.pictures + brings.pictures > right.pictures_a_day()
        {
            return Err(Rejection::TooOften { until }.into());
        }
        let bytes = here.bytes.saturating_add(brings.bytes);
        if counted.bytes.saturating_add(bytes) > right.bytes_a_day() {
            return Err(Rejection::TooMuch { until }.into());
        }
        *here = UploadSize { pictures: here.pictures + brings.pictures, bytes };
        Ok(UploadPermit { all: self.clone(), account_id, brings })
    }
}

impl UploadPermit {
    /// Stops counting the upload here, since the log has accepted and counted it.
    pub(crate) fn commit(self) {
        let mut hour = self.all.hour.lock();
        if let Some(here) = hour.of.get_mut(&self.account_id) {
            here.pictures = (here.pictures - self.brings.pictures).max(0);
            here.bytes = here.bytes.saturating_sub(self.brings.bytes);
        }
    }
}
