import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  other_courier: "Un autre livreur",
  take_over: "Récupérez le repas auprès de ce livreur",
  arrived: "Je suis au rendez-vous",
  news_hand_over:
    "Un autre livreur viendra chercher {number}. Veuillez attendre avec le repas. Votre service est terminé.",
  news_handed_over: "Le relais de {number} est fait. Merci.",
  news_not_needed: "Le repas de {number} n’est plus nécessaire. Ne le livrez pas.",
};
