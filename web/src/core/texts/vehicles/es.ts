import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  portions: { one: "{count} ración", other: "{count} raciones" },
  large_order: "Pedido grande: {count} raciones",
  portion: "Una ración es un plato principal o cinco latas.",
  load: {
    one: "Un pedido cada vez, de hasta {portions}.",
    other: "Hasta {count} pedidos a la vez, con {portions} en total.",
  },
  range: "Hasta {kitchen} al restaurante y {door} de allí al cliente.",
  size: "Tamaño del pedido: {portions}",
  too_large: "El pedido es demasiado grande.",
  too_far: "El trayecto es demasiado largo.",
  no_room: "No cabe junto a los otros pedidos.",
};
