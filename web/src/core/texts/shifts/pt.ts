import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  until_when: "Até que horas trabalha?",
  other_time: "Outra hora",
  until_time: "Até às {time}",
  end: "Fim do turno",
  end_hint: "O turno termina automaticamente a essa hora. As entregas aceites são concluídas.",
  no_end: "Sem hora de fim",
  next: "Próximo turno",
  next_hint: "O turno começa quando é ligado na aplicação de estafeta.",
  not_announced: "Por marcar",
  is_due: "Está na hora do seu turno. Ligue-o em baixo.",
  day: "Dia",
  from: "Das",
  until: "Até às",
  next_day: "No dia seguinte",
  save: "Guardar",
  withdraw: "Desmarcar",
  enter_time: "Indique uma hora.",
  bad_day: "Escolha um dia nas próximas duas semanas.",
  has_passed: "Essa hora já passou. Escolha outra.",
  ends_soon: "O seu turno termina às {time}.",
  extend_by: "Trabalhar mais {time}",
  keep_end: "OK",
  has_ended: "O seu turno terminou.",
  finish_work: "Conclua as entregas que aceitou.",
};
