//! Reads how long the cores of this process have been idle, from Linux's `/proc`.

use std::fs::read_to_string;
use std::ops::RangeInclusive;
use std::time::Duration;

/// Unit of the times in `/proc/stat`. It is the same on all supported processors.
const TICK_MS: u64 = 10;

/// Returns the sum of the idle times of all cores that this process may use, since the machine
/// started. `None` if the system does not show it.
pub(super) fn time() -> Option<Duration> {
    time_in(&read_to_string("/proc/stat").ok()?, &read_to_string("/proc/self/status").ok()?)
}

fn time_in(stat: &str, status: &str) -> Option<Duration> {
    let allowed = allowed_cores(status)?;
    let ticks_of = |line: &str| {
        let (core, times) = line.strip_prefix("cpu")?.split_once(' ')?;
        let core = core.parse().ok()?;
        // The fourth and fifth time are those without work and with work that waits for a disk.
        let idle = times.split(' ').skip(3).take(2).map(|ticks| ticks.parse::<u64>().ok());
        allowed.iter().any(|cores| cores.contains(&core)).then(|| idle.sum::<Option<u64>>())?
    };
    let ticks = stat.lines().filter_map(ticks_of).reduce(u64::saturating_add)?;
    Some(Duration::from_millis(ticks.saturating_mul(TICK_MS)))
}

/// Parses a line such as `Cpus_allowed_list: 0-3,8`.
fn allowed_cores(status: &str) -> Option<Vec<RangeInclusive<u32>>> {
    let list = status.lines().find_map(|line| line.strip_prefix("Cpus_allowed_list:"))?;
    let range = |part: &str| {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        Some(first.parse().ok()?..=last.parse().ok()?)
    };
    list.trim().split(',').map(range).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAT: &str = "cpu  9 9 9 700 7 0 0 0 0 0\ncpu0 3 3 3 100 1 0 0 0 0 0\n\
                        cpu1 3 3 3 200 2 0 0 0 0 0\ncpu2 3 3 3 400 4 0 0 0 0 0\nintr 5 0 0 9 9\n";

    fn milliseconds(stat: &str, cores: &str) -> Option<u128> {
        let status = format!("Name:\tfdnode\nCpus_allowed_list:\t{cores}\n");
        time_in(stat, &status).map(|time| time.as_millis())
    }

    #[test]
    fn only_cores_that_the_process_may_use_are_counted() {
        assert_eq!(milliseconds(STAT, "0-63"), Some(7_070));
        assert_eq!(milliseconds(STAT, "1"), Some(2_020));
        assert_eq!(milliseconds(STAT, "0,2-3"), Some(5_050));
    }

    #[test]
    fn time_is_unknown_without_a_readable_line_for_an_allowed_core() {
        assert_eq!(milliseconds(STAT, "8-9"), None);
        assert_eq!(milliseconds(STAT, "all"), None);
        assert_eq!(milliseconds("", "0"), None);
    }
}
