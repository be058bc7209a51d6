//! Checks that the parts of `node` form no cycle.
//!
//! `layers.rs` orders its crates. Here the top modules of each crate must not import each other in
//! a circle, and the lower folders of `http` must import no handler. Tests may import anything.

use std::collections::{BTreeMap, BTreeSet};

use super::imports::{imports, origin};
use super::tree::Tree;

/// Lower folders of `node/src/http`, each with all the names of `http` that it may use.
const BELOW_HANDLERS: &[(&str, &[&str])] = &[
    ("request", &["request", "AppState"]),
    ("middleware", &["middleware", "request", "AppState"]),
];

/// For each top module of a crate, the modules that it imports, with the first place that does so.
type ImportGraph<'a> = BTreeMap<&'a str, BTreeMap<&'a str, String>>;

pub(crate) fn check(tree: &Tree) -> Vec<String> {
    let mut violations = Vec::new();
    let mut crates: BTreeMap<&str, ImportGraph<'_>> = BTreeMap::new();
    for file in tree.rust().filter(|file| file.path.starts_with("node/")) {
        let Some((folder, inside)) = file.path.split_once("/src/") else { continue };
        let module = inside.trim_end_matches(".rs").trim_end_matches("/mod");
        let module: Vec<&str> = module.split('/').collect();
        let root = tree.get(&format!("{folder}/src/lib.rs"));
        let edges = crates.entry(folder).or_default().entry(module[0]).or_default();
        for import in imports(file, &module) {
            let place = format!("{}:{}", file.path, import.line);
            if imports_upward(&module, &import.path) {
                let (lower, path) = (module[1], import.path.join("::"));
                violations.push(format!("{place}: `{lower}` may not use `{path}`: move it down"));
            }
            let Some(name) = import.path.first() else {
                violations.push(format!("{place}: imports the whole crate: name what it needs"));
                continue;
            };
            let to = root.and_then(|root| origin(root, name)).unwrap_or(name);
            if to != module[0] {
                edges.entry(to).or_insert(place);
            }
        }
    }
    violations.extend(crates.values().filter_map(first_cycle));
    violations
}

/// Whether a lower folder of `http` imports something that lies above it.
fn imports_upward(module: &[&str], imported: &[&str]) -> bool {
    let (["http", from, ..], ["http", rest @ ..]) = (module, imported) else { return false };
    let row = BELOW_HANDLERS.iter().find(|(folder, _)| folder == from);
    row.is_some_and(|(_, allowed)| rest.first().is_none_or(|to| !allowed.contains(to)))
}

/// Describes one cycle of a crate with the place of each import. `None` if it has none.
fn first_cycle(graph: &ImportGraph<'_>) -> Option<String> {
    let steps = graph.keys().find_map(|start| way(graph, start, start, &mut BTreeSet::new()))?;
    Some(format!("{steps}: pass the part as an argument, or move the shared type down"))
}

/// Describes a chain of imports from one module to another. `None` if there is none.
fn way<'a>(
    graph: &ImportGraph<'a>,
    from: &str,
    goal: &str,
    seen: &mut BTreeSet<&'a str>,
) -> Option<String> {
    graph.get(from)?.iter().find_map(|(to, place)| {
        let step = format!("`{from}` uses `{to}` ({place})");
        if *to == goal {
            return Some(step);
        }
        let rest = seen.insert(to).then(|| way(graph, to, goal, seen))??;
        Some(format!("{step}, {rest}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cycle_of_three_modules_is_reported_with_each_import() {
        let files = [
            ("node/live/src/a.rs", "use crate::b::B;"),
            ("node/live/src/b/mod.rs", "use super::{c, d};"),
            ("node/live/src/c/deep.rs", "\nfn f() { crate::a::g() }"),
        ];
        assert!(check(&Tree::of(&files[..2])).is_empty());
        let expected = "`a` uses `b` (node/live/src/a.rs:1), `b` uses `c` \
            (node/live/src/b/mod.rs:1), `c` uses `a` (node/live/src/c/deep.rs:2): pass the part \
            as an argument, or move the shared type down";
        assert_eq!(check(&Tree::of(&files)), [expected]);
    }

    #[test]
    fn root_of_a_crate_hides_no_cycle() {
        for text in ["use crate::Node;", "use crate::Renamed;", "use super::*;"] {
            let files = [
                ("node/src/lib.rs", "mod b;\npub use a::Node;\nuse crate::a::{A as Renamed, b};"),
                ("node/src/a.rs", "use crate::b;"),
                ("node/src/b.rs", text),
            ];
            assert_eq!(check(&Tree::of(&files)).len(), 1, "{text}");
        }
    }

    #[test]
    fn equal_names_in_two_crates_are_no_cycle() {
        let files = [("node/src/a.rs", "use crate::b;"), ("node/live/src/b.rs", "use crate::a;")];
        assert!(check(&Tree::of(&files)).is_empty());
    }

    #[test]
    fn lower_folders_of_http_import_no_handler() {
        let count =
            |file, text| check(&Tree::of(&[(&format!("node/src/http/{file}"), text)])).len();
        assert_eq!(count("request/body.rs", "use crate::http::orders::place;"), 1);
        assert_eq!(count("request/body.rs", "use crate::http;"), 1);
        assert_eq!(count("request/mod.rs", "use super::middleware::frame;"), 1);
        assert_eq!(count("middleware/frame.rs", "use crate::http::{AppState, request};"), 0);
        assert_eq!(count("orders/kitchen.rs", "use crate::http::money::ledger;"), 0);
    }
}
