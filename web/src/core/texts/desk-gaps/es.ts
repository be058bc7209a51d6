import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  gaps: { one: "hora con pocos repartidores", other: "horas con pocos repartidores" },
};
