import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  offer: "{discount} mit Code {code}",
  offer_up_to: "bis {amount}",
  offer_from: "ab {amount}",
  offer_first: "erste Bestellung",
  free_delivery: "Kostenlose Lieferung",
  off_delivery: "{discount} auf die Lieferung",
  one_free: "{all} für {paid}",
  one_of: "{discount} auf 1 von {all} Gerichten",
  card: { one: "{discount} nach {count} Stempel", other: "{discount} nach {count} Stempeln" },
  some_dishes: "ausgewählte Gerichte",
  every_day: "täglich",
};
