//! Looks up glyphs in the built-in fonts, and embeds those that a file uses.
//!
//! Each pair of a glyph and the text that it stands for has a code of its own. So all characters
//! that the font lacks share the glyph of a box, and readers still extract each of them.

use super::PdfFile;
use crate::Error;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Finish, Name, Rect, Ref, Str};
use std::collections::BTreeMap;
use subsetter::GlyphRemapper;
use ttf_parser::{Face, GlyphId};

/// Name by which pages select the regular font.
pub(super) const REGULAR: Name<'static> = Name(b"R");
/// Name by which pages select the bold font.
pub(super) const BOLD: Name<'static> = Name(b"B");

const IDENTITY: SystemInfo<'static> =
    SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };
/// Thickness of vertical stems. PDF requires it, and readers use it only without an embedded font.
const STEM: f32 = 80.0;

/// The fonts of one file.
pub(super) struct Fonts {
    pub(super) regular: Font,
    pub(super) bold: Font,
}

impl Fonts {
    pub(super) fn new() -> Result<Self, Error> {
        Ok(Self {
            regular: Font::new("DejaVuSansCondensed", dejavu::sans_condensed::regular())?,
            bold: Font::new("DejaVuSansCondensed-Bold", dejavu::sans_condensed::bold())?,
        })
    }

    pub(super) fn get(&mut self, is_bold: bool) -> &mut Font {
        if is_bold { &mut self.bold } else { &mut self.regular }
    }
}

/// A font, and the part of it that a file uses.
pub(super) struct Font {
    name: &'static str,
    data: &'static [u8],
    face: Face<'static>,
    /// Cache of [`Self::glyph`].
    glyphs: BTreeMap<char, (u16, f32)>,
    /// Texts and codes of each used glyph.
    codes: BTreeMap<u16, BTreeMap<String, usize>>,
    /// Glyph and text of each code, from code 1 on.
    used: Vec<(u16, String)>,
}

impl Font {
    fn new(name: &'static str, data: &'static [u8]) -> Result<Self, Error> {
        let face = Face::parse(data, 0).map_err(|why| Error::Font(why.to_string()))?;
        Ok(Self { name, data, face, glyphs: BTreeMap::new(), codes: BTreeMap::new(), used: vec![] })
    }

    /// Returns a character's glyph and its width in thousandths of the font size. Glyph 0 is a box.
    pub(super) fn glyph(&mut self, letter: char) -> (u16, f32) {
        if let Some(known) = self.glyphs.get(&letter) {
            return *known;
        }
        let id = self.face.glyph_index(letter).map_or(0, |id| id.0);
        let glyph = (id, self.width(id));
        self.glyphs.insert(letter, glyph);
        glyph
    }

    pub(super) fn has(&mut self, letter: char) -> bool {
        self.glyph(letter).0 != 0
    }

    /// Returns the code that draws a glyph and is extracted as `text`.
    pub(super) fn code(&mut self, glyph: u16, text: &str) -> [u8; 2] {
        let texts = self.codes.entry(glyph).or_default();
        let code = texts.get(text).copied().unwrap_or_else(|| {
            self.used.push((glyph, text.to_owned()));
            texts.insert(text.to_owned(), self.used.len());
            self.used.len()
        });
        // `embed` fails if the codes have run out.
        u16::try_from(code).unwrap_or(0).to_be_bytes()
    }

    fn width(&self, glyph: u16) -> f32 {
        self.thousandths(self.face.glyph_hor_advance(GlyphId(glyph)).unwrap_or(0))
    }

    fn thousandths(&self, units: impl Into<f32>) -> f32 {
        (units.into() * 1000.0 / f32::from(self.face.units_per_em())).round()
    }

    /// Writes the used glyphs as the font with this id.
    pub(super) fn embed(&self, file: &mut PdfFile, id: Ref) -> Result<(), Error> {
        let last = u16::try_from(self.used.len()).map_err(|_| Error::TooManyCharacters)?;
        let mut kept = GlyphRemapper::new();
        let mut glyph_of_code = vec![0, 0];
        let mut texts = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        for ((glyph, text), code) in self.used.iter().zip(1..=last) {
            glyph_of_code.extend(kept.remap(*glyph).to_be_bytes());
            texts.pair_with_multiple(code, text.chars());
        }
        let subset = subsetter::subset(self.data, 0, &kept);
        let subset = subset.map_err(|why| Error::Font(why.to_string()))?;
        let name = format!("{}+{}", subset_tag(&kept), self.name);
        let name = Name(name.as_bytes());

        let [inner_id, descriptor_id, texts_id, glyphs_id, subset_id] = file.ids();
        let mut outer = file.pdf.type0_font(id);
        outer.base_font(name).encoding_predefined(Name(b"Identity-H"));
        outer.descendant_font(inner_id).to_unicode(texts_id);
        outer.finish();
        let mut inner = file.pdf.cid_font(inner_id);
        inner.subtype(CidFontType::Type2).base_font(name).system_info(IDENTITY);
        inner.font_descriptor(descriptor_id).cid_to_gid_map_stream(glyphs_id);
        inner.widths().consecutive(1, self.used.iter().map(|(glyph, _)| self.width(*glyph)));
        inner.finish();
        self.describe(file, descriptor_id, name, subset_id);
        file.stream(texts_id, &texts.finish(), |_| {});
        file.stream(glyphs_id, &glyph_of_code, |_| {});
        let length = i32::try_from(subset.len()).expect("a part of the font is below 2 GiB");
        file.stream(subset_id, &subset, |stream| {
            stream.pair(Name(b"Length1"), length);
        });
        Ok(())
    }

    fn describe(&self, file: &mut PdfFile, id: Ref, name: Name<'_>, subset_id: Ref) {
        let all = self.face.global_bounding_box();
        let [left, bottom, right, top] =
            [all.x_min, all.y_min, all.x_max, all.y_max].map(|it| self.thousandths(it));
        let ascent = self.thousandths(self.face.ascender());
        let mut descriptor = file.pdf.font_descriptor(id);
        descriptor.name(name).flags(FontFlags::SYMBOLIC).bbox(Rect::new(left, bottom, right, top));
        descriptor.italic_angle(0.0).ascent(ascent).cap_height(ascent).stem_v(STEM);
        descriptor.descent(self.thousandths(self.face.descender())).font_file2(subset_id);
    }
}

/// Derives six capitals from a subset, so that programs which join files keep subsets apart.
fn subset_tag(kept: &GlyphRemapper) -> String {
    let mix = |hash: u32, glyph| hash.wrapping_mul(31).wrapping_add(u32::from(glyph));
    let hash = kept.remapped_gids().fold(0, mix);
    (0..6).map(|place| char::from(b'A' + (hash / 26_u32.pow(place) % 26) as u8)).collect()
}
