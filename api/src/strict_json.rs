//! Parses JSON into the types of this API. Request bodies, files and tests use the same rules.
//!
//! Two rules apply to all types, at every depth. An object cannot be written as a list of its
//! values, because their order would then matter. An integer may be written as `250.0`, because
//! some programs store all numbers as floats.

pub mod cards;
pub mod control_chars;

use serde::Deserializer;
use serde::de::{
    DeserializeOwned, DeserializeSeed, EnumAccess, Error, MapAccess, SeqAccess, VariantAccess,
    Visitor,
};
use serde_path_to_error::{Path, Segment};
use std::fmt;

/// Error message for a list in place of an object.
const NOT_A_LIST: &str = "must be an object, not a list";
/// Largest range in which a float represents every integer exactly: 2^53.
const EXACT: f64 = 9_007_199_254_740_992.0;

/// Error for JSON that does not match the expected type.
#[derive(Debug, thiserror::Error)]
#[error("{}{why}", at(.pointer))]
pub struct JsonError {
    /// JSON pointer to the error. Empty for the whole document.
    pub pointer: String,
    /// Description of what is wrong with the value at `pointer`.
    pub why: serde_json::Error,
}

fn at(pointer: &str) -> String {
    if pointer.is_empty() { String::new() } else { format!("{pointer}: ") }
}

/// Parses a JSON text that contains exactly one value.
///
/// # Errors
/// The text is not JSON, or does not match the type.
pub fn read<T: DeserializeOwned>(text: &[u8]) -> Result<T, JsonError> {
    let mut from = serde_json::Deserializer::from_slice(text);
    let read = read_from(&mut from)?;
    from.end().map_err(|why| JsonError { pointer: String::new(), why })?;
    Ok(read)
}

/// Converts a parsed JSON value to a type.
///
/// # Errors
/// The value does not match the type.
pub fn read_value<T: DeserializeOwned>(value: serde_json::Value) -> Result<T, JsonError> {
    read_from(value)
}

fn read_from<'de, T, D>(from: D) -> Result<T, JsonError>
where
    T: DeserializeOwned,
    D: Deserializer<'de, Error = serde_json::Error>,
{
    serde_path_to_error::deserialize(StrictDeserializer(from))
        .map_err(|error| JsonError { pointer: pointer(error.path()), why: error.into_inner() })
}

fn pointer(path: &Path) -> String {
    let mut pointer = String::new();
    for segment in path.iter() {
        match segment {
            Segment::Seq { index } => pointer.push_str(&format!("/{index}")),
            Segment::Map { key } => {
                pointer.push('/');
                pointer.push_str(&escaped(key));
            }
            // The variant of a tagged value is not part of the JSON pointer.
            Segment::Enum { .. } | Segment::Unknown => {}
        }
    }
    pointer
}

/// Escapes a member's name for a JSON pointer.
pub fn escaped(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// Deserializer wrapper that rejects a list in place of an object, and accepts `250.0` as an
/// integer.
#[derive(Debug)]
struct StrictDeserializer<T>(T);

/// Kind of JSON value that is expected: an object, an integer or anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ExpectedKind {
    Anything,
    Object,
    WholeNumber,
}

/// Wraps a visitor and accepts only values of the expected kind.
#[derive(Debug)]
struct StrictVisitor<V> {
    visitor: V,
    asked: ExpectedKind,
}

macro_rules! ask {
    ($($asked:ident: $($method:ident)+;)+) => {$($(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
            self.0.$method(StrictVisitor { visitor, asked: ExpectedKind::$asked })
        }
    )+)+};
}

impl<'de, D: Deserializer<'de>> Deserializer<'de> for StrictDeserializer<D> {
    type Error = D::Error;

    ask! {
        Anything: deserialize_any deserialize_bool deserialize_f32 deserialize_f64 deserialize_char
            deserialize_str deserialize_string deserialize_bytes deserialize_byte_buf
            deserialize_option deserialize_unit deserialize_seq deserialize_map
            deserialize_identifier;
        WholeNumber: deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_i128
            deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_u128;
    }

    /// Parses an ignored value like any other. Skipping it would accept `1e999` or invalid UTF-8,
    /// and so a body that [`cards`] and [`control_chars`] cannot parse.
    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.deserialize_any(visitor)
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0
            .deserialize_unit_struct(name, StrictVisitor { visitor, asked: ExpectedKind::Anything })
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_newtype_struct(
            name,
            StrictVisitor { visitor, asked: ExpectedKind::Anything },
        )
    }

    fn deserialize_tuple<V: Visitor<'de>>(
        self,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_tuple(length, StrictVisitor { visitor, asked: ExpectedKind::Anything })
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_tuple_struct(
            name,
            length,
            StrictVisitor { visitor, asked: ExpectedKind::Anything },
        )
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_struct(
            name,
            fields,
            StrictVisitor { visitor, asked: ExpectedKind::Object },
        )
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_enum(
            name,
            variants,
            StrictVisitor { visitor, asked: ExpectedKind::Anything },
        )
    }

    fn is_human_readable(&self) -> bool {
        self.0.is_human_readable()
    }
}

