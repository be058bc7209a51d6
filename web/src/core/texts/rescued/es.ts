import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const es: Translation<typeof en> = {
  changes_courier: "Su repartidor no puede continuar. Enviamos a otro a por su comida.",
  new_meal: "Algo ha fallado por el camino. Recibirá una comida nueva sin coste adicional.",
  cook_again: "Prepárelo de nuevo: la primera comida no llegó. Cobrará las dos.",
};
