import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  size: "Tamaño para el reparto",
  auto: "Automático",
  tiny: "Como una salsa",
  small: "Como una lata",
  half: "Como una guarnición",
  regular: "Como un plato principal",
  large: "Como 2 platos principales",
  tray: "Como 8 platos principales",
};
