//! History of a run: requests and results, ordered by one clock. Stored as JSON lines, one file per
//! run.
//!
//! `ok` and `rejected` are definite results. `unknown` means that the request may have taken effect
//! or still may. After `unknown`, a worker continues with a new process id, and may repeat the
//! request with the same key to learn the result.
//!
//! A history also contains the faults and the evidence that each node returned at the end
//! ([`crate::evidence`]). All checks can therefore be repeated without a cluster.

use crate::evidence::Evidence;
use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::fmt;
use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::Path;
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// Operation: places a valid order.
pub const PLACE: &str = "place";
/// Operation: places an order that must be rejected, since the address is too far away.
pub const PLACE_FAR: &str = "place_far";
/// Error code for [`PLACE_FAR`]. The recorded reason begins with it.
pub const TOO_FAR: &str = "not_deliverable";

/// Process that wrote a line.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Process {
    /// A client, by its process number. It keeps the number until one of its requests has an
    /// unknown result.
    Customer(u64),
    /// A named process, such as `nemesis`, which injects faults.
    Other(String),
}

/// Kind of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LineKind {
    /// A request was sent.
    Invoke,
    /// The request succeeded and the answer arrived.
    Ok,
    /// The request certainly had no effect.
    Rejected,
    /// The request may or may not have taken effect.
    Unknown,
    /// Not an operation but an event of the run, such as a fault.
    Info,
}

/// A line of the history.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HistoryLine {
    /// Line number.
    pub i: u64,
    /// Nanoseconds since the start of the run, on one monotonic clock.
    pub t: u64,
    /// Client or part of the harness that wrote this line.
    pub p: Process,
    /// Kind of the line.
    #[serde(rename = "type")]
    pub kind: LineKind,
    /// Name of the operation or fault, such as `place` or `kill`.
    pub f: String,
    /// Object of the operation, such as `ord-9`: a register, dish, order or token family.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// Content of the request or answer.
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub value: Value,
    /// Node that received the request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<u64>,
    /// Idempotency key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub idem: Option<String>,
    /// Log index in the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log_index: Option<u64>,
    /// Term in the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub term: Option<u64>,
    /// Reason of a failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub err: Option<String>,
    /// For faults: evidence of an effect, such as dropped packets or lost bytes.
    #[serde(default, skip_serializing_if = "Value::is_null")]
    pub observed: Value,
}

/// First line of the file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Header {
    /// Seed of all random choices.
    pub seed: u64,
    /// Version of this program.
    pub version: String,
    /// Name of the run.
    pub run: String,
    /// Configuration of the run.
    #[serde(default)]
    pub config: Config,
}

/// Configuration of a run. The same configuration and seed give the same plan.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Config {
    /// Name of the workload.
    pub workload: String,
    /// Name of the nemesis.
    pub nemesis: String,
    /// Transport between the nodes.
    pub transport: String,
    /// Duration in minutes.
    pub minutes: f64,
    /// Faults that this machine supports.
    pub possible: Vec<String>,
    /// Faults that this machine does not support.
    pub impossible: Vec<UnsupportedFault>,
    /// Further settings of the cluster.
    #[serde(flatten)]
    pub more: Map<String, Value>,
}

/// A fault that this machine does not support.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnsupportedFault {
    /// Name of the fault.
    pub fault: String,
    /// Missing requirement.
    pub why: String,
}

/// Phase of a run. It contains all lines after the one that begins it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    /// Before the faults.
    Calm,
    /// During the faults.
    Faults,
    /// After the faults, while the cluster recovers.
    Healed,
    /// The cluster is idle and evidence is read from each node.
    Evidence,
    /// End of the run.
    End,
}

/// A complete history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct History {
    /// First line of the file.
    pub header: Header,
    /// All other lines in order.
    pub lines: Vec<HistoryLine>,
}

impl History {
    /// Reads a history from a file.
    ///
    /// # Errors
    /// If the file cannot be read or a line is invalid. The error names the line.
    pub fn read(path: &Path) -> Result<Self> {
        let text = std::fs::read_to_string(path);
        let text = text.with_context(|| path.display().to_string())?;
        Self::parse(&text).with_context(|| path.display().to_string())
    }

