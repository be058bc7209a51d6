//! Texts of papers in all languages.

/// A text in the languages of [`LANGUAGE`]. Each `{}` is the place of a value.
pub(crate) type Phrase = &'static [&'static str; 5];

pub(crate) const LANGUAGE: Phrase = &["en", "de", "es", "fr", "pt"];

// Titles.
pub(crate) const RECEIPT: Phrase = &["Receipt", "Beleg", "Recibo", "Reçu", "Recibo"];
pub(crate) const RECEIPT_AND_INVOICE: Phrase =
    &["Receipt and invoice", "Rechnung", "Factura", "Facture", "Fatura"];
pub(crate) const CREDIT_NOTE: Phrase =
    &["Credit note", "Erstattungsbeleg", "Nota de abono", "Avoir", "Nota de crédito"];
pub(crate) const CORRECTING_INVOICE: Phrase = &[
    "Credit note",
    "Rechnungskorrektur",
    "Factura rectificativa",
    "Facture d’avoir",
    "Nota de crédito",
];
pub(crate) const CANCELLATION: Phrase = &[
    "Credit note cancellation",
    "Storno einer Erstattung",
    "Anulación de abono",
    "Annulation d’avoir",
    "Anulação de crédito",
];
pub(crate) const COMMISSION_INVOICE: Phrase = &[
    "Commission invoice",
    "Provisionsrechnung",
    "Factura de comisiones",
    "Facture de commission",
    "Fatura de comissões",
];
pub(crate) const COMMISSION_SUMMARY: Phrase = &[
    "Commission summary",
    "Provisionsübersicht",
    "Resumen de comisiones",
    "Relevé de commission",
    "Resumo de comissões",
];
pub(crate) const STATEMENT: Phrase = &[
    "Payout statement",
    "Auszahlungsübersicht",
    "Liquidación",
    "Relevé de versement",
    "Extrato de pagamento",
];

// Parties and facts.
pub(crate) const RECIPIENT: Phrase =
    &["Issued to", "Empfänger", "Destinatario", "Destinataire", "Destinatário"];
pub(crate) const VAT_ID: Phrase =
    &["VAT ID: {}", "USt-IdNr.: {}", "NIF: {}", "N° de TVA\u{A0}: {}", "NIF: {}"];
pub(crate) const NUMBER: Phrase = &["Number", "Nummer", "Número", "Numéro", "Número"];
pub(crate) const DATE: Phrase = &["Date", "Datum", "Fecha", "Date", "Data"];
pub(crate) const CORRECTS: Phrase =
    &["Corrects", "Korrigiert", "Rectifica", "Rectifie", "Retifica"];
pub(crate) const CANCELS: Phrase = &["Cancels", "Storniert", "Anula", "Annule", "Anula"];
pub(crate) const DATED: Phrase = &["of {}", "vom {}", "del {}", "du {}", "de {}"];
pub(crate) const ORDER: Phrase = &["Order", "Bestellung", "Pedido", "Commande", "Pedido"];
pub(crate) const ORDER_ID: Phrase =
    &["Order ID", "Bestell-ID", "ID del pedido", "ID commande", "ID do pedido"];
pub(crate) const PAYMENT: Phrase =
    &["Payment", "Zahlungsart", "Forma de pago", "Paiement", "Pagamento"];
pub(crate) const CASH: Phrase = &["Cash", "Bar", "Efectivo", "Espèces", "Dinheiro"];
pub(crate) const CARD: Phrase = &["Card", "Karte", "Tarjeta", "Carte", "Cartão"];
pub(crate) const MONTH: Phrase = &["Month", "Monat", "Mes", "Mois", "Mês"];
pub(crate) const PERIOD: Phrase = &["Period", "Zeitraum", "Periodo", "Période", "Período"];
pub(crate) const FROM_TO: Phrase =
    &["{} to {}", "{} bis {}", "del {} al {}", "du {} au {}", "de {} a {}"];
pub(crate) const UP_TO: Phrase = &["up to {}", "bis {}", "hasta el {}", "jusqu’au {}", "até {}"];
pub(crate) const PAYOUT_ID: Phrase = &["Payout", "Auszahlung", "Pago", "Versement", "Pagamento"];
pub(crate) const REASON: Phrase = &["Reason", "Grund", "Motivo", "Motif", "Motivo"];
pub(crate) const PAGE: Phrase =
    &["Page {} of {}", "Seite {} von {}", "Página {} de {}", "Page {} sur {}", "Página {} de {}"];

