//! Compares the command line of `fdctl` with the released one, so that scripts continue to work.
//!
//! Both are trees of clap, printed by `fdctl command-tree`. Help texts are not sufficient, because
//! they do not contain hidden aliases, which keep old names working.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::breaks::{AcceptedValues, Break};

pub(crate) fn breaks(released: &Value, today: &Value, accepted: &AcceptedValues) -> Vec<Break> {
    let mut found = Vec::new();
    command(&["fdctl"], released, &[today], accepted, &mut found);
    found
}

/// Compares a subcommand with its released version. `today` has the current subcommand followed by
/// its parent commands, whose global flags it also accepts.
fn command(
    path: &[&str],
    released: &Value,
    today: &[&Value],
    accepted: &AcceptedValues,
    found: &mut Vec<Break>,
) {
    let [now, ..] = today else { return };
    let place = path.join(" ");
    found.extend(newly_wanted(&place, released, now));
    for argument in list(&released["arguments"]) {
        for name in list(&argument["names"]).iter().filter_map(Value::as_str) {
            let place = format!("{place} {name}");
            match argument_named(name, today) {
                None => {
                    found.push(Break::new(place, "is gone", "bring it back, hidden if need be"))
                }
                Some(now) => found.extend(changes(&place, argument, now, accepted)),
            }
        }
    }
    for (name, inner) in members(&released["commands"]) {
        let aliases = list(&inner["aliases"]).iter().filter_map(Value::as_str);
        for name in [name.as_str()].into_iter().chain(aliases) {
            let path = [path, &[name]].concat();
            match command_named(name, now) {
                None => {
                    let advice = "bring the command back, as a hidden alias if it has a new name";
                    found.push(Break::new(path.join(" "), "is gone", advice));
                }
                Some(now) => command(&path, inner, &[&[now], today].concat(), accepted, found),
            }
        }
    }
}

/// Finds arguments of a command that are required today, but were optional in the release.
fn newly_wanted(place: &str, released: &Value, today: &Value) -> Vec<Break> {
    let mut found = Vec::new();
    if today["needs_command"] == true && released["needs_command"] != true {
        let what = "wants another word behind it";
        found.push(Break::new(place, what, "let it work without one"));
    }
    let required = |command| list(command).iter().filter(|one| one["required"] == true);
    let before: BTreeSet<String> =
        list(&released["arguments"]).iter().flat_map(|one| texts(&one["names"])).collect();
    let new = required(&today["arguments"]).map(|one| texts(&one["names"]));
    for names in new.filter(|names| names.is_disjoint(&before)) {
        let place = format!("{place} {}", shown(&names));
        found.push(Break::new(place, "is required", "make it optional"));
    }
    // A script that had to set one of these before still does.
    let given = required(&released["arguments"]).map(|one| texts(&one["names"]));
    let given: Vec<_> = given.chain(list(&released["one_of"]).iter().map(texts)).collect();
    for group in list(&today["one_of"]).iter().map(texts) {
        if !given.iter().any(|given| given.is_subset(&group)) {
            let what = format!("wants one of {}", shown(&group));
            found.push(Break::new(place, what, "let it work without them"));
        }
    }
    found
}

/// Finds changes of a flag or positional argument that break scripts.
fn changes(place: &str, released: &Value, today: &Value, accepted: &AcceptedValues) -> Vec<Break> {
    let mut found = Vec::new();
    let mut add = |what: String, advice: &str| found.push(Break::new(place, what, advice));
    if today["required"] == true && released["required"] != true {
        add("is required".to_owned(), "make it optional");
    }
    let least = |one: &Value| one["takes"][0].as_u64();
    let most = |one: &Value| one["takes"][1].as_u64().unwrap_or(u64::MAX);
    if least(today) > least(released) || most(today) < most(released) {
        let what = format!("takes {} values, was {}", today["takes"], released["takes"]);
        add(what, "take as many as before");
    }
    for (key, what) in [("repeats", "may be given once only"), ("global", "belongs to one command")]
    {
        if released[key] == true && today[key] != true {
            add(what.to_owned(), "take it as before");
        }
    }
    for (key, name) in [("default", "default"), ("env", "variable"), ("split", "separator")] {
        if !released[key].is_null() && released[key] != today[key] {
            let (now, before) = (plain(&today[key]), plain(&released[key]));
            add(format!("has the {name} {now}, was {before}"), "keep the released one");
        }
    }
    let (before, now) = (texts(&released["values"]), texts(&today["values"]));
    let all =
        if before.is_empty() { accepted.are_all(place, &now) } else { before.is_subset(&now) };
    if !now.is_empty() && !all {
        add(format!("takes only {}", shown(&now)), "take every value that was accepted");
    }
    found
}

