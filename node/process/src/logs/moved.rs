//! Keeps values of `log.level` working that name a module by its path in release 0.2.

/// Modules that log and have moved: the path in release 0.2, and the present one.
const MOVED: &[(&str, &str)] = &[
    ("node::derived", "node_derived::follower"),
    ("node::derived::kitchens", "node_derived::lists::kitchens"),
    ("node::derived::menu_indexer", "node_derived::menu_indexer"),
    ("node::derived::names", "node_derived::names"),
    ("node::eta", "node_derived::eta"),
    ("node::gateways", "node_payments::gateways"),
    ("node::http::codes", "node::http::accounts::codes"),
    ("node::http::csv_table", "node::http::request::csv_table"),
    ("node::http::error", "node::http::request::error"),
    ("node::http::frame", "node::http::middleware::frame"),
    ("node::http::hashes", "node::http::cluster::hashes"),
    ("node::http::inbox", "node::http::money::inbox"),
    ("node::http::render", "node::http::orders::render"),
    ("node::http::writing", "node::http::request::writing"),
    ("node::key_check", "node_people::key_check"),
    ("node::leader", "node_leader"),
    ("node::live", "node_live::hub"),
    ("node::logs", "node_process::logs"),
    ("node::node", "node::background"),
    ("node::pings", "node_live::pings"),
    ("node::reconcile", "node_payments::reconcile"),
    ("node::roads", "node_live::roads"),
    ("node::sandbox", "node_payments::sandbox"),
    ("node::sinks", "node_outbound::sinks"),
    ("node::threads", "node_process::threads"),
    ("node::tracking", "node_live::tracking"),
    ("node::vault", "node_people::vault"),
    ("node::vault::peers", "node::peers"),
    ("node::webhooks", "node_outbound::webhooks"),
    ("raft::compare", "raft::recovery::compare"),
    ("raft::damage", "raft::recovery::damage"),
    ("raft::datagrams", "raft::peers::datagrams"),
    ("raft::forward", "raft::write::forward"),
    ("raft::founding", "raft::membership::founding"),
    ("raft::hello", "raft::peers::hello"),
    ("raft::leader_loss", "raft::peers::leader_loss"),
    ("raft::members", "raft::membership::members"),
    ("raft::network", "raft::peers::network"),
    ("raft::other_city", "raft::membership::other_city"),
    ("raft::peer_monitor", "raft::peers::peer_monitor"),
    ("raft::questions", "raft::peers::questions"),
    ("raft::repair", "raft::recovery::repair"),
    ("raft::server", "raft::peers::server"),
    ("raft::snapshot", "raft::recovery::snapshot"),
    ("raft::transfer", "raft::recovery::transfer"),
];

/// Adds a directive for the present path of each moved module that a filter names.
pub(super) fn with_present_paths(filter: &str) -> String {
    let mut directives: Vec<(&str, &str)> = filter.split(',').map(target_and_rest).collect();
    // Of two directives for the same path the last one counts. That must be the more exact one, or
    // the one that names the present path itself.
    directives.sort_by_key(|(target, _)| target.len());
    let mut all = Vec::new();
    for (target, rest) in directives {
        let present = MOVED.iter().filter_map(|(old, new)| present_path(target, old, new));
        all.extend(present.map(|path| format!("{path}{rest}")));
    }
    all.push(filter.to_owned());
    all.join(",")
}

/// Splits a directive such as `node::vault=debug` after its path.
fn target_and_rest(directive: &str) -> (&str, &str) {
    let directive = directive.trim();
    directive.split_at(directive.find(['=', '[']).unwrap_or(directive.len()))
}

/// Returns the present path of what `target` covered in one moved module. A target covers all paths
/// that begin with it. `None` if it covered nothing there, or still covers it.
fn present_path(target: &str, old: &str, new: &str) -> Option<String> {
    match target.strip_prefix(old) {
        Some(inside) => Some(format!("{new}{inside}")),
        None => (old.starts_with(target) && !new.starts_with(target)).then(|| new.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;
    use tracing::Level;
    use tracing_subscriber::layer::SubscriberExt;
    use tracing_subscriber::{EnvFilter, registry};

    /// Whether a filter lets through the debug lines of Stripe, of the vault and of snapshots.
    fn shown(filter: &str) -> [bool; 3] {
        let filter = EnvFilter::try_new(with_present_paths(filter)).unwrap();
        tracing::subscriber::with_default(registry().with(filter), || {
            [
                tracing::enabled!(target: "node_payments::gateways::stripe", Level::DEBUG),
                tracing::enabled!(target: "node_people::vault", Level::DEBUG),
                tracing::enabled!(target: "raft::recovery::snapshot", Level::DEBUG),
            ]
        })
    }

    #[test]
    fn filter_of_release_0_2_selects_the_same_modules() {
        for (filter, expected) in [
            ("info", [false, false, false]),
            ("node=debug", [true, true, false]),
            ("info,node::gateways=debug", [true, false, false]),
            ("node::gateways::stripe", [true, false, false]),
            ("node::gateways::sandbox=debug", [false, false, false]),
            ("node::vault=off,node::=debug", [true, false, false]),
            ("debug,raft::snap=warn", [true, true, false]),
            ("node_people::vault=debug,node::vault=off", [false, true, false]),
        ] {
            assert_eq!(shown(filter), expected, "{filter}");
        }
    }

    #[test]
    fn every_present_path_is_a_module() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        for (_, new) in MOVED {
            let (package, module) = new.split_once("::").unwrap_or((new, "lib"));
            let path =
                root.join(package.replace('_', "/")).join("src").join(module.replace("::", "/"));
            assert!(path.is_dir() || path.with_extension("rs").is_file(), "{new} has moved again");
        }
    }
}