// Notices.
pub(crate) const NO_INVOICE: Phrase = &[
    "This document is not a tax invoice.",
    "Dieses Dokument ist keine Rechnung im steuerlichen Sinn.",
    "Este documento no es una factura.",
    "Ce document n’est pas une facture.",
    "Este documento não serve de fatura.",
];
pub(crate) const ONLY_A_STATEMENT: Phrase = &[
    "It shows how your payout was calculated.",
    "Es zeigt, wie Ihre Auszahlung berechnet wurde.",
    "Muestra cómo se ha calculado su pago.",
    "Il détaille le calcul de votre versement.",
    "Mostra como foi calculado o seu pagamento.",
];
pub(crate) const DETAILS_MISSING: Phrase = &[
    "The legal name, address or VAT ID of a business was missing.",
    "Firmenname, Anschrift oder USt-IdNr. eines Unternehmens fehlte.",
    "Faltaba la razón social, la dirección o el NIF de una empresa.",
    "Il manquait la raison sociale, l’adresse ou le numéro de TVA d’une entreprise.",
    "Faltava a denominação social, o endereço ou o NIF de uma empresa.",
];
pub(crate) const OTHER_SYSTEM: Phrase = &[
    "Tax invoices are issued separately, by another system.",
    "Rechnungen werden gesondert mit einem anderen System ausgestellt.",
    "Las facturas se emiten por separado, con otro sistema.",
    "Les factures sont émises séparément, par un autre système.",
    "As faturas são emitidas em separado, por outro sistema.",
];
pub(crate) const BEFORE_NUMBERING: Phrase = &[
    "The order ended before receipts were numbered.",
    "Die Bestellung endete, bevor Belege nummeriert wurden.",
    "El pedido terminó antes de que se numeraran los recibos.",
    "La commande s’est terminée avant la numérotation des reçus.",
    "O pedido terminou antes de os recibos serem numerados.",
];
pub(crate) const PLATFORM_SELLS: Phrase = &[
    "The commission is for food that the platform sold in its own name.",
    "Die Provision betrifft Speisen, die die Plattform im eigenen Namen verkauft hat.",
    "La comisión corresponde a comida que la plataforma vendió en nombre propio.",
    "La commission porte sur des plats que la plateforme a vendus en son nom.",
    "A comissão diz respeito a comida que a plataforma vendeu em nome próprio.",
];

// Remarks.
pub(crate) const ISSUED_BY: Phrase = &[
    "Issued by {} in the name of the seller.",
    "Ausgestellt von {} im Namen des Verkäufers.",
    "Emitido por {} en nombre del vendedor.",
    "Émis par {} au nom du vendeur.",
    "Emitido por {} em nome do vendedor.",
];
pub(crate) const PREPARED_BY: Phrase = &[
    "Order prepared by the restaurant {}.",
    "Bestellung zubereitet vom Restaurant {}.",
    "Pedido preparado por el restaurante {}.",
    "Commande préparée par le restaurant {}.",
    "Pedido preparado pelo restaurante {}.",
];
pub(crate) const SUPPLIED: Phrase = &[
    "Date of supply",
    "Leistungsdatum",
    "Fecha de operación",
    "Date de la vente",
    "Data da operação",
];
pub(crate) const DATE_OF_SUPPLY: Phrase = &[
    "The date of supply is the date of this invoice.",
    "Das Leistungsdatum entspricht dem Rechnungsdatum.",
    "La fecha de la operación es la de esta factura.",
    "La date de la vente est celle de cette facture.",
    "A data da operação é a desta fatura.",
];
pub(crate) const REFUND_RETURNED: Phrase = &[
    "The bank returned the refund, so this document cancels the earlier credit note.",
    "Die Bank hat die Erstattung zurückgegeben. Dieses Dokument storniert den Beleg dafür.",
    "El banco devolvió el reembolso, por lo que este documento anula el abono anterior.",
    "La banque a retourné le remboursement. Ce document annule donc l’avoir précédent.",
    "O banco devolveu o reembolso, pelo que este documento anula a nota de crédito anterior.",
];
pub(crate) const ALREADY_DEDUCTED: Phrase = &[
    "This amount was already deducted from your payouts. Please do not pay it again.",
    "Dieser Betrag wurde bereits mit Ihren Auszahlungen verrechnet. Bitte nicht überweisen.",
    "Este importe ya se ha descontado de sus liquidaciones. No lo pague de nuevo.",
    "Ce montant a déjà été déduit de vos versements. Merci de ne pas le régler à nouveau.",
    "Este valor já foi deduzido dos seus pagamentos. Não o pague novamente.",
];

// Tables. The place in a column's title is for the currency.
pub(crate) const DESCRIPTION: Phrase =
    &["Description", "Bezeichnung", "Descripción", "Désignation", "Descrição"];
