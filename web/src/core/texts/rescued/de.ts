import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  changes_courier: "Ihr Kurier kann nicht weiterfahren. Wir schicken einen anderen zu Ihrem Essen.",
  new_meal: "Unterwegs ist etwas schiefgegangen. Sie erhalten ohne Aufpreis ein frisches Essen.",
  cook_again: "Bitte neu zubereiten: Das erste Essen kam nicht an. Beide werden bezahlt.",
};
