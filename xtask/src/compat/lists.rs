//! Compares error codes, types of events and columns of cold storage, which are read from their
//! tables in the source. Entries can be added, but not removed.

use serde_json::{Map, Value, json};

use super::breaks::Break;

/// Reads the error codes from the rows of `api/src/codes.rs`: `OrderUnknown "order_unknown" 404
/// false`.
pub(crate) fn codes(source: &str) -> Value {
    let row = |line: &str| {
        let mut words = line.split_whitespace().skip(1);
        let code = words.next()?.strip_prefix('"')?.strip_suffix('"')?;
        let status: u16 = words.next()?.parse().ok()?;
        let again: bool = words.next()?.parse().ok()?;
        Some((code.to_owned(), json!({ "status": status, "again": again })))
    };
    Value::Object(source.lines().filter_map(row).collect())
}

/// Reads the types of events from the rows of `domain/src/machine/event.rs`, each with its readers
/// and its data: `OrderSeen = "order.seen" of order_id by order_id to [restaurant] { order_id:
/// OrderId }`.
pub(crate) fn events(source: &str) -> Value {
    let code: Vec<&str> =
        source.lines().map(|line| line.split("//").next().unwrap_or_default().trim()).collect();
    let code = code.join(" ");
    let table = code.split_once("events! {").map(|(_, table)| table).unwrap_or_default();
    let row = |row: &str| {
        let (_, row) = row.split_once(" = \"")?;
        let (name, row) = row.split_once('"')?;
        let (_, row) = row.split_once(" to [")?;
        let (told, data) = row.split_once(']')?;
        let (_, data) = data.split_once('{')?;
        let told: Vec<&str> = words(told).collect();
        let fields = data.split_inclusive(", ").filter_map(|field| field.split_once(": "));
        let fields = fields.map(|(name, kind)| {
            let optional = if kind.starts_with("Option<") { "?" } else { "" };
            format!("{}{optional}", name.trim())
        });
        let fields: Vec<String> = fields.collect();
        Some((name.to_owned(), json!({ "told": told, "data": fields })))
    };
    Value::Object(table.split('}').map_while(row).collect())
}

/// Reads the columns from `api/src/cluster/cold/tables.txt`, each as `table.column` with its type.
pub(crate) fn columns(source: &str) -> Value {
    let (mut table, mut all) = ("", Map::new());
    for line in source.lines().filter(|line| !line.starts_with('#')) {
        match *line.split_whitespace().collect::<Vec<_>>() {
            [name] => table = name,
            [name, kind] => drop(all.insert(format!("{table}.{name}"), kind.into())),
            _ => {}
        }
    }
    Value::Object(all)
}

pub(crate) fn breaks_in_columns(released: &Value, today: &Value) -> Vec<Break> {
    let changed = |name: &str, before: &Value, now: &Value| {
        let what = format!("has type {now}, was {before}");
        let found = Break::new(format!("column {name}"), what, "keep it, and add a new column");
        Vec::from_iter((now != before).then_some(found))
    };
    grown("column", released, today, changed)
}

fn words(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|word| !word.is_empty())
}

pub(crate) fn breaks_in_codes(released: &Value, today: &Value) -> Vec<Break> {
    let changed = |code: &str, before: &Value, now: &Value| {
        let place = format!("error code {code}");
        if now["status"] != before["status"] {
            let what = format!("has status {}, was {}", now["status"], before["status"]);
            return vec![Break::new(place, what, "keep it, and make a new code")];
        }
        if now["again"] != before["again"] {
            let what = format!("has retryable {}, was {}", now["again"], before["again"]);
            return vec![Break::new(place, what, "keep it, and make a new code")];
        }
        Vec::new()
    };
    grown("error code", released, today, changed)
}

