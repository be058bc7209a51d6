//! Rows of the accountant's tables, in the city's language and number format.

use crate::Sheet;
use crate::pdf::locale::Locale;
use crate::pdf::words::{self, Phrase};
use crate::pdf::{heading, tables};
use domain::calendar::LocalDate;
use domain::city::Seller;
use domain::ledger::{Holder, LedgerEntry, Posting, PostingKind};
use domain::money::{Currency, Money};
use domain::order::Order;
use domain::paper::{LineItem, Paper, PaperLine, PaperSubject};
use std::collections::BTreeMap;
use std::sync::Arc;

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
pub struct Tables(Locale<'static>);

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

    /// Rows of a posting, one for each rate. `papers` were issued with its entry.
    pub fn posting(
        self,
        (date, entry): (LocalDate, &LedgerEntry),
        posting: &Posting,
        party: &str,
        (papers, order): (&[Arc<Paper>], Option<&Order>),
    ) -> Vec<Vec<String>> {
        let (account, name) = account(posting);
        let side = |amount: i64| if amount > 0 { self.amount(amount) } else { String::new() };
        let numbers = Vec::from_iter(papers.iter().filter_map(|it| it.number())).join(" ");
        let row = |(rate, amount): (Option<i64>, i64)| {
            vec![
                self.0.date(date),
                format!("B{}-{}", entry.index, entry.number),
                numbers.clone(),
                rate.map(|it| self.0.rate(it)).unwrap_or_default(),
                entry.order_id.map(|id| id.to_string()).unwrap_or_default(),
                account.to_string(),
                self.0.word(name).to_owned(),
                party.to_owned(),
                self.0.word(purpose(posting.kind)).to_owned(),
                side(amount),
                side(-amount),
                self.0.currency().to_owned(),
            ]
        };
        by_rate(posting, papers, order).into_iter().map(row).collect()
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

/// Returns whether a posting is a charge to a restaurant, whose rate only its order knows.
pub fn is_charge(posting: &Posting) -> bool {
    use PostingKind as Kind;
    matches!(
        posting.kind,
        Kind::Commission | Kind::CommissionTax | Kind::CourierFee | Kind::CourierFeeTax
    )
}

/// Divides a posting by tax rate. An amount that the papers do not explain stays whole, and has a
/// rate only if they have just one.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other purposes have no rate")]
fn by_rate(
    posting: &Posting,
    papers: &[Arc<Paper>],
    order: Option<&Order>,
) -> Vec<(Option<i64>, i64)> {
    use PostingKind as Kind;
    let whole = |rate| vec![(rate, posting.amount.0)];
    let is_meant = |line: &&PaperLine| match posting.kind {
        Kind::Dishes => matches!(line.item, LineItem::Dish(_)),
        Kind::DeliveryFee => line.item == LineItem::DeliveryFee,
        Kind::Fees => line.item == LineItem::OtherFees,
        _ => true,
    };
    let sellers: &[Option<Seller>] = match (posting.kind, posting.holder) {
        (Kind::Commission | Kind::CommissionTax, _) => {
            return whole(order.and_then(|it| Some(it.commission_tax.as_ref()?.millionths)));
        }
        (Kind::CourierFee | Kind::CourierFeeTax, _) => {
            return whole(order.and_then(|it| Some(it.kind.hire.as_ref()?.fee.millionths)));
        }
        (_, Holder::Tax) => &[Some(Seller::Platform)],
        (Kind::Tax, Holder::Restaurant(_)) => &[Some(Seller::Restaurant)],
        (Kind::Tax, _) => &[Some(Seller::Restaurant), None],
        (Kind::Dishes | Kind::DeliveryFee | Kind::Fees | Kind::Refund, _) => &[None],
        _ => return whole(None),
    };
    let is_tax = posting.kind == Kind::Tax || posting.holder == Holder::Tax;
    let mut sums = BTreeMap::<_, i64>::new();
    for seller in sellers {
        sums.clear();
        let own = papers.iter().filter(|paper| seller.is_none_or(|it| it == paper.seller));
        for line in own.flat_map(|paper| &paper.lines).filter(is_meant) {
            *sums.entry(line.millionths).or_default() +=
                if is_tax { line.tax.0 } else { line.net.0 };
        }
        sums.retain(|_, sum| *sum != 0);
        let total: i64 = sums.values().sum();
        if total != 0 && total.abs() == posting.amount.0.abs() {
            let sign = posting.amount.0 / total;
            return sums.into_iter().map(|(rate, sum)| (rate, sum * sign)).collect();
        }
    }
    whole(sums.keys().next().copied().flatten().filter(|_| sums.len() == 1))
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
