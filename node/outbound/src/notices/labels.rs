//! Short labels in every language, for e-mails and for the pages that a node writes itself.

use super::placeholders::Language;
use domain::company::LegalPage;

macro_rules! labels {
    ($($label:ident: $en:literal $de:literal $es:literal $pt:literal $fr:literal;)*) => {
        /// A translated label.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Label {
            $(#[doc = $en] $label,)*
        }

        impl Label {
            /// Returns the label in a language.
            pub fn text(self, language: Language) -> &'static str {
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
}

impl Label {
    /// Title of a legal page.
    pub fn of_page(page: LegalPage) -> Self {
        match page {
            LegalPage::Terms => Self::Terms,
            LegalPage::Privacy => Self::Privacy,
            LegalPage::Imprint => Self::Imprint,
        }
    }
}
