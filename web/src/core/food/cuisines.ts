/** Cuisines of restaurants. The API has them as free text, mostly as OpenStreetMap spells them. */

import { en } from "../texts/cuisines/en.ts";
import { t } from "../texts/cuisines/index.ts";

/** Keys of the cuisines that have a name in every language. */
export const CUISINES: string[] = /* @__PURE__ */ Object.keys(en);

/** Each line has a cuisine, then its other spellings and the narrower ones that it stands for. */
const SPELLINGS = `african west_african nigerian senegalese ghanaian south_african
american diner southern soul_food cajun californian
arab arabic yemeni iraqi
argentinian argentine
asian asia pan_asian singaporean burmese cambodian laotian wok
austrian heuriger tyrolean viennese
bakery bread padaria panaderia boulangerie backerei
balkan serbian bosnian macedonian slovenian kosovan
bistro bistrot brasserie
brazilian brasilian rodizio
british english scottish welsh
burger hamburger
cafe coffee_shop coffee cafeteria
caribbean jamaican dominican creole puerto_rican
chicken fried_chicken wings piri_piri
chinese cantonese sichuan szechuan hotpot
czech bohemian
dessert sweets
dumplings dumpling dim_sum
eastern_european moldovan
european western continental
french alsatian breton provencal
fries friture chips
german swabian franconian saxon westphalian
greek gyros souvlaki
grill barbecue bbq churrascaria churrasqueira asador meat
healthy bowls
ice_cream gelato frozen_yogurt
indian punjabi south_indian north_indian goan tandoori
international internacional
italian sicilian neapolitan roman trattoria
japanese izakaya teppanyaki yakitori okonomiyaki beef_bowl tonkatsu
juice smoothie
kebab doner shawarma
latin_american latin south_american uruguayan ecuadorian bolivian
malaysian malay
mediterranean cypriot
mexican taqueria tacos
middle_eastern near_east near_eastern middle_east levantine oriental
mozambican mozambique
nepalese nepali
noodle udon soba
north_african maghreb couscous
pastry pastel patisserie confectionery pastelaria confeitaria pasteleria konditorei
persian iranian
peruvian nikkei
pizza italian_pizza pizzeria pizzaria
portuguese portuguesa tradicional_portuguesa
pub gastropub brewery beer
regional local
sandwich sub toast
scandinavian danish swedish norwegian finnish nordic icelandic
seafood sea_food oyster marisqueira marisqueria
spanish valencian navarrese canarian
srilankan sri_lankan
steak_house steak steakhouse
tea teahouse
traditional home_cooking
wine_bar wine`;

const MAIN_KEYS = new Map(
  SPELLINGS.split("\n").flatMap((line) => {
    const [main = "", ...others] = line.split(" ");
    return others.map((other) => [other, main]);
  }),
);

const spaced = (cuisine: string) => cuisine.replace(/[\s_]+/g, " ").trim();

/** Key of a cuisine in any spelling: `cafe` for "Coffee shop", `burger` for "_burgers". */
export const cuisineKey = (cuisine: string): string => {
  const letters = spaced(cuisine).toLowerCase().normalize("NFD");
  const key = letters.replace(/[\u0300-\u036f]/g, "").replace(/[ -]/g, "_");
  const forms = [key, key.replace(/s$/, "")].map((form) => MAIN_KEYS.get(form) ?? form);
  return forms.find((form) => t.find(form)) ?? key;
};

/** Name in the user's language. An unknown cuisine is only tidied: "Ox tail" for `ox_tail`. */
export const cuisineName = (cuisine: string): string =>
  t.find(cuisineKey(cuisine)) ?? spaced(cuisine).replace(/^./u, (first) => first.toUpperCase());

/** Names of several cuisines without repeats: "Pizza · Italian". */
export const cuisineNames = (cuisines: string[]): string =>
  [...new Set(cuisines.map(cuisineName))].filter(Boolean).join(" · ");
