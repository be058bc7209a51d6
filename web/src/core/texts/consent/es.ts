import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  consent_terms: "Al continuar acepta nuestros {link}.",
  consent_privacy: "Lea nuestra {link}.",
  read_why: "Leer el motivo",
};
