import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  rejected: "Ihre Bewerbung wurde abgelehnt",
  mend: "Ändern Sie das Nötige und bewerben Sie sich erneut.",
  again: "Erneut bewerben",
  unconfirmed: "Bitte bestätigen Sie, dass {contact} Ihnen gehört.",
  confirm: "Mit Code bestätigen",
  code_next: "Danach melden Sie sich an und nennen Ihren Namen.",
};
