import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  methods: "Portefeuilles et moyens locaux",
  methods_about:
    "Activez un moyen d’abord dans Stripe, puis ici. Les clients le voient en une minute.",
  flow_card: "Fonctionne comme une carte",
  flow_hold: "Réservé, puis débité à la livraison",
  flow_at_once: "Payé aussitôt ; remboursé en cas de refus",
  trial: "Essayer Stripe",
  trial_about:
    "Avec des clés de test, ceci joue un paiement et un versement chez Stripe. Vos comptes ne changent pas. Les clés réelles sont refusées.",
  start: "Lancer l’essai",
  hold: "Réservation",
  capture: "Débit",
  refund: "Remboursement",
  webhook: "Webhook",
  account: "Compte connecté",
  transfer: "Transfert",
  passed: "Réussi",
  failed: "Échec",
  skipped: "Non essayé",
  waits: "Vous attend",
  fill_in: "Saisir les données de test de Stripe, puis relancer",
  funds:
    "Chez Stripe, {available} sont disponibles et {pending} en attente. Les transferts demandent {needed}.",
  covered: "Verser plutôt jusqu’au {date}",
  execution: "La banque paie le",
  date_passed:
    "La date du fichier, {date}, est passée. Si votre banque ne l’a pas encore, téléchargez-le avec une nouvelle date.",
  names:
    "Les fichiers SEPA n’ont pas d’accents : votre banque peut demander si « Muller » est « Müller ». Confirmez, et vérifiez tout autre écart.",
  exports: "Comptable",
  month: "Les comptes d’une période",
  month_about: "Un fichier ZIP avec le journal, les versements et toutes les pièces en PDF et XML.",
  get_month: "Télécharger les comptes",
  get_tables: "Seulement les tableaux",
  sellers: "Déclaration annuelle des vendeurs (DAC7)",
  tax_number: "Numéro fiscal de votre entreprise, pour le fichier XML",
  sellers_lack:
    "Vendeurs sans données fiscales complètes ({count}) : {names}. Saisissez-les sur leurs pages, sous Personnes.",
  without_them: "Télécharger {year} sans eux",
  sellers_about:
    "À rendre le 31 janvier. Le fichier XML suit le format de l’OCDE. Dans le tableau, la colonne details_missing montre qui doit encore saisir ses données.",
};
