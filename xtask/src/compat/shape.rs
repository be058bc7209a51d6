//! Converts a JSON schema to a list of shapes: all forms that a value can have, each with one type.
//!
//! References, `allOf`, `oneOf` and nullable types are resolved, so that the comparison depends
//! only on the structure and not on names.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

/// Maximum number of references that follow each other. Prevents endless recursion.
const REFERENCES: usize = 40;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum JsonKind {
    #[default]
    Any,
    Null,
    Boolean,
    Integer,
    Number,
    Text,
    List,
    Object,
}

impl JsonKind {
    const NAMED: [(&'static str, JsonKind); 7] = [
        ("null", JsonKind::Null),
        ("boolean", JsonKind::Boolean),
        ("integer", JsonKind::Integer),
        ("number", JsonKind::Number),
        ("string", JsonKind::Text),
        ("array", JsonKind::List),
        ("object", JsonKind::Object),
    ];

    pub(crate) fn name(self) -> &'static str {
        let named = Self::NAMED.iter().find(|(_, kind)| *kind == self);
        named.map_or("anything", |(name, _)| name)
    }

    /// Returns whether every value of the JSON type `other` also has this type, as every integer is
    /// a number.
    pub(crate) fn holds(self, other: JsonKind) -> bool {
        self == JsonKind::Any
            || self == other
            || (self == JsonKind::Number && other == JsonKind::Integer)
    }

    fn of(value: &Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Bool(_) => Self::Boolean,
            Value::Number(number) if number.is_f64() => Self::Number,
            Value::Number(_) => Self::Integer,
            Value::String(_) => Self::Text,
            Value::Array(_) => Self::List,
            Value::Object(_) => Self::Object,
        }
    }
}

/// Rule for fields of an object that the schema does not name.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum ExtraFields {
    #[default]
    Free,
    Refused,
    Like(Value),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SchemaShape {
    pub(crate) kind: JsonKind,
    /// Name of the schema in the document. `None` if it was combined with another one or has no
    /// name.
    pub(crate) name: Option<String>,
    /// Whether the shape comes from a reference to a schema that does not exist.
    pub(crate) unknown: bool,
    pub(crate) format: Option<String>,
    pub(crate) pattern: Option<String>,
    /// Values of `enum` and `const`, as JSON.
    pub(crate) values: Option<BTreeSet<String>>,
    /// Whether the document announces that new values can be added.
    pub(crate) grows: bool,
    pub(crate) limits: BTreeMap<&'static str, f64>,
    pub(crate) items: Option<Value>,
    pub(crate) fields: BTreeMap<String, Value>,
    pub(crate) required: BTreeSet<String>,
    pub(crate) others: ExtraFields,
}

/// Lower limits of numbers, texts, lists and objects.
pub(crate) const LOWER: [&str; 5] =
    ["minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties"];
/// Upper limits of numbers, texts, lists and objects.
const UPPER: [&str; 5] = ["maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties"];

/// An OpenAPI document.
#[derive(Debug)]
pub(crate) struct Document(pub(crate) Value);

impl Document {
    /// Follows references to the schema that they name. Returns `Null` if there is none.
    pub(crate) fn resolved<'a>(&'a self, mut value: &'a Value) -> &'a Value {
        for _ in 0..REFERENCES {
            let Some(reference) = value["$ref"].as_str() else { return value };
            value = self.target(reference).unwrap_or(&Value::Null);
        }
        value
    }

    /// All shapes that a value of the schema can have.
    pub(crate) fn shapes(&self, schema: &Value) -> Vec<SchemaShape> {
        self.expanded(schema, 0)
    }

    fn target(&self, reference: &str) -> Option<&Value> {
        self.0.pointer(reference.strip_prefix('#')?)
    }

    fn expanded(&self, schema: &Value, depth: usize) -> Vec<SchemaShape> {
        let Value::Object(members) = schema else {
            return if schema == &Value::Bool(false) {
                vec![]
            } else {
                vec![SchemaShape::default()]
            };
        };
        if depth > REFERENCES {
            return vec![SchemaShape { unknown: true, ..SchemaShape::default() }];
        }
        let mut shapes = own(members);
        if let Some(reference) = members.get("$ref").and_then(Value::as_str) {
            shapes = both(&shapes, &self.named(reference, depth));
        }
        for part in list(members, "allOf") {
            shapes = both(&shapes, &self.expanded(part, depth + 1));
        }
        for key in ["oneOf", "anyOf"].into_iter().filter(|key| members.contains_key(*key)) {
            let ways = list(members, key).iter();
            let ways: Vec<_> = ways.flat_map(|way| self.expanded(way, depth + 1)).collect();
            shapes = both(&shapes, &ways);
        }
        shapes
    }

