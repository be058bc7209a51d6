import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  title: "Elige tu acceso",
  facts:
    "Vas a gestionar {name}, con la moneda {currency} y la zona horaria {zone}. Estos tres datos no se pueden cambiar después.",
  sample:
    "Esta es la ciudad de ejemplo. Para la tuya, ejecuta fdnode serve con una carpeta vacía y la opción --name.",
  contact_hint: "Usa uno real: ahí llegan los códigos y los avisos.",
  password_hint: "Al menos 8 caracteres.",
  begin: "Empezar la configuración",
  taken: "Una cuenta de cliente ya tiene este contacto. Usa otro.",
  incomplete: "Este enlace está incompleto o es antiguo. Copia el enlace entero del terminal.",
  used: "Este enlace ya se ha usado",
  used_what:
    "Inicia sesión con la contraseña que elegiste. Si la has olvidado, ejecuta fdnode recover en el servidor.",
  open: "Abrir la aplicación",
};
