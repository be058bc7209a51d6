/** Pages that no delivery needs. They are in a second script, which is loaded when needed. */

export { OwnHours } from "./rota/hours.tsx";
export { OwnRota } from "./rota/rota.tsx";
