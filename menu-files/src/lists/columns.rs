//! Finds the meaning of a list's columns, by their headings or else by their contents.

use super::{cell_text, times};
use crate::cells::Row;
use crate::text::bare;

/// Rows among which the headings are sought.
const HEADINGS_WITHIN: usize = 10;

/// Meaning of a column. Several columns can be parts of one text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Recipient,
    Address,
    HouseNumber,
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

/// Each meaning with its name in corrections, and its headings without accents.
const HEADINGS: [(Meaning, &str, &str); 14] = [
    (
        Meaning::Ready,
        "ready",
        "ready|pickup|pick up|abholung|abholzeit|fertig|bereit|recogida|listo|\
        enlevement|pret|retrait|recolha|pronto",
    ),
    (
        Meaning::Phone,
        "phone",
        "phone|telephone|tel|mobile|cell|telefon|telefonnummer|handy|mobil|\
        rufnummer|telefono|tfno|tlf|movil|celular|portable|telefone|telemovel",
    ),
    (
        Meaning::Ignore,
        "ignore",
        "email|e mail|mail|correo|country|land|pais|pays|order date|\
        bestelldatum|fecha del pedido|fecha pedido|date de commande|sender|absender|remitente",
    ),
    (
        Meaning::Reference,
        "reference",
        "reference|ref|id|order|order no|order number|referenz|\
        auftrag|auftragsnummer|bestellung|bestellnummer|kundennummer|referencia|pedido|commande|\
        encomenda",
    ),
    (
        Meaning::Note,
        "note",
        "note|notes|comment|comments|remarks|instructions|notiz|hinweis|\
        bemerkung|anmerkung|nota|notas|observaciones|comentario|comentarios|remarque|remarques|\
        commentaire|observacoes",
    ),
    (
        Meaning::Cash,
        "cash",
        "cash|collect|cod|bar|nachnahme|kassieren|efectivo|cobrar|reembolso|\
        especes|encaisser|dinheiro",
    ),
    (Meaning::Size, "size", "size|portions|grosse|portionen|tamano|raciones|taille|tamanho|doses"),
    (
        Meaning::Address,
        "address",
        "address|street|floor|postcode|postal code|zip|city|town|adresse|\
        lieferadresse|anschrift|strasse|str|etage|plz|postleitzahl|ort|stadt|direccion|domicilio|\
        calle|piso|codigo postal|cp|ciudad|localidad|poblacion|rue|code postal|ville|morada|\
        endereco|rua|andar|cidade|localidade",
    ),
    (
        Meaning::HouseNumber,
        "house_number",
        "house number|house no|hausnummer|hausnr|number|no|nr|\
        numero|num|n",
    ),
    (Meaning::From, "from", "from|earliest|after|start|von|ab|desde|a partir de|debut|inicio"),
    (Meaning::Until, "until", "until|to|latest|before|by|end|bis|hasta|jusqu a|avant|fin|ate|fim"),
    (
        Meaning::Window,
        "window",
        "window|time|between|slot|zeit|uhrzeit|zeitfenster|lieferzeit|hora|\
        horario|franja|heure|horaire|creneau|janela",
    ),
    (Meaning::Date, "date", "date|day|datum|lieferdatum|tag|liefertag|fecha|dia|jour|data"),
    (
        Meaning::Recipient,
        "recipient",
        "recipient|name|surname|customer|client|company|contact|\
        empfanger|empfaenger|kunde|vorname|nachname|firma|destinatario|cliente|nombre|apellido|\
        apellidos|empresa|destinataire|nom|prenom|societe|nome|apelido",
    ),
];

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
        let has =
            |word: &str| (word.len() > 3 || word == "tel") && spaced.contains(&format!(" {word} "));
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

/// Finds the place of the row with the most headings, and their number. It must have two kinds.
pub(super) fn heading_row(rows: &[Row]) -> Option<(usize, usize)> {
    let known = |row: &Row| {
        let all = row.used().filter_map(|(_, cell)| Meaning::of_heading(&cell.shown()));
        let kinds = std::collections::BTreeSet::from_iter(all.map(Meaning::name)).len();
        let has_phone =
            row.used().any(|it| Meaning::of_content(&it.1.shown()) == Some(Meaning::Phone));
        if has_phone { 0 } else { kinds }
    };
    let counted = rows.iter().take(HEADINGS_WITHIN).map(known).enumerate();
    counted.rev().max_by_key(|it| it.1).filter(|it| it.1 >= 2)
}

/// Returns the meaning of each column, and whether it is a guess from the contents.
pub(super) fn meanings(head: Option<&Row>, rows: &[Row]) -> Vec<(Meaning, bool)> {
    let width = head.into_iter().chain(rows).map(|row| row.cells.len()).max().unwrap_or(0);
    let named = |column| Meaning::of_heading(&head?.cell(column).shown());
    let mut found = Vec::from_iter((0..width).map(named));
    for column in 0..width {
        // A number that stands far from the street counts the rows.
        let beside = [column.checked_sub(1), Some(column + 1).filter(|_| column > 0)];
        let is_address = |place: &usize| found.get(*place) == Some(&Some(Meaning::Address));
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
        if let Some(kind) = usual.filter(|kind| all.iter().all(|it| it.0 != **kind)) {
            all[column] = (*kind, true);
        }
    }
    all
}
