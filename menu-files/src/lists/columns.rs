//! Finds the meaning of a list's columns, by their headings or else by their contents.

use super::{cell_text, times};
use crate::cells::{Cell, Row};
use crate::text::bare;

/// Rows among which the headings are sought.
const HEADINGS_WITHIN: usize = 10;

/// Meaning of a column. Several columns can be parts of one text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Recipient,
    Address,
    HouseNumber,
    Floor,
    Town,
    Phone,
    Date,
    Window,
    From,
    Until,
    Ready,
    Reference,
    Note,
    Cash,
    Size,
    Ignore,
}

/// Each meaning with its name in corrections, and its headings without accents. Of several words in
/// a heading, that of the earlier row counts.
#[rustfmt::skip]
const HEADINGS: [(Meaning, &str, &str); 16] = [
    (Meaning::Ignore, "ignore", "email|e mail|mail|correo|country|land|pais|pays|order date|\
        invoice date|bestelldatum|rechnungsdatum|fecha del pedido|fecha pedido|date de commande|\
        sender|absender|remitente|expediteur|remetente|paid|bezahlt|pagado|paye|pago"),
    (Meaning::Ready, "ready", "ready|pickup|pick up|abholung|abholzeit|fertig|bereit|recogida|\
        listo|enlevement|pret|retrait|recolha|pronto"),
    (Meaning::Phone, "phone", "phone|telephone|tel|mobile|cell|telefon|telefonnummer|handy|mobil|\
        rufnummer|telefono|tfno|tlf|movil|celular|portable|telefone|telemovel"),
    (Meaning::Reference, "reference", "reference|ref|id|order|order no|order number|referenz|\
        auftrag|auftragsnummer|bestellung|bestellnummer|kundennummer|referencia|pedido|commande|\
        encomenda"),
    (Meaning::Note, "note", "note|notes|comment|comments|remarks|instructions|notiz|hinweis|\
        bemerkung|anmerkung|nota|notas|observaciones|comentario|comentarios|remarque|remarques|\
        commentaire|observacoes"),
    (Meaning::Cash, "cash", "cash|collect|cod|bar|nachnahme|kassieren|efectivo|cobrar|reembolso|\
        especes|encaisser|dinheiro"),
    (Meaning::Size, "size", "size|portions|grosse|portionen|tamano|raciones|taille|tamanho|doses"),
    (Meaning::Floor, "floor", "floor|flat|apartment|address 2|address line 2|etage|stock|piso|\
        puerta|andar"),
    (Meaning::Address, "address", "address|street|adresse|lieferadresse|anschrift|strasse|str|\
        direccion|domicilio|calle|rue|morada|endereco|rua"),
    (Meaning::Town, "town", "postcode|postal code|zip|city|town|plz|postleitzahl|ort|stadt|\
        codigo postal|cp|ciudad|localidad|poblacion|code postal|ville|cidade|localidade"),
    (Meaning::HouseNumber, "house_number", "house number|house no|hausnummer|hausnr|number|no|nr|\
        numero|num|n"),
    (Meaning::From, "from", "from|earliest|after|start|von|ab|desde|de|das|a partir de|debut|\
        inicio"),
    (Meaning::Until, "until", "until|to|time to|latest|before|deadline|by|end|bis|spatestens|hasta|\
        limite|antes|a|as|jusqu a|avant|fin|ate|fim"),
    (Meaning::Window, "window", "window|time|between|slot|zeit|uhrzeit|zeitfenster|lieferzeit|\
        von bis|from to|hora|horario|franja|heure|horaire|creneau|janela"),
    (Meaning::Date, "date", "date|day|weekday|datum|lieferdatum|tag|liefertag|wochentag|fecha|dia|\
        jour|data"),
    (Meaning::Recipient, "recipient", "recipient|name|surname|customer|client|company|contact|\
        empfanger|empfaenger|kunde|vorname|nachname|firma|destinatario|cliente|nombre|apellido|\
        apellidos|empresa|destinataire|nom|prenom|societe|nome|apelido"),
];
/// Short words that count within a longer heading.
const SHORT_WORDS: [&str; 9] = ["tel", "von", "ab", "bis", "by", "end", "fin", "fim", "ate"];

