import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  papers: "Documentos",
  kind: "Tipo de documento",
  all_kinds: "Todos los documentos",
  receipt: "Recibo",
  credit_note: "Nota de abono",
  commission_invoice: "Factura de comisión",
  statement: "Extracto",
  download: "Descargar {name}",
  get_receipt: "Recibo en PDF",
  corrects: "corrige {number}",
  no_invoice: "no es factura",
  details_missing:
    "Algunos no son facturas porque faltaba la razón social, la dirección o el NIF de la empresa o del restaurante. Añádalos para los próximos documentos.",
  nothing: "No se han encontrado documentos",
  nothing_more:
    "Cada pedido, reembolso y liquidación recibe uno automáticamente. Las facturas de comisión llegan tras el fin de mes.",
  deliveries: "Entregas",
  pay_by: "{amount} a pagar hasta el {day}",
};
