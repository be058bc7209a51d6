import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const pt: Translation<typeof en> = {
  changes_courier:
    "O seu estafeta não pode continuar. Vamos enviar outro para buscar a sua comida.",
  new_meal: "Algo correu mal no caminho. Vai receber uma nova refeição sem custo adicional.",
  cook_again: "Prepare de novo: a primeira refeição não chegou. Recebe pelas duas.",
};
