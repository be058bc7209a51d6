//! Turns text into lines of glyphs that fit a width.

use super::arabic;
use super::font::{Font, Fonts};
use unicode_bidi::{BidiInfo, Level, ParagraphBidiInfo};
use unicode_normalization::char::compose;

/// Most bytes of text that one glyph stands for. PDF readers limit this.
const MAX_GLYPH_BYTES: usize = 12;
/// Height of a line, as a multiple of the font size.
const LEADING: f32 = 1.4;
/// Character whose glyph is empty and has no width.
const NOTHING: char = '\u{200B}';
/// First character of the scripts that are written from right to left.
const FIRST_RIGHT_TO_LEFT: char = '\u{590}';

/// Look of a text.
#[derive(Clone, Copy, Debug)]
pub(super) struct Style {
    /// Font size in points.
    pub(super) size: f32,
    pub(super) is_bold: bool,
    /// Colour, from 0 for black to 1 for white.
    pub(super) gray: f32,
}

impl Style {
    pub(super) const PLAIN: Self = Self { size: 9.5, is_bold: false, gray: 0.0 };
    pub(super) const BOLD: Self = Self { is_bold: true, ..Self::PLAIN };
    pub(super) const LABEL: Self = Self { gray: 0.36, ..Self::PLAIN };
    pub(super) const SMALL: Self = Self { size: 8.0, ..Self::LABEL };

    pub(super) fn sized(self, size: f32) -> Self {
        Self { size, ..self }
    }

    pub(super) fn height(self) -> f32 {
        self.size * LEADING
    }
}

/// One line of text, ready to be drawn.
#[derive(Clone, Debug)]
pub(super) struct Line {
    /// Codes of the glyphs, from left to right.
    pub(super) codes: Vec<u8>,
    /// Width in points.
    pub(super) width: f32,
    /// Distance to the next line in points.
    pub(super) height: f32,
    pub(super) style: Style,
}

impl Line {
    pub(super) fn empty(style: Style) -> Self {
        Self { codes: Vec::new(), width: 0.0, height: style.height(), style }
    }

    /// Makes the font smaller by a factor of at most 1. The line keeps its height.
    pub(super) fn shrink(&mut self, factor: f32) {
        self.width *= factor.min(1.0);
        self.style.size *= factor.min(1.0);
    }
}

/// A glyph, with the characters that it stands for.
struct Glyph<'a> {
    text: &'a str,
    id: u16,
    /// Width in thousandths of the font size.
    width: f32,
    /// Direction of writing.
    level: Level,
}

/// Breaks a text into lines of at most `width` points. Empty lines are left out, and a word that is
/// too long for a line is split.
pub(super) fn wrap(fonts: &mut Fonts, text: &str, style: Style, width: f32) -> Vec<Line> {
    let font = fonts.get(style.is_bold);
    let mut lines = Vec::new();
    for paragraph in text.split(['\n', '\r', '\u{B}', '\u{C}', '\u{85}', '\u{2028}', '\u{2029}']) {
        let words: Vec<_> = paragraph.split([' ', '\t']).filter(|it| !it.is_empty()).collect();
        let paragraph = words.join(" ");
        let glyphs = shape(font, &paragraph);
        let mut rest = glyphs.as_slice();
        while !rest.is_empty() {
            let (now, later) = rest.split_at(line_end(rest, width * 1000.0 / style.size));
            lines.push(line(font, now, style));
            rest = &later[usize::from(later.first().is_some_and(|it| it.text == " "))..];
        }
    }
    lines
}

