import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  this_city: "Esta ciudad",
  needs: "Por atender: {count}",
  asking: "Cargando…",
  silent: "No responde. Revise sus nodos.",
  home_silent: "No se puede comprobar su sesión: su ciudad de origen no responde.",
  no_role: "No tiene ningún rol aquí. Pídalo a la dirección de esta ciudad.",
  log_in_there: "Abra esta ciudad para confirmar allí su cuenta.",
  home: "Ciudad de origen",
  ban_everywhere: "Bloquear en todas las ciudades",
  ban_everywhere_hint:
    "También debe ser de dirección en la ciudad de origen de la persona. Un bloqueo allí siempre vale en todas.",
  ban_at_home: "Esta persona se registró aquí, así que el bloqueo vale en todas las ciudades.",
  unban_everywhere:
    "El bloqueo viene de la ciudad de origen, {city}, y termina en todas. También debe ser de dirección allí.",
  region: "Región",
  standby: "Reserva",
  standby_hint: "Guarda una copia para un relevo. No vota ni recibe peticiones.",
  round_trip: "Ida y vuelta",
  ban_here: "Ya no podrá usar el servicio en esta ciudad, pero sí en las demás.",
  reset_factor: "Restablecer segundo factor",
  reset_factor_what:
    "Después bastará una contraseña o un código para entrar. Comprueba antes quién lo pide, por ejemplo con una llamada.",
  set_aside:
    "Nadie puede entrar en esta cuenta. Su contacto recibió un código, que se usó sin la contraseña.",
  returned:
    "Esta cuenta se ha devuelto. Hasta que alguien entre, aún se puede corregir su contacto.",
  correct_contact: "Corregir el contacto",
  return_account: "Devolver la cuenta",
  return_account_what:
    "Quien tenga este contacto recibe la cuenta con sus pedidos y entra con un código. Comprueba antes quién lo pide, por ejemplo con la dirección y el último pedido.",
  return_contact: "Su teléfono o correo",
};