fn argument_named<'v>(name: &str, today: &[&'v Value]) -> Option<&'v Value> {
    let has = |one: &&Value| list(&one["names"]).iter().any(|known| known == name);
    let (own, above) = today.split_first()?;
    let own = list(&own["arguments"]).iter().find(has);
    let above = above.iter().flat_map(|command| list(&command["arguments"]));
    own.or_else(|| above.filter(|one| one["global"] == true).find(has))
}

fn command_named<'v>(name: &str, today: &'v Value) -> Option<&'v Value> {
    let called = |(own, inner): &(&String, &Value)| {
        *own == name || list(&inner["aliases"]).iter().any(|alias| alias == name)
    };
    members(&today["commands"]).find(called).map(|(_, inner)| inner)
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flat_map(Map::iter)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

/// Elements of a list, each written as JSON.
fn texts(value: &Value) -> BTreeSet<String> {
    list(value).iter().map(Value::to_string).collect()
}

fn shown(names: &BTreeSet<String>) -> String {
    names.iter().map(|name| name.trim_matches('"')).collect::<Vec<_>>().join(", ")
}

/// Formats a value without quotes, so that keys in `breaks.toml` need no escapes.
fn plain(value: &Value) -> String {
    if value.is_null() { "none".to_owned() } else { value.to_string().replace('"', "") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn flag(name: &str) -> Value {
        json!({ "names": [name], "takes": [1, 1] })
    }

    fn tree(arguments: Value) -> Value {
        let url = json!({ "names": ["--url"], "takes": [1, 1], "global": true, "default": ["a"] });
        json!({ "arguments": [url], "needs_command": true,
            "commands": { "node": { "commands": { "add": { "arguments": arguments } } } } })
    }

    fn between(released: &Value, today: &Value) -> Vec<String> {
        breaks(released, today, &AcceptedValues::default()).iter().map(Break::key).collect()
    }

    #[test]
    fn removed_flag_or_command_is_a_breaking_change() {
        let released = tree(json!([flag("--id"), flag("--at")]));
        let expected = ["fdctl node add --at: is gone"];
        assert_eq!(between(&released, &tree(json!([flag("--id")]))), expected);
        let mut renamed = released.clone();
        renamed["commands"] = json!({ "nodes": released["commands"]["node"] });
        assert_eq!(between(&released, &renamed), ["fdctl node: is gone"]);
        renamed["commands"]["nodes"]["aliases"] = json!(["node"]);
        assert!(between(&released, &renamed).is_empty());
    }

    #[test]
    fn renamed_flag_is_no_break_if_the_old_name_works() {
        let today = json!({ "names": ["--number", "--id"], "takes": [1, 1] });
        assert!(between(&tree(json!([flag("--id")])), &tree(json!([today]))).is_empty());
        // A global flag with the same name is sufficient.
        assert!(between(&tree(json!([flag("--url")])), &tree(json!([]))).is_empty());
    }

    #[test]
    fn argument_that_accepts_less_than_before_is_a_breaking_change() {
        let changed = [
            (json!({ "required": true }), "--id: is required"),
            (json!({ "takes": [2, 2] }), "--id: takes [2,2] values, was [1,1]"),
            (json!({ "values": ["a"] }), "--id: takes only a"),
        ];
        for (change, expected) in changed {
            let mut today = flag("--id");
            today.as_object_mut().expect("an object").extend(change.as_object().cloned().unwrap());
            let found = between(&tree(json!([flag("--id")])), &tree(json!([today])));
            assert_eq!(found, [format!("fdctl node add {expected}")]);
        }
        let new = json!([flag("--id"), { "names": ["2"], "takes": [1, 1], "required": true }]);
        let found = between(&tree(json!([flag("--id")])), &tree(new));
        assert_eq!(found, ["fdctl node add 2: is required"]);
    }

    #[test]
    fn changed_default_or_environment_variable_of_a_flag_is_a_breaking_change() {
        let released = json!({ "names": ["--id"], "takes": [1, 1], "default": ["5"], "env": "ID" });
        let mut today = released.clone();
        today["default"] = json!(["6"]);
        today["env"] = Value::Null;
        let expected = ["has the default [6], was [5]", "has the variable none, was ID"];
        let expected = expected.map(|what| format!("fdctl node add --id: {what}"));
        assert_eq!(between(&tree(json!([released])), &tree(json!([today]))), expected);
    }

    #[test]
    fn newly_requiring_one_of_several_flags_is_a_breaking_change() {
        let command = |one_of: Value| {
            let mut tree = tree(json!([flag("--amount"), flag("--line")]));
            tree["commands"]["node"]["commands"]["add"]["one_of"] = one_of;
            tree
        };
        let (free, either) = (command(json!([])), command(json!([["--amount", "--line"]])));
        assert!(between(&either, &free).is_empty() && between(&either, &either).is_empty());
        assert_eq!(between(&free, &either), ["fdctl node add: wants one of --amount, --line"]);
    }
}
