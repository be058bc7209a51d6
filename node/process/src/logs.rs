//! Sets up the log output of the node. Repeated warnings of the Raft library openraft are written
//! once.

mod moved;

use anyhow::Context as _;
use cluster_config::{Log, LogFormat};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::io::IsTerminal;
use std::time::{Duration, Instant};
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::layer::{Context, SubscriberExt};
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer, fmt, registry};

/// Time for which a warning must not occur before it is logged again.
const QUIET: Duration = Duration::from_secs(600);

/// Writes log messages to standard error from now on, with the configured level and format.
///
/// # Errors
/// If `log.level` is not a valid filter.
pub fn begin(log: &Log) -> anyhow::Result<()> {
    let filter = EnvFilter::try_new(moved::with_present_paths(&log.level)).context("log.level")?;
    let logs = registry().with(filter).with(RepeatFilter::default());
    let lines =
        fmt::layer().with_ansi(std::io::stderr().is_terminal()).with_writer(std::io::stderr);
    match log.format {
        LogFormat::Json => logs.with(lines.json()).init(),
        LogFormat::Text => logs.with(lines).init(),
    }
    Ok(())
}

/// Filter for repeated warnings of openraft. For an unreachable node, openraft logs a dozen
/// warnings a second. So a warning from the same line of code is written only if it did not occur
/// for a while.
#[derive(Debug, Default)]
struct RepeatFilter {
    /// Time of the last warning from each line of openraft's code.
    heard: Mutex<HashMap<CallSite, Instant>>,
}

/// Place in the source code that logs a message: module name and line number.
type CallSite = (&'static str, Option<u32>);

impl RepeatFilter {
    fn is_news(&self, place: CallSite, now: Instant) -> bool {
        let before = self.heard.lock().insert(place, now);
        before.is_none_or(|before| now.duration_since(before) >= QUIET)
    }
}

impl<S: Subscriber> Layer<S> for RepeatFilter {
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        let about = event.metadata();
        let is_ours = !about.target().starts_with("openraft");
        is_ours
            || *about.level() != Level::WARN
            || self.is_news((about.target(), about.line()), Instant::now())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io;
    use std::sync::Arc;

    #[derive(Clone, Default)]
    struct LogBuffer(Arc<Mutex<Vec<u8>>>);

    impl io::Write for LogBuffer {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().extend_from_slice(bytes);
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn repeated_openraft_warning_is_logged_once() {
        let written = LogBuffer::default();
        let to = written.clone();
        let lines = fmt::layer().with_ansi(false).with_writer(move || to.clone());
        let filter = EnvFilter::new("info,openraft=warn");
        let logs = registry().with(filter).with(RepeatFilter::default()).with(lines);
        tracing::subscriber::with_default(logs, || {
            for _ in 0..800 {
                tracing::warn!(target: "openraft::core::heartbeat", "a heartbeat is lost");
            }
            for _ in 0..3 {
                tracing::warn!(target: "openraft::core::heartbeat", "another trouble");
                tracing::error!(target: "openraft::core", "an error");
                tracing::warn!("our own");
                tracing::debug!("nobody wants to know");
            }
        });
        let text = String::from_utf8(written.0.lock().clone()).unwrap();
        let counts = ["a heartbeat is lost", "another trouble", "an error", "our own", "nobody"]
            .map(|words| text.matches(words).count());
        assert_eq!(counts, [1, 1, 3, 3, 0], "{text}");
    }

    #[test]
    fn warning_is_logged_again_after_ten_minutes_without_it() {
        let (ongoing, start) = (RepeatFilter::default(), Instant::now());
        let heard = |second| ongoing.is_news(("a", Some(1)), start + Duration::from_secs(second));
        let said = [0, 1, 600, 1_199, 1_800, 2_400, 2_401].map(heard);
        assert_eq!(said, [true, false, false, false, true, true, false]);
        assert!(ongoing.is_news(("a", Some(2)), start), "another place");
    }
}
