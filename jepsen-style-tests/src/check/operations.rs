//! Combines the lines of a history into operations with request and result.

use crate::history::{HistoryLine, LineKind, Process};
use serde_json::Value;
use std::collections::HashMap;

/// Result of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationResult {
    /// The operation succeeded.
    Ok,
    /// The operation certainly had no effect.
    Rejected,
    /// The operation may or may not have taken effect. Also used if the history ends before the
    /// answer.
    Unknown,
}

/// One attempt: its request and its result.
#[derive(Clone, Copy, Debug)]
pub struct Operation<'a> {
    /// Line of the request.
    pub asked: &'a HistoryLine,
    /// Line of the result. `None` if the history ends before it.
    pub heard: Option<&'a HistoryLine>,
    /// Kind of result.
    pub outcome: OperationResult,
    /// Index of the request in the history.
    pub call: usize,
    /// Index of the result, or past the end of the history if there is no definite one.
    pub done: usize,
}

impl<'a> Operation<'a> {
    /// Name of the operation.
    pub fn f(&self) -> &'a str {
        &self.asked.f
    }

    /// Object of the operation. `None` if it has none.
    pub fn key(&self) -> Option<&'a str> {
        self.asked.key.as_deref()
    }

    /// Content of a successful answer. `None` if the operation did not succeed.
    pub fn answer(&self) -> Option<&'a Value> {
        match self.outcome {
            OperationResult::Ok => self.heard.map(|line| &line.value),
            OperationResult::Rejected | OperationResult::Unknown => None,
        }
    }

    /// Whether the operation succeeded.
    pub fn is_ok(&self) -> bool {
        self.outcome == OperationResult::Ok
    }

    /// Line numbers for a counter-example.
    pub fn lines(&self) -> impl Iterator<Item = u64> {
        let heard = self.heard.map(|line| line.i);
        std::iter::once(self.asked.i).chain(heard)
    }
}

/// A result without a request, or a request of a process whose last result is missing. This is a
/// bug in the test harness.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MalformedHistory {
    /// Number of the line.
    pub line: u64,
    /// Rule of the history format that the line breaks.
    pub why: &'static str,
}

/// All attempts, in the order of their requests.
///
/// # Errors
/// The first line that is malformed.
pub fn operations(lines: &[HistoryLine]) -> Result<Vec<Operation<'_>>, MalformedHistory> {
    let mut operations: Vec<Operation<'_>> = Vec::new();
    // State of each process: index of its open request, or `None` if it must not send another one.
    let mut open: HashMap<ProcessName<'_>, Option<usize>> = HashMap::new();
    for (place, line) in lines.iter().enumerate() {
        let malformed = |why| MalformedHistory { line: line.i, why };
        match line.kind {
            LineKind::Info => {}
            LineKind::Invoke => {
                let number = operations.len();
                if open.insert(name(&line.p), Some(number)).is_some() {
                    return Err(malformed("this process has not heard a definite answer"));
                }
                let (outcome, done) = (OperationResult::Unknown, usize::MAX);
                operations.push(Operation { asked: line, heard: None, outcome, call: place, done });
            }
            LineKind::Ok | LineKind::Rejected | LineKind::Unknown => {
                let asked = open.remove(&name(&line.p)).flatten();
                let Some(number) = asked else {
                    return Err(malformed("this process has asked nothing"));
                };
                let operation = &mut operations[number];
                if operation.asked.f != line.f {
                    return Err(malformed("this process has asked something else"));
                }
                operation.heard = Some(line);
                (operation.outcome, operation.done) = match line.kind {
                    LineKind::Ok => (OperationResult::Ok, place),
                    LineKind::Rejected => (OperationResult::Rejected, place),
                    LineKind::Unknown | LineKind::Invoke | LineKind::Info => {
                        // The request may still take effect, so this process must not send another
                        // one.
                        open.insert(name(&line.p), None);
                        (OperationResult::Unknown, usize::MAX)
                    }
                };
            }
        }
    }
    Ok(operations)
}

#[derive(PartialEq, Eq, Hash)]
enum ProcessName<'a> {
    Number(u64),
    Word(&'a str),
}

fn name(process: &Process) -> ProcessName<'_> {
    match process {
        Process::Customer(number) => ProcessName::Number(*number),
        Process::Other(name) => ProcessName::Word(name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::testing::lines;

    #[test]
    fn requests_are_matched_with_their_results() {
        let lines = lines(
            "
            1 invoke   write x 1
            2 invoke   read  x
            1 ok       write x 1
            2 rejected read  x
            2 invoke   read  x
            2 unknown  read  x
            3 invoke   read  x
            ",
        );
        let operations = operations(&lines).unwrap();
        let told = operations.iter().map(|one| (one.call, one.done, one.outcome));
        let expected = [
            (0, 2, OperationResult::Ok),
            (1, 3, OperationResult::Rejected),
            (4, usize::MAX, OperationResult::Unknown),
            (6, usize::MAX, OperationResult::Unknown),
        ];
        assert_eq!(told.collect::<Vec<_>>(), expected);
        assert_eq!(operations[0].lines().collect::<Vec<_>>(), [0, 2]);
    }

    #[test]
    fn malformed_history_is_rejected_with_a_reason() {
        let wrong = |text: &str| operations(&lines(text)).map(|_| ()).unwrap_err();
        assert_eq!(wrong("1 ok read x 1").why, "this process has asked nothing");
        let twice = "1 invoke read x\n1 invoke read x";
        assert_eq!(wrong(twice).line, 1);
        let reused = "1 invoke read x\n1 unknown read x\n1 invoke read x";
        assert_eq!(wrong(reused).why, "this process has not heard a definite answer");
        let other = "1 invoke read x\n1 ok write x 1";
        assert_eq!(wrong(other).why, "this process has asked something else");
    }
}
