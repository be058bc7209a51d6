/**
 * Chooses the drawing for a dish by its title, in the five languages of the apps. No drawing is
 * better than a wrong one.
 *
 * The noun that says what a dish is comes first in Romance languages ("bolo de café"), and last in
 * English and German ("coffee cake"). So `^` marks words that must begin the title, and `$` those
 * that must end it. `*` is the first part of a compound, and `_` a space. Plurals match too.
 */

/** Kinds of dishes and drinks. The first line that matches is used. */
const KINDS = `pizza: *pizza margherita
burger: *burger ^hamburguer ^hamburguesa
francesinha: francesinha
hotdog: hot_?dog ^cachorro ^cachorrinho ^perrito
sandwich: *sandwich ^sande ^sanduiche ^bocadillo ^bocata ^bifana panini banh_mi
wrap: wrap burrito durum doner shawarma
tacos: taco
poke: poke
sushi: sushi nigiri *maki sashimi california_roll
ramen: ramen tantanmen
caldo: caldo_verde
soup: soup$ *suppe$ ^sopa ^soupe ^potage ^veloute ^canja gazpacho minestrone
fruit: fruit_salad obstsalat ^salada_de_fruta ^salade_de_fruit ^ensalada_de_fruta ^fruta ^fruit$
salad: salad$ *salat$ ^salada ^salade ^ensalada ^insalata
noodles: noodle$ udon *soba pad_thai chow_mein
pasta: pasta$ spaghetti ^esparguete ^espagueti tagliatelle linguine fettuccine penne
curry: *curry$ ^curry ^caril korma tikka_masala vindaloo rogan_josh butter_chicken
paella: paella ^arroz_de_marisco seafood_rice
rice: rice$ ^reis$ bratreis ^arroz ^riz *risotto biryani
stew: stew$ *eintopf *gulasch goulash ^feijoada ^fabada ^guiso ^estofado ^cozido ^cocido ^ragout
tagine: tagine tajine
dumplings: dumpling gyoza dim_sum momo
rolls: spring_roll fruhlingsrolle ^rollito ^nem
croquettes: croquett?e ^croqueta *krokette codfish_cake ^(bolinhos?|pasteis|pastel)_de_bacalhau
pasties: empanadilla empanada ^rissol ^rissois
mezze: falafel hummus houmous mezze
skewers: skewer *spiess ^espetada ^brocheta ^brochette souvlaki
schnitzel: *schnitzel ^cachopo
fries: fries$ ^pommes$ ^(pommes_)?frites ^[bp]atatas?_frita
omelette: omelett?e? ^tortilla$ ^tortilla_(de_patata|espanola)
nata: ^paste(l|is)_de_nata custard_tart
ice: ice_cream$ ^gelado ^helado ^glace gelato sorbet ^eis$ eisbecher (vanille|schoko|erdbeer)eis
chocolate: chocolate_cake brownie schoko*kuchen ^(bolo|tarta|gateau)_de_chocolate?
cake: cake$ cheesecake *kuchen$ *torte$ ^bolo ^tarta ^gateau
pudding: ^pudim ^flan creme_caramel
pancakes: pancake$ ^panqueca ^tortita
waffle: waffle$ *waffel$ ^gofre ^gaufre
donut: donut doughnut
cookies: cookie$ *keks$ ^bolacha ^galleta
croissant: *croissant
shake: *shake$ ^batido smoothie
lemonade: lemonade$ ^limonada *limonade$
juice: juice$ *saft$ ^sumo_(de|natural) ^sumo$ ^zumo ^jus
cola: cola$ cola_(zero|light) coke$ pepsi
water: water$ ^wasser$ (mineral|tafel|stilles_)wasser ^agua ^eau
beer: beer$ *bier$ lager$ pils$ ipa$ ^cerveja ^cerveza ^biere super_bock
whitewine: white_wine$ weisswein$ ^vinho_(branco|verde) ^vino_blanco ^vin_blanc
wine: wine$ ^wein$ (rot|haus|port)wein$ ^vinho ^vino ^vin
cocktail: ^cocktail$ mojito caipirinha negroni
latte: cappuccino$ ^latte$ latte_macchiato caffe_latte milchkaffee flat_white ^galao ^meia_de_leite
coffee: coffee$ *kaffee$ espresso$ ^cafe ^cimbalino ^americano$
tea: tea$ ^tee$ (gruner_|schwarzer_|krauter|minz)tee ^(cha|te|the)$ ^(cha|te|the)_(verde|vert|preto|negro|noir|de)`;