/// Returns the number of glyphs on the first line, which is at least 1.
fn line_end(glyphs: &[Glyph<'_>], room: f32) -> usize {
    let (mut width, mut space) = (0.0, None);
    for (index, glyph) in glyphs.iter().enumerate() {
        width += glyph.width;
        if index > 0 && glyph.text == " " {
            space = Some(index);
        }
        if index > 0 && width > room {
            return space.unwrap_or(index);
        }
    }
    glyphs.len()
}

fn line(font: &mut Font, glyphs: &[Glyph<'_>], style: Style) -> Line {
    let mut ordered: Vec<_> = glyphs.iter().collect();
    if glyphs.iter().any(|it| it.level.is_rtl()) {
        let levels: Vec<_> = glyphs.iter().map(|it| it.level).collect();
        ordered = BidiInfo::reorder_visual(&levels).into_iter().map(|at| &glyphs[at]).collect();
    }
    let mut line = Line::empty(style);
    for glyph in ordered {
        line.codes.extend_from_slice(&font.code(glyph.id, glyph.text));
        line.width += glyph.width;
    }
    line.width *= style.size / 1000.0;
    line
}

/// Chooses the glyphs of a paragraph, in the order of reading.
fn shape<'a>(font: &mut Font, paragraph: &'a str) -> Vec<Glyph<'a>> {
    let (texts, letters) = clusters(font, paragraph);
    let (mut shown, mut levels) = (letters.clone(), vec![Level::ltr(); letters.len()]);
    if letters.iter().any(|it| *it >= FIRST_RIGHT_TO_LEFT) {
        let joined: String = letters.iter().collect();
        let by_byte = ParagraphBidiInfo::new(&joined, None).levels;
        levels = joined.char_indices().map(|(at, _)| by_byte[at]).collect();
        arabic::join(&mut shown);
    }
    let glyph = |(at, text)| {
        let level: Level = levels[at];
        let letter = if level.is_rtl() { mirrored(shown[at]) } else { shown[at] };
        let (id, width) = font.glyph(letter);
        Glyph { text, id, width, level }
    };
    texts.into_iter().enumerate().map(glyph).collect()
}

/// Divides a text into the parts that have one glyph, and returns the character to draw for each.
/// An accent becomes one with its letter. Invisible characters go with the part before them:
/// they are extracted, but cannot turn the direction of the text around.
fn clusters<'a>(font: &mut Font, text: &'a str) -> (Vec<&'a str>, Vec<char>) {
    let (mut texts, mut letters) = (Vec::<&str>::new(), Vec::new());
    for (at, letter) in text.char_indices() {
        let end = at + letter.len_utf8();
        if !letter.is_ascii()
            && let (Some(part), Some(before)) = (texts.last_mut(), letters.last_mut())
            && part.len() + letter.len_utf8() <= MAX_GLYPH_BYTES
        {
            let composed = compose(*before, letter).filter(|it| font.has(*it));
            if composed.is_some() || is_invisible(letter) {
                *before = composed.unwrap_or(*before);
                *part = &text[at - part.len()..end];
                continue;
            }
        }
        texts.push(&text[at..end]);
        letters.push(if is_invisible(letter) { NOTHING } else { letter });
    }
    (texts, letters)
}

pub(super) fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{AD}' | '\u{61C}' | '\u{200B}'..='\u{200F}' | '\u{202A}'..='\u{202E}')
        || matches!(letter, '\u{2060}'..='\u{206F}' | '\u{FE00}'..='\u{FE0F}' | '\u{FEFF}')
}

fn mirrored(letter: char) -> char {
    const PAIRS: [char; 10] = ['(', ')', '[', ']', '{', '}', '<', '>', '«', '»'];
    PAIRS.iter().position(|it| *it == letter).map_or(letter, |at| PAIRS[at ^ 1])
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn lines(text: &str, width: f32) -> Vec<Line> {
        wrap(&mut Fonts::new().unwrap(), text, Style::PLAIN, width)
    }

    fn glyph_counts(text: &str, width: f32) -> Vec<usize> {
        lines(text, width).iter().map(|line| line.codes.len() / 2).collect()
    }

    #[test]
    fn lines_break_at_spaces_and_newlines_and_inside_long_words() {
        assert_eq!(glyph_counts("000 00  0000\r\n\n0 000000000", 40.0), [6, 4, 1, 7, 2]);
    }

    #[test]
    fn decomposed_accent_and_invisible_character_have_no_glyph_of_their_own() {
        assert_eq!(glyph_counts("E\u{301}\u{202E}e\u{323}\u{302}", 100.0), [2]);
    }

    #[test]
    fn hebrew_is_drawn_from_right_to_left() {
        let mut fonts = Fonts::new().unwrap();
        let mut codes = |text| wrap(&mut fonts, text, Style::PLAIN, 100.0).remove(0).codes;
        assert_eq!(codes("a\u{5D0}\u{5D1}"), ["a", "\u{5D1}", "\u{5D0}"].map(codes).concat());
    }

    proptest! {
        #[test]
        fn no_line_is_wider_than_its_column(text in "(?s)( |.){0,120}", width in 25.0..300.0_f32) {
            prop_assert!(lines(&text, width).iter().all(|line| line.width <= width + 0.01));
        }
    }
}
