import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Notificaciones",
  on: "Activadas",
  off: "Desactivadas",
  blocked: "Bloqueadas",
  on_about: "Este dispositivo recibe notificaciones, también con la aplicación cerrada.",
  off_about: "Reciba notificaciones en este dispositivo, también con la aplicación cerrada.",
  blocked_about:
    "Su navegador bloquea las notificaciones. Permítalas en el icono junto a la dirección o, si instaló la aplicación, en los ajustes del dispositivo.",
  unavailable_about: "Esta ciudad aún no puede enviar notificaciones.",
  needs_https_about: "Las notificaciones necesitan una dirección segura que empiece por https://.",
  needs_install_about:
    "En un iPhone o iPad, toque primero Compartir y luego «Añadir a pantalla de inicio». Abra la aplicación desde allí e inicie sesión.",
  unsupported_about:
    "Este navegador no puede mostrar notificaciones. Pruebe otro navegador o una ventana que no sea privada.",
  turn_on: "Activar notificaciones",
  turn_off: "Desactivar",
  not_now: "Ahora no",
  failed:
    "El navegador no pudo cambiar las notificaciones. Compruebe la conexión e inténtelo de nuevo.",
  test: "Enviarme una prueba",
  test_sent:
    "La prueba está en camino. Si no aparece nada, revise «No molestar» y los ajustes de notificaciones del dispositivo.",
  test_failed: "La prueba no se envió. Desactive y active las notificaciones e inténtelo de nuevo.",
  why_customer: "Reciba avisos de su pedido aunque cierre esta página.",
  why_kitchen: "Entérese de los pedidos nuevos aunque esta aplicación esté cerrada.",
  why_courier: "Reciba ofertas con el teléfono en el bolsillo.",
  why_desk: "Reciba alertas aunque esta página esté cerrada.",
};