    /// Parses a history.
    ///
    /// # Errors
    /// If a line is invalid. The error names the line.
    pub fn parse(text: &str) -> Result<Self> {
        let mut rows = text.lines().enumerate().filter(|(_, row)| !row.trim().is_empty());
        let (_, first) = rows.next().context("the history is empty")?;
        let header = serde_json::from_str(first).context("line 1 is no header of a history")?;
        let mut lines: Vec<HistoryLine> = Vec::new();
        for (number, row) in rows {
            let line: HistoryLine = serde_json::from_str(row)
                .with_context(|| format!("line {} is no line of a history", number + 1))?;
            anyhow::ensure!(
                lines.last().is_none_or(|before| before.t <= line.t && before.i < line.i),
                "line {} is out of order: time and number only grow",
                number + 1
            );
            lines.push(line);
        }
        Ok(Self { header, lines })
    }

    /// Index in `lines` of the line that begins this phase. `None` if the phase was not reached.
    pub fn began(&self, phase: Phase) -> Option<usize> {
        self.lines.iter().position(|line| line.phase() == Some(phase))
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Customer(number) => write!(f, "{number}"),
            Self::Other(name) => f.write_str(name),
        }
    }
}

/// Writes the history during a run.
#[derive(Debug)]
pub struct Recorder {
    began: Instant,
    written: Mutex<HistoryBuffer>,
}

#[derive(Debug)]
struct HistoryBuffer {
    lines: Vec<HistoryLine>,
    file: BufWriter<File>,
    failed: Option<std::io::Error>,
}

impl Recorder {
    /// Creates the file of a history.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn begin(path: &Path, header: &Header) -> Result<Self> {
        let file = File::create(path).with_context(|| path.display().to_string())?;
        let mut file = BufWriter::new(file);
        writeln!(file, "{}", serde_json::to_string(header)?)?;
        let written = HistoryBuffer { lines: Vec::new(), file, failed: None };
        Ok(Self { began: Instant::now(), written: Mutex::new(written) })
    }

    /// Appends a line and sets its number and time, so that the file is ordered by both. Returns
    /// the number.
    pub fn record(&self, mut line: HistoryLine) -> u64 {
        let mut written = self.lock();
        line.i = written.lines.len() as u64;
        line.t = u64::try_from(self.began.elapsed().as_nanos()).unwrap_or(u64::MAX);
        let text = serde_json::to_string(&line).expect("a line is JSON");
        if let Err(error) = writeln!(written.file, "{text}") {
            written.failed = Some(error);
        }
        let t = line.t;
        written.lines.push(line);
        t
    }

    /// Records a fault.
    pub fn nemesis(&self, what: &str, value: Value) -> u64 {
        let p = Process::Other(NEMESIS.to_owned());
        self.record(HistoryLine { value, ..HistoryLine::new(p, LineKind::Info, what) })
    }

    /// Records the begin of a phase.
    pub fn phase(&self, phase: Phase) -> u64 {
        self.record(HistoryLine::beginning(phase))
    }

    /// Records evidence from a node, or from the gateway if `node` is `None`.
    pub fn evidence(&self, node: Option<u64>, evidence: &Evidence) -> u64 {
        self.record(evidence.line(node))
    }

    /// All lines so far.
    pub fn lines(&self) -> Vec<HistoryLine> {
        self.lock().lines.clone()
    }

    /// Flushes the file and returns all lines. Call this after all other processes have stopped.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn end(&self) -> Result<Vec<HistoryLine>> {
        let mut written = self.lock();
        written.file.flush().context("writing the history")?;
        match written.failed.take() {
            Some(error) => Err(error).context("writing the history"),
            None => Ok(written.lines.clone()),
        }
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, HistoryBuffer> {
        self.written.lock().expect("nobody panics with the history in hand")
    }
}

impl HistoryLine {
    /// Creates a line without number and time.
    pub fn new(p: Process, kind: LineKind, f: &str) -> Self {
        Self {
            i: 0,
            t: 0,
            p,
            kind,
            f: f.to_owned(),
            key: None,
            value: Value::Null,
            node: None,
            idem: None,
            log_index: None,
            term: None,
            err: None,
            observed: Value::Null,
        }
    }

    /// Creates the line that begins a phase.
    pub fn beginning(phase: Phase) -> Self {
        let value = serde_json::to_value(phase).expect("a word");
        Self { value, ..Self::new(Process::Other(RUN.to_owned()), LineKind::Info, PHASE) }
    }

    /// Phase that the line begins. `None` if it begins none.
    pub fn phase(&self) -> Option<Phase> {
        let begins = self.f == PHASE && self.p == Process::Other(RUN.to_owned());
        begins.then(|| Phase::deserialize(&self.value).ok()).flatten()
    }

    /// Whether the line records a fault.
    pub fn is_nemesis(&self) -> bool {
        matches!(&self.p, Process::Other(name) if name == NEMESIS)
    }
}

