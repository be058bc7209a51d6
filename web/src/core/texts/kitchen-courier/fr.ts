import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  nobody: "Aucun livreur disponible. Le repas risque d’attendre.",
  expected: "Livreur attendu vers {time}",
};
