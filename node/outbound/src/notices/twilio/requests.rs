//! Writes the forms that create a message or a call.

use crate::languages::primary;
use crate::notices::OutgoingMessage;
use api::texts::one_line;
use domain::notice::Channel;

/// Maximum length of a text message, in UTF-16 units.
const BODY_UNITS: usize = 1_600;
/// Maximum length of a spoken text. Escaped, it stays below Twilio's 4,000 characters.
const SPOKEN_LETTERS: usize = 600;
/// Longest time for which Twilio keeps a message in its queue, in seconds. It is also the default.
const LONGEST_VALIDITY_S: i64 = 36_000;
/// Time for which a phone rings, in seconds.
const RING_S: &str = "25";

/// Languages and names of Twilio's voices from Amazon Polly. Its default one speaks no Portuguese.
#[rustfmt::skip]
const VOICES: [(&str, &str); 16] = [
    ("en-US", "Joanna"), ("de-DE", "Marlene"), ("es-ES", "Conchita"), ("pt-PT", "Ines"),
    ("fr-FR", "Celine"), ("da-DK", "Naja"), ("it-IT", "Carla"), ("ja-JP", "Mizuki"),
    ("ko-KR", "Seoyeon"), ("nb-NO", "Liv"), ("nl-NL", "Lotte"), ("pl-PL", "Ewa"),
    ("ro-RO", "Carmen"), ("ru-RU", "Tatyana"), ("sv-SE", "Astrid"), ("tr-TR", "Filiz"),
];

/// Finds the voice of a language. `None` if calls cannot be made in it.
pub(in crate::notices) fn voice_of(tag: &str) -> Option<(&'static str, &'static str)> {
    VOICES.into_iter().find(|(language, _)| primary(language) == primary(tag))
}

/// Writes the form for a message or a call.
pub(super) fn form(
    config: &cluster_config::Twilio,
    letter: &OutgoingMessage,
    callback: Option<String>,
) -> String {
    let mut form = form_urlencoded::Serializer::new(String::new());
    form.append_pair("To", &letter.to);
    if letter.channel == Channel::Voice {
        form.append_pair("From", config.caller().unwrap_or_default());
        form.append_pair("Timeout", RING_S).append_pair("Twiml", &twiml(letter));
    } else {
        form.append_pair("From", &config.from).append_pair("Body", &body(letter));
        form.append_pair("ValidityPeriod", &letter.life_s().min(LONGEST_VALIDITY_S).to_string());
    }
    form.extend_pairs(callback.map(|url| ("StatusCallback", url))).finish()
}

/// Returns the text of a message as Twilio stores it.
pub(super) fn body(letter: &OutgoingMessage) -> String {
    let mut units = 0;
    let fits = |letter: &char| {
        units += letter.len_utf16();
        units <= BODY_UNITS
    };
    letter.text.trim().chars().take_while(fits).collect()
}

/// Writes the instructions of a call: say the text twice.
fn twiml(letter: &OutgoingMessage) -> String {
    let (language, voice) = voice_of(letter.language.tag()).unwrap_or(VOICES[0]);
    let mut text = String::new();
    for letter in one_line(&letter.text).chars().take(SPOKEN_LETTERS) {
        match letter {
            '<' => text += "&lt;",
            '>' => text += "&gt;",
            '&' => text += "&amp;",
            // XML has no way to write these.
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => text.push(' '),
            letter => text.push(letter),
        }
    }
    let say = format!(r#"<Say language="{language}" voice="Polly.{voice}" loop="2">{text}</Say>"#);
    format!("<Response>{say}</Response>")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::Language;
    use domain::ids::NoticeId;

    fn letter(text: &str) -> OutgoingMessage {
        let (to, words) = ((Channel::Voice, String::new()), (String::new(), text.to_owned()));
        OutgoingMessage::new(NoticeId([1; 16]), to, words, &Language::Pt.into(), 1)
    }

    #[test]
    fn names_cannot_add_instructions_to_a_call() {
        let said = twiml(&letter("A&B </Say><Dial>+1900</Dial>\u{ffff}]]>"));
        let text = "A&amp;B &lt;/Say&gt;&lt;Dial&gt;+1900&lt;/Dial&gt; ]]&gt;";
        assert!(said.ends_with(&format!(r#"loop="2">{text}</Say></Response>"#)), "{said}");
    }

    #[test]
    fn long_texts_are_cut_to_the_limits_of_twilio() {
        assert!(twiml(&letter(&"&".repeat(5_000))).len() <= 4_000);
        assert_eq!(body(&letter(&"🍕".repeat(5_000))).chars().count(), 800);
    }
}
