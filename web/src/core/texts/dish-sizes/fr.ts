import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const fr: Translation<typeof en> = {
  size: "Taille pour la livraison",
  auto: "Automatique",
  tiny: "Comme une sauce",
  small: "Comme une canette",
  half: "Comme un accompagnement",
  regular: "Comme un plat",
  large: "Comme 2 plats",
  tray: "Comme 8 plats",
};
