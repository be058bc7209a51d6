//! Places rows of text on pages from top to bottom, and begins a new page when one is full.
//!
//! All measures are in points. Heights count from the lower edge of the page.

use super::font::{self, Fonts};
use super::latin::readable;
use super::text::{self, Line, Style};
use pdf_writer::{Content, Str};

pub(super) const PAGE_WIDTH: f32 = 595.28;
pub(super) const A4: (f32, f32) = (PAGE_WIDTH, 841.89);
pub(super) const LETTER: (f32, f32) = (612.0, 792.0);
pub(super) const LEFT: f32 = 56.0;
pub(super) const RIGHT: f32 = PAGE_WIDTH - LEFT;
/// Room between text and the edge of its background.
pub(super) const INSET: f32 = 7.0;
const TOP_MARGIN: f32 = 56.0;
const BOTTOM: f32 = 72.0;
const FOOTER: f32 = 56.0;
/// Highest block that moves to the next page as a whole. Higher ones are split.
const MAX_KEPT_HEIGHT: f32 = 300.0;
/// Share of a line's height that lies above its baseline.
const BASELINE: f32 = 0.75;
const BACKGROUND: f32 = 0.94;

/// Thickness and colour of a horizontal line.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rule(f32, f32);

impl Rule {
    pub(super) const LIGHT: Self = Self(0.5, 0.8);
    pub(super) const STRONG: Self = Self(1.0, 0.1);
}

/// Edge at which the lines of a cell begin or end.
#[derive(Clone, Copy, Debug)]
pub(super) enum Edge {
    Left(f32),
    Right(f32),
}

/// Lines below each other.
#[derive(Clone, Debug)]
pub(super) struct Cell(pub(super) Edge, pub(super) Vec<Line>);

/// Cells beside each other.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub(super) cells: Vec<Cell>,
    /// Left edge of the background and the rule.
    pub(super) left: f32,
    /// Room above and below the text.
    pub(super) padding: f32,
    pub(super) is_shaded: bool,
    /// Line below the row.
    pub(super) rule: Option<Rule>,
}

impl Row {
    pub(super) fn new(cells: Vec<Cell>) -> Self {
        Self { cells, left: LEFT, padding: 0.0, is_shaded: false, rule: None }
    }

    fn height(&self) -> f32 {
        let height = |cell: &Cell| cell.1.iter().map(|line| line.height).sum();
        self.cells.iter().map(height).fold(0.0, f32::max) + 2.0 * self.padding
    }
}

/// The pages of one paper.
pub(super) struct Pages<'a> {
    fonts: &'a mut Fonts,
    transliterates: bool,
    full: Vec<Content>,
    page: Content,
    /// Upper edge of the first row of a page.
    top: f32,
    /// Upper edge of the next row.
    y: f32,
    /// Row that begins each further page.
    repeated: Option<Row>,
}

impl<'a> Pages<'a> {
    pub(super) fn new(fonts: &'a mut Fonts, transliterates: bool, height: f32) -> Self {
        let top = height - TOP_MARGIN;
        Self {
            fonts,
            transliterates,
            full: Vec::new(),
            page: Content::new(),
            top,
            y: top,
            repeated: None,
        }
    }

    pub(super) fn wrap(&mut self, text: &str, style: Style, width: f32) -> Vec<Line> {
        let latin = self.transliterates.then(|| readable(self.fonts.get(style.is_bold), text));
        text::wrap(self.fonts, latin.as_deref().unwrap_or(text), style, width)
    }

    pub(super) fn skip(&mut self, height: f32) {
        self.y -= height;
    }

    /// Adds rows, on one page if they are not too high for that.
    pub(super) fn add(&mut self, rows: &[Row]) {
        self.make_room(rows);
        for row in rows {
            self.make_room(std::slice::from_ref(row));
            self.draw(row);
        }
    }

    /// Adds a head and at least one row. Each further page of the table repeats the head.
    pub(super) fn add_table(&mut self, rows: &[Row]) {
        self.make_room(&rows[..2]);
        self.draw(&rows[0]);
        self.repeated = Some(rows[0].clone());
        rows[1..].chunks(1).for_each(|row| self.add(row));
        self.repeated = None;
    }

    fn make_room(&mut self, rows: &[Row]) {
        let height: f32 = rows.iter().map(Row::height).sum();
        let needed = if height <= MAX_KEPT_HEIGHT { height } else { 4.0 * Style::PLAIN.height() };
        if self.y - needed < BOTTOM {
            self.turn_page();
        }
    }

    fn turn_page(&mut self) {
        self.full.push(std::mem::replace(&mut self.page, Content::new()));
        self.y = self.top;
        if let Some(row) = self.repeated.clone() {
            self.draw(&row);
        }
    }

    fn draw(&mut self, row: &Row) {
        if row.is_shaded {
            let height = row.height().min(self.y - BOTTOM);
            fill(&mut self.page, BACKGROUND, row.left, self.y - height, height);
        }
        self.y -= row.padding;
        let mut rest: Vec<_> = row.cells.iter().map(|it| (it.0, it.1.iter().peekable())).collect();
        loop {
            let top = self.y;
            for (edge, lines) in &mut rest {
                let mut y = top;
                while let Some(line) = lines.next_if(|it| y - it.height >= BOTTOM - 1.0) {
                    show(&mut self.page, line, *edge, y);
                    y -= line.height;
                }
                self.y = self.y.min(y);
            }
            if rest.iter().all(|(_, lines)| lines.len() == 0) {
                break;
            }
            self.turn_page();
            self.y -= row.padding;
        }
        self.y -= row.padding;
        if let Some(Rule(thickness, gray)) = row.rule {
            fill(&mut self.page, gray, row.left, self.y, thickness);
        }
    }

    /// Writes the paper's name and the page number at the foot of each page, and returns the pages.
    pub(super) fn finish(
        self,
        name: &str,
        number: impl Fn(usize, usize) -> String,
    ) -> Vec<Vec<u8>> {
        let count = self.full.len() + 1;
        let finish = |(mut page, place): (Content, usize)| {
            let Rule(thickness, gray) = Rule::LIGHT;
            fill(&mut page, gray, LEFT, FOOTER, thickness);
            let number = number(place, count);
            for (text, edge) in [(name, Edge::Left(LEFT)), (&number, Edge::Right(RIGHT))] {
                let lines = text::wrap(self.fonts, text, Style::SMALL, 0.8 * (RIGHT - LEFT));
                if let Some(line) = lines.first() {
                    show(&mut page, line, edge, FOOTER - 4.0);
                }
            }
            page.finish().into_vec()
        };
        self.full.into_iter().chain([self.page]).zip(1..).map(finish).collect()
    }
}

/// Fills a rectangle that ends at the right margin.
fn fill(page: &mut Content, gray: f32, left: f32, bottom: f32, height: f32) {
    let [left, bottom, width, height] = [left, bottom, RIGHT - left, height].map(rounded);
    page.set_fill_gray(gray).rect(left, bottom, width, height).fill_nonzero();
}

fn show(page: &mut Content, line: &Line, edge: Edge, top: f32) {
    let Style { size, is_bold, gray } = line.style;
    let x = match edge {
        Edge::Left(left) => left,
        Edge::Right(right) => right - line.width,
    };
    page.set_fill_gray(gray).begin_text();
    page.set_font(if is_bold { font::BOLD } else { font::REGULAR }, size);
    page.next_line(rounded(x), rounded(top - BASELINE * line.height))
        .show(Str(&line.codes))
        .end_text();
}

fn rounded(points: f32) -> f32 {
    (points * 100.0).round() / 100.0
}
