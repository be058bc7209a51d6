import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  all_closed: "Estes restaurantes estão fechados",
  all_closed_hint: "O primeiro abre {day} às {time}. Escolha um e encomende para mais tarde.",
  no_restaurants: "Ainda não há restaurantes aqui",
  come_back: "Volte a visitar-nos em breve.",
  register: "Registe o seu restaurante",
  address_first: "Indique a sua morada para ver quem entrega",
  no_pickup_here: "Não há restaurantes por perto. Tente outra morada.",
  no_position: "Usar esta morada sem a localização",
  no_position_hint:
    "A localização ajuda o estafeta a chegar até si. Sem ela, aplicam-se os tempos e as taxas do centro.",
  no_position_note: "Siga a morada, não o ponto no mapa.",
  allergens_kept: "Adicionado ao seu filtro de alergénios: {allergens}",
  fee_unknown: "Indique a morada para ver a taxa de entrega",
  free_from: "grátis a partir de {amount}",
  info: "Info",
  sample_hint: "Os pratos, preços e alergénios são inventados e não vêm deste restaurante.",
  sample_blocked: "Ainda não pode encomendar aqui.",
  hours_guessed: "Este horário é uma estimativa. O restaurante não o confirmou.",
  run_by: "Dados legais",
  vat_id: "NIF: {id}",
  offer_until: "até {date}",
  offer_use: "Usar",
  offer_kept: "Adicionado",
  share: "Partilhar",
  link_copied: "Ligação copiada",
  link_not_copied: "Copie a ligação da barra de endereço do navegador.",
};
