/** Chooses the drawings for a restaurant without a photo. */

/** Drawings on a table, the largest first. `seed` decides about its cloth and their places. */
export type Scene = { drawings: string[]; seed: string };

/**
 * Each line has cuisines, their main dishes and their side dishes. The first main dish is the sign
 * of these cuisines. Only pubs and wine bars show alcohol.
 */
const TABLES = `vegan vegetarian organic: vegetables salad mezze: soup fruit juice bread
salad healthy: salad poke: juice fruit soup
portuguese madeiran azorean: sardines cod caldo chicken francesinha: nata olives bread croquettes
francesinha: francesinha: fries olives croquettes
spanish andalusian catalan: paella omelette prawns: olives croquettes cheese
tapas basque: croquettes omelette prawns: olives cheese bread
galician: octopus mussels: pasties bread cheese
seafood: prawns mussels octopus: fish bread salad
fish scandinavian: fish sardines: salad bread soup
fish_and_chips: fish: fries lemonade
peruvian: fish skewers: rice lemonade salad
mediterranean greek: salad skewers fish: olives bread cheese
pizza: pizza: salad olives cola lemonade
italian: pasta pizza: salad olives cheese bread
pasta: pasta: salad cheese bread
french bistro: cheese steak mussels: bread croissant soup
swiss dutch: cheese: bread soup chocolate
belgian: mussels waffle: fries chocolate
german bavarian sausage: sausage: schnitzel bread salad
austrian: schnitzel: chocolate salad soup
british irish: stew eggs: tea fries pasties
eastern_european polish russian ukrainian czech slovak hungarian romanian georgian asturian: stew soup: bread pasties salad
burger: burger: fries cola shake salad
american australian: hotdog burger: fries shake donut
fast_food snack fries: fries burger sandwich: cola lemonade
hot_dog: hotdog: fries cola
sandwich deli bagel: sandwich: juice salad latte soup
chicken: chicken: fries rice salad
steak_house argentinian: steak: fries salad pasties
grill: skewers steak chicken: fries salad bread
brazilian: steak stew skewers: rice pasties lemonade
mexican tex_mex: tacos wrap: rice lemonade salad
latin_american chilean colombian venezuelan cuban caribbean: pasties stew: rice fruit juice
kebab: wrap skewers: fries salad mezze
turkish persian afghan balkan albanian bulgarian croatian armenian azerbaijani uzbek: skewers: rice salad tea bread
middle_eastern arab lebanese syrian israeli jewish egyptian falafel: mezze wrap: olives salad tea
moroccan algerian tunisian north_african: tagine: olives tea bread
african angolan cape_verdean mozambican ethiopian eritrean: stew chicken: rice vegetables fruit
indian pakistani nepalese bangladeshi srilankan curry: curry: rice pasties tea vegetables
sushi: sushi: dumplings tea poke rolls
japanese: ramen sushi: dumplings tea rice
ramen: ramen: dumplings tea rice
chinese taiwanese tibetan dumplings: dumplings noodles: rolls rice tea
asian noodle korean filipino: noodles rice: dumplings rolls tea
thai indonesian malaysian: noodles curry: rolls rice skewers
vietnamese: rolls noodles: rice tea salad
poke hawaiian: poke: fruit juice lemonade
soup: soup: bread salad
cafe: latte coffee croissant cake sandwich: cookies juice tea chocolate
tea: tea: cookies cake croissant
breakfast brunch: eggs pancakes: latte juice croissant fruit
bakery: bread croissant: cookies latte
pastry: croissant nata cake: coffee cookies
cake dessert: cake chocolate pudding: latte cookies
chocolate: chocolate: cookies latte
donut: donut: latte shake
pancake crepe: pancakes: fruit latte ice
waffle: waffle: fruit latte ice
ice_cream: ice: waffle shake fruit
juice drinks bubble_tea: juice lemonade shake: fruit
pub: beer: fries burger olives
wine_bar: wine: cheese olives bread
regional traditional: stew soup: bread salad cheese`
  .split("\n")
  .map((line) => line.split(": ").map((part) => part.split(" ")));

/** Dishes that promise no cuisine. */
const ANY = [
  [],
  ["cloche", "soup", "salad", "rice", "stew", "vegetables"],
  ["bread", "lemonade", "pudding"],
];

const tableOf = (cuisine: string) => TABLES.find(([cuisines]) => cuisines?.includes(cuisine));

/** Number that is the same for the same text, and unrelated for similar ones. */
export const hashOf = (text: string): number => {
  let hash = 0;
  for (const letter of text) {
    hash = Math.imul(hash ^ (hash >>> 15) ^ letter.charCodeAt(0), 0x9e3779b1);
  }
  return hash >>> 12;
};

/** Drawing that stands for a cuisine, given by its key. */
export const signOf = (cuisine: string): string => tableOf(cuisine)?.[1]?.[0] ?? "cloche";

/** Lays a table for the first known of these cuisines. Each `seed` gets its own choice. */
export const sceneOf = (cuisines: string[], seed: string): Scene => {
  const tables = cuisines.map(tableOf);
  // A vegan restaurant shows no meat, whatever else it cooks.
  const table = tables.includes(TABLES[0]) ? TABLES[0] : tables.find(Boolean);
  const [, mains = [], sides = []] = table ?? ANY;
  const shuffled = (names: string[]) =>
    names.toSorted((a, b) => hashOf(a + seed) - hashOf(b + seed));
  const [main = "cloche", ...others] = shuffled(mains);
  return { drawings: [main, ...shuffled([...others.slice(0, 1), ...sides]).slice(0, 2)], seed };
};
