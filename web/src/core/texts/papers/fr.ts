import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  papers: "Documents",
  kind: "Type de document",
  all_kinds: "Tous les documents",
  receipt: "Reçu",
  credit_note: "Avoir",
  commission_invoice: "Facture de commission",
  statement: "Relevé",
  download: "Télécharger {name}",
  get_receipt: "Reçu en PDF",
  corrects: "corrige {number}",
  no_invoice: "pas une facture",
  details_missing:
    "Certains ne sont pas des factures, car il manquait la raison sociale, l’adresse ou le numéro de TVA de l’entreprise ou du restaurant. Saisissez-les pour les prochains documents.",
  nothing: "Aucun document trouvé",
  nothing_more:
    "Chaque commande, remboursement et versement en reçoit un automatiquement. Les factures de commission suivent après la fin du mois.",
  deliveries: "Livraisons",
  pay_by: "{amount} à payer avant le {day}",
};
