import type { Translation } from "../speak.ts";
import type { en } from "./en.ts";

export const de: Translation<typeof en> = {
  for_you: "Für Sie",
  popular_near: "Beliebt in der Nähe",
  popular_here: "Hier beliebt",
  from_menu: "Aus der Speisekarte",
  goes_well: "Das passt dazu",
  anything_else: "Noch etwas dazu?",
  to_basket: "{dish} in den Warenkorb legen",
  popular: "Beliebt",
  order_again: "Wieder bestellen",
};