    fn named(&self, reference: &str, depth: usize) -> Vec<SchemaShape> {
        let Some(target) = self.target(reference) else {
            return vec![SchemaShape { unknown: true, ..SchemaShape::default() }];
        };
        let name = reference.rsplit('/').next().unwrap_or_default();
        let mut shapes = self.expanded(target, depth + 1);
        for shape in &mut shapes {
            shape.name.get_or_insert_with(|| name.to_owned());
        }
        shapes
    }
}

fn list<'a>(members: &'a Map<String, Value>, key: &str) -> &'a [Value] {
    members.get(key).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
}

/// Shapes of the schema itself, without the schemas to which it refers.
fn own(members: &Map<String, Value>) -> Vec<SchemaShape> {
    let text = |key| members.get(key).and_then(Value::as_str).map(str::to_owned);
    let values = members.get("enum").and_then(Value::as_array).cloned();
    let values = values.or_else(|| members.get("const").map(|only| vec![only.clone()]));
    let shape = |kind: JsonKind| {
        let of_kind = |all: &Vec<Value>| {
            let own =
                all.iter().filter(|value| kind == JsonKind::Any || kind.holds(JsonKind::of(value)));
            own.map(Value::to_string).collect::<BTreeSet<_>>()
        };
        let fields = members.get("properties").and_then(Value::as_object);
        let fields = fields.into_iter().flatten();
        let required = list(members, "required").iter().filter_map(Value::as_str);
        SchemaShape {
            kind,
            name: None,
            unknown: false,
            format: text("format"),
            pattern: text("pattern"),
            values: values.as_ref().map(of_kind),
            grows: members.get("x-grows").is_some_and(|grows| grows != &Value::Bool(false)),
            limits: limits(members, kind),
            items: members.get("items").cloned(),
            fields: fields.map(|(name, schema)| (name.clone(), schema.clone())).collect(),
            required: required.map(str::to_owned).collect(),
            others: match members.get("additionalProperties") {
                None | Some(Value::Bool(true)) => ExtraFields::Free,
                Some(Value::Bool(false)) => ExtraFields::Refused,
                Some(schema) => ExtraFields::Like(schema.clone()),
            },
        }
    };
    let shapes = kinds(members, values.as_deref()).into_iter().map(shape);
    shapes.filter(|shape| shape.values.as_ref().is_none_or(|values| !values.is_empty())).collect()
}

fn kinds(members: &Map<String, Value>, values: Option<&[Value]>) -> BTreeSet<JsonKind> {
    let kind = |name: &str| JsonKind::NAMED.iter().find(|(known, _)| *known == name).map(|it| it.1);
    match (members.get("type"), values) {
        (Some(Value::Array(names)), _) => {
            names.iter().filter_map(Value::as_str).filter_map(kind).collect()
        }
        (Some(name), _) => name.as_str().and_then(kind).into_iter().collect(),
        (None, Some(values)) => values.iter().map(JsonKind::of).collect(),
        (None, None) => {
            let has = |key: &&str| members.contains_key(*key);
            let kind = if ["properties", "required", "additionalProperties"].iter().any(has) {
                JsonKind::Object
            } else if has(&"items") {
                JsonKind::List
            } else {
                JsonKind::Any
            };
            BTreeSet::from([kind])
        }
    }
}

fn limits(members: &Map<String, Value>, kind: JsonKind) -> BTreeMap<&'static str, f64> {
    let keys = LOWER.into_iter().chain(UPPER);
    let limits = keys.filter_map(|key| Some((key, members.get(key)?.as_f64()?)));
    // `> 0` and `>= 1` are the same for whole numbers.
    let whole = |(key, limit)| match key {
        "exclusiveMinimum" if kind == JsonKind::Integer => ("minimum", limit + 1.0),
        "exclusiveMaximum" if kind == JsonKind::Integer => ("maximum", limit - 1.0),
        other => (other, limit),
    };
    limits.map(whole).collect()
}

