import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Rastreador",
  about:
    "Esta aplicación solo comparte su ubicación mientras está en pantalla. Un rastreador gratuito sigue haciéndolo con el teléfono en el bolsillo o mientras navega.",
  off_shift: "Las ubicaciones que llegan fuera de su turno se descartan de inmediato.",
  install: "1. Instale un rastreador",
  which: "Rastreador",
  traccar_about: "Puede iniciarlo y detenerlo desde la página del turno.",
  owntracks_about: "Se inicia y se detiene en su propia aplicación.",
  connect: "2. Conéctelo",
  key_about: "El rastreador necesita una clave. Solo sirve para enviar su ubicación.",
  replaces:
    "Para conectar otra aplicación u otro teléfono, cree una clave nueva. La anterior dejará de funcionar.",
  make: "Crear una clave",
  make_new: "Crear una clave nueva",
  set_up: "Configurar {app}",
  key_once: "El enlace contiene su clave y solo se muestra ahora. No lo comparta.",
  owntracks_links:
    "Permita primero la configuración externa en los ajustes de OwnTracks. Desactívela después.",
  by_hand: "Introducir los ajustes a mano",
  server: "URL del servidor",
  identifier: "Identificador del dispositivo",
  user: "Usuario",
  password: "Contraseña",
  traccar_settings:
    "Elija la precisión máxima, la distancia 0 y un intervalo de 5 segundos. Desactive la detección de paradas.",
  owntracks_settings: "Elija el modo de conexión HTTP y un intervalo de 10 segundos.",
  copy: "Copiar",
  copied: "Copiado",
  selected: "El texto está seleccionado. Cópielo usted.",
  run: "3. Úselo durante los turnos",
  allow:
    "Permita que el rastreador use siempre su ubicación y desactive para él el ahorro de batería.",
  owntracks_modes: "En OwnTracks, elija el modo «Move» para el turno y «Quiet» al terminar.",
  start: "Iniciar Traccar",
  stop: "Detener Traccar",
  start_about: "Comparte su ubicación con la pantalla apagada.",
  stop_about: "Así ahorra batería hasta el próximo turno.",
  invite: "Compartir la ubicación con la pantalla apagada",
  yours: "Su rastreador",
  active: "Clave válida",
  heard: "Última señal: {day}, {time}",
  not_heard: "Aún no hay señal. Inícielo y espere unos segundos.",
  end: "Anular la clave",
};
