import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  changes_courier:
    "Votre livreur ne peut pas continuer. Nous en envoyons un autre chercher votre repas.",
  new_meal: "Un problème est survenu en route. Vous recevrez un nouveau repas sans supplément.",
  cook_again: "À refaire : le premier repas n’est pas arrivé. Les deux vous sont payés.",
};
