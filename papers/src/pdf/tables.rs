//! Draws the amounts of a paper: its lines, the sums for each tax rate, and the totals.

use super::heading::is_cancellation;
use super::locale::Locale;
use super::pages::{Cell, Edge, INSET, LEFT, Pages, RIGHT, Row, Rule};
use super::text::{Line, Style};
use super::words::{self, Phrase};
use domain::ledger::{Payee, PostingKind};
use domain::money::Money;
use domain::paper::{LineItem, Paper, PaperKind, PaperLine};

/// Room between columns, in points.
const GAP: f32 = 14.0;
/// Narrowest column of figures, with its gap.
const MIN_COLUMN: f32 = 46.0;
/// Most room that the figures of a row take. Larger ones get a smaller font.
const MAX_FIGURES: f32 = 340.0;
/// Least room for the first column of the sums, and for the labels of the totals.
const MIN_LABEL: f32 = 70.0;
/// Left edge of the sums and totals, unless their figures need more room.
const SUMS_LEFT: f32 = LEFT + 215.0;
const PADDING: f32 = 4.5;
const HEAD: Style = Style { size: 8.5, is_bold: true, gray: 0.25 };

/// Texts of one row of a table.
struct Entry {
    label: String,
    /// Small text below the label.
    note: String,
    figures: Vec<String>,
}

/// Draws the lines, the sums and the totals.
pub(super) fn draw(pages: &mut Pages<'_>, paper: &Paper, locale: Locale<'_>) {
    let has_tax = paper.kind != PaperKind::Statement;
    let mut sums = Vec::new();
    if !paper.lines.is_empty() {
        let heads: &[Phrase] = if has_tax {
            &[words::QUANTITY, words::UNIT_NET, words::NET, words::RATE, words::TAX, words::GROSS]
        } else {
            &[words::AMOUNT]
        };
        let entries = paper.lines.iter().map(|line| entry(paper, line, has_tax, locale));
        let rows = table(pages, LEFT, head(words::DESCRIPTION, heads, locale), entries.collect());
        pages.add_table(&rows);
        pages.skip(if has_tax { 18.0 } else { 4.0 });
        if has_tax {
            sums = sums_by_rate(pages, paper, locale);
        }
    }
    let left = sums.first().map_or(SUMS_LEFT, |row| row.left);
    sums.extend(totals(pages, paper, left, locale));
    pages.add(&sums);
}

/// Draws the orders of a statement, or the deliveries of an invoice. The last row has the rest, so
/// that the rows add up to it.
pub(super) fn draw_orders(pages: &mut Pages<'_>, sheet: &super::Sheet<'_>, locale: Locale<'_>) {
    if sheet.orders.is_empty() {
        return;
    }
    let entry = |label, date, amount| Entry {
        label,
        note: String::new(),
        figures: vec![date, locale.amount(amount)],
    };
    let mut entries: Vec<_> = sheet
        .orders
        .iter()
        .map(|it| {
            let label = format!("#{} {}", it.order_id.number(), it.reference);
            entry(label.trim_end().to_owned(), locale.date(it.date), it.amount)
        })
        .collect();
    let is_invoice = sheet.paper.kind == PaperKind::CommissionInvoice;
    let is_listed =
        |it: &&PaperLine| !is_invoice || it.item == LineItem::Earned(PostingKind::CourierFee);
    let total: Money = sheet.paper.lines.iter().filter(is_listed).map(PaperLine::gross).sum();
    let rest = total.0 - sheet.orders.iter().map(|it| it.amount.0).sum::<i64>();
    entries.extend(
        (rest != 0).then(|| {
            entry(locale.word(words::WITHOUT_ORDER).to_owned(), String::new(), Money(rest))
        }),
    );
    let (title, amount) =
        if is_invoice { (words::DELIVERY, words::GROSS) } else { (words::ORDER, words::AMOUNT) };
    if is_invoice {
        pages.skip(14.0);
    }
    let rows = table(pages, LEFT, head(title, &[words::DATE, amount], locale), entries);
    pages.add_table(&rows);
}

fn head(label: Phrase, figures: &[Phrase], locale: Locale<'_>) -> Entry {
    let figures = figures.iter().map(|it| locale.fill(it, &[locale.currency()])).collect();
    Entry { label: locale.word(label).to_owned(), note: String::new(), figures }
}

