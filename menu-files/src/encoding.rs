//! Decodes text files. Their encoding is not stated, so it is detected: by a byte order mark, by
//! whether the text is valid UTF-8 or UTF-16, and otherwise by which encoding results in words.

use crate::cells::{Cell, Sheet};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, MACINTOSH, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// A text and the encoding in which it was stored.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct DecodedText {
    pub(crate) text: String,
    pub(crate) encoding: &'static str,
}

/// Names the type of a file that is neither a text nor a workbook. `None` if the file may be one of
/// them.
pub(crate) fn no_text(bytes: &[u8]) -> Option<&'static str> {
    let head = bytes.trim_ascii_start();
    let known: [(&[u8], &str); 6] = [
        (b"%PDF", "a PDF"),
        (b"\xff\xd8\xff", "a picture"),
        (b"\x89PNG", "a picture"),
        (b"{\\rtf", "a text document"),
        // Some tills save web pages as `.xls`.
        (b"<", "a web page"),
        (b"\xef\xbb\xbf<", "a web page"),
    ];
    let known = known.iter().find(|(start, _)| head.starts_with(start)).map(|(_, what)| *what);
    let binary = || bytes.contains(&0) && wide(bytes).is_none();
    known.or_else(|| binary().then_some("no text and no workbook"))
}

/// Decodes a text. Invalid characters become `U+FFFD`.
pub(crate) fn decode(bytes: &[u8], language: &str) -> DecodedText {
    let encoding = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let encoding = encoding.or_else(|| wide(bytes)).unwrap_or_else(|| narrow(bytes, language));
    let (text, _) = encoding.decode_with_bom_removal(bytes);
    DecodedText { text: text.into_owned(), encoding: encoding.name() }
}

/// Detects UTF-16, in which every second byte of punctuation and digits is 0.
fn wide(bytes: &[u8]) -> Option<&'static Encoding> {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return [UTF_16LE, UTF_16BE].into_iter().find(|wide| *wide == encoding);
    }
    let (pairs, _) = bytes.as_chunks::<2>();
    let (mut count, mut first, mut second) = (0_usize, 0_usize, 0_usize);
    for pair in pairs {
        count += 1;
        first += usize::from(pair[0] == 0);
        second += usize::from(pair[1] == 0);
    }
    match (first, second) {
        (0, zeros) if zeros * 10 > count => Some(UTF_16LE),
        (zeros, 0) if zeros * 10 > count => Some(UTF_16BE),
        _ => None,
    }
}

/// Detects UTF-8, or an older encoding of programs on Windows and Macs.
fn narrow(bytes: &[u8], language: &str) -> &'static Encoding {
    if is_utf_8(bytes) {
        return encoding_rs::UTF_8;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let guessed = detector.guess(domain_of(language), Utf8Detection::Deny);
    // Excel on a Mac writes plain CSV in the encoding of old Macs, which the detector does not
    // know.
    if words_in(bytes, MACINTOSH) > words_in(bytes, guessed) { MACINTOSH } else { guessed }
}

/// Whether a text is UTF-8. A few incomplete characters are allowed, because some programs cut
/// texts after a number of bytes.
fn is_utf_8(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    let lost = text.matches('\u{fffd}').count();
    let foreign = text.chars().filter(|c| !c.is_ascii()).count() - lost;
    lost == 0 || foreign > 4 * lost
}

/// Measures how well an encoding suits a text: the number of letters that continue a word, minus
/// those that cannot. `cafŽ` is not a word, `café` is.
fn words_in(bytes: &[u8], encoding: &'static Encoding) -> i64 {
    let (text, _) = encoding.decode_without_bom_handling(bytes);
    let mut words = 0;
    let mut in_word = false;
    for c in text.chars() {
        if in_word && !c.is_ascii() {
            words += if c.is_lowercase() || c == '’' { 1 } else { -1 };
        }
        in_word = c.is_ascii_lowercase();
    }
    words
}

/// Country in which most people write a language, as a top-level domain such as `de`. The detector
/// of encodings expects it.
fn domain_of(language: &str) -> Option<&'static [u8]> {
    let language = language.split(['-', '_']).next().unwrap_or_default().to_lowercase();
    let domains: [(&str, &[u8]); 31] = [
        ("ar", b"ae"),
        ("bg", b"bg"),
        ("cs", b"cz"),
        ("da", b"dk"),
        ("de", b"de"),
        ("el", b"gr"),
        ("es", b"es"),
        ("et", b"ee"),
        ("fi", b"fi"),
        ("fr", b"fr"),
        ("he", b"il"),
        ("hr", b"hr"),
        ("hu", b"hu"),
        ("is", b"is"),
        ("it", b"it"),
        ("ja", b"jp"),
        ("ko", b"kr"),
        ("lt", b"lt"),
        ("lv", b"lv"),
        ("nl", b"nl"),
        ("pl", b"pl"),
        ("pt", b"pt"),
        ("ro", b"ro"),
        ("ru", b"ru"),
        ("sk", b"sk"),
        ("sl", b"si"),
        ("sv", b"se"),
        ("th", b"th"),
        ("tr", b"tr"),
        ("uk", b"ua"),
        ("zh", b"cn"),
    ];
    domains.iter().find(|(name, _)| *name == language).map(|(_, domain)| *domain)
}

