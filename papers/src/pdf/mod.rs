//! Draws papers as PDF.

use crate::Error;
use domain::paper::{Paper, PaperParty};

/// A paper, with its recipient in clear text.
#[derive(Clone, Debug)]
pub struct Sheet<'a> {
    pub paper: &'a Paper,
    /// Recipient to print. The paper's own field is ignored, since it may be encrypted.
    pub recipient: Option<PaperParty>,
}

/// Draws papers into one file. Each begins a new page. Nothing is drawn yet.
///
/// # Errors
/// Always.
pub fn pdf(_sheets: &[Sheet<'_>]) -> Result<Vec<u8>, Error> {
    Err(Error::Empty)
}
