//! Words that people write instead of the signs of the `opening_hours` syntax.
//!
//! All words here are in lower case without accents, as returned by [`fold`].

use cluster_config::normalize::plain;

/// A word, number or sign with a known meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token {
    /// Day of the week. Monday is 0.
    Day(usize),
    /// A range of weekdays, including both.
    Days(usize, usize),
    PublicHoliday,
    SchoolHoliday,
    /// Month. January is 0.
    Month(usize),
    Number(u16),
    /// Time in minutes after midnight.
    Clock(u16),
    /// Time in minutes after midnight that was written with "am" or "pm", or as "noon".
    HalfDayClock(u16),
    /// The word "to", or a dash.
    To,
    And,
    Plus,
    Dot,
    /// A semicolon or vertical bar, which ends a rule of the opening hours.
    End,
    Closed,
    Open,
    /// An open end, such as "open end", "late" or "?".
    Late,
    /// The word "from". Without a "to", the end is open.
    From,
    /// A word without meaning for the hours.
    Noise,
}

/// Day names by language, Monday first, each in full and abbreviated.
pub(super) const DAYS: [(&str, [&str; 7]); 8] = [
    (
        "en",
        [
            "monday mon mo",
            "tuesday tues tue tu",
            "wednesday weds wed we",
            "thursday thurs thur thu th",
            "friday fri fr",
            "saturday sat sa",
            "sunday sun su",
        ],
    ),
    (
        "de",
        [
            "montag mon mo",
            "dienstag di",
            "mittwoch mi",
            "donnerstag do",
            "freitag fr",
            "samstag sonnabend sam sa",
            "sonntag sonn so",
        ],
    ),
    (
        "es",
        [
            "lunes lun lu l",
            "martes mar ma m",
            "miercoles mie mier mi x",
            "jueves jue ju j",
            "viernes vie vi v",
            "sabado sab sa s",
            "domingo dom do d",
        ],
    ),
    (
        "pt",
        [
            "segunda seg",
            "terca ter",
            "quarta qua",
            "quinta qui",
            "sexta sex",
            "sabado sab sa",
            "domingo dom",
        ],
    ),
    (
        "fr",
        [
            "lundi lun lu",
            "mardi mar ma",
            "mercredi mer me",
            "jeudi jeu je",
            "vendredi ven ve",
            "samedi sam sa",
            "dimanche dim di",
        ],
    ),
    (
        "it",
        [
            "lunedi lun lu",
            "martedi mar ma",
            "mercoledi mer me",
            "giovedi gio gi",
            "venerdi ven ve",
            "sabato sab sa",
            "domenica dom do",
        ],
    ),
    (
        "nl",
        [
            "maandag ma",
            "dinsdag di",
            "woensdag wo",
            "donderdag do",
            "vrijdag vr",
            "zaterdag za",
            "zondag zo",
        ],
    ),
    (
        "ca",
        [
            "dilluns dl",
            "dimarts dt",
            "dimecres dc",
            "dijous dj",
            "divendres dv",
            "dissabte ds",
            "diumenge dg",
        ],
    ),
];

/// Month names in all of these languages, January first.
const MONTHS: [&str; 12] = [
    "jan january januar januari janvier enero ene janeiro gennaio gen gener",
    "feb february februar februari fevrier fev febrero fevereiro febbraio febrer",
    "march marz mrz maart mars marzo marco marc",
    "apr april avril avr abril abr aprile",
    "may mai mei mayo maio maggio maig",
    "jun june juni juin junio junho giugno giu juny",
    "jul july juli juillet juil julio julho luglio lug juliol",
    "aug august augustus aout agosto ago agost",
    "sep sept set september septembre septiembre setembro settembre setembre",
    "oct okt out ott october oktober octobre octubre outubro ottobre",
    "nov november novembre noviembre novembro",
    "dec dez dic december dezember decembre diciembre dezembro dicembre desembre",
];

/// Phrases with several words or with signs, and the single word that replaces each.
const PHRASES: [(&str, &str); 39] = [
    ("dias festivos", "ph"),
    ("dias feriados", "ph"),
    ("jours feries", "ph"),
    ("public holidays", "ph"),
    ("public holiday", "ph"),
    ("bank holidays", "ph"),
    ("bank holiday", "ph"),
    ("school holidays", "sh"),
    ("vacaciones escolares", "sh"),
    ("ferias escolares", "sh"),
    ("vacances scolaires", "sh"),
    ("dias laborables", "weekdays"),
    ("dias uteis", "weekdays"),
    ("jours ouvres", "weekdays"),
    ("en semaine", "weekdays"),
    ("fin de semana", "weekend"),
    ("fines de semana", "weekend"),
    ("fim de semana", "weekend"),
    ("fins de semana", "weekend"),
    ("week-end", "weekend"),
    ("week-ends", "weekend"),
    ("a partir de", "from"),
    ("a partir das", "from"),
    ("open end", "late"),
    ("open ende", "late"),
    ("rund um die uhr", "24h"),
    ("24 / 7", "24h"),
    ("24/7", "24h"),
    ("24h/24", "24h"),
    ("24/24", "24h"),
    ("7j/7", "daily"),
    ("7/7", "daily"),
    ("7 days a week", "daily"),
    ("7 tage die woche", "daily"),
    ("7 dias", "daily"),
    ("7 jours sur 7", "daily"),
    ("t/m", "to"),
    ("a.m.", "am"),
    ("p.m.", "pm"),
];

