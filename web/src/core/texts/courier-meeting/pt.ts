import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  other_courier: "Outro estafeta",
  take_over: "Recolha a comida junto deste estafeta",
  arrived: "Estou no ponto de encontro",
  news_hand_over:
    "Outro estafeta vai ter consigo para recolher {number}. Espere com a comida. O seu turno terminou.",
  news_handed_over: "A passagem de {number} está feita. Obrigado.",
  news_not_needed: "A comida de {number} já não é necessária. Não a entregue.",
};
