//! Exit codes for scripts.

use api::client::CallError;
use api::codes::Code;
use std::process::ExitCode;

/// Result of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Exit {
    /// Code 0: the command succeeded, or the check passed.
    Yes,
    /// Code 1: the city, a file or the machine rejected the command, or the check failed. Repeating
    /// it changes nothing.
    No,
    /// Code 2: the command line is invalid, or there is no login.
    Usage,
    /// Code 3: no node answered, or the result is unknown. Repeating the command is safe.
    Unknown,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(match exit {
            Exit::Yes => 0,
            Exit::No => 1,
            Exit::Usage => 2,
            Exit::Unknown => 3,
        })
    }
}

/// The result is unknown, even after all retries.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct UnknownOutcome(pub(crate) String);

/// Usage error: an argument is ambiguous, which could only be detected with the city's data.
/// Nothing was changed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct WrongLine(pub(crate) String);

/// No login was given.
#[derive(Debug, thiserror::Error)]
#[error("you are not logged in: run `fdctl login`, or set FD_LOGIN and FD_PASSWORD, or FD_TOKEN")]
pub(crate) struct NoCredentials;

/// The login stored by `fdctl login` has ended.
#[derive(Debug, thiserror::Error)]
#[error("your login has ended: run `fdctl login` again, or set FD_LOGIN and FD_PASSWORD")]
pub(crate) struct LoginEnded;

/// Advice for errors that do not contain any.
pub(crate) fn advice(error: &anyhow::Error) -> Option<&'static str> {
    match error.downcast_ref::<CallError>() {
        Some(CallError::Refused(problem)) if problem.code == Code::RouteUnknown.as_str() => Some(
            "The nodes of this city do not support this command yet: upgrade them, or check that \
             --url is the URL of a city.",
        ),
        Some(_) | None => None,
    }
}

impl Exit {
    /// Exit code of an error.
    pub(crate) fn of(error: &anyhow::Error) -> Self {
        if error.is::<NoCredentials>() || error.is::<LoginEnded>() || error.is::<WrongLine>() {
            return Self::Usage;
        }
        if error.is::<UnknownOutcome>() {
            return Self::Unknown;
        }
        match error.downcast_ref::<CallError>() {
            // A request that never reached the city has no result either.
            Some(CallError::Unknown { .. } | CallError::NotDone { .. }) => Self::Unknown,
            Some(CallError::Unreadable(_)) => Self::Unknown,
            // Problems with files, arguments that only the system can check, and rejections by the
            // city.
            Some(CallError::Refused(_) | CallError::Redirected { .. }) | None => Self::No,
        }
    }
}
