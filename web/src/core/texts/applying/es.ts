import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  rejected: "Su solicitud no se ha aprobado",
  mend: "Cambie lo necesario y vuelva a solicitarlo.",
  again: "Volver a solicitar",
  unconfirmed: "Confirme que {contact} le pertenece.",
  confirm: "Confirmar con un código",
  code_next: "Después se registra e indica su nombre.",
};
