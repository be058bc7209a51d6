import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  period: "Período",
  today: "Hoje",
  yesterday: "Ontem",
  week: "Esta semana",
  last_week: "Semana passada",
  month: "Este mês",
  last_month: "Mês passado",
  always: "Todas as datas",
  other: "Outro período",
  from: "Primeiro dia",
  to: "Último dia",
  reversed: "O último dia é anterior ao primeiro.",
  too_long: "Escolha no máximo {count} dias.",
  csv: "Descarregar CSV",
};
