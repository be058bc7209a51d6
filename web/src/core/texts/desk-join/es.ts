import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  new_restaurant: "Nuevo restaurante",
  new_hint:
    "No necesita aprobación. Después se invita al propietario, que añade el horario y la carta.",
  create: "Crear el restaurante",
  edit_profile: "Editar el perfil",
  reject: "Rechazar",
  reject_title: "Rechazar a {name}",
  reject_hint: "La persona leerá este motivo y podrá volver a solicitarlo.",
  rejected: "Rechazado",
  erased: "Cuenta eliminada",
  confirmed: "Contacto confirmado",
  unconfirmed: "Contacto sin confirmar",
  review: "Ver perfil, horario y carta",
  hours: "Horario",
  missing: "Falta",
  invented: "Datos de ejemplo",
};
