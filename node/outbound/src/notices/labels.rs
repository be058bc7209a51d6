//! Short labels in every language, for e-mails and for the pages that a node writes itself.

use crate::languages::{Language, Wording};
use domain::company::LegalPage;

macro_rules! labels {
    ($($label:ident: $en:literal $de:literal $es:literal $pt:literal $fr:literal;)*) => {
        /// A translated label.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Label {
            $(#[doc = $en] $label,)*
        }

        impl Label {
            const ALL: &[Self] = &[$(Self::$label,)*];

            fn built_in(self, language: Language) -> &'static str {
                match self {
                    $(Self::$label => match language {
                        Language::En => $en,
                        Language::De => $de,
                        Language::Es => $es,
                        Language::Pt => $pt,
                        Language::Fr => $fr,
                    },)*
                }
            }
        }
    };
}

labels! {
    Terms: "Terms and conditions" "Allgemeine Geschäftsbedingungen" "Términos y condiciones"
        "Termos e condições" "Conditions générales";
    Privacy: "Privacy notice" "Datenschutzerklärung" "Política de privacidad"
        "Política de privacidade" "Politique de confidentialité";
    Imprint: "Imprint" "Impressum" "Aviso legal" "Informação legal" "Mentions légales";
    NotPublished: "This text has not been published." "Dieser Text wurde nicht veröffentlicht."
        "Este texto no se ha publicado." "Este texto não foi publicado."
        "Ce texte n'a pas été publié.";
    Version: "Version" "Fassung" "Versión" "Versão" "Version";
    VatId: "VAT ID" "USt-IdNr." "NIF" "NIF" "N° de TVA";
    Support: "Support" "Kundendienst" "Atención al cliente" "Apoio ao cliente" "Assistance";
    Seller: "Seller" "Verkäufer" "Vendedor" "Vendedor" "Vendeur";
    Platform: "Ordering service and fees" "Bestelldienst und Gebühren"
        "Servicio de pedidos y gastos" "Serviço de encomendas e taxas"
        "Service de commande et frais";
    Receipt: "Your receipt" "Ihr Beleg" "Su recibo" "O seu recibo" "Votre reçu";
    Rating: "Rate your order" "Bestellung bewerten" "Valore su pedido" "Avalie a sua encomenda"
        "Notez votre commande";
    Restaurant: "Restaurant" "Restaurant" "Restaurante" "Restaurante" "Restaurant";
    YourOrder: "Your order" "Ihre Bestellung" "Su pedido" "A sua encomenda" "Votre commande";
    Discount: "Discount" "Rabatt" "Descuento" "Desconto" "Remise";
    Delivery: "Delivery" "Lieferung" "Entrega" "Entrega" "Livraison";
    Service: "Service fee" "Servicegebühr" "Gastos de servicio" "Taxa de serviço"
        "Frais de service";
    SmallOrder: "Small order fee" "Mindermengenzuschlag" "Recargo por pedido pequeño"
        "Taxa de encomenda pequena" "Frais de petite commande";
    OrderNow: "Order now" "Jetzt bestellen" "Pedir ahora" "Encomendar" "Commander";
    Hours: "Opening hours" "Öffnungszeiten" "Horario" "Horário" "Horaires";
    Closed: "closed" "geschlossen" "cerrado" "fechado" "fermé";
    Weekdays: "Mon Tue Wed Thu Fri Sat Sun" "Mo Di Mi Do Fr Sa So" "lun mar mié jue vie sáb dom"
        "seg ter qua qui sex sáb dom" "lun mar mer jeu ven sam dim";
    NoPage: "This restaurant takes no orders here. Please check the link, or ask there."
        "Dieses Restaurant nimmt hier keine Bestellungen an. Bitte den Link prüfen oder nachfragen."
        "Este restaurante no acepta pedidos aquí. Revise el enlace o pregunte allí."
        "Este restaurante não aceita encomendas aqui. Verifique a ligação ou pergunte lá."
        "Ce restaurant ne prend pas de commandes ici. Vérifiez le lien ou contactez-le.";
    Customer: "Customer" "Kunde" "Cliente" "Cliente" "Client";
    AtDoor: "I am at your door." "Ich stehe vor Ihrer Tür." "Estoy en su puerta."
        "Estou à sua porta." "Je suis devant votre porte.";
    BackEntrance: "I am at the back entrance." "Ich bin am Hintereingang."
        "Estoy en la entrada trasera." "Estou na entrada das traseiras."
        "Je suis à l'entrée de derrière.";
    CannotFind: "I cannot find the entrance." "Ich finde den Eingang nicht."
        "No encuentro la entrada." "Não encontro a entrada." "Je ne trouve pas l'entrée.";
    RunningLate: "It will take a little longer." "Es dauert etwas länger." "Tardará un poco más."
        "Vai demorar um pouco mais." "Ce sera un peu plus long.";
    ComingDown: "I am coming." "Ich komme." "Ya voy." "Já vou." "J'arrive.";
    BellBroken: "The bell does not work." "Die Klingel geht nicht." "El timbre no funciona."
        "A campainha não funciona." "La sonnette ne marche pas.";
    PleaseCall: "Please call." "Bitte anrufen." "Llame, por favor." "Ligue, por favor."
        "Merci d'appeler.";
    Understood: "All right." "Alles klar." "De acuerdo." "Combinado." "Entendu.";
    AccountBan: "Account banned" "Konto gesperrt" "Cuenta bloqueada" "Conta bloqueada"
        "Compte bloqué";
    RestaurantBan: "Restaurant banned" "Restaurant gesperrt" "Restaurante bloqueado"
        "Restaurante bloqueado" "Restaurant bloqué";
    CourierBan: "Banned from delivering" "Für Lieferungen gesperrt" "Bloqueo para repartir"
        "Bloqueio das entregas" "Exclusion des livraisons";
    DeviceBan: "Device blocked for orders" "Gerät für Bestellungen gesperrt"
        "Dispositivo bloqueado para pedidos" "Dispositivo bloqueado para encomendas"
        "Appareil bloqué pour les commandes";
    CardBan: "Card blocked for orders" "Karte für Bestellungen gesperrt"
        "Tarjeta bloqueada para pedidos" "Cartão bloqueado para encomendas"
        "Carte bloquée pour les commandes";
    Quarantine: "No new offers" "Keine neuen Angebote" "Sin ofertas nuevas" "Sem novas ofertas"
        "Plus de nouvelles offres";
    PayWithheld: "Pay withheld" "Vergütung einbehalten" "Pago retenido" "Pagamento retido"
        "Rémunération retenue";
    ContentHidden: "Content hidden" "Inhalt ausgeblendet" "Contenido ocultado" "Conteúdo ocultado"
        "Contenu masqué";
    OrderRefused: "Order refused" "Bestellung abgelehnt" "Pedido rechazado" "Encomenda recusada"
        "Commande refusée";
    Allergens:
        "gluten, crustaceans, eggs, fish, peanuts, soya, milk, nuts, celery, mustard, sesame, \
            sulphites, lupin, molluscs"
        "Gluten, Krebstiere, Eier, Fisch, Erdnüsse, Soja, Milch, Schalenfrüchte, Sellerie, \
            Senf, Sesam, Sulfite, Lupinen, Weichtiere"
        "gluten, crustáceos, huevo, pescado, cacahuetes, soja, leche, frutos de cáscara, apio, \
            mostaza, sésamo, sulfitos, altramuces, moluscos"
        "glúten, crustáceos, ovos, peixe, amendoins, soja, leite, frutos de casca rija, aipo, \
            mostarda, sésamo, sulfitos, tremoço, moluscos"
        "gluten, crustacés, œufs, poisson, arachides, soja, lait, fruits à coque, céleri, \
            moutarde, sésame, sulfites, lupin, mollusques";
    Contains: "Contains {allergens}." "Enthält {allergens}." "Contiene {allergens}."
        "Contém {allergens}." "Contient : {allergens}.";
    NoAllergens: "No allergens, says the restaurant." "Laut Restaurant ohne Allergene."
        "Sin alérgenos, según el restaurante." "Sem alergénios, segundo o restaurante."
        "Sans allergènes, selon le restaurant.";
    AllergensUnknown: "Allergens not stated." "Angaben zu Allergenen fehlen."
        "Falta la información sobre alérgenos." "Falta a informação sobre alergénios."
        "Allergènes non renseignés.";
    OpenNow: "Open now" "Jetzt geöffnet" "Abierto ahora" "Aberto agora" "Ouvert";
    OpenAllDay: "Open all day" "Durchgehend geöffnet" "Abierto todo el día" "Aberto todo o dia"
        "Ouvert toute la journée";
    ClosedNow: "Closed now" "Jetzt geschlossen" "Cerrado ahora" "Fechado agora" "Fermé";
    DeliveryFrom: "Delivery from" "Lieferung ab" "Entrega desde" "Entrega desde" "Livraison dès";
    PickupOnly: "Pickup only" "Nur Abholung" "Solo recogida" "Só levantamento"
        "À emporter seulement";
    Minimum: "Minimum order" "Mindestbestellwert" "Pedido mínimo" "Encomenda mínima"
        "Commande minimum";
    Bag: "Bag" "Tüte" "Bolsa" "Saco" "Sac";
    Tax: "Tax" "Steuer" "Impuestos" "Imposto" "Taxes";
    TaxIncluded: "Tax included" "Enthaltene Steuer" "Impuestos incluidos" "Imposto incluído"
        "Taxes incluses";
    Tip: "Tip" "Trinkgeld" "Propina" "Gorjeta" "Pourboire";
    Total: "Total" "Gesamt" "Total" "Total" "Total";
    CustomerApp: "Food delivery" "Essen bestellen" "Comida a domicilio" "Entrega de comida"
        "Livraison de repas";
    KitchenApp: "Kitchen" "Küche" "Cocina" "Cozinha" "Cuisine";
    CourierApp: "Courier" "Kurier" "Repartidor" "Estafeta" "Coursier";
    DeskApp: "Desk" "Leitstelle" "Central" "Central" "Central";
    OrderFood: "Order food from restaurants in your city"
        "Bestellen Sie Essen bei Restaurants in Ihrer Stadt"
        "Pida comida a los restaurantes de su ciudad"
        "Encomende comida dos restaurantes da sua cidade"
        "Commandez auprès des restaurants de votre ville";
    CodeTitle: "Your code" "Ihr Code" "Tu código" "O seu código" "Votre code";
    CodeText: "{code} is your code. It is good for 5 minutes. Give it to nobody, not even to us."
        "{code} ist Ihr Code. Er gilt 5 Minuten. Geben Sie ihn niemandem, auch uns nicht."
        "{code} es tu código. Vale 5 minutos. No se lo des a nadie, tampoco a nosotros."
        "{code} é o seu código. Vale 5 minutos. Não o dê a ninguém, nem a nós."
        "{code} est votre code, valable 5 minutes. Ne le donnez à personne, même pas à nous.";
    AccountExists: "You have an account already: log in, or ask for a new password."
        "Sie haben schon ein Konto: Melden Sie sich an, oder setzen Sie das Passwort neu."
        "Ya tienes una cuenta: entra, o pide una contraseña nueva."
        "Já tem uma conta: entre, ou peça uma nova palavra-passe."
        "Vous avez déjà un compte : connectez-vous, ou demandez un nouveau mot de passe.";
    LoginChanged: "Your login has changed" "Ihre Anmeldung wurde geändert" "Tu acceso ha cambiado"
        "O seu acesso mudou" "Votre connexion a changé";
    ContactChanged: "The phone number or e-mail address of your account has changed."
        "Die Telefonnummer oder E-Mail-Adresse Ihres Kontos wurde geändert."
        "El teléfono o el correo de tu cuenta ha cambiado."
        "O telefone ou o e-mail da sua conta mudou."
        "Le téléphone ou l'e-mail de votre compte a changé.";
    FactorChanged: "The second factor of your account has changed."
        "Der zweite Faktor Ihres Kontos wurde geändert."
        "El segundo factor de tu cuenta ha cambiado." "O segundo fator da sua conta mudou."
        "Le second facteur de votre compte a changé.";
    LoginRecovered: "Your password and second factor were reset on the server."
        "Ihr Passwort und Ihr zweiter Faktor wurden am Server zurückgesetzt."
        "Tu contraseña y tu segundo factor se han restablecido en el servidor."
        "A sua palavra-passe e o segundo fator foram repostos no servidor."
        "Votre mot de passe et votre second facteur ont été réinitialisés sur le serveur.";
    LoginAdvice: "If you did not ask for this, contact support now."
        "Wenn Sie das nicht wollten, wenden Sie sich sofort an den Support."
        "Si no lo has pedido, avisa ya a soporte." "Se não o pediu, contacte já o apoio."
        "Si vous ne l'avez pas demandé, contactez vite l'assistance.";
    TestTitle: "Test" "Test" "Prueba" "Teste" "Test";
    TestText: "This is a test. Messages reach you here."
        "Dies ist ein Test. Nachrichten erreichen Sie hier."
        "Esto es una prueba. Los mensajes te llegan aquí."
        "Isto é um teste. As mensagens chegam-lhe aqui."
        "Ceci est un test. Les messages vous parviennent ici.";
    Invitation: "you are invited to the restaurant's account. Log in with a code:"
        "Sie sind zum Konto des Restaurants eingeladen. Mit Code anmelden:"
        "le invitamos a la cuenta del restaurante. Entre con un código:"
        "tem um convite para a conta do restaurante. Entre com um código:"
        "rejoignez le compte du restaurant. Connectez-vous avec un code :";
    Since: "Since" "Seit" "Desde" "Desde" "Depuis le";
    Until: "until" "bis" "hasta" "até" "jusqu'au";
    StillOpen: "Still open:" "Noch offen:" "Sigue pendiente:" "Ainda por resolver:"
        "Toujours en cours :";
    Solved: "Solved:" "Behoben:" "Resuelto:" "Resolvido:" "Résolu :";
    DecimalMark: "." "," "," "," ",";
    ThousandsMark: "," "." "." "." " ";
    Amount: "{currency}{amount}" "{amount} {currency}" "{amount} {currency}" "{amount} {currency}"
        "{amount} {currency}";
}

