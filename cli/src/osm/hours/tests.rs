//! Examples of opening hours on maps, and how they are understood.

use super::*;
use domain::position::Position;
use expect_test::{Expect, expect};
use opening_hours::localization::Country;
use opening_hours::{Context, OpeningHours, RuleKind};
use proptest::prelude::*;

/// Start date of all tests: a Monday in Porto.
const TODAY: &str = "2026-03-02";

pub(crate) fn there(country: Option<&str>) -> HoursContext {
    let today = TODAY.parse().unwrap();
    let porto = Position::from_degrees(41.15, -8.61).unwrap();
    HoursContext {
        today,
        country: country.map(str::to_owned),
        holidays: BTreeSet::new(),
        likely_holidays: BTreeSet::new(),
        sun: Sun::at(porto, "Europe/Lisbon", today),
    }
}

fn read(text: &str, there: &HoursContext) -> ParsedHours {
    read_all(&[text], there)
}

fn ranges(ranges: &[Range]) -> String {
    if ranges.is_empty() { "off".to_owned() } else { api::hours::format_ranges(ranges).join(",") }
}

/// Formats weekly hours in one line. Consecutive days with the same hours are combined.
pub(crate) fn shown(hours: &WeeklyHours) -> String {
    const NAMES: [&str; 7] = ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"];
    let mut parts = Vec::new();
    let mut day = 0;
    while day < 7 {
        let last = (day..7).take_while(|d| hours.0[*d] == hours.0[day]).last().unwrap();
        let days = if last == day {
            NAMES[day].to_owned()
        } else {
            format!("{}-{}", NAMES[day], NAMES[last])
        };
        parts.push(format!("{days} {}", ranges(&hours.0[day])));
        day = last + 1;
    }
    parts.join("; ")
}

fn check(country: Option<&str>, texts: &[&str], expected: Expect) {
    const CLOSINGS_SHOWN: usize = 4;
    let there = there(country);
    let mut out = String::new();
    for text in texts {
        let ParsedHours { hours, holiday_hours, closings, doubts } = read(text, &there);
        let holidays = holiday_hours.map(|row| format!("; PH {}", ranges(&row)));
        out += &format!("{text}\n    {}{}\n", shown(&hours), holidays.unwrap_or_default());
        for Closing { from, to, ranges: row } in closings.iter().take(CLOSINGS_SHOWN) {
            let to = if from == to { String::new() } else { format!(" to {to}") };
            out += &format!("    {from}{to} {}\n", ranges(row));
        }
        if let more @ 1.. = closings.len().saturating_sub(CLOSINGS_SHOWN) {
            out += &format!("    and {more} more\n");
        }
        for doubt in doubts {
            out += &format!("    ({})\n", doubt.as_str());
        }
    }
    expected.assert_eq(&out);
}