pub(crate) const QUANTITY: Phrase = &["Qty", "Menge", "Cant.", "Qté", "Qtd."];
pub(crate) const UNIT_NET: Phrase =
    &["Unit net", "Stück netto", "Precio neto", "P.U. HT", "Unit. líq."];
pub(crate) const NET: Phrase = &["Net", "Netto", "Base", "HT", "Líquido"];
pub(crate) const RATE: Phrase = &["Rate", "Satz", "Tipo", "Taux", "Taxa"];
pub(crate) const TAX: Phrase = &["Tax", "USt.", "IVA", "TVA", "IVA"];
pub(crate) const GROSS: Phrase = &["Gross {}", "Brutto {}", "Total {}", "TTC {}", "Total {}"];
pub(crate) const AMOUNT: Phrase =
    &["Amount {}", "Betrag {}", "Importe {}", "Montant {}", "Valor {}"];
pub(crate) const TAX_RATE: Phrase =
    &["Tax rate", "Steuersatz", "Tipo de IVA", "Taux de TVA", "Taxa de IVA"];
pub(crate) const NO_TAX: Phrase = &["No tax", "Ohne USt.", "Sin IVA", "Sans TVA", "Sem IVA"];
pub(crate) const AFTER_DISCOUNT: Phrase = &[
    "after a coupon discount of {}",
    "nach Gutscheinrabatt von {}",
    "tras un descuento por cupón de {}",
    "après une remise par coupon de {}",
    "após um desconto promocional de {}",
];
pub(crate) const TOTAL: Phrase = &["Total", "Gesamtbetrag", "Total", "Total", "Total"];
pub(crate) const TIP: Phrase = &[
    "Tip (not part of the sale)",
    "Trinkgeld (kein Entgelt)",
    "Propina (fuera de la venta)",
    "Pourboire (hors vente)",
    "Gorjeta (fora da venda)",
];
pub(crate) const PAID_BY_PLATFORM: Phrase = &[
    "Paid by the platform (coupon)",
    "Von der Plattform bezahlt (Gutschein)",
    "Pagado por la plataforma (cupón)",
    "Payé par la plateforme (coupon)",
    "Pago pela plataforma (cupão)",
];
pub(crate) const SUM_PAID: Phrase =
    &["Amount paid", "Bezahlt", "Importe pagado", "Montant payé", "Valor pago"];
pub(crate) const SUM_REFUNDED: Phrase = &[
    "Amount refunded",
    "Erstattet",
    "Importe reembolsado",
    "Montant remboursé",
    "Valor reembolsado",
];
pub(crate) const SUM_CANCELLED: Phrase = &[
    "Refund cancelled",
    "Erstattung storniert",
    "Reembolso anulado",
    "Montant annulé",
    "Reembolso anulado",
];
pub(crate) const PAID_OUT: Phrase =
    &["Paid out", "Ausgezahlt", "Importe pagado", "Montant versé", "Valor pago"];

// Lines.
pub(crate) const DELIVERY_FEE: Phrase =
    &["Delivery fee", "Liefergebühr", "Gastos de envío", "Frais de livraison", "Taxa de entrega"];
