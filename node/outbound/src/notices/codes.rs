//! Texts of the messages that people ask for: one-time codes and tests.

use super::placeholders::Language;

/// Returns the title and text of a message with a one-time code. `digits` is the code. Without it,
/// the text says that an account with this phone number or mail address exists already.
pub fn code_text(language: Language, digits: Option<&str>) -> (String, String) {
    let (title, code, known) = words(language);
    match digits {
        Some(digits) => (title.to_owned(), code.replace("{code}", digits)),
        None => (title.to_owned(), known.to_owned()),
    }
}

/// Change of an account about which its contacts are warned.
#[derive(Clone, Copy, Debug)]
pub enum LoginChange {
    Contact,
    SecondFactor,
    /// A password of `fdnode recover` was used.
    Recovered,
}

/// Returns the title and text of a warning about a change of the login.
pub fn login_change_text(language: Language, change: LoginChange) -> (String, String) {
    let [title, contact, factor, recovered, advice] = match language {
        Language::En => [
            "Your login has changed",
            "The phone number or e-mail address of your account has changed.",
            "The second factor of your account has changed.",
            "Your password and second factor were reset on the server.",
            "If you did not ask for this, contact support now.",
        ],
        Language::De => [
            "Ihre Anmeldung wurde geändert",
            "Die Telefonnummer oder E-Mail-Adresse Ihres Kontos wurde geändert.",
            "Der zweite Faktor Ihres Kontos wurde geändert.",
            "Ihr Passwort und Ihr zweiter Faktor wurden am Server zurückgesetzt.",
            "Wenn Sie das nicht wollten, wenden Sie sich sofort an den Support.",
        ],
        Language::Es => [
            "Tu acceso ha cambiado",
            "El teléfono o el correo de tu cuenta ha cambiado.",
            "El segundo factor de tu cuenta ha cambiado.",
            "Tu contraseña y tu segundo factor se han restablecido en el servidor.",
            "Si no lo has pedido, avisa ya a soporte.",
        ],
        Language::Pt => [
            "O seu acesso mudou",
            "O telefone ou o e-mail da sua conta mudou.",
            "O segundo fator da sua conta mudou.",
            "A sua palavra-passe e o segundo fator foram repostos no servidor.",
            "Se não o pediu, contacte já o apoio.",
        ],
        Language::Fr => [
            "Votre connexion a changé",
            "Le téléphone ou l'e-mail de votre compte a changé.",
            "Le second facteur de votre compte a changé.",
            "Votre mot de passe et votre second facteur ont été réinitialisés sur le serveur.",
            "Si vous ne l'avez pas demandé, contactez vite l'assistance.",
        ],
    };
    let what = match change {
        LoginChange::Contact => contact,
        LoginChange::SecondFactor => factor,
        LoginChange::Recovered => recovered,
    };
    (title.to_owned(), format!("{what} {advice}"))
}

/// Returns the title and text of a message that tests a channel.
pub fn test_text(language: Language) -> (String, String) {
    let (title, text) = match language {
        Language::En => ("Test", "This is a test. Messages reach you here."),
        Language::De => ("Test", "Dies ist ein Test. Nachrichten erreichen Sie hier."),
        Language::Es => ("Prueba", "Esto es una prueba. Los mensajes te llegan aquí."),
        Language::Pt => ("Teste", "Isto é um teste. As mensagens chegam-lhe aqui."),
        Language::Fr => ("Test", "Ceci est un test. Les messages vous parviennent ici."),
    };
    (title.to_owned(), text.to_owned())
}

/// Title of the message, its text with a code, and its text for somebody who tries to register
/// again.
fn words(language: Language) -> (&'static str, &'static str, &'static str) {
    match language {
        Language::En => (
            "Your code",
            "{code} is your code. It is good for 5 minutes. Give it to nobody, not even to us.",
            "You have an account already: log in, or ask for a new password.",
        ),
        Language::De => (
            "Ihr Code",
            "{code} ist Ihr Code. Er gilt 5 Minuten. Geben Sie ihn niemandem, auch uns nicht.",
            "Sie haben schon ein Konto: Melden Sie sich an, oder setzen Sie das Passwort neu.",
        ),
        Language::Es => (
            "Tu código",
            "{code} es tu código. Vale 5 minutos. No se lo des a nadie, tampoco a nosotros.",
            "Ya tienes una cuenta: entra, o pide una contraseña nueva.",
        ),
        Language::Pt => (
            "O seu código",
            "{code} é o seu código. Vale 5 minutos. Não o dê a ninguém, nem a nós.",
            "Já tem uma conta: entre, ou peça uma nova palavra-passe.",
        ),
        Language::Fr => (
            "Votre code",
            "{code} est votre code, valable 5 minutes. Ne le donnez à personne, même pas à nous.",
            "Vous avez déjà un compte : connectez-vous, ou demandez un nouveau mot de passe.",
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_begins_with_the_one_time_code_and_has_no_digits_if_there_is_no_code() {
        for language in [Language::En, Language::De, Language::Es, Language::Pt, Language::Fr] {
            let (_, text) = code_text(language, Some("012345"));
            assert!(text.starts_with("012345 ") && text.contains('5') && !text.contains('{'));
            let (_, text) = code_text(language, None);
            assert!(!text.chars().any(|letter| letter.is_ascii_digit()), "{text}");
        }
    }
}
