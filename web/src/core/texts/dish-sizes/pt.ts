import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  size: "Tamanho para a entrega",
  auto: "Automático",
  tiny: "Como um molho",
  small: "Como uma lata",
  half: "Como um acompanhamento",
  regular: "Como um prato principal",
  large: "Como 2 pratos principais",
  tray: "Como 8 pratos principais",
};
