//! Draws papers as PDF, on A4 or Letter pages and with the used part of the font inside the file.

mod arabic;
mod font;
pub(crate) mod heading;
mod latin;
pub(crate) mod locale;
mod pages;
pub(crate) mod tables;
mod text;
pub(crate) mod words;

use crate::Error;
use domain::calendar::LocalDate;
use domain::ids::OrderId;
use domain::language::PaperWording;
use domain::money::Money;
use domain::paper::{Paper, PaperParty};
use font::Fonts;
use locale::Locale;
use pages::{A4, LETTER, PAGE_WIDTH, Pages};
use pdf_writer::{Filter, Pdf, Rect, Ref, Stream, TextStr};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Level of zlib. Higher ones take longer and save little.
const COMPRESSION: u8 = 3;

/// A paper, with its recipient in clear text.
#[derive(Clone, Debug)]
pub struct Sheet<'a> {
    pub paper: &'a Paper,
    /// Recipient to print. The paper's own field is ignored, since it may be encrypted.
    pub recipient: Option<PaperParty>,
    /// Orders to list at the end of a statement or invoice.
    pub orders: Vec<ListedOrder>,
    /// Account into which an invoice is paid.
    pub bank: Option<crate::BankDetails>,
    /// Words from a language pack, as they were when the paper was issued.
    pub wording: Option<Arc<PaperWording>>,
}

/// Earnings from one order within a statement's period, or its fee within an invoice's.
#[derive(Clone, Debug)]
pub struct ListedOrder {
    pub order_id: OrderId,
    pub date: LocalDate,
    pub amount: Money,
    /// The shop's own text for the order. It may be empty.
    pub reference: String,
}

/// Draws papers into one file. Each begins a new page, and counts its own pages.
///
/// # Errors
/// [`Error::Empty`], [`Error::TooManyCharacters`] or [`Error::Font`].
pub fn pdf(sheets: &[Sheet<'_>]) -> Result<Vec<u8>, Error> {
    let sheet = sheets.first().ok_or(Error::Empty)?;
    let (first, locale) = (sheet.paper, Locale::of(sheet));
    let mut fonts = Fonts::new()?;
    let mut file = PdfFile { pdf: Pdf::new(), next: Ref::new(1) };
    let [catalog, tree, info, regular, bold] = file.ids();
    let mut page_ids = Vec::new();
    let mut drawn = |it| draw(it, &mut fonts).into_iter().map(move |page| (page, size(it.paper)));
    for (content, (width, height)) in sheets.iter().flat_map(&mut drawn) {
        let [page_id, content_id] = file.ids();
        file.stream(content_id, &content, |_| {});
        let mut page = file.pdf.page(page_id);
        // A wider page gets wider margins.
        let left = (PAGE_WIDTH - width) / 2.0;
        page.parent(tree).media_box(Rect::new(left, 0.0, left + width, height));
        page.contents(content_id);
        page.resources().fonts().pairs([(font::REGULAR, regular), (font::BOLD, bold)]);
        page_ids.push(page_id);
    }
    fonts.regular.embed(&mut file, regular)?;
    fonts.bold.embed(&mut file, bold)?;

    let count = i32::try_from(page_ids.len()).expect("each page has an id, and ids are i32");
    file.pdf.pages(tree).kids(page_ids).count(count);
    file.pdf.catalog(catalog).pages(tree).lang(TextStr(locale.tag(&first.language)));
    if sheets.len() == 1 {
        file.pdf.document_info(info).title(TextStr(&heading::name(first, locale)));
    }
    Ok(file.pdf.finish())
}

/// Removes the texts for which the font lacks a letter, so that papers use built-in words instead.
///
/// # Errors
/// [`Error::Font`].
pub fn drawable(mut texts: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, Error> {
    let mut fonts = Fonts::new()?;
    let mut has = |letter| text::is_invisible(letter) || fonts.regular.has(letter);
    texts.retain(|_, text| text.chars().all(&mut has));
    Ok(texts)
}

/// Returns the width and the height of a paper's pages, in points.
fn size(paper: &Paper) -> (f32, f32) {
    if paper.customs().is_some_and(|it| it.has_letter_paper) { LETTER } else { A4 }
}

/// Returns the content of each page of a paper.
fn draw(sheet: &Sheet<'_>, fonts: &mut Fonts) -> Vec<Vec<u8>> {
    let (paper, locale) = (sheet.paper, Locale::of(sheet));
    let mut pages = Pages::new(fonts, paper.transliterates, size(paper).1);
    heading::draw(&mut pages, sheet, locale);
    tables::draw(&mut pages, paper, locale);
    heading::draw_remarks(&mut pages, sheet, locale);
    tables::draw_orders(&mut pages, sheet, locale);
    pages.finish(&heading::name(paper, locale), |page, count| {
        locale.fill(words::PAGE, &[&page.to_string(), &count.to_string()])
    })
}

/// A file that is being written, and the id of its next object.
struct PdfFile {
    pdf: Pdf,
    next: Ref,
}

impl PdfFile {
    fn ids<const N: usize>(&mut self) -> [Ref; N] {
        std::array::from_fn(|_| self.next.bump())
    }

    /// Writes a compressed stream. `describe` may add to its dictionary.
    fn stream(&mut self, id: Ref, data: &[u8], describe: impl FnOnce(&mut Stream<'_>)) {
        let packed = miniz_oxide::deflate::compress_to_vec_zlib(data, COMPRESSION);
        describe(self.pdf.stream(id, &packed).filter(Filter::FlateDecode));
    }
}
