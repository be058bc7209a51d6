import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  planned_ago: "Planeado {ago}",
  unplanned: {
    one: "Não há estafeta para uma entrega",
    other: "Não há estafeta para {count} entregas",
  },
  no_plans: "Nenhum estafeta tem paragens",
  no_plans_detail:
    "Os planos aparecem aqui quando uma cozinha aceita uma encomenda e há um estafeta de turno.",
  unavailable: "Os planos não estão disponíveis",
  map_of_plan: "Paragens de {name}",
  show_plan: "Mostrar no mapa: {name}",
  stop_pickup: "Recolher {number}",
  stop_drop: "Entregar {number}",
  is_accepted: "Aceite",
  is_offered: "Oferecida",
  is_planned: "Planeada",
  waits_at: "Sugestão: esperar perto de {name} até às {time}",
  why: "Porquê este estafeta",
  from_offer: "Estes estafetas foram comparados para a oferta das {time}.",
  from_join: "Acrescentada às {time} a outra entrega do mesmo restaurante.",
  from_swap: "Dois estafetas trocaram entregas deste restaurante às {time}.",
  from_plan: "Ainda não se perguntou a ninguém. O plano das {time} pode mudar.",
  no_reasons: "Não há comparação de estafetas para esta entrega.",
  at_door: "à porta às {time}",
  verdict_chosen: "Escolhido",
  verdict_dearer: "No total, os clientes esperariam mais {time}.",
  verdict_no_place: "Não cabe entre as outras paragens.",
  verdict_declined: "Recusou ou perdeu esta entrega.",
  verdict_unfit: "Fora de turno, em pausa ou sem localização recente.",
  not_asked: "Ainda não foi proposta a nenhum estafeta.",
  not_planned: "Não há estafeta previsto. Verifique se há algum de turno a enviar a localização.",
};
