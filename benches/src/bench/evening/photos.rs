//! Makes up photos and uploads them.

use api::images::PictureTaken;
use hyper::Method;

use crate::bench::shop::BenchCity;
use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::{RequestFailure, parse};

/// Uploads a photo of this height and width as the operator.
pub(super) async fn upload(
    shop: &BenchCity,
    size: [u16; 2],
    random: &mut Random,
) -> Result<PictureTaken, RequestFailure> {
    let ask = HttpRequest::new(Method::POST, "/v1/images").with_jpeg(&[]);
    let ask = HttpRequest { body: photo(size, random).into(), ..ask };
    parse("upload", &shop.operator.ask(&shop.nodes, "upload", ask).await?)
}

/// Makes a JPEG of coloured noise. Its codes give each block of 8 by 8 values one byte: no change
/// of brightness (`0`), one random wave (`01xxx`), and the end (`00`).
fn photo(size: [u16; 2], random: &mut Random) -> Vec<u8> {
    let [height, width] = size.map(u16::to_be_bytes);
    let segments: [(u8, &[&[u8]]); 5] = [
        (0xdb, &[&[0], &[16; 64]]),
        (0xc0, &[&[8], &height, &width, &[3, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0]]),
        (0xc4, &[&[0x00, 1], &[0; 15], &[0]]),
        (0xc4, &[&[0x10, 0, 2], &[0; 14], &[0, 3]]),
        (0xda, &[&[3, 1, 0, 2, 0, 3, 0, 0, 63, 0]]),
    ];
    let mut file = vec![0xff, 0xd8];
    for (marker, parts) in segments {
        let content = parts.concat();
        file.extend([0xff, marker, 0, content.len() as u8 + 2]);
        file.extend(content);
    }
    let blocks = 3 * usize::from(size[0] / 8) * usize::from(size[1] / 8);
    file.extend((0..blocks).map(|_| 0b0010_0000 | ((random.below(8) as u8) << 2)));
    file.extend([0xff, 0xd9]);
    file
}