/// Combines two lists of shapes: returns the shapes of values that match one of each list.
fn both(ones: &[SchemaShape], others: &[SchemaShape]) -> Vec<SchemaShape> {
    ones.iter().flat_map(|one| others.iter().filter_map(|other| joined(one, other))).collect()
}

/// Combines two shapes into one that matches both. `None` if their types exclude each other.
fn joined(one: &SchemaShape, other: &SchemaShape) -> Option<SchemaShape> {
    // A schema that adds nothing leaves the other one unchanged, with its name.
    for (plain, kept) in [(one, other), (other, one)] {
        if plain == &SchemaShape::default() {
            return Some(kept.clone());
        }
    }
    let kind = match (one.kind, other.kind) {
        (kind, outer) if outer.holds(kind) => kind,
        (outer, kind) if outer.holds(kind) => kind,
        _ => return None,
    };
    let values = match (&one.values, &other.values) {
        (Some(one), Some(other)) => Some(one & other),
        (one, other) => one.clone().or_else(|| other.clone()),
    };
    let mut limits = one.limits.clone();
    for (key, limit) in &other.limits {
        let held = limits.entry(key).or_insert(*limit);
        *held = if LOWER.contains(key) { held.max(*limit) } else { held.min(*limit) };
    }
    let mut fields = one.fields.clone();
    for (name, schema) in &other.fields {
        let own = fields.remove(name);
        let schema = own.map_or_else(|| schema.clone(), |own| json!({ "allOf": [own, schema] }));
        fields.insert(name.clone(), schema);
    }
    let items = match (&one.items, &other.items) {
        (Some(one), Some(other)) => Some(json!({ "allOf": [one, other] })),
        (one, other) => one.clone().or_else(|| other.clone()),
    };
    Some(SchemaShape {
        kind,
        name: None,
        unknown: one.unknown || other.unknown,
        format: one.format.clone().or_else(|| other.format.clone()),
        pattern: one.pattern.clone().or_else(|| other.pattern.clone()),
        values,
        grows: one.grows || other.grows,
        limits,
        items,
        fields,
        required: &one.required | &other.required,
        others: match (&one.others, &other.others) {
            (ExtraFields::Refused, _) | (_, ExtraFields::Refused) => ExtraFields::Refused,
            (ExtraFields::Free, others) | (others, ExtraFields::Free) => others.clone(),
            (one, _) => one.clone(),
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kinds_of(shapes: &[SchemaShape]) -> Vec<&'static str> {
        shapes.iter().map(|shape| shape.kind.name()).collect()
    }

    #[test]
    fn schemas_in_all_of_are_combined_into_one_with_all_fields() {
        let document = Document(json!({ "components": { "schemas": {
            "Tokens": { "type": "object", "properties": { "token": { "type": "string" } },
                "required": ["token"] },
            "Login": { "allOf": [
                { "$ref": "#/components/schemas/Tokens" },
                { "type": "object", "properties": { "id": { "type": "string" } } },
            ] },
        } } }));
        let shapes = document.shapes(&json!({ "$ref": "#/components/schemas/Login" }));
        assert_eq!(shapes.len(), 1);
        assert_eq!(shapes[0].name.as_deref(), Some("Login"));
        assert_eq!(shapes[0].fields.keys().collect::<Vec<_>>(), ["id", "token"]);
        assert_eq!(shapes[0].required, BTreeSet::from(["token".to_owned()]));
    }

    #[test]
    fn nullable_type_as_a_type_list_or_as_one_of_gives_the_same_shapes() {
        let document = Document(json!({}));
        let listed = document.shapes(&json!({ "type": ["string", "null"] }));
        let either =
            document.shapes(&json!({ "oneOf": [{ "type": "null" }, { "type": "string" }] }));
        assert_eq!(kinds_of(&listed), ["null", "string"]);
        assert_eq!(listed, either);
    }

    #[test]
    fn schema_that_refers_to_nothing_or_to_itself_is_unknown() {
        let document = Document(json!({ "a": { "$ref": "#/a" } }));
        for reference in ["#/a", "#/b"] {
            let shapes = document.shapes(&json!({ "$ref": reference }));
            assert!(shapes.len() == 1 && shapes[0].unknown, "{reference}");
        }
    }
}