fn entry(paper: &Paper, line: &PaperLine, has_tax: bool, locale: Locale<'_>) -> Entry {
    let mut figures = Vec::new();
    if has_tax {
        let quantity = i64::from(line.quantity);
        let is_exact = quantity > 0 && line.net.0 % quantity == 0;
        figures = vec![
            if quantity > 0 { quantity.to_string() } else { String::new() },
            if is_exact { locale.amount(Money(line.net.0 / quantity)) } else { String::new() },
            locale.amount(line.net),
            line.millionths.map_or_else(|| "–".to_owned(), |rate| locale.rate(rate)),
            locale.amount(line.tax),
        ];
    }
    figures.push(locale.amount(line.gross()));
    let note = match line.discount {
        Money::ZERO => String::new(),
        discount => locale.fill(words::AFTER_DISCOUNT, &[&locale.money(discount)]),
    };
    Entry { label: label(paper, line, locale).to_owned(), note, figures }
}

pub(crate) fn label<'a>(paper: &Paper, line: &'a PaperLine, locale: Locale<'a>) -> &'a str {
    let is_courier = matches!(paper.payee, Some(Payee::Courier(_)));
    locale.word(match &line.item {
        LineItem::Dish(title) | LineItem::Adjustment(title) => return title,
        LineItem::DeliveryFee => words::DELIVERY_FEE,
        LineItem::OtherFees => words::OTHER_FEES,
        LineItem::Commission => words::COMMISSION,
        LineItem::CommissionBack => words::COMMISSION_BACK,
        LineItem::BroughtForward => words::BROUGHT_FORWARD,
        LineItem::CarriedForward => words::CARRIED_FORWARD,
        LineItem::CashKept => words::CASH_KEPT,
        LineItem::Earned(kind) => earning(*kind, line.net.0 < 0, is_courier),
    })
}

/// Names a kind of posting from the payee's view.
pub(crate) fn earning(kind: PostingKind, is_cost: bool, is_courier: bool) -> Phrase {
    match kind {
        PostingKind::Dishes => words::DISHES,
        PostingKind::Coupon if is_cost => words::COUPONS_BORNE,
        PostingKind::Coupon => words::COUPONS_REPAID,
        PostingKind::Commission => words::COMMISSION,
        PostingKind::CommissionTax => words::COMMISSION_TAX,
        PostingKind::DeliveryFee => words::DELIVERY_FEE,
        PostingKind::Fees => words::OTHER_FEES,
        PostingKind::Tax => words::DISH_TAX,
        PostingKind::Tip => words::TIPS,
        PostingKind::DeliveryBase => words::DELIVERY_BASE,
        PostingKind::Distance => words::DISTANCE,
        PostingKind::CallOut if is_cost && !is_courier => words::CALL_OUTS_BORNE,
        PostingKind::CallOut => words::CALL_OUTS,
        PostingKind::Adjustment => words::ADJUSTMENTS,
        PostingKind::CollectedCash => words::COLLECTED_CASH,
        PostingKind::CourierFee => words::COURIER_FEES,
        PostingKind::CourierFeeTax => words::COURIER_FEE_TAX,
        PostingKind::ShopPayment => words::SHOP_PAYMENTS,
        PostingKind::Loss => words::COMPENSATION,
        PostingKind::Capture => words::CAPTURES,
        PostingKind::Cash => words::CASH_TAKEN,
        PostingKind::Refund => words::REFUNDS,
        PostingKind::Dispute => words::DISPUTES,
        PostingKind::Debt => words::DEBTS,
        PostingKind::Payout => words::OTHER_PAYOUTS,
    }
}

fn sums_by_rate(pages: &mut Pages<'_>, paper: &Paper, locale: Locale<'_>) -> Vec<Row> {
    let entry = |(rate, (net, tax)): (Option<i64>, (Money, Money))| Entry {
        label: rate.map_or_else(|| locale.word(words::NO_TAX).to_owned(), |it| locale.rate(it)),
        note: String::new(),
        figures: [net, tax, Money(net.0 + tax.0)].map(|it| locale.amount(it)).into(),
    };
    let head = head(words::TAX_RATE, &[words::NET, words::TAX, words::GROSS], locale);
    table(pages, SUMS_LEFT, head, paper.taxes().into_iter().map(entry).collect())
}

