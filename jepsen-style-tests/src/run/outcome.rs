//! Result of a run: all findings, the validity of the run and the figures for the report. It is
//! computed from the history alone.

use crate::check::{self, Example, Finding, Gap, Verdict};
use crate::history::{History, LineKind, Process, RUN};
use crate::run::TROUBLE;
use crate::workload::Workload;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;

/// Overall result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RunVerdict {
    /// All invariants hold, and the run tested what it should.
    Valid,
    /// An invariant is violated or undecided.
    Invalid,
    /// The run proves nothing: a fault had no effect or no operation succeeded.
    Unproven,
}

impl RunVerdict {
    /// Exit code. 2 is reserved for an error of the test harness.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Valid => 0,
            Self::Invalid => 1,
            Self::Unproven => 3,
        }
    }

    /// Name in tables.
    pub fn name(self) -> &'static str {
        match self {
            Self::Valid => "valid",
            Self::Invalid => "INVALID",
            Self::Unproven => "unproven",
        }
    }
}

impl fmt::Display for RunVerdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Number of requests by result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestCounts {
    pub ok: u64,
    pub rejected: u64,
    pub unknown: u64,
}

impl RequestCounts {
    /// Number of all finished requests.
    pub fn all(self) -> u64 {
        self.ok + self.rejected + self.unknown
    }

    fn count(&mut self, kind: LineKind) {
        match kind {
            LineKind::Ok => self.ok += 1,
            LineKind::Rejected => self.rejected += 1,
            LineKind::Unknown => self.unknown += 1,
            LineKind::Invoke | LineKind::Info => {}
        }
    }
}

/// A run with the results of all checks.
#[derive(Clone, Debug)]
pub struct RunOutcome {
    /// Complete history.
    pub history: History,
    /// Finding for each invariant.
    pub findings: Vec<Finding>,
    /// Whether the run tested what it should.
    pub coverage: Finding,
    /// Longest time without an acknowledged write, for each fault.
    pub gaps: Vec<Gap>,
    /// Failures that the test harness recorded during the run, such as a node that did not recover.
    pub trouble: Vec<String>,
    /// Number of requests by operation.
    pub counts: BTreeMap<String, RequestCounts>,
}

impl RunOutcome {
    /// Runs all checks on a history.
    pub fn judge(history: History) -> Self {
        let run = Process::Other(RUN.to_owned());
        let mut counts: BTreeMap<String, RequestCounts> = BTreeMap::new();
        let mut trouble = Vec::new();
        for line in &history.lines {
            if matches!(line.p, Process::Customer(_)) {
                counts.entry(line.f.clone()).or_default().count(line.kind);
            } else if line.p == run && line.f == TROUBLE {
                trouble.extend(line.err.clone());
            }
        }
        let findings = check::judge(&history);
        let unjudged = unjudged(&history.header.config.workload, &findings);
        let mut coverage = check::coverage(&history);
        if !unjudged.is_empty() {
            coverage.verdict = coverage.verdict.and(Verdict::invalid(unjudged));
        }
        let gaps = check::gaps(&history);
        Self { findings, coverage, gaps, trouble, counts, history }
    }

    /// Overall result. A violated invariant takes precedence over a run that proves nothing.
    pub fn word(&self) -> RunVerdict {
        if !self.trouble.is_empty() || self.findings.iter().any(|finding| !finding.passes()) {
            RunVerdict::Invalid
        } else if self.coverage.passes() {
            RunVerdict::Valid
        } else {
            RunVerdict::Unproven
        }
    }

    /// Number of requests over all operations.
    pub fn total(&self) -> RequestCounts {
        self.counts.values().fold(RequestCounts::default(), |mut sum, one| {
            sum.ok += one.ok;
            sum.rejected += one.rejected;
            sum.unknown += one.unknown;
            sum
        })
    }

