//! Writes what other programs rely on as JSON, without descriptions for people. Its lines are
//! short, so that changes can be reviewed.

use serde_json::{Map, Value};

const WIDTH: usize = 100;

/// Members of an OpenAPI document that do not affect programs.
const WORDS: [&str; 8] = [
    "description",
    "example",
    "examples",
    "externalDocs",
    "info",
    "operationId",
    "summary",
    "tags",
];

/// Members of an OpenAPI document that contain names chosen by fd. For example, a field there can
/// be called `description`.
const NAMES: [&str; 8] = [
    "content",
    "headers",
    "parameters",
    "paths",
    "properties",
    "requestBodies",
    "responses",
    "schemas",
];

/// Returns an OpenAPI document without descriptions.
pub(crate) fn promises(document: &Value) -> Value {
    let kept = |members: &Map<String, Value>| {
        let kept = members.iter().filter(|(key, _)| !WORDS.contains(&key.as_str()));
        let kept = kept.map(|(key, value)| {
            let named = value.as_object().filter(|_| NAMES.contains(&key.as_str()));
            let value = if let Some(named) = named {
                let named = named.iter().map(|(name, one)| (name.clone(), promises(one)));
                Value::Object(named.collect())
            } else if ["enum", "const", "required"].contains(&key.as_str()) {
                value.clone() // values, not schemas
            } else {
                promises(value)
            };
            (key.clone(), value)
        });
        kept.collect()
    };
    match document {
        Value::Object(members) => Value::Object(kept(members)),
        Value::Array(items) => Value::Array(items.iter().map(promises).collect()),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => document.clone(),
    }
}

/// Writes a value. Short ones are on a single line. Members are sorted.
pub(crate) fn text(value: &Value) -> String {
    let mut text = String::new();
    write(value, 0, 0, &mut text);
    text.push('\n');
    text
}

/// Writes a value. `before` is the number of characters that are already on the line or follow the
/// value.
fn write(value: &Value, indent: usize, before: usize, text: &mut String) {
    let short = one_line(value);
    if indent + before + short.chars().count() <= WIDTH {
        text.push_str(&short);
        return;
    }
    let (open, close, lines) = match value {
        Value::Object(members) => {
            let lines = sorted(members).into_iter();
            ('{', '}', lines.map(|(key, value)| (format!("{}: ", quoted(key)), value)).collect())
        }
        Value::Array(items) => {
            ('[', ']', items.iter().map(|item| (String::new(), item)).collect::<Vec<_>>())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
            return text.push_str(&short);
        }
    };
    text.push(open);
    let last = lines.len().saturating_sub(1);
    for (at, (key, value)) in lines.into_iter().enumerate() {
        text.push('\n');
        text.extend(std::iter::repeat_n(' ', indent + 1));
        text.push_str(&key);
        write(value, indent + 1, key.chars().count() + 1, text);
        if at < last {
            text.push(',');
        }
    }
    text.push('\n');
    text.extend(std::iter::repeat_n(' ', indent));
    text.push(close);
}

fn one_line(value: &Value) -> String {
    match value {
        Value::Object(members) => {
            let members = sorted(members).into_iter();
            let members =
                members.map(|(key, value)| format!("{}: {}", quoted(key), one_line(value)));
            format!("{{{}}}", members.collect::<Vec<_>>().join(", "))
        }
        Value::Array(items) => {
            format!("[{}]", items.iter().map(one_line).collect::<Vec<_>>().join(", "))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.to_string(),
    }
}

/// Sorts members, because their order depends on how the JSON library was built.
fn sorted(members: &Map<String, Value>) -> Vec<(&String, &Value)> {
    let mut members: Vec<_> = members.iter().collect();
    members.sort_by_key(|(key, _)| *key);
    members
}

fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn openapi_descriptions_and_examples_are_removed_but_fields_named_so_stay() {
        let schema = json!({ "description": "Words.", "type": "object", "required": ["example"],
            "properties": { "example": { "type": "string", "example": "x" } } });
        let kept = json!({ "type": "object", "required": ["example"],
            "properties": { "example": { "type": "string" } } });
        assert_eq!(promises(&schema), kept);
    }

    #[test]
    fn formatted_json_has_short_lines_and_parses_to_the_same_value() {
        let long: Vec<String> = (0..20).map(|at| format!("value {at}")).collect();
        let value = json!({ "long": long, "a": { "b": [1, null] }, "empty": {} });
        let text = text(&value);
        assert!(
            text.starts_with("{\n \"a\": {\"b\": [1, null]},\n \"empty\": {},\n \"long\": [\n")
        );
        assert!(text.lines().all(|line| line.len() <= WIDTH));
        assert_eq!(serde_json::from_str::<Value>(&text).expect("JSON"), value);
    }
}
