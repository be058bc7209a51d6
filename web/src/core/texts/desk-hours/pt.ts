import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  stops: "Paragens",
  hours: "Próximas horas",
  period: "Período",
  next_hours: "{count} horas",
  no_gap: "Há estafetas suficientes nestas horas.",
  gap: { one: "{when}: falta um estafeta", other: "{when}: faltam até {count} estafetas" },
  hour: "Hora",
  orders: "Encomendas previstas",
  couriers: "Estafetas presentes / necessários",
  scheduled: { one: "{count} agendada", other: "{count} agendadas" },
  missing: { one: "falta {count}", other: "faltam {count}" },
  unknown: "ainda sem dados",
  basis_weeks: "As entregas são estimadas pelo mesmo dia das últimas semanas.",
  basis_days: "Na primeira semana, as entregas são estimadas pelos dias anteriores.",
  basis_last_hour: "No primeiro dia, as entregas são estimadas pela última hora.",
  basis_nothing:
    "As horas sem histórico precisam de um estafeta enquanto houver um restaurante aberto.",
  measured: "Aqui, uma entrega ocupa um estafeta cerca de {time}.",
  assumed: "Até às primeiras entregas, contam-se {time} por entrega.",
  counting:
    "Cada hora mostra o seu mínimo de estafetas. Um turno sem hora de fim conta nas primeiras três horas.",
  who_works: "Quem trabalha e quando",
  nobody_works: "Ninguém está de serviço nem marcou turno.",
  whom_to_call: "A quem ligar",
  nobody_to_call: "Não há mais estafetas. Os novos candidatam-se na aplicação de estafeta.",
  more: { one: "Mais um estafeta", other: "Mais {count} estafetas" },
  is_absent: "Não apareceu",
  is_silent: "Sem sinal",
  is_working: "De serviço",
  is_coming: "Previsto",
  is_off: "Fora de serviço",
  not_counted: "Não conta para as horas.",
};