impl Label {
    /// Returns the label in a language.
    pub fn text(self, language: &Wording) -> &str {
        language.text(&format!("label.{self:?}"), |it| self.built_in(it))
    }

    /// Returns the pack's translation. `None` if the built-in label applies.
    pub(super) fn own(self, language: &Wording) -> Option<&str> {
        language.own(&format!("label.{self:?}"), self.built_in(Language::En))
    }

    /// Returns the items of a label that is a list.
    pub fn items(self, language: &Wording) -> Vec<&str> {
        let both = self.named(Language::En).into_iter().zip(self.named(language.base));
        both.map(|((name, english), (_, base))| language.own(&name, english).unwrap_or(base))
            .collect()
    }

    /// Names the label for packs. Each item of a list is a text of its own there.
    fn named(self, language: Language) -> Vec<(String, &'static str)> {
        let lists = [(Self::Weekdays, " "), (Self::Allergens, ", ")];
        let Some((_, between)) = lists.into_iter().find(|it| it.0 == self) else {
            return vec![(format!("label.{self:?}"), self.built_in(language))];
        };
        let names = self.built_in(Language::En).split(between);
        let names = names.map(|item| format!("label.{self:?}_{item}"));
        names.zip(self.built_in(language).split(between)).collect()
    }

    /// Lists all labels with their names in packs.
    pub(super) fn all(language: Language) -> impl Iterator<Item = (String, &'static str)> {
        Self::ALL.iter().flat_map(move |label| label.named(language))
    }

    /// Title of a legal page.
    pub fn of_page(page: LegalPage) -> Self {
        match page {
            LegalPage::Terms => Self::Terms,
            LegalPage::Privacy => Self::Privacy,
            LegalPage::Imprint => Self::Imprint,
        }
    }
}
