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