    /// Number and longest effect of the faults, by name.
    pub fn faults(&self) -> BTreeMap<String, Silence> {
        let mut faults: BTreeMap<String, Silence> = BTreeMap::new();
        for gap in &self.gaps {
            let silence = faults.entry(gap.fault.clone()).or_default();
            silence.times += 1;
            let longest = match gap.quorum {
                true => &mut silence.with_majority_ms,
                false => &mut silence.without_majority_ms,
            };
            *longest = (*longest).max(Some(gap.longest_ms));
        }
        faults
    }

    /// Verdict of each invariant in one word.
    pub fn words(&self) -> BTreeMap<String, String> {
        let all = self.findings.iter().chain([&self.coverage]);
        all.map(|finding| (finding.invariant.name().to_owned(), word(finding).to_owned())).collect()
    }
}

/// Invariants that the workload is meant to test but that were not checked. A run with such
/// invariants proves nothing.
fn unjudged(workload: &str, findings: &[Finding]) -> Vec<Example> {
    // A handwritten history may name no workload.
    let Ok(workload) = workload.parse::<Workload>() else { return Vec::new() };
    let promised = findings.iter().filter(|one| workload.promises().contains(&one.invariant));
    let unjudged = promised.filter_map(|one| match &one.verdict {
        Verdict::NotChecked { why } => {
            let what = format!("{} is what {workload} is for, and was not judged", one.invariant);
            Some(Example::new(format!("{what}: {why}")))
        }
        Verdict::Valid { .. } | Verdict::Invalid { .. } | Verdict::Undecided { .. } => None,
    });
    unjudged.collect()
}

/// Effect of a kind of fault on acknowledged writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Silence {
    /// Number of faults.
    pub times: u64,
    /// Longest time without an acknowledged write while a majority could work, in milliseconds.
    /// `None` if there was no such fault.
    pub with_majority_ms: Option<u64>,
    /// Longest time without an acknowledged write while no majority could work, in milliseconds.
    /// `None` if there was no such fault.
    pub without_majority_ms: Option<u64>,
}

/// Formats the result of an invariant's check as one word.
pub fn word(finding: &Finding) -> &'static str {
    match finding.verdict {
        Verdict::Valid { .. } => "valid",
        Verdict::Invalid { .. } => "invalid",
        Verdict::Undecided { .. } => "undecided",
        Verdict::NotChecked { .. } => "not checked",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HISTORY: &str = r#"{"seed":7,"version":"0","run":"a","config":{"nemesis":"none"}}
{"i":0,"t":1,"p":1,"type":"invoke","f":"write","key":"x","value":1}
{"i":1,"t":2,"p":1,"type":"ok","f":"write","key":"x","value":1}
{"i":2,"t":3,"p":1,"type":"invoke","f":"write","key":"x","value":2}
{"i":3,"t":4,"p":1,"type":"unknown","f":"write","key":"x"}
"#;

    #[test]
    fn run_is_invalid_if_the_harness_recorded_a_failure_in_its_history() {
        let outcome = RunOutcome::judge(History::parse(HISTORY).unwrap());
        assert_eq!(outcome.total(), RequestCounts { ok: 1, rejected: 0, unknown: 1 });
        assert_eq!(outcome.word(), RunVerdict::Valid, "{:?}", outcome.findings);
        let met = r#"{"i":4,"t":5,"p":"run","type":"info","f":"trouble","err":"two answers"}"#;
        let outcome = RunOutcome::judge(History::parse(&format!("{HISTORY}{met}")).unwrap());
        assert_eq!(outcome.trouble, ["two answers"]);
        assert_eq!(outcome.word(), RunVerdict::Invalid);
    }

    #[test]
    fn run_proves_nothing_if_an_invariant_of_its_workload_was_not_checked() {
        let history =
            HISTORY.replace(r#""nemesis":"none""#, r#""workload":"register","nemesis":"none""#);
        let outcome = RunOutcome::judge(History::parse(&history).unwrap());
        assert_eq!(outcome.word(), RunVerdict::Unproven);
        let told = outcome.coverage.to_string();
        assert!(told.contains("I12 is what register is for, and was not judged"), "{told}");
        assert!(!told.contains("I2 is"), "it has writes: {told}");
    }
}