pub(crate) const OTHER_FEES: Phrase = &[
    "Service and other fees",
    "Service- und sonstige Gebühren",
    "Servicio y otros gastos",
    "Frais de service et autres frais",
    "Taxa de serviço e outras taxas",
];
pub(crate) const COMMISSION: Phrase = &[
    "Commission on orders",
    "Provision auf Bestellungen",
    "Comisión por pedidos",
    "Commission sur les commandes",
    "Comissão sobre pedidos",
];
pub(crate) const COMMISSION_BACK: Phrase = &[
    "Commission returned for refunds",
    "Provision zurück für Erstattungen",
    "Comisión devuelta por reembolsos",
    "Commission restituée sur remboursements",
    "Comissão devolvida por reembolsos",
];
pub(crate) const BROUGHT_FORWARD: Phrase = &[
    "Balance brought forward",
    "Saldovortrag",
    "Saldo anterior",
    "Solde antérieur",
    "Saldo anterior",
];
pub(crate) const CARRIED_FORWARD: Phrase = &[
    "Carried forward to the next payout",
    "Übertrag auf die nächste Auszahlung",
    "Saldo que pasa al próximo pago",
    "Reporté au prochain versement",
    "Saldo que passa para o próximo pagamento",
];
pub(crate) const CASH_KEPT: Phrase = &[
    "Collected cash that you keep as pay",
    "Kassiertes Bargeld, das Sie als Vergütung behalten",
    "Efectivo cobrado que conserva como pago",
    "Espèces encaissées que vous gardez comme rémunération",
    "Dinheiro cobrado que fica consigo como pagamento",
];
pub(crate) const DISHES: Phrase = &[
    "Dishes sold, without tax",
    "Verkaufte Speisen, ohne Steuer",
    "Platos vendidos, sin impuestos",
    "Plats vendus, hors taxes",
    "Pratos vendidos, sem imposto",
];
pub(crate) const COUPONS_BORNE: Phrase = &[
    "Coupon discounts at your cost",
    "Gutscheinrabatte zu Ihren Lasten",
    "Descuentos por cupón a su cargo",
    "Remises par coupon à votre charge",
    "Descontos promocionais a seu cargo",
];
pub(crate) const COUPONS_REPAID: Phrase = &[
    "Coupon discounts paid by the platform",
    "Von der Plattform getragene Gutscheinrabatte",
    "Descuentos por cupón a cargo de la plataforma",
    "Remises par coupon payées par la plateforme",
    "Descontos promocionais pagos pela plataforma",
];
pub(crate) const COMMISSION_TAX: Phrase = &[
    "Tax on the commission",
    "Steuer auf die Provision",
    "Impuesto sobre la comisión",
    "Taxe sur la commission",
    "Imposto sobre a comissão",
];
pub(crate) const DISH_TAX: Phrase = &[
    "Tax on your dishes, which you owe to the tax office",
    "Steuer auf Ihre Speisen, die Sie selbst abführen",
    "Impuesto de sus platos, que usted debe ingresar a Hacienda",
    "Taxe sur vos plats, à reverser par vous au fisc",
    "Imposto sobre os seus pratos, a entregar por si ao fisco",
];
pub(crate) const TIPS: Phrase = &["Tips", "Trinkgelder", "Propinas", "Pourboires", "Gorjetas"];
pub(crate) const DELIVERY_BASE: Phrase = &[
    "Base pay for deliveries",
    "Grundvergütung für Lieferungen",
    "Pago base por entregas",
    "Rémunération de base des livraisons",
    "Pagamento base por entregas",
];
pub(crate) const DISTANCE: Phrase = &[
    "Pay for distance",
    "Vergütung für die Strecke",
    "Pago por distancia",
    "Rémunération de la distance",
    "Pagamento por distância",
];
pub(crate) const ADJUSTMENTS: Phrase =
    &["Adjustments", "Korrekturen", "Ajustes", "Ajustements", "Acertos"];
pub(crate) const CALL_OUTS: Phrase = &[
    "Pay for trips of cancelled orders",
    "Vergütung für Fahrten bei stornierten Bestellungen",
    "Pago por trayectos de pedidos cancelados",
    "Rémunération des trajets de commandes annulées",
    "Pagamento por viagens de pedidos cancelados",
];
pub(crate) const CALL_OUTS_BORNE: Phrase = &[
    "Couriers’ pay for cancelled orders, at your cost",
    "Kurierkosten stornierter Bestellungen zu Ihren Lasten",
    "Pago a repartidores por pedidos cancelados, a su cargo",
    "Coursiers des commandes annulées, à votre charge",
    "Pagamento a estafetas por pedidos cancelados, a seu cargo",
];
pub(crate) const COMPENSATION: Phrase = &[
    "Compensation for cancelled or lost orders",
    "Entschädigung für stornierte oder verlorene Bestellungen",
    "Compensación por pedidos cancelados o perdidos",
    "Indemnité pour commandes annulées ou perdues",
    "Compensação por pedidos cancelados ou perdidos",
];
pub(crate) const CAPTURES: Phrase = &[
    "Online payments",
    "Online-Zahlungen",
    "Pagos en línea",
    "Paiements en ligne",
    "Pagamentos online",
];
pub(crate) const CASH_TAKEN: Phrase = &[
    "Cash that you took or kept",
    "Bargeld, das Sie kassiert oder behalten haben",
    "Efectivo que cobró o conservó",
    "Espèces que vous avez encaissées ou gardées",
    "Dinheiro que cobrou ou guardou",
];
pub(crate) const REFUNDS: Phrase = &[
    "Refunds to customers",
    "Erstattungen an Kunden",
    "Reembolsos a clientes",
    "Remboursements aux clients",
    "Reembolsos a clientes",
];
pub(crate) const DISPUTES: Phrase = &[
    "Disputed card payments",
    "Angefochtene Kartenzahlungen",
    "Pagos con tarjeta disputados",
    "Paiements par carte contestés",
    "Pagamentos com cartão contestados",
];
pub(crate) const DEBTS: Phrase = &[
    "Debts that customers paid later",
    "Nachzahlungen von Kunden",
    "Deudas que los clientes pagaron después",
    "Dettes réglées plus tard par des clients",
    "Dívidas que os clientes pagaram mais tarde",
];
pub(crate) const OTHER_PAYOUTS: Phrase = &[
    "Other payouts",
    "Andere Auszahlungen",
    "Otros pagos",
    "Autres versements",
    "Outros pagamentos",
];

