import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  show_contact: "Mostrar contacto",
  recorded: "La consulta queda en el registro de auditoría.",
  no_contact: "No consta teléfono ni correo.",
  for_order: "indicado para este pedido",
  confirmed: "confirmado",
  unconfirmed: "sin confirmar",
  cancel_carried:
    "La comida está en camino: solo se puede cancelar si lleva mucho retraso. Si no, hay que llamar al repartidor para que informe de un problema. Después se decide aquí qué pasa con la comida.",
  start_cooking: "Empezar a preparar",
  delay: "Avisar de un retraso",
  sold_out: "Avisar de un plato agotado",
  for_customer: "Responder por el cliente",
  for_customer_what: "Falta {dish}. Responder solo después de hablar con el cliente.",
  take_instead: "En su lugar: {dish}",
  new_allergens: "Nuevos alérgenos: {names}",
  leave_out: "Quitar el plato",
  gateway_silent: "El proveedor de pagos no ha respondido.",
  gateway_asked: "Se ha vuelto a consultar al proveedor de pagos.",
};
