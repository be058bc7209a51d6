import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  consent_terms: "Ao continuar, aceita os nossos {link}.",
  consent_privacy: "Leia a nossa {link}.",
  read_why: "Ler o motivo",
};
