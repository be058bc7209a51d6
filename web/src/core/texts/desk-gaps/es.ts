import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  channels_fail: { one: "canal de mensajes falla", other: "canales de mensajes fallan" },
  gaps: { one: "hora con pocos repartidores", other: "horas con pocos repartidores" },
};
