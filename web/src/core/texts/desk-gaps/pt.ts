import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  gaps: { one: "hora com falta de estafetas", other: "horas com falta de estafetas" },
};
