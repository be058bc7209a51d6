import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  size: "Größe für Kuriere",
  auto: "Automatisch",
  tiny: "Wie eine Soße",
  small: "Wie eine Getränkedose",
  half: "Wie eine Beilage",
  regular: "Wie ein Hauptgericht",
  large: "Wie 2 Hauptgerichte",
  tray: "Wie 8 Hauptgerichte",
};