impl Meaning {
    pub(super) fn name(self) -> &'static str {
        HEADINGS.iter().find(|it| it.0 == self).map_or("", |it| it.1)
    }

    pub(super) fn named(name: &str) -> Result<Self, String> {
        let all = || HEADINGS.map(|it| it.1).join(", ");
        let found = HEADINGS.iter().find(|it| it.1 == name.trim());
        found.map(|it| it.0).ok_or_else(|| format!("a column means one of: {}", all()))
    }

    /// Reads a heading. A whole one counts before a word in it, which must not be a short one.
    fn of_heading(text: &str) -> Option<Self> {
        let heading = bare(text);
        if heading.len() > 40 || heading.contains(|c: char| c.is_ascii_digit() && c > '2') {
            return None;
        }
        let (spaced, all) = (format!(" {heading} "), || HEADINGS.iter());
        let has = |word: &str| {
            (word.len() > 3 || SHORT_WORDS.contains(&word)) && spaced.contains(&format!(" {word} "))
        };
        let whole = all().find(|it| it.2.split('|').any(|word| word == heading));
        whole.or_else(|| all().find(|it| it.2.split('|').any(has))).map(|it| it.0)
    }

    fn of_content(text: &str) -> Option<Self> {
        let digits = text.chars().filter(char::is_ascii_digit).count();
        let letters = text.chars().filter(|c| c.is_alphabetic()).count();
        Some(match text {
            _ if times::split_date(text).0.is_some() && digits <= 8 => Self::Date,
            _ if text.contains([':', '-', '–']) && times::window(text).is_ok() => Self::Window,
            _ if digits >= 7 && letters == 0 => Self::Phone,
            _ if digits > 0 && letters >= 4 && text.contains(' ') => Self::Address,
            _ if letters >= 2 => Self::Recipient,
            _ => return None,
        })
    }
}

/// Finds the place of the row with the most kinds of headings, and their number. It stands above
/// the first delivery, which has a phone number.
pub(super) fn heading_row(rows: &[Row]) -> Option<(usize, usize)> {
    let digits = |cell: &Cell| cell.shown().chars().filter(char::is_ascii_digit).count();
    let is_delivery = |row: &Row| row.used().count() > 2 && row.used().any(|it| digits(it.1) >= 7);
    let known = |row: &Row| {
        let all = row.used().filter_map(|(_, cell)| Meaning::of_heading(&cell.shown()));
        let kinds = std::collections::BTreeSet::from_iter(all.map(Meaning::name)).len();
        if kinds < 3 && row.used().any(|it| digits(it.1) > 0) { 0 } else { kinds }
    };
    let above = rows.iter().take(HEADINGS_WITHIN).take_while(|row| !is_delivery(row));
    let counted = Vec::from_iter(above.map(known).enumerate());
    counted.into_iter().rev().max_by_key(|it| it.1).filter(|it| it.1 >= 2)
}

/// Returns whether a row sums up the others.
pub(super) fn is_total(row: &Row) -> bool {
    let first = row.used().next().map(|it| bare(&it.1.shown())).unwrap_or_default();
    let first = first.trim_end_matches(|c: char| !c.is_alphabetic());
    let has_words =
        |(_, cell): (_, &Cell)| cell.shown().chars().filter(|c| c.is_alphabetic()).count() > 3;
    ["total", "sum", "summe", "gesamt", "suma"].contains(&first)
        && !row.used().skip(1).any(has_words)
}

/// Returns the meaning of each column, and whether it is a guess from the contents.
pub(super) fn meanings(head: Option<&Row>, rows: &[Row]) -> Vec<(Meaning, bool)> {
    let width = head.into_iter().chain(rows).map(|row| row.cells.len()).max().unwrap_or(0);
    let named = |column| Meaning::of_heading(&head?.cell(column).shown());
    let mut found = Vec::from_iter((0..width).map(named));
    for column in 0..width {
        // A number that stands far from the street counts the rows.
        let beside = [column.checked_sub(1), (column > 0).then_some(column + 1)];
        let is_address = |place: &usize| {
            matches!(found.get(*place), Some(Some(Meaning::Address | Meaning::Floor)))
        };
        if found[column] == Some(Meaning::HouseNumber) && !beside.iter().flatten().any(is_address) {
            found[column] = Some(Meaning::Ignore);
        }
    }
    let mut all = Vec::from_iter(found.iter().map(|it| (it.unwrap_or(Meaning::Ignore), false)));
    for column in (0..width).filter(|column| found[*column].is_none()) {
        let texts = rows.iter().filter_map(|row| cell_text(row.cell(column)).ok());
        let kinds =
            Vec::from_iter(texts.filter(|it| !it.is_empty()).map(|it| Meaning::of_content(&it)));
        let is_usual = |kind: &&Meaning| {
            kinds.iter().filter(|it| **it == Some(**kind)).count() * 2 > kinds.len()
        };
        let usual = kinds.iter().flatten().find(is_usual);
        let earlier = all[..column].iter().position(|it| it.0 == Meaning::Window);
        if let Some(earlier) = earlier.filter(|_| usual == Some(&Meaning::Window)) {
            (all[earlier], all[column]) = ((Meaning::From, true), (Meaning::Until, true));
        } else if let Some(kind) = usual.filter(|kind| all.iter().all(|it| it.0 != **kind)) {
            all[column] = (*kind, true);
        }
    }
    all
}
