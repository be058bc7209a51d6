import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  until_when: "Jusqu’à quand travaillez-vous ?",
  other_time: "Autre heure",
  until_time: "Jusqu’à {time}",
  end: "Fin du service",
  end_hint: "Le service s’arrête alors tout seul. Les livraisons acceptées restent à terminer.",
  no_end: "Sans heure de fin",
  next: "Prochain service",
  next_hint: "Le service commence quand il est activé dans l’application livreur.",
  not_announced: "Non annoncé",
  is_due: "C’est l’heure de votre service. Activez-le ci-dessous.",
  day: "Jour",
  from: "De",
  until: "Jusqu’à",
  next_day: "Le lendemain",
  save: "Enregistrer",
  withdraw: "Annuler le service",
  enter_time: "Indiquez une heure.",
  bad_day: "Choisissez un jour dans les deux prochaines semaines.",
  has_passed: "Cette heure est passée. Choisissez-en une autre.",
  ends_soon: "Votre service se termine à {time}.",
  extend_by: "Travailler {time} de plus",
  keep_end: "OK",
  has_ended: "Votre service est terminé.",
  finish_work: "Merci de terminer les livraisons acceptées.",
};