pub(crate) fn breaks_in_events(released: &Value, today: &Value) -> Vec<Break> {
    let changed = |name: &str, before: &Value, now: &Value| {
        let place = format!("event {name}");
        let mut found = Vec::new();
        for party in
            texts(&before["told"]).filter(|party| !texts(&now["told"]).any(|it| it == *party))
        {
            let what = format!("is not told to the {party} any more");
            found.push(Break::new(&place, what, "tell them again"));
        }
        for field in texts(&before["data"]) {
            let now = |name: &str| texts(&now["data"]).any(|it| it == name);
            let sure = field.trim_end_matches('?');
            if now(sure) || now(field) {
                continue;
            }
            let what = if now(&format!("{sure}?")) { "may be null" } else { "is gone" };
            found.push(Break::new(format!("{place} data.{sure}"), what, "always give the field"));
        }
        found
    };
    grown("event", released, today, changed)
}

fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

fn grown(
    kind: &str,
    released: &Value,
    today: &Value,
    changed: impl Fn(&str, &Value, &Value) -> Vec<Break>,
) -> Vec<Break> {
    let before = released.as_object().into_iter().flat_map(Map::iter);
    let found = before.flat_map(|(name, before)| match today.get(name) {
        Some(now) => changed(name, before, now),
        None => vec![Break::new(format!("{kind} {name}"), "is gone", "bring it back")],
    });
    found.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn column_may_be_added_but_not_removed_or_changed() {
        let released = columns("# note\norders\n  total number\n  tip number\nrefunds\n  id text");
        let today = columns("orders\n  total text\n  new flag\nrefunds\n  id text");
        let found = breaks_in_columns(&released, &today);
        let found: Vec<_> = found.iter().map(|it| it.place.as_str()).collect();
        assert_eq!(found.len(), 2);
        assert!(found.contains(&"column orders.total") && found.contains(&"column orders.tip"));
    }

    fn keys(found: &[Break]) -> Vec<String> {
        found.iter().map(Break::key).collect()
    }

    #[test]
    fn removed_error_code_is_a_breaking_change() {
        let released =
            codes("codes! {\n    Banned \"banned\" 403 false\n        \"The account\"\n}");
        assert_eq!(released, json!({ "banned": { "status": 403, "again": false } }));
        let more = codes("    Banned \"banned\" 403 false\n    Late \"late\" 409 true\n");
        assert!(breaks_in_codes(&released, &more).is_empty());
        assert_eq!(keys(&breaks_in_codes(&more, &released)), ["error code late: is gone"]);
        let other = codes("    Banned \"banned\" 401 false\n");
        let expected = ["error code banned: has status 401, was 403"];
        assert_eq!(keys(&breaks_in_codes(&released, &other)), expected);
    }

    const EVENTS: &str = "use x;\nevents! {\n    /// The kitchen sees it.\n    \
        Placed = \"order.placed\" of order_id by order_id\n        to [customer, restaurant] {\n        \
        order_id: OrderId, courier_id: Option<CourierId>\n    }\n    \
        Terms = \"city.terms_changed\" of version to [] { version: u64 }\n}\nfn f() { a = \"b\" }\n";

    #[test]
    fn events_are_read_with_their_readers_and_data() {
        let expected = json!({
            "order.placed":
                { "told": ["customer", "restaurant"], "data": ["order_id", "courier_id?"] },
            "city.terms_changed": { "told": [], "data": ["version"] },
        });
        assert_eq!(events(EVENTS), expected);
    }

    #[test]
    fn removed_event_or_changed_data_is_a_breaking_change() {
        let released = events(EVENTS);
        let between = |today: &str| keys(&breaks_in_events(&released, &events(today)));
        assert!(between(&EVENTS.replace("{ version", "{ more: u64, version")).is_empty());
        assert_eq!(
            between(&EVENTS.replace("order.placed", "order.new")),
            ["event order.placed: is gone"]
        );
        let expected = ["event order.placed: is not told to the restaurant any more"];
        assert_eq!(between(&EVENTS.replace("customer, restaurant", "customer")), expected);
        let expected = ["event city.terms_changed data.version: may be null"];
        assert_eq!(between(&EVENTS.replace("version: u64", "version: Option<u64>")), expected);
    }
}
