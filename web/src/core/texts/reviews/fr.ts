import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  report: "Signaler",
  report_why: "Quel est le problème avec cet avis ?",
  report_hint: "Notre assistance décide de le masquer ou non. Un avis masqué ne compte pas.",
  personal_data: "Informations privées",
  abuse: "Insultes ou menaces",
  spam: "Publicité ou spam",
  off_topic: "Sans rapport avec la commande",
  untrue: "Fausses affirmations",
  reported: "Signalé, en cours d’examen",
  kept: "Examiné : reste visible",
  text_hidden: "Texte masqué par l’assistance",
  reply_hidden: "Réponse masquée par l’assistance",
  reply: "Réponse du restaurant",
  reviews: "Avis",
  show: "Afficher",
  list_reported: "Avis signalés",
  list_hidden: "Avis et réponses masqués",
  list_of: "Tous ceux de {name}",
  none: "Aucun avis de ce type",
  hide_text: "Masquer le texte",
  keep_text: "Garder le texte",
  show_text: "Réafficher le texte",
  hide_reply: "Masquer la réponse",
  show_reply: "Réafficher la réponse",
  decision_hint:
    "Vous pourrez changer cela. Un avis masqué ne compte pas, et son auteur est prévenu.",
  reason_hint: "Il reste au registre : n’y répétez pas d’informations privées.",
  own_matter: "Vous travaillez dans ce restaurant : un collègue doit décider.",
  decided: "La décision est enregistrée",
};
