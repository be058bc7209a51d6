import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  title: "Ajudar nesta entrega",
  waiting: "O restaurante ainda não aceitou a encomenda. Depois poderá ser proposta aos estafetas.",
  hand_over: "Enviar outro estafeta",
  hand_over_what:
    "O primeiro estafeta espera com a comida e o seu turno termina. O segundo recebe o pagamento e a gorjeta.",
  hand_over_done: "À procura de um estafeta para a passagem.",
  remake: "Preparar de novo",
  remake_what:
    "O restaurante recebe pelas duas refeições e o cliente paga uma vez. A plataforma suporta o resto.",
  remake_done: "Foi pedido ao restaurante que prepare de novo.",
  call_kitchen: "Se o restaurante estiver quase a fechar, ligue-lhe primeiro.",
  cancel: "Cancelar sem custos",
  cancel_what:
    "O cliente não paga nada. A plataforma paga ao restaurante se este já tiver começado.",
  lost_what:
    "O cliente não paga nada e o restaurante recebe. Para o estafeta conta como entrega perdida, sem pagamento.",
  pay: "Pagar {amount} pela deslocação em vão",
  place: "Ponto de encontro",
  place_hint:
    "O marcador começa na última localização do estafeta. Toque no mapa para escolher outro local.",
  place_unknown: "A localização do estafeta é desconhecida. Toque no ponto de encontro no mapa.",
  note: "Morada ou indicações",
  anybody: "Escolher automaticamente",
  call: "Ligar a um estafeta",
  passed: "já recebeu a oferta",
  fit_has_food: "tem a comida",
  fit_assigned: "aceitou",
  fit_asked: "tem a oferta agora",
  fit_free: "livre",
  fit_busy: "tem outra entrega",
  fit_unreachable: "sem sinal",
  fit_too_far: "demasiado longe para o veículo",
  fit_too_large: "demasiado grande para o veículo",
  fit_no_room: "agora não pode levar mais",
  fit_off_shift: "fora de turno",
};