// Numbers and dates.
pub(crate) const PERCENT: Phrase = &["{}%", "{}\u{A0}%", "{}\u{A0}%", "{}\u{A0}%", "{}%"];
pub(crate) const MONTH_OF_YEAR: Phrase = &["{} {}", "{} {}", "{} de {}", "{} {}", "{} de {}"];
pub(crate) const MONTHS: [Phrase; 12] = [
    &["January", "Januar", "enero", "janvier", "janeiro"],
    &["February", "Februar", "febrero", "février", "fevereiro"],
    &["March", "März", "marzo", "mars", "março"],
    &["April", "April", "abril", "avril", "abril"],
    &["May", "Mai", "mayo", "mai", "maio"],
    &["June", "Juni", "junio", "juin", "junho"],
    &["July", "Juli", "julio", "juillet", "julho"],
    &["August", "August", "agosto", "août", "agosto"],
    &["September", "September", "septiembre", "septembre", "setembro"],
    &["October", "Oktober", "octubre", "octobre", "outubro"],
    &["November", "November", "noviembre", "novembre", "novembro"],
    &["December", "Dezember", "diciembre", "décembre", "dezembro"],
];
pub(crate) const INVOICE: Phrase = &["Invoice", "Rechnung", "Factura", "Facture", "Fatura"];
pub(crate) const COURIER_FEES: Phrase = &[
    "Couriers on request",
    "Kuriere auf Abruf",
    "Repartidores a petición",
    "Coursiers à la demande",
    "Estafetas a pedido",
];
pub(crate) const COURIER_FEE_TAX: Phrase = &[
    "Tax on couriers",
    "Steuer auf Kuriere",
    "Impuesto de repartos",
    "Taxe sur les courses",
    "Imposto de estafetas",
];
pub(crate) const COLLECTED_CASH: Phrase = &[
    "Cash collected for you",
    "Für Sie kassiert",
    "Cobrado para usted",
    "Encaissé pour vous",
    "Cobrado para si",
];
pub(crate) const SHOP_PAYMENTS: Phrase =
    &["Your payments", "Ihre Zahlungen", "Sus pagos", "Vos paiements", "Os seus pagamentos"];
pub(crate) const BOOKED_TO_BALANCE: Phrase = &[
    "This amount is booked to your balance. If the app shows a debt, please transfer it.",
    "Der Betrag ist in Ihrem Saldo gebucht. Zeigt die App eine Schuld, bitte überweisen.",
    "Este importe está en su saldo. Si la app muestra una deuda, transfiérala.",
    "Ce montant figure dans votre solde. Si l'appli indique une dette, merci de la régler.",
    "Este valor está no seu saldo. Se a app mostrar uma dívida, transfira-a.",
];

pub(crate) const WITHOUT_ORDER: Phrase =
    &["Other amounts", "Übrige Beträge", "Otros importes", "Autres montants", "Outros valores"];

pub(crate) const DELIVERY: Phrase = &["Delivery", "Lieferung", "Entrega", "Livraison", "Entrega"];
pub(crate) const PLEASE_PAY: Phrase = &[
    "Please transfer {} by {}, with the reference {}.",
    "Bitte überweisen Sie {} bis zum {} mit dem Verwendungszweck {}.",
    "Transfiera {} hasta el {}, con el concepto {}.",
    "Merci de virer {} au plus tard le {}, avec la référence {}.",
    "Transfira {} até {}, com a referência {}.",
];
pub(crate) const REST_SETTLED: Phrase = &[
    "Your earnings and payments have covered the rest.",
    "Der Rest ist mit Ihren Einnahmen und Zahlungen verrechnet.",
    "Sus ingresos y pagos han cubierto el resto.",
    "Vos recettes et paiements ont couvert le reste.",
    "As suas receitas e pagamentos cobriram o resto.",
];
pub(crate) const WHOLE_DEBT: Phrase = &[
    "With tips and earlier invoices, you owe {} in all.",
    "Mit Trinkgeldern und früheren Rechnungen sind insgesamt {} offen.",
    "Con propinas y facturas anteriores, debe {} en total.",
    "Avec les pourboires et les factures précédentes, vous devez {} en tout.",
    "Com gorjetas e faturas anteriores, deve {} no total.",
];
