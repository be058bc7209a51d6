import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  like: "Favori",
  where_and_when: "Adresse et heure",
  way: "Livraison ou retrait",
  when: "Quand ?",
  soon: "Dès que possible",
  later: "Plus tard",
  day: "Jour",
  time: "Heure",
  nobody_here: "Aucun restaurant ne livre à cette adresse",
  nobody_here_hint: "Essayez une autre adresse ou une autre heure, ou choisissez le retrait.",
  pick_up: "Passer au retrait",
  nobody_like_this: "Aucun restaurant ne correspond à vos filtres",
  only_stated:
    "Les filtres d’allergènes écartent les plats dont les allergènes ne sont pas indiqués.",
  no_filters: "Réinitialiser",
  none_liked: "Pas encore de favoris",
  none_liked_hint: "Touchez le cœur d’un restaurant pour l’enregistrer ici.",
};
