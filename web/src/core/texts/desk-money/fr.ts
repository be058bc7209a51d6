import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  reports: "Rapports",
  cash: "Espèces",
  balances: "Soldes",
  seller_restaurant: "Chaque restaurant (recommandé)",
  seller_restaurant_about:
    "Vous êtes intermédiaire. Le restaurant reçoit le prix des plats avec leur TVA et la déclare lui-même. Vous facturez votre commission et devez la TVA sur celle-ci et sur vos frais.",
  seller_platform: "Votre entreprise",
  seller_platform_about:
    "Vous achetez les plats et les revendez. Les reçus ne portent que votre nom et vous devez toute la TVA. Les restaurants reçoivent le prix HT, moins la commission.",
  seller_hint:
    "Cela doit correspondre à vos contrats avec les restaurants. Les commandes déjà passées gardent leur vendeur.",
  seller_open: "Vous n’avez pas encore choisi. D’ici là, c’est votre entreprise qui vend.",
  class_hint:
    "Les services ont souvent un taux plus élevé que les plats. Si le vôtre manque, ajoutez-le dans Taxes.",
  no_cards: "Cette ville n’accepte pas les cartes. Sans espèces, personne ne peut commander.",
  invoices_auto: "Décider selon le pays",
  invoices_auto_about:
    "Oui, sauf au Portugal, en Espagne et en Italie, qui exigent leurs propres systèmes.",
  invoices_true: "Oui, ce sont des factures",
  invoices_false: "Non, un autre logiciel émet les factures",
  commission: "Commission",
  commission_own: "{rate}, convenue avec ce restaurant",
  commission_city: "{rate}, comme dans toute la ville",
  change_commission: "Modifier la commission",
  commission_what: "Elle s’applique aux commandes qui se terminent désormais.",
  commission_empty: "Vide signifie la commission de la ville.",
  next_run: "Prochain lot de versements",
  through: "Verser les revenus jusqu’au",
  through_future: "Choisissez aujourd’hui ou un jour antérieur.",
  last_sunday: "Dimanche dernier",
  keep_cash: "Les livreurs remettent leurs espèces",
  keep_cash_about:
    "Ils reçoivent toute leur paie. Sinon, les espèces qu’ils détiennent sont déduites.",
  by_hand: "Inclure ceux que je paie moi-même",
  by_hand_about: "Pour ceux que ni le fichier bancaire ni Stripe n’atteignent.",
  recipient: "Bénéficiaire",
  earned: "Gagné",
  cash_held: "Espèces",
  way: "Moyen",
  amount: "Montant",
  state: "État",
  actions: "Actions",
  recipients: { one: "{count} bénéficiaire", other: "{count} bénéficiaires" },
  pay_out: "Verser {amount}",
  nothing_to_pay: "Rien à verser jusqu’à ce jour.",
  left_out: "Hors de ce lot",
  left_out_about: "Ils gardent leur solde pour un prochain lot.",
  no_account:
    "Pas de compte bancaire. Ils le saisissent dans leur appli, sous Versements. Ou payez-les vous-même.",
  on_hold: "Le compte a changé il y a moins de deux jours. Faites un autre lot après ce délai.",
  waits_until: "attend jusqu’au {date}, {time}",
  no_company_account:
    "Le fichier bancaire a besoin du compte de votre entreprise, d’où part l’argent.",
  not_euro: "Les fichiers bancaires n’existent qu’en euros. Payez-les vous-même ou via Stripe.",
  own_matter:
    "Vous ne pouvez pas payer vous-même ni votre restaurant. Un autre opérateur doit le faire.",
  negative:
    "Ils vous doivent de l’argent. Il sera compensé par leurs prochains revenus, ou enregistrez leur paiement dans Soldes.",
  run_full: "Ce lot est plein. Faites-en un autre ensuite.",
  pay_myself: "Je les paie moi-même",
  company_account: "Compte bancaire de votre entreprise",
  add_company_account: "Saisir le compte de l’entreprise",
  follows_restore:
    "La ville a été restaurée depuis le dernier lot. Comparez d’abord avec votre banque, pour ne payer personne deux fois.",
  changed:
    "Les montants ont changé entre-temps\u00a0: rien n’a été versé. Vérifiez le nouvel aperçu.",
  then_connect: "Stripe le vire automatiquement. Vous ne pouvez pas l’annuler.",
  then_sepa: "Vous recevez ensuite un fichier pour votre banque.",
  then_by_hand: "Vous le payez vous-même.",
  then_set_off: "Aucun argent ne circule.",
  reference: "Libellé",
  on_statement: "Comme sur le relevé bancaire, par exemple «\u00a0semaine 12\u00a0».",
  run: "Lot de versements",
  runs: "Lots de versements",
  no_runs: "Aucun lot pour l’instant",
  made: "Créé le",
  open: { one: "{count} en cours", other: "{count} en cours" },
  some_failed: { one: "{count} échoué", other: "{count} échoués" },
  unfinished: "Ce lot n’est pas terminé",
  not_released:
    "En attente de la sauvegarde. Aucun argent ne part avant, pour qu’une restauration ne paie personne deux fois. Si cela dure, vérifiez la sauvegarde dans Ville › Nœuds.",
  step_file: "Téléchargez le fichier SEPA et déposez-le dans votre banque en ligne.",
  step_by_hand:
    "Payez vous-même ceux en «\u00a0Paiement direct\u00a0»\u00a0: {amount} au total. Le CSV contient les IBAN connus.",
  step_paid: "Quand l’argent est parti, marquez le lot comme payé. Chacun reçoit alors son relevé.",
  transfers_open:
    "Stripe fait ses virements automatiquement. Ils passent ici à «\u00a0Payé\u00a0».",
  get_file: "Télécharger le fichier SEPA",
  downloaded: "Dernier téléchargement le {date} à {time}.",
  again_what:
    "Votre banque a peut-être déjà ce fichier. Vérifiez d’abord\u00a0: si vous le déposez deux fois, tout le monde est payé deux fois.",
  again: "Télécharger à nouveau",
  file_outdated:
    "Un versement du fichier a échoué\u00a0: il ne peut plus être téléchargé. Si votre banque ne l’a pas encore, annulez les versements en cours et faites un nouveau lot.",
  mark_paid: "Marquer comme payé",
  paid_what:
    "Confirmez que {amount} ont quitté votre compte. Les bénéficiaires sont prévenus et reçoivent leur relevé.",
  never_downloaded: "Le fichier SEPA n’a pas encore été téléchargé.",
  cancel_run: "Annuler les versements en cours",
  fail_what:
    "{amount} retournent dans les soldes et iront dans le prochain lot. Ne le faites que si l’argent n’est pas parti ou est revenu. Sinon vous payez deux fois.",
  fail_hint: "Les bénéficiaires peuvent le lire. Par exemple «\u00a0le compte est clos\u00a0».",
  mark_failed: "Marquer comme échoué",
  returned: "La banque l’a retourné",
  retry: "Réessayer maintenant",
  unknown_transfer:
    "Stripe a un virement vers ce destinataire que la restauration a perdu. Comparez les montants chez Stripe, réglez-y la différence et marquez celui-ci comme payé.",
  restored:
    "Ce virement précède la restauration. Vérifiez si vous l’avez payé autrement. Marquez-le ensuite comme payé, ou réessayez.",
  balance_insufficient:
    "Votre solde chez Stripe est insuffisant. Ajoutez-y des fonds. Le virement est retenté automatiquement.",
  cause: "Cause\u00a0: {cause}",
  details: "Détails",
  owed: "Remboursements en espèces à faire",
  owed_about:
    "Ces commandes ont été payées en espèces\u00a0: rien n’est rendu automatiquement. Ouvrez une commande pour contacter son client.",
  nothing_owed: "Aucun client n’attend d’argent",
  owed_what: "Confirmez que le client a reçu {amount}.",
  from_till: "En espèces, depuis la caisse",
  by_bank: "Par virement",
  held: "Espèces détenues par les livreurs",
  nothing_held: "Aucun livreur ne détient d’espèces",
  hand_in: "Enregistrer une remise",
  hand_in_what:
    "Le livreur détient {amount}. Ce qu’il remet va dans votre caisse. Sa paie ne change pas.",
  handed_in: "Enregistré. Le livreur détient encore {amount}.",
  own_platform: "Bénéfice à ce jour",
  own_loss: "Perte à ce jour",
  own_tax: "TVA à payer",
  own_gateway: "Chez le prestataire de paiement",
  own_till: "En caisse",
  own_bank: "Payé depuis la banque",
  pay_tax: "Enregistrer un paiement de TVA",
  pay_tax_what: "Cela réduit la TVA à payer. Vous payez le fisc vous-même.",
  tax_back: "Le fisc l’a remboursé",
  tax_paid: "Enregistré. TVA restant à payer\u00a0: {amount}.",
  open_balances: "Restaurants et livreurs",
  open_about:
    "Un lot les paie tous en une fois. N’enregistrez un paiement isolé que s’il a eu lieu hors d’un lot.",
  all_settled: "Tous les soldes sont réglés",
  to_pay: "À verser",
  single: "Paiement isolé",
  pay_what: "Enregistre un versement de {amount}. Vous devez faire le virement vous-même.",
  pay_in_what: "Enregistre qu’ils vous ont payé {amount}, ce qui règle leur solde.",
  book: "Enregistrer le paiement",
  booked: "Le paiement est enregistré.",
  all_payouts: "Tous les versements",
  failed_before: "Le dernier versement a échoué : {cause}. Vérifiez le compte.",
  less_cash: "{earned} gagnés, moins {cash} en espèces",
};
