//! Rows of the accountant's tables, in the city's language and number format.

use crate::Sheet;
use crate::pdf::locale::Locale;
use crate::pdf::words::{self, Phrase};
use crate::pdf::{heading, tables};
use domain::calendar::LocalDate;
use domain::city::Seller;
use domain::ledger::{Holder, LedgerEntry, Posting, PostingKind};
use domain::money::{Currency, Money};
use domain::paper::{Paper, PaperSubject};

const JOURNAL: Phrase = &[
    "Date;Entry;Papers;Rates;Order;Account;Account name;Party;Purpose;Debit;Credit;Currency",
    "Datum;Buchung;Belege;Sätze;Bestellung;Konto;Kontoname;Partner;Zweck;Soll;Haben;Währung",
    "Fecha;Asiento;Documentos;Tipos;Pedido;Cuenta;Nombre;Tercero;Concepto;Debe;Haber;Moneda",
    "Date;Écriture;Pièces;Taux;Commande;Compte;Intitulé;Tiers;Libellé;Débit;Crédit;Devise",
    "Data;Lançamento;Documentos;Taxas;Pedido;Conta;Nome;Terceiro;Motivo;Débito;Crédito;Moeda",
];
const PAPERS: Phrase = &[
    "Date;Number;Kind;Own;Issuer;Recipient;VAT ID;Order;Corrects;Rate;Net;Tax;Gross",
    "Datum;Nummer;Art;Eigen;Von;An;USt-IdNr.;Bestellung;Korrigiert;Satz;Netto;Steuer;Brutto",
    "Fecha;Número;Clase;Propio;Emisor;Destinatario;NIF;Pedido;Rectifica;Tipo;Base;Cuota;Total",
    "Date;Numéro;Nature;Propre;Émetteur;Destinataire;N° TVA;Commande;Rectifie;Taux;HT;TVA;TTC",
    "Data;Número;Tipo;Próprio;Emitente;Destinatário;NIF;Pedido;Retifica;Taxa;Base;IVA;Total",
];
const PAYOUTS: Phrase = &[
    "Date;Statement;Payout;Recipient;Bank account;Amount;Paid on",
    "Datum;Beleg;Auszahlung;Empfänger;Bankkonto;Betrag;Bezahlt am",
    "Fecha;Liquidación;Pago;Destinatario;Cuenta bancaria;Importe;Pagado el",
    "Date;Relevé;Versement;Destinataire;Compte bancaire;Montant;Payé le",
    "Data;Extrato;Pagamento;Destinatário;Conta bancária;Valor;Pago em",
];

