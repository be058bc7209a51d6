import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  ahead:
    "A hora da cidade está adiantada: {now} em vez de {clock}. Os horários e os novos recibos seguem-na. As eliminações e as faturas aguardam.",
  jumped: "A hora da cidade saltou de {since} para {now}. As eliminações e as faturas aguardam.",
  set_back: "Atrasar a hora",
  set_back_what:
    "Continue só se agora for {clock}. Caso contrário, acerte primeiro o relógio do servidor. Todos os pedidos e recibos ficam, com as suas datas.",
  confirm: "Confirmar a hora",
  confirm_what:
    "Continue só se agora for {clock}. Caso contrário, acerte primeiro o relógio do servidor. Os dados antigos serão eliminados e as faturas emitidas.",
  orders: "Estes pedidos em curso têm horas no futuro. Conclua-os ou cancele-os à mão:",
};
