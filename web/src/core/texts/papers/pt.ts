import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  papers: "Documentos",
  kind: "Tipo de documento",
  all_kinds: "Todos os documentos",
  receipt: "Recibo",
  credit_note: "Nota de crédito",
  commission_invoice: "Fatura de comissão",
  statement: "Extrato",
  download: "Descarregar {name}",
  get_receipt: "Recibo em PDF",
  corrects: "corrige {number}",
  no_invoice: "não é fatura",
  details_missing:
    "Alguns não são faturas, porque faltava a denominação, a morada ou o NIF da empresa ou do restaurante. Indique-os para os próximos documentos.",
  nothing: "Nenhum documento encontrado",
  nothing_more:
    "Cada encomenda, reembolso e pagamento recebe um automaticamente. As faturas de comissão seguem após o fim do mês.",
  deliveries: "Entregas",
  pay_by: "{amount} a pagar até {day}",
};