/// Writes a rate in millionths as a percentage with a decimal point: `5.5`.
pub fn percent(millionths: i64) -> String {
    let text = format!("{}.{:04}", millionths / 10_000, millionths % 10_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Language and formats of the tables.
#[derive(Clone, Copy, Debug)]
pub struct Tables(Locale);

impl Tables {
    /// Chooses the formats by a BCP 47 tag.
    pub fn new(language: &str, currency: Currency) -> Self {
        let mut locale = Locale::new(language, currency);
        // These languages have English words here, but their spreadsheets read decimal commas.
        let with_comma = "bg ca cs da el et eu fi gl hr hu it lt lv nb nl no pl ro sk sl sv tr";
        if with_comma.split(' ').any(|it| language.split('-').next() == Some(it)) {
            locale.point = ',';
        }
        Self(locale)
    }

    /// Separator of cells that the local spreadsheets expect.
    pub fn separator(self) -> &'static str {
        if self.0.point == ',' { ";" } else { "," }
    }

    /// Heads of the journal, of the papers and of the payouts.
    pub fn heads(self) -> [Vec<String>; 3] {
        [JOURNAL, PAPERS, PAYOUTS].map(|it| self.0.word(it).split(';').map(str::to_owned).collect())
    }

    fn number(self, plain: &str) -> String {
        plain.replace('.', &self.0.point.to_string())
    }

    fn amount(self, amount: i64) -> String {
        self.number(&Money(amount).in_units(self.0.currency()))
    }

    /// Row of a posting. `papers` has the numbers and the rates of its entry's papers.
    pub fn posting(
        self,
        (date, entry): (LocalDate, &LedgerEntry),
        posting: &Posting,
        party: &str,
        papers: &(Vec<String>, Vec<i64>),
    ) -> Vec<String> {
        let ((account, name), amount) = (account(posting), posting.amount.0);
        let side = |amount: i64| if amount > 0 { self.amount(amount) } else { String::new() };
        let rates: Vec<_> = papers.1.iter().map(|it| self.0.rate(*it)).collect();
        vec![
            self.0.date(date),
            format!("B{}-{}", entry.index, entry.number),
            papers.0.join(" "),
            rates.join(" "),
            entry.order_id.map(|id| id.to_string()).unwrap_or_default(),
            account.to_string(),
            self.0.word(name).to_owned(),
            party.to_owned(),
            self.0.word(purpose(posting.kind)).to_owned(),
            side(amount),
            side(-amount),
            self.0.currency().to_owned(),
        ]
    }

    /// Rows of a paper, one for each rate.
    pub fn paper(self, Sheet { paper, recipient, .. }: &Sheet<'_>) -> Vec<Vec<String>> {
        let to = recipient.clone().unwrap_or_default();
        let order = if let PaperSubject::Order { order_id, .. } = paper.subject {
            order_id.to_string()
        } else {
            String::new()
        };
        let row = |(rate, (net, tax)): (Option<i64>, (Money, Money))| {
            vec![
                self.0.date(paper.date),
                paper.number().unwrap_or_default(),
                self.0.word(heading::title(paper)).to_owned(),
                u8::from(paper.seller == Seller::Platform).to_string(),
                paper.issuer.name.clone(),
                to.name.clone(),
                to.vat_id.clone(),
                order.clone(),
                paper.corrects.as_ref().map(|it| it.number.clone()).unwrap_or_default(),
                rate.map(|it| self.number(&percent(it))).unwrap_or_default(),
                self.amount(net.0),
                self.amount(tax.0),
                self.amount(net.0 + tax.0),
            ]
        };
        paper.taxes().into_iter().map(row).collect()
    }

    /// Row of a statement, with its payout's id, recipient and account.
    pub fn payout(
        self,
        paper: &Paper,
        [id, name, account]: [String; 3],
        paid: Option<LocalDate>,
    ) -> Vec<String> {
        vec![
            self.0.date(paper.date),
            paper.number().unwrap_or_default(),
            id,
            name,
            account,
            self.amount(paper.total().0),
            paid.map(|it| self.0.date(it)).unwrap_or_default(),
        ]
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the others have the words of statements")]
fn purpose(kind: PostingKind) -> Phrase {
    match kind {
        PostingKind::Tax => &["VAT", "Umsatzsteuer", "IVA", "TVA", "IVA"],
        PostingKind::Payout => words::PAYOUT_ID,
        PostingKind::Cash => words::CASH,
        PostingKind::Coupon => &["Coupons", "Gutscheine", "Cupones", "Bons", "Cupões"],
        _ => tables::earning(kind, false, false),
    }
}

/// Number and name of a posting's account. Accountants map the numbers once, so none may change.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other purposes share one account")]
fn account(posting: &Posting) -> (u16, Phrase) {
    match posting.holder {
        Holder::Till => (1000, &["Till", "Kasse", "Caja", "Caisse", "Caixa"]),
        Holder::CourierCash(_) => (
            1010,
            &[
                "Cash with couriers",
                "Bargeld bei Kurieren",
                "Efectivo de repartidores",
                "Espèces des coursiers",
                "Dinheiro com estafetas",
            ],
        ),
        Holder::Bank => (1200, &["Bank", "Bank", "Banco", "Banque", "Banco"]),
        Holder::Gateway => (
            1210,
            &["Payment provider", "Zahlungsdienst", "Pasarela de pago", "Prestataire", "Prestador"],
        ),
        Holder::Disputed => {
            (1220, &["Disputes", "Rückbuchungen", "Disputas", "Litiges", "Disputas"])
        }
        Holder::InTransit => {
            (1360, &["In transit", "Geldtransit", "En tránsito", "En transit", "Em trânsito"])
        }
        Holder::Customer(_) => (1400, &["Customers", "Kunden", "Clientes", "Clients", "Clientes"]),
        Holder::Restaurant(_) => {
            (1600, &["Restaurants", "Restaurants", "Restaurantes", "Restaurants", "Restaurantes"])
        }
        Holder::Courier(_) => {
            (1610, &["Couriers", "Kuriere", "Repartidores", "Coursiers", "Estafetas"])
        }
        Holder::RefundsOwed => {
            (1700, &["Refunds", "Erstattungen", "Reembolsos", "Remboursements", "Reembolsos"])
        }
        Holder::Tax => (1770, &["VAT", "Umsatzsteuer", "IVA", "TVA", "IVA"]),
        Holder::Platform => {
            let number = match posting.kind {
                PostingKind::DeliveryBase => 3100,
                PostingKind::Distance => 3110,
                PostingKind::CallOut => 3120,
                PostingKind::Coupon => 4600,
                PostingKind::Loss => 4700,
                PostingKind::Commission => 8100,
                PostingKind::DeliveryFee => 8200,
                PostingKind::Fees => 8210,
                PostingKind::CourierFee => 8220,
                PostingKind::Refund => 8700,
                _ => return (4900, words::WITHOUT_ORDER),
            };
            (number, purpose(posting.kind))
        }
    }
}