macro_rules! take {
    ($($method:ident($type:ty))+) => {$(
        fn $method<E: Error>(self, value: $type) -> Result<V::Value, E> {
            self.visitor.$method(value)
        }
    )+};
}

impl<'de, V: Visitor<'de>> Visitor<'de> for StrictVisitor<V> {
    type Value = V::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.visitor.expecting(f)
    }

    take! {
        visit_bool(bool) visit_char(char)
        visit_i8(i8) visit_i16(i16) visit_i32(i32) visit_i64(i64) visit_i128(i128)
        visit_u8(u8) visit_u16(u16) visit_u32(u32) visit_u64(u64) visit_u128(u128)
        visit_f32(f32) visit_str(&str) visit_borrowed_str(&'de str) visit_string(String)
        visit_bytes(&[u8]) visit_borrowed_bytes(&'de [u8]) visit_byte_buf(Vec<u8>)
    }

    fn visit_f64<E: Error>(self, value: f64) -> Result<V::Value, E> {
        let is_whole = value.fract() == 0.0 && value.abs() <= EXACT;
        match self.asked {
            ExpectedKind::WholeNumber if is_whole => self.visitor.visit_i64(value as i64),
            ExpectedKind::WholeNumber | ExpectedKind::Anything | ExpectedKind::Object => {
                self.visitor.visit_f64(value)
            }
        }
    }

    fn visit_none<E: Error>(self) -> Result<V::Value, E> {
        self.visitor.visit_none()
    }

    fn visit_unit<E: Error>(self) -> Result<V::Value, E> {
        self.visitor.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<V::Value, D::Error> {
        self.visitor.visit_some(StrictDeserializer(from))
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, from: D) -> Result<V::Value, D::Error> {
        self.visitor.visit_newtype_struct(StrictDeserializer(from))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<V::Value, A::Error> {
        match self.asked {
            ExpectedKind::Object => Err(A::Error::custom(NOT_A_LIST)),
            ExpectedKind::Anything | ExpectedKind::WholeNumber => {
                self.visitor.visit_seq(StrictDeserializer(items))
            }
        }
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<V::Value, A::Error> {
        self.visitor.visit_map(StrictDeserializer(members))
    }

    fn visit_enum<A: EnumAccess<'de>>(self, variant: A) -> Result<V::Value, A::Error> {
        self.visitor.visit_enum(StrictDeserializer(variant))
    }
}

impl<'de, S: DeserializeSeed<'de>> DeserializeSeed<'de> for StrictDeserializer<S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<S::Value, D::Error> {
        self.0.deserialize(StrictDeserializer(from))
    }
}

impl<'de, A: SeqAccess<'de>> SeqAccess<'de> for StrictDeserializer<A> {
    type Error = A::Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, A::Error> {
        self.0.next_element_seed(StrictDeserializer(seed))
    }

    fn size_hint(&self) -> Option<usize> {
        self.0.size_hint()
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for StrictDeserializer<A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, A::Error> {
        self.0.next_key_seed(seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        self.0.next_value_seed(StrictDeserializer(seed))
    }

    fn size_hint(&self) -> Option<usize> {
        self.0.size_hint()
    }
}

impl<'de, A: EnumAccess<'de>> EnumAccess<'de> for StrictDeserializer<A> {
    type Error = A::Error;
    type Variant = StrictDeserializer<A::Variant>;

    fn variant_seed<S: DeserializeSeed<'de>>(
        self,
        seed: S,
    ) -> Result<(S::Value, Self::Variant), A::Error> {
        self.0.variant_seed(seed).map(|(name, content)| (name, StrictDeserializer(content)))
    }
}

