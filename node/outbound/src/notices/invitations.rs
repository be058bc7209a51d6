//! Text of the message that invites somebody to work at a restaurant.

use super::placeholders::Language;

/// Returns the text of an invitation. `link` is the address of the kitchen app.
pub fn invitation_text(language: Language, restaurant: &str, link: &str) -> String {
    let invitation = match language {
        Language::En => "you are invited to the restaurant's account. Log in with a code:",
        Language::De => "Sie sind zum Konto des Restaurants eingeladen. Mit Code anmelden:",
        Language::Es => "le invitamos a la cuenta del restaurante. Entre con un código:",
        Language::Pt => "tem um convite para a conta do restaurante. Entre com um código:",
        Language::Fr => "rejoignez le compte du restaurant. Connectez-vous avec un code :",
    };
    format!("{restaurant}: {invitation} {link}")
}
