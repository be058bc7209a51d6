//! Returns the name under which serde stores an enum variant. The audit chain uses it as the name
//! of a command.
//!
//! Stored names never change, so all releases use the same name, and new commands need no entry in
//! a list.

use serde::Serialize;
use serde::ser::{self, Impossible};
use std::fmt;

/// Returns the variant's name, or "unnamed" for a value that is not an enum.
pub(crate) fn variant_name<T: Serialize + ?Sized>(value: &T) -> &'static str {
    match value.serialize(NameOnly) {
        Ok(never) => match never {},
        Err(VariantName(name)) => name.unwrap_or("unnamed"),
    }
}

/// Serializer that returns the variant's name as an error, before it reads any content.
struct NameOnly;

enum Never {}

#[derive(Debug)]
struct VariantName(Option<&'static str>);

impl fmt::Display for VariantName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.unwrap_or("unnamed"))
    }
}

impl std::error::Error for VariantName {}

impl ser::Error for VariantName {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self(None)
    }
}

type Content = Impossible<Never, VariantName>;

macro_rules! unnamed {
    ($($method:ident($($arg:ty),*) -> $ok:ty;)*) => {
        $(fn $method(self, $(_: $arg),*) -> Result<$ok, VariantName> {
            Err(VariantName(None))
        })*
    };
}

impl ser::Serializer for NameOnly {
    type Ok = Never;
    type Error = VariantName;
    type SerializeSeq = Content;
    type SerializeTuple = Content;
    type SerializeTupleStruct = Content;
    type SerializeTupleVariant = Content;
    type SerializeMap = Content;
    type SerializeStruct = Content;
    type SerializeStructVariant = Content;

    fn serialize_unit_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
    ) -> Result<Never, VariantName> {
        Err(VariantName(Some(variant)))
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: &T,
    ) -> Result<Never, VariantName> {
        Err(VariantName(Some(variant)))
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Content, VariantName> {
        Err(VariantName(Some(variant)))
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Content, VariantName> {
        Err(VariantName(Some(variant)))
    }

    fn serialize_some<T: Serialize + ?Sized>(self, _: &T) -> Result<Never, VariantName> {
        Err(VariantName(None))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: &T,
    ) -> Result<Never, VariantName> {
        Err(VariantName(None))
    }

    unnamed! {
        serialize_bool(bool) -> Never;
        serialize_i8(i8) -> Never;
        serialize_i16(i16) -> Never;
        serialize_i32(i32) -> Never;
        serialize_i64(i64) -> Never;
        serialize_u8(u8) -> Never;
        serialize_u16(u16) -> Never;
        serialize_u32(u32) -> Never;
        serialize_u64(u64) -> Never;
        serialize_f32(f32) -> Never;
        serialize_f64(f64) -> Never;
        serialize_char(char) -> Never;
        serialize_str(&str) -> Never;
        serialize_bytes(&[u8]) -> Never;
        serialize_none() -> Never;
        serialize_unit() -> Never;
        serialize_unit_struct(&'static str) -> Never;
        serialize_seq(Option<usize>) -> Content;
        serialize_tuple(usize) -> Content;
        serialize_tuple_struct(&'static str, usize) -> Content;
        serialize_map(Option<usize>) -> Content;
        serialize_struct(&'static str, usize) -> Content;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Command;
    use domain::account::CloseSession;
    use domain::ids::SessionId;
    use domain::order::RejectReason;

    #[test]
    fn variant_names_of_commands_and_rejections_are_found() {
        let command = Command::CloseSession(CloseSession { session_id: SessionId([1; 16]) });
        assert_eq!(variant_name(&command), "CloseSession");
        assert_eq!(variant_name(&domain::Rejection::Banned), "Banned");
        let version = domain::Rejection::VersionChanged { version: 3 };
        assert_eq!(variant_name(&version), "VersionChanged");
        assert_eq!(variant_name(&RejectReason::Busy), "busy");
        assert_eq!(variant_name(&3u8), "unnamed");
    }
}
