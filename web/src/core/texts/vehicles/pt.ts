import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  portions: { one: "{count} dose", other: "{count} doses" },
  large_order: "Encomenda grande: {count} doses",
  portion: "Uma dose é um prato principal ou cinco latas.",
  load: {
    one: "Uma encomenda de cada vez, até {portions}.",
    other: "Até {count} encomendas de cada vez, com {portions} no total.",
  },
  range: "Até {kitchen} ao restaurante e {door} daí ao cliente.",
  size: "Tamanho da encomenda: {portions}",
  too_large: "A encomenda é demasiado grande.",
  too_far: "O percurso é demasiado longo.",
  no_room: "Não cabe com as outras encomendas.",
};
