import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  ahead:
    "L’heure de la ville avance : {now} au lieu de {clock}. Les horaires et les nouveaux reçus la suivent. Les suppressions et les factures attendent.",
  jumped:
    "L’heure de la ville a sauté du {since} au {now}. Les suppressions et les factures attendent.",
  set_back: "Reculer l’heure",
  set_back_what:
    "Continuez seulement si nous sommes le {clock}. Sinon, corrigez d’abord l’horloge du serveur. Les commandes et les reçus restent, avec leurs dates.",
  confirm: "Confirmer l’heure",
  confirm_what:
    "Continuez seulement si nous sommes le {clock}. Sinon, corrigez d’abord l’horloge du serveur. Les anciennes données seront supprimées et les factures émises.",
  orders:
    "Ces commandes en cours ont des heures dans le futur. Terminez-les ou annulez-les à la main :",
};
