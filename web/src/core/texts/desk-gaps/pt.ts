import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  channels_fail: { one: "canal de mensagens com falhas", other: "canais de mensagens com falhas" },
  gaps: { one: "hora com falta de estafetas", other: "horas com falta de estafetas" },
};
