//! Compresses single values with Zstandard, since RocksDB cannot compress them once they are
//! encrypted.
//!
//! Most of a record is the names of its fields, which only a dictionary can remove from one value.
//! `rows.dict` was trained on the rows of an invented city. It is a stored format and never
//! changes: a better one needs another first byte in cipher.rs.

use std::cell::RefCell;
use std::io;
use std::sync::LazyLock;
use zstd::bulk::{Compressor, Decompressor};
use zstd::dict::{DecoderDictionary, EncoderDictionary};
use zstd::zstd_safe::{self, CParameter};

const DICTIONARY: &[u8] = include_bytes!("rows.dict");
/// Level of compression. Level 3 saves 4 % more, and takes half as long again.
const LEVEL: i32 = 1;
/// First bytes of every frame of Zstandard, which are not stored.
const MAGIC: [u8; 4] = zstd_safe::MAGICNUMBER.to_le_bytes();

static FOR_WRITING: LazyLock<EncoderDictionary<'static>> =
    LazyLock::new(|| EncoderDictionary::copy(DICTIONARY, LEVEL));
static FOR_READING: LazyLock<DecoderDictionary<'static>> =
    LazyLock::new(|| DecoderDictionary::copy(DICTIONARY));

thread_local! {
    static COMPRESSOR: RefCell<Compressor<'static>> =
        RefCell::new(compressor().expect("the dictionary is valid"));
    static DECOMPRESSOR: RefCell<Decompressor<'static>> = RefCell::new(
        Decompressor::with_prepared_dictionary(&FOR_READING).expect("the dictionary is valid"),
    );
}

fn compressor() -> io::Result<Compressor<'static>> {
    let mut compressor = Compressor::with_prepared_dictionary(&FOR_WRITING)?;
    compressor.set_parameter(CParameter::DictIdFlag(false))?;
    Ok(compressor)
}

/// Appends the compressed value to a buffer.
pub(super) fn compress_into(value: &[u8], buffer: &mut Vec<u8>) -> io::Result<()> {
    let frame = COMPRESSOR.with_borrow_mut(|it| it.compress(value))?;
    buffer.extend_from_slice(&frame[MAGIC.len()..]);
    Ok(())
}

pub(super) fn decompress(compressed: &[u8]) -> io::Result<Vec<u8>> {
    let frame = [&MAGIC, compressed].concat();
    let size = zstd_safe::get_frame_content_size(&frame).ok().flatten();
    let size = size.and_then(|size| usize::try_from(size).ok());
    let size = size.ok_or_else(|| io::Error::other("it does not state its size"))?;
    DECOMPRESSOR.with_borrow_mut(|it| it.decompress(&frame, size))
}

/// Decompresses the value at the start of any bytes. `None` if there is none.
#[cfg(feature = "search-files")]
pub(super) fn decompress_first(bytes: &[u8]) -> Option<Vec<u8>> {
    const LARGEST: u64 = 1 << 20;
    let frame = [&MAGIC, bytes].concat();
    zstd_safe::get_frame_content_size(&frame).ok()?.filter(|size| *size <= LARGEST)?;
    let end = zstd_safe::find_frame_compressed_size(&frame).ok()?;
    decompress(&bytes[..end - MAGIC.len()]).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec;
    use crate::record::samples;

    #[test]
    fn golden_bytes_of_the_dictionary_do_not_change() {
        expect_test::expect!["bf378175"].assert_eq(&format!("{:08x}", crc32c::crc32c(DICTIONARY)));
    }

    #[test]
    fn single_order_is_compressed_to_less_than_half() {
        let order = codec::encode(&samples::order());
        let mut compressed = Vec::new();
        compress_into(&order, &mut compressed).unwrap();
        assert!(compressed.len() * 2 < order.len(), "{} of {}", compressed.len(), order.len());
        assert_eq!(decompress(&compressed).unwrap(), order);
    }
}