const WORDS: [(Token, &str); 14] = [
    (Token::Closed, "closed off geschlossen zu ruhetag gesloten tancat repos"),
    (Token::Closed, "cerrado cerrada cerrados cierra descanso fechado fechada fecha folga"),
    (Token::Closed, "encerrado encerrada encerrados encerra ferme fermee fermes chiuso chiusa"),
    (Token::Late, "late close closing spat schluss cierre fecho fermeture chiusura"),
    (Token::Open, "open geoffnet offen abierto abierta aberto aberta ouvert ouverte aperto obert"),
    (Token::To, "to until till til bis hasta ate a as au al alla alle tot fins jusqu"),
    (Token::From, "from ab desde des partir vanaf"),
    (Token::And, "and und y e et i en u"),
    (Token::Days(0, 6), "daily everyday taglich taeglich diario diariamente quotidien dagelijks"),
    (Token::Days(0, 6), "day days tag tage dia dias jour jours giorni"),
    // Monday to Friday, because not everybody includes Saturday.
    (Token::Days(0, 4), "weekdays weekday werktags werktag wochentags laborables uteis"),
    (Token::Days(5, 6), "weekend weekends wochenende wochenenden"),
    (
        Token::PublicHoliday,
        "ph feiertag feiertage feiertags feiertagen holiday holidays festivo festivos festius \
         feriado feriados feries festivi feestdagen",
    ),
    (Token::SchoolHoliday, "sh schulferien"),
];

const HOUR: &str = "h hs hrs hr hours hour uhr horas hora heures heure ore uur";
const NOISE: &str = "von van de das los las les le la os an am on the every jeden jede todos todas \
     tous toutes cada tutti horario opening offnungszeiten du dalle dal el em aos der den um at \
     feira only nur";

/// Converts a text to lower case without accents, with a single kind of dash and space.
pub(super) fn fold(text: &str) -> String {
    let is_dash = |letter: char| matches!(letter, '\u{2010}'..='\u{2015}' | '\u{2212}' | '~');
    let folded = plain(text).replace(is_dash, "-");
    folded.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Replaces each known phrase by a single word. The text must be in lower case and without accents.
pub(super) fn without_phrases(text: &str) -> String {
    PHRASES.iter().fold(text.to_owned(), |text, (phrase, word)| with_word(&text, phrase, word))
}

/// Replaces a phrase, unless it is part of a longer word or number.
fn with_word(text: &str, phrase: &str, word: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(phrase) {
        let (before, behind) = (&rest[..at], &rest[at + phrase.len()..]);
        let touches =
            before.ends_with(char::is_alphanumeric) || behind.starts_with(char::is_alphanumeric);
        // Only phrases that end with a dot may touch a word or number.
        let is_part = touches && !phrase.ends_with('.');
        out.push_str(before);
        out.push_str(if is_part { phrase } else { word });
        rest = behind;
    }
    out + rest
}

/// Returns the meaning of a word in lower case without accents, using the day names of one
/// language. `None` if it is unknown.
pub(super) fn meaning(word: &str, days: &[&str; 7]) -> Option<Token> {
    let has = |words: &str| words.split(' ').any(|one| one == word);
    let is_day = |names: &&str| {
        names.split(' ').any(|name| {
            let plural = word.strip_prefix(name).filter(|_| name.len() > 4);
            name == word || plural.is_some_and(|end| ["s", "en"].contains(&end))
        })
    };
    if let Some(day) = days.iter().position(is_day) {
        return Some(Token::Day(day));
    }
    if let Some(month) = MONTHS.iter().position(|names| has(names)) {
        return Some(Token::Month(month));
    }
    if let Some((token, _)) = WORDS.iter().find(|(_, words)| has(words)) {
        return Some(*token);
    }
    match word {
        "noon" | "mittag" | "mediodia" | "midi" => Some(Token::HalfDayClock(720)),
        "midnight" | "mitternacht" | "medianoche" | "minuit" | "mezzanotte" => {
            Some(Token::Clock(1_440))
        }
        _ => (has(NOISE) || has(HOUR)).then_some(Token::Noise),
    }
}

/// Returns whether a word in lower case without accents means "closed".
pub(super) fn means_closed(word: &str) -> bool {
    let closing = WORDS.iter().filter(|(token, _)| *token == Token::Closed);
    closing.flat_map(|(_, words)| words.split(' ')).any(|one| one == word)
}

/// Whether a word after a number marks that number as an hour. The word must be in lower case and
/// without accents.
pub(super) fn is_hour(word: &str) -> bool {
    !word.is_empty() && HOUR.split(' ').any(|one| one == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folding_removes_case_accents_and_extra_spaces() {
        assert_eq!(fold("  Mo\u{a0}–  SÁBADO\nMärz "), "mo - sabado marz");
        assert_eq!(fold("2ª a 6ª, außer"), "2a a 6a, ausser");
        assert_eq!(without_phrases("el fin de semana, 24/7"), "el weekend, 24h");
        assert_eq!(without_phrases("17/7 and 11 a.m."), "17/7 and 11 am");
    }

    #[test]
    fn day_names_are_unique_within_a_language() {
        for (language, days) in &DAYS {
            let mut names: Vec<_> = days.iter().flat_map(|names| names.split(' ')).collect();
            let count = names.len();
            names.sort_unstable();
            names.dedup();
            assert_eq!(names.len(), count, "{language}");
        }
    }
}
