import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  new_restaurant: "Novo restaurante",
  new_hint:
    "Não precisa de aprovação. O proprietário, convidado a seguir, junta o horário e a ementa.",
  create: "Criar o restaurante",
  edit_profile: "Editar o perfil",
  reject: "Recusar",
  reject_title: "Recusar {name}",
  reject_hint: "A pessoa lê este motivo e pode voltar a candidatar-se.",
  rejected: "Recusado",
  erased: "Conta eliminada",
  confirmed: "Contacto confirmado",
  unconfirmed: "Contacto por confirmar",
  review: "Ver perfil, horário e ementa",
  hours: "Horário",
  missing: "Em falta",
  invented: "Dados de exemplo",
};
