//! Checks whether a picture file is complete. Decoders fill missing parts with grey, so an
//! interrupted upload would otherwise be stored like that.

use super::jpeg_scans;
use image::ImageFormat;

/// Whether a picture file is complete. True for formats that are not checked.
pub(super) fn is_whole(file: &[u8], format: ImageFormat) -> bool {
    let ends: fn(&[u8]) -> bool = if format == ImageFormat::Jpeg {
        jpeg_scans::is_whole
    } else if format == ImageFormat::Png {
        png
    } else if format == ImageFormat::WebP {
        webp
    } else {
        return true;
    };
    ends(file)
}

/// Whether a PNG file is complete. Reads it from chunk to chunk until the last one.
fn png(file: &[u8]) -> bool {
    let mut at = 8_usize;
    while let Some([a, b, c, d, rest @ ..]) = file.get(at..) {
        if rest.starts_with(b"IEND") {
            // Includes the checksum.
            return rest.len() >= 8;
        }
        let length = u32::from_be_bytes([*a, *b, *c, *d]);
        at = at.saturating_add(12).saturating_add(usize::try_from(length).unwrap_or(usize::MAX));
    }
    false
}

/// Whether a WebP file is complete. Its first bytes contain the length.
fn webp(file: &[u8]) -> bool {
    let length = file.get(4..8).and_then(|bytes| Some(u32::from_le_bytes(bytes.try_into().ok()?)));
    let length = length.and_then(|length| usize::try_from(length).ok());
    length.is_some_and(|length| file.len() >= length.saturating_add(8))
}

#[cfg(test)]
mod tests {
    use super::*;
    use image::{DynamicImage, RgbImage};
    use std::io::Cursor;

    fn file(format: ImageFormat) -> Vec<u8> {
        let picture = RgbImage::from_fn(120, 90, |x, y| image::Rgb([x as u8 * 2, y as u8, 90]));
        let mut file = Cursor::new(Vec::new());
        DynamicImage::ImageRgb8(picture).write_to(&mut file, format).unwrap();
        file.into_inner()
    }

    #[test]
    fn truncated_picture_is_incomplete() {
        for format in [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP] {
            let whole = file(format);
            assert!(is_whole(&whole, format), "{format:?}");
            let more = [&whole[..], b"what some cameras add"].concat();
            assert!(is_whole(&more, format), "{format:?}");
            for cut in [whole.len() - 1, whole.len() / 2, whole.len() / 3, 30, 3, 0] {
                assert!(!is_whole(&whole[..cut], format), "{format:?} up to {cut}");
            }
        }
    }

    #[test]
    fn complete_preview_inside_a_truncated_picture_does_not_make_it_complete() {
        let whole = file(ImageFormat::Jpeg);
        let length = u16::try_from(whole.len() + 2).unwrap().to_be_bytes();
        let with_preview = [&whole[..2], &[0xff, 0xe1], &length, &whole, &whole[2..]].concat();
        assert!(is_whole(&with_preview, ImageFormat::Jpeg));
        let cut = with_preview.len() - whole.len() / 2;
        assert!(!is_whole(&with_preview[..cut], ImageFormat::Jpeg));
    }

    #[test]
    fn truncated_jpeg_is_incomplete_even_with_an_end_marker() {
        // Two gradients of 40 by 24 pixels, saved by Pillow with colours at half the resolution.
        let (progressive, restarts) =
            (include_bytes!("progressive.jpg"), include_bytes!("restarts.jpg"));
        let baseline = file(ImageFormat::Jpeg);
        for (kind, whole) in
            [("baseline", &baseline[..]), ("progressive", progressive), ("restarts", restarts)]
        {
            assert!(is_whole(whole, ImageFormat::Jpeg), "{kind}");
            let data = whole.windows(2).position(|pair| pair == [0xff, 0xda]).unwrap();
            // The last two bytes of data can be mere padding.
            for cut in data..whole.len() - 4 {
                let ended = [&whole[..cut], &[0xff, 0xd9]].concat();
                assert!(!is_whole(&ended, ImageFormat::Jpeg), "{kind} up to {cut}");
            }
        }
    }
}