/** Foods that are also ingredients. They count only if nothing else is known about the dish. */
const FOODS = `cod: cod$ codfish$ ^bacalhau ^bacalao ^morue ^cabillaud kabeljau$
sardines: sardine$ ^sardines ^sardinha ^sardina
fish: fish$ bream$ bass$ hake$ trout$ ^fisch$ forelle$ ^peixe ^pescad[oa] ^poisson ^dou?rad[ae] ^robalo ^lubina ^merluza
octopus: octopus$ oktopus$ ^polvo ^pulpo ^poulpe
prawns: prawn$ shrimp$ *garnele$ ^gamba ^camarao ^camaroes ^crevette
mussels: mussel$ miesmuschel$ ^mexilhao ^mexilhoes ^mejillon ^moule
chicken: chicken$ wings$ *hahnchen$ ^frango ^pollo ^poulet
steak: ^steak$ (beef|rump|rinder|sirloin|fillet)_?steak rib_?eye entrecote? ^bife$ ^bitoque ^picanha ^chuleton
sausage: sausage$ (brat|curry|bock)wurst$ ^salsicha ^salchicha ^saucisse
eggs: fried_egg$ spiegelei(er)? ^ovos?_estrelado ^huevos?_frito
vegetables: vegetables$ *gemuse$ ^legumes ^verduras
olives: olive$ ^azeitona ^aceituna
cheese: ^cheese$ cheese_(board|plate) kaseplatte ^(tabua_de_)?queijo ^(tabla_de_)?queso ^fromage$
bread: bread$ *brot$ ^pao$ ^pan$ ^pain$ ^broa ^pao_de_alho ^pan_de_ajo`;

/** Titles that are not what their words suggest. */
const MISLEADING = `(fish|crab|rice|potato)_cake (flamm|pfann|zwiebel|reibe|leb)kuchen bolo_do_caco
arroz_(doce|con_leche) riz_au_lait sticky_rice (ginger|root)_beer (iced?|bubble)_(tea|coffee|latte)
eau_de_vie pain_aux? (russian|potato|octopus|egg)_salad (kartoffel|wurst|nudel)salat cerveza_de_jengibre
salada_(russa|de_polvo) banana_bread kimchi_pancake burrito_bowl doner_(plate|teller) pizzabro*`;

/** Drawings with meat or fish, which a vegetarian dish must not get. */
const ANIMAL =
  /cod|sardines|fish|octopus|prawns|mussels|chicken|steak|sausage|paella|ramen|sushi|poke|caldo|sandwich|skewers/;

const patternOf = (words: string): RegExp => {
  const all = words.split(/\s/).map((word) => word.replace(/\$?$/, "(?:e?s|e|n)?\\b$&"));
  return new RegExp(`\\b(?:${all.join("|").replaceAll("*", "\\w*").replaceAll("_", " ")})`);
};

const finder = (table: string) => {
  const rows = table.split("\n").map((line) => {
    const [name, words = ""] = line.split(": ");
    return { name, pattern: patternOf(words) };
  });
  return (words: string) => rows.find(({ pattern }) => pattern.test(words))?.name;
};

const [kindOf, foodOf, misleading] = [finder(KINDS), finder(FOODS), patternOf(MISLEADING)];

/** Words of a title up to its first comma or bracket, without accents, numbers and units. */
const wordsOf = (title: string): string =>
  title
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .replaceAll("ß", "ss")
    .replace(/\d[\d.,]*\s?([cm]?l\b|k?g\b|x\b|pcs\b)?/g, " ")
    .replace(/[,(].*/, "")
    .replace(/[&+]/g, " and ")
    .replace(/\P{L}+/gu, " ")
    .trim();

/** Side dishes, sauces and styles, which follow the dish itself. */
const EXTRAS =
  / (with|without|in|on|of|mit|ohne|auf|co[mn]|sem|sin|e[mn]|avec|sans|a[lou]?|aux) .*/;
const AND = / (and|und|e|y|et) /;
/** Kinds of which a category with that name has nothing else. */
const CATEGORIES =
  /^(pizza|burger|sandwich|wrap|tacos|sushi|soup|salad|pasta|curry|ice|beer|cocktail)$/;

export type DishHints = { category?: string; isVegetarian?: boolean };

/** Name of the drawing for a dish. `undefined` if none is sure to fit. */
export const drawingOf = (
  title: string,
  { category = "", isVegetarian }: DishHints = {},
): string | undefined => {
  const words = wordsOf(title);
  const dish = words.replace(EXTRAS, "");
  if (misleading.test(words) || /\b(\w*sauce|\w*sosse|molho|salsa|dip)\b/.test(dish))
    return undefined;
  const [first = "", second] = dish.split(AND);
  const group = /^\p{L}+$/u.test(category)
    ? kindOf(wordsOf(category))?.match(CATEGORIES)?.[0]
    : undefined;
  // In "ham and cheese sandwich" the last word is the dish, but in "steak and fries" it is not.
  const last = second && kindOf(dish)?.match(/pizza|burger|sandwich|wrap|soup/)?.[0];
  const name = kindOf(first) ?? last ?? group ?? (second ? undefined : foodOf(dish));
  const isMeatless = isVegetarian || /\b(vegan|veget[ae]ri|veggie|tofu|seitan)/.test(words);
  return isMeatless && ANIMAL.test(name ?? "") ? undefined : name;
};
