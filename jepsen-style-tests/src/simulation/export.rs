//! Converts a simulated run to a history of the black-box tests. Their checks use no log indices
//! and reach their verdicts independently.

use super::SimulationPlan;
use super::plan::Scenario;
use super::rpc::{NodeRequest, NodeResponse};
use super::stage::Op;
use crate::history::{Header, History, HistoryLine, LineKind, Process};
use domain::Verdict;
use domain::menu::Menu;
use domain::stock::Stock;
use serde_json::{Value, json};
use std::time::Duration;

/// Requests and answers of the simulated scenario, ordered by time.
pub(super) fn history(plan: &SimulationPlan, ops: &[Op]) -> History {
    let mut lines: Vec<(Duration, HistoryLine)> = Vec::new();
    for op in ops.iter().filter(|op| plan.scenario == Scenario::Registers && is_register(op)) {
        let process = || Process::Customer(op.process);
        let asked = HistoryLine {
            value: op.value.clone(),
            ..HistoryLine::new(process(), LineKind::Invoke, op.f)
        };
        lines.push((op.asked, about(asked, op)));
        if let Some((at, answer)) = &op.heard {
            let (kind, value, index, err) = told(op, answer);
            let line = HistoryLine {
                value,
                log_index: index,
                err,
                ..HistoryLine::new(process(), kind, op.f)
            };
            lines.push((*at, about(line, op)));
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    let numbered = (0..).zip(lines).map(|(i, (at, line))| {
        let t = u64::try_from(at.as_nanos()).unwrap_or(u64::MAX);
        HistoryLine { i, t, ..line }
    });
    let lines = numbered.collect();
    let version = env!("CARGO_PKG_VERSION").to_owned();
    let run = format!("simulation of {}", plan.scenario.name());
    let header = Header { seed: plan.seed, version, run, ..Header::default() };
    History { header, lines }
}

fn is_register(op: &Op) -> bool {
    ["read", "write", "cas"].contains(&op.f)
}

fn about(line: HistoryLine, op: &Op) -> HistoryLine {
    HistoryLine { key: Some(op.key.clone()), node: Some(op.node), idem: op.idem.clone(), ..line }
}

fn told(op: &Op, answer: &NodeResponse) -> (LineKind, Value, Option<u64>, Option<String>) {
    match answer {
        NodeResponse::Applied(index, Verdict::Yes { .. }) => {
            (LineKind::Ok, op.value.clone(), Some(*index), None)
        }
        NodeResponse::Applied(index, Verdict::No(why)) => {
            (LineKind::Rejected, Value::Null, Some(*index), Some(why.to_string()))
        }
        NodeResponse::Records(index, records) => {
            let bytes = records.first().and_then(Option::as_ref);
            (LineKind::Ok, value(op, bytes), Some(*index), None)
        }
        NodeResponse::NotDone(why) => (LineKind::Rejected, Value::Null, None, Some(why.clone())),
        // A read without an answer had no effect, so it is recorded as rejected.
        NodeResponse::Unknown(why) => match op.question {
            NodeRequest::Propose(_) => (LineKind::Unknown, Value::Null, None, Some(why.clone())),
            NodeRequest::Read(_) | NodeRequest::ReadHere(_) | NodeRequest::Feed(_) => {
                (LineKind::Rejected, Value::Null, None, Some(why.clone()))
            }
        },
        NodeResponse::Feed(..) | NodeResponse::Resync(_) => {
            (LineKind::Info, Value::Null, None, None)
        }
    }
}

/// Value of a register. Null before the first write.
fn value(op: &Op, bytes: Option<&Vec<u8>>) -> Value {
    let Some(bytes) = bytes else { return Value::Null };
    if op.key.starts_with("menu") {
        let menu = storage::codec::decode::<Menu>(bytes);
        return menu.map_or(Value::Null, |menu| version(menu.version));
    }
    let stock = storage::codec::decode::<Stock>(bytes);
    stock.map_or(Value::Null, |stock| json!(stock.free))
}

/// Converts a menu's version to a register value for the linearizability check. Version 1 exists
/// from the start, so it becomes null, the value before any write.
pub(super) fn version(version: u64) -> Value {
    if version <= 1 { Value::Null } else { json!(version) }
}
