//! Encoding of stored values and commands: `[format][schema]`, then MessagePack with field names.
//!
//! The domain's types are stored directly (docs/adr/0003-storage-encoding.md). MessagePack contains
//! the field names, so a newer release can add fields with `serde(default)`, and an older one
//! ignores them. Ids and digests are raw bytes. A value always has the same encoding.

use crate::error::Error;
use domain::{Proposal, Verdict};
use serde::{Serialize, de::DeserializeOwned};
use std::io;

/// Version of the encoding: two leading bytes and the body.
pub const FORMAT: u8 = 1;
/// The first schema of every kind of value. Each kind of record has its own number
/// (`Record::SCHEMA`), so that a change of one kind does not make the others unreadable for an
/// older release.
pub const FIRST_SCHEMA: u8 = 1;
const HEADER: usize = 2;
/// Initial size of the buffer. Most records fit, so that most encodings allocate once.
const USUAL_BYTES: usize = 512;

/// Encodes a proposal, a verdict or a message between nodes, with the first version of the
/// encoding.
///
/// # Panics
/// Never for the domain's types, since MessagePack supports all their parts. An unsupported type,
/// such as a map of unknown length, is a bug that its first test finds.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    try_encode(value).expect("the domain's types have a form in MessagePack")
}

pub(crate) fn try_encode<T: Serialize>(value: &T) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::with_capacity(USUAL_BYTES);
    encode_into(value, FIRST_SCHEMA, &mut bytes)?;
    Ok(bytes)
}

/// Encodes a value with the schema of its kind, into a reused buffer.
pub(crate) fn encode_into<T: Serialize>(
    value: &T,
    schema: u8,
    bytes: &mut Vec<u8>,
) -> Result<(), Error> {
    bytes.clear();
    append(value, schema, bytes)
}

/// Encodes a value with the schema of its kind, after the content of a buffer.
pub(crate) fn append<T: Serialize>(
    value: &T,
    schema: u8,
    bytes: &mut Vec<u8>,
) -> Result<(), Error> {
    bytes.extend_from_slice(&[FORMAT, schema]);
    rmp_serde::encode::write_named(&mut Appender(bytes), value)
        .map_err(|e| Error::Unencodable { what: std::any::type_name::<T>(), detail: e.to_string() })
}

/// Writer that appends to a buffer. The encoder writes each marker and small number as a single
/// byte, for which a plain `Vec` would call `memcpy`.
struct Appender<'a>(&'a mut Vec<u8>);

impl io::Write for Appender<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    #[inline(always)]
    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        match bytes {
            [byte] => self.0.push(*byte),
            _ => self.0.extend_from_slice(bytes),
        }
        Ok(())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Decodes a value that has the first version of the encoding.
///
/// # Errors
/// `NewerFormat` if a newer release wrote the bytes, `Corrupt` if they are invalid.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Error> {
    decode_up_to(FIRST_SCHEMA, bytes)
}

// The next four functions are not generic, so their large code is compiled in this crate. In `raft`
// that would take several times as long, because debug builds optimize that crate.

/// Encodes a proposal, as [`encode`] does.
pub fn encode_proposal(proposal: &Proposal) -> Vec<u8> {
    encode(proposal)
}

/// Decodes a proposal.
///
/// # Errors
/// As [`decode`].
pub fn decode_proposal(bytes: &[u8]) -> Result<Proposal, Error> {
    decode(bytes)
}

/// Encodes a verdict, as [`encode`] does.
pub fn encode_verdict(verdict: &Verdict) -> Vec<u8> {
    encode(verdict)
}

/// Decodes a verdict.
///
/// # Errors
/// As [`decode`].
pub fn decode_verdict(bytes: &[u8]) -> Result<Verdict, Error> {
    decode(bytes)
}

/// Decodes a value of a kind whose newest supported schema is `newest`.
pub(crate) fn decode_up_to<T: DeserializeOwned>(newest: u8, bytes: &[u8]) -> Result<T, Error> {
    let what = std::any::type_name::<T>();
    let Some((header, body)) = bytes.split_at_checked(HEADER) else {
        return Err(Error::Corrupt { what, detail: format!("only {} bytes", bytes.len()) });
    };
    for (found, supported) in [(header[0], FORMAT), (header[1], newest)] {
        if found > supported {
            return Err(Error::NewerFormat { what, found, supported });
        }
        if found == 0 {
            return Err(Error::Corrupt { what, detail: "format 0 was never written".to_owned() });
        }
    }
    // Reads from the slice and not through a reader, so that strings and bytes are copied only
    // once.
    T::deserialize(&mut rmp_serde::Deserializer::from_read_ref(body))
        .map_err(|e| Error::Corrupt { what, detail: e.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn value_is_rejected_only_if_its_schema_is_newer_than_the_decoder_supports() {
        let mut bytes = Vec::new();
        encode_into(&7_u32, 2, &mut bytes).unwrap();
        assert_eq!(bytes, [FORMAT, 2, 7]);
        assert_eq!(decode_up_to::<u32>(2, &bytes).unwrap(), 7);
        let refused = decode::<u32>(&bytes).unwrap_err();
        assert!(matches!(refused, Error::NewerFormat { found: 2, supported: 1, .. }));
        assert_eq!(decode_up_to::<u32>(2, &encode(&7_u32)).unwrap(), 7, "the older schema");
        bytes[0] = FORMAT + 1;
        assert!(matches!(decode_up_to::<u32>(2, &bytes), Err(Error::NewerFormat { .. })));
    }
}
