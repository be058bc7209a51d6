//! Menu files. A mutation of a packed workbook rarely passes its checksums, so an input that is
//! only the content of a workbook is packed first.

use domain::city::Taxes;
use domain::limits::{AMOUNT, GROUP_OPTIONS, NAME_LETTERS, TEXT_LETTERS};
use menu_files::{FileDish, ReadOptions};
use std::io::{self, Cursor, Write};

const XLSX: &[(&str, &str)] = &[
    ("_rels/.rels", include_str!("../seeds/xlsx-root.xml")),
    ("xl/workbook.xml", r#"<workbook><sheet name="Carta" r:id="a"/></workbook>"#),
    ("xl/_rels/workbook.xml.rels", include_str!("../seeds/xlsx-relations.xml")),
];
const ODS: &[(&str, &str)] = &[
    ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
    ("META-INF/manifest.xml", ""),
];
/// Records of an `.xls` file: a workbook with one sheet, three texts and a number.
const XLS: &[u8] = b"\x09\x08\x04\0\0\x06\x05\0\x85\0\x09\0\x19\0\0\0\0\0\x01\0A\x0a\0\0\0\
    \x09\x08\x04\0\0\x06\x10\0\x04\x02\x0d\0\0\0\0\0\0\0\x04\0\0Name\
    \x04\x02\x0e\0\0\0\x01\0\0\0\x05\0\0Price\x04\x02\x0d\0\x01\0\0\0\0\0\x04\0\0Soup\
    \x03\x02\x0e\0\x01\0\x01\0\0\0\0\0\0\0\0\0\x29\x40\x0a\0\0\0";
/// Currencies with two, no and three decimals, each with a language. An input's length chooses.
const CITIES: [(&str, &str); 4] = [("EUR", "es"), ("USD", "en"), ("JPY", "ja"), ("KWD", "ar")];

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let mut seeds: Vec<_> =
        include_str!("../seeds/menus.txt").split("\n\n").map(Vec::from).collect();
    seeds.extend([XLS.into(), b"Plato;Precio\r\nJam\xf3n;12".into()]);
    seeds.push("Name\tPrice\nラーメン\t900".encode_utf16().flat_map(u16::to_le_bytes).collect());
    let workbooks: Vec<_> = seeds.iter().filter_map(|seed| packed(seed)).collect();
    [seeds, workbooks].concat()
}

pub(crate) fn check(input: &[u8]) -> bool {
    let (currency, language) = CITIES[input.len() % CITIES.len()];
    let classes = [("standard".to_owned(), 210_000), ("reduced".to_owned(), 100_000)].into();
    let options = ReadOptions {
        currency: currency.to_owned(),
        file_currency: None,
        language: language.to_owned(),
        sheet: None,
        taxes: Taxes { included: currency != "USD", classes, fees_class: "standard".to_owned() },
        cancelled: Default::default(),
    };
    let read = menu_files::read(packed(input).as_deref().unwrap_or(input), &options);
    let Ok(file) = read else { return false };
    assert!(!file.dishes.is_empty() || !file.problems.is_empty(), "an empty menu has a reason");
    file.dishes.iter().for_each(check_dish);
    !file.dishes.is_empty()
}

/// Checks that a dish is within the limits of a menu, and has no control characters.
fn check_dish(dish: &FileDish) {
    let sizes = dish.variations.iter();
    let titles = [&dish.category, &dish.size, &dish.question].into_iter().flatten();
    for name in titles.chain([&dish.name]).chain(sizes.clone().map(|size| &size.name)) {
        assert!(!name.trim().is_empty(), "{dish:?}");
        assert!(name.chars().count() <= NAME_LETTERS, "{dish:?}");
        assert!(!name.contains(char::is_control), "{dish:?}");
    }
    let description = dish.description.as_deref().unwrap_or_default();
    assert!(description.chars().count() <= TEXT_LETTERS, "{dish:?}");
    assert!(!description.replace(['\n', '\r', '\t'], "").contains(char::is_control), "{dish:?}");
    assert!(sizes.len() <= GROUP_OPTIONS, "{dish:?}");
    let prices = sizes.map(|size| size.price).chain(dish.price);
    assert!(prices.clone().all(|price| (0..=AMOUNT).contains(&price.0)), "{dish:?}");
    assert_eq!(prices.min(), dish.price, "{dish:?}");
}

/// Packs the content of a workbook. `None` for any other input.
fn packed(input: &[u8]) -> Option<Vec<u8>> {
    let file = match input.first_chunk()? {
        b"<w" => package(XLSX, ("xl/worksheets/a.xml", input)),
        b"<o" => package(ODS, ("content.xml", input)),
        b"\x09\x08" => compound_file(input),
        _ => return None,
    };
    Some(file.expect("writing to memory succeeds"))
}

fn package(fixed: &[(&str, &str)], sheet: (&str, &[u8])) -> io::Result<Vec<u8>> {
    let mut file = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default();
    for (name, content) in fixed.iter().map(|it| (it.0, it.1.as_bytes())).chain([sheet]) {
        file.start_file(name, options.compression_method(zip::CompressionMethod::Stored))?;
        file.write_all(content)?;
    }
    Ok(file.finish()?.into_inner())
}

fn compound_file(records: &[u8]) -> io::Result<Vec<u8>> {
    let mut file =
        cfb::CompoundFile::create_with_version(cfb::Version::V3, Cursor::new(Vec::new()))?;
    file.create_stream("/Workbook")?.write_all(records)?;
    file.flush()?;
    Ok(file.into_inner().into_inner())
}
