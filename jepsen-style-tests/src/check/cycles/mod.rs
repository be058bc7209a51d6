//! Checks I3: transactions on several lists are strictly serializable. Their reads show which
//! transaction precedes which, and a cycle in that order is an anomaly. Anomalies are named by
//! severity, from G0 (interleaved writes) to G2 with real time (each transaction is possible alone,
//! but a client read stale data).

mod graph;
mod versions;

use super::ParsedHistory;
use super::verdict::{Example, Verdict};
use graph::{Edge, EdgeKind, Graph, Reasons};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use versions::Versions;

/// Maximum number of start edges for the cycle search, for each strongly connected component and
/// kind of anomaly. The shortest cycle found is reported.
const TRIED: usize = 200;

/// Names of anomalies, the most severe first, with the edge that the cycle must have and the edges
/// that it may have.
const NAMES: [(&str, &str, EdgeKind, Reasons); 4] = [
    ("G0", "write cycle", EdgeKind::Ww, Reasons::of(&[EdgeKind::Ww])),
    ("G1c", "circular information flow", EdgeKind::Wr, Reasons::of(&[EdgeKind::Ww, EdgeKind::Wr])),
    ("G-single", "read skew", EdgeKind::Rw, Reasons::of(&[EdgeKind::Ww, EdgeKind::Wr])),
    ("G2", "write skew", EdgeKind::Rw, Reasons::of(&[EdgeKind::Ww, EdgeKind::Wr, EdgeKind::Rw])),
];

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let versions = match Versions::of(&case.operations) {
        Ok(versions) => versions,
        Err(unreadable) => return Verdict::invalid(vec![unreadable]),
    };
    let graph = Graph::of(&versions);
    let circles = circles(&graph).into_iter().map(|circle| shown(&circle, &versions));
    let wrong = versions.wrong.iter().cloned().chain(circles).collect();
    Verdict::of(versions.transactions.len(), wrong, "there are no transactions: txn")
}

/// A cycle with the name of its anomaly.
struct Circle {
    name: String,
    what: &'static str,
    way: Vec<(usize, Edge)>,
}

/// Finds the cycle with the most severe anomaly in each strongly connected component.
fn circles(graph: &Graph) -> Vec<Circle> {
    let all = [EdgeKind::Ww, EdgeKind::Wr, EdgeKind::Rw, EdgeKind::Process, EdgeKind::RealTime];
    let components = graph.components(Reasons::of(&all));
    let mut members: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (node, component) in components.iter().enumerate() {
        if let Some(component) = component {
            members.entry(*component).or_default().push(node);
        }
    }
    if members.is_empty() {
        return Vec::new();
    }
    let found = |(_, nodes): (usize, Vec<usize>)| worst(graph, &nodes, &components);
    members.into_iter().filter_map(found).collect()
}

fn worst(graph: &Graph, nodes: &[usize], components: &[Option<usize>]) -> Option<Circle> {
    let orders: [(&str, &[EdgeKind]); 3] = [
        ("", &[]),
        ("-process", &[EdgeKind::Process]),
        ("-realtime", &[EdgeKind::Process, EdgeKind::RealTime]),
    ];
    for (suffix, more) in orders {
        for (name, what, must, may) in NAMES {
            let may = more.iter().fold(may, |may, why| may.with(*why));
            let edges = nodes.iter().flat_map(|node| {
                let edges = graph.from(*node).iter();
                edges.filter(|edge| edge.why == must).map(|edge| (*node, *edge))
            });
            let inside = edges.filter(|(from, edge)| components[edge.to] == components[*from]);
            let circle = inside.take(TRIED).filter_map(|(from, edge)| {
                let mut way = graph.way(edge.to, from, may, components)?;
                way.insert(0, (from, edge));
                Some(way)
            });
            if let Some(way) = circle.min_by_key(Vec::len) {
                return Some(Circle { name: format!("{name}{suffix}"), what, way });
            }
        }
    }
    None
}

fn shown(circle: &Circle, versions: &Versions<'_>) -> Example {
    let Circle { name, what, way } = circle;
    let mut text = format!("{name}, {what}: a circle of {}", way.len());
    let label = |place: usize| format!("T{}", place % way.len() + 1);
    for (place, (node, _)) in way.iter().enumerate() {
        let one = &versions.transactions[*node];
        let _ = write!(text, "\n{} is {}", label(place), one.told(&versions.names));
    }
    for (place, (_, edge)) in way.iter().enumerate() {
        let (one, other) = (label(place), label(place + 1));
        let name = |number: u32| versions.names.text(number);
        let (key, element) =
            edge.shown.map_or(("", ""), |(key, element)| (name(key), name(element)));
        let why = match edge.why {
            EdgeKind::Ww => format!("{other} appended {element} to {key} behind it"),
            EdgeKind::Wr => format!("{other} saw its {element} in {key}"),
            EdgeKind::Rw => format!("{one} did not see {element} in {key}, which {other} appended"),
            EdgeKind::Process => format!("the same client did {other} later"),
            EdgeKind::RealTime => format!("{one} was answered before {other} was asked"),
        };
        let _ = write!(text, "\n{one} < {other}: {why}");
    }
    let mut lines: Vec<u64> =
        way.iter().flat_map(|(node, _)| versions.transactions[*node].operation.lines()).collect();
    lines.sort_unstable();
    Example::at(text, lines)
}

#[cfg(test)]
mod against_brute_force;
#[cfg(test)]
mod tests;
