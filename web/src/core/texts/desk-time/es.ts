import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  ahead:
    "La hora de la ciudad va adelantada: {now} en vez de {clock}. Los horarios y los recibos nuevos la siguen. Los borrados y las facturas esperan.",
  jumped:
    "La hora de la ciudad ha saltado del {since} al {now}. Los borrados y las facturas esperan.",
  set_back: "Atrasar la hora",
  set_back_what:
    "Continúa solo si ahora es {clock}. Si no, corrige antes el reloj del servidor. Todos los pedidos y recibos se conservan, con sus fechas.",
  confirm: "Confirmar la hora",
  confirm_what:
    "Continúa solo si ahora es {clock}. Si no, corrige antes el reloj del servidor. Se borrarán datos antiguos y se emitirán facturas.",
  orders: "Estos pedidos abiertos tienen horas en el futuro. Termínalos o cancélalos a mano:",
};
