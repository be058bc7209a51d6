//! Limits for the settings that operators enter in the desk.

use crate::notices::NoticeAdapter;
use crate::payments::Gateway;
use crate::reader::TableReader;
use serde::Serialize;
use std::path::PathBuf;

/// Limits for the settings that operators enter in the desk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Setup {
    /// Folder below which the desk may choose folders. `None` allows only buckets.
    pub folders: Option<PathBuf>,
    /// True if payments and messages are imitated while no service is set.
    pub imitations: bool,
    /// True if operators may download the recovery file, which contains the city's keys.
    pub download_keys: bool,
}

impl Setup {
    pub(crate) fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Self> {
        let (imitations, download_keys) = (s.required("imitations"), s.required("download_keys"));
        Some(Self {
            folders: s.optional("folders"),
            imitations: imitations?,
            download_keys: download_keys?,
        })
    }

    /// Gateway of a file that names none.
    pub fn default_gateway(&self) -> Gateway {
        if self.imitations { Gateway::Embedded } else { Gateway::None }
    }

    /// Adapter of a file that names none. Without imitations it is `Http` without any provider.
    pub fn default_adapter(&self) -> NoticeAdapter {
        if self.imitations { NoticeAdapter::Embedded } else { NoticeAdapter::Http }
    }
}