/// Lays out a table, with its head as the first row. Columns without figures are left out.
fn table(pages: &mut Pages<'_>, left: f32, head: Entry, entries: Vec<Entry>) -> Vec<Row> {
    let mut columns: Vec<Vec<Vec<Line>>> = Vec::new();
    for (column, title) in head.figures.iter().enumerate() {
        if entries.iter().any(|entry| !entry.figures[column].is_empty()) {
            let figures = entries.iter().map(|entry| (&entry.figures[column], Style::PLAIN));
            let texts = [(title, HEAD)].into_iter().chain(figures);
            columns.push(texts.map(|(text, style)| pages.wrap(text, style, f32::MAX)).collect());
        }
    }
    let widest = |cells: &Vec<Vec<Line>>| {
        cells.iter().flatten().map(|line| line.width + GAP).fold(MIN_COLUMN, f32::max)
    };
    let widths: Vec<f32> = columns.iter().map(widest).collect();
    let needed: f32 = widths.iter().sum();
    let scale = (MAX_FIGURES / needed).min(1.0);
    columns.iter_mut().flatten().flatten().for_each(|line| line.shrink(scale));
    let figures_left = RIGHT - INSET - needed * scale;
    let left = left.min(figures_left - MIN_LABEL - INSET);
    let room = figures_left - left - INSET;

    let row = |(index, entry): (usize, &Entry)| {
        let is_head = index == 0;
        let mut label = pages.wrap(&entry.label, if is_head { HEAD } else { Style::PLAIN }, room);
        label.extend(pages.wrap(&entry.note, Style::SMALL, room));
        let (mut cells, mut right) = (vec![Cell(Edge::Left(left + INSET), label)], figures_left);
        for (column, width) in columns.iter_mut().zip(&widths) {
            right += width * scale;
            cells.push(Cell(Edge::Right(right), std::mem::take(&mut column[index])));
        }
        let rule = (!is_head).then_some(Rule::LIGHT);
        Row { cells, left, padding: PADDING, is_shaded: is_head, rule }
    };
    [&head].into_iter().chain(&entries).enumerate().map(row).collect()
}

fn totals(pages: &mut Pages<'_>, paper: &Paper, left: f32, locale: Locale<'_>) -> Vec<Row> {
    let (total_label, sum_label) = match paper.kind {
        PaperKind::Receipt | PaperKind::CommissionInvoice => (words::TOTAL, words::SUM_PAID),
        PaperKind::CreditNote if is_cancellation(paper) => (words::TOTAL, words::SUM_CANCELLED),
        PaperKind::CreditNote => (words::TOTAL, words::SUM_REFUNDED),
        PaperKind::Statement => (words::PAID_OUT, words::SUM_PAID),
    };
    let (total, strong) = (paper.total(), Style::BOLD.sized(11.0));
    let mut amounts = vec![(total_label, total, strong)];
    let others =
        [(words::PAID_BY_PLATFORM, Money(-paper.paid_by_platform.0)), (words::TIP, paper.tip)];
    amounts.extend(others.iter().filter(|it| !it.1.is_zero()).map(|it| (it.0, it.1, Style::PLAIN)));
    if amounts.len() > 1 {
        amounts.push((sum_label, amounts.iter().map(|it| it.1).sum(), strong));
    }
    let row = |(label, amount, style): (Phrase, Money, Style)| {
        let figure = pages.wrap(&locale.money(amount), style, f32::MAX);
        let room = RIGHT - left - 2.0 * INSET - GAP - figure.first().map_or(0.0, |it| it.width);
        let label = pages.wrap(locale.word(label), style, room.max(MIN_LABEL));
        let cells =
            vec![Cell(Edge::Left(left + INSET), label), Cell(Edge::Right(RIGHT - INSET), figure)];
        let rule = Some(if style.is_bold { Rule::STRONG } else { Rule::LIGHT });
        Row { cells, left, padding: PADDING + 1.0, is_shaded: false, rule }
    };
    amounts.into_iter().map(row).collect()
}
