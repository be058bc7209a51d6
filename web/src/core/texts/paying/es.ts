import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  payer_name: "Nombre del titular de la cuenta",
  payer_email: "Correo electrónico",
  payer_phone: "Teléfono que conoce su banco",
  payer_code: "Código de seis cifras de la app de su banco",
  check: "Revise: {field}",
  at_once: "Paga ahora. Si el restaurante rechaza el pedido, el dinero vuelve solo.",
  go_on: "Continuar a {name}",
  in_bank_app: "Abra la app de su banco y confirme allí el pago.",
  paid_already: "¿Ya ha pagado? Seguimos en cuanto su banco nos avise.",
  other_way: "Pagar de otra forma",
  not_completed: "El pago con {name} no se completó.",
  unowed:
    "Le devolvemos {amount} por {name}, porque este pedido no usó ese importe. Puede tardar unos días.",
  new_total:
    "Pague todo el nuevo total. Le devolveremos el primer pago, lo que puede tardar unos días.",
  result_waiting: "Su banco aún no ha confirmado el pago",
  result_paid: "Hemos recibido su pago",
  result_failed: "El pago no se ha realizado",
  result_returned: "Este pago no se usó y se le devuelve",
  go_back: "Para seguir el pedido, vuelva a la app o al navegador donde lo hizo.",
  show_here: "Entrar y verlo aquí",
  twice: "Si ya ha pagado, espere. Un segundo pago tarda días en devolverse.",
  finish_change: "Si estaba cambiando el pedido, termine allí.",
  comes_back: "Lo que haya pagado y no deba se devuelve automáticamente.",
};
