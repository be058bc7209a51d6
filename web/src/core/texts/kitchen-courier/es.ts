import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  nobody: "No hay repartidores. Puede que la comida tenga que esperar.",
  expected: "Repartidor previsto hacia las {time}",
};
