import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  terms: "Términos y condiciones",
  privacy: "Política de privacidad",
  imprint: "Aviso legal",
  consent_terms: "Al continuar acepta nuestros {link}.",
  consent_privacy: "Lea nuestra {link}.",
  support: "Nuestro soporte",
  seller: "Pedido a través de",
  vat_id: "NIF",
};
