import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  change_name: "Cambiar su nombre",
  save: "Guardar",
  export: "Descargar sus datos",
  export_hint: "Todo lo que se guarda sobre usted, en un archivo.",
  download: "Descargar",
  change_password: "Cambiar la contraseña",
  old_password: "Contraseña actual",
  old_wrong: "Esta contraseña es incorrecta. Inténtelo de nuevo.",
  programs: "Programas con su acceso",
  programs_hint:
    "Siguen funcionando tras cambiar la contraseña. Elimine en Integraciones los que no conozca.",
  contacts: "Acceso y mensajes",
  unconfirmed: "Sin confirmar",
  confirm_contact: "Confirmar contacto",
  change_contact: "Nuevo teléfono o correo",
  replaces: "Esto sustituye a {contact} y cierra tu sesión en otros dispositivos.",
  contact_taken:
    "Otra cuenta tiene este contacto. Entra en ella con un código y bórrala o cambia su contacto.",
  remove: "Quitar",
  remove_hint: "Ya no servirá para entrar, y se cerrará tu sesión en otros dispositivos.",
  factor_off:
    "Con un segundo factor, una contraseña o un código robados no abren tu cuenta. El primero cierra tu sesión en los demás dispositivos, también en la tableta de una cocina.",
  factor_on: "Cada acceso pide uno de estos.",
  passkey: "Llave de acceso",
  authenticator: "App de autenticación",
  add_passkey: "Añadir llave de acceso",
  add_authenticator: "Añadir app de autenticación",
  last_used: "Último uso: {day}",
  device_name: "Nombre del dispositivo",
  scan: "Escanea esto con tu app de autenticación, o escribe en ella la clave de abajo.",
  app_code: "Código que muestra la app",
  setup_expired: "Ha pasado demasiado tiempo. Cierra y empieza de nuevo.",
  recovery_codes: "Tus códigos de recuperación",
  codes_hint:
    "Cada código te deja entrar una vez si pierdes el dispositivo. Guárdalos aparte. No se mostrarán de nuevo.",
  codes_saved: "Los he guardado",
  codes_left: "Códigos de recuperación sin usar: {left}",
  new_codes: "Crear nuevos códigos de recuperación",
  new_codes_hint: "Tus códigos de recuperación actuales dejarán de valer.",
  no_passkeys:
    "Las llaves de acceso necesitan un navegador reciente y una dirección con HTTPS o localhost.",
  read_code: "Leer el código en otra pestaña",
};