#[test]
fn hours_in_openstreetmap_syntax_are_understood() {
    check(
        None,
        &[
            "24/7",
            "Mo-Fr 12:00-15:00,19:00-23:00; Sa 19:00-02:00; Su off",
            "Tu-Su 12:00-15:00, Tu-Sa 19:00-23:30",
            "Fr-Mo 18:00-24:00",
            "10:00-22:00",
            "mo-su 10:00-20:00",
            "Mo-Su 20:00-04:00; We off",
            "Mo-Sa 10:00-26:00",
            "Mo-Fr 10:00-20:00; We 12:00-14:00 off",
            "Mo-Fr 10:00-14:00,14:00-20:00",
            "Fr 18:00-24:00; Sa 00:00-24:00",
            "closed",
            "Tu-Th 20:00-01:00, Fr-Su 20:00-02:00",
            "Fr, sa 12:00-02:00",
            "Tu-Sa  12:30-23:00;",
            "Mo-We 12:00-0:00;\nTh-Sa 12:00-2:00",
        ],
        expect![[r#"
            24/7
                Mo-Su 00:00-24:00
            Mo-Fr 12:00-15:00,19:00-23:00; Sa 19:00-02:00; Su off
                Mo-Fr 12:00-15:00,19:00-23:00; Sa 19:00-24:00; Su off
            Tu-Su 12:00-15:00, Tu-Sa 19:00-23:30
                Mo off; Tu-Sa 12:00-15:00,19:00-23:30; Su 12:00-15:00
            Fr-Mo 18:00-24:00
                Mo 18:00-24:00; Tu-Th off; Fr-Su 18:00-24:00
            10:00-22:00
                Mo-Su 10:00-22:00
            mo-su 10:00-20:00
                Mo-Su 10:00-20:00
            Mo-Su 20:00-04:00; We off
                Mo 20:00-04:00; Tu 20:00-24:00; We off; Th-Su 20:00-04:00
            Mo-Sa 10:00-26:00
                Mo-Sa 10:00-02:00; Su off
            Mo-Fr 10:00-20:00; We 12:00-14:00 off
                Mo-Tu 10:00-20:00; We 10:00-12:00,14:00-20:00; Th-Fr 10:00-20:00; Sa-Su off
            Mo-Fr 10:00-14:00,14:00-20:00
                Mo-Fr 10:00-20:00; Sa-Su off
            Fr 18:00-24:00; Sa 00:00-24:00
                Mo-Th off; Fr 18:00-24:00; Sa 00:00-24:00; Su off
            closed
                Mo-Su off
            Tu-Th 20:00-01:00, Fr-Su 20:00-02:00
                Mo off; Tu-Th 20:00-01:00; Fr-Su 20:00-02:00
            Fr, sa 12:00-02:00
                Mo-Th off; Fr-Sa 12:00-02:00; Su off
            Tu-Sa  12:30-23:00;
                Mo off; Tu-Sa 12:30-23:00; Su off
            Mo-We 12:00-0:00;
            Th-Sa 12:00-2:00
                Mo-We 12:00-24:00; Th-Sa 12:00-02:00; Su off
        "#]],
    );
}

#[test]
fn seasonal_hours_and_closed_dates_become_exceptions_to_the_weekly_hours() {
    check(
        None,
        &[
            "24/7; Dec 25 off",
            "Mo 09:00-24:00; Dec 24-26 off",
            "Mo-Su 18:00-02:00; Dec 24 off",
            "Apr-Sep 10:00-22:00; Oct-Mar 10:00-18:00",
            "Jun-Aug 10:00-20:00",
            "Mo-Fr 10:00-20:00; Jul 10:00-16:00",
            "Mo-Su 10:00-20:00; easter off",
            "Mo-Fr 09:00-17:00; Su[-1] 10:00-14:00",
            "2026 Mo-Su 10:00-20:00",
            "Mo-Fr 09:00-18:00; PH off",
            "Mo-Sa,PH 09:00-18:00",
            "PH,Su 12:00-16:00; Mo-Sa 09:00-18:00",
            "Mo-Sa 10:00-22:00; PH 18:00-02:00, PH 10:00-14:00",
        ],
        expect![[r#"
            24/7; Dec 25 off
                Mo-Su 00:00-24:00
                2026-12-25 off
            Mo 09:00-24:00; Dec 24-26 off
                Mo 09:00-24:00; Tu-Su off
            Mo-Su 18:00-02:00; Dec 24 off
                Mo-Su 18:00-02:00
                2026-12-23 18:00-24:00
                2026-12-24 off
            Apr-Sep 10:00-22:00; Oct-Mar 10:00-18:00
                Mo-Su 10:00-18:00
                2026-04-01 to 2026-09-30 10:00-22:00
                2027-04-01 to 2027-04-05 10:00-22:00
            Jun-Aug 10:00-20:00
                Mo-Su off
                2026-06-01 to 2026-08-31 10:00-20:00
            Mo-Fr 10:00-20:00; Jul 10:00-16:00
                Mo-Fr 10:00-20:00; Sa-Su off
                2026-07-01 to 2026-07-31 10:00-16:00
            Mo-Su 10:00-20:00; easter off
                Mo-Su 10:00-20:00
                2026-04-05 off
                2027-03-28 off
            Mo-Fr 09:00-17:00; Su[-1] 10:00-14:00
                Mo-Fr 09:00-17:00; Sa-Su off
                2026-03-29 10:00-14:00
                2026-04-26 10:00-14:00
                2026-05-31 10:00-14:00
                2026-06-28 10:00-14:00
                and 9 more
            2026 Mo-Su 10:00-20:00
                Mo-Su 10:00-20:00
                2027-01-01 to 2027-04-05 off
            Mo-Fr 09:00-18:00; PH off
                Mo-Fr 09:00-18:00; Sa-Su off; PH off
            Mo-Sa,PH 09:00-18:00
                Mo-Sa 09:00-18:00; Su off; PH 09:00-18:00
            PH,Su 12:00-16:00; Mo-Sa 09:00-18:00
                Mo-Sa 09:00-18:00; Su 12:00-16:00; PH 12:00-16:00
            Mo-Sa 10:00-22:00; PH 18:00-02:00, PH 10:00-14:00
                Mo-Sa 10:00-22:00; Su off; PH 10:00-14:00,18:00-24:00
        "#]],
    );
}

#[test]
fn uncertain_hours_count_as_closed_and_are_reported() {
    check(
        None,
        &[
            "18:00+",
            "Mo-Su 12:00-15:00,19:00+",
            "18:00-23:00+",
            "Mo-Su 22:30+",
            "Mo-Su 10:00-sunset",
            "(sunrise+01:00)-18:00",
            "sunset-02:00",
            "Mo-Fr 09:00-12:00 || \"by appointment\"",
            "\"by appointment\"",
            "Mo-Su 12:00-22:00 \"Happy hour 17-19\"",
            "Mo-Su 12:00-22:00 \"außer an Feiertagen\"",
            "Mo-Fr 10:00-18:00; Sa unknown",
            "mo-su",
            "Mo-Fr; Sa 10:00-14:00",
            "Mo-Sa 10:00-22:00; SH 12:00-18:00",
            "Mo-Sa 10:00-22:00; SH off",
            "10:00-16:00/01:30",
            "all day long",
            "Mo-Fr 25:99-26:00",
            "9-5",
            "Mo-Fr 10:00",
            "Mo-Su 12:00-22:00, when the sun shines",
            "Mo-So (außer Mi) 12:00-22:00",
        ],
        expect![[r#"
            18:00+
                Mo-Su 18:00-21:00
                (no closing time, assumed to be open for 3 hours)
            Mo-Su 12:00-15:00,19:00+
                Mo-Su 12:00-15:00,19:00-22:00
                (no closing time, assumed to be open for 3 hours)
            18:00-23:00+
                Mo-Su 18:00-23:00
            Mo-Su 22:30+
                Mo-Su 22:30-24:00
                (no closing time, assumed to be open for 3 hours)
            Mo-Su 10:00-sunset
                Mo-Su 10:00-16:50
                (hours depend on sunrise or sunset: only those valid all year are used)
            (sunrise+01:00)-18:00
                Mo-Su 09:14-18:00
                (hours depend on sunrise or sunset: only those valid all year are used)
            sunset-02:00
                Mo-Su 21:26-02:00
                (hours depend on sunrise or sunset: only those valid all year are used)
            Mo-Fr 09:00-12:00 || "by appointment"
                Mo-Fr 09:00-12:00; Sa-Su off
                (a remark restricts the hours, treated as closed)
            "by appointment"
                Mo-Su off
                (a remark restricts the hours, treated as closed)
            Mo-Su 12:00-22:00 "Happy hour 17-19"
                Mo-Su 12:00-22:00
                (a remark beside the hours was ignored)
            Mo-Su 12:00-22:00 "außer an Feiertagen"
                Mo-Su off
                (a remark restricts the hours, treated as closed)
            Mo-Fr 10:00-18:00; Sa unknown
                Mo-Fr 10:00-18:00; Sa-Su off
                (a remark restricts the hours, treated as closed)
            mo-su
                Mo-Su off
                (days without hours, treated as closed)
            Mo-Fr; Sa 10:00-14:00
                Mo-Fr off; Sa 10:00-14:00; Su off
                (days without hours, treated as closed)
            Mo-Sa 10:00-22:00; SH 12:00-18:00
                Mo-Sa 12:00-18:00; Su off
                (special hours for school holidays, or days near holidays, were ignored)
            Mo-Sa 10:00-22:00; SH off
                Mo-Su off
                (special hours for school holidays, or days near holidays, were ignored)
            10:00-16:00/01:30
                Mo-Su off
                (not understood, treated as closed)
            all day long
                Mo-Su off
                (not understood, treated as closed)
            Mo-Fr 25:99-26:00
                Mo-Su off
                (not understood, treated as closed)
            9-5
                Mo-Su off
                (not understood, treated as closed)
            Mo-Fr 10:00
                Mo-Su off
                (not understood, treated as closed)
            Mo-Su 12:00-22:00, when the sun shines
                Mo-Su off
                (not understood, treated as closed)
            Mo-So (außer Mi) 12:00-22:00
                Mo-Su off
                (not understood, treated as closed)
        "#]],
    );
}

#[test]
fn hours_in_english_words_are_understood() {
    check(
        Some("GB"),
        &[
            "Mon-Fri 11:30 AM - 10:00 PM, Sat-Sun noon-midnight",
            "11am-10pm",
            "Monday: 5pm - 10pm",
            "We-Su 17:00-21:00, closed Mondays and Tuesdays",
            "Mo-Fr 9-17",
            "Mo-Sa 0900-1700",
            "from 6pm",
            "daily 12-22, bank holidays closed",
            "Mo-Fr 10:00-20:00 Sa 10:00-14:00",
            "Mo-Th 12:00-15:00,Fr-Sa 12:00-15:00,19:30-22:30",
        ],
        expect![[r#"
            Mon-Fri 11:30 AM - 10:00 PM, Sat-Sun noon-midnight
                Mo-Fr 11:30-22:00; Sa-Su 12:00-24:00
            11am-10pm
                Mo-Su 11:00-22:00
            Monday: 5pm - 10pm
                Mo 17:00-22:00; Tu-Su off
            We-Su 17:00-21:00, closed Mondays and Tuesdays
                Mo-Tu off; We-Su 17:00-21:00
            Mo-Fr 9-17
                Mo-Fr 09:00-17:00; Sa-Su off
            Mo-Sa 0900-1700
                Mo-Sa 09:00-17:00; Su off
            from 6pm
                Mo-Su 18:00-21:00
                (no closing time, assumed to be open for 3 hours)
            daily 12-22, bank holidays closed
                Mo-Su 12:00-22:00; PH off
            Mo-Fr 10:00-20:00 Sa 10:00-14:00
                Mo-Fr 10:00-20:00; Sa 10:00-14:00; Su off
            Mo-Th 12:00-15:00,Fr-Sa 12:00-15:00,19:30-22:30
                Mo-Th 12:00-15:00; Fr-Sa 12:00-15:00,19:30-22:30; Su off
        "#]],
    );
}

#[test]
fn time_without_am_or_pm_lies_in_the_half_of_the_day_that_makes_the_span_shorter() {
    for (text, expected) in [
        ("Tu-Su 5-10pm", "Mo off; Tu-Su 17:00-22:00"),
        ("5:30-10pm", "Mo-Su 17:30-22:00"),
        ("11-10pm", "Mo-Su 11:00-22:00"),
        ("12-10pm", "Mo-Su 12:00-22:00"),
        ("6-2am", "Mo-Su 18:00-02:00"),
        ("11am-9", "Mo-Su 11:00-21:00"),
        ("11am-21:30", "Mo-Su 11:00-21:30"),
        ("6pm-2", "Mo-Su 18:00-02:00"),
        ("noon-10", "Mo-Su 12:00-22:00"),
        ("noon-2am", "Mo-Su 12:00-02:00"),
    ] {
        assert_eq!(shown(&read(text, &there(Some("GB"))).hours), expected, "{text}");
    }
}

#[test]
fn day_is_closed_if_it_has_no_hours_or_a_remark_closes_it() {
    for text in [
        "Mo; Tu-Su 10:00-24:00",
        "Mo; Tu-Su 20:00-24:00",
        "Tu-Su 10:00-24:00; Mo \"Ruhetag\"",
        "Mo-Su 12:00-22:00 \"Montag Ruhetag\"",
        "Mo-Su 12:00-22:00 \"lunes descanso\"",
        "Mo-Su 12:00-22:00 \"folga à segunda\"",
        "Mo-Su 12:00-22:00 \"maandag gesloten\"",
    ] {
        let ParsedHours { hours, doubts, .. } = read(text, &there(None));
        assert!(hours.0[0].is_empty() && !doubts.is_empty(), "{text}: {}", shown(&hours));
    }
}

#[test]
fn hours_in_german_words_are_understood() {
    check(
        Some("DE"),
        &[
            "Di-So 17:00-23:00",
            "11.30-14.30",
            "Montag bis Freitag 11:30 - 14:30 Uhr und 17:30 - 22:00 Uhr, Samstag 17 - 23 Uhr, Sonntag Ruhetag",
            "Mo.-Fr.: 11.30-14.30 Uhr; Sa.: 17.30-23.00 Uhr; So. geschlossen",
            "täglich 12-22 Uhr, Sonntag 12-20 Uhr",
            "Ruhetag: Montag",
            "Mo-Do 18:00-open end, So ab 17 Uhr",
            "Mo-So 12:00-22:00; 24.12.-26.12. geschlossen",
            "Sonn- und Feiertags 12-20 Uhr",
            "Juni bis August 12-23 Uhr",
            "Do 12:00-16:00",
            "rund um die Uhr",
        ],
        expect![[r#"
            Di-So 17:00-23:00
                Mo off; Tu-Su 17:00-23:00
            11.30-14.30
                Mo-Su 11:30-14:30
            Montag bis Freitag 11:30 - 14:30 Uhr und 17:30 - 22:00 Uhr, Samstag 17 - 23 Uhr, Sonntag Ruhetag
                Mo-Fr 11:30-14:30,17:30-22:00; Sa 17:00-23:00; Su off
            Mo.-Fr.: 11.30-14.30 Uhr; Sa.: 17.30-23.00 Uhr; So. geschlossen
                Mo-Fr 11:30-14:30; Sa 17:30-23:00; Su off
            täglich 12-22 Uhr, Sonntag 12-20 Uhr
                Mo-Sa 12:00-22:00; Su 12:00-20:00
            Ruhetag: Montag
                Mo-Su off
                (days without hours, treated as closed)
            Mo-Do 18:00-open end, So ab 17 Uhr
                Mo-Th 18:00-21:00; Fr-Sa off; Su 17:00-20:00
                (no closing time, assumed to be open for 3 hours)
            Mo-So 12:00-22:00; 24.12.-26.12. geschlossen
                Mo-Su 12:00-22:00
                2026-12-24 to 2026-12-26 off
            Sonn- und Feiertags 12-20 Uhr
                Mo-Sa off; Su 12:00-20:00; PH 12:00-20:00
            Juni bis August 12-23 Uhr
                Mo-Su off
                2026-06-01 to 2026-08-31 12:00-23:00
            Do 12:00-16:00
                Mo-We off; Th 12:00-16:00; Fr-Su off
            rund um die Uhr
                Mo-Su 00:00-24:00
        "#]],
    );
}

#[test]
fn hours_in_spanish_words_are_understood() {
    check(
        Some("ES"),
        &[
            "lunes a viernes 13:00-16:00 y 20:00-23:30; sábado y domingo 13:00-24:00",
            "L-V 13:00-16:00; S-D 13:00-17:00",
            "de lunes a jueves de 12h a 16h",
            "Lunes cerrado. Martes a domingo 13:00 a 16:00",
            "cerrado los lunes",
            "todos los días de 9:00 a 23:00, festivos cerrado",
            "Mar-Dom 12:00-16:00",
            "a partir de las 20:00",
            "Sa-Do 13:00-16:00",
            "25 de diciembre cerrado; todos los días 13-16h",
        ],
        expect![[r#"
            lunes a viernes 13:00-16:00 y 20:00-23:30; sábado y domingo 13:00-24:00
                Mo-Fr 13:00-16:00,20:00-23:30; Sa-Su 13:00-24:00
            L-V 13:00-16:00; S-D 13:00-17:00
                Mo-Fr 13:00-16:00; Sa-Su 13:00-17:00
            de lunes a jueves de 12h a 16h
                Mo-Th 12:00-16:00; Fr-Su off
            Lunes cerrado. Martes a domingo 13:00 a 16:00
                Mo off; Tu-Su 13:00-16:00
            cerrado los lunes
                Mo-Su off
                (days without hours, treated as closed)
            todos los días de 9:00 a 23:00, festivos cerrado
                Mo-Su 09:00-23:00; PH off
            Mar-Dom 12:00-16:00
                Mo off; Tu-Su 12:00-16:00
            a partir de las 20:00
                Mo-Su 20:00-23:00
                (no closing time, assumed to be open for 3 hours)
            Sa-Do 13:00-16:00
                Mo-Fr off; Sa-Su 13:00-16:00
            25 de diciembre cerrado; todos los días 13-16h
                Mo-Su 13:00-16:00
                2026-12-25 off
        "#]],
    );
}

#[test]
fn hours_in_portuguese_words_are_understood() {
    check(
        Some("PT"),
        &[
            "segunda a sexta 12h00-15h00, 19h00-22h30",
            "Seg-Sex 12:00-15:00; Sáb 12:00-16:00; Dom fechado",
            "2ª a 6ª das 12h às 15h",
            "terça-feira a domingo, das 19h às 23h",
            "Encerra à segunda-feira",
            "todos os dias 12h-15h, feriados 12h-16h",
            "das 12h às 15h e das 19h às 23h",
        ],
        expect![[r#"
            segunda a sexta 12h00-15h00, 19h00-22h30
                Mo-Fr 12:00-15:00,19:00-22:30; Sa-Su off
            Seg-Sex 12:00-15:00; Sáb 12:00-16:00; Dom fechado
                Mo-Fr 12:00-15:00; Sa 12:00-16:00; Su off
            2ª a 6ª das 12h às 15h
                Mo-Fr 12:00-15:00; Sa-Su off
            terça-feira a domingo, das 19h às 23h
                Mo off; Tu-Su 19:00-23:00
            Encerra à segunda-feira
                Mo-Su off
                (days without hours, treated as closed)
            todos os dias 12h-15h, feriados 12h-16h
                Mo-Su 12:00-15:00; PH 12:00-16:00
            das 12h às 15h e das 19h às 23h
                Mo-Su 12:00-15:00,19:00-23:00
        "#]],
    );
}

#[test]
fn hours_in_french_words_are_understood() {
    check(
        Some("FR"),
        &[
            "du lundi au vendredi de 12h à 14h30 et de 19h à 22h",
            "Lu-Ve 12:00-14:00; Di fermé",
            "Tous les jours 12h-14h, 19h-22h, fermé le lundi",
            "7j/7 de 10h à 22h",
            "Mar.-Sam. 12h-14h",
            "jours fériés fermé, tous les jours 12h-15h",
            "Di 12:00-16:00",
        ],
        expect![[r#"
            du lundi au vendredi de 12h à 14h30 et de 19h à 22h
                Mo-Fr 12:00-14:30,19:00-22:00; Sa-Su off
            Lu-Ve 12:00-14:00; Di fermé
                Mo-Fr 12:00-14:00; Sa-Su off
            Tous les jours 12h-14h, 19h-22h, fermé le lundi
                Mo off; Tu-Su 12:00-14:00,19:00-22:00
            7j/7 de 10h à 22h
                Mo-Su 10:00-22:00
            Mar.-Sam. 12h-14h
                Mo off; Tu-Sa 12:00-14:00; Su off
            jours fériés fermé, tous les jours 12h-15h
                Mo-Su 12:00-15:00; PH off
            Di 12:00-16:00
                Mo-Sa off; Su 12:00-16:00
        "#]],
    );
}

#[test]
fn hours_in_dutch_italian_and_catalan_words_are_understood() {
    check(
        None,
        &[
            "Dinsdag t/m zondag 17:00-22:00",
            "dl-dv 13:00-16:00",
            "dal martedì alla domenica 19:30-23:00",
            "lunedì chiuso, martedì-domenica 12-15",
        ],
        expect![[r#"
            Dinsdag t/m zondag 17:00-22:00
                Mo off; Tu-Su 17:00-22:00
            dl-dv 13:00-16:00
                Mo-Fr 13:00-16:00; Sa-Su off
            dal martedì alla domenica 19:30-23:00
                Mo off; Tu-Su 19:30-23:00
            lunedì chiuso, martedì-domenica 12-15
                Mo off; Tu-Su 12:00-15:00
        "#]],
    );
}

#[test]
fn ambiguous_day_name_is_read_in_the_language_of_the_country() {
    let opens = |text: &str, country| shown(&read(text, &there(country)).hours);
    assert_eq!(opens("Do 12:00-16:00", Some("AT")), "Mo-We off; Th 12:00-16:00; Fr-Su off");
    assert_eq!(opens("Do 12:00-16:00", Some("MX")), "Mo-Sa off; Su 12:00-16:00");
    assert_eq!(opens("Di 12:00-16:00", Some("FR")), "Mo-Sa off; Su 12:00-16:00");
    for (text, country) in [("Do 12:00-16:00", None), ("Di 12:00-16:00", Some("PT"))] {
        let ParsedHours { hours, doubts, .. } = read(text, &there(country));
        assert_eq!(
            (shown(&hours).as_str(), doubts),
            ("Mo-Su off", [HoursDoubt::Text].into()),
            "{text}"
        );
    }
}

#[test]
fn possible_holiday_only_shortens_opening_hours_and_never_extends_them() {
    let there = there(Some("PT"));
    let there = HoursContext { likely_holidays: national_holidays("PT", there.today), ..there };
    // April 25 is a Saturday.
    let liberty: LocalDate = "2026-04-25".parse().unwrap();
    for (text, special) in [
        ("Mo-Su 10:00-22:00; PH off", Some("off")),
        ("Mo-Su 10:00-22:00; PH 12:00-24:00", Some("12:00-22:00")),
        ("Mo-Fr 10:00-22:00; PH 12:00-16:00", None),
        ("Mo-Su 10:00-22:00", None),
    ] {
        let ParsedHours { closings, .. } = read(text, &there);
        let closing = closings.iter().find(|it| it.from <= liberty && liberty <= it.to);
        assert_eq!(closing.map(|it| ranges(&it.ranges)).as_deref(), special, "{text}");
    }
    assert!(national_holidays("XX", there.today).is_empty());
}

#[test]
fn opening_hours_are_limited_to_six_time_ranges_per_day() {
    let ranges: Vec<String> = (0..8).map(|n| format!("{n:02}:00-{n:02}:30")).collect();
    let ParsedHours { hours, .. } = read(&format!("Mo {}", ranges.join(",")), &there(None));
    assert_eq!(hours.0[0].len(), domain::limits::RANGES_PER_DAY);
}

/// Generates texts from all kinds of rules of the syntax, in any order.
fn text() -> impl Strategy<Value = String> {
    const DATES: [&str; 12] = [
        "",
        "",
        "",
        "",
        "",
        "Dec 25 ",
        "Jun-Aug ",
        "Dec 24-Jan 2 ",
        "Oct-Mar ",
        "week 01-53/2 ",
        "easter ",
        "2026 ",
    ];
    const DAYS: [&str; 9] =
        ["", "Mo-Fr ", "Sa,Su ", "Tu-Su ", "Fr-Mo ", "We ", "PH ", "Mo-Sa,PH ", "Sa[1] "];
    const STATES: [&str; 7] = ["", "", "", "", " off", " unknown", " \"by appointment\""];
    let span = (0_u16..96, 1_u16..108).prop_map(|(from, to)| {
        let clock = |quarter: u16| format!("{:02}:{:02}", quarter / 4, quarter % 4 * 15);
        format!("{}-{}", clock(from), clock(to))
    });
    let hours = (proptest::collection::vec(span, 1..3), proptest::sample::select(STATES.to_vec()))
        .prop_map(|(spans, state)| spans.join(",") + state);
    let times =
        prop_oneof![8 => hours, 1 => Just("18:00+".to_owned()), 2 => Just("off".to_owned())];
    let rule =
        (proptest::sample::select(DATES.to_vec()), proptest::sample::select(DAYS.to_vec()), times)
            .prop_map(|(dates, days, times)| format!("{dates}{days}{times}"));
    let signs = proptest::sample::select(vec!["; ", "; ", "; ", ", ", " || "]);
    (rule.clone(), proptest::collection::vec((signs, rule), 0..3)).prop_map(|(first, others)| {
        others.into_iter().fold(first, |text, (sign, rule)| text + sign + &rule)
    })
}

/// Returns for each of the 96 quarter hours of a day whether the place is open. Ranges of the day
/// before count if they run past midnight.
fn quarters(today: &[Range], yesterday: &[Range]) -> [bool; 96] {
    std::array::from_fn(|quarter| {
        let minute = quarter as u16 * 15;
        let ends_later = |range: &Range| range.to <= range.from;
        today.iter().any(|it| it.from <= minute && (ends_later(it) || minute < it.to))
            || yesterday.iter().any(|it| ends_later(it) && minute < it.to)
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn restaurants_are_never_open_when_the_map_says_closed(text in text()) {
        // The expected result comes from the library of the syntax, with the holidays of Portugal.
        let Ok(judge) = text.parse::<OpeningHours>() else { return Ok(()) };
        let known = Country::PT.holidays();
        let there = there(None);
        let dates: Vec<_> = (0..dates::DAYS).filter_map(|n| there.today.plus_days(n)).collect();
        let is_holiday = |date: &&LocalDate| {
            known.get_public().contains(date.to_string().parse().unwrap())
        };
        let holidays = dates.iter().filter(is_holiday).copied().collect();
        let there = HoursContext { holidays, ..there };
        let judge = judge.with_context(Context::default().with_holidays(known));

        let reading = read(&text, &there);
        let ranges_on = |date: LocalDate| -> &[Range] {
            let closing = reading.closings.iter().find(|it| it.from <= date && date <= it.to);
            match (closing, &reading.holiday_hours) {
                (Some(closing), _) => &closing.ranges,
                (None, Some(ranges)) if there.holidays.contains(&date) => ranges,
                (None, _) => &reading.hours.0[date.weekday()],
            }
        };
        for days in dates.windows(2) {
            let ours = quarters(ranges_on(days[1]), ranges_on(days[0]));
            let theirs = judge.schedule_at(days[1].to_string().parse().unwrap());
            let open: Vec<_> = theirs.into_iter().filter(|it| it.kind == RuleKind::Open).collect();
            for (quarter, _) in ours.iter().enumerate().filter(|(_, is_open)| **is_open) {
                let minute = quarter as u16 * 15;
                let is_open = open.iter().any(|part| {
                    part.range.start.mins_from_midnight() <= minute
                        && minute < part.range.end.mins_from_midnight()
                });
                prop_assert!(is_open, "{} at minute {} of {}", text, minute, days[1]);
            }
        }
    }

    #[test]
    fn any_text_results_in_valid_hours(text in "[MoTuWeFrSaSuPHDi0-9:;,.+|/ \"off-]{0,40}") {
        let ParsedHours { hours, .. } = read(&text, &there(None));
        for range in hours.0.iter().flatten() {
            prop_assert!(range.from < 1_440 && range.to <= 1_440);
        }
    }
}