/// Restores the letters of a UTF-8 file that a spreadsheet program has opened as Western text. Its
/// first cell then shows the byte order mark. Cells that were typed afterwards stay as they are.
pub(crate) fn restore_misread(sheet: &mut Sheet) {
    let first = sheet.rows.first().map(|row| row.cell(0));
    if !matches!(first, Some(Cell::Text(text)) if text.starts_with("ï»¿")) {
        return;
    }
    let byte = |letter: char| {
        u8::try_from(letter).ok().or_else(|| match *WINDOWS_1252.encode(&letter.to_string()).0 {
            [byte] => Some(byte),
            // LibreOffice writes the bytes that this encoding lacks as U+F1xx.
            _ => u8::try_from(u32::from(letter).checked_sub(0xf100)?).ok(),
        })
    };
    for cell in sheet.rows.iter_mut().flat_map(|row| &mut row.cells) {
        if let Cell::Text(text) = cell
            && let Some(bytes) = text.chars().map(byte).collect::<Option<Vec<u8>>>()
            && let Ok(restored) = String::from_utf8(bytes)
        {
            *text = restored.replace('\u{feff}', "");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{UTF_8, WINDOWS_1250, WINDOWS_1252, WINDOWS_1254};

    #[test]
    fn legacy_encoding_is_detected_from_the_accented_letters_of_a_text() {
        let spanish =
            "Categoría;Plato;Precio\r\nEntrantes;Jamón ibérico;12,50 €\r\n;Piña;3,00 €\r\n";
        let polish = "Kategoria;Danie;Cena\r\nZupy;Żurek z białą kiełbasą;18,50 zł\r\n\
            Dania główne;Gołąbki w sosie pomidorowym;32,00 zł\r\nDesery;Sernik świąteczny;15,00\r\n";
        let turkish = "Kategori;Ürün Adı;Fiyat\r\nÇorbalar;İşkembe çorbası;85,00 TL\r\n\
            Tatlılar;Şekerpare ve fıstıklı güllaç;95,00 TL\r\n";
        let french = "Catégorie;Plat;Prix\r\nEntrées;Crème brûlée d’été;7,50 €\r\n";
        let cases = [
            (spanish, WINDOWS_1252, "es"),
            (french, WINDOWS_1252, "fr"),
            (polish, WINDOWS_1250, "pl"),
            (turkish, WINDOWS_1254, "tr"),
            (spanish, UTF_8, "es"),
            (polish, UTF_8, "de"),
        ];
        for (text, encoding, language) in cases {
            let (bytes, _, lost) = encoding.encode(text);
            assert!(!lost, "{text}");
            assert_eq!(decode(&bytes, language).text, text, "{}", encoding.name());
        }
    }

    #[test]
    fn old_mac_encoding_of_excel_is_detected() {
        let bytes = b"Plato,Precio\rJam\x97n ib\x8erico,12.50\rPi\x96a,3\r";
        let decoded = decode(bytes, "es");
        assert_eq!(decoded.encoding, "macintosh");
        assert_eq!(decoded.text, "Plato,Precio\rJamón ibérico,12.50\rPiña,3\r");
    }

    #[test]
    fn byte_order_mark_is_removed_and_utf_16_is_also_detected_without_one() {
        let text = "Name\tPreis\r\nKäsespätzle\t12,50 €\r\n";
        let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let cases = [
            [b"\xff\xfe".as_slice(), &little].concat(),
            [b"\xfe\xff".as_slice(), &big].concat(),
            [b"\xef\xbb\xbf".as_slice(), text.as_bytes()].concat(),
            little,
            big,
        ];
        for bytes in cases {
            assert_eq!(no_text(&bytes), None);
            assert_eq!(decode(&bytes, "de").text, text);
        }
    }

    #[test]
    fn text_with_one_truncated_character_is_still_detected_as_utf_8() {
        let mut bytes = "Crème brûlée à la façon de mémé,7.50\nCaf".as_bytes().to_vec();
        bytes.extend_from_slice(b"\xc3,3.00\n");
        let decoded = decode(&bytes, "fr");
        assert_eq!(decoded.encoding, "UTF-8");
        assert!(decoded.text.starts_with("Crème brûlée") && decoded.text.contains("Caf\u{fffd}"));
    }

    #[test]
    fn file_that_is_neither_text_nor_workbook_is_recognized_by_its_type() {
        let cases: [(&[u8], Option<&str>); 5] = [
            (b"%PDF-1.7", Some("a PDF")),
            (b"\r\n<html><table>", Some("a web page")),
            (b"\x00\x01\x02\x00\x00", Some("no text and no workbook")),
            (b"Name,Price", None),
            (b"", None),
        ];
        for (bytes, expected) in cases {
            assert_eq!(no_text(bytes), expected);
        }
    }
}
