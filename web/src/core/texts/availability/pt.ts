import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  nobody: "De momento não há estafetas disponíveis.",
  nobody_then: "Não há estafetas disponíveis à hora escolhida.",
  busy: "Os estafetas estão ocupados e a entrega demora mais.",
  too_large: "Esta encomenda é demasiado grande para os estafetas disponíveis.",
  too_far: "Esta entrega fica demasiado longe para os estafetas disponíveis.",
  split: "Pode dividi-la em encomendas mais pequenas.",
  may_wait:
    "Pode encomendar, mas a espera pode ser longa. Se não encontrarmos estafeta, não paga nada.",
  updates: "Esta página atualiza-se assim que pudermos entregar.",
  deliver_at: "Entregar mais tarde: {day}, {time}",
  arrives: "Chegada: {window}",
  other_ways: "Ver outras opções",
  ready: "A sua comida está pronta.",
  waits_for_courier: "Estamos à procura de um estafeta.",
  waits_for_signal: "Estamos sem sinal do seu estafeta.",
  uncertain: "estimativa incerta",
  free_from: "Se nada mudar até às {time}, pode cancelar sem custos.",
  cancel_free: "Cancelar sem custos",
};
