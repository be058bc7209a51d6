//! Limits of open files. Each connection needs one. A process without free files cannot write its
//! own data, so connections get only the files that remain after a reserve.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Highest value to which the limit of open files is raised. No server needs more, and child
/// processes may iterate over all possible file descriptors.
const MOST: u64 = 1 << 20;
/// Minimum number of connections. A server with fewer does not start.
const FEWEST_CONNECTIONS: u64 = 16;
/// Advice for operators on how to raise the limit.
const HOW: &str =
    "raise the limit, for example with `LimitNOFILE=65536` in a systemd unit or with `ulimit -n`";

/// Error for a process whose limit of open files is too low.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this process can open only {open} files, but needs {needed}: {}", HOW)]
pub struct TooFewFiles {
    /// Number of files that the process may open.
    pub open: u64,
    /// Number of files that the process needs.
    pub needed: u64,
}

/// Raises the limit of open files as far as the system allows without privileges, and returns it.
/// Most systems start with 1,024 and allow many more.
pub fn raise_open_files() -> u64 {
    let limit = getrlimit(Resource::Nofile);
    let (now, most) = (limit.current.unwrap_or(MOST), limit.maximum.unwrap_or(MOST).min(MOST));
    if now >= most {
        return now;
    }
    match setrlimit(Resource::Nofile, Rlimit { current: Some(most), ..limit }) {
        Ok(()) => most,
        Err(error) => {
            tracing::warn!(%error, now, most, "the limit of open files could not be raised");
            now
        }
    }
}

/// Number of connections, at most `wanted`, that the limit of open files allows. The process may
/// open `open` files, needs `reserve` for other purposes, and `each` for one connection.
///
/// # Errors
/// Too few connections are possible.
pub fn connections_for(
    open: u64,
    reserve: u64,
    each: u64,
    wanted: u32,
) -> Result<u32, TooFewFiles> {
    let fit = open.saturating_sub(reserve) / each.max(1);
    if fit < FEWEST_CONNECTIONS.min(wanted.into()) {
        return Err(TooFewFiles { open, needed: reserve + FEWEST_CONNECTIONS * each });
    }
    let fit = u32::try_from(fit).unwrap_or(u32::MAX);
    if fit < wanted {
        tracing::warn!(connections = fit, wanted, open, "fewer connections than configured: {HOW}");
    }
    Ok(fit.min(wanted))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connection_limit_is_lowered_to_keep_spare_file_descriptors() {
        // Open files, reserve, files per connection, wanted connections, result.
        for (open, reserve, each, wanted, fits) in [
            (1_024, 600, 1, 20_000, Some(424)),
            (1_024, 600, 2, 20_000, Some(212)),
            (1 << 20, 2_624, 1, 20_000, Some(20_000)),
            (616, 600, 1, 20_000, Some(16)),
            (615, 600, 1, 20_000, None),
            (601, 600, 1, 1, Some(1)),
            (100, 600, 1, 20_000, None),
        ] {
            let found = connections_for(open, reserve, each, wanted);
            assert_eq!(found.ok(), fits, "{open} {reserve} {each} {wanted}");
        }
        let refused = connections_for(100, 600, 2, 20_000).unwrap_err().to_string();
        assert!(refused.starts_with("this process can open only 100 files, but needs 632: raise"));
    }

    #[test]
    fn open_file_limit_is_raised_to_maximum_and_second_call_changes_nothing() {
        let most = getrlimit(Resource::Nofile).maximum.unwrap_or(MOST).min(MOST);
        let raised = raise_open_files();
        assert!(raised >= most);
        assert_eq!(raise_open_files(), raised);
        assert!(getrlimit(Resource::Nofile).current.is_none_or(|now| now == raised));
    }
}
