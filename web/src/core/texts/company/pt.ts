import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  terms: "Termos e condições",
  privacy: "Política de privacidade",
  imprint: "Informação legal",
  consent_terms: "Ao continuar, aceita os nossos {link}.",
  consent_privacy: "Leia a nossa {link}.",
  support: "O nosso apoio",
  seller: "Encomendado através de",
  vat_id: "NIF",
};
