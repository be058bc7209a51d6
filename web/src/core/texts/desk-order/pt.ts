import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  show_contact: "Mostrar contacto",
  recorded: "A consulta fica no registo de auditoria.",
  no_contact: "Não há telefone nem e-mail registados.",
  for_order: "indicado para esta encomenda",
  confirmed: "confirmado",
  unconfirmed: "por confirmar",
  cancel_carried:
    "A comida está a caminho: só é possível cancelar se estiver muito atrasada. Caso contrário, ligue ao estafeta para que comunique um problema. Depois decide aqui o destino da comida.",
  start_cooking: "Começar a preparar",
  delay: "Comunicar atraso",
  sold_out: "Comunicar prato em falta",
  for_customer: "Responder pelo cliente",
  for_customer_what: "Falta {dish}. Responda só depois de falar com o cliente.",
  take_instead: "Em substituição: {dish}",
  new_allergens: "Novos alergénios: {names}",
  leave_out: "Retirar o prato",
  gateway_silent: "O fornecedor de pagamentos não respondeu.",
  gateway_asked: "O fornecedor de pagamentos foi consultado de novo.",
};