impl<'de, A: VariantAccess<'de>> VariantAccess<'de> for StrictDeserializer<A> {
    type Error = A::Error;

    fn unit_variant(self) -> Result<(), A::Error> {
        self.0.unit_variant()
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, A::Error> {
        self.0.newtype_variant_seed(StrictDeserializer(seed))
    }

    fn tuple_variant<V: Visitor<'de>>(
        self,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, A::Error> {
        self.0.tuple_variant(length, StrictVisitor { visitor, asked: ExpectedKind::Anything })
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, A::Error> {
        self.0.struct_variant(fields, StrictVisitor { visitor, asked: ExpectedKind::Object })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::restaurants::Profile;
    use crate::terms::{Fees, Zones};
    use expect_test::expect;
    use serde_json::{Value, json};

    fn profile(member: &str, value: Value) -> String {
        let mut profile = json!({
            "name": "Casa Prueba", "position": {"lat": 43.55, "lng": -5.92}, "address": "Calle 1",
            "hours": {"monday": ["12:00-16:00"]},
        });
        profile[member] = value;
        profile.to_string()
    }

    fn told<T: DeserializeOwned + fmt::Debug>(text: &str) -> String {
        let misread = read::<T>(text.as_bytes()).unwrap_err().to_string();
        misread.split(" at line ").next().unwrap().to_owned() + "\n"
    }

    #[test]
    fn list_in_place_of_object_is_rejected() {
        let week = json!([[], ["12:00-23:00"], [], [], [], [], []]);
        let said = [
            told::<Profile>("[]"),
            told::<Fees>("[]"),
            told::<Profile>(&profile("hours", week.clone())),
            told::<Profile>(&profile("pickup_hours", week.clone())),
            told::<Fees>(r#"{"delivery": [199]}"#),
            told::<Fees>(&json!({"peaks": [{"hours": week, "factor_millionths": 1}]}).to_string()),
            told::<Zones>(r#"{"zones": [["Centro", []]]}"#),
        ];
        expect![[r#"
            must be an object, not a list
            must be an object, not a list
            /hours: must be an object, not a list
            /pickup_hours: must be an object, not a list
            /delivery: must be an object, not a list
            /peaks/0/hours: must be an object, not a list
            /zones/0: must be an object, not a list
        "#]]
        .assert_eq(&said.concat());
    }

    #[test]
    fn integer_may_be_written_as_float() {
        let fee = |value: Value| read::<Profile>(profile("delivery_fee", value).as_bytes());
        assert_eq!(fee(json!(250.0)).unwrap().delivery_fee, 250);
        assert_eq!(fee(json!(-0.0)).unwrap().delivery_fee, 0);
        assert_eq!(fee(json!(2.5e2)).unwrap().delivery_fee, 250);
        for wrong in [json!(250.5), json!(1e300), json!("250"), json!(null)] {
            assert_eq!(fee(wrong.clone()).unwrap_err().pointer, "/delivery_fee", "{wrong}");
        }
        let radius = profile("delivery_radius_m", json!(-5.0));
        assert_eq!(read::<Profile>(radius.as_bytes()).unwrap_err().pointer, "/delivery_radius_m");
        let optional: Fees = read(br#"{"service_at_most": 299.0}"#).unwrap();
        assert_eq!(optional.service_at_most, Some(299));
    }

    #[test]
    fn invalid_json_in_an_ignored_member_is_rejected() {
        let item = |ignored: &[u8]| {
            let known = br#"{"op": "put_menu", "restaurant_id": "res_0004hnq5w1k60vy4q8d3j2m7zc",
                "menu": {"categories": [], "dishes": []}, "x": "#;
            read::<crate::admin::BulkItem>(&[known, ignored, b"}"].concat())
        };
        assert!(item(br#"[1.5, null, {"a": "b"}]"#).is_ok());
        let deep = "[".repeat(200) + &"]".repeat(200);
        for wrong in [deep.as_bytes(), b"[1e999]", br#""\ud800""#, b"{\"\xff\": 1}"] {
            assert!(item(wrong).unwrap_err().why.is_syntax(), "{wrong:?}");
        }
    }

    #[test]
    fn text_after_first_json_value_is_rejected() {
        assert!(read::<Fees>(b"{} {}").unwrap_err().why.is_syntax());
        let value = json!({"service": 99.0, "delivery": {"per_100m": 8}});
        assert_eq!(read_value::<Fees>(value).unwrap().delivery.per_100m, 8);
        let unknown = read_value::<Fees>(json!({"a/b": 1})).unwrap_err();
        assert_eq!(unknown.pointer, "/a~1b");
    }
}
