import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  payer_name: "Nom du titulaire du compte",
  payer_email: "Adresse e-mail",
  payer_phone: "Numéro connu de votre banque",
  payer_code: "Code à six chiffres de l’appli de votre banque",
  check: "Vérifiez : {field}",
  at_once:
    "Vous payez tout de suite. Si le restaurant refuse, vous êtes remboursé automatiquement.",
  go_on: "Continuer vers {name}",
  in_bank_app: "Ouvrez l’appli de votre banque et confirmez-y le paiement.",
  paid_already: "Déjà payé ? La page avance dès que votre banque nous prévient.",
  other_way: "Payer autrement",
  not_completed: "Le paiement par {name} n’a pas abouti.",
  unowed:
    "{amount} vous sont rendus par {name}, car cette commande ne les a pas utilisés. Cela peut prendre quelques jours.",
  new_total:
    "Payez tout le nouveau total. Le premier paiement vous sera rendu sous quelques jours.",
  result_waiting: "Votre banque n’a pas encore confirmé le paiement",
  result_paid: "Votre paiement est arrivé",
  result_failed: "Le paiement n’a pas abouti",
  result_returned: "Ce paiement n’a pas servi et vous est rendu",
  go_back: "Pour suivre la commande, retournez à l’appli ou au navigateur où vous l’avez passée.",
  show_here: "Me connecter et la voir ici",
  twice: "Si vous avez déjà payé, patientez. Un second paiement met des jours à revenir.",
  finish_change: "Si vous modifiiez la commande, terminez-y la modification.",
  comes_back: "Ce que vous avez payé sans le devoir est remboursé automatiquement.",
};