/// Process that injects faults.
pub const NEMESIS: &str = "nemesis";
/// Process that controls the run.
pub const RUN: &str = "run";
/// Process that observes the cluster from outside for the report.
pub const WATCH: &str = "watch";
/// Name on lines that begin a phase.
pub const PHASE: &str = "phase";

/// Counts of a history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// Number of distinct idempotency keys among the acknowledged requests.
    pub acknowledged: usize,
    /// Results that are unknown.
    pub unknown: usize,
    /// Rejected requests.
    pub rejected: usize,
    /// Longest time between two acknowledgements.
    pub longest_gap: Duration,
}

/// Counts the results in a history.
pub fn summary(history: &[HistoryLine]) -> Summary {
    let count = |kind| history.iter().filter(|line| line.kind == kind).count();
    let oks = || history.iter().filter(|line| line.kind == LineKind::Ok);
    let gaps = oks().zip(oks().skip(1)).map(|(one, next)| next.t - one.t);
    let keys: std::collections::BTreeSet<_> = oks().filter_map(|line| line.idem.as_ref()).collect();
    Summary {
        acknowledged: keys.len(),
        unknown: count(LineKind::Unknown),
        rejected: count(LineKind::Rejected),
        longest_gap: Duration::from_nanos(gaps.max().unwrap_or(0)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn line(t: u64, p: u64, kind: &str, idem: &str) -> HistoryLine {
        serde_json::from_value(
            json!({"i": 0, "t": t, "p": p, "type": kind, "f": "place", "idem": idem}),
        )
        .unwrap()
    }

    #[test]
    fn repeated_acknowledgement_of_a_key_is_counted_once() {
        let history = [
            line(0, 1, "invoke", "a"),
            line(10, 1, "ok", "a"),
            line(15, 1, "invoke", "b"),
            line(500, 1, "unknown", "b"),
            line(510, 2, "invoke", "b"),
            line(700, 2, "ok", "b"),
            line(710, 2, "ok", "b"),
        ];
        let expected = Summary {
            acknowledged: 2,
            unknown: 1,
            rejected: 0,
            longest_gap: Duration::from_nanos(690),
        };
        assert_eq!(summary(&history), expected);
    }

    #[test]
    fn written_history_is_read_unchanged() {
        let path = std::env::temp_dir().join(format!("history-{}.jsonl", std::process::id()));
        let header = json!({"seed": 7, "version": "0", "run": "a", "config": {"nodes": 3}});
        let header: Header = serde_json::from_value(header).unwrap();
        let recorder = Recorder::begin(&path, &header).unwrap();
        recorder.nemesis("kill", json!({"node": 2}));
        let mut asked = HistoryLine::new(Process::Customer(4), LineKind::Invoke, "place");
        asked.idem = Some("k".to_owned());
        recorder.record(asked);
        let lines = recorder.end().unwrap();
        let read = History::read(&path).unwrap();
        std::fs::remove_file(&path).unwrap();
        assert_eq!(read, History { header, lines });
        assert_eq!(read.header.config.more["nodes"], 3);
        assert!(read.lines[0].is_nemesis());
    }

    #[test]
    fn invalid_line_is_reported_with_its_number() {
        let header = r#"{"seed":1,"version":"0","run":"a","config":{}}"#;
        let said = |rows: &str| {
            let error = History::parse(&format!("{header}\n{rows}")).unwrap_err();
            format!("{error:#}")
        };
        let line = |i: u64, t: u64| format!(r#"{{"i":{i},"t":{t},"p":1,"type":"ok","f":"read"}}"#);
        assert!(said("{}").starts_with("line 2 is no line of a history: missing field `i`"));
        let torn = format!("{}\n{{\"i\":1,", line(0, 0));
        assert!(said(&torn).starts_with("line 3 is no line of a history"), "{}", said(&torn));
        let back = format!("{}\n\n{}", line(0, 5), line(1, 4));
        assert_eq!(said(&back), "line 4 is out of order: time and number only grow");
        assert_eq!(History::parse("").unwrap_err().to_string(), "the history is empty");
    }

    #[test]
    fn start_of_a_phase_is_found_at_the_history_line_that_announces_it() {
        let mut lines = vec![HistoryLine::beginning(Phase::Calm), line(1, 1, "ok", "a")];
        lines.push(HistoryLine::beginning(Phase::Healed));
        let history = History { header: Header::default(), lines };
        assert_eq!(history.began(Phase::Healed), Some(2));
        assert_eq!(history.began(Phase::Evidence), None);
        let text = serde_json::to_string(&history.lines[0]).unwrap();
        assert!(text.contains(r#""p":"run","type":"info","f":"phase","value":"calm""#), "{text}");
    }
}
