import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  other_courier: "Otro repartidor",
  take_over: "Recoja la comida de este repartidor",
  arrived: "Estoy en el punto de encuentro",
  news_hand_over:
    "Otro repartidor irá a recoger {number}. Espere con la comida. Su turno ha terminado.",
  news_handed_over: "El relevo de {number} está hecho. Gracias.",
  news_not_needed: "La comida de {number} ya no hace falta. No la entregue.",
};
