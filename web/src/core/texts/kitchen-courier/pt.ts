import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  nobody: "Não há estafetas. A comida pode ter de esperar.",
  expected: "Estafeta previsto por volta das {time}",
};
